//! The `page.*` operations, through which a script drives a pack's demos in the browser.
//!
//! A pack is a WebAssembly module without imports, so it can't call the page. Instead, each response lists the effects
//! that the script must apply, in order. An effect consists of three fields: its name and two arguments, which are
//! empty if unused.

use std::cell::RefCell;

use crate::editor::DemoEntry;
use crate::page::{FigureFacts, Host, LiveDemo};
use crate::player;

thread_local! {
    /// The mounted demos, by the handle that `page.mount` returned. They live as long as the page.
    static MOUNTED: RefCell<Vec<LiveDemo<Recorder>>> = const { RefCell::new(Vec::new()) };
}

/// A host that records effects, and answers queries with the page state that the last request reported.
#[derive(Default)]
struct Recorder {
    effects: Vec<String>,
    is_visible: bool,
    prefers_reduced_motion: bool,
}

impl Recorder {
    fn record(&mut self, name: &str, first: &str, second: &str) {
        self.effects.extend([name, first, second].map(str::to_owned));
    }
}

impl Host for Recorder {
    fn show(&mut self, region: &str, html: &str) {
        self.record("show", region, html);
    }

    fn set_figure_attribute(&mut self, name: &str, value: &str) {
        self.record("figure-attribute", name, value);
    }

    fn set_shell_attribute(&mut self, name: &str, value: &str) {
        self.record("shell-attribute", name, value);
    }

    fn set_solved(&mut self, missions: &str) {
        self.record("solved", missions, "");
    }

    fn set_fragment(&mut self, fragment: &str) {
        self.record("fragment", fragment, "");
    }

    fn request_frame(&mut self) {
        self.record("request-frame", "", "");
    }

    fn copy_link(&mut self, fragment: &str) {
        self.record("copy-link", fragment, "");
    }

    fn download(&mut self, name: &str, text: &str) {
        self.record("download", name, text);
    }

    fn reveal_figure(&mut self) {
        self.record("reveal-figure", "", "");
    }

    fn scroll_to_scene(&mut self) {
        self.record("scroll-to-scene", "", "");
    }

    fn is_visible(&self) -> bool {
        self.is_visible
    }

    fn prefers_reduced_motion(&self) -> bool {
        self.prefers_reduced_motion
    }
}

/// Handles a request whose operation starts with `page.`.
pub(super) fn respond(demos: &[DemoEntry], request: &[&str]) -> Result<Vec<String>, String> {
    MOUNTED.with_borrow_mut(|mounted| match *request {
        ["page.mount", facts] => {
            let facts = FigureFacts::parse(facts);
            let entry = demos.iter().find(|entry| entry.info().id == facts.demo);
            let entry = entry.ok_or_else(|| format!("this pack has no demo `{}`", facts.demo))?;
            let widget = player::open(*entry, facts.element_id, facts.settings(), facts.predict)
                .map_err(|problem| player::steps::describe(&problem))?;
            mounted.push(LiveDemo::new(widget, &facts, Recorder::default()));
            Ok(vec![(mounted.len() - 1).to_string()])
        }
        [operation, handle, ref arguments @ ..] => {
            let demo = handle.parse().ok().and_then(|handle: usize| mounted.get_mut(handle));
            let demo = demo.ok_or_else(|| format!("no demo is mounted with the handle `{handle}`"))?;
            drive(demo, operation, arguments)?;
            Ok(std::mem::take(&mut demo.host_mut().effects))
        }
        _ => Err("a `page.` operation needs the handle of a mounted demo".to_owned()),
    })
}

fn drive(demo: &mut LiveDemo<Recorder>, operation: &str, arguments: &[&str]) -> Result<(), String> {
    match (operation, arguments) {
        ("page.start", [hash]) => demo.start(hash),
        ("page.input", [input]) => {
            if demo.input(input) {
                demo.host_mut().record("prevent-default", "", "");
            }
        }
        ("page.frame", [time, is_visible, prefers_reduced_motion]) => {
            let time = time.parse().map_err(|_| format!("`{time}` is not a time in microseconds"))?;
            let host = demo.host_mut();
            host.is_visible = *is_visible == "true";
            host.prefers_reduced_motion = *prefers_reduced_motion == "true";
            demo.frame(time);
        }
        ("page.copied", []) => demo.link_copied(),
        ("page.copy-blocked", [link]) => demo.copy_blocked(link),
        _ => return Err(format!("unknown operation `{operation}` with {} arguments", arguments.len())),
    }
    Ok(())
}
