//! The legend of the symbols that all scenes share.

use crate::player::Player;
use crate::put;
use crate::view::Html;

/// The legend's entries. Each symbol is a list of SVG paths, given as a CSS class and path data.
const ENTRIES: [(&[(&str, &str)], &str); 8] = [
    (
        &[
            ("trail c-blue", "M0 12h12"),
            ("solid c-blue", "M10 6h16v12H10z"),
            ("line c-blue", "M30 8l4 4-4 4"),
        ],
        "Message in flight",
    ),
    (
        &[("line past c-blue", "M0 12h35l-5-4m0 8l5-4"), ("solid c-blue", "M9 6h16v12H9z")],
        "Delivered message",
    ),
    (&[("wire c-gray", "M0 12h36"), ("solid c-blue", "M18 8a4 4 0 1 0 .01 0z")], "Routine message"),
    (&[("trail dashed c-blue", "M0 12h18"), ("solid c-red", DISC), ("on-line c-red", CROSS)], "Lost message"),
    (
        &[("hollow c-ink", "M14 1h8v22h-8z"), ("line c-ink", "M14 8l8-5M14 14l8-5M14 20l8-5")],
        "Network partition",
    ),
    (
        &[("hollow dashed c-gray", "M3 6h22v16H3z"), ("solid c-ink", DISC), ("on-line c-ink", CROSS)],
        "Crashed node",
    ),
    (
        &[
            ("group c-green", "M12 2h12a10 10 0 0 1 0 20H12a10 10 0 0 1 0-20z"),
            ("solid c-gray", "M12 8a4 4 0 1 0 .01 0zM24 8a4 4 0 1 0 .01 0z"),
        ],
        "Quorum",
    ),
    (&[("hollow dashed c-blue", "M6 5h24v14H6z")], "Tentative or absent"),
];
const DISC: &str = "M26 4a8 8 0 1 0 .01 0z";
const CROSS: &str = "M23 9l6 6m0-6l-6 6";

pub(super) fn legend(player: &Player, html: &mut Html) {
    if !player.panels.legend {
        return;
    }
    put!(html, "<div class=\"key\"><p class=\"hint\">Common symbols:</p>");
    put!(html, "<ul class=\"symbols\" aria-label=\"Key to the symbols\">");
    for (paths, meaning) in ENTRIES {
        put!(html, "<li><svg class=\"demo-drawing\" viewBox=\"0 0 36 24\" aria-hidden=\"true\"><g>");
        paths.iter().for_each(|(class, data)| put!(html, "<path class=\"{}\" d=\"{}\"/>", class, data));
        put!(html, "</g></svg>{}</li>", meaning);
    }
    put!(html, "</ul></div>");
}
