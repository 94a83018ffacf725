//! What people write, paste and share, damaged: parts of real pages, links and logs taken out, doubled, moved and mixed with what is
//! known to be awkward. Whatever comes of it, these hold:
//!
//! | Kind | Made from | Always |
//! |---|---|---|
//! | pages | this book and the fixtures: Markdown, front matter, Mermaid, box drawings, code, other tools' lines | HTML without a parse error, nothing that runs or that the page's scripts would find, no dead link, a warm build's bytes are a cold one's |
//! | dialects | `dialects/`, beside each tool's configuration | the same |
//! | blocks | front matter, Mermaid, box drawings, formulas, demos and code, each by itself | the same |
//! | settings | `site.toml`, `mkdocs.yml`, `SUMMARY.md`, `sidebars.js` | the same |
//! | links | runs and drawings of all demos | the same HTML; the link of what is shown shows it again |
//! | logs | logs and histories for `clocks` and `consistency` | the same |
//! | progress | a reader's file | what was kept stays, nothing unknown gets in |
//!
//! A case is made from its number alone. `FUZZ=20000` tries so many of each kind, `FUZZ=4711..4712` tries one again.

mod html;
mod mutate;
mod pages;
mod pasted;
mod progress;

use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use demos::conformance::depth;
use mutate::Random;

/// So many faults are looked for, and made small, before a test gives up.
const FAULTS_MAX: usize = 8;

/// The numbers of the cases to try: `usual` at full depth and a fifth of that by default, unless `FUZZ` is set.
fn cases(usual: u64) -> Range<u64> {
    let asked = std::env::var("FUZZ").unwrap_or_default();
    if asked.is_empty() {
        return 0..depth(usual.div_ceil(5), usual);
    }
    parse_cases(&asked)
        .unwrap_or_else(|| panic!("FUZZ is `{asked}`; use a count, or a range such as `4711..4712`"))
}

/// Parses a count or a range that contains at least one case.
fn parse_cases(text: &str) -> Option<Range<u64>> {
    let (from, to) = text.split_once("..").unwrap_or(("0", text));
    Some(from.parse().ok()?..to.parse().ok()?).filter(|cases| !cases.is_empty())
}

#[test]
fn a_mistyped_or_empty_selection_of_cases_is_rejected() {
    assert_eq!(["20", "7..9"].map(parse_cases), [Some(0..20), Some(7..9)]);
    assert_eq!(["0", "9..7", "20_000", "7...9"].map(parse_cases), [None, None, None, None]);
}

/// The texts of a folder, and of all that lie in it.
fn texts(folder: &Path, endings: &[&str]) -> Vec<String> {
    let mut paths: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let texts = paths.into_iter().flat_map(|path| match path.is_dir() {
        true => texts(&path, endings),
        false => {
            let is_wanted = endings.iter().any(|ending| path.to_str().unwrap().ends_with(ending));
            is_wanted.then(|| fs::read_to_string(&path).unwrap()).into_iter().collect()
        }
    });
    texts.collect()
}

/// Tries cases, each some texts, and says of those with faults the least that still has one.
///
/// # Panics
/// Where there is any.
fn hold(
    cases: Range<u64>,
    make: impl Fn(&mut Random) -> Vec<String>,
    faults: impl Fn(&[String]) -> Vec<String>,
) {
    let faults = |texts: &[String]| {
        catch_unwind(AssertUnwindSafe(|| faults(texts))).unwrap_or_else(|_| vec!["it panics".to_owned()])
    };
    let mut known = BTreeSet::new();
    let mut told = Vec::new();
    for case in cases {
        let texts = make(&mut Random::new(case));
        // The same fault in other words is the same.
        let kind = |fault: &String| fault.split('`').step_by(2).collect::<String>();
        let Some(new) = faults(&texts).iter().map(kind).find(|kind| !known.contains(kind)) else { continue };
        let has_it = |texts: &[String]| faults(texts).iter().any(|fault| kind(fault) == new);
        let texts = least(texts, &has_it);
        let joined = texts.join("\u{c}");
        let lines = least(joined.split_inclusive('\n').map(str::to_owned).collect(), &|lines| {
            has_it(&texts_of(&lines.concat()))
        });
        let letters = match lines.concat() {
            short if short.len() < 2_000 => least(short.chars().map(String::from).collect(), &|letters| {
                has_it(&texts_of(&letters.concat()))
            }),
            long => vec![long],
        };
        let least = letters.concat();
        let fault =
            faults(&texts_of(&least)).into_iter().find(|fault| kind(fault) == new).unwrap_or_default();
        let fault = format!("case {case}: {fault}\n{least:?}");
        println!("{fault}");
        told.push(fault);
        known.insert(new);
        if told.len() == FAULTS_MAX {
            break;
        }
    }
    assert!(told.is_empty(), "{}", told.join("\n\n"));
}

fn texts_of(joined: &str) -> Vec<String> {
    joined.split('\u{c}').map(str::to_owned).collect()
}

/// The fewest parts that still fail, as far as taking out one stretch after the other finds them.
fn least(mut parts: Vec<String>, fails: &dyn Fn(&[String]) -> bool) -> Vec<String> {
    let mut size = parts.len();
    while size > 0 {
        let mut at = 0;
        while at < parts.len() && parts.len() > 1 {
            let mut fewer = parts.clone();
            fewer.drain(at..(at + size).min(parts.len()));
            if !fewer.is_empty() && fails(&fewer) {
                parts = fewer;
            } else {
                at += size;
            }
        }
        size /= 2;
    }
    parts
}
