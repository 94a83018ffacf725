//! The `crdt` demo: its options, views and requests.

use std::cell::OnceCell;
use std::rc::Rc;

use super::beats;
use super::ghost::counterexample::Counterexample;
use super::ghost::{self, GhostState, INVARIANTS, value_is_meant};
use super::node::kind::Update;
use super::node::kind::{DisabledRule, Replication, Rules};
use super::node::message::Message;
use super::node::{Config, Replica, words};
use super::options::Options;
use super::requests;
use super::scenarios::{self, missions};
use super::scene::{self, proof};
use demos_engine::explore::{Bounds, Fault, Hint, Model};
use demos_engine::figure::{
    Demo, Frame, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::{Mission, Pace};
use demos_engine::names::NeutralWords;
use demos_engine::own_words::OwnRequest;
use demos_engine::prelude::Beat;
use demos_engine::scene::{Color, Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Link, Links, Node, NodeId, World};
use demos_engine::view::Html;
use demos_engine::view::geometry::letters;
use demos_engine::view::node_view::{MessageView, NodeStyle, NodeView};
use demos_engine::{narration, put};

/// The maximum number of characters that fit inside a node in the ring.
const INSIDE_MAX: i64 = 6;

/// The `crdt` demo, which runs a few replicas of one replicated object.
#[derive(Debug, Clone)]
pub(crate) struct Crdt {
    config: Config,
    link: Link,
    /// The updates that free play offers.
    updates: Vec<Update>,
    /// The smallest counterexample that the disabled rules allow. It is computed when it is first shown.
    cached_counterexample: Rc<OnceCell<Option<Counterexample>>>,
}

/// Creates a hint for the counterexample search. `options` selects a data type and replication mode to which `rule`
/// applies.
const fn hint(rule: OptionSpec, options: &'static [(&'static str, i64)]) -> Hint {
    Hint::for_rule(rule.name).with_options(options)
}

/// Creates a search hint for the causal timestamps rule, which matters only when clocks are skewed.
const fn clock_hint(options: &'static [(&'static str, i64)]) -> Hint {
    let faults = &[Fault::Request, Fault::Request, Fault::Deliver];
    Hint::for_rule(Options::causal_stamps.name).with_options(options).with_faults(faults).with_clock_max(200)
}

impl Demo for Crdt {
    type Process = Replica;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "crdt",
        title: "CRDTs: replicas that converge",
        summary: "Update a counter, a cart or an address on any replica. Lose, duplicate and reorder messages, and turn off the rules that make the replicas converge.",
        source: "Shapiro, Preguiça, Baquero, Zawirski, A comprehensive study of Convergent and Commutative Replicated Data Types, \
                 RR-7506, 2011, §2 and §3; Almeida, Shoker, Baquero, Delta state replicated data types, 2018",
    };
    const VERSION: u32 = 4;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::kind.label_choices(
            "Data type",
            &[
                "G-Counter",
                "PN-Counter",
                "G-Set",
                "2P-Set",
                "LWW-Set",
                "OR-Set",
                "LWW-Register",
                "MV-Register",
            ],
        ),
        Options::replication.label_choices("Replication", &["State-based", "Delta-based", "Operation-based"]),
        Options::replicas.label("Replicas"),
        Options::gossip.label("Gossip interval"),
        Options::loss.label("Message loss"),
        Options::duplication.label("Message duplication"),
        Options::max.label("Merge by maximum"),
        Options::own_entries.label("One entry per replica"),
        Options::tombstones.label("Tombstones"),
        Options::tags.label("Unique tags"),
        Options::context.label("Causal context"),
        Options::tie_break.label("Break ties by replica"),
        Options::causal_stamps.label("Causal timestamps"),
        Options::once.label("Deduplicate operations"),
        Options::causal_order.label("Causal delivery"),
    ];
    const NAMES: &'static [(NodeId, &'static str)] = words::NAMES.0;
    const NEUTRAL_WORDS: Option<NeutralWords> = Some(words::NEUTRAL_WORDS);
    const COLORS: &'static [(NodeId, Color)] = &[
        (NodeId(0), Color::nth(0)),
        (NodeId(1), Color::nth(1)),
        (NodeId(2), Color::nth(2)),
        (NodeId(3), Color::nth(3)),
        (NodeId(4), Color::nth(4)),
    ];
    const MAIN_OPTION: Option<&'static str> = Some(Options::kind.name);
    /// The buttons of an empty state. They then turn into removals, or into the next write.
    const MAIN_REQUESTS: &'static [&'static str] = &["more", "less", "add-a", "add-b", "add-c", "write-a"];
    const SUPERSEDED_RUNS: &'static [&'static str] = &["duplicates", "add-and-remove", "skewed-clock"];
    const PACE: Pace = Pace::NORMAL.with_flight_time(1_100).with_speedup_after(2_200);
    const CARDS: bool = true;
    const CONTENTS_HEADING: &'static str = "The value and the internal state of each replica";
    /// The model checker's bounds: two updates, two gossip rounds, one crash and one duplicated message.
    const MODEL: Model = Model {
        options: &[],
        bounds: Bounds {
            timeouts: [2, 0, 0, 0],
            power_failures: 0,
            losses: 0,
            in_flight: 3,
            ..Bounds::SMALL.with_requests(2)
        },
    };
    const HINTS: &'static [Hint] = &[
        hint(Options::max, &[Options::kind.named("g-counter"), Options::replication.named("state")]),
        hint(Options::max, &[Options::kind.named("pn-counter"), Options::replication.named("state")]),
        hint(Options::own_entries, &[Options::kind.named("g-counter"), Options::replication.named("state")]),
        hint(Options::own_entries, &[Options::kind.named("pn-counter"), Options::replication.named("state")]),
        hint(Options::tombstones, &[Options::kind.named("2p-set")]),
        hint(Options::tombstones, &[Options::kind.named("lww-set")]),
        hint(Options::tags, &[Options::kind.named("or-set")]),
        hint(Options::context, &[Options::kind.named("or-set"), Options::replication.named("state")]),
        hint(Options::context, &[Options::kind.named("mv-register"), Options::replication.named("state")]),
        hint(Options::tie_break, &[Options::kind.named("lww-register")]),
        hint(Options::tie_break, &[Options::kind.named("lww-set")]),
        clock_hint(&[Options::kind.named("lww-set")]),
        clock_hint(&[Options::kind.named("lww-register")]),
        hint(Options::once, &[Options::kind.named("g-counter"), Options::replication.named("operation")]),
        hint(Options::once, &[Options::kind.named("pn-counter"), Options::replication.named("operation")]),
        hint(Options::once, &[Options::kind.named("or-set"), Options::replication.named("operation")]),
        hint(Options::once, &[Options::kind.named("mv-register"), Options::replication.named("operation")]),
        hint(
            Options::causal_order,
            &[Options::kind.named("or-set"), Options::replication.named("operation")],
        ),
        hint(
            Options::causal_order,
            &[Options::kind.named("mv-register"), Options::replication.named("operation")],
        ),
    ];

    fn new(values: &Values) -> Self {
        let options = Options::read(values);
        let Options { replicas, replication, gossip, loss, duplication, .. } = options;
        Self {
            link: Link::new(10..=40).unordered().with_loss(loss).with_duplication(duplication),
            config: Config {
                replicas,
                rules: options.rules(),
                replication,
                gossip: gossip..=gossip + gossip / 2,
                has_own_timestamps: values.has_own_timestamps(),
            },
            updates: requests::offered(options.kind, values.own_values()),
            cached_counterexample: Rc::default(),
        }
    }

    /// Returns the option to vary in a side-by-side comparison. It is the option that matters most to the selected
    /// type, so that the two runs visibly differ.
    fn compared_option(values: &Values) -> Option<&'static str> {
        Some(Options::read(values).decisive_option())
    }

    fn depends_on_rule(values: &Values, rule: &str) -> bool {
        Options::read(values).depends_on(rule)
    }

    fn world(&self) -> World<Replica> {
        World::new(NodeId::all(self.config.replicas).map(|id| Replica::new(id, self.config.clone())))
    }

    fn links(&self) -> Links {
        Links::mesh(self.world().roster(), &self.link)
    }

    fn requests(&self, world: &World<Replica>, node: NodeId) -> Vec<(CommandId, String)> {
        let payload = world.node(node).process.payload();
        let kind = self.config.rules.kind;

        let mut requests = Vec::new();
        for &update in &self.updates {
            let is_available = match update {
                Update::Remove(element) => payload.has(element, kind),
                _ => true,
            };
            if is_available {
                requests.push((words::command(update), words::update(update)));
            }
        }
        requests
    }

    fn unavailable_reason(&self, node: NodeId, request: CommandId) -> Option<String> {
        let Update::Remove(item) = self.command(node, request, 0)? else { return None };
        Some(format!("{node} has no {} to remove.", words::item(item)))
    }

    fn command(&self, _: NodeId, request: CommandId, _: u32) -> Option<Update> {
        requests::update(self.config.rules.kind, request)
    }

    fn own_request(&self, request: &mut OwnRequest<'_>) -> Option<CommandId> {
        requests::own(self.config.rules.kind, request)
    }

    fn own_request_forms(&self, _: NodeId) -> &'static [&'static str] {
        requests::own_forms(self.config.rules.kind)
    }

    fn invariants() -> &'static [Invariant<Replica, GhostState>] {
        &INVARIANTS
    }

    fn liveness(&self) -> Option<Liveness<Replica, GhostState>> {
        ghost::liveness(&self.config)
    }

    /// Logs the step of each card, so that the scene can tell which cards were made offline.
    fn facts(&self, _: &World<Replica>, ghost: &GhostState, _: Action, _: &Change<Replica>) -> Vec<Fact> {
        Vec::from_iter(ghost.history.created.map(|serial| Fact::event(NodeId(0), serial)))
    }

    fn observe(ghost: &mut GhostState, world: &World<Replica>, action: Action, change: &Change<Replica>) {
        ghost.observe(world, action, change);
    }

    fn scenarios() -> &'static [Scenario<Replica, GhostState>] {
        scenarios::ALL
    }

    fn free_play() -> Option<&'static Scenario<Replica, GhostState>> {
        Some(&scenarios::FREE_PLAY)
    }

    fn missions() -> &'static [Mission<Replica, GhostState>] {
        missions::ALL
    }

    fn narrate(&self, _: &World<Replica>, action: Action, change: &Change<Replica>) -> String {
        match action {
            Action::Wipe(id) => {
                format!("{id} gets an empty disk and will reuse the tags of its earlier updates.")
            }
            _ => narration::sentence(action, change, Self::describe_message),
        }
    }

    fn beats(
        &self,
        world: &World<Replica>,
        ghost: &GhostState,
        _: Action,
        change: &Change<Replica>,
    ) -> Vec<Beat> {
        beats::of(world, ghost, change)
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        Some(beats::status(self.config.rules.kind, moment))
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        scene::draw(&self.config, &self.updates, moment)
    }

    fn view(node: &Node<Replica>) -> NodeView {
        // Show the state on disk, which is current because a replica persists its state before sending it.
        let process = &node.process;
        let disk = &node.disk;
        let kind = process.config().rules.kind;
        let reads = words::reading(kind, &disk.payload);
        let payload = words::state(kind, &disk.payload);

        let is_short = letters(&reads) <= INSIDE_MAX;
        let mut view = NodeView::new(NodeStyle::Plain, if is_short { "" } else { &reads })
            .inside(if is_short { &reads } else { "" })
            .with_description(format!("reads {reads}"))
            .durable("reads", &reads)
            .durable("state", &payload)
            .durable("updates", disk.updates)
            .volatile("unacknowledged deltas", process.deltas())
            .volatile("buffered operations", process.broadcast().early.len());

        let entries = words::entries(Some(kind), &disk.payload);
        if entries.is_empty() {
            return view.with_item(payload, "");
        }
        for entry in &entries {
            view = view.with_item(entry, "");
        }
        view
    }

    fn message(message: &Message) -> MessageView {
        let view = match message {
            Message::State(state) => MessageView::new("sync", words::summary(state)),
            Message::Delta { delta, .. } => {
                MessageView::data(format!("{} · {} B", words::summary(delta), message.bytes()))
            }
            Message::Operation(operation) => MessageView::request(words::operation_label(&operation.body)),
            Message::Acknowledge(_) | Message::Applied(_) => MessageView::new("ack", ""),
        };
        view.with_description(words::message(message))
    }

    /// Shows the replicas' cards, the traffic so far, and the smallest counterexample if a rule is disabled.
    fn panel(&self, frame: &Frame<'_, Self>, html: &mut Html) {
        let Config { rules, replication, .. } = self.config;
        frame.cards(html);

        let traffic = frame.ghost.traffic();
        put!(html, "<p class=\"tally\">Sent so far: {} messages, {} bytes", traffic.messages, traffic.bytes);
        if replication != Replication::State {
            put!(
                html,
                "; sending the full state in every round would have taken {} bytes",
                traffic.bytes_as_states
            );
        }
        put!(html, ".</p>");

        // A guided run disables only the clock rule and asks the reader to predict the result. With those rules,
        // hide the counterexample while every replica's value is correct.
        let awaits_prediction = rules == Rules::of(rules.kind).without(DisabledRule::ClockAlone)
            && DisabledRule::ClockAlone.concerns(rules.kind, replication)
            && frame.world.ids().all(|id| value_is_meant(frame.world, frame.ghost, Some(id)).is_none());
        if rules == Rules::of(rules.kind) || awaits_prediction {
            return;
        }

        match self.cached_counterexample.get_or_init(|| proof::find(rules, replication)) {
            Some(found) => proof::write(rules, found, html),
            None => put!(
                html,
                "<p class=\"tally\">The disabled rule has no effect on this combination of data type and replication mode.</p>"
            ),
        }
    }
}
