//! Tables.

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::markdown::metadata::Located;

/// A table’s accessible name: the text of its header cells.
pub(super) fn table_label(inside: &[Located]) -> String {
    let head = inside.iter().take_while(|(event, _)| !matches!(event, Event::End(TagEnd::TableHead)));
    let mut cells: Vec<String> = Vec::new();
    for (event, _) in head {
        match event {
            Event::Start(Tag::TableCell) => cells.push(String::new()),
            Event::Text(text) | Event::Code(text) => {
                if let Some(cell) = cells.last_mut() {
                    cell.push_str(text);
                }
            }
            _ => {}
        }
    }
    cells.retain(|cell| !cell.trim().is_empty());
    cells.join(", ")
}
