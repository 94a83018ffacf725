//! Draws the present: each device with its state on its screen, its name, its clock and its controls.

use super::state::{Contents, Entry, Surface, icon};
use super::{Picture, clock, fit, units};
use crate::crdt::node::kind::{Effect, Kind, Update};
use crate::crdt::node::payload::Value;
use crate::crdt::node::words;
use crate::crdt::scenarios::FAST_SKEW;
use demos_engine::scene::drawing::{Actor, Align, Color, Icon, Part, Point, Rect, Token};
use demos_engine::sim::NodeId;

/// The width and height that a finger can hit.
const TARGET: i64 = 44;
/// The center of the names, switches and clocks in a wide picture.
const SIDE_X: i64 = 828;

impl Picture<'_> {
    /// Draws every device, with buttons for some of `updates`. A device's menu has all of them.
    pub(super) fn devices(&mut self, updates: &[Update]) {
        for id in self.moment.world.ids() {
            let lane = self.layout.lane(id);
            let actor =
                Actor::new(id, lane.silhouette, lane.body.center()).size((lane.body.width, lane.body.height));
            let screen = self.drawing.actor(actor.without_caption());
            self.taken.push(lane.body);

            let has_controls = self.heading(id);
            let is_cart = !self.renderer.items.is_empty();
            let area = if has_controls && !is_cart { self.buttons(id, screen, updates) } else { screen };
            self.screen(id, area);
            // These come last, so that the ring around a slot doesn't cover its sign.
            if has_controls && is_cart {
                self.slot_buttons(id, screen);
            }
        }
        self.agreement();
    }

    fn screen(&mut self, id: NodeId, area: Rect) {
        let (renderer, present) = (self.renderer, self.history.present(id));
        let mut rings = Vec::new();
        if let Some(merge) = self.window.merge_on_screen(id).filter(|_| renderer.slot_count() > 1) {
            for slot in 0..renderer.slot_count() {
                let [before, after] = [&merge.before, &merge.after].map(|state| renderer.entry(state, slot));
                let is_removed =
                    matches!(&after, Entry::Elements(traces) if traces.iter().all(|it| !it.is_present));
                if before != after {
                    rings
                        .push((slot, if is_removed || present.is_wrong { Color::Red } else { Color::Green }));
                }
            }
        }

        let contents =
            Contents { rings: &rings, ..Contents::new(&present, Surface::Screen, (area.width, area.height)) };
        // A new key would make the screen fade in from blank.
        let token = renderer.draw(&self.drawing, contents).key("screen");
        self.drawing.hold(id, token, area.center());

        let (kind, state) = (renderer.kind(), &present.state);
        let verdict = if present.is_wrong { ", which is wrong" } else { "" };
        let (reading, stored) = (words::reading(kind, state), words::state(kind, state));
        self.drawing.describe(format!("{id} reads {reading}{verdict}, and stores {stored}"));
    }

    /// Draws a device's name, switch and clock: beside it in a wide picture, and else above it, or below the second of
    /// two. Returns whether the reader is in control.
    fn heading(&mut self, id: NodeId) -> bool {
        let (moment, lane) = (self.moment, self.layout.lane(id));
        // An author's timestamps have no unit, so the clocks that they set are neither shown nor compared with real time.
        let has_clock = !moment.world.node(id).process.config().has_own_timestamps;
        let has_stamps = has_clock && matches!(self.renderer.kind(), Kind::LwwSet | Kind::LwwRegister);
        let outward = if self.layout.is_pair() && id.0 == 1 { 1 } else { -1 };
        let row = lane.body.center().y + outward * (lane.body.height / 2 + 13);
        let right = 2 * lane.body.center().x - lane.end;

        let can_wrap = self.drawing.is_wide()
            && self.layout.lanes.len() <= 3
            && moment.names.of(id).contains([' ', '-']);
        let wrapped = moment.names.wrapped(id).filter(|_| can_wrap);
        let name =
            Token::text(wrapped.unwrap_or_else(|| id.to_string())).bold().color(self.drawing.color_of(id));
        let switch_y = lane.y + if has_stamps { -12 } else { 10 };
        let name = if self.drawing.is_wide() {
            let height = self.drawing.size_of(&name).1;
            self.put(name, (SIDE_X, switch_y - 15 - height / 2))
        } else {
            self.put(name.align(Align::Start), (lane.end + 2, row))
        };
        // A click on the name selects the device.
        self.drawing.extend_target(id, name.grown(3));

        let switch = moment.online_switch(id).map(Part::bare_switch);
        let has_controls = switch.is_some();
        let at = self.drawing.pick((SIDE_X + 4, switch_y), (right - 18, row));
        // A lesson leaves the switch's cell empty. A drawing without any container would be exempt from the picture check.
        self.drawing.arrange_in(Rect::around(at.into(), TARGET, TARGET / 2), switch);

        let warning = clock::warning(&self.drawing, moment, id, has_stamps, self.drawing.pick(88, 56));
        let warning = warning.filter(|_| has_clock);
        let running = clock::running(&self.drawing, moment, id);
        if self.drawing.is_wide() && has_stamps {
            if has_controls && warning.is_none() {
                self.drawing.put(
                    Token::note(format!("add {} s", FAST_SKEW / 1_000)).for_buttons(),
                    (SIDE_X, switch_y + 49),
                );
            }
            let lines =
                Token::column([running, warning.unwrap_or_else(|| Token::row([]).min_size(0, 18))]).gap(0);
            let lines = lines.min_size(94, TARGET + 8).key(format!("clock {id}"));
            self.put(
                if has_controls { clock::button(moment, id, lines) } else { lines },
                (SIDE_X, switch_y + 38),
            );
        } else if self.layout.is_pair() && has_stamps {
            // The clock's icon separates its time from the error.
            let line = Token::row(warning.into_iter().chain([running])).gap(10).key(format!("clock {id}"));
            let line = if has_controls { clock::button(moment, id, line) } else { line };
            self.put(line.align(Align::End), (right, row + outward * 22));
        } else {
            // A narrow heading has no room for the time, so the clock is only a button.
            if has_stamps && has_controls {
                let face = Token::row([Token::icon(Icon::CLOCK).scaled(90), Token::note("±").bold()]).gap(1);
                let button = clock::button(moment, id, face.color(self.drawing.color_of(id)));
                self.put(button.align(Align::End), (right - TARGET - 2, row));
            }
            if let Some(warning) = warning {
                let at = self.drawing.pick((SIDE_X + 28, switch_y + 31), (self.layout.right() - 2, row));
                self.put(warning.align(Align::End), at);
            }
        }
        if has_stamps {
            self.drawing
                .describe(format!("{id}’s clock shows {} s", clock::seconds(moment.log.clock(id), false)));
        }
        has_controls
    }

    /// The update that adds an item if a device lacks it, and else removes it.
    fn toggled(&self, id: NodeId, update: Update) -> Update {
        let kind = self.renderer.kind();
        match update {
            Update::Add(item) if kind != Kind::GSet && self.history.present(id).state.has(item, kind) => {
                Update::Remove(item)
            }
            _ => update,
        }
    }

    /// Puts a device's buttons on its screen, and returns the area that is left for its state.
    fn buttons(&mut self, id: NodeId, screen: Rect, updates: &[Update]) -> Rect {
        let renderer = self.renderer;
        let mut shown =
            Vec::from_iter(updates.iter().copied().filter(|update| !matches!(update, Update::Remove(_))));
        if renderer.kind().is_register() {
            shown = Vec::from_iter(self.next_write(id, updates));
        }
        shown.truncate(2);

        let width = if renderer.kind().is_counter() && !renderer.is_plain {
            self.drawing.pick(54, TARGET)
        } else {
            self.drawing.pick(70, 58)
        };
        let is_below = !renderer.kind().is_counter() && self.layout.is_pair();
        let count = units(shown.len());
        for (index, update) in (0..).zip(shown) {
            let area = if is_below {
                Rect::new(
                    screen.x + index * screen.width / count,
                    screen.bottom() - TARGET,
                    screen.width / count,
                    TARGET,
                )
            } else {
                let height = (screen.height / count).min(TARGET + 8);
                Rect::new(
                    screen.right() - width,
                    screen.center().y - count * height / 2 + index * height,
                    width,
                    height,
                )
            };

            let update = self.toggled(id, update);
            let label = match update {
                Update::Write(address) => format!("Write\n{}", words::street(address)),
                Update::Increment if renderer.is_plain || count > 1 => "+1".to_owned(),
                Update::Decrement => "−1".to_owned(),
                Update::CountBy(half, amount) => words::effect(&Effect::CountBy(half, amount)),
                _ => words::update(update).replacen(' ', "\n", 1),
            };
            let button = Part::from(self.moment.button(id, words::command(update), &label));
            self.drawing.arrange_in(
                area,
                button.quiet_button((area.width, area.height)).button_key(format!("button {id} {index}")),
            );
        }

        if is_below {
            Rect::new(screen.x, screen.y, screen.width, screen.height - TARGET + 4)
        } else {
            Rect::new(screen.x, screen.y, screen.width - width, screen.height)
        }
    }

    /// The write that a register's button makes: the first after the latest one that its screen lacks. Two devices
    /// therefore write different values, even while they can't see each other's.
    fn next_write(&self, id: NodeId, updates: &[Update]) -> Option<Update> {
        let latest = self.moment.ghost.records().last().map(|record| record.request.update);
        let start = updates.iter().position(|update| Some(*update) == latest).map_or(0, |index| index + 1);
        let (present, kind) = (self.history.present(id), self.renderer.kind());
        let mut candidates = updates[start..].iter().chain(&updates[..start]).copied();
        let first = candidates.clone().next();
        candidates
            .find(|update| !matches!(update, Update::Write(value) if present.state.has(*value, kind)))
            .or(first)
    }

    /// Makes each slot of a cart the button that adds or removes its item, if the slots are large enough.
    fn slot_buttons(&mut self, id: NodeId, screen: Rect) {
        for (slot, item) in self.renderer.items.iter().enumerate() {
            let area = self.renderer.slot_area(screen, Surface::Screen, slot);
            if area.width < TARGET - 2 {
                return;
            }
            let update = self.toggled(id, Update::Add(*item));

            let button = Part::from(self.moment.button(id, words::command(update), &words::update(update)));
            self.drawing.arrange_in(
                area,
                button.cover_button((area.width, area.height)).button_key(format!("button {id} {slot}")),
            );

            let sign = if update == Update::Add(*item) { Icon::PLUS } else { Icon::MINUS };
            let sign = Token::badge(sign).scaled(self.drawing.pick(62, 68)).color(Color::Ink).for_buttons();
            self.drawing.put(sign, (area.right() - self.drawing.pick(10, 8), area.y + 9));
        }
    }

    /// Says between two devices that they agree, once a merge has brought that about and nothing else is on its way.
    fn agreement(&mut self) {
        let (moment, history) = (self.moment, self.history);
        let [first, second] = [NodeId(0), NodeId(1)];
        let present = history.present(first);
        let has_merged = self.window.cards.0.last().is_some_and(|card| card.source().is_some());
        let agrees = moment.ghost.seen(first) == moment.ghost.seen(second)
            && present.state == history.present(second).state;
        let is_quiet = self.window.planned.is_none()
            && !self.has_timestamp_strip()
            && moment.world.flights().iter().all(|flight| history.source_of(flight.id).is_none());
        if !(self.layout.is_pair() && has_merged && agrees && is_quiet) || present.is_wrong {
            return;
        }

        let text = match present.state.value(self.renderer.kind()) {
            Value::Number(number) => format!("both {number}").replace('-', "−"),
            Value::Elements(_) if self.renderer.kind().is_register() => "same address".to_owned(),
            Value::Elements(_) => "same cart".to_owned(),
        };
        let check = icon(&self.drawing, Icon::CHECK, self.drawing.pick(22, 16));
        let forms =
            [120, 100].map(|scale| Token::row([check.clone(), Token::text(&text).bold().scaled(scale)]));
        let [upper, lower] = [first, second].map(|id| self.layout.lane(id).body);
        if let Some(token) = fit(&self.drawing, (upper.width - 16, TARGET), forms) {
            self.put(
                token.color(Color::Green),
                Point { x: upper.center().x, y: (upper.bottom() + lower.y) / 2 },
            );
        }
        self.drawing.describe("Both replicas have the same value");
    }
}
