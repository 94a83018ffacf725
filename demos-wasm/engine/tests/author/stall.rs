//! A protocol that stalls is reported by `hunt` and by the conformance suite.

use demos_engine::cli::commands::hunt;
use demos_engine::conformance::checks;
use demos_engine::editor::DemoEntry;
use demos_engine::figure::{Entry, Settings};
use demos_engine::prelude::*;
use demos_engine::shell::Shell;
use demos_engine::sim::Node;

/// Sends one greeting at startup and never retransmits it, so a crash or a lost message stalls it.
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

    fn asks(&self, _: &World<Self>, _: NodeId) -> Vec<(CommandId, String)> {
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
        NodeView::new(Look::Plain, if node.process.greeted { "greeted" } else { "waiting" })
    }

    fn observe((): &mut (), _: &World<Self>, _: Action, _: &Change<Self>) {}

    fn scenarios() -> &'static [ScenarioOf<Self>] {
        const ALL: &[ScenarioOf<Greeter>] = &[Scenario::new("start", "Start")];
        ALL
    }
}

#[test]
fn a_stall_is_reported_with_its_property_its_bound_and_a_link_that_reproduces_it() {
    const GREETER: &Entry<Greeter> = &Entry::NEW;
    let answer = hunt(GREETER, &Settings::default(), "", 500).unwrap();
    assert_eq!(answer.code, 1, "{}", answer.text);
    assert!(
        answer.text.contains("within 500 ms of the last fault, both servers are greeted"),
        "{}",
        answer.text
    );

    let link = answer.text.lines().find_map(|line| line.strip_prefix('#')).unwrap();
    let still_waits = |link: Option<&str>| {
        let mut shell = Shell::new(GREETER, "greeter", Settings::default(), None).unwrap();
        assert!(link.is_none_or(|link| shell.restore(link)));
        for _ in 0..20 {
            shell.handle("next", "");
        }
        shell.region("picture").as_str().contains("waiting")
    };
    assert!(still_waits(Some(link)), "{link}");
    assert!(!still_waits(None), "without faults, both greetings arrive");
}

#[test]
fn a_stall_fails_the_conformance_suite() {
    let failure =
        checks::progress_resumes_after_faults(&[DemoEntry::Run(&Entry::<Greeter>::NEW)]).unwrap_err();
    assert!(failure.contains("is still waiting") && failure.contains("hunt greeter --seed"), "{failure}");
}
