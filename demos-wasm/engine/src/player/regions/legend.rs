//! The key to the symbols that all scenes share.

use crate::player::Player;
use crate::put;
use crate::view::Html;

/// A sample of a symbol. It uses the classes of a scene, so it always looks like the real symbol.
#[derive(Clone, Copy)]
enum Sample {
    /// A card with a halo, in a group with this class.
    Node(&'static str),
    /// A message label in a group with this class.
    Label(&'static str),
    Dot,
    Loss,
    Wall,
}

const ENTRIES: [(Sample, &str); 11] = [
    (Sample::Node("acted"), "Node that acted last"),
    (Sample::Node("evidence"), "Mission result"),
    (Sample::Node("crashed"), "Crashed node"),
    (Sample::Node("paused"), "Paused node"),
    (Sample::Label("solid info"), "Message in flight"),
    (Sample::Label("info"), "Delivered message"),
    (Sample::Label("good"), "Success response"),
    (Sample::Label("bad"), "Rejection"),
    (Sample::Dot, "Routine message"),
    (Sample::Loss, "Lost message"),
    (Sample::Wall, "Network partition"),
];

impl Sample {
    fn draw(self, html: &mut Html) {
        match self {
            Self::Node(class) => put!(
                html,
                "<g class=\"{}\"><rect class=\"halo\" x=\"2\" y=\"2\" width=\"32\" height=\"20\" rx=\"6\"/>\
                 <rect class=\"card\" x=\"6\" y=\"6\" width=\"24\" height=\"12\" rx=\"3\"/></g>",
                class
            ),
            Self::Label(class) => put!(
                html,
                "<g class=\"{}\"><path class=\"stroke\" d=\"M0 12h30\"/><path class=\"head\" d=\"M36 12l-8 4v-8Z\"/>\
                 <rect class=\"pill\" x=\"4\" y=\"6\" width=\"21\" height=\"12\" rx=\"6\"/></g>",
                class
            ),
            Self::Dot => put!(
                html,
                "<path class=\"wire\" d=\"M0 12h36\"/><circle class=\"dot info\" cx=\"18\" cy=\"12\" r=\"4\"/>"
            ),
            Self::Loss => put!(
                html,
                "<path class=\"stroke dashed bad\" d=\"M0 12h26\"/><path class=\"cross bad\" d=\"M23 7l10 10m0-10l-10 10\"/>"
            ),
            Self::Wall => put!(html, "<path class=\"wall bad\" d=\"M18 1v22\"/>"),
        }
    }
}

pub(super) fn legend(player: &Player, html: &mut Html) {
    if !player.panels.legend {
        return;
    }
    put!(html, "<div class=\"key\"><p class=\"hint\">Symbols shared by all demos:</p>");
    put!(html, "<ul class=\"symbols\" aria-label=\"Key to the symbols\">");
    for (sample, meaning) in ENTRIES {
        put!(html, "<li><svg class=\"demo-scene\" viewBox=\"0 0 36 24\" aria-hidden=\"true\">");
        sample.draw(html);
        put!(html, "</svg>{}</li>", meaning);
    }
    put!(html, "</ul></div>");
}
