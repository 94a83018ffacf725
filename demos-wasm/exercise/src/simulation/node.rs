//! A simulated node whose event handlers are written in JavaScript.

use std::rc::Rc;

use demos_engine::explain;
use demos_engine::names::capital;
use demos_engine::sim::{Effects, Event, NodeId, Process, TimerId};
use serde_json::Value;

use crate::model::call::{Call, Effect};
use crate::model::json::Json;
use crate::model::model;
use crate::model::program::CodeError;
use crate::model::summary;

const TIMERS_MAX: usize = 250;
/// The limit for a model without named tests.
const BASIC_TIMERS_MAX: usize = 32;

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct ScriptNode {
    id: NodeId,
    pub(crate) state: Json,
    /// The name of the active timer in each of the engine's timer slots, or `None` for a free slot.
    timers: Vec<Option<Rc<str>>>,
    /// The seed of the next call, or `None` before the first start. It changes only when the code draws a random number, so
    /// removing other steps from a run doesn't change what is drawn.
    seed: Option<u32>,
    /// The call that the node's last step made. A node whose call has failed ignores all events until it restarts.
    pub(crate) last_call: Option<Rc<Call>>,
    has_failed: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Request {
    pub(crate) name: &'static str,
    pub(crate) number: u32,
}

/// A recorded value or an error that a node reports for the property checks.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Reply {
    Record(Json),
    Error(CodeError),
}

impl ScriptNode {
    pub(crate) fn new(id: NodeId) -> Self {
        let state = model().node(id).state.clone();
        Self { id, state, timers: Vec::new(), seed: None, last_call: None, has_failed: false }
    }

    pub(crate) fn timer_name(&self, timer: TimerId) -> Option<&Rc<str>> {
        self.timers.get(usize::from(timer.0))?.as_ref()
    }

    pub(crate) fn timer_names(&self) -> Vec<&str> {
        self.timers.iter().filter_map(Option::as_deref).collect()
    }

    /// Finds the slot of a timer, or a free slot if `name` is `None`.
    pub(crate) fn slot_of(&self, name: Option<&str>) -> Option<TimerId> {
        let slots = (0..=u8::MAX).map(TimerId).take(timers_max().min(self.timers.len() + 1));
        slots.into_iter().find(|slot| self.timer_name(*slot).map(AsRef::as_ref) == name)
    }

    fn set_slot(&mut self, slot: u8, name: Option<Rc<str>>) -> Option<Rc<str>> {
        let slot = usize::from(slot);
        self.timers.resize(self.timers.len().max(slot + 1), None);
        std::mem::replace(&mut self.timers[slot], name)
    }

    fn call(
        &mut self,
        handler: &'static str,
        values: &str,
        out: &mut Effects<Self>,
    ) -> Result<(), CodeError> {
        let seed =
            *self.seed.get_or_insert_with(|| u32::try_from(out.random(0..=u32::MAX.into())).unwrap_or(0));
        let call = Call::new(self.id, handler, seed, &self.state, values);
        self.last_call = Some(Rc::clone(&call));
        let response = call.result.as_ref().map_err(Clone::clone)?;

        if response.has_drawn {
            // A linear congruential step (Knuth and Lewis) visits every seed, so no node repeats one.
            self.seed = Some(seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223));
        }
        if response.state != self.state {
            explain!(out, "{}", summary::changes(self.id, &self.state, &response.state));
            self.state = response.state.clone();
            out.persist(self.state.clone());
        }

        for effect in &response.effects {
            self.perform(effect, out).map_err(CodeError::new)?;
        }
        Ok(())
    }

    fn handle(&mut self, event: &Event<Self>, out: &mut Effects<Self>) -> Result<(), CodeError> {
        let (handler, values) = match event {
            Event::Start => {
                if model().has_random_init {
                    // The first call sets the seed, and `recover` keeps it.
                    let is_restart = self.seed.is_some();
                    self.call("init", &format!("[{is_restart}]"), out)?;
                }
                ("onStart", "[]".to_owned())
            }
            Event::Receive { from, message } => {
                ("onMessage", ["[\"", model().name(*from), "\",", message.as_str(), "]"].concat())
            }
            Event::Timeout(slot) => {
                // A timer that fires frees its slot.
                let name = self.set_slot(*slot, None);
                ("onTimer", format!("[{}]", Value::from(name.as_deref())))
            }
            Event::Command(Request { name, number }) => {
                ("onRequest", format!(r#"[{{"name":"{name}","number":{number}}}]"#))
            }
        };

        self.call(handler, &values, out)
    }

    fn perform(&mut self, effect: &Effect, out: &mut Effects<Self>) -> Result<(), String> {
        match effect {
            Effect::Send(to, message) => out.send(*to, message.clone()),
            Effect::SetTimer { name, min, max } => {
                let slot = self.slot_of(Some(name)).or_else(|| self.slot_of(None));
                let TimerId(slot) =
                    slot.ok_or_else(|| format!("it sets more than {} timers at a time", timers_max()))?;
                self.set_slot(slot, Some(Rc::clone(name)));
                out.set_timer(slot, u64::from(*min)..=u64::from(*max.max(min)));
            }
            Effect::CancelTimer(name) => {
                if let Some(TimerId(slot)) = self.slot_of(Some(name)) {
                    self.set_slot(slot, None);
                    out.cancel_timer(slot);
                }
            }
            Effect::Record(value) => out.reply(Reply::Record(value.clone())),
            Effect::Log(text) => explain!(out, "logs “{}”", summary::shortened(text, 200)),
            Effect::Mark(_) | Effect::Note(_) => {}
        }
        Ok(())
    }

    fn fail(&mut self, event: &Event<Self>, error: CodeError, out: &mut Effects<Self>) {
        self.has_failed = true;
        explain!(out, "stops because of the error");

        // Describe the event instead of naming its handler, which may be defined in `model.js` and unknown to the
        // reader.
        let place = match (&error.function, event) {
            (Some(function), _) => &format!("in {function}"),
            (None, Event::Start) => "while starting",
            (None, Event::Receive { .. }) => "while handling a message",
            (None, Event::Timeout(_)) => "while handling a timer",
            (None, Event::Command(_)) => "while handling a request",
        };
        let message = format!("{} fails {place}. {}", model().name(self.id), capital(error.message.clone()));
        out.reply(Reply::Error(CodeError { message, ..error }));
    }
}

fn timers_max() -> usize {
    if model().has_named_tests() { TIMERS_MAX } else { BASIC_TIMERS_MAX }
}

impl Process for ScriptNode {
    type Message = Json;
    type Timer = u8;
    type Command = Request;
    type Reply = Reply;
    /// The whole state, so that `state.disk` has to be extracted only at a restart.
    type Disk = Json;

    const TIMERS: &'static [u8] = &{
        let mut slots = [0; TIMERS_MAX];
        let mut slot = 0_u8;
        while (slot as usize) < TIMERS_MAX {
            slots[slot as usize] = slot;
            slot += 1;
        }
        slots
    };

    fn disk(&self) -> Json {
        self.state.clone()
    }

    fn recover(&self, saved: &Json) -> Self {
        let node = Self::new(self.id);
        let mut state = node.state.value();

        // Of the saved state, only the field `disk` survives.
        let disk = saved.value().get_mut("disk").map(Value::take).filter(|disk| !disk.is_null());
        if let (Value::Object(fields), Some(disk)) = (&mut state, disk) {
            fields.insert("disk".to_owned(), disk);
        }
        Self { state: Json::new(&state.to_string()), seed: self.seed, ..node }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        if self.has_failed {
            self.last_call = None;
        } else if let Err(error) = self.handle(&event, out) {
            self.fail(&event, error, out);
        }
    }
}
