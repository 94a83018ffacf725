//! Points the sample URLs in a starter's `site.toml` at the author's repository.

use std::path::Path;

use site_gen::internal::git;

use super::workflow::Location;

const SAMPLE_REPOSITORIES: [&str; 2] = ["https://github.com/me/my-track", "https://github.com/me/my-project"];

/// Fills in what is known about the site in `folder`. `content` is the folder of its pages, relative to `folder`.
pub(super) fn fill_in(config: &str, folder: &Path, content: &Path) -> String {
    let pages = Path::new(&Location::of(folder).subfolder.unwrap_or_default()).join(content);
    let names = pages.iter().filter(|name| *name != ".");
    let path: String = names.map(|name| name.to_string_lossy().into_owned() + "/").collect();
    let branch = default_branch(folder).unwrap_or_else(|| "main".to_owned());
    let config = config.replace("/edit/main/content/", &format!("/edit/{branch}/{path}"));

    // Other hosts have other URLs for editing.
    let Some(url) = git::remote(folder).filter(|url| url.starts_with("https://github.com/")) else {
        return config;
    };
    SAMPLE_REPOSITORIES.iter().fold(config, |config, sample| config.replace(sample, &url))
}

/// Returns the remote's default branch or, if that is unknown, the current one.
fn default_branch(folder: &Path) -> Option<String> {
    let mut references = ["refs/remotes/origin/HEAD", "HEAD"].into_iter();
    let branch = references.find_map(|name| git::output(folder, &["symbolic-ref", "--short", name]))?;
    Some(branch.trim_start_matches("origin/").to_owned())
}
