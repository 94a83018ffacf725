//! Cluster membership and quorums (§6; dissertation chapter 4).

use std::fmt;

use demos_engine::sim::NodeId;

/// A set of up to 16 servers. Bit `i` is set if the set contains `S<i + 1>`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Servers(pub u16);

impl Servers {
    /// The empty set.
    pub const NONE: Self = Self(0);

    /// Returns the set of servers `S1` to `S<count>`.
    pub fn first(count: u8) -> Self {
        NodeId::all(count).fold(Self::NONE, Self::with)
    }

    /// Returns the set that contains only `server`.
    pub fn only(server: NodeId) -> Self {
        Self::NONE.with(server)
    }

    /// Returns whether the set contains `server`. A set never contains clients.
    pub fn has(self, server: NodeId) -> bool {
        self.0 & bit(server) != 0
    }

    /// Returns the set with this server added. Adding a client has no effect.
    #[must_use]
    pub fn with(self, server: NodeId) -> Self {
        Self(self.0 | bit(server))
    }

    /// Returns the set with this server removed.
    #[must_use]
    pub fn without(self, server: NodeId) -> Self {
        Self(self.0 & !bit(server))
    }

    /// Returns the union of two sets.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the intersection of two sets.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// Returns the servers that are in this set but not in `other`.
    #[must_use]
    pub fn except(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The number of servers in the set.
    pub fn count(self) -> u32 {
        self.0.count_ones()
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Iterates over the servers in order of ID.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        (0..16).map(NodeId).filter(move |&server| self.has(server))
    }
}

impl fmt::Display for Servers {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<String> = self.iter().map(|server| server.to_string()).collect();
        formatter.write_str(&names.join(", "))
    }
}

fn bit(server: NodeId) -> u16 {
    if server.0 < 16 { 1 << server.0 } else { 0 }
}

/// The members of a cluster and their roles.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Configuration {
    /// The voting members. In a joint configuration, these are the new configuration's voters.
    pub voters: Servers,
    /// The old configuration's voters in a joint configuration. Otherwise empty.
    pub outgoing: Servers,
    /// The members that receive entries but don't vote (dissertation §4.2.1).
    pub learners: Servers,
}

impl Configuration {
    /// Creates a configuration with these voters and no learners.
    pub fn of(voters: Servers) -> Self {
        Self { voters, ..Self::default() }
    }

    /// Whether this is a joint configuration (§6, C-old,new).
    pub fn is_joint(self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns the servers whose votes count, including the old voters in a joint configuration.
    pub fn all_voters(self) -> Servers {
        self.voters.or(self.outgoing)
    }

    /// Returns the servers that receive log entries: all voters and learners.
    pub fn members(self) -> Servers {
        self.all_voters().or(self.learners)
    }

    /// Returns whether `agreeing` is a quorum for elections and commits. A quorum is a majority of the voters or, in a
    /// joint configuration, a majority of both the old and the new voters.
    pub fn is_quorum(self, agreeing: Servers) -> bool {
        has_majority(self.voters, agreeing) && (!self.is_joint() || has_majority(self.outgoing, agreeing))
    }

    /// Returns the configuration that results from a change, or `None` if the change is invalid, has no effect or
    /// leaves no voters.
    pub fn changed_by(self, change: Reconfiguration) -> Option<Self> {
        let mut target = self;
        match change {
            Reconfiguration::Add(server) => {
                target.voters = target.voters.with(server);
                target.learners = target.learners.without(server);
            }
            Reconfiguration::AddLearner(server) if self.voters.has(server) => return None,
            Reconfiguration::AddLearner(server) => target.learners = target.learners.with(server),
            Reconfiguration::Promote(server) if !self.learners.has(server) => return None,
            Reconfiguration::Promote(server) => return self.changed_by(Reconfiguration::Add(server)),
            Reconfiguration::Remove(server) => {
                target.voters = target.voters.without(server);
                target.learners = target.learners.without(server);
            }
            Reconfiguration::Replace(voters) => {
                target.voters = voters;
                target.learners = target.learners.except(voters);
            }
        }

        if target == self || target.voters.is_empty() { None } else { Some(target) }
    }
}

impl fmt::Display for Configuration {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(formatter, "{{{}}} jointly with {{{}}}", self.outgoing, self.voters)?;
        } else {
            write!(formatter, "{{{}}}", self.voters)?;
        }
        if self.learners.is_empty() { Ok(()) } else { write!(formatter, ", non-voting {}", self.learners) }
    }
}

fn has_majority(voters: Servers, agreeing: Servers) -> bool {
    voters.and(agreeing).count() * 2 > voters.count()
}

/// A membership change that an administrator requests from a leader.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Reconfiguration {
    /// Adds this server as a voter.
    Add(NodeId),
    /// Adds this server as a learner, which receives entries but doesn't vote.
    AddLearner(NodeId),
    /// Promotes this learner to a voter, if it has caught up (dissertation §4.2.1).
    Promote(NodeId),
    /// Removes this voter or learner, which may be the leader itself.
    Remove(NodeId),
    /// Replaces the set of voters. Joint consensus allows any such change in one request.
    Replace(Servers),
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_majority_of_an_even_cluster_is_more_than_half() {
        for (servers, majority) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4)] {
            let configuration = Configuration::of(Servers::first(servers));
            assert!(configuration.is_quorum(Servers::first(majority)), "{majority} of {servers}");
            assert!(!configuration.is_quorum(Servers::first(majority - 1)), "{} of {servers}", majority - 1);
        }
    }

    #[test]
    fn a_joint_quorum_needs_a_majority_of_each_configuration() {
        let joint = Configuration {
            voters: Servers(0b11_1000),
            outgoing: Servers(0b00_0111),
            learners: Servers::NONE,
        };
        assert!(joint.is_quorum(Servers(0b01_1011)));
        assert!(!joint.is_quorum(Servers(0b11_1001)), "one of the old");
        assert!(!joint.is_quorum(Servers(0b10_0111)), "one of the new");
    }

    #[test]
    fn nonmembers_and_learners_do_not_count_toward_a_quorum() {
        let configuration =
            Configuration { learners: Servers(0b11_1000), ..Configuration::of(Servers(0b111)) };
        assert!(!configuration.is_quorum(Servers(0b11_1001)));
        assert_eq!(configuration.all_voters(), Servers(0b111));
    }

    /// Dissertation §4.1, figure 4.3: majorities always overlap when one server is added or removed, but not
    /// necessarily when two are.
    #[test]
    fn majorities_overlap_when_one_server_changes_and_not_when_two_do() {
        let disjoint = |a: Configuration, b: Configuration| {
            (0..1 << 9)
                .map(Servers)
                .any(|quorum| a.is_quorum(quorum) && b.is_quorum(Servers::first(9).except(quorum)))
        };
        for count in 1..8 {
            let of = |count| Configuration::of(Servers::first(count));
            assert!(!disjoint(of(count), of(count + 1)), "{count} to {}", count + 1);
        }
        assert!(disjoint(Configuration::of(Servers::first(3)), Configuration::of(Servers::first(5))));
    }

    #[test]
    fn a_change_that_has_no_effect_or_leaves_no_voters_is_rejected() {
        let three = Configuration::of(Servers::first(3));
        assert_eq!(three.changed_by(Reconfiguration::Add(NodeId(1))), None);
        assert_eq!(three.changed_by(Reconfiguration::Remove(NodeId(4))), None);
        assert_eq!(three.changed_by(Reconfiguration::Promote(NodeId(4))), None);
        assert_eq!(three.changed_by(Reconfiguration::AddLearner(NodeId(1))), None, "it votes already");
        let one = Configuration::of(Servers::first(1));
        assert_eq!(one.changed_by(Reconfiguration::Remove(NodeId(0))), None);
    }

    #[test]
    fn there_are_sixteen_servers_at_most() {
        assert_eq!(Servers::NONE.with(NodeId(15)).count(), 1);
        assert_eq!(Servers::NONE.with(NodeId(16)), Servers::NONE);
        assert!(!Servers(u16::MAX).has(NodeId(16)) && !Servers(u16::MAX).has(NodeId::client(0)));
    }
}
