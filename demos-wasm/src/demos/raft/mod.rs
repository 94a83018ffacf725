//! Raft, as in Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)", 2014, and in
//! Ongaro, "Consensus: Bridging Theory and Practice", dissertation, Stanford, 2014. Section numbers without a name are the
//! paper's.
//!
//! A cluster is a [`World`](crate::sim::World) of [`Member`](member::Member)s: servers, members of the configuration or in
//! reserve, and clients, which talk to servers by messages as everybody does. To read it in order:
//!
//! 1. [`log`] and [`configuration`]: what the paper says of two logs (§5.3, §5.4.1) and of two majorities (§6).
//! 2. [`message`]: the remote calls and their replies (figures 2 and 13); [`store`]: the state machine, with its memory of
//!    clients (dissertation §6.3).
//! 3. [`server`]: what a server keeps, its roles, and how events reach the rules.
//! 4. The rules, by subject: `election` (§5.2, §5.4.1; dissertation §3.10, §6.2, §9.6), `replication` (§5.3, §5.4.2),
//!    [`reads`] (dissertation §6.4), `membership` (§6; dissertation chapter 4), [`snapshot`] (§7).
//! 5. [`client`]: retries, and outcomes that nobody knows (dissertation chapter 6).
//! 6. [`safety`]: what holds after every step.
//!
//! [`config`] has the safety rules, each of which can be taken away to see what breaks, and the additions that can be switched
//! on. A server:
//!
//! | Event | First | Then |
//! |---|---|---|
//! | a message of a later term | follow in that term (§5.1) | as below |
//! | a vote asked for while a leader is heard, where voters stay with their leader | nothing at all, whatever the term | |
//! | `RequestVote` | one vote a term, only for a log as up to date; saved before sent | |
//! | `AppendEntries` | the entry before must match; what conflicts goes | commit what the leader has, up to what matches |
//! | its answer | match index up, or next index back by a term | commit by counting, own term only; answer reads |
//! | an entry committed | applied at once, its client answered by the leader | a joint configuration is followed by the new one; a leader that isn't in it steps down |
//!
//! # Promises for a time
//!
//! Most of what a server says is true for ever: a vote, a term, an acknowledged entry. Some of it is true only for a while, and
//! messages, which may take any time, mustn't make anybody rely on it for longer, or forget it sooner.
//!
//! * **Silence.** Who answers a leader votes for no other until the shortest election timeout has passed on its own clock. In between
//!   it may learn of a later term, from a refusal or any other message: it follows into that term, but a request for its vote
//!   is disregarded there, too. Its own election timer is wound up together with the silence and isn't shorter. After a restart
//!   it waits as if it had just answered. A candidate that the leader itself has chosen is excepted: see *transfer*.
//! * **Lease.** A leader reads from its own state until a bit less than that has passed on *its* clock since a round began that a
//!   majority answered. Late answers shorten a lease, because its time is counted from the beginning of the round. Whatever ends its
//!   leadership drops the lease. After a change of members the same answers are judged by the latest configuration: majorities
//!   of it and of the one before overlap, so whoever could be elected by either needs one of those that have answered. A frozen
//!   leader hears its overdue timers before the reads that have waited.
//! * **Transfer.** A leader that has told a successor to stand holds no lease again in its term, even if it gives up handing over: the
//!   message may arrive at any time. In a later term nobody obeys it. A successor that stands late asks in the term after that
//!   leader's, which can have one leader only; so it can't take a lease from anybody who was elected since.
//! * **Round of a read.** A read waits for a round that began after it had come. Answers carry term and number of their round, so
//!   that those of older rounds and of other terms confirm nothing, however late they are. A refusal has no number: it has the term of who
//!   refuses, in which who is refused may lead by now. Who no longer leads forgets what waits, and
//!   clients ask again.
//! * **Session.** A retry is known as one for ever, because clients are remembered in the state that the log makes, and snapshots have
//!   it, too. A client writes down the number of a request before it sends it. A request that arrives after its client has gone on
//!   to the next one isn't applied.
//! * **Majority.** With check-quorum a leader looks whether a majority has answered since its last look. Late answers count. That can keep a
//!   leader in office for one look too long, and costs time but breaks nothing.
//!
//! # What this leaves out
//!
//! * Sessions never expire, and a client opens one by its first request: no registration, no expiry (dissertation §6.3).
//! * Snapshots go in one piece (§7 sends chunks), and a server writes one in no time.
//! * A leader sends everything that a follower lacks in one message, again and again until it is acknowledged: no pipelining,
//!   no flow control, no batches (dissertation §10.2).
//! * Followers don't serve reads (dissertation §6.4, at its end).
//! * Learners are promoted when an administrator says so and they have all committed entries; there are no rounds of catching
//!   up (dissertation §4.2.1). Removed servers aren't told that they are.
//! * A server whose disk was wiped must not come back under its old name while anybody counts on what it held. The world lets
//!   readers do it all the same; what it breaks is real.
//! * Disks are never damaged (the dissertation leaves that out too).

pub mod asks;
pub mod client;
pub mod config;
pub mod configuration;
mod election;
pub mod figures;
mod invariants;
mod liveness;
pub mod log;
pub mod member;
mod membership;
pub mod message;
mod options;
pub mod reads;
mod replication;
pub mod safety;
mod scenarios;
mod scene;
pub mod server;
pub mod snapshot;
pub mod store;
mod view;

#[cfg(test)]
mod tests;
