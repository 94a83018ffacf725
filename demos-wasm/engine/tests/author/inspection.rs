//! Tests the operation that the site generator uses to check a demo with a page's settings.

use demos_engine::editor::DemoEntry;
use demos_engine::figure::{Entry, Settings, Value};
use demos_engine::pack::provider::{self, Inspection, Message, Request};
use demos_engine::player::{COMPARISON_KEY, comparison, parse_settings};
use demos_engine::prelude::*;

use crate::payment::{self, Payment};

fn inspect<D: Demo>(settings: Settings) -> Inspection {
    let mut request = Request::new(D::INFO.id);
    request.settings = settings;
    let fields = request.to_fields();
    let fields: Vec<&str> = ["inspect"].into_iter().chain(fields.iter().map(String::as_str)).collect();
    let response = provider::answer(&[DemoEntry::Run(const { &Entry::<D>::NEW })], &fields).unwrap();
    Inspection::from_fields(&response.iter().map(String::as_str).collect::<Vec<_>>()).unwrap()
}

/// A payment demo whose label extends outside the drawing once the bank has made a charge, but only if `dedupe` is off.
#[derive(Clone)]
struct Clipped(Payment<{ payment::NO_FLAW }>, bool);

impl Demo for Clipped {
    type Process = payment::Node;
    type GhostState = ();

    const INFO: Info = Payment::<{ payment::NO_FLAW }>::INFO;
    const VERSION: u32 = 1;
    const OPTIONS: &'static [OptionSpec] = Payment::<{ payment::NO_FLAW }>::OPTIONS;

    fn new(values: &Values) -> Self {
        Self(Payment::new(values), values.is_on("dedupe"))
    }

    fn world(&self) -> World<payment::Node> {
        self.0.world()
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        let mut drawing = moment.drawing();
        let is_outside = !self.1 && moment.world.node(NodeId(1)).disk > 0;
        drawing.put("total", (if is_outside { 400 } else { 100 }, 100));
        drawing.into()
    }
}

#[test]
fn a_label_is_found_only_with_the_settings_that_clip_it() {
    assert_eq!(inspect::<Clipped>(Settings::default()), Inspection::default());
    let found = inspect::<Clipped>(parse_settings("dedupe=0"));
    assert_eq!(found.layout.as_deref(), Some("at step 3, “total” is clipped (narrow)"));
    assert_eq!(found.nondeterminism, None);
}

#[test]
fn the_second_run_of_a_comparison_is_inspected() {
    let figure = &Entry::<Clipped>::NEW;
    let value = comparison(figure, &Settings::default(), "dedupe").unwrap();
    let options = vec![(COMPARISON_KEY.to_owned(), Value::Text(value))];
    let layout = inspect::<Clipped>(Settings { options, ..Settings::default() }).layout.unwrap();
    assert!(layout.starts_with("with `dedupe = false`, at step 3"), "{layout}");
}

#[test]
fn global_state_is_found() {
    assert_eq!(inspect::<Payment<{ payment::NO_FLAW }>>(Settings::default()), Inspection::default());
    let found = inspect::<Payment<{ payment::GLOBAL_STATE }>>(Settings::default()).nondeterminism.unwrap();
    assert!(found.contains("differ at step 1: “S1 requests payment"), "{found}");
}
