//! Raft, as described in Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended
//! Version)", 2014, and in Ongaro, "Consensus: Bridging Theory and Practice", dissertation, Stanford, 2014. Unqualified
//! section numbers refer to the paper.
//!
//! A cluster is a [`World`](demos_engine::sim::World) of `Member`s. A member is either a server, which may
//! be in the configuration or in reserve, or a client, which exchanges messages with servers like any other node. Read
//! the modules in this order:
//!
//! 1. `node/` is the protocol:
//!    - `log` and `configuration`: comparing logs (§5.3, §5.4.1) and overlapping majorities (§6).
//!    - `message`: the RPCs and their responses (figures 2 and 13); `store`: the state machine and its client
//!      sessions (dissertation §6.3).
//!    - `server`: a server's state, its roles, and event dispatch.
//!    - The rules, by subject: `election` (§5.2, §5.4.1; dissertation §3.10, §6.2, §9.6), `replication` (§5.3, §5.4.2),
//!      `reads` (dissertation §6.4), `membership` (§6; dissertation chapter 4), `snapshot` (§7).
//!    - `client`: retries and unknown outcomes (dissertation chapter 6).
//!    - `config`: the safety rules, each of which can be disabled to show what breaks, and the optional extensions.
//! 2. `ghost/` checks the invariants after every step, and defines the liveness property.
//! 3. `demo` defines the three demos, with their `options` and `requests`.
//! 4. `scene/` is the picture, `beats/` narrates free play, and `scenarios/` has the guided runs and missions.
//!
//! A server handles events as follows:
//!
//! | Event | First | Then |
//! |---|---|---|
//! | Message from a later term | Become a follower in that term (§5.1) | Continue as below |
//! | Vote request while a leader is active, with leader stickiness | Ignore it, in any term | |
//! | `RequestVote` | Vote once per term, only for an up-to-date log | Save the vote, then respond |
//! | `AppendEntries` | Check the preceding entry; delete conflicts | Follow the leader's commits, up to the match |
//! | Its response | Raise match index, or lower next index by a term | Commit own-term entries; serve reads |
//! | Committed entry | Apply it immediately | The leader responds to the client |
//! | Committed configuration | If it is joint, append the new one | A leader that is not in it steps down |
//!
//! # Time-limited guarantees
//!
//! Most of what a server reports stays true forever: a vote, a term, or an acknowledged entry. Some guarantees hold
//! only for a limited time. Messages can be delayed arbitrarily, and a delay must not cause a server to rely on such a
//! guarantee for too long or to drop it too early.
//!
//! - **Silence.** A server that responds to a leader votes for no other server until the minimum election timeout has
//!   passed on its own clock. Meanwhile, it may learn of a later term from a rejection or any other message. It adopts
//!   that term, but still ignores vote requests. Its election timer is reset together with the silence timer and is
//!   never shorter. After a restart, it waits as if it had just responded. A candidate chosen by the leader is exempt:
//!   see *transfer*.
//! - **Lease.** A leader serves reads from its own state for slightly less than that timeout, measured on *its* clock
//!   from the start of a round that a majority acknowledged. Late responses therefore shorten a lease. The lease ends
//!   whenever leadership does. After a membership change, the same responses are evaluated against the latest
//!   configuration. Its majorities overlap those of the previous one, so a candidate in either needs the vote of a
//!   server that responded. A paused leader handles its overdue timers before any queued reads.
//! - **Transfer.** Once a leader has asked a successor to start an election, it holds no further lease in its term,
//!   even if it aborts the transfer, because the message may arrive at any time. In later terms, the message is
//!   ignored. A successor that starts its election late does so in the term after that leader's, which can have only
//!   one leader, so it cannot invalidate the lease of any leader elected since.
//! - **Read round.** A read waits for a round that began after the read arrived. Responses carry their term and round
//!   number, so responses from older rounds or other terms confirm nothing, however late they arrive. A rejection has
//!   no round number, because it carries the rejecting server's term, in which the rejected server may since have
//!   become the leader. A leader that steps down drops its pending reads, and clients retry them.
//! - **Session.** A retry is always recognized, because client sessions are part of the replicated state and are
//!   included in snapshots. A client persists a request's serial number before sending it. A request that arrives after
//!   its client has moved on to the next one is not applied.
//! - **Majority.** With check-quorum, a leader checks whether a majority has responded since its last check. Late
//!   responses count, so a leader can last one check too long. This costs time but doesn't affect safety.
//!
//! # Limitations
//!
//! - A client opens a session with its first request. There is no registration or expiration (dissertation §6.3).
//! - Snapshots are sent in one piece (§7 sends chunks), and writing one takes no time.
//! - A leader sends all of a follower's missing entries in one message and repeats it until it is acknowledged. There
//!   is no pipelining, flow control, or batching (dissertation §10.2).
//! - Followers don't serve reads (end of dissertation §6.4).
//! - A learner is promoted when an administrator requests it and the learner has all committed entries. There are no
//!   catch-up rounds (dissertation §4.2.1). Servers are not notified of their removal.
//! - A server whose disk was wiped must not rejoin under its old ID while other servers depend on its old state. The
//!   simulation lets readers do this anyway, and the resulting violations are real.
//! - Disks are never corrupted (the dissertation also excludes this).

mod beats;
pub mod demo;
mod ghost;
mod node;
mod options;
mod requests;
mod scenarios;
mod scene;

#[cfg(test)]
mod tests;
