//! Tests the conversion of text box changes to keystrokes, and of keystrokes to numbers.

use std::rc::Rc;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use crate::crdt_text::node::document::Algorithm;
use crate::crdt_text::node::{Config, Key, LETTERS_MAX, Replica, Stroke};
use crate::crdt_text::requests::{ask, stroke, typed};
use demos_engine::conformance::free_play::Trial;
use demos_engine::sim::{CommandId, Event, NodeId, Process};

fn replica(text: &str) -> Replica {
    let config = Config { replicas: 2, algorithm: Algorithm::Fugue, gossip: 1..=1 };
    let mut replica = Replica::new(NodeId(0), Rc::new(config));
    let count = text.chars().count();
    let asks = typed(&replica, text, count, false).0;
    press(&mut replica, &asks);
    replica
}

fn press(replica: &mut Replica, asks: &[CommandId]) {
    for ask in asks {
        replica.react(Event::Command(stroke(*ask, 1).unwrap()));
    }
}

/// The keystrokes for a text box that changes from one text to another.
fn keys(from: &str, to: &str, caret: usize) -> Vec<Stroke> {
    typed(&replica(from), to, caret, false).0.into_iter().map(|ask| stroke(ask, 1).unwrap()).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn the_replica_follows_every_change_to_the_text_box(
        from in "[ab\n é😀]{0,12}", to in "[ab\n é😀]{0,12}", caret in 0_usize..14, once_more in "[ab]{0,9}",
    ) {
        let mut replica = replica(&from);
        prop_assert_eq!(replica.text(), from);
        for (to, caret) in [(&to, caret), (&once_more, 0)] {
            let (asks, fits) = typed(&replica, to, caret, false);
            press(&mut replica, &asks);
            prop_assert!(fits);
            prop_assert_eq!(&replica.text(), to);
            prop_assert!(typed(&replica, to, caret, false).0.is_empty(), "nothing is left to do");
        }
    }

    #[test]
    fn every_keystroke_round_trips_through_a_number(at in proptest::option::of(0_usize..2_000), letter in any::<char>()) {
        let letter = if letter < ' ' || letter == '\u{7f}' { '\n' } else { letter };
        for key in [Key::Letter(letter), Key::Backspace, Key::Delete, Key::Undo, Key::Redo] {
            let pressed = Stroke { at, key };
            prop_assert_eq!(stroke(ask(pressed), 1), Some(pressed));
        }
    }

    #[test]
    fn any_number_is_safe_to_decode(number in any::<u32>(), nth in any::<u32>()) {
        if let Some(pressed) = stroke(CommandId::new(&number.to_string()), nth) {
            let mut replica = replica("ab");
            replica.react(Event::Command(pressed));
            let count = replica.text().chars().count();
            prop_assert!((1..=3).contains(&count));
        }
    }
}

#[test]
fn the_caret_determines_which_identical_letter_was_typed() {
    let at = |at| Stroke { at: Some(at), key: Key::Letter('a') };
    assert_eq!(keys("aa", "aaa", 1), [at(0)]);
    assert_eq!(keys("aa", "aaa", 2), [at(1)]);
    // The replica's caret is already at the end of the text, so the keystroke needs no position.
    assert_eq!(keys("aa", "aaa", 3), [Stroke { at: None, key: Key::Letter('a') }]);
}

#[test]
fn the_caret_determines_which_identical_letter_was_deleted() {
    assert_eq!(keys("aaa", "aa", 0), [Stroke { at: Some(0), key: Key::Delete }]);
    assert_eq!(keys("aaa", "aa", 1), [Stroke { at: Some(1), key: Key::Delete }]);
    assert_eq!(keys("aaa", "aa", 2), [Stroke { at: None, key: Key::Backspace }]);
}

#[test]
fn a_replaced_selection_is_deleted_and_typed_once() {
    let pressed = keys("hello world", "hello you", 9);
    let letters = pressed.iter().filter(|stroke| matches!(stroke.key, Key::Letter(_))).count();
    assert_eq!((pressed.len(), letters), (5 + 3, 3));
}

#[test]
fn unchanged_text_is_never_retyped() {
    for caret in 0..9 {
        let pressed = keys("Hi !", "Well Hi !", caret);
        assert_eq!(pressed.len(), 5, "caret {caret}: {pressed:?}");
    }
}

#[test]
fn a_run_is_a_run_of_small_numbers() {
    let (asks, _) = typed(&replica(""), "tea", 3, true);
    assert_eq!(asks, ["116", "101", "97"].map(CommandId::new));
}

#[test]
fn a_paste_that_is_too_long_is_cut_off_and_says_so() {
    let long = "x".repeat(LETTERS_MAX + 40);
    let (asks, fits) = typed(&replica(""), &long, long.len(), false);
    assert_eq!((asks.len(), fits), (LETTERS_MAX, false));
    let mut nearly_full = replica(&"x".repeat(LETTERS_MAX - 1));
    let (asks, fits) = typed(&nearly_full, &"x".repeat(LETTERS_MAX - 2), 0, false);
    assert!(fits, "deleting needs no room");
    press(&mut nearly_full, &asks);
    assert_eq!(nearly_full.text().len(), LETTERS_MAX - 2);
    assert!(!typed(&nearly_full, &"x".repeat(LETTERS_MAX), 0, false).1, "tombstones take their room");
}

#[test]
fn a_full_document_keeps_a_selection_that_it_has_no_room_to_replace() {
    let full = replica(&"x".repeat(LETTERS_MAX));
    assert_eq!(typed(&full, "xyx", 2, true), (Vec::new(), false));
}

#[test]
fn the_caret_stays_with_its_character_whatever_others_type() {
    let config = Rc::new(Config { replicas: 2, algorithm: Algorithm::Fugue, gossip: 1..=1 });
    let mut here = replica("ab");
    let mut there = Replica::new(NodeId(1), config);
    let stroke = |at, key| Event::Command(Stroke { at, key });
    let effects = there.react(stroke(None, Key::Letter('x')));
    for effect in effects {
        if let demos_engine::sim::Effect::Send { message, .. } = effect {
            here.react(Event::Receive { from: NodeId(1), message });
        }
    }
    let text = here.text();
    assert_eq!(here.caret(), text.find('b').unwrap() + 1, "{text}");
    here.react(stroke(None, Key::Letter('c')));
    assert!(here.text().contains("abc"), "{}", here.text());
}

/// Presses the undo or redo key until one whole gesture is undone or redone. Returns whether there was such a gesture.
fn gesture(replica: &mut Replica, key: Key) -> bool {
    let strokes = if key == Key::Undo { replica.undoable() } else { replica.redoable() };
    press(replica, &vec![ask(Stroke { at: None, key }); strokes]);
    strokes > 0
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn every_edit_can_be_undone_and_redone(
        texts in proptest::collection::vec("[ab ]{0,6}", 1..7), carets in proptest::collection::vec(0_usize..8, 7),
        returns in 0_usize..9,
    ) {
        let config = Config { replicas: 2, algorithm: Algorithm::Fugue, gossip: 1..=1 };
        let mut replica = Replica::new(NodeId(0), Rc::new(config));
        for (text, caret) in texts.iter().zip(carets) {
            let asks = typed(&replica, text, caret, caret % 2 == 0).0;
            press(&mut replica, &asks);
        }
        let last = texts.last().unwrap();
        for _ in 0..2 {
            let mut shown = vec![replica.text()];
            while gesture(&mut replica, Key::Undo) {
                shown.push(replica.text());
            }
            prop_assert_eq!(replica.text(), "");
            while shown.pop().is_some_and(|text| text == replica.text()) {
                gesture(&mut replica, Key::Redo);
            }
            prop_assert_eq!((&shown, &replica.text()), (&Vec::new(), last));
        }
        // Typing after an undo discards the redo history.
        for _ in 0..returns {
            gesture(&mut replica, Key::Undo);
        }
        press(&mut replica, &[CommandId::new("120")]);
        prop_assert_eq!(replica.redoable(), 0);
    }
}

/// Delivers every message in `effects` to a replica.
fn deliver_sent(to: &mut Replica, effects: demos_engine::sim::Effects<Replica>) {
    for effect in effects {
        if let demos_engine::sim::Effect::Send { message, .. } = effect {
            to.react(Event::Receive { from: NodeId(1), message });
        }
    }
}

#[test]
fn undo_preserves_other_editors_changes() {
    for algorithm in [Algorithm::Fugue, Algorithm::Rga] {
        let config = Rc::new(Config { replicas: 2, algorithm, gossip: 1..=1 });
        let mut here = Replica::new(NodeId(0), config.clone());
        let mut there = Replica::new(NodeId(1), config);
        for letter in "Ann".chars() {
            here.react(Event::Command(Stroke { at: None, key: Key::Letter(letter) }));
        }
        for letter in "Bob".chars() {
            let effects = there.react(Event::Command(Stroke { at: None, key: Key::Letter(letter) }));
            deliver_sent(&mut here, effects);
        }
        assert!(["AnnBob", "BobAnn"].contains(&here.text().as_str()), "{}", here.text());
        let both = here.text();
        gesture(&mut here, Key::Undo);
        assert_eq!(here.text(), "Bob");
        assert_eq!(here.undoable(), 0, "what the other typed isn’t ours to take back");
        gesture(&mut here, Key::Redo);
        assert_eq!(here.text(), both);
    }
}

#[test]
fn pastes_and_new_gestures_are_undone_separately() {
    let take_back = |is_new: bool, pieces: &[&str]| {
        let mut replica = replica("Hi !");
        for piece in pieces {
            let value = format!("{}{piece}", replica.text());
            let asks = typed(&replica, &value, value.chars().count(), is_new).0;
            press(&mut replica, &asks);
        }
        gesture(&mut replica, Key::Undo);
        replica.text()
    };
    assert_eq!(take_back(false, &["x", "y"]), "", "typed on, in one go");
    assert_eq!(take_back(true, &["x", "y"]), "Hi !x");
    assert_eq!(take_back(false, &["x", "yes"]), "Hi !x", "pasted");
    let mut replica = replica("Hi !");
    for value in ["Hi ", "Hi"] {
        let asks = typed(&replica, value, value.len(), true).0;
        press(&mut replica, &asks);
    }
    gesture(&mut replica, Key::Undo);
    assert_eq!(replica.text(), "Hi ");
}

#[test]
fn undo_restores_deleted_text_in_order_for_either_key() {
    for (first, key) in [(Some(1), Key::Delete), (Some(4), Key::Backspace)] {
        for algorithm in [Algorithm::Fugue, Algorithm::Rga] {
            let config = Rc::new(Config { replicas: 2, algorithm, gossip: 1..=1 });
            let mut replica = Replica::new(NodeId(0), config);
            for letter in "[abc]".chars() {
                replica.react(Event::Command(Stroke { at: None, key: Key::Letter(letter) }));
            }
            for step in 0..3 {
                replica.react(Event::Command(Stroke { at: first.filter(|_| step == 0), key }));
            }
            assert_eq!((replica.text().as_str(), replica.undoable()), ("[]", 3));
            replica.react(Event::Command(Stroke { at: None, key: Key::Letter('x') }));
            assert_eq!(
                (replica.text().as_str(), replica.undoable()),
                ("[x]", 4),
                "what replaces it goes with it"
            );
            gesture(&mut replica, Key::Undo);
            assert_eq!(replica.text(), "[abc]", "{key:?}");
            gesture(&mut replica, Key::Undo);
            assert_eq!(replica.text(), "", "the letters that came back are those that were typed");
        }
    }
}

#[test]
fn a_gesture_stays_whole_when_another_editor_deletes_its_start() {
    let config = Rc::new(Config { replicas: 2, algorithm: Algorithm::Fugue, gossip: 1..=1 });
    let mut here = Replica::new(NodeId(0), config.clone());
    let mut there = Replica::new(NodeId(1), config);
    for (at, letter) in [(None, 'x'), (Some(1), 'a'), (None, 'b'), (None, 'c')] {
        for effect in here.react(Event::Command(Stroke { at, key: Key::Letter(letter) })) {
            if let demos_engine::sim::Effect::Send { message, .. } = effect {
                there.react(Event::Receive { from: NodeId(0), message });
            }
        }
    }
    let effects = there.react(Event::Command(Stroke { at: Some(1), key: Key::Delete }));
    deliver_sent(&mut here, effects);
    assert_eq!(here.text(), "xbc");
    gesture(&mut here, Key::Undo);
    assert_eq!(here.text(), "x");
    gesture(&mut here, Key::Undo);
    assert_eq!(here.text(), "");
    gesture(&mut here, Key::Redo);
    assert_eq!((here.text().as_str(), here.redoable()), ("x", 3));
    gesture(&mut here, Key::Redo);
    assert_eq!(here.text(), "xbc");
}

#[test]
fn text_that_replaces_a_selection_survives_a_merge_and_is_undone_at_once() {
    for (inputs, merged) in
        [(&["c", "co", "cow"][..], "cowdog"), (&["cart"], "cartdog"), (&["cat"], "catdog")]
    {
        let mut trial = Trial::new(crate::registered("crdt-text"), "", 0).unwrap();
        let assert_text = |trial: &Trial, text: &str| {
            let scene = trial.player.picture().describe();
            assert!(scene.contains(&format!("Ann’s tree reads “{text}”")), "{scene}");
        };
        trial.player.handle("type:1:3", "cat");
        ["pass", "online:1"].into_iter().for_each(|action| trial.act(action));

        trial.player.handle("type:2:3:0", "dog");
        for (text, start) in inputs.iter().zip([":0", "", ""]) {
            trial.player.handle(&format!("type:1:{}{start}", text.len()), text);
        }
        trial.act("undo:1");
        assert_text(&trial, "cat");

        ["redo:1", "online:1", "pass"].into_iter().for_each(|action| trial.act(action));
        assert_text(&trial, merged);
    }
}

#[test]
fn a_canceled_composition_leaves_playback_as_it_was() {
    let mut player = Trial::new(crate::registered("crdt-text"), "", 0).unwrap().player;
    player.handle("type:1:1", "a");
    for was_playing in [true, false] {
        player.handle("wait", "");
        player.handle("type:1:1", "a");
        assert_eq!(player.is_playing(), was_playing);
        player.handle("play", "");
    }
}

#[test]
fn a_paste_after_backspace_is_undone_separately() {
    let mut trial = Trial::new(crate::registered("crdt-text"), "", 0).unwrap();
    for text in ["c", "ca", "cat", "ca", "carrot"] {
        trial.player.handle(&format!("type:1:{}", text.len()), text);
    }
    for text in ["ca", "cat"] {
        trial.act("undo:1");
        let scene = trial.player.picture().describe();
        assert!(scene.contains(&format!("Ann’s tree reads “{text}”")), "{scene}");
    }
}
