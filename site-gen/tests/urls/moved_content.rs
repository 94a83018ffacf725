//! The front matter key `moved_from`. `tests/browser/moved_content.rs` tests the script that follows its rules.

use site_gen::internal::{Builder, Generated, generate};
use site_gen::{Severity, Silent};

use crate::support::exercises::{build, options, project};

const OLD: &str = "content/module-1-one.md";

const NEW: &str = "content/deeper/more.md";

const OLD_URL: &str = "module-1-one/index.html";

fn text<'a>(site: &'a Generated, name: &str) -> &'a str {
    std::str::from_utf8(&site.output.files[name]).unwrap()
}

/// A page whose content has moved from the first module.
fn moved(body: &str) -> String {
    format!("---\nmoved_from: ../module-1-one.md\n---\n# More\n\n{body}")
}

/// Where a page forwards an anchor to.
fn forwarded<'a>(site: &'a Generated, url: &str, id: &str) -> Option<&'a str> {
    let (_, notice) = text(site, url).split_once(&format!("<p class=\"moved\" id=\"{id}\""))?;
    notice.split_once("href=\"")?.1.split('"').next()
}

#[test]
fn only_anchors_that_the_old_page_lacks_are_forwarded() {
    let new = moved("## Kept\n\n## Gone\n\n<a id=\"merged\"></a>\n");
    let site = build(&[(OLD, "# One\n\n[More](deeper/more.md)\n\n## Kept\n"), (NEW, &new)]);
    assert_eq!(site.report.diagnostics, []);
    for (url, prefix) in [(OLD_URL, ""), ("all/index.html", "c1-")] {
        let target = |id: &str| forwarded(&site, url, &format!("{prefix}{id}"));
        assert_eq!(target("gone"), Some("../deeper/more/index.html#gone"));
        assert_eq!(target("merged"), Some("../deeper/more/index.html#merged"));
        assert_eq!(text(&site, url).matches(&format!(" id=\"{prefix}kept\"")).count(), 1);
        assert_eq!(text(&site, url).matches("assets/moved-").count(), 1);
    }
    assert!(!text(&site, "module-2-two/index.html").contains("moved"));
}

#[test]
fn a_page_can_take_content_from_several_pages_and_be_a_module() {
    let new = "+++\nmoved_from = ['module-1-one.md', 'README.md']\n+++\n# Two\n\n## Terms\n";
    let site = build(&[("content/module-2-two.md", new)]);
    assert_eq!(forwarded(&site, OLD_URL, "terms"), Some("../module-2-two/index.html#terms"));
    assert_eq!(forwarded(&site, "index.html", "terms"), Some("module-2-two/index.html#terms"));
    assert_eq!(forwarded(&site, "all/index.html", "c1-terms"), Some("#c2-terms"));
}

#[test]
fn the_positions_of_questions_and_figures_are_forwarded() {
    let question = |id: &str, was: &str| {
        format!(
            "**Why?**\n\n<details data-question-id='{id}' data-was='{was}'><summary>Answer</summary>So.</details>\n\n"
        )
    };
    let demo = |id: &str| format!("```demo\nid = \"{id}\"\n```\n\n");
    let old = format!("# One\n\n{}## Quiz\n\n{}", demo("lock"), question("stays", "quiz-3"));
    let new =
        format!("{}{}## Quiz\n\n{}", demo("lock"), demo("paxos"), question("goes", "module-1-one/#quiz-2"));
    let site = build(&[(OLD, &old), (NEW, &moved(&new))]);
    for (id, target) in [
        ("_quiz-1", None),
        ("_quiz-2", Some("../deeper/more/index.html#_quiz-1")),
        ("_quiz-3", Some("#_quiz-1")),
        ("lock", None),
        ("lock-2", Some("../deeper/more/index.html#lock")),
        ("paxos", Some("../deeper/more/index.html#paxos")),
    ] {
        assert_eq!(forwarded(&site, OLD_URL, id), target, "{id}");
    }
}

#[test]
fn a_link_to_a_forwarded_anchor_leads_to_its_new_page_with_a_note() {
    let site =
        build(&[(OLD, "# One\n\n[More](deeper/more.md), [gone](#gone)\n"), (NEW, &moved("## Gone\n"))]);
    let [note] = site.report.diagnostics.as_slice() else { panic!("{:#?}", site.report) };
    assert_eq!((note.rule, note.severity), ("moved-anchor", Severity::Note));
    assert_eq!(note.message, "`#gone` has moved; link to `deeper/more.md#gone` instead");
    assert!(text(&site, OLD_URL).contains("<a href=\"../deeper/more/index.html#gone\">gone</a>"));
}

#[test]
fn an_invalid_value_is_an_error_on_its_line() {
    for (value, line, message) in [
        ("3", 3, "must be a path or a list of paths"),
        ("''", 3, "must be a path or a list of paths"),
        ("[[../README.md]]", 3, "must be a path or a list of paths"),
        ("../module-1-one.md#part", 3, "has an anchor"),
        ("more.md", 3, "names this page itself"),
        ("https://example.org/", 3, "is not a page of this site"),
        ("\n  - ../README.md\n  - ../missing.md", 5, "`../missing.md`, which is not a page"),
    ] {
        let site = build(&[(NEW, &format!("---\ntitle: More\nmoved_from: {value}\n---\n"))]);
        let found = site.report.diagnostics.iter().find(|found| found.rule == "front-matter");
        let found = found.unwrap_or_else(|| panic!("{value} is accepted"));
        assert!(found.file.ends_with("more.md") && found.message.contains(message), "{found:?}");
        assert_eq!((found.severity, found.place.as_ref().unwrap().line), (Severity::Error, line), "{value}");
    }
}

#[test]
fn editing_the_new_page_updates_the_old_page_in_an_incremental_build() {
    let root = project(&[(NEW, "# More\n")]);
    let mut builder = Builder::default();
    for (page, is_forwarded) in [
        (moved("## Gone\n"), true),
        (moved("## Other\n"), false),
        (moved("## Gone\n"), true),
        ("## Gone\n".into(), false),
    ] {
        std::fs::write(root.path().join(NEW), &page).unwrap();
        let warm = builder.generate(&options(&root), &Silent).unwrap();
        assert_eq!(forwarded(&warm, OLD_URL, "gone").is_some(), is_forwarded, "{page}");
        assert!(warm.output == generate(&options(&root), &Silent).unwrap().output, "{page}");
    }
}

#[test]
fn a_pinned_figure_takes_its_anchor_and_share_links_along() {
    let lock = |label: &str| format!("```demo {label}\nid = \"lock\"\n```\n\n");
    let links = "[More](deeper/more.md), [see](#lock-2), [play](#demo:lock-2:free)";
    let old = format!("# One\n\n{links}\n\n{}{}", lock(""), lock("{#lock-3}"));
    // The old page still has `lock`, so that figure is forwarded by its position.
    let new = moved(&format!("{}{}", lock("{#lock}"), lock("{#lock-2}")));
    let earlier = moved("<a id=\"lock-2\"></a>[Next](more.md)\n");
    let site = build(&[(OLD, &old), ("content/deeper/earlier.md", &earlier), (NEW, &new)]);

    for (id, target) in [
        ("lock", None),
        ("lock-2", Some("../deeper/more/index.html#lock-2")),
        ("lock-3", None),
        ("lock-4", Some("../deeper/more/index.html#lock")),
    ] {
        assert_eq!(forwarded(&site, OLD_URL, id), target, "{id}");
        assert_eq!(text(&site, OLD_URL).matches(&format!(" id=\"{id}\"")).count(), 1, "{id}");
    }
    for link in ["#lock-2\">see", "#demo:lock-2:free\">play"] {
        assert!(text(&site, OLD_URL).contains(&format!("../deeper/more/index.html{link}")), "{link}");
    }
}
