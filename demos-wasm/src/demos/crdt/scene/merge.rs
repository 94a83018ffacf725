//! The latest merge: what a replica had, what it received, and the result, side by side. Until there is a merge,
//! its place shows the updates that each replica has made.

use super::layout::Layout;
use super::state::Picture;
use crate::demos::crdt::kind::{Breach, Kind, Replication};
use crate::demos::crdt::payload::{Half, Of, Payload, Slot};
use crate::demos::crdt::replica::Config;
use crate::demos::crdt::trace::{Input, Merge};
use crate::demos::crdt::words;
use crate::demos::signs;
use crate::scene::drawing::{Color, Drawing, Icon, Line, Rect, Style, Token};
use crate::sim::NodeId;

/// Draws the merge as three cards, or as pairs of stacks for a grow-only counter on up to three replicas.
pub(super) fn draw(drawing: &mut Drawing, picture: Picture<'_>, merge: &Merge, layout: &Layout) {
    let (lines, is_broken) = rule(picture.config);
    let (rule, panel, color) =
        (lines.replace('\n', " "), layout.merge_panel, drawing.color_of(merge.replica));
    drawing.region(panel, color, Style::Soft);
    let name = Token::text(format!("{}:", merge.replica)).bold().color(color);
    let title =
        |text: String| Token::text(text).bold().color(if is_broken { Color::Red } else { Color::Ink });
    let (pitch, top, size) = if panel.width > 400 {
        let heading = Token::column([name, title(lines.to_owned())]);
        drawing.put(heading.scaled(115), (panel.x + 86, panel.center().y - 8));
        (186, panel.y + 12, (140, panel.height - 44))
    } else {
        drawing.put(Token::row([name, title(rule.clone())]), (panel.center().x, panel.y + 14));
        (panel.width / 3 + 2, panel.y + 28, (panel.width / 3 - 20, panel.height - 52))
    };
    let card = |place: i64| Rect::new(panel.center().x + place * pitch - size.0 / 2, top, size.0, size.1);
    let config = picture.config;
    let has_pairs = picture.has_stacks() && config.rules.kind == Kind::GCounter && config.replicas <= 3;
    if let (Input::State(_, received), true) = (&merge.input, has_pairs && !is_broken) {
        for (place, id) in (-1..).zip(NodeId::all(config.replicas)) {
            draw_pair(drawing, picture, card(place), (merge, received), id);
        }
    } else {
        let cards = cards(picture.scaled(if config.replicas > 3 { 60 } else { 100 }), merge);
        // In a small panel, a state that is wider than its card takes the room of the signs.
        let has_signs =
            cards.iter().all(|(state, ..)| drawing.size_of(&state.clone().scaled(70)).0 <= size.0);
        for (place, (state, label, border)) in (-1..).zip(cards) {
            draw_card(drawing, card(place), &state, border, label);
            if place < 1 && has_signs {
                let sign = if place < 0 {
                    let adds =
                        is_broken && picture.has_stacks() || matches!(merge.input, Input::Operation(..));
                    Token::text(if adds { "+" } else { "vs" })
                } else {
                    Token::icon(Icon::ARROW)
                };
                let scale = if panel.width > 400 { 120 } else { 70 };
                drawing.put(sign.scaled(scale), card(place).center().offset(pitch / 2, 0));
            }
        }
    }
    let [before, after] = [&merge.before, &merge.after].map(|it| words::state(picture.config.rules.kind, it));
    let input = if merge.is_duplicate { ", received a duplicate," } else { "" };
    drawing.describe(format!(
        "In the latest merge, {} had {before}{input} and now has {after}. The rule is: {rule}",
        merge.replica
    ));
}

/// Draws the two stacks that a merge compared for the entry of replica `id`, and marks the one that it kept.
fn draw_pair(
    drawing: &mut Drawing,
    picture: Picture<'_>,
    area: Rect,
    (merge, received): (&Merge, &Payload),
    id: NodeId,
) {
    let (of, color) = (Of::Replica(id), Color::nth(id.index()));
    let [had, got] = [&merge.before, received].map(|state| state.count(Slot { half: Half::Added, of }));
    let label = if merge.is_duplicate { "duplicate" } else { "received" };
    let (center, offset) = (area.center(), drawing.pick(40, 26));
    draw_card(drawing, area, &Token::icon(signs::horizontal(Some(had.cmp(&got)))).scaled(50), color, "");
    for (state, label, side, is_kept) in
        [(&merge.before, "had", -1, had >= got), (received, label, 1, got > had)]
    {
        let (stack, at) = (picture.stack(state, state, of).color(color), center.offset(side * offset, 0));
        let stack = if is_kept && had.max(got) > 0 {
            stack.framed().style(Style::Soft).color(color).with_badge(Icon::CHECK, Color::Green)
        } else {
            stack.faded(true)
        };
        drawing.put(stack.scaled(drawing.pick(95, 100)), at);
        let label = if is_kept { Token::text(label).bold() } else { Token::note(label) };
        drawing.put(label, (at.x, area.bottom() + drawing.pick(16, 12)));
    }
    drawing.describe(format!("For {id}’s likes, the merge compared {had} with {got}"));
}

fn draw_card(drawing: &mut Drawing, card: Rect, content: &Token, color: Color, label: &str) {
    let frame = Token::text("").framed().color(color).style(Style::Outline).min_size(card.width, card.height);
    drawing.put(frame, card.center());
    drawing.put(super::fit(drawing, content, card.grown(-6), 150), card.center());
    if !label.is_empty() {
        drawing.put(Token::text(label).bold(), (card.center().x, card.bottom() + drawing.pick(16, 12)));
    }
}

/// The content, label, and border color of each card.
fn cards(picture: Picture<'_>, merge: &Merge) -> [(Token, &'static str, Color); 3] {
    let (input, label, border) = match &merge.input {
        Input::State(from, state) => (picture.state(state, None), "received", Color::nth(from.index())),
        Input::Operation(from, effect) => {
            (picture.operation(*from, effect), "received", Color::nth(from.index()))
        }
        Input::LosingWrite(effect) => {
            (picture.operation(merge.replica, effect).struck(), "new write", Color::Red)
        }
    };
    let own = Color::nth(merge.replica.index());
    let result = if merge.before == merge.after { "unchanged" } else { "merged" };
    [
        (picture.state(&merge.before, None), "had", own),
        (input, if merge.is_duplicate { "duplicate" } else { label }, border),
        (picture.state(&merge.after, None), result, own),
    ]
}

/// Draws a card with what a replica has done by itself.
pub(super) fn own_updates(drawing: &mut Drawing, picture: Picture<'_>, id: NodeId, layout: &Layout) {
    let (area, color) = (layout.below(id, picture.config.replicas), drawing.color_of(id));
    let card = Rect::new(area.x, area.y, area.width, area.height - drawing.pick(34, 26));
    let (x, update) = (card.center().x, picture.own_updates(id));
    if layout.is_row() {
        drawing.line(Line::new((x, card.y - 20), (x, card.y)).color(color));
    } else {
        drawing.put(Token::text(id.to_string()).bold().color(color), (x, card.y - 12));
    }
    if let Some((token, verb, object)) = update {
        drawing.describe(format!("{id} {verb} {object}"));
        draw_card(drawing, card, &token.color(color), color, verb);
    } else {
        let note = Token::note(if card.width > 90 { "no updates" } else { "none" });
        drawing.put(
            note.framed().color(Color::Gray).style(Style::Dashed).min_size(card.width, card.height),
            card.center(),
        );
    }
}

/// The name of the active merge rule, on up to two lines, and whether that rule is faulty.
fn rule(config: &Config) -> (&'static str, bool) {
    let rules = config.rules;
    let by_operations = config.replication == Replication::Operation;
    match rules.kind {
        Kind::GCounter | Kind::PnCounter if by_operations => ("apply the\noperation", false),
        Kind::GCounter | Kind::PnCounter if rules.lacks(Breach::SumForMax) => ("add the stacks", true),
        Kind::GCounter | Kind::PnCounter => ("keep the\ntaller stack", false),
        Kind::GSet => ("keep every item", false),
        Kind::TwoPhaseSet | Kind::LwwSet if rules.lacks(Breach::NoTombstones) => ("forget removals", true),
        Kind::TwoPhaseSet => ("a removal is final", false),
        Kind::LwwSet | Kind::LwwRegister => ("keep the higher\ntimestamp", false),
        Kind::OrSet | Kind::MvRegister if !by_operations && rules.lacks(Breach::NoContext) => {
            ("keep removed\ntags too", true)
        }
        Kind::OrSet | Kind::MvRegister => ("keep tags\nnobody removed", false),
    }
}
