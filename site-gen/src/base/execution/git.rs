//! Asks Git about the repository that contains a folder. The results are for hints and scaffolds; a site's output never
//! depends on them.

use std::path::Path;
use std::process::Command;

/// Returns the output of a Git command, if it succeeds.
#[must_use]
pub fn output(folder: &Path, arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).current_dir(folder).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Returns the HTTPS URL of the repository that contains `folder`.
#[must_use]
pub fn remote(folder: &Path) -> Option<String> {
    https_url(&output(folder, &["remote", "get-url", "origin"])?)
}

/// Converts a clone URL to its HTTPS form. Returns `None` if it has credentials, or is a local path.
#[must_use]
pub fn https_url(url: &str) -> Option<String> {
    let scp_style = || url.strip_prefix("git@").map(|rest| rest.replacen(':', "/", 1));
    let ssh = || url.strip_prefix("ssh://").map(|rest| rest.trim_start_matches("git@").to_owned());
    let location = url.strip_prefix("https://").map(str::to_owned).or_else(ssh).or_else(scp_style)?;
    let location = location.trim_end_matches('/').trim_end_matches(".git");

    // The URL must need no escaping in TOML, in YAML or in a shell.
    let is_plain = location.chars().all(|c| c.is_ascii_alphanumeric() || "._-/:~".contains(c));
    (location.contains('/') && is_plain).then(|| format!("https://{location}"))
}
