//! Every simulated demo has a scene whose labels never overlap or leave the picture, and which depends only on the past.

use demos::figure::{Figure, Settings};
use demos::run::DemoRun;
use demos::sim::{Generator, Groups, Intervention, MessageId};
use demos::view::Html;

use crate::selected;

const GUIDED_STEPS_MAX: usize = 3_000;

/// Every guided run and mission, at its opening.
fn runs() -> impl Iterator<Item = (String, DemoRun)> {
    selected().filter_map(|entry| entry.run()).flat_map(|figure: &dyn Figure| {
        let scenarios = figure.scenarios().into_iter().map(|scenario| scenario.id);
        scenarios.chain(figure.missions().into_iter().map(|mission| mission.id)).map(move |id| {
            let settings = Settings { scenario: Some(id.to_owned()), ..Settings::default() };
            (format!("{} {id}", figure.info().id), figure.open(&settings).unwrap())
        })
    })
}

fn picture(run: &DemoRun) -> String {
    let mut html = Html::new();
    run.picture(run.now().0 * 1_000, None, true, &mut html);
    html.into_string()
}

fn problems(name: &str, run: &DemoRun) -> Option<String> {
    let problems = run.scene_problems(run.now().0 * 1_000);
    (!problems.is_empty()).then(|| format!("{name}, step {}: {}", run.position(), problems.join("; ")))
}

fn random_intervention(run: &DemoRun, random: &mut Generator) -> Intervention {
    let mut below = |count: usize| usize::try_from(random.within(&(0..=count.max(1) as u64 - 1))).unwrap();
    let position = below(run.roster().len());
    let node = run.roster().ids().nth(position).unwrap();
    let (requests, flights) = (run.asks(node), run.cluster().flights());
    match below(12) {
        0 => Intervention::Crash(node),
        1 | 2 => Intervention::Restart(node),
        3 => Intervention::Partition(Groups::alone(position)),
        4 => Intervention::Heal,
        5 if run.is_paused(node) => Intervention::Resume(node),
        5 => Intervention::Pause(node),
        6 => Intervention::Drop(flights.first().map_or(MessageId(0), |flight| flight.0)),
        _ => requests
            .get(below(requests.len()))
            .map_or(Intervention::Heal, |(ask, _)| Intervention::Request(node, *ask)),
    }
}

#[test]
fn every_node_can_be_selected_in_a_scene() {
    for (name, run) in runs() {
        let picture = picture(&run);
        assert!(picture.starts_with("<svg class=\"demo-scene"), "{name} has no scene");
        for node in run.roster().ids() {
            assert_eq!(
                picture.matches(&format!("data-do=\"select:{}\"", node.code())).count(),
                1,
                "{name}: {node}"
            );
        }
    }
}

#[test]
fn no_label_is_clipped_or_covered_during_a_guided_run() {
    let first_problem = |(name, mut run): (String, DemoRun)| loop {
        let is_important =
            run.records().last().is_some_and(|record| record.weight == demos::sim::Weight::Important);
        if let Some(problem) =
            (is_important || run.position() == run.opening()).then(|| problems(&name, &run)).flatten()
        {
            return Some(problem);
        }
        if !run.is_guided() || run.position() >= GUIDED_STEPS_MAX || !run.forward() {
            return problems(&name, &run);
        }
    };
    let problems: Vec<String> = runs().filter_map(first_problem).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn no_label_is_clipped_or_covered_under_random_faults_and_requests() {
    let first_problem = |(seed, (name, mut run)): (u64, (String, DemoRun))| {
        let mut random = Generator::new(seed);
        run.intervene(run.now(), Intervention::TakeOver);
        (0..60).find_map(|_| {
            run.intervene(run.now(), random_intervention(&run, &mut random));
            run.seek(run.position() + 6);
            problems(&name, &run)
        })
    };
    let problems: Vec<String> = (0..).zip(runs()).filter_map(first_problem).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_scene_is_the_same_after_rewinding() {
    for (name, mut run) in runs() {
        let mut seen = Vec::new();
        for _ in 0..8 {
            seen.push((run.position(), picture(&run)));
            run.seek(run.position() + 23);
        }
        for (position, expected) in seen {
            run.seek(position);
            assert!(picture(&run) == expected, "{name} shows something else at step {position}");
        }
    }
}
