//! Records the events that the scenes need to show but that the servers no longer store.

use super::tally::acknowledged_by;
use super::view::label;
use crate::raft::ghost::GhostState;
use crate::raft::node::Member;
use crate::raft::node::configuration::{Configuration, Servers};
use crate::raft::node::log::{LogIndex, Payload, Term};
use crate::raft::node::message::Message;
use crate::raft::node::server::{Role, Server};
use demos_engine::scene::Fact;
use demos_engine::sim::{Action, Change, NodeId, World};

/// Something that happened to a node.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::raft) enum Event {
    /// The server's election timer expired, and it wants to lead this term.
    TimedOut(Term),
    /// The server requested votes or pre-votes.
    Campaign,
    /// The server's request for a vote or a pre-vote was denied by this server.
    Denied(NodeId),
    /// The server that denied the vote has a write that this server lacks.
    LackedWrite,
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
    /// The follower deleted an entry with this term and label.
    Deleted(Term, String),
    /// The server switched to this configuration.
    Configured(Configuration),
    /// The follower installed a snapshot.
    Installed,
    /// A server responded to the client's request with this serial number.
    Answered(u32),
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
        record_election(before, after, change, &mut record);
        if is_denied_for_write(world, after, change) {
            record(Event::LackedWrite);
        }
        record_replication(before, after, change, &mut record);
        for entry in &ghost.erased().entries {
            record(Event::Deleted(entry.term, label(entry)));
        }
    }
    facts
}

/// The leader's appends and commits are routine steps, but they are the stages of a reader's write.
fn fact(id: NodeId, event: Event) -> Fact {
    let is_stage = matches!(event, Event::Appended | Event::Committed { .. });
    if is_stage { Fact::event(id, event).narrated() } else { Fact::event(id, event) }
}

/// Records a server's campaign, timeout, denied request, victory, or loss of leadership in one step.
fn record_election(before: &Server, after: &Server, change: &Change<Member>, record: &mut dyn FnMut(Event)) {
    let is_request =
        |message: &Message| matches!(message, Message::RequestVote { .. } | Message::RequestPreVote { .. });
    if change.sent.iter().any(|sent| is_request(&sent.message)) {
        record(Event::Campaign);

        let is_timeout = change.envelope.is_none() && change.command.is_none();
        if is_timeout {
            // A pre-candidate hasn't incremented its term yet.
            let is_pre_candidate = matches!(after.role, Role::PreCandidate { .. });
            record(Event::TimedOut(Term(after.term().0 + u32::from(is_pre_candidate))));
        }
    }

    if let Some(received) = &change.envelope
        && is_denial(&received.message, after)
    {
        record(Event::Denied(received.from));
    }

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

/// Whether this step's message is a denial from a voter that has more writes than the candidate.
fn is_denied_for_write(world: &World<Member>, candidate: &Server, change: &Change<Member>) -> bool {
    let Some(received) = &change.envelope else { return false };
    let Some(voter) = world.node(received.from).process.server() else { return false };

    let writes =
        |server: &Server| server.log().entries().iter().filter(|it| it.payload != Payload::NoOp).count();
    is_denial(&received.message, candidate) && writes(voter) > writes(candidate)
}

/// Whether a message denies its receiver a vote in the current term, or a pre-vote while it is a pre-candidate.
fn is_denial(message: &Message, receiver: &Server) -> bool {
    match (message, &receiver.role) {
        (Message::Vote { granted: false, term }, Role::Candidate { .. } | Role::Leader(_)) => {
            *term == receiver.term()
        }
        (Message::PreVote { granted: false, .. }, Role::PreCandidate { .. }) => true,
        _ => false,
    }
}

/// Records a server's append, commit, switch of configuration, or installed snapshot in one step.
fn record_replication(
    before: &Server,
    after: &Server,
    change: &Change<Member>,
    record: &mut dyn FnMut(Event),
) {
    let last = after.log().last_index();
    let is_no_op = after.log().get(last).is_some_and(|entry| entry.payload == Payload::NoOp);
    if after.is_leader() && last > before.log().last_index() && !is_no_op {
        record(Event::Appended);
    }

    let index = after.commit_index;
    let has_committed = index > before.commit_index;
    if after.is_leader() && has_committed {
        let holders = acknowledged_by(after, |progress| progress.match_index >= index);
        record(Event::Committed { term: after.term(), index, holders });
    }

    if after.configuration != before.configuration {
        record(Event::Configured(after.configuration));
    }

    let received = change.envelope.as_ref().map(|envelope| &envelope.message);
    if has_committed && matches!(received, Some(Message::InstallSnapshot { .. })) {
        record(Event::Installed);
    }
}
