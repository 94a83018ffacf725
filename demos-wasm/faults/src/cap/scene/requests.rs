//! Logs the clients' requests and responses as facts, and reconstructs the requests from the event log for the drawing.

use crate::cap::Cap;
use crate::cap::node::{Answer, Ask, Message, Node};
use demos_engine::figure::Moment;
use demos_engine::scene::{EventLog, Fact};
use demos_engine::sim::{Change, NodeId, World};

/// A step of a client's request.
#[derive(PartialEq, Eq)]
enum Event {
    Requested(Ask),
    /// The client's server completed the request, after it had heard from these servers.
    Consulted(Vec<NodeId>),
    Responded(Answer),
}

pub(crate) fn facts(world: &World<Node>, change: &Change<Node>) -> Option<Fact> {
    let (id, before) = (change.node?, change.before.as_ref()?);
    let node = &world.node(id).process;
    let Some(ask) = node.asked else {
        let response = change.sent.iter().find(|sent| matches!(sent.message, Message::Answer(..)))?;
        let mut servers = vec![id];
        if let Some(pending) = before.pending.as_ref().filter(|_| node.rules.majority) {
            servers = pending.responders();
            servers.extend(change.envelope.as_ref().map(|envelope| envelope.from));
        }
        return Some(Fact::event(response.to, Event::Consulted(servers)));
    };
    match change.replies.first() {
        Some(response) => Some(Fact::event(id, Event::Responded(*response))),
        None => (node.disk.numbers != before.disk.numbers).then(|| Fact::event(id, Event::Requested(ask))),
    }
}

/// Whether a client can get no reply, because neither the network nor its server still has its request.
pub(crate) fn is_lost(world: &World<Node>, client: NodeId, server: NodeId) -> bool {
    let pending = world.node(server).process.pending.as_ref().filter(|_| world.is_up(server));
    pending.is_none_or(|it| it.ticket.0 != client)
        && world.flights().iter().all(|it| it.from != client && it.to != client)
}

/// A client's request and its outcome, reconstructed from the event log.
pub(crate) struct Request {
    pub(crate) client: NodeId,
    /// The request's position among the requests of both clients, from 1; 0 for a client's initial read.
    pub(super) number: usize,
    pub(super) ask: Ask,
    pub(crate) response: Option<Answer>,
    /// The request's latency, or its waiting time so far, in milliseconds.
    pub(super) elapsed: u64,
    /// The servers that the client's server had heard from when it responded.
    pub(super) consulted: Option<Vec<NodeId>>,
    pub(super) began: usize,
    pub(crate) ended: Option<usize>,
    sent_at: u64,
}

impl Request {
    /// All requests so far, oldest first.
    pub(crate) fn all(log: &EventLog<'_>) -> Vec<Self> {
        let (mut requests, mut count) = (Vec::<Self>::new(), 0);
        for fact in log.events::<Event>() {
            let latest = requests.iter_mut().rfind(|request| request.client == fact.node);
            match (fact.event, latest) {
                (Event::Requested(ask), latest) => {
                    count += usize::from(latest.is_some());
                    let number = if latest.is_some() { count } else { 0 };
                    requests.push(Self {
                        client: fact.node,
                        number,
                        ask: *ask,
                        response: None,
                        elapsed: log.now().saturating_sub(fact.at.0),
                        consulted: None,
                        began: fact.step,
                        ended: None,
                        sent_at: fact.at.0,
                    });
                }
                (Event::Responded(response), Some(request)) => {
                    request.response = Some(*response);
                    (request.ended, request.elapsed) = (Some(fact.step), fact.at.0 - request.sent_at);
                }
                (Event::Consulted(servers), Some(request)) => request.consulted = Some(servers.clone()),
                _ => {}
            }
        }
        requests
    }

    /// The time at which the client received the response, or the current time while it waits, in milliseconds.
    pub(super) fn end(&self) -> u64 {
        self.sent_at + self.elapsed
    }

    /// Whether the request is a read that returned a price that an acknowledged write had already replaced.
    pub(crate) fn is_stale(&self, all: &[Self]) -> bool {
        let Some(Answer::Price(price)) = self.response else { return false };
        let precedes = |write: &Self, step| write.response == Some(Answer::Done) && write.ended < Some(step);
        let Some(latest) =
            all.iter().filter(|write| precedes(write, self.began)).max_by_key(|write| write.began)
        else {
            return false;
        };
        // The read isn't stale if its price comes from a write that is concurrent with, or later than, the acknowledged
        // write.
        all.iter().filter(|write| write.ask == Ask::Set(price)).all(|write| precedes(write, latest.began))
    }

    /// The servers that have responded to `server` for this request, and whether `server` has timed out waiting for a
    /// majority.
    pub(super) fn progress(&self, moment: &Moment<'_, Cap>, server: NodeId) -> Option<(Vec<NodeId>, bool)> {
        let node = &moment.world.node(server).process;
        match node.pending.as_ref().filter(|_| moment.world.is_up(server) && self.response.is_none()) {
            Some(pending) => Some((pending.responders(), pending.tries > 0)),
            None => self.consulted.clone().map(|servers| (servers, node.rules.majority)),
        }
    }
}
