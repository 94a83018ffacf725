//! Executes commands, and maps keys to them.

use super::command::{Action, Command, Open, Panel, Transport, node};
use super::{PageRequest, Player, Selection, share};
use crate::lesson::Choice;
use crate::sim::{CommandId, Intervention};

impl Player {
    /// Executes a command. `value` is the value of the form field that sent it, if any. An invalid command only shows a
    /// notice.
    pub fn handle(&mut self, command: &str, value: &str) -> PageRequest {
        match Command::parse(command, value) {
            Some(command) => return self.execute(command),
            None if command.is_empty() => {}
            None => self.say(&format!("The player doesn’t understand the command “{command}”.")),
        }
        PageRequest::None
    }

    /// Handles a key press while the demo has the focus. Returns `None` if the page should handle the key instead.
    pub fn key(&mut self, key: &str) -> Option<PageRequest> {
        let selected = self.selected_node();
        let intervene = |what| Command::Act(Action::Intervene(what));
        let command = match &*key.to_ascii_lowercase() {
            " " => Command::Transport(Transport::PlayOrPause),
            "arrowright" => Command::Transport(Transport::Next),
            "arrowleft" => Command::Transport(Transport::Previous),
            "home" => Command::Transport(Transport::Seek(0)),
            "end" => Command::Transport(Transport::End),
            "+" => Command::Transport(Transport::Faster),
            "-" => Command::Transport(Transport::Slower),
            "r" => Command::Open(Open::Reset),
            "n" => Command::Open(Open::NewSeed),
            "?" => Command::Toggle(Panel::Help),
            "escape" => Command::Deselect,
            "h" => intervene(Intervention::Heal),
            "w" => intervene(Intervention::Request(selected?, CommandId::USUAL)),
            "t" => intervene(Intervention::fire_timer(selected?, None)),
            "c" => Command::Act(Action::CrashOrRestart(selected?)),
            "i" => Command::Act(Action::Isolate(selected?)),
            _ => Command::Act(Action::PickNode(node(key).filter(|id| id.index() < self.run.nodes())?)),
        };
        Some(self.execute(command))
    }

    fn execute(&mut self, command: Command<'_>) -> PageRequest {
        // Toggling a panel keeps the notice, which the reader may still be reading.
        if !matches!(command, Command::Toggle(_)) {
            self.notice.clear();
        }
        let (actions, runs) = (self.run.interventions().len(), self.earlier_runs.len());
        let request = self.dispatch(command);
        if self.run.interventions().len() > actions && self.earlier_runs.len() == runs {
            self.input.undo_points.push(actions);
            if let Command::Act(_) = command {
                self.resume();
            }
        }
        self.synchronize();
        request
    }

    fn dispatch(&mut self, command: Command<'_>) -> PageRequest {
        let typist = self.input.typist.take();
        match command {
            Command::Transport(transport) => self.transport(transport),
            Command::Act(action) => self.act(action),
            Command::Edit(id, edit) => self.edit(id, edit, typist != Some(id)),
            Command::Open(open) => return self.open(open),
            Command::Compare(compare) => return self.compare(compare),
            Command::Toggle(Panel::More) => self.panels.more ^= true,
            Command::Toggle(Panel::Lab) => self.panels.lab ^= true,
            Command::Toggle(Panel::Help) => self.panels.help ^= true,
            Command::Toggle(Panel::Legend) => self.panels.legend ^= true,
            Command::Toggle(Panel::Routine) => self.timeline.shows_routine ^= true,
            Command::Choose(answer) => self.choose(answer.map(Choice::Answer)),
            Command::SelectLink(a, b) => self.pick_link(a, b),
            Command::SelectEvent(step) => {
                self.input.event = Some(step).filter(|_| self.input.event != Some(step));
                if self.input.event.is_some_and(|step| step < self.run.records().len()) {
                    self.transport(Transport::Seek(step + 1));
                }
            }
            Command::Deselect => (self.input.selection, self.input.tool) = (Selection::None, None),
            Command::Undo => self.undo(),
            Command::Group(position, group) => self.assign_group(position, group),
            Command::Split(preset) => self.apply_preset(preset),
            Command::Find(rule) => {
                self.find_without(rule);
                return PageRequest::Look;
            }
            Command::FindStall => {
                self.find_stall("");
                return PageRequest::Look;
            }
            Command::StopSearch => self.stop_search(),
            Command::Share if self.state().is_none() => self.say(share::TOO_LARGE),
            Command::Share => return PageRequest::CopyLink,
            Command::Challenge => return PageRequest::CopyChallenge,
            Command::Download => return PageRequest::Download,
        }
        PageRequest::None
    }
}
