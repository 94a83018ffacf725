//! Tests of the Raft demos: every guided run, with every rule.

use crate::raft::demo::{RaftElection, RaftLog, RaftMembership};
use crate::raft::node::config::Reads;
use crate::registered;
use demos_engine::conformance::cases;
use demos_engine::figure::{Demo, Entry as Registered, Figure, OptionKind, Settings, Value, Values};
use demos_engine::run::DemoRun;
use demos_engine::sim::{Intervention, NodeId, Tick};
use demos_engine::view::Html;
use demos_testing::sample;
use demos_testing::text_snapshots::{Folds, compare};

fn play(scenario: &str, seed: u64, options: &[(&str, Value)]) -> DemoRun {
    play_in(&Registered::<RaftElection>::NEW, scenario, seed, options)
}

fn play_in(figure: &dyn Figure, scenario: &str, seed: u64, options: &[(&str, Value)]) -> DemoRun {
    let options = options.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
    let settings = Settings { seed, scenario: Some(scenario.to_owned()), options };
    let mut run = figure.open(&settings).unwrap();
    let is_done = |run: &DemoRun| run.cues().0 == run.cues().1 || run.position() > 4_000;
    while !is_done(&run) && run.forward() {}
    run.seek(run.position() + 20);
    run
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_guided_run_reaches_its_end_with_every_seed_and_breaks_nothing() {
    for figure in crate::DEMOS.iter().copied().filter(|figure| figure.info().id.starts_with("raft-")) {
        for scenario in figure.scenarios() {
            for seed in 0..cases(100, 100) {
                let run = play_in(figure, scenario.id, seed, &[]);
                let (all, given) = run.cues();
                let what = format!("{}, {}, seed {seed}", figure.info().id, scenario.id);
                assert_eq!(given, all, "{what} stops after {} steps", run.position());
                let broken = run.records().iter().find_map(|record| record.violation.as_ref());
                assert_eq!(broken, None, "{what}");
            }
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_guided_run_that_takes_other_clusters_reaches_its_end_in_them() {
    for scenario in RaftElection::scenarios().iter().filter(|scenario| scenario.requires.is_empty()) {
        for nodes in 3..=7 {
            for seed in 0..cases(20, 20) {
                let run = play(scenario.id, seed, &[("nodes", Value::Integer(nodes))]);
                let (all, given) = run.cues();
                assert_eq!(given, all, "scenario {}, {nodes} nodes, seed {seed}", scenario.id);
            }
        }
    }
}

/// Returns the option values to test: each flag that is off by default turned on, every choice, and a range of values
/// for the numbers that affect nodes and requests.
fn other_values(figure: &dyn Figure) -> Vec<(&'static str, Value)> {
    let mut others = Vec::new();
    for spec in figure.options() {
        match spec.kind {
            // Skip Raft's safety rules, because a run may end in any way once one of them is disabled.
            OptionKind::Flag { default: true } => {}
            OptionKind::Flag { default: false } => others.push((spec.name, Value::Flag(true))),
            OptionKind::Choice { values } => {
                others.extend(values.iter().map(|value| (spec.name, Value::Text((*value).to_owned()))));
            }
            OptionKind::Integer { min, max, .. }
                if ["nodes", "members", "clients", "snapshot", "tries"].contains(&spec.name) =>
            {
                // A client that makes only one attempt may never find the leader.
                let least = if spec.name == "tries" { 2 } else { min };
                others.extend((least..=max.min(min + 8)).map(|value| (spec.name, Value::Integer(value))));
            }
            OptionKind::Integer { .. } => {}
        }
    }
    others
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_guided_run_reaches_its_end_with_every_setting_that_it_takes() {
    let mut stuck = Vec::new();
    for figure in crate::DEMOS.iter().copied().filter(|figure| figure.info().id.starts_with("raft-")) {
        for scenario in figure.scenarios() {
            for (option, value) in other_values(figure) {
                let settings = |seed| Settings {
                    seed,
                    scenario: Some(scenario.id.to_owned()),
                    options: vec![(option.to_owned(), value.clone())],
                };
                // With only three servers, there is no spare server to add as a learner, so the scenario reports that
                // and can't finish.
                let nobody_joins =
                    scenario.id == "learner" && (option, &value) == ("nodes", &Value::Integer(3));
                if figure.validate(&settings(0)).is_err() || nobody_joins {
                    continue;
                }
                for seed in 0..4 {
                    let run = play_in(figure, scenario.id, seed, &[(option, value.clone())]);
                    let (all, given) = run.cues();
                    if given < all {
                        stuck.push(format!(
                            "{}, {}, {option} = {value:?}, seed {seed}: {given} of {all}",
                            figure.info().id,
                            scenario.id
                        ));
                        break;
                    }
                }
            }
        }
    }
    assert!(stuck.is_empty(), "{} stop:\n{}", stuck.len(), stuck.join("\n"));
}

/// Returns the properties that a guided run violates when `rule` is disabled, in order of violation.
fn broken_without(figure: &dyn Figure, scenario: &str, rule: &str, seed: u64) -> Vec<&'static str> {
    let run = play_in(figure, scenario, seed, &[(rule, Value::Flag(false))]);
    let verdicts = run.verdicts();
    run.cluster().violations().iter().map(|found| verdicts[found.invariant].name).collect()
}

#[test]
fn the_guided_run_of_a_rule_breaks_what_the_rule_protects_when_it_is_off() {
    let log = &Registered::<RaftLog>::NEW;
    let membership = &Registered::<RaftMembership>::NEW;
    let cases: [(&dyn Figure, &str, &str, &str); 5] = [
        (log, "figure-8", "commit-rule", "Leader Completeness"),
        (log, "figure-7", "consistency-check", "Log Matching"),
        (log, "stale-read", "read-confirmation", "Linearizability"),
        (log, "retry", "session-dedup", "Linearizability"),
        (membership, "two-changes", "membership-rule", "Quorum overlap"),
    ];
    for (figure, scenario, rule, property) in cases {
        for seed in 0..sample(30) {
            let broken = broken_without(figure, scenario, rule, seed);
            assert_eq!(broken.first(), Some(&property), "{scenario}, seed {seed}");
        }
    }
}

#[test]
fn figure_8_is_refused_in_a_cluster_of_another_size() {
    let settings = Settings {
        scenario: Some("figure-8".to_owned()),
        options: vec![("nodes".to_owned(), Value::Integer(3))],
        ..Settings::default()
    };
    let refused = Registered::<RaftElection>::NEW.validate(&settings).unwrap_err();
    assert_eq!(refused.key, "nodes");
    assert!(refused.hint.is_some_and(|hint| hint.contains("nodes = 5")));
}

#[test]
fn figure_8_without_the_commit_rule_breaks_leader_completeness() {
    for seed in 0..cases(50, 50) {
        let run = play("figure-8", seed, &[("commit-rule", Value::Flag(false))]);
        let broken: Vec<&str> = run
            .verdicts()
            .into_iter()
            .filter(|verdict| verdict.broken.is_some())
            .map(|verdict| verdict.name)
            .collect();
        assert_eq!(broken[0], "Leader Completeness", "seed {seed}");
        // The entry that S1 committed is overwritten, and the other servers apply a different one at that index.
        let last = run.cluster().violations().last().map(|found| run.verdicts()[found.invariant].name);
        assert!(broken.len() == 1 || last == Some("State Machine Safety"), "seed {seed}: {broken:?}");
    }
}

#[test]
fn equal_timeouts_never_elect_and_a_spread_does() {
    let leaders = |spread: i64| {
        let run = play("split-vote", 7, &[("spread", Value::Integer(spread))]);
        run.records()
            .iter()
            .filter(|record| record.lane.as_ref().is_some_and(|lane| lane.class == "leader"))
            .count()
    };
    assert_eq!(leaders(0), 0);
    assert!(leaders(150) > 0);
    let narrated = play("split-vote", 7, &[("spread", Value::Integer(150))]);
    let said =
        narrated.records().iter().filter_map(|record| record.note.as_deref()).collect::<Vec<_>>().join(" ");
    assert!(!said.contains("same millisecond") && said.contains("leader of term"), "{said}");
}

/// Returns the cells in one column of the state table, one for each server.
fn column(run: &DemoRun, column: usize) -> Vec<String> {
    let mut html = Html::new();
    run.state(&mut html);
    let rows = html.as_str().split("<tr").skip(3);
    rows.map(|row| row.split("<td").nth(column + 1).unwrap().to_owned()).collect()
}

#[test]
fn a_stale_leader_steps_down_after_the_heal_and_its_write_is_gone() {
    let run = play("partition", 7, &[]);
    let said = |part: &str| run.records().iter().any(|record| record.sentence.contains(part));
    assert!(said("steps down"));
    assert!(said("replaces 1 entry"));
    let logs = column(&run, 2);
    assert!(logs.iter().all(|log| *log == logs[0]), "{logs:?}");
}

#[test]
fn with_pre_vote_a_returning_server_does_not_depose_the_leader() {
    for seed in 0..cases(100, 100) {
        let run = play("rejoin", seed, &[("pre-vote", Value::Flag(true))]);
        let deposed = run.records().iter().any(|record| record.sentence.contains("steps down"));
        assert!(!deposed, "seed {seed}");
        let terms = column(&run, 0);
        assert!(terms.iter().all(|term| *term == terms[0]), "seed {seed}: {terms:?}");
    }
}

#[test]
fn with_check_quorum_and_pre_vote_a_deaf_leader_is_replaced() {
    for seed in 0..cases(100, 100) {
        let options = [("check-quorum", Value::Flag(true)), ("pre-vote", Value::Flag(true))];
        let run = play("one-way", seed, &options);
        let said = |part: &str| run.records().iter().any(|record| record.sentence.contains(part));
        assert!(said("has not heard from a majority"), "seed {seed}");
        assert!(
            run.records()
                .iter()
                .filter_map(|record| record.note.as_deref())
                .any(|note| note.contains("stepped down"))
        );
    }
}

#[test]
fn every_option_has_its_documented_effect() {
    let of = |name: &str, value: Value| {
        let values = Values::resolve(RaftLog::OPTIONS, &[], &[(name.to_owned(), value)]).unwrap();
        let world = RaftLog::new(&values).world();
        world.node(NodeId(0)).process.server().unwrap().config.clone()
    };
    assert_eq!(of("nodes", Value::Integer(3)).servers, 3);
    assert_eq!(of("heartbeat", Value::Integer(70)).heartbeat_interval, 70);
    assert_eq!(of("retry", Value::Integer(320)).retry_after, 320..=320);
    assert_eq!(of("tries", Value::Integer(2)).tries, 2);
    for (name, reads) in [("log", Reads::Log), ("index", Reads::Index), ("lease", Reads::Lease)] {
        assert_eq!(of("reads", Value::Text(name.to_owned())).reads, reads);
    }
}

#[test]
fn a_leader_offers_the_requests_that_could_succeed() {
    let options = vec![("members".to_owned(), Value::Integer(3)), ("nodes".to_owned(), Value::Integer(4))];
    let asked = |figure: &dyn Figure, options: &[(String, Value)]| {
        let mut run = figure.open(&Settings { options: options.to_vec(), ..Settings::default() }).unwrap();
        let leads = |run: &DemoRun| {
            run.records().iter().rev().find_map(|record| {
                record.node.filter(|_| record.lane.as_ref().is_some_and(|lane| lane.class == "leader"))
            })
        };
        while leads(&run).is_none() && run.forward() {}
        let leader = leads(&run).unwrap();
        let labels = |id| run.requests(id).into_iter().map(|(_, label)| label).collect::<Vec<_>>();
        let follower = run.roster().ids().find(|&id| id != leader).unwrap();
        (leader, labels(leader), labels(follower))
    };
    let (leader, labels, of_follower) = asked(&Registered::<RaftMembership>::NEW, &options);
    assert_eq!(of_follower, ["Client write"]);
    let mut expected = vec!["Client write".to_owned()];
    for id in NodeId::all(4) {
        let is_member = id.0 < 3;
        if is_member && id != leader {
            expected.push(format!("Transfer leadership to {id}"));
        }
        if is_member {
            expected.push(format!("Remove {id}"));
        } else {
            expected.extend([format!("Add {id} as learner"), format!("Add {id}")]);
        }
    }
    expected.push("Take a snapshot".to_owned());
    assert_eq!(labels, expected);
    let (leader, labels, _) = asked(&Registered::<RaftElection>::NEW, &[]);
    let others = NodeId::all(5).filter(|&id| id != leader).map(|id| format!("Transfer leadership to {id}"));
    assert_eq!(labels, [vec!["Client write".to_owned()], others.collect()].concat());
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_text_of_raft_matches_the_snapshot() {
    compare(
        "what_raft_says",
        &[registered("raft-election"), registered("raft-log"), registered("raft-membership")],
        // A scene's description covers the whole cluster, so it differs in almost every state. The `scenes` module
        // tests its parts instead.
        &Folds { verbatim: &["describe"], ..Folds::NONE },
        &[
            &[],
            &[("pre-vote", 1)],
            &[("pre-vote", 1), ("check-quorum", 1), ("no-op", 1)],
            &[("reads", 1), ("clients", 3)],
            &[("reads", 2), ("clients", 2), ("loss", 10)],
            &[("snapshot", 2), ("no-op", 1)],
            &[("change", 1)],
            &[("change", 1), ("nodes", 6), ("members", 4), ("snapshot", 3)],
            &[
                ("commit-rule", 0),
                ("membership-rule", 0),
                ("consistency-check", 0),
                ("read-confirmation", 0),
                ("session-dedup", 0),
            ],
        ],
    );
}

/// Returns the text between each occurrence of `before` and the next `after`.
fn between<'t>(text: &'t str, before: &'t str, after: &'t str) -> Vec<&'t str> {
    text.split(before).skip(1).filter_map(|rest| rest.split(after).next()).collect()
}

#[test]
fn log_blocks_show_their_content_and_commit_status() {
    let options =
        vec![("no-op".to_owned(), Value::Flag(true)), ("change".to_owned(), Value::Text("joint".to_owned()))];
    let settings = Settings { options, scenario: Some("joint".to_owned()), ..Settings::default() };
    let mut run = Registered::<RaftMembership>::NEW.open(&settings).unwrap();
    let mut seen = Vec::new();
    let mut judged = 0;
    while run.position() < 400 && run.forward() {
        let mut html = Html::new();
        run.state(&mut html);
        for row in between(html.as_str(), "<tr class=\"", "</tr>") {
            let entries = between(row, "<span class=\"entry ", "</span>").len();
            assert_eq!(
                row.contains("class=\"log empty\""),
                row.contains("class=\"log") && entries == 0,
                "{row}"
            );
            // The commit index is the fifth column, after term, vote, log, and role.
            let commit = row.split("<td").nth(5).and_then(|cell| between(cell, ">", "<").first().copied());
            let Some(commit) = commit.and_then(|commit| commit.parse::<usize>().ok()) else { continue };
            judged += 1;
            let committed = between(row, "<span class=\"entry ", "\"")
                .iter()
                .filter(|it| it.contains("committed"))
                .count();
            assert_eq!(committed, commit.min(entries), "{row}");
        }
        for (text, label) in [("a no-op from", "·no-op"), ("configuration {", "·config")] {
            for one in between(html.as_str(), "<span class=\"entry ", "<span class=\"entry") {
                let is_one = one.contains(text);
                assert_eq!(is_one, one.contains(label), "{one}");
                if is_one && !seen.contains(&text) {
                    seen.push(text);
                }
            }
        }
    }
    assert_eq!(seen.len(), 2);
    assert!(judged > 1_000, "{judged}");
}

#[test]
fn a_wiped_disk_is_empty_whatever_was_on_it_at_first() {
    let figure_7 = ("start".to_owned(), Value::Text("figure-7".to_owned()));
    let settings = Settings { options: vec![figure_7], ..Settings::default() };
    let mut run = Registered::<RaftLog>::NEW.open(&settings).unwrap();
    for what in
        [Intervention::Crash(NodeId(1)), Intervention::Wipe(NodeId(1)), Intervention::Restart(NodeId(1))]
    {
        assert!(run.intervene(run.now(), what));
    }
    let said = &run.records().last().unwrap().sentence;
    assert_eq!(said, "S2 starts as a follower and waits for a leader.");
}

#[test]
fn a_client_has_no_disk_to_wipe() {
    let mut run = Registered::<RaftLog>::NEW.open(&Settings::default()).unwrap();
    let client = NodeId::client(0);
    assert!(run.intervene(run.now(), Intervention::Crash(client)));
    assert!(!run.intervene(run.now(), Intervention::Wipe(client)));
    assert!(run.intervene(run.now(), Intervention::Crash(NodeId(0))));
    assert!(run.intervene(run.now(), Intervention::Wipe(NodeId(0))));
}

/// Replays the interventions in `state`, a shared link without its version and position, and plays the run up to the
/// time `until`.
fn replay_link(figure: &dyn Figure, state: &str, until: u64) -> DemoRun {
    let mut run = figure.open(&demos_engine::player::parse_settings(state)).unwrap();
    let actions = state.split(";do=").nth(1).unwrap();
    let mut last = (0, 0);
    for action in actions.split(',') {
        let parts: Vec<&str> = action.split('.').collect();
        last = match parts[..] {
            [step, at, _] => (step.parse().unwrap(), at.parse().unwrap()),
            _ => (last.0 + 1, last.1),
        };
        run.seek(last.0);
        assert!(run.intervene(Tick(last.1), parts.last().unwrap().parse().unwrap()), "{action}");
    }
    while run.next_at().is_some_and(|at| at.0 <= until) && run.forward() {}
    run
}

fn says(run: &DemoRun, part: &str) -> bool {
    run.records().iter().any(|record| record.sentence.contains(part))
}

/// S2 has just responded to its leader, S4. It then learns of term 3 from a rejection and receives a vote request.
#[test]
fn a_lease_holds_when_a_voter_learns_the_term_from_a_refusal() {
    let figure = &Registered::<RaftLog>::NEW;
    let state = "seed=1;nodes=5;clients=2;reads=lease;no-op=true;timeout=2000;spread=1000;heartbeat=200;retry=100;\
                 tries=9;latency=10;jitter=0;scenario=write;do=7.2000.t2,d0,d1,d3,b2,t1,38.2300.x1-4,x4-1,x1-5,x5-1,\
                 99.4500.l5-2-0,t5,104.4520.g2,106.4535.x1-2,x2-1,x1-3,x3-1,117.4650.x65-1,x1-65,w65,149.5200.w66-read";
    let kept = replay_link(figure, state, 5_300);
    assert!(kept.verdicts().iter().all(|verdict| verdict.broken.is_none()));
    assert!(says(&kept, "has recently heard from a leader, so it ignores the vote request from S5"));
    let broken =
        replay_link(figure, &state.replace("reads=lease", "stay-with-leader=false;reads=lease"), 5_300);
    assert!(broken.verdicts().iter().any(|verdict| verdict.broken.is_some()));
}

#[test]
fn a_read_index_read_does_not_wait_for_a_write() {
    let state = "seed=3;reads=index;scenario=write;do=57.600.c1,118.1500.w65-read";
    let run = replay_link(&Registered::<RaftLog>::NEW, state, 6_000);
    assert!(says(&run, "responds to Ann: the value is 1"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn removed_servers_do_not_depose_the_leader() {
    for seed in 0..cases(50, 50) {
        let settings = Settings { seed, scenario: Some("joint".to_owned()), ..Settings::default() };
        let mut run = Registered::<RaftMembership>::NEW.open(&settings).unwrap();
        while run.next_at().is_some_and(|at| at.0 <= 33_000) && run.forward() {}
        assert!(says(&run, "S2 reaches its election timeout"), "seed {seed}");
        assert!(!says(&run, "steps down"), "seed {seed}");
    }
}
