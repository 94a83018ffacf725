//! Tests that the trees keep their forks and tombstones visible as a text grows.

use demos_engine::conformance::free_play::Trial;
use demos_engine::scene::Arrangement;
use demos_engine::sim::Rng;
use demos_engine::view::Html;
use demos_engine::view::Overlay;

/// Replaces an editor's text, and gives the edits time to arrive.
fn edit(trial: &mut Trial, editor: u8, text: &str) {
    trial.player.handle(&format!("type:{editor}:{}", text.len()), text);
    trial.act("play:3000");
}

fn picture(trial: &Trial, arrangement: Arrangement) -> String {
    let mut html = Html::new();
    trial.player.run().live_picture(arrangement, trial.player.cursor(), None, &Overlay::NONE, &mut html);
    html.into_string()
}

/// The vertical position of the first tile whose text starts with `prefix`.
fn tile_y(picture: &str, prefix: &str) -> i64 {
    let (_, tiles) = picture.split_once("<g class=\"token\"").unwrap();
    let (before, _) = tiles.split_once(&format!(">{prefix}")).unwrap();
    let (_, position) = before.rsplit_once("translate(").unwrap();
    let mut numbers = position.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
    numbers.nth(1).unwrap()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_fork_and_a_tombstone_stay_visible_after_many_edits() {
    let mut trial = Trial::new(crate::registered("crdt-text"), "", 0).unwrap();
    edit(&mut trial, 1, "Buy ");
    trial.act("online:1");
    edit(&mut trial, 1, "Buy apples ");
    edit(&mut trial, 2, "Buy oranges");
    trial.act("online:1");
    trial.act("play:3000");
    edit(&mut trial, 2, "Buy apples orange juice and a loaf of rye bread");
    assert_eq!(picture(&trial, Arrangement::Narrow).matches("class=\"strike").count(), 2);

    edit(&mut trial, 2, "Please Buy apples orange juice and a loaf of rye bread");
    edit(&mut trial, 1, "Please Buy apples orange juice and a loaf of rye bre");

    for picture in [Arrangement::Wide, Arrangement::Narrow].map(|it| picture(&trial, it)) {
        assert_eq!(tile_y(&picture, "app"), tile_y(&picture, "ora"));
        assert!(tile_y(&picture, "Buy·") < tile_y(&picture, "app"));
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn scattered_edits_fit_and_the_latest_tombstone_is_drawn() {
    for settings in ["", "non-interleaving=false"] {
        let mut trial = Trial::new(crate::registered("crdt-text"), settings, 0).unwrap();
        let mut random = Rng::new(1);
        let mut text = String::new();
        for round in 0..12 {
            let at = usize::try_from(random.within(&(0..=4 * round))).unwrap();
            text.insert_str(at, "Wheat");
            edit(&mut trial, 1, &text);
            text.remove(at / 2);
            edit(&mut trial, 2, &text);

            assert_eq!(trial.problems(), [], "{settings} in round {round}");
            assert!(
                picture(&trial, Arrangement::Narrow).contains("class=\"strike"),
                "{settings} in round {round}"
            );
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_folded_tree_shows_excerpts_of_its_text() {
    let mut trial = Trial::new(crate::registered("crdt-text"), "", 0).unwrap();
    let mut text = String::new();
    let words = "Buy two red figs and one big jar of jam for us".split_inclusive(' ');
    for (word, editor) in words.zip([1, 2].into_iter().cycle()) {
        text.push_str(word);
        edit(&mut trial, editor, &format!("{text}x"));
        edit(&mut trial, editor, &text);
    }

    let picture = picture(&trial, Arrangement::Narrow);
    let excerpts = picture.split(['<', '>']).filter(|it| it.starts_with("Buy·two·") && it.contains("of·jam"));
    assert_eq!(excerpts.count(), 2, "{picture}");
    assert_eq!(trial.problems(), []);
}

#[test]
fn adjacent_queues_of_unsynced_edits_are_separate_words() {
    let mut trial = Trial::new(crate::registered("crdt-text"), "", 0).unwrap();
    trial.act("online:2");
    edit(&mut trial, 1, "a cat");
    edit(&mut trial, 2, "a WWW");

    let picture = picture(&trial, Arrangement::Narrow);
    assert!(picture.contains(">…cat<") && picture.contains(">…WWW<"), "{picture}");
    assert_eq!(trial.problems(), []);
}
