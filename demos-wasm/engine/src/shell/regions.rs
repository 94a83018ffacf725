//! The regions of a demo: their names, their places on the page, and the methods that write them.

use super::Shell;
use crate::put;
use crate::view::diagram::Diagram;
use crate::view::{Flag, Html, ring};

impl Shell {
    /// The HTML of a region; nothing for a name that isn't in [`REGIONS`].
    pub fn region(&self, name: &str) -> Html {
        let mut html = Html::new();
        if let Some(region) = REGIONS.iter().find(|region| region.name == name) {
            region.write(self, &mut html);
        }
        html
    }

    fn picture(&self, html: &mut Html) {
        self.which(html);
        self.run.picture_with(self.cursor, self.selected_node(), self.live, &self.overlay(), html);
    }

    fn bench(&self, html: &mut Html) {
        self.run.bench(self.cursor, self.selected_node(), self.live, html);
    }

    fn timeline(&self, html: &mut Html) {
        let names = if self.figure.names().is_empty() { "" } else { " named" };
        put!(html, "<div class=\"chart{}\"><ul aria-hidden=\"true\">", names);
        let scheduler = self.run.scheduler();
        for id in self.everybody() {
            let fault = ring::fault(scheduler.clock(id), scheduler.now());
            put!(html, "<li>{}<small>{}</small></li>", id, fault);
        }
        put!(
            html,
            "</ul><div class=\"run\" role=\"group\" aria-label=\"Timeline\"{}>",
            Flag("tabindex=0", self.live)
        );
        let diagram = Diagram {
            roster: self.run.roster(),
            records: self.run.records(),
            flights: self.run.flights(),
            position: self.run.position(),
            cursor: self.cursor,
            selected: self.event,
            live: self.live,
        };
        diagram.draw(html);
        put!(html, "</div></div>");
    }
}

/// Where a region stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// Always there.
    Front,
    /// A layer of a drawing: all of them lie over each other in one box, which scrolls.
    Drawing,
    /// On a phone in the strip at the foot of the window.
    Strip,
    /// Only there while the lab is open.
    Lab,
}

/// A part of the demo.
pub struct Region {
    /// Its name, which stands in the page as `data-region`.
    pub name: &'static str,
    /// Whether it changes with every frame.
    pub moves: bool,
    /// Where it stands.
    pub place: Place,
    write: fn(&Shell, &mut Html),
}

impl Region {
    const fn new(name: &'static str, place: Place, write: fn(&Shell, &mut Html)) -> Self {
        Self { name, moves: false, place, write }
    }

    const fn moving(name: &'static str, place: Place, write: fn(&Shell, &mut Html)) -> Self {
        Self { name, moves: true, place, write }
    }

    /// Writes it; nothing where it isn't to be seen.
    pub fn write(&self, shell: &Shell, html: &mut Html) {
        if self.place != Place::Lab || shell.lab {
            let mut written = Html::new();
            (self.write)(shell, &mut written);
            html.add(&written.named(shell.figure.names()));
        }
    }
}

/// The parts of the demo, in the order of reading.
pub const REGIONS: &[Region] = &[
    Region::new("ask", Place::Front, Shell::asked),
    Region::moving("picture", Place::Front, Shell::picture),
    Region::moving("compare", Place::Front, Shell::comparison),
    Region::new("bench", Place::Front, Shell::bench),
    Region::new("story", Place::Strip, Shell::story),
    Region::new("tools", Place::Strip, Shell::tools),
    Region::moving("bar", Place::Strip, Shell::bar),
    Region::moving("timeline", Place::Lab, Shell::timeline),
    Region::new("state", Place::Lab, |shell, html| shell.run.state(html)),
    Region::new("now", Place::Lab, Shell::now),
    Region::new("lamps", Place::Lab, Shell::lamps),
    Region::new("branches", Place::Lab, Shell::branches),
    Region::new("messages", Place::Lab, Shell::messages),
    Region::new("head", Place::Lab, Shell::head),
    Region::new("events", Place::Lab, Shell::events),
    Region::moving("rules", Place::Lab, Shell::rules),
    Region::new("network", Place::Lab, Shell::network),
    Region::new("share", Place::Lab, Shell::share_panel),
    Region::new("settings", Place::Lab, Shell::settings_panel),
    Region::new("help", Place::Lab, Shell::help_panel),
];
