//! The drawing that the three Raft demos share: the servers, and either an election or a log for each of them.
//!
//! | Mark | Meaning |
//! |---|---|
//! | Blue, gold, purple, pink | The term of a vote, an entry, or a server |
//! | Dashed entry | Not committed |
//! | Hollow entry | Committed, but this server doesn't know that yet. Only the demo with clients draws this distinction |
//! | Solid entry | Committed |
//! | Gray entry | A committed entry that is no longer the subject |
//! | Row of ballots | The votes that the leading candidate has received. A name marks a vote for a rival |
//! | Gold and purple bands | The voters of the old and the new configuration. A server has the color of the one that it uses |
//! | Filled slot in a band | A vote or an acknowledgment that counts toward a majority of that configuration |

mod causes;
mod description;
mod election;
mod facts;
mod logs;
mod majorities;
mod members;
mod panel;
mod phrase;
mod ring;
mod rivals;
mod row;
mod seats;
mod strip;
mod tally;
mod tokens;
mod traffic;

use super::configuration::Servers;
use super::log::{Entry, LogIndex, Payload};
use super::member::Member;
use super::message::Message;
use super::safety::{Breach, GhostState, acting_leader};
use super::server::{Role, Server};
use crate::scene::drawing::{Drawing, Transit};
use crate::scene::{EventLog, Fact, Scene};
use crate::sim::{Intervention, NodeId, World};
use panel::Panel;
use seats::Seats;

pub(super) use facts::facts;

/// The subject that the drawing emphasizes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Focus {
    /// The drawing shows the votes, and switches to the logs once they differ or contain more than one write.
    Elections,
    /// The drawing shows the logs and the state machines that serve clients.
    Clients,
    /// The drawing shows only the term of each log entry, as in figure 7 of the Raft paper.
    Terms,
    /// The drawing shows the majorities of the old and the new configuration.
    Membership,
}

/// The inputs from which a scene is computed.
#[derive(Clone, Copy)]
pub(super) struct Cluster<'a> {
    pub(super) world: &'a World<Member>,
    pub(super) ghost: &'a GhostState,
    pub(super) events: EventLog<'a>,
    pub(super) focus: Focus,
}

impl<'a> Cluster<'a> {
    /// Returns all servers, including crashed servers with their last state.
    fn servers(self) -> impl Iterator<Item = &'a Server> {
        self.world.nodes().iter().filter_map(|node| node.process.server())
    }

    fn running(self) -> impl Iterator<Item = &'a Server> {
        self.servers().filter(move |server| self.world.is_up(server.id))
    }

    fn server(self, id: NodeId) -> Option<&'a Server> {
        self.world.node(id).process.server()
    }

    /// Returns the running leader with the highest term, if any.
    fn leader(self) -> Option<&'a Server> {
        self.server(acting_leader(self.world)?)
    }

    /// Returns whether a leader has been elected in a term later than this server's term.
    fn is_deposed(self, server: &Server) -> bool {
        self.ghost.leaders().iter().any(|elected| elected.term > server.term())
    }

    /// Returns the last index of the longest log.
    fn last_index(self) -> LogIndex {
        self.servers().map(|server| server.log().last_index()).max().unwrap_or_default()
    }

    /// Returns whether any server has committed `entry` at `index`.
    fn is_committed(self, index: LogIndex, entry: &Entry) -> bool {
        self.ghost.committed().get(index.previous().0 as usize).is_some_and(|it| it.entry == *entry)
    }

    /// Returns the servers that store the entry that `server` has at `index`, either in their log or in a snapshot.
    fn holders(self, server: &Server, index: LogIndex) -> Servers {
        let has = |other: &&Server| {
            other.log().base_index() >= index || other.log().term_at(index) == server.log().term_at(index)
        };
        self.servers().filter(has).fold(Servers::NONE, |set, other| set.with(other.id))
    }

    /// Whether a server's entry at this index, or its lack of one, violates an invariant.
    fn is_violation(self, id: NodeId, at: LogIndex) -> bool {
        self.ghost.breaches().iter().any(|breach| match *breach {
            Breach::Incomplete { leader: server, index } | Breach::Different { server, index } => {
                (server, index) == (id, at)
            }
            Breach::Mismatch { one, other, index } => index == at && [one, other].contains(&id),
            _ => false,
        })
    }

    /// Returns whether the drawing shows votes instead of logs. It does so in an election scene while the logs agree
    /// and contain at most one write.
    fn is_about_votes(self) -> bool {
        let is_write = |entry: &&Entry| entry.payload != Payload::NoOp;
        let committed = self.ghost.committed().iter().map(|it| &it.entry).filter(is_write);
        self.focus == Focus::Elections
            && committed.clone().nth(1).is_none()
            && self.servers().all(|it| it.log().entries().iter().filter(is_write).eq(committed.clone()))
            && self.since_last_append(facts::DELETED).all(|fact| fact.text == "no-op")
            && self.ghost.breaches().iter().all(|it| matches!(it, Breach::TwoLeaders { .. }))
    }

    /// Returns whether the vote is split: at least three servers are running, and all of them are candidates in the
    /// same term.
    fn is_split(self) -> bool {
        let term = self.running().next().map(Server::term);
        self.running().count() > 2
            && self.running().all(|it| matches!(it.role, Role::Candidate { .. }) && Some(it.term()) == term)
    }

    /// Returns whether a link has been cut since the latest election, which that fault therefore didn't cause.
    fn is_cut_since_election(self) -> bool {
        let elected = self.events.facts_of(facts::ELECTED).next_back().map_or(0, |fact| fact.step);
        let mut later = self.events.interventions().iter().rev().take_while(|it| it.step > elected);
        later.any(|it| matches!(it.what, Intervention::Cut(..) | Intervention::Partition(_)))
    }

    /// Returns the facts of the given kind that were recorded since a leader last appended an entry, latest first.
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
    if cluster.focus == Focus::Membership {
        row::draw(&mut drawing, cluster, messages);
        return drawing.into();
    }
    let panel = Panel::new(&drawing, cluster);
    let seats = Seats::new(&drawing, cluster, &panel);
    ring::draw(&mut drawing, cluster, &seats);
    if cluster.is_about_votes() {
        election::draw(&mut drawing, cluster);
    } else {
        for id in cluster.world.servers() {
            panel.label_row(&mut drawing, cluster, id);
        }
        logs::draw(&mut drawing, cluster, &panel);
    }
    traffic::draw(&mut drawing, cluster, messages);
    description::describe(&mut drawing, cluster, &[]);
    drawing.into()
}

/// Converts a count to the integer type of coordinates.
fn units(count: impl TryInto<i64>) -> i64 {
    count.try_into().unwrap_or(i64::MAX)
}
