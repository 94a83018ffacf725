//! Decides which messages a frame shows. Free play shows all that are in flight, and a guided run those in focus.

use super::messages::Message;
use crate::scene::DrawContext;
use crate::scene::drawing::{Drawing, Fate, MessageStyle, Style, Token, Transit};
use crate::sim::{EventKind, MessageId, MessageRecord, NodeId, Weight};
use crate::time::SimTime;

/// The maximum number of lost messages that a guided run shows by default.
const LOSSES_MAX: usize = 2;
/// The number of later steps that can supersede a loss.
const STEPS_MAX: usize = 400;

/// Selects a guided run's messages from those in flight, followed by the ones that have ended, latest first.
pub(crate) struct GuidedSelection {
    /// The number of deliveries that can still be shown.
    deliveries_left: usize,
    losses_shown: usize,
    /// The step of the latest repair, before which losses no longer matter.
    repaired: Option<usize>,
    /// The links that already show a token.
    occupied: Vec<(NodeId, NodeId)>,
    /// The links that have delivered a message since the one under consideration.
    working: Vec<(NodeId, NodeId)>,
}

impl GuidedSelection {
    pub(crate) fn new(traces: usize, repaired: Option<usize>) -> Self {
        Self { deliveries_left: traces, losses_shown: 0, repaired, occupied: Vec::new(), working: Vec::new() }
    }

    /// Decides whether to show `message`, and records its effect on the messages that are considered after it.
    pub(crate) fn admits(&mut self, message: &Message, ended_step: Option<usize>) -> bool {
        let link = message.link();
        let has_token = message.style.token.is_some();
        let is_wanted = match message.fate {
            Fate::InFlight(_) => true,
            Fate::Delivered => has_token && self.deliveries_left > 0,
            Fate::Lost => {
                // `None` is less than any step, so without a repair, every loss passes this test.
                let is_after_repair = ended_step > self.repaired;
                let is_current = is_after_repair && !self.working.contains(&link);
                has_token && is_current && self.losses_shown < LOSSES_MAX
            }
        };
        if message.fate == Fate::Delivered {
            self.working.push(link);
        }

        // The demo's own choice overrides the default.
        if let Some(is_in_focus) = message.style.is_in_focus {
            if is_in_focus && has_token {
                self.occupied.push(link);
            }
            return is_in_focus;
        }

        // A message that has ended needs a link without a token. A delivery counts toward its limit even if it finds
        // no room, so no older delivery takes its place.
        let has_room = message.is_in_flight() || !self.occupied.contains(&link);
        if is_wanted && has_token {
            if message.fate == Fate::Delivered {
                self.deliveries_left -= 1;
            } else if message.fate == Fate::Lost && has_room {
                self.losses_shown += 1;
            }
            self.occupied.push(link);
        }
        is_wanted && has_room
    }
}

impl Drawing {
    /// The messages to paint, with those in flight first.
    pub(crate) fn current_messages(&self, context: &DrawContext<'_>) -> Vec<Message> {
        // While playback skips ahead, messages would only flicker.
        if context.view.overlay.passing.is_some() {
            return Vec::new();
        }

        let mut messages = self.messages.clone();
        if !context.log.is_guided {
            messages.extend(self.undescribed_messages(context));
        }

        messages.retain(|message| match message.fate {
            _ if message.style.is_omitted => false,
            // A hidden node's traffic would reveal its state. A guided run may show what its author has put in focus.
            fate if (fate == Fate::Lost || !context.log.is_guided)
                && context.hides(message.from, message.to) =>
            {
                false
            }
            Fate::InFlight(_) => true,
            // The remaining arms decide how long a message stays after it has ended.
            _ if message.is_permanent(&context.log) => true,
            _ if context.log.is_guided => !self.has_expired(context, message.id),
            // Only free play gets this far.
            _ if ended_before_pause(context, message.id) => false,
            // Away from a wire, a token arrives where its effect appears, which it would cover.
            Fate::Delivered if message.ends.is_some() => is_within_minimum_flight(context, message.id),
            _ => is_lingering(context, message.id),
        });

        crate::order::in_order(messages, |message| match message.fate {
            Fate::InFlight(_) => 0,
            Fate::Lost => 1,
            Fate::Delivered => 2,
        })
    }

    /// The messages in flight or recently ended that the demo has not described, with the look of their marks.
    fn undescribed_messages(&self, context: &DrawContext<'_>) -> Vec<Message> {
        let log = context.log;
        let mut ids = log.recent_messages(log.scheduler.journeys().map(|(id, _)| id).collect());
        // A message that the reader delayed before dropping it may be older than the recent ones.
        for record in &log.records[log.first_recent_step()..] {
            if let EventKind::Loss(id) = record.happening
                && !ids.contains(&id)
            {
                ids.push(id);
            }
        }
        ids.retain(|id| is_lingering(context, *id) && self.messages.iter().all(|message| message.id != *id));

        let message = |id| {
            let mark = &log.message(id)?.0.mark;
            let chip =
                if mark.is_routine() { None } else { Some(Token::chip(&*mark.label).style(Style::Outline)) };
            let transit = Transit::carrying(&log, id, &())?;
            Some(Message::of(&transit, MessageStyle::from(chip), None))
        };
        ids.into_iter().filter_map(message).collect()
    }

    /// A guided run keeps a delivery until its link is cut, and a loss until a repair or until an important message
    /// arrives over the same link in the same direction.
    fn has_expired(&self, context: &DrawContext<'_>, id: MessageId) -> bool {
        let log = context.log;
        let Some((&MessageRecord { from, to, lost, ended_by: Some(step), .. }, _)) = log.message(id) else {
            return false;
        };
        if !lost {
            return context.is_blocked(from, to);
        }

        let later = log.records.iter().skip(step + 1).take(STEPS_MAX);
        let is_superseded = later.filter(|record| record.weight == Weight::Important).any(|record| {
            let EventKind::Arrival(other) = record.happening else { return false };
            log.message(other).is_some_and(|(other, _)| (other.from, other.to) == (from, to))
        });
        is_superseded || self.repaired > Some(step)
    }
}

/// Whether free play shows a message: while it is in flight, until it has been visible for the minimum time, or briefly
/// after its loss.
fn is_lingering(context: &DrawContext<'_>, id: MessageId) -> bool {
    let log = context.log;
    let Some((record, fate)) = log.message(id) else { return false };
    let end = record.ended_by.and_then(|step| Some((step, log.records.get(step)?.at.time())));
    let Some((step, ended_at)) = end else { return true };
    let is_latest = step + 1 == log.records.len();

    if fate == Fate::Lost {
        let is_recent = log.time < ended_at + log.view.loss_lifetime;
        // After a repair, a mark would suggest that the fault remains. Without a clock that runs, only the latest step's
        // losses are marked.
        return (is_recent && log.latest_repair() < Some(step))
            || (is_latest && log.view.loss_lifetime == SimTime::ZERO);
    }

    is_within_minimum_flight(context, id) || is_latest && log.time == ended_at
}

/// Whether a message ended before an example's latest pause, during which its token would cover the result.
fn ended_before_pause(DrawContext { log, .. }: &DrawContext<'_>, id: MessageId) -> bool {
    log.message(id).and_then(|(record, _)| record.ended_by).is_some_and(|step| step < log.view.last_pause)
}

/// Whether a message has been visible for less than the minimum time.
fn is_within_minimum_flight(DrawContext { log, .. }: &DrawContext<'_>, id: MessageId) -> bool {
    log.message(id).is_some_and(|(record, _)| log.time < record.sent_at.time() + log.view.flight_min)
}
