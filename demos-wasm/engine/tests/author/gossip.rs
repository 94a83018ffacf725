//! Push gossip among up to 64 peers, written with as little code as the SDK allows. `SPEED` selects the pace.

use demos_engine::prelude::*;
use demos_engine::scene::drawing::{Actor, Icon, Token};
use demos_engine::sim;

/// The value of `SPEED` that plays faster than normal.
pub(crate) const QUICK: u8 = 0;
/// The value of `SPEED` that plays at the normal pace.
pub(crate) const NORMAL: u8 = 1;

const START: CommandId = CommandId::new("start");

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    Rumor,
    Pull,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Peer {
    pulls: bool,
    is_informed: bool,
}

impl Process for Peer {
    type Message = Message;
    type Timer = ();
    type Command = ();
    type Reply = ();
    type Disk = ();
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) {}

    fn recover(&self, (): &()) -> Self {
        Self { is_informed: false, ..*self }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Start => out.set_timer((), 30..=60),
            Event::Timeout(()) => {
                let peers: Vec<NodeId> = out.peers().collect();
                let peer = peers[usize::try_from(out.random(0..=peers.len() as u64 - 1)).unwrap()];
                if self.is_informed || self.pulls {
                    out.send(peer, if self.is_informed { Message::Rumor } else { Message::Pull });
                }
                out.set_timer((), 30..=60);
            }
            Event::Receive { from, message: Message::Pull } if self.is_informed => {
                out.send(from, Message::Rumor)
            }
            Event::Receive { message: Message::Rumor, .. } | Event::Command(()) if !self.is_informed => {
                explain!(out, "learns the rumor");
                self.is_informed = true;
            }
            _ => {}
        }
    }
}

options! {
    struct Options {
        nodes: u8 = OptionSpec::integer("nodes", (2, 64, 25), "number of peers"),
        pull: bool = OptionSpec::flag("pull", "uninformed peers ask for news"),
    }
}

#[derive(Clone)]
pub(crate) struct Gossip<const SPEED: u8>(Options);

pub(crate) fn informed(world: &World<Peer>) -> u64 {
    world.ids().filter(|&id| world.is_up(id) && world.node(id).process.is_informed).count() as u64
}

type Cue = demos_engine::lesson::Cue<Peer, ()>;

const SCENARIOS: &[Scenario<Peer, ()>] = &[Scenario {
    answer: "The rumor spreads quickly.",
    now_try: "Partition the cluster.",
    cues: &[
        Cue::immediately().act(|_| vec![Intervention::Request(NodeId(0), START)]),
        Cue::when(|now| informed(now.world) > 1).say(|_| "A second peer knows.".to_owned()),
        Cue::when(|now| informed(now.world) == now.world.ids().count() as u64)
            .say(|_| "All peers know.".to_owned()),
    ],
    ..Scenario::new("spread", "A rumor spreads")
}];

const MISSIONS: &[Mission<Peer, ()>] = &[Mission {
    start: Scenario { now_try: "Crash another one.", ..Scenario::new("crash", "Crash a peer") },
    task: "Crash S1.",
    standing: |now, _, _| {
        if now.world.is_up(NodeId(0)) {
            MissionStatus::Open("S1 is up.".to_owned())
        } else {
            MissionStatus::Done { because: "S1 is down.".to_owned(), evidence: vec![NodeId(0)] }
        }
    },
    solution: Solution::Run("seed=0;do=25.0.c1"),
}];

impl<const SPEED: u8> Demo for Gossip<SPEED> {
    type Process = Peer;
    type GhostState = ();

    const INFO: Info = Info { id: "gossip", title: "Gossip", summary: "Watch a rumor spread.", source: "" };
    const VERSION: u32 = 1;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const PACE: Pace = match SPEED {
        NORMAL => Pace::NORMAL,
        _ => Pace::NORMAL.with_speed(300).with_hold(0).without_fast_forward(),
    };

    fn new(values: &Values) -> Self {
        Self(Options::read(values))
    }

    fn world(&self) -> World<Peer> {
        World::new(vec![Peer { pulls: self.0.pull, is_informed: false }; self.0.nodes.into()])
    }

    fn requests(&self, _: &World<Peer>, _: NodeId) -> Vec<(CommandId, String)> {
        vec![(START, "Start a rumor".to_owned())]
    }

    fn command(&self, _: NodeId, request: CommandId, _: u32) -> Option<()> {
        (request == START).then_some(())
    }

    fn scenarios() -> &'static [ScenarioOf<Self>] {
        SCENARIOS
    }

    fn missions() -> &'static [MissionOf<Self>] {
        MISSIONS
    }

    fn facts(&self, world: &World<Peer>, (): &(), _: Action, change: &Change<Peer>) -> Vec<Fact> {
        change.node.map(|id| Fact::new("informed", id).with_number(informed(world))).into_iter().collect()
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        let chart = Chart::new("Informed peers", moment.log.now())
            .series("", Color::Blue, moment.log.samples("informed"))
            .with_max(self.0.nodes.into())
            .with_min_duration(500);
        let peer = |id| {
            if moment.world.node(id).process.is_informed {
                Actor::peer(id).color(Color::Blue).filled(true).status("informed")
            } else {
                Actor::peer(id).color(Color::Gray).status("waiting")
            }
        };
        let mut drawing = moment.drawing();
        let [main, side] = drawing.split();
        drawing.peers(main, moment.world.ids().map(peer));
        drawing.traffic(moment.messages(), 0, |transit| {
            (*transit.message == Message::Rumor).then(|| Token::icon(Icon::DOT).color(Color::Blue))
        });
        drawing.chart(side, &chart);
        drawing.into()
    }
}

/// The gossip demo with only the required trait items and the views that the default scene uses.
#[derive(Clone)]
pub(crate) struct Minimal(Gossip<QUICK>);

impl Demo for Minimal {
    type Process = Peer;
    type GhostState = ();

    const INFO: Info = Info { id: "minimal", ..Gossip::<QUICK>::INFO };
    const VERSION: u32 = 1;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const NAMES: &'static [(NodeId, &'static str)] = &[(NodeId(1), "regional warehouse")];

    fn new(values: &Values) -> Self {
        Self(Gossip::new(values))
    }

    fn world(&self) -> World<Peer> {
        let peer = |index| Peer { pulls: self.0.0.pull, is_informed: index == 0 };
        World::new((0..self.0.0.nodes).map(peer))
    }

    fn view(node: &sim::Node<Peer>) -> NodeView {
        if node.process.is_informed {
            NodeView::new(NodeStyle::Leading, "informed").inside("version 1")
        } else {
            NodeView::new(NodeStyle::Plain, "waiting")
        }
    }

    fn message(message: &Message) -> MessageView {
        if *message == Message::Rumor { MessageView::data("rumor") } else { MessageView::new("beat", "pull") }
    }
}
