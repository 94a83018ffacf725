//! Conformance checks for missions, the challenges that a reader solves in a demo.

use super::playing::{seen, wait};
use super::protocol::text_of;
use super::runner::{each_mission, ensure, new_player, rejected};
use super::{Outcome, depth};
use crate::editor::DemoEntry;
use crate::explore::{CounterexampleSearch, Phase};
use crate::figure::{Figure, Settings};
use crate::lesson::{MissionInfo, Solution};
use crate::player::Player;

const RECORD_AGAIN: &str = "help: complete the mission in the browser, and copy the `seed=…;do=…` fields of its link into \
                            `Solution::Run`. A change to the protocol can make an earlier recording invalid.";

fn settings(mission: MissionInfo) -> Settings {
    Settings { scenario: Some(mission.id.to_owned()), ..Settings::default() }
}

fn open(figure: &'static dyn Figure, mission: MissionInfo) -> Result<Player, String> {
    new_player(figure, settings(mission))
}

/// Whether `picture` highlights a node as evidence.
fn highlights_a_node(picture: &str) -> bool {
    let mut classes = picture.split("<g class=\"node ").skip(1).filter_map(|rest| rest.split('"').next());
    classes.any(|list| list.split(' ').any(|class| class == "evidence"))
}

/// Checks that "Show solution" completes the mission and highlights a node as evidence, or explains why the mission is
/// impossible.
pub fn mission_solutions_complete_their_missions(demos: &[DemoEntry]) -> Outcome {
    each_mission(demos, |figure, mission| {
        let mut player = open(figure, mission)?;
        player.handle("show", "");
        let Solution::Run(_) = mission.solution else {
            let story = player.region("story").into_string();
            ensure!(story.contains("class=\"answer\""), "the reason in `Solution::Nobody` is not shown");
            return Ok(());
        };

        ensure!(player.is_playing(), "the solution does not play\n{RECORD_AGAIN}");
        wait(&mut player, 600);
        let story = player.region("story").into_string();
        ensure!(
            !player.is_playing() && story.contains("<strong>Mission complete"),
            "the solution does not complete the mission, and ends with: {}\n{RECORD_AGAIN}",
            text_of(&story)
        );

        ensure!(
            highlights_a_node(player.region("picture").as_str()),
            "the picture highlights no node\nhelp: list the nodes that show the result in `evidence` of `MissionStatus::Done`."
        );
        ensure!(player.solved().is_empty(), "watching the solution counts as solving the mission");
        Ok(())
    })
}

/// Checks that no mission is completed by just letting the simulation run, without any action by the reader.
pub fn missions_are_not_completed_by_waiting(demos: &[DemoEntry]) -> Outcome {
    each_mission(demos, |figure, mission| {
        let mut player = open(figure, mission)?;
        player.handle("play", "");
        wait(&mut player, depth(60, 300));
        ensure!(
            player.solved().is_empty(),
            "the mission completes without any action\nhelp: make `standing` return `MissionStatus::Done` only for a state that needs a \
             fault or a request."
        );
        Ok(())
    })
}

/// Checks that every option and request in a mission's solution has a control that is available without opening the
/// Lab.
pub fn mission_solutions_need_no_lab(demos: &[DemoEntry]) -> Outcome {
    each_mission(demos, |figure, mission| {
        let Solution::Run(link) = mission.solution else { return Ok(()) };
        let mut player = open(figure, mission)?;

        let fields = link.split(';').filter_map(|field| field.split_once('='));
        for (name, _) in fields.filter(|(name, _)| !["seed", "do"].contains(name)) {
            ensure!(
                player.region("tools").as_str().contains(&format!("data-do=\"option:{name}\"")),
                "the solution sets `{name}`, which has no control\nhelp: keep only `seed`, `do` and options in `Solution::Run`."
            );
        }

        player.handle("show", "");
        for (step, node, request) in requests(link)? {
            // This node takes its requests from a text box, so there is no button to check.
            if seen(&player).contains(&format!("data-do=\"type:{node}\"")) {
                continue;
            }

            for command in [format!("goto:{step}"), "deselect".to_owned(), format!("select:{node}")] {
                player.handle(&command, "");
            }
            ensure!(
                player.region("tools").as_str().contains(&format!("data-do=\"request:{node}:{request}\"")),
                "the solution sends the request `{request}` to node {node} at step {step}, when it has no button\nhelp: return the \
                 request from `Demo::requests` in that state."
            );
        }
        Ok(())
    })
}

/// Parses the client requests in a link, each as a step, a node, and a command. An action in the `do` field has the
/// form `STEP.TIME.INTERVENTION` or `INTERVENTION`, and a request is the intervention `wNODE` or `wNODE-COMMAND`.
fn requests(link: &str) -> Result<Vec<(usize, &str, &str)>, String> {
    let actions = link.split(';').find_map(|field| field.strip_prefix("do=")).unwrap_or_default();
    let mut requests = Vec::new();
    let mut next_step = 0;

    for action in actions.split(',') {
        // An action without a step number directly follows the previous one.
        let (step, intervention) = match action.split_once('.') {
            Some((step, rest)) => {
                let (Ok(step), Some((_, intervention))) = (step.parse::<usize>(), rest.split_once('.'))
                else {
                    return Err(format!("`{action}` in the solution is not an action\n{RECORD_AGAIN}"));
                };
                (step, intervention)
            }
            None => (next_step, action),
        };
        next_step = step + 1;

        if let Some(request) = intervention.strip_prefix('w') {
            let (node, command) = request.split_once('-').unwrap_or((request, ""));
            requests.push((step, node, command));
        }
    }
    Ok(requests)
}

/// Checks that, for each mission declared impossible, the model checker finds no violation in a limited number of
/// states of `Demo::MODEL`.
pub fn impossible_missions_have_no_counterexample(demos: &[DemoEntry]) -> Outcome {
    each_mission(demos, |figure, mission| {
        let Solution::Nobody(_) = mission.solution else { return Ok(()) };

        let bounds = figure.model().bounds;
        let states = depth(2_000, 50_000);
        let settings = crate::player::safe_settings(figure, &Settings::default());
        let mut search = CounterexampleSearch::check(figure, settings, bounds, states).map_err(rejected)?;
        while !search.is_over() {
            search.advance(100_000);
        }

        ensure!(
            search.progress().phase != Phase::Found,
            "the mission is declared impossible, but an invariant can be broken\nhelp: `cargo run -- check {}` prints the shortest \
             counterexample.",
            figure.info().id
        );
        Ok(())
    })
}
