use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use super::ghost::name;
use super::node::clock::Vector;
use super::scene::axis::Axis;
use super::{ANN, BEN, CARA, EVERYONE, VectorClocks, WORK, send};
use demos_engine::conformance::cases;
use demos_engine::conformance::free_play::Trial;
use demos_engine::figure::{Entry, Figure};
use demos_engine::player::{Player, pace, parse_settings};
use demos_engine::run::DemoRun;
use demos_engine::scene::Arrangement;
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
            ("compare", &["Event d has the vector [2,0,0], and event f has [1,3,0]", "concurrent"]),
            ("chain", &["Event a has the vector [1,0,0], and event e has [1,2,2]", "a before e"]),
            ("photo", &["Event h has the vector [2,3,2], and event c has [3,0,0]", "concurrent"]),
        ] {
            let run = guided(&format!("seed={seed};scenario={scenario}"));
            let scene = run.describe();
            assert!(expected.iter().all(|text| scene.contains(text)), "seed {seed}: {scene}");
            assert_eq!(violation(&run), None);
        }
    }
}

#[test]
fn the_photo_story_has_the_letters_and_captions_of_the_first_figure() {
    for seed in 0..20 {
        let run = guided(&format!("seed={seed};scenario=photo"));
        let mut html = demos_engine::view::Html::new();
        run.static_picture(Arrangement::Wide, run.now().time(), &mut html);
        let texts = html.as_str().split("</text>").filter_map(|text| Some(text.rsplit_once('>')?.1));
        let story = "a snaps b shares c deletes d logs in e views f forwards g logs in h likes";
        assert!(Vec::from_iter(texts).join(" ").contains(story), "seed {seed}");
    }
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
    tags.filter_map(place).filter(|(key, _)| !key.starts_with("caption")).collect()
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
    assert!(shifts[..3] == [(0, 0); 3] && shifts.last() != Some(&(0, 0)), "{shifts:?}");
}

#[test]
fn events_keep_their_order_and_arrows_cross_the_middle_lane_between_columns() {
    let mut axis = Axis::default();
    let mut random = Rng::new(0);
    let mut below = |limit: u64| usize::try_from(random.within(&(0..=limit - 1))).unwrap();
    for index in 0..400_usize {
        let process = EVERYONE[below(3)];
        axis.push(process, index.checked_sub(1 + below(8)).filter(|it| axis.slots[*it].process != process));
    }

    assert!(axis.slots.is_sorted_by_key(|slot| slot.column));
    assert_eq!(BTreeSet::from_iter(axis.slots.iter().map(|slot| (slot.process, slot.column))).len(), 400);
    for slot in &axis.slots {
        let Some(source) = slot.send.map(|send| axis.slots[send]) else { continue };
        let span = slot.column - source.column;
        assert!(span > 0 && (span % 2 == 1 || slot.process == BEN || source.process == BEN));
    }
}

/// Whether `point` is inside the polygon with this SVG path data, by the even-odd rule.
fn is_inside(path: &str, (x, y): (i64, i64)) -> bool {
    let numbers = path.split(['M', 'L', 'Q', 'Z', ' ']).filter_map(|number| number.parse().ok());
    let numbers: Vec<i64> = numbers.collect();
    let corners: Vec<&[i64]> = numbers.chunks(2).collect();
    let edges = corners.iter().zip(corners.iter().cycle().skip(1));
    let crossings = edges
        .filter(|(a, b)| (a[1] > y) != (b[1] > y) && x < a[0] + (b[0] - a[0]) * (y - a[1]) / (b[1] - a[1]));
    crossings.count() % 2 == 1
}

#[test]
fn each_entry_counts_the_shaded_events_on_its_lane() {
    let mut trial = Trial::new(DEMO, "", 0).unwrap();
    let actions =
        "request:3:event,request:2:event,request:1:send-S3,request:1:event,pass,request:3:send-S2,pass";
    actions.split(',').for_each(|action| trial.act(action));

    for event in 0..7 {
        trial.act(&format!("inspect:{event}"));
        let picture = trial.player.region("picture").into_string();
        let path =
            picture.split_once("<path class=\"group c-teal\" d=\"").unwrap().1.split('"').next().unwrap();
        let places = places(&trial);
        let count = |lane: &str| {
            let shaded = places.iter().filter(|(key, at)| key.starts_with(lane) && is_inside(path, **at));
            u32::try_from(shaded.count()).unwrap()
        };

        let label = picture.split_once(&format!("Event {} of", name(event))).unwrap().1;
        let vector = vectors(label.split('"').next().unwrap()).remove(0);
        assert_eq!(vector, ["1 ", "2 ", "3 "].map(count), "event {}", name(event));
    }
}

#[test]
fn a_comparison_opens_without_its_result() {
    let scene = DEMO.open(&parse_settings("scenario=compare")).unwrap().describe();
    assert!(scene.contains("Event d has the vector") && !scene.contains("concurrent"), "{scene}");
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

/// Each text of a player's picture, in both arrangements, with the tags that position it.
fn texts(player: &Player) -> BTreeSet<String> {
    let mut html = demos_engine::view::Html::new();
    for arrangement in [Arrangement::Wide, Arrangement::Narrow] {
        player.picture().live().draw(arrangement, &mut html);
    }
    let html = html.into_string();
    let positioned = |text: &str| {
        let (before, tag) = text.rsplit_once("<text")?;
        let group = before.rsplit("<g").next()?.split_once("transform=\"").map_or("", |(_, rest)| rest);
        Some(format!("{} {tag}", group.split('"').next()?))
    };
    html.split("</text>").filter_map(positioned).collect()
}

#[test]
fn try_it_moves_nothing() {
    for scenario in ["photo", "merge", "compare", "chain"] {
        let mut player =
            Player::new(DEMO, "f", parse_settings(&format!("scenario={scenario}")), None).unwrap();
        while !player.region("bar").as_str().contains(">Replay<") {
            player.handle("play", "");
            player.advance(3_600_000_000);
        }

        let before = texts(&player);
        player.handle("try-it", "");
        assert!(player.region("picture").as_str().contains("request:1:event"), "{scenario}");
        assert!(before.len() > 20 && before.is_subset(&texts(&player)), "{scenario}");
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
    let description = trial.player.picture().describe();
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
                    assert!(trial.player.picture().describe().contains(&clock), "seed {seed}: {beats:?}");
                    whole_receipts += 1;
                }
            }
        }
    }
    assert!(merges >= minimum && whole_receipts >= minimum, "{merges}, {whole_receipts}");
}

#[test]
fn one_of_two_pasts_is_dashed_so_that_they_differ_in_gray() {
    let run = guided("scenario=photo");
    let mut html = demos_engine::view::Html::new();
    run.static_picture(Arrangement::Wide, run.now().time(), &mut html);

    for outline in ["<path class=\"group c-teal\"", "<path class=\"group dashed c-pink\""] {
        assert_eq!(html.as_str().matches(outline).count(), 1, "{outline}");
    }
}
