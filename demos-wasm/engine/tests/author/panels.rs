//! Tests the `Grid`, `Sequence` and `Timeline` panels, which none of the book's demos use.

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
            _ => Scene::new().with(timeline()),
        }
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
        Self(html.into_string())
    }

    fn description(&self) -> &str {
        attribute(&self.0, "aria-label")
    }

    /// The position of the first label with this text.
    fn find(&self, text: &str) -> Option<(i64, i64)> {
        let tag = self.0.split("<text").find(|tag| tag.contains(&format!(">{text}</text>")))?;
        Some((attribute(tag, "x").parse().unwrap(), attribute(tag, "y").parse().unwrap()))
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
