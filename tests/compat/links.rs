//! Share links made by each release.
//!
//! A line of `links.txt` is a link. For a simulated demo it ends with a checksum of the event times that the release
//! played for that link.

use std::collections::BTreeSet;

use demos::figure::Settings;
use demos::player::{self, Widget};
use demos::view::Html;

use crate::book::book;
use crate::{RELEASES, all_releases, fixture, text};

fn open(link: &str) -> Box<dyn Widget> {
    let id = link.split(':').nth(1).unwrap();
    let mut widget = player::open(demos::demos::find(id).unwrap(), id, Settings::default(), None).unwrap();
    assert!(widget.restore(link), "{link} is refused");
    widget
}

/// Keeps each demo's first link with actions and its first without, or every link if the slow tests are enabled.
fn sample<'a>(links: impl Iterator<Item = &'a str>) -> impl Iterator<Item = &'a str> {
    let mut seen = BTreeSet::new();
    links.filter(move |&link| seen.insert((link.split(':').nth(1), link.contains("do="))) || cfg!(slow_tests))
}

/// Whether any region of the demo shows a notice.
pub(crate) fn shows_notice(widget: &dyn Widget) -> bool {
    let mut html = Html::new();
    for part in (0..).map_while(|index| widget.part(index)) {
        widget.write(part.name, &mut html);
    }
    html.as_str().contains("class=\"notice\"")
}

fn checksum(widget: &dyn Widget) -> u64 {
    let trace = widget.export();
    let times =
        trace.lines().skip(2).map(|line| line[2..].split('\t').next().unwrap().parse::<u64>().unwrap());
    times.fold(0, |sum, time| (sum * 1_000_003 + time + 1) % 1_000_000_007)
}

pub(crate) fn field<'a>(link: &'a str, name: &str) -> Option<&'a str> {
    link.split([';', ':']).find_map(|part| part.strip_prefix(name)?.strip_prefix('='))
}

fn is_free_play(link: &str) -> bool {
    link.split([';', ':']).any(|part| part == "free")
}

#[test]
fn a_released_link_plays_the_same_run_or_shows_a_notice() {
    for release in RELEASES {
        let lines = fixture(&format!("{release}/links.txt"));
        for (link, recorded) in sample(lines.lines()).filter_map(|line| line.split_once(' ')) {
            let widget = open(link);
            let is_current = field(link, "v") == field(&widget.fragment(), "v");
            if shows_notice(&*widget) {
                assert!(!is_current, "{link} is from the current version and must just play");
            } else {
                assert_eq!(checksum(&*widget).to_string(), recorded, "{link} silently plays another run");
            }
        }
    }
}

/// The time between two steps (`t`) depends on the pacing, so it is not compared.
#[test]
fn a_link_from_free_play_opens_in_free_play_with_its_actions_and_position() {
    let lines = all_releases("links.txt");
    let links = lines.lines().filter_map(|line| Some(line.split_once(' ')?.0));
    for link in sample(links.filter(|link| is_free_play(link))) {
        let widget = open(link);
        let current = widget.fragment();
        // The test above allows a notice only if the demo has a new version.
        if !shows_notice(&*widget) {
            assert!(is_free_play(&current), "{link} opens as {current}");
            for name in ["seed", "scenario", "at", "do"] {
                assert_eq!(field(&current, name), field(link, name), "{link} opens as {current}");
            }
        }
    }
}

#[test]
fn a_released_link_opens_the_same_drawing() {
    for release in RELEASES {
        for link in fixture(&format!("{release}/links.txt")).lines().filter(|line| !line.contains(' ')) {
            let current = open(link).fragment();
            for (name, value) in link.split([';', ':']).filter_map(|part| part.split_once('=')) {
                assert_eq!(field(&current, name), Some(value), "{link} opens as {current}");
            }
        }
    }
}

/// The book's pages link to guided runs, missions and free play by name, without a version.
#[test]
fn the_run_links_of_the_released_book_open_what_they_name() {
    for link in all_releases("book-links.txt").lines() {
        // This demo is in the book's pack, whose runs are listed on its playground page.
        if link.starts_with("demo:two-phase-commit:") {
            let page = text(book(), "playground/two-phase-commit/index.html");
            assert!(page.contains(&format!("#{link}\"")), "{link} is gone");
            continue;
        }
        let widget = open(link);
        let current = widget.fragment();
        assert!(!shows_notice(&*widget), "{link} shows a notice");
        match field(link, "scenario") {
            Some(scenario) => assert_eq!(field(&current, "scenario"), Some(scenario), "{link}"),
            None => assert!(is_free_play(&current), "{link} opens as {current}"),
        }
    }
}

/// `equivalent.txt` has runs with random options and faults for each entry in the table of equivalent versions.
#[test]
fn links_from_an_equivalent_version_just_play() {
    for line in fixture("620d878/equivalent.txt").lines() {
        let (link, recorded) = line.split_once(' ').unwrap();
        let widget = open(link);
        let is_listed = field(&widget.fragment(), "v") == Some("3") && !link.contains("check-quorum=true");
        assert_eq!(shows_notice(&*widget), !is_listed, "{link}");
        assert!(!is_listed || checksum(&*widget).to_string() == recorded, "{link} plays another run");
    }
}

/// The first release wrote requests as numbers.
#[test]
fn numbered_requests_are_translated() {
    for (link, expected) in [
        ("demo:raft-log:seed=1;scenario=write;at=21;do=20.999.w65-1", "w65-read"),
        ("demo:raft-membership:seed=1;scenario=learner;at=21;do=20.999.w1-51", "w1-learner-S4"),
        ("demo:raft-membership:seed=1;scenario=learner;at=21;do=20.999.w1-131", "w1-voters-12"),
        ("demo:version-vectors:seed=1;at=6;do=5.999.w65-9", "w65-add-bread-S2"),
        ("demo:crdt:seed=1;type=or-set;scenario=add-and-remove;at=6;do=5.999.w1-4", "w1-remove-b"),
    ] {
        let current = open(link).fragment();
        assert!(current.ends_with(expected), "{link} opens as {current}");
    }
}
