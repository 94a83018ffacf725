//! Draws one page load as a waterfall chart: a row per call, and the moment when the last response arrives.

use super::page::Call;
use super::sheet::told;
use crate::put;
use crate::view::Html;
use crate::view::geometry::Tenths;

/// The chart's area, in tenths of a unit.
const LEFT: i64 = 100;
const WIDTH: u64 = 3_400;
const TOP: i64 = 240;
const HEIGHT: i64 = 800;

pub(super) fn draw(calls: &[Call], html: &mut Html) {
    let Some(slowest) = calls.iter().max_by_key(|call| call.end - call.start) else { return };
    let loaded = calls.iter().map(|call| call.end).fold(0, u64::max);
    let span = calls.iter().map(|call| call.first_end).fold(1, u64::max);
    let x = |time: u64| LEFT + i64::try_from(time * WIDTH / span).unwrap_or(0);
    let pitch = HEIGHT / i64::try_from(calls.len()).unwrap_or(1);
    let mut paths = [const { String::new() }; 4];
    for (row, call) in (0..).zip(calls) {
        let y = Tenths(TOP + pitch * row + pitch / 2);
        let mut bar = |path: usize, from: u64, to: u64| {
            paths[path].push_str(&format!("M{} {y}h{}", Tenths(x(from)), Tenths((x(to) - x(from)).max(10))));
        };
        bar(usize::from(call.is_slow), call.start, call.end);
        if let Some(sent) = call.hedged_at.filter(|_| call.end < call.first_end) {
            bar(2, call.end, call.first_end);
            bar(3, sent, call.end);
        }
    }
    let remark = remark(calls, slowest);
    put!(
        html,
        "<svg class=\"demo-timeline spread\" viewBox=\"0 0 360 142\" role=\"img\" aria-label=\"One page load takes {}. {}\">\
         <text class=\"heading\" x=\"10\" y=\"16\">One page: {} calls, one per row</text>",
        told(loaded),
        remark,
        calls.len()
    );
    let thin = (pitch * 3 / 4).min(60);
    let styles =
        [("request", thin), ("straggler", thin.max(30)), ("abandoned", thin), ("second", thin.max(30))];
    for ((class, stroke), path) in styles.into_iter().zip(paths) {
        put!(html, "<path class=\"{}\" stroke-width=\"{}\" d=\"M0 0{}\"/>", class, Tenths(stroke), path);
    }
    let anchor = if x(loaded) > 1_800 { "end" } else { "start" };
    put!(
        html,
        "<path class=\"loaded\" d=\"M{} 21V107\"/><text class=\"{}\" x=\"{}\" y=\"119\">page loaded after {}</text>\
         <text class=\"start\" x=\"10\" y=\"135\">{}</text></svg>",
        Tenths(x(loaded)),
        anchor,
        Tenths(x(loaded)),
        told(loaded),
        remark
    );
}

/// One line that says what determined the load time.
fn remark(calls: &[Call], slowest: &Call) -> String {
    let hedged = calls.iter().filter(|call| call.hedged_at.is_some()).count();
    let saved = calls.iter().map(|call| call.first_end - call.end).fold(0, u64::max);
    let (slow, longest) =
        (calls.iter().filter(|call| call.is_slow).count(), told(slowest.end - slowest.start));
    let fast = calls.iter().filter(|call| !call.is_slow).map(|call| call.end - call.start).max();
    match fast {
        _ if calls.iter().any(|call| call.start > 0) => {
            format!("The calls run in sequence; the slowest takes {longest}.")
        }
        Some(fast) if slow == 1 => {
            format!("One slow call takes {longest}; others take up to {}.", told(fast))
        }
        Some(fast) if slow > 1 => {
            format!("{slow} slow calls take up to {longest}; others take up to {}.", told(fast))
        }
        Some(_) if saved > slowest.end => "A hedged request avoids a slow server (dotted).".to_owned(),
        _ if hedged > 0 => {
            format!("{hedged} of {} calls are hedged; the slowest takes {longest}.", calls.len())
        }
        _ => format!("The slowest call takes {longest}."),
    }
}
