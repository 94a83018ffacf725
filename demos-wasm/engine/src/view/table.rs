//! The state table, with one row per node.

use super::Html;
use crate::put;
use std::fmt::Display;

/// Begins the table with a caption and groups of columns, each given as a heading and the column names. Write each row as a `tr` whose
/// first cell is `<th scope="row">`, then call [`end`].
pub fn begin(html: &mut Html, caption: &str, groups: &[(&str, &[&str])]) {
    put!(
        html,
        "<table class=\"demo-state\"><caption>{}</caption><thead><tr class=\"groups\"><td></td>",
        caption
    );
    for (title, columns) in groups {
        put!(html, "<th colspan=\"{}\" scope=\"colgroup\">{}</th>", columns.len(), title);
    }
    put!(html, "</tr><tr><th scope=\"col\">node</th>");
    for (_, columns) in groups {
        for name in *columns {
            put!(html, "<th scope=\"col\">{}</th>", name);
        }
    }
    put!(html, "</tr></thead><tbody>");
}

/// Ends the table.
pub fn end(html: &mut Html) {
    put!(html, "</tbody></table>");
}

/// Begins a cell for a row of `count` boxes, such as log entries. If `count` is 0, the cell reads “empty”. Write each box with
/// [`boxed`], then close the cell with `</td>`.
pub(crate) fn begin_boxes(html: &mut Html, count: usize) {
    if count == 0 {
        put!(html, "<td class=\"log empty\">empty");
    } else {
        put!(html, "<td class=\"log\">");
    }
}

/// Writes one box, given its CSS class, a short label, and a description.
pub(crate) fn boxed(html: &mut Html, class: &dyn Display, text: &dyn Display, words: &dyn Display) {
    put!(
        html,
        "<span class=\"{}\" title=\"{}\"><span aria-hidden=\"true\">{}</span>\
         <span class=\"visually-hidden\">{}</span></span>",
        class,
        words,
        text,
        words
    );
}
