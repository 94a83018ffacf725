//! Walls and messages stay legible in crowded scenes.

use demos::conformance::free_play::Trial;
use demos::demos::find_run;
use demos::scene::Arrangement;
use demos::scene::drawing::Rect;
use demos::view::Html;

fn seven_servers(actions: &str) -> Trial {
    played("raft-log", "nodes=7", actions)
}

fn played(demo: &str, settings: &str, actions: &str) -> Trial {
    let mut trial = Trial::new(find_run(demo).unwrap(), settings, 0).unwrap();
    actions.split(',').for_each(|action| trial.act(action));
    trial
}

fn picture(trial: &Trial, arrangement: Arrangement) -> String {
    let mut html = Html::new();
    trial.player.picture().draw(arrangement, &mut html);
    html.into_string()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn scattered_servers_get_walls_that_cross_every_cut_link() {
    for group in ["1+3", "2+4", "3+5", "3+7", "1+3+5", "2+4+6", "1+2+5", "3+4+7"] {
        for time in [1, 1_500] {
            let trial = seven_servers(&format!("apart:{group},play:{time}"));
            assert_eq!(trial.problems(), [], "{group} after {time} ms");
        }
    }
}

#[test]
fn a_caption_stays_outside_the_ring_where_no_message_crosses_it() {
    let picture = picture(&seven_servers("apart:1+3,play:1500,heal,pause:3"), Arrangement::Narrow);
    let rightmost = |text: &str| {
        let x = |(end, _)| picture[..end].rsplit_once(" x=\"")?.1.split('"').next()?.parse::<i64>().ok();
        picture.match_indices(&format!(">{text}</text>")).filter_map(x).max().unwrap()
    };
    assert!(rightmost("paused") >= rightmost("S3"), "S3 is the rightmost server");
}

#[test]
fn a_long_status_does_not_move_a_zookeeper_client() {
    let outlines = |actions: &str, text: &str| -> Vec<String> {
        let picture = picture(&played("zookeeper", "", actions), Arrangement::Wide);
        assert!(picture.contains(text), "`{text}` is missing after {actions}");
        let halos = picture.split("<rect class=\"halo").skip(1);
        halos.map(|halo| halo.split_once("/>").unwrap().0.to_owned()).collect()
    };
    let before = outlines("play:100", "holder");
    assert_eq!(before.len(), 6);
    // Node 4 holds the lock. If it pauses, it doesn't notice that its session expires.
    assert_eq!(outlines("play:100,crash:4", "crashed"), before);
    assert_eq!(outlines("play:100,pause:4,play:15000", "believes that it holds the lock"), before);
}

#[test]
fn an_isolated_server_on_a_ring_has_an_unbroken_wall() {
    for node in 1..=5 {
        let actions = format!("isolate:{node},request:{node}:,pass");
        let trial = played("raft-election", "", &actions);
        let picture = picture(&trial, Arrangement::Narrow);
        for line in picture.split("class=\"wall\"><path ").skip(1) {
            let points: Vec<&str> = line.split('"').nth(5).unwrap().split(' ').skip(1).collect();
            assert!(points.len() == 4 || points[..2] == points[points.len() - 2..], "S{node}: {points:?}");
        }
        assert_eq!(trial.problems(), []);
    }
}

#[test]
fn an_actor_with_one_link_gets_a_straight_wall_across_it() {
    for (demo, actions) in [("kubernetes", "isolate:2,pass"), ("zookeeper", "pass,isolate:2")] {
        let trial = played(demo, "", actions);
        let picture = picture(&trial, Arrangement::Wide);
        let walls: Vec<&str> = picture.split("class=\"wall\"><path ").skip(1).collect();
        assert!(
            matches!(walls[..], [wall] if wall.split('"').nth(5).unwrap().split(' ').count() == 5),
            "{demo}"
        );
        assert_eq!(trial.problems(), []);
    }
}

#[test]
fn a_message_next_to_a_server_has_a_smaller_target() {
    let (mut trial, mut radii) = (played("raft-log", "", "next"), Vec::new());
    for _ in 0..40 {
        trial.act("play:100");
        let picture = trial.player.region("picture").into_string();
        let targets = picture.split("<circle class=\"touch").skip(1);
        radii.extend(targets.map(|it| it.split('"').nth(6).unwrap().parse::<u8>().unwrap()));
    }
    assert!(radii.contains(&12) && radii.contains(&22), "{radii:?}");
}

#[test]
fn delayed_routine_traffic_is_labeled() {
    let mut trial = played("raft-log", "", "next");
    while !trial.player.run().records().last().unwrap().sentence.contains("sends heartbeats") {
        trial.act("next");
    }
    let (id, ..) = trial.player.run().cluster().flights().pop().unwrap();
    trial.act(&format!("hold:{}", id.0));
    assert!(picture(&trial, Arrangement::Wide).contains(">delayed<"));
}

#[test]
fn a_cross_covers_no_text_on_a_phone() {
    let lost = "duplicate:0,play:4300,request:65:set-12,pass,request:65:price,step,apart:1+2";
    assert_eq!(played("cap", "scenario=nothing-cut;alone=answers", lost).problems(), []);
    let crashed = "request:4:c,pass,isolate:4,step,crash:4";
    assert_eq!(played("paxos", "scenario=second-value;nodes=7;durable=false", crashed).problems(), []);
}

#[test]
fn a_dot_passes_a_payload_without_hopping_back_and_forth() {
    let figure = demos::demos::find_run("raft-log").unwrap();
    let settings = demos::player::parse_settings("scenario=majority;seed=26");
    let mut player = demos::player::Player::new(figure, "f", settings, None).unwrap();

    // The position of each message in the previous frame, and the number of times that it has jumped.
    let mut messages = std::collections::BTreeMap::<String, ([i64; 2], u32)>::new();
    for _ in 0..240 {
        if !player.is_playing() {
            player.handle("play", "");
        }
        player.advance(16_667);
        let mut html = demos::view::Html::new();
        player.picture().live().draw(demos::scene::Arrangement::Narrow, &mut html);

        for message in html.as_str().split("data-do=\"message:").skip(1) {
            let (id, rest) = message.split_once("\" transform=\"translate(").unwrap();
            let (x, y) = rest.split_once(')').unwrap().0.split_once(' ').unwrap();
            let at = [x, y].map(|number| number.parse::<i64>().unwrap());
            let (before, jumps) = messages.entry(id.to_owned()).or_insert((at, 0));
            *jumps += u32::from((at[0] - before[0]).abs().max((at[1] - before[1]).abs()) > 16);
            *before = at;
        }
    }
    assert!(messages.len() > 6 && messages.values().all(|(_, jumps)| *jumps <= 2), "{messages:?}");
}

/// Each text and server of a picture with its area, and whether it is a label that avoids others rather than part of a token.
fn texts(svg: &str) -> Vec<(&str, Rect, bool)> {
    let mut origins = vec![(0, 0)];
    let mut texts = Vec::new();
    for (tag, text) in svg.split('<').filter_map(|piece| piece.split_once('>')) {
        let numbers = |prefix: &str| -> Vec<i64> {
            let value = tag.split_once(prefix).map_or("", |(_, rest)| rest.split(['"', ')']).next().unwrap());
            value.split(' ').filter_map(|number| number.parse().ok()).collect()
        };
        let (x, y) = *origins.last().unwrap();
        match tag.split(' ').next().unwrap() {
            "g" => {
                origins.push(if let [dx, dy] = numbers("translate(")[..] { (x + dx, y + dy) } else { (x, y) })
            }
            "/g" => drop(origins.pop()),
            "circle" if !tag.contains("touch") && numbers(" r=\"")[0] > 16 => {
                let [dx, dy, radius] = ["cx=\"", "cy=\"", " r=\""].map(|name| numbers(name)[0]);
                texts.push(("a server", Rect::around((x + dx, y + dy).into(), radius, radius), false));
            }
            "text" => {
                let [dx, baseline, font, width] =
                    [" x=\"", " y=\"", "font-size=\"", "textLength=\""].map(|name| numbers(name)[0]);
                let area = Rect::new(x + dx - width / 2, y + baseline - font * 7 / 10, width, font * 7 / 10);
                texts.push((text, area, tag.contains("halo-text")));
            }
            _ => {}
        }
    }
    texts
}

#[test]
fn the_labels_of_moving_messages_cover_no_text_or_server() {
    for (demo, actions, expected) in [
        ("raft-election", "hurry:4,play:6000,isolate:4,request:4:", &["lost"][..]),
        ("raft-log", "trouble:1:4:0,crash:2,crash:5,request:65:,play:1500", &["slow", "2×", "lost"]),
    ] {
        let mut trial = played(demo, "", actions);
        let mut missing = expected.to_vec();
        for _ in 0..12 {
            trial.act("play:300");
            for arrangement in [Arrangement::Wide, Arrangement::Narrow] {
                let svg = picture(&trial, arrangement);
                let (back, front) = svg.split_once("<g class=\"front\"").unwrap();
                let mut earlier = texts(back);
                for (words, area, is_label) in texts(&format!("<g{front}")) {
                    let covered = earlier.iter().find(|(_, other, _)| is_label && other.overlaps(area));
                    assert!(covered.is_none(), "{demo} after {actions}: “{words}” covers {covered:?}");
                    earlier.push(("a message", area, is_label));
                    missing.retain(|label| *label != words);
                }
            }
        }
        assert!(missing.is_empty(), "{demo} after {actions} never shows {missing:?}");
    }
}
