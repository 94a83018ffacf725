//! Converts alerts, collapsible sections, and tabs into pieces, whether they come from a block quote or another tool's
//! container syntax.

use std::ops::Range;

use pulldown_cmark::{Event, Tag, TagEnd};

use super::events::contents;
use super::{Quote, Walker};
use crate::markdown::admonitions::{self, ContainerKind};
use crate::markdown::metadata::ProjectPaths;
use crate::markdown::{AlertKind, DEPTH_MAX, Piece};

const TITLE_START: &str = "<p class=\"alert-title\">";

impl Walker<'_> {
    /// Starts a block quote, or an alert if the first line is `[!kind] Title` or `**Note**`. That line isn't part of
    /// the alert's text. Returns the number of events consumed.
    pub(super) fn quote(&mut self, events: &[ProjectPaths], span: &Range<usize>) -> usize {
        self.html.enter();
        let is_line_end = |event: &Event<'_>| {
            matches!(event, Event::SoftBreak | Event::HardBreak | Event::End(TagEnd::Paragraph))
        };
        // An alert marker followed by a line of dashes is a heading, not an alert.
        let is_paragraph = matches!(events.get(1), Some((Event::Start(Tag::Paragraph), _)));
        let line_end = || events.iter().position(|(event, _)| is_line_end(event));
        let line = if is_paragraph && self.quotes.len() < DEPTH_MAX { line_end() } else { None };
        let Some(line) = line.filter(|line| self.alert_line(&events[2..*line], span)) else {
            self.quotes.push(Quote::Plain);
            self.piece(Piece::Markdown(events[0].0.clone()));
            return 1;
        };
        self.quotes.push(Quote::Alert);
        if matches!(events[line].0, Event::End(_)) {
            return line + 1;
        }

        // The other lines are a paragraph of their own.
        let end = 2 + contents(&events[1..]).len();
        if let Some(taken) = self.figure(&events[line + 1..end], events.get(end + 1..).unwrap_or_default()) {
            return end + 1 + taken;
        }
        self.html.enter();
        self.piece(Piece::Markdown(Event::Start(Tag::Paragraph)));
        line + 1
    }

    /// Starts an alert if the first `line` of the quote at `span` has a marker. Returns whether it has.
    fn alert_line(&mut self, line: &[ProjectPaths], span: &Range<usize>) -> bool {
        let allows_any_type = self.inputs.settings.wiki_links;
        if !span.is_empty() {
            let written = self.written(span).lines().next().unwrap_or_default();
            let Some((kind, name, title)) = alert(written, allows_any_type) else { return false };
            self.alert_start(kind, name, title, span.start + written.rfind(title).unwrap_or(0));
            return true;
        }

        // Included text has no source, so its title is taken from the events.
        let [(Event::Text(first), _), rest @ ..] = line else { return false };
        let Some((kind, name, title)) = alert(first, allows_any_type) else { return false };
        if rest.is_empty() {
            self.alert_start(kind, name, title, span.start);
            return true;
        }
        self.piece(Piece::AlertStart(kind));
        self.piece(Piece::Html(TITLE_START.to_owned()));
        self.text(&first[first.rfind(title).unwrap_or(0)..], span);
        self.walk(rest);
        self.piece(Piece::Html("</p>\n".to_owned()));
        true
    }

    fn alert_start(&mut self, kind: AlertKind, name: String, title: &str, title_at: usize) {
        self.piece(Piece::AlertStart(kind));
        if title.is_empty() && name.is_empty() {
            return;
        }
        self.piece(Piece::Html(TITLE_START.to_owned()));
        self.container_title(name, title, title_at);
        self.piece(Piece::Html("</p>\n".to_owned()));
    }

    /// Emits the author's title, or else the container's default name.
    fn container_title(&mut self, name: String, title: &str, title_at: usize) {
        if title.is_empty() {
            return self.piece(Piece::Word(name));
        }
        self.inline_fragment(title, title_at);
    }

    /// Emits the pieces that open an admonition, collapsible section or tab, and returns the pieces that close it.
    pub(in crate::markdown) fn container_start(
        &mut self,
        kind: &ContainerKind,
        title: &str,
        title_at: usize,
    ) -> Vec<Piece> {
        match kind {
            ContainerKind::Alert(kind, name) => {
                // Only GitHub's alerts rank a caution above a warning. Other generators show them alike.
                let is_warning = name == "Caution" && self.options.dialect.tool.is_some();
                let kind = if is_warning { AlertKind::Warning } else { *kind };
                self.alert_start(kind, name.clone(), title, title_at);
                vec![Piece::AlertEnd]
            }
            ContainerKind::Fold(name, is_open) => {
                let open = if *is_open { " open" } else { "" };
                self.body.summaries.push(title_at..title_at + title.len());
                self.piece(Piece::Html(format!("<details{open}>")));
                self.piece(Piece::Html("<summary><span>".to_owned()));
                self.container_title(name.clone(), title, title_at);
                self.piece(Piece::Html("</span></summary>".to_owned()));
                vec![Piece::Html("</details>\n".to_owned())]
            }
            ContainerKind::Tab | ContainerKind::SelectedTab => {
                self.tab_start();
                self.container_title("Tab".to_owned(), title, title_at);
                if *kind == ContainerKind::SelectedTab {
                    self.body.pieces.push(Piece::Html(crate::markdown::SELECTED_TAB.to_owned()));
                }
                self.piece(Piece::TabTitleEnd);
                vec![Piece::TabEnd, Piece::TabsEnd]
            }
            ContainerKind::Cards | ContainerKind::Card | ContainerKind::LoneCard => {
                let (start, end) = match kind {
                    ContainerKind::Cards => ("<div class=\"cards\">", "</div>\n"),
                    ContainerKind::Card => ("<div class=\"card\">", "</div>\n"),
                    _ => ("<div class=\"cards\"><div class=\"card\">", "</div></div>\n"),
                };
                self.piece(Piece::Html(start.to_owned()));
                if !title.is_empty() {
                    self.piece(Piece::Html("<p class=\"card-title\">".to_owned()));
                    self.inline_fragment(title, title_at);
                    self.piece(Piece::Html("</p>\n".to_owned()));
                }
                vec![Piece::Html(end.to_owned())]
            }
            ContainerKind::CodeTabs | ContainerKind::Group => Vec::new(),
        }
    }

    /// Starts a tab. It joins the previous group of tabs if there is no content between them.
    pub(super) fn tab_start(&mut self) {
        let is_blank = |piece: &Piece| matches!(piece, Piece::Html(html) if html.trim().is_empty());
        let last = self.body.pieces.iter().rposition(|piece| !is_blank(piece));
        match last.filter(|last| self.body.pieces[*last] == Piece::TabsEnd) {
            Some(last) => self.body.pieces.truncate(last),
            None => self.piece(Piece::TabsStart),
        }
        self.piece(Piece::TabStart);
    }
}

/// Parses `> [!note] Title` into a style, a name, and a title. Also accepts GitHub's earlier syntax, `> **Note**`.
///
/// With `allows_any_type`, an unknown type is a note, as in Obsidian.
fn alert(line: &str, allows_any_type: bool) -> Option<(AlertKind, String, &str)> {
    let line = line.trim_start_matches(['>', ' ', '\t']).trim_end();
    let (name, title) = match line.strip_prefix("[!") {
        // Obsidian's callouts can have a `-` or `+` that makes them collapsible.
        Some(marker) => {
            marker.split_once(']').map(|(name, title)| (name, title.trim_start_matches(['-', '+'])))?
        }
        None => {
            let name = line.strip_circumfix("**", "**")?;
            (name, if matches!(name, "FAQ" | "TLDR" | "TODO") { name } else { "" })
        }
    };

    // A link or a linked image can start with `[!` too.
    let is_callout =
        line.starts_with("[!") && name.starts_with(char::is_alphanumeric) && !title.starts_with(['(', '[']);
    let fallback = (allows_any_type && is_callout).then_some(AlertKind::Note);
    Some((admonitions::style_of_name(name).or(fallback)?, admonitions::as_title(name), title.trim()))
}
