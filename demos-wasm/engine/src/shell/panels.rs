//! What can be done to the cluster, how it stands, and what happened.

use super::Shell;
use super::transport::choice;
use crate::figure::{OptionKind, OptionLabel, OptionSpec};
use crate::names::capital;
use crate::put;
use crate::sim::{MessageId, NodeId};
use crate::view::{Flag, Html};
use std::fmt::Display;

/// Events listed at a time.
const EVENTS_SHOWN: usize = 60;

impl Shell {
    /// Servers and clients.
    pub(super) fn everybody(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.run.roster().ids()
    }

    /// Buttons for commands about one thing: verbs and their labels.
    pub(super) fn offer(&self, html: &mut Html, object: &dyn Display, offers: &[(&str, &str)]) {
        for (verb, label) in offers {
            self.button(html, &format!("{verb}:{object}"), label);
        }
    }

    pub(super) fn message_actions(&self, html: &mut Html, message: MessageId) {
        let Some(words) = self.run.message(message) else {
            return put!(html, "<p class=\"hint\">That message is no longer in flight.</p>");
        };
        put!(html, "<p class=\"hint\"><strong>{}</strong></p>", words);
        let offers = [("drop", "Drop"), ("deliver", "Deliver now"), ("duplicate", "Duplicate")];
        self.offer(html, &message.0, &offers);
        self.order_actions(html, message);
    }

    pub(super) fn lamps(&self, html: &mut Html) {
        put!(html, "<ul class=\"lamps\" aria-label=\"Safety properties, checked after every event\">");
        for verdict in self.run.verdicts() {
            let (class, sign, state) = match (&verdict.broken, &verdict.undecided) {
                (Some(_), _) => ("lamp broken", "✗", "is violated"),
                (None, Some(_)) => ("lamp undecided", "?", "is undecided"),
                (None, None) => ("lamp", "✓", "holds"),
            };
            let why = verdict.undecided.filter(|_| verdict.broken.is_none());
            let why = why.map(|why| format!(": undecided ({why})")).unwrap_or_default();
            put!(
                html,
                "<li class=\"{}\" title=\"{} ({})\"><span class=\"verdict\" aria-hidden=\"true\">{}</span>\
                 <span>{}{}</span><span class=\"visually-hidden\"> {}: {}</span></li>",
                class,
                verdict.meaning,
                verdict.source,
                sign,
                verdict.name,
                why,
                state,
                verdict.meaning
            );
        }
        put!(html, "</ul>");
    }

    pub(super) fn events(&self, html: &mut Html) {
        put!(html, "<details class=\"events\"><summary>Event log</summary><ol tabindex=\"-1\">");
        let position = self.run.position().min(self.run.records().len());
        for step in (position.saturating_sub(EVENTS_SHOWN)..position).rev() {
            let record = &self.run.records()[step];
            let number = step + 1;
            put!(
                html,
                "<li value=\"{}\" class=\"{}\" data-key=\"{}\"><button type=\"button\" data-do=\"goto:{}\"{}>\
                 <span class=\"at\">{} ms</span> <span>{}</span></button></li>",
                number,
                if number == position { "current" } else { "" },
                number,
                number,
                self.inert(),
                record.at.0,
                record.sentence
            );
        }
        put!(html, "</ol></details>");
    }

    pub(super) fn settings_panel(&self, html: &mut Html) {
        put!(
            html,
            "<details class=\"settings\"><summary>Settings (changing one restarts the run)</summary>\
             <div class=\"fields\">"
        );
        for spec in self.figure.options() {
            // Those have a panel of their own.
            if matches!(spec.kind, OptionKind::Flag { .. }) {
                continue;
            }
            self.setting(html, spec);
        }
        put!(html, "</div></details>");
    }

    /// An option with its field; another value starts the run anew.
    pub(super) fn setting(&self, html: &mut Html, spec: &OptionSpec) {
        put!(html, "<label class=\"setting\"><span class=\"name\">{}", self.label(spec.name));
        if !spec.unit.is_empty() {
            put!(html, " ({})", spec.unit);
        }
        put!(html, "</span>");
        self.field(html, spec, self.run.values().get(spec.name), "option");
        put!(html, "<span class=\"meaning\">{}</span></label>", capital(spec.summary.to_owned()));
    }

    /// What readers see in place of an option's name.
    pub(super) fn label(&self, option: &str) -> String {
        OptionLabel::of_option(self.figure.labels(), option)
    }

    /// A field for the value of an option, which goes with the command `verb`.
    pub(super) fn field(&self, html: &mut Html, spec: &OptionSpec, value: i64, verb: &str) {
        let inert = self.inert();
        match spec.kind {
            OptionKind::Integer { min, max, .. } => put!(
                html,
                "<input type=\"number\" min=\"{}\" max=\"{}\" value=\"{}\" data-do=\"{}:{}\"{}>",
                min,
                max,
                value,
                verb,
                spec.name,
                inert
            ),
            OptionKind::Flag { .. } => put!(
                html,
                "<input type=\"checkbox\" data-do=\"{}:{}\"{}{}>",
                verb,
                spec.name,
                Flag("checked", value != 0),
                inert
            ),
            OptionKind::Choice { values } => {
                put!(html, "<select data-do=\"{}:{}\"{}>", verb, spec.name, inert);
                for (place, name) in values.iter().enumerate() {
                    choice(
                        html,
                        name,
                        usize::try_from(value) == Ok(place),
                        OptionLabel::of_choice(self.figure.labels(), spec.name, place).unwrap_or(name),
                    );
                }
                put!(html, "</select>");
            }
        }
    }
}
