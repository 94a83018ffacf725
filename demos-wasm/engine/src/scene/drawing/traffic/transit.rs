//! Provides demos with the recent messages of a run, and records how a drawing describes them.

use super::messages::Message;
use super::selection::GuidedSelection;
use crate::scene::EventLog;
use crate::scene::drawing::{Drawing, Fate, MessageStyle, Point, Token};
use crate::sim::{MessageId, NodeId, Tick};

/// The number of recent messages to check for arrival or loss.
const RECENT_MESSAGES: usize = 96;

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
    /// Whether a reader or a guided run is delaying the message, or its FIFO link is blocked.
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
            is_delayed: matches!(fate, Fate::InFlight(_)) && log.scheduler.is_delayed(id),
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
    /// Describes the messages from [`Moment::messages`](crate::figure::Moment::messages). The engine decides which to draw.
    ///
    /// Free play draws every message in flight, and briefly marks each loss. A guided run draws the messages in flight
    /// and the latest losses, and keeps the last `traces` deliveries as pale arrows, so that each pause shows the cause
    /// of its state; [`MessageStyle::in_focus`] overrides that choice.
    ///
    /// Base a style on the message's content, or it will change in flight. Free play describes a token as in flight
    /// until it has reached its receiver, even if the message has already been delivered. Messages that were already added with
    /// [`Drawing::message_between`] are skipped.
    pub fn messages<'a, M: 'a>(
        &mut self,
        messages: impl IntoIterator<Item = Transit<'a, M>>,
        traces: usize,
        mut describe: impl FnMut(&Transit<'a, M>) -> MessageStyle,
    ) {
        let mut selection = GuidedSelection::new(traces, self.repaired);
        for transit in messages {
            let is_old =
                self.first_recent_step.zip(transit.ended_step).is_some_and(|(first, end)| end < first);
            if is_old || self.messages.iter().any(|message| message.id == transit.id) {
                continue;
            }
            // Free play draws a delivered message only while its token is still on its way, so its style must not change.
            let is_arriving = self.first_recent_step.is_some() && transit.fate == Fate::Delivered;
            let mut style = if is_arriving {
                describe(&Transit { fate: Fate::InFlight(1_000), ended_step: None, ..transit })
            } else {
                describe(&transit)
            };
            if let Some(token) = style.guided_token.take().filter(|_| self.first_recent_step.is_none()) {
                (style.color, style.token) = (token.as_ref().and_then(|it| it.color).or(style.color), token);
            }
            let message = Message::of(&transit, style, None);
            if self.first_recent_step.is_some() || selection.admits(&message, transit.ended_step) {
                self.messages.push(message);
            }
        }
    }

    /// Like [`Drawing::messages`], for messages that are either a payload or, if `payload` returns `None`, routine.
    pub fn traffic<'a, M: 'a>(
        &mut self,
        messages: impl IntoIterator<Item = Transit<'a, M>>,
        traces: usize,
        payload: impl Fn(&Transit<'a, M>) -> Option<Token>,
    ) {
        self.messages(messages, traces, |transit| payload(transit).into());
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
        self.messages.push(Message::of(transit, payload.into(), Some([from.into(), to.into()])));
    }
}
