//! The player shows progress, keeps its words in step with the picture, and offers the tools that a mission needs.

use demos::figure::{Figure, OptionKind, Settings, find_run};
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

fn run_commands(shell: &mut Shell, commands: &[&str]) {
    for command in commands {
        shell.handle(command, "");
    }
}

/// The commands of the messages that a region offers.
fn messages(shell: &Shell, region: &str) -> Vec<String> {
    let html = text(shell, region);
    let ids = html.split("data-do=\"message:").skip(1).map(|rest| rest.split('"').next().unwrap());
    ids.map(|id| format!("message:{id}")).collect()
}

fn double_charge() -> Shell {
    let figure = find_run("uncertain-call").unwrap();
    open(figure, figure.missions()[0].id)
}

#[test]
fn playback_pauses_at_each_message_while_a_message_tool_is_selected() {
    let by_playing: fn(&mut Shell) = play_to_next_pause;
    for advance in [by_playing, |shell| run_commands(shell, &["pass"])] {
        let mut shell = double_charge();
        shell.handle("tool:drop", "");
        advance(&mut shell);
        let listed = messages(&shell, "tools");
        assert!(!shell.is_playing() && listed.len() == 1, "{}", text(&shell, "tools"));
        shell.handle(&listed[0], "");
        play_to_next_pause(&mut shell);
        assert!(text(&shell, "story").contains("Mission complete"), "{}", text(&shell, "story"));
    }
}

#[test]
fn every_mission_can_be_stepped_and_lists_only_the_messages_that_are_drawn() {
    for figure in selected().filter_map(|entry| entry.run()) {
        for mission in figure.missions() {
            let mut shell = open(figure, mission.id);
            assert!(text(&shell, "bar").contains("data-do=\"step\""), "{}", mission.id);
            shell.handle("tool:drop", "");
            for _ in 0..12 {
                let (before, can_step) = (shell.position(), text(&shell, "bar").contains("\"step\">"));
                shell.handle("step", "");
                assert!(!can_step || shell.position() == before + 1, "{}", mission.id);
                let drawn = messages(&shell, "picture");
                for listed in messages(&shell, "tools") {
                    assert!(drawn.contains(&listed), "{}: {listed} is not drawn", mission.id);
                }
            }
        }
    }
}

#[test]
fn a_refused_action_says_why() {
    let cases: [(&[&str], &str); 5] = [
        (&["crash:1", "pause:1"], "S1 has crashed. Restart it first."),
        (&["restart:1"], "S1 is already running."),
        (&["wipe:1"], "Crash S1 before you wipe its disk."),
        (&["drop:9999"], "That message is no longer in flight."),
        (&["isolate:1"], "The partition also cuts S1 off from C1 and C2."),
    ];
    for (commands, reason) in cases {
        let mut shell = Shell::new(find_run("raft-log").unwrap(), "f", Settings::default(), None).unwrap();
        run_commands(&mut shell, commands);
        assert!(text(&shell, "story").contains(reason), "{commands:?}: {}", text(&shell, "story"));
    }
}

#[test]
fn a_request_for_the_wrong_node_names_the_right_ones() {
    let mut shell = Shell::new(find_run("cap").unwrap(), "f", Settings::default(), None).unwrap();
    shell.handle("lab", "");
    let tools = text(&shell, "tools");
    let request = tools.split_once("\"tool:ask:").unwrap().1.split('"').next().unwrap();
    run_commands(&mut shell, &[&format!("tool:ask:{request}"), "select:1"]);
    let story = text(&shell, "story");
    assert!(story.contains("Server 1 isn’t a client. Select Ann or Ben."), "{story}");
}

#[test]
fn a_request_that_a_partition_blocks_is_explained_until_the_network_heals() {
    let mut shell = Shell::new(find_run("cap").unwrap(), "f", Settings::default(), None).unwrap();
    run_commands(&mut shell, &["lab", "isolate:1", "write:65"]);
    let reason = "Ann can’t reach Server 1 because a partition separates them.";
    assert!(text(&shell, "story").contains(reason), "{}", text(&shell, "story"));
    shell.handle("heal", "");
    assert!(!text(&shell, "story").contains(reason));
}

#[test]
fn several_violations_are_one_statement() {
    let mut seen = 0;
    for figure in selected().filter_map(|entry| entry.run()) {
        for scenario in figure.scenarios() {
            let mut shell = open(figure, scenario.id);
            run_commands(&mut shell, &["next"]);
            shell.handle("seek", &slider(&shell, "max").to_string());
            let story = text(&shell, "story");
            assert!(
                story.matches("The invariant").count() + story.matches(" violated:").count() <= 1,
                "{}: {story}",
                scenario.id
            );
            seen += usize::from(story.contains("” are violated."));
        }
    }
    assert!(seen > 0 || selected().count() < demos::figure::REGISTRY.len(), "no run violates two invariants");
}

#[test]
fn every_option_and_choice_has_a_label_and_the_lab_shows_it() {
    for figure in selected().filter_map(|entry| entry.run()).filter(|figure| figure.info().id != "token") {
        let mut shell = Shell::new(figure, "f", Settings::default(), None).unwrap();
        shell.handle("lab", "");
        let lab = ["settings", "rules", "head"].map(|region| text(&shell, region)).concat();
        for spec in figure.options() {
            let what = format!("{}: {}", figure.info().id, spec.name);
            let label = figure.labels().iter().find(|label| label.option == spec.name).expect(&what);
            assert_eq!(label.choices.is_empty(), !matches!(spec.kind, OptionKind::Choice { .. }), "{what}");
            for shown in label.choices.iter().chain([&label.text]) {
                assert!(lab.contains(&format!(">{shown}<")), "{what}: {shown}");
            }
            assert!(!lab.contains(&format!(">{}<", spec.name)), "{what}");
        }
    }
}

#[test]
fn the_key_opens_on_request_and_is_not_in_the_static_preview() {
    let mut shell = election();
    assert!(text(&shell, "bar").contains("data-do=\"legend\"") && !text(&shell, "tools").contains("symbols"));
    shell.handle("legend", "");
    for meaning in ["Symbols shared by all demos", "Node that acted last", "Lost message", "Rejection"] {
        assert!(text(&shell, "tools").contains(meaning), "{meaning}");
    }
    let entry = demos::figure::find("raft-election").unwrap();
    let preview = demos::shell::still(entry, &Settings::default(), None, None, None).unwrap();
    assert!(!preview.stage.contains(">Key<"));
}

#[test]
fn the_arcs_of_a_crowded_tier_fade_while_idle_and_none_crosses_a_wall() {
    let last_frame = |id| {
        let mut shell = Shell::new(find_run(id).unwrap(), "f", Settings::default(), None).unwrap();
        shell.handle("next", "");
        shell.handle("seek", &slider(&shell, "max").to_string());
        text(&shell, "picture")
    };
    assert!(last_frame("raft-membership").contains("wire faint"));
    let cap = last_frame("cap");
    assert!(cap.contains("class=\"wall") && !cap.contains("wire cut"));
    assert_eq!(cap.matches(">lost: ").count(), 1);
}

#[test]
fn heal_appears_after_wait_and_does_not_take_its_place() {
    let figure = find_run("raft-election").unwrap();
    let mut shell = election();
    shell.handle(&format!("mission:{}", figure.missions()[0].id), "");
    shell.key("1");
    shell.key("i");
    let tools = text(&shell, "tools");
    assert!(tools.find(">Wait 1 s<").unwrap() < tools.find(">Heal<").unwrap(), "{tools}");
}
