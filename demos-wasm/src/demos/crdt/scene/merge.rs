//! The latest merge: what a replica had, what it received, and the result, side by side.

use super::state::Picture;
use crate::demos::crdt::kind::{Breach, Kind, Replication};
use crate::demos::crdt::replica::Config;
use crate::demos::crdt::trace::{Input, Merge};
use crate::demos::crdt::words;
use crate::scene::drawing::{Color, Drawing, Icon, Rect, Style, Token};
use crate::sim::NodeId;

pub(super) fn draw(drawing: &mut Drawing, picture: Picture<'_>, merge: &Merge, panel: Rect) {
    let (color, kind) = (drawing.color_of(merge.replica), picture.config.rules.kind);
    let is_unchanged = merge.before == merge.after;
    let is_counter = matches!(kind, Kind::GCounter | Kind::PnCounter);
    let picture = picture.scaled(if is_counter { 88 } else { 100 });
    let (input, label) = match &merge.input {
        Input::State(_, state) => (picture.state(state, None), "received"),
        Input::Operation(origin, effect) => (picture.operation(*origin, effect), "received"),
        Input::LosingWrite(effect) => {
            (picture.operation(merge.replica, effect).with_badge(Icon::CROSS, Color::Red), "new write")
        }
    };
    let height = panel.height - drawing.pick(52, 46);
    let part = |token: Token, label: &str| {
        let label = Token::text(label).scaled(94).color(Color::Ink);
        Token::column([Token::row([token]).min_size(0, height), label]).gap(0)
    };
    let sign = |sign: Token| Token::column([sign.color(Color::Gray), Token::text(" ")]);
    let mut parts = vec![
        part(picture.state(&merge.before, None), "had"),
        sign(Token::note("vs")),
        part(input, if merge.is_duplicate { "duplicate" } else { label }),
        sign(Token::icon(Icon::ARROW).scaled(70)),
        part(
            picture.state(&merge.after, (!is_counter).then_some(&merge.before)),
            if is_unchanged { "unchanged" } else { "merged" },
        ),
    ];
    let row = |parts: &[Token]| Token::row(parts.iter().cloned()).gap(6);
    // If the row is too wide, drop parts from the left so that the result stays visible.
    while parts.len() > 1 && drawing.size_of(&row(&parts)).0 > panel.width - 4 {
        parts.drain(..2);
    }
    let (rule, is_broken) = rule(picture.config);
    drawing.region(panel, color, Style::Soft);
    let name = Token::text(format!("{}:", merge.replica)).bold().color(color);
    let title = Token::text(rule).bold().color(if is_broken { Color::Red } else { Color::Ink });
    drawing.put(Token::row([name, title]), (panel.center().x, panel.y + drawing.pick(18, 13)));
    drawing.put(row(&parts), (panel.center().x, panel.center().y + drawing.pick(14, 11)));
    drawing.describe(format!(
        "In the latest merge, {} had {} and now has {}. The rule is: {rule}",
        merge.replica,
        words::state(kind, &merge.before),
        words::state(kind, &merge.after)
    ));
}

/// Draws a legend that maps each stack of likes to its device. It is shown until there is a merge to draw.
pub(super) fn key(drawing: &mut Drawing, config: &Config, panel: Rect) {
    let has_stacks = matches!(config.rules.kind, Kind::GCounter | Kind::PnCounter)
        && config.replication != Replication::Operation
        && !config.rules.lacks(Breach::OneEntry);
    if !has_stacks {
        return;
    }
    let stack = |id: NodeId| {
        let parts =
            [Token::icon(Icon::HEART).scaled(120), Token::block(26, 3), Token::text(id.to_string()).bold()];
        Token::column(parts).color(drawing.color_of(id))
    };
    let stacks =
        Token::row(NodeId::all(config.replicas).map(stack)).gap(if config.replicas > 3 { 6 } else { 34 });
    drawing.region(panel, Color::Gray, Style::Soft);
    drawing
        .put(Token::text("one stack per device").bold(), (panel.center().x, panel.y + drawing.pick(20, 14)));
    drawing.put(stacks, panel.center().offset(0, 14));
}

/// The name of the active merge rule, and whether that rule is faulty.
fn rule(config: &Config) -> (&'static str, bool) {
    let rules = config.rules;
    let by_operations = config.replication == Replication::Operation;
    match rules.kind {
        Kind::GCounter | Kind::PnCounter if by_operations => ("apply the operation", false),
        Kind::GCounter | Kind::PnCounter if rules.lacks(Breach::SumForMax) => ("add the stacks", true),
        Kind::GCounter | Kind::PnCounter => ("keep the taller stack", false),
        Kind::GSet => ("keep every item", false),
        Kind::TwoPhaseSet | Kind::LwwSet if rules.lacks(Breach::NoTombstones) => ("forget removals", true),
        Kind::TwoPhaseSet => ("a removal is final", false),
        Kind::LwwSet | Kind::LwwRegister => ("keep the higher timestamp", false),
        Kind::OrSet | Kind::MvRegister if !by_operations && rules.lacks(Breach::NoContext) => {
            ("keep removed tags too", true)
        }
        Kind::OrSet | Kind::MvRegister => ("keep tags nobody removed", false),
    }
}
