//! Tests the outcomes of the guided runs with many seeds.

use crate::crdt_text::demo::CrdtText;
use crate::crdt_text::node::{Key, Stroke};
use crate::crdt_text::requests;
use crate::registered;
use demos_engine::figure::{Demo, Settings, Value};
use demos_engine::player::Player;
use demos_engine::sim::{CommandId, Intervention, NodeId, Rng};
use demos_testing::text_snapshots::{Folds, below, compare, compare_notes, single_option_variants};

/// Plays a guided run to its end, and returns each replica's text in Fugue order and in RGA order.
fn end(scenario: &str, seed: u64, options: &[(&str, Value)]) -> Vec<String> {
    let options = options.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
    let settings = Settings { seed, scenario: Some(scenario.to_owned()), options };
    let mut player = Player::new(registered("crdt-text"), "f", settings, None).unwrap();
    player.handle("lab", "");
    for _ in 0..400 {
        player.handle("next", "");
    }
    assert!(!player.run().is_guided(), "{scenario} with seed {seed} comes to its end");
    texts(player.region("state").as_str())
}

/// The texts in the state table, without markup.
fn texts(table: &str) -> Vec<String> {
    let cells = table.split("<span class=\"text\">").skip(1).map(|cell| cell.split("</td>").next().unwrap());
    cells
        .map(|cell| cell.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect())
        .collect()
}

#[test]
fn every_guided_run_ends_as_it_says_with_every_seed() {
    for seed in 0..demos_engine::conformance::cases(6, 40) {
        for replicas in [2, 3] {
            let options = [
                ("replicas", Value::Integer(replicas)),
                ("loss", Value::Integer(i64::from(seed % 2 == 1) * 20)),
            ];
            let ends = |scenario: &str, fugue: &str, rga: &str| {
                for pair in end(scenario, seed, &options).chunks(2) {
                    assert_eq!(pair, [fugue, rga], "{scenario} with seed {seed}");
                }
            };
            ends("same-position", "Hi AnnBen!", "Hi BenAnn!");
            ends("two-words", "Hi AnnBob!", "Hi BobAnn!");
            ends("from-the-top", "Buy:teajam", "Buy:jtaema");
            ends("after-deleted", "crt", "crt");
            ends("both-delete", "book", "book");
        }
    }
}

#[test]
fn of_two_letters_deleted_offline_both_are_gone_when_they_were_not_the_same() {
    let settings = Settings { seed: 2, scenario: Some("both-delete".to_owned()), ..Settings::default() };
    let mut player = Player::new(registered("crdt-text"), "f", settings, None).unwrap();
    player.handle("lab", "");
    let wait = |player: &mut Player| {
        (0..300).for_each(|_| {
            player.handle("next", "");
        })
    };
    wait(&mut player);
    player.handle("type:1:5", "boook");
    wait(&mut player);
    assert_eq!(texts(player.region("state").as_str()), ["boook"; 4]);
    player.handle("isolate:2", "");
    player.handle("type:1:1", "book");
    player.handle("type:2:3", "book");
    player.handle("rejoin:2", "");
    wait(&mut player);
    assert_eq!(texts(player.region("state").as_str()), ["bok"; 4]);
}

#[test]
fn without_the_rule_the_run_stops_where_the_words_are_shuffled() {
    let settings = Settings {
        seed: 3,
        scenario: Some("from-the-top".to_owned()),
        options: vec![("non-interleaving".to_owned(), Value::Flag(false))],
    };
    let mut player = Player::new(registered("crdt-text"), "f", settings, None).unwrap();
    player.handle("lab", "");
    for _ in 0..400 {
        player.handle("next", "");
    }
    let card = player.region("story").into_string();
    assert!(card.contains("The invariant “backward non-interleaving” is violated"), "{card}");
}

#[test]
fn the_scene_shows_rga_only_where_it_would_interleave_the_words() {
    let picture = |scenario: &str| {
        let settings = Settings { scenario: Some(scenario.to_owned()), ..Settings::default() };
        let mut player = Player::new(registered("crdt-text"), "f", settings, None).unwrap();
        for _ in 0..400 {
            player.handle("next", "");
        }
        player.region("picture").into_string()
    };
    let forward = picture("same-position");
    let backward = picture("from-the-top");
    assert!(forward.contains("Ben’s tree reads “Hi AnnBen!”") && !forward.contains("With RGA"), "{forward}");
    for label in [">ID 1<", ">ID 2<", ">The lower ID goes first"] {
        assert!(forward.contains(label), "the fork has no {label}");
    }
    assert!(forward.contains("Ann’s text comes first, by the rule “lower ID first”"), "{forward}");
    assert!(backward.contains("With RGA:") && backward.contains("RGA interleaves the words"), "{backward}");
}

#[test]
fn the_trees_fit_whatever_is_typed() {
    let mut run = registered("crdt-text").open(&Settings::default()).unwrap();
    let mut random = Rng::new(1);
    for letter in "WWWWWWWWWW S1 typed 😀 at many positions, mmmm".chars() {
        let at = Some(below(&mut random, 12)).filter(|at| *at < 6);
        let request = requests::ask(Stroke { at, key: Key::Letter(letter) });
        assert!(run.intervene(run.now(), Intervention::Request(NodeId(u8::from(letter > 'm')), request)));
        run.seek(run.position() + below(&mut random, 4));
        assert_eq!(run.scene_problems(run.now().time()), [""; 0], "{}", run.describe());
    }
}

#[test]
fn the_liveness_property_is_unmet_until_an_edit_has_spread() {
    let mut run = registered("crdt-text").open(&Settings::default()).unwrap();
    assert_eq!(run.cluster().liveness(0).unwrap().unmet, None);
    assert!(run.intervene(run.now(), Intervention::Request(NodeId(0), CommandId::USUAL)));
    assert!(run.cluster().liveness(0).unwrap().unmet.is_some());
}

#[test]
fn every_scenario_can_be_played_with_every_rule() {
    assert!(CrdtText::scenarios().iter().all(|scenario| scenario.requires.is_empty()));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn typed_text_is_stored_compactly_in_the_link() {
    let figure = registered("crdt-text");
    let mut player = Player::new(figure, "f", Settings::default(), None).unwrap();
    player.handle("lab", "");
    let text = |player: &Player| texts(player.region("state").as_str());
    assert_eq!(text(&player)[0], "Hi !");
    let before = player.fragment().len();
    let long = "0123456789".repeat(20);
    player.handle("type:1:203", &format!("Hi {long}!"));
    assert!(player.fragment().len() < before + 7 * 200 + 50, "{} characters", player.fragment().len());
    player.handle("pass", "");
    assert_eq!(text(&player)[2], format!("Hi {long}!"));
    player.handle("isolate:2", "");
    player.handle("type:2:2", "Hi");
    let mut other = Player::new(figure, "f", Settings::default(), None).unwrap();
    other.handle("lab", "");
    assert!(other.restore(&player.fragment()));
    assert_eq!(text(&other), text(&player));
    assert_eq!(other.fragment(), player.fragment());
    player.handle("rejoin:2", "");
    player.handle("pass", "");
    let after = text(&player);
    assert_eq!((after[0].as_str(), after[2].as_str()), ("Hi", "Hi"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_guided_run_ends_and_matches_its_snapshot_for_every_choice() {
    let mut variants = single_option_variants(registered("crdt-text"));
    for replicas in 2..=3 {
        for (latency, jitter) in [(1, 0), (1, 500), (500, 0), (500, 500)] {
            let number = |name: &str, value| (name.to_owned(), Value::Integer(value));
            variants.push(vec![
                number("replicas", replicas),
                number("latency", latency),
                number("jitter", jitter),
                number("loss", 30),
                ("non-interleaving".to_owned(), Value::Flag(false)),
            ]);
        }
    }
    compare_notes(
        "what_text_tells",
        registered("crdt-text"),
        &Folds { words: &["Ann", "Ben", "Cara"], verbatim: &[] },
        &variants,
    );
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn its_text_matches_the_snapshot() {
    compare(
        "what_text_says",
        &[registered("crdt-text")],
        &Folds {
            words: &["Ann", "Ben", "Cara"],
            verbatim: &["state, text", "picture, text", "picture, g aria-label", "describe", "lane", "mark"],
        },
        &[&[], &[("replicas", 3), ("loss", 20)], &[("non-interleaving", 0)]],
    );
}

#[test]
fn the_tail_of_a_j_does_not_reach_under_the_text_before_it() {
    let settings = Settings { scenario: Some("from-the-top".to_owned()), ..Settings::default() };
    let mut player = Player::new(registered("crdt-text"), "f", settings, None).unwrap();
    player.handle("seek", "31");
    let picture = player.region("picture").into_string();
    let attribute = |text: &str, name: &str| -> i64 {
        let tag = picture.split_once(&format!(">{text}</text>")).unwrap().0;
        tag.rsplit_once(&format!(" {name}=\"")).unwrap().1.split('"').next().unwrap().parse().unwrap()
    };
    let widths = attribute("ea", "textLength") + attribute("jam", "textLength");
    let gap = attribute("jam", "x") - attribute("ea", "x") - widths / 2;
    // In the bold font, the tail extends 0.08 em to the left of the letter's box.
    assert!(gap * 100 >= attribute("jam", "font-size") * 8, "the gap is {gap}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_mission_about_art_needs_concurrent_edits_but_allows_a_corrected_typo() {
    use demos_engine::conformance::free_play::Trial;
    use demos_engine::lesson::MissionStatus;
    use demos_engine::player::{Player, parse_settings};

    for (actions, is_done) in [
        ("type:1:4=catx type:1:3=cat online:1 type:1:0=at type:2:3=cart online:1", true),
        ("type:1:0=at type:2:2=art", false),
        ("online:1 type:1:0=at type:1:2=art type:2:4=catx type:2:3=cat online:1", false),
    ] {
        let figure = crate::registered("crdt-text");
        let mut trial = Trial::new(figure, "", 0).unwrap();
        trial.player = Player::new(figure, "", parse_settings("scenario=nobody-wrote-it"), None).unwrap();
        for action in actions.split(' ') {
            let (command, text) = action.split_once('=').unwrap_or((action, ""));
            trial.player.handle(command, text);
            trial.act("play:3000");
        }

        let status = trial.player.run().standing();
        assert_eq!(matches!(status, Some(MissionStatus::Done { .. })), is_done, "{actions}: {status:?}");
    }
}
