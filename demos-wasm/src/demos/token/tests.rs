//! Uses the token demo to test display names, state fields in narration, and commands in shared links.

use super::*;
use crate::editor::DemoEntry;
use crate::figure::{Entry, Figure, Settings};
use crate::player::{Player, REGIONS, preview};

const TOKEN: &Entry<Token> = &Entry::NEW;

/// Extracts the visible text and the screen reader labels from HTML.
fn read(html: &str) -> String {
    let mut read = String::new();
    for piece in html.split('<').skip(1) {
        let (tag, text) = piece.split_once('>').unwrap();
        let labels = tag.split(" aria-label=\"").skip(1).filter_map(|rest| rest.split('"').next());
        read.extend(labels.chain([text]).map(|part| format!("{part}\n")));
    }
    read
}

#[test]
fn nodes_use_their_display_names_in_text_and_labels() {
    let mut shell = Player::new(TOKEN, "f", Settings::default(), None).unwrap();
    for command in
        ["lab", "more", "select:1", "goto:9", "message:0", "cut:1:2", "next", "select:2", "event:5"]
    {
        shell.handle(command, "");
        // Shared links are exempt, because they use IDs such as S1.
        for region in REGIONS.iter().filter(|region| region.name != "share") {
            let read = read(shell.region(region.name).as_str());
            for id in ["S1", "S2", "S3"] {
                assert!(!read.contains(id), "{} after {command}: {read}", region.name);
            }
        }
    }
    let picture = shell.region("picture").into_string();
    let text = read(&picture);
    assert!(["Stock", "Payment", "Cart"].iter().all(|name| text.contains(&format!("\n{name}\n"))), "{text}");
    assert!(picture.contains("data-key=\"S1\""), "the page knows them by their ids");
}

#[test]
fn a_guided_run_expands_names_and_fields() {
    let mut run = TOKEN.open(&Settings::default()).unwrap();
    run.seek(60);
    let notes: Vec<&str> = run.records().iter().filter_map(|record| record.note.as_deref()).collect();
    assert_eq!(
        notes,
        [
            "Payment holds token number 2, so only payment may write.",
            "One round later, payment crashes with the token in its memory.",
            "Payment restarts. Its disk records token number 5, but the token is gone."
        ]
    );
    assert!(run.records().iter().any(|record| record.sentence == "Stock holds the token and may write."));
    let static_preview = preview(DemoEntry::Run(TOKEN), &Settings::default(), None, None, None).unwrap();
    assert!(
        static_preview.story.contains("Payment crashes while it holds the token."),
        "{}",
        static_preview.story
    );
    assert!(static_preview.summary.starts_with("Stock, holds the token"), "{}", static_preview.summary);
}

#[test]
fn requests_are_named_in_links_and_the_default_is_the_first_button() {
    let link_after = |command: &str| {
        let mut shell = Player::new(TOKEN, "f", Settings::default(), None).unwrap();
        shell.handle("lab", "");
        shell.handle(command, "");
        let is_passed = shell.region("now").as_str().contains("Stock passes the token to payment.");
        (shell.fragment().rsplit(',').next().unwrap().to_owned(), is_passed)
    };
    assert_eq!(link_after("write:1:pass"), ("w1-pass".to_owned(), true));
    assert_eq!(link_after("write:1"), ("w1".to_owned(), true));
    assert!(!link_after("write:2").1, "it has no token, and so no button");
}

#[test]
fn the_scene_follows_the_token_until_it_is_lost() {
    let mut run = TOKEN.open(&Settings::default()).unwrap();
    let summary = |run: &crate::run::DemoRun| {
        let mut picture = crate::view::Html::new();
        run.picture(run.now().0 * 1_000, None, false, &mut picture);
        read(picture.as_str())
    };
    assert!(summary(&run).contains("Only stock may write."), "{}", summary(&run));
    run.seek(60);
    assert!(summary(&run).contains("The token is lost."), "{}", summary(&run));
}
