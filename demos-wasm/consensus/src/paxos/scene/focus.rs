//! Selects the ballots that the drawing shows. There is room for two, or for three if two of them show only one phase.

use super::ballots::{History, latest_first};
use crate::paxos::Paxos;
use crate::paxos::ghost::Votes;
use crate::paxos::node::{Ballot, Message, Node};
use demos_engine::figure::Moment;
use demos_engine::order::in_order;
use demos_engine::scene::Fact;
use demos_engine::scene::drawing::Fate;
use demos_engine::sim::{Change, EventKind, World};

/// The ballots that the sentence for a step names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Topic {
    ballot: Ballot,
    /// The ballot that explains the step: a promised one that causes a rejection, or one in which a value was accepted.
    cited: Option<Ballot>,
}

/// Returns the fact that records a step's topic, if the step concerns a ballot.
pub(crate) fn topic(world: &World<Node>, votes: &Votes, change: &Change<Node>) -> Option<Fact> {
    let (id, received) = (change.node?, change.envelope.as_ref());
    let node = &world.node(id).process;
    let sent = change.sent.first().map(|it| it.message).filter(|it| it.ballot().is_some());
    let message = sent.or(received.map(|it| it.message))?;
    let ballot = message.ballot().or_else(|| {
        let sender = received?.from;
        let mut chosen = votes.chosen().iter().rev();
        Some(chosen.find(|it| it.0.proposer == sender && message == Message::Chosen(it.1))?.0)
    })?;
    let cited = match message {
        Message::Refused { promised, .. } => Some(promised),
        Message::Accepted(_) => Some(node.disk.promised).filter(|it| sent.is_some() && *it > ballot),
        // If the proposer also rejects its own request, the rejection's label names the third ballot.
        Message::Accept(..) => {
            let Message::Promise(_, reported) = received?.message else { return None };
            change.before.as_ref()?.attempt.as_ref()?.highest.max(reported).map(|it| it.0)
        }
        Message::Promise(_, reported) => reported.map(|it| it.0),
        _ => None,
    };
    Some(Fact::event(id, Topic { ballot, cited }))
}

/// What the drawing is about.
pub(super) struct Focus {
    /// Up to three ballots, from left to right.
    pub(crate) ballots: Vec<History>,
    /// The ballot that the narration describes.
    pub(super) subject: Ballot,
}

impl Focus {
    /// Selects the narrated ballot, and the one that explains it. That is the one that the narration cites, or else a
    /// chosen one, or else the latest one. The highest ballot is added, because it could seem to be missing.
    pub(super) fn of(moment: &Moment<'_, Paxos>) -> Self {
        let (log, chosen) = (&moment.log, moment.ghost.chosen());
        let latest = log.events::<Topic>().rfind(|it| log.is_important(it.step)).map(|it| *it.event);
        let topic = log.focus().and_then(|step| fault_topic(moment, step)).or(latest);
        let Some(Topic { ballot: subject, cited }) = topic else {
            return Self { ballots: Vec::new(), subject: Ballot::NONE };
        };
        // The first ballot that violates agreement is shown beside the one that the violation's message names.
        let conflicting = chosen.iter().find(|it| it.1 != chosen[0].1);
        let first = chosen.first().filter(|_| conflicting.is_some_and(|it| it.0 == subject));
        let decisive = first.into_iter().chain(chosen.iter().rev()).map(|it| it.0);
        let other = cited.into_iter().chain(decisive).chain(latest_first(log)).find(|it| *it != subject);
        let mut ballots = Vec::from_iter([subject].into_iter().chain(other).map(|it| History::of(log, it)));
        let highest = latest_first(log).max().filter(|it| *it > subject && Some(*it) > other);
        // A ballot that caused a rejection needs its promises as well as its votes.
        let has_room = cited < Some(subject) || ballots[1..].iter().all(|it| it.proposed().is_none());
        ballots.extend(highest.filter(|_| has_room).map(|it| History::of(log, it)));
        // A ballot that began after a higher one can still win a majority of promises, but only ahead of the higher one.
        let is_overtaken = |it: &History| {
            ballots
                .iter()
                .any(|late| late.began > it.began && late.ballot < it.ballot && late.proposed().is_some())
        };
        let is_by_number = ballots.iter().any(is_overtaken);
        Self {
            ballots: in_order(ballots, |it| (if is_by_number { 0 } else { it.began }, it.ballot)),
            subject,
        }
    }
}

/// The topic of a restart, which reads a promise from disk, or of a fault that loses a message.
fn fault_topic(moment: &Moment<'_, Paxos>, step: usize) -> Option<Topic> {
    let record = &moment.log.records()[step];
    let ballot = match record.happening {
        EventKind::Restart => Some(moment.world.node(record.node?).process.disk.promised),
        EventKind::Network | EventKind::Loss(_) => {
            let mut lost =
                moment.messages().filter(|it| it.fate == Fate::Lost && it.ended_step == Some(step));
            lost.find_map(|it| it.message.ballot())
        }
        _ => None,
    };
    ballot.filter(|it| *it != Ballot::NONE).map(|ballot| Topic { ballot, cited: None })
}
