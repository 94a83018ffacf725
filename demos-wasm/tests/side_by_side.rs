//! Tests side-by-side runs, comparing every option of every demo with another of its values.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

use demos::conformance::cases;
use demos::demos::find_run;
use demos::figure::{Figure, OptionSpec, Settings};
use demos::player::{Player, parse_settings};
use demos::run::DemoRun;
use demos::sim::{Record, Tick, Weight};
use demos::view::Html;

use crate::selected;

/// The maximum time difference at which matching events in the two runs count as the same event, in milliseconds.
const NEAR: u64 = 100;
/// The number of steps of each run to search for a divergence.
const STEPS: usize = 2_000;

/// The demo and option that are exempt from comparison, because each of the demo's guided runs depends on the initial
/// cluster membership.
const FIXED: (&str, &str) = ("raft-membership", "members");

/// A run and a comparison run in which one option has a different value.
struct Pair {
    figure: &'static dyn Figure,
    option: &'static OptionSpec,
    settings: Settings,
    player: Player,
}

impl Pair {
    /// Opens a guided run alongside a comparison run that changes `option`. Returns `None` if the guided run doesn't
    /// allow another value.
    fn open(figure: &'static dyn Figure, option: &'static OptionSpec, scenario: &str) -> Option<Self> {
        let settings = Settings { seed: 7, scenario: Some(scenario.to_owned()), options: Vec::new() };
        let mut player = Player::new(figure, "f", settings.clone(), None).unwrap();
        player.handle("beside", option.name);
        beside(&player).is_some().then_some(Self { figure, option, settings, player })
    }

    /// Returns one pair of runs for every option of every demo, rotating through the demo's guided runs.
    fn all() -> impl Iterator<Item = Self> {
        selected().filter_map(|entry| entry.run()).flat_map(|figure| {
            let scenarios = figure.scenarios();
            figure.options().iter().enumerate().filter_map(move |(place, option)| {
                let mut turns = scenarios.iter().cycle().skip(place).take(scenarios.len());
                let pair = turns.find_map(|scenario| Self::open(figure, option, scenario.id));
                let name = (figure.info().id, option.name);
                assert_eq!(pair.is_none(), name == FIXED, "{name:?}: whether nothing goes beside it");
                pair
            })
        })
    }

    /// Opens a standalone run with the same settings as the comparison run.
    fn other(&self) -> DemoRun {
        let option = beside(&self.player).unwrap().replace(':', "=");
        let settings = Settings { options: parse_settings(&option).options, ..self.settings.clone() };
        self.figure.open(&settings).unwrap()
    }

    fn comparison_html(&self) -> String {
        self.player.region("compare").into_string()
    }

    fn name(&self) -> String {
        format!("{}, {}: {}", self.figure.info().id, self.option.name, self.player.fragment())
    }
}

/// Returns the `beside` field of the player's shared link, which holds the option and value that the comparison run
/// uses.
fn beside(player: &Player) -> Option<String> {
    player.fragment().split(';').find_map(|field| Some(field.strip_prefix("beside=")?.to_owned()))
}

fn notice(player: &Player) -> String {
    let story = player.region("story").into_string();
    let text = story.split_once("role=\"status\">").and_then(|(_, rest)| rest.split('<').next());
    text.unwrap_or_default().to_owned()
}

fn raft(settings: Settings) -> Player {
    let mut player = Player::new(find_run("raft-election").unwrap(), "f", settings, None).unwrap();
    player.handle("lab", "");
    player
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_comparison_run_uses_the_same_seed_and_the_other_value() {
    for mut pair in Pair::all() {
        let mut here = pair.figure.open(&pair.settings).unwrap();
        let mut there = pair.other();
        for _ in 0..cases(3, 10) {
            let (position, cursor) = (pair.player.position(), pair.player.cursor());
            here.seek(position);
            there.seek(position);
            let is_like =
                |(a, b): (&Record, &Record)| (a.at, a.node, &a.sentence) == (b.at, b.node, &b.sentence);
            let is_same = there.position() == position
                && here.records().iter().zip(there.records()).take(position).all(is_like);
            if !is_same {
                there.seek(0);
            }
            // While the runs match, exclude events at this exact time that the first run hasn't reached.
            let has_happened = |at: Tick| at.time() < cursor || !is_same && at.time() == cursor;
            while there.next_at().is_some_and(has_happened) && there.forward() {}
            let mut picture = Html::new();
            there.picture(cursor.max(there.now().time()), None, false, &mut picture);
            let picture = picture.named(pair.figure.names()).into_string();
            assert!(pair.comparison_html().contains(&picture), "{}", pair.name());
            pair.player.handle("next", "");
        }
    }
}

/// Returns the time of the run's next event, in milliseconds. All earlier events have already been recorded.
fn known_before(run: &DemoRun) -> u64 {
    run.next_at().map_or(u64::MAX, |next| next.0)
}

/// Returns the first significant event in `ours` after `since` that has no counterpart in `theirs`.
fn first_unmatched_event<'run>(ours: &'run [Record], theirs: &[Record], since: Tick) -> Option<&'run Record> {
    let is_like = |our: &Record, their: &Record| {
        our.at.0.abs_diff(their.at.0) <= NEAR
            && (our.node, &our.sentence) == (their.node, &their.sentence)
            && our.violation.is_some() == their.violation.is_some()
    };
    ours.iter()
        .filter(|our| our.at > since && our.weight == Weight::Important)
        .find(|our| !theirs.iter().any(|their| is_like(our, their)))
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn two_runs_are_shown_from_where_they_first_differ_in_what_matters() {
    let mut differing = Vec::new();
    for mut pair in Pair::all() {
        let (mut here, mut there) = (pair.figure.open(&pair.settings).unwrap(), pair.other());
        let (opening, since) = (here.opening(), here.now());
        here.seek(STEPS);
        let end = known_before(&here);
        // Limit the steps if the first run goes idle, because the other run may continue forever.
        while there.next_at().is_some_and(|next| next.0 < end)
            && (end < u64::MAX || there.position() < STEPS)
            && there.forward()
        {}
        let first_unmatched = [
            first_unmatched_event(here.records(), there.records(), since),
            first_unmatched_event(there.records(), here.records(), since),
        ];
        let certain = end.min(known_before(&there)).saturating_sub(2 * NEAR);
        let at =
            first_unmatched.into_iter().flatten().map(|first| first.at).min().filter(|at| at.0 < certain);
        let Some(at) = at else {
            // The player searches further ahead than this test, so it may find a later divergence.
            let looked_at = here.records().iter().filter(|record| record.at.0 < certain).count();
            let is_later =
                pair.comparison_html().contains("They diverge") && pair.player.position() >= looked_at;
            let is_same = pair.comparison_html().contains("No significant difference")
                && pair.player.position() == opening;
            assert!(is_later || is_same, "{}: {}", pair.name(), pair.comparison_html());
            continue;
        };
        differing.push(pair.figure.info().id);
        let before = here.records().iter().filter(|record| record.at < at).count();
        assert_eq!(pair.player.position(), before, "{}: {at}, {}", pair.name(), pair.comparison_html());
        assert!(
            pair.comparison_html().contains(&format!("They diverge at {at}.")),
            "{}: {}",
            pair.name(),
            pair.comparison_html()
        );
        // Step until the divergence, or until this run has no more events.
        while pair.player.cursor() < at.time() {
            let position = pair.player.position();
            pair.player.handle("next", "");
            if pair.player.position() == position {
                break;
            }
        }
        if pair.player.cursor() < at.time() {
            continue;
        }
        // Only the Lab says how the runs differ.
        pair.player.handle("lab", "");
        let comparison = pair.comparison_html();
        let (_, differs) = comparison
            .split_once("The runs diverge at")
            .unwrap_or_else(|| panic!("{}: {comparison}", pair.name()));
        let near = first_unmatched
            .map(|first| first.filter(|first| first.at.0 <= at.0 + NEAR).map(|first| &first.sentence));
        let is_shared = near[0] == near[1];
        for first in first_unmatched {
            let mut sentence = Html::new();
            match first.filter(|first| first.at.0 <= at.0 + NEAR) {
                Some(first) if is_shared && first.violation.is_none() => {
                    demos::put!(sentence, "<span>No invariant")
                }
                Some(_) if is_shared => demos::put!(sentence, "<span>The invariant"),
                Some(first) => demos::put!(sentence, "<span>{}", first.sentence),
                None => demos::put!(sentence, "<span>Nothing comparable happens."),
            }
            let sentence = sentence.named(pair.figure.names()).into_string();
            assert!(differs.contains(&sentence), "{}: {sentence} {differs}", pair.name());
        }
    }
    differing.dedup();
    let all: Vec<&str> = selected().filter_map(|entry| entry.run()).map(|figure| figure.info().id).collect();
    assert_eq!(differing, all, "each demo has a setting that makes a difference");
}

#[test]
fn an_option_can_be_compared_with_any_value_and_undo_removes_the_comparison() {
    let mut player = raft(Settings { seed: 7, ..Settings::default() });
    let before = player.fragment();
    player.handle("beside", "nodes");
    // The arrow keys change a number field in steps of one, so every value in range must be accepted, including the
    // value that the main run uses.
    for nodes in ["3", "4", "5", "6", "7"] {
        player.handle("beside:nodes", nodes);
        assert_eq!(beside(&player), Some(format!("nodes:{nodes}")), "{}", notice(&player));
        let compare = player.region("compare").into_string();
        let (drawing, _) = compare.split_once("</svg>").unwrap();
        assert_eq!(drawing.matches("class=\"node").count().to_string(), nodes);
        let field = format!("value=\"{nodes}\" data-do=\"beside:nodes\">");
        assert!(player.region("head").as_str().contains(&field), "{}", player.region("head").as_str());
    }
    for (value, why) in [("99", "out of range"), ("many", "must be an integer"), ("", "must be an integer")] {
        player.handle("beside:nodes", value);
        assert!(notice(&player).contains(why), "{value}: {}", notice(&player));
        assert_eq!(beside(&player).as_deref(), Some("nodes:7"));
    }
    player.handle("undo", "");
    assert_eq!(player.fragment(), before, "where the reader was before the first of them");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn undo_takes_back_what_was_done_to_both_runs_first() {
    let mut player = raft(Settings { seed: 7, ..Settings::default() });
    player.handle("crash:1", "");
    let before = player.fragment();
    // Without writes, the runs don't diverge, so the position doesn't change.
    player.handle("beside", "commit-rule");
    player.handle("crash:2", "");
    assert!(player.fragment().contains("c2"), "{}", player.fragment());
    player.handle("undo", "");
    assert!(beside(&player).is_some() && !player.fragment().contains("c2"), "{}", player.fragment());
    player.handle("undo", "");
    assert_eq!(player.fragment(), before);
    player.handle("undo", "");
    assert!(!player.fragment().contains("c1"), "{}", player.fragment());
}

#[test]
fn a_comparison_persists_into_the_next_run() {
    let mut player = raft(Settings { seed: 7, ..Settings::default() });
    player.handle("beside", "nodes");
    player.handle("beside:nodes", "3");
    player.handle("new-seed", "");
    assert_eq!(beside(&player).as_deref(), Some("nodes:3"), "another seed for both");
    player.handle("option:nodes", "3");
    assert_eq!(beside(&player).as_deref(), Some("nodes:5"), "the two change places");
    player.handle("beside", "");
    assert_eq!((beside(&player), player.region("compare").as_str()), (None, ""));
}

#[test]
fn a_link_restores_its_comparison_or_reports_why_and_changes_nothing() {
    let version = find_run("raft-election").unwrap().version();
    for (link, why) in [
        ("beside=", "is missing a value"),
        ("beside=nodes", "is missing a value"),
        ("beside=:", "there is no option"),
        ("beside=seed:8", "there is no option"),
        ("beside=<b>:1", "there is no option"),
        ("beside=nodes:", "must be an integer"),
        ("beside=nodes:3:4", "must be an integer"),
        ("beside=nodes:99999999999999999999", "must be an integer"),
        ("beside=nodes:-1", "out of range"),
        ("beside=commit-rule:2", "must be true or false"),
        ("beside=nodes:3;scenario=figure-8", "can't be played with"),
        ("beside=nodes:3;at=99999999999;v=3", "too long to replay"),
    ] {
        let mut player = raft(Settings { seed: 7, ..Settings::default() });
        player.handle("beside", "nodes");
        let before = (player.fragment(), player.region("compare"));
        assert!(!player.restore(&format!("demo:f:seed=1;{link}")), "{link}");
        assert!(notice(&player).contains(why), "{link}: {}", notice(&player));
        assert!(!player.region("story").as_str().contains("<b>"), "{link}");
        assert_eq!((player.fragment(), player.region("compare")), before, "{link}");
    }
    // If a link has two `beside` fields, the first is used. A position past the end of the run is clamped.
    let mut player = raft(Settings::default());
    let link = format!("demo:f:seed=1;beside=nodes:3;beside=nodes:99;v={version};at=9999;do=5.9.c9,x,7.9.c1");
    assert!(player.restore(&link), "{}", notice(&player));
    assert_eq!(beside(&player).as_deref(), Some("nodes:3"));
    // Restoring a link without a `beside` field closes the current comparison.
    assert!(player.restore("demo:f:seed=1"));
    assert_eq!(beside(&player), None);
}

#[test]
fn a_divergence_in_an_event_that_both_runs_share_is_described_by_its_consequence() {
    let settings = Settings { scenario: Some("add-and-remove".to_owned()), ..Settings::default() };
    let mut player = Player::new(find_run("crdt").unwrap(), "f", settings, None).unwrap();
    player.handle("beside", "context");
    player.handle("pass", "");
    player.handle("lab", "");
    let html = player.region("compare").into_string();
    let differs = html.split_once("The runs diverge at").unwrap().1.split("</p>").next().unwrap();
    assert!(
        differs.contains("<span>No invariant is violated.") && differs.contains("<span>The invariant"),
        "{differs}"
    );
}

#[test]
fn runs_whose_timers_differ_are_not_said_to_match() {
    let mut player = raft(Settings { seed: 7, ..Settings::default() });
    player.handle("beside", "timeout");
    player.handle("goto:5", "");
    let comparison = player.region("compare").into_string();
    assert!(
        comparison.contains("differ only in timers") && !comparison.contains("match so far"),
        "{comparison}"
    );
}
