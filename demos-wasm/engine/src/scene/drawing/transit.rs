//! Provides demos with the recent messages of a run, and selects which of them a drawing shows.

use super::messages::Message;
use super::{Drawing, Fate, Point, Token};
use crate::scene::EventLog;
use crate::sim::{MessageId, NodeId, Tick};

/// The number of recent messages to check for arrival or loss.
const RECENT_MESSAGES: usize = 96;
/// The maximum number of lost messages that [`Drawing::traffic`] shows.
const LOSSES_MAX: usize = 2;

/// A message of type `M` that is in flight, or has recently arrived or been lost.
#[derive(Debug)]
#[non_exhaustive]
pub struct Transit<'a, M> {
    /// The message's ID.
    pub id: MessageId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message's content.
    pub message: &'a M,
    /// The message's delivery status.
    pub fate: Fate,
    /// The step that sent the message.
    pub sent_step: usize,
    /// The time at which the message was sent.
    pub sent_at: Tick,
    /// The step in which the message arrived or was lost.
    pub ended_step: Option<usize>,
    /// Whether the message is a duplicate that the network created.
    pub is_duplicate: bool,
    /// Whether a reader or a guided run is delaying the message.
    pub is_delayed: bool,
}

impl<'a, M: 'static> Transit<'a, M> {
    /// The message with this ID, if it has been sent.
    pub(crate) fn of(log: &EventLog<'a>, id: MessageId) -> Option<Self> {
        Self::carrying(log, id, log.content(id)?.downcast_ref()?)
    }

    /// The message with this ID, with `message` in place of its content.
    pub(crate) fn carrying(log: &EventLog<'a>, id: MessageId, message: &'a M) -> Option<Self> {
        let (record, fate) = log.message(id)?;
        Some(Self {
            id,
            from: record.from,
            to: record.to,
            message,
            fate,
            sent_step: record.sent_by,
            sent_at: record.sent_at,
            ended_step: record.ended_by.filter(|step| *step < log.records.len()),
            is_duplicate: record.copy_of.is_some(),
            is_delayed: matches!(fate, Fate::InFlight(_)) && log.scheduler.is_held(id),
        })
    }
}

impl EventLog<'_> {
    /// The messages in `in_flight`, followed by the messages that recently arrived or were lost, latest first.
    pub(crate) fn recent_messages(&self, mut in_flight: Vec<MessageId>) -> Vec<MessageId> {
        let mut ended: Vec<(Option<usize>, MessageId)> = Vec::new();
        for (id, record, fate) in self.messages().take(RECENT_MESSAGES) {
            if !matches!(fate, Fate::InFlight(_)) {
                let position = ended.partition_point(|(step, _)| *step >= record.ended_by);
                ended.insert(position, (record.ended_by, id));
            }
        }
        in_flight.extend(ended.into_iter().map(|(_, id)| id));
        in_flight
    }
}

impl Drawing {
    /// Draws the relevant messages from [`Moment::messages`](crate::figure::Moment::messages), or from a filtered
    /// subset.
    ///
    /// `payload` returns the token that a message carries, or `None` for routine traffic, which is drawn as a dot.
    /// Every message in flight is drawn. For messages with a payload, the latest losses are drawn too, and the last
    /// `traces` deliveries remain as pale arrows until they [expire](Drawing::message), so that readers can see the cause
    /// of the current state.
    pub fn traffic<'a, M: 'a>(
        &mut self,
        messages: impl IntoIterator<Item = Transit<'a, M>>,
        mut traces: usize,
        payload: impl Fn(&Transit<'a, M>) -> Option<Token>,
    ) {
        let (mut occupied, mut superseded, mut losses) = (Vec::new(), Vec::new(), 0);
        for transit in messages {
            let link = (transit.from.min(transit.to), transit.from.max(transit.to));
            let is_wanted = match transit.fate {
                Fate::InFlight(_) => true,
                Fate::Delivered => traces > 0,
                Fate::Lost => {
                    losses < LOSSES_MAX && transit.ended_step > self.repaired && !superseded.contains(&link)
                }
            };
            if transit.fate == Fate::Delivered {
                superseded.push(link);
            }
            let Some(token) = is_wanted.then(|| payload(&transit)) else { continue };
            let has_payload = token.is_some();
            if matches!(transit.fate, Fate::InFlight(_)) || has_payload && !occupied.contains(&link) {
                losses += usize::from(transit.fate == Fate::Lost);
                self.message(&transit, token);
            }
            if has_payload {
                traces -= usize::from(transit.fate == Fate::Delivered);
                occupied.push(link);
            }
        }
    }

    /// Draws one message on its wire: moving while it is in flight, as an arrow once it has arrived, or crossed out if it was lost.
    ///
    /// A delivery expires when its link is cut, and a loss after a repair or when a later important message takes the same
    /// way. In free play, a delivery also expires after such a message, after a second, after any later action or
    /// important step, or when its sender is down, and a loss expires after three seconds, two more actions, or a retry.
    pub fn message<M>(&mut self, transit: &Transit<'_, M>, payload: Option<Token>) {
        self.add_message(transit, payload, None);
    }

    /// Draws one message between two points instead of on its wire, as in a space-time diagram. Its path avoids
    /// the tokens in between, and it never expires.
    pub fn message_between<M>(
        &mut self,
        transit: &Transit<'_, M>,
        payload: Option<Token>,
        from: impl Into<Point>,
        to: impl Into<Point>,
    ) {
        self.add_message(transit, payload, Some([from.into(), to.into()]));
    }

    fn add_message<M>(&mut self, transit: &Transit<'_, M>, payload: Option<Token>, ends: Option<[Point; 2]>) {
        let Transit { id, from, to, fate, is_duplicate, is_delayed, .. } = *transit;
        self.messages.push(Message { id, from, to, fate, is_duplicate, is_delayed, payload, ends });
    }
}
