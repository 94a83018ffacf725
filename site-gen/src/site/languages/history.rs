//! Detects outdated translations that name the commit they were translated from.
//!
//! Translations of English pages use `en_commit` in their front matter, and MDN's use `l10n.sourceCommit`. The
//! original's text at that commit is compared with its current text, so reverted changes don't count. Nothing is
//! reported without Git, or in a clone that lacks the commit.

use std::io::{Read as _, Seek as _, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::markdown::FrontMatter;
use crate::site::config::Config;
use crate::site::{PageIndex, Site};

/// Marks each translated page whose original has changed since the translation was made. Returns `false` if a required
/// commit is missing, because the result may change once that commit is fetched.
pub(crate) fn mark_outdated(site: &mut Site, content: &Path, config: &Config) -> bool {
    let asked: Vec<OriginalQuery> =
        (0..site.pages.len()).filter_map(|page| asked(site, page, config)).collect();
    if asked.is_empty() {
        return true;
    }
    let names: String =
        asked.iter().map(|asked| format!("{}:./{}\n", asked.commit, asked.original)).collect();
    let texts = texts(content, &names).unwrap_or_default();
    let is_final = texts.iter().flatten().count() == asked.len();
    for (OriginalQuery { page, today, .. }, then) in asked.into_iter().zip(texts) {
        site.pages[page].is_outdated = then.is_some_and(|then| then != today);
    }
    is_final
}

struct OriginalQuery {
    page: PageIndex,
    commit: String,
    original: String,
    /// The current text of the original, untranslated page.
    today: String,
}

fn asked(site: &Site, page: PageIndex, config: &Config) -> Option<OriginalQuery> {
    let translation = &site.pages[page];
    let document = translation.document.as_ref().filter(|_| !translation.is_borrowed)?;
    let commit = commit(&document.front_matter, &config.language)?;
    let original = site.original(translation).filter(|original| *original != page)?;
    let original = site.pages[original].document.as_ref()?;
    let today = original.text.to_string();
    Some(OriginalQuery { page, commit, original: original.path.as_str().to_owned(), today })
}

/// Returns the commit that a translation was based on, if its front matter names a plausible commit hash.
fn commit(front_matter: &FrontMatter, language: &str) -> Option<String> {
    let extra = &front_matter.extra;
    let value =
        extra.get(&format!("{language}_commit")).or_else(|| extra.get("l10n")?.get("sourceCommit"))?;
    let commit = match value {
        Value::String(commit) => commit.clone(),
        // A commit hash that contains only digits is parsed as a number, so convert it back to text.
        other => other.to_string(),
    };
    let is_hash = (7..=64).contains(&commit.len()) && commit.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_hash.then_some(commit)
}

/// Reads files from Git history. `names` has one `commit:path` object name per line. Each missing object yields `None`
/// in the list.
fn texts(folder: &Path, names: &str) -> Option<Vec<Option<String>>> {
    // Pass the input as a file, because Git writes output while it reads, which could deadlock a pipe.
    let mut asked = tempfile::tempfile().ok()?;
    asked.write_all(names.as_bytes()).ok()?;
    asked.rewind().ok()?;
    let mut git = Command::new("git");
    git.args(["cat-file", "--batch"]).current_dir(folder).stdin(asked);
    let mut git = git.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().ok()?;
    let mut output = Vec::new();
    let read = git.stdout.take()?.read_to_end(&mut output);
    // The output is usable regardless of the exit status.
    let _ = git.wait();
    read.ok()?;
    Some(parse_responses(&output))
}

/// Parses the output of `git cat-file --batch`. Each object is a `<hash> blob <length>` line followed by the text and a
/// line break. A missing object is a single line.
fn parse_responses(output: &[u8]) -> Vec<Option<String>> {
    let mut responses = Vec::new();
    let mut rest = output;
    while let Some(end) = rest.iter().position(|byte| *byte == b'\n') {
        let head = String::from_utf8_lossy(&rest[..end]);
        rest = &rest[end + 1..];
        let mut words = head.rsplit(' ');
        let length = words.next().and_then(|length| length.parse::<usize>().ok());
        let text = length.filter(|_| words.next() == Some("blob")).and_then(|length| rest.get(..length));
        responses
            .push(text.map(|text| crate::base::formats::text::decode(text.to_vec()).unwrap_or_default()));
        rest = text.and_then(|text| rest.get(text.len() + 1..)).unwrap_or(rest);
    }
    responses
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn git_batch_output_is_split_into_objects() {
        let output = b"1a blob 4\na\nb\n\nabc:./x y missing\n2b blob 0\n\n3c blob 1\nz\n";
        let texts: Vec<_> = parse_responses(output);
        assert_eq!(texts, [Some("a\nb\n".to_owned()), None, Some(String::new()), Some("z".to_owned())]);
    }

    #[test]
    fn only_plausible_commits_are_queried() {
        let commit = |value: Value| {
            let extra = [("en_commit".to_owned(), value)].into();
            commit(&FrontMatter { extra, ..FrontMatter::default() }, "en")
        };
        assert_eq!(commit("0a1b2c3d".into()).as_deref(), Some("0a1b2c3d"));
        assert_eq!(commit(12_345_678.into()).as_deref(), Some("12345678"));
        for wrong in ["main", "--all", "abc", "0a1b2c3d\nHEAD"] {
            assert_eq!(commit(wrong.into()), None, "{wrong}");
        }
    }
}
