//! Tests that the drawings show the cause and outcome of each guided run, and stay legible with any options.

use std::collections::BTreeSet;

use crate::registered;

use demos_engine::conformance::free_play::Trial;
use demos_engine::player::{Player, pace, parse_settings};
use demos_engine::run::DemoRun;
use demos_engine::scene::Arrangement;
use demos_engine::sim::{Groups, Intervention, NodeId, Rng, Weight};
use demos_engine::view::Html;

/// The start of the path of a ballot in flight.
const BALLOT_PATH: &str = "M2.5 .5h13";

/// Plays a guided run to the first pause whose narration contains `words`, or to its last pause if `words` is empty.
pub(super) fn pause(demo: &str, settings: &str, words: &str) -> DemoRun {
    let settings = parse_settings(&format!("scenario={settings}"));
    let mut run = pace::guided(registered(demo), &settings).unwrap();
    let mut pauses =
        run.records().iter().enumerate().filter_map(|(step, it)| Some((step, it.note.as_ref()?)));
    let found =
        if words.is_empty() { pauses.next_back() } else { pauses.find(|(_, note)| note.contains(words)) };
    let step = found.unwrap_or_else(|| panic!("no pause says “{words}”")).0;
    run.seek(step + 1);
    run
}

pub(super) fn svg(run: &DemoRun, milliseconds_later: u64) -> String {
    let mut html = Html::new();
    run.static_picture(
        Arrangement::Wide,
        demos_engine::sim::Tick(run.now().0 + milliseconds_later).time(),
        &mut html,
    );
    html.as_str().to_owned()
}

/// Returns the drawing's visible labels, separated by `|`.
pub(super) fn labels(run: &DemoRun) -> String {
    let svg = svg(run, 0);
    let texts = svg.split("<text").skip(1).filter_map(|rest| rest.split(['>', '<']).nth(1));
    format!("|{}|", texts.collect::<Vec<_>>().join("|"))
}

/// The number of hollow log entries, not counting the sample in their legend.
fn hollow_entries(run: &DemoRun) -> usize {
    let is_entry =
        |token: &&str| token.split_once('>').is_some_and(|it| it.1.starts_with("<rect class=\"tint"));
    svg(run, 0).split("<g class=\"token\"").skip(1).filter(is_entry).count()
}

/// The colors of the outlines around cells.
pub(super) fn outlines(run: &DemoRun) -> Vec<String> {
    let picture = svg(run, 0);
    picture
        .split("<rect class=\"group c-")
        .skip(1)
        .map(|rest| rest.split('"').next().unwrap().to_owned())
        .collect()
}

fn assert_endings(demo: &str, cases: &[(&str, &str)]) {
    for (settings, expected) in cases {
        let text = labels(&pause(demo, settings, ""));
        for label in expected.split("; ") {
            assert!(text.contains(&format!("|{label}|")), "{settings}: no “{label}” in {text}");
        }
    }
}

#[test]
fn the_last_frame_of_an_election_keeps_its_cause() {
    assert_endings(
        "raft-election",
        &[
            ("leader-crash;seed=7", "leader; term 2 votes; 4 of 5: majority"),
            ("split-vote", "term 4 votes; 1 each; ran out together"),
            ("partition", "S3, S4 deleted x=2; 5 of 5|store the entry|x=3 committed"),
            ("figure-8", "S2, S3 deleted x=2; term 3"),
            ("figure-8;commit-rule=false", "commit missing"),
        ],
    );
}

#[test]
fn the_last_frame_shows_what_clients_saw() {
    assert_endings(
        "raft-log",
        &[
            ("write", "x=1 OK; 3 of 3|store the entry|x=1 committed"),
            ("figure-7", "S4, S5, S6, S7 deleted entries; 6 of 6|followers have S1’s log"),
            ("stale-read", "x is 2"),
            ("stale-read;read-confirmation=false", "stale: 1; wrong result"),
            ("retry", "retry; x is 3"),
            ("retry;session-dedup=false", "stale: 1"),
        ],
    );
}

#[test]
fn the_last_pause_of_two_changes_reports_the_election_of_s1() {
    for rule in [true, false] {
        let run = pause("raft-membership", &format!("two-changes;seed=1;membership-rule={rule}"), "");
        let note = run.records()[run.position() - 1].note.as_deref().unwrap();
        assert!(note.starts_with("S1 wins the election. "), "{note}");
    }
}

#[test]
fn membership_shows_the_old_and_the_new_majority() {
    assert_endings(
        "raft-membership",
        &[
            ("learner", "promote S4; old voters; replaced; new voters; 4 of 4|a majority"),
            ("rivals;seed=2", "one vote; old voters|for S1|for S2|for S2|2 of 3|S2 wins; 2 of 4|S1 lost"),
            ("rivals;seed=1", "one vote; 1 of 3|S2 lost; 3 of 4|S1 wins"),
            ("joint", "new only|committed; removed; old voters|voter|voter|voter|replaced"),
            (
                "two-changes;membership-rule=false",
                "no overlap; S1’s voters; 3 of 5|can decide; S2’s voters; 2 of 3|can decide",
            ),
            ("snapshot", "snapshot x=6"),
        ],
    );
    let rejected = labels(&pause("raft-membership", "two-changes", "rejects the request"));
    assert!(rejected.contains("|remove S1|rejected|"), "{rejected}");
    let joint = labels(&pause("raft-membership", "joint", "appends the joint"));
    assert_eq!(joint.matches("1 of 3|needs 2|").count(), 2, "{joint}");
    assert!(joint.contains("|needs both majorities|"), "{joint}");
}

#[test]
fn a_learner_stays_outside_the_voters_until_its_promotion() {
    let behind = labels(&pause("raft-membership", "learner", "everything that it has missed"));
    assert!(
        behind.contains("|voters|stores it|stores it|stores it|3 of 3|") && behind.contains("|joining|"),
        "{behind}"
    );
    assert!(behind.contains("|standby|"), "the run suggests adding the spare server: {behind}");
    let level = labels(&pause("raft-membership", "learner", "promotes it"));
    assert!(level.contains("|1 of 4|needs 3|"), "{level}");
}

#[test]
fn a_write_commits_without_the_slow_and_the_crashed_server() {
    let run = pause("raft-log", "majority;seed=26", "only the leader knows");
    let text = labels(&run);
    assert!(
        text.contains("|3 of 5|acknowledged|x=3 committed|")
            && text.contains("|slow|")
            && text.contains("|crashed|"),
        "{text}"
    );
}

#[test]
fn a_vote_is_dashed_exactly_while_it_is_on_its_wire() {
    for (settings, words) in [("old-log;seed=2", "and it wins"), ("leader-crash;seed=11", "on its way")] {
        let run = pause("raft-election", settings, words);
        let picture = svg(&run, 0);
        let dashed = picture.split("<rect class=\"hollow dashed").skip(1);
        let pending = dashed
            .filter(|rest| {
                rest.split("</text>").next().unwrap().trim_end_matches(char::is_numeric).ends_with('S')
            })
            .count();
        assert!(pending > 0, "{settings}");
        assert_eq!(picture.matches(BALLOT_PATH).count(), pending, "{settings}");
    }
}

#[test]
fn the_election_restriction_ends_with_both_majorities_and_their_overlap() {
    let run = pause("raft-election", "old-log;seed=2", "");
    let text = labels(&run);
    for part in [
        "|term 2 votes|no: has x=1|no: has x=1|for S5|for S5|2 of 5|S5 lost|",
        "|term 3 votes|for S2|for S2|for S2|for S2|4 of 5|S2 wins|",
        "|in both majorities|copied afterward|3 of 5|stored x=1|",
    ] {
        assert!(text.contains(part), "no {part} in {text}");
    }
    assert_eq!(outlines(&run), ["purple", "green"]);
    assert!(run.describe().contains("In both majorities: S2, S3"), "{}", run.describe());
}

#[test]
fn a_refusal_shows_both_the_voters_entry_and_the_candidates_gap() {
    let text = labels(&pause("raft-election", "old-log;seed=2", "refuse"));
    assert!(
        text.contains("|any 3 voters include a server with x=1|lacks x=1|") && text.contains("|no: has x=1|"),
        "{text}"
    );
}

#[test]
fn each_pause_of_a_search_shows_its_question_and_its_answer() {
    for (words, headline) in [
        ("partition heals", "term 2 at index 4?|S1 asks S2"),
        ("no entry at index 4", "term 2 at index 4?|No, S2 has nothing there: step back"),
        ("back to index 3", "term 2 at index 3?|No, S2 has term 1: step back"),
        ("back to index 2", "term 1 at index 2?|S1 asks S2"),
        ("", "term 1 at index 2?|Yes: equal so far, copy the rest"),
    ] {
        for seed in 1..4 {
            let text = labels(&pause("raft-log", &format!("conflict;seed={seed}"), words));
            assert!(text.contains(headline) && !text.contains("Ann") && !text.contains("votes"), "{text}");
        }
    }
}

#[test]
fn a_deleted_entry_is_dashed_only_if_it_was_never_committed() {
    let boxes = |settings, class: &str| svg(&pause("raft-election", settings, ""), 0).matches(class).count();
    let lost = "old-log;seed=2;up-to-date=false";
    assert_eq!(boxes(lost, "<rect class=\"solid c-red"), 2);
    assert_eq!(boxes(lost, "<rect class=\"hollow dashed c-blue"), 0);
    assert_eq!(boxes("partition;seed=21", "<rect class=\"hollow dashed c-blue"), 2);

    let lost = labels(&pause("raft-election", "old-log;seed=2;up-to-date=false", ""));
    assert!(lost.contains("|S2, S3 deleted x=1 (committed)|"), "{lost}");
}

#[test]
fn a_vote_is_not_split_while_a_candidate_can_win() {
    let mut trial = Trial::new(registered("raft-election"), "", 0).unwrap();
    ["hurry:2", "hurry:3", "hurry:4"].into_iter().for_each(|action| trial.act(action));
    let text = labels(trial.player.run());
    assert!(text.contains("|1 each") && !text.contains("split"), "{text}");
}

#[test]
fn an_entry_that_was_applied_by_mistake_is_not_drawn_as_uncommitted() {
    let run = pause("raft-log", "conflict;seed=1;consistency-check=false", "");
    let text = labels(&run);
    assert!(text.contains("|S2 applied a wrong entry|") && !text.contains("not committed"), "{text}");
    assert_eq!(svg(&run, 0).matches("<rect class=\"solid c-red").count(), 1);
}

#[test]
fn a_reply_names_its_request() {
    let mut trial = Trial::new(registered("raft-log"), "", 0).unwrap();
    ["request:65:", "pass", "request:1:"].into_iter().for_each(|action| trial.act(action));
    let text = labels(trial.player.run());
    assert!(
        text.contains("|x=2 OK|") && text.contains("|x=3 not committed|") && !text.contains("|OK|"),
        "{text}"
    );
}

#[test]
fn the_last_note_of_a_write_agrees_with_the_clients_status() {
    for seed in [1, 2, 26] {
        let run = pause("raft-log", &format!("majority;seed={seed}"), "");
        let note = run.records()[run.position() - 1].note.as_deref().unwrap();
        assert_eq!(labels(&run).contains("|waiting|"), note.contains("on its way"), "{note}");
    }
}

#[test]
fn a_won_election_beside_the_logs_does_not_look_like_a_commit() {
    let run = pause("raft-log", "figure-8", "is elected for term 5");
    assert!(labels(&run).contains("|3 of 5|S5 wins|"), "{}", labels(&run));
    assert!(!outlines(&run).contains(&"green".to_owned()));
}

#[test]
fn the_log_demo_counts_an_open_election_without_a_column_of_votes() {
    let mut trial = Trial::new(registered("raft-log"), "", 0).unwrap();
    ["crash:1", "hurry:2"].into_iter().for_each(|action| trial.act(action));
    let text = labels(trial.player.run());
    assert!(text.contains("|1 of 5|votes for S2|") && !text.contains("|for S2|"), "{text}");
}

#[test]
fn a_crashed_leader_loses_its_crown() {
    let mut run = pause("raft-election", "old-log;seed=2", "");
    let crowns = |run: &DemoRun| svg(run, 0).matches("M3 19L1.5 6.5").count();
    assert_eq!(crowns(&run), 1);
    assert!(run.intervene(run.now(), Intervention::Crash(NodeId(1))));
    assert_eq!(crowns(&run), 0);
}

#[test]
fn cutting_several_links_at_once_names_all_of_them() {
    let mut run = registered("raft-log").open(&parse_settings("scenario=majority;seed=26")).unwrap();
    for (from, to) in [(0, 2), (2, 0), (0, 3), (3, 0), (1, 3), (3, 1)] {
        assert!(run.intervene(run.now(), Intervention::Cut(NodeId(from), NodeId(to))));
    }
    let sentence = &run.records()[run.position() - 1].sentence;
    assert!(sentence.starts_with("The links S1–S3, S1–S4, and S2–S4 are cut"), "{sentence}");
}

#[test]
fn with_pre_vote_the_tally_shows_the_candidate_that_the_narration_names() {
    let run = pause("raft-election", "election;pre-vote=true", "first to win a pre-vote");
    assert!(!labels(&run).contains("pre-votes|"), "{}", labels(&run));
}

#[test]
fn only_the_leader_knows_of_a_commit_at_first() {
    let stored = pause("raft-log", "write", "A follower stores");
    assert!(
        labels(&stored).contains("|1 of 3|acknowledged|x=1 not committed|")
            && !labels(&stored).contains("|x=1 committed|")
    );
    let committed = pause("raft-log", "write", "only the leader knows");
    assert!(labels(&committed).contains("|2 of 3|acknowledged|x=1 committed|"));
    assert_eq!([stored, committed, pause("raft-log", "write", "")].each_ref().map(hollow_entries), [0, 2, 0]);
}

#[test]
fn a_restart_does_not_make_a_committed_entry_look_tentative() {
    let mut run = pause("raft-log", "figure-8", "Index 1 is committed");
    assert!(!svg(&run, 0).contains("<rect class=\"hollow dashed"));
    assert_eq!(hollow_entries(&run), 1, "S1 has forgotten its commit index");
    run = pause("raft-log", "figure-8", "S1 is the leader of term 2");
    assert!(svg(&run, 0).contains("<rect class=\"hollow dashed"), "x=2 is tentative");
}

#[test]
fn a_crash_does_not_change_which_commits_a_server_is_shown_to_know() {
    let mut trial = Trial::new(registered("raft-log"), "", 0).unwrap();
    // The restart resets the commit index.
    for (action, is_unaware) in [("crash:1", false), ("restart:1", true), ("crash:1", true)] {
        trial.act(action);
        let labels = labels(trial.player.run());
        assert_eq!(labels.contains("unaware of the commit"), is_unaware, "{action}: {labels}");
    }
}

#[test]
fn an_overwritten_entry_is_marked_from_that_step_on() {
    let mut run = pause("raft-election", "partition;seed=7;nodes=3", "");
    let step = run.records().iter().position(|record| record.sentence.contains("replaces 1 entry")).unwrap();
    assert_eq!(run.records()[step].weight, Weight::Important, "playback waits for it");
    for (position, is_marked) in [(step, false), (step + 1, true), (step + 2, true), (step, false)] {
        run.seek(position);
        assert_eq!(labels(&run).contains(" deleted x=2|"), is_marked, "after {position} steps");
    }
}

#[test]
fn a_leader_that_steps_down_is_marked() {
    let text = labels(&pause("raft-election", "rejoin;seed=3", "steps down"));
    assert!(text.contains(", steps down|"), "{text}");
}

#[test]
fn an_old_entry_on_a_majority_is_counted_but_not_committed() {
    let kept = labels(&pause("raft-election", "figure-8", "does not commit it"));
    assert!(
        kept.contains("|index|") && kept.contains("|3 of 5|acknowledged|not committed: old term|"),
        "{kept}"
    );
}

#[test]
fn a_partitioned_candidate_does_not_hide_a_healthy_leader() {
    let text = labels(&pause("raft-election", "rejoin;seed=2", "one election after another"));
    assert!(
        text.contains("|leader|") && text.contains(": x=1 committed|") && text.contains("|candidate|"),
        "{text}"
    );
}

#[test]
fn the_leader_crash_run_draws_the_write_that_it_asks_about() {
    for words in ["has crashed", "has won", ""] {
        let text = labels(&pause("raft-election", "leader-crash;seed=7", words));
        assert_eq!(text.matches("|x=1").count(), 5, "{text}");
    }
}

#[test]
fn the_leader_crash_narration_mentions_the_pre_vote() {
    let run = pause("raft-election", "leader-crash;seed=7;pre-vote=true", "timer ran out");
    assert!(run.records()[run.position() - 1].note.as_ref().unwrap().contains("pre-vote"));
}

#[test]
fn the_probe_of_figure_7_walks_left_until_the_logs_match() {
    for (words, walk) in [
        ("appends a write", "is asked about index 10."),
        ("steps back", "differs at index 10, then is asked about index 6."),
        ("", "differs at index 10, then differs at index 6, then matches at index 3."),
    ] {
        let description = pause("raft-log", "figure-7;seed=1", words).describe();
        assert!(description.contains(&format!("S7’s log {walk}")), "{description}");
    }

    let unchecked = pause("raft-log", "figure-7;seed=1;consistency-check=false", "appends a write");
    assert!(!unchecked.describe().contains("asked about"));
}

#[test]
fn figure_7_has_a_color_for_each_term_and_neither_folds_nor_shows_its_client() {
    let mut run = pause("raft-log", "figure-7;seed=1", "");
    for position in [run.position(), run.position() - 10, run.position() - 20] {
        run.seek(position);
        let text = labels(&run);
        assert!(text.contains("|1|2|3|4|5|6|7|8|9|10|11|") && !text.contains("Ann"), "{text}");
    }

    let picture = svg(&pause("raft-log", "figure-7;seed=1", "appends a write"), 0);
    let mut colors = BTreeSet::new();
    for entry in picture.split("<rect class=\"soft ").skip(1) {
        colors.insert(entry.split('"').next().unwrap());
    }
    assert_eq!(colors.len(), 8, "{colors:?}");
}

#[test]
fn a_lesson_and_free_play_have_their_servers_and_rows_in_the_same_places() {
    for (demo, scenario) in [
        ("raft-election", "old-log"),
        ("raft-log", "figure-7"),
        ("raft-log", "stale-read"),
        ("raft-membership", "rivals"),
    ] {
        let settings = format!("scenario={scenario}");
        let lesson = Player::new(registered(demo), "", parse_settings(&settings), None).unwrap();
        let free = Trial::new(registered(demo), &settings, 0).unwrap().player;
        assert!(free.region("picture").as_str().contains("<button"), "{scenario}");

        let positions = |player: &Player| -> Vec<String> {
            let picture = player.region("picture").into_string();
            let names = picture.split("<text").filter(|text| text.contains(">S2</text>"));
            names
                .map(|text| text.split_once(" x=").unwrap().1.split(" font").next().unwrap().to_owned())
                .collect()
        };
        assert_eq!(positions(&lesson).len(), 2, "one on the ring, and one in the table");
        assert_eq!(positions(&lesson), positions(&free), "{scenario}");
    }
}

#[test]
fn the_joint_run_pauses_with_both_majorities() {
    let text = labels(&pause("raft-membership", "joint", "A majority of each"));
    assert_eq!(text.matches("|a majority|").count(), 2, "{text}");
    assert!(text.contains("|uses both|"), "{text}");
}

pub(super) fn problems(run: &DemoRun, context: &str) -> Vec<String> {
    let found = run.scene_problems(run.now().time()).into_iter();
    found.map(|problem| format!("{context}, step {}: {problem}", run.position())).collect()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn labels_fit_in_clusters_of_every_size() {
    let mut found = Vec::new();
    let demos = [
        ("raft-election", "pre-vote=false"),
        ("raft-election", "pre-vote=true"),
        ("raft-log", "clients=1"),
        ("raft-log", "clients=2;reads=lease"),
        ("raft-log", "clients=3;reads=index"),
        ("raft-membership", "snapshot=4;timeout=150"),
        ("raft-membership", "change=joint;timeout=150"),
    ];
    for ((demo, options), nodes) in demos.into_iter().flat_map(|it| (3..=7).map(move |nodes| (it, nodes))) {
        let settings = format!("nodes={nodes};{options}");
        let mut run = registered(demo).open(&parse_settings(&settings)).unwrap();
        let mut generator = Rng::new(nodes);
        let mut below = |count: usize| usize::try_from(generator.within(&(0..=count as u64 - 1))).unwrap();
        run.intervene(run.now(), Intervention::TakeOver);
        for _ in 0..50 {
            let position = below(run.roster().len());
            let node = run.roster().ids().nth(position).unwrap();
            let requests = run.requests(node);
            let what = match below(10) {
                0 => Intervention::Crash(node),
                1 | 2 => Intervention::Restart(node),
                3 => Intervention::Partition(Groups::alone(position)),
                4 => Intervention::Heal,
                5 => Intervention::fire_timer(node, None),
                _ => Intervention::Request(node, requests[below(requests.len())].0),
            };
            run.intervene(run.now(), what);
            run.seek(run.position() + 14);
            found.extend(problems(&run, &format!("{demo} {settings}")));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn every_saved_counterexample_is_legible_and_ends_with_a_visible_violation() {
    let page =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../content/counterexamples.md"))
            .unwrap();
    let links: Vec<&str> = page.lines().filter_map(|line| line.strip_circumfix("run = \"", '"')).collect();
    assert_eq!(links.len(), 10);
    for link in links {
        let demo = link.split(':').nth(1).unwrap();
        let mut player = Player::new(registered(demo), demo, parse_settings(""), None).unwrap();
        assert!(player.restore(&link[1..]), "{link}");
        assert_eq!(problems(player.run(), link), Vec::<String>::new());
        assert!(
            svg(player.run(), 0).split("<g class=\"conclusion\">").nth(1).unwrap().contains("c-red"),
            "{link}"
        );
    }
}

#[test]
fn a_line_divides_each_log_that_has_two_terms() {
    let lines_after_write = |fault: &str| {
        let mut trial = Trial::new(registered("raft-log"), "", 0).unwrap();
        [fault, "play:15000", "request:65:", "play:20000"].into_iter().for_each(|action| trial.act(action));
        let mut html = Html::new();
        trial.player.picture().live().draw(Arrangement::Wide, &mut html);
        html.as_str().matches("class=\"line").count()
    };
    // Only the leader's crash starts a new term, which the four other logs then contain.
    assert_eq!(lines_after_write("crash:1"), lines_after_write("crash:2") + 4);
}
