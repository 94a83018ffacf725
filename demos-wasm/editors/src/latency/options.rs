//! The options for a page and its servers, and their controls.

use super::page::Page;
use demos_engine::figure::{OptionKind, OptionSpec, Values};
use demos_engine::put;
use demos_engine::sim::Rng;
use demos_engine::view::{Flag, Html};

/// The names of the server locations, as written in demo fences.
const PLACES: &[&str] = &["next-door", "frankfurt", "new-york", "singapore"];
/// The display name of each server location, and its distance from London in kilometers.
const DISTANCES: [(&str, u64); 4] =
    [("London", 0), ("Frankfurt", 638), ("New York", 5_570), ("Singapore", 10_848)];

demos_engine::options! {
    /// The options of the demo. A shared link encodes their values in this order.
    pub(super) struct Options {
        calls: u64 = OptionSpec::integer("calls", (2, 100, 100), "calls per page, each to a different server"),
        place: usize = OptionSpec::choice("place", PLACES, "location of the servers; the page is rendered in London"),
        in_turn: bool = flag("in-turn", "make the calls sequentially instead of in parallel"),
        hedge: u64 = OptionSpec::integer("hedge", (0, 200, 0), "delay before a hedged request; 0 disables hedging").with_unit("ms"),
        slow: u64 = OptionSpec::integer("slow", (0, 10, 1), "percentage of requests that take about a second"),
        together: bool = flag("together", "all servers slow down at the same time instead of independently"),
        busy: u64 = OptionSpec::integer("busy", (10, 90, 30), "server utilization without hedging").with_unit("%"),
    }
}

pub(super) const OPTIONS: &[OptionSpec] = Options::SPECS;

const fn flag(name: &'static str, summary: &'static str) -> OptionSpec {
    OptionSpec { name, kind: OptionKind::Flag { default: false }, unit: "", summary }
}

/// Builds the option values from `numbers`, which has one number per option. Returns `None` if a number is missing or
/// out of range.
pub(super) fn read(numbers: impl Iterator<Item = i64>) -> Option<Values> {
    let value = |(spec, number): (&OptionSpec, i64)| (spec.name.to_owned(), spec.kind.value(number));
    let given: Vec<_> = OPTIONS.iter().zip(numbers).map(value).collect();
    Values::resolve(OPTIONS, &[], &given).ok().filter(|_| given.len() == OPTIONS.len())
}

/// Generates random values for all options.
pub(super) fn random(seed: u64) -> Option<Values> {
    let mut generator = Rng::new(seed);
    read(OPTIONS.iter().map(|spec| {
        let (min, max) = match spec.kind {
            OptionKind::Integer { min, max, .. } => (min, max),
            OptionKind::Flag { .. } => (0, 1),
            OptionKind::Choice { values } => (0, i64::try_from(values.len()).unwrap_or(1) - 1),
        };
        let drawn = generator.within(&(0..=max.abs_diff(min)));
        min + i64::try_from(drawn).unwrap_or(0)
    }))
}

/// Returns the page configuration that the option values specify.
pub(super) fn page(values: &Values) -> Page {
    let options = Options::read(values);
    Page {
        calls: options.calls,
        distance_km: DISTANCES[options.place].1,
        is_in_turn: options.in_turn,
        slow_percent: options.slow,
        is_together: options.together,
        busy_percent: options.busy,
        hedge_after: Some(options.hedge * 1_000).filter(|delay| *delay > 0),
    }
}

/// Describes the page in two sentences.
pub(super) fn describe(values: &Values) -> String {
    let Options { calls, in_turn, slow, place, .. } = Options::read(values);
    let how = if in_turn { "sequential" } else { "parallel" };
    format!(
        "A page in London makes {calls} {how} calls to servers in {}. Each call has a {slow}% chance of being slow.",
        DISTANCES[place].0
    )
}

/// Returns the label of an option's control.
fn label(option: &str, value: i64) -> String {
    match option {
        _ if option == Options::calls.name => format!("Calls per page: {value}"),
        _ if option == Options::place.name => "Server location".to_owned(),
        _ if option == Options::in_turn.name => "Sequential calls".to_owned(),
        _ if option == Options::hedge.name && value == 0 => "Hedging delay: off".to_owned(),
        _ if option == Options::hedge.name => format!("Hedging delay: {value} ms"),
        _ if option == Options::slow.name => format!("Slow requests: {value}%"),
        _ if option == Options::together.name => "Servers slow down together".to_owned(),
        _ => format!("Server utilization: {value}%"),
    }
}

/// Renders controls for the options that `wanted` selects. Each control submits a number or a Boolean.
pub(super) fn controls(values: &Values, wanted: &dyn Fn(&str) -> bool, live: bool, html: &mut Html) {
    let inert = Flag("disabled", !live);
    for spec in OPTIONS.iter().filter(|spec| wanted(spec.name)) {
        let (name, value) = (spec.name, values.get(spec.name));
        put!(html, "<label class=\"setting\"><span class=\"name\">{}</span>", label(name, value));
        match spec.kind {
            OptionKind::Integer { min, max, .. } => {
                put!(html, "<input type=\"range\" data-do=\"set:{}\" min=\"{}\" max=\"{}\"", name, min, max);
                put!(html, " value=\"{}\"{}>", value, inert);
            }
            OptionKind::Flag { .. } => {
                let checked = Flag("checked", value != 0);
                put!(html, "<input type=\"checkbox\" data-do=\"set:{}\"{}{}>", name, checked, inert);
            }
            OptionKind::Choice { .. } => {
                put!(html, "<select data-do=\"set:{}\"{}>", name, inert);
                for (place, (text, _)) in (0..).zip(DISTANCES) {
                    let chosen = Flag("selected", place == value);
                    put!(html, "<option value=\"{}\"{}>{}</option>", place, chosen, text);
                }
                put!(html, "</select>");
            }
        }
        put!(html, "</label>");
    }
}
