//! Parses a text into a [`Document`] and its diagnostics.
//!
//! There are three steps. `front_matter` splits off the front matter. `prepare` inserts blank lines that authors omit,
//! so that Markdown inside `<details>` is parsed as Markdown. `body` converts pulldown-cmark's events to [`Piece`]s, in
//! which headings, links and fences are numbered, raw HTML is sanitized and balanced, and metadata is extracted.
//!
//! Every span is a byte range of the original text.

mod anchors;
mod body;
mod components;
mod concealment;
mod dialect;
mod fences;
mod foreign;
mod front_matter;
mod header;
mod hidden;
mod html;
mod include;
mod inline;
mod mapped_text;
mod packed;
mod prepare;
mod structure;
mod syntax;
mod tex;

use std::ops::Range;
use std::sync::{Arc, OnceLock};

use pulldown_cmark::{Alignment, Event, Tag, TagEnd};
use serde::{Deserialize, Serialize};

pub(crate) use abbreviations::{ABBREVIATIONS, definition as abbreviation_definition};
pub use body::words;
pub(crate) use components::{COMPONENT_FOLDERS, ComponentTemplates, Traced};
pub(crate) use concealment::{Changes, Components, Concealment, TemplateLanguage, UNKNOWN};
pub use demo_fence::DemoFence;
pub use dialect::{Brackets, Dialect};
pub use duration::minutes;
pub(crate) use embeds::ALLOWED_HOSTS;
pub(crate) use exercise_fence::{EXERCISE, EnabledExercises, Exercise, ExerciseFence, Series};
pub use fence::Fence;
pub use front_matter::FrontMatter;
pub(crate) use front_matter::is_plain;
pub(crate) use front_matter::values as front_matter_values;
pub(crate) use hidden::{BodyVisibility, HIDING_SHORTCODES, has_noindex_tag, shortcode_pairs};
pub(crate) use hidden_lines::hidden_line_entries;
pub(crate) use html::{PlainText, Request, is_safe_url, requests_in, rewrite_attributes, unescaped};
pub use include::Included;
pub(crate) use include::shortcode_includes;
pub(crate) use include::{DEFINITIONS, MACROS, active_directives, folder_of, includes, inline_directives};
pub(crate) use include_tag::{REQUIRED_INCLUDE, TAG_DEFAULTS};
pub(crate) use marks::MARKS;
pub(crate) use original_ids::{IdStyle, dashed_slug};
pub(crate) use question_ids::{QUESTION, QuestionId};
pub use slug::{authors_id, slug};
pub use structure::{Asked, Family, Fold, Mark, Work, way};
pub use syntax::Syntax;
pub(crate) use values::Wanted;
pub(crate) use widget_fence::{WIDGET, WidgetFence};

use self::anchors::{original_ids, question_ids, slug};
use self::fences::{demo_fence, exercise_fence, fence, hidden_lines, marked_lines, widget_fence};
use self::foreign::{admonitions, include_tag, shortcode, values};
use self::header::{description, duration, hero, metadata};
use self::html::{embeds, raw_html};
use self::inline::{abbreviations, attributes, emphasis, image_layout, literal_chars, marks};
use self::packed::Packed;
use self::tex::{equations, macros, math};
use crate::base::catalog::Catalog;
use crate::base::diagnostic::{Lines, Place};
use crate::base::hash::{Key, Parts};
use crate::base::path::SourcePath;
use crate::{Diagnostic, Severity};

/// The maximum nesting depth of elements, containers and alerts. Anything deeper is treated as text, because each level
/// inspects all its ancestors.
const DEPTH_MAX: usize = 100;

/// The word count below which a page is considered a stub, whose real content comes from a template.
const STUB_WORD_LIMIT: usize = 30;

/// A parsed page that has not yet been placed in a site.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Document {
    /// The path of the source file.
    pub path: SourcePath,
    /// The display title, taken from the front matter, the first H1 or the file name, in that order.
    pub title: String,
    /// The heading shown above the page: the contents of the title heading, or the title if there is no such heading.
    pub title_pieces: Vec<Piece>,
    /// The anchor of the title heading, which is the first H1 or a heading that repeats the title. Empty if there is
    /// none.
    pub title_id: String,
    /// Whether another generator's page has its title in an HTML `<h1>`.
    has_html_title: bool,
    /// One or two sentences, taken from the front matter or else from the start of the first paragraph.
    pub description: String,
    body: Packed,
    /// The page's questions, in order.
    pub questions: Vec<Asked>,
    /// The ids that the author gave to questions.
    pub(crate) question_ids: Vec<QuestionId>,
    /// Every heading, the first H1 included, in order.
    pub headings: Vec<Heading>,
    /// Every link and image, in order.
    pub links: Vec<Link>,
    /// Every code block, in order.
    pub fences: Vec<Fence>,
    /// Fields such as complexity, time and prerequisites, with the author's labels.
    pub metadata: Vec<Field>,
    /// The IDs of the page's anchors other than headings, such as those of raw HTML elements.
    pub ids: Vec<String>,
    /// The heading ids from the project's original generator that differ from those of `site-gen`, each with the index
    /// of its heading.
    pub(crate) original_ids: Vec<(usize, String)>,
    /// The sections that are excluded from search. Each is identified by the number of headings before its text.
    pub(crate) unsearchable: Vec<usize>,
    /// The byte ranges in `text` of components, expressions and shortcodes that may hold hidden text, each with the
    /// text that replaces it in the page's Markdown copy.
    pub(crate) hidden: Vec<(Range<usize>, String)>,
    /// The byte ranges in `text` of HTML comments, and of link definitions that serve as comments.
    pub(crate) comments: Vec<Range<usize>>,
    /// The span of each `<summary>`, in order.
    pub summaries: Vec<Range<usize>>,
    /// The number of words of prose, excluding code.
    pub words: usize,
    /// Whether the original generator would add sections whose anchors are unknown.
    pub is_incomplete: bool,
    /// Whether the page ends with a list of the pages in its folder.
    pub lists_pages: bool,
    /// Whether the page contains a formula.
    pub has_formula: bool,
    /// The page's front matter.
    #[serde(skip)]
    pub front_matter: FrontMatter,
    /// The page's diagnostics. File names are relative to the content folder.
    pub problems: Vec<Diagnostic>,
    /// The file's text, used to show source lines in diagnostics.
    #[serde(skip)]
    pub text: Arc<str>,
    /// The line offsets, computed when a diagnostic first needs them.
    #[serde(skip)]
    lines: OnceLock<Lines>,
    /// The offset where the Markdown starts, after the front matter.
    pub start: usize,
    /// A hash of all the document's inputs. It is the cache key for anything derived from the document alone.
    pub key: Key,
}

impl Document {
    /// Returns the body without its title and metadata. The body is decoded on every call.
    #[must_use]
    pub fn pieces(&self) -> Vec<Piece> {
        self.body.pieces()
    }

    /// Whether the document can be cached on disk. A document with a `demo` block cannot, because the block's settings
    /// are validated against the demo on every read.
    pub(crate) fn is_cacheable(&self) -> bool {
        !self.fences.iter().any(Fence::is_demo)
    }

    /// Restores the source text of a document loaded from the disk cache.
    pub(crate) fn with_text(self, text: &Arc<str>) -> Self {
        let (front_matter, ..) = front_matter::split(&self.path, text);
        Self { front_matter, text: Arc::clone(text), ..self }
    }

    /// Replaces a title that was derived from the file name with `listed`, the page's name in the site's navigation. A
    /// heading that repeats the title becomes the title heading, so that the title isn't shown twice.
    #[must_use]
    pub(crate) fn with_listed_title(self: Arc<Self>, listed: Option<&str>) -> Arc<Self> {
        let is_by_file = self.is_titled_by_file_name();
        let title = listed.filter(|_| is_by_file).unwrap_or(&self.title);
        let may_repeat = self.title_id.is_empty()
            && self.headings.iter().any(|heading| structure::titles_match(&heading.text, title));
        let again =
            may_repeat.then(|| structure::repeated_title(&self.pieces(), &self.headings, title)).flatten();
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

    /// Whether the body starts with an image on its own that the author put above the title.
    pub(crate) fn has_logo_above_title(&self) -> bool {
        let heading = self.headings.iter().find(|heading| heading.id == self.title_id);
        let title = heading.map(|heading| heading.span.start).or_else(|| self.text.find("<h1"));
        let image = structure::opening_image(&self.pieces()).map(|link| self.links[link].span.start);
        image.zip(title).is_some_and(|(image, title)| image < title)
    }

    /// Whether the title comes from the file name because the author gave none.
    fn is_titled_by_file_name(&self) -> bool {
        self.front_matter.title.is_none()
            && self.title_id.is_empty()
            && !self.has_html_title
            && self.title == title_of_file(&self.path)
    }

    /// Uses the first heading as the title of an untitled page, if no prose precedes it and all other headings are at a
    /// deeper level (or at the same level, if `may_have_peers` is set).
    #[must_use]
    pub(crate) fn with_title_from_heading(self: Arc<Self>, may_have_peers: bool) -> Arc<Self> {
        let first = self.headings.first().filter(|_| self.is_titled_by_file_name());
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

    /// Creates a warning for a span of this page.
    #[must_use]
    pub fn warning(&self, rule: &'static str, span: Range<usize>, message: String) -> Diagnostic {
        let lines = self.lines.get_or_init(|| Lines::of(&self.text));
        Diagnostic::warning(rule, self.path.as_str(), message).in_place(lines.place(&self.text, span))
    }
}

/// A marker, stored as a [`Piece::Html`], that ends the title of the initially selected tab. It never appears in the
/// output.
pub(crate) const SELECTED_TAB: &str = "<!--selected tab-->";

/// The start of a marker, stored as a [`Piece::Html`] in a tab group, that names the key under which the group is linked
/// to others. It never appears in the output.
pub(crate) const TAB_LINK: &str = "<!--tab link ";

/// The start of a marker, stored as a [`Piece::Html`] directly after a [`Piece::LinkStart`], that has the link's class.
/// It never appears in the output.
pub(crate) const LINK_CLASS: &str = "<!--link class ";

/// An element of a page's parsed body, ready to be rendered.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Piece {
    /// An event that pulldown-cmark's own writer can render.
    Markdown(#[serde(deserialize_with = "packed::event")] Event<'static>),
    /// Sanitized HTML.
    Html(String),
    /// The start of a heading, as an index into [`Document::headings`].
    HeadingStart(usize),
    /// The end of a heading, as an index into the document's list of headings.
    HeadingEnd(usize),
    /// The start of a link, as an index into [`Document::links`].
    LinkStart(usize),
    /// The end of the innermost link.
    LinkEnd,
    /// An image, with its text alternative.
    Image {
        /// Index into [`Document::links`].
        link: usize,
        /// Text alternative; may be empty.
        alternative: String,
        /// Additional sanitized attributes, each with a leading space. May be empty.
        attributes: String,
    },
    /// A code block, box drawing or demo, as an index into [`Document::fences`].
    Fence(usize),
    /// The start of a table, with a label that names its columns.
    TableStart {
        /// Alignment of each column.
        alignments: Vec<Alignment>,
        /// The header cells' text.
        label: String,
    },
    /// An HTML element that embeds media files, such as `<video>` or `<source>`.
    Media {
        /// The element's name.
        name: String,
        /// The sanitized attributes.
        attributes: Vec<(String, Value)>,
    },
    /// Link text that is itself a URL, as written.
    Address(String),
    /// An English word that the generator adds, such as an admonition's default title. It is translated into the page's
    /// language when rendered.
    Word(String),
    /// A formula.
    Math {
        /// The TeX source.
        tex: String,
        /// The MathML for browsers.
        mathml: String,
        /// Whether the formula is displayed as a block.
        is_block: bool,
    },
    /// The start of an alert, such as a note, tip or warning. Its title follows.
    AlertStart(AlertKind),
    /// The end of an alert.
    AlertEnd,
    /// The start of a tab group.
    TabsStart,
    /// The start of a tab. Its title follows.
    TabStart,
    /// The end of a tab's title.
    TabTitleEnd,
    /// The end of a tab.
    TabEnd,
    /// The end of a tab group.
    TabsEnd,
    /// A marker that gives the surrounding pieces a role in a course, such as a question. It adds no text.
    Structure(Mark),
}

/// The value of an attribute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Value {
    /// A literal value.
    Text(String),
    /// References to files. Each is an index into [`Document::links`] and a size descriptor, such as `2x`, which may be
    /// empty.
    Files(Vec<(usize, String)>),
}

/// GitHub's five kinds of alert.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AlertKind {
    /// Information that is useful to know.
    Note,
    /// Helpful advice.
    Tip,
    /// Information that the reader needs in order to succeed.
    Important,
    /// Information that needs immediate attention.
    Warning,
    /// Risks of an action.
    Caution,
}

impl AlertKind {
    /// Returns the display name.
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
    /// The level, from 1 to 6.
    pub level: u8,
    /// The text, without markup.
    pub text: String,
    /// The anchor: a GitHub-style slug that is unique on the page.
    pub id: String,
    /// The span in the file.
    pub span: Range<usize>,
}

/// A link or an image.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// The target as written, with Markdown escapes decoded but percent-encoding such as `%20` intact.
    pub destination: String,
    /// The title in quotes; may be empty.
    pub title: String,
    /// Whether this is an image rather than a link.
    pub is_image: bool,
    /// The span of the destination.
    pub span: Range<usize>,
    /// The folder of the included file that contains the link, relative to the content folder. `None` for the page's
    /// own links.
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
    /// The span of the value. Empty if the value is empty.
    pub span: Range<usize>,
}

/// Options for parsing a page.
#[derive(Debug, Clone, Copy, Default)]
pub struct ParseOptions {
    /// Whether raw HTML may run script and set styles.
    pub trust_raw_html: bool,
    /// The syntax that the project's original generator is configured to accept.
    pub dialect: Dialect,
}

/// Parses one page. Never fails: errors are recorded in the document's problems.
#[must_use]
pub fn parse(path: &SourcePath, text: &str, options: ParseOptions) -> Document {
    parse_with(path, &text.into(), options, &Included::new())
}

/// Like [`parse`], but with the files that the page includes.
#[must_use]
pub fn parse_with(
    path: &SourcePath,
    text: &Arc<str>,
    options: ParseOptions,
    included: &Included,
) -> Document {
    parse_for_site(path, text, options, included, Catalog::built_in())
}

/// Whether a problem reports an unsupported component, shortcode or directive at the start of a line. Such a call may
/// generate whole sections.
fn is_unsupported_block(text: &str, problem: &Problem) -> bool {
    let before = text.get(..problem.span.start).unwrap_or_default().trim_end_matches([' ', '\t']);
    let is_call = text.get(problem.span.start..).is_some_and(|rest| rest.starts_with(['<', '{', '-']));
    problem.rule == "unsupported"
        && problem.severity != Severity::Note
        && is_call
        && (before.is_empty() || before.ends_with('\n'))
}

/// Returns the unprocessed page, and the Markdown that its front matter puts before its text.
fn page_and_opening<'a>(
    path: &SourcePath,
    text: &'a str,
    markdown_start: usize,
    front_matter: &FrontMatter,
    options: ParseOptions,
) -> (prepare::Prepared<'a>, String) {
    let is_mdx = path.name().ends_with(".mdx") || prepare::imports(&text[markdown_start..]);
    // Hugo themes use the same front matter keys as a hero section, but with different meanings.
    let is_for_theme = options.dialect.syntax().theme_front_matter;
    let opening = if is_for_theme { String::new() } else { hero::markdown(&front_matter.extra) };
    // An empty index page lists its folder's pages, because a Hugo section page often has only a title.
    let is_empty = || opening.is_empty() && text[markdown_start..].trim().is_empty();
    let lists_pages = match path.is_index() {
        true => is_empty() || text.lines().any(foreign::requests_page_list),
        false => asks_for_cards(text),
    };
    let shown = front_matter.description.as_deref().filter(|_| options.dialect.syntax().shows_description);
    let opening = shown.map_or(opening, description::markdown);
    (prepare::Prepared::of(text, is_mdx, lists_pages, options.dialect), opening)
}

/// Like [`parse_with`], but uses the site's catalog of demos.
pub(crate) fn parse_for_site(
    path: &SourcePath,
    text: &Arc<str>,
    options: ParseOptions,
    included: &Included,
    catalog: &Catalog,
) -> Document {
    let (front_matter, markdown_start, mut problems) = front_matter::split(path, text);
    if options.dialect.syntax().lenient_front_matter {
        front_matter::tolerate(&text[..markdown_start], &mut problems);
    }
    let (mut page, opening) = page_and_opening(path, text, markdown_start, &front_matter, options);
    let lists_pages = page.lists_pages;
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
    problems.extend(body.fences.iter().flat_map(|fence| fence.problems(path, text, place)));
    let template =
        custom_template_problem(&text[..markdown_start], path.is_index() || body.words < STUB_WORD_LIMIT)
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
    let has_html_title = has_raw_title && written.is_some() && options.dialect.tool.is_some();
    let written = written.or_else(|| hero::title(&front_matter.extra));
    let title = front_matter.title.clone().or(written).unwrap_or_else(|| title_of_file(path));
    if body.title_pieces.is_empty() {
        body.title_pieces.push(Piece::Markdown(Event::Text(title.clone().into())));
    }
    let fields = body.metadata.iter_mut().map(|field| &mut field.pieces);
    let mut header = Vec::from_iter(std::iter::once(&mut body.title_pieces).chain(fields));
    let mut pieces = structure::structured(body.pieces, &mut header, &body.headings);
    let mut misplaced = Vec::new();
    let question_ids = question_ids::attach(&mut pieces, &body.question_ids, &mut misplaced);
    problems.extend(misplaced.iter().map(|problem| problem.diagnostic(path, place)));
    let style = options.dialect.syntax().heading_ids;
    let original_ids = style.map(|style| style.original_ids(&body.derived_ids, &body.headings, &body.ids));
    // Free the spare capacity, because all documents of a site are in memory at once.
    body.headings.shrink_to_fit();
    body.links.shrink_to_fit();
    body.fences.shrink_to_fit();
    Document {
        path: path.clone(),
        title,
        has_formula: pieces.iter().chain(&body.title_pieces).any(|piece| matches!(piece, Piece::Math { .. })),
        title_pieces: body.title_pieces,
        title_id: body.title_id,
        has_html_title,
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
        hidden: prepared.hidden.clone(),
        comments: prepared.comments(markdown_start),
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

/// Whether a page has a `<DocCardList />` outside code.
fn asks_for_cards(text: &str) -> bool {
    let code = std::cell::LazyCell::new(|| prepare::code_ranges(text, 0));
    memchr::memmem::find_iter(text.as_bytes(), "\n<DocCardList").take(DEPTH_MAX).any(|at| {
        text[at + 1..].lines().next().is_some_and(foreign::requests_page_list)
            && !code.iter().any(|code| code.contains(&(at + 1)))
    })
}

/// Points the span of each link generated from a home page's front matter at the link's URL in that front matter.
fn locate_hero_links(links: &mut [Link], front_matter: &str) {
    let end = front_matter.len();
    for link in links.iter_mut().take_while(|link| link.span == (end..end)).take(DEPTH_MAX) {
        if let Some(start) = front_matter.find(&link.destination) {
            link.span = start..start + link.destination.len();
        }
    }
}

/// Reports a page whose front matter selects an MkDocs template. The problem is a warning if `is_much` is set, meaning
/// that the template provides most of the page, and a note otherwise.
fn custom_template_problem(front_matter: &str, is_much: bool) -> Option<Problem> {
    let start = front_matter.find("\ntemplate:")? + 1;
    let message =
        "this page's custom template is not supported, so any content that it adds is omitted".to_owned();
    let problem = Problem::warning("unsupported", start..start + "template".len(), message)
        .hint("rewrite that content in Markdown");
    Some(if is_much { problem } else { problem.note() })
}

/// Hashes all the inputs of a document.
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

/// A problem found while parsing the body, not yet associated with a file.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Problem {
    severity: Severity,
    rule: &'static str,
    span: Range<usize>,
    message: String,
    hint: Option<String>,
    /// The shared cause under which similar problems are grouped, as in a [`Diagnostic`].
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

    /// Downgrades the problem to a note, for cases where no text is lost.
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

/// Derives a title from a file name: `module-1.2-some-name.md` gives `Module 1.2: Some name`, and `some_name.md` gives
/// `Some name`. An index page uses its folder's name.
fn title_of_file(path: &SourcePath) -> String {
    let stem =
        if path.is_index() { path.folder().rsplit('/').next().unwrap_or_default() } else { path.stem() };
    title_of_name(stem)
}

/// Converts a file or folder name to a title.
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

/// Parses a line such as `[Label]: address` into the lowercase label and the rest of the line.
pub(crate) fn link_definition(line: &str) -> Option<(String, &str)> {
    let (label, rest) = line.trim_start().strip_prefix('[')?.split_once("]:")?;
    Some((label.to_lowercase(), rest.trim()))
}

/// The text of inline events, without markup.
fn plain_text<'a>(events: impl IntoIterator<Item = &'a Event<'static>>) -> String {
    let (mut plain, mut follows_break) = (String::new(), false);
    for event in events {
        match event {
            Event::Text(text) | Event::Code(text) | Event::InlineMath(text) => {
                let joins = |before| body::joins_without_space(before, text);
                if std::mem::take(&mut follows_break) && plain.strip_suffix(' ').is_some_and(joins) {
                    plain.pop();
                }
                plain.push_str(text);
            }
            Event::SoftBreak | Event::HardBreak => {
                follows_break = *event == Event::SoftBreak;
                plain.push(' ');
            }
            _ => {}
        }
    }
    plain
}

/// Like [`plain_text`], but omits badges and the alt text of images. Used for heading text and descriptions.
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
