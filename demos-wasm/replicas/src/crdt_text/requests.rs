//! Converts changes in a text box to keystrokes, and encodes keystrokes as numbers.
//!
//! The page knows only the box's current text and caret position. Typing, pasting, cutting, undoing and composing are
//! all inferred by comparing the text with its previous value, and are expressed as a sequence of keystrokes. Typing over a
//! selection arrives as two changes, a deletion and an insertion.

use super::node::{Key, LETTERS_MAX, Replica, Stroke};
use demos_engine::sim::CommandId;

/// The number of bits in a request that encode the key. The remaining bits encode the position.
const KEY_BITS: u32 = 21;
/// The ASCII code that encodes Backspace. The constants below encode Delete, redo (Ctrl-Y) and undo (Ctrl-Z).
const BACKSPACE: u32 = 8;
const DELETE: u32 = 127;
const REDO: u32 = 25;
const UNDO: u32 = 26;

/// Encodes a keystroke. The low bits hold the key's code, and the high bits hold the position plus one, or 0 if the
/// caret isn't moved. Consecutive keystrokes are therefore small numbers, which keeps links short.
pub(crate) fn ask(stroke: Stroke) -> CommandId {
    let key = match stroke.key {
        Key::Backspace => BACKSPACE,
        Key::Delete => DELETE,
        Key::Undo => UNDO,
        Key::Redo => REDO,
        Key::Letter(letter) => u32::from(letter),
    };

    let position = stroke.at.and_then(|at| u32::try_from(at + 1).ok()).unwrap_or(0);
    CommandId::new(&((position << KEY_BITS) | key).to_string())
}

/// Decodes a keystroke, or returns `None` if the number isn't a key. The default request types the `number`-th letter
/// of the alphabet.
pub(crate) fn stroke(request: CommandId, number: u32) -> Option<Stroke> {
    let bits = if request == CommandId::USUAL { 0 } else { request.as_str().parse::<u32>().ok()? };
    let at = (bits >> KEY_BITS).checked_sub(1).and_then(|at| usize::try_from(at).ok());

    let key = match bits & ((1 << KEY_BITS) - 1) {
        0 => Key::Letter(char::from(b'a' + u8::try_from(number.wrapping_sub(1) % 26).unwrap_or(0))),
        BACKSPACE => Key::Backspace,
        DELETE => Key::Delete,
        UNDO => Key::Undo,
        REDO => Key::Redo,
        code => Key::Letter(char::from_u32(code).filter(|&letter| letter >= ' ' || letter == '\n')?),
    };
    Some(Stroke { at, key })
}

/// Returns the keystrokes that change a replica's text to `value` and leave the caret after `caret` characters, and
/// whether the document has room for the whole change.
///
/// A paste, or an edit with `is_new` set, starts a new gesture (a unit of undo), so its first keystroke has a position
/// even if the caret is already there. Text that is pasted in place of deleted text continues the deletion's gesture.
/// In an empty text, the first keystroke never has a position.
pub(crate) fn typed(replica: &Replica, value: &str, caret: usize, is_new: bool) -> (Vec<CommandId>, bool) {
    let old: Vec<char> = replica.text().chars().collect();
    let new: Vec<char> = value.chars().collect();
    let (prefix, suffix) = unchanged_ends(&old, &new, caret);
    let deleted = old.len() - suffix - prefix;
    let inserted = new.len() - suffix - prefix;

    // If the caret is at the end of the range, delete backward as a held Backspace would. Otherwise, delete forward.
    let deletes_backward = deleted > 0 && replica.caret() == prefix + deleted;
    let delete_key = if deletes_backward { Key::Backspace } else { Key::Delete };
    let start = if deletes_backward { prefix + deleted } else { prefix };

    // Only the first keystroke can have a position.
    let is_replacement = deleted == 0 && replica.has_just_deleted();
    let starts_gesture = !old.is_empty() && (is_new || (inserted > 1 && !is_replacement));
    let mut at = if starts_gesture || start != replica.caret() { Some(start) } else { None };

    // A deletion frees no room, so an edit must not remove text whose replacement doesn't fit.
    let room = LETTERS_MAX.saturating_sub(replica.document().elements(replica.config().algorithm).len());
    if deleted > 0 && inserted > room {
        return (Vec::new(), false);
    }

    let mut requests = Vec::new();
    for _ in 0..deleted {
        requests.push(ask(Stroke { at: at.take(), key: delete_key }));
    }

    for &letter in &new[prefix..prefix + inserted.min(room)] {
        // Replace tabs and other control characters, which browsers render inconsistently.
        let letter = if letter >= ' ' || letter == '\n' { letter } else { ' ' };
        requests.push(ask(Stroke { at: at.take(), key: Key::Letter(letter) }));
    }
    (requests, inserted <= room)
}

/// The lengths of the prefix and the suffix that an edit left unchanged. `caret` is a position in `new`.
fn unchanged_ends(old: &[char], new: &[char], caret: usize) -> (usize, usize) {
    let shorter = old.len().min(new.len());
    let common_suffix = |length_max: usize| {
        let is_same = |back: &usize| old[old.len() - 1 - back] == new[new.len() - 1 - back];
        (0..length_max.min(shorter)).take_while(is_same).count()
    };

    // The text after the caret is unchanged, which determines which of several identical characters was typed or
    // deleted.
    let prefix_max = shorter - common_suffix(new.len().saturating_sub(caret));
    let prefix = (0..prefix_max).take_while(|index| old[*index] == new[*index]).count();
    (prefix, common_suffix(shorter - prefix))
}
