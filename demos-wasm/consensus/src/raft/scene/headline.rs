//! The few words that summarize the current state.

use super::tally::{Kind, Tally};
use super::{Cluster, Focus, View, logs, members, tokens};
use crate::raft::ghost::Breach;
use crate::raft::node::log::Payload;
use crate::raft::node::server::{Role, Server};
use demos_engine::scene::drawing::{Align, Color, Drawing, Part, Token, parts};

pub(super) struct Headline {
    words: String,
    /// What `words` counts, if it is a count.
    unit: String,
    detail: String,
    color: Color,
}

impl Headline {
    fn new(words: impl Into<String>, detail: impl Into<String>, color: Color) -> Self {
        Self { words: words.into(), unit: String::new(), detail: detail.into(), color }
    }

    /// Describes a violation, a split vote, a membership change, the most relevant count, or the
    /// leader, in that order of priority.
    pub(super) fn of(cluster: &Cluster<'_>) -> Option<Self> {
        // In a contest, the bands count each candidate's votes.
        if members::is_contest(cluster) {
            return None;
        }
        Self::violation(cluster)
            .or_else(|| Self::split_vote(cluster))
            .or_else(|| Self::change(cluster).filter(|_| cluster.focus == Focus::Membership))
            .or_else(|| Self::count(cluster, &Tally::headline(cluster)?))
            .or_else(|| Self::leadership(cluster))
    }

    fn violation(cluster: &Cluster<'_>) -> Option<Self> {
        let (words, detail) = match cluster.ghost.breaches().first()? {
            Breach::TwoLeaders { term, .. } => ("two winners", format!("in term {term}")),
            Breach::Overwritten { .. } | Breach::Mismatch { .. } | Breach::Different { .. } => {
                ("logs conflict", String::new())
            }
            Breach::Incomplete { .. } => ("commit missing", String::new()),
            Breach::Apart { .. } => ("no overlap", String::new()),
            Breach::Unexplained { .. } => ("wrong result", String::new()),
        };
        Some(Self::new(words, detail, Color::Red))
    }

    fn split_vote(cluster: &Cluster<'_>) -> Option<Self> {
        let term = cluster.running().next().filter(|_| cluster.is_split())?.term();
        Some(Self::new("split vote", format!("in term {term}"), Color::Ink))
    }

    /// Describes the leader's latest membership change until a write follows it, and then its latest write.
    fn change(cluster: &Cluster<'_>) -> Option<Self> {
        let server = cluster.leader()?;
        if let Some(change) = members::rejected_change(cluster) {
            return Some(Self::new(change, "rejected", Color::Red));
        }
        if Tally::joint_commit(cluster).is_some() {
            return Some(Self::new("old+new", "committed by both majorities", Color::Green));
        }

        let log = server.log();
        let base = log.base_index();
        let position = log.entries().iter().rposition(|it| it.payload != Payload::NoOp)?;
        let index = base.plus(position + 1);
        let entry = &log.entries()[position];

        let (detail, color) = match (cluster.is_committed(index, entry), server.configuration.is_joint()) {
            (true, _) => ("committed", Color::Green),
            (false, true) => ("needs both majorities", Color::Ink),
            (false, false) => ("not committed", Color::Ink),
        };
        Some(Self::new(tokens::entry_label(server, index, entry), detail, color))
    }

    fn count(cluster: &Cluster<'_>, tally: &Tally<'_>) -> Option<Self> {
        let server = tally.server;
        let id = server.id;
        let mut unit = tally.unit().to_owned();
        // Naming the entry keeps its count from looking like the result of a later request.
        let entry = Self::entry_prefix(cluster, server);

        let (detail, color) = match (tally.kind, tally.has_succeeded) {
            (Kind::Votes, true)
                if !tally.is_recent(cluster) || !cluster.is_healthy_leader(server) && !tally.is_fresh =>
            {
                return None;
            }
            // Beside the logs, a green count would look like a commit.
            (Kind::Votes, true) if cluster.view != View::Votes => {
                return Some(Self::new(
                    format!("{id} elected"),
                    format!("{} {unit}", tally.count()),
                    Color::Teal,
                ));
            }
            (Kind::Votes, true) => {
                unit = format!("votes elect {id}");
                (String::new(), Color::Green)
            }
            // The bands already count the copies.
            (Kind::Copies, _) if cluster.focus == Focus::Membership => return None,
            (Kind::Votes | Kind::PreVotes, _) => {
                unit = format!("{unit} for {id}");
                let leader = cluster.leader().filter(|it| cluster.is_healthy_leader(it));
                let color = if tally.kind == Kind::Votes {
                    tokens::candidate_color(cluster, server)
                } else {
                    Color::Ink
                };
                let detail = match leader {
                    _ if !cluster.world.is_up(id) => format!("but {id} crashed"),
                    Some(leader) => format!("{} still leads", leader.id),
                    None => Self::rivals(cluster, server),
                };
                (detail, color)
            }
            (Kind::Confirmations, _) => {
                unit = format!("confirm that {id} leads");
                ("the read waits".to_owned(), Color::Ink)
            }
            (_, true) => (format!("{entry}committed"), Color::Green),
            _ if server.configuration.decides(tally.members) => {
                ("not committed: old term".to_owned(), Color::Ink)
            }
            _ => (format!("{entry}not committed"), Color::Ink),
        };
        Some(Self { unit, ..Self::new(tally.count(), detail, color) })
    }

    /// The name of a server's last entry, followed by a space. It is empty if the scene names no entry.
    fn entry_prefix(cluster: &Cluster<'_>, server: &Server) -> String {
        let last = server.log().last_index();
        let entry = server.log().get(last).filter(|_| cluster.focus != Focus::Terms);
        match entry {
            // The request's first entry may have committed already.
            Some(it) if cluster.is_free && logs::is_retry(cluster, server, last, it) => "retry ".to_owned(),
            Some(it) => tokens::entry_label(server, last, it) + " ",
            None => String::new(),
        }
    }

    /// Names the other candidates of a term, which the logs don't show.
    fn rivals(cluster: &Cluster<'_>, candidate: &Server) -> String {
        let is_rival = |it: &&Server| {
            matches!(it.role, Role::Candidate { .. })
                && it.term() == candidate.term()
                && it.id != candidate.id
        };
        let rivals: Vec<String> = cluster.running().filter(is_rival).map(|it| it.id.to_string()).collect();
        match rivals.len() {
            _ if cluster.view == View::Votes => String::new(),
            0 => String::new(),
            1 | 2 => format!("split with {}", rivals.join(", ")),
            count => format!("split {} ways", count + 1),
        }
    }

    /// Names the leader. Beside the logs, only a missing or helpless leader is worth a headline.
    fn leadership(cluster: &Cluster<'_>) -> Option<Self> {
        let Some(leader) = cluster.leader() else {
            let is_manual = cluster.has_manual_elections();
            let detail = if is_manual && !cluster.log.shows_example() { "use Force timeout" } else { "" };
            return (cluster.focus != Focus::Terms || is_manual)
                .then(|| Self::new("no leader", detail, Color::Ink));
        };
        let words = format!("{} leads", leader.id);
        if cluster.is_healthy_leader(leader) {
            return (cluster.focus == Focus::Elections).then(|| Self::new(words, "", Color::Teal));
        }
        let detail =
            if cluster.silent_since(leader.id).is_some() { "but is paused" } else { "without a majority" };
        Some(Self::new(words, detail, Color::Ink))
    }

    fn lines(&self) -> impl Iterator<Item = Token> {
        let unit = Token::text(&self.unit);
        let detail = Token::text(&self.detail).bold();
        let unit = if self.detail.is_empty() { unit.bold() } else { unit };
        let lines = [(&self.unit, unit), (&self.detail, detail)].into_iter();
        lines.filter(|(text, _)| !text.is_empty()).map(|(_, line)| line.color(self.color).scaled(105))
    }

    fn title(&self, scale: i64) -> Part {
        Part::headline(Token::text(&self.words).color(self.color).scaled(scale))
    }

    /// The headline above its details, for the space beside the logs.
    pub(super) fn stack(&self) -> Part {
        Part::column(parts![self.title(135), Token::column(self.lines()).gap(0)]).gap(2)
    }

    /// The headline before its details, for the bottom of a panel.
    pub(super) fn line(&self, drawing: &Drawing) -> Part {
        let details = drawing.pick(
            Token::column(self.lines()).gap(0).align_parts(Align::Start),
            Token::row(self.lines()).gap(8),
        );
        Part::row(parts![self.title(drawing.pick(120, 100)), details]).gap(10)
    }
}
