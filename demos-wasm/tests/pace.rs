//! Tests the pacing of guided runs and free play at 1× speed: events last long enough to be seen, and there are no long
//! idle stretches.

use demos::conformance::free_play::Trial;
use demos::demos::find_run;
use demos::figure::{Figure, Settings};
use demos::player::pace::{
    self, CALM_TIME, FAST_FORWARD_MIN, FLIGHT_TIME, HOLD_TIME, IntervalKind, is_stop, stretches,
};
use demos::player::{Player, parse_settings};
use demos::run::DemoRun;

use crate::selected;

/// The maximum wall-clock time that playback may go without showing, narrating, or skipping anything, in microseconds.
const IDLE_MAX: u64 = 6_000_000;

/// The maximum wall-clock delay before playback reaches the events that the question asks about, in microseconds. A
/// reader who has made a prediction shouldn't wait long for the result.
const FIRST_MAX: u64 = 6_000_000;

/// The maximum wall-clock time for which free play may show the same wait, in milliseconds.
const WAIT_MAX: u64 = 8_500;

/// The wall-clock time between two observations of free play, in milliseconds.
const FRAME: u64 = 100;

/// Plays every guided run with two seeds until its answer is shown, and returns the runs with their names.
fn guided() -> Vec<(String, DemoRun)> {
    let mut runs = Vec::new();
    for figure in selected().filter_map(|entry| entry.run()) {
        for scenario in figure.scenarios() {
            for seed in [0, 7] {
                runs.push((
                    format!("{} {} {seed}", figure.info().id, scenario.id),
                    play(figure, scenario.id, seed),
                ));
            }
        }
    }
    runs
}

fn play(figure: &dyn Figure, scenario: &str, seed: u64) -> DemoRun {
    let settings = Settings { seed, scenario: Some(scenario.to_owned()), options: Vec::new() };
    pace::guided(figure, &settings).unwrap_or_else(|| panic!("{scenario} never comes to its answer"))
}

#[test]
fn the_beats_cover_the_run_without_a_gap_and_pause_at_every_stop() {
    for (name, run) in guided() {
        let stretches = stretches(&run);
        let beats = stretches.concat();
        for pair in beats.windows(2) {
            assert_eq!(pair[0].end, pair[1].start, "{name}: {pair:?}");
        }
        assert_eq!(beats.last().map(|beat| beat.end), Some(run.now().time()), "{name}");
        for beat in beats.iter().filter(|beat| beat.end > beat.start) {
            assert!(
                beat.duration.micros() > 0
                    && (beat.show != IntervalKind::Skip || beat.duration == FAST_FORWARD_MIN),
                "{name}: {beat:?}"
            );
        }
        let steps = run.opening()..run.records().len();
        let stops: Vec<IntervalKind> =
            steps.filter(|&step| is_stop(&run.records()[step], true)).map(IntervalKind::Hold).collect();
        let pauses: Vec<IntervalKind> =
            stretches.iter().filter_map(|beats| Some(beats.last()?.show)).collect();
        assert_eq!(pauses, stops, "{name}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_message_that_is_seen_flies_long_enough_to_be_followed() {
    let mut followed = 0;
    for (name, run) in guided() {
        let beats = stretches(&run).concat();
        for flight in run.flights().iter().filter(|flight| flight.ended_by.is_some()) {
            let (sent, ends) = (flight.sent_at.time(), flight.ends_at.time());
            let within =
                beats.iter().filter(|beat| beat.start >= sent && beat.end <= ends && beat.end > beat.start);
            let (mut covered, mut duration, mut is_seen) = (0, 0, true);
            for beat in within {
                covered += (beat.end - beat.start).micros();
                duration += beat.duration.micros();
                is_seen &= beat.show == IntervalKind::Flow;
            }
            // Check only messages whose entire flight is shown, which excludes those that are skipped or were sent
            // before playback starts.
            if is_seen && ends > sent && covered == (ends - sent).micros() {
                assert!(
                    duration + 1_000 >= FLIGHT_TIME.micros(),
                    "{name}: {duration} µs from {} to {}",
                    flight.from,
                    flight.to
                );
                followed += 1;
            }
        }
    }
    assert!(followed > 0 || guided().is_empty(), "no message is shown from start to finish");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn normal_operation_is_seen_before_anything_is_held_or_explained() {
    let mut early = Vec::new();
    for (name, run) in guided() {
        let first = &stretches(&run)[0];
        let calm: u64 = first
            .iter()
            .take_while(|beat| beat.show == IntervalKind::Flow)
            .map(|beat| beat.duration.micros())
            .sum();
        if calm + 1_000 < CALM_TIME.micros() {
            early.push(format!("{name}: {calm}"));
        }
    }
    assert_eq!(early, Vec::<String>::new());
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn important_events_are_held_and_idle_stretches_are_short() {
    let mut idle_periods = Vec::new();
    for (name, run) in guided() {
        for beats in stretches(&run) {
            let mut since = 0;
            for beat in beats {
                match beat.show {
                    IntervalKind::Hold(step) => {
                        assert!(beat.duration == HOLD_TIME || is_stop(&run.records()[step], true), "{name}");
                        since = 0;
                    }
                    IntervalKind::Skip => since = 0,
                    IntervalKind::Flow => since += beat.duration.micros(),
                }
                if since > IDLE_MAX {
                    idle_periods.push(format!("{name}: {since} at {} ms", beat.end.micros() / 1_000));
                }
            }
        }
    }
    assert_eq!(idle_periods, Vec::<String>::new());
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_subject_of_the_question_begins_soon_after_the_prediction() {
    let mut late = Vec::new();
    for (name, run) in guided() {
        let first: u64 = stretches(&run)[0].iter().map(|beat| beat.duration.micros()).sum();
        if first > FIRST_MAX {
            let holds =
                stretches(&run)[0].iter().filter(|beat| matches!(beat.show, IntervalKind::Hold(_))).count();
            late.push(format!("{name}: {} ms, {holds} held", first / 1_000));
        }
    }
    assert_eq!(late, Vec::<String>::new());
}

#[test]
fn the_retry_storm_plays_long_enough_to_be_seen_growing() {
    let settings = parse_settings("scenario=storm");
    let mut player = Player::new(find_run("uncertain-call").unwrap(), "f", settings, None).unwrap();
    player.handle("play", "");
    player.advance(FIRST_MAX);

    let mut duration = 0;
    while player.run().is_guided() {
        if !player.is_playing() {
            player.handle("play", "");
        }
        player.advance(FRAME * 1_000);
        duration += FRAME;
    }
    assert!((8_000..14_000).contains(&duration), "{duration} ms");
}

/// Plays a guided run to its end, from where an action continues it as free play.
fn finished(figure: &'static dyn Figure, settings: &str) -> Trial {
    let mut trial = Trial::new(figure, "", 0).unwrap();
    trial.player = Player::new(figure, "f", parse_settings(settings), None).unwrap();
    while trial.player.run().is_guided() {
        trial.player.handle("play", "");
        trial.player.advance(3_600_000_000);
    }
    trial
}

/// The markup of the episode's waiting line, without its countdown.
fn waiting_line(player: &Player) -> Option<String> {
    let story = player.region("story").into_string();
    let (_, line) = story.split_once("data-key=\"wait\"")?.1.split_once('>')?;
    Some(line.split_once('…')?.0.to_owned())
}

/// Plays the current episode for up to 20 s, and returns a wait that lasts too long although it will end.
fn overlong_wait(trial: &mut Trial) -> Option<String> {
    let mut shown = waiting_line(&trial.player)?;
    let mut age = 0;
    for _ in 0..20_000 / FRAME {
        trial.act(&format!("play:{FRAME}"));
        let line = waiting_line(&trial.player)?;
        age = if line == shown { age + FRAME } else { 0 };
        shown = line;

        if age > WAIT_MAX {
            let ends = (0..6).any(|_| {
                trial.act("pass");
                waiting_line(&trial.player).as_ref() != Some(&shown)
            });
            return ends.then_some(shown);
        }
    }
    None
}

#[test]
fn retransmissions_to_a_crashed_server_do_not_prolong_an_election() {
    let mut trial = finished(find_run("raft-log").unwrap(), "scenario=majority;seed=26");
    trial.act("isolate:1");
    assert!(waiting_line(&trial.player).is_some_and(|it| it.contains("will time out")));
    assert_eq!(overlong_wait(&mut trial), None);
}

/// The commands that slow down every link, and then send the last node's first request.
fn request_over_slow_links(run: &DemoRun) -> Vec<String> {
    let ids = || run.roster().ids();
    let links = ids().flat_map(|from| ids().filter(move |to| *to != from).map(move |to| (from, to)));
    let faults = links.map(|(from, to)| format!("trouble:{}:{}:0", from.code(), to.code()));
    let requests =
        ids().filter_map(|id| Some(format!("request:{}:{}", id.code(), run.requests(id).first()?.0)));
    faults.chain(requests.max()).collect()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn no_wait_that_will_end_is_long_after_a_guided_run() {
    let mut overlong = Vec::new();
    for figure in selected().filter_map(|entry| entry.run()) {
        for scenario in figure.scenarios() {
            for fault in ["crash:1", "isolate:1", "isolate:2", "slow links"] {
                let mut trial = finished(figure, &format!("scenario={}", scenario.id));
                match fault {
                    "slow links" => {
                        request_over_slow_links(trial.player.run()).iter().for_each(|it| trial.act(it))
                    }
                    _ => trial.act(fault),
                }
                let name = format!("{} {}, {fault}", figure.info().id, scenario.id);
                overlong.extend(overlong_wait(&mut trial).map(|wait| format!("{name}: {wait}")));
            }
        }
    }
    assert!(overlong.is_empty(), "{}", overlong.join("\n"));
}
