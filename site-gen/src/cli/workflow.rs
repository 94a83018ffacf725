//! The GitHub Pages workflow that `init` writes, pinned to a version of the generator.

use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;
use site_gen::internal::{displayed, git};

/// The workflow's path within a repository.
pub(super) const PATH: &str = ".github/workflows/pages.yml";

/// Where a site's workflow belongs. GitHub reads workflows only at the root of a repository.
pub(super) struct Location {
    pub(super) file: PathBuf,
    /// The site's folder relative to the repository's root, unless they are the same.
    pub(super) subfolder: Option<String>,
}

impl Location {
    /// Finds the repository of an existing folder. A folder that is in no repository, or that its repository ignores,
    /// is assumed to become one.
    pub(super) fn of(folder: &Path) -> Self {
        let above = || {
            let site = folder.canonicalize().ok()?;
            let root = site.ancestors().find(|above| above.join(".git").exists());
            let root = root.filter(|root| *root != site && !is_ignored(folder, "site.toml"))?;
            let current = Path::new(".").canonicalize().ok()?;
            let file = root.trim_prefix(current).join(PATH);
            Some(Self { file, subfolder: Some(displayed(site.strip_prefix(root).ok()?)) })
        };
        above().unwrap_or_else(|| Self { file: folder.join(PATH), subfolder: None })
    }

    /// Makes the starter's workflow build the site's folder.
    pub(super) fn fill_in(&self, workflow: &str) -> String {
        let Some(folder) = &self.subfolder else { return workflow.to_owned() };
        // A JSON string is valid YAML.
        let quoted = |path: &str| serde_json::Value::from(path);
        workflow
            .replace("working-directory: .", &format!("working-directory: {}", quoted(folder)))
            .replace("path: dist", &format!("path: {}", quoted(&format!("{folder}/dist"))))
    }

    /// Returns what the author must still do before a push publishes the site.
    pub(super) fn remaining_steps(&self, origin: &Origin) -> Vec<String> {
        let mut steps = Vec::new();
        let workflow = fs::read_to_string(&self.file).unwrap_or_default();
        let names_folder =
            self.subfolder.as_ref().is_none_or(|folder| workflow.contains(&format!("{folder}/dist")));
        if !workflow.contains("site-gen") || !names_folder {
            steps.push(format!(
                "Move `{}` away and run this command again, because that workflow does not build this site.",
                displayed(&self.file)
            ));
        } else {
            steps.extend(self.origin_steps(origin, &workflow));
        }

        let others = fs::read_dir(self.file.with_file_name("")).into_iter().flatten().flatten();
        for other in others.map(|entry| entry.path()).filter(|other| *other != self.file) {
            if fs::read_to_string(&other).is_ok_and(|text| text.contains("/deploy-pages@")) {
                steps.push(format!("Keep only one workflow: `{}` also deploys to Pages.", displayed(other)));
            }
        }
        steps.push(
            "On GitHub, set Settings → Pages → Source to \"GitHub Actions\", and push to the default branch."
                .to_owned(),
        );
        steps
    }

    /// Returns what the author must still do before the workflow installs the right generator.
    fn origin_steps(&self, origin: &Origin, workflow: &str) -> Vec<String> {
        let mut steps = Vec::new();
        let flags = origin.missing_flags(workflow).join(" ");
        if !flags.is_empty() {
            let place = if super::alias::is_used() { "" } else { " in the site's folder" };
            steps.push(format!(
                "Complete the workflow by running `site-gen init {flags}`{place}.\n  \
                 This selects the source of site-gen itself, not your site's repository.\n  \
                 If that source isn't hosted, see \"Publishing from a branch\" in the manual instead."
            ));
        }

        let file = displayed(&self.file);
        for line in origin.unapplied_lines(workflow) {
            steps
                .push(format!("`{file}` keeps its existing value. To change it, edit the line to `{line}`."));
        }
        steps
    }
}

/// Whether Git ignores `name` in `folder`. Outside a repository, or without Git, nothing is ignored.
pub(super) fn is_ignored(folder: &Path, name: &str) -> bool {
    git::output(folder, &["check-ignore", "--quiet", name]).is_some()
}

/// The source from which the workflow installs the generator.
#[derive(Debug, Args)]
pub(super) struct Origin {
    /// Git repository from which the workflow installs site-gen [default: the one it was built from]
    #[arg(long, value_name = "URL", value_parser = repository)]
    repository: Option<String>,
    /// Commit or tag of site-gen that the workflow installs [default: the one it was built from]
    #[arg(long, value_name = "COMMIT", value_parser = revision)]
    revision: Option<String>,
}

impl Origin {
    /// Fills in missing arguments with the repository and revision that this program was built from.
    fn or_built_from(&self) -> Self {
        let (url, commit) = (option_env!("BUILT_REPOSITORY"), option_env!("BUILT_REVISION"));
        Self {
            repository: self.repository.clone().or_else(|| repository(url?).ok()),
            revision: self.revision.clone().or_else(|| revision(commit?).ok()),
        }
    }

    /// Replaces the workflow's references to repository variables with the values that are known.
    pub(super) fn fill_in(&self, workflow: &str) -> String {
        let mut workflow = workflow.to_owned();
        for (name, _, value) in self.or_built_from().settings() {
            if let Some(value) = value {
                workflow = workflow.replace(&variable(name), &format!("\"{value}\""));
            }
        }
        workflow
    }

    /// Returns the command-line flags needed to fill in the workflow's remaining variables.
    fn missing_flags(&self, workflow: &str) -> Vec<&'static str> {
        let missing = self.settings().into_iter().filter(|(name, ..)| workflow.contains(&variable(name)));
        missing.map(|(_, flag, _)| flag).collect()
    }

    /// Returns the lines that the arguments ask for, but the workflow lacks because it has other values.
    fn unapplied_lines(&self, workflow: &str) -> Vec<String> {
        let lines = self
            .settings()
            .into_iter()
            .filter_map(|(name, _, value)| Some(format!("{name}: \"{}\"", value?)));
        lines.filter(|line| !workflow.contains(line)).collect()
    }

    /// Removes and returns a `--repository` that is the site's own, unless it also has the generator's source.
    pub(super) fn take_mistaken_repository(&mut self, folder: &Path) -> Option<String> {
        let has_source =
            || git::output(folder, &["ls-files", "--error-unmatch", ":/*site-gen/Cargo.toml"]).is_some();
        self.repository.take_if(|url| git::remote(folder).as_ref() == Some(&*url) && !has_source())
    }

    fn settings(&self) -> [(&'static str, &'static str, Option<&str>); 2] {
        [
            ("SITE_GEN_REPOSITORY", "--repository URL", self.repository.as_deref()),
            ("SITE_GEN_REVISION", "--revision COMMIT", self.revision.as_deref()),
        ]
    }
}

/// Returns a workflow's reference to a repository variable.
fn variable(name: &str) -> String {
    ["${{ vars.", name, " }}"].concat()
}

/// Converts a clone URL to its HTTPS form, which a workflow can access without an SSH key.
fn repository(url: &str) -> Result<String, String> {
    git::https_url(url).ok_or_else(|| {
        "expected the `https://` or SSH URL of a Git repository, without credentials".to_owned()
    })
}

fn revision(name: &str) -> Result<String, String> {
    // The name must need no escaping in YAML or in a shell.
    let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || "._-/+".contains(c));
    if name.starts_with(|first: char| first.is_ascii_alphanumeric()) && is_plain {
        return Ok(name.to_owned());
    }
    Err("expected a commit hash or the name of a tag".to_owned())
}
