//! Tests of the book's missions and the player's support for them, in addition to the conformance suite that
//! `every_demo.rs` runs.

use demos::conformance::cases;
use demos::conformance::playing::wait;
use demos::explore::{Bounds, CounterexampleSearch, Phase, Progress};
use demos::figure::{Figure, Settings};
use demos::lesson::{MissionInfo, Solution};
use demos::player::{PageRequest, Player};

use crate::selected;

fn missions() -> impl Iterator<Item = (&'static dyn Figure, MissionInfo)> {
    let runs = selected().filter_map(|entry| entry.run());
    runs.flat_map(|figure| figure.missions().into_iter().map(move |mission| (figure, mission)))
}

fn open(figure: &'static dyn Figure, mission: MissionInfo) -> Player {
    let settings = Settings { scenario: Some(mission.id.to_owned()), ..Settings::default() };
    Player::new(figure, "f", settings, None).expect("its own settings can be played")
}

#[test]
fn a_completed_mission_can_be_attempted_by_another_reader() {
    let (figure, mission) = missions().find(|(_, mission)| mission.id == "stop-writes").unwrap();
    let mut player = open(figure, mission);
    player.handle("show", "");
    wait(&mut player, 600);
    assert!(!player.challenge().contains("beat="), "who has only watched has done nothing");
    player.handle("reset", "");
    for server in 1..=3 {
        player.handle(&format!("crash:{server}"), "");
    }
    wait(&mut player, 600);
    assert_eq!(player.solved(), mission.id);
    assert!(player.region("bar").as_str().contains("data-do=\"challenge\""));
    assert_eq!(player.handle("challenge", ""), PageRequest::CopyChallenge);
    let link = player.challenge();

    let prompt_contains = |player: &Player, what: &str| player.region("ask").as_str().contains(what);
    let challenge = "“I needed three crashes. Can you do it with fewer?”";
    let mut other = Player::new(figure, "f", Settings::default(), None).unwrap();
    assert!(
        other.restore(&link) && prompt_contains(&other, challenge) && prompt_contains(&other, mission.title),
        "{link}"
    );
    assert_eq!(other.position(), open(figure, mission).position(), "from the beginning: {link}");
    assert!(!other.region("story").as_str().contains("<strong>Mission complete"));
    let mut later = Player::new(figure, "f", Settings::default(), None).unwrap();
    assert!(later.restore(&other.fragment()) && prompt_contains(&later, challenge), "the address keeps it");
    other.handle("reset", "");
    assert!(prompt_contains(&other, challenge), "and who begins anew");
    other.handle("show", "");
    wait(&mut other, 600);
    assert!(other.region("story").as_str().contains("You needed fewer actions"));
    other.handle("mission:two-leaders", "");
    assert!(!prompt_contains(&other, challenge), "another mission is nobody’s");
}

/// Runs an exhaustive search within `bounds` and returns its final progress. The search stops after at most `states`
/// states.
fn visit(figure: &'static dyn Figure, bounds: Bounds, states: usize) -> Progress {
    let mut search = CounterexampleSearch::check(figure, Settings::default(), bounds, states)
        .expect("its defaults can be played");
    while !search.is_over() {
        search.advance(100_000);
    }
    search.progress()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn impossible_missions_are_unreachable_in_a_small_model() {
    for (figure, mission) in missions() {
        let Solution::Nobody(_) = mission.solution else { continue };
        let model = figure.model().bounds;
        let is_raft = figure.info().id.starts_with("raft");
        let mut progress = visit(figure, model, if is_raft { cases(20_000, 1_000_000) } else { 1_000_000 });
        // Raft's full model has many millions of states. If the search hit its limit, check only elections, which need
        // no client requests.
        if progress.phase == Phase::Stopped {
            progress = visit(figure, Bounds { timeouts: [2, 0, 0, 0], ..model.with_requests(0) }, 1_000_000);
        }
        assert_eq!(progress.phase, Phase::Nothing, "{}: {progress:?}", mission.id);
        assert!(progress.states > 1_000, "{}: {progress:?}", mission.id);
    }
}

#[test]
fn three_seconds_of_the_servers_time_pass_with_a_few_taps() {
    let (figure, mission) = missions().find(|(_, mission)| mission.id == "sharp").unwrap();
    let mut player = open(figure, mission);
    player.handle("option:timeout", "700");
    for _ in 0..3 {
        player.handle("pass", "");
    }
    assert!(player.cursor().micros() >= 3_000_000, "{}", player.cursor().micros());
    assert!(player.region("story").as_str().contains("Now crash one"));
    for command in ["select:2", "tool:crash", "pass", "pass"] {
        player.handle(command, "");
    }
    assert!(
        player.region("story").as_str().contains("<strong>Mission complete"),
        "{}",
        player.region("story").as_str()
    );
}

#[test]
fn a_request_is_labeled_and_is_hidden_if_no_node_accepts_it() {
    let tools = |demo: &str, scenario: &str, node: &str| {
        let (figure, mission) =
            missions().find(|(figure, mission)| (figure.info().id, mission.id) == (demo, scenario)).unwrap();
        let mut player = open(figure, mission);
        player.handle(node, "");
        player.region("tools").into_string()
    };
    assert!(!tools("failure-detector", "sharp", "select:1").contains("request:"));
    let shop = tools("cap", "both-promises", "select:65");
    assert!(shop.contains(">Read the price<") && shop.contains(">Set the price to €12<"), "{shop}");
}

#[test]
fn waiting_advances_one_second_unless_an_invariant_is_violated() {
    for (figure, mission) in missions() {
        let mut player = open(figure, mission);
        let before = player.cursor().micros();
        player.handle("pass", "");
        let is_broken = player.region("story").as_str().contains("class=\"violation\"");
        assert!(
            player.cursor().micros() == before + 1_000_000 || is_broken,
            "{} {}",
            figure.info().id,
            mission.id
        );
    }
}

#[test]
fn a_request_says_who_can_make_it_and_outlives_a_wrong_tap() {
    let (figure, mission) = missions().find(|(_, mission)| mission.id == "both-promises").unwrap();
    let mut player = open(figure, mission);
    let before = player.position();
    for command in ["select:1", "tool:ask:price", "select:2"] {
        player.handle(command, "");
    }
    assert!(player.region("tools").as_str().contains("select Ann or Ben in the picture."));
    player.handle("select:65", "");
    assert_eq!((player.position(), player.is_playing()), (before + 1, false));
}

#[test]
fn every_answer_on_a_scale_is_judged_and_a_replay_asks_again() {
    let figure = demos::demos::find_run("kubernetes").unwrap();
    let mut player = Player::new(figure, "f", Settings::default(), None).unwrap();
    for (mark, verdict) in [("0", "is-wrong"), ("5", "is-right")] {
        assert!(player.region("story").as_str().contains("answers scale"));
        player.handle(&format!("choose:{mark}"), "");
        while !player.region("bar").as_str().contains("Replay") {
            player.handle("next", "");
        }
        assert!(player.region("story").as_str().contains(verdict), "{mark}");
        player.handle("again", "");
    }
}

#[test]
fn an_impossible_mission_is_explained_after_some_attempts() {
    for (figure, mission) in missions().filter(|(_, mission)| matches!(mission.solution, Solution::Nobody(_)))
    {
        let mut player = open(figure, mission);
        let is_revealed = |player: &Player| {
            player.region("story").as_str().contains("This mission is impossible.</strong>")
        };
        assert!(!is_revealed(&player), "{}", mission.id);
        for _ in 0..6 {
            player.handle("toggle:1", "");
        }
        assert!(is_revealed(&player), "{}", mission.id);
    }
}
