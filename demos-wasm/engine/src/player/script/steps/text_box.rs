//! Edits a node's text box, as the page does for a reader.

use super::syntax::Insertion;
use super::{Mistake, unescape};
use crate::player::Player;
use crate::player::input::command::Edit;
use crate::scene::Arrangement;
use crate::sim::NodeId;
use crate::view::Html;

/// The characters that [`Html`] escapes.
const ENTITIES: [(&str, &str); 4] = [("&", "&amp;"), ("<", "&lt;"), (">", "&gt;"), ("\"", "&quot;")];

impl Player {
    /// The content of a node's text box, if it has one. By the contract of [`Demo::on_text_input`](crate::figure::Demo::on_text_input),
    /// the box is any `textarea` with the node's command, which a demo writes as its own HTML.
    pub(crate) fn text_in_box(&self, id: NodeId) -> Option<String> {
        let mut html = Html::new();
        self.picture().live().draw(Arrangement::Wide, &mut html);
        self.picture().live().write_panel(&mut html);

        let (_, element) = html.as_str().split_once(&*format!("data-do=\"type:{}\"", id.code()))?;
        let (content, _) = element.split_once('>')?.1.split_once('<')?;
        // Like a browser, ignore a newline directly after the tag.
        Some(unescape(content.trim_prefix('\n'), &ENTITIES))
    }

    /// Inserts text into a box whose content is `current`: after the first occurrence of `insertion.after`, or at the
    /// end if that is `None`. Fails if the box doesn't contain `insertion.after`.
    pub(super) fn insert(&mut self, id: NodeId, current: &str, insertion: &Insertion) -> Result<(), Mistake> {
        let after = insertion.after.as_deref().unwrap_or(current);
        self.replace_text(id, current, after, &[after, &insertion.text].concat())
    }

    /// Replaces the first occurrence of `old` in a box whose content is `current`. Fails if there is none.
    pub(super) fn replace_text(
        &mut self,
        id: NodeId,
        current: &str,
        old: &str,
        new: &str,
    ) -> Result<(), Mistake> {
        let Some((before, rest)) = current.split_once(old) else {
            let hint = format!("the text is now \"{current}\"");
            return Err(Mistake { message: format!("the text doesn't contain \"{old}\""), hint });
        };

        let typed = [before, new].concat();
        let caret = typed.chars().count();
        self.edit(Edit::Type(id, Some(caret), None), &(typed + rest), None);
        // The player reports a refused edit with a notice.
        let verb = if new.is_empty() { "delete" } else { "type" };
        if self.page.notice().is_empty() { Ok(()) } else { Err(self.refused(id, verb)) }
    }
}
