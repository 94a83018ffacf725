//! Renders a document's pieces as HTML.

use std::sync::Arc;

use foldhash::HashMap;
use pulldown_cmark::{Alignment, Event, Tag, TagEnd, TextMergeStream, html};

use super::assets::AssetUrls;
use super::text::escaped;
use super::tokens::{self, Tokens};
use super::{demo, diagram, exercise, highlight, image_size, mermaid, modules, widget};
use crate::Diagnostic;
use crate::base::typography::Typography;
use crate::base::words::{Words, say};
use crate::markdown::{
    AlertKind, Document, Fence, LINK_CLASS, Link, Mark, Piece, SELECTED_TAB, TAB_LINK, Value, WidgetFence,
};
use crate::site::cache::Cache;
use crate::site::moved_content::FigureIds;
use crate::site::project::CodeRules;
use crate::site::{AnchorState, Page, Site, Target, module_number, relative_url};

/// The context for rendering pieces.
#[derive(Clone, Copy)]
pub(super) struct Sheet<'a> {
    /// The site, used to resolve links.
    pub(super) site: &'a Site,
    /// The page that is being rendered.
    pub(super) page: &'a Page,
    /// The document that the pieces belong to.
    pub(super) document: &'a Document,
    /// The cache of rendered blocks.
    pub(super) cache: &'a Cache,
    /// The design tokens that the style sheet declares.
    pub(super) tokens: &'a Tokens,
    /// The URLs of the theme's files, relative to the site root.
    pub(super) assets: &'a AssetUrls,
    /// The site's settings for code blocks and tabs.
    pub(super) code: CodeRules,
    /// The typography rules of the site's language, or `None` to keep the author's punctuation.
    pub(super) marks: Option<Typography>,
    /// The interface strings, in the language of the surrounding page.
    pub(super) words: &'a Words,
    /// The URL of the demo style sheet, relative to the site root, or `None` if it is already linked.
    ///
    /// It is linked before the first demo rather than in the head, so it doesn't block the content above, and the
    /// content below is never shown unstyled.
    pub(super) demo_style: Option<&'a str>,
    /// The URL of the demo style sheet, which an exercise loads the first time it displays a simulation.
    pub(super) stage_style: Option<&'a str>,
}

impl<'a> Sheet<'a> {
    /// Renders some of the document's pieces as HTML.
    #[must_use]
    pub(super) fn html(self, pieces: &'a [Piece]) -> String {
        let mut writer = Writer {
            sheet: self,
            events: Vec::with_capacity(pieces.len()),
            links: Vec::new(),
            tabs: 0,
            open_tabs: Vec::new(),
            tasks: 0,
            task_label_open: false,
            alignments: Vec::new(),
            is_table_head: false,
            column: 0,
            table_labels: HashMap::default(),
            is_header: false,
            question_item: None,
            is_answer: false,
            has_widget: false,
            has_exercise: false,
            linked_assets: Vec::new(),
            figure_ids: FigureIds::of(self.page),
        };
        let mut index = 0;
        while let Some(piece) = pieces.get(index) {
            index += 1 + writer.piece(piece, &pieces[index + 1..]);
        }
        let mut events: Vec<_> = TextMergeStream::new(writer.events.into_iter()).collect();
        if let Some(marks) = self.marks {
            marks.events(&mut events);
        }
        let mut html = String::new();
        html::push_html(&mut html, events.into_iter());
        html
    }
}

/// An open group of tabs. Groups and tabs are counted from 1.
struct TabGroup {
    number: usize,
    /// The number of tabs in the group so far.
    count: usize,
    selected: usize,
}

/// The number of the tab that the author selected. `pieces` starts inside the tab group.
fn selected_tab(pieces: &[Piece]) -> Option<usize> {
    let (mut depth, mut count) = (0usize, 0);
    for piece in pieces {
        match piece {
            Piece::TabsStart => depth += 1,
            Piece::TabsEnd => depth = depth.checked_sub(1)?,
            Piece::TabStart if depth == 0 => count += 1,
            Piece::Html(html) if depth == 0 && html == SELECTED_TAB => return Some(count),
            _ => {}
        }
    }
    None
}

/// The key that links a tab group to others. `pieces` starts inside the tab group.
fn tab_link(pieces: &[Piece]) -> Option<&str> {
    let mut depth = 0usize;
    for piece in pieces {
        match piece {
            Piece::TabsStart => depth += 1,
            Piece::TabsEnd => depth = depth.checked_sub(1)?,
            Piece::Html(html)
                if depth == 0
                    && let Some(key) = html.strip_prefix(TAB_LINK) =>
            {
                return key.strip_suffix("-->");
            }
            _ => {}
        }
    }
    None
}

struct Writer<'a> {
    sheet: Sheet<'a>,
    events: Vec<Event<'a>>,
    /// The end tag of each open link.
    links: Vec<&'static str>,
    /// The number of tab groups so far.
    tabs: usize,
    open_tabs: Vec<TabGroup>,
    tasks: usize,
    task_label_open: bool,
    /// The column alignments of the current table.
    alignments: Vec<Alignment>,
    is_table_head: bool,
    column: usize,
    /// The number of tables with each label so far.
    table_labels: HashMap<&'a str, usize>,
    /// Whether the current table cell is a header cell. An empty cell is never treated as a header.
    is_header: bool,
    /// The question number of the next list item, if it is a question.
    question_item: Option<usize>,
    /// Whether the next `<details>` is a question's answer.
    is_answer: bool,
    /// Whether a widget has been written on this page. The assets that all widgets share are written with the first
    /// widget.
    has_widget: bool,
    /// Whether an exercise has been written on this page. The assets that all exercises share are written with the
    /// first exercise.
    has_exercise: bool,
    /// The names of the style sheets and scripts that have been linked where they are first needed.
    linked_assets: Vec<&'static str>,
    figure_ids: FigureIds,
}

impl<'a> Writer<'a> {
    /// Writes a piece, and returns the number of following pieces that it consumed.
    fn piece(&mut self, piece: &'a Piece, following: &'a [Piece]) -> usize {
        match piece {
            Piece::Markdown(event) => self.event(event, following),
            Piece::Html(html)
                if [SELECTED_TAB, TAB_LINK, LINK_CLASS].iter().any(|it| html.starts_with(it)) => {}
            Piece::Html(html) => self.html(html),
            Piece::HeadingStart(index) => self.heading_start(*index),
            Piece::HeadingEnd(index) => self.heading_end(*index),
            Piece::LinkStart(index) => self.link_start(*index, following.first()),
            Piece::LinkEnd => {
                let end = self.links.pop().unwrap_or_default();
                self.inline(end.to_owned());
            }
            Piece::Image { link, alternative, attributes } => self.image(*link, alternative, attributes),
            Piece::Fence(index) => self.fence(&self.sheet.document.fences[*index]),
            Piece::TableStart { alignments, label } => {
                self.close_task_label();
                if let Some((cards, taken)) = modules::cards(self.sheet, following) {
                    self.block(cards);
                    return taken;
                }
                self.table(alignments, label);
            }
            Piece::Media { name, attributes } => self.media(name, attributes),
            Piece::Address(text) => self.inline(escaped(text)),
            Piece::Word(word) => self.inline(escaped(say(self.sheet.words, word))),
            Piece::Math { mathml, is_block: true, .. } => {
                self.inline(format!("<span class=\"formula\" tabindex=\"0\">{mathml}</span>"));
            }
            // A formula can't wrap, so put a long one in its own element in case it is wider than a phone screen.
            Piece::Math { mathml, tex, .. } if tex.len() > 30 => {
                self.inline(format!("<span class=\"formula inline\">{mathml}</span>"))
            }
            Piece::Math { mathml, .. } => self.inline(mathml.clone()),
            Piece::AlertStart(kind) => self.alert(*kind),
            Piece::TabsStart => {
                self.close_task_label();
                self.tabs += 1;
                let selected = selected_tab(following).unwrap_or(1);
                self.open_tabs.push(TabGroup { number: self.tabs, count: 0, selected });
                let key = tab_link(following).or(self.sheet.code.linked_tabs.then_some(""));
                let link = key.map_or(String::new(), |key| format!(" data-link=\"{}\"", escaped(key)));
                let script = key.and_then(|_| self.first_use("tabs.js"));
                let script =
                    script.map_or(String::new(), |url| format!("<script src=\"{url}\" defer></script>"));
                self.block(format!("<div class=\"tabs\"{link}>{script}\n"));
            }
            Piece::TabStart => self.tab(),
            Piece::TabTitleEnd => self.inline("</label>\n<div class=\"tab\">\n".to_owned()),
            Piece::AlertEnd | Piece::TabEnd | Piece::TabsEnd => {
                self.open_tabs.pop_if(|_| *piece == Piece::TabsEnd);
                self.close_task_label();
                self.block("</div>\n".to_owned());
            }
            Piece::Structure(mark) => self.mark(*mark),
        }
        0
    }

    /// Starts a table in its own ARIA region. Each region needs a unique name.
    fn table(&mut self, alignments: &[Alignment], label: &'a str) {
        let label = if label.is_empty() { say(self.sheet.words, "Table") } else { label };
        let count = self.table_labels.entry(label).or_default();
        *count += 1;
        let number = if *count == 1 { String::new() } else { format!(" ({count})") };
        self.block(format!(
            "<div class=\"table\" role=\"region\" tabindex=\"0\" aria-label=\"{}{number}\">\n",
            escaped(label)
        ));
        alignments.clone_into(&mut self.alignments);
        self.events.push(Event::Start(Tag::Table(Vec::new())));
    }

    fn html(&mut self, html: &str) {
        let answer = html.strip_prefix("<details").filter(|_| std::mem::take(&mut self.is_answer));
        self.inline(match answer {
            None => html.to_owned(),
            // Keep the author's classes alongside `answer`.
            Some(rest) if rest.contains(" class=\"") => {
                format!("<details{}", rest.replacen(" class=\"", " class=\"answer ", 1))
            }
            Some(rest) => format!("<details class=\"answer\"{rest}"),
        });
    }

    fn mark(&mut self, mark: Mark) {
        let html = match mark {
            Mark::QuestionItem(number) => {
                self.question_item = Some(number);
                return;
            }
            Mark::Answer => {
                self.is_answer = true;
                return;
            }
            Mark::NoteReference(note, nth) => {
                return self.inline(format!(
                    "<sup class=\"footnote-reference\"><a id=\"_note-{note}-{nth}\" href=\"#_note-{note}\">{note}</a></sup>"
                ));
            }
            Mark::NoteBack(note, references) => {
                return self.inline(footnote_backlinks(
                    note,
                    references,
                    say(self.sheet.words, "Back to the text"),
                ));
            }
            Mark::SectionStart(family, heading) => format!(
                "<section class=\"family family-{}\" aria-labelledby=\"{}\">\n",
                family.name(),
                escaped(&self.sheet.document.headings[heading].id)
            ),
            Mark::SectionEnd => "</section>\n".to_owned(),
            Mark::QuestionStart(_) | Mark::AskStart(_) => {
                format!("<div {}>\n", self.question_attributes(&mark.question().unwrap_or_default()))
            }
            Mark::QuestionEnd => "</div>\n".to_owned(),
            Mark::NotesStart => format!(
                "<section class=\"footnotes\" role=\"doc-endnotes\" aria-label=\"{}\">\n<ol>\n",
                escaped(say(self.sheet.words, "Footnotes"))
            ),
            Mark::NoteStart(note) => format!("<li id=\"_note-{note}\">\n"),
            Mark::NoteEnd => "</li>\n".to_owned(),
            Mark::NotesEnd => "</ol>\n</section>\n".to_owned(),
        };
        self.close_task_label();
        self.block(html);
    }

    /// The attributes of the element around the question at `position`.
    fn question_attributes(&self, position: &str) -> String {
        let Sheet { site, page, document, .. } = self.sheet;
        let mut html = format!("class=\"question\" id=\"_{position}\" data-question=\"{position}\"");
        if let Some(question) = document.question_id(position) {
            html += &format!(" data-id=\"{}\"", question.id);
            if let Some(was) = &question.was {
                html += &format!(" data-was=\"{}\"", escaped(&was.key(site.original_url(page))));
            }
        }
        html
    }

    fn event(&mut self, event: &'a Event<'static>, following: &'a [Piece]) {
        match event {
            Event::Start(Tag::Item) => self.item(is_task(following)),
            Event::Start(Tag::List(first)) if has_task(following) => {
                self.close_task_label();
                self.block(match first {
                    None => "<ul class=\"tasks\">\n".to_owned(),
                    Some(1) => "<ol class=\"tasks\">\n".to_owned(),
                    Some(first) => format!("<ol class=\"tasks\" start=\"{first}\">\n"),
                });
            }
            Event::TaskListMarker(done) => self.task(*done),
            Event::Start(Tag::TableCell) => {
                let is_empty = matches!(following.first(), Some(Piece::Markdown(Event::End(_))));
                self.is_header = self.is_table_head && !is_empty;
                self.cell();
            }
            Event::End(TagEnd::TableCell) => {
                let name = self.cell_name();
                self.inline(format!("</{name}>"));
            }
            Event::Start(tag) if !is_inline(tag) => {
                self.close_task_label();
                if matches!(tag, Tag::TableHead | Tag::TableRow) {
                    self.is_table_head = *tag == Tag::TableHead;
                    self.column = 0;
                }
                self.events.push(event.clone());
            }
            Event::End(TagEnd::Item | TagEnd::Paragraph) => {
                self.close_task_label();
                self.events.push(event.clone());
            }
            Event::End(TagEnd::Table) => {
                self.events.push(event.clone());
                self.block("</div>\n".to_owned());
            }
            other => self.events.push(other.clone()),
        }
    }

    fn item(&mut self, is_task: bool) {
        self.close_task_label();
        match self.question_item.take() {
            Some(number) => {
                self.block(format!("<li {}>", self.question_attributes(&format!("quiz-{number}"))));
            }
            None if is_task => self.block("<li class=\"task\">".to_owned()),
            None => self.events.push(Event::Start(Tag::Item)),
        }
    }

    /// Starts a cell, aligned by a class. pulldown-cmark's writer would use a `style` attribute, which the content
    /// security policy forbids.
    fn cell(&mut self) {
        let class = match self.alignments.get(self.column) {
            Some(Alignment::Left) => " class=\"align-left\"",
            Some(Alignment::Center) => " class=\"align-center\"",
            Some(Alignment::Right) => " class=\"align-right\"",
            Some(Alignment::None) | None => "",
        };
        self.column += 1;
        let scope = if self.is_header { " scope=\"col\"" } else { "" };
        let name = self.cell_name();
        self.inline(format!("<{name}{scope}{class}>"));
    }

    fn cell_name(&self) -> &'static str {
        if self.is_header { "th" } else { "td" }
    }

    fn inline(&mut self, html: String) {
        self.events.push(Event::InlineHtml(html.into()));
    }

    fn block(&mut self, html: String) {
        self.events.push(Event::Html(html.into()));
    }

    fn heading_start(&mut self, index: usize) {
        self.close_task_label();
        let heading = &self.sheet.document.headings[index];
        self.block(format!("<h{} id=\"{}\">", heading.level, escaped(&heading.id)));
        if !self.sheet.document.original_ids.is_empty() {
            self.block(original_anchors(self.sheet.document, index));
        }
    }

    fn heading_end(&mut self, index: usize) {
        let heading = &self.sheet.document.headings[index];
        self.block(format!(
            "<a class=\"anchor\" href=\"#{}\" aria-label=\"{}\">#</a></h{}>\n",
            escaped(&heading.id),
            escaped(say(self.sheet.words, "Link to this section")),
            heading.level
        ));
    }

    fn link_start(&mut self, index: usize, next: Option<&Piece>) {
        let own = match next {
            Some(Piece::Html(html)) => {
                html.strip_prefix(LINK_CLASS).and_then(|rest| rest.strip_suffix("-->"))
            }
            _ => None,
        };
        let class = own.map_or(String::new(), |own| format!(" class=\"{own}\""));
        let title = &self.sheet.document.links[index].title;
        let title = if title.is_empty() { String::new() } else { format!(" title=\"{}\"", escaped(title)) };
        let (start, end) = match self.url(index) {
            Url::Inside(url) => (format!("<a{class} href=\"{}\"{title}>", escaped(&url)), "</a>"),
            Url::Outside(url) | Url::Blocked(url) => {
                let class = own.unwrap_or("external");
                (format!("<a class=\"{class}\" href=\"{}\" rel=\"external\"{title}>", escaped(&url)), "</a>")
            }
            // A broken link is shown as text.
            Url::Nowhere => (format!("<span class=\"dead-link\"{title}>"), "</span>"),
        };
        self.links.push(end);
        self.inline(start);
    }

    fn image(&mut self, index: usize, alternative: &str, attributes: &str) {
        let Link { title, destination, .. } = &self.sheet.document.links[index];
        let scheme = scheme(destination);
        let class = scheme.map_or(String::new(), |scheme| format!(" class=\"{scheme}\""));
        let scheme = scheme.map_or(String::new(), |scheme| format!(" {scheme}"));
        let title = if title.is_empty() { String::new() } else { format!(" title=\"{}\"", escaped(title)) };
        let alternative = escaped(alternative);
        let size =
            self.sheet.page.targets.get(index).and_then(|target| image_size::of(self.sheet.site, target));
        let size = size.map_or(String::new(), |size| size.missing_attributes(attributes));
        self.inline(match self.url(index) {
            Url::Inside(url) | Url::Outside(url) => {
                format!(
                    "<img{class} src=\"{}\" alt=\"{alternative}\"{title}{attributes}{size} loading=\"lazy\">",
                    escaped(&url)
                )
            }
            Url::Blocked(url) => {
                let words = if alternative.trim().is_empty() { escaped(&url) } else { alternative };
                // Links can't be nested, so an image inside a link, such as a badge, becomes plain text.
                match self.links.is_empty() {
                    true => format!(
                        "<a class=\"external{scheme}\" href=\"{}\" rel=\"external\"{title}>{words}</a>",
                        escaped(&url)
                    ),
                    false => words,
                }
            }
            Url::Nowhere => format!("<span class=\"dead-link\"{title}>{alternative}</span>"),
        });
    }

    fn url(&self, index: usize) -> Url {
        let inside = |target: &str| relative_url(&self.sheet.page.url, target);
        match self.sheet.page.targets.get(index) {
            Some(Target::Page { page, anchor }) => {
                let target = &self.sheet.site.pages[*page].url;
                // A link with a dead anchor still leads to the right page, so only the anchor is dropped.
                let anchor = anchor.as_ref().filter(|anchor| anchor.state != AnchorState::Dead);
                let fragment = anchor.map_or(String::new(), |anchor| format!("#{}", anchor.id));
                match (target == &self.sheet.page.url, fragment.is_empty()) {
                    (true, false) => Url::Inside(fragment),
                    _ => Url::Inside(inside(target) + &fragment),
                }
            }
            Some(Target::File(path)) => Url::Inside(inside(path)),
            Some(Target::External(url)) => Url::Outside(url.clone()),
            Some(Target::Blocked(url)) => Url::Blocked(url.clone()),
            Some(Target::Other(url)) => Url::Inside(url.clone()),
            Some(Target::Dead(_) | Target::Refused) | None => Url::Nowhere,
        }
    }

    fn fence(&mut self, fence: &Fence) {
        self.close_task_label();
        let cache = self.sheet.cache;
        if let Some((demo, provided)) = fence.shown_demo() {
            let id = self.figure_ids.next(&demo.id);
            let settings = format!("{demo:?}{provided:?}");
            let figure = cache.block(&["demo", &id, &settings], || demo::figure(demo, provided, &id));
            let style = self.sheet.demo_style.take().map_or(String::new(), |url| {
                let href = relative_url(&self.sheet.page.url, url);
                format!("<link rel=\"stylesheet\" href=\"{}\">\n", escaped(&href))
            });
            // Demos are always in English, so mark the figure's language on pages in other languages.
            let figure = match self.sheet.page.language.split('-').next() {
                Some("en") => figure.to_string(),
                _ => figure.replacen("<figure ", "<figure lang=\"en\" dir=\"ltr\" ", 1),
            };
            return self.block(style + &figure);
        }
        if let Some(widget) = &fence.widget {
            return self.widget(widget);
        }
        if let Some(fence) = &fence.exercise {
            if !std::mem::replace(&mut self.has_exercise, true) {
                self.block(exercise::assets(self.sheet));
            }
            let id = self.figure_ids.next(&format!("exercise-{}", fence.exercise.id));
            return self.block(exercise::html(self.sheet, fence, &id));
        }
        if fence.label == tokens::LABEL {
            return self.block(self.sheet.tokens.list(fence.code()));
        }
        let mut html = self.with_module_links(&code(fence, cache, self.sheet.code.line_numbers));
        if (html.contains("<span data-line=") || html.contains("<span class=\"prompt\">"))
            && let Some(url) = self.first_use("code.css")
        {
            html = html.replacen("<pre ", &format!("<link rel=\"stylesheet\" href=\"{url}\"><pre "), 1);
        }
        // Diagrams are rendered once for all languages, so the label is translated here.
        if let Some(word) = self.sheet.words.get("As text") {
            html = html.replace("<summary>As text<", &format!("<summary>{}<", escaped(word)));
        }
        self.block(html);
    }

    /// Returns the escaped URL of one of the theme's files, unless it has already been linked.
    fn first_use(&mut self, name: &'static str) -> Option<String> {
        let url = self.sheet.assets.get(name).filter(|_| !self.linked_assets.contains(&name))?;
        self.linked_assets.push(name);
        Some(escaped(&relative_url(&self.sheet.page.url, url)))
    }

    fn widget(&mut self, fence: &WidgetFence) {
        let Sheet { site, page, .. } = self.sheet;
        if !std::mem::replace(&mut self.has_widget, true) {
            self.block(widget::assets(&site.widgets, &page.url));
        }
        let id = self.figure_ids.next(&format!("widget-{}", fence.id));
        self.block(widget::start(fence, &id, &site.widgets));
        match fence.fallback {
            Some(link) => self.image(link, &fence.description, ""),
            None => self.inline(format!("<p>{}</p>", escaped(&fence.description))),
        }
        self.block(widget::end(fence));
    }

    /// Links each diagram box that names a course module to that module's page, if the page is in the same folder as
    /// this one.
    fn with_module_links(&self, code: &str) -> String {
        if !code.contains(" data-module=\"") {
            return code.to_owned();
        }
        let Sheet { site, page, .. } = self.sheet;
        diagram::linked(code, |number| {
            let beside = site.folders.get(&page.folder).into_iter().flat_map(|folder| &folder.children);
            let module = beside.map(|other| &site.pages[*other]).find(|other| {
                let document = other.document.as_ref();
                other.url != page.url
                    && document.and_then(|document| module_number(document.path.name())) == Some(number)
            })?;
            let href = relative_url(&page.url, &module.url);
            Some(diagram::ModuleLink { href, title: &module.title, page: &module.url })
        })
    }

    fn alert(&mut self, kind: AlertKind) {
        self.close_task_label();
        let name = kind.title().to_lowercase();
        self.block(format!("<div class=\"markdown-alert-{name}\" role=\"note\">\n"));
    }

    /// Starts a tab. Tabs use radio buttons, so they work without JavaScript.
    fn tab(&mut self) {
        let Some(open) = self.open_tabs.last_mut() else { return };
        open.count += 1;
        let (group, tab) = (open.number, open.count);
        let checked = if tab == open.selected { " checked" } else { "" };
        self.inline(format!(
            "<input type=\"radio\" name=\"_tabs-{group}\" id=\"_tab-{group}-{tab}\"{checked}><label for=\"_tab-{group}-{tab}\">"
        ));
    }

    /// Writes the start tag of a media element, omitting the URLs of blocked or missing files.
    fn media(&mut self, name: &str, attributes: &[(String, Value)]) {
        let mut html = format!("<{name}");
        for (name, value) in attributes {
            let value = match value {
                Value::Text(text) if text.is_empty() => {
                    html.push_str(&format!(" {name}"));
                    continue;
                }
                // `&` is not escaped, so that the author's character references are preserved.
                Value::Text(text) => text.replace('"', "&quot;").replace('<', "&lt;"),
                Value::Files(files) => {
                    let files = files.iter().filter_map(|(link, size)| match self.url(*link) {
                        Url::Inside(url) | Url::Outside(url) => {
                            Some(format!("{} {size}", escaped(&url)).trim_end().to_owned())
                        }
                        Url::Blocked(_) | Url::Nowhere => None,
                    });
                    files.collect::<Vec<_>>().join(", ")
                }
            };
            if !value.is_empty() {
                html.push_str(&format!(" {name}=\"{value}\""));
            }
        }
        self.inline(html + ">");
    }

    /// Writes a checkbox and a label for the rest of its line, so that it is clickable and has a name for screen
    /// readers.
    fn task(&mut self, done: bool) {
        self.tasks += 1;
        let number = self.tasks;
        let checked = if done { " checked" } else { "" };
        self.inline(format!(
            "<input type=\"checkbox\" id=\"_task-{number}\"{checked}> <label for=\"_task-{number}\">"
        ));
        self.task_label_open = true;
    }

    fn close_task_label(&mut self) {
        if std::mem::take(&mut self.task_label_open) {
            self.inline("</label>".to_owned());
        }
    }
}

/// Renders a fence as a diagram if it is one, and as code otherwise. `has_line_numbers` is the site's setting.
fn code(fence: &Fence, cache: &Cache, has_line_numbers: bool) -> Arc<str> {
    let (label, code) = (fence.label.as_str(), fence.code());
    let first_number = fence.line_numbers.first(has_line_numbers && !is_mermaid(fence));
    cache.block(&["code", label, code, &fence.title, &format!("{:?}{first_number:?}", fence.marks)], || {
        let title = match fence.title.as_str() {
            "" => String::new(),
            title => format!("<p class=\"code-title\">{}</p>", escaped(title)),
        };
        let drawing = match is_mermaid(fence) {
            true => mermaid::figure(code).ok(),
            false => diagram::is_candidate(label).then(|| diagram::figure(code)).flatten(),
        };
        drawing.map(|drawing| drawing + &title).unwrap_or_else(|| {
            let (html, commands) = highlight::block(label, code, &fence.marks, first_number);
            let copy = commands.map_or(String::new(), |text| format!(" data-copy=\"{}\"", escaped(&text)));
            format!(
                "<div class=\"code\" data-language=\"{}\"{copy}>{title}<pre tabindex=\"0\"><code>{html}</code></pre></div>\n",
                escaped(label),
            )
        })
    })
}

fn is_mermaid(fence: &Fence) -> bool {
    fence.label.eq_ignore_ascii_case(mermaid::LABEL)
}

/// Returns a `diagram` warning for each Mermaid block that can't be drawn and is shown as source instead.
pub(super) fn undrawn(document: &Document, cache: &Cache) -> Vec<Diagnostic> {
    let fences = document.fences.iter().filter(|fence| is_mermaid(fence));
    // Successful diagrams are found in the cache. Only the failed diagrams are rendered again, to get their errors.
    let undrawn = fences.filter(|fence| !code(fence, cache, false).starts_with("<figure"));
    let fault = |fence: &Fence| {
        let fault = mermaid::figure(fence.code()).err()?;
        let place = if fault.at.is_empty() { fence.label_span.clone() } else { fence.in_file(&fault.at) };
        let diagnostic = document.warning("diagram", place, fault.message);
        Some(diagnostic.hint("the diagram's source is shown instead"))
    };
    undrawn.filter_map(fault).collect()
}

/// Returns the class that limits an image to the light or dark color scheme. MkDocs and GitHub specify the scheme in
/// the URL fragment.
fn scheme(destination: &str) -> Option<&'static str> {
    match destination.split_once('#')?.1 {
        "only-light" | "gh-light-mode-only" => Some("only-light"),
        "only-dark" | "gh-dark-mode-only" => Some("only-dark"),
        _ => None,
    }
}

enum Url {
    Inside(String),
    Outside(String),
    /// The URL of an external image that the Content Security Policy blocks.
    Blocked(String),
    Nowhere,
}

fn is_task(item: &[Piece]) -> bool {
    let inside = match item {
        [Piece::Markdown(Event::Start(Tag::Paragraph)), inside @ ..] => inside,
        inside => inside,
    };
    matches!(inside.first(), Some(Piece::Markdown(Event::TaskListMarker(_))))
}

/// Whether the list that starts with these pieces has a task item.
fn has_task(list: &[Piece]) -> bool {
    let mut depth = 0usize;
    for (index, piece) in list.iter().enumerate() {
        match piece {
            Piece::Markdown(Event::Start(Tag::Item)) if depth == 0 && is_task(&list[index + 1..]) => {
                return true;
            }
            Piece::Markdown(Event::Start(Tag::Item | Tag::List(_))) => depth += 1,
            Piece::Markdown(Event::End(TagEnd::List(_))) if depth == 0 => return false,
            Piece::Markdown(Event::End(TagEnd::Item | TagEnd::List(_))) => depth -= 1,
            _ => {}
        }
    }
    false
}

/// Returns the backlinks from a footnote to its references.
fn footnote_backlinks(note: usize, references: usize, back: &str) -> String {
    let links = (1..=references).map(|nth| {
        let which = if references == 1 { String::new() } else { format!(" ({nth})") };
        format!(" <a class=\"footnote-back\" href=\"#_note-{note}-{nth}\" aria-label=\"{back}{which}\">↩</a>")
    });
    links.collect()
}

fn is_inline(tag: &Tag<'_>) -> bool {
    matches!(tag, Tag::Emphasis | Tag::Strong | Tag::Strikethrough | Tag::Superscript | Tag::Subscript)
}

/// Empty elements that carry the ids that the project's original generator gave to a heading.
pub(super) fn original_anchors(document: &Document, heading: usize) -> String {
    let first = document.original_ids.partition_point(|(index, _)| *index < heading);
    let ids = document.original_ids[first..].iter().take_while(|(index, _)| *index == heading);
    ids.map(|(_, id)| format!("<span id=\"{}\"></span>", escaped(id))).collect()
}
