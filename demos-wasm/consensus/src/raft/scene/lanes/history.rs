//! What happened on each server's lane.
//!
//! Heartbeats are read from the steps in the window. As events, they would outnumber all others, and slow every frame.

use super::super::{Cluster, Event, units};
use super::window::Window;
use crate::raft::node::log::Term;
use demos_engine::order::in_order;
use demos_engine::scene::OutageKind;
use demos_engine::sim::{EventKind, NodeId, Record};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Heartbeat,
    /// The leader of this term has sent new entries.
    Entries(Term),
    Timeout,
    PreVote,
    /// The server voted. The vote is counted once it has reached the candidate.
    Ballot {
        term: Term,
        candidate: NodeId,
        is_counted: bool,
    },
    /// The server refused this candidate.
    Denial(Term, NodeId),
    Elected,
    SteppedDown,
    Crash,
    Restart,
}

impl Kind {
    /// Whether a lane can do without this mark if it has no room.
    pub(super) fn is_minor(self) -> bool {
        matches!(self, Self::Heartbeat | Self::Entries(_) | Self::Denial(..))
    }

    pub(super) fn is_ballot_in(self, wanted: Term) -> bool {
        matches!(self, Self::Ballot { term, .. } if term == wanted)
    }

    pub(super) fn is_denial_in(self, wanted: Term) -> bool {
        matches!(self, Self::Denial(term, _) if term == wanted)
    }
}

/// Something that happened to a server, at a time in milliseconds.
#[derive(Clone, Copy)]
pub(super) struct Mark {
    pub(super) at: i64,
    pub(super) kind: Kind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Leading,
    /// The election timer is still running.
    Waiting,
    /// The election timer ran until something reset it.
    Reset,
    /// The election timer ran out.
    Expired,
    Down,
}

/// The time between two changes of a server's role or timer.
#[derive(Clone, Copy)]
pub(super) struct Stretch {
    pub(super) from: i64,
    pub(super) to: i64,
    pub(super) state: State,
}

/// Each server's marks, oldest first. Before the window, they have only the changes of role.
pub(super) fn marks(cluster: &Cluster<'_>, window: &Window, heartbeat: i64) -> Vec<Vec<Mark>> {
    let mut lanes = vec![Vec::new(); cluster.servers().count()];
    // A timer at an edge of the window needs the heartbeat that set or reset it.
    let margin = 2 * heartbeat;
    add_events(cluster, window.start - margin, &mut lanes);

    let records = cluster.log.records();
    let first_at = |time| records.partition_point(|record| units(record.at.0) < time);
    let before_gap = first_at(window.start - margin)..first_at(window.gap.start + margin);
    let after_gap = first_at(window.gap.end - margin).max(before_gap.end)..records.len();
    for record in before_gap.chain(after_gap).map(|step| &records[step]) {
        if let Some((id, kind)) = record.node.zip(leader_contact(cluster, record)) {
            lanes[id.index()].push(Mark { at: units(record.at.0), kind });
        }
    }

    for (lane, id) in lanes.iter_mut().zip(cluster.world.servers()) {
        for outage in cluster.log.outages(id).into_iter().filter(|it| it.kind == OutageKind::Crashed) {
            lane.push(Mark { at: units(outage.from.0), kind: Kind::Crash });
            lane.extend(outage.to.map(|to| Mark { at: units(to.0), kind: Kind::Restart }));
        }
        *lane = in_order(std::mem::take(lane), |mark| mark.at);
    }
    lanes
}

fn add_events(cluster: &Cluster<'_>, since: i64, lanes: &mut [Vec<Mark>]) {
    for logged in cluster.log.events::<Event>() {
        let (id, at) = (logged.node, units(logged.at.0));
        let kind = match *logged.event {
            Event::Elected(..) => Kind::Elected,
            Event::SteppedDown => Kind::SteppedDown,
            _ if at < since => continue,
            Event::TimedOut(_) => Kind::Timeout,
            Event::PreCandidacy => Kind::PreVote,
            Event::Candidacy { term, .. } => Kind::Ballot { term, candidate: id, is_counted: true },
            Event::Voted(term, candidate) => Kind::Ballot { term, candidate, is_counted: false },
            Event::Denied(term, candidate) => Kind::Denial(term, candidate),
            Event::Counted(term, voter) => {
                let cast = Kind::Ballot { term, candidate: id, is_counted: false };
                if let Some(mark) = lanes[voter.index()].iter_mut().rfind(|mark| mark.kind == cast) {
                    mark.kind = Kind::Ballot { term, candidate: id, is_counted: true };
                }
                continue;
            }
            _ => continue,
        };
        lanes[id.index()].push(Mark { at, kind });
    }
}

/// The heartbeat or the entries that reset a follower's timer in this step, if any did.
pub(super) fn leader_contact(cluster: &Cluster<'_>, record: &Record) -> Option<Kind> {
    let EventKind::Arrival(id) = record.happening else { return None };
    let origin = (cluster.origin)(id)?;
    let term = origin.leader_term?;

    // A server rejects the leader of an earlier term, and leaves its timer alone.
    let records = cluster.log.records();
    let is_reset = record.previous.is_none_or(|previous| records[previous].due != record.due);
    if !is_reset && term < cluster.server(record.node?)?.term() {
        return None;
    }

    let is_routine = origin.is_heartbeat || cluster.is_periodic(origin.sent_step);
    Some(if is_routine { Kind::Heartbeat } else { Kind::Entries(term) })
}

/// Divides a lane at its marks. The last stretch ends `now`.
pub(super) fn stretches(marks: &[Mark], now: i64) -> Vec<Stretch> {
    let mut stretches = Vec::new();
    let mut current = Stretch { from: 0, to: now, state: State::Waiting };
    for mark in marks {
        let next = match mark.kind {
            Kind::Denial(..) => continue,
            Kind::Elected => State::Leading,
            Kind::Crash => State::Down,
            _ => State::Waiting,
        };
        let state = match current.state {
            State::Waiting if mark.kind == Kind::Timeout => State::Expired,
            State::Waiting => State::Reset,
            state => state,
        };
        stretches.push(Stretch { from: current.from, to: mark.at, state });
        current = Stretch { from: mark.at, to: now, state: next };
    }
    stretches.push(current);
    stretches
}
