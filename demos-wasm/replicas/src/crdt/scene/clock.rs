//! A device's running clock, and the timestamps that are read from it. They have different icons, because a timestamp
//! never changes.

use super::View;
use crate::crdt::node::words;
use crate::crdt::scenarios::FAST_SKEW;
use demos_engine::put;
use demos_engine::scene::drawing::{Color, Drawing, Icon, Token};
use demos_engine::scene::duration;
use demos_engine::sim::NodeId;
use demos_engine::view::Html;

/// A rubber stamp.
pub(super) const STAMP: Icon = Icon::filled(
    "timestamp",
    "M10 13c0-4-2.5-4.5-2.5-7.5a4.5 4.5 0 0 1 9 0c0 3-2.5 3.5-2.5 7.5h5a2 2 0 0 1 2 2v3H3v-3a2 2 0 0 1 2-2zM3 20h18v2.5H3z",
);

/// Formats a time with its unit. An author's timestamp has none.
pub(super) fn with_unit(time: u64, is_exact: bool) -> String {
    words::plain_number(time).unwrap_or_else(|| seconds(time, is_exact) + " s")
}

/// Formats a time in seconds, without the unit: in full, or rounded down to a tenth. An author's timestamp is as written.
pub(super) fn seconds(milliseconds: u64, is_exact: bool) -> String {
    if let Some(number) = words::plain_number(milliseconds) {
        return number;
    }
    let (whole, fraction) = (milliseconds / 1_000, milliseconds % 1_000);
    match fraction / 100 {
        _ if is_exact => format!("{whole}.{fraction:03}"),
        0 => whole.to_string(),
        tenths => format!("{whole}.{tenths}"),
    }
}

/// The warning that a device's clock is off, in at most `width` units. It is red if the type `has_stamps`, and else
/// only notes the harmless error.
pub(super) fn warning(
    drawing: &Drawing,
    moment: &View<'_>,
    id: NodeId,
    has_stamps: bool,
    width: i64,
) -> Option<Token> {
    let (clock, now) = (moment.log.clock(id), moment.log.now());
    if clock == now {
        return None;
    }
    let (error, (sign, word)) =
        (duration(clock.abs_diff(now)), if clock > now { ('+', "fast") } else { ('−', "slow") });
    let (forms, color) = if has_stamps {
        ([format!("{error} {word}"), word.to_owned()], Color::Red)
    } else {
        ([format!("clock\n{sign}{error}"), format!("clock\n{word}")], Color::Gray)
    };
    super::fit(drawing, (width, i64::MAX), forms.map(|text| Token::note(text).bold().color(color)))
}

/// A device's running clock. Its width and its key are fixed, so that the digits change in place.
pub(super) fn running(drawing: &Drawing, moment: &View<'_>, id: NodeId) -> Token {
    let time = Token::text(format!("{} s", seconds(moment.log.clock(id), false))).bold();
    let parts = [Token::icon(Icon::CLOCK).scaled(80), time.min_size(drawing.pick(40, 32), 0)];
    Token::row(parts).gap(2).color(drawing.color_of(id)).key(format!("clock {id}"))
}

/// Makes `token` a button that sets a device's clock fast, or corrects it.
pub(super) fn button(moment: &View<'_>, id: NodeId, token: Token) -> Token {
    let (skew, action) = match moment.log.now().wrapping_sub(moment.log.clock(id)).cast_signed() {
        0 => (i64::from(FAST_SKEW), "Add time to"),
        correction => (correction, "Correct"),
    };
    // In a narrow picture, an outline of a finger's size would cross the device.
    let class = moment.drawing().pick("request outlined", "selectable");
    let mut button = Html::new();
    put!(
        button,
        "<button type=\"button\" class=\"{}\" aria-disabled=\"false\" data-do=\"skew:{}:{}\" aria-label=\"{} {}’s clock\"></button>",
        class,
        id.number(),
        skew,
        action,
        id
    );
    token.key(format!("clock {id}")).with_element(button)
}
