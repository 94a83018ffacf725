//! The latest election in a membership scene, whose candidates may use different configurations.

use super::members::{self, Group};
use super::tally::{Kind, Tally};
use super::{Cluster, tokens};
use crate::demos::raft::message::Message;
use crate::demos::raft::server::{Role, Server};
use crate::scene::drawing::{Color, Drawing, Fate, Icon, Token, Transit};
use crate::sim::NodeId;

pub(super) struct Election<'a> {
    pub(super) cluster: Cluster<'a>,
    groups: &'a [Group],
    /// The candidates of the latest term with their votes, including a winner that has not yet appended a change.
    pub(super) candidates: Vec<Tally<'a>>,
    /// Whether the candidates use different configurations.
    pub(super) is_contest: bool,
}

impl<'a> Election<'a> {
    pub(super) fn of(cluster: Cluster<'a>, groups: &'a [Group]) -> Self {
        let term = cluster.running().map(Server::term).max();
        let latest = cluster.running().filter(|server| Some(server.term()) == term);
        let candidates: Vec<_> = latest
            .filter_map(|server| Tally::of(cluster, server))
            .filter(|it| it.kind == Kind::Votes)
            .collect();
        let is_contest = cluster.ghost.breaches().is_empty()
            && candidates.iter().any(|it| it.server.configuration != candidates[0].server.configuration);
        Self { cluster, groups, candidates, is_contest }
    }

    /// Summarizes an election between candidates that use different configurations.
    pub(super) fn summary(&self) -> &'static str {
        if self.candidates.iter().any(Tally::has_succeeded) {
            "Only one candidate has won, because the majorities overlap"
        } else {
            "Two candidates use different configurations"
        }
    }

    /// Returns whether candidates with different configurations compete for this server's vote.
    pub(super) fn is_deciding(&self, server: &Server) -> bool {
        self.is_contest && self.candidates.iter().all(|it| can_vote(server, it.server))
    }

    /// Draws a message of this election in its candidate's color. Votes remain as arrows, and so does a deciding
    /// server's refusal. Returns `false` for any other message.
    pub(super) fn trace(&self, drawing: &mut Drawing, transit: &Transit<'_, Message>) -> bool {
        let is_request = matches!(transit.message, Message::RequestVote { .. });
        if !is_request && !matches!(transit.message, Message::Vote { .. }) || transit.fate == Fate::Lost {
            return false;
        }
        let (candidate, voter) =
            if is_request { (transit.from, transit.to) } else { (transit.to, transit.from) };
        let is_own =
            |it: &&Tally<'_>| it.server.id == candidate && it.server.term() == transit.message.term();
        let (Some(tally), Some(server)) = (self.candidates.iter().find(is_own), self.cluster.server(voter))
        else {
            return false;
        };
        let is_flying = transit.fate != Fate::Delivered;
        let token = match transit.message {
            _ if !is_flying && (is_request || !self.cluster.events.is_connected(candidate, voter)) => {
                return true;
            }
            Message::RequestVote { .. } if can_vote(server, tally.server) => {
                Some(Token::badge(Icon::QUESTION).color(self.color(tally)).message_label("vote?"))
            }
            Message::Vote { granted: true, .. } => Some(self.ballot(tally, voter)),
            Message::Vote { .. } if self.is_deciding(server) => {
                Some(Token::badge(Icon::CROSS).color(Color::Ink).message_label("denied"))
            }
            _ if is_flying => None,
            _ => return true,
        };
        drawing.message(transit, token.map(|it| it.scaled(drawing.pick(130, 100))));
        true
    }

    /// Returns the color of the configuration that the candidate uses.
    fn color(&self, tally: &Tally<'_>) -> Color {
        members::color(self.groups, tally.server.configuration.voters)
    }

    /// Returns a vote in the color of its candidate's configuration.
    pub(super) fn ballot(&self, tally: &Tally<'_>, voter: NodeId) -> Token {
        tokens::vote(voter, tally.server.term()).color(self.color(tally))
    }
}

/// Returns whether a candidate can get this server's vote: the server is a follower among the candidate's voters, and
/// its log is no more recent than the candidate's.
fn can_vote(server: &Server, candidate: &Server) -> bool {
    let end = |it: &Server| (it.log().last_term(), it.log().last_index());
    matches!(server.role, Role::Follower { .. })
        && candidate.configuration.electors().has(server.id)
        && end(candidate) >= end(server)
}
