//! Tests the parts of the picture that a scene script doesn't record.

use demos_engine::conformance::free_play::Trial;
use demos_engine::scene::Arrangement;
use demos_engine::view::Html;
use demos_engine::view::Overlay;

/// The wide picture after these actions in free play.
fn picture(settings: &str, actions: impl IntoIterator<Item = String>) -> String {
    let mut trial = Trial::new(crate::registered("crdt"), settings, 0).unwrap();
    let mut html = Html::new();
    actions.into_iter().for_each(|action| trial.act(&action));
    trial.player.run().live_picture(
        Arrangement::Wide,
        trial.player.cursor(),
        None,
        &Overlay::NONE,
        &mut html,
    );
    html.into_string()
}

#[test]
fn exactly_the_offline_devices_are_walled_in() {
    for offline in [&[1][..], &[2], &[1, 2], &[1, 3], &[2, 3], &[1, 2, 3]] {
        let picture = picture("", offline.iter().map(|device| format!("online:{device}")));
        // Each device has a third of the width.
        let device = |wall: &str| {
            let x = wall.split_once("d=\"M ").unwrap().1.split(' ').next().unwrap();
            x.parse::<u32>().unwrap() * 3 / 880 + 1
        };
        assert_eq!(picture.split("class=\"wall\"").skip(1).map(device).collect::<Vec<_>>(), offline);
    }
}

#[test]
fn every_replica_has_buttons() {
    for replicas in 2..=5 {
        let picture = picture(&format!("type=or-set;replicas={replicas}"), []);
        assert_eq!(picture.matches(":add-c\"").count(), replicas);
    }
}

#[test]
fn an_update_has_one_waiting_line() {
    let mut trial = Trial::new(crate::registered("crdt"), "", 0).unwrap();
    trial.act("request:1:more");
    let mut lines = Vec::new();
    for _ in 0..100 {
        let story = trial.player.region("story").into_string();
        let wait = story.split_once("Waiting for").and_then(|(_, rest)| rest.split(['…', '<']).next());
        lines.extend(wait.map(str::to_owned));
        trial.act("play:100");
    }
    lines.dedup();
    assert_eq!(lines, [" the devices to sync"]);
}
