//! Tests that a series of saves gives the same results as cold builds, and that early pages are right.
//!
//! The tests drive a [`Session`] without its watcher, so that they see exactly what is served before each build.

use std::fs;
use std::sync::Mutex;

use demos::sim::Rng;

use super::*;
use crate::{DemoMode, Output, Silent};

/// Marks text that no page may show.
const SECRET: &str = "zzsecret";

const CONTENT: [(&str, &str); 10] = [
    (
        "README.md",
        "# Home\n\nPROSE A [term](terms.md#quorum), a [pay](staff/terms.md#pay) and [](a.md#fig-a).\n",
    ),
    ("a.md", "# A\n\nPROSE See @fig-a, [](staff/terms.md#fig-b).\n\n![Ring](ring.svg){#fig-a}\n\n## Part\n"),
    ("b.md", "---\ntitle: B\n---\n\nPROSE A [dead link](terns.md).\n\n{{#include ../part.txt}}\n"),
    (
        "terms.md",
        "---\nglossary: true\n---\n# Terms\n\n## Quorum\n\nPROSE Most.\n\n## Vote\n\nSee [it](#quorum).\n",
    ),
    (
        "staff/terms.md",
        "---\nglossary: true\n---\n# Staff\n\n## Pay\n\nzzsecret\n\n![B](../ring.svg){#fig-b}\n",
    ),
    ("subheading.md", "## Head\n\nPROSE\n"),
    ("untitled.md", "Intro.\n\nPROSE\n"),
    ("draft.md", "---\ndraft: true\n---\n# Draft\n\nPROSE zzsecret\n"),
    ("ring.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>"),
    ("../static/_redirects", "/staff/* 200! Role=staff\n/staff/* /login 401!\n"),
];

/// The pages that the random edits apply to.
///
/// The link stage titles the last two, from a subheading and from a summary.
const EDITED: [&str; 6] = ["README.md", "a.md", "b.md", "terms.md", "subheading.md", "untitled.md"];

/// An edit of a page's text.
type Edit = fn(&str) -> String;

/// The edits that must be served early. They accumulate.
const PROSE_EDITS: [Edit; 5] = [
    |text| text.replace("PROSE", "PROSE *More* words."),
    |text| format!("{text}\n{}\n", "A longer reading time. ".repeat(80)),
    |text| format!("{text}\n```text\ncode\n```\n"),
    |text| format!("{text}\n<!-- zzsecret -->\n\nAfter a comment.\n"),
    |text| text.replace("PROSE", "PROSE $x^2$"),
];

/// The edits that must wait for a full build. Each is undone by the next save.
const OTHER_EDITS: [Edit; 12] = [
    |text| format!("---\ndraft: true\n---\n{text}\nzzsecret\n"),
    |text| format!("---\nprivate: true\n---\n{text}\nzzsecret\n"),
    |text| format!("<!-- A comment -->\n---\ndraft: true\n---\n{text}\nzzsecret\n"),
    |text| format!("---\ndraft: true\ntitle: a: b\n---\n{text}\nzzsecret\n"),
    |text| format!("---\ntitle: Renamed\n---\n{text}"),
    // The skipped level changes the page's cached lint results.
    |text| format!("{text}\n#### New heading\n"),
    |text| text.replace("PROSE", "PROSE [New](draft.md)"),
    |text| text.replace("PROSE", "![First](ring.svg){#fig-first}\n\nPROSE"),
    |text| format!("{text}\n| A |\n|---|\n| 1 |\n\n: Votes {{#tbl-votes}}\n"),
    |text| format!("{text}\n{{{{#include missing.txt}}}}\n"),
    |text| format!("{text}\n```demo\nid = \"unknown\"\n```\n"),
    |text| format!("{text}\n<script>run()</script>\n"),
];

/// Records what is served when a build starts to read the content.
struct Observer<'a> {
    server: &'a Server,
    served: Mutex<Arc<Output>>,
    /// A second save, to make at that moment.
    second_save: Mutex<Option<(PathBuf, String)>>,
}

impl Progress for Observer<'_> {
    fn stage(&self, name: &str) {
        if name == "reading content" {
            *self.served.lock().unwrap() = self.server.site();
            if let Some((file, text)) = self.second_save.lock().unwrap().take() {
                fs::write(file, text).unwrap();
            }
        }
    }

    fn note(&self, _: &str) {}
}

/// What readers saw of a save before its build.
#[derive(Debug, PartialEq)]
enum Early {
    Nothing,
    /// A page that the build didn't change, so it reloaded once.
    Confirmed,
    Replaced,
}

struct Author<'a> {
    session: Session<'a>,
    observer: &'a Observer<'a>,
    content: PathBuf,
}

impl Author<'_> {
    fn read(&self, page: &str) -> String {
        fs::read_to_string(self.content.join(page)).unwrap()
    }

    fn save(&mut self, page: &str, text: &str) -> Early {
        fs::write(self.content.join(page), text).unwrap();
        self.rebuild(&[page])
    }

    /// Reports changes of `files` to the server, and compares the results with those of a cold build.
    fn rebuild(&mut self, files: &[&str]) -> Early {
        let Session { server, options, .. } = self.session;
        let before = server.site();
        let paths = files.iter().map(|file| self.content.join(file)).collect();
        self.session.handle(&Batch { paths, ..Batch::default() });
        let (early, after) = (self.observer.served.lock().unwrap().clone(), server.site());

        let cold = crate::pipeline::generate(options, &Silent).unwrap();
        let expected = if cold.report.failed(options.strict) { &before } else { &cold.output };
        assert_eq!(self.session.reported, cold.report.diagnostics);
        assert!(*after == *expected, "{:?}", Changes::between(expected, &after));
        for (name, bytes) in &expected.files {
            assert!(
                fs::read(options.out_dir().join(name)).unwrap() == *bytes,
                "`{name}` is outdated on disk"
            );
        }

        let Some(name) = Changes::between(&before, &early).reload.pop_first() else { return Early::Nothing };
        assert!(
            !String::from_utf8_lossy(&early.files[&name]).contains(SECRET),
            "`{name}` shows private text"
        );
        if after.files.get(&name) == early.files.get(&name) { Early::Confirmed } else { Early::Replaced }
    }
}

/// Serves [`CONTENT`] with the `others` files, and calls `work` after the first build.
fn serve(others: &[(&str, &str)], work: impl FnOnce(&mut Author<'_>)) {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().canonicalize().unwrap();
    let content = root.join("content");
    let pages = CONTENT.iter().map(|(name, text)| (content.join(name), text));
    for (file, text) in pages.chain(others.iter().map(|(name, text)| (root.join(name), text))) {
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }
    fs::write(root.join("part.txt"), "Included.").unwrap();

    let defaults = BuildOptions::new(root.join("site.toml"));
    let options = BuildOptions { demos: DemoMode::None, config_required: false, cache: None, ..defaults };
    let server = Server::start(std::net::TcpListener::bind("127.0.0.1:0").unwrap(), Mount::live()).unwrap();
    let observer = Observer { server: &server, served: Mutex::default(), second_save: Mutex::default() };
    let jobs = Jobs::in_background(|_| {});
    let mut session = Session {
        options: &options,
        date: None,
        out: Some(options.out_dir()),
        blocking_setting: None,
        progress: &observer,
        adapt_hints: str::to_owned,
        server: &server,
        builder: Builder::for_server(jobs.clone()),
        last_site: None,
        watcher: watch::Watcher::polling(&options, mpsc::channel().0),
        reported: Vec::new(),
        jobs,
    };
    let found = session.discover(&Batch::default()).unwrap();
    assert!(session.build(found).unwrap().is_some(), "{:#?}", session.reported);
    work(&mut Author { session, observer: &observer, content });
}

const LENIENT: (&str, &str) = ("site.toml", "[rules]\ndead-link = 'warning'\n");

#[test]
fn random_saves_give_the_results_of_cold_builds_and_only_prose_is_served_early() {
    let config = format!("one_page = true\n{}", LENIENT.1);
    let mut rng = Rng::new(7);
    let mut below = |limit: usize| usize::from(rng.bits().to_le_bytes()[0]) % limit;

    serve(&[("site.toml", &config), ("content/SUMMARY.md", "- [Listed](untitled.md)\n")], |author| {
        for (step, other_edit) in OTHER_EDITS.iter().enumerate() {
            let page = EDITED[step % EDITED.len()];
            let text = PROSE_EDITS[step % PROSE_EDITS.len()](&author.read(page));
            assert_eq!(author.save(page, &text), Early::Confirmed, "{text}");

            let page = EDITED[below(EDITED.len())];
            let text = author.read(page);
            assert_eq!(author.save(page, &other_edit(&text)), Early::Nothing, "{}", other_edit(&text));
            assert_eq!(author.save(page, &text), Early::Nothing, "{text}");
        }
    });
}

#[test]
fn an_early_page_has_its_social_card_and_the_sites_url_style() {
    let config = format!("base_url = 'https://example.org/'\nurl_style = 'no-trailing-slash'\n{}", LENIENT.1);
    serve(&[("site.toml", &config)], |author| {
        assert_eq!(author.save("a.md", &PROSE_EDITS[0](&author.read("a.md"))), Early::Confirmed);
    });
}

#[test]
fn a_draft_an_include_and_the_first_use_of_an_asset_wait_for_the_build() {
    serve(
        &[LENIENT, ("content/terms.md", "# Terms\n\n## Quorum"), ("content/staff/terms.md", "# Staff")],
        |author| {
            assert_eq!(author.save("draft.md", &PROSE_EDITS[0](&author.read("draft.md"))), Early::Nothing);
            assert_eq!(author.save("../part.txt", "Changed."), Early::Nothing);
            assert_eq!(
                author.save("staff/terms.md", "# Staff\n\nA note.[^1]\n\n[^1]: Text.\n"),
                Early::Nothing
            );
        },
    );
}

#[test]
fn a_second_quick_save_replaces_the_early_page_and_a_failed_build_withdraws_it() {
    serve(&[LENIENT], |author| {
        for second_edit in [PROSE_EDITS[2], OTHER_EDITS[0], OTHER_EDITS[10]] {
            let text = PROSE_EDITS[0](&author.read("a.md"));
            *author.observer.second_save.lock().unwrap() =
                Some((author.content.join("a.md"), second_edit(&text)));
            assert_eq!(author.save("a.md", &text), Early::Replaced);
            assert_eq!(author.rebuild(&["a.md"]), Early::Nothing);
            author.save("a.md", &text);
        }
    });
}

#[test]
fn what_another_generator_hides_or_defines_waits_for_the_build() {
    let config = "site_name: S\ndocs_dir: content\nplugins: [macros]\nextra: {version: 2}\n\
                  markdown_extensions: [abbr, {pymdownx.snippets: {auto_append: [terms.txt]}}]\n";
    let files = [
        ("mkdocs.yml", config),
        ("terms.txt", "*[HTML]: Hypertext Markup Language\n"),
        ("content/c.md", "Text.\n\n# C\n"),
        ("content/b.md", "# B\n"),
        ("static/_redirects", ""),
    ];
    serve(&files, |author| {
        let text = "Text.\n\n# C\n\nMore.\n";
        assert_eq!(author.save("c.md", text), Early::Confirmed);
        let additions =
            ["{# zzsecret #}", "HTML", "{{ version }}"].map(|addition| format!("{text}\n{addition}\n"));
        for edited in additions.into_iter().chain([format!("author: zzsecret\n\n{text}")]) {
            assert_eq!(author.save("c.md", &edited), Early::Nothing, "{edited}");
            author.save("c.md", text);
        }
    });
}

#[test]
fn a_flag_below_a_comment_is_never_served_early() {
    serve(&[LENIENT, ("content/c.md", "<!-- c -->\n\n# C\n")], |author| {
        let draft = "<!-- c -->\n+++\ndraft = true\n+++\n\n# C\n\nzzsecret\n";
        assert_eq!(author.save("c.md", draft), Early::Nothing);
    });
}

#[test]
fn an_editors_temporary_file_is_ignored_but_another_source_is_not() {
    serve(&[LENIENT, ("content/a.md.txt", "An attachment.")], |author| {
        fs::write(author.content.join("a.md"), PROSE_EDITS[0](&author.read("a.md"))).unwrap();
        assert_eq!(author.rebuild(&["a.md", "a.md.txt"]), Early::Nothing);

        for (deleted, expected) in [("a.md.tmp", Early::Confirmed), ("ring.svg", Early::Nothing)] {
            fs::write(author.content.join(deleted), PROSE_EDITS[0](&author.read("a.md"))).unwrap();
            fs::rename(author.content.join(deleted), author.content.join("a.md")).unwrap();
            assert_eq!(author.rebuild(&["a.md", deleted]), expected, "{deleted}");
        }
    });
}

#[test]
fn a_page_whose_heading_stops_being_its_title_is_not_served_early() {
    let page = |prose: &str| format!("---\ndescription: C\n---\n\n{prose}\n\n# Title\n");
    serve(&[LENIENT, ("content/c.md", &page("Intro."))], |author| {
        assert_eq!(author.save("c.md", &page(&"A long introduction.\n\n".repeat(100))), Early::Nothing);
    });
}

#[cfg(unix)]
#[test]
fn a_page_that_becomes_a_link_out_of_the_project_is_not_served_early() {
    let outside = tempfile::NamedTempFile::new().unwrap();
    serve(&[LENIENT], |author| {
        fs::write(&outside, author.read("a.md").replace("PROSE", SECRET)).unwrap();
        fs::remove_file(author.content.join("a.md")).unwrap();
        std::os::unix::fs::symlink(&outside, author.content.join("a.md")).unwrap();
        assert_eq!(author.rebuild(&["a.md"]), Early::Nothing);
    });
}
