//! Which diagnostics are reported, and at what severity. Every rule that drops or downgrades a finished diagnostic is here.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::unsilenced;
use crate::base::images::OUTSIDE;
use crate::base::path::SourcePath;
use crate::base::rules::RuleId;
use crate::site::config::{Config, Level};
use crate::site::source::has_pages;
use crate::site::{Site, is_non_documentation, published_at};
use crate::{Diagnostic, Severity};

/// Rules whose findings are all matters of taste.
const ADVICE: [RuleId; 5] = [
    RuleId::DuplicateHeading,
    RuleId::ImageAlternative,
    RuleId::OrphanPage,
    RuleId::SkippedLevel,
    RuleId::UnknownLanguage,
];

/// Rules whose notes can be caused by a change in the generator, not in the site. They never become warnings by default.
const UPGRADE_NOTES: [RuleId; 7] = [
    RuleId::AbsoluteLink,
    RuleId::BlockedResource,
    RuleId::IgnoredSetting,
    RuleId::LongLine,
    RuleId::LostUrl,
    RuleId::PromisedTime,
    RuleId::SavedRun,
];

/// The diagnostics of a build, by what their file names are relative to.
#[derive(Debug, Default)]
pub(crate) struct Problems {
    /// Relative to the content folder.
    pub(crate) content: Vec<Diagnostic>,
    /// Relative to the working directory.
    pub(crate) elsewhere: Vec<Diagnostic>,
}

/// Of the files that were omitted because they could run script, keeps those worth a diagnostic. A file that would only be
/// published if a page linked to it is not missed otherwise. That applies to all files of a project that is read as a whole.
pub(crate) fn retain_linked(omitted: &mut Vec<Diagnostic>, site: &Site, is_whole_project: bool) {
    let missed = if omitted.is_empty() { BTreeSet::new() } else { site.dead_link_targets() };
    omitted.retain(|Diagnostic { file, .. }| {
        !is_whole_project && !site.needs_link(file) || missed.contains(published_at(file))
    });
}

impl Problems {
    /// Adds the diagnostics for `omitted` files. In a foreign project, those that no link asks for are notes, as are such symbolic links.
    pub(crate) fn add_omitted(
        &mut self,
        mut omitted: Vec<Diagnostic>,
        site: &Site,
        config: &Config,
        content: &Path,
    ) {
        if !config.wants_advice {
            let leads_to_no_page = |problem: &&mut Diagnostic| {
                problem.is(RuleId::Symlink)
                    && !SourcePath::new(&problem.file).is_markdown()
                    && !has_pages(&content.join(&problem.file).join("."))
            };
            downgrade_unlinked(self.content.iter_mut().filter(leads_to_no_page).chain(&mut omitted), site);
        }
        // A file from outside the content is named by its URL.
        self.content.extend(omitted.into_iter().map(|problem| match problem.file.strip_prefix(OUTSIDE) {
            Some(url) => Diagnostic { file: format!("/{url}"), ..problem },
            None => problem,
        }));
    }

    /// Drops warnings about files that did not become pages, and adds the diagnostics from assembling the site.
    pub(crate) fn add_assembly(&mut self, assembly: Vec<Diagnostic>, site: &Site, config: &Config) {
        self.content
            .retain(|problem| problem.severity == Severity::Error || !site.is_superseded(&problem.file));
        let is_repository = config.project.pages.skips_non_documentation;
        // Among a program's sources, a file in another markup language is rarely meant as a page.
        self.content.extend(assembly.into_iter().map(|problem| {
            if is_repository && problem.is(RuleId::Unsupported) { problem.note() } else { problem }
        }));
        if is_repository {
            self.content
                .retain(|problem| !is_non_documentation(&problem.file) || site.is_named(&problem.file));
        }
    }

    /// The final, sorted list, with file names as a person would type them. `allowing` has the pages with `allow` comments.
    pub(crate) fn into_report(
        self,
        content: &Path,
        config: &Config,
        allowing: &BTreeMap<SourcePath, String>,
    ) -> Vec<Diagnostic> {
        let in_content = unsilenced(self.content, allowing).into_iter().map(|diagnostic| {
            let file = config.project.layout.on_disk(content, &diagnostic.file).display().to_string();
            Diagnostic { file, ..diagnostic }
        });
        let mut report =
            with_levels(in_content.chain(self.elsewhere).collect(), &config.rules, config.wants_advice);
        report.sort_by(|left, right| left.order().cmp(&right.order()));
        report.dedup();
        report
    }
}

/// Turns diagnostics about omitted files into notes, unless a dead link has the file's name.
fn downgrade_unlinked<'a>(problems: impl Iterator<Item = &'a mut Diagnostic>, site: &Site) {
    let names: BTreeSet<_> = site.dead_link_targets().into_iter().flat_map(|path| path.split('/')).collect();
    for problem in problems {
        let paths =
            [problem.file.as_str(), problem.file.trim_end_matches("/index.html").trim_end_matches(".html")];
        if !paths.iter().filter_map(|path| path.rsplit('/').next()).any(|name| names.contains(name)) {
            problem.severity = Severity::Note;
        }
    }
}

/// Applies the severities in `levels`, and drops the rules that are off.
///
/// For the other rules, `wants_advice` decides: with it, a note with a position becomes a warning; without it, matters of taste
/// are dropped.
#[must_use]
pub fn with_levels(
    diagnostics: Vec<Diagnostic>,
    levels: &BTreeMap<String, Level>,
    wants_advice: bool,
) -> Vec<Diagnostic> {
    let leveled = diagnostics.into_iter().filter_map(|diagnostic| {
        let is_advice =
            diagnostic.is_advice || diagnostic.rule_id().is_some_and(|rule| ADVICE.contains(&rule));
        let severity = match levels.get(diagnostic.rule) {
            None if !wants_advice && is_advice => return None,
            None if UPGRADE_NOTES.iter().any(|rule| diagnostic.is(*rule)) => diagnostic.severity,
            None if wants_advice && diagnostic.place.is_some() => diagnostic.severity.min(Severity::Warning),
            None => diagnostic.severity,
            Some(Level::Error) => Severity::Error,
            Some(Level::Warning) => Severity::Warning,
            Some(Level::Off) => return None,
        };
        Some(Diagnostic { severity, ..diagnostic })
    });
    leveled.collect()
}
