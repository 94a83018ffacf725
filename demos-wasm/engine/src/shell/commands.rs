//! Dispatches the commands that buttons, fields and keys send.

use super::front::Phase;
use super::{NORMAL_SPEED, PageRequest, SPEEDS, Selection, Shell, node, share};
use crate::figure::Typing;
use crate::lesson::Choice;
use crate::sim::{MessageId, NodeId};

/// What a key does.
const KEYS: [(&str, &str); 12] = [
    (" ", "play"),
    ("arrowright", "next"),
    ("arrowleft", "previous"),
    ("home", "start"),
    ("end", "end"),
    ("r", "reset"),
    ("n", "new-seed"),
    ("h", "heal"),
    ("+", "faster"),
    ("-", "slower"),
    ("?", "help"),
    ("escape", "deselect"),
];
/// What a key does to the selected server.
const OBJECT_KEYS: [(&str, &str); 4] = [("c", "toggle"), ("w", "write"), ("t", "hurry"), ("i", "isolate")];

impl Shell {
    /// Carries out a command. Unknown ones do nothing: they can only come from a page that is older than the bundle.
    pub fn handle(&mut self, command: &str, value: &str) -> PageRequest {
        let (deeds, runs) = (self.run.deeds().len(), self.left.len());
        let errand = self.carry_out(command, value);
        if self.run.deeds().len() > deeds && self.left.len() == runs {
            self.marks.push(deeds);
            self.start_clock_after(command);
        }
        self.keep_up();
        errand
    }

    fn carry_out(&mut self, command: &str, value: &str) -> PageRequest {
        let mut words = command.split(':');
        let verb = words.next().unwrap_or_default();
        let first = words.next().unwrap_or_default();
        let second = words.next().unwrap_or_default();
        let third = words.next().unwrap_or_default();
        // Whoever only opens something may go on reading.
        if !["lab", "more", "tab", "help", "legend"].contains(&verb) {
            self.notice.clear();
        }
        let box_of = if verb == "type" { node(first) } else { None };
        let is_typing = std::mem::replace(&mut self.typist, box_of) == box_of;
        match verb {
            "play" | "continue" => {
                self.playing = !self.playing && self.run.next_at().is_some();
                self.until_quiet = false;
                // A message tool stays selected, so that playback stops at the next message.
                self.tool = self.tool.filter(|tool| tool.targets_messages());
                if self.phase() == Phase::Asking {
                    self.selection = Selection::None;
                }
            }
            "choose" => self.choose(first.parse().ok().map(Choice::Answer)),
            "mark" => self
                .choose(value.parse().ok().and_then(|mark: usize| mark.checked_sub(1)).map(Choice::Answer)),
            "back" => self.back(),
            "mission" => {
                self.begin_anew("mission", first, "");
                return PageRequest::Look;
            }
            "show" => {
                self.show_solution();
                return PageRequest::Look;
            }
            "tool" => self.take_up(first, second),
            "request" => self.request(node(first), second),
            "pass" => self.pass(),
            "step" => self.step_in_mission(),
            "legend" => self.legend = !self.legend,
            "more" => self.more = !self.more,
            "lab" => self.lab = !self.lab,
            "undo" if first.is_empty() => self.take_back(),
            "wait" => self.playing = false,
            "type" => {
                let is_new = !is_typing;
                let caret = second.parse().unwrap_or(usize::MAX);
                self.type_in(first, Typing::Value { value, caret, is_new });
            }
            "undo" => self.type_in(first, Typing::Undo),
            "redo" => self.type_in(first, Typing::Redo),
            "rejoin" => self.rejoin(first),
            "message" if !value.is_empty() => self.drop_card(first, value),
            "select" | "link" | "message" | "deselect" | "event" => self.pick_out(verb, first, second),
            "reset" | "again" | "new-seed" | "seed" | "scenario" | "option" => {
                self.begin_anew(verb, first, value)
            }
            "help" => self.help = !self.help,
            "share" if self.state().is_none() => self.say(share::TOO_LARGE),
            "share" => return PageRequest::CopyLink,
            "challenge" => return PageRequest::CopyChallenge,
            "download" => return PageRequest::Download,
            "import" => self.import(value),
            "branch" => self.switch_branch(first),
            "return" => self.go_back(first),
            "beside" => return self.choose_beside(first, value),
            "find" => {
                self.find_without(first);
                return PageRequest::Look;
            }
            "stop" => self.stop_search(),
            "group" => self.assign(first, value),
            "split" => self.split(first),
            "slash" => self.slash(value),
            "rate" => self.do_deed(verb, first, value),
            "trouble" => self.do_deed(verb, first, &format!("{second}-{third}")),
            _ if self.travel(verb, first, value) => {}
            _ => self.fault(verb, first, second),
        }
        PageRequest::None
    }

    /// Goes through the run, or changes how fast it is played. False for a command that does neither.
    fn travel(&mut self, verb: &str, first: &str, value: &str) -> bool {
        let here = self.run.position();
        match verb {
            "next" => self.step(),
            "previous" => self.seek(here.saturating_sub(1)),
            "start" => self.seek(0),
            "end" => self.seek(self.run.records().len()),
            "seek" => self.seek(value.parse().unwrap_or(here)),
            "goto" => self.seek(first.parse().unwrap_or(here)),
            "speed" => self.speed = value.parse().unwrap_or(NORMAL_SPEED).min(SPEEDS.len() - 1),
            "faster" => self.speed = (self.speed + 1).min(SPEEDS.len() - 1),
            "slower" => self.speed = self.speed.saturating_sub(1),
            _ => return false,
        }
        true
    }

    /// Selects something in the picture, or an event; once more, and it is let go.
    fn pick_out(&mut self, verb: &str, first: &str, second: &str) {
        match verb {
            "select" => self.tap(node(first)),
            "link" => {
                if let (Some(a), Some(b)) = (node(first), node(second)) {
                    self.select(Selection::Link(a, b));
                }
            }
            "message" => {
                self.playing = false;
                match first.parse() {
                    Ok(id) => self.pick_message(MessageId(id)),
                    Err(_) => self.selection = Selection::None,
                }
            }
            "event" => {
                let chosen = first.parse().ok();
                self.event = if self.event == chosen { None } else { chosen };
            }
            _ => self.selection = Selection::None,
        }
    }

    /// What a key does while the demo has the focus. `None`: nothing, and the page may have it.
    pub fn key(&mut self, key: &str) -> Option<PageRequest> {
        let selected = self.selected_node().map(NodeId::code);
        let lower = key.to_ascii_lowercase();
        let command = match KEYS.iter().find(|(known, _)| *known == lower) {
            Some((_, verb)) => (*verb).to_owned(),
            None => match OBJECT_KEYS.iter().find(|(known, _)| *known == lower) {
                Some((_, verb)) => format!("{verb}:{}", selected?),
                None => format!("select:{}", node(key).filter(|id| id.index() < self.run.nodes())?.code()),
            },
        };
        Some(self.handle(&command, ""))
    }
}
