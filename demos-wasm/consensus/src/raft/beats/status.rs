//! What an episode of free play is waiting for, or how it has ended.
//!
//! A leader is *healthy* if it can commit entries: it is active, and a quorum would respond to it in its term.

use super::{Topic, name, request_indexes};
use crate::beats::has_message_in_flight;
use crate::raft::demo::ELECTION;
use crate::raft::node::client::Client;
use crate::raft::node::log::{LogIndex, Payload, Term};
use crate::raft::node::message::Message;
use crate::raft::node::server::{Role, Server};
use crate::raft::node::{Member, Timer};
use crate::raft::scene::events::Event;
use crate::raft::scene::tally::acknowledged_by;
use crate::raft::scene::{Cluster, logs, members, set};
use demos_engine::prelude::Beat;
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Intervention, NodeId};

impl<'a> Cluster<'a> {
    /// The status of the episode's request or entry, or else that of the whole cluster.
    pub(in crate::raft) fn status(&self) -> Option<Beat> {
        let topic = self.log.episode()?.topic().map_or(Topic::Cluster, Topic::decode);
        let topic_status = match topic {
            Topic::Request(id, _) => self.client_wait(self.world.node(id).process.client()?),
            Topic::Entry(term, index) => self.entry_status(term, index),
            Topic::Cluster => None,
        };
        topic_status.or_else(|| self.cluster_status())
    }

    /// Whether a node is neither crashed nor paused.
    fn is_active(&self, id: NodeId) -> bool {
        self.world.is_up(id) && !self.log.scheduler().is_paused(id)
    }

    fn active(&self) -> impl Iterator<Item = &'a Server> {
        self.servers().filter(|server| self.is_active(server.id))
    }

    fn can_talk(&self, a: NodeId, b: NodeId) -> bool {
        self.is_active(a) && self.is_active(b) && (a == b || self.log.is_connected(a, b))
    }

    /// Whether a server has working links to a quorum, and hasn't missed its own removal. Unlike `reach`, this ignores
    /// terms.
    fn reaches_majority(&self, server: &Server) -> bool {
        let reach = set(self.world.servers().filter(|id| self.can_talk(server.id, *id)));
        server.configuration.is_quorum(reach) && !members::has_missed_its_removal(self.world, server)
    }

    /// Says how many voters store the entry that `server` has at `index`, such as "Stored on 2 of 5".
    fn copies(&self, server: &Server, index: LogIndex) -> String {
        let all_voters = server.configuration.all_voters();
        let is_retry =
            server.log().get(index).is_some_and(|entry| logs::is_retry(self, server, index, entry));
        let stored = if is_retry { "Retry stored" } else { "Stored" };
        format!(
            "{stored} on {} of {}",
            self.holders(server, index).and(all_voters).count(),
            all_voters.count()
        )
    }

    /// Says what a leader needs to commit the entry at `index`, such as "Stored on 2 of 5; S1 needs a majority".
    fn commit_wait(&self, leader: &Server, index: LogIndex) -> Beat {
        let id = leader.id;
        let copies = self.copies(leader, index);

        // A leader commits an earlier term's entries only together with one of its own (§5.4.2).
        let has_entry_of_own_term = leader.log().last_term() >= leader.term();
        if leader.config.rules.commit_current_term_only && !has_entry_of_own_term {
            return Beat::waiting(format!("{copies}, but can’t commit until {id} writes in its own term"));
        }

        // If a quorum already stores the entry, the leader only has to hear of it.
        let need = if leader.configuration.is_quorum(self.holders(leader, index)) {
            "acknowledgments"
        } else if leader.configuration.is_joint() {
            "both majorities"
        } else {
            "a majority"
        };

        Beat::waiting(match self.awaited_voter(leader, index) {
            Some(voter) => format!("{copies}; {id} waits for {voter}"),
            None => format!("{copies}; {id} needs {need}"),
        })
    }

    /// The only voter whose acknowledgment can still commit the entry at `index`, if there is just one.
    fn awaited_voter(&self, leader: &Server, index: LogIndex) -> Option<NodeId> {
        let missing =
            self.reach(leader).except(acknowledged_by(leader, |progress| progress.match_index >= index));
        if missing.count() == 1 && self.is_healthy_leader(leader) { missing.iter().next() } else { None }
    }

    /// What a client's pending request is waiting for. If the server can't answer it, that is the client's timeout.
    fn client_wait(&self, client: &Client) -> Option<Beat> {
        if client.requests.pending().is_none() || !self.is_active(client.id) {
            return None;
        }

        let id = client.id;
        let to = client.leader;
        let server = self.server(to)?;

        if let Some(obstacle) = self.obstacle(id, to) {
            return Some(retry_wait(client, &obstacle));
        }

        let is_in_flight = |link| self.world.flights().iter().any(|flight| (flight.from, flight.to) == link);
        // A retry can cross a reply. Both cases are waits, so their order only chooses the text.
        if is_in_flight((to, id)) {
            return Some(Beat::waiting(format!("{to}’s reply is on its way")));
        }
        if is_in_flight((id, to)) {
            return Some(Beat::waiting(format!("The request is on its way to {to}")));
        }

        Some(self.server_wait(client, server))
    }

    /// The fault that keeps a client from getting a server's reply, if any.
    fn obstacle(&self, client: NodeId, server: NodeId) -> Option<String> {
        if !self.world.is_up(server) {
            Some(format!("{server} is down"))
        } else if !self.is_active(server) {
            Some(format!("{server} is paused"))
        } else if !self.log.scheduler().links().get(client, server).up {
            Some(format!("{server} is unreachable"))
        } else if !self.log.is_connected(client, server) {
            Some(format!("{server}’s replies are lost"))
        } else {
            None
        }
    }

    /// What a client's request is waiting for at a reachable server, with no message in flight between the two.
    fn server_wait(&self, client: &Client, server: &Server) -> Beat {
        let Some(leader) = server.leader() else {
            return retry_wait(client, &format!("{} isn’t the leader", server.id));
        };
        let can_commit = self.is_healthy_leader(server);

        // The server holds a request either as an uncommitted entry or as a pending read.
        if let Some(index) = request_indexes(server, client).find(|index| *index > server.commit_index) {
            if can_commit {
                return self.commit_wait(server, index);
            }
            return retry_wait(client, &self.copies(server, index));
        }

        // Each retry of a read is queued again, so take the latest.
        let Some(read) = leader.reads.iter().rfind(|read| read.client == client.id) else {
            // The leader holds neither, as when the request or its reply was lost.
            return retry_wait(client, "No reply");
        };
        // A read needs both its index to commit and a majority to confirm the leader (dissertation §6.4). The two
        // waits overlap, and the commit is reported first.
        if can_commit && read.index > server.commit_index {
            return self.commit_wait(server, read.index);
        }

        let confirmations = acknowledged_by(server, |progress| progress.round >= read.round).count();
        // The total is the number of servers, whether or not they vote.
        let count = format!("{confirmations} of {} confirm", self.size());
        if can_commit {
            Beat::waiting(format!("{count}; {} needs a majority", server.id))
        } else {
            retry_wait(client, &count)
        }
    }

    /// The fate of an entry that the reader asked a leader to append.
    fn entry_status(&self, term: Term, index: LogIndex) -> Option<Beat> {
        let committed = self.ghost.committed();
        let holders = self.servers().filter(|server| server.log().term_at(index) == Some(term));
        // Only a leader can commit the entry, so prefer one. Otherwise, take the holder that is best informed.
        let holder = holders.max_by_key(|server| (server.is_leader(), server.term(), server.commit_index));

        let entry = match committed.get(index.previous().0 as usize) {
            Some(commit) if commit.entry.term == term => commit.entry,
            // Nothing has committed at this index, or another term's entry has.
            _ => return Some(self.uncommitted_status(holder, term, index)),
        };

        // If no log has the committed entry anymore, as after snapshots, the cluster's status is shown instead.
        let server = holder?;
        Some(match entry.payload {
            // A later configuration, such as the second step of joint consensus, has yet to commit.
            Payload::Configuration(_) if server.configuration_index > server.commit_index => {
                self.commit_wait(server, server.configuration_index)
            }
            Payload::Configuration(configuration) => {
                let voters = configuration.voters.count();
                Beat::outcome(format!("The change is complete: a majority is {} of {voters}", voters / 2 + 1))
            }
            // Indexes start at 1, so a greater length means that a later entry has committed too.
            _ if committed.len() > index.0 as usize => Beat::outcome(format!(
                "The cluster committed {} before later entries",
                name(server, index, &entry)
            )),
            _ => Beat::outcome(format!("The cluster has committed {}", name(server, index, &entry))),
        })
    }

    /// The fate of an entry that isn't committed. `holder` is a server that stores it, preferably a leader.
    fn uncommitted_status(&self, holder: Option<&Server>, term: Term, index: LogIndex) -> Beat {
        const LOST: &str = "The entry is lost: it can never commit";
        let Some(holder) = holder else { return Beat::outcome(LOST) };

        let has_later_term_committed =
            self.ghost.committed().last().is_some_and(|commit| commit.entry.term > term);
        // Terms never decrease along a log, so this entry can't be committed after one from a later term.
        if has_later_term_committed {
            // If the leader had appended several entries in a row, one sentence covers them all.
            let previous = holder.log().get(index.previous());
            let is_previous_lost_too = previous
                .is_some_and(|entry| entry.term == term && !self.is_committed(index.previous(), entry));
            if is_previous_lost_too {
                return Beat::outcome(format!("All of term {term}’s uncommitted entries are lost"))
                    .shown_as(format!("Term {term}’s remaining entries can never commit"));
            }
            return Beat::outcome(LOST);
        }

        // A paused leader can still commit the entry when it resumes, unless a later leader is already at work.
        let is_replaced = self.active().any(|server| server.is_leader() && server.term() > holder.term());
        if holder.is_leader() && self.world.is_up(holder.id) && !is_replaced {
            return self.commit_wait(holder, index);
        }

        // The holder can't commit the entry: it isn't a leader, or has crashed or been replaced. A new leader's
        // heartbeats don't erase entries past the end of its log, but its next write does.
        let fate = match self.leader() {
            Some(leader) if leader.log().last_index() < index && self.has_stale_entries(leader, holder) => {
                format!("{}’s next write will replace it", leader.id)
            }
            _ => "a later leader decides its fate".to_owned(),
        };
        Beat::waiting(format!("{}; {fate}", self.copies(holder, index)))
    }

    /// The status of an election in progress, or else that of a healthy leader, or else the reason why there is none.
    fn cluster_status(&self) -> Option<Beat> {
        let leader = self.leader().filter(|leader| self.is_healthy_leader(leader));
        if let Some(wait) = self.vote_wait() {
            // A candidate that the voters ignore is no threat, so show the leader's status. It is provisional, which
            // keeps the episode open, because the steps of published scripts wait even for such a candidate.
            if let Some(leader) = leader
                && self.is_protected(leader)
                && let Some(status) = self.leader_status(leader)
            {
                return Some(status.provisional());
            }
            return Some(wait);
        }

        if let Some(leader) = leader {
            return self.leader_status(leader);
        }
        if !self.active().any(|server| self.reaches_majority(server)) {
            return Some(Beat::outcome("No server reaches a majority, so nothing can commit"));
        }

        // An election could succeed, so say what will start one: a timer, or else the reader.
        if let Some(wait) = self.timeout_wait(&|server| self.reaches_majority(server)) {
            return Some(wait);
        }
        if let Some(status) = self.manual_status() {
            return Some(status);
        }

        // No election is due, typically because a leader that can't commit still sends heartbeats: its term is
        // outdated, or one-way cuts lose the replies. This is a wait because that leader may step down without the
        // reader's help, when it hears of the later term or fails its quorum check.
        Some(Beat::waiting("No leader hears from a majority"))
    }

    /// Whether a majority ignores vote requests because it hears from this leader (dissertation §4.2.3). Servers do so
    /// with check-quorum or leases (`is_sticky`), but not for the successor in a leadership transfer.
    fn is_protected(&self, leader: &Server) -> bool {
        let loyal =
            self.followers(leader).filter(|server| server.leader_is_fresh && server.term() == leader.term());
        let is_transferring = leader.known_leader().is_some();
        leader.config.is_sticky()
            && !is_transferring
            && leader.configuration.is_quorum(set(loyal.map(|server| server.id)).with(leader.id))
    }

    /// The status of a cluster whose leader has a majority. The leader's unfinished work comes first, because a client's
    /// request usually waits for that work.
    fn leader_status(&self, leader: &Server) -> Option<Beat> {
        self.leader_wait(leader)
            .or_else(|| self.world.nodes().iter().find_map(|node| self.client_wait(node.process.client()?)))
            .or_else(|| self.leadership(leader))
    }

    /// The status of a cluster that the caller has found to have no healthy leader. `None` if elections are automatic,
    /// if an outdated leader has yet to step down, or if there is no episode (which `status` has ruled out).
    fn manual_status(&self) -> Option<Beat> {
        if !self.has_manual_elections() {
            return None;
        }

        // The cluster has no healthy leader, so a leader whose links do reach a majority must be in an outdated term.
        // It will step down without the reader's help, once it hears of the later term.
        let has_outdated_leader =
            self.active().any(|server| server.is_leader() && self.reaches_majority(server));
        if has_outdated_leader {
            return None;
        }

        // An election may still succeed while its messages can arrive.
        for flight in self.world.flights() {
            use Message::{PreVote, RequestPreVote, RequestVote, Vote};
            let is_election_message = matches!(
                flight.message,
                RequestVote { .. } | Vote { .. } | RequestPreVote { .. } | PreVote { .. }
            );
            if is_election_message && self.is_active(flight.to) {
                return Some(Beat::waiting("Waiting for votes"));
            }
        }

        // A loser stays a candidate, since its timer never expires by itself. Unless this episode forced a timeout, its
        // defeat belongs to an earlier episode.
        let is_forced_timeout = matches!(self.log.episode()?.action(), Some(Intervention::Hurry(..)));
        let campaigns = self.active().filter_map(|server| match server.role {
            Role::Candidate { votes } => Some((server, votes, "votes")),
            Role::PreCandidate { votes } => Some((server, votes, "pre-votes")),
            _ => None,
        });
        if is_forced_timeout
            && let Some((best, votes, unit)) =
                campaigns.max_by_key(|(server, votes, _)| (server.term(), votes.count()))
        {
            let all_voters = best.configuration.all_voters();
            let count = format!("{} of {} {unit}", votes.and(all_voters).count(), all_voters.count());
            return Some(Beat::outcome(format!("No winner: {} has only {count}", best.id)));
        }

        // No election is under way, and only the reader can start one, so there is nothing to wait for.
        let state = match self.leader() {
            Some(leader) if self.is_active(leader.id) => format!("{} lacks a majority", leader.id),
            Some(leader) => format!("{} is paused", leader.id),
            None => "No leader".to_owned(),
        };
        Some(Beat::outcome(state).with_advice("; an election needs Force timeout"))
    }

    /// The votes of the leading candidate among the servers that reach a majority, or the next timeout if that
    /// candidate has no messages in flight. `None` if their latest term has a leader or no candidate, or if the
    /// election has failed and no timeout is due, as with manual elections.
    ///
    /// Pre-candidates don't count, because a pre-vote starts no term and so threatens no leader.
    fn vote_wait(&self) -> Option<Beat> {
        let candidate_votes = |server: &Server| match server.role {
            Role::Candidate { votes } => Some(votes.and(server.configuration.all_voters()).count()),
            _ => None,
        };

        // An election is over once a later term has begun or its own has a leader, so both outrank any number of votes.
        let contenders = self.active().filter(|server| self.reaches_majority(server));
        let best =
            contenders.max_by_key(|server| (server.term(), server.is_leader(), candidate_votes(server)))?;
        let Some(vote_count) = candidate_votes(best) else { return None };

        if has_message_in_flight(self.world, best.id) {
            let voters = best.configuration.all_voters().count();
            return Some(Beat::waiting(format!("{} has {vote_count} of {voters} votes", best.id)));
        }

        // No more votes can arrive, so this election has failed.
        let next = self.first_timeout(&|server| self.reaches_majority(server))?;
        Some(Beat::waiting(format!("No winner; {next} will time out")).with_timer(next, ELECTION))
    }

    /// The server whose election timer expires first, among the wanted ones that no leader's heartbeats reach.
    fn first_timeout(&self, is_wanted: &dyn Fn(&Server) -> bool) -> Option<NodeId> {
        let links = self.log.scheduler().links();
        // Heartbeats reset a server's timer unless their term is outdated. They need only the link toward it.
        let hears_leader = |server: &Server| {
            self.active().any(|other| {
                other.is_leader()
                    && other.term() >= server.term()
                    && (other.id == server.id || links.get(other.id, server.id).up)
            })
        };

        let waiting = self.active().filter(|server| is_wanted(server) && !hears_leader(server));
        // A server has no countdown if it may not campaign, or if its elections are manual.
        let countdowns = waiting.filter_map(|server| {
            let (time_left, _) = self.log.countdown(server.id, ELECTION)?;
            Some((time_left, server.id))
        });
        countdowns.min().map(|(_, id)| id)
    }

    fn timeout_wait(&self, is_wanted: &dyn Fn(&Server) -> bool) -> Option<Beat> {
        let id = self.first_timeout(is_wanted)?;
        Some(Beat::waiting(format!("Without heartbeats, {id} will time out")).with_timer(id, ELECTION))
    }

    /// The other members that a leader can reach.
    fn followers(&self, leader: &Server) -> impl Iterator<Item = &'a Server> {
        let id = leader.id;
        let members = leader.configuration.members();
        self.servers()
            .filter(move |server| server.id != id && members.has(server.id) && self.can_talk(id, server.id))
    }

    /// Whether a server in the leader's reach has entries after the end of the leader's log. Heartbeats don't conflict
    /// with them, so they stay until the next write.
    fn has_stale_entries(&self, leader: &Server, server: &Server) -> bool {
        server.log().last_index() > leader.log().last_index()
            && self.followers(leader).any(|follower| follower.id == server.id)
    }

    /// What a leader with a majority has yet to finish: a transfer, a commit, or bringing a follower up to date.
    fn leader_wait(&self, leader: &Server) -> Option<Beat> {
        let id = leader.id;
        // For a leader, `known_leader` is the target of a leadership transfer.
        if let Some(successor) = leader.known_leader() {
            return Some(Beat::waiting(format!("Waiting for {successor} to take over")));
        }

        // An earlier term's entries can stay uncommitted until the next write (§5.4.2), so don't wait for them.
        let last = leader.log().last_index();
        let is_last_from_own_term = leader.log().last_term() == leader.term();
        if last > leader.commit_index && is_last_from_own_term {
            return Some(self.commit_wait(leader, last));
        }

        let up_to_date = self.holders(leader, last);
        for follower in self.followers(leader) {
            // A later term will depose the leader as soon as this follower replies.
            let term = follower.term();
            if term > leader.term() {
                return Some(Beat::waiting(format!("{id} has yet to see {}’s term {term}", follower.id)));
            }

            let recognizes_leader = term == leader.term() && follower.known_leader() == Some(id);
            if !recognizes_leader {
                return Some(Beat::waiting(format!("Waiting for {id}’s heartbeats to arrive")));
            }

            // The leader doesn't resend entries that a follower acknowledged and then lost, so that wait wouldn't end.
            if !up_to_date.has(follower.id) && !has_lost_entries(leader, follower) {
                return Some(Beat::waiting(format!("Waiting for {} to catch up", follower.id)));
            }
        }
        None
    }

    /// The outcome that names the leader, such as "S1 still leads and can reach 4 of 5 servers". If the episode has
    /// elected no leader and a voting follower gets no heartbeats, waits for its timeout instead.
    fn leadership(&self, leader: &Server) -> Option<Beat> {
        let start = self.log.episode()?.start();
        // `events` runs from the latest to the earliest.
        let (mut is_newly_elected, mut deposed) = (false, None);
        for logged in self.events().take_while(|logged| logged.step >= start) {
            match logged.event {
                Event::SteppedDown if !is_newly_elected => deposed = self.server(logged.node),
                Event::Elected(..) => is_newly_elected = true,
                _ => {}
            }
        }

        let is_voting_follower = |server: &Server| {
            matches!(server.role, Role::Follower { .. }) && leader.configuration.all_voters().has(server.id)
        };
        // An election is an outcome in itself. A timeout that follows it opens an episode of its own.
        if !is_newly_elected && let Some(wait) = self.timeout_wait(&is_voting_follower) {
            return Some(wait);
        }

        let state =
            if is_newly_elected { format!("leads term {}", leader.term()) } else { "still leads".to_owned() };
        let outcome = Beat::outcome(format!("{} {state}{}", leader.id, self.follower_summary(leader)));
        // The election has filled the episode, so a leader that steps down after it gets no beat of its own.
        Some(match deposed.filter(|old| is_newly_elected && old.term() == leader.term()) {
            Some(old) => {
                outcome.shown_as(format!("{} {state}; {} sees that term and steps down", leader.id, old.id))
            }
            None => outcome,
        })
    }

    /// Ends a sentence about a leader with the reason why a log still differs from its own, or else with its reach.
    fn follower_summary(&self, leader: &Server) -> String {
        if let Some(follower) = self.followers(leader).find(|follower| has_lost_entries(leader, follower)) {
            return format!("; a new leader would resend what {} lost", follower.id);
        }
        if self.servers().any(|server| self.has_stale_entries(leader, server)) {
            return "; its next write will replace stale entries".to_owned();
        }

        match leader.configuration.all_voters().count() {
            1 => ", and is the only voter".to_owned(),
            voters => format!(" and can reach {} of {voters} servers", self.reach(leader).count()),
        }
    }
}

/// Says why a client gets no reply, and what it will do when it times out.
fn retry_wait(client: &Client, reason: &str) -> Beat {
    let id = client.id;
    let next = if client.requests.may_retry(client.config.tries) { "retry" } else { "give up" };
    Beat::waiting(format!("{reason}; {id} will {next}")).with_timer(id, place_of::<Member>(Timer::Retry))
}

/// Whether a follower has lost entries that it acknowledged, and won't get them back. Raft assumes that disks keep their
/// data, so this leader never sends them again, except in a later snapshot.
fn has_lost_entries(leader: &Server, follower: &Server) -> bool {
    let last = follower.log().last_index();
    let affected = acknowledged_by(leader, |progress| {
        let will_get_snapshot = progress.match_index < leader.log().base_index();
        progress.match_index > last && !will_get_snapshot
    });
    affected.has(follower.id)
}
