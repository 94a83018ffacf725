//! One text → one [`Document`] and its diagnostics.
//!
//! Three steps: `front_matter` is split off; `prepare` puts blank lines where authors forget them, so that Markdown
//! inside `<details>` is Markdown; `body` turns pulldown-cmark's events into [`Piece`]s, in which headings, links
//! and fences are numbered, raw HTML is clean and balanced, and metadata has been taken out.
//! Every span is a byte range of the original text.

mod admonitions;
mod attributes;
mod body;
mod demo_fence;
mod dialect;
mod duration;
mod embeds;
mod emphasis;
mod equations;
mod exercise_fence;
mod fence;
mod foreign;
mod front_matter;
mod hero;
mod hidden;
mod hidden_lines;
mod html;
mod image_layout;
mod include;
mod literal_chars;
mod macros;
mod mapped_text;
mod marked_lines;
mod marks;
mod math;
mod metadata;
mod original_ids;
mod packed;
mod prepare;
mod question_ids;
mod raw_html;
mod shortcode;
mod slug;
mod structure;
mod syntax;
mod values;
mod widget_fence;

use std::ops::Range;
use std::sync::{Arc, OnceLock};

use pulldown_cmark::{Alignment, Event, Tag, TagEnd};
use serde::{Deserialize, Serialize};

pub use body::words;
pub use demo_fence::DemoFence;
pub use dialect::{Brackets, Dialect};
pub use duration::minutes;
pub(crate) use embeds::ALLOWED_HOSTS;
pub(crate) use exercise_fence::{EXERCISE, EnabledExercises, Exercise, ExerciseFence};
pub use fence::Fence;
pub use front_matter::FrontMatter;
pub(crate) use front_matter::is_plain;
pub(crate) use front_matter::values as front_matter_values;
pub(crate) use hidden::{BodyVisibility, HIDING_SHORTCODES, has_noindex_tag, shortcode_pairs};
pub(crate) use hidden_lines::hidden_line_entries;
pub(crate) use html::{PlainText, Request, is_harmless_address, requests_in, rewrite_attributes};
pub use include::Included;
pub(crate) use include::{DEFINITIONS, MACROS, folder_of, includes, inline_directives};
pub(crate) use marks::MARKS;
pub(crate) use original_ids::{IdStyle, dashed_slug};
pub(crate) use question_ids::{QUESTION, QuestionId};
pub use slug::{authors_id, slug};
pub use structure::{Asked, Family, Fold, Mark, Work, way};
pub use syntax::Syntax;
pub(crate) use values::Wanted;
pub(crate) use widget_fence::{WIDGET, WidgetFence};

use self::packed::Packed;
use crate::base::catalog::Catalog;
use crate::base::diagnostic::{Lines, Place};
use crate::base::hash::{Key, Parts};
use crate::base::path::SourcePath;
use crate::{Diagnostic, Severity};

/// So deep elements, boxes and alerts may lie in each other; what begins deeper is text. Each looks at all that are around it.
const DEPTH_MAX: usize = 100;

/// A page with fewer words is only there to be filled by something else.
const WORDS_OF_A_STUB: usize = 30;

/// A page as its author wrote it, understood but not yet placed in a site.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Document {
    /// Where it lies.
    pub path: SourcePath,
    /// Title for people: front matter, else the first H1, else the file's name.
    pub title: String,
    /// What stands over the page: the contents of the heading that is its title; the title where there is none.
    pub title_pieces: Vec<Piece>,
    /// Anchor of that heading, the first H1 or one that says the title again; empty where there is none.
    pub title_id: String,
    /// One or two sentences: front matter, else the first paragraph's beginning.
    pub description: String,
    body: Packed,
    /// What it asks its reader, in order.
    pub questions: Vec<Asked>,
    /// The ids that the author gave to questions.
    pub(crate) question_ids: Vec<QuestionId>,
    /// Every heading, the first H1 included, in order.
    pub headings: Vec<Heading>,
    /// Every link and image, in order.
    pub links: Vec<Link>,
    /// Every code block, in order.
    pub fences: Vec<Fence>,
    /// Complexity, time, prerequisites …, as the author labelled them.
    pub metadata: Vec<Field>,
    /// Ids of raw HTML elements: anchors that aren't headings.
    pub ids: Vec<String>,
    /// The ids that the project's generator gave to headings, where they differ from ours, each with the index of its heading.
    pub(crate) original_ids: Vec<(usize, String)>,
    /// The sections that search omits, each as the number of headings before its text.
    pub(crate) unsearchable: Vec<usize>,
    /// The comments and hidden shortcodes in `text`, which the Markdown copy omits.
    pub(crate) hidden: Vec<Range<usize>>,
    /// Where each `<summary>` stands, in order.
    pub summaries: Vec<Range<usize>>,
    /// Words of prose; code doesn't count.
    pub words: usize,
    /// Whether another tool would add sections to it, whose anchors we can't know.
    pub is_incomplete: bool,
    /// Whether the pages of its folder are listed under it.
    pub lists_pages: bool,
    /// Whether it shows a formula.
    pub has_formula: bool,
    /// What stood above the Markdown.
    #[serde(skip)]
    pub front_matter: FrontMatter,
    /// What is wrong with it. File names are relative to the content folder.
    pub problems: Vec<Diagnostic>,
    /// The file's text, for showing the line of a problem.
    #[serde(skip)]
    pub text: Arc<str>,
    /// Where its lines begin, once a problem has asked.
    #[serde(skip)]
    lines: OnceLock<Lines>,
    /// Where its Markdown begins, behind the front matter.
    pub start: usize,
    /// A hash of all that it was made from: what is made from the document alone can be found by it.
    pub key: Key,
}

impl Document {
    /// The body without its title and metadata. It is unpacked at each call.
    #[must_use]
    pub fn pieces(&self) -> Vec<Piece> {
        self.body.pieces()
    }

    /// Whether it can be kept on disk. A demo's settings can't: they are checked against the demo whenever they are read.
    pub(crate) fn can_be_kept(&self) -> bool {
        !self.fences.iter().any(Fence::is_demo)
    }

    /// Completes a document from the disk with the text that it was parsed from.
    pub(crate) fn with_text(self, text: &Arc<str>) -> Self {
        let (front_matter, ..) = front_matter::split(&self.path, text);
        Self { front_matter, text: Arc::clone(text), ..self }
    }

    /// The page in a site whose author calls it `listed`, which is its title where else only its file's name says something. A heading
    /// that only says the title again is the title from then on, or a reader would see it twice.
    #[must_use]
    pub(crate) fn called(self: Arc<Self>, listed: Option<&str>) -> Arc<Self> {
        let is_by_file = self.is_called_by_file();
        let title = listed.filter(|_| is_by_file).unwrap_or(&self.title);
        let may_repeat = self.title_id.is_empty()
            && self.headings.iter().any(|heading| structure::say_the_same(&heading.text, title));
        let again =
            may_repeat.then(|| structure::title_again(&self.pieces(), &self.headings, title)).flatten();
        if again.is_none() && title == self.title {
            return self;
        }
        let mut document = Self { title: title.to_owned(), ..Self::clone(&self) };
        if let Some((heading, place)) = again {
            let heading = &document.headings[heading];
            if is_by_file {
                document.title.clone_from(&heading.text);
            }
            document.title_id.clone_from(&heading.id);
            let mut body = self.pieces();
            let pieces: Vec<Piece> = body.drain(place).collect();
            document.body = Packed::of(&body);
            document.title_pieces = pieces[1..pieces.len() - 1].to_vec();
        }
        Arc::new(document)
    }

    /// Whether its author gave it no title.
    fn is_called_by_file(&self) -> bool {
        self.front_matter.title.is_none()
            && self.title_id.is_empty()
            && self.title == title_of_file(&self.path)
    }

    /// The page with its first heading for a title, where it has none, no prose stands before that heading, and all others lie
    /// under it, or beside it where it `may_have_peers`.
    #[must_use]
    pub(crate) fn called_by_heading(self: Arc<Self>, may_have_peers: bool) -> Arc<Self> {
        let first = self.headings.first().filter(|_| self.is_called_by_file());
        let Some(first) = first.filter(|first| !first.text.is_empty()) else { return self };
        let mut body = self.pieces();
        let place = |piece: Piece| body.iter().position(|other| *other == piece);
        let (Some(start), Some(end)) = (place(Piece::HeadingStart(0)), place(Piece::HeadingEnd(0))) else {
            return self;
        };
        let mut is_linked = false;
        let has_prose = body[..start].iter().any(|piece| {
            is_linked = matches!(piece, Piece::LinkStart(_)) || is_linked && *piece != Piece::LinkEnd;
            match piece {
                Piece::Markdown(Event::Text(text)) => !is_linked && text.contains(char::is_alphanumeric),
                Piece::Markdown(Event::Start(tag)) => !is_linked && *tag != Tag::Paragraph,
                Piece::Markdown(_) | Piece::LinkStart(_) | Piece::LinkEnd | Piece::Image { .. } => false,
                _ => true,
            }
        });
        let highest = first.level + u8::from(!may_have_peers);
        if has_prose || end < start || self.headings[1..].iter().any(|other| other.level < highest) {
            return self;
        }
        let title_pieces = body[start + 1..end].to_vec();
        body.drain(start..=end);
        let (title, title_id) = (first.text.clone(), first.id.clone());
        Arc::new(Self { title, title_id, title_pieces, body: Packed::of(&body), ..Self::clone(&self) })
    }

    /// A warning at a place of this page.
    #[must_use]
    pub fn warning(&self, rule: &'static str, span: Range<usize>, message: String) -> Diagnostic {
        let lines = self.lines.get_or_init(|| Lines::of(&self.text));
        Diagnostic::warning(rule, self.path.as_str(), message).in_place(lines.place(&self.text, span))
    }
}

/// The [`Piece::Html`] that ends the title of the tab that is selected at first. It is never written.
pub(crate) const SELECTED_TAB: &str = "<!--selected tab-->";

/// A stretch of a body, ready to be written.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Piece {
    /// An event that needs nothing but pulldown-cmark's own writer.
    Markdown(#[serde(deserialize_with = "packed::event")] Event<'static>),
    /// Clean HTML.
    Html(String),
    /// A heading begins: index into [`Document::headings`].
    HeadingStart(usize),
    /// That heading ends.
    HeadingEnd(usize),
    /// A link begins: index into [`Document::links`].
    LinkStart(usize),
    /// The innermost link ends.
    LinkEnd,
    /// An image, with its text alternative.
    Image {
        /// Index into [`Document::links`].
        link: usize,
        /// Text alternative; may be empty.
        alternative: String,
        /// More attributes, clean, each with a blank before it; may be empty.
        attributes: String,
    },
    /// A code block, box drawing or demo: index into [`Document::fences`].
    Fence(usize),
    /// A table begins; the label says what its columns are.
    TableStart {
        /// Alignment of each column.
        alignments: Vec<Alignment>,
        /// The header cells' text.
        label: String,
    },
    /// An element that shows files.
    Media {
        /// Its name.
        name: String,
        /// Its attributes, which are clean.
        attributes: Vec<(String, Value)>,
    },
    /// The text of a link that is an address, as it was written.
    Address(String),
    /// A word that the author didn't write, in English: pages say it in their own language.
    Word(String),
    /// A formula.
    Math {
        /// As it was written.
        tex: String,
        /// For browsers.
        mathml: String,
        /// Whether it stands by itself.
        is_block: bool,
    },
    /// A note, tip, warning … begins; its title follows.
    AlertStart(AlertKind),
    /// It ends.
    AlertEnd,
    /// Tabs begin.
    TabsStart,
    /// One of them begins, with its title.
    TabStart,
    /// Its title ends.
    TabTitleEnd,
    /// It ends.
    TabEnd,
    /// All tabs end.
    TabsEnd,
    /// What the pieces around it mean in a track; adds nothing to read.
    Structure(Mark),
}

/// The value of an attribute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Value {
    /// As it is.
    Text(String),
    /// Indexes into [`Document::links`], each with what the author says of its size; may be empty.
    Files(Vec<(usize, String)>),
}

/// GitHub's five kinds of alert.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AlertKind {
    /// Useful to know.
    Note,
    /// Helpful advice.
    Tip,
    /// Needed to succeed.
    Important,
    /// Needs attention now.
    Warning,
    /// Risks of an action.
    Caution,
}

impl AlertKind {
    /// Its name.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Note => "Note",
            Self::Tip => "Tip",
            Self::Important => "Important",
            Self::Warning => "Warning",
            Self::Caution => "Caution",
        }
    }
}

/// A heading.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Heading {
    /// 1 to 6.
    pub level: u8,
    /// Its text, without markup.
    pub text: String,
    /// Its anchor: GitHub's slug, unique on the page.
    pub id: String,
    /// Where it stands.
    pub span: Range<usize>,
}

/// A link or an image.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// What the author wrote as target, decoded from Markdown but not from `%20`.
    pub destination: String,
    /// The title in quotes; may be empty.
    pub title: String,
    /// Whether it is an image.
    pub is_image: bool,
    /// Where its destination stands.
    pub span: Range<usize>,
    /// The folder of the file that it was brought in with, from the content folder; none for the page's own.
    pub folder: Option<String>,
}

/// One field of a page's metadata.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Field {
    /// The author's label, such as `Complexity`; empty for a bare remark such as `Foundation Track`.
    pub label: String,
    /// The value's plain text, without the square brackets of `[MEDIUM]`.
    pub value: String,
    /// The value with its links and code.
    pub pieces: Vec<Piece>,
    /// Where the value stands; empty for an empty value.
    pub span: Range<usize>,
}

/// What parsing needs to know beside the text.
#[derive(Debug, Clone, Copy, Default)]
pub struct ParseOptions {
    /// Whether raw HTML may run script and set styles.
    pub trust_raw_html: bool,
    /// The syntax that the project's own tool is set up to read.
    pub dialect: Dialect,
}

/// Parses one page. Never fails: what is wrong is among the document's problems.
#[must_use]
pub fn parse(path: &SourcePath, text: &str, options: ParseOptions) -> Document {
    parse_with(path, &text.into(), options, &Included::new())
}

/// As [`parse`], with the files that the page brings in.
#[must_use]
pub fn parse_with(
    path: &SourcePath,
    text: &Arc<str>,
    options: ParseOptions,
    included: &Included,
) -> Document {
    parse_for_site(path, text, options, included, Catalog::built_in())
}

/// Whether a problem is an unsupported call on a line of its own, which may stand for whole sections.
fn is_unsupported_block(text: &str, problem: &Problem) -> bool {
    let before = text.get(..problem.span.start).unwrap_or_default().trim_end_matches([' ', '\t']);
    let is_call = text.get(problem.span.start..).is_some_and(|rest| rest.starts_with(['<', '{', '-']));
    problem.rule == "unsupported"
        && problem.severity != Severity::Note
        && is_call
        && (before.is_empty() || before.ends_with('\n'))
}

/// As [`parse_with`], for a site with these demos.
pub(crate) fn parse_for_site(
    path: &SourcePath,
    text: &Arc<str>,
    options: ParseOptions,
    included: &Included,
    catalog: &Catalog,
) -> Document {
    let (front_matter, markdown_start, mut problems) = front_matter::split(path, text);
    let is_mdx = path.name().ends_with(".mdx") || prepare::imports(&text[markdown_start..]);
    // Themes of Hugo have keys of the same names, and mean other things by them.
    let is_for_theme = options.dialect.syntax().theme_front_matter;
    let opening = if is_for_theme { String::new() } else { hero::markdown(&front_matter.extra) };
    // Hugo's page of a section often has nothing but a title.
    let is_empty = || opening.is_empty() && text[markdown_start..].trim().is_empty();
    let lists_pages = path.is_index() && (is_empty() || text.lines().any(foreign::asks_for_pages));
    let mut page = prepare::Prepared::of(text, is_mdx, lists_pages, options.dialect);
    page.front_matter = Some(&front_matter);
    let prepared = prepare::prepare(page, markdown_start, included, &opening);
    let mut head = text[markdown_start..].lines().take_while(|line| !line.starts_with(['#', '`', '~', '=']));
    let has_raw_title = head.any(|line| line.starts_with("<h1"));
    let mut body = body::Body::parse(&prepared, options, has_raw_title || front_matter.title.is_some());
    locate_hero_links(&mut body.links, &text[..markdown_start]);
    let lines = OnceLock::new();
    let place = |span: Range<usize>| lines.get_or_init(|| Lines::of(text)).place(text, span);
    problems.extend(
        prepared.problems.iter().chain(&body.problems).map(|problem| problem.diagnostic(path, place)),
    );
    body.fences.iter_mut().for_each(|fence| fence.read_demo(catalog));
    problems.extend(body.fences.iter().flat_map(|fence| fence.problems(path, place)));
    let template = own_template(&text[..markdown_start], path.is_index() || body.words < WORDS_OF_A_STUB)
        .filter(|_| options.dialect.syntax().page_templates);
    problems.extend(template.map(|problem| problem.diagnostic(path, place)));
    let is_block = |problem: &Problem| is_unsupported_block(text, problem);
    let is_incomplete =
        prepared.is_incomplete || prepared.problems.iter().chain(&body.problems).any(is_block);
    let written = body
        .title()
        .filter(|_| !has_raw_title)
        .or_else(|| structure::take_raw_title(&mut body.pieces))
        .or_else(|| body.title());
    let written = written.or_else(|| hero::title(&front_matter.extra));
    let title = front_matter.title.clone().or(written).unwrap_or_else(|| title_of_file(path));
    if body.title_pieces.is_empty() {
        body.title_pieces.push(Piece::Markdown(Event::Text(title.clone().into())));
    }
    let mut pieces = structure::structured(body.pieces, &body.headings);
    let mut misplaced = Vec::new();
    let question_ids = question_ids::attach(&mut pieces, &body.question_ids, &mut misplaced);
    problems.extend(misplaced.iter().map(|problem| problem.diagnostic(path, place)));
    let style = options.dialect.syntax().heading_ids;
    let original_ids = style.map(|style| style.original_ids(&body.derived_ids, &body.headings, &body.ids));
    // All documents of a site are in memory at once.
    body.headings.shrink_to_fit();
    body.links.shrink_to_fit();
    body.fences.shrink_to_fit();
    Document {
        path: path.clone(),
        title,
        has_formula: pieces.iter().chain(&body.title_pieces).any(|piece| matches!(piece, Piece::Math { .. })),
        title_pieces: body.title_pieces,
        title_id: body.title_id,
        description: front_matter.description.clone().unwrap_or(body.description),
        body: Packed::of(&pieces),
        questions: structure::questions(&pieces),
        question_ids,
        headings: body.headings,
        links: body.links,
        fences: body.fences,
        metadata: body.metadata,
        ids: body.ids,
        original_ids: original_ids.unwrap_or_default(),
        unsearchable: body.unsearchable,
        hidden: prepared.hidden_ranges(),
        summaries: body.summaries,
        words: body.words,
        is_incomplete: is_incomplete || body.is_incomplete,
        lists_pages,
        front_matter,
        problems,
        text: Arc::clone(text),
        lines,
        start: markdown_start,
        key: key(path, text, options, included, catalog),
    }
}

/// Points the links that a home page declares in its front matter at their place in it.
fn locate_hero_links(links: &mut [Link], front_matter: &str) {
    let end = front_matter.len();
    for link in links.iter_mut().take_while(|link| link.span == (end..end)).take(DEPTH_MAX) {
        if let Some(start) = front_matter.find(&link.destination) {
            link.span = start..start + link.destination.len();
        }
    }
}

/// What is told of a page whose front matter asks for a template of MkDocs. `is_much` says that this makes most of it.
fn own_template(front_matter: &str, is_much: bool) -> Option<Problem> {
    let start = front_matter.find("\ntemplate:")? + 1;
    let message =
        "this page's custom template is not supported, so any content that it adds is omitted".to_owned();
    let problem = Problem::warning("unsupported", start..start + "template".len(), message)
        .hint("rewrite that content in Markdown");
    Some(if is_much { problem } else { problem.note() })
}

/// A hash of all that a document is made from.
#[must_use]
pub(crate) fn key(
    path: &SourcePath,
    text: &str,
    options: ParseOptions,
    included: &Included,
    catalog: &Catalog,
) -> Key {
    let ParseOptions { trust_raw_html, dialect } = options;
    let mut parts = Parts::default();
    parts.add(path.as_str()).add([u8::from(trust_raw_html)]).add(format!("{dialect:?}")).add(text);
    for (name, text) in included {
        parts.add(name).add(text);
    }
    if text.contains("demo") || included.values().any(|text| text.contains("demo")) {
        parts.add(catalog.key());
    }
    parts.key()
}

/// A problem found while reading the body, before the file has a name.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Problem {
    severity: Severity,
    rule: &'static str,
    span: Range<usize>,
    message: String,
    hint: Option<String>,
    /// As in a [`Diagnostic`].
    cause: Option<String>,
    is_advice: bool,
}

impl Problem {
    fn warning(rule: &'static str, span: Range<usize>, message: String) -> Self {
        Self { severity: Severity::Warning, rule, span, message, hint: None, cause: None, is_advice: false }
    }

    fn one_of(self, cause: &str) -> Self {
        Self { cause: Some(cause.to_owned()), ..self }
    }

    /// The same, where no text is lost.
    fn note(self) -> Self {
        Self { severity: Severity::Note, ..self }
    }

    fn advice(self) -> Self {
        Self { is_advice: true, ..self }
    }

    fn hint(self, hint: &str) -> Self {
        Self { hint: Some(hint.to_owned()), ..self }
    }

    fn diagnostic(&self, path: &SourcePath, place: impl Fn(Range<usize>) -> Place) -> Diagnostic {
        Diagnostic {
            severity: self.severity,
            hint: self.hint.clone(),
            cause: self.cause.clone(),
            is_advice: self.is_advice,
            ..Diagnostic::error(self.rule, path.as_str(), &self.message).in_place(place(self.span.clone()))
        }
    }
}

/// `module-1.2-some-name.md` → `Module 1.2: Some name`; `some_name.md` → `Some name`; an index → its folder's name.
fn title_of_file(path: &SourcePath) -> String {
    let stem =
        if path.is_index() { path.folder().rsplit('/').next().unwrap_or_default() } else { path.stem() };
    title_of_name(stem)
}

/// A file's or folder's name as a title.
#[must_use]
pub fn title_of_name(name: &str) -> String {
    if let Some((number, rest)) = name.strip_prefix("module-").and_then(|rest| rest.split_once('-'))
        && number.starts_with(|first: char| first.is_ascii_digit())
    {
        return format!("Module {number}: {}", title_of_name(rest));
    }
    let spaced = name.replace(['-', '_'], " ");
    let mut characters = spaced.trim().chars();
    match characters.next() {
        Some(first) => first.to_uppercase().collect::<String>() + characters.as_str(),
        None => "Home".to_owned(),
    }
}

/// The label in lower case, and what follows it, of a line such as `[Label]: address`.
pub(crate) fn link_definition(line: &str) -> Option<(String, &str)> {
    let (label, rest) = line.trim_start().strip_prefix('[')?.split_once("]:")?;
    Some((label.to_lowercase(), rest.trim()))
}

/// The text of inline events, without markup.
fn plain_text<'a>(events: impl IntoIterator<Item = &'a Event<'static>>) -> String {
    let mut plain = String::new();
    for event in events {
        match event {
            Event::Text(text) | Event::Code(text) | Event::InlineMath(text) => plain.push_str(text),
            Event::SoftBreak | Event::HardBreak => plain.push(' '),
            _ => {}
        }
    }
    plain
}

/// As [`plain_text`], without badges, and what images say to those who can't see them: no part of a name.
fn name<'a>(events: impl IntoIterator<Item = &'a Event<'static>>) -> String {
    let mut images = 0usize;
    plain_text(events.into_iter().filter(|event| {
        match event {
            Event::Start(Tag::Image { .. }) => images += 1,
            Event::InlineHtml(tag) if **tag == *foreign::BADGE => images += 1,
            Event::InlineHtml(tag) if **tag == *"</sup>" => images = images.saturating_sub(1),
            Event::End(TagEnd::Image) => images = images.saturating_sub(1),
            _ => {}
        }
        images == 0
    }))
}
