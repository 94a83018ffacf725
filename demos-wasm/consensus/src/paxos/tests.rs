//! Step-by-step tests of the paper's claims. The tests shared by all demos are in `tests/every_demo.rs`.

use super::ghost::GhostState;
use super::node::{Ballot, Command, Message, Node, Rules};
use crate::registered;
use demos_engine::conformance::cases;
use demos_engine::sim::{Action, NodeId, World};
use demos_testing::sample;

const ALL: Rules = Rules { adopt: true, promise: true, durable: true, backoff: true };
const S1: NodeId = NodeId(0);
const S3: NodeId = NodeId(2);

struct Cluster {
    world: World<Node>,
    ghost: GhostState,
}

impl Cluster {
    fn new(servers: u8, rules: Rules) -> Self {
        let world = World::new(NodeId::all(servers).map(|_| Node::new(rules)));
        Self { world, ghost: GhostState::default() }
    }

    fn propose(&mut self, id: NodeId, value: char) {
        let change = self.world.command(id, Command::Propose(value)).unwrap();
        self.ghost.observe(&self.world, &change);
    }

    fn act(&mut self, action: Action) {
        if let Some(change) = self.world.apply(action) {
            self.ghost.observe(&self.world, &change);
        }
    }

    /// Delivers matching messages, oldest first, until none remain.
    fn deliver(&mut self, is_meant: impl Fn(NodeId, NodeId, &Message) -> bool) {
        while let Some(flight) = self.world.flights().iter().find(|it| is_meant(it.from, it.to, &it.message))
        {
            self.act(Action::Deliver(flight.id));
        }
    }
}

/// Returns a cluster in which S1 and S2 chose `a`, and S3 then proposed `b` and learned of `a` only from S2.
fn second_proposal(rules: Rules) -> Cluster {
    let mut cluster = Cluster::new(3, rules);
    cluster.propose(S1, 'a');
    cluster.deliver(|from, to, _| from != S3 && to != S3);
    assert_eq!(cluster.ghost.chosen().len(), 1);
    cluster.propose(S3, 'b');
    cluster.deliver(|from, to, message| from != S1 && to != S1 && !matches!(message, Message::Chosen(_)));
    cluster
}

#[test]
fn a_later_proposer_adopts_the_chosen_value() {
    let cluster = second_proposal(ALL);
    assert_eq!(cluster.ghost.two_values(), None);
    assert_eq!(cluster.world.node(S3).process.chosen, Some('a'));
}

#[test]
fn two_values_are_chosen_without_the_adopt_rule() {
    let cluster = second_proposal(Rules { adopt: false, ..ALL });
    assert!(cluster.ghost.two_values().is_some());
}

#[test]
fn a_broken_promise_names_the_accepted_and_the_chosen_value() {
    let mut cluster = Cluster::new(3, Rules { promise: false, ..ALL });
    cluster.propose(S1, 'a');
    cluster.deliver(|_, _, message| matches!(message, Message::Prepare(_) | Message::Promise(..)));
    cluster.propose(S3, 'b');
    cluster.deliver(|_, to, message| to == S3 && matches!(message, Message::Accept(..)));
    assert_eq!(
        cluster.ghost.violation_message().unwrap(),
        "S3 accepted Ann in ballot 1.1 after promising ballot 2.3; Ann was chosen in ballot 1.1"
    );
}

#[test]
fn a_majority_of_five_is_three() {
    let mut cluster = Cluster::new(5, ALL);
    cluster.propose(S1, 'a');
    // Deliver every promise, but only one vote besides the proposer's own.
    cluster.deliver(|_, _, message| matches!(message, Message::Prepare(_) | Message::Promise(..)));
    cluster.deliver(|_, to, message| matches!(message, Message::Accept(..)) && to == NodeId(1));
    cluster.deliver(|_, _, message| matches!(message, Message::Accepted(_)));
    assert!(cluster.ghost.chosen().is_empty() && cluster.world.node(S1).process.chosen.is_none());
    cluster.deliver(|_, _, _| true);
    assert_eq!(cluster.ghost.chosen(), [(Ballot { round: 1, proposer: S1 }, 'a')]);
}

#[test]
fn a_lower_ballot_is_refused_and_the_next_one_is_higher() {
    let mut cluster = Cluster::new(3, ALL);
    cluster.propose(S1, 'a');
    cluster.propose(S3, 'b');
    cluster.deliver(|from, _, _| from == S3);
    cluster.deliver(|from, to, _| from == S1 || to == S1);
    assert_eq!(cluster.world.node(S1).process.attempt(), None, "it has given its ballot up");
    cluster.propose(S1, 'a');
    let again = cluster.world.node(S1).process.attempt().unwrap().0;
    assert!(again > Ballot { round: 1, proposer: S3 }, "{again}");
}

#[test]
fn proposers_duel_with_every_seed() {
    use demos_engine::lesson::Choice;
    for seed in 0..cases(100, 100) {
        let settings = demos_engine::player::parse_settings(&format!("seed={seed};scenario=duel"));
        let mut run = registered("paxos").open(&settings).unwrap();
        while run.is_guided() && run.forward() {}
        assert_eq!(run.judge(0, Choice::Answer(2)).unwrap().right, Some(Choice::Answer(2)), "seed {seed}");
    }
}

#[test]
fn the_last_scene_of_a_guided_run_shows_why_the_value_was_chosen() {
    for (settings, expected) in [
        ("second-value", ["wants Ben, and 3 of 3 have promised", "It adopts Ann", "Ann is chosen"]),
        (
            "second-value;adopt=false",
            ["It proposes Ben", "Ann was chosen in ballot 1.1", "Ben in ballot 2.3"],
        ),
        (
            "overlap",
            ["Server 2 is in both majorities", "Server 3’s promise blocked ballot 1.1", "It adopts Ann"],
        ),
        ("overlap;adopt=false", ["Server 2 is in both majorities", "It proposes Ben", "Ben in ballot 2.3"]),
        ("minority", ["It proposes Ann, and 1 of 3 have accepted", "It adopts Ben", "Ben is chosen"]),
        ("minority;nodes=5", ["It proposes Ann, and 1 of 5 have accepted", "It adopts Ben", "Ben is chosen"]),
        ("duel", ["In ballot 1.1", "In ballot 4.3", "1 of 3 have accepted"]),
    ] {
        let settings = demos_engine::player::parse_settings(&format!("scenario={settings}"));
        let run = demos_engine::player::pace::guided(registered("paxos"), &settings).unwrap();
        let scene = run.describe();
        for words in expected {
            assert!(scene.contains(words), "{words}: {scene}");
        }
    }
}

#[test]
fn the_majorities_overlap_in_server_2_with_every_seed() {
    for seed in 0..sample(50) {
        let settings = demos_engine::player::parse_settings(&format!("seed={seed};scenario=overlap"));
        let run = demos_engine::player::pace::guided(registered("paxos"), &settings).unwrap();
        assert!(run.describe().contains("Server 2 is in both majorities"), "seed {seed}: {}", run.describe());
    }
}

#[test]
fn the_drawing_traces_the_chosen_value_through_both_ballots() {
    let settings = demos_engine::player::parse_settings("seed=1;scenario=overlap");
    let run = demos_engine::player::pace::guided(registered("paxos"), &settings).unwrap();
    let mut html = demos_engine::view::Html::new();
    run.static_picture(demos_engine::scene::Arrangement::Wide, run.now().time(), &mut html);
    for label in ["ballot 1", "chosen", "in both", "reports Ann", "ballot 2", "chosen again"] {
        assert!(html.as_str().contains(&format!(">{label}<")), "{label}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn labels_fit_with_any_number_of_servers() {
    for (scenario, nodes) in ["minority", "duel"].into_iter().flat_map(|id| [(id, 4), (id, 7)]) {
        let settings = demos_engine::player::parse_settings(&format!("scenario={scenario};nodes={nodes}"));
        let mut run = registered("paxos").open(&settings).unwrap();
        while run.is_guided() && run.forward() {
            assert_eq!(run.scene_problems(run.now().time()), [""; 0], "{scenario}, {nodes} servers");
        }
    }
}

/// An isolated proposer retries for 21 seconds, which takes it past round 255, and then crashes.
#[test]
fn a_value_is_chosen_after_an_isolated_proposer_has_used_hundreds_of_ballots() {
    use demos_engine::sim::{CommandId, Groups, Intervention, Tick};
    let settings = demos_engine::player::parse_settings("seed=1;retry=fixed;scenario=two-rounds");
    let mut run = registered("paxos").open(&settings).unwrap();
    let propose = |id, value| Intervention::Request(id, CommandId::new(value));
    let steps = [
        (36, vec![Intervention::TakeOver, Intervention::Partition(Groups::alone(2)), propose(S3, "c")]),
        (21_000, vec![Intervention::Heal]),
        (21_097, vec![Intervention::Crash(S3), propose(S1, "a")]),
        (31_097, Vec::new()),
    ];
    for (at, interventions) in steps {
        while run.next_at().is_some_and(|next| next <= Tick(at)) && run.forward() {}
        for intervention in interventions {
            assert!(run.intervene(Tick(at), intervention));
        }
    }
    let last = &run.records().last().unwrap().sentence;
    assert!(last.ends_with("is chosen."), "{last}");
    assert_eq!(run.next_at(), None, "the proposer has stopped retrying");
}
