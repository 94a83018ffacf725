//! The drawing that the three Raft demos share: the servers on a ring, and a row for each of them beside it.
//!
//! | Mark | Meaning |
//! |---|---|
//! | Blue, gold, purple, pink | The term of a vote, an entry, or a server |
//! | Dashed entry | Not committed |
//! | Solid entry in a green outline | Committed, whether or not this server knows it |
//! | Eye on an entry | The server's commit index: it knows that the entries up to here are committed |
//! | Slots next to a server | The majority that it needs, filled with votes or acknowledgments |

mod description;
mod facts;
mod logs;
mod members;
mod panel;
mod ring;
mod seats;
mod tally;
mod timers;
mod tokens;
mod traffic;

use super::log::{Entry, LogIndex};
use super::member::Member;
use super::message::Message;
use super::safety::{GhostState, acting_leader};
use super::server::Server;
use crate::scene::drawing::{Drawing, Transit};
use crate::scene::{EventLog, Fact, Scene};
use crate::sim::{NodeId, World};
use panel::Panel;
use seats::Seats;

pub(super) use facts::facts;

/// What the rows emphasize.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Focus {
    /// The election timers, until a log has several entries.
    Elections,
    /// The logs and the state machines.
    Clients,
    /// Only the term of each entry, as in Figure 7 of the paper.
    Terms,
    /// The logs and the majorities of the old and the new configuration.
    Membership,
}

/// What a scene is computed from.
#[derive(Clone, Copy)]
pub(super) struct Cluster<'a> {
    pub(super) world: &'a World<Member>,
    pub(super) ghost: &'a GhostState,
    pub(super) events: EventLog<'a>,
    pub(super) focus: Focus,
}

impl<'a> Cluster<'a> {
    /// All servers. A crashed one keeps its last state.
    fn servers(self) -> impl Iterator<Item = &'a Server> {
        self.world.nodes().iter().filter_map(|node| node.process.server())
    }

    fn running(self) -> impl Iterator<Item = &'a Server> {
        self.servers().filter(move |server| self.world.is_up(server.id))
    }

    fn server(self, id: NodeId) -> Option<&'a Server> {
        self.world.node(id).process.server()
    }

    /// The running leader with the highest term.
    fn leader(self) -> Option<&'a Server> {
        self.server(acting_leader(self.world)?)
    }

    /// Whether another server has been elected in a later term.
    fn is_deposed(self, server: &Server) -> bool {
        self.ghost.leaders().iter().any(|elected| elected.term > server.term())
    }

    /// The length of the longest log.
    fn last_index(self) -> LogIndex {
        self.servers().map(|server| server.log().last_index()).max().unwrap_or_default()
    }

    /// Whether any server has committed this entry at this index.
    fn is_committed(self, index: LogIndex, entry: &Entry) -> bool {
        self.ghost.committed().get(index.previous().0 as usize).is_some_and(|it| it.entry == *entry)
    }

    fn shows_timers(self) -> bool {
        self.focus == Focus::Elections
            && self.last_index().0 <= 1
            && self.since_last_append(facts::DELETED).next().is_none()
    }

    /// The facts of one kind that no new entry has outdated, latest first.
    fn since_last_append(self, kind: &'static str) -> impl Iterator<Item = &'a Fact> {
        let recent = self.events.facts().iter().rev().take_while(|fact| fact.kind != facts::APPENDED);
        recent.filter(move |fact| fact.kind == kind)
    }
}

pub(super) fn draw<'a>(
    drawing: Drawing,
    cluster: Cluster<'a>,
    messages: impl Iterator<Item = Transit<'a, Message>>,
) -> Scene {
    let mut drawing = drawing.with_height(420, 440);
    let panel = Panel::new(&drawing, cluster);
    let seats = Seats::new(&drawing, cluster, &panel);
    let groups = if cluster.focus == Focus::Membership { members::groups(cluster) } else { Vec::new() };
    ring::draw(&mut drawing, cluster, &seats);
    members::outline(&mut drawing, &seats, &groups);
    panel.draw_names(&mut drawing, cluster);
    if cluster.shows_timers() {
        timers::draw(&mut drawing, cluster, &panel);
    } else {
        logs::draw(&mut drawing, cluster, &panel, &groups);
    }
    traffic::draw(&mut drawing, cluster, messages);
    description::describe(&mut drawing, cluster, &groups);
    drawing.into()
}

/// A count as a coordinate.
fn units(count: impl TryInto<i64>) -> i64 {
    count.try_into().unwrap_or(i64::MAX)
}
