//! The demo’s entry in the registry: its title, keys, layout and examples.

use super::{HistoryDocument, MARKED};
use crate::consistency::examples::{EXAMPLES, Example, Task};
use demos_engine::editor::{self, Editor, Key, Layout, Opening};
use demos_engine::figure::{Info, OptionSpec, ScenarioInfo, Values};
use demos_engine::lesson::{Choices, MissionInfo, QuestionInfo};

/// The `consistency` demo.
#[derive(Debug)]
pub(crate) struct Consistency;

const fn key(key: &'static str, command: &'static str, shown: &'static str, meaning: &'static str) -> Key {
    Key { key, command, shown, meaning }
}

const KEYS: &[Key] = &[
    key("arrowleft", "go:left", "← →", "move between operations"),
    key("arrowright", "go:right", "", ""),
    key(" ", "", "Space", "select or deselect the operation"),
    key(",", "earlier", ", .", "move the operation earlier or later"),
    key(".", "later", "", ""),
    key("delete", "delete", "Delete", "delete the operation"),
    key("backspace", "delete", "", ""),
    key("z", "undo", "Z Y", "undo, redo"),
    key("y", "redo", "", ""),
    key("escape", "let-go", "Esc", "clear the selection"),
    key("?", "help", "?", "show or hide this list"),
];

impl Editor for Consistency {
    fn info(&self) -> Info {
        Info {
            id: "consistency",
            title: "Consistency models",
            summary: "Edit a history of reads and writes, and see which consistency models it satisfies.",
            source: "Herlihy and Wing, TOPLAS 12(3), 1990; Lamport, IEEE TC C-28(9), 1979; Ahamad and others, 1995; Lipton and \
                     Sandberg, 1988; Terry and others, PDIS 1994",
        }
    }

    fn options(&self) -> &'static [OptionSpec] {
        &[]
    }

    fn openings(&self) -> Vec<Opening> {
        EXAMPLES.iter().map(opening).collect()
    }

    fn layout(&self) -> Layout {
        Layout {
            layers: &["names", "drawing", "over", "models"],
            front: &["why", "tools", "legend"],
            lab: &["more", "log"],
            keys: KEYS,
        }
    }

    fn open(&self, opening: usize, seed: u64, _: &Values) -> Box<dyn editor::Document> {
        Box::new(HistoryDocument::open(opening, seed))
    }
}

/// Converts an example to an `Opening`, a starting state that the reader can select.
fn opening(example: &Example) -> Opening {
    let Example { id, title, .. } = *example;
    let info = ScenarioInfo { id, title, questions: Vec::new() };
    let opening = Opening { info, about: "", answer: "", now_try: "", options: &[], mission: None };
    match example.task {
        Task::Answer { question, words, lesson, now_try, .. } => {
            let questions = vec![QuestionInfo { id, text: question, choices: Choices::Answers(words) }];
            Opening { info: ScenarioInfo { questions, ..opening.info }, answer: lesson, now_try, ..opening }
        }
        Task::Drag { question, lesson, now_try } => {
            let questions = vec![QuestionInfo { id, text: question, choices: Choices::Marks(&MARKED) }];
            Opening { info: ScenarioInfo { questions, ..opening.info }, answer: lesson, now_try, ..opening }
        }
        Task::Achieve { task, solution, .. } => {
            Opening { mission: Some(MissionInfo { id, title, task, options: &[], solution }), ..opening }
        }
    }
}
