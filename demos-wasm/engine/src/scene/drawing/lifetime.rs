//! Decides how long a message that has arrived or was lost stays on its wire.

use super::messages::Message;
use super::{Drawing, Fate, Icon, Style, Token};
use crate::scene::Stage;
use crate::sim::{EventKind, Intervention, MessageId, MessageRecord, Weight};

/// The simulated time for which a delivered message is shown in free play, in milliseconds.
const DELIVERY_LIFETIME: u64 = 1_000;
/// The same for a lost message. It is longer, because a loss explains the wait that follows it.
const LOSS_LIFETIME: u64 = 3_000;
/// The number of recent steps that can supersede a message. In free play, an older message has expired.
const STEPS_MAX: usize = 400;

impl Stage<'_> {
    /// Whether the run follows its scenario, without any action by the reader.
    pub(super) fn is_guided(&self) -> bool {
        self.cluster.has_cues() && !self.log.is_free_play()
    }
}

impl Drawing {
    /// Whether the narration of free play describes the step that sent this message. That step is the latest one that is
    /// important or sent a payload other than routine traffic.
    pub(super) fn is_narrated(&self, stage: &Stage<'_>, id: MessageId) -> bool {
        let log = stage.log;
        let important = log.latest_important_step();
        let moving =
            self.messages.iter().filter(|it| it.payload.is_some() && matches!(it.fate, Fate::InFlight(_)));
        let sends = moving.filter_map(|it| log.message(it.id)).filter(|(it, _)| !it.mark.is_routine());
        log.message(id)
            .is_some_and(|(own, _)| Some(own.sent_by) == sends.map(|(it, _)| it.sent_by).max().max(important))
    }

    /// A message in flight from the latest important step, if the demo has omitted all of them and all later ones.
    fn omitted_message(&self, stage: &Stage<'_>) -> Option<Message> {
        let log = stage.log;
        let step =
            log.records.iter().rposition(|it| it.weight == Weight::Important && !it.sentence.is_empty())?;
        let mut omitted = None;
        for (id, record, fate) in log.messages().take(STEPS_MAX).take_while(|(_, it, _)| it.sent_by >= step) {
            let MessageRecord { from, to, ref mark, .. } = *record;
            if !matches!(fate, Fate::InFlight(_)) || mark.is_routine() || stage.hides(from, to) {
                continue;
            }
            if self.messages.iter().any(|message| message.id == id) {
                return None;
            }
            if record.sent_by == step {
                omitted = Some(Message {
                    fate,
                    is_duplicate: record.copy_of.is_some(),
                    is_delayed: log.scheduler.is_held(id),
                    payload: Some(Token::chip(&*mark.label).style(Style::Outline)),
                    ..Message::lost(id, from, to)
                });
            }
        }
        omitted
    }

    /// The messages to paint, with those in flight first: the demo's messages that haven't expired, the narrated one, and
    /// those that the reader has just dropped.
    pub(super) fn current_messages(&self, stage: &Stage<'_>) -> Vec<Message> {
        let log = stage.log;
        // Hide all messages while time is fast-forwarded, because they would only flicker.
        if stage.view.overlay.passing.is_some() {
            return Vec::new();
        }
        let is_guided = stage.is_guided();
        let mut messages = self.messages.clone();
        messages.extend((!is_guided).then(|| self.omitted_message(stage)).flatten());
        for action in log.interventions.iter().rev().take(8).filter(|_| !is_guided) {
            if let Intervention::Drop(id) = action.what
                && messages.iter().all(|message| message.id != id)
                && let Some((record, _)) = log.message(id)
            {
                messages.push(Message::lost(id, record.from, record.to));
            }
        }
        // A dot has no label, so routine traffic needs a payload to show that it is delayed.
        for message in messages.iter_mut().filter(|it| it.is_delayed && !is_guided && self.grid.is_none()) {
            message.payload.get_or_insert(Token::icon(Icon::DOT));
        }
        // In free play, a loss is also out of date once the sender has tried again.
        let is_retried = |lost: &Message| {
            let step = log.message(lost.id).and_then(|(record, _)| record.ended_by);
            self.messages.iter().any(|it| {
                (it.from, it.to) == (lost.from, lost.to)
                    && it.payload.is_some()
                    && it.fate != Fate::Lost
                    && log.message(it.id).is_some_and(|(record, _)| Some(record.sent_by) > step)
            })
        };
        messages.retain(|message| match message.fate {
            Fate::InFlight(_) => true,
            Fate::Lost if stage.hides(message.from, message.to) => false,
            Fate::Lost if !is_guided && message.ends.is_none() && is_retried(message) => false,
            // In a diagram, the position shows when a message was sent.
            _ => message.ends.is_some() || !self.has_expired(stage, message.id, is_guided),
        });
        crate::order::in_order(messages, |message| match message.fate {
            Fate::InFlight(_) if is_guided => 0,
            // The first message on a wire gets the room for its payload.
            Fate::InFlight(_) if message.payload.is_none() => 3,
            Fate::InFlight(_) if self.is_narrated(stage, message.id) => {
                u8::from(log.message(message.id).is_some_and(|(it, _)| it.mark.is_routine()))
            }
            Fate::InFlight(_) => 2,
            Fate::Lost => 4,
            Fate::Delivered => 5,
        })
    }

    /// A guided run keeps a delivery until its link is cut, so that each pause shows the cause of its state.
    fn has_expired(&self, stage: &Stage<'_>, id: MessageId, is_guided: bool) -> bool {
        let log = stage.log;
        let Some((&MessageRecord { from, to, lost, ended_by: Some(step), .. }, _)) = log.message(id) else {
            return false;
        };
        let Some([end, later @ ..]) = log.records.get(step..) else { return false };
        let mut important = later.iter().take(STEPS_MAX).filter(|record| record.weight == Weight::Important);
        let is_superseded = (lost || !is_guided)
            && important.clone().any(|record| {
                let EventKind::Arrival(other) = record.happening else { return false };
                log.message(other).is_some_and(|(other, _)| (other.from, other.to) == (from, to))
            });
        if is_superseded || if lost { self.repaired > Some(step) } else { stage.is_blocked(from, to) } {
            return true;
        }
        let actions = log.interventions.iter().rev().take_while(|action| action.step > step).count();
        let has_moved_on = if lost {
            actions > 1
        } else {
            actions > 0 || stage.outage(from) == "crashed" || important.any(|record| record.at > end.at)
        };
        let lifetime = if lost { LOSS_LIFETIME } else { DELIVERY_LIFETIME };
        !is_guided && (has_moved_on || later.len() > STEPS_MAX || log.now() >= end.at.0 + lifetime)
    }
}
