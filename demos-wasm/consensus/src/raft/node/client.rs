//! A client that sends one request at a time and retries it until it gets a response or gives up (dissertation chapter
//! 6).

use std::fmt;
use std::rc::Rc;

use super::config::Config;
use super::message::Message;
use super::store::{Operation, told};
use super::{Command, Disk, Member, Out, Reply, Timer};
use demos_engine::check::linearizability::Outcome;
use demos_engine::explain;
use demos_engine::sim::{Event, NodeId};
use demos_parts::client::Requests;

/// A client's durable state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Session {
    /// The serial number of the last request, or 0 before the first.
    pub serial: u32,
}

/// A client of the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Client {
    /// The client's ID.
    pub id: NodeId,
    /// The cluster's static configuration.
    pub config: Rc<Config>,
    /// The pending request and its serial number.
    pub requests: Requests<Operation>,
    /// The presumed leader, to which the client sends its requests.
    pub leader: NodeId,
}

impl Client {
    /// Creates a client that has sent no requests and will contact `S1` first.
    pub fn new(id: NodeId, config: Rc<Config>) -> Self {
        Self { id, config, requests: Requests::default(), leader: NodeId(0) }
    }

    pub(in crate::raft) fn recover(&self, session: Session) -> Self {
        Self { requests: Requests::after(session.serial), ..Self::new(self.id, self.config.clone()) }
    }

    pub(in crate::raft) fn step(&mut self, event: Event<Member>, out: &mut Out) {
        match event {
            Event::Command(Command::Operate(operation)) => self.begin(operation, out),
            Event::Timeout(Timer::Retry) => self.retry_next_server(out),
            Event::Receive { from, message: Message::Response { serial, outcome } } => {
                if self.requests.waits_for(serial) {
                    if self.config.remembers_leader {
                        self.leader = from;
                    }
                    explain!(routine, out, "receives the response: {}", told(outcome));
                    self.end(outcome, out);
                }
            }
            Event::Receive { from, message: Message::Redirect { serial, leader: Some(leader) } } => {
                // Follow redirects only from the server contacted last, so that late responses don't multiply requests.
                if self.requests.waits_for(serial)
                    && from == self.leader
                    && leader != from
                    && self.has_attempts_left()
                {
                    self.leader = leader;
                    self.send_request(format_args!("is redirected by {from} and "), out);
                }
            }
            // If a redirect names no leader, the client waits for its timeout. Server messages and timers don't apply
            // to clients.
            Event::Start | Event::Timeout(_) | Event::Receive { .. } | Event::Command(_) => {}
        }
    }

    fn has_attempts_left(&self) -> bool {
        self.requests.may_retry(self.config.tries)
    }

    fn begin(&mut self, operation: Operation, out: &mut Out) {
        if self.requests.pending().is_some() {
            explain!(
                routine,
                out,
                "didn’t send a second request, and is still waiting for the previous response"
            );
            out.reply(Reply::Busy);
            return;
        }

        let serial = self.requests.begin(operation);
        out.persist(Disk::Client(Session { serial }));
        self.send_request(format_args!(""), out);
    }

    /// Sends the pending request. `cause` begins the sentence that explains it.
    fn send_request(&mut self, cause: fmt::Arguments<'_>, out: &mut Out) {
        let Some((serial, operation)) = self.requests.next_try() else { return };
        explain!(routine, out, "{cause}sends {} a {operation}", self.leader);
        out.send(self.leader, Message::Request { serial, operation });
        out.set_timer(Timer::Retry, self.config.retry_after.clone());
    }

    /// Handles a timeout by trying the next server, which may be the leader. With no attempts left, the client gives up
    /// without knowing whether the request has taken effect or ever will.
    fn retry_next_server(&mut self, out: &mut Out) {
        if self.has_attempts_left() {
            self.leader = NodeId((self.leader.0 + 1) % self.config.servers);
            self.send_request(format_args!("times out and "), out);
        } else if self.requests.pending().is_some() {
            explain!(routine, out, "gives up without knowing whether the request took effect");
            self.end(Outcome::Unknown, out);
        }
    }

    fn end(&mut self, outcome: Outcome, out: &mut Out) {
        self.requests.end();
        out.cancel_timer(Timer::Retry);
        out.reply(Reply::Ended { serial: self.requests.serial(), outcome });
    }
}
