//! What an episode of free play is waiting for, or how it has ended.

use super::{Topic, name, request_indexes};
use crate::raft::demo::ELECTION;
use crate::raft::node::client::Client;
use crate::raft::node::log::{LogIndex, Payload, Term};
use crate::raft::node::message::Message;
use crate::raft::node::server::{Role, Server};
use crate::raft::node::{Member, Timer};
use crate::raft::scene::events::Event;
use crate::raft::scene::tally::confirmed_by;
use crate::raft::scene::{Cluster, logs, members, set};
use demos_engine::prelude::Beat;
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Intervention, NodeId};

impl<'a> Cluster<'a> {
    pub(in crate::raft) fn status(&self) -> Option<Beat> {
        match self.log.episode()?.topic().map_or(Topic::Cluster, Topic::decode) {
            Topic::Request(id, _) => self.client_wait(self.world.node(id).process.client()?),
            Topic::Entry(term, index) => self.entry_status(term, index),
            Topic::Cluster => None,
        }
        .or_else(|| self.cluster_status())
    }

    fn is_active(&self, id: NodeId) -> bool {
        self.world.is_up(id) && !self.log.scheduler().is_paused(id)
    }

    fn active(&self) -> impl Iterator<Item = &'a Server> {
        self.servers().filter(|it| self.is_active(it.id))
    }

    fn can_talk(&self, a: NodeId, b: NodeId) -> bool {
        self.is_active(a) && self.is_active(b) && (a == b || self.log.is_connected(a, b))
    }

    fn reaches_majority(&self, server: &Server) -> bool {
        let reach = set(self.world.servers().filter(|id| self.can_talk(server.id, *id)));
        server.configuration.decides(reach) && !members::has_missed_its_removal(self.world, server)
    }

    /// Counts the voters that store the entry that `server` has at `index`.
    fn copies(&self, server: &Server, index: LogIndex) -> String {
        let electors = server.configuration.electors();
        let is_retry = server.log().get(index).is_some_and(|it| logs::is_retry(self, server, index, it));
        let stored = if is_retry { "Retry stored" } else { "Stored" };
        format!("{stored} on {} of {}", self.holders(server, index).and(electors).count(), electors.count())
    }

    fn commit_wait(&self, leader: &Server, index: LogIndex) -> Beat {
        let id = leader.id;
        let copies = self.copies(leader, index);
        if leader.config.rules.commit_current_term_only && leader.log().last_term() < leader.term() {
            return Beat::waiting(format!("{copies}, but can’t commit until {id} writes in its own term"));
        }

        let need = match leader.configuration.decides(self.holders(leader, index)) {
            true => "acknowledgments",
            false if leader.configuration.is_joint() => "both majorities",
            false => "a majority",
        };
        Beat::waiting(match self.awaited_voter(leader, index) {
            Some(voter) => format!("{copies}; {id} waits for {voter}"),
            None => format!("{copies}; {id} needs {need}"),
        })
    }

    /// The only voter whose acknowledgment can still commit the entry at `index`, if there is just one.
    fn awaited_voter(&self, leader: &Server, index: LogIndex) -> Option<NodeId> {
        let missing = self.reach(leader).except(confirmed_by(leader, |it| it.match_index >= index));
        missing.iter().next().filter(|_| missing.count() == 1 && self.is_healthy_leader(leader))
    }

    /// What a client's pending request is waiting for. If the server can't answer it, that is the client's timeout.
    fn client_wait(&self, client: &Client) -> Option<Beat> {
        client.requests.pending().filter(|_| self.is_active(client.id))?;
        let id = client.id;
        let to = client.leader;
        let server = self.server(to)?;

        // The server holds a request either as an uncommitted entry or as a pending read.
        let index = request_indexes(server, client).find(|index| *index > server.commit_index);
        let read = server.leader().and_then(|it| it.reads.iter().rfind(|read| read.client == id));

        let is_flying = |link| self.world.flights().iter().any(|it| (it.from, it.to) == link);
        let reason = match (index, read) {
            _ if !self.world.is_up(to) => format!("{to} is down"),
            _ if !self.is_active(to) => format!("{to} is paused"),
            _ if !self.log.scheduler().links().get(id, to).up => format!("{to} is unreachable"),
            _ if !self.log.is_connected(id, to) => format!("{to}’s replies are lost"),
            _ if is_flying((to, id)) => return Some(Beat::waiting(format!("{to}’s reply is on its way"))),
            _ if is_flying((id, to)) => {
                return Some(Beat::waiting(format!("The request is on its way to {to}")));
            }
            _ if !server.is_leader() => format!("{to} isn’t the leader"),
            (Some(index), _) if self.is_healthy_leader(server) => {
                return Some(self.commit_wait(server, index));
            }
            (Some(index), _) => self.copies(server, index),
            (_, Some(read)) if read.index > server.commit_index && self.is_healthy_leader(server) => {
                return Some(self.commit_wait(server, read.index));
            }
            (_, Some(read)) => {
                let confirmations = confirmed_by(server, |it| it.round >= read.round).count();
                let count = format!("{confirmations} of {} confirm", self.size());
                if self.is_healthy_leader(server) {
                    return Some(Beat::waiting(format!("{count}; {to} needs a majority")));
                }
                count
            }
            _ => "No reply".to_owned(),
        };

        let next = if client.requests.may_retry(client.config.tries) { "retry" } else { "give up" };
        Some(
            Beat::waiting(format!("{reason}; {id} will {next}"))
                .with_timer(id, place_of::<Member>(Timer::Retry)),
        )
    }

    /// The fate of an entry that the reader asked a leader to append.
    fn entry_status(&self, term: Term, index: LogIndex) -> Option<Beat> {
        let committed = self.ghost.committed();
        let holders = self.servers().filter(|it| it.log().term_at(index) == Some(term));
        let holder = holders.max_by_key(|it| (it.is_leader(), it.term(), it.commit_index));

        let Some(entry) =
            committed.get(index.previous().0 as usize).map(|it| it.entry).filter(|it| it.term == term)
        else {
            let is_lost = holder.is_none() || committed.last().is_some_and(|it| it.entry.term > term);
            let is_replaced = |old: &Server| self.active().any(|it| it.is_leader() && it.term() > old.term());
            return Some(match holder {
                Some(it) if !is_lost && it.is_leader() && !is_replaced(it) => self.commit_wait(it, index),
                Some(it) if !is_lost => {
                    let fate = match self.leader() {
                        Some(new) if new.log().last_index() < index && self.has_stale_entries(new, it) => {
                            format!("{}’s next write will replace it", new.id)
                        }
                        _ => "a later leader decides its fate".to_owned(),
                    };
                    Beat::waiting(format!("{}; {fate}", self.copies(it, index)))
                }
                Some(holder)
                    if holder.log().get(index.previous()).is_some_and(|entry| {
                        entry.term == term && !self.is_committed(index.previous(), entry)
                    }) =>
                {
                    Beat::outcome(format!("All of term {term}’s uncommitted entries are lost"))
                }
                _ => Beat::outcome("The entry is lost: it can never commit"),
            });
        };

        let server = holder?;
        Some(match entry.payload {
            Payload::Configuration(_) if server.configuration_index > server.commit_index => {
                self.commit_wait(server, server.configuration_index)
            }
            Payload::Configuration(it) => {
                let voters = it.voters.count();
                Beat::outcome(format!("The change is complete: a majority is {} of {voters}", voters / 2 + 1))
            }
            // This may be told after a later entry's commit.
            _ if committed.len() > index.0 as usize => Beat::outcome(format!(
                "The cluster committed {} before later entries",
                name(server, index, &entry)
            )),
            _ => Beat::outcome(format!("The cluster has committed {}", name(server, index, &entry))),
        })
    }

    fn cluster_status(&self) -> Option<Beat> {
        let leader = self.leader().filter(|it| self.is_healthy_leader(it));
        if let Some(wait) = self.vote_wait() {
            // The steps of published scripts wait even for a candidate whom the voters ignore.
            let status = leader
                .filter(|leader| self.is_protected(leader))
                .and_then(|leader| self.leader_status(leader));
            return Some(status.map_or(wait, Beat::provisional));
        }
        let Some(leader) = leader else {
            if !self.active().any(|it| self.reaches_majority(it)) {
                return Some(Beat::outcome("No server reaches a majority, so nothing can commit"));
            }
            let wait = self.timeout_wait(&|it| self.reaches_majority(it)).or_else(|| self.manual_status());
            return wait.or_else(|| Some(Beat::waiting("No leader hears from a majority")));
        };
        self.leader_status(leader)
    }

    /// Whether a majority ignores vote requests because it hears from this leader (dissertation §4.2.3).
    fn is_protected(&self, leader: &Server) -> bool {
        let loyal =
            self.followers(leader).filter(|server| server.leader_is_fresh && server.term() == leader.term());
        let is_transferring = leader.known_leader().is_some();
        leader.config.is_sticky()
            && !is_transferring
            && leader.configuration.decides(set(loyal.map(|server| server.id)).with(leader.id))
    }

    /// The status of a cluster whose leader has a majority.
    fn leader_status(&self, leader: &Server) -> Option<Beat> {
        self.leader_wait(leader)
            .or_else(|| self.world.nodes().iter().find_map(|it| self.client_wait(it.process.client()?)))
            .or_else(|| self.leadership(leader))
    }

    /// The status of a cluster without a working leader, if elections are manual.
    fn manual_status(&self) -> Option<Beat> {
        // A leader that reaches a majority is about to see a later term.
        if !self.has_manual_elections()
            || self.active().any(|server| server.is_leader() && self.reaches_majority(server))
        {
            return None;
        }

        let is_voting =
            self.world.flights().iter().filter(|flight| self.is_active(flight.to)).any(|flight| {
                use Message::{PreVote, RequestPreVote, RequestVote, Vote};
                matches!(
                    flight.message,
                    RequestVote { .. } | Vote { .. } | RequestPreVote { .. } | PreVote { .. }
                )
            });
        if is_voting {
            return Some(Beat::waiting("Waiting for votes"));
        }

        // Only an election in this episode is its outcome.
        let is_election = matches!(self.log.episode()?.action(), Some(Intervention::Hurry(..)));
        let campaigns = self.active().filter(|_| is_election).filter_map(|server| match server.role {
            Role::Candidate { votes } => Some((server, votes, "votes")),
            Role::PreCandidate { votes } => Some((server, votes, "pre-votes")),
            _ => None,
        });
        if let Some((best, votes, unit)) =
            campaigns.max_by_key(|(server, votes, _)| (server.term(), votes.count()))
        {
            let electors = best.configuration.electors();
            let count = format!("{} of {} {unit}", votes.and(electors).count(), electors.count());
            return Some(Beat::outcome(format!("No winner: {} has only {count}", best.id)));
        }

        let state = match self.leader() {
            Some(leader) if self.is_active(leader.id) => format!("{} lacks a majority", leader.id),
            Some(leader) => format!("{} is paused", leader.id),
            None => "No leader".to_owned(),
        };
        Some(Beat::outcome(state).with_advice("; an election needs Force timeout"))
    }

    /// The votes of the leading candidate among the servers that reach a majority.
    fn vote_wait(&self) -> Option<Beat> {
        let contenders = self.active().filter(|it| self.reaches_majority(it));
        let votes = |it: &Server| {
            if let Role::Candidate { votes } = it.role {
                Some(votes.and(it.configuration.electors()).count())
            } else {
                None
            }
        };
        let best = contenders.max_by_key(|it| (it.term(), it.is_leader(), votes(it)))?;

        let count =
            format!("{} has {} of {} votes", best.id, votes(best)?, best.configuration.electors().count());
        if self.world.flights().iter().any(|it| it.from == best.id || it.to == best.id) {
            return Some(Beat::waiting(count));
        }

        let next = self.first_timeout(&|it| self.reaches_majority(it))?;
        Some(Beat::waiting(format!("No winner; {next} will time out")).with_timer(next, ELECTION))
    }

    /// The server whose election timer expires first, among the wanted ones that no leader's heartbeats reach.
    fn first_timeout(&self, is_wanted: &dyn Fn(&Server) -> bool) -> Option<NodeId> {
        let links = self.log.scheduler().links();
        let hears_leader = |server: &Server| {
            self.active().any(|it| {
                it.is_leader()
                    && it.term() >= server.term()
                    && (it.id == server.id || links.get(it.id, server.id).up)
            })
        };
        let waiting = self.active().filter(|it| is_wanted(it) && !hears_leader(it));
        waiting.filter_map(|it| Some((self.log.countdown(it.id, ELECTION)?.0, it.id))).min().map(|it| it.1)
    }

    fn timeout_wait(&self, is_wanted: &dyn Fn(&Server) -> bool) -> Option<Beat> {
        let id = self.first_timeout(is_wanted)?;
        Some(Beat::waiting(format!("Without heartbeats, {id} will time out")).with_timer(id, ELECTION))
    }

    /// The other members that a leader can reach.
    fn followers(&self, leader: &Server) -> impl Iterator<Item = &'a Server> {
        let id = leader.id;
        let members = leader.configuration.members();
        self.servers().filter(move |it| it.id != id && members.has(it.id) && self.can_talk(id, it.id))
    }

    /// Whether a server in the leader's reach has entries after the end of the leader's log. Heartbeats don't conflict
    /// with them, so they stay until the next write.
    fn has_stale_entries(&self, leader: &Server, server: &Server) -> bool {
        server.log().last_index() > leader.log().last_index()
            && self.followers(leader).any(|it| it.id == server.id)
    }

    /// What a leader with a majority has yet to finish.
    fn leader_wait(&self, leader: &Server) -> Option<Beat> {
        let id = leader.id;
        let last = leader.log().last_index();
        if let Some(successor) = leader.known_leader() {
            return Some(Beat::waiting(format!("Waiting for {successor} to take over")));
        }
        if last > leader.commit_index && leader.log().last_term() == leader.term() {
            return Some(self.commit_wait(leader, last));
        }

        let holders = self.holders(leader, last);
        let text = self.followers(leader).find_map(|it| match it.term() {
            term if term > leader.term() => Some(format!("{id} has yet to see {}’s term {term}", it.id)),
            term if term < leader.term() || it.known_leader() != Some(id) => {
                Some(format!("Waiting for {id}’s heartbeats to arrive"))
            }
            _ if holders.has(it.id) || has_lost_entries(leader, it) => None,
            _ => Some(format!("Waiting for {} to catch up", it.id)),
        });
        text.map(Beat::waiting)
    }

    /// Names the leader, unless the same one still leads and a follower is about to challenge it.
    fn leadership(&self, leader: &Server) -> Option<Beat> {
        let start = self.log.episode()?.start();
        let is_new =
            self.events().take_while(|it| it.step >= start).any(|it| matches!(it.event, Event::Elected(..)));
        let is_follower = |it: &Server| {
            matches!(it.role, Role::Follower { .. }) && leader.configuration.electors().has(it.id)
        };
        if let Some(wait) = self.timeout_wait(&is_follower).filter(|_| !is_new) {
            return Some(wait);
        }

        let state = if is_new { format!("leads term {}", leader.term()) } else { "still leads".to_owned() };
        Some(Beat::outcome(format!("{} {state}{}", leader.id, self.follower_summary(leader))))
    }

    /// Ends a sentence about a leader with the reason why a log still differs from its own, or else with its reach.
    fn follower_summary(&self, leader: &Server) -> String {
        if let Some(it) = self.followers(leader).find(|it| has_lost_entries(leader, it)) {
            return format!("; a new leader would resend what {} lost", it.id);
        }
        if self.servers().any(|it| self.has_stale_entries(leader, it)) {
            return "; its next write will replace stale entries".to_owned();
        }
        match leader.configuration.electors().count() {
            1 => ", and is the only voter".to_owned(),
            voters => format!(" and can reach {} of {voters} servers", self.reach(leader).count()),
        }
    }
}

/// Whether a follower has lost entries that it acknowledged. Raft assumes that disks keep their data, so this leader
/// never sends them again, except in a later snapshot.
fn has_lost_entries(leader: &Server, follower: &Server) -> bool {
    let last = follower.log().last_index();
    confirmed_by(leader, |it| it.match_index > last && it.match_index >= leader.log().base_index())
        .has(follower.id)
}
