//! What the picture and the narration show at a note.

use demos::player::Widget;

use super::*;

const TWO_WRITES: Script<'_> = Script {
    text: "> Empty\nPhone: Add milk via A\nPhone: Add bread via A\nLaptop: Read from A\n> Both items",
    ..DYNAMO
};

fn static_preview(script: Script<'_>) -> String {
    preview(find(script.demo).unwrap(), &script.settings(), None, None, None).unwrap().stage
}

#[test]
fn a_message_is_drawn_at_a_note_only_if_it_is_in_flight() {
    for (demo, step, is_in_flight) in [
        ("quorum", "Ben: Read", false),
        ("quorum", "Ann: Write office", false),
        ("quorum", "Ann: Write office & wait 1 ms", true),
        ("version-vectors", "Phone: Read from A", false),
        ("crdt-text", "Ben: Isolate & Ann: type \"Lunch\"", false),
    ] {
        let mut player = script(demo, &format!("> Before\n{step}\n> After")).open();
        play(&mut player);
        assert_eq!(!player.run().cluster().flights().is_empty(), is_in_flight, "{step}");

        let preview = static_preview(script(demo, &format!("{step}\n> After")));
        for picture in [player.region("picture").as_str(), preview.as_str()] {
            assert_eq!(picture.contains("message moving"), is_in_flight, "{step}");
        }
    }
}

#[test]
fn every_violated_invariant_is_named_once() {
    let player = TWO_WRITES.at_end();
    let violations = player.run().cluster().violations();
    assert_eq!(violations.len(), 2);

    for text in [narration(&player), TWO_WRITES.text_version()] {
        for violation in violations {
            let name = player.run().verdicts()[violation.invariant].name.to_lowercase();
            assert_eq!(text.to_lowercase().matches(&name).count(), 1, "{name}: {text}");
        }
    }
}

#[test]
fn overwriting_ones_own_write_is_explained_by_the_missing_read() {
    let text = TWO_WRITES.text_version();
    assert!(text.contains("had not read the discarded version") && !text.contains("is lost"), "{text}");
}

#[test]
fn the_static_preview_omits_the_label_of_absent_buttons() {
    let bully = script("leader-election", "> S3 leads.\nS3: Crash");
    assert!(bully.open().region("picture").as_str().contains(">election at<"));
    assert!(!static_preview(bully).contains(">election at<"));
}

/// The picture and the text of each printed stage.
fn printed_stages(script: Script<'_>) -> (Vec<String>, Vec<String>) {
    let preview = static_preview(script);
    let stages = preview.split("<div class=\"demo-result\"").skip(1);
    let parts = stages.map(|stage| stage.rsplit_once("</svg>").unwrap());
    parts.map(|(picture, text)| (picture.to_owned(), plain(text))).unzip()
}

#[test]
fn each_note_is_printed_with_its_own_wide_picture() {
    let text = "> Start\nCara: Send to Ann\n> S1 <knows>\n> Why?\nAnn: Local event\n> End\nAnn: Local event";
    let (pictures, captions) = printed_stages(script("vector-clocks", text));
    assert_eq!(captions, ["Start 1 of 4", "S1 &lt;knows&gt; 2 of 4\nWhy? 3 of 4", "End 4 of 4"]);

    let clocks = ["[1,0,1]", "[2,0,1]", "[3,0,1]"];
    for (index, picture) in pictures.iter().enumerate() {
        assert_eq!(clocks.iter().rposition(|clock| picture.contains(clock)), index.checked_sub(1));
        assert!(picture.contains("demo-drawing wide") && !picture.contains(">Select an event"), "{picture}");
    }
}

#[test]
fn without_later_notes_the_opening_and_the_end_are_printed() {
    for (text, captions) in [
        ("Cara: Send to Ann", &["At the start.", "After the last step."][..]),
        ("> Watch\nCara: Send to Ann", &["Watch", "After the last step."]),
        ("Cara: Send to Ann\n> Look", &["Look"]),
    ] {
        assert_eq!(printed_stages(script("vector-clocks", text)).1, captions);
    }
}

#[test]
fn six_of_many_notes_are_printed_including_the_first_and_the_last() {
    let (_, captions) = printed_stages(script("vector-clocks", &"Ann: Local event\n> Note\n".repeat(11)));
    assert_eq!(captions, [1, 3, 5, 7, 9, 11].map(|number| format!("Note {number} of 11")));
}

#[test]
fn manual_elections_are_printed_side_by_side() {
    let text = "> Start\nS1: Force timeout\n> Elected";
    let (pictures, _) = printed_stages(Script { demo: "raft-election", options: "elections=manual", text });
    assert_eq!(pictures.len(), 2);
    assert!(
        pictures.iter().all(|it| it.contains("data-stage=\"half\"") && it.contains("demo-drawing narrow"))
    );
}

#[test]
fn a_live_example_prints_every_note_without_changing_the_readers_run() {
    let text = "Ann: Local event\n> Note\n".repeat(7);
    let mut player = script("vector-clocks", &text).open();
    let stages = player.printed_stages();
    assert!((1..=7).all(|number| stages.contains(&format!(">{number} of 7<"))), "{}", plain(&stages));

    player.handle("free-play", "");
    let link = player.fragment();
    assert_eq!(player.printed_stages(), stages);
    assert_eq!(player.fragment(), link);
}

#[test]
fn the_question_and_the_violations_are_printed() {
    let demo = find(TWO_WRITES.demo).unwrap();
    let preview = preview(demo, &TWO_WRITES.settings(), None, Some("What is kept?"), None).unwrap();
    let stages = preview.stage.split("demo-result").skip(1);
    let contents =
        stages.map(|stage| (stage.contains("What is kept?"), stage.contains("class=\"violation\"")));
    assert_eq!(Vec::from_iter(contents), [(true, false), (false, true)]);
}

#[test]
fn a_saved_comparison_is_printed_with_both_runs() {
    let run = "seed=0;scenario=free-play;v=1;at=9;t=135000;do=3.60.o,4.76.w1-send-S2;free;beside=max:false";
    let preview =
        preview(find("vector-clocks").unwrap(), &parse_settings(run), None, None, Some(run)).unwrap();
    let stages = preview.stage.split("demo-result").skip(1);
    assert_eq!(Vec::from_iter(stages.map(|stage| stage.matches("demo-drawing wide").count())), [2, 2]);

    let mut live = Player::new(find_run("vector-clocks").unwrap(), "f", parse_settings(run), None).unwrap();
    live.restore(&format!("run:f:{run}"));
    assert!(preview.stage.ends_with(&live.printed_stages()) && !live.printed_stages().is_empty());
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn editors_that_agree_show_the_same_text_in_the_static_picture() {
    for (ending, is_cut) in
        [("", false), ("and a very long list of other things to buy on the way home", true)]
    {
        let text = format!(
            "Ann: type \"tea \" & Ben: type \"rye \" & Cara: type \"plum jam {ending}\"\nwait 2 s\n> Same"
        );
        let preview = static_preview(Script { demo: "crdt-text", options: "replicas=3", text: &text });
        let svg = preview.split_once("</svg>").unwrap().0;
        let picture = plain(svg);
        assert_eq!(picture.matches("tea rye plum jam").count(), 3, "{picture}");
        // An editor's text ends with a separate ellipsis if it is cut. Those in its tree are inside words.
        assert_eq!(svg.matches(">…<").count(), if is_cut { 3 } else { 0 }, "{picture}");
    }
}

#[test]
fn a_wire_joins_the_members_of_a_group_that_have_separate_walls() {
    for (group, wire) in [("S2, Ann", "link:2:65"), ("S2, S4", "link:2:4")] {
        let text = format!("partition {group} & wait 1 ms\n> Together");
        let player = Script { demo: "raft-log", options: "clients=2", text: &text }.open();
        assert!(player.region("picture").as_str().contains(wire), "{group}");
    }
}
