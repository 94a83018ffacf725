//! Tests Raft against the paper, under random faults, and with each rule disabled.

mod adversary;
mod clients;
mod elections;
mod figures;
mod free_play;
mod ghost;
mod hints;
mod lessons;
mod liveness;
mod logs;
mod members;
mod mutations;
mod progress;
mod scenes;
mod stress;
mod timed;
mod transcripts;
mod walk;

use std::rc::Rc;

use super::node::config::Config;
use super::node::log::{Entry, Log, LogIndex, Payload, Term};
use super::node::message::{Agreement, Entries, Message, Round};
use super::node::server::Server;
use super::node::store::{Operation, Request};
use super::node::{Disk, Member, Reply, Timer};
use demos_engine::check::linearizability::{Key, Value};
use demos_engine::sim::{Effect, Event, NodeId, Process};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);
const X: Key = Key(0);

/// Creates an entry from `term` that writes `value` to `x`, outside any client session.
fn entry(term: u32, value: u32) -> Entry {
    let operation = Operation::write(X, Value(value));
    Entry { term: Term(term), payload: Payload::Request(Request { client: S1, serial: 0, operation }) }
}

/// Creates a log with entries from the given terms, in which the entry at index `i` writes the value `i`.
fn log(terms: &[u32]) -> Log {
    terms.iter().zip(1..).map(|(term, value)| entry(*term, value)).collect()
}

fn terms(log: &Log) -> Vec<u32> {
    log.entries().iter().map(|entry| entry.term.0).collect()
}

/// Returns S1 just after a restart in `term`, with log entries from `log_terms`.
fn server(config: Config, log_terms: &[u32], term: u32) -> Member {
    let blank = Member::Server(Server::new(S1, Rc::new(config)));
    let mut disk = blank.disk();
    if let Disk::Server(persistent) = &mut disk {
        persistent.log = log(log_terms);
        persistent.current_term = Term(term);
    }
    blank.recover(&disk)
}

/// Returns S1 after it has won the election for `term + 1`, with log entries from `log_terms`.
fn leader(config: Config, log_terms: &[u32], term: u32) -> Member {
    let voters = config.servers;
    let mut member = server(config, log_terms, term);
    fire_timer(&mut member, Timer::Silence);
    fire_timer(&mut member, Timer::Election);
    for voter in 1..voters {
        receive(&mut member, NodeId(voter), Message::Vote { term: Term(term + 1), granted: true });
    }
    assert!(raft(&member).is_leader());
    member
}

fn raft(member: &Member) -> &Server {
    member.server().expect("a server")
}

fn step(member: &mut Member, event: Event<Member>) -> Vec<Effect<Member>> {
    member.react(event).into_iter().collect()
}

fn receive(member: &mut Member, from: NodeId, message: Message) -> Vec<Effect<Member>> {
    step(member, Event::Receive { from, message })
}

fn fire_timer(member: &mut Member, timer: Timer) -> Vec<Effect<Member>> {
    step(member, Event::Timeout(timer))
}

fn vote_request(term: u32, last_log_index: u32, last_log_term: u32) -> Message {
    Message::RequestVote {
        term: Term(term),
        last_log_index: LogIndex(last_log_index),
        last_log_term: Term(last_log_term),
        is_transfer: false,
    }
}

fn append(term: u32, prev: (u32, u32), entries: &[Entry], leader_commit: u32) -> Message {
    Message::AppendEntries(Entries {
        term: Term(term),
        prev_log_index: LogIndex(prev.0),
        prev_log_term: Term(prev.1),
        entries: entries.into(),
        leader_commit: LogIndex(leader_commit),
        round: Round(1),
    })
}

fn matches(term: u32, index: u32, round: u32) -> Message {
    let agreement = Agreement::Matches(LogIndex(index));
    Message::Appended { term: Term(term), agreement, round: Round(round) }
}

fn sent(effects: &[Effect<Member>]) -> Vec<(NodeId, Message)> {
    let sent = effects.iter().filter_map(|effect| match effect {
        Effect::Send { to, message } => Some((*to, message.clone())),
        _ => None,
    });
    sent.collect()
}

fn replies(effects: &[Effect<Member>]) -> Vec<Reply> {
    let replies = effects.iter().filter_map(|effect| match effect {
        Effect::Reply(reply) => Some(*reply),
        _ => None,
    });
    replies.collect()
}

fn vote_of(effects: &[Effect<Member>]) -> Option<bool> {
    sent(effects).into_iter().find_map(|(_, message)| match message {
        Message::Vote { granted, .. } | Message::PreVote { granted, .. } => Some(granted),
        _ => None,
    })
}

fn agreement_of(effects: &[Effect<Member>]) -> Option<Agreement> {
    sent(effects).into_iter().find_map(|(_, message)| match message {
        Message::Appended { agreement, .. } => Some(agreement),
        _ => None,
    })
}
