//! The `crdt-text` demo.

use std::rc::Rc;

use super::ghost::{self, GhostState, INVARIANTS};
use super::node::document::{Algorithm, Edit, Insertion};
use super::node::{Config, Key, Message, Replica, Stroke, words};
use super::scene::{self, text_box, tree};
use super::{beats, requests, scenarios};
use crate::crdt::node::words::context;
use demos_engine::explore::{Bounds, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, ScenarioOf, Typing, Values,
};
use demos_engine::lesson::{Mission, Pace};
use demos_engine::names::NeutralWords;
use demos_engine::options;
use demos_engine::prelude::Beat;
use demos_engine::scene::{Color, Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Link, Links, Node, NodeId, Process, Roster, World};
use demos_engine::view::node_view::{MessageView, NodeStyle, NodeView};

/// The `crdt-text` demo, in which several editors share one document.
#[derive(Debug, Clone)]
pub(crate) struct CrdtText {
    config: Rc<Config>,
    link: Link,
}

options! {
    /// The options of the demo.
    pub(super) struct Options {
        replicas: u8 = OptionSpec::integer("replicas", (2, 3, 2), "number of editors, each with its own replica"),
        latency: u64 = OptionSpec::integer("latency", (1, 500, 20), "minimum one-way message delay").with_unit("ms"),
        jitter: u64 = OptionSpec::integer("jitter", (0, 500, 10), "maximum additional delay").with_unit("ms"),
        loss: u8 = OptionSpec::integer("loss", (0, 90, 0), "share of messages that are lost").with_unit("%"),
        non_interleaving: bool = OptionSpec::rule(
            "non-interleaving",
            "order characters with Fugue, which never interleaves concurrently typed words, instead of RGA",
        ),
    }
}

/// The maximum number of characters of an editor's text shown in its node's caption and timeline label.
const LANE_MAX: usize = 12;

impl Demo for CrdtText {
    type Process = Replica;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "crdt-text",
        title: "Collaborative text editing",
        summary: "Type in both editors while one is offline, then reconnect to merge the edits. To interleave two words, turn off “Prevent interleaving” and type both backward at the same position.",
        source: "Weidner and Kleppmann, The Art of the Fugue, 2023; Roh et al., Replicated abstract data types, 2011",
    };
    const VERSION: u32 = 2;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::replicas.label("Editors"),
        Options::latency.label("Latency"),
        Options::jitter.label("Jitter"),
        Options::loss.label("Message loss"),
        Options::non_interleaving.label("Prevent interleaving"),
    ];
    const PEOPLE: &'static [NodeId] = &[NodeId(0), NodeId(1), NodeId(2)];
    const NAMES: &'static [(NodeId, &'static str)] = words::NAMES.0;
    const NEUTRAL_WORDS: Option<NeutralWords> = Some(&[]);
    const COLORS: &'static [(NodeId, Color)] = tree::COLORS;
    const MAIN_OPTION: Option<&'static str> = Some(Options::non_interleaving.name);
    const SUPERSEDED_RUNS: &'static [&'static str] = &["two-words"];
    const PACE: Pace = Pace::NORMAL.with_flight_time(800).with_speedup_after(1_500);
    const CARDS: bool = true;
    const MODEL: Model = Model {
        options: &[],
        bounds: Bounds {
            timeouts: [0; 4],
            asks: 4,
            crashes: 0,
            power_failures: 0,
            losses: 0,
            duplications: 0,
            in_flight: 5,
        },
    };

    fn new(values: &Values) -> Self {
        let Options { replicas, latency, jitter, loss, non_interleaving } = Options::read(values);
        let algorithm = if non_interleaving { Algorithm::Fugue } else { Algorithm::Rga };
        // The timeout must exceed a round trip, or every operation would be sent twice.
        let timeout = 400 + 2 * (latency + jitter);
        let config = Config { replicas, algorithm, gossip: timeout..=timeout + 100 };
        let link = Link::new(latency..=latency + jitter).with_loss(loss);
        Self { config: Rc::new(config), link }
    }

    fn world(&self) -> World<Replica> {
        World::new(NodeId::all(self.config.replicas).map(|id| Replica::new(id, self.config.clone())))
    }

    fn links(&self) -> Links {
        Links::mesh(Roster { servers: self.config.replicas, clients: 0 }, &self.link)
    }

    fn requests(&self, world: &World<Replica>, node: NodeId) -> Vec<(CommandId, String)> {
        let mut commands = vec![
            (CommandId::USUAL, "Type a letter".to_owned()),
            (
                requests::ask(Stroke { at: Some(0), key: Key::Letter('A') }),
                "Type “A” at the start".to_owned(),
            ),
        ];
        if world.node(node).process.caret() > 0 {
            commands.push((requests::ask(Stroke { at: None, key: Key::Backspace }), "Backspace".to_owned()));
        }
        commands
    }

    fn command(&self, _: NodeId, request: CommandId, number: u32) -> Option<Stroke> {
        requests::stroke(request, number)
    }

    fn invariants() -> &'static [Invariant<Replica, GhostState>] {
        INVARIANTS
    }

    fn on_text_input(
        &self,
        world: &World<Replica>,
        node: NodeId,
        typing: Typing<'_>,
    ) -> (Vec<CommandId>, &'static str) {
        let replica = &world.node(node).process;
        let (key, steps, empty_history_note) = match typing {
            Typing::Value { value, caret, is_new } => {
                let (commands, fits) = requests::typed(replica, value, caret, is_new);
                let too_long = "The document is full: it holds at most 250 characters, including deleted ones. To start again, select Reset in the More menu.";
                return (commands, if fits { "" } else { too_long });
            }
            Typing::Undo => (Key::Undo, replica.undoable(), "There is nothing to undo in this editor."),
            Typing::Redo => (Key::Redo, replica.redoable(), "There is nothing to redo in this editor."),
        };

        let note = if steps == 0 { empty_history_note } else { "" };
        (vec![requests::ask(Stroke { at: None, key }); steps], note)
    }

    fn liveness(&self) -> Option<Liveness<Replica, GhostState>> {
        Some(ghost::liveness(&self.config))
    }

    /// The scene doesn't use the facts that are recorded by default.
    fn facts(
        &self,
        _: &World<Self::Process>,
        _: &Self::GhostState,
        _: Action,
        _: &Change<Self::Process>,
    ) -> Vec<Fact> {
        Vec::new()
    }

    fn observe(ghost: &mut GhostState, world: &World<Replica>, action: Action, change: &Change<Replica>) {
        ghost.observe(world, action, change);
    }

    fn scenarios() -> &'static [ScenarioOf<Self>] {
        scenarios::ALL
    }

    fn free_play() -> Option<&'static ScenarioOf<Self>> {
        Some(&scenarios::FREE_PLAY)
    }

    fn missions() -> &'static [Mission<Replica, GhostState>] {
        scenarios::MISSIONS
    }

    fn is_converging(world: &World<Replica>, ghost: &GhostState) -> bool {
        let operations = ghost.operations();
        world.nodes().iter().any(|node| node.up && node.process.count() < operations)
    }

    fn view(node: &Node<Replica>) -> NodeView {
        let replica = node.process.recover(&node.disk);
        let document = replica.document();
        let typed = document.elements(Algorithm::Fugue).len();

        NodeView::new(NodeStyle::Plain, words::quote(&replica.text(), LANE_MAX))
            .with_description(replica.shows())
            .durable("Fugue’s order", document.text(Algorithm::Fugue))
            .with_markup(text_box::state(document, Algorithm::Fugue))
            .durable("RGA’s order", document.text(Algorithm::Rga))
            .with_markup(text_box::state(document, Algorithm::Rga))
            .durable("typed", typed)
            .durable("deleted", typed - document.visible(Algorithm::Fugue).count())
            .durable("operations", replica.count())
            .volatile("buffered", node.process.broadcast().early.len())
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Applied(applied) => MessageView::new("ack", "")
                .with_description(format!("an acknowledgment of {}", context(applied))),
            Message::Operation(operation) => match operation.body {
                Edit::Insert(Insertion { letter, left, .. }) => {
                    let place = left.map_or("at the start".to_owned(), |left| format!("after {left}"));
                    let letter = words::glyph(letter);
                    MessageView::data(letter).with_description(format!("insert “{letter}” {place}"))
                }
                Edit::Delete(id) => MessageView::data("⌫").with_description(format!("delete {id}")),
                Edit::Undo { operation, length } => {
                    let undo = words::undo(length);
                    MessageView::data(undo).with_description(format!("{undo} {operation}"))
                }
            },
        }
    }

    fn beats(
        &self,
        world: &World<Replica>,
        _: &GhostState,
        _: Action,
        change: &Change<Replica>,
    ) -> Vec<Beat> {
        beats::of(world, change)
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        Some(beats::status(self.config.algorithm, moment))
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        scene::draw(self.config.algorithm, moment)
    }
}
