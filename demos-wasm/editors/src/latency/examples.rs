//! The built-in examples of the latency demo. One asks a question, and two set missions.

use super::options::Options;
use super::page::{Page, percentile};
use super::sheet::{LatencyDocument, format_duration};
use demos_engine::lesson::{MissionStatus, Solution};

/// A preset configuration of the simulated page, with a question or mission for the reader.
pub(super) struct Example {
    /// The ID that selects this example in demo fences and URLs.
    pub(super) id: &'static str,
    /// The display title.
    pub(super) title: &'static str,
    /// Options that differ from the defaults.
    pub(super) options: &'static [(&'static str, i64)],
    /// The question or mission.
    pub(super) task: Task,
}

/// The reader's task in an example.
pub(super) enum Task {
    /// A question about the percentage of page loads that are slow.
    Answer {
        /// The text of the question.
        question: &'static str,
        /// The conclusion that the reader should reach.
        lesson: &'static str,
        /// A suggestion for what to try next.
        now_try: &'static str,
    },
    /// A mission.
    Achieve {
        /// The goal, as shown to the reader.
        task: &'static str,
        /// Evaluates the mission's status.
        standing: fn(&LatencyDocument) -> MissionStatus,
        /// The mission's solution.
        solution: Solution,
    },
}

/// The limit that the p99 load time must stay below, in microseconds.
const GOAL: u64 = 100_000;

/// All examples. The first is the default if a fence selects none.
pub(super) const EXAMPLES: &[Example] = &[
    Example {
        id: "one-in-a-hundred",
        title: "Fan-out to 100 servers",
        options: &[],
        task: Task::Answer {
            question: "A page makes 100 calls in parallel and waits for all of them. Each call has a 1% chance of being slow. \
                       What percentage of page loads are slow?",
            lesson: "About 63% of page loads are slow. A page is fast only if all of its calls are fast, and for independent calls, that probability is 0.99¹⁰⁰ = 37%. A delay that is rare for one server is common for a page that calls 100 servers.",
            now_try: "Set “Hedging delay” to about 30 ms, to resend slow calls to a second server. How many pages are slow now?",
        },
    },
    Example {
        id: "no-faster-server",
        title: "Under 100 ms",
        options: &[Options::calls.is(20), Options::place.named("frankfurt"), Options::in_turn.on()],
        task: Task::Achieve {
            task: "This page in London makes 20 calls to servers in Frankfurt. Get its p99 latency under 100 ms without \
                   speeding up or moving the servers.",
            standing: no_faster_server,
            solution: Solution::Run("set:in-turn false;set:hedge 30"),
        },
    },
    Example {
        id: "harmful-hedging",
        title: "Make hedging backfire",
        options: &[Options::calls.is(20), Options::place.named("frankfurt"), Options::hedge.is(30)],
        task: Task::Achieve {
            task: "This page sends a hedged request after 30 ms, which makes the page much faster. Change the settings so that hedging makes the p99 latency at least twice as high as it is without hedging.",
            standing: harmful_hedging,
            solution: Solution::Run("set:hedge 5;set:busy 60"),
        },
    },
];

fn no_faster_server(drawing: &LatencyDocument) -> MissionStatus {
    let (start, page) = (drawing.start, drawing.page());
    let late = percentile(&drawing.pages, 99);
    // The reader may change only how the page makes its calls.
    if (Page { is_in_turn: start.is_in_turn, hedge_after: start.hedge_after, ..page }) != start {
        return MissionStatus::Open(
            "You changed the workload or the servers. Undo that change: you may only turn off sequential calls and adjust hedging."
                .to_owned(),
        );
    }
    if late < GOAL {
        let because = format!(
            "The p99 latency is {}. The calls run in parallel, and when one server is slow, a second one responds.",
            format_duration(late)
        );
        return MissionStatus::Done { because, evidence: Vec::new() };
    }
    let why = match page.floor() {
        floor if floor >= GOAL => {
            format!(
                "Even at the speed of light, it takes {} to make {} sequential round trips.",
                format_duration(floor),
                page.calls
            )
        }
        _ if page.hedge_after.is_some_and(|delay| delay < page.way() + 10_000) => {
            "Most calls are hedged, which adds load. Try a longer hedging delay.".to_owned()
        }
        _ => "Most of that time is spent waiting for a slow server. Try hedging.".to_owned(),
    };
    MissionStatus::Open(format!("The p99 latency is {}. {why}", format_duration(late)))
}

fn harmful_hedging(drawing: &LatencyDocument) -> MissionStatus {
    let late = percentile(&drawing.pages, 99);
    let Some(without) = drawing.unhedged else {
        return MissionStatus::Open(
            "Hedging is off, so it can’t make the page slower. Turn hedging back on.".to_owned(),
        );
    };
    let both = format!(
        "The p99 latency is {} with hedging and {} without it.",
        format_duration(late),
        format_duration(without)
    );
    if late < 2 * without {
        return MissionStatus::Open(format!("{both} Every hedged request adds load to the servers."));
    }
    let because = format!(
        "{both} The hedged requests overload the servers, so responses slow down, which triggers even more hedged requests."
    );
    MissionStatus::Done { because, evidence: Vec::new() }
}
