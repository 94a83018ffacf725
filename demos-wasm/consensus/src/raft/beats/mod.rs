//! The beats of free play: the stages of a request, an election, and the repair of a log.
//!
//! A published script must keep playing the same run. Its steps end according to the beats that fill an episode, which
//! are identified by their texts. So no text here may change, and corrections use `Beat::shown_as`.

mod refusals;
mod status;

use super::ghost::{GhostState, Property};
use super::node::client::Client;
use super::node::config::Reads;
use super::node::configuration::{Configuration, Servers};
use super::node::log::{Entry, LogIndex, Payload, Term, count};
use super::node::message::Message;
use super::node::server::{Role, Server};
use super::node::store::{key_name, value_name};
use super::node::{Command, Member, Reply};
use super::scene::members::has_missed_its_removal;
use super::scene::tally::acknowledged_by;
use super::scene::tokens::entry_label;
use super::scene::view::operation_label;
use crate::beats::Step;
use demos_engine::check::linearizability::{Key, Kind, Outcome};
use demos_engine::prelude::Beat;
use demos_engine::sim::{Action, Change, NodeId, World};

/// What an episode is about.
#[derive(Clone, Copy)]
enum Topic {
    /// The cluster as a whole. The episode of a request skips such beats.
    Cluster,
    /// A client's request, with its serial number.
    Request(NodeId, u32),
    /// A request that the reader made directly to a leader.
    Entry(Term, LogIndex),
}

impl Topic {
    fn of(index: LogIndex, entry: &Entry) -> Self {
        match entry.payload {
            Payload::Request(request) if request.client.is_client() => {
                Self::Request(request.client, request.serial)
            }
            _ => Self::Entry(entry.term, index),
        }
    }

    /// Packs the term into the upper 32 bits, the index or serial number into the next 24, and the client into the rest.
    /// A run ends after `history::STEPS_MAX` steps, long before an index or a serial number outgrows 24 bits.
    fn encode(self) -> u64 {
        match self {
            Self::Cluster => 0,
            Self::Request(client, serial) => (u64::from(serial) << 8) | u64::from(client.0),
            Self::Entry(term, index) => (u64::from(term.0) << 32) | (u64::from(index.0) << 8),
        }
    }

    /// Reverses `encode`. Entries' terms and serial numbers start at 1, so the zero fields identify the variant.
    fn decode(topic: u64) -> Self {
        let [client, low, middle, high, term @ ..] = topic.to_le_bytes();
        let index_or_serial = u32::from_le_bytes([low, middle, high, 0]);
        match (u32::from_le_bytes(term), index_or_serial) {
            (0, 0) => Self::Cluster,
            (0, serial) => Self::Request(NodeId(client), serial),
            (term, index) => Self::Entry(Term(term), LogIndex(index)),
        }
    }

    fn beat(self, text: String) -> Beat {
        Beat::new(text).topic(self.encode())
    }
}

/// The beats of one simulation step, in the order in which they are narrated.
pub(super) fn beats(
    world: &World<Member>,
    ghost: &GhostState,
    action: Action,
    change: &Change<Member>,
) -> Vec<Beat> {
    let Some(step) = Step::of(world, action, change) else { return Vec::new() };
    match (step.before, step.after) {
        (Member::Client(before), Member::Client(after)) => {
            Vec::from_iter(client_beat(world, ghost, &step, before, after, change))
        }
        (Member::Server(before), Member::Server(after)) => {
            // An episode has room for few beats, so a request's progress comes before the step's other events.
            let mut beats = Vec::from_iter(request_beat(&step, before, after, change));
            add_commit_beats(step.from, before, after, ghost, change, &mut beats);
            beats.extend(election_beat(world, &step, before, after));
            beats.extend(refusals::beat(world, &step, before, after));
            beats.extend(repair_beat(&step, before, after, ghost));
            beats
        }
        _ => Vec::new(),
    }
}

/// An entry's name in a sentence.
fn name(server: &Server, index: LogIndex, entry: &Entry) -> String {
    match entry.payload {
        Payload::Request(request) if request.operation.kind == Kind::Read => "the read".to_owned(),
        Payload::Request(request) => operation_label(request.operation),
        _ => format!("“{}”", entry_label(server, index, entry)),
    }
}

/// The beat of a client that finishes, retries, or starts a request.
fn client_beat(
    world: &World<Member>,
    ghost: &GhostState,
    step: &Step<'_, Member>,
    before: &Client,
    after: &Client,
    change: &Change<Member>,
) -> Option<Beat> {
    let id = step.id;
    // The step that ends a request also clears it.
    let operation = after.requests.pending().or(before.requests.pending())?;
    let topic = Topic::Request(id, after.requests.serial());
    let key = key_name(operation.key);
    let label = operation_label(operation);

    if let Some(Reply::Ended { outcome, .. }) = change.replies.first() {
        // During another client's write, the old value would look like a stale read, so the beat says “concurrent”.
        // If linearizability has been violated, the read may really be stale, and that word would excuse it.
        let is_concurrent =
            ghost.violation(Property::Linearizability).is_none() && is_client_writing(world, operation.key);
        let noun = if matches!(operation.kind, Kind::Write(_)) { "write" } else { "swap" };
        let text = match outcome {
            Outcome::Done => match bare_majority(world, step.from, before) {
                Some(servers) => format!("{id}’s {noun} {label} gets OK, stored on {servers}"),
                None => format!("{id}’s {noun} {label} gets OK"),
            },
            Outcome::Saw(value) if is_concurrent => {
                format!("{id}’s concurrent read gets {key}={}", value_name(*value))
            }
            Outcome::Saw(value) => format!("{id}’s read gets {key}={}", value_name(*value)),
            // Only a swap can fail, and this store always reports that as `Mismatch`.
            Outcome::Mismatch | Outcome::Failed => format!("{id}’s swap fails: {key} had another value"),
            Outcome::Unknown if operation.kind == Kind::Read => format!("{id} gives up on the read"),
            Outcome::Unknown => format!("{id} gives up, unsure whether {label} took effect"),
        };
        // The episode may have said that the first attempt was discarded.
        let is_retried = *outcome == Outcome::Done && !is_first_attempt(before);
        let beat = Beat::outcome(&text).topic(topic.encode());
        return Some(if is_retried {
            beat.shown_as(text.replacen("gets OK", "gets OK on a retry", 1))
        } else {
            beat
        });
    }

    // Any other step has a beat only if the client sent its request: on a timeout, a redirect, or the reader's command.
    step.sent?;
    let is_redirected = step.received.is_some();
    let text = if step.is_timeout {
        match last_missing_voter(world, before) {
            Some(voter) => format!("{id} retries while {} waits for {voter}", before.leader),
            None => format!("{id} times out, and tries another server"),
        }
    } else if is_redirected {
        format!("{} redirects {id} to {}", step.from, after.leader)
    } else {
        match operation.kind {
            Kind::Read => format!("{id} reads {key}"),
            Kind::Write(_) => format!("{id} writes {label}"),
            Kind::CompareAndSwap { from, to } => {
                format!("{id} asks to swap {key} from {} to {}", value_name(from), value_name(to))
            }
        }
    };
    Some(topic.beat(text))
}

/// Whether any client has a pending write or swap of `key`.
fn is_client_writing(world: &World<Member>, key: Key) -> bool {
    let mut pending = world.nodes().iter().filter_map(|node| node.process.client()?.requests.pending());
    pending.any(|operation| operation.key == key && operation.kind != Kind::Read)
}

/// The indexes at which a server's log has a client's pending request. Each retry may add one.
fn request_indexes(server: &Server, client: &Client) -> impl Iterator<Item = LogIndex> {
    let log = server.log();
    let indexes = (log.base_index().0 + 1..=log.last_index().0).map(LogIndex);
    indexes.filter(move |index| match log.get(*index).map(|entry| entry.payload) {
        Some(Payload::Request(request)) => {
            request.client == client.id && client.requests.waits_for(request.serial)
        }
        _ => false,
    })
}

/// The only running voter that has yet to acknowledge a client's uncommitted request, if that would commit it.
fn last_missing_voter(world: &World<Member>, client: &Client) -> Option<NodeId> {
    let leader = world.node(client.leader).process.server()?;
    if !leader.is_leader() || !world.is_up(leader.id) {
        return None;
    }

    // Entries commit in order, so the first uncommitted copy of the request is the next to get a reply.
    let index = request_indexes(leader, client).find(|index| *index > leader.commit_index)?;
    let acknowledged = acknowledged_by(leader, |progress| progress.match_index >= index);
    let missing = leader.configuration.all_voters().except(acknowledged);

    let mut running = missing.iter().filter(|id| world.is_up(*id));
    let voter = running.next()?;
    let is_only_one = running.next().is_none();
    let completes_quorum = leader.configuration.is_quorum(acknowledged.with(voter));
    if is_only_one && completes_quorum { Some(voter) } else { None }
}

/// Whether a client has sent its pending request only once.
fn is_first_attempt(client: &Client) -> bool {
    client.requests.may_retry(2)
}

/// Lists the servers that acknowledged a retried write, if the leader needed every one of them. The retries leave no
/// room in the episode for the beat of the commit.
fn bare_majority(world: &World<Member>, leader: NodeId, client: &Client) -> Option<String> {
    if is_first_attempt(client) {
        return None;
    }

    let leader = world.node(leader).process.server()?;
    // The write has committed by now, and its first copy is the one that got the reply.
    let index = request_indexes(leader, client).next()?;
    let servers = acknowledged_by(leader, |progress| progress.match_index >= index);
    if !is_minimal_quorum(leader.configuration, servers) {
        return None;
    }

    let names: Vec<String> = servers.iter().map(|id| id.to_string()).collect();
    Some(names.join(", "))
}

/// Whether `servers` are a quorum that needs every one of them.
fn is_minimal_quorum(configuration: Configuration, servers: Servers) -> bool {
    configuration.is_quorum(servers) && servers.iter().all(|id| !configuration.is_quorum(servers.without(id)))
}

/// The beat of a server that takes a snapshot, or of a leader that appends an entry, starts or abandons a transfer, or
/// works on a read. Commits have beats of their own.
fn request_beat(
    step: &Step<'_, Member>,
    before: &Server,
    after: &Server,
    change: &Change<Member>,
) -> Option<Beat> {
    let id = step.id;
    if change.command == Some(Command::TakeSnapshot) {
        let entries = count(after.log().base_index().0 as usize);
        return Some(Beat::outcome(format!("{id}’s snapshot covers {entries}")));
    }

    let (Some(leader_before), Some(leader_after)) = (before.leader(), after.leader()) else { return None };

    let last = after.log().last_index();
    if last > before.log().last_index()
        && let Some(entry) = after.log().get(last)
    {
        let appends = format!("{id} appends {}", name(after, last, entry));
        let beat = Topic::of(last, entry).beat(format!("{appends} and sends copies"));
        // A leader without followers sends no copies.
        return Some(if step.sent.is_some() { beat } else { beat.shown_as(appends) });
    }

    // A read waits until a majority acknowledges its round of heartbeats (dissertation §6.4). One round can confirm
    // several reads, but only the first gets a beat.
    for read in &leader_before.reads {
        let is_confirmed = read.round <= after.confirmed_round();
        let has_left_queue = !leader_after.reads.contains(read);
        if is_confirmed && has_left_queue {
            let topic = Topic::Request(read.client, read.serial);
            return Some(topic.beat(format!("A majority confirms that {id} leads")));
        }
    }

    if leader_after.transferee != leader_before.transferee {
        return Some(Beat::new(match leader_after.transferee {
            Some(to) => format!("{id} offers its leadership to {to}"),
            None => format!("{id} abandons the transfer"),
        }));
    }

    // A request that was neither appended nor redirected is a read that bypasses the log.
    let &Message::Request { serial, .. } = step.received? else { return None };
    let text = match step.sent? {
        Message::Response { .. } if after.holds_lease() => {
            format!("{id} holds a lease, so it replies at once")
        }
        // Without a lease, an immediate reply is unsafe: a newer leader may exist.
        Message::Response { .. } => format!("{id} replies without checking that it leads"),
        Message::Redirect { .. } => return None,
        _ => format!("{id} checks that it still leads"),
    };
    Some(Topic::Request(step.from, serial).beat(text))
}

/// Adds a beat for each entry that a leader has committed on hearing from `from`, and an outcome for each OK that it
/// gives the reader. Skips no-ops, and entries that an earlier leader had committed.
///
/// The latest entry comes first: an episode may have no room for the rest, whose commits it implies.
fn add_commit_beats(
    from: NodeId,
    before: &Server,
    after: &Server,
    ghost: &GhostState,
    change: &Change<Member>,
    beats: &mut Vec<Beat>,
) {
    // Only a leader commits entries, and only in its own term. Other servers merely learn of commits.
    if !before.is_leader() || before.term() != after.term() {
        return;
    }

    let all_voters = before.configuration.all_voters();
    for index in (before.commit_index.0 + 1..=after.commit_index.0).rev().map(LogIndex) {
        let Some(entry) = before.log().get(index) else { continue };
        if entry.payload == Payload::NoOp {
            continue;
        }

        // A new leader's commit index may lag behind what its predecessor committed.
        let first_commit = ghost.committed().get(index.previous().0 as usize);
        let was_committed_earlier =
            first_commit.is_some_and(|committed| committed.entry == *entry && committed.term < after.term());
        if was_committed_earlier {
            continue;
        }

        let topic = Topic::of(index, entry);
        let name = name(before, index, entry);
        let acknowledged = acknowledged_by(before, |progress| progress.match_index >= index);
        // `before` doesn't include the acknowledgment that has just arrived.
        let copies = acknowledged.with(from).and(all_voters).count();

        let is_retry = is_deduplicated(before, ghost, index, entry);
        let text = if is_retry {
            format!("The retry commits; {name} applies only once")
        } else if before.configuration.is_joint() {
            format!("Both majorities acknowledge {name}, so it commits")
        } else {
            format!("{from}’s acknowledgment makes {copies} of {}, so {name} commits", all_voters.count())
        };
        // The retries before it may have filled the episode, and nothing else explains the second entry.
        beats.push(if is_retry { topic.beat(text).essential() } else { topic.beat(text).result() });

        // The reader's own request has no client node, so the leader's reply ends its episode.
        if change.replies.contains(&Reply::Done { index, outcome: Outcome::Done }) {
            beats.push(
                Beat::outcome(format!("{} applies {name} and replies OK", after.id)).topic(topic.encode()),
            );
        }
    }
}

/// Whether the state machine skips a committed entry because it repeats a client's earlier request.
fn is_deduplicated(server: &Server, ghost: &GhostState, index: LogIndex, entry: &Entry) -> bool {
    let mut earlier = ghost.committed().iter().take(index.previous().0 as usize);
    server.config.rules.session_deduplication
        && matches!(entry.payload, Payload::Request(request) if request.client.is_client())
        && earlier.any(|committed| committed.entry.payload == entry.payload)
}

/// The beat of a server that steps down, wins an election, or times out.
fn election_beat(
    world: &World<Member>,
    step: &Step<'_, Member>,
    before: &Server,
    after: &Server,
) -> Option<Beat> {
    match (&before.role, &after.role) {
        (Role::Leader(_), Role::Leader(_)) => None,
        (Role::Leader(_), _) => Some(step_down_beat(step, before, after)),
        (Role::Candidate { votes }, Role::Leader(_)) => {
            // The vote that has just arrived isn't in `before` yet.
            Some(victory_beat(world, after, votes.with(step.from)))
        }
        _ => timeout_beat(world, step, before, after),
    }
}

/// The beat of a leader that steps down.
fn step_down_beat(step: &Step<'_, Member>, before: &Server, after: &Server) -> Beat {
    let id = step.id;
    let is_new_term = after.term() > before.term();
    let text = if is_new_term {
        format!("{id} sees term {} and steps down", after.term())
    } else if step.is_timeout {
        format!("{id} hears from no majority, and steps down")
    } else {
        format!("{id} steps down")
    };

    // A server hasn't voted in a term that it has just entered, so it refuses a vote only for an outdated log.
    if is_new_term && matches!(step.sent, Some(Message::Vote { granted: false, .. })) {
        let words = format!("{text}, but refuses to vote: {}’s log is behind", step.from);
        return Beat::new(text).notable().shown_as(words);
    }
    Beat::new(text).notable()
}

/// The beat of a candidate that `votes` have just elected.
fn victory_beat(world: &World<Member>, winner: &Server, votes: Servers) -> Beat {
    // The preceding beat may be the start of a later election, so an outdated winner's term is named.
    let term = winner.term();
    let mut servers = world.nodes().iter().filter_map(|node| node.process.server());
    let is_outdated = servers.any(|server| server.term() > term);
    let which = if is_outdated { format!(" in the earlier term {term}") } else { String::new() };

    let all_voters = winner.configuration.all_voters();
    let vote_count = votes.and(all_voters).count();
    let (id, votes) = (winner.id, format!("{vote_count} of {} votes{which}", all_voters.count()));
    // More votes may follow, and the picture counts them.
    Beat::new(format!("{id} wins {votes}")).notable().shown_as(format!("{id} wins once it has {votes}"))
}

/// The beat of a server whose election timer expires: it campaigns, tries again, or waits for a lease to end.
fn timeout_beat(
    world: &World<Member>,
    step: &Step<'_, Member>,
    before: &Server,
    after: &Server,
) -> Option<Beat> {
    let id = step.id;
    let is_campaign = step.is_timeout && step.sent.is_some();
    // A removed server that never got the new configuration keeps campaigning (dissertation §4.2.3).
    if is_campaign && has_missed_its_removal(world, after) {
        return Some(Topic::Cluster.beat(format!("{id}, unaware of its removal, asks for votes")));
    }

    match (&before.role, &after.role) {
        (Role::Follower { .. }, Role::PreCandidate { .. }) => {
            Some(Beat::new(format!("{id} times out awaiting a heartbeat and asks for pre-votes")).notable())
        }
        (Role::Follower { .. }, Role::Candidate { .. }) if is_campaign => {
            let text = format!("{id} times out awaiting a heartbeat and asks for votes");
            // Only a candidate starts a term, so another server is in this one only after an earlier campaign.
            let mut servers = world.nodes().iter().filter_map(|node| node.process.server());
            let is_later_candidate = servers.any(|server| server.id != id && server.term() == after.term());

            // The episode of a request skips a term's later candidates, which leaves room for the winner.
            let beat = if is_later_candidate { Topic::Cluster.beat(text) } else { Beat::new(text) };
            Some(beat.notable())
        }
        (Role::Follower { .. }, Role::Follower { .. }) if defers_to_lease(step, after) => {
            Some(Beat::new(format!("{id} times out, but honors the lease")))
        }
        // What remains is a candidate or pre-candidate that times out again, or a server that wins at once.
        _ if is_campaign => {
            // A partitioned server tries again forever, so the beat isn't notable.
            let beat = Topic::Cluster.beat(format!("{id} has too few votes, and tries again"));

            // A cluster's only voter wins at once. Published scripts depend on the original text, so only the words
            // that readers see are corrected.
            Some(if after.is_leader() {
                beat.shown_as(format!("{id} times out and elects itself"))
            } else {
                beat
            })
        }
        _ => None,
    }
}

/// Whether a follower would have campaigned on this timeout, but has heard from the leader so recently that the
/// leader's lease may still be valid.
fn defers_to_lease(step: &Step<'_, Member>, after: &Server) -> bool {
    step.is_timeout && after.can_campaign() && after.leader_is_fresh && after.config.reads == Reads::Lease
}

/// The beat of a follower that discards conflicting entries, or catches up on entries that it had missed.
fn repair_beat(step: &Step<'_, Member>, before: &Server, after: &Server, ghost: &GhostState) -> Option<Beat> {
    let id = step.id;

    // The ghost state holds only the entries that this step erased, so they are from this server's log.
    let erased = ghost.erased();
    if let [entry, others @ ..] = &erased.entries[..] {
        let what =
            if others.is_empty() { name(before, erased.first, entry) } else { count(erased.entries.len()) };
        return Some(Beat::new(format!("{id} discards {what} to match {}’s log", step.from)).notable());
    }

    // Ordinary replication delivers uncommitted entries of the leader's own term. Any others were missed earlier.
    let old_last = before.log().last_index();
    let has_missed_commits = after.commit_index > old_last;
    let has_missed_earlier_term =
        after.log().term_at(old_last.plus(1)).is_some_and(|term| term < after.term());
    if !has_missed_commits && !has_missed_earlier_term {
        return None;
    }

    let text = match step.received? {
        Message::InstallSnapshot { .. } => format!("{id} catches up from {}’s snapshot", step.from),
        Message::AppendEntries(_) => {
            format!("{id} catches up on {}", count(after.log().last_index().since(old_last)))
        }
        _ => return None,
    };
    Some(Topic::Cluster.beat(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_minimal_joint_quorum_can_be_a_minority_of_all_voters() {
        let old = Servers::first(3);
        let new = Servers::first(2).with(NodeId(3));
        let joint = Configuration { outgoing: old, ..Configuration::of(new) };
        assert!(is_minimal_quorum(joint, Servers::first(2)));
        assert!(!is_minimal_quorum(joint, Servers::first(1)));
        assert!(!is_minimal_quorum(joint, old));
    }
}
