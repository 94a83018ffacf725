//! The default scene, for a demo that doesn't define its own.

mod cards;
mod causes;
mod topology;

pub(super) use causes::facts;

use super::{Demo, Moment};
use crate::scene::Scene;
use crate::scene::drawing::{Actor, Color, Style, Token};
use crate::sim::NodeId;
use crate::view::node_view::{Block, BlockState, NodeView};

/// The maximum length of a caption, in characters. A longer caption is used only if the node has no shorter
/// alternative.
const CAPTION_MAX: i64 = 18;
/// The maximum number of recent log entries that a peer shows.
const ENTRIES_MAX: usize = 6;

/// Draws the nodes as rows of cards or, if there are too many, as peers.
pub(super) fn scene<D: Demo>(demo: &D, moment: &Moment<'_, D>) -> Scene {
    let mut drawing = moment.drawing();
    let roster = moment.world.roster();
    let rows = topology::rows(demo.rows(), roster, D::NAMES);
    if let Some(rows) = &rows {
        let initial = demo.world();
        let cards =
            |row: &Vec<NodeId>| row.iter().map(|id| cards::card(demo, moment, &initial, *id)).collect();
        drawing.cards(&rows.iter().map(cards).collect::<Vec<_>>());
        for pair in demo.wires(moment.world).unwrap_or_else(|| topology::wires(&moment.log, roster)) {
            drawing.wire(pair);
        }
    } else {
        drawing.peers(drawing.bounds(), moment.world.ids().map(|id| peer(moment, id)));
    }
    drawing.messages(moment.messages(), usize::from(rows.is_some()), |transit| moment.message_style(transit));
    drawing.describe(demo.describe(moment.world));
    let mut scene = Scene::from(drawing);
    scene.is_fallback = true;
    scene
}

fn view<D: Demo>(moment: &Moment<'_, D>, id: NodeId) -> NodeView {
    let node = moment.world.node(id);
    let has_acted = moment.log.records.last().is_some_and(|record| record.node == Some(id));
    if has_acted { D::view_after_step(moment.ghost, node) } else { D::view(node) }
}

/// The remaining and the total time of a server's first timer.
fn countdown<D: Demo>(moment: &Moment<'_, D>, id: NodeId) -> Option<(u64, u64)> {
    let timer = moment.world.node(id).timers().next();
    moment.log.countdown(id, timer.filter(|timer| timer.0 < D::TIMERS_SHOWN && !id.is_client())?)
}

fn peer<D: Demo>(moment: &Moment<'_, D>, id: NodeId) -> Actor {
    let view = view(moment, id);
    let class = view.look.class();
    let role_color = match class {
        "leader" => Color::Teal,
        "candidate" => Color::Gold,
        "follower asking" => Color::Purple,
        "client" => Color::Blue,
        _ => Color::Gray,
    };
    let mut actor = Actor::peer(id)
        .color(causes::color_of::<D>(id).unwrap_or(role_color))
        .filled(class == "leader")
        .dashed(class == "outsider")
        .timer(countdown(moment, id));
    for line in [view.caption(CAPTION_MAX), &view.inside] {
        if !line.is_empty() {
            actor = actor.status(Token::text(line));
        }
    }
    if !view.log.is_empty() {
        actor = actor.status(log(&view.log));
    }
    if let Some((_, name)) = D::NAMES.iter().find(|(other, _)| *other == id) {
        // Show the name as it was declared, without capitalizing it.
        actor = actor.short_name(*name);
    }
    actor
}

/// Draws the latest entries of a log as a row of blocks. Committed entries are solid, and a count replaces the older
/// entries.
fn log(entries: &[Block]) -> Token {
    let (earlier, latest) = entries.split_at(entries.len().saturating_sub(ENTRIES_MAX));
    let block = |entry: &Block| {
        let block = Token::block(11, 11).color(Color::nth(entry.group as usize));
        match entry.state {
            BlockState::Committed | BlockState::Snapshot => block,
            BlockState::Stored => block.style(Style::Outline),
            BlockState::Erased => block.style(Style::Dashed).struck(),
        }
    };
    let count = (!earlier.is_empty()).then(|| Token::note(format!("{} +", earlier.len())));
    Token::row(count.into_iter().chain(latest.iter().map(block))).gap(3).min_size(0, 17)
}
