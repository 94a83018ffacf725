//! Tests every editor's challenges, with the Lab closed, and the drawings and questions of authors.

use crate::DEMOS;
use crate::latency::sheet::Latency;
use demos_engine::conformance::editing::{attributes, parts, settle, written};
use demos_engine::editor::{DemoEntry, Opening};
use demos_engine::figure::Settings;
use demos_engine::pack::provider::{Request, validate};
use demos_engine::player::{Widget, open, parse_settings, preview};

/// For each example: its ID, a right answer, a wrong answer, the steps of its challenge, and part of the new outcome.
const CHALLENGES: [[&str; 5]; 10] = [
    ["order", "choose:1", "choose:0", "pick:2;send:2", "A path leads from event c to event h"],
    ["converse", "choose:1", "choose:0", "pick:0;pick:2;join", "A path leads from event a to event d"],
    ["skew", "choose:0", "choose:1", "clock 3", "The hybrid clock"],
    ["cut", "choose:1", "choose:0", "drop:c0 200 37", "was also sent before it"],
    ["telephone", "choose:2", "choose:0", "pick:2;pick:3;join", "A path leads from event c to event d"],
    ["blank", "choose:1", "choose:0", "add:0 60 37;add:1 200 97", "Event a occurred earlier"],
    ["one-copy", "choose:1", "choose:0", "drop:e1 120 185", "Linearizability holds"],
    [
        "which-go-out",
        "choose:1;move-last",
        "choose:7;move-last",
        "add:1 300 111;pick:3;see:none",
        "Causal consistency is violated",
    ],
    ["unpaid-order", "choose:1", "choose:0", "drop:e0 320 185", "Causal consistency holds"],
    ["one-in-a-hundred", "mark 63;choose:63", "mark 1;choose:1", "set:hedge 30", "Without hedging"],
];

/// Opens each example that has a challenge, and returns it with its row of [`CHALLENGES`].
fn examples() -> impl Iterator<Item = (Box<dyn Widget>, Opening, [&'static str; 5])> {
    DEMOS.iter().copied().flat_map(|editor| {
        editor.openings().into_iter().filter(|opening| opening.mission.is_none()).map(move |opening| {
            let settings = Settings { scenario: Some(opening.info.id.to_owned()), ..Settings::default() };
            let row = CHALLENGES.into_iter().find(|row| row[0] == opening.info.id).unwrap();
            (open(DemoEntry::editor(editor), "here", settings, None).unwrap(), opening, row)
        })
    })
}

/// Executes steps that are separated by `;`, and checks that a control is shown for each.
fn act(demo: &mut dyn Widget, steps: &str) {
    for step in steps.split(';') {
        let (command, value) = step.split_once(' ').unwrap_or((step, ""));
        let shown = [attributes(demo, "data-do"), attributes(demo, "data-pull")].concat();
        // Several marks take several presses, so an answer may have no button of its own.
        let is_shown = shown.iter().any(|control| control == command.trim_start_matches("drop:"));
        assert!(is_shown || command.starts_with("choose:"), "{step}: {shown:?}");

        demo.handle(command, value);
        settle(demo);
    }
}

#[test]
fn a_challenge_is_short_and_the_controls_that_it_quotes_are_shown() {
    for (mut demo, Opening { now_try, .. }, [_, right, ..]) in examples() {
        act(&mut *demo, right);
        assert!(now_try.chars().count() <= 110 && !now_try.contains("Lab"), "{now_try}");

        let controls = written(&*demo, "tools") + &written(&*demo, "bar");
        for label in now_try.split(['“', '”']).skip(1).step_by(2) {
            assert!(controls.contains(&format!(">{label}")), "{now_try}");
        }
    }
}

#[test]
fn a_challenge_reports_the_new_outcome_and_keeps_the_verdict() {
    for is_right in [true, false] {
        for (mut demo, opening, [id, right, wrong, steps, outcome]) in examples() {
            act(&mut *demo, if is_right { right } else { wrong });
            assert!(!written(&*demo, "story").contains("Now:"), "{id}");

            act(&mut *demo, steps);
            let story = written(&*demo, "story");
            let (before, now) = story.split_once("Now:").unwrap_or_default();
            assert!(now.contains(outcome) && !before.contains(outcome), "{id}: {story}");
            assert!(story.contains(opening.now_try), "{id}: {story}");
            assert_eq!(story.contains("right\""), is_right, "{id}: {story}");
            assert_eq!(story.contains("wrong\""), !is_right, "{id}: {story}");
        }
    }
}

#[test]
fn the_number_of_calls_can_be_changed_after_skipping_the_question() {
    let mut demo = open(DemoEntry::editor(&Latency), "here", Settings::default(), None).unwrap();
    act(&mut *demo, "play;set:calls 10");
    let story = written(&*demo, "story");
    assert!(story.contains("Before: 6") && story.contains("all 10 calls"), "{story}");
}

#[test]
fn the_question_mark_toggles_the_shortcuts_without_opening_the_lab() {
    for (mut demo, ..) in examples() {
        for expected in [true, false] {
            demo.key("?");
            let is_shown = parts(&*demo).iter().any(|part| written(&*demo, part).contains("<kbd>"));
            assert!(is_shown == expected && !demo.is_lab());
        }
    }
}

#[test]
fn a_saved_drawing_opens_with_the_authors_question_and_reset_restores_it() {
    for (mut shared, opening, [id, right, _, edits, _]) in examples() {
        act(&mut *shared, right);
        act(&mut *shared, edits);
        let editor = DEMOS.iter().find(|editor| editor.openings().iter().any(|it| it.info.id == id)).unwrap();
        let entry = DemoEntry::editor(*editor);

        let mut request = Request::new(editor.info().id);
        request.run = Some(format!("https://example.org/#{}", shared.fragment()));
        let state = validate(entry, &request).run.unwrap().state;
        let settings = parse_settings(&state);
        let mut saved = open(entry, "here", settings.clone(), Some("Why?")).unwrap();
        assert!(saved.restore(&format!("run:here:{state}")));
        // The author's drawing has no built-in question, so its link has no answer. It opens with nothing selected.
        let fragment = shared.fragment();
        let fields =
            fragment.split(";a=").next().unwrap().split(';').filter(|field| !field.starts_with("s="));
        let link = format!("{};example", Vec::from_iter(fields).join(";"));
        assert_eq!(saved.fragment(), link);

        // The example that the drawing was made from is still available.
        for (command, value, is_authored) in
            [("reset", "", true), ("scenario", id, false), ("scenario", "", true)]
        {
            saved.handle(command, value);
            assert_eq!(saved.fragment() == link, is_authored, "{id}: {command} {value}");
        }

        for predict in [None, Some("Why?")] {
            let preview = preview(entry, &settings, None, predict, Some(&state)).unwrap();
            for html in [preview.stage, preview.story] {
                assert_eq!(html.contains("Why?"), predict.is_some(), "{id}");
                assert!(
                    !html.contains(opening.info.questions[0].text) && !html.contains(opening.answer),
                    "{id}"
                );
            }
        }

        request.run = Some(format!("#demo:here:seed=0;scenario={id};d=?"));
        assert_eq!(validate(entry, &request).run, None);
    }
}

#[test]
fn the_text_version_asks_the_authors_question_instead_of_answering_the_editors() {
    for &editor in DEMOS {
        let text = |predict| {
            preview(DemoEntry::editor(editor), &Settings::default(), None, predict, None).unwrap().story
        };
        assert!(text(None).contains("class=\"answer\""));

        let replaced = text(Some("Why?"));
        assert!(
            replaced.starts_with("<p class=\"question\">Why?</p>") && !replaced.contains("class=\"answer\"")
        );
    }
}
