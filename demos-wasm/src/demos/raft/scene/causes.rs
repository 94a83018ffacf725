//! Marks the causes of an election on the ring: the leader whose heartbeats stopped, and the timer that expired first.

use super::seats::{Seats, Shape};
use super::tally::{Kind, Tally};
use super::{Cluster, facts, tokens};
use crate::scene::drawing::{Color, Drawing, Line, Side, Style, Token};
use crate::sim::NodeId;

#[derive(Default)]
pub(super) struct Causes {
    /// The previous leader, if it is down.
    silent: Option<NodeId>,
    /// The leading candidate or the winner, if its timer was the first to expire.
    first: Option<NodeId>,
}

impl Causes {
    /// Finds the causes. Only the roomy ring of five servers shows them.
    pub(super) fn of(cluster: Cluster<'_>, seats: &Seats) -> Self {
        if !cluster.is_about_votes() || seats.shape != Shape::Pentagon || cluster.is_split() {
            return Self::default();
        }
        let tally = Tally::focal(cluster).filter(|it| it.kind == Kind::Votes);
        let earlier = |term| tally.as_ref().is_none_or(|it| term < it.server.term());
        let previous = cluster.events.facts_of(facts::ELECTED).rfind(|it| earlier(facts::term_in(it)));
        let silent = previous.map(|it| it.node).filter(|id| !cluster.world.is_up(*id));
        let is_current = |it: &Tally<'_>| silent.is_some() || !it.has_succeeded() || it.is_fresh(cluster);
        let first = tally.filter(|it| it.timed_out_first(cluster) && is_current(it)).map(|it| it.server.id);
        Self { silent, first }
    }

    /// Returns the prefix that numbers the votes, which follow the causes.
    pub(super) fn next_step(&self) -> String {
        self.first.map(|_| format!("{}. ", 2 + u8::from(self.silent.is_some()))).unwrap_or_default()
    }

    /// Returns the line that the caption of the first server to time out gains.
    pub(super) fn caption(&self, id: NodeId) -> Option<Token> {
        let step = 1 + u8::from(self.silent.is_some());
        (self.first == Some(id)).then(|| Token::text(format!("{step}. times out first")).bold())
    }

    /// Draws the heartbeats that were never sent, and a clock on the server that timed out.
    pub(super) fn draw(&self, drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats) {
        if let Some(silent) = self.silent {
            let from = seats.of(silent).at;
            let label =
                Token::text(if self.first.is_some() { "1. heartbeats stop" } else { "heartbeats stop" });
            let (dx, dy) = match seats.of(silent).caption {
                Side::Above => (14, -76),
                Side::Below => (0, 76),
                _ => (-120, -20),
            };
            drawing.put(label.bold(), from.offset(dx, dy));
            for server in cluster.running() {
                let along = |distance| from.step(seats.of(server.id).at, distance);
                drawing.line(Line::new(along(50), along(82)).dashed());
                drawing
                    .put(tokens::heartbeat().color(Color::Gray).style(Style::Dashed).scaled(115), along(100));
            }
        }
        if let Some(server) = self.first.and_then(|id| cluster.server(id)) {
            let at = seats.of(server.id).at;
            let outward = if at.x <= seats.of(NodeId(0)).at.x { -1 } else { 1 };
            drawing.put(
                tokens::timeout(server.term()).scaled(135),
                at.offset(outward * (seats.disc / 2 + 8), 12),
            );
        }
    }
}
