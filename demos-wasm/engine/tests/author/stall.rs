//! Tests that `hunt`, the Lab, and the conformance suite report a protocol that stalls.

use demos_engine::cli::commands::{check_liveness, hunt};
use demos_engine::conformance::checks;
use demos_engine::editor::DemoEntry;
use demos_engine::explore::{CounterexampleSearch, Phase, RunLength, StallConfig, find_stall};
use demos_engine::figure::{Entry, Figure, Settings};
use demos_engine::player::Player;
use demos_engine::player::{parse_settings, preview, run_of_link};
use demos_engine::prelude::*;
use demos_engine::sim::{Node, Tick};

use crate::payment::{NO_LIVENESS, Payment};
use crate::sampled_gossip::{GOSSIP, command, open_link, player};

const GREETER: &Entry<Greeter> = &Entry::NEW;

/// A server that sends one greeting at startup and never retransmits it, so a crash or a lost message can stall the
/// protocol.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
struct Greeter {
    greeted: bool,
}

impl Process for Greeter {
    type Message = ();
    type Timer = ();
    type Command = ();
    type Reply = ();
    type Disk = ();
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) {}

    fn recover(&self, (): &()) -> Self {
        Self::default()
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Start => out.send(NodeId(1 - out.id().0), ()),
            Event::Receive { .. } => self.greeted = true,
            Event::Timeout(()) | Event::Command(()) => {}
        }
    }
}

impl Demo for Greeter {
    type Process = Self;
    type GhostState = ();
    const INFO: Info = Info { id: "greeter", title: "Greeter", summary: "", source: "" };
    const VERSION: u32 = 1;
    const OPTIONS: &'static [OptionSpec] = &[];

    fn new(_: &Values) -> Self {
        Self::default()
    }

    fn world(&self) -> World<Self> {
        World::new([self.clone(), self.clone()])
    }

    fn requests(&self, _: &World<Self>, _: NodeId) -> Vec<(CommandId, String)> {
        Vec::new()
    }

    fn command(&self, _: NodeId, _: CommandId, _: u32) -> Option<()> {
        None
    }

    fn invariants() -> &'static [Invariant<Self, ()>] {
        &[]
    }

    fn liveness(&self) -> Option<Liveness<Self, ()>> {
        Some(Liveness::new("both servers are greeted", 500, |world: &World<Self>, (), _| {
            world.ids().find(|&id| !world.node(id).process.greeted).map(|id| format!("{id} is still waiting"))
        }))
    }

    fn view(node: &Node<Self>) -> NodeView {
        NodeView::new(NodeStyle::Plain, if node.process.greeted { "greeted" } else { "waiting" })
    }

    fn observe((): &mut (), _: &World<Self>, _: Action, _: &Change<Self>) {}

    fn scenarios() -> &'static [ScenarioOf<Self>] {
        const ALL: &[ScenarioOf<Greeter>] = &[Scenario::new("start", "Start")];
        ALL
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_stall_is_reported_with_its_property_its_bound_and_a_link_that_reproduces_it() {
    let answer = hunt(GREETER, &Settings::default(), "", 500).unwrap();
    assert_eq!(answer.code, 1, "{}", answer.text);
    assert!(
        answer.text.contains("within 500 ms of the last fault, both servers are greeted"),
        "{}",
        answer.text
    );

    let link = answer.text.lines().find_map(|line| line.strip_prefix('#')).unwrap();
    let still_waits = |link: Option<&str>| {
        let mut player = Player::new(GREETER, "greeter", Settings::default(), None).unwrap();
        assert!(link.is_none_or(|link| player.restore(link)));
        for _ in 0..20 {
            player.handle("next", "");
        }
        player.region("picture").as_str().contains("waiting")
    };
    assert!(still_waits(Some(link)), "{link}");
    assert!(!still_waits(None), "without faults, both greetings arrive");
}

#[test]
fn a_stall_fails_the_conformance_suite() {
    let failure =
        checks::progress_resumes_after_faults(&[DemoEntry::Run(&Entry::<Greeter>::NEW)]).unwrap_err();
    assert!(failure.contains("is still waiting") && failure.contains("hunt greeter --seed"), "{failure}");
    assert!(failure.contains("with_fifo_links"), "{failure}");
}

fn finish(mut search: CounterexampleSearch, slice: usize) -> CounterexampleSearch {
    while !search.is_over() {
        let before = search.progress().states;
        assert!(search.advance(slice).states - before <= slice as u64);
    }
    search
}

#[test]
fn a_stall_shrinks_to_two_faults_at_most_whatever_the_slice_size() {
    for seed in 0..20 {
        let settings = Settings { seed: seed * 100, ..Settings::default() };
        let [small, large] = [1, 10_000].map(|slice| {
            let search = CounterexampleSearch::liveness(GREETER, settings.clone(), StallConfig::new(100));
            finish(search.unwrap(), slice).found().cloned().unwrap()
        });
        assert_eq!(small, large);
        let is_fault = |what: Intervention| {
            !what.is_directive()
                && !matches!(what, Intervention::Heal | Intervention::Restart(_) | Intervention::Resume(_))
        };
        assert!(small.deeds.iter().filter(|action| is_fault(action.what)).count() <= 2, "{small:?}");
        assert_eq!(small.deeds.last().unwrap().what, Intervention::Deadline);
    }
}

#[test]
fn only_the_faults_of_the_fault_model_are_injected() {
    let phase = |faults| {
        let config = StallConfig::new(50).with_faults(faults);
        finish(CounterexampleSearch::liveness(GREETER, Settings::default(), config).unwrap(), 100)
            .progress()
            .phase
    };
    assert_eq!(phase(&[Fault::Duplicate, Fault::Freeze]), Phase::Nothing);
    assert_eq!(phase(&[Fault::Duplicate, Fault::Lose]), Phase::Found);
}

#[test]
fn the_conformance_suite_accepts_a_rule_that_only_progress_depends_on() {
    assert_eq!(checks::disabling_a_rule_breaks_an_invariant(&[DemoEntry::Run(GOSSIP)]), Ok(()));
}

#[test]
fn a_schedule_that_hits_the_event_limit_is_inconclusive() {
    let config = StallConfig::new(3).with_event_limit(40);
    let search = finish(CounterexampleSearch::liveness(GOSSIP, Settings::default(), config).unwrap(), 100);
    assert_eq!((search.progress().phase, search.inconclusive()), (Phase::Nothing, 3));
}

#[test]
fn hunt_finds_a_stall_without_a_rule_that_progress_depends_on() {
    let answer = command("hunt --off repeat --set nodes=2");
    assert!(answer.text.contains("with_fifo_links"), "a lost message causes the stall: {answer:?}");
    assert!(answer.code == 1 && answer.text.contains("liveness is violated"), "{answer:?}");
    let mut player = open_link(&answer.text);
    assert!(player.region("story").as_str().contains("3000 ms after the last fault, S2 has not heard it"));
    player.handle("previous", "");
    assert!(!player.region("story").as_str().contains("class=\"violation\""));
    assert!(player.region("lamps").as_str().contains("undecided (the deadline is at"));
    assert!(command("hunt --seeds 50 --set nodes=5").text.contains("liveness held"));
}

#[test]
fn a_saved_stall_has_a_preview() {
    let saved = run_of_link(GOSSIP, &command("hunt --off repeat --set nodes=2").text).unwrap();
    let preview = preview(DemoEntry::Run(GOSSIP), &Settings::default(), None, None, Some(&saved)).unwrap();
    assert!(preview.story.contains("S2 has not heard it"), "{}", preview.story);
    assert!(preview.story.contains("The liveness property “"), "{}", preview.story);
    assert!(!preview.story.contains("The invariant"), "{}", preview.story);
}

#[test]
fn the_deadline_cannot_come_early_and_reports_a_property_that_holds() {
    let mut run = GREETER.open(&Settings::default()).unwrap();
    assert!(!run.intervene(Tick(0), Intervention::Deadline));
    assert!(run.intervene(Tick(0), Intervention::Recovered));
    while run.forward() {}
    assert!(!run.intervene(Tick(499), Intervention::Deadline));
    assert!(run.intervene(Tick(500), Intervention::Deadline));
    assert!(run.records().last().unwrap().sentence.contains("holds: both servers are greeted"));
    assert!(run.verdicts().iter().all(|verdict| verdict.broken.is_none() && verdict.undecided.is_none()));
}

#[test]
fn a_missing_liveness_property_is_not_blamed_on_a_disabled_rule() {
    let payment: &Entry<Payment<NO_LIVENESS>> = &Entry::NEW;
    let answer = check_liveness(payment, &parse_settings("dedupe=false"), 1).unwrap();
    assert!(answer.text.contains("`Demo::liveness` is `None`"), "{answer:?}");
}

#[test]
fn an_unmet_assumption_is_named_and_not_checked() {
    let answer = command("hunt --seeds 1 --set fanout=0");
    assert!(answer.code == 0 && answer.text.contains("not checked: it assumes that the fanout is positive"));
    assert!(find_stall(GOSSIP, &parse_settings("fanout=0"), RunLength::Short).is_none());
    assert!(player("fanout=0").region("rules").as_str().contains("don’t meet this assumption"));
}

#[test]
fn the_lab_finds_a_stall_frame_by_frame_and_plays_it_to_its_verdict() {
    for (settings, search) in [("nodes=3;fanout=0", "find:"), ("nodes=2", "find:repeat")] {
        let mut player = player(settings);
        assert!(player.region("rules").as_str().contains(&format!("data-do=\"{search}\"")));
        player.handle(search, "");
        assert!(
            player.is_busy() && player.run().interventions().is_empty(),
            "the command only starts the search"
        );
        let frames = (0..20_000).take_while(|_| {
            player.advance(100_000);
            player.is_busy()
        });
        assert!(frames.count() < 20_000);
        let story = player.region("story").into_string();
        assert!(story.contains("class=\"violation\"") && story.contains("has not heard it"), "{story}");
        assert!(player.region("lamps").as_str().contains("lamp broken"));
    }
}
