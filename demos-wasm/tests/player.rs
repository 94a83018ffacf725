//! The player shows progress, keeps its words in step with the picture, and offers the tools that a mission needs.

use demos::figure::{Figure, Settings, find_run};
use demos::lesson::Solution;
use demos::shell::Shell;

use crate::selected;

fn open(figure: &'static dyn Figure, scenario: &str) -> Shell {
    let settings = Settings { scenario: Some(scenario.to_owned()), ..Settings::default() };
    Shell::new(figure, "f", settings, None).unwrap()
}

fn election() -> Shell {
    open(find_run("raft-election").unwrap(), "leader-crash")
}

fn text(shell: &Shell, region: &str) -> String {
    shell.region(region).into_string()
}

fn play_to_next_pause(shell: &mut Shell) {
    shell.handle("play", "");
    shell.advance(3_600_000_000);
}

fn slider(shell: &Shell, attribute: &str) -> usize {
    let bar = text(shell, "bar");
    let input = bar.split_once("type=\"range\"").unwrap().1;
    input.split_once(&format!(" {attribute}=\"")).unwrap().1.split('"').next().unwrap().parse().unwrap()
}

#[test]
fn a_guided_run_counts_its_steps_and_the_slider_shows_what_is_left() {
    let mut shell = election();
    let mut counters = Vec::new();
    loop {
        play_to_next_pause(&mut shell);
        let story = text(&shell, "story");
        let Some((_, counter)) = story.split_once("<p class=\"step\">") else { break };
        counters.push(counter.split('<').next().unwrap().to_owned());
        assert!(slider(&shell, "value") < slider(&shell, "max"));
    }
    // The last step shows the answer instead of a counter.
    let total = counters.len() + 1;
    assert!(total >= 3);
    assert_eq!(counters, (1..total).map(|step| format!("Step {step} of {total}")).collect::<Vec<_>>());
    assert_eq!(slider(&shell, "value"), slider(&shell, "max"));
}

#[test]
fn a_note_gives_way_to_the_next_important_event() {
    let mut shell = election();
    play_to_next_pause(&mut shell);
    let mut kinds = Vec::new();
    while text(&shell, "story").contains("class=\"step\"") {
        let story = text(&shell, "story");
        kinds.push((story.contains("class=\"note\""), story.contains("class=\"said\"")));
        shell.handle("next", "");
    }
    assert!(kinds.contains(&(true, false)) && kinds.contains(&(false, true)));
    assert!(!kinds.contains(&(true, true)), "an old note is shown next to a newer event");
}

#[test]
fn every_action_starts_the_clock_except_in_missions_and_the_lab() {
    let actions: [&[&str]; 5] = [
        &["select:1", "tool:crash"],
        &["tool:cut", "select:2"],
        &["pause:3"],
        &["cut-both:1:2"],
        &["power:4"],
    ];
    for commands in actions {
        let mut lab = election();
        lab.handle("lab", "");
        let mission = open(find_run("raft-election").unwrap(), "two-leaders");
        for (mut shell, starts) in [(election(), true), (lab, false), (mission, false)] {
            let before = shell.position();
            for command in commands {
                shell.handle(command, "");
            }
            assert!(shell.position() > before, "{commands:?} did nothing");
            assert_eq!(shell.is_playing(), starts, "{commands:?}");
        }
    }
}

#[test]
fn a_mission_has_a_button_for_each_fault_in_its_solution() {
    const TOOLS: [(char, &str); 5] =
        [('z', "pause"), ('v', "power"), ('t', "hurry"), ('d', "drop"), ('u', "duplicate")];
    for figure in selected().filter_map(|entry| entry.run()) {
        for mission in figure.missions() {
            let Solution::Run(link) = mission.solution else { continue };
            let tools = text(&open(figure, mission.id), "tools");
            let actions = link.split_once("do=").map_or("", |(_, actions)| actions).split(',');
            for letter in actions.filter_map(|action| action.rsplit('.').next()?.chars().next()) {
                if let Some((_, tool)) = TOOLS.iter().find(|(known, _)| *known == letter) {
                    assert!(tools.contains(&format!("\"tool:{tool}\"")), "{} lacks {tool}", mission.id);
                }
            }
        }
    }
}

#[test]
fn selecting_a_message_offers_to_drop_it() {
    let mut shell = election();
    while !text(&shell, "picture").contains("data-do=\"message:") {
        shell.handle("next", "");
    }
    let message = shell.newest_message().unwrap();
    shell.handle(&format!("message:{message}"), "");
    assert!(text(&shell, "tools").contains(&format!("data-do=\"drop:{message}\"")));
}

#[test]
fn the_lab_has_one_play_button_and_one_slider() {
    let mut shell = election();
    shell.handle("lab", "");
    let page: String = demos::shell::REGIONS.iter().map(|region| text(&shell, region.name)).collect();
    for command in ["play", "seek", "next", "speed"] {
        assert_eq!(page.matches(&format!("data-do=\"{command}\"")).count(), 1, "{command}");
    }
}
