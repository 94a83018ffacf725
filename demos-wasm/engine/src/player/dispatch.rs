//! Executes commands, and maps keys to them.

use super::command::{Action, Command, General, Open, Select, Toggle, Transport, Word};
use super::mode::FreePlay;
use super::{Menu, PageRequest, Player, Selection};
use crate::lesson::Choice;
use crate::sim::{CommandId, Intervention, NodeId};

impl Player {
    /// Executes a command. `value` is the value of the form field that sent it, if any. An invalid command only shows a
    /// notice.
    pub fn handle(&mut self, command: &str, value: &str) -> PageRequest {
        let request = Command::parse(command).and_then(|command| match self.mode.translate(command) {
            Some(command) => self.execute(command, value),
            None => Some(PageRequest::None),
        });
        if request.is_none() && !command.is_empty() {
            self.say(&format!("The player doesn’t understand the command “{command}”."));
        }
        request.unwrap_or(PageRequest::None)
    }

    /// Handles a key press while the demo has the focus. Returns `None` if the page should handle the key instead.
    pub fn key(&mut self, key: &str) -> Option<PageRequest> {
        let selected = self.selected_node();
        let command = match &*key.to_ascii_lowercase() {
            " " => Transport::PlayOrPause.into(),
            "arrowright" => Transport::Next.into(),
            "arrowleft" => Transport::Previous.into(),
            "home" => Transport::Start.into(),
            "end" => Transport::End.into(),
            "+" => Transport::Faster.into(),
            "-" => Transport::Slower.into(),
            "r" => Open::Reset.into(),
            "n" => Open::NewSeed.into(),
            "?" => Toggle::Shortcuts.into(),
            "escape" => Select::Nothing.into(),
            "h" => Intervention::Heal.into(),
            "w" => Action::Request(selected?, CommandId::USUAL).into(),
            "t" => Intervention::fire_timer(selected?, None).into(),
            "c" => Action::CrashOrRestart(selected?).into(),
            "i" => Action::Isolate(selected?).into(),
            "m" => Action::SwitchSides(selected?).into(),
            _ => Action::PickNode(NodeId::parse_word(key).filter(|id| id.index() < self.run.nodes())?).into(),
        };

        let request = self.execute(self.mode.translate(command)?, "");

        // The node stays selected, so that a second key can follow the first.
        let keeps_selection = matches!(
            command,
            Command::Intervene(_)
                | Command::Action(
                    Action::CrashOrRestart(_)
                        | Action::Isolate(_)
                        | Action::SwitchSides(_)
                        | Action::Request(..)
                )
        );
        if keeps_selection && let Some(id) = selected {
            self.input.selection = Selection::Node(id);
        }
        request
    }

    /// Returns `None` if the value is invalid.
    pub(super) fn execute(&mut self, command: Command<'_>, value: &str) -> Option<PageRequest> {
        if command == Transport::Aim.into() {
            self.transport(Transport::Aim, value)?;
            return Some(PageRequest::None);
        }

        // Toggling a panel keeps the notice, which the reader may still be reading.
        if !matches!(command, Command::Toggle(_)) {
            self.page.notice.clear();
            self.input.refusal_left = 0;
        }

        // Every command closes the menu, unless it opens one.
        let menu = self.input.menu.take();
        let selection = self.input.selection;
        self.playback.is_aiming = false;

        let actions_before = self.action_count();
        let runs_before = self.earlier_runs.len();
        let request = self.dispatch(command, value)?;

        let is_repeated = menu.is_some() && menu == self.input.menu && selection == self.input.selection;
        let has_acted = self.mode.example().is_none() && self.action_count() > actions_before;
        let is_node_or_link = matches!(selection, Selection::Node(_) | Selection::Link(..));
        if command == Transport::Speed.into() {
            // The arrow keys change the speed one value at a time.
            self.input.menu = menu;
        } else if self.panels.lab && has_acted && is_node_or_link {
            // In the Lab, readers combine several faults on one node or link.
            (self.input.menu, self.input.selection) = (menu, selection);
        } else if is_repeated || menu.is_some() && self.input.menu.is_none() {
            (self.input.menu, self.input.selection) = (None, Selection::None);
        }

        let is_same_run = self.earlier_runs.len() == runs_before && command != General::Undo.into();
        if is_same_run && has_acted {
            self.input.undo_points.push(actions_before);
            self.run.view.selected_token = None;
            if let Command::Action(_) | Command::Intervene(_) | Command::Edit(_) = command {
                self.resume();
            }
            if self.run.is_showcase {
                self.plan_rush();
            }
        }

        self.synchronize();
        Some(request)
    }

    /// The number of interventions, without those that an example has yet to play.
    fn action_count(&self) -> usize {
        let end = if self.mode.example().is_some() { self.run.position() } else { usize::MAX };
        self.run.interventions().partition_point(|action| action.step < end)
    }

    fn dispatch(&mut self, command: Command<'_>, value: &str) -> Option<PageRequest> {
        let typist = self.input.typist.take();
        match command {
            Command::Transport(transport) if self.step_in_ending(transport) => {}
            Command::Transport(transport) => self.transport(transport, value)?,
            Command::Intervene(what) => self.intervene(what),
            Command::Action(action) => self.act(action, value)?,
            Command::Select(select) => self.select(select, value),
            Command::Edit(edit) => self.edit(edit, value, typist),
            Command::Open(open) => return Some(self.open(open, value)),
            Command::Compare(compare) => return Some(self.compare(compare, value)),
            Command::Toggle(Toggle::More) => {
                (self.input.menu, self.input.selection) = (Some(Menu::More), Selection::None)
            }
            Command::Toggle(Toggle::Shortcuts) => self.input.menu = Some(Menu::Shortcuts),
            Command::Toggle(Toggle::Lab) => self.panels.lab ^= true,
            Command::Toggle(Toggle::Help) => self.panels.help ^= true,
            Command::Toggle(Toggle::Legend) => {}
            Command::Toggle(Toggle::Routine) => self.timeline.shows_routine ^= true,
            Command::General(General::Undo) => self.undo(),
            Command::General(General::Find(rule)) => {
                if rule.is_empty() {
                    self.find_stall("")
                } else {
                    self.find_without(rule)
                }
                return Some(PageRequest::Look);
            }
            Command::General(General::AllControls) if self.run.is_showcase => {
                self.mode = Box::new(FreePlay { guided: Some(self.settings.clone()) });
                self.set_showcase(false);
                return Some(PageRequest::Look);
            }
            Command::General(General::StopSearch) => self.stop_search(),
            Command::General(General::Share) => return Some(self.page.share(self.state().is_some())),
            Command::General(General::Challenge) => return Some(PageRequest::CopyChallenge),
            Command::General(General::Download) => return Some(PageRequest::Download),
            Command::General(General::Redo | General::AllControls) => return None,
        }
        Some(PageRequest::None)
    }

    fn select(&mut self, select: Select, value: &str) {
        match select {
            Select::Answer(index) => self.mode.choose(&self.run, index.map(Choice::Answer)),
            Select::Mark => {
                let index = usize::parse_word(value).and_then(|number| number.checked_sub(1));
                self.select(Select::Answer(index), "")
            }
            Select::Link(a, b) => self.pick_link(a, b),
            Select::Event(step) => {
                self.input.event = Some(step).filter(|_| self.input.event != Some(step));
                if self.input.event.is_some_and(|step| step < self.run.records().len()) {
                    self.transport(Transport::GoTo(step + 1), "");
                }
            }
            Select::Stack(from, to) => {
                (self.input.menu, self.input.selection) = (Some(Menu::Stack(from, to)), Selection::None)
            }
            Select::AllActions if self.input.selection == Selection::None => {}
            Select::AllActions => self.input.menu = Some(Menu::AllActions),
            Select::Token(key) => {
                self.input.has_selected_token = true;
                self.run.view.selected_token = Some(key).filter(|_| self.run.view.selected_token != Some(key))
            }
            Select::Nothing => {
                (self.input.selection, self.run.view.selected_token) = (Selection::None, None);
                // A tool for messages may have stopped the clock.
                if self.input.tool.take().is_some() && self.is_free() {
                    self.resume();
                }
            }
            Select::Group(position) => self.assign_group(position, value.parse().ok()),
            Select::Preset(index) => self.apply_preset(index),
        }
    }
}
