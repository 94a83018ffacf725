//! A link's fingerprint depends on the protocol's behavior, and on nothing that only presents it.

use demos::figure::{Demo, Entry, Figure, Frame, Info, Invariant, OptionSpec, Scenario, Settings, Values};
use demos::shell::Shell;
use demos::sim::{Action, Change, CommandId, Node as Place, NodeId, World};
use demos::view::Html;
use demos::view::node_view::{Look, NodeView};

use super::TOKEN;
use super::demo::Token;
use super::node::Node;
use crate::links::shows_notice;

/// Version 2 of the tutorial demo, with other names, words and pictures. `COUNTS` is the value of its safety rule, which
/// changes the nodes' states but no event of the guided run.
#[derive(Clone)]
struct Variant<const COUNTS: bool>(Token);

impl<const COUNTS: bool> Demo for Variant<COUNTS> {
    type Process = Node;
    type GhostState = ();

    const INFO: Info = Info { title: "Another title", ..Token::INFO };
    const VERSION: u32 = 2;
    const OPTIONS: &'static [OptionSpec] = Token::OPTIONS;
    const NAMES: &'static [(NodeId, &'static str)] = &[(NodeId(0), "warehouse")];

    fn new(values: &Values) -> Self {
        Self(Token::new(values))
    }

    fn world(&self) -> World<Node> {
        World::new(NodeId::all(3).map(|_| Node { counts: COUNTS, ..Node::default() }))
    }

    fn asks(&self, _: &World<Node>, _: NodeId) -> Vec<(CommandId, String)> {
        vec![(CommandId::new("pass"), "Another label".to_owned())]
    }

    fn command(&self, node: NodeId, ask: CommandId, number: u32) -> Option<()> {
        self.0.command(node, ask, number)
    }

    fn observe((): &mut (), _: &World<Node>, _: Action, _: &Change<Node>) {}

    fn invariants() -> &'static [Invariant<Node, ()>] {
        Token::invariants()
    }

    fn scenarios() -> &'static [Scenario<Node, ()>] {
        Token::scenarios()
    }

    fn view(_: &Place<Node>) -> NodeView {
        NodeView::new(Look::Plain, "another caption")
    }

    fn narrate(&self, _: &World<Node>, _: Action, _: &Change<Node>) -> String {
        "Another sentence.".to_owned()
    }

    fn picture(&self, _: &Frame<'_, Self>, _: &mut Html) {}
}

/// Opens a link of version 1 in `figure`, and returns both players.
fn open_in(figure: &'static dyn Figure) -> (Shell, Shell) {
    let open = |figure| Shell::new(figure, "token", Settings::default(), None).unwrap();
    let (mut old, mut new) = (open(TOKEN), open(figure));
    old.handle("write:1:pass", "");
    old.handle("goto:20", "");
    assert!(new.restore(&old.fragment()));
    (old, new)
}

#[test]
fn names_words_and_pictures_do_not_change_the_fingerprint() {
    let (old, new) = open_in(&Entry::<Variant<true>>::NEW);
    assert_ne!(new.export(), old.export());
    assert_eq!(new.fragment(), old.fragment().replace(";v=1;", ";v=2;"));
    assert!(!shows_notice(&new));
}

#[test]
fn other_values_change_the_fingerprint_even_if_the_events_are_the_same() {
    let (old, new) = open_in(&Entry::<Variant<false>>::NEW);
    let events = |shell: &Shell| shell.fragment().split_once(";fp=").unwrap().1[..8].to_owned();
    assert_eq!(events(&new), events(&old));
    assert!(shows_notice(&new));
}
