//! Records the events that the scenes need to show but that the servers no longer store.

use super::set;
use super::tally::acknowledged_by;
use crate::raft::ghost::GhostState;
use crate::raft::node::Member;
use crate::raft::node::configuration::{Configuration, Servers};
use crate::raft::node::log::{Entry, LogIndex, Payload, Term};
use crate::raft::node::message::{Agreement, Message};
use crate::raft::node::server::{Role, Server};
use demos_engine::scene::Fact;
use demos_engine::sim::{Action, Change, NodeId, World};

/// Something that happened to a node.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::raft) enum Event {
    /// The server's election timer expired, and it wants to lead this term.
    TimedOut(Term),
    /// The server requested pre-votes.
    PreCandidacy,
    /// The pre-candidate's request was denied by this server.
    PreVoteDenied(NodeId),
    /// The server became a candidate, when `holders` stored the last committed entry.
    Candidacy {
        term: Term,
        commit_index: LogIndex,
        holders: Servers,
    },
    /// The server voted for this candidate.
    Voted(Term, NodeId),
    /// The server denied its vote in this term to this candidate, for any reason.
    Denied(Term, NodeId),
    /// The server had this objection to a candidate of this term.
    Refused(Term, Objection),
    /// The candidate, or the winner, received this server's vote.
    Counted(Term, NodeId),
    /// The server won this term with these votes.
    Elected(Term, Servers),
    SteppedDown,
    /// The leader appended an entry other than a no-op.
    Appended,
    /// The leader advanced its commit index, when it knew that `holders` stored the entry.
    Committed {
        term: Term,
        index: LogIndex,
        holders: Servers,
    },
    /// The follower compared its entry at `index` with that of the leader of `term`, which didn't know the result.
    Checked {
        term: Term,
        index: LogIndex,
        matches: bool,
    },
    /// The follower deleted this entry.
    Deleted(LogIndex, Entry),
    /// The server switched to this configuration.
    Configured(Configuration),
    /// A server responded to the client's request with this serial number.
    Answered(u32),
}

/// Why a server refused its vote, other than having voted already.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::raft) enum Objection {
    /// The server is already in this later term.
    LaterTerm(Term),
    /// The server's log is more up to date. It ends with `last`, unless that entry is in a snapshot.
    Log { last: Option<Entry>, has_later_term: bool },
}

/// Returns the facts to record for one simulation step.
pub(in crate::raft) fn facts(
    world: &World<Member>,
    ghost: &GhostState,
    action: Action,
    change: &Change<Member>,
) -> Vec<Fact> {
    let mut facts = Vec::new();
    for sent in &change.sent {
        if let Message::Response { serial, .. } = sent.message {
            facts.push(Fact::event(sent.to, Event::Answered(serial)));
        }
    }

    let after = change.node.filter(|&id| world.is_up(id)).and_then(|id| world.node(id).process.server());
    if let (Some(Member::Server(before)), Some(after)) = (&change.before, after)
        && !matches!(action, Action::Restart(_))
    {
        let mut record = |event| facts.push(fact(after.id, event));
        record_campaign(world, ghost, before, after, change, &mut record);
        record_vote(after, change, &mut record);
        record_leadership(before, after, change, &mut record);
        record_replication(before, after, &mut record);

        let erased = ghost.erased();
        record_check(world, after, change, !erased.entries.is_empty(), &mut record);
        for (place, entry) in erased.entries.iter().enumerate() {
            record(Event::Deleted(erased.first.plus(place), *entry));
        }
    }
    facts
}

/// The leader's appends and commits are routine steps, but they are the stages of a reader's write.
fn fact(id: NodeId, event: Event) -> Fact {
    let is_stage = matches!(event, Event::Appended | Event::Committed { .. });
    if is_stage { Fact::event(id, event).narrated() } else { Fact::event(id, event) }
}

/// Records that a server timed out, or became a candidate or a pre-candidate.
fn record_campaign(
    world: &World<Member>,
    ghost: &GhostState,
    before: &Server,
    after: &Server,
    change: &Change<Member>,
    record: &mut dyn FnMut(Event),
) {
    let is_pre_candidacy =
        change.sent.iter().any(|sent| matches!(sent.message, Message::RequestPreVote { .. }));
    let is_candidacy = after.term() > before.term() && !matches!(after.role, Role::Follower { .. });
    let is_timeout = change.envelope.is_none() && change.command.is_none();
    if is_timeout && (is_pre_candidacy || is_candidacy) {
        record(Event::TimedOut(before.term().next()));
    }

    if is_pre_candidacy {
        record(Event::PreCandidacy);
    }
    if is_candidacy {
        let commit_index = LogIndex(0).plus(ghost.committed().len());
        let term = ghost.committed().last().map(|committed| committed.entry.term);
        let servers = world.nodes().iter().filter_map(|node| node.process.server());
        let stores_entry =
            |it: &&Server| it.log().base_index() >= commit_index || it.log().term_at(commit_index) == term;
        let holders = set(servers.filter(stores_entry).map(|server| server.id));
        record(Event::Candidacy { term: after.term(), commit_index, holders });
    }
}

/// Records how a server responded to a candidate, or what response a candidate received.
fn record_vote(server: &Server, change: &Change<Member>, record: &mut dyn FnMut(Event)) {
    let Some(received) = &change.envelope else { return };
    let response = change.sent.iter().find(|sent| matches!(sent.message, Message::Vote { .. }));

    match (&received.message, &server.role) {
        (&Message::RequestVote { term, last_log_index, last_log_term, .. }, _) => {
            let Some(response) = response else { return };
            let log = server.log();
            if response.message.grants() {
                return record(Event::Voted(term, received.from));
            }

            record(Event::Denied(term, received.from));
            if term < server.term() {
                record(Event::Refused(term, Objection::LaterTerm(server.term())));
            } else if !log.is_at_most_as_up_to_date_as(last_log_term, last_log_index) {
                let last = log.get(log.last_index()).copied();
                record(Event::Refused(
                    term,
                    Objection::Log { last, has_later_term: log.last_term() > last_log_term },
                ));
            }
        }
        (&Message::Vote { term, granted: true }, Role::Candidate { .. } | Role::Leader(_))
            if term == server.term() =>
        {
            record(Event::Counted(term, received.from));
        }
        (Message::PreVote { granted: false, .. }, Role::PreCandidate { .. }) => {
            record(Event::PreVoteDenied(received.from));
        }
        _ => {}
    }
}

/// Records a server's victory, or its loss of leadership.
fn record_leadership(
    before: &Server,
    after: &Server,
    change: &Change<Member>,
    record: &mut dyn FnMut(Event),
) {
    if after.is_leader() && !before.is_leader() {
        // The deciding vote is the message of this step. Without one, the server has elected itself.
        let voters = match (&before.role, &change.envelope) {
            (Role::Candidate { votes }, Some(received)) => votes.with(received.from),
            _ => Servers::only(after.id),
        };
        record(Event::Elected(after.term(), voters));
    }
    if before.is_leader() && !after.is_leader() {
        record(Event::SteppedDown);
    }
}

/// Records a follower's consistency check, unless it only confirms what the leader knows, as most do.
fn record_check(
    world: &World<Member>,
    follower: &Server,
    change: &Change<Member>,
    has_deleted: bool,
    record: &mut dyn FnMut(Event),
) {
    let Some(received) = &change.envelope else { return };
    let Message::AppendEntries(request) = &received.message else { return };
    let Some(leader) = world.node(received.from).process.server().and_then(Server::leader) else { return };
    if request.term != follower.term() || !follower.config.rules.consistency_check {
        return;
    }

    let index = request.prev_log_index;
    let is_acknowledgment =
        |it: &Message| matches!(it, Message::Appended { agreement: Agreement::Matches(_), .. });
    let matches = change.sent.iter().any(|sent| is_acknowledgment(&sent.message));
    // A search that goes back to the start of the log ends at index 0, which always matches.
    let is_first_entry = index.0 == 0 && !request.entries.is_empty();
    if !matches || has_deleted || is_first_entry || leader.progress[follower.id.index()].match_index < index {
        record(Event::Checked { term: request.term, index, matches });
    }
}

/// Records a server's append, commit, or switch of configuration in one step.
fn record_replication(before: &Server, after: &Server, record: &mut dyn FnMut(Event)) {
    let last = after.log().last_index();
    let is_no_op = after.log().get(last).is_some_and(|entry| entry.payload == Payload::NoOp);
    if after.is_leader() && last > before.log().last_index() && !is_no_op {
        record(Event::Appended);
    }

    let index = after.commit_index;
    if after.is_leader() && index > before.commit_index {
        let holders = acknowledged_by(after, |progress| progress.match_index >= index);
        record(Event::Committed { term: after.term(), index, holders });
    }

    if after.configuration != before.configuration {
        record(Event::Configured(after.configuration));
    }
}
