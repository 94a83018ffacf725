//! The GitHub Pages workflow that `init` writes, pinned to a version of the generator.

use clap::Args;

/// The workflow's path within a site.
pub(super) const PATH: &str = ".github/workflows/pages.yml";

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
    pub(super) fn or_built_from(self) -> Self {
        let (url, commit) = (option_env!("BUILT_REPOSITORY"), option_env!("BUILT_REVISION"));
        Self {
            repository: self.repository.or_else(|| repository(url?).ok()),
            revision: self.revision.or_else(|| revision(commit?).ok()),
        }
    }

    /// Replaces the workflow's references to repository variables with the values that are known.
    pub(super) fn fill_in(&self, workflow: &str) -> String {
        let mut workflow = workflow.to_owned();
        for (variable, _, value) in self.settings() {
            if let Some(value) = value {
                workflow = workflow.replace(variable, &format!("\"{value}\""));
            }
        }
        workflow
    }

    /// Returns the command-line flags needed to fill in the workflow's remaining variables.
    pub(super) fn missing_flags(&self, workflow: &str) -> Vec<&'static str> {
        let missing = self.settings().into_iter().filter(|(variable, ..)| workflow.contains(variable));
        missing.map(|(_, flag, _)| flag).collect()
    }

    fn settings(&self) -> [(&'static str, &'static str, Option<&str>); 2] {
        [
            ("${{ vars.SITE_GEN_REPOSITORY }}", "--repository URL", self.repository.as_deref()),
            ("${{ vars.SITE_GEN_REVISION }}", "--revision COMMIT", self.revision.as_deref()),
        ]
    }
}

/// Converts a clone URL to its HTTPS form, which a workflow can access without an SSH key.
fn repository(url: &str) -> Result<String, String> {
    let scp_style = || url.strip_prefix("git@").map(|rest| rest.replacen(':', "/", 1));
    let ssh = || url.strip_prefix("ssh://").map(|rest| rest.trim_start_matches("git@").to_owned());
    let location = url.strip_prefix("https://").map(str::to_owned).or_else(ssh).or_else(scp_style);
    let location = location.unwrap_or_default();
    let location = location.trim_end_matches('/').trim_end_matches(".git");
    if location.contains('/') && is_plain(location, "/:~") {
        return Ok(format!("https://{location}"));
    }
    Err("expected the `https://` or SSH URL of a Git repository, without credentials".to_owned())
}

fn revision(name: &str) -> Result<String, String> {
    if name.starts_with(|first: char| first.is_ascii_alphanumeric()) && is_plain(name, "/+") {
        return Ok(name.to_owned());
    }
    Err("expected a commit hash or the name of a tag".to_owned())
}

/// Whether a value needs no escaping in YAML or in a shell.
fn is_plain(value: &str, also_allowed: &str) -> bool {
    value.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c) || also_allowed.contains(c))
}
