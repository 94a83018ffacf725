//! Sanitizes and balances raw HTML in a body, and parses its text as Markdown where the author intends that.

use std::ops::Range;

use foldhash::HashSet;
use pulldown_cmark::{Event, Parser};

use crate::base::web::allow_list::Resource;
use crate::base::web::url::is_address;
use crate::markdown::admonitions::{self, ContainerKind};
use crate::markdown::body::{Walker, words};
use crate::markdown::components::KEEPS_CLASS;
use crate::markdown::html::{self, Tag, Token, Verdict};
use crate::markdown::image_layout::ImageLayout;
use crate::markdown::mapped_text::MappedText;
use crate::markdown::prepare::{self, Marker};
use crate::markdown::{
    DEPTH_MAX, LINK_CLASS, Piece, Problem, TAB_LINK, Value, attributes, authors_id, embeds, foreign,
};

/// The placeholder name that represents an admonition, collapsible section or tab on the stack of open HTML elements.
const CONTAINER: &str = "\u{1}";

/// Like [`CONTAINER`], for a container in which each code block is a tab.
const CODE_TABS: &str = "\u{1}tabs";

/// The maximum distance from a player's start tag at which its end tag is found.
const MAX_FALLBACK_BYTES: usize = 2_048;

/// The number of bytes of a start tag that are searched for `v-pre`.
const V_PRE_SEARCH_BYTES: usize = 80;

/// The state of raw HTML processing, including the open elements and any element whose content is being dropped.
#[derive(Debug, Default)]
pub(in crate::markdown) struct RawHtml {
    open: Vec<Open>,
    /// The number of Markdown containers open around the current event.
    depth: usize,
    /// The dropped element whose contents are being skipped.
    skipped_element: Option<String>,
    /// The names of omitted components, whose end tags are omitted too.
    components: HashSet<String>,
    /// Whether a `<p>` in the current HTML block is left open to wrap later paragraphs. HTML doesn't allow nested
    /// paragraphs, so it is written as a `<div>`.
    holds_paragraphs: bool,
    /// Whether a tag in this block has declared that its text is Markdown.
    holds_markdown: bool,
    /// The span of an invisible element's start tag, if no tag has followed it yet, and the number of pieces at that point.
    invisible: Option<(Range<usize>, usize)>,
}

#[derive(Debug)]
struct Open {
    name: String,
    depth: usize,
    span: Range<usize>,
    /// The pieces that close the element.
    end: Vec<Piece>,
    placeholder: Option<Placeholder>,
}

/// A start tag in a sentence, such as `<time>`, which is shown as text unless it has an end tag.
#[derive(Debug)]
struct Placeholder {
    /// The index of the tag's piece.
    piece: usize,
    written: String,
}

impl RawHtml {
    /// Records the start of a Markdown container.
    pub(in crate::markdown) fn enter(&mut self) {
        self.depth += 1;
    }

    /// Whether text is being skipped because its enclosing element was dropped.
    pub(in crate::markdown) fn is_swallowing(&self) -> bool {
        self.skipped_element.is_some()
    }
}

impl Walker<'_> {
    /// Ends a Markdown container and closes all elements opened inside it.
    pub(in crate::markdown) fn close_html(&mut self) {
        self.report_invisible_content(None);
        let depth = self.html.depth;
        while let Some(open) = self.html.open.pop_if(|open| open.depth >= depth) {
            if self.show_as_placeholder(&open) {
                continue;
            }
            if !html::end_is_optional(&open.name) && !open.name.starts_with(CONTAINER) {
                let effect =
                    if html::hides_content(&open.name) { ", so it hides the text after it" } else { "" };
                let message = format!("`<{}>` is never closed{effect}", open.name);
                let problem = Problem::warning("unbalanced-tag", open.span.clone(), message);
                let problem = problem.hint("add a closing tag at the same indentation as the opening tag");
                // Browsers also close unclosed elements implicitly, so this is only advice. The exception is
                // `<details>`, which would hide everything after it.
                self.body.problems.push(if open.name == "details" { problem } else { problem.advice() });
            }
            self.body.pieces.extend(open.end);
        }

        self.html.skipped_element = None;
        self.html.depth = depth.saturating_sub(1);
    }

    /// Replaces the start tag of an element that was never closed with its text, if it is a placeholder. Returns whether
    /// it was.
    fn show_as_placeholder(&mut self, open: &Open) -> bool {
        let Some(Placeholder { piece, written }) = &open.placeholder else { return false };
        let Some([start, content @ ..]) = self.body.pieces.get_mut(*piece..) else { return false };
        // A table that has cells is a real one.
        let is_cell = |piece: &Piece| matches!(piece, Piece::Html(tag) if tag == "</td>" || tag == "</th>");
        if content.iter().any(is_cell) {
            return false;
        }

        *start = Piece::Markdown(Event::Text(written.clone().into()));
        self.report_placeholder(written, open.span.clone());
        true
    }

    /// Sanitizes raw HTML and adds it to the body. `is_block` is true for an HTML block, which may contain whole lines
    /// of text.
    pub(in crate::markdown) fn raw_html(&mut self, raw: &MappedText, is_block: bool) {
        if let Some(number) = prepare::mark(raw.text.trim()) {
            return self.mark(number, raw.in_file(&(0..raw.text.len())));
        }

        let tokens = html::tokens(&raw.text);
        // A component, text or comment counts as `<p>`, so that it isn't taken for a placeholder below.
        let first_tag = tokens.iter().find_map(|(token, _)| match token {
            Token::Open(tag) if self.is_component(tag) => Some("p"),
            Token::Open(tag) => Some(tag.name.as_str()),
            Token::Close(name) if self.html.components.contains(name) => Some("p"),
            Token::Close(name) => Some(name.as_str()),
            Token::Text(text) if text.trim().is_empty() => None,
            Token::Text(_) | Token::RawText(_) | Token::Comment => Some("p"),
        });

        if is_block && first_tag.is_some_and(|name| html::verdict(name) == Verdict::Text) {
            // A block that starts with a placeholder such as `<node-name>` is prose. Escape the `<` and parse the block
            // again as Markdown.
            let indent = raw.text.len() - raw.text.trim_start().len();
            let escaped = format!("\\{}", &raw.text[indent..]);
            // Converts an offset in `escaped`, which has a backslash in place of the indentation, to one in `raw`.
            let unescaped = |at: usize| at.saturating_sub(1) + indent;
            let tag = indent..raw.text[indent..].find('>').map_or(indent + 1, |end| indent + end + 1);
            self.unknown_tag(&raw.text[tag.clone()], raw.in_file(&tag));
            return self
                .fragment(&escaped, |range| raw.in_file(&(unescaped(range.start)..unescaped(range.end))));
        }

        self.html.holds_paragraphs =
            is_block && !tokens.iter().any(|(token, _)| *token == Token::Close("p".to_owned()));
        if is_block {
            // A declaration that text is Markdown lasts only until the next HTML block.
            self.html.holds_markdown = false;
        }

        let start = self.body.pieces.len();
        let is_row = is_block && self.html.depth == 0 && self.html.open.is_empty() && is_image_row(&tokens);
        for (token, range) in tokens {
            self.token(token, raw, range, is_block);
        }
        // Without a wrapper, each image would be a row of the page's grid.
        if is_row && self.html.open.is_empty() {
            self.body.pieces.insert(start, Piece::Html("<div data-flow=\"text\">".to_owned()));
            self.piece(Piece::Html("</div>\n".to_owned()));
        }
    }

    /// Adds the token at `range` in `raw` to the body, unless it is inside a dropped element.
    fn token(&mut self, token: Token<'_>, raw: &MappedText, range: Range<usize>, is_block: bool) {
        if let Some(skipped) = &self.html.skipped_element {
            if token == Token::Close(skipped.clone()) {
                self.html.skipped_element = None;
            }
            return;
        }

        self.report_invisible_content(Some(&token));
        let span = raw.in_file(&range);
        match token {
            Token::Comment => self.comment(&raw.text[range], span),
            Token::RawText(text) if self.options.trust_raw_html => self.piece(Piece::Html(text.to_owned())),
            Token::Text(text) if is_block && self.is_markdown() => self.markdown_line(text, span.start),
            Token::Text(text) | Token::RawText(text) => {
                self.body.words += words(text);
                self.report_macro(text, &span);
                self.piece(Piece::Html(text.replace('<', "&lt;")));
            }
            Token::Open(tag) => {
                self.open_tag(&tag, span.clone(), is_block);
                self.read_question_id(&tag, span.clone());
                let is_sanitized = !self.options.trust_raw_html
                    && matches!(html::verdict(&tag.name), Verdict::Keep | Verdict::Unwrap);
                let has_content = !html::is_void(&tag.name) && !tag.source.ends_with("/>");
                if is_sanitized && has_content && tag.invisibility().is_some() {
                    self.html.invisible = Some((span, self.body.pieces.len()));
                }
            }
            Token::Close(name) => self.close_tag(&name, &raw.text[range], span),
        }
    }

    /// Stops the build if the last start tag was invisible, unless `next` closes it at once. Invisible elements are
    /// removed when a page is loaded, so this one is in an included file that isn't Markdown, or has a malformed tag.
    fn report_invisible_content(&mut self, next: Option<&Token<'_>>) {
        let Some((span, pieces)) = self.html.invisible.take() else { return };
        if !matches!(next, Some(Token::Close(_))) || self.body.pieces.len() > pieces {
            let message = "cannot omit the text of this invisible element".to_owned();
            let hint = "write the element as `<div hidden>…</div>` in a Markdown file, or remove it";
            self.body.problems.push(Problem::broken_marker(span, message, hint));
        }
    }

    /// Handles a comment, which may be the marker of a container.
    fn comment(&mut self, comment: &str, span: Range<usize>) {
        if let Some(number) = prepare::mark(comment) {
            self.mark(number, span);
        } else if comment.starts_with("<!--") && !comment.ends_with("-->") && !comment.ends_with("--!>") {
            let message = "this comment is never closed, so it hides the text after it".to_owned();
            let problem = Problem::warning("unbalanced-tag", span, message).hint("close it with `-->`");
            // An unclosed comment within a single paragraph probably hides only what the author meant to hide, so it is
            // only advice.
            let hides_more = comment.trim_end().lines().any(|line| line.trim().is_empty());
            self.body.problems.push(if hides_more { problem } else { problem.advice() });
        }
    }

    /// Whether the text between tags is Markdown here.
    fn is_markdown(&self) -> bool {
        let is_mdx = self.is_mdx && !self.is_inside("pre") && !self.is_inside("code");
        is_mdx || self.html.holds_markdown || self.is_inside("summary")
    }

    /// Whether an element or container with this name is open.
    pub(in crate::markdown) fn is_inside(&self, name: &str) -> bool {
        self.html.open.iter().any(|open| open.name == name)
    }

    /// Whether the current position is inside `<code>` or a `v-pre` element, where braces are literal text rather than
    /// macros.
    pub(in crate::markdown) fn is_verbatim(&self) -> bool {
        self.html.open.iter().any(|open| {
            let start = self.source.get(open.span.start..).unwrap_or_default();
            let searched = &start[..start.floor_char_boundary(V_PRE_SEARCH_BYTES)];
            open.name == "code" || searched.split(['>', '\n']).next().is_some_and(|tag| tag.contains("v-pre"))
        })
    }

    /// Whether a code block at this position is a tab.
    pub(in crate::markdown) fn is_code_tab(&self) -> bool {
        self.html.open.last().is_some_and(|open| open.name == CODE_TABS)
    }

    /// Opens or closes the admonition, collapsible section or tab that the marker with this number represents.
    fn mark(&mut self, number: usize, span: Range<usize>) {
        let boxes = self.boxes;
        match boxes.get(number) {
            None => {}
            Some((Marker::Outline(levels), _)) => self.outline_placeholder(levels.clone()),
            Some((Marker::Start { kind, title, title_at, link }, _)) => {
                // The tab joins this empty group instead of the group before it, which may have another key.
                if link.is_some() {
                    self.body.pieces.extend([Piece::TabsStart, Piece::TabsEnd]);
                }
                let mut end = self.container_start(kind, title, *title_at);
                if let Some(key) = link {
                    end.insert(0, Piece::Html(format!("{TAB_LINK}{key}-->")));
                }

                let name = if *kind == ContainerKind::CodeTabs { CODE_TABS } else { CONTAINER };
                let depth = self.html.depth;
                self.html.open.push(Open { name: name.to_owned(), depth, span, end, placeholder: None });
            }
            Some((Marker::End, _)) => {
                let depth = self.html.depth;
                let is_container = |open: &Open| open.depth == depth && open.name.starts_with(CONTAINER);
                let Some(opened) = self.html.open.iter().rposition(is_container) else { return };
                for open in self.html.open.split_off(opened).into_iter().rev() {
                    self.body.pieces.extend(open.end);
                }
            }
        }
    }

    /// Gives each `<h2>` to `<h6>` without an id the same id as GitHub and mdBook do, so that links to it resolve.
    pub(in crate::markdown) fn name_raw_headings(&mut self) {
        let is_heading_tag = |html: &str, start: &str| {
            html.strip_prefix(start).and_then(|rest| rest.get(..2)).is_some_and(html::is_heading)
        };

        // The index of the start tag of an open heading that needs an id, and its text so far.
        let mut open: Option<(usize, String)> = None;
        for index in 0..self.body.pieces.len() {
            match (&self.body.pieces[index], &mut open) {
                (Piece::Html(html), _) if is_heading_tag(html, "<") && !html.starts_with("<h1") => {
                    open = if html.contains(" id=") { None } else { Some((index, String::new())) };
                }
                (Piece::Html(html), Some((start, text))) if is_heading_tag(html, "</") => {
                    let id = self.slugs.next(text);
                    if let Piece::Html(tag) = &mut self.body.pieces[*start] {
                        tag.insert_str("<h2".len(), &format!(" id=\"{id}\""));
                    }
                    self.body.ids.push(id);
                    open = None;
                }
                (Piece::Html(html), Some((_, text))) if !html.starts_with('<') => text.push_str(html),
                (Piece::Markdown(Event::Text(more) | Event::Code(more)), Some((_, text))) => {
                    text.push_str(more)
                }
                _ => {}
            }
        }
    }

    /// Adds the text at `offset` as inline Markdown. Whitespace at either end becomes one space.
    fn markdown_line(&mut self, text: &str, offset: usize) {
        let trimmed = text.trim();
        let indent = text.len() - text.trim_start().len();
        if trimmed.is_empty() {
            return self.piece(Piece::Html(" ".to_owned()));
        }

        if indent > 0 {
            self.piece(Piece::Html(" ".to_owned()));
        }
        self.inline_fragment(trimmed, offset + indent);
        if text.ends_with(char::is_whitespace) {
            self.piece(Piece::Html(" ".to_owned()));
        }
    }

    /// Handles a start tag as a component, as trusted HTML, or according to the sanitizer's verdict.
    fn open_tag(&mut self, tag: &Tag<'_>, span: Range<usize>, is_block: bool) {
        self.html.holds_markdown |= tag.holds_markdown();

        // A self-closing `<Video />` is a component rather than the HTML element `<video>`. `<VIDEO>` and `<Br/>` are
        // still HTML.
        let has_lowercase = tag.source[1..=tag.name.len()].contains(char::is_lowercase);
        if self.is_component(tag) && has_lowercase && tag.source.ends_with("/>") && !html::is_void(&tag.name)
        {
            return self.component(tag, span, is_block);
        }

        if tag.name == "summary" {
            self.body.summaries.push(span.clone());
        }

        if self.options.trust_raw_html && html::verdict(&tag.name) != Verdict::Text {
            self.check_trusted(tag, &span);
            self.piece(Piece::Html(tag.source.to_owned()));
            if self.is_self_closed_embed(tag, &span) {
                self.piece(Piece::Html(format!("</{}>", tag.name)));
            }
            return;
        }

        // In these elements, `<source>`, `<track>` and `<area>` are real, although they have no end tags.
        let is_in_media = ["audio", "map", "picture", "video"].iter().any(|name| self.is_inside(name));
        let may_be_placeholder =
            !is_block && tag.is_bare() && html::may_be_placeholder(&tag.name) && !is_in_media;
        match html::verdict(&tag.name) {
            Verdict::Text if self.is_component(tag) => self.component(tag, span, is_block),
            Verdict::Text => {
                self.unknown_tag(tag.source, span);
                self.body.words += 1;
                self.piece(Piece::Markdown(Event::Text(tag.source.to_owned().into())));
            }
            _ if may_be_placeholder && !self.has_end_tag(&tag.name) && tag.name != "table" => {
                self.report_placeholder(tag.source, span);
                self.piece(Piece::Markdown(Event::Text(tag.source.to_owned().into())));
            }
            // `<template>` marks a component's slot. Omit the tag but render its content, like the rest of the
            // component's content.
            Verdict::Drop if tag.name == "template" && self.options.dialect.has_components => {}
            Verdict::Drop => self.drop(tag, span),
            Verdict::Keep => self.keep(tag, span, may_be_placeholder),
            Verdict::Unwrap => {}
        }
    }

    /// Guesses whether a tag is a site-specific component, rather than HTML or a placeholder such as `<Your Name>`.
    fn is_component(&self, tag: &Tag<'_>) -> bool {
        let is_capital = tag.source[1..].starts_with(|first: char| first.is_ascii_uppercase());
        let has_value = tag.attributes.iter().any(|(_, value)| !value.is_empty());
        let is_self_closing = tag.source.ends_with("/>");
        let has_components = self.options.dialect.has_components;

        // A hyphen alone is not enough, because `<node-name>` may be a placeholder.
        if tag.name.contains('-') && (has_value || has_components || is_self_closing) {
            return true;
        }
        if has_value && has_components && html::verdict(&tag.name) == Verdict::Text {
            return true;
        }

        // A capitalized name needs more evidence, either from the page's syntax or from the tag itself.
        let is_certain = self.is_mdx || has_components && tag.source.contains(char::is_lowercase);
        let is_placeholder = || tag.is_bare() && !self.has_end_tag(&tag.name);

        is_capital && !is_placeholder() && (is_certain || !tag.attributes.is_empty() || is_self_closing)
    }

    /// Omits a component's tag, rendering any readable text in its attributes and reporting lost content.
    fn component(&mut self, tag: &Tag<'_>, span: Range<usize>, is_block: bool) {
        self.html.components.insert(tag.name.clone());
        let words = foreign::words(tag);
        if !words.is_empty() {
            let (start, end) = if is_block { ("<p>", "</p>\n") } else { ("", "") };
            self.piece(Piece::Html(start.to_owned()));
            self.inline_fragment(&words, span.start);
            self.piece(Piece::Html(end.to_owned()));
        }

        let following = self.source.get(span.end..).unwrap_or_default();
        let is_empty = following.trim_start().starts_with("</");
        self.body.problems.extend(foreign::unknown_component(tag, is_empty, span));
    }

    /// Handles an element that the sanitizer rejects. A frame may be embedded or become a link; anything else is
    /// removed.
    fn drop(&mut self, tag: &Tag<'_>, span: Range<usize>) {
        // An `<iframe>` whose host is not allowed is replaced by a link to its URL.
        let url = tag.attribute("src").filter(|url| tag.name == "iframe" && is_address(url));
        match url {
            // If the guard succeeds, it has already added the frame.
            _ if self.embed_frame(tag, &span) => {}
            Some(url) => self.link_to(url, tag.attribute("title"), &span),
            // A Vue `<script setup>` only imports components, which are reported where they are used.
            None if tag.name == "script" && tag.attribute("setup").is_some() => {}
            None if html::is_document_structure(&tag.name) => {}
            None => {
                let message = format!("`<{}>` is not allowed and was removed", tag.name);
                let problem = embeds::with_remedy(
                    removal_warning(span.clone(), &message, html::diagnostic_group(&tag.name)),
                    tag,
                );

                // With `trust_raw_html`, a tag that is never closed would hide the rest of the page.
                let is_unclosed = tag.is_bare() && html::is_opaque(&tag.name) && !self.has_end_tag(&tag.name);
                let problem = if is_unclosed {
                    problem.hint("it has no closing tag; to show it as text, format it as `code`")
                } else {
                    problem
                };

                let has_fallback = self.written(&(0..span.start)).trim_end().ends_with("</noscript>");
                // A removed script gets only a note if it merely supports components, which are reported where they are
                // used, or if it has a `<noscript>` fallback.
                let is_presentation = html::is_presentation(tag)
                    || tag.name == "script" && (self.options.dialect.has_components || has_fallback);
                self.body.problems.push(if is_presentation { problem.note() } else { problem });
            }
        }

        // Skip the element's content only if it has an end tag. Otherwise, a tag such as `<title>` is a placeholder,
        // and the text after it is prose.
        let has_content = || matches!(tag.name.as_str(), "script" | "style") || self.has_end_tag(&tag.name);
        if html::is_opaque(&tag.name) && !tag.source.ends_with("/>") && has_content() {
            self.html.skipped_element = Some(tag.name.clone());
        }
    }

    fn link_to(&mut self, url: &str, words: Option<&str>, span: &Range<usize>) {
        let link = self.link(&html::unescaped(url), "", false, span);
        self.piece(Piece::LinkStart(link));
        let words = words.filter(|words| !words.trim().is_empty()).unwrap_or(url);
        self.piece(Piece::Address(html::unescaped(words)));
        self.piece(Piece::LinkEnd);
    }

    /// Closes the elements that a browser would implicitly close at a start tag with this name.
    pub(in crate::markdown) fn close_implied_by(&mut self, name: &str) {
        let depth = self.html.depth;
        let is_ended = |open: &mut Open| open.depth == depth && html::ends(name, &open.name);
        while let Some(open) = self.html.open.pop_if(is_ended) {
            self.body.pieces.extend(open.end);
        }
    }

    /// Adds the sanitized start tag of an allowed element, and records the pieces that will close it.
    fn keep(&mut self, tag: &Tag<'_>, span: Range<usize>, may_be_placeholder: bool) {
        self.close_implied_by(&tag.name);
        // Skip a nested heading, because a browser would close the outer heading and then match its end tag to an
        // enclosing element.
        if html::is_heading(&tag.name) && self.html.open.iter().any(|open| html::is_heading(&open.name)) {
            return;
        }
        if self.html.open.len() >= DEPTH_MAX {
            return self.piece(Piece::Markdown(Event::Text(tag.source.to_owned().into())));
        }

        let (written, mut removed) = html::clean(tag);
        // The `image` method converts the style, and reports the declarations that it can't convert.
        removed.retain(|name| tag.name != "img" || name != "style");
        let classes: Vec<&str> = tag.attribute("class").unwrap_or_default().split_whitespace().collect();
        self.report_removed_styling(tag, &removed, &classes, &span);
        self.body.ids.extend(tag.attribute("id").or_else(|| tag.attribute("name")).map(authors_id));

        let placeholder = may_be_placeholder
            .then(|| Placeholder { piece: self.body.pieces.len(), written: tag.source.to_owned() });
        let Some(end) = self.write_element_start(tag, written, &classes, &span) else { return };
        let is_empty_wrapper = matches!(tag.name.as_str(), "div" | "span") && tag.source.ends_with("/>");
        if is_empty_wrapper || self.is_self_closed_embed(tag, &span) {
            self.body.pieces.extend(end);
        } else if !html::is_void(&tag.name) {
            let depth = self.html.depth;
            self.html.open.push(Open { name: tag.name.clone(), depth, span, end, placeholder });
        }
    }

    /// Adds the pieces that start an element, and returns those that will close it. `written` is the sanitized start
    /// tag. Returns `None` if the element is external video or audio that is replaced with a link.
    fn write_element_start(
        &mut self,
        tag: &Tag<'_>,
        written: String,
        classes: &[&str],
        span: &Range<usize>,
    ) -> Option<Vec<Piece>> {
        let url = tag.attribute("href").or_else(|| tag.attribute("src"));
        let safe_url = url.filter(|url| html::is_safe_url(&html::unescaped(url)));

        // The arms that don't return early are closed by the element's plain end tag.
        match (tag.name.as_str(), safe_url) {
            // Part of the URL could not be resolved, which has already been reported, so show only the text.
            ("a" | "img", Some(url)) if url.contains(foreign::GAP) => {
                let alternative = html::unescaped(tag.attribute("alt").unwrap_or_default());
                self.piece(Piece::Markdown(Event::Text(alternative.into())));
                return Some(Vec::new());
            }
            ("a", Some(url)) => {
                let link = self.link_of(tag, url, span);
                self.piece(Piece::LinkStart(link));
                if let Some(class) = kept_class(tag) {
                    self.body.pieces.push(Piece::Html(format!("{LINK_CLASS}{class}-->")));
                }
                return Some(vec![Piece::LinkEnd]);
            }
            ("img", Some(url)) => self.image(tag, url, span),
            ("video" | "audio", _) if self.link_to_external_video(tag, span) => return None,
            ("video" | "audio" | "source" | "track", _) => self.media(tag, span),
            // Wrap the summary's content in one `<span>`, because the style sheet lays it out as a single item beside
            // the disclosure marker.
            ("summary", _) => {
                self.piece(Piece::Html(written + "<span>"));
                return Some(vec![Piece::Html("</span></summary>".to_owned())]);
            }
            ("table", _) => {
                self.piece(Piece::Html(format!("{}{written}", Piece::RAW_TABLE)));
                return Some(vec![Piece::Html("</table></div>".to_owned())]);
            }
            ("p", _) if self.html.holds_paragraphs => {
                self.piece(Piece::Html(format!("<div data-raw{}", &written["<p".len()..])));
                return Some(vec![Piece::Html("</div>".to_owned())]);
            }
            // Convert the `<div>` to an admonition, because the original generator's style sheet renders these classes
            // as one.
            ("div", _)
                if self.options.dialect.tool.is_some()
                    && tag.attributes.iter().all(|(name, _)| name != "id")
                    && let Some(style) = admonitions::style_of_classes(classes) =>
            {
                self.piece(Piece::AlertStart(style));
                return Some(vec![Piece::AlertEnd]);
            }
            // Add `data-raw`, so that style sheets can distinguish the author's element from generated containers.
            ("div" | "section" | "center" | "article" | "aside", _) => {
                let (start, rest) = written.split_at(1 + tag.name.len());
                self.piece(Piece::Html(format!("{start} data-raw{rest}")));
            }
            _ => self.piece(Piece::Html(written)),
        }
        Some(vec![Piece::Html(format!("</{}>", tag.name))])
    }

    /// Whether a tag such as `<video />` has no end tag. Browsers ignore the slash, and would hide the rest of the page.
    fn is_self_closed_embed(&self, tag: &Tag<'_>, span: &Range<usize>) -> bool {
        if !html::hides_content(&tag.name) || !tag.source.ends_with("/>") {
            return false;
        }

        // Keep only the HTML of the text that follows, so that an end tag in Markdown code doesn't count.
        let rest = self.source.get(span.end..).unwrap_or_default();
        let markdown = format!("{}{}", tag.source, &rest[..rest.floor_char_boundary(MAX_FALLBACK_BYTES)]);
        let mut markup = String::new();
        for event in Parser::new(&markdown) {
            if let Event::Html(part) | Event::InlineHtml(part) = event {
                markup.push_str(&part);
            }
        }

        // The first token is the tag itself. It has an end tag if the next tag of the same name is one.
        let tokens = html::tokens(&markup);
        let next = tokens.iter().skip(1).find(|(token, _)| {
            matches!(token, Token::Open(Tag { name, .. }) | Token::Close(name) if *name == tag.name)
        });
        !matches!(next, Some((Token::Close(_), _)))
    }

    /// Reports an element's removed attributes, as well as draw.io diagrams and icon-font icons, which cannot be
    /// rendered.
    fn report_removed_styling(
        &mut self,
        tag: &Tag<'_>,
        removed: &[String],
        classes: &[&str],
        span: &Range<usize>,
    ) {
        // Skip Vue's `v-pre`, which only marks plain HTML. Report at most three attributes, because several on one tag
        // usually come from a single quoting mistake.
        for attribute in removed.iter().filter(|name| *name != "v-pre").take(3) {
            let message =
                format!("the attribute `{attribute}` of `<{}>` is not allowed and was removed", tag.name);
            let problem = removal_warning(span.clone(), &message, html::diagnostic_group(attribute));
            self.body.problems.push(if html::has_behavior(attribute) { problem } else { problem.note() });
        }

        if classes.contains(&"mxgraph") {
            let problem = Problem::warning(
                "unsupported",
                span.clone(),
                "embedded draw.io diagrams are not supported and are omitted".to_owned(),
            );
            self.body.problems.push(problem.hint("export the diagram as an image"));
        }

        if tag.name == "i" && classes.iter().any(|class| class.starts_with("fa-") || class.contains("icon")) {
            self.body.problems.push(foreign::icon(span.clone()));
        }
    }

    /// Replaces a `<video>` or `<audio>` element with a link if its source is on a host that is not allowed. Returns
    /// whether the element was replaced.
    fn link_to_external_video(&mut self, tag: &Tag<'_>, span: &Range<usize>) -> bool {
        let following = self.source.get(span.end..).unwrap_or_default();
        let content = following[..following.floor_char_boundary(MAX_FALLBACK_BYTES)]
            .split_once(&format!("</{}>", tag.name));
        let content = match content {
            Some((content, _)) if !tag.source.ends_with("/>") => Some(content),
            _ => None,
        };

        let url = tag.attribute("src").or_else(|| attributes::value(content?, "src"));
        let Some(url) = url.filter(|url| url.contains("//") && html::is_safe_url(url)) else {
            return false;
        };
        if self.allowed_url(Resource::Media, url, span).is_some() {
            return false;
        }

        self.link_to(url, tag.attribute("title"), span);
        self.html.skipped_element = content.map(|_| tag.name.clone());
        true
    }

    /// Adds an `<img>`.
    fn image(&mut self, tag: &Tag<'_>, url: &str, span: &Range<usize>) {
        let link = self.link_of(tag, url, span);
        let alternative = html::unescaped(tag.attribute("alt").unwrap_or_default());
        let attributes: Vec<_> = tag.attributes.iter().map(|(name, value)| (name.as_str(), *value)).collect();
        let layout = ImageLayout::read(&attributes);
        self.body.problems.extend(layout.problem(span));

        // A fragment in the URL selects a color scheme, which the renderer writes as the class.
        let mut attributes = layout.attributes();
        if !url.contains('#')
            && let Some(class) = kept_class(tag)
        {
            attributes.push_str(&format!(" class=\"{class}\""));
        }
        self.piece(Piece::Image { link, alternative, attributes });
    }

    /// Records the link of an `<a>` or an `<img>`, and returns its index. The renderer writes a new tag for the link,
    /// so any ID is moved to a separate `<span>`.
    fn link_of(&mut self, tag: &Tag<'_>, url: &str, span: &Range<usize>) -> usize {
        let id = tag.attribute("id").or_else(|| if tag.name == "a" { tag.attribute("name") } else { None });
        if let Some(id) = id.filter(|id| !id.is_empty()) {
            let anchor = Tag { name: "span".to_owned(), attributes: vec![("id".to_owned(), id)], source: "" };
            self.piece(Piece::Html(html::clean(&anchor).0 + "</span>"));
        }

        let title = html::unescaped(tag.attribute("title").unwrap_or_default());
        self.link(&html::unescaped(url), &title, tag.name == "img", span)
    }

    /// Adds a media element, and records the files that it refers to as links so that they are resolved and checked.
    fn media(&mut self, tag: &Tag<'_>, span: &Range<usize>) {
        let mut attributes = Vec::new();
        for (name, value) in html::allowed_attributes(tag).0 {
            let value = match name {
                "src" if let Some(source) = self.media_source(&value, span) => source,
                "src" => continue,
                "poster" => Value::Files(vec![(self.link(&value, "", true, span), String::new())]),
                "srcset" => {
                    let files = value.split(',').map(|candidate| {
                        let (url, size) = candidate.trim().split_once(' ').unwrap_or((candidate.trim(), ""));
                        (self.link(url, "", true, span), size.trim().to_owned())
                    });
                    Value::Files(files.collect())
                }
                _ => Value::Text(value),
            };
            attributes.push((name.to_owned(), value));
        }

        // Autoplay is removed, so the player needs controls.
        if tag.attribute("autoplay").is_some() && tag.attribute("controls").is_none() {
            attributes.push(("controls".to_owned(), Value::Text(String::new())));
        }
        self.piece(Piece::Media { name: tag.name.clone(), attributes });
    }

    /// Handles an end tag. That of a sanitized element must be in the same Markdown container as its start tag, and
    /// also closes the elements that are still open inside it.
    fn close_tag(&mut self, name: &str, written: &str, span: Range<usize>) {
        match html::verdict(name) {
            Verdict::Text => {
                if !self.html.components.contains(name) {
                    self.piece(Piece::Markdown(Event::Text(written.to_owned().into())));
                }
                return;
            }
            _ if self.options.trust_raw_html => return self.piece(Piece::Html(written.to_owned())),
            Verdict::Drop | Verdict::Unwrap => return,
            Verdict::Keep => {}
        }

        let depth = self.html.depth;
        let is_open = self.html.open.iter().any(|open| open.name == name && open.depth == depth);
        if !is_open {
            if !html::end_is_optional(name) && !html::is_void(name) {
                let problem = Problem::warning(
                    "unbalanced-tag",
                    span,
                    format!("`</{name}>` has no matching opening tag"),
                );
                self.body
                    .problems
                    .push(problem.hint("put the opening and closing tags at the same indentation").advice());
            }
            return;
        }

        while let Some(open) = self.html.open.pop() {
            if open.name != name && self.show_as_placeholder(&open) {
                continue;
            }
            self.body.pieces.extend(open.end);
            if open.name == name {
                break;
            }
        }
    }

    fn report_placeholder(&mut self, written: &str, span: Range<usize>) {
        self.report_literal_tag(format!("`{written}` has no closing tag"), span);
    }

    fn unknown_tag(&mut self, written: &str, span: Range<usize>) {
        self.report_literal_tag(format!("`{written}` is not an HTML element"), span);
    }

    fn report_literal_tag(&mut self, message: String, span: Range<usize>) {
        let problem = Problem::warning("unknown-tag", span, message);
        let problem = problem.hint("it is shown as text; format it as `code` if that is what you intended");
        self.body.problems.push(problem.one_of("unknown tags").note());
    }
}

/// Whether an HTML block has several images, and otherwise only inline markup, such as their links.
fn is_image_row(tokens: &[(Token<'_>, Range<usize>)]) -> bool {
    let is_inline = |name: &str| html::is_phrasing(name) || name == "source";
    let mut images = 0;
    for (token, _) in tokens {
        match token {
            Token::Open(tag) if tag.name == "img" => images += 1,
            Token::Open(Tag { name, .. }) | Token::Close(name) if is_inline(name) => {}
            Token::Text(text) if text.trim_ascii().is_empty() => {}
            Token::Comment => {}
            _ => return false,
        }
    }
    images > 1
}

/// The class of a link or image that a component wrote, with the characters that need no escaping.
fn kept_class(tag: &Tag<'_>) -> Option<String> {
    let class = html::unescaped(tag.attribute(KEEPS_CLASS).and(tag.attribute("class"))?);
    Some(class.replace(|c: char| !c.is_alphanumeric() && !" -_:".contains(c), ""))
}

fn removal_warning(span: Range<usize>, message: &str, cause: Option<&'static str>) -> Problem {
    let problem =
        Problem { cause: cause.map(str::to_owned), ..Problem::warning("raw-html", span, message.to_owned()) };
    problem.hint(
        "to keep it, set `trust_raw_html = true` in `site.toml`; paths in HTML tags are then not resolved, \
         so an image that only HTML refers to can go missing, and invisible elements are kept for scripts to reveal",
    )
}
