//! Machine-readable pages: a Markdown copy beside each HTML page, a list of pages in `llms.txt`, and their full text in
//! `llms-full.txt`.

use std::collections::BTreeMap;

use super::site_files;
use crate::Diagnostic;
use crate::base::caching::hash::{Key, Parts};
use crate::base::execution::parallel;
use crate::base::output::Destination;
use crate::base::web::url::fragment;
use crate::markdown::{Document, Edit, ExerciseFence, Link, as_markdown, edited};
use crate::render::interactive::exercise;
use crate::site::config::Config;
use crate::site::publication::Visibility;
use crate::site::{AnchorState, Page, Site, Target, relative_url};

/// Returns the URL of a page's Markdown copy.
pub(crate) fn url(page: &Page) -> String {
    format!("{}.md", page.url.trim_end_matches(".html"))
}

/// Whether a page gets a Markdown copy. Generated indexes, untranslated pages and unlisted pages do not.
pub(crate) fn has_copy(site: &Site, page: &Page) -> bool {
    page.document.is_some() && !page.is_borrowed && site.visibility(page) != Visibility::Unlisted
}

/// Whether one of a document's inclusions leaves its directive as it is.
fn is_unexpanded(document: &Document, (span, text): &Edit) -> bool {
    document.text[span.clone()] == *text
}

/// Reports the include directives that appear unexpanded in Markdown copies.
pub(crate) fn unexpanded_includes(site: &Site, config: &Config) -> Vec<Diagnostic> {
    let pages = site.pages.iter().filter(|page| config.markdown_copies && has_copy(site, page));
    let mut notes = Vec::new();
    for document in pages.filter_map(|page| page.document.as_deref()) {
        for (span, _) in document.inclusions.iter().filter(|edit| is_unexpanded(document, edit)) {
            let mut removed = document.hidden.iter().map(|(range, _)| range).chain(&document.comments);
            if removed.any(|range| range.start < span.end && span.start < range.end) {
                continue;
            }
            let message =
                "the page's Markdown copy has this directive instead of the included text".to_owned();
            let hint = "the page shows the text, but the file also has something that the page doesn't publish, such as \
                        a hidden code line or an uncited footnote; remove that to complete the copy";
            let note = document.warning("unsupported", span.clone(), message).minor_note().hint(hint);
            // A problem with the include itself, such as a cycle, is the cause and has its own diagnostic.
            let line = |found: &Diagnostic| found.place.as_ref().map(|place| place.line);
            if !document.problems.iter().any(|found| found.rule == note.rule && line(found) == line(&note)) {
                notes.push(note.one_of("simplified uses of includes in Markdown copies"));
            }
        }
    }
    notes
}

/// Adds the Markdown copies of pages, `llms.txt` and `llms-full.txt`. The author's own files take precedence.
pub(crate) fn add(site: &Site, config: &Config, destination: &dyn Destination) {
    let is_free = |name: &str| !site.files.contains_key(name);
    let mut head = format!("# {}\n", as_markdown(&config.title));
    if !config.description.is_empty() {
        head.push_str(&format!("\n> {}\n", config.description));
    }

    let pages = site.pages.iter().filter(|page| has_copy(site, page));
    let copies: Vec<_> =
        parallel::map(pages, |page| PageCopy::of(site, config, page)).into_iter().flatten().collect();

    // The `llms.txt` format puts file lists under level 2 headings.
    let mut list = format!("{head}\n## Pages\n\n");
    let mut all = Parts::default();
    let searchable = || copies.iter().filter(|copy| copy.is_searchable);
    for copy in searchable() {
        let (title, description) = (as_markdown(copy.title), as_markdown(&copy.document.description));
        let colon = if description.is_empty() { "" } else { ": " };
        list.push_str(&format!("- [{title}]({}){colon}{description}\n", copy.public_url));
        all.add(copy.key);
    }

    let key = all.add(&list).key();
    if config.markdown_copies && is_free("llms-full.txt") && !destination.reuse("llms-full.txt", key) {
        let texts =
            searchable().flat_map(|copy| [format!("\n---\n\nSource: {}\n\n", copy.public_url), copy.text()]);
        destination.put_parts("llms-full.txt", key, &mut std::iter::once(head).chain(texts));
    }

    parallel::map(copies.iter().filter(|copy| config.markdown_copies && is_free(&copy.url)), |copy| {
        if !destination.reuse(&copy.url, copy.key) {
            destination.put(&copy.url, copy.key, copy.text().into());
        }
    });

    if is_free("llms.txt") {
        destination.add("llms.txt", list.into());
    }
}

/// The Markdown copy of a page, at its output location.
struct PageCopy<'a> {
    title: &'a str,
    document: &'a Document,
    url: String,
    /// Whether the page is included in `llms.txt` and `llms-full.txt`.
    is_searchable: bool,
    /// The copy's URL as it appears in `llms.txt` and `llms-full.txt`.
    public_url: String,
    /// The edits to apply to the page's source.
    edits: Vec<Edit>,
    /// A hash of all inputs of the copy's text.
    key: Key,
}

impl<'a> PageCopy<'a> {
    fn of(site: &Site, config: &Config, page: &'a Page) -> Option<Self> {
        let (document, url) = (page.document.as_deref()?, url(page));
        let listed = if config.markdown_copies { &url } else { &page.url };
        let public_url =
            site_files::published(config, listed).unwrap_or_else(|| relative_url("llms.txt", listed));
        let mut edits = edits(site, config, page, document, &url);
        edits.extend(document.fences.iter().filter(|fence| !fence.span.is_empty()).filter_map(|fence| {
            Some((fence.span.clone(), exercise_text(site, config, page, fence.exercise.as_ref()?, &url)))
        }));
        let Document { key, title, title_id, .. } = document;
        Some(Self {
            key: Parts::default().add_value(&(key, title, title_id, &edits)).key(),
            title: &page.title,
            document,
            edits,
            url,
            is_searchable: site.is_searchable(page),
            public_url,
        })
    }

    /// The page's source without its hidden parts, and with links rewritten so that they still reach their targets.
    fn text(&self) -> String {
        let document = self.document;
        let mut text = edited(&document.text, document.start, &self.edits);
        if document.title_id.is_empty() {
            text.insert_str(0, &format!("# {}\n\n", as_markdown(&document.title)));
        }
        text.drain(..text.len() - text.trim_start().len());
        text + "\n"
    }
}

/// Returns the edits for a document's copy at `url`. They rewrite its links, remove its hidden text and comments, and
/// fill in its parameters and includes.
fn edits(site: &Site, config: &Config, page: &Page, document: &Document, url: &str) -> Vec<Edit> {
    let url_elsewhere = |link: usize| match page.targets.get(link)? {
        Target::Page { page: target, .. } if site.pages[*target].url == page.url => None,
        target => destination(site, &document.links[link], target, url),
    };
    let mut edits = document.number_edits(&url_elsewhere);
    // The new destination of each link in each included file.
    let mut moved = vec![BTreeMap::new(); document.inclusions.len()];
    for (link, target) in document.links.iter().zip(&page.targets) {
        let Some(to) = destination(site, link, target, url) else { continue };
        let next = document.inclusions.partition_point(|(span, _)| span.end <= link.span.start);
        if let Some(links) = moved.get_mut(next).filter(|_| link.span.is_empty()) {
            links.insert(link.destination.as_str(), to);
        } else if document.text.get(link.span.clone()) == Some(&link.destination) {
            // Otherwise, it is a reference link, whose URL is elsewhere and is left unchanged.
            edits.push((link.span.clone(), to));
        }
    }

    for wiki in &document.wiki_links {
        let Some((index, target)) = &wiki.resolved else { continue };
        let to = page.targets.get(*index).and_then(|to| destination(site, &document.links[*index], to, url));
        let markdown = target.markdown(to.as_ref().unwrap_or(&target.destination));
        let next = document.inclusions.partition_point(|(span, _)| span.end <= wiki.span.start);
        if let Some(links) = moved.get_mut(next).filter(|_| wiki.span.is_empty()) {
            links.insert(wiki.written.as_str(), markdown);
        } else if document.text.get(wiki.span.clone()) == Some(&wiki.written) {
            edits.push((wiki.span.clone(), markdown));
        }
    }

    let comments = document.comments.iter().filter(|_| !config.comments_in_copies);
    edits.extend(document.hidden.iter().cloned().chain(comments.map(|range| (range.clone(), String::new()))));

    let inclusions =
        document.inclusions.iter().zip(&moved).filter(|(edit, _)| !is_unexpanded(document, edit));
    let inclusions = inclusions.map(|((span, text), links)| {
        (span.clone(), with_moved_links(&document.with_numbers(text, &url_elsewhere), links))
    });
    // A value or a file that only a comment refers to is not public, even if the comment is.
    let is_in_comment = |at: usize| document.comments.iter().any(|comment| comment.contains(&at));
    let insertions = document.parameters.iter().cloned().chain(inclusions);
    edits.extend(insertions.filter(|(span, _)| !(config.comments_in_copies && is_in_comment(span.start))));
    edits
}

/// Replaces the destinations of the links in included text. They are found by their syntax, because their spans are
/// unknown.
fn with_moved_links(text: &str, moved: &BTreeMap<&str, String>) -> String {
    let openings =
        ["](", "]: ", "href=\"", "src=\""].into_iter().flat_map(|opening| text.match_indices(opening));
    let edits = openings.filter_map(|(at, opening)| {
        let start = at + opening.len();
        let written = text[start..].split(|c: char| c.is_whitespace() || ")]\"".contains(c)).next()?;
        Some((start..start + written.len(), moved.get(written)?.clone()))
    });
    let wiki_links = text.match_indices("[[").filter_map(|(at, opening)| {
        let length = text[at + opening.len()..].find(['[', ']'])?;
        let span = at - usize::from(text[..at].ends_with('!'))..at + length + "[[]]".len();
        Some((span.clone(), moved.get(text.get(span)?)?.clone()))
    });
    edited(text, 0, &Vec::from_iter(edits.chain(wiki_links)))
}

/// Returns the Markdown that replaces an `exercise` block in the copy at `url`: the title, the task and the starter
/// code.
fn exercise_text(site: &Site, config: &Config, page: &Page, fence: &ExerciseFence, url: &str) -> String {
    let mut text = format!("**{}**\n\n", fence.exercise.title);
    if let Some((task, page)) = exercise::texts(fence, page).next() {
        text.push_str(&edited(&task.text, task.start, &edits(site, config, &page, task, url)));
    }
    let code = fence.exercise.starter.trim_end();
    let longest_run = code.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    let delimiter = "`".repeat(longest_run.max(2) + 1);
    format!("{text}\n\n{delimiter}js\n{code}\n{delimiter}")
}

/// Returns the destination of a link to `target` from the copy at `url`, or `None` if the link needs no change.
fn destination(site: &Site, link: &Link, target: &Target, url: &str) -> Option<String> {
    match target {
        Target::Page { page, anchor } => {
            let anchor = anchor.as_ref().filter(|anchor| anchor.state != AnchorState::Dead);
            let fragment = anchor.map_or_default(|anchor| format!("#{}", anchor.id));
            let page = &site.pages[*page];
            let to = if has_copy(site, page) { self::url(page) } else { page.url.clone() };
            Some(relative_url(url, &to) + &fragment)
        }
        Target::File(path) => Some(relative_url(url, path) + &fragment(&link.destination)),
        _ => None,
    }
}
