//! The scene: a window for each editor with its own text and tree, the edits that travel between the editors, and the
//! tie-break that orders concurrent insertions.

mod spans;
pub(super) mod text_box;
pub(crate) mod tie;
pub(crate) mod tree;
mod windows;

use super::demo::CrdtText;
use super::node::Message;
use super::node::document::{Algorithm, Document, Edit, Element};
use super::node::words::{quote, undo};
use crate::crdt::node::broadcast::Operation;
use demos_engine::figure::Moment;
use demos_engine::order::in_order;
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{Align, Color, Drawing, MessageStyle, Point, Rect, Style, Token, Transit};
use demos_engine::sim::{Intervention, NodeId};
use tie::Tie;
use tree::{Palette, TreeStyle};

/// The maximum number of characters in a line of an editor.
const LINE_MAX: usize = 32;

type View<'a> = Moment<'a, CrdtText>;

const ANN: NodeId = NodeId(0);
/// The maximum number of characters that are shown as one word on a wire.
const WORD_MAX: usize = 3;
/// The maximum number of characters shown of the text that the other algorithm would produce.
const RIVAL_MAX: usize = 10;

/// Draws the editors, and a footer that explains the order of their text.
pub(super) fn draw(algorithm: Algorithm, moment: &View<'_>) -> Scene {
    let mut drawing = windows::drawing(moment);
    let palette = Palette::new(initial_length(moment));
    let documents: Vec<_> = moment.world.nodes().iter().map(|node| node.process.document()).collect();

    // The latest tie is shown until an editor that has seen both sides deletes, undoes, or redoes something.
    let tie = Tie::latest(algorithm, &documents).filter(|tie| !moment.ghost.is_revised_after(tie.heads()));
    let style =
        TreeStyle { algorithm, palette, tie: tie.as_ref(), last_deleted: moment.ghost.last_deleted() };

    for (id, document) in moment.world.ids().zip(&documents) {
        let window = windows::draw(&mut drawing, moment, id);
        text(&mut drawing, moment, id, palette, window.text);
        tree::draw(&mut drawing, id, window.tree, document.elements(algorithm), style);
        unsent_edits(&mut drawing, moment, id, window.status);
        drawing.describe(describe(id, document, algorithm));
    }
    windows::wires(&mut drawing, moment);

    let (rival, rival_sentence) = other_algorithms_text(algorithm, moment, palette).unzip();
    let fork = tie.as_ref().map(|tie| tie.fork(&documents, palette));
    let rule = tie.as_ref().and_then(Tie::rule);
    footer(&mut drawing, fork, rule, rival);

    drawing.messages(moment.messages(), 0, |transit| message(moment, palette, transit));
    if let Some(sentence) = rival_sentence.or(tie.map(|tie| tie.describe())) {
        drawing.describe(sentence);
    }
    drawing.into()
}

/// Draws two lines: which characters compete, and the rule that orders them. If the other algorithm's text takes the
/// second line, only a wide drawing has room for the rule.
fn footer(drawing: &mut Drawing, fork: Option<Token>, rule: Option<Token>, rival: Option<Token>) {
    let lines = match rival {
        Some(rival) if drawing.is_wide() => {
            [Some(Token::row(fork.into_iter().chain(rule)).gap(24)), Some(rival)]
        }
        Some(rival) => [fork, Some(rival)],
        None => [fork, rule],
    };

    let area = windows::footer(drawing);
    for (line, quarters) in lines.into_iter().zip([1, 3]) {
        if let Some(line) = line {
            drawing.put(line, (area.center().x, area.y + area.height * quarters / 4));
        }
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

    let font_size = drawing.pick(28, 21);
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
    MessageStyle::payload(word(&operations, palette).color(palette.color(own.dot)))
        .in_focus(is_edit && is_in_flight)
}

/// Counts an author's own edits that a peer lacks and that are not on their way to it.
fn unsent_edits(drawing: &mut Drawing, moment: &View<'_>, author: NodeId, at: Point) {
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
    let count = own_edits.filter(|edit| moment.world.ids().any(|peer| is_unsent(peer, edit))).count();
    if count == 0 {
        return;
    }

    let label = Token::chip(format!("{count} unsynced")).color(drawing.color_of(author)).compact().scaled(90);
    let label = label.min_size(0, drawing.pick(22, 18)).align(Align::Start);
    drawing.put(label.key(format!("unsynced {author}")), at);
    drawing.describe(format!("{author} has unsynced edits: {count}"));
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
    let tiles =
        Token::row(visible[visible.len().saturating_sub(RIVAL_MAX)..].iter().map(tile)).gap(2).scaled(94);
    let color = if other == Algorithm::Rga { Color::Red } else { Color::Green };
    let label = Token::text(format!("With {name}:")).bold().color(color);

    let sentence = format!(
        "With {name}, the text would be “{}”. RGA interleaves the words",
        quote(&document.text(other), 60)
    );
    Some((Token::row([label, tiles]).gap(8), sentence))
}
