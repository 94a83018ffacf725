//! Guided runs: their steps, questions, and conclusions.

use super::*;

#[test]
fn a_guided_run_counts_its_steps_and_the_slider_shows_what_is_left() {
    let mut player = election();
    let mut counters = Vec::new();
    loop {
        play_to_next_pause(&mut player);
        let story = text(&player, "story");
        let Some((_, counter)) = story.split_once("<p class=\"step\">") else { break };
        counters.push(counter.split('<').next().unwrap().to_owned());
        assert!(slider(&player, "value") < slider(&player, "max"));
    }
    // The last step shows the answer instead of a counter.
    let total = counters.len() + 1;
    assert!(total >= 3);
    assert_eq!(counters, (1..total).map(|step| format!("Step {step} of {total}")).collect::<Vec<_>>());
    assert_eq!(slider(&player, "value"), slider(&player, "max"));
}

#[test]
fn a_note_gives_way_to_the_next_important_event() {
    let mut player = election();
    play_to_next_pause(&mut player);
    let mut kinds = Vec::new();
    while text(&player, "story").contains("class=\"step\"") {
        let story = text(&player, "story");
        kinds.push((story.contains("class=\"note\""), story.contains("class=\"said\"")));
        player.handle("next", "");
    }
    assert!(kinds.contains(&(true, false)) && kinds.contains(&(false, true)));
    assert!(!kinds.contains(&(true, true)), "an old note is shown next to a newer event");
}

#[test]
fn the_verdict_follows_the_note_that_explains_it() {
    let (mut skipped, mut predicted) = (election(), election());
    run_commands(&mut predicted, &["choose:0"]);
    finish(&mut skipped);
    finish(&mut predicted);
    let (skipped, story) = (text(&skipped, "story"), text(&predicted, "story"));
    let note = skipped.split_once("<p class=\"note\">").unwrap().1.split("</p>").next().unwrap();
    assert!(story.find(note).unwrap() < story.find("class=\"verdict").unwrap(), "{story}");
}

#[test]
fn a_finished_run_suggests_an_experiment_and_offers_missions() {
    let mut player = election();
    finish(&mut player);
    let story = text(&player, "story");
    assert!(story.contains("class=\"try\"") && story.contains("data-do=\"mission:"), "{story}");
}

#[test]
fn a_comparison_says_that_it_has_two_runs() {
    let mut player = free_play("lock");
    player.handle("compare:fencing", "");
    assert!(text(&player, "tools").contains("Two runs, with different “Fencing tokens”"));
}

#[test]
fn the_question_names_the_settings_that_differ_from_its_premise() {
    let mut player = Player::new(find_run("quorum").unwrap(), "f", Settings::default(), None).unwrap();
    let original = text(&player, "ask");
    player.handle("option:r", "3");
    for _ in 0..3 {
        let ask = text(&player, "ask");
        // A long question may be cut off, so the change precedes it.
        let kicker = ask.split_once("class=\"question\"").unwrap().0;
        assert!(kicker.contains("“Read quorum” is now 3"), "{ask}");
        play_to_next_pause(&mut player);
    }
    player.handle("option:r", "2");
    assert_eq!(text(&player, "ask"), original);
}

#[test]
fn a_run_with_changed_settings_ends_with_its_own_outcome() {
    let mut player = Player::new(find_run("quorum").unwrap(), "f", Settings::default(), None).unwrap();
    player.handle("option:r", "3");
    while player.run().is_guided() {
        play_to_next_pause(&mut player);
    }
    let story = text(&player, "story");
    assert!(story.contains("“Read quorum” set to 3") && story.contains("class=\"outcome\""), "{story}");
    assert!(!story.contains("verdict"), "the reader made no prediction: {story}");
}
