//! The slots next to a candidate or a leader, which fill up until it has a majority.

use super::seats::Seats;
use super::{Cluster, Focus, facts, tokens, units};
use crate::demos::raft::configuration::Servers;
use crate::demos::raft::server::{Progress, Role, Server};
use crate::scene::drawing::{Color, Drawing, Icon, Rect, Style, Token};
use crate::sim::NodeId;

/// What a server collects.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    PreVotes,
    Votes,
    /// Acknowledgments of the leader's last entry.
    Copies,
    /// Responses to the heartbeats that a read waits for.
    Heartbeats,
}

pub(super) struct Tally<'a> {
    server: &'a Server,
    pub(super) kind: Kind,
    /// The voters that the server has heard from, including itself.
    pub(super) members: Servers,
}

/// The voters whose progress meets `condition`, and the leader itself.
pub(super) fn confirmed_by(server: &Server, condition: impl Fn(&Progress) -> bool) -> Servers {
    let has_confirmed = |id: &NodeId| {
        *id == server.id || server.leader().is_some_and(|it| condition(&it.progress[id.index()]))
    };
    server.configuration.electors().iter().filter(has_confirmed).fold(Servers::NONE, Servers::with)
}

impl<'a> Tally<'a> {
    /// What a running server is waiting for, or else the majority behind its latest success.
    pub(super) fn of(cluster: Cluster<'_>, server: &'a Server) -> Option<Self> {
        let tally = |kind, members| Some(Self { server, kind, members });
        let leader = match &server.role {
            Role::Follower { .. } => return None,
            Role::PreCandidate { votes } => return tally(Kind::PreVotes, *votes),
            Role::Candidate { votes } => return tally(Kind::Votes, *votes),
            Role::Leader(leader) => leader,
        };
        if let Some(read) = leader.reads.first() {
            return tally(Kind::Heartbeats, confirmed_by(server, |it| it.round >= read.round));
        }
        let latest = |kind| {
            let fact = cluster.events.facts_of(kind).rfind(|fact| fact.node == server.id)?;
            (facts::term_in(fact) == server.term()).then(|| facts::servers_in(fact, 1))
        };
        let last = server.log().last_index();
        let copies = confirmed_by(server, |it| it.match_index >= last);
        let is_replicating = last >= leader.first_index || copies.count() > 1 && last > server.commit_index;
        let commit = latest(facts::COMMITTED);
        if cluster.shows_timers() || !is_replicating && commit.is_none() {
            // Votes matter until the next write, and the first election only in the election demo.
            let is_recent = cluster.since_last_append(facts::ELECTED).next().is_some();
            let is_subject = is_recent && (cluster.focus == Focus::Elections || server.term().0 > 1);
            return tally(Kind::Votes, latest(facts::ELECTED).filter(|_| is_subject)?);
        }
        match commit {
            // The columns beside the logs count the copies.
            _ if cluster.focus == Focus::Membership => None,
            Some(majority) if last == server.commit_index => tally(Kind::Copies, majority),
            _ => tally(Kind::Copies, copies),
        }
    }

    /// Whether the majority has had its effect. For an entry from an earlier term, a majority is not enough.
    pub(super) fn has_succeeded(&self) -> bool {
        match self.kind {
            Kind::Votes => self.server.is_leader(),
            Kind::Copies => self.server.commit_index == self.server.log().last_index(),
            Kind::PreVotes | Kind::Heartbeats => false,
        }
    }

    /// A label such as `2 of 5 votes`.
    pub(super) fn label(&self) -> String {
        let noun = match self.kind {
            Kind::PreVotes => return "pre-votes".to_owned(),
            Kind::Votes => "votes",
            Kind::Copies | Kind::Heartbeats => "confirmed",
        };
        let voters = self.server.configuration.electors().or(self.members);
        format!("{} of {} {noun}", self.members.count(), voters.count())
    }

    /// How many more servers a majority needs, at least.
    fn missing(&self) -> u32 {
        let configuration = self.server.configuration;
        let groups = [configuration.voters, configuration.outgoing].into_iter().filter(|it| !it.is_empty());
        groups.map(|it| (it.count() / 2 + 1).saturating_sub(it.and(self.members).count())).max().unwrap_or(0)
    }

    /// The token that a member has contributed.
    pub(super) fn token(&self, member: NodeId) -> Token {
        match self.kind {
            Kind::PreVotes => tokens::pre_vote(member),
            Kind::Votes => tokens::vote(member, self.server.term()),
            Kind::Copies => tokens::acknowledgment(member).scaled(92),
            Kind::Heartbeats => tokens::heartbeat().key(format!("heartbeat {member}")),
        }
    }

    /// The server's own token, those of the others, and the empty slots.
    fn slots(&self) -> Vec<Token> {
        let id = self.server.id;
        let members = self.members.and(Servers::only(id)).iter().chain(self.members.without(id).iter());
        let empty = |_| Token::icon(Icon::DOT).style(Style::Dashed).color(Color::Gray);
        members.map(|member| self.token(member)).chain((0..self.missing()).map(empty)).collect()
    }

    /// A small version for a caption.
    pub(super) fn compact(&self) -> Token {
        Token::row(self.slots()).gap(1).scaled(68)
    }

    pub(super) fn draw(&self, drawing: &mut Drawing, seats: &Seats) {
        let seat = seats.of(self.server.id);
        let Some(center) = seat.tally else { return };
        let (pitch, height) = drawing.pick((28, 34), (21, 25));
        let slots = self.slots();
        let mut frame = Rect::around(center, units(slots.len()) * pitch + 8, height);
        frame.x = frame.x.clamp(2, drawing.bounds().width - frame.width - 2);
        let color = if self.has_succeeded() { Color::Green } else { Color::Gray };
        drawing.region(frame, color, Style::Outline);
        for (slot, token) in (0..).zip(slots) {
            let at = (frame.x + 4 + slot * pitch + pitch / 2, center.y);
            if slot < i64::from(self.members.count()) {
                drawing.hold(self.server.id, token, at);
            } else {
                drawing.put(token, at);
            }
        }
        if let Some(mut at) = seat.tally_label {
            let label = Token::note(self.label()).bold().color(color);
            let half = drawing.size_of(&label).0 / 2 + 2;
            at.x = frame.center().x.clamp(half, 2 * seats.center.x + 6 - half);
            drawing.put(label, at);
        }
    }
}
