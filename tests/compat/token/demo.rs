//! Servers pass a token around, and only who has it may write.

use super::node::{Message, Node};
use demos::figure::{Cue, Demo, Info, Invariant, OptionSpec, Scenario, Values};
use demos::lesson::{Choices, Judgement, Question};
use demos::sim::{Action, Change, CommandId, Intervention, Node as Place, NodeId, World};
use demos::view::node_view::{Look, MessageView, NodeView};

/// The demo `token`.
#[derive(Debug, Clone)]
pub(crate) struct Token {
    counts: bool,
}

const S2: NodeId = NodeId(1);
const PASS: CommandId = CommandId::new("pass");

fn holders(world: &World<Node>) -> Vec<NodeId> {
    world.ids().filter(|&id| world.is_up(id) && world.node(id).process.has_token).collect()
}

const EXCLUSION: Invariant<Node, ()> = Invariant::new(
    "Mutual exclusion",
    "at most one server has the token",
    "Le Lann, 1977",
    |world, (), _| match holders(world)[..] {
        [one, other, ..] => Some(format!("{one} and {other} have it")),
        _ => None,
    },
);

impl Demo for Token {
    type Process = Node;
    /// The invariant needs nothing of the past.
    type GhostState = ();

    const INFO: Info = Info {
        id: "token",
        title: "A token that is passed around",
        summary: "Let servers take turns, and find out what becomes of their token.",
        source: "Le Lann, Distributed Systems: Towards a Formal Approach, 1977",
    };
    const VERSION: u32 = 1;
    const OPTIONS: &'static [OptionSpec] = &[OptionSpec::rule("count", "take no token a second time")];
    const NAMES: &'static [(NodeId, &'static str)] =
        &[(NodeId(0), "stock"), (S2, "payment"), (NodeId(2), "cart")];

    fn new(values: &Values) -> Self {
        Self { counts: values.is_on("count") }
    }

    fn world(&self) -> World<Node> {
        World::new(NodeId::all(3).map(|_| Node { counts: self.counts, ..Node::default() }))
    }

    fn asks(&self, world: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        let has_token = holders(world).contains(&node);
        if has_token { vec![(PASS, "Pass the token on".to_owned())] } else { Vec::new() }
    }

    fn command(&self, _: NodeId, ask: CommandId, _: u32) -> Option<()> {
        (ask == PASS).then_some(())
    }

    fn observe((): &mut (), _: &World<Node>, _: Action, _: &Change<Node>) {}

    fn invariants() -> &'static [Invariant<Node, ()>] {
        &[EXCLUSION]
    }

    fn scenarios() -> &'static [Scenario<Node, ()>] {
        &[LOST]
    }

    fn view(node: &Place<Node>) -> NodeView {
        let (look, caption) =
            if node.process.has_token { (Look::Leading, "has the token") } else { (Look::Plain, "") };
        NodeView::new(look, caption).stores("passed", node.process.passed)
    }

    fn message(Message::Token(passed): &Message) -> MessageView {
        MessageView::carries("token").meaning(format!("the token, number {passed}"))
    }
}

const LOST: Scenario<Node, ()> = Scenario {
    id: "lost",
    title: "The token gets lost",
    questions: &[Question {
        id: "who-is-next",
        text: "S2 crashes while it has the token. Who may write next?",
        choices: Choices::Answers(&["S3", "Nobody"]),
        judge: |now, _, _| match holders(now.world).first() {
            Some(next) => Judgement::answer(0, format!("{next} has the token now.")),
            None => Judgement::answer(1, "Only S2 had the token, and only in its memory."),
        },
    }],
    answer: "Nobody, ever again. Who waits for the token can’t tell a slow server from a token that is gone.",
    now_try: "Lose the token without a crash.",
    options: &[],
    requires: &[],
    opening: |now| holders(now.world).contains(&NodeId(0)),
    cues: &[
        Cue {
            when: |now| holders(now.world).contains(&S2),
            act: |_| Vec::new(),
            say: |_| "S2 has token number {S2.passed}. Until it passes it on, only S2 may write.".to_owned(),
        },
        Cue {
            when: |now| now.since_cue() > 0 && holders(now.world).contains(&S2),
            act: |_| vec![Intervention::Crash(S2)],
            say: |_| "One round later S2 crashes, with the token in its memory.".to_owned(),
        },
        Cue {
            when: |now| !now.world.is_up(S2),
            act: |_| vec![Intervention::Restart(S2)],
            say: |_| {
                "S2 is back. It knows that it had token number {S2.passed}, and has it no more.".to_owned()
            },
        },
    ],
};
