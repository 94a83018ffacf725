//! The scene: a window for each editor, the edits that travel between the editors, and below them the trees or the
//! tie-break that orders concurrent insertions.

mod spans;
pub(super) mod text_box;
pub mod tie;
pub mod tree;

use super::demo::CrdtText;
use super::node::Message;
use super::node::document::{Algorithm, Document, Edit, Element};
use super::node::words::{glyph, quote, undo};
use crate::crdt::node::broadcast::Operation;
use demos_engine::figure::Moment;
use demos_engine::order::in_order;
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, MessageStyle, Part, Rect, Silhouette, Style, Token, Transit, parts,
};
use demos_engine::sim::{Intervention, NodeId};
use tie::Tie;
use tree::{Palette, TreeStyle};

/// The height of the wide drawing, without the room for controls.
const WIDE_HEIGHT: i64 = 400;

/// The maximum number of characters in a line of an editor.
const LINE_MAX: usize = 32;

type View<'a> = Moment<'a, CrdtText>;

const ANN: NodeId = NodeId(0);
/// The maximum number of characters that are shown as one word, on a wire or beside an editor.
const WORD_MAX: usize = 3;
/// The maximum number of characters shown of the text that the other algorithm would produce.
const RIVAL_MAX: usize = 10;

pub(super) fn draw(algorithm: Algorithm, moment: &View<'_>) -> Scene {
    let narrow_room = if moment.world.nodes().len() == 2 { 20 } else { 194 };
    let mut drawing = moment.drawing().with_height(WIDE_HEIGHT, 420).with_room_for_buttons(32, narrow_room);
    let palette = Palette::new(initial_length(moment));
    let documents: Vec<_> = moment.world.nodes().iter().map(|node| node.process.document()).collect();

    let tie = Tie::latest(algorithm, &documents).filter(|tie| !moment.ghost.is_revised_after(tie.heads()));
    let rival = rival(algorithm, moment, palette);
    let is_fork =
        |tie: &&Tie<'_>| documents.len() == 2 && rival.is_none() && tie.is_only_edit(&documents, palette);
    let fork = tie.as_ref().filter(is_fork).filter(|_| !tree::is_anchored(&drawing));

    let footer = match (&rival, &tie) {
        (Some((rival, _)), _) => Some(rival.clone().into()),
        (None, Some(tie)) if fork.is_none() => tie.row(&drawing, palette),
        _ => None,
    };
    let footer = footer.map(|footer: Part| footer.padding(10, 4).framed(Color::Gray, Style::Soft));
    let footer = Part::from(footer).min_size((0, drawing.quiet(drawing.pick(52, 44)).unwrap_or(0)));

    let layout =
        Part::column(parts![editors(&drawing, moment), Part::space().named("trees").grow(1), footer]);
    drawing.arrange(layout.gap(drawing.pick(8, 6)));

    let area = drawing.area("trees").unwrap_or_default();
    match fork {
        _ if documents.iter().all(|document| document.elements(algorithm).is_empty()) => {
            drawing.put(Token::note("Each character that you type joins a tree here."), area.center());
        }
        Some(tie) => tie.draw_fork(&mut drawing, palette, &documents, area),
        None => {
            let contested = tie.as_ref().map(Tie::heads);
            let style =
                TreeStyle { algorithm, palette, contested, last_deleted: moment.ghost.last_deleted() };
            trees(&mut drawing, area, moment, style);
        }
    }

    for (id, document) in moment.world.ids().zip(&documents) {
        let screen = drawing.area(format!("text {id}")).unwrap_or_default();
        text(&mut drawing, moment, id, palette, screen);
        unsent_edits(&mut drawing, moment, palette, id);
        (0..id.0).for_each(|other| drawing.wire((NodeId(other), id)));
        drawing.describe(describe(id, document, algorithm));
    }

    drawing.messages(moment.messages(), 0, |transit| message(moment, palette, transit));
    if let Some(sentence) = rival.map(|(_, sentence)| sentence).or(tie.map(|tie| tie.describe())) {
        drawing.describe(sentence);
    }
    drawing.into()
}

/// The editors' windows, each with its online switch and an area for its unsent edits.
fn editors(drawing: &Drawing, moment: &View<'_>) -> Part {
    let is_pair = moment.world.nodes().len() == 2;
    // The room for controls in a wide drawing goes to a third line of text.
    let height = 112 + drawing.bounds().height - WIDE_HEIGHT;
    // The wall around an offline editor passes between its window and its switch.
    let wall = drawing.quiet(6).unwrap_or(0);
    // On a phone, free play puts two windows side by side, which leaves the height to the trees.
    let is_row = drawing.pick(true, is_pair && tree::is_anchored(drawing));
    let size = if is_pair {
        drawing.pick((290, height), if is_row { (146, 102) } else { (236, 86) })
    } else {
        drawing.pick((206, height), (142, 86))
    };

    let mut editors = moment.world.ids().map(|id| {
        let actor = Actor::of(id, Silhouette::Server).size(size).filled(true).without_caption();
        let window = actor
            .short_name(format!("{id} (ID {})", id.number()))
            .holding(Part::space().named(format!("text {id}")));
        let unsent = Part::space()
            .named(format!("unsent {id}"))
            .min_size(drawing.pick((100, 46), (if is_row { 72 } else { 100 }, 40)));
        let mut tools: Vec<Part> = moment.online_switch(id).into_iter().chain([unsent]).collect();
        match (is_row, is_pair || id.0 == 1) {
            (true, _) => {
                let side = drawing.pick(Align::Center, if id == ANN { Align::Start } else { Align::End });
                if side == Align::End {
                    tools.reverse();
                }
                Part::column([window.align(side, Align::Center), Part::row(tools).gap(0)])
                    .gap(drawing.pick(4, 8) + wall)
            }
            (false, true) => Part::row([window, Part::column(tools).gap(0)]).gap(6 + wall),
            (false, false) => Part::column([Part::column(tools).gap(0), window]).gap(2),
        }
    });

    let [ann, ben, cara] = [(); 3].map(|()| editors.next());
    let gap = || Part::space().grow(1);
    let layout = match (is_row, cara) {
        (true, None) => Part::row(parts![ann, gap(), ben]).gap(0),
        // The wire between the outer windows passes above the middle one.
        (true, Some(cara)) => {
            Part::column([gap().min_size((0, 30)), Part::row(parts![ann, gap(), ben, gap(), cara])])
        }
        (false, None) => {
            return Part::column(parts![ann, gap(), ben])
                .padding(0, 3)
                .min_size((0, drawing.bounds().height * 3 / 5));
        }
        (false, Some(cara)) => {
            Part::column(parts![Part::row(parts![ann, gap(), cara]), gap().min_size((0, 40)), ben])
        }
    };
    layout.padding(2, 4)
}

/// Draws each editor's tree, or each distinct tree once in a guided run. Trees that are not directly below their editors are labeled.
fn trees(drawing: &mut Drawing, area: Rect, moment: &View<'_>, style: TreeStyle) {
    let elements = |id: NodeId| moment.world.node(id).process.document().elements(style.algorithm);
    let is_shared =
        |a: NodeId, b: NodeId| a == b || !tree::is_anchored(drawing) && elements(a) == elements(b);
    let alike = |id: NodeId| moment.world.ids().filter(|other| is_shared(id, *other)).collect::<Vec<_>>();
    let groups: Vec<Vec<NodeId>> = moment.world.ids().filter(|id| alike(*id)[0] == *id).map(alike).collect();

    let cell = |group: &Vec<NodeId>| {
        let names = group.iter().map(|id| Token::text(id.to_string()).bold().color(drawing.color_of(*id)));
        let tree = Part::space().named(format!("tree {}", group[0])).grow(1);
        if tree::is_anchored(drawing) {
            let color = drawing.color_of(group[0]);
            let heading = Token::text(format!("{}’s tree", group[0])).bold().color(color);
            return Part::column(parts![heading, tree])
                .gap(drawing.pick(4, 0))
                .padding(10, drawing.pick(6, 3))
                .framed(color, Style::Soft)
                .fill();
        }

        let is_below_editor = drawing.pick(groups.len() == moment.world.nodes().len(), false);
        let heading = (groups.len() > 1 && !is_below_editor).then(|| Token::row(names).gap(8));
        Part::column(parts![heading, tree]).gap(0)
    };

    let cells: Vec<Part> = groups.iter().map(cell).collect();
    let layout = if tree::is_anchored(drawing) { Part::flow(cells) } else { Part::row(cells) };
    let layout = layout.evenly().gap(drawing.pick(16, drawing.quiet(4).unwrap_or(0)));
    drawing.arrange_in(Rect::new(2, area.y, drawing.bounds().width - 4, area.height), layout);

    for group in &groups {
        let area = drawing.area(format!("tree {}", group[0])).unwrap_or_default();
        let holder = group.iter().copied().find(|id| moment.world.is_up(*id)).unwrap_or(group[0]);
        tree::draw(drawing, holder, area, elements(holder), style);
    }
}

fn describe(id: NodeId, document: &Document, algorithm: Algorithm) -> String {
    let tombstones = document.elements(algorithm).iter().filter(|element| element.is_deleted).count();
    let noun = if tombstones == 1 { "tombstone" } else { "tombstones" };
    format!("{id}’s tree reads “{}” and has {tombstones} {noun}", quote(&document.text(algorithm), 60))
}

/// Draws an editor's text in `area`, in the colors of its authors. A short text has large type and a cursor. In a live
/// demo, the text box covers it.
fn text(drawing: &mut Drawing, moment: &View<'_>, id: NodeId, palette: Palette, area: Rect) {
    let replica = &moment.world.node(id).process;
    let visible: Vec<&Element> = replica.document().visible(replica.config().algorithm).collect();
    let margin = drawing.pick(12, 5);
    let width = area.width - 2 * margin;

    let font = (area.height * 4 / 5).clamp(13, drawing.pick(34, 21));
    let (before, after) = visible.split_at(replica.caret().min(visible.len()));
    let cursor = Token::row([Token::block(drawing.pick(3, 2), font * 5 / 4)]).min_size(drawing.pick(6, 4), 0);
    let tokens = [runs(before, palette, font), vec![cursor], runs(after, palette, font)];
    let mut lines = vec![line(drawing, tokens.concat(), font)];
    if drawing.size_of(&lines[0]).0 > width {
        lines = wrapped_lines(drawing, &visible, palette, (width, area.height));
    }

    let align_left = |line: Token| {
        let rest = area.width - margin - drawing.size_of(&line).0;
        let [left, right] = [margin, rest].map(|width| Token::text("").min_size(width, 0));
        Token::row([left, line, right]).gap(0)
    };
    let token = Token::column(lines.into_iter().map(align_left)).gap(0).min_size(area.width, area.height);
    let is_running = moment.world.is_up(id) && !moment.log.scheduler().is_paused(id);
    let element = text_box::editor(replica, palette, is_running);
    drawing.hold(id, token.key(format!("text {id}")).with_element(element), area.center());
}

/// Wraps as much of a text as fits, in the text box's smaller type. It ignores the cursor, so editors that agree look alike.
fn wrapped_lines(
    drawing: &Drawing,
    text: &[&Element],
    palette: Palette,
    (width, height): (i64, i64),
) -> Vec<Token> {
    let font = drawing.pick(22, 17);
    let line_height = drawing.size_of(&line(drawing, vec![Token::text("…")], font)).1;
    let line_count = (height / line_height).max(1);

    let mut lines = Vec::new();
    let mut rest = text;
    for number in 1..=line_count {
        let first = |length: usize| {
            let mut tokens = runs(&rest[..length], palette, font);
            if number == line_count && length < rest.len() {
                tokens.push(Token::note("…"));
            }
            line(drawing, tokens, font)
        };
        let fits = |length: &usize| drawing.size_of(&first(*length)).0 <= width;
        let Some(longest) = (1..=rest.len().min(LINE_MAX)).rfind(fits) else { break };

        let ends_word =
            |length: &usize| *length == rest.len() || rest[length - 1].inserted.letter.is_whitespace();
        let length = (1..=longest).rfind(ends_word).unwrap_or(longest);
        lines.push(first(length));
        rest = &rest[length..];
    }
    lines
}

/// Joins tokens into a line of text with this font size.
fn line(drawing: &Drawing, tokens: Vec<Token>, font: i64) -> Token {
    // Rounding can move a run by a unit, so runs need a gap.
    Token::row(tokens).gap(1).scaled(font * 100 / drawing.pick(16, 13))
}

/// The tokens for a piece of text, with one run for each change of color.
fn runs(elements: &[&Element], palette: Palette, font: i64) -> Vec<Token> {
    let run = |run: &[&Element]| {
        let letters: String = run.iter().map(|element| element.inserted.letter).collect();
        let color = Some(palette.color(run[0].id)).filter(|color| *color != Color::Gray);
        let text = Token::text(quote(&letters, usize::MAX)).bold().color(color.unwrap_or(Color::Ink));
        // The tails of these letters extend up to 0.08 em beyond their boxes, and would reach under the adjacent run.
        let space = |has_tail: bool| has_tail.then(|| Token::text("").min_size(font / 10 + 1, 0));
        [space(letters.starts_with('j')), Some(text), space(letters.ends_with(['q', 'Q']))]
    };
    elements.chunk_by(|a, b| palette.color(a.id) == palette.color(b.id)).flat_map(run).flatten().collect()
}

/// The length of the initial text, which a guided run or a mission types before it opens.
fn initial_length(moment: &View<'_>) -> u32 {
    let events = moment.log.interventions();
    let is_initial = |event: &&demos_engine::sim::TimedIntervention| {
        matches!(event.what, Intervention::Request(ANN, _)) && event.at == events[0].at
    };
    u32::try_from(events.iter().take_while(is_initial).count()).unwrap_or(0)
}

fn token(operation: &Operation<Edit>, palette: Palette) -> Token {
    let color = palette.color(operation.dot);
    match operation.body {
        Edit::Insert(insertion) => tree::tile(insertion.letter).color(color).key(operation.dot.to_string()),
        Edit::Delete(_) => Token::chip("delete").color(color).style(Style::Outline),
        Edit::Undo { length, .. } => Token::chip(undo(length)).color(color).style(Style::Outline),
    }
}

/// The last few of an editor's operations: its latest letters, or else one deletion or undo.
fn word(operations: &[&Operation<Edit>], palette: Palette) -> Token {
    let letters =
        operations.iter().rev().take(WORD_MAX).take_while(|it| matches!(it.body, Edit::Insert(_))).count();
    let (earlier, shown) = operations.split_at(operations.len().saturating_sub(letters.max(1)));
    let more = (!earlier.is_empty()).then(|| Token::note("…"));
    Token::row(more.into_iter().chain(shown.iter().map(|it| token(it, palette)))).gap(2)
}

/// The letters that [`word`] shows, as one text. Returns `None` if the last operation is not an insertion.
fn joined_letters(operations: &[&Operation<Edit>]) -> Option<String> {
    let letter = |operation: &&Operation<Edit>| match operation.body {
        Edit::Insert(insertion) => Some(glyph(insertion.letter)),
        Edit::Delete(_) | Edit::Undo { .. } => None,
    };
    let latest: Vec<_> = operations.iter().rev().take(WORD_MAX).map_while(letter).collect();
    let more = if latest.len() < operations.len() { "…" } else { "" };
    let letters: String = latest.into_iter().rev().collect();
    (!letters.is_empty()).then(|| format!("{more}{letters}"))
}

fn operation<'a>(transit: &Transit<'a, Message>) -> Option<&'a Operation<Edit>> {
    if let Message::Operation(operation) = transit.message { Some(operation) } else { None }
}

/// Each operation travels as its letter. A note is about all the operations that an editor sends with it, so the last of
/// those shows the whole word.
fn message(moment: &View<'_>, palette: Palette, transit: &Transit<'_, Message>) -> MessageStyle {
    let Some(own) = operation(transit) else { return MessageStyle::routine_reply().in_focus(false) };
    let is_edit = palette.color(own.dot) != Color::Gray;
    let is_in_flight = transit.ended_step.is_none();

    let mut later_steps =
        moment.log.records()[transit.sent_step..].iter().take_while(|it| it.at == transit.sent_at);
    if !later_steps.any(|step| step.note.is_some()) {
        // Messages that travel together are counted under one label, which must be true of them all.
        let is_mixed = moment
            .messages()
            .filter(|it| (it.sent_at, it.to) == (transit.sent_at, transit.to))
            .filter_map(|it| operation(&it))
            .any(|it| {
                it.dot.replica == own.dot.replica
                    && std::mem::discriminant(&it.body) != std::mem::discriminant(&own.body)
            });
        if is_mixed {
            let chip = Token::chip("edit").color(palette.color(own.dot)).style(Style::Outline);
            return MessageStyle::payload(chip).in_focus(is_edit && is_in_flight);
        }

        let style =
            if matches!(own.body, Edit::Insert(_)) { MessageStyle::fragment } else { MessageStyle::payload };
        return style(token(own, palette)).in_focus(is_edit && is_in_flight);
    }

    let batch = moment.messages().filter(|it| (it.sent_step, it.to) == (transit.sent_step, transit.to));
    let batch = in_order(batch, |it| it.id.0);
    if batch.last().is_some_and(|last| last.id != transit.id) {
        return MessageStyle::routine().in_focus(false);
    }

    let operations: Vec<_> = batch.iter().filter_map(operation).collect();
    let is_kept = transit.fate == Fate::Delivered && moment.world.nodes().len() == 2;
    MessageStyle::payload(word(&operations, palette).color(palette.color(own.dot)))
        .in_focus(is_edit && (is_in_flight || is_kept))
}

/// Draws the edits that a peer lacks and that are not on their way to it.
fn unsent_edits(drawing: &mut Drawing, moment: &View<'_>, palette: Palette, author: NodeId) {
    let is_unsent = |peer: NodeId, edit: &Operation<Edit>| {
        let mut flights = moment.world.flights().iter().filter(|flight| flight.to == peer);
        !moment.world.node(peer).process.applied().contains(edit.dot)
            && !flights.any(|flight| matches!(&flight.message, Message::Operation(it) if it.dot == edit.dot))
    };

    let kept =
        moment.world.node(author).process.broadcast().log.kept.iter().filter(|it| it.dot.replica == author);
    let unsent: Vec<_> = kept.filter(|edit| moment.world.ids().any(|peer| is_unsent(peer, edit))).collect();

    if let Some(area) = drawing.area(format!("unsent {author}")).filter(|_| !unsent.is_empty()) {
        // In free play, two queues can be adjacent, and their rows of tiles would read as one word.
        let color = drawing.color_of(author);
        let joined = joined_letters(&unsent).filter(|_| tree::is_anchored(drawing));
        let edits = joined.map_or_else(|| word(&unsent, palette), |it| Token::chip(it).color(color));
        let label = Token::column([
            Token::note(format!("{} unsynced", unsent.len())).color(color),
            edits.scaled(drawing.pick(85, 100)),
        ]);
        drawing.put(label.gap(1), area.center());
        drawing.describe(format!("{author} has unsynced edits: {}", unsent.len()));
    }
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
