//! The labels and sentences that the player shows.

use super::*;

#[test]
fn the_lab_has_one_play_button_and_one_slider() {
    let mut player = election();
    run_commands(&mut player, &["lab", "more"]);
    let page: String = demos::player::REGIONS.iter().map(|region| text(&player, region.name)).collect();
    for command in ["play", "seek", "next", "speed"] {
        assert_eq!(page.matches(&format!("data-do=\"{command}\"")).count(), 1, "{command}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn several_violations_are_one_statement() {
    let mut seen = 0;
    for figure in selected().filter_map(|entry| entry.run()) {
        for scenario in figure.scenarios() {
            let mut player = open(figure, scenario.id);
            run_commands(&mut player, &["next"]);
            player.handle("seek", &slider(&player, "max").to_string());
            let story = text(&player, "story");
            assert!(
                story.matches("The invariant").count() + story.matches(" violated:").count() <= 1,
                "{}: {story}",
                scenario.id
            );
            seen += usize::from(story.contains("” are violated."));
        }
    }
    assert!(seen > 0 || selected().count() < demos::demos::REGISTRY.len(), "no run violates two invariants");
}

#[test]
fn every_option_and_choice_has_a_label_and_the_lab_shows_it() {
    for figure in selected().filter_map(|entry| entry.run()).filter(|figure| figure.info().id != "token") {
        let mut player = Player::new(figure, "f", Settings::default(), None).unwrap();
        player.handle("lab", "");
        let lab = ["settings", "rules", "head"].map(|region| text(&player, region)).concat();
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
fn a_partition_is_one_wall() {
    let last_frame = |id| {
        let mut player = Player::new(find_run(id).unwrap(), "f", Settings::default(), None).unwrap();
        player.handle("next", "");
        player.handle("seek", &slider(&player, "max").to_string());
        text(&player, "picture")
    };
    assert_eq!(last_frame("cap").matches("class=\"wall\"").count(), 1);
    assert!(!last_frame("raft-membership").contains("class=\"wall\""));
}

#[test]
fn every_position_that_the_arrow_keys_reach_has_a_sentence() {
    for figure in selected().filter_map(|entry| entry.run()) {
        let mut player = Player::new(figure, "f", Settings::default(), None).unwrap();
        let opening = player.position();
        for key in [&["ArrowRight"; 12][..], &["ArrowLeft"; 14], &["Home"], &["ArrowRight"; 3]].concat() {
            player.key(key);
            let story = text(&player, "story");
            let has_sentence = ["note", "said"].iter().any(|class| {
                story
                    .split_once(&format!("<p class=\"{class}\">"))
                    .is_some_and(|(_, it)| !it.starts_with("</p>"))
            });
            // At the opening, the question takes the place of the narration.
            let position = player.position();
            assert_eq!(has_sentence, position != opening, "{} at {position}: {story}", figure.info().id);
        }
    }
}

#[test]
fn the_lab_keeps_the_caption_but_announces_each_event_only_once() {
    let mut player = election();
    run_commands(&mut player, &["lab", "crash:1"]);
    let story = text(&player, "story");
    assert!(
        story.contains("aria-hidden=\"true\"><p class=\"beat\"") && story.contains("S1 crashes"),
        "{story}"
    );
}

#[test]
fn a_partition_names_the_nodes_that_it_separates() {
    let split = Groups::alone(0).with(1, 1);
    for (demo, groups, expected) in [
        ("crdt", Groups::alone(1), "separates Phone from Laptop and Tablet"),
        ("crdt", Groups::alone(1).with(2, 1), "separates Laptop from Phone and Tablet"),
        ("crdt", Groups::alone(1).with(2, 2), "splits the nodes into (Laptop), (Phone), and (Tablet)"),
        ("crdt", Groups::default(), "leaves all nodes in one group"),
        ("raft-election", Groups::alone(2), "separates S3 from the other nodes"),
        ("raft-election", split, "separates S1 and S2 from "),
    ] {
        let mut run = find_run(demo).unwrap().open(&Settings::default()).unwrap();
        assert!(run.intervene(run.now(), Intervention::Partition(groups)));
        let sentence = &run.records()[run.position() - 1].sentence;
        assert!(sentence.contains(expected), "{sentence}");
    }
}

#[test]
fn a_violation_names_its_run_in_a_comparison_and_says_invariant_only_in_the_lab() {
    let mut player = open(find_run("lock").unwrap(), "refused");
    player.handle("compare:fencing", "");
    finish(&mut player);
    assert!(text(&player, "compare").contains("role=\"alert\">Fencing tokens off: The guarantee"));
    assert!(!text(&player, "compare").contains("invariant"));

    player.handle("lab", "");
    assert!(text(&player, "compare").contains("role=\"alert\">Fencing tokens off: The invariant"));
}
