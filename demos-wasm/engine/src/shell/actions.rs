//! Applies the reader's faults and requests to the run.

use super::{Shell, node};
use crate::sim::{Groups, Intervention, Tick};

/// What readers do to a run: the verb of the command, and the letter by which [`Intervention`]
/// is written in links.
pub(super) const DEEDS: [(&str, &str); 22] = [
    ("crash", "c"),
    ("power", "v"),
    ("wipe", "y"),
    ("flush", "f"),
    ("trouble", "l"),
    ("rate", "k"),
    ("skew", "j"),
    ("restart", "r"),
    ("cut", "x"),
    ("mend", "m"),
    ("partition", "p"),
    ("heal", "h"),
    ("write", "w"),
    ("hurry", "t"),
    ("drop", "d"),
    ("deliver", "g"),
    ("duplicate", "u"),
    ("hold", "b"),
    ("release", "e"),
    ("swap", "s"),
    ("pause", "z"),
    ("resume", "a"),
];

impl Shell {
    /// Faults and clients' requests: everything that becomes part of the run.
    pub(super) fn fault(&mut self, verb: &str, first: &str, second: &str) {
        match verb {
            "toggle" => {
                if let Some(id) = node(first).filter(|id| id.index() < self.run.nodes()) {
                    self.do_deed(if self.run.is_up(id) { "crash" } else { "restart" }, first, "");
                }
            }
            "isolate" => {
                if let Some(id) = node(first) {
                    let Groups(groups) = Groups::alone(self.run.roster().position(id));
                    self.do_deed("partition", &format!("{groups}"), "");
                    self.warn_of_isolation(id);
                }
            }
            "cut-both" | "mend-both" => {
                let verb = if verb == "cut-both" { "cut" } else { "mend" };
                self.do_deed(verb, first, second);
                self.do_deed(verb, second, first);
            }
            _ => self.do_deed(verb, first, second),
        }
    }

    pub(super) fn do_deed(&mut self, verb: &str, first: &str, second: &str) {
        let Some((_, letter)) = DEEDS.iter().find(|(name, _)| *name == verb) else { return };
        let dash = if second.is_empty() { "" } else { "-" };
        let Ok(what) = format!("{letter}{first}{dash}{second}").parse() else { return };
        if !self.act(what) {
            self.say(&self.refusal(what));
        }
    }

    /// Does something to the run. From then on it is the reader's: a guided run does nothing more by itself.
    pub(super) fn act(&mut self, what: Intervention) -> bool {
        let at = Tick(self.cursor / 1_000);
        let was_guided = self.run.is_guided();
        if was_guided && !self.run.can(at, what) {
            return false;
        }
        if was_guided {
            self.run.intervene(at, Intervention::TakeOver);
        }
        let is_done = self.run.intervene(at, what);
        if is_done {
            self.cursor = self.cursor.max(self.run.now().0 * 1_000);
            self.event = None;
        }
        is_done
    }
}
