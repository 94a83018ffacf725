//! The printable page that `one_page` adds to a site.

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::navigation_theme::generated;
use crate::support::site_in_memory::{Built, assert_contains, assert_lacks};

const ALL: &str = "all/index.html";

/// Two modules that link to each other and have the same headings, and a page that is not part of their track.
const WHOLE: &[(&str, &str)] = &[
    (
        "templates/whole.html",
        "{% for chapter in chapters %}<b id=\"{{ chapter.id }}\">{{ chapter.title }}</b>{{ chapter.html | safe }}{% endfor %}",
    ),
    ("templates/index.html", "{{ whole }}"),
    (
        "content/track/module-1-one.md",
        "# One\n\n## Quiz\n\n[there](module-2-two.md#quiz) [here](#quiz) [two](module-2-two.md) [words](words.md#w)\n",
    ),
    ("content/track/module-2-two.md", "# Two\n\n## Quiz\n\n[back](module-1-one.md#quiz)\n"),
    ("content/track/words.md", "# Words\n\n## W\n"),
];

fn site(files: &[(&str, &str)]) -> Built {
    let book = [
        ("site.toml", "one_page = true\nlanguage = 'en'"),
        ("content/README.md", "# Relay\n\n[Setup](setup.md) [Steps](usage.md#steps)\n"),
        ("content/setup.md", "# Setup\n\n## Steps\n\nUnpack it.\n"),
        ("content/usage.md", "# Usage\n\n## Steps\n\nSend it.\n"),
    ];
    Project::of(&[&book[..], files].concat()).built()
}

#[test]
fn an_ordinary_book_is_joined_in_the_order_of_its_summary_with_internal_links() {
    let summary = "- [Relay](README.md)\n- [Usage](usage.md)\n- [Setup](setup.md)\n";
    let site = site(&[("content/SUMMARY.md", summary)]).passing_strict();

    let (before, after) = site.text(ALL).split_once("id=\"c3\"").unwrap();
    assert_contains(
        before,
        &["<li><a href=\"#c3\">Setup", "href=\"#c2-steps\"", "id=\"c2-steps\"", "Send it."],
    );
    assert_contains(after, &["id=\"c3-steps\"", "Unpack it."]);
    assert_contains(site.text("usage/index.html"), &["href=\"../all/index.html\">Printable version"]);
}

#[test]
fn private_pages_are_omitted_from_a_site_and_from_a_track() {
    let secret = "content/track/module-2-b.md";
    let protect = |paths: &[&str]| paths.join("\n  Basic-Auth: a:b\n") + "\n  Basic-Auth: a:b\n";
    for file in [
        (secret, "---\nsearch: false\n---\n# B\n\nzzsecret"),
        (secret, "---\ndraft: true\n---\n# B\n\nzzsecret"),
        ("static/_headers", protect(&["/track/module-2-b/*"]).as_str()),
        // These rules cover the search index, but not the printable pages.
        (
            "static/_headers",
            protect(&["/track/module-2-b/*", "/assets/*", "/llms.txt", "/llms-full.txt"]).as_str(),
        ),
    ] {
        let site = site(&[
            ("content/track/module-1-a.md", "# A\n\nzzpublic"),
            (secret, "# B\n\nzzsecret"),
            ("content/track/module-3-c.md", "# C"),
            file,
        ]);
        for url in [ALL, "track/all/index.html"] {
            assert_contains(site.text(url), &["zzpublic"]);
            assert_lacks(site.text(url), &["zzsecret"]);
        }
    }
}

#[test]
fn an_authors_page_or_alias_keeps_the_url_and_gets_a_note() {
    for file in [("content/all.md", "# Mine"), ("content/mine.md", "---\naliases: [/all/]\n---\n# Mine")] {
        let site = site(&[file]);
        assert_lacks(site.text(ALL), &["Unpack it."]);
        assert_lacks(site.text("index.html"), &["Printable version"]);
        assert_eq!(site.problem("no printable page").severity, site_gen::Severity::Note);
    }
}

#[test]
fn each_language_has_its_own_page() {
    let site = site(&[("content/setup.de.md", "# Aufbau\n\nAuspacken.")]);
    assert_lacks(site.text(ALL), &["Auspacken."]);
    assert_contains(site.text("de/all/index.html"), &["Auspacken.", "Send it.", "id=\"c1\" lang=\"en\""]);
    assert_lacks(site.text("de/all/index.html"), &["Unpack it."]);

    assert_contains(site.text(ALL), &["<a href=\"../de/all/index.html\" lang=\"de\""]);
    assert_contains(site.text("de/all/index.html"), &["<a href=\"../../all/index.html\" lang=\"en\""]);
}

#[test]
fn tabs_and_media_still_work_after_they_are_moved() {
    let text = "=== \"A\"\n\n    One.\n\n<picture><source srcset=\"p.png 2x\"><img src=\"p.png\" alt=\"P\"></picture>\n";
    let site = site(&[("content/README.md", text), ("content/p.png", "")]);
    assert_contains(site.text(ALL), &["name=\"c1-_tabs-1\"", "srcset=\"../p.png 2x\"", "loading=\"eager\""]);
}

#[test]
fn a_sites_own_template_can_use_the_variables_of_other_pages() {
    let head = "<meta name=\"own\" content=\"{{ page.language }} {{ languages | length }}\">";
    assert_contains(site(&[("templates/head.html", head)]).text(ALL), &["content=\"en 0\""]);
}

#[test]
fn a_module_that_opts_out_of_search_is_omitted_even_if_its_track_does_too() {
    let site = site(&[
        ("content/track/README.md", "---\nsearch: false\n---\n# Track"),
        ("content/track/module-1-a.md", "# A\n\nzzpublic"),
        ("content/track/module-2-b.md", "---\nsearch: false\n---\n# B\n\nzzsecret"),
    ]);
    assert_contains(site.text("track/all/index.html"), &["zzpublic"]);
    assert_lacks(site.text("track/all/index.html"), &["zzsecret"]);
}

#[test]
fn a_template_that_fails_only_on_a_printable_page_skips_it_and_its_links() {
    let page = "---\nauthor: Ann\n---\n# Title\n";
    for template in [
        ("templates/head.html", "{{ page.extra.author }}"),
        (
            "templates/whole.html",
            "{% for it in chapters %}{% if loop.last %}{{ it.extra.author }}{% endif %}{% endfor %}",
        ),
    ] {
        for other in ["content/notes.md", "content/module-2-b.md"] {
            let config = ("site.toml", "one_page = true");
            let files = [
                config,
                template,
                ("content/README.md", page),
                ("content/module-1-a.md", page),
                (other, page),
            ];
            let site = Project::of(&files).built();

            let note = site.problem("no printable page at `all/index.html`");
            assert_eq!((site.0.report.errors(), note.severity), (0, site_gen::Severity::Note));
            assert!(note.file.ends_with(template.0) && note.place.is_some(), "{note:?}");
            assert!(!site.has_file(ALL));
            assert_lacks(site.text("index.html"), &[ALL]);
        }
    }
}

#[test]
fn a_template_that_reads_the_chapters_gets_their_text() {
    let template = "{% for chapter in chapters %}{{ chapter.html | upper | safe }}{% endfor %}";
    assert_contains(site(&[("templates/whole.html", template)]).text(ALL), &["UNPACK IT."]);

    let [streamed, whole] = ["", "{# chapters #}"].map(|head| site(&[("templates/head.html", head)]));
    assert_eq!(streamed.text(ALL), whole.text(ALL));
}

#[test]
fn cached_chapters_match_a_cold_build_after_edits() {
    let project = Project::of(&[
        ("site.toml", "one_page = true"),
        ("content/README.md", "# Home\n\n[Last](z/last.md)"),
        ("content/track/module-1-a.md", "# A"),
        ("content/track/module-2-b.md", "# B\n\n```demo\nid = 'lock'\n```"),
        ("content/z/last.md", "# Last"),
    ]);
    let mut builder = site_gen::internal::Builder::default();
    let mut edit = |name: &str, text: &str| {
        project.write(name, text);
        let output = builder.generate(&project.options(), &site_gen::Silent).unwrap().output;
        assert!(output == project.generate().output, "{name}");
    };
    edit("content/z/last.md", "# Last");
    edit("content/z/last.md", "# Last\n\n## More");
    // These change the numbers of later chapters, and the chapter that links the demos' style sheet.
    edit("content/track/module-3-c.md", "# C");
    edit("content/track/module-1-a.md", "# A\n\n```demo\nid = 'lock'\n```");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_printable_page_over_the_hosts_limit_gets_a_note() {
    let template = format!("{{% for _ in range(end=26) %}}{}{{% endfor %}}", "x".repeat(1 << 20));
    let project = Project::of(&[
        ("site.toml", "one_page = true"),
        ("content/README.md", "# Home"),
        ("templates/whole.html", &template),
    ]);
    for report in [project.generate().report, project.build_to_disk()] {
        assert!(!report.failed(true));
        assert!(report.diagnostics.iter().any(|note| note.message.contains("`all/index.html` is 26 MiB")));
    }
}

#[test]
fn a_home_page_keeps_the_styles_that_size_its_images() {
    let home = "---\nlayout: home\n---\n# Relay\n\n![Logo](p.png)\n\n- ![Icon](p.png) **Fast**: Very.\n";
    let site = site(&[("content/README.md", home), ("content/p.png", "")]);
    assert_contains(
        site.text(ALL),
        &["\"hero-image\"><img", "\"card-icon\"><img", site.url("assets/frame/home")],
    );
}

#[test]
fn a_chapter_keeps_its_heading_and_names_its_part() {
    let site = site(&[
        (
            "content/SUMMARY.md",
            "# Summary\n\n[Relay](README.md)\n\n# Operators\n\n- [Setup](setup.md)\n\n[Usage](usage.md)\n",
        ),
        ("content/setup.md", "---\ntitle: Setup\n---\n# Install `relay` [first](usage.md)\n"),
    ]);
    let sections = Vec::from_iter(site.text(ALL).split("<article"));
    assert_contains(sections[0], &["<small>Operators /</small> Setup"]);
    assert_contains(sections[2], &["<small>Operators</small>", "Install <code>relay</code> <a href=\"#c3\""]);
    assert_lacks(&[sections[1], sections[3]].concat(), &["Operators"]);
}

#[test]
fn a_title_with_markup_uses_the_themes_heading() {
    let base = include_str!("../../../templates/base.html").replace("</h1>", "!</h1>");
    let site = site(&[("templates/base.html", &base), ("content/io.md", "# Module `std::io`")]);
    assert_contains(site.text(ALL), &["Module <code>std::io</code>!</h1>"]);
}

#[test]
fn a_theme_without_the_printable_pages_blocks_is_told_about_one_page() {
    let site = Project::of(&[
        ("site.toml", "one_page = true"),
        ("content/a.md", "# A"),
        ("templates/base.html", ""),
    ])
    .built();
    let error = site.problems().iter().find(|error| error.file.ends_with("whole.html")).unwrap();
    assert_contains(error.hint.as_deref().unwrap(), &["one_page = false"]);
}

#[test]
fn a_track_on_one_page_has_its_modules_in_order_and_links_that_stay_within() {
    let mut files = vec![("site.toml", "title = \"x\"\none_page = true\n")];
    files.extend(WHOLE);
    let site = generated(&files);
    let html = file_text(&site, "track/all/index.html");
    let (one, two) = html.split_once("<b id=\"c2\">Two</b>").unwrap();
    assert!(one.starts_with("<b id=\"c1\">One</b>") && one.contains("<h2 id=\"c1-quiz\">"), "{one}");
    for link in ["href=\"#c2-quiz\"", "href=\"#c1-quiz\"", "href=\"#c2\"", "href=\"../words/index.html#w\""] {
        assert!(one.contains(link), "{link}: {one}");
    }
    assert!(two.contains("<h2 id=\"c2-quiz\">") && two.contains("href=\"#c1-quiz\""), "{two}");
    assert!(!html.contains("Words"), "{html}");
    assert_eq!(file_text(&site, "track/index.html"), "all/index.html");
    // The home page is not a track, so it has no link to a single-page version.
    assert_eq!(file_text(&site, "index.html"), "");
}

#[test]
fn a_single_page_track_is_opt_in_and_never_replaces_an_authors_page() {
    let by_default = generated(WHOLE);
    assert!(!by_default.output.files.contains_key("track/all/index.html"));
    assert_eq!(file_text(&by_default, "track/index.html"), "");
    let mut files =
        vec![("site.toml", "title = \"x\"\none_page = true\n"), ("content/track/all.md", "# Mine\n")];
    files.extend(WHOLE);
    let site = generated(&files);
    let mine = file_text(&site, "track/all/index.html");
    assert!(mine.contains("Mine") && !mine.contains("c1"), "{mine}");
    assert_eq!(file_text(&site, "track/index.html"), "");
}

#[test]
fn a_link_to_a_pages_own_title_finds_it_on_its_page_and_on_the_whole_track() {
    let built = Project::of(&[
        ("site.toml", "one_page = true\nlanguage = \"ar\"\n"),
        ("templates/words/ar.toml", ""),
        ("content/README.md", "# Track\n\n[One](module-1-one.md) [Two](module-2-two.md)\n"),
        ("content/module-1-one.md", "# My Guide\n\n[Back to top](#my-guide)\n"),
        ("content/module-2-two.md", "# Two\n"),
    ])
    .generate();
    assert_eq!(built.report.diagnostics, []);
    for (url, id) in [("module-1-one/index.html", "my-guide"), ("all/index.html", "c1-my-guide")] {
        let html = file_text(&built, url);
        assert!(html.contains(&format!("<a href=\"#{id}\">Back to top</a>")), "{html}");
        assert_eq!(html.matches(&format!("<h1 id=\"{id}\">")).count(), 1, "{html}");
        assert!(html.contains("<html lang=\"ar\" dir=\"rtl\""), "{html}");
    }
}
