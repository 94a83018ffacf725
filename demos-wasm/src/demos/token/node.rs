//! The token-passing protocol.

use crate::explain;
use crate::sim::{Effects, Event, NodeId, Process};

/// A message between servers.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Message {
    /// The token. Its number increases with every pass.
    Token(u32),
}

/// A server.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Node {
    /// Whether the server ignores a token that it has already seen.
    pub counts: bool,
    /// Whether the server holds the token. This is lost in a crash.
    pub has_token: bool,
    /// The number of the last token that the server held, or 0. This is stored on disk.
    pub passed: u32,
}

impl Process for Node {
    type Message = Message;
    type Timer = ();
    /// The only command is to pass the token.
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
            Event::Start if out.id() == NodeId(0) && self.passed == 0 => self.accept_token(1, out),
            Event::Start => {}
            Event::Receive { message: Message::Token(passed), .. } => {
                if self.counts && passed <= self.passed {
                    return explain!(out, "ignores a token that it has already seen");
                }
                self.accept_token(passed, out);
            }
            Event::Timeout(()) | Event::Command(()) if self.has_token => {
                let next = NodeId((out.id().0 + 1) % out.roster().servers);
                explain!(routine, out, "passes the token to {next}");
                self.has_token = false;
                out.send(next, Message::Token(self.passed + 1));
            }
            Event::Timeout(()) | Event::Command(()) => {}
        }
    }
}

impl Node {
    fn accept_token(&mut self, passed: u32, out: &mut Effects<Self>) {
        (self.has_token, self.passed) = (true, passed);
        out.persist(passed);
        explain!(out, "holds the token and may write");
        out.set_timer((), 50..=100);
    }
}
