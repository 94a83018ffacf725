//! The scene: a window for each editor with its text above its tree, the characters in flight between editors, and the
//! tie-break that orders concurrent insertions.
//!
//! The scene's height is small, so that both the scene and the text areas fit on a phone's screen.

use super::document::{Algorithm, Edit, Element};
use super::figure::CrdtText;
use super::replica::Message;
use super::tie::Tie;
use super::tree::{self, Palette, Parts};
use super::words::{quote, undo};
use crate::figure::Moment;
use crate::scene::Scene;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Point, Rect, Side, Silhouette, Style, Token, Transit, Wire,
};
use crate::sim::{Intervention, NodeId};

type View<'a> = Moment<'a, CrdtText>;

const ANN: NodeId = NodeId(0);
const BOB: NodeId = NodeId(1);
/// The number of parallel lanes in each direction between two editors.
const LANES: u32 = 3;
/// The maximum number of characters shown of the text that the other algorithm would produce.
const RIVAL_MAX: usize = 11;

pub(super) fn draw(algorithm: Algorithm, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(350, 372);
    let (palette, is_pair) = (Palette::new(initial_length(moment)), moment.world.nodes().len() == 2);
    let documents: Vec<_> = moment.world.nodes().iter().map(|node| node.process.document()).collect();
    let tie = Tie::latest(algorithm, &documents);
    let heads = tie.as_ref().map(Tie::heads);
    let rival = rival(algorithm, moment, palette);
    let is_open = is_pair && drawing.pick(true, false);
    let fork = tie.as_ref().filter(|tie| is_open && rival.is_none() && tie.is_only_edit(&documents, palette));
    let parts = match fork {
        Some(_) => Parts::Text,
        None if is_open => Parts::Apart(if rival.is_some() { 262 } else { 290 }),
        None => Parts::Together,
    };
    for id in moment.world.ids() {
        let window = window(&drawing, is_pair, id);
        let actor = Actor::new(id, Silhouette::Server, window.center()).size((window.width, window.height));
        let narrow_side = match (is_pair, id) {
            (true, ANN) => Side::Below,
            (true, _) => Side::Above,
            (false, _) => Side::Right,
        };
        let actor = actor.short_name(format!("{id} (ID {})", id.number()));
        let inside = drawing.actor(actor.filled(true).caption(drawing.pick(Side::Above, narrow_side)));
        let document = moment.world.node(id).process.document();
        let elements = document.elements(algorithm);
        tree::draw(&mut drawing, id, (inside, parts), elements, (algorithm, palette), heads);
        let tombstones = elements.iter().filter(|element| element.is_deleted).count();
        let noun = if tombstones == 1 { "tombstone" } else { "tombstones" };
        drawing.describe(format!(
            "{id}’s tree reads “{}” and has {tombstones} {noun}",
            quote(&document.text(algorithm), 60)
        ));
    }
    drawing.wire(Wire::new(ANN, BOB).quiet(is_pair));
    if is_pair {
        let [from, to] = drawing.pick([(440, 36), (440, 136)], [(70, 168), (290, 168)]);
        drawing.suggest_wall(from, to);
        characters_between(&mut drawing, moment, palette);
    } else {
        drawing.wire((BOB, NodeId(2)));
        let [from, to] = drawing.pick([(130, 262), (750, 262)], [(8, 50), (8, 286)]);
        drawing.wire(Wire::new(ANN, NodeId(2)).ends(from, to).bend(drawing.pick(30, 0)));
        drawing.traffic(moment.messages().filter(|transit| transit.fate != Fate::Lost), 0, |transit| {
            payload(transit, palette)
        });
    }
    let wide = if is_pair {
        Rect::new(8, if rival.is_some() { 262 } else { 292 }, 864, if rival.is_some() { 80 } else { 44 })
    } else {
        Rect::new(8, 304, 864, 42)
    };
    let mut footer = drawing.pick(wide, Rect::new(6, 338, 348, 32));
    if let Some((rival, sentence)) = rival {
        drawing.describe(sentence);
        drawing.put(rival, (footer.center().x, footer.bottom() - 17));
        footer = Rect::new(footer.x, footer.y, footer.width, footer.height - 44);
    }
    match &tie {
        _ if footer.height < 30 => {}
        Some(tie) if fork.is_some() => {
            tie.draw_fork(&mut drawing, palette, &documents, Point { x: 450, y: 238 })
        }
        Some(tie) => tie.draw_row(&mut drawing, palette, footer.center()),
        None => key(&mut drawing, moment, footer),
    }
    drawing.into()
}

fn window(drawing: &Drawing, is_pair: bool, id: NodeId) -> Rect {
    let index = i64::from(id.0);
    if is_pair {
        drawing.pick(Rect::new(30 + 490 * index, 36, 330, 88), Rect::new(6, 2 + 206 * index, 348, 126))
    } else {
        drawing.pick(Rect::new(6 + 312 * index, 30, 244, 228), Rect::new(26, 2 + 120 * index, 270, 94))
    }
}

/// The length of the initial text, which a guided run or a mission types before it opens.
fn initial_length(moment: &View<'_>) -> u32 {
    let events = moment.log.interventions();
    let is_initial = |event: &&crate::sim::TimedIntervention| {
        matches!(event.what, Intervention::Request(ANN, _)) && event.at == events[0].at
    };
    u32::try_from(events.iter().take_while(is_initial).count()).unwrap_or(0)
}

fn payload(transit: &Transit<'_, Message>, palette: Palette) -> Option<Token> {
    let Message::Operation(operation) = transit.message else { return None };
    let color = palette.color(operation.dot);
    Some(match operation.body {
        Edit::Insert(insertion) => tree::tile(insertion.letter).color(color).key(operation.dot.to_string()),
        Edit::Delete(_) => Token::chip("delete").color(color).style(Style::Outline),
        Edit::Undo { length, .. } => Token::chip(undo(length)).color(color).style(Style::Outline),
    })
}

/// Draws the operations in flight. On a phone, each has its own lane, so that a word travels side by side.
fn characters_between(drawing: &mut Drawing, moment: &View<'_>, palette: Palette) {
    for transit in moment.messages() {
        let is_moving = matches!(transit.fate, Fate::InFlight(_));
        let Message::Operation(operation) = transit.message else {
            // Acknowledgments appear only while they are delayed, so that readers can release them.
            if transit.is_delayed {
                drawing.message(&transit, None);
            }
            continue;
        };
        if is_moving {
            let lane = i64::from(palette.edit_number(operation.dot) % LANES);
            let offset = lane + if transit.from == ANN { 0 } else { 4 };
            let (y, x) = (if transit.from == ANN { 58 } else { 106 }, 72 + 36 * offset);
            let ends: [Point; 2] = drawing.pick([(364, y), (516, y)], [(x, 131), (x, 205)]).map(Point::from);
            let [from, to] = if transit.from == ANN { ends } else { [ends[1], ends[0]] };
            drawing.message_between(&transit, payload(&transit, palette), from, to);
        }
    }
}

/// Draws a legend for the character tiles. It is shown while there is no tie-break to draw.
fn key(drawing: &mut Drawing, moment: &View<'_>, area: Rect) {
    let entry = |tile: Token, words: String| Token::row([tile, Token::text(words)]).gap(8);
    let author = |id: NodeId| entry(tree::tile('a').color(drawing.color_of(id)), format!("by {id}"));
    let deleted =
        entry(tree::tile('a').color(Color::Gray).style(Style::Dashed).struck(), "deleted".to_owned());
    let original = drawing.pick(Some(entry(tree::tile('a').color(Color::Gray), "original".to_owned())), None);
    let entries = original.into_iter().chain(moment.world.ids().map(author)).chain([deleted]);
    let row = Token::row(entries).gap(drawing.pick(36, 8));
    drawing.put(row, area.center());
}

/// What the other algorithm would make of the same operations, if that differs, and a sentence that describes it.
fn rival(algorithm: Algorithm, moment: &View<'_>, palette: Palette) -> Option<(Token, String)> {
    let (other, name) = match algorithm {
        Algorithm::Fugue => (Algorithm::Rga, "RGA"),
        Algorithm::Rga => (Algorithm::Fugue, "Fugue"),
    };
    let document = moment.world.node(ANN).process.document();
    let is_interleaved = moment.ghost.is_interleaved(document.elements(Algorithm::Rga));
    if !is_interleaved || document.text(other) == document.text(algorithm) {
        return None;
    }
    let visible: Vec<&Element> = document.visible(other).collect();
    let tile = |element: &&Element| tree::tile(element.inserted.letter).color(palette.color(element.id));
    let tiles = Token::row(visible[visible.len().saturating_sub(RIVAL_MAX)..].iter().map(tile)).gap(2);
    let color = if other == Algorithm::Rga { Color::Red } else { Color::Green };
    let label = Token::text(format!("With {name}:")).bold().color(color);
    let sentence = format!(
        "With {name}, the text would be “{}”. RGA interleaves the words",
        quote(&document.text(other), 60)
    );
    Some((Token::row([label, tiles]).gap(8), sentence))
}
