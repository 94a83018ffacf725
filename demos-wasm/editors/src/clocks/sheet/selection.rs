//! Commands that select events, move the focus, and choose which clocks and hosts are shown.

use super::ClockDocument;
use crate::clocks::diagram::{EventId, Message, Millis, Place, ProcessId};

impl ClockDocument {
    pub(super) fn choose(&mut self, event: EventId) {
        if self.diagram().place(event).is_none() {
            return;
        }
        self.focus = Some(event);
        match self.first {
            Some(first) if first == event => (self.first, self.second) = (None, None),
            Some(_) if self.second == Some(event) => self.second = None,
            Some(_) if self.second.is_none() => self.second = Some(event),
            // A third event begins a new selection.
            _ => (self.first, self.second) = (Some(event), None),
        }
    }

    /// The message between the two selected events, in either direction.
    pub(in crate::clocks) fn joining(&self) -> Option<Message> {
        let (first, second) = (self.first?, self.second?);
        let is_it = |message: &&Message| {
            (message.send, message.receive) == (first, second)
                || (message.send, message.receive) == (second, first)
        };
        self.diagram().messages().iter().find(is_it).copied()
    }

    pub(super) fn go(&mut self, way: &str) {
        let Some(event) = self.focus() else { return };
        let Some(Place { process, at }) = self.diagram().place(event) else { return };
        let lines = self.diagram().lines();
        let position = self.diagram().position(event).unwrap_or(0);
        let own = lines[process.index()].events();
        let to = match way {
            "left" => position.checked_sub(1).and_then(|before| own.get(before)).copied(),
            "right" => own.get(position + 1).copied(),
            _ => {
                let mut line = process.index();
                loop {
                    let next = if way == "up" { line.checked_sub(1) } else { Some(line + 1) };
                    let Some(next) = next.filter(|&next| next < lines.len()) else { break None };
                    line = next;
                    if self.is_shown(ProcessId::at(line)) && !lines[line].events().is_empty() {
                        break self.nearest(ProcessId::at(line), at);
                    }
                }
            }
        };
        self.focus = to.or(Some(event));
    }

    /// The event on a line that is nearest to a time.
    pub(in crate::clocks) fn nearest(&self, process: ProcessId, at: Millis) -> Option<EventId> {
        let mut best: Option<(Millis, EventId)> = None;
        for &event in self.diagram().line(process)?.events() {
            let far = self.diagram().place(event)?.at.abs_diff(at);
            if best.is_none_or(|(least, _)| far < least) {
                best = Some((far, event));
            }
        }
        best.map(|(_, event)| event)
    }

    /// Shows only the given clock, or none. Any other value is ignored.
    pub(super) fn show_only(&mut self, word: &str) {
        if word == "none" || word.parse::<usize>().is_ok_and(|clock| clock < self.shows.len()) {
            self.shows = [0, 1, 2, 3].map(|clock: usize| word.parse() == Ok(clock));
        }
    }

    pub(super) fn show(&mut self, word: &str) {
        if let Some(shown) = word.parse::<usize>().ok().and_then(|place| self.shows.get_mut(place)) {
            *shown = !*shown;
        }
    }

    pub(super) fn hide(&mut self, word: &str) {
        match word.parse::<u32>() {
            Ok(bit) if bit < 64 => self.hidden ^= 1 << bit,
            _ => self.hidden = 0,
        }
        self.bridge();
    }
}
