//! Records the events that the scenes need to show but that the servers no longer store.

use super::tally::confirmed_by;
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
    let answers = change.sent.iter().filter_map(|sent| match sent.message {
        Message::Response { serial, .. } => Some(Fact::event(sent.to, Event::Answered(serial))),
        _ => None,
    });
    let mut facts: Vec<Fact> = answers.collect();

    let after = change.node.filter(|&id| world.is_up(id)).and_then(|id| world.node(id).process.server());
    if let (Some(Member::Server(before)), Some(after)) = (&change.before, after)
        && !matches!(action, Action::Restart(_))
    {
        let deleted = ghost.erased().entries.iter().map(|entry| Event::Deleted(entry.term, label(entry)));
        let events = election(before, after, change).into_iter().chain(replication(before, after, change));
        facts.extend(events.flatten().chain(deleted).map(|event| fact(after.id, event)));
    }
    facts
}

/// The leader's appends and commits are routine steps, but they are the stages of a reader's write.
fn fact(id: NodeId, event: Event) -> Fact {
    let is_stage = matches!(event, Event::Appended | Event::Committed { .. });
    if is_stage { Fact::event(id, event).narrated() } else { Fact::event(id, event) }
}

fn election(before: &Server, after: &Server, change: &Change<Member>) -> [Option<Event>; 5] {
    let voters = match (&before.role, &change.envelope) {
        (Role::Candidate { votes }, Some(received)) => votes.with(received.from),
        _ => Servers::only(after.id),
    };

    let is_request =
        |message: &Message| matches!(message, Message::RequestVote { .. } | Message::RequestPreVote { .. });
    let is_campaign = change.sent.iter().any(|sent| is_request(&sent.message));
    let is_timeout = is_campaign && change.envelope.is_none() && change.command.is_none();
    let is_polling = matches!(after.role, Role::PreCandidate { .. });

    let denial = change.envelope.as_ref().filter(|it| match (&it.message, &after.role) {
        (Message::Vote { granted: false, term }, Role::Candidate { .. } | Role::Leader(_)) => {
            *term == after.term()
        }
        (Message::PreVote { granted: false, .. }, Role::PreCandidate { .. }) => true,
        _ => false,
    });

    [
        is_campaign.then_some(Event::Campaign),
        is_timeout.then(|| Event::TimedOut(Term(after.term().0 + u32::from(is_polling)))),
        denial.map(|it| Event::Denied(it.from)),
        (after.is_leader() && !before.is_leader()).then(|| Event::Elected(after.term(), voters)),
        (before.is_leader() && !after.is_leader()).then_some(Event::SteppedDown),
    ]
}

fn replication(before: &Server, after: &Server, change: &Change<Member>) -> [Option<Event>; 4] {
    let last = after.log().last_index();
    let index = after.commit_index;
    let is_no_op = after.log().get(last).is_some_and(|entry| entry.payload == Payload::NoOp);
    let is_snapshot =
        change.envelope.as_ref().is_some_and(|it| matches!(it.message, Message::InstallSnapshot { .. }));

    [
        (after.is_leader() && last > before.log().last_index() && !is_no_op).then_some(Event::Appended),
        (after.is_leader() && index > before.commit_index).then(|| Event::Committed {
            term: after.term(),
            index,
            holders: confirmed_by(after, |progress| progress.match_index >= index),
        }),
        (after.configuration != before.configuration).then_some(Event::Configured(after.configuration)),
        (is_snapshot && index > before.commit_index).then_some(Event::Installed),
    ]
}
