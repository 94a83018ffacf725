//! Tests that guided runs match their narration for any network delays, and that the page reports violations.

use crate::crdt::demo::Crdt;
use crate::crdt::node::kind::{DisabledRule, Kind, Replication};
use crate::registered;
use demos_engine::conformance::cases;
use demos_engine::figure::{Demo, Entry, Figure, OptionKind, Settings, Value};
use demos_engine::picture::Picture;
use demos_engine::player::Player;
use demos_engine::run::DemoRun;
use demos_engine::sim::{CommandId, EventKind, Intervention, MessageId, NodeId, Tick};
use demos_engine::view::Html;
use demos_testing::sample;
use demos_testing::text_snapshots::{Folds, compare, compare_notes, single_option_variants};

const FIGURE: &Entry<Crdt> = &Entry::NEW;
/// The words that the narration uses for values and replicas.
const VALUES: &[&str] = &[
    "milk", "bread", "eggs", "tea", "rice", "jam", "soap", "Old", "New", "Park", "Street", "Road", "Lane",
    "like", "likes", "Laptop", "Phone", "Tablet", "Desktop", "Watch",
];

fn names(option: &str) -> &'static [&'static str] {
    let spec = Crdt::OPTIONS.iter().find(|spec| spec.name == option).unwrap();
    match spec.kind {
        OptionKind::Choice { values } => values,
        OptionKind::Integer { .. } | OptionKind::Flag { .. } => panic!("{option} is no choice"),
    }
}

fn text(name: &str, value: &str) -> (String, Value) {
    (name.to_owned(), Value::Text(value.to_owned()))
}

fn settings(scenario: &str, options: Vec<(String, Value)>, seed: u64) -> Settings {
    Settings { seed, scenario: Some(scenario.to_owned()), options }
}

fn guided(scenario: &str, options: Vec<(String, Value)>, seed: u64) -> DemoRun {
    let mut run = FIGURE.open(&settings(scenario, options, seed)).unwrap();
    while run.cues().0 > run.cues().1 {
        assert!(
            run.forward() && run.position() < 3_000,
            "{scenario}, seed {seed}, stops at cue {:?}",
            run.cues()
        );
    }
    run
}

fn notes(run: &DemoRun) -> Vec<&str> {
    run.records().iter().filter_map(|record| record.note.as_deref()).collect()
}

fn broken(run: &DemoRun) -> Option<&'static str> {
    run.verdicts().iter().find(|verdict| verdict.broken.is_some()).map(|verdict| verdict.name)
}

#[test]
fn every_guided_run_shows_all_notes_and_violates_only_its_own_law_with_three_hundred_seeds() {
    let expected = [
        ("likes", "All replicas read 6 likes. ", None),
        ("duplicates", "All replicas read 3 likes. ", None),
        ("add-and-remove", "All replicas read a cart with milk. ", None),
        ("skewed-clock", "All replicas read 12 Old Street ", Some("Every update counts once")),
        ("bytes", "Every replica has seven items. ", None),
        ("lost-write", "New Rd was written later", Some("Every update counts once")),
        ("likes-twice", "The phone’s stacks go back, and both devices show 5", None),
        ("repaired-cart", "On both devices, the book stays removed", None),
    ];
    assert_eq!(FIGURE.scenarios().len(), expected.len());
    for (scenario, last, law) in expected {
        for seed in 0..sample(cases(300, 300)) {
            let run = guided(scenario, Vec::new(), seed);
            let notes = notes(&run);
            assert!(notes.len() >= 3, "{notes:?}");
            assert!(notes.last().unwrap().starts_with(last), "{scenario}, seed {seed}: {notes:?}");
            assert_eq!(broken(&run), law, "{scenario}, seed {seed}");
        }
    }
}

#[test]
fn duplicates_count_once_with_every_type_and_replication_mode() {
    for kind in names("type") {
        for replication in names("replication") {
            for seed in 0..sample(10) {
                let run =
                    guided("duplicates", vec![text("type", kind), text("replication", replication)], seed);
                let arrivals =
                    run.records().iter().filter(|record| matches!(record.happening, EventKind::Arrival(_)));
                assert!(arrivals.count() > 6);
                assert!(
                    notes(&run).last().unwrap().starts_with("All replicas read "),
                    "{kind} by {replication}, seed {seed}"
                );
                assert_eq!(broken(&run), None, "{kind} by {replication}, seed {seed}");
            }
        }
    }
}

#[test]
fn a_removal_wins_in_a_two_phase_set_and_a_register_of_many_values_forgets_nothing() {
    for seed in 0..sample(50) {
        let run = guided("add-and-remove", vec![text("type", "2p-set")], seed);
        assert!(notes(&run).last().unwrap().starts_with("All replicas read an empty cart. "), "seed {seed}");
        let run = guided("skewed-clock", vec![text("type", "mv-register")], seed);
        assert!(notes(&run).last().unwrap().starts_with("All replicas read 7 New Road "), "seed {seed}");
    }
}

#[test]
fn deltas_are_shorter_than_states_and_the_page_says_what_a_wrong_clock_lost() {
    let mut player = Player::new(FIGURE, "f", settings("bytes", Vec::new(), 3), None).unwrap();
    player.handle("goto:300", "");
    let bench = player.region("bench").into_string();
    let number = |after: &str| -> u32 {
        let rest = bench.split(after).nth(1).unwrap();
        rest.chars().take_while(char::is_ascii_digit).collect::<String>().parse().unwrap()
    };
    assert!(number(" messages, ") < number("would have taken "), "{bench}");
    let mut player = Player::new(FIGURE, "f", settings("skewed-clock", Vec::new(), 3), None).unwrap();
    assert!(!player.region("bench").as_str().contains("class=\"proof\""), "the answer isn't told beforehand");
    player.handle("goto:300", "");
    let bench = player.region("bench").into_string();
    assert!(bench.contains("class=\"proof\""), "{bench}");
}

/// The traffic that the page reports: the number of messages, their size in bytes, and the size that whole states would
/// have had. The last number is omitted for state-based replication.
fn tally(run: &DemoRun) -> Vec<u32> {
    let mut html = Html::new();
    Picture::of(run, run.now().time()).live().write_panel(&mut html);
    let bench = html.into_string();
    let (_, rest) = bench.split_once("Sent so far: ").unwrap();
    let (line, _) = rest.split_once("</p>").unwrap();
    line.split(|letter: char| !letter.is_ascii_digit()).filter_map(|number| number.parse().ok()).collect()
}

#[test]
fn of_a_set_that_has_six_elements_deltas_are_shorter_than_states_with_every_seed() {
    let whole = ["g-set", "2p-set", "lww-set", "or-set"].map(|kind| {
        for (seed, replicas) in
            (0..sample(cases(200, 200))).map(|seed| (seed, 2 + i64::try_from(seed % 4).unwrap()))
        {
            let options = vec![text("type", kind), ("replicas".to_owned(), Value::Integer(replicas))];
            let run = guided("bytes", options, seed);
            let [_, bytes, as_states] = tally(&run)[..] else { panic!("{kind}, seed {seed}") };
            assert!(bytes < as_states, "{kind}, {replicas} replicas, seed {seed}: {bytes}, {as_states}");
            // S2's message doesn't mention the six existing elements.
            let note = notes(&run)[1];
            assert!(note.starts_with("The phone sends the delta {"), "{kind}, seed {seed}: {note}");
            assert!(!note.contains("milk") && !note.contains("Laptop"), "{kind}, seed {seed}: {note}");
        }
        notes(&guided("bytes", vec![text("type", kind)], 0))[1].to_owned()
    });
    assert_eq!(whole[0], "The phone sends the delta {soap} (13 bytes). The full state would take 38 bytes.");
}

#[test]
fn idle_replicas_send_states_but_no_deltas_and_a_lost_acknowledgment_costs_a_delta() {
    for seed in 0..sample(50) {
        for (replication, goes_on) in [("state", true), ("delta", false)] {
            let mut run = guided("bytes", vec![text("replication", replication)], seed);
            let before = tally(&run);
            run.seek(run.position() + 50);
            assert_eq!(tally(&run)[1] > before[1], goes_on, "{replication}, seed {seed}");
        }
        let mut run = guided("bytes", Vec::new(), seed);
        let at_end = tally(&run)[0];
        // Seek back to the last acknowledgment sent to S2, which is for the seventh element, and drop it.
        let (place, flight) = run
            .flights()
            .iter()
            .enumerate()
            .rfind(|(_, flight)| flight.mark.class == "ack" && flight.to == NodeId(1))
            .map(|(place, flight)| (place, flight.sent_by))
            .unwrap();
        run.seek(flight + 1);
        let message = MessageId(u32::try_from(place).unwrap());
        assert!(run.intervene(run.now(), Intervention::Drop(message)));
        while run.cues().0 > run.cues().1 {
            assert!(run.forward());
        }
        assert_eq!(tally(&run)[0], at_end + 2, "seed {seed}: the delta and its acknowledgement once more");
    }
}

#[test]
fn a_scenario_accepts_only_the_types_that_it_describes() {
    for (scenario, kinds) in [
        ("duplicates", names("type")),
        ("add-and-remove", &["2p-set", "lww-set", "or-set"]),
        ("skewed-clock", &["lww-register", "mv-register"]),
        ("bytes", &["g-set", "2p-set", "lww-set", "or-set"]),
    ] {
        for kind in names("type") {
            match FIGURE.open(&settings(scenario, vec![text("type", kind)], 1)) {
                Ok(_) => assert!(kinds.contains(kind), "{scenario} with {kind}"),
                Err(refusal) => {
                    assert!(!kinds.contains(kind), "{scenario} with {kind}");
                    let wanted = format!("`type = \"{}\"`", kinds.join("\" or \""));
                    assert_eq!(
                        refusal.message,
                        format!("`{scenario}` can't be played with `type = \"{kind}\"`")
                    );
                    assert!(refusal.hint.unwrap().contains(&wanted));
                }
            }
        }
    }
    // In the browser, the error message uses labels instead of the keys and values of a code block.
    let mut player = Player::new(FIGURE, "f", settings("skewed-clock", Vec::new(), 1), None).unwrap();
    player.handle("option:type", "or-set");
    let now = player.region("story").into_string();
    assert!(now.contains("” can't be played with “Data type” set to") && !now.contains('`'), "{now}");
}

#[test]
fn every_note_is_also_shown_with_two_replicas() {
    for (scenario, count) in [("duplicates", 3), ("add-and-remove", 4), ("skewed-clock", 3), ("bytes", 3)] {
        for (replication, folded) in [("state", 0), ("delta", 0), ("operation", 1)] {
            for seed in 0..sample(20) {
                let options =
                    vec![text("replication", replication), ("replicas".to_owned(), Value::Integer(2))];
                let run = guided(scenario, options, seed);
                // Operations are sent immediately, so the narration has no separate note about sending them.
                let expected = count - if scenario == "skewed-clock" { 0 } else { folded };
                assert_eq!(notes(&run).len(), expected, "{scenario} by {replication}, seed {seed}");
            }
        }
    }
}

#[test]
fn suggested_experiments_have_the_stated_outcome() {
    for seed in 0..20 {
        // If S1's clock is advanced at the start, its removal wins. Otherwise, S2's simultaneous addition wins.
        let options = vec![text("type", "lww-set")];
        assert!(
            notes(&guided("add-and-remove", options.clone(), seed))
                .last()
                .unwrap()
                .starts_with("All replicas read a cart with milk. ")
        );
        let mut run = FIGURE.open(&settings("add-and-remove", options, seed)).unwrap();
        assert!(run.intervene(run.now(), Intervention::Skew(NodeId(0), 300)));
        while run.cues().0 > run.cues().1 {
            assert!(run.forward());
        }
        assert!(
            notes(&run).last().unwrap().starts_with("All replicas read an empty cart. "),
            "seed {seed}: {:?}",
            notes(&run)
        );

        // S1's clock is two seconds fast, so S2's writes lose until two seconds after S1's write, which occurs at 60
        // ms.
        let mut run = guided("skewed-clock", Vec::new(), seed);
        for (until, value) in [(2_050, "Phone: reads 12 Old Street."), (2_070, "Phone: reads 7 New Road.")] {
            while run.next_at().unwrap().0 < until {
                run.forward();
            }
            assert!(run.intervene(Tick(until), Intervention::Request(NodeId(1), CommandId::new("write-b"))));
            assert!(run.cluster().describe().contains(value), "seed {seed}: {}", run.cluster().describe());
        }

        // Without deduplication, operations count twice.
        let options = vec![text("replication", "operation"), ("once".to_owned(), Value::Flag(false))];
        let run = guided("duplicates", options, seed);
        assert!(broken(&run).is_some(), "seed {seed}");
    }
}

#[test]
fn with_a_rule_disabled_the_page_names_a_law_and_shows_the_smallest_history() {
    let rules = Crdt::OPTIONS.iter().filter(|spec| spec.is_rule());
    for (rule, broken_rule) in rules.zip(DisabledRule::ALL) {
        for (kind, name) in Kind::ALL.into_iter().zip(names("type")) {
            for (replication, how) in Replication::ALL.into_iter().zip(names("replication")) {
                let options = vec![
                    text("type", name),
                    text("replication", how),
                    (rule.name.to_owned(), Value::Flag(false)),
                ];
                let player = Player::new(FIGURE, "f", settings("duplicates", options, 1), None).unwrap();
                let bench = player.region("bench").into_string();
                let is_shown = bench.contains("class=\"proof\"");
                // A guided run asks about the effect of raw clock timestamps, so the page doesn't reveal that effect in
                // advance.
                let is_expected =
                    broken_rule.concerns(kind, replication) && broken_rule != DisabledRule::ClockAlone;
                assert_eq!(is_shown, is_expected, "{name} by {how} without {}", rule.name);
            }
        }
    }
}

#[test]
fn merging_by_sum_violates_idempotence_and_gives_a_wrong_total() {
    for seed in 0..sample(50) {
        let options = vec![("max".to_owned(), Value::Flag(false))];
        let mut run = FIGURE.open(&settings("duplicates", options, seed)).unwrap();
        run.seek(60);
        assert_eq!(broken(&run), Some("Idempotent merge"));
        assert!(!run.cluster().describe().contains("Laptop: reads 3 likes"), "{}", run.cluster().describe());
    }
}

#[test]
fn the_last_frame_shows_the_cause_and_the_outcome() {
    for (scenario, expected) in [
        ("skewed-clock", &["12 Old Street at 10:00:02.060", "so it is lost"][..]),
        (
            "add-and-remove",
            &["milk with tag Phone:1", "The merge compared milk: new tag, kept", "milk L1 removed"],
        ),
        ("likes", &["6 likes, and stores {Laptop: 3, Phone: 2, Tablet: 1}", "which changes nothing"]),
    ] {
        let scene = guided(scenario, Vec::new(), 7).describe();
        assert!(expected.iter().all(|text| scene.contains(text)), "{scene}");
    }
}

#[test]
fn the_or_set_pauses_at_the_merge_that_decides() {
    for seed in 0..sample(40) {
        let mut run = FIGURE.open(&settings("add-and-remove", Vec::new(), seed)).unwrap();
        while !notes(&run).iter().any(|note| note.contains("the removal never saw P1")) {
            assert!(run.is_guided() && run.forward(), "seed {seed}: {:?}", notes(&run));
        }

        let scene = run.describe();
        assert!(run.is_guided() && scene.contains("and then has milk P1"), "{scene}");
        assert!(run.records().iter().all(|record| !record.sentence.contains("{}")), "seed {seed}");
    }
}

#[test]
fn a_sum_is_reported_when_it_first_counts_an_update_twice() {
    let options = vec![("max".to_owned(), Value::Flag(false))];
    let mut run = FIGURE.open(&settings("likes", options, 6)).unwrap();
    while broken(&run).is_none() {
        assert!(run.forward());
    }
    assert_eq!(broken(&run), Some("Idempotent merge"));
    assert!(run.describe().contains("Phone merges a duplicate from Tablet"), "{}", run.describe());
}

#[test]
fn one_pause_shows_that_a_duplicate_has_no_effect() {
    let mut run = FIGURE.open(&settings("likes", Vec::new(), 6)).unwrap();
    while !run
        .records()
        .last()
        .and_then(|it| it.note.as_ref())
        .is_some_and(|it| it.contains("changes nothing"))
    {
        assert!(run.is_guided() && run.forward());
    }
    let scene = run.describe();
    assert!(scene.contains("gets a duplicate from Tablet, which changes nothing"), "{scene}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_scene_fits_with_every_type_and_every_replication() {
    for (kind, replication) in
        names("type").iter().flat_map(|kind| names("replication").iter().map(move |how| (kind, how)))
    {
        for replicas in [3, 5] {
            let count = ("replicas".to_owned(), Value::Integer(replicas));
            let run =
                guided("duplicates", vec![text("type", kind), text("replication", replication), count], 1);
            assert_eq!(run.scene_problems(run.now().time()), [""; 0], "{kind} by {replication}");
        }
    }
}

#[test]
fn the_liveness_property_is_unmet_until_every_update_has_spread() {
    let mut run = guided("duplicates", Vec::new(), 1);
    let unmet = |run: &DemoRun| run.cluster().liveness(0).unwrap().unmet;
    assert_eq!(unmet(&run), None);
    assert!(run.intervene(run.now(), Intervention::Request(NodeId(0), CommandId::USUAL)));
    assert!(unmet(&run).is_some());
}

#[test]
fn a_sum_that_outgrows_the_counter_is_reported_as_an_overflow() {
    let options = vec![("max".to_owned(), Value::Flag(false))];
    let mut run = FIGURE.open(&settings("duplicates", options, 1)).unwrap();
    run.seek(900);
    assert_eq!(run.cluster().describe().matches("overflow").count(), 3, "{}", run.cluster().describe());
}

#[test]
fn a_guided_run_opens_on_the_state_that_its_question_describes() {
    let opening = |scenario| FIGURE.open(&settings(scenario, Vec::new(), 9)).unwrap().cluster().describe();
    for scenario in ["add-and-remove", "bytes"] {
        assert!(!opening(scenario).contains("{}"), "{}", opening(scenario));
    }
}

#[test]
fn every_type_supports_the_requests_that_it_offers() {
    for kind in names("type") {
        let mut run = guided("duplicates", vec![text("type", kind)], 4);
        let id = NodeId(0);
        let at = run.now();
        let position = run.position();
        let asks = run.requests(id);
        assert!(!asks.is_empty());
        for (ask, label) in asks {
            assert!(run.intervene(at, Intervention::Request(id, ask)), "{label}");
            let said = &run.records()[position].sentence;
            assert!(said.starts_with("Laptop ") && !said.contains("rejects"), "{label}: {said}");
            run.seek(position);
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_guided_run_ends_and_matches_its_snapshot_for_every_choice() {
    let mut variants = single_option_variants(FIGURE);
    for kind in names("type") {
        for replication in names("replication") {
            let chosen = vec![text("type", kind), text("replication", replication)];
            for rule in Crdt::OPTIONS.iter().filter(|spec| spec.is_rule()) {
                variants.push([chosen.clone(), vec![(rule.name.to_owned(), Value::Flag(false))]].concat());
            }
            for (name, value) in [("replicas", 2), ("replicas", 5), ("gossip", 50), ("duplication", 0)] {
                variants.push([chosen.clone(), vec![(name.to_owned(), Value::Integer(value))]].concat());
            }
            variants.push(chosen);
        }
    }
    let folds = Folds { words: VALUES, verbatim: &[] };
    compare_notes("what_crdts_tell", registered("crdt"), &folds, &variants);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn its_text_matches_the_snapshot() {
    compare(
        "what_crdts_say",
        &[registered("crdt")],
        &Folds { words: VALUES, verbatim: &["describe", "picture, g aria-label"] },
        &[
            &[],
            &[("type", 0), ("max", 0)],
            &[("type", 1), ("replication", 1), ("loss", 20), ("duplication", 30)],
            &[("type", 2), ("replication", 2)],
            &[("type", 3), ("tombstones", 0), ("replication", 1)],
            &[("type", 3), ("replication", 2), ("once", 0), ("duplication", 50)],
            &[("type", 4), ("tie-break", 0)],
            &[("type", 4), ("causal-stamps", 0)],
            &[("type", 4), ("replication", 1)],
            &[("type", 5), ("context", 0)],
            &[("type", 5), ("replication", 2), ("causal-order", 0), ("tags", 0)],
            &[("type", 6), ("replication", 1)],
            &[("type", 6), ("tie-break", 0)],
            &[("type", 7), ("replicas", 2)],
            &[("type", 7), ("replication", 2), ("context", 0)],
        ],
    );
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn four_replicas_fit_on_a_phone_in_every_guided_run() {
    for scenario in FIGURE.scenarios() {
        let options = vec![("replicas".to_owned(), Value::Integer(4))];
        // The module's lessons need exactly two devices.
        let mut run = match FIGURE.open(&settings(scenario.id, options, 0)) {
            Err(error) if error.message.ends_with("can't be played with `replicas = 4`") => continue,
            run => run.unwrap(),
        };
        while run.is_guided() && run.forward() {
            let cursor = run.now().time();
            assert_eq!(run.scene_problems(cursor), [""; 0], "{}", scenario.id);
        }
    }
}

#[test]
fn compare_in_free_play_turns_off_the_rule_that_the_type_depends_on() {
    for (kind, rule) in [("g-counter", "max"), ("or-set", "context"), ("2p-set", "tombstones")] {
        let options = vec![("type".to_owned(), Value::Text(kind.to_owned()))];
        let mut player = Player::new(FIGURE, "f", settings("likes", options, 0), None).unwrap();
        player.handle("free-play", "");
        player.handle("more", "");
        let tools = player.region("tools").into_string();
        assert!(tools.contains(&format!("data-do=\"compare:{rule}\"")), "{kind}: {tools}");
    }
}
