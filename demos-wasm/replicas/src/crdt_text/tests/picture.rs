//! Tests that each editor has its own tree, which keeps its forks and tombstones visible as a text grows.

use demos_engine::conformance::free_play::Trial;
use demos_engine::player::{Player, parse_settings};
use demos_engine::scene::Arrangement;
use demos_engine::sim::Rng;
use demos_engine::view::Html;

/// Replaces an editor's text, and gives the edits time to arrive.
fn edit(trial: &mut Trial, editor: u8, text: &str) {
    trial.player.handle(&format!("type:{editor}:{}", text.len()), text);
    trial.act("play:3000");
}

fn live_picture(player: &Player, arrangement: Arrangement) -> String {
    let mut html = Html::new();
    player.picture().live().draw(arrangement, &mut html);
    html.into_string()
}

fn picture(trial: &Trial, arrangement: Arrangement) -> String {
    live_picture(&trial.player, arrangement)
}

/// The number of tombstones, each of which has a badge.
fn tombstones(picture: &str) -> usize {
    picture.matches("class=\"solid rim c-gray").count()
}

/// The vertical position of the first tile whose text starts with `prefix`.
fn tile_y(picture: &str, prefix: &str) -> i64 {
    let mut tiles = picture.split("<g class=\"token\"").skip(1).filter(|token| !token.contains(" text S"));
    let position = tiles.find(|tile| tile.contains(&format!(">{prefix}"))).unwrap();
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
    assert_eq!(tombstones(&picture(&trial, Arrangement::Narrow)), 2);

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
            assert!(tombstones(&picture(&trial, Arrangement::Narrow)) > 0, "{settings} in round {round}");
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
fn long_unsynced_texts_overlap_nothing() {
    let mut trial = Trial::new(crate::registered("crdt-text"), "", 0).unwrap();
    trial.act("online:2");
    edit(&mut trial, 1, &"W".repeat(12));
    edit(&mut trial, 2, &"M".repeat(12));

    assert_eq!(picture(&trial, Arrangement::Narrow).matches(">12 unsynced<").count(), 2);
    assert_eq!(trial.problems(), []);
}

/// The lesson about two names, once its description contains `text`.
fn lesson_until(text: &str) -> Player {
    let settings = parse_settings("scenario=same-position");
    let mut player = Player::new(crate::registered("crdt-text"), "f", settings, None).unwrap();
    while !player.picture().describe().contains(text) {
        assert!(player.run().is_guided(), "{}", player.picture().describe());
        player.handle("next", "");
    }
    player
}

#[test]
fn an_offline_editors_tree_has_only_its_own_letters_and_each_points_to_its_parent() {
    let player = lesson_until("Ben’s tree reads “Hi Ben!”");
    for arrangement in [Arrangement::Wide, Arrangement::Narrow] {
        let picture = live_picture(&player, arrangement);
        let has_tile = |editor, id| picture.contains(&format!("data-key=\"{editor} {id}\""));
        assert!(has_tile(1, "S1:5") && !has_tile(1, "S2:1"), "{picture}");
        assert!(has_tile(2, "S2:1") && !has_tile(2, "S1:5"), "{picture}");

        // Each tree has seven letters, and only its first has no parent.
        assert_eq!(picture.matches("class=\"line head").count(), 2 * 6);
    }
}

#[test]
fn taking_over_moves_no_window_and_no_letter() {
    let mut player =
        lesson_until("Ann’s tree reads “Hi AnnBen!” and has 0 tombstones. Ben’s tree reads “Hi AnnBen!”");
    let places = |player: &Player| {
        [Arrangement::Wide, Arrangement::Narrow].map(|arrangement| {
            let picture = live_picture(player, arrangement);
            let is_placed = |tag: &&str| tag.starts_with("g class=\"token\"") || tag.contains("hollow body");
            picture.split('<').filter(is_placed).map(str::to_owned).collect::<Vec<_>>()
        })
    };

    let before = places(&player);
    player.handle("online:1", "");
    assert!(live_picture(&player, Arrangement::Narrow).contains("role=\"switch\""));
    assert!(before[1].len() > 16);
    assert_eq!(before, places(&player));
}

#[test]
fn a_text_box_on_a_phone_has_room_for_three_lines() {
    let picture = picture(&Trial::new(crate::registered("crdt-text"), "", 0).unwrap(), Arrangement::Narrow);
    let (before, _) = picture.split_once("\"><div class=\"text-box\"").unwrap();
    let height: i64 = before.rsplit_once('"').unwrap().1.parse().unwrap();
    // A line of a long text is 17 units high.
    assert_eq!(height / 17, 3);
}
