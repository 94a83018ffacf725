//! The scene: a window for each editor, the edits that travel between the editors, and below them the trees or the
//! tie-break that orders concurrent insertions.
//!
//! The scene's height is small, so that both the scene and the text areas fit on a phone's screen.

use std::mem::discriminant;

use super::document::{Algorithm, Edit, Element};
use super::figure::CrdtText;
use super::replica::{Message, Replica};
use super::tie::Tie;
use super::tree::{self, Palette};
use super::words::{glyph, quote, undo};
use crate::figure::Moment;
use crate::scene::Scene;
use crate::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, Line, Point, Rect, Side, Silhouette, Style, Token, Transit, Wire,
};
use crate::sim::{Intervention, NodeId};

type View<'a> = Moment<'a, CrdtText>;

const ANN: NodeId = NodeId(0);
const BEN: NodeId = NodeId(1);
/// The maximum number of characters that are shown between two editors, in each direction.
const WORD_MAX: usize = 4;
/// The maximum number of characters shown of the text that the other algorithm would produce.
const RIVAL_MAX: usize = 11;

pub(super) fn draw(algorithm: Algorithm, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(350, 310);
    let (palette, is_pair) = (Palette::new(initial_length(moment)), moment.world.nodes().len() == 2);
    let documents: Vec<_> = moment.world.nodes().iter().map(|node| node.process.document()).collect();
    let tie = Tie::latest(algorithm, &documents);
    let rival = rival(algorithm, moment, palette);
    let fork = tie.as_ref().filter(|tie| is_pair && rival.is_none() && tie.is_only_edit(&documents, palette));
    let has_row = rival.is_some() || tie.as_ref().is_some_and(Tie::is_decided);
    // Two editors with the same tree share one drawing of it.
    let is_shared = is_pair
        && moment.world.is_up(ANN)
        && documents[0].elements(algorithm) == documents[1].elements(algorithm);
    for id in moment.world.ids() {
        let window = window(&drawing, is_pair, id);
        let actor = Actor::new(id, Silhouette::Server, window.center()).size((window.width, window.height));
        let side = drawing.pick(Side::Above, if is_pair { Side::Below } else { Side::Right });
        let actor = actor.short_name(format!("{id} (ID {})", id.number()));
        let inside = drawing.actor(actor.filled(true).caption(side));
        let line = Rect::new(
            inside.x,
            inside.y,
            inside.width,
            if is_pair { inside.height } else { drawing.pick(44, 20) },
        );
        text(&mut drawing, &moment.world.node(id).process, palette, line);
        let half = drawing.bounds().width / 2;
        let (top, height) = drawing.pick((168, 130), (166, 110));
        let height = height + if has_row { 0 } else { 32 };
        let area = match (is_pair, is_shared) {
            (false, _) => Rect::new(inside.x, line.bottom(), inside.width, inside.height - line.height),
            (true, true) => Rect::new(2, top, 2 * half - 4, height),
            (true, false) => Rect::new(
                drawing.pick(8, 2) + (half - drawing.pick(0, 1)) * i64::from(id.0),
                top,
                half - drawing.pick(16, 2),
                height,
            ),
        };
        let elements = documents[id.index()].elements(algorithm);
        if fork.is_none() && (id == ANN || !is_shared) {
            tree::draw(&mut drawing, id, area, elements, (algorithm, palette), tie.as_ref().map(Tie::heads));
        }
        let tombstones = elements.iter().filter(|element| element.is_deleted).count();
        let noun = if tombstones == 1 { "tombstone" } else { "tombstones" };
        drawing.describe(format!(
            "{id}’s tree reads “{}” and has {tombstones} {noun}",
            quote(&documents[id.index()].text(algorithm), 60)
        ));
    }
    drawing.wire(Wire::new(ANN, BEN).quiet(is_pair));
    if is_pair {
        let [from, to] = drawing.pick([(440, 32), (440, 140)], [(180, 24), (180, 142)]);
        drawing.suggest_wall(from, to);
        [ANN, BEN].into_iter().for_each(|author| lane(&mut drawing, moment, palette, author));
    } else {
        drawing.wire((BEN, NodeId(2)));
        let [from, to] = drawing.pick([(130, 262), (750, 262)], [(8, 46), (8, 262)]);
        drawing.wire(Wire::new(ANN, NodeId(2)).ends(from, to).bend(drawing.pick(30, 0)));
        drawing.traffic(moment.messages().filter(|transit| transit.fate != Fate::Lost), 0, |transit| {
            payload(transit, palette)
        });
    }
    let (footer, center) =
        (Point::from(drawing.pick((440, 326), (180, 294))), drawing.pick((440, 250), (180, 232)));
    let has_footer = drawing.pick(true, is_pair);
    match (&tie, rival) {
        (_, Some((rival, sentence))) => {
            drawing.describe(sentence);
            if has_footer {
                drawing.put(rival, footer);
            }
        }
        (Some(tie), None) if fork.is_some() => {
            tie.draw_fork(&mut drawing, palette, &documents, center.into())
        }
        (Some(tie), None) if has_footer => tie.draw_row(&mut drawing, palette, footer),
        _ => {}
    }
    drawing.into()
}

fn window(drawing: &Drawing, is_pair: bool, id: NodeId) -> Rect {
    let index = i64::from(id.0);
    if is_pair {
        drawing.pick(Rect::new(16 + 584 * index, 30, 264, 112), Rect::new(2 + 192 * index, 2, 164, 62))
    } else {
        drawing.pick(Rect::new(6 + 312 * index, 30, 244, 228), Rect::new(26, 2 + 108 * index, 270, 90))
    }
}

/// Draws as much of an editor's text around its cursor as fits in `area`, in the colors of its authors.
fn text(drawing: &mut Drawing, replica: &Replica, palette: Palette, area: Rect) {
    let visible: Vec<&Element> = replica.document().visible(replica.config().algorithm).collect();
    let (caret, font) =
        (replica.caret().min(visible.len()), (area.height * 2 / 3).clamp(13, drawing.pick(34, 21)));
    let runs = |elements: &[&Element]| -> Vec<Token> {
        let run = |run: &[&Element]| {
            let letters: String = run.iter().map(|element| element.inserted.letter).collect();
            let color = Some(palette.color(run[0].id)).filter(|color| *color != Color::Gray);
            let text = Token::text(quote(&letters, usize::MAX)).bold().color(color.unwrap_or(Color::Ink));
            // The tails of these letters extend up to 0.08 em beyond their boxes, and would reach under the adjacent run.
            let space = |has_tail: bool| has_tail.then(|| Token::text("").min_size(font / 10 + 1, 0));
            [space(letters.starts_with('j')), Some(text), space(letters.ends_with(['q', 'Q']))]
        };
        elements.chunk_by(|a, b| palette.color(a.id) == palette.color(b.id)).flat_map(run).flatten().collect()
    };
    let line = |length: usize| {
        let start = caret.saturating_sub(length * 2 / 3).min(visible.len().saturating_sub(length));
        let end = visible.len().min(start + length).max(caret);
        let ellipsis = |is_cut: bool| Vec::from_iter(is_cut.then(|| Token::note("…")));
        let cursor = vec![
            Token::row([Token::block(drawing.pick(3, 2), font * 5 / 4)]).min_size(drawing.pick(6, 4), 0),
        ];
        let (before, after) = (runs(&visible[start..caret]), runs(&visible[caret..end]));
        let parts = [ellipsis(start > 0), before, cursor, after, ellipsis(end < visible.len())];
        Token::row(parts.concat()).gap(0).scaled(font * 100 / drawing.pick(16, 13))
    };
    let margin = drawing.pick(12, 5);
    let mut lines = (0..=visible.len().min(32)).rev().map(line);
    if let Some(line) = lines.find(|line| drawing.size_of(line).0 <= area.width - 2 * margin) {
        drawing.hold(replica.id(), line.align(Align::Start).key("text"), (area.x + margin, area.center().y));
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

/// Draws an author's latest edits as one word: in flight, waiting for the link, or as an arrow once they have arrived.
fn lane(drawing: &mut Drawing, moment: &View<'_>, palette: Palette, author: NodeId) {
    let y = if author == ANN { drawing.pick(62, 99) } else { drawing.pick(112, 130) };
    let inset = if author == ANN { 44 } else { 20 };
    let mut ends = drawing.pick([(286, y), (594, y)], [(inset, y), (360 - inset, y)]).map(Point::from);
    ends.rotate_left(author.index());
    let ([from, to], color) = (ends, drawing.color_of(author));
    let (mut edits, mut seen) = (Vec::<(u32, Transit<'_, Message>)>::new(), Vec::new());
    for transit in moment.messages().filter(|transit| transit.from == author) {
        match transit.message {
            // A delayed message is drawn by itself, so that readers can release it.
            _ if transit.is_delayed => drawing.message_between(&transit, None, from, to),
            Message::Operation(operation)
                if palette.color(operation.dot) == color && !seen.contains(&operation.dot) =>
            {
                seen.push(operation.dot);
                if edits
                    .first()
                    .is_none_or(|(_, first)| discriminant(&first.fate) == discriminant(&transit.fate))
                {
                    edits.insert(
                        edits.partition_point(|(number, _)| *number < operation.dot.number),
                        (operation.dot.number, transit),
                    );
                }
            }
            _ => {}
        }
    }
    let is_insertion = |transit: &Transit<'_, Message>| letter(transit).is_some();
    let word = edits.iter().rev().take(WORD_MAX).take_while(|(_, it)| is_insertion(it)).count();
    let edits = &edits[edits.len().saturating_sub(word.max(1))..];
    // In a narrow drawing, a lane leaves and enters the editors from below.
    let [exit, entry] = [from, to].map(|end| drawing.pick(end, Point { y: 66, ..end }));
    let route = drawing.pick(Line::new(from, to), Line::new(exit, from).then(to).then(entry));
    let Some((_, last)) = edits.last() else { return drawing.line(route.faint()) };
    let word = Token::row(edits.iter().filter_map(|(_, it)| payload(it, palette))).gap(2).color(color);
    let is_narrow = drawing.pick(false, true);
    if is_narrow {
        drawing.line(Line::new(exit, from).color(color));
    }
    match last.fate {
        Fate::Lost => {
            let wall = drawing.bounds().center().x + if author == ANN { -12 } else { 12 };
            let word = drawing.hold(author, word.key("unsent"), from.towards(Point { x: wall, y }, 460));
            let edges = if author == ANN { [word.x, word.right()] } else { [word.right(), word.x] };
            drawing.line(Line::new(from, (edges[0], y)).color(color).dashed());
            drawing.line(Line::new((edges[1], y), (wall, y)).color(color).dashed().arrow());
        }
        Fate::Delivered if is_narrow => {
            drawing.line(route.color(color).arrow());
            drawing.put(word, from.towards(to, 500));
        }
        _ => {
            if is_narrow {
                drawing.line(Line::new(to, entry).faint());
            }
            drawing.message_between(last, Some(word), from, to);
        }
    }
    let letters: String = edits.iter().filter_map(|(_, it)| letter(it)).map(glyph).collect();
    if last.fate == Fate::Delivered && !letters.is_empty() {
        drawing.describe(format!("{author} has sent “{}”", quote(&letters, WORD_MAX)));
    }
}

/// The character that a message inserts.
fn letter(transit: &Transit<'_, Message>) -> Option<char> {
    let Message::Operation(operation) = transit.message else { return None };
    if let Edit::Insert(insertion) = operation.body { Some(insertion.letter) } else { None }
}

/// Returns a token that shows the text that the other algorithm would produce, and a sentence that describes it.
/// Returns `None` unless RGA interleaves words and the two algorithms' texts differ.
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
