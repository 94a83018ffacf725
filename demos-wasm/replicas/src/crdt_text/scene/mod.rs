//! The scene: a window for each editor, the edits that travel between the editors, and below them the trees or the
//! tie-break that orders concurrent insertions.

mod spans;
pub(super) mod text_box;
pub(crate) mod tie;
pub(crate) mod tree;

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

/// Draws the editors, their trees or a fork below them, and a footer that explains the order of the text.
pub(super) fn draw(algorithm: Algorithm, moment: &View<'_>) -> Scene {
    let narrow_room = if moment.world.nodes().len() == 2 { 20 } else { 194 };
    let mut drawing = moment.drawing().with_height(WIDE_HEIGHT, 420).with_room_for_buttons(32, narrow_room);
    let palette = Palette::new(initial_length(moment));
    let documents: Vec<_> = moment.world.nodes().iter().map(|node| node.process.document()).collect();

    // The latest tie is shown until an editor that has seen both sides deletes, undoes, or redoes something.
    let tie = Tie::latest(algorithm, &documents).filter(|tie| !moment.ghost.is_revised_after(tie.heads()));
    let rival = other_algorithms_text(algorithm, moment, palette);

    // A guided run draws a simple tie between two editors as one fork, in place of the trees.
    let can_fork = documents.len() == 2 && rival.is_none() && !tree::is_anchored(&drawing);
    let fork = tie.as_ref().filter(|tie| can_fork && tie.is_only_edit(&documents, palette));

    // The footer shows the other algorithm's text, or else the tie-break. Free play always reserves its height.
    let footer = match (&rival, &tie) {
        (Some((rival, _)), _) => Some(rival.clone().into()),
        (None, Some(tie)) if fork.is_none() => tie.row(&drawing, palette),
        _ => None,
    };
    let footer = footer.map(|footer: Part| footer.padding(10, 4).framed(Color::Gray, Style::Soft));
    let footer_height = drawing.quiet(drawing.pick(52, 44)).unwrap_or(0);
    let footer = Part::from(footer).min_size((0, footer_height));

    let layout =
        Part::column(parts![editors(&drawing, moment), Part::space().named("trees").grow(1), footer]);
    drawing.arrange(layout.gap(drawing.pick(8, 6)));

    let area = drawing.area("trees").unwrap_or_default();
    if documents.iter().all(|document| document.elements(algorithm).is_empty()) {
        drawing.put(Token::note("Each character that you type joins a tree here."), area.center());
    } else if let Some(tie) = fork {
        tie.draw_fork(&mut drawing, palette, &documents, area);
    } else {
        let contested = tie.as_ref().map(Tie::heads);
        let style = TreeStyle { algorithm, palette, contested, last_deleted: moment.ghost.last_deleted() };
        trees(&mut drawing, area, moment, style);
    }

    for (id, document) in moment.world.ids().zip(&documents) {
        let screen = drawing.area(format!("text {id}")).unwrap_or_default();
        text(&mut drawing, moment, id, palette, screen);
        unsent_edits(&mut drawing, moment, palette, id);
        for other in 0..id.0 {
            drawing.wire((NodeId(other), id));
        }
        drawing.describe(describe(id, document, algorithm));
    }

    drawing.messages(moment.messages(), 0, |transit| message(moment, palette, transit));
    if let Some(sentence) = rival.map(|(_, sentence)| sentence).or(tie.map(|tie| tie.describe())) {
        drawing.describe(sentence);
    }
    drawing.into()
}

/// An editor's window, with its online switch and an area for its unsent edits. `is_row` is whether all editors are
/// side by side.
fn editor(drawing: &Drawing, moment: &View<'_>, id: NodeId, is_row: bool) -> Part {
    let is_pair = moment.world.nodes().len() == 2;

    // The room for controls in a wide drawing goes to a third line of text.
    let wide_height = 112 + drawing.bounds().height - WIDE_HEIGHT;
    let size = if is_pair {
        drawing.pick((290, wide_height), if is_row { (146, 102) } else { (236, 86) })
    } else {
        drawing.pick((206, wide_height), (142, 86))
    };
    let actor = Actor::of(id, Silhouette::Server).size(size).filled(true).without_caption();
    let window = actor
        .short_name(format!("{id} (ID {})", id.number()))
        .holding(Part::space().named(format!("text {id}")));

    let unsent_size = drawing.pick((100, 46), (if is_row { 72 } else { 100 }, 40));
    let unsent = Part::space().named(format!("unsent {id}")).min_size(unsent_size);
    let mut tools: Vec<Part> = moment.online_switch(id).into_iter().chain([unsent]).collect();

    // The wall around an offline editor passes between its window and its switch.
    let wall_gap = drawing.quiet(6).unwrap_or(0);
    // Unless they are side by side, two editors are stacked, and three form a triangle with Ben alone at the
    // bottom.
    let has_own_row = is_pair || id.0 == 1;
    if is_row {
        let side = drawing.pick(Align::Center, if id == ANN { Align::Start } else { Align::End });
        if side == Align::End {
            tools.reverse();
        }
        Part::column([window.align(side, Align::Center), Part::row(tools).gap(0)])
            .gap(drawing.pick(4, 8) + wall_gap)
    } else if has_own_row {
        Part::row([window, Part::column(tools).gap(0)]).gap(6 + wall_gap)
    } else {
        Part::column([Part::column(tools).gap(0), window]).gap(2)
    }
}

/// Arranges the editors in a row. On a phone, two may form a column instead, and three form a triangle.
fn editors(drawing: &Drawing, moment: &View<'_>) -> Part {
    // On a phone, free play puts two windows side by side, which leaves the height to the trees.
    let is_pair = moment.world.nodes().len() == 2;
    let is_row = drawing.pick(true, is_pair && tree::is_anchored(drawing));

    let mut editors = moment.world.ids().map(|id| editor(drawing, moment, id, is_row));
    let ann = editors.next();
    let ben = editors.next();
    let cara = editors.next();

    let gap = || Part::space().grow(1);
    let layout = match cara {
        None if is_row => Part::row(parts![ann, gap(), ben]).gap(0),
        // The wire between the outer windows passes above the middle one.
        Some(cara) if is_row => {
            Part::column([gap().min_size((0, 30)), Part::row(parts![ann, gap(), ben, gap(), cara])])
        }
        None => {
            return Part::column(parts![ann, gap(), ben])
                .padding(0, 3)
                .min_size((0, drawing.bounds().height * 3 / 5));
        }
        Some(cara) => Part::column(parts![Part::row(parts![ann, gap(), cara]), gap().min_size((0, 40)), ben]),
    };
    layout.padding(2, 4)
}

/// An area for the tree that a group of editors shares. Free play frames it and always gives it a heading.
fn tree_cell(drawing: &Drawing, group: &[NodeId], needs_names: bool) -> Part {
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

    let names = group.iter().map(|id| Token::text(id.to_string()).bold().color(drawing.color_of(*id)));
    let heading = needs_names.then(|| Token::row(names).gap(8));
    Part::column(parts![heading, tree]).gap(0)
}

/// Draws each editor's tree, or each distinct tree once in a guided run.
fn trees(drawing: &mut Drawing, area: Rect, moment: &View<'_>, style: TreeStyle) {
    let is_anchored = tree::is_anchored(drawing);
    let elements = |id: NodeId| moment.world.node(id).process.document().elements(style.algorithm);

    // Group the editors that have the same tree. Anchored trees, as in free play, are never shared.
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for id in moment.world.ids() {
        match groups.iter_mut().find(|group| !is_anchored && elements(group[0]) == elements(id)) {
            Some(group) => group.push(id),
            None => groups.push(vec![id]),
        }
    }

    let are_below_editors = drawing.pick(groups.len() == moment.world.nodes().len(), false);
    let needs_names = groups.len() > 1 && !are_below_editors;
    let cells: Vec<Part> = groups.iter().map(|group| tree_cell(drawing, group, needs_names)).collect();
    let layout = if is_anchored { Part::flow(cells) } else { Part::row(cells) };
    let layout = layout.evenly().gap(drawing.pick(16, drawing.quiet(4).unwrap_or(0)));
    drawing.arrange_in(Rect::new(2, area.y, drawing.bounds().width - 4, area.height), layout);

    for group in &groups {
        let area = drawing.area(format!("tree {}", group[0])).unwrap_or_default();
        // A tree fades while its holder is down, so prefer an editor that is up.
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

    let font_size = (area.height * 4 / 5).clamp(13, drawing.pick(34, 21));
    let (before, after) = visible.split_at(replica.caret().min(visible.len()));
    let cursor_bar = Token::block(drawing.pick(3, 2), font_size * 5 / 4);
    let cursor = Token::row([cursor_bar]).min_size(drawing.pick(6, 4), 0);
    let tokens = [runs(before, palette, font_size), vec![cursor], runs(after, palette, font_size)];

    let mut lines = vec![line(drawing, tokens.concat(), font_size)];
    let (line_width, _) = drawing.size_of(&lines[0]);
    if line_width > width {
        lines = wrapped_lines(drawing, &visible, palette, width, area.height);
    }

    let align_left = |line: Token| {
        let (line_width, _) = drawing.size_of(&line);
        let spacer = |width| Token::text("").min_size(width, 0);
        Token::row([spacer(margin), line, spacer(area.width - margin - line_width)]).gap(0)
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
    width: i64,
    height: i64,
) -> Vec<Token> {
    let font_size = drawing.pick(22, 17);
    let (_, line_height) = drawing.size_of(&line(drawing, vec![Token::text("…")], font_size));
    let line_count = (height / line_height).max(1);

    let mut lines = Vec::new();
    let mut rest = text;
    for number in 1..=line_count {
        let line_of = |length: usize| {
            let mut tokens = runs(&rest[..length], palette, font_size);
            if number == line_count && length < rest.len() {
                tokens.push(Token::note("…"));
            }
            line(drawing, tokens, font_size)
        };
        let fits = |length: &usize| drawing.size_of(&line_of(*length)).0 <= width;
        let Some(longest) = (1..=rest.len().min(LINE_MAX)).rfind(fits) else { break };

        let ends_word =
            |length: &usize| *length == rest.len() || rest[length - 1].inserted.letter.is_whitespace();
        let length = (1..=longest).rfind(ends_word).unwrap_or(longest);
        lines.push(line_of(length));
        rest = &rest[length..];
    }
    lines
}

/// Joins tokens into a line of text with this font size.
fn line(drawing: &Drawing, tokens: Vec<Token>, font_size: i64) -> Token {
    let default_size = drawing.pick(16, 13);
    // Rounding can move a run by a unit, so runs need a gap.
    Token::row(tokens).gap(1).scaled(font_size * 100 / default_size)
}

/// The tokens for a piece of text, with one run for each change of color.
fn runs(elements: &[&Element], palette: Palette, font_size: i64) -> Vec<Token> {
    // The tails of j, q and Q extend up to 0.08 em beyond their boxes, and would reach under the adjacent run.
    let tail_space = || Token::text("").min_size(font_size / 10 + 1, 0);

    let mut tokens = Vec::new();
    for run in elements.chunk_by(|a, b| palette.color(a.id) == palette.color(b.id)) {
        let letters: String = run.iter().map(|element| element.inserted.letter).collect();
        let color = match palette.color(run[0].id) {
            Color::Gray => Color::Ink,
            color => color,
        };

        if letters.starts_with('j') {
            tokens.push(tail_space());
        }
        tokens.push(Token::text(quote(&letters, usize::MAX)).bold().color(color));
        if letters.ends_with(['q', 'Q']) {
            tokens.push(tail_space());
        }
    }
    tokens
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
    let latest = operations.iter().rev().take(WORD_MAX);
    let letter_count = latest.take_while(|operation| matches!(operation.body, Edit::Insert(_))).count();
    let (earlier, shown) = operations.split_at(operations.len().saturating_sub(letter_count.max(1)));

    let more = (!earlier.is_empty()).then(|| Token::note("…"));
    Token::row(more.into_iter().chain(shown.iter().map(|operation| token(operation, palette)))).gap(2)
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

/// Whether the author of `own` has an edit of another kind among the messages that travel with `transit`.
fn has_mixed_edits(moment: &View<'_>, transit: &Transit<'_, Message>, own: &Operation<Edit>) -> bool {
    let companions =
        moment.messages().filter(|other| other.sent_at == transit.sent_at && other.to == transit.to);
    companions.filter_map(|other| operation(&other)).any(|other| {
        other.dot.replica == own.dot.replica
            && std::mem::discriminant(&other.body) != std::mem::discriminant(&own.body)
    })
}

/// The style of a message. An operation normally travels as its own token. If a guided run has a note at the time
/// of sending, that note is about the whole batch, so the batch's last message shows the word and the others are
/// hidden.
fn message(moment: &View<'_>, palette: Palette, transit: &Transit<'_, Message>) -> MessageStyle {
    let Some(own) = operation(transit) else { return MessageStyle::routine_reply().in_focus(false) };
    // The initial text is gray, and is never in focus.
    let is_edit = palette.color(own.dot) != Color::Gray;
    let is_in_flight = transit.ended_step.is_none();

    let mut simultaneous_steps =
        moment.log.records()[transit.sent_step..].iter().take_while(|step| step.at == transit.sent_at);
    let has_note = simultaneous_steps.any(|step| step.note.is_some());
    if !has_note {
        // Messages that travel together are counted under one label, which must be true of them all.
        if has_mixed_edits(moment, transit, own) {
            let chip = Token::chip("edit").color(palette.color(own.dot)).style(Style::Outline);
            return MessageStyle::payload(chip).in_focus(is_edit && is_in_flight);
        }

        let style =
            if matches!(own.body, Edit::Insert(_)) { MessageStyle::fragment } else { MessageStyle::payload };
        return style(token(own, palette)).in_focus(is_edit && is_in_flight);
    }

    let batch =
        moment.messages().filter(|other| (other.sent_step, other.to) == (transit.sent_step, transit.to));
    let batch = in_order(batch, |other| other.id.0);
    if batch.last().is_some_and(|last| last.id != transit.id) {
        return MessageStyle::routine().in_focus(false);
    }

    let operations: Vec<_> = batch.iter().filter_map(operation).collect();
    let stays_after_delivery = transit.fate == Fate::Delivered && moment.world.nodes().len() == 2;
    MessageStyle::payload(word(&operations, palette).color(palette.color(own.dot)))
        .in_focus(is_edit && (is_in_flight || stays_after_delivery))
}

/// Draws the edits that a peer lacks and that are not on their way to it.
///
/// Only the author's own edits count. They appear by its window as “3 unsynced”, above the latest of them.
fn unsent_edits(drawing: &mut Drawing, moment: &View<'_>, palette: Palette, author: NodeId) {
    let is_unsent = |peer: NodeId, edit: &Operation<Edit>| {
        let is_applied = moment.world.node(peer).process.applied().contains(edit.dot);
        let is_in_flight = || {
            let mut flights = moment.world.flights().iter().filter(|flight| flight.to == peer);
            flights.any(|flight| matches!(&flight.message, Message::Operation(sent) if sent.dot == edit.dot))
        };
        !is_applied && !is_in_flight()
    };

    let log = &moment.world.node(author).process.broadcast().log;
    let own_edits = log.kept.iter().filter(|edit| edit.dot.replica == author);
    let unsent: Vec<_> =
        own_edits.filter(|edit| moment.world.ids().any(|peer| is_unsent(peer, edit))).collect();
    if unsent.is_empty() {
        return;
    }
    let Some(area) = drawing.area(format!("unsent {author}")) else { return };

    let color = drawing.color_of(author);
    let edits = match joined_letters(&unsent) {
        // In free play, two queues can be adjacent, and their rows of tiles would read as one word.
        Some(letters) if tree::is_anchored(drawing) => Token::chip(letters).color(color),
        _ => word(&unsent, palette),
    };

    let count = Token::note(format!("{} unsynced", unsent.len())).color(color);
    let label = Token::column([count, edits.scaled(drawing.pick(85, 100))]);
    drawing.put(label.gap(1), area.center());
    drawing.describe(format!("{author} has unsynced edits: {}", unsent.len()));
}

/// Returns a token that shows the text that the other algorithm would produce, and a sentence that describes it.
/// Returns `None` unless RGA interleaves words and the two algorithms' texts differ.
fn other_algorithms_text(
    algorithm: Algorithm,
    moment: &View<'_>,
    palette: Palette,
) -> Option<(Token, String)> {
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
