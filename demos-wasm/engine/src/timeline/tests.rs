use super::geometry::Rect;
use super::layout::{EVENT_RADIUS, Layout};
use super::plan::{Anchor, Condition, Plan};
use super::*;

const ARRANGEMENTS: [Arrangement; 2] = [Arrangement::Wide, Arrangement::Narrow];

fn step(lane: usize, kind: StepKind) -> Step {
    let is_up = kind != StepKind::Crash;
    Step {
        lane: Some(lane),
        kind,
        label: String::new(),
        note: String::new(),
        is_violation: false,
        band: None,
        is_up,
    }
}

fn message(from: usize, to: usize, sent: usize, fate: Fate) -> Message {
    Message { from, to, label: "ping".into(), sent, fate, is_copy: false, color: None }
}

fn timeline(lanes: usize, steps: Vec<Step>, messages: Vec<Message>) -> Timeline {
    let lanes = (1..=lanes).map(|number| Lane { name: format!("S{number}"), is_client: false }).collect();
    Timeline { lanes, steps, messages }
}

fn ping() -> Timeline {
    timeline(
        2,
        vec![step(0, StepKind::Timer), step(1, StepKind::Deliver)],
        vec![message(0, 1, 0, Fate::Delivered(1))],
    )
}

fn random_run(mut seed: usize, lanes: usize, length: usize) -> Timeline {
    const WORDS: [&str; 6] =
        ["ok", "vote?", "appended", "append x=1", "election timeout", "committed x=1 at index 12"];
    let mut below = |limit: usize| {
        seed = (seed * 75 + 74) % 65_537;
        seed / 7 % limit
    };
    let mut run = timeline(lanes, (0..lanes).map(|lane| step(lane, StepKind::Start)).collect(), Vec::new());
    for index in lanes..length {
        let pending: Vec<usize> =
            (0..run.messages.len()).filter(|&at| run.messages[at].fate == Fate::Pending).collect();
        let mut next = step(below(lanes), [StepKind::Timer, StepKind::Request, StepKind::Crash][below(3)]);
        if !pending.is_empty() && below(4) > 0 {
            let message = &mut run.messages[pending[below(pending.len())]];
            message.fate = Fate::Delivered(index);
            next = step(message.to, StepKind::Deliver);
        } else if below(8) == 0 {
            next = Step { lane: None, ..step(0, StepKind::Partition) };
        }
        next.label = WORDS[below(5)].into();
        next.note = if below(5) == 0 { WORDS[below(6)].into() } else { String::new() };
        next.band = (below(5) == 0).then(|| Band { label: "leads term 2".into(), color: 2 });
        if let Some(from) = next.lane {
            let label = WORDS[below(5)];
            for _ in 0..[0, 1, 1, lanes - 1][below(4)] {
                let fate = if below(4) == 0 { Fate::Lost } else { Fate::Pending };
                run.messages
                    .push(Message { label: label.into(), ..message(from, below(lanes), index, fate) });
            }
        }
        run.steps.push(next);
    }
    run
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_label_has_a_place_that_covers_no_event_or_other_label() {
    for (seed, arrangement) in (0..120).flat_map(|seed| ARRANGEMENTS.map(|arrangement| (seed, arrangement))) {
        let run = random_run(seed, 1 + seed % 9, if seed == 4 { 500 } else { 40 });
        let plan = Plan::new(&run, arrangement);
        let layout = Layout::new(&plan);
        let events = (0..run.steps.len()).filter_map(|step| layout.event(&plan, step));
        let mut taken: Vec<Rect> =
            events.map(|event| Rect::around(event, EVENT_RADIUS, EVENT_RADIUS)).collect();
        for (label, place) in plan.labels.iter().zip(&layout.places) {
            let context =
                format!("{:?} of {:?} with seed {seed}, {arrangement:?}", label.block, label.anchor);
            assert!(place.is_some() || label.is_optional, "no place for {context}");
            let Some(area) = *place else { continue };
            assert!(taken.iter().all(|other| !other.overlaps(area)), "overlap at {context}");
            assert!(area.min.time >= layout.header && area.max.time <= layout.size.time, "{context}");
            assert!(area.min.across >= 0 && area.max.across <= layout.size.across, "{context}");
            if let Anchor::Period(period) = label.anchor {
                let [start, _] = layout.ends(&plan.periods[period]);
                assert!(area.min.time.midpoint(area.max.time) >= start.time, "before its band: {context}");
            }
            taken.push(area);
        }
    }
}

#[test]
fn seven_lanes_fit_a_phone() {
    for lanes in 1..=7 {
        let run = random_run(1, lanes, 30);
        assert!(Layout::new(&Plan::new(&run, Arrangement::Narrow)).size.across <= 360);
    }
}

#[test]
fn a_broadcast_bends_around_the_events_that_it_passes() {
    let steps = vec![step(0, StepKind::Timer), step(1, StepKind::Deliver), step(2, StepKind::Deliver)];
    let run =
        timeline(3, steps, vec![message(0, 1, 0, Fate::Delivered(1)), message(0, 2, 0, Fate::Delivered(2))]);
    let layout = Layout::new(&Plan::new(&run, Arrangement::Wide));
    let passed = Rect::around(layout.point(1, 1), 8, 8);
    assert!(!layout.curves[1].segments().any(|segment| passed.is_crossed_by(segment)));
}

#[test]
fn a_crash_ends_a_band_and_lasts_until_the_restart() {
    let band = Band { label: "leader".into(), color: -1 };
    let kinds = [StepKind::Timer, StepKind::Timer, StepKind::Crash];
    let mut steps = kinds.map(|kind| Step { band: Some(band.clone()), ..step(0, kind) }).to_vec();
    steps.push(step(0, StepKind::Restart));
    let run = timeline(1, steps, Vec::new());
    let plan = Plan::new(&run, Arrangement::Wide);
    let periods: Vec<_> =
        plan.periods.iter().map(|period| (period.condition, period.start, period.end)).collect();
    assert!(periods == [(Condition::Role(&band), 0, Some(2)), (Condition::Crashed, 2, Some(3))]);
    assert!(draw(&run, Arrangement::Wide).unwrap().contains("timeline-band timeline-color-5"));
}

#[test]
fn a_lost_broadcast_is_one_stub_that_names_its_recipients() {
    let run =
        timeline(3, vec![step(0, StepKind::Timer)], [1, 2].map(|to| message(0, to, 0, Fate::Lost)).to_vec());
    let svg = draw(&run, Arrangement::Wide).unwrap();
    assert_eq!(svg.matches("timeline-loss").count(), 1);
    assert!(svg.contains(">ping to S2, S3<"));
}

#[test]
fn every_step_can_be_selected() {
    let svg = draw(&random_run(3, 5, 20), Arrangement::Narrow).unwrap();
    for index in 0..20 {
        assert_eq!(svg.matches(&format!(r#"<g class="timeline-step" data-step="{index}">"#)).count(), 1);
    }
    assert!(!svg.contains("style"));
}

#[test]
fn text_is_escaped_and_bounded() {
    let text = format!("<b a=\"&\">\0\u{202e}{}", "界".repeat(100_000));
    let mut run = ping();
    run.lanes[0].name = text.clone();
    run.messages[0].label = text.clone();
    let band = Some(Band { label: text.clone(), color: i64::MIN });
    run.steps[0] = Step { label: text.clone(), note: text, band, ..step(0, StepKind::Timer) };
    for arrangement in ARRANGEMENTS {
        let svg = draw(&run, arrangement).unwrap();
        assert!(svg.contains("&lt;b a=&quot;&amp;&quot;&gt;") && svg.contains('…'));
        assert!(!svg.contains("<b") && !svg.contains(['\0', '\u{202e}']));
        assert!(svg.len() < 8000);
    }
}

#[test]
fn invalid_runs_are_errors() {
    let error = |change: fn(&mut Timeline)| {
        let mut run = ping();
        change(&mut run);
        draw(&run, Arrangement::Wide).unwrap_err()
    };
    assert!(error(|run| run.steps[1].lane = Some(2)).starts_with("Step 2 belongs to a node"));
    assert!(error(|run| run.messages[0].to = 2).contains("a node that does not exist"));
    assert!(error(|run| run.messages[0].sent = 2).contains("a step that does not exist"));
    assert!(error(|run| run.messages[0].fate = Fate::Delivered(2)).contains("a step that does not exist"));
    assert!(error(|run| run.messages[0].fate = Fate::Delivered(0)).contains("before it is sent"));
    assert!(error(|run| run.steps = vec![step(0, StepKind::Timer); 10_001]).contains("at most 10000"));
}

#[test]
fn an_empty_run_is_drawn() {
    for arrangement in ARRANGEMENTS {
        assert!(draw(&Timeline::default(), arrangement).unwrap().ends_with("</svg>"));
    }
}
