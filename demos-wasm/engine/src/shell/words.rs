//! What a scenario has said, what was broken, the last event, ways back, and what keys do.

use super::Shell;
use crate::invariant::{broken_promise, in_sentence};
use crate::names::{capital, listed};
use crate::put;
use crate::run::DemoRun;
use crate::sim::history::Violation;
use crate::view::Html;
use crate::view::diagram::{Relation, relations};

/// Writes the invariants that a run has violated so far, in that order, as one statement.
pub(super) fn violations(run: &DemoRun, with_evidence: bool, html: &mut Html) {
    let (violations, verdicts) = (run.cluster().violations(), run.verdicts());
    let name = |violation: &Violation| verdicts[violation.invariant].name;
    if violations.is_empty() {
        return;
    }
    put!(html, "<p class=\"violation\" role=\"alert\">");
    if let [only] = violations {
        put!(html, "{}", broken_promise(name(only), with_evidence.then_some(&*only.evidence)));
    } else if with_evidence {
        put!(html, "Invariants violated:");
        for violation in violations {
            put!(html, " <span><b>{}:</b> {}.</span>", name(violation), capital(violation.evidence.clone()));
        }
    } else {
        let names =
            violations.iter().map(|violation| format!("“{}”", in_sentence(name(violation)))).collect();
        put!(html, "The invariants {} are violated.", listed(names, "and"));
    }
    put!(html, "</p>");
}

impl Shell {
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
                "<p class=\"why\">Event {} at {} ms: {} Of the other events, {} happened before this one, {} after it, \
                 and {} concurrently.",
                step + 1,
                record.at.0,
                record.sentence,
                count(Relation::Before),
                count(Relation::After),
                count(Relation::Concurrent)
            );
            self.button(html, &format!("goto:{}", step + 1), &"Go to this event");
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
            self.button(html, &format!("{verb}:{place}"), &format!("{events} events, {deeds} caused by you"));
        }
        put!(html, "</p>");
    }

    pub(super) fn help_panel(&self, html: &mut Html) {
        put!(
            html,
            "<div class=\"help\"><button type=\"button\" data-do=\"help\"{} aria-expanded=\"{}\">{}</button>",
            self.inert(),
            self.help,
            if self.help { "Hide shortcuts and timeline symbols" } else { "Shortcuts and timeline symbols" }
        );
        if self.help {
            put!(
                html,
                "<dl>\
                 <div><dt><kbd>Space</kbd></dt><dd>play or pause</dd></div>\
                 <div><dt><kbd>← →</kbd></dt><dd>go to the previous or next event</dd></div>\
                 <div><dt><kbd>Home End</kbd></dt><dd>go to the first or latest event</dd></div>\
                 <div><dt><kbd>PgDn PgUp</kbd></dt><dd>continue or go back, in full screen or the playground with the Lab closed</dd></div>\
                 <div><dt><kbd>1 … 9</kbd></dt><dd>select a server</dd></div>\
                 <div><dt><kbd>C</kbd></dt><dd>crash or restart the selected server</dd></div>\
                 <div><dt><kbd>W</kbd></dt><dd>send the default request to the selected server</dd></div>\
                 <div><dt><kbd>T</kbd></dt><dd>force a timeout on the selected server</dd></div>\
                 <div><dt><kbd>I</kbd></dt><dd>isolate the selected server</dd></div>\
                 <div><dt><kbd>H</kbd></dt><dd>heal all links</dd></div>\
                 <div><dt><kbd>+ −</kbd></dt><dd>play faster or slower</dd></div>\
                 <div><dt><kbd>R N</kbd></dt><dd>reset the run, or restart it with a new seed</dd></div>\
                 <div><dt><kbd>?</kbd></dt><dd>show or hide this list</dd></div>\
                 <div><dt>●</dt><dd>a message arrives</dd></div>\
                 <div><dt>■</dt><dd>a node receives a request</dd></div>\
                 <div><dt>▲</dt><dd>a timer fires</dd></div>\
                 <div><dt>✕</dt><dd>a node crashes, or a message is lost</dd></div>\
                 <div><dt>Drag</dt><dd>draw a line across the scene to cut links</dd></div>\
                 </dl>"
            );
        }
        put!(html, "</div>");
    }
}
