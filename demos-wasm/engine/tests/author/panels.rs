//! Tests the panels and the ring, which none of the book's demos use.

use demos_engine::conformance::checks;
use demos_engine::editor::DemoEntry;
use demos_engine::figure::{Entry, Figure, Settings};
use demos_engine::prelude::*;
use demos_engine::run::DemoRun;
use demos_engine::view::Html;

use crate::payment::{self, Message, Node, Payment};

const SHOP: NodeId = NodeId(0);
const BANK: NodeId = NodeId(1);

const GRID: u8 = 0;
const SEQUENCE: u8 = 1;
const TIMELINE: u8 = 2;
const CARDS: u8 = 3;
const DISCS: u8 = 4;
const FIGURES: u8 = 5;
const RING: u8 = 6;
const CROWDED: u8 = 7;

/// The payment demo, with a scene of one panel.
#[derive(Clone)]
struct OnePanel<const PANEL: u8>(Payment<{ payment::NO_FLAW }>);

impl<const PANEL: u8> Demo for OnePanel<PANEL> {
    type Process = Node;
    type GhostState = ();

    const INFO: Info = Payment::<{ payment::NO_FLAW }>::INFO;
    const VERSION: u32 = 1;
    const OPTIONS: &'static [OptionSpec] = Payment::<{ payment::NO_FLAW }>::OPTIONS;
    const NAMES: &'static [(NodeId, &'static str)] = &[(SHOP, "Shop"), (BANK, "Bank")];

    fn new(values: &Values) -> Self {
        Self(Payment::new(values))
    }

    fn world(&self) -> World<Node> {
        self.0.world()
    }

    fn message(message: &Message) -> MessageView {
        MessageView::data(if *message == Message::Pay { "pay" } else { "paid" })
    }

    fn scene(&self, _: &Moment<'_, Self>) -> Scene {
        match PANEL {
            GRID => Scene::new().with(grid()),
            SEQUENCE => Scene::new().with(Sequence::new([SHOP, BANK], 4).note(0, SHOP, "checkout")),
            TIMELINE => Scene::new().with(timeline()),
            CARDS => Scene::new().with(cards()).conclusion("Charged once."),
            DISCS => Scene::new().with(discs()),
            FIGURES => figures(),
            CROWDED => crowded(),
            _ => Scene::new(),
        }
    }

    fn view(_: &demos_engine::sim::Node<Node>) -> NodeView {
        NodeView::new(NodeStyle::Leading, "open").inside("day 2")
    }

    fn requests(&self, _: &World<Node>, _: NodeId) -> Vec<(CommandId, String)> {
        vec![(CommandId::new("pay"), "Pay".to_owned())]
    }
}

fn grid() -> Grid {
    let entries = |count| (1..=count).map(|index| Some(Item::new(format!("x{index}"))));
    Grid::new("index", (1..=40).map(|index| index.to_string()))
        .row(GridRow::node(SHOP, "Shop").cells(entries(40)))
        .row(GridRow::node(BANK, "Bank").cells(entries(39)).note("behind"))
}

fn timeline() -> Timeline {
    Timeline::new(0, 100)
        .track(Track::node(SHOP, "Shop").bar(40, 90, "lease").bar(200, 300, "renewal"))
        .track(Track::node(BANK, "Bank").mark(60, "audit").mark(80, "report"))
}

fn cards() -> Network {
    let shop = Card::node(SHOP)
        .badge("open")
        .device(Device::Laptop)
        .text("one order")
        .row("Total", "€30")
        .meter(1, 3, Tone::Good);
    let shop = shop.button(CommandId::new("pay"), "Pay now").button(CommandId::new("refund"), "Refund");
    let ledger = Item::new("Ann").right("€30").detail("at noon").tone(Tone::Good);
    let bank = Card::node(BANK).item(ledger).chips([Item::new("new").filled(), Item::new("old").discarded()]);
    let bank = bank
        .item(Item::new("sum").detail("final").tone(Tone::Group(1)).filled())
        .button(CommandId::new("pay"), "Settle");
    let totals = Card::titled("Totals").columns(["day", "week"].map(Text::new));
    Network::new().tier([shop]).tier([bank, totals]).link(SHOP, BANK).bracket([BANK], "audited")
}

fn discs() -> Network {
    let shop = Card::node(SHOP).badge("term 2").text("leader").tone(Tone::Good).timer(1, 2);
    Network::ring([shop, Card::node(BANK), Card::titled("Log").row("entries", "3")], 80)
}

fn figures() -> Scene {
    let mut diagram = Diagram::new(70, "A root with one child.");
    diagram.item((100, 15), None, Item::new("root"));
    diagram.item((280, 50), Some(90), Item::new("child").detail("leaf"));
    diagram.arrow((125, 15), (230, 45), -10, Tone::Info, true);
    diagram.text((8, 55), Align::Start, "depth 1");
    diagram.cross((180, 55));
    let chart = Chart::new("Queue", 80).series("waiting", Color::Blue, [(10, 3), (40, 7)]);
    let network = Network::new().tier([SHOP, BANK].map(Card::node)).link(SHOP, BANK);
    Scene::new().with(network).with(diagram).with(chart).with(Text::muted("T: term"))
}

/// Text that is too long for its place, in every panel that wraps.
fn crowded() -> Scene {
    const LONG: &str =
        "a retry with the key 0123456789abcdef0123456789abcdef0123456789abcdef0123456789 is ignored";
    let card = |card: Card| {
        card.title(LONG).row("idempotency key", LONG).item(Item::new(LONG)).chips([Item::new(LONG).filled()])
    };
    let network = Network::new()
        .tier([Card::node(SHOP).device(Device::Phone), Card::titled("")].map(card))
        .cards_only();
    let row = GridRow::node(BANK, "the bank of the shop’s customer")
        .cells([Some(Item::new(LONG))])
        .note("far behind all of the others");
    let grid =
        Grid::new("index", ["1".to_owned()]).row(row.bar_after(1).pointer(0)).divider_after(0, "compacted");
    Scene::new().with(network).with(grid).with(Text::new(LONG).large())
}

/// Returns a run in which the bank has replied and then crashed.
fn paid<const PANEL: u8>() -> DemoRun {
    let figure: &dyn Figure = const { &Entry::<OnePanel<PANEL>>::NEW };
    let mut run = figure.open(&Settings::default()).unwrap();
    run.seek(4);
    assert!(run.intervene(run.now(), Intervention::Crash(BANK)));
    assert_eq!(run.scene_problems(run.now().0 * 1_000), [""; 0]);
    run
}

struct Picture(String);

impl Picture {
    fn of(run: &DemoRun) -> Self {
        let mut html = Html::new();
        run.picture(run.now().0 * 1_000, None, true, &mut html);
        for node in ["select:1", "select:2"] {
            assert_eq!(html.as_str().matches(node).count(), 1, "{node}");
        }
        assert!(html.as_str().starts_with("<svg class=\"demo-drawing"));
        Self(html.into_string())
    }

    fn description(&self) -> &str {
        attribute(self.0.split_once("role=\"img\"").unwrap().1, "aria-label")
    }

    /// The position of the first label with this text.
    fn find(&self, text: &str) -> Option<(i64, i64)> {
        let (before, _) = self.0.split_once(&format!(">{text}</text>"))?;
        // A token that can move is in a group with its own origin.
        let mut origins = Vec::new();
        for tag in before.split('<') {
            if tag.starts_with("/g>") {
                origins.pop();
            } else if tag.starts_with("g ") || tag.starts_with("g>") {
                origins.push(
                    tag.split_once("translate(")
                        .and_then(|(_, rest)| rest.split_once(')')?.0.split_once(' ')),
                );
            }
        }
        let tag = before.rsplit('<').next()?;
        let offsets = origins.into_iter().flatten().chain([(attribute(tag, "x"), attribute(tag, "y"))]);
        let number = |text: &str| text.parse::<i64>().unwrap();
        offsets.map(|(x, y)| (number(x), number(y))).reduce(|a, b| (a.0 + b.0, a.1 + b.1))
    }

    #[track_caller]
    fn positions<const COUNT: usize>(&self, texts: [&str; COUNT]) -> [(i64, i64); COUNT] {
        texts.map(|text| self.find(text).unwrap_or_else(|| panic!("`{text}` is missing from {}", self.0)))
    }
}

fn attribute<'a>(markup: &'a str, name: &str) -> &'a str {
    markup.split_once(&format!(" {name}=\"")).unwrap().1.split('"').next().unwrap()
}

#[test]
fn a_grid_aligns_the_latest_cells_under_their_headings() {
    let picture = Picture::of(&paid::<GRID>());
    let [heading, previous, last, _, note] = picture.positions(["40", "x39", "x40", "…", "behind"]);
    assert!(heading.0 == last.0 && heading.1 < last.1);
    assert!(previous.0 < last.0 && previous.1 == last.1);
    assert!(note.0 > last.0 && note.1 > last.1);
    assert_eq!(picture.find("x1"), None);
    assert!(picture.description().ends_with("38: x38; 39: x39, behind."), "{}", picture.description());
}

#[test]
fn a_sequence_lists_notes_messages_and_faults_in_order() {
    let picture = Picture::of(&paid::<SEQUENCE>());
    let rows = picture.positions(["Shop", "checkout", "pay", "paid", "crashes"]);
    assert!(rows.is_sorted_by(|above, below| above.1 < below.1), "{rows:?}");
    assert!(rows[1].0 < rows[2].0 && rows[2].0 < rows[4].0, "notes are on their lifelines: {rows:?}");
    assert_eq!(
        picture.description(),
        "Shop: checkout. Shop to Bank: pay. Bank to Shop: paid. Bank: crashes."
    );
}

#[test]
fn a_timeline_places_what_happens_in_its_interval() {
    let picture = Picture::of(&paid::<TIMELINE>());
    let [lease, audit, report, ..] = picture.positions(["lease", "audit", "report", "pay", "crashed"]);
    assert!(lease.0 < audit.0 && audit.0 < report.0);
    assert!(lease.1 < audit.1);
    assert_eq!(picture.find("renewal"), None);
    assert_eq!(
        picture.description(),
        "Shop: lease from 40 ms to 90 ms. Bank: audit at 60 ms, report at 80 ms."
    );
}

#[test]
fn cards_show_their_lines_in_order() {
    let picture = Picture::of(&paid::<CARDS>());
    let rows = picture.positions([
        "open",
        "one order",
        "Total",
        "Pay now",
        "Bank",
        "Ann · €30",
        "at noon",
        "new",
        "final",
        "crashed",
    ]);
    assert!(rows.is_sorted_by(|above, below| above.1 < below.1), "{rows:?}");
    let [label, value, day, week, ..] = picture.positions([
        "Total",
        "€30",
        "day",
        "week",
        "Shop",
        "Totals",
        "old",
        "audited",
        "Charged once.",
    ]);
    assert!(label.0 < value.0 && label.1 == value.1 && day.0 < week.0 && day.1 == week.1);
    assert!(picture.description().contains("Bank: crashed, Ann €30 at noon, new (solid), old (struck out)"));
}

#[test]
fn a_message_in_flight_rides_between_its_cards() {
    let mut run = paid::<CARDS>();
    run.seek(2);
    let picture = Picture::of(&run);
    let [shop, message, bank] = picture.positions(["Shop", "pay", "Bank"]);
    assert!(bank.0 < message.0 && message.0 < shop.0 && message.1 < bank.1, "{shop:?} {message:?} {bank:?}");
    assert!(picture.0.contains("data-do=\"message:0\""));
}

#[test]
fn only_the_buttons_of_offered_requests_at_running_nodes_are_enabled() {
    let picture = Picture::of(&paid::<CARDS>());
    picture.positions(["Pay now", "Refund", "Settle"]);
    assert_eq!(picture.0.matches("data-do=\"request:").count(), 1);
    assert!(picture.0.contains("aria-label=\"Pay now on Shop\" data-do=\"request:1:pay\""));
}

#[test]
fn discs_show_their_badges_captions_and_timers() {
    let picture = Picture::of(&paid::<DISCS>());
    picture.positions(["Shop", "term 2", "leader", "Bank", "crashed", "Log", "entries 3"]);
    assert!(picture.0.contains("stroke-dasharray=\"500 1000\""));
}

#[test]
fn a_diagram_a_chart_and_a_text_are_stacked_in_order() {
    let picture = Picture::of(&paid::<FIGURES>());
    let rows = picture.positions(["Shop", "root", "child", "leaf", "Queue", "100 ms", "T: term"]);
    assert!(rows.is_sorted_by(|above, below| above.1 < below.1), "{rows:?}");
    picture.positions(["depth 1", "waiting 7"]);
    assert!(picture.description().ends_with("A root with one child. Queue: waiting 7. T: term."));
}

#[test]
fn long_text_wraps_without_losing_its_end() {
    let picture = Picture::of(&paid::<CROWDED>());
    assert_eq!(picture.0.matches("ignored</text>").count(), 10);
    picture.positions(["compacted"]);
}

#[test]
fn the_ring_shows_nodes_faults_and_messages() {
    let mut run = paid::<RING>();
    Picture::of(&run).positions(["Shop", "open", "day 2", "Bank", "crashed"]);
    run.seek(2);
    Picture::of(&run).positions(["pay"]);
}

#[test]
fn the_labels_of_every_panel_fit_under_random_faults() {
    fn entry<const PANEL: u8>() -> DemoEntry {
        DemoEntry::Run(const { &Entry::<OnePanel<PANEL>>::NEW })
    }
    let entries = [
        entry::<GRID>,
        entry::<SEQUENCE>,
        entry::<TIMELINE>,
        entry::<CARDS>,
        entry::<DISCS>,
        entry::<FIGURES>,
        entry::<CROWDED>,
    ];
    for entry in entries {
        checks::labels_fit_under_random_faults(&[entry()]).unwrap();
    }
}
