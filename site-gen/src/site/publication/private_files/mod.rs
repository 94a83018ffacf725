//! Which images and downloads does only unpublished text refer to?
//!
//! This file withholds them, such as the figures of a draft. Read it before `mentions`, which finds the files that a
//! text refers to.

mod mentions;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use pulldown_cmark::Event;

use self::mentions::{FileIndex, Files, Scan};
use super::host_files::is_host_file;
use super::{Selection, Verdict, withhold};
use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::base::web::url::{decoded, is_address};
use crate::markdown::{Document, Link, Piece};
use crate::site::config::Config;
use crate::site::links::missing_targets::DEPTH_MAX;
use crate::site::source::{SourceTree, Theme, is_built_in};
use crate::site::{Page, Site, is_draft, linked_files};

const REASON: &str = "only unpublished text refers to it";

/// An unpublished page, or the unpublished parts of a page.
pub(crate) struct HiddenText {
    page: SourcePath,
    text: Arc<str>,
    /// The links of a draft, including those in the files that it includes.
    links: Vec<Link>,
    /// Whether the whole page is unpublished. The files that it refers to are then its *attachments*.
    is_whole_page: bool,
    /// For the lines that components replaced, the page after its expansion.
    expanded: Option<Arc<Document>>,
}

/// Returns the texts of the drafts, and the comments and other hidden parts of the remaining pages. `originals` has the
/// texts of pages before their components were expanded.
pub(crate) fn hidden_texts(
    documents: &[Arc<Document>],
    originals: &BTreeMap<SourcePath, Arc<str>>,
    config: &Config,
) -> Vec<HiddenText> {
    let mut texts = Vec::new();
    for document in documents {
        let is_whole_page = is_draft(document, config);
        let hidden = |text| HiddenText::new(document.path.clone(), text, is_whole_page);
        if let Some(original) = originals.get(&document.path) {
            let replaced = hidden(replaced_lines(original, document).into());
            texts.push(HiddenText { expanded: Some(Arc::clone(document)), ..replaced });
        }

        if is_whole_page {
            texts.push(HiddenText::whole_page(document));
        } else {
            let parts = hidden_ranges(document).filter_map(|range| document.text.get(range.clone()));
            texts.extend(parts.map(|part| hidden(part.into())));
        }
    }
    texts
}

/// Returns the lines that a page's components changed or dropped, without the URLs that the page still links to.
fn replaced_lines(original: &str, document: &Document) -> String {
    let kept = BTreeSet::from_iter(document.text.lines());
    let replaced = Vec::from_iter(original.lines().filter(|line| !kept.contains(line))).join("\n");

    let urls = BTreeSet::from_iter(document.links.iter().map(|link| link.destination.as_str()));
    let is_shown = |part: &str| is_address(part) && urls.contains(part);
    Vec::from_iter(replaced.split('"').filter(|part| !is_shown(part))).join("\"")
}

fn hidden_ranges(document: &Document) -> impl Iterator<Item = &Range<usize>> {
    document.hidden.iter().map(|(range, _)| range).chain(&document.comments)
}

fn unparsed(pages: BTreeMap<SourcePath, Arc<str>>) -> impl Iterator<Item = HiddenText> {
    pages.into_iter().map(|(page, text)| HiddenText::new(page, text, true))
}

fn path_of(link: &Link) -> &str {
    link.destination.split(['#', '?']).next().unwrap_or_default()
}

impl HiddenText {
    fn new(page: SourcePath, text: Arc<str>, is_whole_page: bool) -> Self {
        Self { page, text, links: Vec::new(), is_whole_page, expanded: None }
    }

    fn whole_page(document: &Document) -> Self {
        let text = Self::new(document.path.clone(), Arc::clone(&document.text), true);
        Self { links: document.links.clone(), ..text }
    }

    /// Like [`Self::files`], but without those that the expanded page still refers to. A component may only have changed
    /// their lines.
    fn dropped_files<'a>(&self, index: &FileIndex<'a>) -> Files<'a> {
        let files = self.files(index);
        let Some(expanded) = self.expanded.as_deref().filter(|_| !files.is_empty()) else { return files };

        // A bare name that remains may mean another file, so it doesn't make up for a path that was dropped.
        let by_path = |text| {
            let mentions = index.scan(self.page.folder(), text).mentions;
            Files::from_iter(mentions.iter().filter_map(|mention| mention.resolved))
        };
        let dropped_paths = &by_path(&self.text) - &by_path(&expanded.text);
        let kept = &Self::whole_page(expanded).files(index) - &dropped_paths;
        &files - &kept
    }

    /// Returns every file that the text may refer to.
    fn files<'a>(&self, index: &FileIndex<'a>) -> Files<'a> {
        let folder = self.page.folder();
        let mut files = Files::new();
        let mut text = self.text.to_string();
        for link in &self.links {
            match index.resolve(link.folder.as_deref().unwrap_or(folder), &decoded(path_of(link))) {
                Some(file) => files.extend([file]),
                None => {
                    files.extend(index.in_another_case(folder, path_of(link)));
                    text.extend(["\n](", &link.destination]);
                }
            }
        }

        // Withheld pages and comments have no parsed links.
        let openers = ["](", "]: ", "=\"", "='", "[["];
        for rest in openers.into_iter().flat_map(|start| self.text.split(start).skip(1)) {
            let written = rest.split([')', '>', '"', ']', '|', '#', '?', '\n']).next().unwrap_or_default();
            // An apostrophe is either part of the name or a quote after it.
            for path in [written, written.split('\'').next().unwrap_or_default()] {
                files.extend(index.in_another_case(folder, path.trim_start_matches('<').trim()));
            }
        }

        let Scan { mentions, remote_paths } = index.scan(folder, &text);
        for (position, mention) in mentions.iter().enumerate() {
            let is_path =
                ["/", "](", "](<", "]: ", "=\""].iter().any(|start| mention.before.ends_with(start));
            let is_word = !is_path && !mention.name.contains('.');
            let repeats_target =
                mention.is_label && mentions.get(position + 1).is_some_and(|next| next.name == mention.name);
            match mention.resolved {
                _ if is_word || repeats_target => {}
                Some(file) => files.extend([file]),
                None if mention.name.contains('.') => files.extend(mention.namesakes),
                None => {}
            }
        }

        // A URL that ends in a file's whole path may be that of this site, or of its repository.
        for path in &remote_paths {
            let mut suffixes =
                std::iter::successors(Some(path.as_str()), |rest| Some(rest.split_once('/')?.1))
                    .take(DEPTH_MAX);
            files.extend(suffixes.find_map(|suffix| index.resolve("", suffix)));
        }
        files
    }
}

/// Returns the files that the paths in an SVG image lead to. Plain words don't count, and neither do the paths in
/// other attachments, which may only cite a public file.
fn dependencies<'a>(index: &FileIndex<'a>, path: &str, bytes: &[u8]) -> Files<'a> {
    if !path.to_ascii_lowercase().ends_with(".svg") {
        return Files::new();
    }

    let text = std::str::from_utf8(bytes).unwrap_or_default();
    let mentions = index.scan(SourcePath::new(path).folder(), text).mentions;
    let paths = mentions.iter().filter(|mention| mention.has_folder() || mention.name.contains('.'));
    paths.filter_map(|mention| mention.resolved).collect()
}

/// Returns the files that a public text mentions, each with whether a folder precedes its name. The meaning of the names
/// in `known` is settled, unless they are part of a path.
fn mentioned_files<'a>(
    index: &FileIndex<'a>,
    folder: &str,
    text: &str,
    known: &str,
) -> BTreeSet<(&'a str, bool)> {
    let known = BTreeSet::from_iter(index.scan("", known).mentions.iter().map(|mention| mention.name));
    let mut found = BTreeSet::new();
    for mention in index.scan(folder, text).mentions {
        let files = mention.resolved.map_or_else(|| mention.closest(), |file| Files::from([file]));
        let is_specific =
            mention.has_folder() && (mention.resolved.is_some() || files.len() < mention.namesakes.len());
        if is_specific || !known.contains(mention.name) {
            found.extend(files.into_iter().map(|file| (file, mention.has_folder())));
        }
    }
    found
}

/// The files that public text refers to.
#[derive(Default)]
pub(in crate::site) struct PublicUses<'a> {
    /// The files that links, settings, the theme and other files use.
    files: Files<'a>,
    /// The files that a page's text names by a path, or from the same folder. Each has one such page.
    in_prose: BTreeMap<&'a str, &'a SourcePath>,
    /// Like `in_prose`, but the page may mean another file. It has only the name of a file in another folder, or has the
    /// path directly after an unknown host, as in a `curl` command.
    uncertain: BTreeMap<&'a str, &'a SourcePath>,
}

impl<'a> PublicUses<'a> {
    /// Returns every file that may be meant.
    pub(in crate::site) fn into_possible_files(self) -> impl Iterator<Item = &'a str> {
        self.files.into_iter().chain(self.in_prose.into_keys()).chain(self.uncertain.into_keys())
    }

    fn add_text(&mut self, index: &FileIndex<'a>, folder: &str, text: &str, known: &str) {
        self.files.extend(mentioned_files(index, folder, text, known).into_iter().map(|(file, _)| file));
    }

    fn add_file(&mut self, index: &FileIndex<'a>, path: &str, bytes: &[u8]) {
        if let Ok(text) = std::str::from_utf8(bytes) {
            // Drawing programs store a file's name in the file.
            let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
            let was_used = self.files.contains(path);
            self.add_text(index, folder, text, name);
            if !was_used {
                self.files.remove(path);
            }
        }
    }

    /// Adds the mentions in a page's visible text. Its links are left out, because their targets are known.
    fn add_page(&mut self, index: &FileIndex<'a>, document: &'a Document) {
        let page = &document.path;
        let (links, to_own_url): (Vec<_>, Vec<_>) =
            document.links.iter().partition(|link| index.own_path(&link.destination).is_none());
        let own_paths = to_own_url.into_iter().filter_map(|link| index.own_path(path_of(link)));
        self.files.extend(own_paths.filter_map(|path| index.resolve("", &decoded(path))));

        let mut source = document.text.as_bytes().to_vec();
        let written = links.iter().filter(|link| link.folder.is_none()).map(|link| &link.span);
        for range in hidden_ranges(document).chain(written) {
            source.get_mut(range.clone()).unwrap_or_default().fill(b'\n');
        }

        let destinations = BTreeSet::from_iter(links.iter().map(|link| link.destination.as_str()));
        let mut text = String::from_utf8_lossy(&source).into_owned();
        let published = document.published_text();
        let lines = Vec::from_iter(published.lines().filter(|line| !destinations.contains(line)));
        text.extend(lines.iter().flat_map(|line| ["\n", *line]));

        let remote = lines
            .iter()
            .filter(|line| line.contains("://"))
            .flat_map(|line| index.scan("", line).remote_paths);
        self.uncertain.extend(remote.filter_map(|path| Some((index.resolve("", &path)?, page))));

        // A link's label describes its target, even if it is another file's name.
        let names = Vec::from_iter(document.links.iter().filter_map(|link| path_of(link).rsplit('/').next()));
        let known = names.join("\n") + &labels(document);
        for (file, has_folder) in mentioned_files(index, page.folder(), &text, &known) {
            if has_folder || SourcePath::new(file).folder() == page.folder() {
                self.in_prose.insert(file, page);
            } else {
                self.uncertain.insert(file, page);
            }
        }
    }
}

/// Returns the alternative texts of a page's images, and the labels of its links to other files, each on a new line.
fn labels(document: &Document) -> String {
    let mut labels = String::new();
    let mut is_in_label = false;
    for piece in document.pieces() {
        match piece {
            Piece::LinkStart(link) => {
                is_in_label = !path_of(&document.links[link]).is_empty();
                labels.push('\n');
            }
            Piece::LinkEnd => is_in_label = false,
            Piece::Markdown(Event::Text(text) | Event::Code(text)) if is_in_label => labels.push_str(&text),
            Piece::Image { alternative, .. } => labels.extend(["\n", alternative.as_str(), "\n"]),
            _ => {}
        }
    }
    labels
}

/// Returns a note that `attachment` is published because `page` mentions it, or a file that uses it.
fn published_by_prose(attachment: &str, page: &SourcePath, mentioned: &str) -> Diagnostic {
    let message = format!(
        "this attachment of an unpublished page is published because `{page}` mentions `{mentioned}`"
    );
    let hint = format!("if it is public, link to it; otherwise, {}", withhold::remedy(attachment));
    Diagnostic::warning("ignored-setting", attachment, message).hint(hint).note()
}

impl Selection {
    /// Records the texts of the withheld pages, before those pages are discarded.
    pub(crate) fn note_withheld_references(&mut self, tree: &SourceTree) {
        let withheld = tree.pages.iter().filter(|(path, _)| !self.allows(path));
        self.withheld_texts = withheld.map(|(path, text)| (path.clone(), Arc::clone(text))).collect();
    }
}

impl Site {
    /// Removes each file that `hidden` or a withheld page refers to, unless a published page or file does too.
    /// Another generator's project is left alone, because that generator decides which files are copied.
    pub(crate) fn withhold_private_files(
        &mut self,
        hidden: &[HiddenText],
        config: &Config,
        theme: &Theme,
    ) -> Vec<Diagnostic> {
        let withheld = Vec::from_iter(unparsed(self.publication.selection.withheld_texts.clone()));
        let hidden = Vec::from_iter(hidden.iter().chain(&withheld));
        if self.settings.is_migrated || hidden.is_empty() {
            return Vec::new();
        }

        let mut notes = Vec::new();
        for path in self.private_files(&hidden, config, theme, &mut notes) {
            self.files.remove(&path);
            self.publication.selection.verdicts.insert(SourcePath::new(&path), Verdict::withheld(REASON));
            let message = format!("this file is withheld because {REASON}");
            let note = Diagnostic::warning("ignored-setting", path, message).note();
            notes.push(note.hint("to publish it, link to it from a published page").one_of("such files"));
        }
        notes
    }

    /// Returns the files that `hidden` or a withheld page refers to, and that no published page links to.
    pub(crate) fn unlinked_attachments(&self, hidden: &[HiddenText], config: &Config) -> BTreeSet<String> {
        self.unlinked_among(hidden, config, HiddenText::files)
    }

    /// Returns the files that a bare image name must not find, and so publish.
    pub(in crate::site) fn hidden_from_names(
        &self,
        hidden: &[HiddenText],
        config: &Config,
    ) -> BTreeSet<String> {
        self.unlinked_among(hidden, config, HiddenText::dropped_files)
    }

    /// Returns the files that `files_of` finds in `hidden` and the withheld pages, unless a published page links to them.
    fn unlinked_among(
        &self,
        hidden: &[HiddenText],
        config: &Config,
        files_of: impl for<'a> Fn(&HiddenText, &FileIndex<'a>) -> Files<'a>,
    ) -> BTreeSet<String> {
        let withheld = Vec::from_iter(unparsed(self.publication.selection.withheld_texts.clone()));
        if hidden.is_empty() && withheld.is_empty() {
            return BTreeSet::new();
        }

        let linked = linked_files(self.pages.iter().chain(&self.not_found));
        let index = self.file_index(config);
        let mentioned = hidden.iter().chain(&withheld).flat_map(|text| files_of(text, &index));
        mentioned.filter(|file| !linked.contains(file)).map(str::to_owned).collect()
    }

    /// Returns the files to withhold. Adds a note for each attachment that only a page's prose publishes.
    fn private_files(
        &self,
        hidden: &[&HiddenText],
        config: &Config,
        theme: &Theme,
        notes: &mut Vec<Diagnostic>,
    ) -> Vec<String> {
        let linked = linked_files(self.pages.iter().chain(&self.not_found));
        let mut unlinked = Files::from_iter(self.files.keys().map(String::as_str));
        unlinked.retain(|file| !linked.contains(file) && !is_host_file(file));
        if unlinked.is_empty() {
            return Vec::new();
        }

        let index = self.file_index(config);
        let (pages, passages): (Vec<_>, Vec<_>) = hidden.iter().copied().partition(|text| text.is_whole_page);
        let attachments = self.referenced_files(&index, &pages, &unlinked);
        let mut private = &attachments | &self.referenced_files(&index, &passages, &unlinked);
        if private.is_empty() {
            return Vec::new();
        }

        // The mentions in one of these files count only once that file proves to be public.
        let uses = self.public_uses(&index, |_| true, |file| !private.contains(file), config, theme);
        self.take_public(&index, uses.files, &mut private);

        for (path, page) in uses.in_prose {
            for file in self.take_public(&index, Files::from([path]), &mut private) {
                if attachments.contains(self.file_url(file)) {
                    notes.push(published_by_prose(file, page, path));
                }
            }
        }

        // An uncertain mention outweighs a hidden passage, but not an unpublished page.
        let withheld = &private & &attachments;
        let mut others = &private - &attachments;
        self.take_public(&index, uses.uncertain.into_keys().collect(), &mut others);
        withheld.union(&others).map(|file| (*file).to_owned()).collect()
    }

    /// Returns the `candidates` that `texts` refer to, directly or through images.
    fn referenced_files<'a>(
        &'a self,
        index: &FileIndex<'a>,
        texts: &[&HiddenText],
        candidates: &Files<'a>,
    ) -> Files<'a> {
        let mut mentioned = Files::from_iter(texts.iter().flat_map(|text| text.files(index)));
        let mut found = Files::new();
        while let Some(path) = mentioned.pop_first() {
            let file = self.file_url(path);
            if candidates.contains(file) && found.insert(file) {
                mentioned.extend(dependencies(index, path, &self.files[file]));
            }
        }
        found
    }

    /// Removes `files` from `private`, along with the files that they mention. Returns the removed files.
    fn take_public<'a>(
        &'a self,
        index: &FileIndex<'a>,
        files: Files<'a>,
        private: &mut Files<'a>,
    ) -> Files<'a> {
        let mut uses = PublicUses { files, ..PublicUses::default() };
        let mut removed = Files::new();
        while let Some(path) = uses.files.pop_first() {
            let file = self.file_url(path);
            if private.remove(file) {
                removed.insert(path);
                uses.add_file(index, path, &self.files[file]);
            }
        }
        removed
    }

    /// Indexes the site's files. Unpublished ones count, so that a path to one is not taken for a namesake.
    pub(in crate::site) fn file_index<'a>(&'a self, config: &'a Config) -> FileIndex<'a> {
        let sources =
            self.publication.selection.verdicts.keys().chain(self.publication.selection.includers.keys());
        let sources = sources.filter(|path| !path.is_markdown()).map(SourcePath::as_str);
        let files = sources.chain(self.files.keys().map(String::as_str));
        FileIndex::new(files.collect(), config.base_url.as_deref(), self.links.fallbacks.clone())
    }

    /// Returns the files that are used by the settings, the theme, and the pages and files that the predicates accept.
    pub(in crate::site) fn public_uses<'a>(
        &'a self,
        index: &FileIndex<'a>,
        is_public: impl Fn(&Page) -> bool,
        is_public_file: impl Fn(&str) -> bool,
        config: &Config,
        theme: &Theme,
    ) -> PublicUses<'a> {
        let pages = self.pages.iter().chain(&self.not_found).filter(|page| is_public(page));
        let mut uses = PublicUses { files: linked_files(pages.clone()), ..PublicUses::default() };
        uses.files.extend(self.menus.files());
        for document in pages.filter_map(|page| page.document.as_deref()) {
            uses.add_page(index, document);
        }
        for (path, bytes) in self.files.iter().filter(|(path, _)| is_public_file(path)) {
            uses.add_file(index, path, bytes);
        }

        let settings = format!(
            "{:?}{:?}{:?}",
            config.branding, config.project.includes.variables, self.navigation.listed
        );
        uses.add_text(index, "", &settings, "");

        // In the theme, the name of a static file means that file.
        let statics = Vec::from_iter(theme.statics.iter().filter(|(path, bytes)| !is_built_in(path, bytes)));
        let names = Vec::from_iter(statics.iter().map(|(path, _)| path.as_str())).join("\n");
        for (_, text) in theme.templates.iter().filter(|(name, _)| theme.has_own_template(name)) {
            uses.add_text(index, "", text, &names);
        }
        for (path, bytes) in statics.into_iter().filter(|(path, _)| is_public_file(path)) {
            if let Ok(text) = std::str::from_utf8(bytes) {
                uses.add_text(index, SourcePath::new(format!("assets/{path}")).folder(), text, &names);
            }
        }
        uses
    }
}
