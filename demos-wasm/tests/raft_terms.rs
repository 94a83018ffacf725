//! Raft's logs name the terms of their entries, so that color is not the only cue.

use demos::conformance::free_play::Trial;
use demos::demos::find_run;
use demos::player::{pace, parse_settings};
use demos::run::DemoRun;
use demos::scene::Arrangement;
use demos::view::Html;

/// The number of times that a label appears in the wide and in the narrow drawing.
fn count(run: &DemoRun, label: &str) -> [usize; 2] {
    [Arrangement::Wide, Arrangement::Narrow].map(|arrangement| {
        let mut html = Html::new();
        run.static_picture(arrangement, run.now().time(), &mut html);
        html.as_str().matches(&format!(">{label}</text>")).count()
    })
}

#[test]
fn conflicting_entries_have_their_terms_beside_them_in_free_play() {
    let mut trial = Trial::new(find_run("raft-election").unwrap(), "", 0).unwrap();
    assert_eq!(count(trial.player.run(), "t1"), [0, 0], "a single term needs no labels");

    for action in ["isolate:1", "request:1:", "play:30000", "request:5:", "play:5000"] {
        trial.act(action);
    }
    assert_eq!(count(trial.player.run(), "t1"), [1, 1], "the old leader's write");
    assert_eq!(count(trial.player.run(), "t2"), [4, 4], "the new leader's write");
}

#[test]
fn a_guided_run_names_the_term_of_a_new_leaders_entries() {
    let settings = parse_settings("scenario=partition");
    let mut run = pace::guided(find_run("raft-election").unwrap(), &settings).unwrap();
    let last_pause = run.records().iter().rposition(|it| it.note.is_some()).unwrap();
    run.seek(last_pause + 1);

    assert_eq!(count(&run, "t2"), [5, 5]);
}
