//! What a scenario has said, what was broken, the last event, ways back, and what keys do.

use super::Shell;
use crate::invariant::broken_promise;
use crate::put;
use crate::view::Html;
use crate::view::diagram::{Relation, relations};

impl Shell {
    /// Everything that was broken at or before the position, in that order; with `how`, also in what way.
    pub(super) fn violation(&self, how: bool) -> Option<String> {
        let violations = self.run.cluster().violations();
        let verdicts = self.run.verdicts();
        let mut said = String::new();
        for violation in violations {
            let blank = if said.is_empty() { "" } else { " " };
            said.push_str(blank);
            let evidence = how.then_some(&*violation.evidence);
            said.push_str(&broken_promise(verdicts[violation.invariant].name, evidence));
        }
        (!said.is_empty()).then_some(said)
    }

    pub(super) fn now(&self, html: &mut Html) {
        let records = self.run.records();
        let last = self.run.position().checked_sub(1).and_then(|step| records.get(step));
        put!(
            html,
            "<div class=\"now\"><p class=\"demo-now\" aria-live=\"{}\">{}</p>",
            if self.playing { "off" } else { "polite" },
            last.map_or("Nothing has happened yet.", |record| &record.sentence)
        );
        if let Some((step, record)) = self.event.and_then(|step| Some((step, records.get(step)?))) {
            let related = relations(records, self.run.flights(), self.event);
            let count = |wanted: Relation| related.iter().filter(|relation| **relation == wanted).count();
            put!(
                html,
                "<p class=\"why\">Event {} at {} ms: {} Events that happened before it: {}. After it: {}. \
                 Concurrent: {}.",
                step + 1,
                record.at.0,
                record.sentence,
                count(Relation::Before),
                count(Relation::After),
                count(Relation::Concurrent)
            );
            self.button(html, &format!("goto:{}", step + 1), &"Jump there");
            self.button(html, &format!("event:{step}"), &"Deselect");
            put!(html, "</p>");
        }
        put!(html, "</div>");
    }

    /// Lines of events that the reader has left, and can go back to.
    pub(super) fn branches(&self, html: &mut Html) {
        let branches = self.run.branches().iter().map(|branch| (branch.length, branch.deeds.len()));
        self.ways_back(html, "Earlier branches", "branch", branches.collect());
        let left = self.left.iter().map(|left| (left.run.records().len(), left.run.deeds().len()));
        self.ways_back(html, "Earlier runs", "return", left.collect());
    }

    /// A button for each, by its events and those done to it.
    fn ways_back(&self, html: &mut Html, what: &str, verb: &str, ways: Vec<(usize, usize)>) {
        if ways.is_empty() {
            return;
        }
        put!(html, "<p class=\"branches\">{}: ", what);
        for (place, (events, deeds)) in ways.into_iter().enumerate() {
            self.button(html, &format!("{verb}:{place}"), &format!("{events} events ({deeds} yours)"));
        }
        put!(html, "</p>");
    }

    pub(super) fn help_panel(&self, html: &mut Html) {
        put!(
            html,
            "<div class=\"help\"><button type=\"button\" data-do=\"help\"{} aria-expanded=\"{}\">{}</button>",
            self.inert(),
            self.help,
            if self.help { "Hide shortcuts and symbols" } else { "Shortcuts and symbols" }
        );
        if self.help {
            put!(
                html,
                "<dl>\
                 <div><dt><kbd>Space</kbd></dt><dd>play or pause</dd></div>\
                 <div><dt><kbd>← →</kbd></dt><dd>previous or next event</dd></div>\
                 <div><dt><kbd>Home End</kbd></dt><dd>first or latest event</dd></div>\
                 <div><dt><kbd>1 … 9</kbd></dt><dd>select a server</dd></div>\
                 <div><dt><kbd>C</kbd></dt><dd>crash or restart the selected server</dd></div>\
                 <div><dt><kbd>W</kbd></dt><dd>send it the default request</dd></div>\
                 <div><dt><kbd>T</kbd></dt><dd>fire its timer now</dd></div>\
                 <div><dt><kbd>I</kbd></dt><dd>isolate it from the other nodes</dd></div>\
                 <div><dt><kbd>H</kbd></dt><dd>heal all links</dd></div>\
                 <div><dt><kbd>+ −</kbd></dt><dd>play faster or slower</dd></div>\
                 <div><dt><kbd>R N</kbd></dt><dd>reset, or use a new seed</dd></div>\
                 <div><dt><kbd>?</kbd></dt><dd>show or hide this list</dd></div>\
                 <div><dt>● ■</dt><dd>in the timeline: a message arrives; a request</dd></div>\
                 <div><dt>▲ ✕</dt><dd>a timer fires; a crash or a lost message</dd></div>\
                 <div><dt>Drag</dt><dd>draw a line across the scene to cut links</dd></div>\
                 </dl>"
            );
        }
        put!(html, "</div>");
    }
}
