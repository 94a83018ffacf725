//! Events that the scenes still show after the servers have forgotten them.

use crate::demos::raft::configuration::Reconfiguration;
use crate::demos::raft::log::Payload;
use crate::demos::raft::member::{Command, Member, Reply};
use crate::demos::raft::message::Message;
use crate::demos::raft::safety::GhostState;
use crate::demos::raft::server::Server;
use crate::demos::raft::view::label;
use crate::scene::Fact;
use crate::sim::{Action, Change, NodeId, World};

/// A server voted. Numbers: term, candidate.
pub(super) const VOTED: &str = "voted";
/// A server was elected. Numbers: term, the number of voters.
pub(super) const ELECTED: &str = "elected";
/// A running leader stepped down. Numbers: its term. Text: a clause that says why.
pub(super) const STEPPED_DOWN: &str = "stepped down";
/// A leader appended a request. Numbers: index, term.
pub(super) const APPENDED: &str = "appended";
/// A leader advanced its commit index. Numbers: the new index, the voters known to have that entry, all voters.
pub(super) const COMMITTED: &str = "committed";
/// A follower deleted an entry. Numbers: index, term, the number of servers that had it. Text: its label.
pub(super) const DELETED: &str = "deleted";
/// A server switched to another configuration. Numbers: the bits of `voters` and of `outgoing`.
pub(super) const CONFIGURED: &str = "configured";
/// A leader rejected an administrator's request. Text: the request and the reason.
pub(super) const REJECTED: &str = "rejected";
/// A leader rejected adding or removing a server. Numbers: the index that the entry would have had. Text: the entry's label.
pub(super) const NOT_APPENDED: &str = "not appended";
/// A follower installed a snapshot. Numbers: its last index, the sender, the follower's last index before.
pub(super) const INSTALLED: &str = "installed";
/// A client sent a request or a retry. Numbers: the serial number.
pub(super) const ATTEMPT: &str = "attempt";
/// A server sent a response to a client. Numbers: the serial number.
pub(super) const RESPONSE: &str = "response";

/// The node whose id a fact stores at `index`.
pub(super) fn node_in(fact: &Fact, index: usize) -> NodeId {
    NodeId(u8::try_from(fact.number(index)).unwrap_or_default())
}

/// The facts of one step.
pub(in crate::demos::raft) fn facts(
    world: &World<Member>,
    ghost: &GhostState,
    action: Action,
    change: &Change<Member>,
) -> Vec<Fact> {
    let mut facts = Vec::new();
    for sent in &change.sent {
        match sent.message {
            Message::Request { serial, .. } => facts.push(Fact::new(ATTEMPT, sent.from).with_number(serial)),
            Message::Response { serial, .. } => facts.push(Fact::new(RESPONSE, sent.to).with_number(serial)),
            _ => {}
        }
    }
    let after = change.node.filter(|&id| world.is_up(id)).and_then(|id| world.node(id).process.server());
    if let (Some(Member::Server(before)), Some(after)) = (&change.before, after)
        && !matches!(action, Action::Restart(_))
    {
        elections(before, after, change, &mut facts);
        replication(before, after, change, &mut facts);
        deletions(world, ghost, &mut facts);
    }
    facts
}

fn elections(before: &Server, after: &Server, change: &Change<Member>, facts: &mut Vec<Fact>) {
    let fact = |kind, server: &Server| Fact::new(kind, server.id).with_number(server.term().0);
    let vote = |server: &Server| (server.term(), server.persistent.voted_for);
    if let Some(candidate) = after.persistent.voted_for.filter(|_| vote(before) != vote(after)) {
        facts.push(fact(VOTED, after).with_number(candidate.0));
    }
    if after.is_leader() && !before.is_leader() {
        facts.push(fact(ELECTED, after).with_number(after.configuration.electors().count()));
    }
    if before.is_leader() && !after.is_leader() {
        let id = after.id;
        let reason = match &change.envelope {
            Some(received) if after.term() > before.term() => {
                format!("{}’s higher term deposed {id}", received.from)
            }
            _ if !after.configuration.voters.has(id) => format!("{id} was removed"),
            Some(received) => format!("{id} yielded to {}", received.from),
            None => format!("{id} lost its majority"),
        };
        facts.push(fact(STEPPED_DOWN, before).with_text(reason));
    }
}

fn replication(before: &Server, after: &Server, change: &Change<Member>, facts: &mut Vec<Fact>) {
    let fact = |kind| Fact::new(kind, after.id);
    let last = after.log().last_index();
    let is_request = after.log().get(last).is_some_and(|entry| matches!(entry.payload, Payload::Request(_)));
    if after.is_leader() && last > before.log().last_index() && is_request {
        facts.push(fact(APPENDED).with_number(last.0).with_number(after.term().0));
    }
    if before.is_leader() && before.term() == after.term() && after.commit_index > before.commit_index {
        let voters = after.configuration.electors();
        let has_entry = |id: &NodeId| {
            *id == after.id
                || after.leader().is_none_or(|it| it.progress[id.index()].match_index >= after.commit_index)
        };
        let holders = voters.iter().filter(has_entry).count() as u64;
        facts.push(
            fact(COMMITTED)
                .with_number(after.commit_index.0)
                .with_number(holders)
                .with_number(voters.count()),
        );
    }
    if after.configuration != before.configuration {
        let configuration = after.configuration;
        facts
            .push(fact(CONFIGURED).with_number(configuration.voters.0).with_number(configuration.outgoing.0));
    }
    if let (Some(command), [Reply::Refused(reason)]) = (change.command, &change.replies[..]) {
        let entry = match command {
            Command::Reconfigure(Reconfiguration::Add(id)) => Some(format!("add {id}")),
            Command::Reconfigure(Reconfiguration::Remove(id)) => Some(format!("remove {id}")),
            _ => None,
        };
        let request = entry.as_ref().map_or_else(|| format!("a {command}"), |entry| format!("“{entry}”"));
        facts.extend(entry.map(|entry| fact(NOT_APPENDED).with_number(last.0 + 1).with_text(entry)));
        facts.push(fact(REJECTED).with_text(format!("{request}: {reason}")));
    }
    if let Some(received) = &change.envelope
        && matches!(received.message, Message::InstallSnapshot { .. })
        && after.commit_index > before.commit_index
    {
        let installed = fact(INSTALLED).with_number(after.commit_index.0).with_number(received.from.0);
        facts.push(installed.with_number(before.log().last_index().0));
    }
}

fn deletions(world: &World<Member>, ghost: &GhostState, facts: &mut Vec<Fact>) {
    let erased = ghost.erased();
    let Some(id) = erased.server else { return };
    for (offset, entry) in erased.entries.iter().enumerate() {
        let index = erased.first.plus(offset);
        let servers = world.nodes().iter().filter_map(|node| node.process.server());
        let holders = 1 + servers.filter(|server| server.log().get(index) == Some(entry)).count();
        let fact = Fact::new(DELETED, id).with_text(label(entry));
        facts.push(fact.with_number(index.0).with_number(entry.term.0).with_number(holders as u64));
    }
}
