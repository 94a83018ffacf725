//! The short headline that summarizes the current state.

use super::tally::{Kind, Tally};
use super::{Cluster, members, tokens};
use crate::demos::raft::safety::Breach;
use crate::demos::raft::server::Role;
use crate::scene::drawing::{Align, Color, Drawing, Point, Token};

#[derive(PartialEq)]
pub(super) struct Phrase {
    words: String,
    /// A line of smaller text that explains the headline.
    detail: String,
    color: Color,
}

impl Phrase {
    pub(super) fn new(words: impl Into<String>, detail: impl Into<String>, color: Color) -> Self {
        Self { words: words.into(), detail: detail.into(), color }
    }

    /// Returns the headline that summarizes the cluster's state. In order of priority, it describes a violation, a
    /// split vote, a membership change, or the most relevant count of votes or acknowledgments.
    pub(super) fn of(cluster: Cluster<'_>) -> Option<Self> {
        Self::violation(cluster)
            .or_else(|| Self::split_vote(cluster))
            .or_else(|| members::rejection(cluster))
            .or_else(|| members::outcome(cluster))
            .or_else(|| Some(Self::count(cluster, &Tally::focal(cluster)?)))
    }

    /// Returns the headline of an election, which names the leader if there are no votes to count.
    pub(super) fn of_election(cluster: Cluster<'_>) -> Self {
        Self::of(cluster).unwrap_or_else(|| match cluster.leader() {
            Some(leader) => Self::new(format!("{} leads", leader.id), "", Color::Teal),
            None => Self::new("no leader", "", Color::Ink),
        })
    }

    fn violation(cluster: Cluster<'_>) -> Option<Self> {
        let words = match cluster.ghost.breaches().first()? {
            Breach::TwoLeaders { term, .. } => {
                return Some(Self::new("two winners", format!("in term {term}"), Color::Red));
            }
            Breach::Overwritten { .. } | Breach::Mismatch { .. } | Breach::Different { .. } => {
                "logs conflict"
            }
            Breach::Incomplete { .. } => "commit missing",
            Breach::Apart { .. } => "no overlap",
            Breach::Unexplained { .. } => "wrong result",
        };
        Some(Self::new(words, "", Color::Red))
    }

    fn split_vote(cluster: Cluster<'_>) -> Option<Self> {
        let term = cluster.running().next().filter(|_| cluster.is_split())?.term();
        Some(Self::new("split vote", format!("in term {term}"), Color::Ink))
    }

    fn count(cluster: Cluster<'_>, tally: &Tally<'_>) -> Self {
        let server = tally.server;
        // Beside the logs, a green count would look like a commit.
        if tally.kind == Kind::Votes && tally.has_succeeded() && !cluster.is_about_votes() {
            return Self::new(format!("{} elected", server.id), tally.label(), Color::Teal);
        }
        let detail = match (tally.kind, tally.has_succeeded()) {
            (Kind::PreVotes, _) => "pre-votes".to_owned(),
            (Kind::Votes, true) => format!("{} elected", server.id),
            (Kind::Votes, false) => format!("votes for {}", server.id),
            (Kind::Copies, true) => "committed".to_owned(),
            (Kind::Copies, false) if server.configuration.decides(tally.members) => {
                "but not committed".to_owned()
            }
            (Kind::Copies, false) => "not committed".to_owned(),
            (Kind::Heartbeats, _) => format!("confirm {}", server.id),
        };
        let color = match server.role {
            _ if tally.has_succeeded() => Color::Green,
            Role::Candidate { .. } => tokens::term_color(server.term()),
            _ => Color::Ink,
        };
        Self::new(format!("{} of {}", tally.counted(cluster).count(), tally.voters().count()), detail, color)
    }

    /// Returns the headline text at `scale` percent of its normal size, or smaller if it would exceed `width`.
    fn sized(&self, drawing: &Drawing, scale: i64, width: i64) -> Token {
        let words = Token::text(&self.words).color(self.color).bold();
        let natural = drawing.size_of(&words.clone().scaled(140)).0.max(1);
        words.scaled(scale.min(width * 96 / natural))
    }

    /// Returns the minimum width that [`Self::stack`] needs.
    pub(super) fn stack_width(&self, drawing: &Drawing) -> i64 {
        let width = |text: &str, scale| drawing.size_of(&Token::text(text).bold().scaled(scale)).0;
        width(&self.words, 140).max(width(&self.detail, 105))
    }

    /// Draws the headline centered at `at`, with the detail line below it.
    pub(super) fn stack(&self, drawing: &mut Drawing, at: Point, scale: i64, width: i64) {
        let words = drawing.headline(self.sized(drawing, scale, width), at);
        if !self.detail.is_empty() {
            let detail = self.detail().scaled(105);
            drawing.put(detail, (at.x, words.bottom() + drawing.pick(13, 11)));
        }
    }

    /// Returns the detail line as a label.
    pub(super) fn detail(&self) -> Token {
        Token::text(&self.detail).bold().color(self.color)
    }

    /// Draws the headline and the detail on one line, centered at `at`.
    pub(super) fn line(&self, drawing: &mut Drawing, at: Point, scale: i64) {
        let words = Token::text(&self.words).color(self.color).bold().scaled(scale).align(Align::Start);
        let detail = self.detail().scaled(110).align(Align::Start);
        let width = drawing.size_of(&words.clone().scaled(140)).0 + 8 + drawing.size_of(&detail).0;
        let words = drawing.headline(words, at.offset(-width / 2, 0));
        if !self.detail.is_empty() {
            drawing.put(detail, (words.right() + 8, at.y + 2));
        }
    }
}
