//! The legend under the diagram, which explains the highlights and labels.

use super::causality::{Relation, relation};
use super::diagram::Message;
use super::sheet::ClockDocument;
use demos_engine::put;
use demos_engine::view::Html;

impl ClockDocument {
    pub(super) fn legend(&self, html: &mut Html) {
        let (class, finding) = self.finding().unwrap_or_default();
        put!(html, "<p class=\"finding{}\">{}</p>", class, finding);
        let names = ["local clock time", "Lamport timestamp", "vector timestamp", "hybrid timestamp"];
        let labels: Vec<&str> = self.labels().into_iter().map(|clock| names[clock]).collect();
        put!(html, "<p>Dots are events; arrows are messages.");
        if self.is_timed() {
            put!(html, " The axis shows real time.");
        }
        if !labels.is_empty() {
            put!(html, " Next to each event: its {}.", labels.join(", "));
        }
        put!(html, "</p>");
    }

    /// Returns a CSS class and a sentence that explains the diagram's current highlights, if there are any.
    fn finding(&self) -> Option<(&'static str, String)> {
        if let Some((a, b)) = self.compared() {
            let text = match relation(&self.stamps, a, b) {
                Relation::Concurrent => format!("No path joins events {a} and {b}, so they are concurrent."),
                Relation::After => format!("Event {b} happened before {a}, as the path shows."),
                Relation::Before | Relation::Same => {
                    format!("Event {a} happened before {b}, as the path shows.")
                }
            };
            return Some(("", text));
        }

        if let Some(first) = self.first.filter(|_| !self.is_asking()) {
            return Some(("", format!("◀ before {first}  ·  ▶ after {first}  ·  ○ concurrent")));
        }

        let mut messages = self.diagram().messages().iter();
        if let Some(&Message { send, receive }) = messages.find(|message| self.arrives_before_sent(**message))
        {
            return Some((
                " bad",
                format!(
                    "The message was sent at {} but received at {}.",
                    self.label(0, send),
                    self.label(0, receive)
                ),
            ));
        }

        let cut = self.cut.as_ref().filter(|_| self.may_explain_cut() && self.quiz.is_none())?;
        Some(match cut.offenders(self.diagram(), &self.stamps).first() {
            Some(Message { send, receive }) => {
                (" bad", format!("The cut includes event {receive} but not its cause, event {send}."))
            }
            None => ("", "The cut is consistent.".to_owned()),
        })
    }
}
