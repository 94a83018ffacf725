//! A link opens what its sender saw, or says why it can't.

use demos::conformance::editing::{settle, written};
use demos::conformance::playing::notice;
use demos::demos::find;
use demos::player::{Widget, parse_settings, run_of_link};

use super::*;

fn widget(id: &str, settings: &str) -> Box<dyn Widget> {
    demos::player::open(find(id).unwrap(), id, parse_settings(settings), None).unwrap()
}

/// Executes commands that are separated by `;`, each with its value after a space.
fn act(widget: &mut dyn Widget, steps: &str) {
    for step in steps.split(';') {
        let (command, value) = step.split_once(' ').unwrap_or((step, ""));
        widget.handle(command, value);
        settle(widget);
    }
}

fn received(id: &str, link: &str) -> Box<dyn Widget> {
    let mut receiver = widget(id, "");
    assert!(receiver.restore(link), "{link}");
    receiver
}

#[test]
fn an_edited_example_opens_with_its_senders_verdict() {
    for (id, scenario, steps) in [
        ("latency", "one-in-a-hundred", "choose:63;set:calls 10"),
        ("latency", "one-in-a-hundred", "choose:1;set:hedge 30"),
        ("latency", "one-in-a-hundred", "play;set:calls 10"),
        ("consistency", "one-copy", "choose:1;drop:e1 120 185"),
        ("consistency", "one-copy", "drop:e1 120 185;choose:1"),
        ("consistency", "one-copy", "drop:e1 120 185"),
        ("consistency", "which-go-out", "choose:1;move-last"),
        ("clocks", "order", "choose:1;pick:2;send:2"),
    ] {
        let mut sender = widget(id, &format!("scenario={scenario}"));
        act(&mut *sender, steps);
        let receiver = received(id, &sender.fragment());
        for region in ["ask", "story"] {
            assert_eq!(written(&*receiver, region), written(&*sender, region), "{id}: {steps}");
        }
        assert_eq!(receiver.fragment(), sender.fragment());
    }
}

#[test]
fn an_unedited_example_keeps_its_question_open() {
    let mut sender = widget("consistency", "scenario=one-copy");
    let unanswered = written(&*sender, "story");
    act(&mut *sender, "choose:1");
    assert_eq!(written(&*received("consistency", &sender.fragment()), "story"), unanswered);
}

#[test]
fn a_link_without_an_answer_skips_a_question_that_its_edits_have_changed() {
    let mut sender = widget("latency", "");
    act(&mut *sender, "play;set:calls 10");
    let link = sender.fragment();
    let receiver = received("latency", link.split(";a=").next().unwrap());
    assert_eq!(written(&*receiver, "story"), written(&*sender, "story"));
}

#[test]
fn a_run_with_a_rule_off_says_so_outside_the_lab() {
    let mut sender = widget("raft-election", "");
    sender.handle("find:one-vote", "");
    while sender.position() == 0 || sender.is_busy() {
        sender.advance(1_000_000);
    }
    let counterexample = sender.fragment();
    assert!(counterexample.contains("one-vote=false"), "{counterexample}");

    let heading = written(&*received("raft-election", &counterexample), "ask");
    assert!(heading.contains("Without the rule “One vote per term”"), "{heading}");
    for link in [counterexample.trim_suffix(";found"), "demo:raft-election:one-vote=false;free"] {
        let picture = written(&*received("raft-election", link), "picture");
        assert!(picture.contains("rules-off\">Rule turned off: “One vote per term”"), "{link}");
    }
    assert!(
        !written(&*received("raft-election", "demo:raft-election:free"), "picture").contains("rules-off")
    );
}

#[test]
fn a_pasted_link_for_another_demo_is_refused_by_name() {
    let ids = ["raft-election", "raft-log", "paxos", "clocks", "latency"];
    for (from, to) in ids.into_iter().flat_map(|from| ids.map(|to| (from, to))) {
        let link = widget(from, "seed=7").fragment().replacen(from, &format!("{from}-2@fig-a"), 1);
        for link in [link, format!("demo:c3-{from}:seed=7")] {
            let mut receiver = widget(to, "");
            let before = receiver.fragment();
            receiver.handle("import", &format!("https://example.org/#{link}"));

            let said = written(&*receiver, "story") + &written(&*receiver, "said");
            let is_refused = said.contains(&format!("This link is for the demo “{from}”, not “{to}”."));
            assert_eq!(
                (is_refused, receiver.fragment() == before),
                (from != to, from != to),
                "{link} in {to}"
            );
        }
    }
}

#[test]
fn percent_encoded_separators_open_the_same_run() {
    let mut run = widget("raft-election", "seed=3");
    for command in ["free-play", "isolate:1", "next", "crash:2"] {
        run.handle(command, "");
    }
    let mut drawing = widget("clocks", "");
    act(&mut *drawing, "grow:0");

    for (id, link) in [("raft-election", run.fragment()), ("clocks", drawing.fragment())] {
        let partly = link.replace(';', "%3B").replace(',', "%2C");
        let fully = link.replace(';', "%3b").replace(',', "%2c").replace('=', "%3D").replace(':', "%3A");
        assert_eq!(received(id, &partly).fragment(), link);
        for encoded in [partly, fully] {
            let mut receiver = widget(id, "");
            receiver.handle("import", &format!("https://example.org/#{encoded}"));
            assert_eq!(receiver.fragment(), link);
        }
    }

    let (figure, link) = (find_run("raft-election").unwrap(), run.fragment());
    assert_eq!(run_of_link(figure, &link.replace(';', "%3B")), run_of_link(figure, &link));
}

#[test]
fn an_imported_log_says_that_links_omit_its_descriptions() {
    let mut editor = widget("clocks", "");
    editor.handle("lab", "");
    assert!(!written(&*editor, "share").contains("descriptions"));

    editor.handle(
        "log",
        "Sends a request\nclient {\"client\":1}\nReceives it\nserver {\"client\":1,\"server\":1}",
    );
    act(&mut *editor, "draw");
    assert!(
        written(&*editor, "said").contains("descriptions")
            && written(&*editor, "share").contains("descriptions")
    );
}

#[test]
fn the_latest_completed_mission_keeps_its_button() {
    let figure = find_run("raft-election").unwrap();
    let missions = figure.missions();
    assert!(missions.len() > 4);
    for mission in &missions {
        let mut player = election();
        Widget::set_solved(&mut player, &format!("{} retired {}", missions[0].id, mission.id));
        player.handle("goto:2000", "");
        let story = text(&player, "story");
        assert!(story.contains(&format!("{} ✓", mission.title)), "{story}");
        assert_eq!((story.matches("data-do=\"mission:").count(), story.matches('✓').count()), (3, 1));
    }
}

#[test]
fn a_search_with_invalid_settings_says_why_it_does_not_start() {
    let mut player = election();
    player.handle("find:nodes", "");
    assert!(notice(&player).contains("Invalid setting"), "{}", notice(&player));
}

#[test]
fn a_link_to_a_solution_that_was_only_watched_completes_no_mission() {
    for id in ["raft-election", "consistency"] {
        let mission = format!("mission:{}", find(id).unwrap().missions()[0].id);
        let mut sender = widget(id, "");
        act(&mut *sender, &format!("{mission};show"));
        assert!(written(&*sender, "story").contains("Mission complete"), "{id}");

        let mut receiver = received(id, &sender.fragment());
        receiver.handle("help", "");
        assert_eq!((sender.solved(), receiver.solved()), (String::new(), String::new()), "{id}");
    }
}

/// The state of each device's switch.
fn switches(player: &dyn Widget) -> Vec<bool> {
    let picture = written(player, "picture");
    let is_on = |number: usize| {
        let (before, after) = picture.split_once(&format!("data-do=\"online:{number}\"")).unwrap();
        let tag = [before.rsplit('<').next().unwrap(), after.split('>').next().unwrap()].concat();
        tag.contains("\"true\"")
    };
    (1..=3).map(is_on).collect()
}

#[test]
fn the_switches_are_the_same_after_a_link_a_rewind_or_undo() {
    let mut sender = widget("crdt", "replicas=3");
    sender.set_arrangement(demos::scene::Arrangement::Wide);
    for command in ["free-play", "online:1", "online:2"] {
        sender.handle(command, "");
    }
    let position = sender.position();
    assert_eq!(switches(&*sender), [false, false, true]);
    assert_eq!(switches(&*received("crdt", &sender.fragment())), [false, false, true]);

    for command in ["undo", &format!("goto:{position}")] {
        sender.handle("online:3", "");
        sender.handle(command, "");
        assert_eq!(switches(&*sender), [false, false, true], "{command}");
    }
}

#[test]
fn a_link_has_the_selected_pair_of_events_and_the_selected_model() {
    for (id, steps) in [("clocks", "grow:0;choose:1;pick:0;pick:3"), ("consistency", "grow:0;play;model:1")] {
        let mut sender = widget(id, "");
        act(&mut *sender, steps);
        let why = written(&*sender, "why");
        assert!(why.contains("<p"), "{id}: {why}");
        assert_eq!(written(&*received(id, &sender.fragment()), "why"), why, "{id}");
    }
}
