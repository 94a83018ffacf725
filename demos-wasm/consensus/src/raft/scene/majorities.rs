//! The columns of a membership scene. Each configuration has one, with a cell for each voter. A cell is filled once that
//! voter's vote or acknowledgment has been counted.

use super::members::{self, Group};
use super::table::Poll;
use super::tally::{Kind, Tally};
use super::{Cluster, tokens};
use crate::raft::node::configuration::Servers;
use demos_engine::scene::drawing::{Color, Drawing, Rect, Style, Token};
use demos_engine::sim::NodeId;

/// The progress of one configuration toward a majority.
struct Count<'a> {
    cluster: &'a Cluster<'a>,
    group: &'a Group,
    /// The election or commit that is being counted, if any.
    tally: Option<Tally<'a>>,
}

/// Pairs each configuration with the tally that its column shows.
fn counts<'a>(cluster: &'a Cluster<'a>) -> Vec<Count<'a>> {
    let focal = Tally::focal(cluster);
    // A rival with the same configuration as the focal server would only replace its count.
    let mut tallies = members::candidates(cluster);
    tallies
        .retain(|rival| focal.is_none_or(|focal| rival.server.configuration != focal.server.configuration));
    tallies.extend(focal);

    let count = |group: &'a Group| {
        // After a violation of quorum overlap, a column shows its disjoint quorum instead of a count in progress.
        if group.disjoint.is_some() {
            return Count { cluster, group, tally: None };
        }

        let in_group = tallies.iter().copied().filter(|tally| group.is_used_by(tally.server));
        let tally =
            Tally::joint_commit(cluster).or_else(|| in_group.max_by_key(|tally| tally.members.count()));
        Count { cluster, group, tally }
    };
    cluster.groups.iter().map(count).collect()
}

/// The column of each configuration. `cell` has the size of a cell.
pub(super) fn polls(drawing: &Drawing, cluster: &Cluster<'_>, cell: Rect) -> Vec<Poll> {
    counts(cluster).iter().map(|count| count.poll(drawing, cell)).collect()
}

impl Count<'_> {
    /// The voters whose cells are filled, or `None` if nothing is being counted.
    fn counted(&self) -> Option<Servers> {
        self.group.disjoint.or(self.tally.map(|tally| tally.members.and(self.group.voters)))
    }

    fn poll(&self, drawing: &Drawing, cell: Rect) -> Poll {
        let Group { ref name, voters, color, .. } = *self.group;
        let heading = format!("{name} voters");
        let heading = tokens::fitting(drawing, &[heading.trim_start(), name], cell.width + 10);
        let counted = self.counted();
        let is_decisive = counted.filter(|counted| counted.count() >= self.group.majority());
        Poll {
            heading: Token::note(heading).bold().color(color),
            cells: voters
                .iter()
                .map(|id| (id, self.cell(drawing, id, cell).key(format!("voter {name}"))))
                .collect(),
            outlines: Vec::from_iter(is_decisive),
            count: counted.map(|it| format!("{} of {}", it.count(), voters.count())).unwrap_or_default(),
            verdict: self.outcome(),
            color,
        }
    }

    /// A voter's cell. It is solid once the voter is counted, and says whom the voter chose in an election.
    fn cell(&self, drawing: &Drawing, id: NodeId, cell: Rect) -> Token {
        let chip =
            |text: &str, style| tokens::cell(drawing, &[text], cell).color(self.group.color).style(style);
        let is_counted = self.counted().is_some_and(|counted| counted.has(id));
        let Some(tally) = self.tally else {
            return chip("voter", if is_counted { Style::Solid } else { Style::Soft });
        };

        let candidate = tally.server;
        let voter = self.cluster.server(id).filter(|voter| voter.term() == candidate.term());
        match (tally.kind, voter.and_then(|voter| voter.persistent.voted_for)) {
            (Kind::Votes | Kind::PreVotes, _) if is_counted => {
                chip(&format!("for {}", candidate.id), Style::Solid)
            }
            (Kind::Votes, Some(choice)) if choice == candidate.id => {
                chip(&format!("for {choice}"), Style::Dashed)
            }
            (Kind::Votes, Some(choice)) => chip(&format!("for {choice}"), Style::Outline).color(Color::Gray),
            (Kind::Copies, _) if is_counted => chip("stores it", Style::Solid),
            _ if is_counted => chip("ack", Style::Solid),
            _ => chip("voter", Style::Soft),
        }
    }

    /// What the count means for the decision, such as `needs 3`. Without a count, gives the size of a majority, or says
    /// that the configuration was replaced.
    fn outcome(&self) -> String {
        let group = self.group;
        let needed = group.majority();
        let leader = self.cluster.leader();
        let is_unused =
            || !self.cluster.running().any(|server| group.voters.has(server.id) && group.is_used_by(server));
        let is_replaced = leader.map_or_else(is_unused, |leader| !group.is_used_by(leader));

        let Some(counted) = self.counted() else {
            return if is_replaced { "replaced".to_owned() } else { format!("majority: {needed}") };
        };

        if let Some(election) = self.tally.filter(|tally| tally.kind == Kind::Votes) {
            if election.has_succeeded {
                return format!("{} wins", election.server.id);
            }
            let has_rival_won = leader.is_some_and(|leader| leader.term() == election.server.term());
            if has_rival_won {
                return format!("{} lost", election.server.id);
            }
        }

        if group.disjoint.is_some() {
            "can decide".to_owned()
        } else if counted.count() < needed {
            format!("needs {needed}")
        } else {
            "a majority".to_owned()
        }
    }
}
