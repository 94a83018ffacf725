//! pulldown-cmark's events → [`Piece`]s.

mod alerts;
mod code;

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use foldhash::{HashMap, HashSet};
use pulldown_cmark::{Event, HeadingLevel, LinkType, Tag, TagEnd};

use super::emphasis::unhinged;
use super::foreign::{self, GAP};
use super::macros::Macros;
use super::mapped_text::Stretched;
use super::marks::with_marks;
use super::metadata::{self, Located, RawField};
use super::prepare::{self, Prepared};
use super::raw_html::RawHtml;
use super::slug::{Slugs, slug};
use super::{
    Dialect, Fence, Field, Heading, Link, ParseOptions, Piece, Problem, attributes, authors_id,
    link_definition, literal_chars, math, name, plain_text, shortcode,
};
use crate::base::language::{is_ideograph, is_letter};

/// Everything a page's Markdown holds.
#[derive(Debug, Default)]
pub(super) struct Body {
    pub(super) title_pieces: Vec<Piece>,
    pub(super) title_id: String,
    pub(super) description: String,
    pub(super) pieces: Vec<Piece>,
    pub(super) headings: Vec<Heading>,
    pub(super) links: Vec<Link>,
    pub(super) fences: Vec<Fence>,
    pub(super) metadata: Vec<Field>,
    pub(super) ids: Vec<String>,
    pub(super) summaries: Vec<Range<usize>>,
    pub(super) words: usize,
    /// Whether a macro stands by itself, and so may stand for whole sections.
    pub(super) is_incomplete: bool,
    pub(super) problems: Vec<Problem>,
}

const LONGEST_DESCRIPTION: usize = 180;

impl Body {
    /// Reads prepared Markdown.
    ///
    /// `has_title` says that the page is called something already: then only a first heading at its very beginning is its title.
    pub(super) fn parse(prepared: &Prepared<'_>, options: ParseOptions, has_title: bool) -> Self {
        let mut events = events(&prepared.text, options.dialect, |range| prepared.original_range(&range));
        for (event, _) in &mut events {
            if let Event::Text(text) | Event::Code(text) = event {
                prepare::unmark(text, &prepared.boxes);
                if text.contains("{{") {
                    *text = shortcode::unescaped(text).into();
                }
            }
        }
        // `&nbsp;` above the title is a trick to make Docusaurus show it.
        if let [(Event::Start(Tag::Paragraph), _), (Event::Text(text), _), (Event::End(_), _), ..] =
            events.as_slice()
            && text.trim().is_empty()
        {
            events.drain(..3);
        }
        let mut walker = Walker::new(prepared, options);
        let title = title_events(&events, has_title);
        let after_title = title.as_ref().map_or(0, |title| title.end);
        if let Some(title) = title.clone() {
            walker.title(&events[title]);
        }
        let metadata = metadata::find(&events, after_title);
        let mut taken: Vec<Range<usize>> = title.into_iter().collect();
        if let Some((fields, range)) = metadata {
            walker.body.metadata = fields.into_iter().map(|field| walker.field(field)).collect();
            // A rule that parted the metadata from the text has nothing left to part.
            let is_rule = matches!(events.get(range.end), Some((Event::Rule, _)));
            taken.push(range.start..range.end + usize::from(is_rule));
        }
        walker.body.description = description(&events[taken.last().map_or(0, |range| range.end)..]);
        let mut start = 0;
        for range in taken {
            walker.walk(&events[start..range.start]);
            start = range.end;
        }
        walker.walk(&events[start..]);
        walker.finish()
    }

    /// The first H1's text.
    pub(super) fn title(&self) -> Option<String> {
        let first = self.headings.iter().find(|heading| heading.level == 1)?;
        (!first.text.is_empty()).then(|| first.text.clone())
    }
}

/// The events of a text at their places in the file, with texts in one piece.
fn events(markdown: &str, dialect: Dialect, place: impl Fn(Range<usize>) -> Range<usize>) -> Vec<Located> {
    let mut events: Vec<Located> = Vec::new();
    let read = literal_chars::events(markdown, dialect).into_iter();
    let mut read = read.map(|(event, range)| (unhinged(event), place(range))).peekable();
    while let Some((mut event, mut range)) = read.next() {
        // The library parts a text where a sign might have meant something.
        if let Event::Text(text) = &mut event {
            let mut rest = String::new();
            // A backslash before `_` only keeps it from emphasis.
            while let Some((Event::Text(more), next)) = read.next_if(|(event, next)| {
                let Event::Text(more) = event else { return false };
                next.start == range.end || more.starts_with('_') && next.start == range.end + 1
            }) {
                rest.push_str(&more);
                range.end = next.end;
            }
            if !rest.is_empty() {
                *text = format!("{text}{rest}").into();
            }
        }
        events.push((event, range));
    }
    with_marks(events, dialect)
}

fn title_events(events: &[Located], has_title: bool) -> Option<Range<usize>> {
    let is_h1 =
        |event: &Event<'_>| matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }));
    let start = events.iter().position(|(event, _)| is_h1(event))?;
    let is_first = || {
        let mut before = events[..start].iter();
        !before.any(|(event, _)| matches!(event, Event::Start(tag) if *tag != Tag::HtmlBlock))
    };
    (!has_title || is_first()).then(|| start..start + contents(&events[start..]).len() + 2)
}

fn description(events: &[Located]) -> String {
    let mut depth = 0usize;
    for (index, (event, _)) in events.iter().enumerate() {
        match event {
            Event::Start(Tag::Paragraph) if depth == 0 => {
                let inside = contents(&events[index..]);
                let is_link =
                    matches!(inside, [(Event::Start(Tag::Link { .. }), _), _, (Event::End(TagEnd::Link), _)]);
                let text = name(inside.iter().map(|(event, _)| event));
                let text = attributes::without_icons(&text).unwrap_or(text);
                if text.trim().len() > 20 && !is_link {
                    return shortened(text.trim());
                }
                depth += 1;
            }
            Event::Start(_) => depth += 1,
            Event::End(_) => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    String::new()
}

fn shortened(text: &str) -> String {
    if text.chars().count() <= LONGEST_DESCRIPTION {
        return text.to_owned();
    }
    let cut: String = text.chars().take(LONGEST_DESCRIPTION).collect();
    let whole_words = cut.rsplit_once(' ').map_or(cut.as_str(), |(words, _)| words);
    format!("{}…", whole_words.trim_end_matches([',', ';', ':', '.', '—', ' ']))
}

/// The events between the first, a start, and its end.
fn contents(events: &[Located]) -> &[Located] {
    let mut depth = 0usize;
    for (index, (event, _)) in events.iter().enumerate() {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return &events[1.min(index)..index];
        }
    }
    &events[1.min(events.len())..]
}

/// What an open quote is.
enum Quote {
    Plain,
    Alert,
}

pub(super) struct Walker<'a> {
    pub(super) source: &'a str,
    pub(super) options: ParseOptions,
    pub(super) body: Body,
    pub(super) html: RawHtml,
    /// What the marks in the text stand for.
    pub(super) boxes: &'a [(prepare::Box, String)],
    /// As in [`Prepared`].
    parts: &'a BTreeMap<usize, &'a str>,
    /// Whether components are part of the text.
    pub(super) is_mdx: bool,
    /// The site's macros as they are written, and all that the page has from its first formula on.
    definitions: &'a str,
    macros: Option<Macros>,
    pub(super) slugs: Slugs,
    quotes: Vec<Quote>,
    /// How many links are open.
    links: usize,
    /// Labels of the footnotes so far, in lower case.
    notes: HashSet<String>,
    /// Where each `{% raw %}` and each of their ends stands, once a macro has asked.
    raw_edges: OnceCell<Vec<usize>>,
    /// The lines that define links, by their names in lower case, once a fragment has asked.
    defined: OnceCell<HashMap<String, &'a str>>,
}

impl<'a> Walker<'a> {
    fn new(prepared: &'a Prepared<'a>, options: ParseOptions) -> Self {
        Self {
            source: prepared.source,
            boxes: &prepared.boxes,
            parts: &prepared.parts,
            is_mdx: prepared.is_mdx,
            options,
            body: Body::default(),
            html: RawHtml::default(),
            definitions: prepared.macros,
            macros: None,
            slugs: Slugs::default(),
            quotes: Vec::new(),
            links: 0,
            notes: HashSet::default(),
            raw_edges: OnceCell::new(),
            defined: OnceCell::new(),
        }
    }

    fn title(&mut self, events: &[Located]) {
        let Some((Event::Start(tag), span)) = events.first() else { return };
        let inside = &self.with_attributes(tag, contents(events), span);
        self.body.title_id = self.heading(tag, inside, span.clone());
        self.body.title_pieces = self.apart(inside);
    }

    fn field(&mut self, field: RawField) -> Field {
        let plain = plain_text(field.value.iter().map(|(event, _)| event));
        let value = plain.trim().trim_start_matches('[').trim_end_matches(']').trim().to_owned();
        let bracketed = plain.trim().starts_with('[') && plain.trim().ends_with(']');
        let pieces = if bracketed {
            vec![Piece::Markdown(Event::Text(value.clone().into()))]
        } else {
            self.apart(&field.value)
        };
        let place = |event: Option<&Located>| event.map_or(0..0, |(_, span)| span.clone());
        let span = place(field.value.first()).start..place(field.value.last()).end;
        Field { label: field.label, value, pieces, span }
    }

    /// The pieces of some events, kept out of the body.
    fn apart(&mut self, events: &[Located]) -> Vec<Piece> {
        let before = std::mem::take(&mut self.body.pieces);
        self.html.enter();
        self.walk(events);
        self.close_html();
        std::mem::replace(&mut self.body.pieces, before)
    }

    /// Adds the pieces of some events to the body.
    pub(super) fn walk(&mut self, events: &[Located]) {
        let mut index = 0;
        while index < events.len() {
            index += self.step(&events[index..]).max(1);
        }
    }

    /// Takes the first event, with as many as belong to it. Returns how many were taken.
    fn step(&mut self, events: &[Located]) -> usize {
        let (event, span) = &events[0];
        if self.html.is_swallowing()
            && !matches!(event, Event::InlineHtml(_) | Event::End(_) | Event::Start(_))
        {
            return 1;
        }
        match event {
            Event::Start(tag) => return self.start(tag, events, span),
            Event::End(tag) => self.end(tag),
            Event::Text(text) => {
                self.body.words += words(text);
                self.tell_macro(text, span);
                self.text(text, span);
            }
            Event::SoftBreak if self.is_within_text(events) => {}
            Event::InlineMath(tex) => self.inline_math(tex, span),
            Event::DisplayMath(tex) => self.math(tex, true, span),
            Event::Code(code) => {
                self.body.words += words(code);
                // In MkDocs, `#!python x` names its language.
                let named = code.strip_prefix("#!").and_then(|rest| rest.split_once(' '));
                let named = named.filter(|(name, _)| {
                    self.options.dialect.syntax().code_language_prefix
                        && name.chars().all(char::is_alphanumeric)
                });
                let code = named.map_or_else(|| code.clone(), |(_, code)| code.to_owned().into());
                self.piece(Piece::Markdown(Event::Code(code)));
            }
            Event::InlineHtml(html) | Event::Html(html) => {
                let mut raw = Stretched::default();
                raw.push(html, span.start);
                self.raw_html(&raw.within(span), false);
            }
            other => self.piece(Piece::Markdown(other.clone())),
        }
        1
    }

    /// Whether a line ends between two characters that have no blank between them.
    fn is_within_text(&self, events: &[Located]) -> bool {
        let before = match self.body.pieces.last() {
            Some(Piece::Markdown(Event::Text(text))) => text.chars().next_back(),
            _ => None,
        };
        let after = match events.get(1) {
            Some((Event::Text(text), _)) => text.chars().next(),
            _ => None,
        };
        before.is_some_and(is_ideograph) && after.is_some_and(is_ideograph)
    }

    fn start(&mut self, tag: &Tag<'static>, events: &[Located], span: &Range<usize>) -> usize {
        // What can lie in itself a thousand times is walked, and not looked through each time.
        let is_walked = matches!(
            tag,
            Tag::BlockQuote(_) | Tag::List(_) | Tag::Item | Tag::Emphasis | Tag::Strong | Tag::Strikethrough
        );
        let inside = if is_walked { &[][..] } else { contents(events) };
        match tag {
            Tag::CodeBlock(kind) => self.fence(kind, inside, span),
            Tag::HtmlBlock => {
                let mut raw = Stretched::default();
                for (event, span) in inside {
                    if let Event::Html(html) | Event::Text(html) = event {
                        raw.push(html, span.start);
                    }
                }
                self.raw_html(&raw.within(span), true);
            }
            // Nobody knows where it leads, and that is told already.
            Tag::Link { dest_url, .. } if dest_url.contains(GAP) => self.walk(inside),
            Tag::Image { dest_url, .. } if dest_url.contains(GAP) => {
                self.plain(&plain_text(inside.iter().map(|(event, _)| event)));
            }
            Tag::Image { dest_url, title, .. } => {
                let alternative = plain_text(inside.iter().map(|(event, _)| event));
                let link = self.link(dest_url, title, true, span);
                self.piece(Piece::Image { link, alternative, attributes: String::new() });
            }
            Tag::Paragraph if attributes::is_list(self.written(span)) => {}
            Tag::FootnoteDefinition(label) if !self.notes.insert(label.to_lowercase()) => {
                let message = format!("the footnote `{label}` is there already");
                let problem =
                    Problem::warning("duplicate-id", span.start..span.start + label.len() + 3, message);
                self.body
                    .problems
                    .push(problem.hint("the first one counts, as on GitHub; this one is left out"));
            }
            Tag::BlockQuote(_) => return self.quote(events, span),
            Tag::Heading { .. } => {
                let with_attributes = self.with_attributes(tag, inside, span);
                self.heading(tag, &with_attributes, span.clone());
                self.html.enter();
                self.piece(Piece::HeadingStart(self.body.headings.len() - 1));
                self.walk(&with_attributes);
                self.end(&tag.to_end());
            }
            Tag::Link { link_type: LinkType::ReferenceUnknown | LinkType::CollapsedUnknown, .. } => {
                self.undefined_link(inside, span)
            }
            Tag::Link { link_type, dest_url, title, .. } => {
                let mailto = if *link_type == LinkType::Email { "mailto:" } else { "" };
                let link = self.link(&format!("{mailto}{dest_url}"), title, false, span);
                self.links += 1;
                self.html.enter();
                self.piece(Piece::LinkStart(link));
                return 1;
            }
            Tag::Table(alignments) => {
                self.make_way_for("table");
                self.html.enter();
                let label = table_label(inside);
                self.piece(Piece::TableStart { alignments: alignments.clone(), label });
                return 1;
            }
            other => {
                self.html.enter();
                self.piece(Piece::Markdown(Event::Start(other.clone())));
                return 1;
            }
        }
        inside.len() + 2
    }

    fn end(&mut self, tag: &TagEnd) {
        self.close_html();
        let piece = match tag {
            TagEnd::Heading(_) => {
                let index = self.body.pieces.iter().rev().find_map(|piece| match piece {
                    Piece::HeadingStart(index) => Some(*index),
                    _ => None,
                });
                Piece::HeadingEnd(index.unwrap_or_default())
            }
            TagEnd::Link => {
                self.links = self.links.saturating_sub(1);
                Piece::LinkEnd
            }
            TagEnd::BlockQuote(kind) => match self.quotes.pop() {
                Some(Quote::Alert) => Piece::AlertEnd,
                _ => Piece::Markdown(Event::End(TagEnd::BlockQuote(*kind))),
            },
            other => Piece::Markdown(Event::End(*other)),
        };
        self.piece(piece);
    }

    /// What the author wrote in a range; nothing for what another file has brought in.
    pub(super) fn written(&self, range: &Range<usize>) -> &'a str {
        self.source.get(range.clone()).unwrap_or_default()
    }

    pub(super) fn piece(&mut self, piece: Piece) {
        self.body.pieces.push(piece);
    }

    pub(super) fn link(
        &mut self,
        destination: &str,
        title: &str,
        is_image: bool,
        whole: &Range<usize>,
    ) -> usize {
        let [start, end] = [whole.start, whole.end].map(|at| self.source.floor_char_boundary(at));
        let whole = &(start..end.max(start));
        let written = self.written(whole);
        let span =
            written.rfind(destination).filter(|_| !destination.is_empty()).map_or(whole.clone(), |found| {
                let start = whole.start + found;
                start..start + destination.len()
            });
        if destination.contains("{{") && !self.is_raw(whole.start) {
            self.body.problems.push(foreign::unfilled("{{ … }}", span.clone()));
        }
        let folder =
            self.parts.get(&whole.start).filter(|_| whole.is_empty()).map(|folder| (*folder).to_owned());
        let link =
            Link { destination: destination.to_owned(), title: title.to_owned(), is_image, span, folder };
        self.body.links.push(link);
        self.body.links.len() - 1
    }

    /// What a heading says. Braces at its end that hold no attributes are words, which the library takes away.
    fn with_attributes(&self, tag: &Tag<'_>, inside: &[Located], span: &Range<usize>) -> Vec<Located> {
        let mut inside = inside.to_vec();
        let Tag::Heading { id: None, classes, attrs, .. } = tag else { return inside };
        if classes.is_empty() && !attrs.is_empty() && attrs.iter().all(|(_, value)| value.is_none()) {
            let written = self.written(span).lines().next().unwrap_or_default();
            if let Some(start) = written.rfind('{') {
                let braces = written[start..].trim_end().trim_end_matches('#').trim_end();
                let place = span.start + start..span.start + start + braces.len();
                inside.push((Event::Text(format!(" {braces}").into()), place));
            }
        }
        inside
    }

    fn heading(&mut self, tag: &Tag<'_>, inside: &[Located], span: Range<usize>) -> String {
        let Tag::Heading { level, id: said, .. } = tag else { return String::new() };
        let level = *level as u8;
        let text = name(inside.iter().map(|(event, _)| event));
        let text = attributes::without_icons(&text).unwrap_or(text);
        let id = match said.as_deref().filter(|id| !id.is_empty()) {
            Some(id) => self.slugs.said(id),
            None => self.slugs.next(&text),
        };
        let has_formula = inside.iter().any(|(event, _)| matches!(event, Event::InlineMath(_)));
        let text = if has_formula { self.readable(inside) } else { text };
        let heading = Heading { level, text: text.trim().to_owned(), id: id.clone(), span };
        self.body.headings.push(heading);
        id
    }

    /// What a heading says, with its formulas in plain characters: for outlines and titles, which hold no markup.
    fn readable(&mut self, inside: &[Located]) -> String {
        let events = inside.iter().map(|(event, span)| {
            let Event::InlineMath(tex) = event else { return event.clone() };
            let behind = self.source.get(span.end..).unwrap_or_default();
            if !math::is_marked(tex) && !math::is_formula(tex, behind, self.options.dialect) {
                return Event::Text(format!("${tex}$").into());
            }
            let (tex, macros) =
                (tex.trim_matches('`'), self.macros.get_or_insert_with(|| Macros::new(self.definitions)));
            Event::Text(
                math::mathml(tex, false, macros).map_or(tex.to_owned(), |mathml| math::plain(&mathml)).into(),
            )
        });
        name(&events.collect::<Vec<_>>())
    }

    /// A text with its bare addresses as links, its emoji, and without lists of attributes.
    fn text(&mut self, text: &str, span: &Range<usize>) {
        let is_behind = matches!(
            self.body.pieces.last(),
            Some(Piece::Image { .. } | Piece::LinkEnd | Piece::Markdown(Event::Code(_) | Event::End(_)))
        );
        let is_under =
            self.body.pieces.last() == Some(&Piece::Markdown(Event::SoftBreak)) && attributes::is_line(text);
        // VitePress allows a blank before one that ends its line.
        let text =
            Some(text.trim_start()).filter(|list| is_behind && attributes::is_line(list)).unwrap_or(text);
        let taken = if is_behind || is_under { attributes::length(text) } else { 0 };
        if let Some(Piece::Image { attributes, .. }) = self.body.pieces.last_mut().filter(|_| taken > 0)
            && attributes.is_empty()
        {
            *attributes = attributes::sizes(&text[..taken]);
        }
        if let Some(id) = attributes::id(&text[..taken]) {
            self.anchor(id);
        }
        // A cell of a table has its list at its end.
        let last = text.rfind(" {:").filter(|at| *at >= taken && attributes::is_line(&text[at + 1..]));
        let is_in_cell =
            || self.source.get(span.end..).is_some_and(|rest| rest.trim_start_matches(' ').starts_with('|'));
        let text = &text[..last.filter(|_| is_in_cell()).unwrap_or(text.len())];
        let without_icons = attributes::without_icons(&text[taken..]);
        if without_icons.is_some() {
            self.body.problems.push(foreign::icon(span.clone()));
        }
        let text = without_icons.as_deref().unwrap_or(&text[taken..]);
        if self.links > 0 || self.is_inside("a") {
            return self.plain(text);
        }
        let mut at = 0;
        for (range, address) in attributes::addresses(text) {
            self.plain(&text[at..range.start]);
            let link = self.link(&address, "", false, span);
            self.piece(Piece::LinkStart(link));
            // As it was written: what marks a dash in a text is a part of an address.
            self.piece(Piece::Address(text[range.clone()].to_owned()));
            self.piece(Piece::LinkEnd);
            at = range.end;
        }
        self.plain(&text[at..]);
    }

    /// A place that links can name. The empty link of `[](){#id}` is only there to carry it.
    fn anchor(&mut self, id: &str) {
        if let [.., Piece::LinkStart(_), Piece::LinkEnd] = self.body.pieces[..] {
            self.body.pieces.truncate(self.body.pieces.len() - 2);
        }
        let id = self.slugs.said(id);
        self.piece(Piece::Html(format!("<span id=\"{id}\"></span>")));
        self.body.ids.push(id);
    }

    /// Warns where some prose has a macro.
    pub(super) fn tell_macro(&mut self, text: &str, span: &Range<usize>) {
        let Some((found, kind)) = self.options.dialect.first_macro(text) else { return };
        if self.is_raw(span.start) || self.is_verbatim() {
            return;
        }
        self.body.is_incomplete |= found == text.trim();
        let start = span.start + self.written(span).find(found).unwrap_or(0);
        let problem = foreign::unfilled(kind, start..start + found.len());
        // This one is as often a placeholder for the reader.
        self.body.problems.push(if found.starts_with('<') { problem.note() } else { problem });
    }

    /// Whether a place lies between `{% raw %}` and its end, where braces are meant as they are.
    fn is_raw(&self, at: usize) -> bool {
        let edges = self.raw_edges.get_or_init(|| {
            let starts = self.source.match_indices("{%").map(|(start, _)| start);
            starts.filter(|start| foreign::raw_edge(&self.source[*start..]).is_some()).collect()
        });
        edges.partition_point(|edge| *edge <= at) % 2 == 1
    }

    fn undefined_link(&mut self, inside: &[Located], span: &Range<usize>) {
        let message = "a link `[…][name]` names what only another tool can find: only its text is shown";
        let problem = Problem::warning("unsupported", span.clone(), message.to_owned());
        self.body.problems.push(problem.hint("say on the page where it leads: `[name]: address`"));
        self.walk(inside);
    }

    fn plain(&mut self, text: &str) {
        if !text.is_empty() {
            self.piece(Piece::Markdown(Event::Text(attributes::with_emoji(text).into())));
        }
    }

    /// A formula, if it is one: prices have the same signs around them.
    fn inline_math(&mut self, tex: &str, span: &Range<usize>) {
        let behind = self.source.get(span.end..).unwrap_or_default();
        if math::is_marked(tex) || math::is_formula(tex, behind, self.options.dialect) {
            return self.math(tex.trim_matches('`'), false, span);
        }
        self.piece(Piece::Markdown(Event::Text("$".into())));
        self.inline_fragment(tex, span.start + 1);
        self.piece(Piece::Markdown(Event::Text("$".into())));
    }

    fn math(&mut self, tex: &str, is_block: bool, span: &Range<usize>) {
        if tex.trim().is_empty() {
            let written = self.written(span).to_owned();
            return self.piece(Piece::Markdown(Event::Text(written.into())));
        }
        match math::mathml(tex, is_block, self.macros.get_or_insert_with(|| Macros::new(self.definitions))) {
            Ok(mathml) if mathml.is_empty() => {}
            Ok(mathml) => self.piece(Piece::Math { tex: tex.trim().to_owned(), mathml, is_block }),
            // Without a command, and in a project without formulas, it was rather a line for a shell.
            Err(_)
                if !is_block
                    && !self.options.dialect.has_formulas
                    && tex.starts_with('{')
                    && !tex.contains('\\') =>
            {
                self.piece(Piece::Markdown(Event::Text(format!("${tex}$").into())));
            }
            Err(message) => {
                let hint = match message.contains("Unknown command") {
                    true => {
                        "its source is shown; `\\newcommand` defines it, on the page or in `macros.tex` beside `site.toml`"
                    }
                    false => "its source is shown",
                };
                self.body.problems.push(
                    Problem::warning("math", span.clone(), format!("this formula can't be read: {message}"))
                        .hint(hint),
                );
                self.piece(Piece::Markdown(Event::Code(tex.trim().to_owned().into())));
            }
        }
    }

    fn finish(mut self) -> Body {
        self.close_html();
        self.name_raw_headings();
        if self.options.dialect.syntax().tab_and_term_ids {
            self.name_tabs_and_terms();
        }
        self.body
    }

    /// Gives tabs and defined terms the ids that MkDocs and mdBook give them, where no heading has that id.
    fn name_tabs_and_terms(&mut self) {
        let pieces = std::mem::take(&mut self.body.pieces);
        let mut taken: HashSet<String> = self.body.ids.iter().cloned().collect();
        for (place, piece) in pieces.iter().enumerate() {
            self.piece(piece.clone());
            if !matches!(piece, Piece::TabStart | Piece::Markdown(Event::Start(Tag::DefinitionListTitle))) {
                continue;
            }
            let words = pieces[place + 1..].iter().map_while(|piece| match piece {
                Piece::Markdown(Event::End(TagEnd::DefinitionListTitle)) => None,
                Piece::Markdown(event) => Some(event),
                _ => None,
            });
            let id = authors_id(&slug(&plain_text(words)));
            if !id.is_empty() && !self.slugs.has(&id) && taken.insert(id.clone()) {
                self.anchor(&id);
            }
        }
    }

    /// Parses text found inside raw HTML and adds its pieces.
    pub(super) fn fragment(&mut self, text: &str, place: impl Fn(Range<usize>) -> Range<usize>) {
        let events = events(text, self.options.dialect, place);
        self.walk(&events);
    }

    /// The definitions of the links that a fragment names, to stand under it.
    fn definitions_for(&self, text: &str) -> String {
        const DEFINITION_MAX: usize = 512;
        let names = text.split('[').skip(1).filter_map(|rest| Some(rest.split_once(']')?.0.to_lowercase()));
        let lines = names.collect::<BTreeSet<_>>().into_iter().filter_map(|name| {
            let defined = self.defined.get_or_init(|| {
                let lines =
                    self.source.lines().rev().map(str::trim).filter(|line| line.len() <= DEFINITION_MAX);
                let named = lines.filter_map(|line| {
                    let (name, address) = link_definition(line)?;
                    (!name.starts_with('^') && !address.is_empty() && !address.contains([' ', '<']))
                        .then_some((name, line))
                });
                named.collect()
            });
            defined.get(&name).map(|line| format!("\n\n{line}"))
        });
        lines.collect()
    }

    /// As [`Walker::fragment`], for the inside of a line: no paragraphs, lists or headings.
    pub(super) fn inline_fragment(&mut self, text: &str, offset: usize) {
        // Behind a full stop nothing begins a list or a heading; it is taken away again.
        let guarded = format!(".{text}{}", self.definitions_for(text));
        // What was brought in has no room in the file.
        let first = &text[..text.ceil_char_boundary(1)];
        let room = if self.written(&(offset..offset + first.len())) == first { text.len() } else { 0 };
        let in_file = |at: usize| offset + at.saturating_sub(1).min(room);
        let mut events =
            events(&guarded, self.options.dialect, |range| in_file(range.start)..in_file(range.end));
        events.retain(|(event, _)| {
            !matches!(event, Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph))
        });
        if let Some((Event::Text(first), _)) = events.first_mut() {
            *first = first.strip_prefix('.').unwrap_or(first).to_owned().into();
        }
        self.walk(&events);
    }
}

fn table_label(inside: &[Located]) -> String {
    let head = inside.iter().take_while(|(event, _)| !matches!(event, Event::End(TagEnd::TableHead)));
    let mut cells: Vec<String> = Vec::new();
    for (event, _) in head {
        match event {
            Event::Start(Tag::TableCell) => cells.push(String::new()),
            Event::Text(text) | Event::Code(text) => {
                if let Some(cell) = cells.last_mut() {
                    cell.push_str(text);
                }
            }
            _ => {}
        }
    }
    cells.retain(|cell| !cell.trim().is_empty());
    cells.join(", ")
}

/// Words of a text: runs without blanks that hold a letter or a digit. Where a script has no blanks, as much text as takes
/// the time of a word: two characters of Chinese or Japanese, five of Thai.
#[must_use]
pub fn words(text: &str) -> usize {
    // Of the run between blanks that is being read.
    let (mut words, mut fifths, mut has_others) = (0, 0, false);
    for character in text.chars().chain([' ']) {
        match character {
            _ if character.is_ascii_alphanumeric() => has_others = true,
            _ if character.is_whitespace() => {
                words += fifths / 10 + usize::from(has_others || (1..10).contains(&fifths));
                (fifths, has_others) = (0, false);
            }
            _ if !is_letter(character) => {}
            _ if is_ideograph(character) => fifths += 5,
            '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' => fifths += 2,
            _ => has_others = true,
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use super::words;

    #[test]
    fn text_without_blanks_takes_its_time_too() {
        assert_eq!(words("Raft elects a leader — 5 servers."), 6);
        assert_eq!(words("過半数の票が必要です。"), 5);
        assert_eq!(words("票"), 1);
        assert_eq!(words(&"主从复制".repeat(910)), 1820);
        assert_eq!(words("과반수가 필요합니다"), 2);
    }
}
