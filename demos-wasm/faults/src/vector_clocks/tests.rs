use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use super::ghost::name;
use super::node::clock::Vector;
use super::scene::axis::{Axis, Spacing};
use super::{ANN, BEN, CARA, EVERYONE, VectorClocks, WORK, send};
use demos_engine::conformance::cases;
use demos_engine::conformance::free_play::Trial;
use demos_engine::figure::{Entry, Figure};
use demos_engine::player::{pace, parse_settings};
use demos_engine::run::DemoRun;
use demos_engine::sim::{Intervention, MessageId, Rng};

const DEMO: &Entry<VectorClocks> = &Entry::NEW;

fn guided(settings: &str) -> DemoRun {
    pace::guided(DEMO, &parse_settings(settings)).unwrap()
}

fn violation(run: &DemoRun) -> Option<String> {
    run.records().iter().find_map(|record| Some(record.violation.as_ref()?.evidence.clone()))
}

fn free_play() -> DemoRun {
    DEMO.open(&parse_settings("scenario=exact-vector")).unwrap()
}

fn act(run: &mut DemoRun, intervention: Intervention) {
    assert!(run.intervene(run.now(), intervention), "{intervention:?}");
}

#[test]
fn vectors_are_only_partially_ordered() {
    let order = |a, b| Vector(a).partial_cmp(&Vector(b));
    assert_eq!(order([1, 0, 0], [1, 2, 2]), Some(Ordering::Less));
    assert_eq!(order([1, 2, 2], [1, 0, 0]), Some(Ordering::Greater));
    assert_eq!(order([1, 2, 2], [1, 2, 2]), Some(Ordering::Equal));
    assert_eq!(order([2, 0, 0], [1, 3, 0]), None);
}

#[test]
fn the_last_frames_show_the_vectors_that_the_questions_name() {
    for seed in 0..20 {
        for (scenario, expected) in [
            ("merge", &["Cara merged [1,3,0] into [2,0,1], which gave [2,3,2]"][..]),
            ("compare", &["Event d has the vector [2,0,0], and event f has [1,3,0]", "Concurrent"]),
            ("chain", &["Event a has the vector [1,0,0], and event e has [1,2,2]", "A before e"]),
        ] {
            let run = guided(&format!("seed={seed};scenario={scenario}"));
            let scene = run.describe();
            assert!(expected.iter().all(|text| scene.contains(text)), "seed {seed}: {scene}");
            assert_eq!(violation(&run), None);
        }
    }
}

#[test]
fn events_are_drawn_in_the_order_of_their_names() {
    let run = guided("scenario=merge");
    let mut html = demos_engine::view::Html::new();
    run.static_picture(demos_engine::scene::Arrangement::Wide, run.now().time(), &mut html);
    let x = |name: char| -> i64 {
        let before = html.as_str().rsplit_once(&format!(">{name}</text>")).unwrap().0;
        before.rsplit_once("translate(").unwrap().1.split(['p', ' ', ',']).next().unwrap().parse().unwrap()
    };
    let positions: Vec<i64> = ('a'..='g').map(x).collect();
    assert!(positions.is_sorted_by(|a, b| a < b), "{positions:?}");
}

/// The position of each token that a process holds, by its key.
fn places(trial: &Trial) -> BTreeMap<String, (i64, i64)> {
    let html = trial.player.region("picture").into_string();
    let place = |tag: &str| {
        let (at, rest) = tag.split_once(")\" data-key=\"")?;
        let (x, y) = at.split_once(' ')?;
        Some((rest.split('"').next()?.to_owned(), (x.parse().ok()?, y.parse().ok()?)))
    };
    let tags = html.split("class=\"token\" transform=\"translate(").skip(1);
    tags.filter_map(place).filter(|(key, _)| !key.ends_with("clock")).collect()
}

#[test]
fn an_event_appears_in_its_slot_and_the_history_scrolls_as_one_piece() {
    let mut trial = Trial::new(DEMO, "", 0).unwrap();
    let mut shifts = Vec::new();
    for (from, to) in [(1, 2), (2, 3), (3, 1), (1, 3), (3, 2), (2, 1)].repeat(3) {
        let before = places(&trial);
        trial.act(&format!("request:{from}:send-S{to}"));
        let sent = places(&trial);
        let moved =
            before.iter().filter_map(|(key, old)| sent.get(key).map(|new| (new.0 - old.0, new.1 - old.1)));
        let moved: BTreeSet<_> = moved.collect();
        assert!(moved.len() <= 1, "{moved:?}");
        shifts.extend(moved);
        trial.act("pass");
        assert_eq!(BTreeSet::from_iter(places(&trial).values()), BTreeSet::from_iter(sent.values()));
    }
    assert!(shifts[..4] == [(0, 0); 4] && shifts.last() != Some(&(0, 0)), "{shifts:?}");
}

#[test]
fn arrows_go_forward_in_time_and_miss_the_cards_of_the_middle_lane() {
    let mut axis = Axis::new(Spacing { margin: 8, step: 20, flight: 26, has_gaps: true }, [0, 100, 200]);
    let mut random = Rng::new(0);
    let mut below = |limit: u64| usize::try_from(random.within(&(0..=limit - 1))).unwrap();
    for index in 0..400_usize {
        let process = EVERYONE[below(3)];
        let send = index.checked_sub(1 + below(8)).filter(|it| axis.slots[*it].process != process);
        axis.push(process, send, (76, 36));
    }
    let middle: Vec<_> = axis.slots.iter().filter(|slot| slot.process == BEN).collect();
    for slot in &axis.slots {
        for ends in axis.arrow(slot).windows(2) {
            let (x, y) = ends[0];
            let dx = ends[1].0 - ends[0].0;
            let dy = ends[1].1 - ends[0].1;
            assert!(dx >= 0, "{ends:?}");
            for (x, y) in (0..=40).map(|step| (x + dx * step / 40, y + dy * step / 40)) {
                assert!(
                    (y - 100).abs() > 18 || middle.iter().all(|it| (x - it.center).abs() > 38),
                    "{ends:?}"
                );
            }
        }
    }
}

#[test]
fn the_panel_names_the_events_of_a_merge() {
    let run = guided("scenario=merge");
    let mut html = demos_engine::view::Html::new();
    run.static_picture(demos_engine::scene::Arrangement::Wide, run.now().time(), &mut html);
    let count = |name| html.as_str().matches(&format!(">{name}</text>")).count();
    assert_eq!(['d', 'e', 'f', 'g'].map(count), [1, 2, 2, 2]);
}

#[test]
fn a_comparison_opens_without_its_result() {
    let scene = DEMO.open(&parse_settings("scenario=compare")).unwrap().describe();
    assert!(scene.contains("Event d has the vector") && !scene.contains("Concurrent"), "{scene}");
}

#[test]
fn without_the_maximum_a_cause_looks_concurrent_with_its_effect() {
    let expected = "event e happened before event g, but [2,0,1] is not less than [1,3,2]";
    assert_eq!(violation(&guided("scenario=merge;max=false")).as_deref(), Some(expected));
}

#[test]
fn a_lost_message_is_resent_with_its_original_vector_and_counted_once() {
    let mut run = free_play();
    act(&mut run, Intervention::Request(ANN, send(BEN)));
    act(&mut run, Intervention::Drop(MessageId(0)));
    act(&mut run, Intervention::Request(ANN, WORK));
    act(&mut run, Intervention::Request(ANN, send(CARA)));
    act(&mut run, Intervention::Duplicate(MessageId(1)));
    assert!(run.cluster().liveness(0).unwrap().unmet.is_some());
    run.seek(60);
    assert_eq!(run.cluster().liveness(0).unwrap().unmet, None);
    let scene = run.describe();
    assert!(scene.contains("Ben’s clock is [1,1,0]") && scene.contains("Cara’s clock is [3,0,1]"), "{scene}");
}

#[test]
fn a_clock_survives_a_crash_but_not_the_loss_of_its_disk() {
    for is_wiped in [false, true] {
        let mut run = free_play();
        act(&mut run, Intervention::Request(ANN, WORK));
        act(&mut run, Intervention::PowerFailure(ANN));
        if is_wiped {
            act(&mut run, Intervention::Wipe(ANN));
        }
        act(&mut run, Intervention::Restart(ANN));
        act(&mut run, Intervention::Request(ANN, WORK));
        assert_eq!(violation(&run).is_some(), is_wiped);
    }
}

#[test]
fn only_the_lanes_in_a_selected_events_past_and_future_are_shaded() {
    let mut trial = Trial::new(DEMO, "", 0).unwrap();
    "request:1:send-S2,pass,request:2:send-S3,pass".split(',').for_each(|action| trial.act(action));

    for (event, lanes) in [(0, [0, 2]), (1, [1, 2]), (2, [2, 1]), (3, [2, 0])] {
        trial.act(&format!("inspect:{event}"));
        let picture = trial.player.region("picture").into_string();
        let shaded =
            |color| picture.split('<').filter(|tag| tag.contains("wash") && tag.contains(color)).count();
        assert_eq!(["c-teal", "c-pink"].map(shaded), lanes, "event {event}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_narration_keeps_up_with_quick_actions() {
    const ACTIONS: [&str; 3] = ["request:1:send-S2", "request:3:send-S1", "request:2:event"];

    for (seed, first, second) in (0..18).map(|seed| (seed, ACTIONS[seed % 3], ACTIONS[seed / 3 % 3])) {
        let mut trial = Trial::new(DEMO, &format!("seed={seed}"), 0).unwrap();
        [first, "play:100", second].into_iter().for_each(|action| trial.act(action));

        // Each action causes one event, and each message one more.
        let count = 2 + [first, second].iter().filter(|action| action.contains("send")).count();
        let last = name(count - 1);
        let is_drawn = (0..30).any(|_| {
            trial.act("play:200");
            trial.player.region("picture").as_str().contains(&format!("Event {last} of"))
        });
        assert!(is_drawn);

        let story = trial.player.region("story").into_string();
        assert!(story.contains(&format!(" {last} is [")), "seed {seed}, {first}, {second}: {story}");
    }
}

const PROCESSES: [&str; 3] = ["Ann", "Ben", "Cara"];

/// The text of each beat on screen.
fn beats(trial: &Trial) -> Vec<String> {
    let html = trial.player.region("story").into_string();
    let text = |beat: &str| beat.split('<').filter_map(|tag| Some(tag.split_once('>')?.1)).collect();
    html.split("<p class=\"beat").skip(1).map(text).collect()
}

fn vectors(text: &str) -> Vec<Vec<u32>> {
    let lists = text.split('[').skip(1).map(|rest| rest.split_once(']').unwrap().0);
    lists.map(|list| list.split(',').map(|count| count.parse().unwrap()).collect()).collect()
}

/// Checks that a merge is followed by its own result, and that no result follows another event. Counts the merges.
fn check_arithmetic(beats: &[String]) -> usize {
    let mut merges = 0;
    for (first, second) in beats.iter().zip(&beats[1..]) {
        let actor = first.split(' ').next().unwrap();
        if second.contains("adds 1, so") {
            assert!(second.starts_with(actor) && !first.contains("adds 1"), "{beats:?}");
        }

        if let [own, received] = &vectors(first)[..] {
            let mut expected =
                Vec::from_iter(own.iter().zip(received).map(|(own, received)| *own.max(received)));
            expected[PROCESSES.iter().position(|name| *name == actor).unwrap()] += 1;
            assert_eq!(vectors(second), [expected], "{beats:?}");
            merges += 1;
        }
    }
    merges
}

/// The vector that follows `words` in the description of the picture.
fn described_vector(trial: &Trial, words: &str) -> Vec<u32> {
    let description = trial.player.run().describe();
    let (_, rest) = description.split_once(words).expect(words);
    vectors(rest).remove(0)
}

#[test]
fn the_arithmetic_on_screen_is_right_when_actions_overlap() {
    let minimum: usize = cases(1, 11);
    let mut merges = 0;
    let mut whole_receipts = 0;
    for seed in 0..20_u64 {
        // Frames are expensive, so use extra seeds only until both forms of a receipt have appeared.
        if seed >= cases(1_u64, 20) && merges >= minimum && whole_receipts >= minimum {
            break;
        }

        let mut trial = Trial::new(DEMO, &format!("seed={seed}"), 0).unwrap();
        let mut random = Rng::new(seed);
        let mut sent = Vec::new();
        for _ in 0..8 {
            let [from, to] = [(); 2].map(|()| random.within(&(1..=3)));
            let request = if from == to { "event".to_owned() } else { format!("send-S{to}") };
            trial.act(&format!("request:{from}:{request}"));
            if from != to {
                let sender = PROCESSES[usize::try_from(from).unwrap() - 1];
                sent.push((sender.to_owned(), described_vector(&trial, &format!("{sender}’s clock is"))));
            }

            for _ in 0..random.within(&(0..=10)) {
                trial.act("play:250");
                let beats = beats(&trial);
                merges += check_arithmetic(&beats);

                // A receipt in one beat must name its sender, and end with its receiver's clock.
                if let Some((actor, rest)) = beats.last().unwrap().split_once(" takes the maximum with ") {
                    let sender = rest.split_once('’').unwrap().0.to_owned();
                    let received = described_vector(&trial, &format!("{actor} merged"));
                    assert!(sent.contains(&(sender, received)), "seed {seed}: {beats:?}");

                    let clock = format!("{actor}’s clock is {}", rest.split_once(" is ").unwrap().1);
                    assert!(trial.player.run().describe().contains(&clock), "seed {seed}: {beats:?}");
                    whole_receipts += 1;
                }
            }
        }
    }
    assert!(merges >= minimum && whole_receipts >= minimum, "{merges}, {whole_receipts}");
}
