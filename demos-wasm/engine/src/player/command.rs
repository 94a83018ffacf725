//! The commands that controls send, and their syntax.
//!
//! A command is a verb and its arguments, separated by colons, such as `cut:1:2`. A form field also sends its value.
//! Servers are numbered from 1, and clients from 65.

use super::tools::Tool;
use crate::sim::{CommandId, Intervention, MessageId, NodeId};
use crate::view::geometry::Point;

/// A parsed command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Command<'a> {
    Transport(Transport),
    Act(Action),
    Edit(NodeId, Edit<'a>),
    Open(Open<'a>),
    Compare(Compare<'a>),
    Toggle(Panel),
    /// Selects the answer with this index as the reader's prediction. `None` withdraws the prediction.
    Choose(Option<usize>),
    SelectLink(NodeId, NodeId),
    SelectEvent(usize),
    Deselect,
    /// Reverts the reader's last action.
    Undo,
    /// Moves the node at this position in the roster to the given partition group, or to the next group if `None`.
    Group(usize, Option<u8>),
    /// Assigns the servers to partition groups according to the preset with this index.
    Split(usize),
    /// Searches for a counterexample with this rule disabled.
    Find(&'a str),
    /// Searches for a run that violates the liveness property.
    FindStall,
    StopSearch,
    Share,
    Challenge,
    Download,
}

/// A playback command, which changes the position in the run or the playback speed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Transport {
    PlayOrPause,
    /// Stops the clock while an input method composes a character.
    Suspend,
    /// Returns to the previous note or action.
    Back,
    /// Takes one step, and shows the messages that it sent.
    Step,
    /// Advances by one simulated second.
    Pass,
    Next,
    Previous,
    Seek(usize),
    End,
    Branch(usize),
    Speed(usize),
    Faster,
    Slower,
}

/// A command that can add interventions to the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    Intervene(Intervention),
    CrashOrRestart(NodeId),
    Isolate(NodeId),
    /// Partitions the network into the node groups that the reader assigned in the Lab.
    PartitionGroups,
    CutLink(NodeId, NodeId),
    RestoreLink(NodeId, NodeId),
    /// Cuts the links that a line crosses. The line's endpoints are in picture coordinates.
    Slash([Point; 2]),
    Request(NodeId, CommandId),
    PickTool(Tool),
    PickNode(NodeId),
    PickMessage(MessageId),
}

/// Input from a node's text box.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Edit<'a> {
    Type {
        text: &'a str,
        caret: usize,
    },
    Undo,
    Redo,
    /// Reconnects a node whose text box is offline, and makes the nodes synchronize.
    Rejoin,
}

/// A command that replaces the current run with another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Open<'a> {
    Reset,
    /// Restarts with the next seed, and asks for a new prediction.
    Again,
    NewSeed,
    Seed(&'a str),
    Scenario(&'a str),
    Option {
        name: &'a str,
        value: &'a str,
    },
    Mission(&'a str),
    Solution,
    FreePlay,
    RestartFreePlay,
    /// Restarts free play with another value of an option.
    Vary {
        name: &'a str,
        value: &'a str,
    },
    /// Leaves free play and returns to the guided run.
    GuidedRun,
    Import(&'a str),
    EarlierRun(usize),
}

/// A command that controls the second run of a comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Compare<'a> {
    /// Opens a second run with a different, automatically chosen value of this option.
    Option(&'a str),
    Value {
        name: &'a str,
        value: &'a str,
    },
    /// Chooses which run to show on screens that fit only one.
    Show(Side),
    Close,
}

/// One of the two runs of a comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    First,
    Second,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Panel {
    More,
    Lab,
    Help,
    Legend,
    /// The routine events in the timeline.
    Routine,
}

/// The command verbs that each apply a single intervention, paired with the letter that encodes that intervention in
/// links.
const INTERVENTIONS: [(&str, char); 22] = [
    ("crash", 'c'),
    ("power", 'v'),
    ("wipe", 'y'),
    ("flush", 'f'),
    ("trouble", 'l'),
    ("rate", 'k'),
    ("skew", 'j'),
    ("restart", 'r'),
    ("cut", 'x'),
    ("mend", 'm'),
    ("partition", 'p'),
    ("heal", 'h'),
    ("write", 'w'),
    ("hurry", 't'),
    ("drop", 'd'),
    ("deliver", 'g'),
    ("duplicate", 'u'),
    ("hold", 'b'),
    ("release", 'e'),
    ("swap", 's'),
    ("pause", 'z'),
    ("resume", 'a'),
];

/// The parts of a command's text. Missing parts are empty.
#[derive(Clone, Copy)]
struct Words<'a> {
    verb: &'a str,
    arguments: [&'a str; 3],
    value: &'a str,
}

impl<'a> Command<'a> {
    /// Parses a command. Returns `None` if the verb is unknown or an argument is invalid.
    pub(super) fn parse(command: &'a str, value: &'a str) -> Option<Self> {
        let mut parts = command.split(':');
        let mut next = || parts.next().unwrap_or_default();
        let words = Words { verb: next(), arguments: [next(), next(), next()], value };
        let [first, second, _] = words.arguments;
        Some(match words.verb {
            "more" => Self::Toggle(Panel::More),
            "lab" => Self::Toggle(Panel::Lab),
            "help" => Self::Toggle(Panel::Help),
            "legend" => Self::Toggle(Panel::Legend),
            "routine" => Self::Toggle(Panel::Routine),
            "choose" => Self::Choose(first.parse().ok()),
            "mark" => Self::Choose(value.parse().ok().and_then(|mark: usize| mark.checked_sub(1))),
            "link" => Self::SelectLink(node(first)?, node(second)?),
            "event" => Self::SelectEvent(first.parse().ok()?),
            "deselect" => Self::Deselect,
            "undo" if first.is_empty() => Self::Undo,
            "undo" => Self::Edit(node(first)?, Edit::Undo),
            "redo" => Self::Edit(node(first)?, Edit::Redo),
            "rejoin" => Self::Edit(node(first)?, Edit::Rejoin),
            "type" => {
                let caret = second.parse().unwrap_or(usize::MAX);
                Self::Edit(node(first)?, Edit::Type { text: value, caret })
            }
            "group" => Self::Group(first.parse().ok()?, value.parse().ok()),
            "split" => Self::Split(first.parse().ok()?),
            "find" if first.is_empty() => Self::FindStall,
            "find" => Self::Find(first),
            "stop" => Self::StopSearch,
            "share" => Self::Share,
            "challenge" => Self::Challenge,
            "download" => Self::Download,
            _ => (words.transport().map(Self::Transport))
                .or_else(|| words.open().map(Self::Open))
                .or_else(|| words.compare().map(Self::Compare))
                .or_else(|| words.action().map(Self::Act))?,
        })
    }
}

impl<'a> Words<'a> {
    fn transport(self) -> Option<Transport> {
        let [first, ..] = self.arguments;
        Some(match self.verb {
            "play" | "continue" => Transport::PlayOrPause,
            "wait" => Transport::Suspend,
            "back" => Transport::Back,
            "step" => Transport::Step,
            "pass" => Transport::Pass,
            "next" => Transport::Next,
            "previous" => Transport::Previous,
            "start" => Transport::Seek(0),
            "end" => Transport::End,
            "seek" => Transport::Seek(self.value.parse().ok()?),
            "goto" => Transport::Seek(first.parse().ok()?),
            "branch" => Transport::Branch(first.parse().ok()?),
            "speed" => Transport::Speed(self.value.parse().ok()?),
            "faster" => Transport::Faster,
            "slower" => Transport::Slower,
            _ => return None,
        })
    }

    fn open(self) -> Option<Open<'a>> {
        let Self { verb, arguments: [name, ..], value } = self;
        Some(match verb {
            "reset" => Open::Reset,
            "again" => Open::Again,
            "new-seed" => Open::NewSeed,
            "seed" => Open::Seed(value),
            "scenario" => Open::Scenario(value),
            "option" => Open::Option { name, value },
            "mission" => Open::Mission(name),
            "show" => Open::Solution,
            "free-play" => Open::FreePlay,
            "restart-free-play" => Open::RestartFreePlay,
            "vary" => Open::Vary { name, value },
            "guided-run" => Open::GuidedRun,
            "import" => Open::Import(value),
            "return" => Open::EarlierRun(name.parse().ok()?),
            _ => return None,
        })
    }

    fn compare(self) -> Option<Compare<'a>> {
        Some(match (self.verb, self.arguments[0], self.value) {
            ("beside", "", "") => Compare::Close,
            ("beside", "", name) | ("compare", name, _) => Compare::Option(name),
            ("beside", name, value) => Compare::Value { name, value },
            ("side", "1", _) => Compare::Show(Side::First),
            ("side", "2", _) => Compare::Show(Side::Second),
            _ => return None,
        })
    }

    fn action(self) -> Option<Action> {
        let Self { verb, arguments: [first, second, third], value } = self;
        Some(match verb {
            "toggle" => Action::CrashOrRestart(node(first)?),
            "isolate" => Action::Isolate(node(first)?),
            "partition" if first == "groups" => Action::PartitionGroups,
            "cut-both" => Action::CutLink(node(first)?, node(second)?),
            "mend-both" => Action::RestoreLink(node(first)?, node(second)?),
            "slash" => Action::Slash(line(value)?),
            "request" => Action::Request(node(first)?, CommandId::read(second)?),
            // A menu of requests sends the chosen request as its value.
            "send" => Action::Request(node(first)?, CommandId::read(value)?),
            "tool" => Action::PickTool(Tool::parse(first, second)?),
            "select" => Action::PickNode(node(first)?),
            "message" if value.is_empty() => Action::PickMessage(MessageId(first.parse().ok()?)),
            // A message's card was dragged onto another card, or onto a drop target whose name is a verb.
            "message" if value.parse::<u32>().is_ok() => intervention("swap", &[first, value])?,
            "message" => intervention(value, &[first])?,
            "rate" => intervention(verb, &[first, value])?,
            "trouble" => intervention(verb, &[first, second, third])?,
            _ => intervention(verb, &[first, second])?,
        })
    }
}

fn intervention(verb: &str, arguments: &[&str]) -> Option<Action> {
    let (_, letter) = INTERVENTIONS.iter().find(|(known, _)| *known == verb)?;
    let text = format!("{letter}{}", arguments.join("-"));
    text.strip_suffix('-').unwrap_or(&text).parse().ok().map(Action::Intervene)
}

/// Parses the two endpoints of a line, written as `x y x y`.
fn line(text: &str) -> Option<[Point; 2]> {
    let mut numbers = text.split(' ');
    let mut next = || numbers.next()?.parse::<i64>().ok();
    Some([Point { x: next()?, y: next()? }, Point { x: next()?, y: next()? }])
}

/// Parses a one-based node number into a node ID.
pub(super) fn node(text: &str) -> Option<NodeId> {
    Some(NodeId(u8::try_from(text.parse::<usize>().ok()?.checked_sub(1)?).ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn interventions_are_parsed_with_their_arguments() {
        let (first, second) = (NodeId(0), NodeId(1));
        for (command, value, expected) in [
            ("heal", "", Intervention::Heal),
            ("crash:2", "", Intervention::Crash(second)),
            ("write:1:add-milk", "", Intervention::Request(first, CommandId::new("add-milk"))),
            ("skew:1:-300", "", Intervention::Skew(first, -300)),
            ("rate:2", "50", Intervention::Rate(second, 50)),
            ("message:4", "7", Intervention::Swap(MessageId(4), MessageId(7))),
            ("message:4", "drop", Intervention::Drop(MessageId(4))),
        ] {
            let expected = Command::Act(Action::Intervene(expected));
            assert_eq!(Command::parse(command, value), Some(expected), "{command}");
        }
    }

    #[test]
    fn unknown_verbs_and_invalid_arguments_are_rejected() {
        for command in ["explode", "crash", "crash:0", "cut:1", "goto:end", "tool:hammer", "side:3", "slash"]
        {
            assert_eq!(Command::parse(command, ""), None, "{command}");
        }
    }
}
