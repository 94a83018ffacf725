//! The build: `SourceTree → Vec<Document> → Site → Output`.

mod build_record;
pub(crate) mod renew;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use self::build_record::Record;
use crate::base::output::{self, Destination, Memory, Staged};
use crate::base::path::SourcePath;
use crate::base::{guard, images, parallel};
use crate::demos::{self, Bundle};
use crate::markdown::{Document, Included, ParseOptions};
use crate::render::{self, search};
use crate::site::cache::Cache;
use crate::site::config::Config;
use crate::site::source::{SourceTree, Theme};
use crate::site::{self, Site, active_content, history};
use crate::{
    BuildOptions, DemoMode, Diagnostic, Error, ModuleTime, Output, Progress, Severity, adapters, lints,
};

/// What a build did.
#[derive(Debug, Clone, Default)]
pub struct BuildReport {
    /// Pages of the site, generated indexes included.
    pub pages: usize,
    /// Everything wrong with the content, by file and place.
    pub diagnostics: Vec<Diagnostic>,
    /// Files written; 0 where the build failed or only checked.
    pub files_written: usize,
}

impl BuildReport {
    /// How many diagnostics are errors.
    #[must_use]
    pub fn errors(&self) -> usize {
        self.count(Severity::Error)
    }

    /// How many diagnostics are warnings.
    #[must_use]
    pub fn warnings(&self) -> usize {
        self.count(Severity::Warning)
    }

    /// Whether the content is at fault; with `strict`, warnings are faults too.
    #[must_use]
    pub fn failed(&self, strict: bool) -> bool {
        self.errors() > 0 || (strict && self.warnings() > 0)
    }

    fn count(&self, severity: Severity) -> usize {
        self.diagnostics.iter().filter(|diagnostic| diagnostic.severity == severity).count()
    }
}

/// A site in memory, and what was found on the way.
#[derive(Debug, Clone, Default)]
pub struct Generated {
    /// The files; complete only when the report has no errors.
    pub output: Output,
    /// As a build would report it, with no files written yet.
    pub report: BuildReport,
    /// How long each module takes that promises a time.
    pub times: Vec<ModuleTime>,
}

/// Generates the site in memory and writes nothing.
///
/// # Errors
/// Only when the environment is broken; problems of the content are in the report.
pub fn generate(options: &BuildOptions, progress: &dyn Progress) -> Result<Generated, Error> {
    Builder::default().run(options, progress, |_, _| {})
}

/// Builds again and again, and keeps what didn't change: an edit of one page parses, highlights and draws that page only.
#[derive(Debug, Default)]
pub struct Builder {
    cache: Cache,
    pub(crate) files: Memory,
    made: Made,
}

/// What a build had to make anew, for saying what it did.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Made {
    /// Pages parsed.
    pub pages: usize,
    /// Code blocks highlighted, diagrams and demos drawn.
    pub blocks: usize,
}

impl Builder {
    /// As [`generate`], with the same bytes, whatever was built before.
    ///
    /// # Errors
    /// As there.
    pub fn generate(&mut self, options: &BuildOptions, progress: &dyn Progress) -> Result<Generated, Error> {
        self.generate_pages_first(options, progress, |_, _| {})
    }

    /// The same, for somebody who waits: `pages_ready` gets the site before it has its search and its copies in Markdown.
    pub(crate) fn generate_pages_first(
        &mut self,
        options: &BuildOptions,
        progress: &dyn Progress,
        pages_ready: impl FnOnce(Output, &BuildReport),
    ) -> Result<Generated, Error> {
        self.cache.open(options);
        self.run(options, progress, pages_ready)
    }

    fn run(
        &mut self,
        options: &BuildOptions,
        progress: &dyn Progress,
        pages_ready: impl FnOnce(Output, &BuildReport),
    ) -> Result<Generated, Error> {
        let mut checked = checked(options, read(options, progress)?, progress, &self.cache)?;
        let report = checked.render(options, progress, &self.cache, &self.files);
        pages_ready(self.files.output(), &report);
        checked.index(progress, &self.cache, &self.files);
        let output = self.files.output();
        let (pages, blocks) = self.cache.made();
        self.made = Made { pages, blocks };
        self.cache.end_build();
        self.files.end_build();
        Ok(Generated { output, report, times: checked.times })
    }

    /// What the last build had to make anew.
    #[must_use]
    pub fn made(&self) -> Made {
        self.made
    }
}

/// A site that is ready to be rendered.
struct Checked {
    site: Site,
    config: Config,
    theme: Theme,
    bundle: Option<Bundle>,
    problems: Problems,
    /// The texts of pages that silence a rule somewhere.
    silencing: BTreeMap<SourcePath, String>,
    times: Vec<ModuleTime>,
    /// Whether the same inputs will always give this site.
    is_final: bool,
}

fn checked(
    options: &BuildOptions,
    inputs: Inputs,
    progress: &dyn Progress,
    cache: &Cache,
) -> Result<Checked, Error> {
    let Inputs { config, theme, mut tree, mut problems } = inputs;
    let mut kept_back = if config.trust_raw_html {
        Vec::new()
    } else {
        active_content::without_script(&mut tree, &config.tool)
    };

    progress.stage("parsing");
    let silencing = lints::silencing(&tree.pages);
    let (mut documents, crashes) = parsed(&mut tree, &config, cache);
    let is_plain_repository = config.tool.kind.is_none() && options.is_whole_project();
    let mut aside = if is_plain_repository { site::set_aside(&mut documents) } else { Vec::new() };
    let (config, unread) = config.completed_by(&documents);
    aside.extend(site::set_parts_aside(&mut documents, &tree.brought, &config));
    problems.content.extend(crashes);
    problems.content.extend(documents.iter().flat_map(|document| document.problems.clone()));
    problems.elsewhere.extend(unread);

    progress.stage("connecting pages");
    let (mut site, misplaced) = Site::new(documents, tree.files, &config);
    if options.is_whole_project() {
        site.keep_linked_files();
        // Nobody misses a file that no page links to.
        let missed = site.missed_files();
        kept_back.retain(|problem| missed.contains(site::published_at(&problem.file)));
    }
    site.excuse(&kept_back);
    if !config.wants_advice {
        let content = options.content_dir();
        let leads_to_no_page = |problem: &&mut Diagnostic| {
            problem.rule == "symlink"
                && !SourcePath::new(&problem.file).is_markdown()
                && !adapters::has_pages(&content.join(&problem.file).join("."))
        };
        site.note_unmissed(problems.content.iter_mut().filter(leads_to_no_page).chain(&mut kept_back));
    }
    // What came from outside the content is called by its address.
    problems.content.extend(kept_back.into_iter().map(|problem| {
        match problem.file.strip_prefix(images::OUTSIDE) {
            Some(address) => Diagnostic { file: format!("/{address}"), ..problem },
            None => problem,
        }
    }));
    problems
        .content
        .retain(|problem| problem.severity == Severity::Error || !site.has_left_out(&problem.file));
    // Among a program's sources, text in another markup is seldom meant as a page.
    problems.content.extend(misplaced.into_iter().map(|problem| {
        if is_plain_repository && problem.rule == "unsupported" { problem.note() } else { problem }
    }));
    if is_plain_repository {
        problems.content.retain(|problem| !site::is_aside(&problem.file) || site.is_named(&problem.file));
    }
    problems.content.extend(aside);
    problems.elsewhere.extend(site.missing_entries(&config.contents));
    let is_final = history::mark_outdated(&mut site, &options.content_dir(), &config);

    progress.stage("checking");
    problems.content.extend(lints::check(&site, cache));
    let (mut times, untrue) = lints::times(&site, cache);
    problems.content.extend(untrue);
    problems.content.extend(render::undrawn(&site, cache));
    problems.content.extend(render::unknown_tokens(&site, &theme));

    let bundle = bundle(&site, options, progress)?;
    let content = options.content_dir();
    times.iter_mut().for_each(|module| module.file = named(&content, &module.file));
    Ok(Checked { site, config, theme, bundle, problems, silencing, times, is_final })
}

impl Checked {
    /// Makes the pages and what they show. After that, everything is known that can be wrong.
    fn render(
        &mut self,
        options: &BuildOptions,
        progress: &dyn Progress,
        cache: &Cache,
        destination: &dyn Destination,
    ) -> BuildReport {
        progress.stage("rendering");
        let Self { site, config, theme, bundle, problems, silencing, .. } = self;
        let templates = options.beside("templates");
        let mistakes = render::render(site, config, theme, &templates, bundle.as_ref(), cache, destination);
        problems.content.extend(mistakes.content);
        problems.elsewhere.extend(mistakes.templates);
        let diagnostics = std::mem::take(problems).reported(options, config, silencing);
        BuildReport { pages: site.pages.len(), diagnostics, files_written: 0 }
    }

    /// Makes what is about all pages at once, and changes with every edit: the search, and the copies in Markdown.
    fn index(&self, progress: &dyn Progress, cache: &Cache, destination: &dyn Destination) {
        progress.stage("indexing");
        rayon::join(
            || search::add(&self.site, &self.config.language, cache, destination),
            || render::markdown::add(&self.site, &self.config, destination),
        );
    }
}

/// Everything a build reads.
struct Inputs {
    config: Config,
    theme: Theme,
    tree: SourceTree,
    problems: Problems,
}

fn read(options: &BuildOptions, progress: &dyn Progress) -> Result<Inputs, Error> {
    progress.stage("reading content");
    let (config, misconfigured) = configuration(options)?;
    let mut config = config.with(options);
    let [templates, statics] = options.look().map(Option::unwrap_or_default);
    let own = options.theme_dir().map(|folder| (folder.join("templates"), folder.join("static")));
    let themes: Vec<_> = [(templates, statics)].into_iter().chain(own).collect();
    let mut theme = Theme::read_all(&themes)?;
    if let Some(problem) = config.tool.unreached_content(options) {
        // All else that could be told would come of it.
        let problems = Problems { content: Vec::new(), elsewhere: vec![problem] };
        return Ok(Inputs { config: Config::default(), theme, tree: SourceTree::default(), problems });
    }
    let mut tree = SourceTree::read(&options.content_dir(), &options.not_content())?;
    for (place, folder) in config.tool.translations.iter().chain(&config.tool.mounts) {
        tree.mount_from(place, folder)?;
    }
    config.tool.leave_out(&mut tree);
    config.tool.add_theme_pictures(&mut tree);
    tree.include(&options.content_dir(), options.root(), &config.tool.macros(options), &config.tool);
    config.wants_advice |= tree.pages.keys().any(|path| site::module_number(path.name()).is_some());
    let mut problems = Problems { content: std::mem::take(&mut tree.problems), elsewhere: misconfigured };
    problems.elsewhere.append(&mut theme.problems);
    problems.elsewhere.extend(config.tool.unread_folders(options));
    Ok(Inputs { config, theme, tree, problems })
}

fn configuration(options: &BuildOptions) -> Result<(Config, Vec<Diagnostic>), Error> {
    let file = &options.config;
    match std::fs::read_to_string(file) {
        Ok(text) => Ok(Config::parse(&file.display().to_string(), &text)),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound && !options.config_required => {
            Ok((Config::default(), Vec::new()))
        }
        Err(error) => Err(Error::io("read the configuration", file)(error)),
    }
}

/// Takes the pages out of the tree: each document has its own text.
fn parsed(tree: &mut SourceTree, config: &Config, cache: &Cache) -> (Vec<Arc<Document>>, Vec<Diagnostic>) {
    let options = ParseOptions { trust_raw_html: config.trust_raw_html, dialect: config.dialect };
    let none = Included::new();
    let documents = parallel::map(std::mem::take(&mut tree.pages), |(ref path, ref text)| {
        match guard::guarded(path.as_str(), || {
            let included = tree.included.get(path).unwrap_or(&none);
            cache.document(path, text, options, included)
        }) {
            Ok(document) => (document, None),
            // An empty page in its place, so that links to it aren't reported, too.
            Err(crash) => (cache.document(path, &Arc::default(), options, &none), Some(*crash)),
        }
    });
    let (documents, crashes): (Vec<_>, Vec<_>) = documents.into_iter().unzip();
    (documents, crashes.into_iter().flatten().collect())
}

/// A file of the content as a person would type it.
fn named(content: &Path, file: &str) -> String {
    content.join(file).display().to_string()
}

/// The demos' files, made only when a page has a demo.
fn bundle(site: &Site, options: &BuildOptions, progress: &dyn Progress) -> Result<Option<Bundle>, Error> {
    if options.demos == DemoMode::None || !site.pages.iter().any(render::has_demo) {
        return Ok(None);
    }
    progress.stage("making the demos");
    let bundle = demos::bundle(options, progress)?;
    Ok((!bundle.files.is_empty()).then_some(bundle))
}

/// Diagnostics by what their file names are relative to.
#[derive(Default)]
struct Problems {
    /// To the content folder.
    content: Vec<Diagnostic>,
    /// To where the program runs.
    elsewhere: Vec<Diagnostic>,
}

impl Problems {
    /// All of them, named as a person would type them, at the severity the author wants, in order.
    fn reported(
        self,
        options: &BuildOptions,
        config: &Config,
        pages: &BTreeMap<SourcePath, String>,
    ) -> Vec<Diagnostic> {
        let content = options.content_dir();
        let named = lints::unsilenced(self.content, pages).into_iter().map(|diagnostic| {
            let file = config.tool.on_disk(&content, &diagnostic.file).display().to_string();
            Diagnostic { file, ..diagnostic }
        });
        let all = named.chain(self.elsewhere).collect();
        let mut reported = lints::with_levels(all, &config.rules, config.wants_advice);
        reported.sort_by(|left, right| left.order().cmp(&right.order()));
        reported.dedup();
        reported
    }
}

/// Generates the site and, unless its content has errors, writes it in one exchange. Where everything is as it was, nothing is done.
///
/// # Errors
/// As [`generate`], and when the output folder is not ours or cannot be written.
pub fn build(options: &BuildOptions, progress: &dyn Progress) -> Result<BuildReport, Error> {
    output::refuse_foreign(&options.out_dir(), &[options.content_dir(), options.config.clone()])?;
    let inputs = read(options, progress)?;
    let mut cache = Cache::default();
    let (mut record, ()) = rayon::join(|| Record::of(options, &inputs), || cache.open(options));
    if let Some(report) = record.as_ref().and_then(|record| record.standing(&options.out_dir())) {
        return Ok(report);
    }
    let mut checked = checked(options, inputs, progress, &cache)?;
    let staged =
        Staged::begin(&options.out_dir(), record.as_mut().map(Record::take_files).unwrap_or_default())?;
    let mut report = checked.render(options, progress, &cache, &staged);
    if !report.failed(options.strict) {
        checked.index(progress, &cache, &staged);
        progress.stage("writing");
        let is_final = checked.is_final;
        cache.end_build();
        let files = rayon::join(|| staged.commit(), || drop((checked, cache))).0?;
        report.files_written = files.len();
        if let Some(record) = record {
            record.keep(files, &report, is_final);
        }
    }
    Ok(report)
}
