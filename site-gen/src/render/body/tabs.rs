//! Groups of tabs.

use super::Writer;
use crate::base::web::html::escaped;
use crate::markdown::{Piece, SELECTED_TAB, TAB_LINK};

/// An open group of tabs. Groups and tabs are counted from 1.
pub(super) struct TabGroup {
    number: usize,
    /// The number of tabs in the group so far.
    count: usize,
    selected: usize,
}

impl Writer<'_> {
    /// Starts a group of tabs. `following` starts inside the group.
    pub(super) fn tab_group(&mut self, following: &[Piece]) {
        self.close_task_label();
        self.tabs += 1;
        let selected = selected_tab(following).unwrap_or(1);
        self.open_tabs.push(TabGroup { number: self.tabs, count: 0, selected });
        let key = tab_link(following).or(self.sheet.code.linked_tabs.then_some(""));
        let link = key.map_or(String::new(), |key| format!(" data-link=\"{}\"", escaped(key)));
        let script = key.and_then(|_| self.first_use("tabs.js"));
        let script = script.map_or(String::new(), |url| format!("<script src=\"{url}\" defer></script>"));
        self.block(format!("<div class=\"tabs\"{link}>{script}\n"));
    }

    /// Starts a tab. Tabs use radio buttons, so they work without JavaScript.
    pub(super) fn tab(&mut self) {
        let Some(open) = self.open_tabs.last_mut() else { return };
        open.count += 1;
        let (group, tab) = (open.number, open.count);
        let checked = if tab == open.selected { " checked" } else { "" };
        self.inline(format!(
            "<input type=\"radio\" name=\"_tabs-{group}\" id=\"_tab-{group}-{tab}\"{checked}><label for=\"_tab-{group}-{tab}\">"
        ));
    }
}

/// The number of the tab that the author selected. `pieces` starts inside the tab group.
fn selected_tab(pieces: &[Piece]) -> Option<usize> {
    let (mut depth, mut count) = (0usize, 0);
    for piece in pieces {
        match piece {
            Piece::TabsStart => depth += 1,
            Piece::TabsEnd => depth = depth.checked_sub(1)?,
            Piece::TabStart if depth == 0 => count += 1,
            Piece::Html(html) if depth == 0 && html == SELECTED_TAB => return Some(count),
            _ => {}
        }
    }
    None
}

/// The key that links a tab group to others. `pieces` starts inside the tab group.
fn tab_link(pieces: &[Piece]) -> Option<&str> {
    let mut depth = 0usize;
    for piece in pieces {
        match piece {
            Piece::TabsStart => depth += 1,
            Piece::TabsEnd => depth = depth.checked_sub(1)?,
            Piece::Html(html)
                if depth == 0
                    && let Some(key) = html.strip_prefix(TAB_LINK) =>
            {
                return key.strip_suffix("-->");
            }
            _ => {}
        }
    }
    None
}
