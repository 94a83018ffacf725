//! A process that keeps a vector clock (Mattern 1989, §7), on top of a transport that delivers each message once.
//!
//! Acknowledgments and retransmissions belong to the transport. They are not events, and they don't change the clock.

pub(super) mod clock;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use clock::Vector;
use demos_engine::explain;
use demos_engine::sim::{Effects, Event, NodeId, Process};

/// The time between checks for unacknowledged messages, in milliseconds. It is longer than a round trip.
const RETRY_INTERVAL: RangeInclusive<u64> = 100..=140;

/// A message between processes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// An application message, with its unique number and the timestamp of the event that sent it.
    Data(u32, Vector),
    /// Acknowledges the message with this number.
    Ack(u32),
}

/// A command that the reader gives to a process.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    /// Performs a local event.
    Work,
    /// Sends a message to the given process. The second field is the message's unique number.
    Send(NodeId, u32),
    /// Compares this process's latest timestamp with that of another process, up to the given number of entries. The
    /// comparison is only displayed and doesn't affect the protocol.
    Compare(NodeId, usize),
    /// Displays what this process's latest timestamp counts. It doesn't affect the protocol either.
    Count,
}

/// The state that survives a crash. A process that lost its clock would reuse timestamps.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Disk {
    pub(super) clock: Vector,
    /// The receiver and timestamp of each unacknowledged message.
    pub(super) outbox: BTreeMap<u32, (NodeId, Vector)>,
    received: BTreeSet<u32>,
}

/// A process that maintains a vector clock.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    pub(super) takes_maximum: bool,
    pub(super) disk: Disk,
    /// The numbers of the messages that were unacknowledged when the retry timer last fired. They are resent if they
    /// are still unacknowledged the next time.
    overdue: BTreeSet<u32>,
}

impl Node {
    pub(super) fn new(takes_maximum: bool) -> Self {
        Self { takes_maximum, disk: Disk::default(), overdue: BTreeSet::new() }
    }

    fn tick(&mut self, id: NodeId) -> Vector {
        self.disk.clock = self.disk.clock.ticked(id);
        self.disk.clock
    }

    /// Merges a message's timestamp and ticks, unless the message is a duplicate. Acknowledges it in either case.
    fn receive(&mut self, from: NodeId, number: u32, timestamp: Vector, out: &mut Effects<Self>) {
        if self.disk.received.insert(number) {
            let own = self.disk.clock;
            self.disk.clock = if self.takes_maximum {
                own.maximum(timestamp)
            } else {
                own.overwritten(timestamp, out.id())
            };
            let clock = self.tick(out.id());

            if self.takes_maximum {
                explain!(out, "receives {timestamp} from {from} and advances from {own} to {clock}");
            } else {
                explain!(
                    out,
                    "copies the other two entries from {from}’s {timestamp}, so {own} becomes {clock}"
                );
            }

            out.persist(self.disk.clone());
            out.reply(());
        } else {
            explain!(routine, out, "ignores a duplicate from {from}");
        }

        out.send(from, Message::Ack(number));
    }

    /// Resends the messages that have been unacknowledged for a whole retry interval, and restarts the timer.
    fn retransmit(&mut self, out: &mut Effects<Self>) {
        let overdue = self.disk.outbox.iter().filter(|(number, _)| self.overdue.contains(number));
        let mut count = 0;
        for (&number, &(to, timestamp)) in overdue {
            out.send(to, Message::Data(number, timestamp));
            count += 1;
        }

        match count {
            0 => explain!(routine, out, "has nothing to resend"),
            _ => explain!(routine, out, "resends unacknowledged messages"),
        }

        self.overdue = self.disk.outbox.keys().copied().collect();
        out.set_timer((), RETRY_INTERVAL);
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = ();
    type Command = Command;
    /// A reply signals that the step counts as an event for the vector clock.
    type Reply = ();
    type Disk = Disk;

    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> Disk {
        self.disk.clone()
    }

    fn recover(&self, disk: &Disk) -> Self {
        Self { disk: disk.clone(), ..Self::new(self.takes_maximum) }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Start => {
                explain!(routine, out, "starts with the clock {}", self.disk.clock);
                out.set_timer((), RETRY_INTERVAL);
            }
            Event::Timeout(()) => self.retransmit(out),

            Event::Command(Command::Work) => {
                let clock = self.tick(out.id());
                explain!(out, "performs a local event and advances to {clock}");
                out.persist(self.disk.clone());
                out.reply(());
            }
            Event::Command(Command::Send(to, number)) => {
                let clock = self.tick(out.id());
                explain!(out, "advances to {clock} and sends that vector to {to}");
                self.disk.outbox.insert(number, (to, clock));
                out.persist(self.disk.clone());
                out.send(to, Message::Data(number, clock));
                out.reply(());
            }
            Event::Command(Command::Compare(other, _)) => {
                explain!(out, "has the clock {}, which is compared with that of {other}", self.disk.clock);
            }
            Event::Command(Command::Count) => explain!(out, "has the clock {}", self.disk.clock),

            Event::Receive { from, message: Message::Data(number, timestamp) } => {
                self.receive(from, number, timestamp, out);
            }
            Event::Receive { from, message: Message::Ack(number) } => {
                explain!(routine, out, "receives an acknowledgment from {from}");
                if self.disk.outbox.remove(&number).is_some() {
                    out.persist(self.disk.clone());
                }
            }
        }
    }
}
