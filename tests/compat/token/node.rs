//! The protocol.

use demos::explain;
use demos::sim::{Effects, Event, NodeId, Process};

/// What nodes say to each other.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// The token, and how often it was passed.
    Token(u32),
}

/// A server.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Node {
    /// The rule: take no token a second time.
    pub(crate) counts: bool,
    /// Whether it has the token.
    pub(crate) has_token: bool,
    /// How often the token had been passed when it was here last; 0 when it never was. On disk.
    pub(crate) passed: u32,
}

impl Process for Node {
    type Message = Message;
    type Timer = ();
    /// Pass the token on.
    type Command = ();
    type Reply = ();
    type Disk = u32;
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> u32 {
        self.passed
    }

    fn recover(&self, disk: &u32) -> Self {
        Self { counts: self.counts, has_token: false, passed: *disk }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Start if out.id() == NodeId(0) && self.passed == 0 => self.take(1, out),
            Event::Start => {}
            Event::Receive { message: Message::Token(passed), .. } => {
                if self.counts && passed <= self.passed {
                    return explain!(out, "has had that token, and doesn’t take it again");
                }
                self.take(passed, out);
            }
            Event::Timeout(()) | Event::Command(()) if self.has_token => {
                let next = NodeId((out.id().0 + 1) % out.roster().servers);
                explain!(routine, out, "passes the token on to {next}");
                self.has_token = false;
                out.send(next, Message::Token(self.passed + 1));
            }
            Event::Timeout(()) | Event::Command(()) => {}
        }
    }
}

impl Node {
    fn take(&mut self, passed: u32, out: &mut Effects<Self>) {
        (self.has_token, self.passed) = (true, passed);
        out.persist(passed);
        explain!(out, "has the token, and may write");
        out.set_timer((), 50..=100);
    }
}
