//! The Lab's timeline.

use demos::demos::find_run;
use demos::player::{Player, parse_settings};

fn lab(demo: &str, settings: &str, commands: &[&str]) -> Player {
    let mut player = Player::new(find_run(demo).unwrap(), "f", parse_settings(settings), None).unwrap();
    for command in ["lab"].iter().chain(commands) {
        player.handle(command, "");
    }
    player
}

fn timeline(player: &Player) -> String {
    player.region("timeline").into_string()
}

/// The indexes of the steps that can be clicked.
fn steps(player: &Player) -> Vec<usize> {
    let html = timeline(player);
    html.split("data-do=\"event:")
        .skip(1)
        .map(|rest| rest.split('"').next().unwrap().parse().unwrap())
        .collect()
}

#[test]
fn the_whole_run_is_shown_with_its_heartbeats_folded() {
    let mut player = lab("raft-election", "", &["goto:300", "crash:3", "goto:600"]);
    let (html, folded) = (timeline(&player), steps(&player));
    assert_eq!(folded[0], 0);
    for words in [">vote?<", ">crash<", ">leader, term 1<", ">leader, term 2<"] {
        assert!(html.contains(words), "{words}");
    }
    assert!(folded.len() < 120 && html.contains(&format!("({} folded)", 600 - folded.len())));
    assert!(!html.contains("Earlier events") && !html.contains("Later events"));

    player.handle("routine", "true");
    assert!(
        timeline(&player).contains(">ack<")
            && (560..600).filter(|step| steps(&player).contains(step)).count() > 30
    );
}

#[test]
fn a_click_seeks_and_marks_the_step() {
    let mut player = lab("raft-election", "", &["goto:600"]);
    assert!(timeline(&player).contains("timeline-current is-folded"));
    let before = steps(&player);
    player.handle(&format!("event:{}", before[9]), "");
    assert_eq!(player.position(), before[9] + 1);
    assert_eq!(steps(&player), before, "the later steps stay");
    let html = timeline(&player);
    assert!(html.contains("\"timeline-current\"") && html.contains("timeline-concurrent"));
}

#[test]
fn a_routine_step_changes_only_the_marks() {
    let mut player = lab("raft-election", "", &["goto:600"]);
    let drawing = |player: &Player| timeline(player).split("timeline-marks").next().unwrap().to_owned();
    let before = drawing(&player);
    player.handle("goto:640", "");
    assert_eq!(drawing(&player), before);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_pages_of_a_long_run_are_bounded_and_reach_its_start() {
    let mut player = lab("raft-election", "", &["goto:1500", "routine"]);
    assert!(steps(&player).contains(&1499));
    for _ in 0..40 {
        assert!(steps(&player).len() <= 120 + player.run().roster().len());
        let html = timeline(&player);
        let Some((_, button)) = html.split_once("data-key=\"Earlier events\" data-do=\"") else { break };
        player.handle(button.split('"').next().unwrap(), "");
    }
    assert_eq!(steps(&player)[..3], [0, 1, 2]);
    assert!(timeline(&player).contains("Later events"));
}

#[test]
fn the_faults_of_a_hidden_node_look_alike() {
    let shown = |settings: &str, fault: &str| {
        let mut player = lab("failure-detector", settings, &["pass"]);
        let hidden = player.run().cluster().hidden().map_or(2, |node| node.code());
        player.handle(&format!("{fault}:{hidden}"), "");
        player.handle("pass", "");
        // The commands and the marks depend on the number of steps, which the slider shows anyway.
        let html = timeline(&player);
        let texts = html.split('<').filter_map(|tag| Some(tag.split_once('>')?.1.to_owned()));
        (texts.filter(|text| !text.is_empty()).collect::<Vec<_>>(), html.matches("is-").count())
    };
    let [crashed, paused, isolated] =
        ["crash", "pause", "isolate"].map(|fault| shown("scenario=sharp;curtain=true;slow=0", fault));
    assert_eq!(crashed, paused);
    assert_eq!(crashed, isolated);
    assert_ne!(
        shown("scenario=sharp;curtain=false;slow=0", "crash"),
        shown("scenario=sharp;curtain=false;slow=0", "pause")
    );
}

#[test]
fn a_dropped_message_has_its_own_step() {
    let mut player = lab("raft-election", "", &["goto:300"]);
    while player.run().flights().last().unwrap().ended_by.is_some_and(|end| end < player.position()) {
        player.handle("next", "");
    }
    let id = player.run().flights().iter().rposition(|flight| flight.sent_by < player.position()).unwrap();
    player.handle(&format!("drop:{id}"), "");
    assert!(player.run().flights()[id].lost);
    assert!(steps(&player).contains(&(player.position() - 1)));
    assert!(timeline(&player).contains("dropped"));
}

#[test]
fn the_axis_is_named_and_a_partition_is_described_in_full() {
    let html = timeline(&lab("raft-log", "scenario=majority", &["free-play", "split:2", "partition:groups"]));
    assert!(html.contains("is-partition") && !html.contains("…</text>"), "{html}");
    assert!(html.contains(">ms</text>") && html.contains("◆ timer"));
}

#[test]
fn a_keystroke_is_not_labeled_with_its_code() {
    let mut player = lab("crdt-text", "", &["free-play"]);
    player.handle("type:1:1", "x");
    let html = timeline(&player);
    let mut texts = html.split('>').filter_map(|rest| rest.split('<').next());
    assert!(html.contains("“x”") || html.contains(">x<"), "{html}");
    assert_eq!(texts.find(|text| text.len() > 5 && text.parse::<u64>().is_ok()), None);
}
