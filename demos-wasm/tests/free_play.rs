//! What particular scenes show after a reader has taken over.

use demos::conformance::depth;
use demos::conformance::free_play::Trial;
use demos::demos::find_run;
use demos::scene::Arrangement;
use demos::sim::{LinkFault, NodeId, Rng};
use demos::view::Html;

/// The wide and the narrow picture after `actions`.
fn pictures(demo: &str, settings: &str, actions: &str) -> [String; 2] {
    let mut trial = Trial::new(find_run(demo).expect("a demo"), settings, 0).expect("valid settings");
    actions.split(',').for_each(|action| trial.act(action));
    [Arrangement::Wide, Arrangement::Narrow].map(|arrangement| {
        let (run, mut html) = (trial.player.run(), Html::new());
        run.static_picture(arrangement, run.now().time(), &mut html);
        html.into_string()
    })
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_lock_demo_shows_one_finished_write_at_most_and_only_briefly() {
    let mut counts = Vec::new();
    let mut trial = Trial::new(find_run("lock").expect("a demo"), "", 0).expect("valid settings");
    for _ in 0..120 {
        trial.act("next");
        let picture = trial.player.region("picture").into_string();
        counts.push((picture.matches(">saved<").count(), picture.contains("contains no orders")));
    }
    assert!(counts.iter().all(|(writes, _)| *writes <= 1), "{counts:?}");
    assert!(counts.contains(&(1, false)) && counts.contains(&(0, false)), "{counts:?}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn paxos_keeps_the_chosen_value_while_an_isolated_proposer_retries() {
    for picture in pictures("paxos", "", "request:1:a,play:20000,isolate:3,request:3:b,play:60000") {
        let round = |text: &str| text.split('<').next()?.parse::<u32>().ok();
        assert!(picture.split(">ballot ").filter_map(round).max() > Some(5), "{picture}");
        assert!(picture.contains(">chosen<") && picture.contains(">by Server 3<"), "{picture}");
    }
}

#[test]
fn a_completed_request_loses_its_outline_when_the_network_changes() {
    let steps = ["step"; 12].join(",");
    let actions = format!("{steps},request:65:set-12,{steps}");
    let has_outline = |actions: &str| pictures("cap", "", actions)[0].contains(">2 of 3: majority<");
    assert!(has_outline(&actions) && !has_outline(&format!("{actions},step,isolate:3")));
}

/// The Raft election with pre-votes, after `actions`.
fn election(actions: &str) -> Trial {
    let mut trial =
        Trial::new(find_run("raft-election").expect("a demo"), "pre-vote=true", 0).expect("valid settings");
    actions.split(',').for_each(|action| trial.act(action));
    trial
}

#[test]
fn messages_take_no_clicks_while_a_tool_waits_for_a_node() {
    let request = election("hurry:4").player.run().requests(NodeId(0))[0].0;
    for (tool, has_targets) in [("crash", false), (&format!("ask:{request}"), false), ("drop", true)] {
        let picture = election(&format!("hurry:4,tool:{tool}")).player.region("picture").into_string();
        assert!(picture.contains("class=\"message moving\""), "{tool}");
        assert_eq!(picture.contains("data-do=\"message:"), has_targets, "{tool}");
        assert_eq!(
            picture.contains("class=\"message moving\" pointer-events=\"none\""),
            !has_targets,
            "{tool}"
        );
    }
}

#[test]
fn the_evidence_of_a_violation_gives_way_to_one_line() {
    let mut trial = Trial::new(find_run("paxos").expect("a demo"), "adopt=false", 0).expect("valid settings");
    "request:1:a,pass,request:2:b,pass".split(',').for_each(|action| trial.act(action));
    let story = trial.player.region("story").into_string();
    assert!(story.contains("” is violated. ") && !story.contains("Violated earlier"), "{story}");
    trial.act("crash:3");
    let story = trial.player.region("story").into_string();
    assert!(story.contains("Violated earlier: “") && !story.contains("” is violated"), "{story}");
}

#[test]
fn a_narrated_message_without_room_keeps_its_wire() {
    let mut trial =
        Trial::new(find_run("kubernetes").expect("a demo"), "scenario=cut-off", 0).expect("valid settings");
    let actions = "request:3:less,play:500,request:3:less,play:500,isolate:4,pass,request:3:force,play:150,play:1100,\
        request:3:less,play:500,request:3:more,play:300,request:3:less,play:300,play:700";
    actions.split(',').for_each(|action| trial.act(action));
    assert_eq!(trial.problems(), []);
}

#[test]
fn the_actions_for_a_message_close_when_it_arrives() {
    let mut trial = election("hurry:4");
    let (id, ..) = trial.player.run().cluster().flights()[0];
    for (action, is_open) in [(&*format!("message:{}", id.0), true), ("pass", false)] {
        trial.act(action);
        assert_eq!(trial.player.region("tools").as_str().contains("data-do=\"drop:"), is_open, "{action}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn crowded_scenes_pass_the_picture_check() {
    for (demo, settings, actions) in [
        (
            "paxos",
            "scenario=disk;nodes=7;adopt=true;promise=true;retry=fixed",
            "request:3:a,play:1900,request:4:c,play:2300,request:1:a,pass,request:2:c,play:1900,\
             apart:3+4+5+6+7,play:300,request:4:a,play:500,request:5:c,play:2000,cut-both:5:6",
        ),
        ("raft-election", "scenario=figure-8;one-vote=true", "request:1:hand-over-S2"),
        (
            "uncertain-call",
            "scenario=storm;same-id=true;memory=second;retry=never",
            "request:1:,play:3300,duplicate:3",
        ),
        ("zookeeper", "scenario=herd;tills=8;predecessor=false", "request:8:leave,play:4000,isolate:8,pass"),
    ] {
        let mut trial = Trial::new(find_run(demo).expect("a demo"), settings, 0).expect("valid settings");
        actions.split(',').for_each(|action| trial.act(action));
        assert_eq!(trial.problems(), [], "{demo}");
    }
}

/// The outcome of the interrupted request that the narration has returned to, if any.
fn earlier_outcome(trial: &Trial) -> Option<String> {
    let story = trial.player.region("story").into_string();
    let (_, episode) = story.split_once("Earlier: ")?;
    let (_, outcome) = episode.split_once("is-outcome")?;
    let (outcome, _) = outcome.split_once("</p>")?;
    Some(outcome.split('<').filter_map(|tag| Some(tag.split_once('>')?.1)).collect())
}

/// Whether the description of a picture bears out an outcome. `None` if the outcome doesn't describe a state.
fn is_pictured(outcome: &str, picture: &str) -> Option<bool> {
    if let Some(cart) = outcome.strip_prefix("Both servers store ") {
        let mut servers =
            picture.split(". ").filter(|sentence| sentence.starts_with("Server") && sentence.contains('['));
        return Some(servers.all(|server| server.contains(cart) && !server.contains("siblings")));
    }
    if let Some(price) = outcome.strip_prefix("The shop is up to date, at ") {
        return Some(picture.contains(&format!("the price is {price}")));
    }
    if let Some(copies) = outcome.strip_prefix("Order ") {
        let (order, count) = copies.split_once(" is on ")?;
        let logs = picture.split('.').filter_map(|sentence| sentence.split_once(") has "));
        let holders = logs.filter(|(_, log)| log.split([' ', ',']).any(|number| number == order));
        return Some(count.starts_with(&holders.count().to_string()));
    }

    let (node, state) = outcome.strip_prefix("No progress while ")?.split_once(" is ")?;
    match state {
        "paused" => Some(picture.contains(&format!("{node}: paused"))),
        "down" => Some(picture.contains(&format!("{node}: crashed"))),
        _ => None,
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn an_earlier_status_is_true_when_it_appears_in_random_free_play() {
    let mut checked = 0;
    let mut false_outcomes = Vec::new();
    for (demo, opening) in [
        ("version-vectors", "request:65:add-milk-S1 request:66:add-bread-S2"),
        ("lock", "request:3:take-order pause:3 resume:3"),
        ("etcd", "request:3:raise request:4:raise"),
        ("replication", "request:65:order request:66:order"),
    ] {
        for seed in 0..depth(12, 100) {
            let mut trial = Trial::new(find_run(demo).unwrap(), "", seed).unwrap();
            let mut random = Rng::new(seed);
            for action in opening.split(' ') {
                trial.act(&format!("play:{}", random.within(&(200..=3_000))));
                trial.act(action);
            }
            for _ in 0..seed % 3 {
                trial.act(&format!("play:{}", random.within(&(200..=3_000))));
                trial.intervene_at_random();
            }

            let actions = trial.actions.join(",");
            for _ in 0..30 {
                trial.act("play:1000");
                let Some(outcome) = earlier_outcome(&trial) else { continue };
                let picture = trial.player.picture().describe();
                match is_pictured(&outcome, &picture) {
                    Some(true) => checked += 1,
                    Some(false) => {
                        false_outcomes.push(format!("{demo}, after {actions}: {outcome}. {picture}"))
                    }
                    None => {}
                }
                break;
            }
        }
    }
    assert!(false_outcomes.is_empty(), "{false_outcomes:#?}");
    assert!(checked > 0, "no earlier status was shown");
}

#[test]
fn the_cross_of_a_dropped_message_stays_where_the_message_was() {
    // `#` stands for the ID of Ann's order.
    let cross = |actions: &str| {
        let mut trial = Trial::new(find_run("replication").expect("a demo"), "", 0).expect("valid settings");
        trial.act("request:65:order");
        let order = trial.player.run().flights().iter().rposition(|flight| flight.from.is_client());
        let actions = actions.replace('#', &order.expect("an order").to_string());
        actions.split(',').for_each(|action| trial.act(action));

        let picture = trial.player.region("picture").into_string();
        let mut messages = picture.split("class=\"message moving\"").skip(1);
        let lost = messages.find(|message| message.contains("c-red")).expect("a lost message");
        lost.split_once("translate(")
            .and_then(|(_, rest)| rest.split(')').next())
            .expect("a place")
            .to_owned()
    };

    let place = cross("play:200,drop:#");
    assert_ne!(cross("play:200,hold:#,drop:#"), place);
    assert_eq!(cross("play:200,hold:#,release:#,drop:#"), place);
    let slow = LinkFault::Slow as u8;
    assert_eq!(cross(&format!("play:200,drop:#,trouble:65:1:{slow}")), place);
}
