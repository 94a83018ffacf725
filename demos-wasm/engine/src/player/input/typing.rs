//! Converts the reader's input in a node's text box to requests.

use super::command::Edit;
use super::connectivity::Wake;
use super::refusals::refusal;
use crate::figure::Typing;
use crate::player::Player;
use crate::sim::{Intervention, NodeId};

/// The content of a text box after an edit. Offsets are in characters.
struct TypedText<'a> {
    value: &'a str,
    /// The end of the inserted text.
    caret: usize,
    /// The start of the inserted text, if it has replaced a selection.
    selection_start: Option<usize>,
}

impl Player {
    /// Handles input from a text box. `last_edited_node` is the node whose box received the previous command, if that was typing.
    pub(crate) fn edit(&mut self, edit: Edit, value: &str, last_edited_node: Option<NodeId>) {
        let (Edit::Type(id, ..) | Edit::Undo(id) | Edit::Redo(id) | Edit::Rejoin(id)) = edit;
        if !self.run().roster().has(id) {
            return;
        }

        match edit {
            Edit::Type(_, caret, selection_start) => {
                // Without a caret, the edit is at the end of the text.
                let text = TypedText { value, caret: caret.unwrap_or(usize::MAX), selection_start };
                self.type_text(id, &text, last_edited_node == Some(id));
            }
            Edit::Undo(_) => self.send_typing(id, Typing::Undo),
            Edit::Redo(_) => self.send_typing(id, Typing::Redo),
            Edit::Rejoin(_) => self.rejoin(id, Wake::OnlineNodes),
        }
    }

    fn type_text(&mut self, id: NodeId, text: &TypedText<'_>, continues_typing: bool) {
        let TypedText { value, caret, selection_start } = *text;
        let typing = |starts_undo_step| Typing::Value { value, caret, is_new: starts_undo_step };

        if let Some(start) = selection_start {
            let inserted = String::from_iter(value.chars().take(caret).skip(start));
            if let Some(reason) = self.refusal_to_append(id, &inserted) {
                return self.page.explain_refusal(reason);
            }

            // Delete the selection first, so that the inserted text reuses none of its characters. Both are one undo step.
            let (before, after) = (value.chars().take(start.min(caret)), value.chars().skip(caret));
            let without_selection: String = before.chain(after).collect();
            self.send_typing(id, Typing::Value { value: &without_selection, caret: start, is_new: true });
            self.send_typing(id, typing(false));
        } else {
            // A change of several characters, such as a paste, is undone separately from earlier typing. These
            // requests are only counted, not sent.
            let (requests, _) = self.run().on_text_input(id, typing(false));
            let starts_undo_step = requests.len() > 1 || !continues_typing;
            self.send_typing(id, typing(starts_undo_step));
        }

        self.input.last_edited_node = Some(id);
        // An input method has finished composing, even if it changed nothing.
        self.clock.end_suspension();
    }

    /// The demo's reason that a box can't take this much more text. A selection must not be deleted for a replacement that
    /// is then refused.
    fn refusal_to_append(&self, id: NodeId, text: &str) -> Option<&'static str> {
        let value = self.text_in_box(id)? + text;
        let (_, notice) =
            self.run().on_text_input(id, Typing::Value { value: &value, caret: usize::MAX, is_new: true });
        if notice.is_empty() { None } else { Some(notice) }
    }

    /// Sends a node the requests that its demo derives from an edit.
    fn send_typing(&mut self, id: NodeId, typing: Typing<'_>) {
        let (requests, notice) = self.run().on_text_input(id, typing);
        for request in requests {
            if !self.try_intervene(Intervention::Request(id, request)) {
                return self.page.explain_refusal(&refusal(self.run(), Intervention::Request(id, request)));
            }
        }
        self.say(notice);
    }
}
