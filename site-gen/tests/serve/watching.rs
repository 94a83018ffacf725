//! Tests that the server notices changes, rebuilds, and recovers from errors.

use std::fs;
#[cfg(target_os = "linux")]
use std::io::Write as _;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use crate::support::Project;
#[cfg(unix)]
use crate::support::server::command;
#[cfg(target_os = "linux")]
use crate::support::server::signal;
use crate::support::server::{Served, book};

/// Sets an old modification time on every file in a folder, so that the server caches the pages. Recently modified
/// pages are reread in every build.
fn backdate(folder: &Path) {
    for entry in walkdir::WalkDir::new(folder) {
        let entry = entry.unwrap();
        if entry.file_type().is_file() {
            let modified = std::time::UNIX_EPOCH + Duration::from_secs(1_000_000_000);
            fs::File::options().write(true).open(entry.path()).unwrap().set_modified(modified).unwrap();
        }
    }
}

#[test]
fn a_change_to_an_exercise_rebuilds_its_page() {
    let book = book();
    let mut new = Command::new(env!("CARGO_BIN_EXE_site-gen"));
    assert!(new.args(["new", "exercise", "replica"]).current_dir(&book).output().unwrap().status.success());
    fs::write(book.join("content/README.md"), "# The start\n\n```exercise\nid: replica\n```\n").unwrap();
    let mut served = Served::start(book.path());
    fs::write(book.join("exercises/replica/starter.js"), "changedStarter").unwrap();
    served.wait_until_shown("changedStarter");
    fs::write(book.path().join("exercises/shared.js"), "firstImport").unwrap();
    fs::write(book.path().join("exercises/replica/model.js"), "import \"../shared.js\";").unwrap();
    served.wait_until_shown("firstImport");
    fs::write(book.path().join("exercises/shared.js"), "changedImport").unwrap();
    served.wait_until_shown("changedImport");
}

#[test]
fn a_rebuild_reports_its_cause_and_the_number_of_changed_files() {
    let book = book();
    let mut served = Served::start(book.path());
    let mut events = served.events();
    events.find(|line| line == "event: state").unwrap();
    fs::write(book.join("content/other.md"), "# The other\n\nBetter text.\n").unwrap();
    let output = served.wait_for_rebuild("content/other.md");
    assert!(output.contains("1 file changed"), "{output}");
    assert!(served.get("/other/").body.contains("Better text."));
    events.find(|line| line == "event: built").unwrap();
    let data = events.next().unwrap();
    assert!(data.contains("\"reload\":[\"other/index.html\"]"), "{data}");
    assert!(fs::read_to_string(book.join("dist/other/index.html")).unwrap().contains("Better text."));
}

#[test]
fn a_folder_of_templates_that_comes_later_is_followed() {
    let book = book();
    let mut served = Served::start(book.path());
    fs::create_dir(book.join("static")).unwrap();
    served.wait_for("`static`");
    served.wait_for("rebuilt");
    fs::write(book.join("static/extra.css"), "a { color: red }").unwrap();
    served.wait_for_rebuild("static/extra.css");
}

#[test]
fn an_edited_grammar_takes_effect() {
    let grammar = "scope: source.knot\ncontexts: { main: [{ match: tie, scope: keyword }] }";
    let site = Project::of(&[
        ("site.toml", "syntaxes = ['grammars/knot.sublime-syntax']"),
        ("grammars/knot.sublime-syntax", grammar),
        ("content/README.md", "# Home\n\n```knot\ntie rope\n```\n"),
    ]);
    let mut served = Served::start(site.path());

    site.write("grammars/knot.sublime-syntax", grammar.replace("tie", "rope"));
    served.wait_until_shown("\"k\">rope<");
}

#[test]
fn a_logo_that_is_configured_later_is_watched_even_in_a_new_folder() {
    let book = book();
    let mut served = Served::start(book.path());
    fs::write(book.join("site.toml"), "logo = \"art/logo.svg\"\n").unwrap();
    served.wait_for("the file does not exist");
    fs::create_dir(book.join("art")).unwrap();
    fs::write(book.join("art/logo.svg"), "<svg/>").unwrap();
    served.wait_until_shown("site-logo");
    let first = served.get("/index.html").body;
    fs::write(book.join("art/logo.svg"), "<svg></svg>").unwrap();
    while served.get("/index.html").body == first {
        served.wait_for("rebuilt");
    }
}

#[test]
#[cfg(unix)]
fn a_build_never_triggers_the_next_however_its_output_is_named() {
    for (out, cache) in [("../link/dist", ""), ("build/deep/dist", ""), ("../project/dist", "cache")] {
        let site = Project::of(&[("README.md", "# Home\n")]);
        site.symlink("../link", &site);
        let mut served = Served::of(command(site.path()).args(["--out", out]).env("SITE_GEN_CACHE", cache));
        // Changes arrive in order, so any change that a build caused is reported no later than the next edit.
        for text in ["First", "Second"] {
            site.write("README.md", format!("# Home\n\n{text}\n"));
            served.wait_for("rebuilt");
            served.wait_until_shown(text);
        }
        let changes = served.output.iter().filter_map(|line| line.strip_prefix("changed: "));
        // On macOS, the creation of the project's folder may be reported too.
        let is_edit = |path: &str| path == "`README.md`" || cfg!(target_os = "macos") && path == "``";
        assert!(changes.flat_map(|paths| paths.split(", ")).all(is_edit), "{out}: {:#?}", served.output);
    }
}

#[test]
fn a_missing_include_is_picked_up_wherever_the_build_looks_for_it() {
    let config =
        "site_name: T\nmarkdown_extensions:\n  - pymdownx.snippets:\n      base_path: [., samples]\n";
    for (page, file) in [
        ("--8<-- \"later/new.txt\"", "later/new.txt"),
        ("--8<-- \"a/b/new.txt\"", "samples/a/b/new.txt"),
        ("--8<-- \"parts/outer.md\"", "parts/inner/new.txt"),
    ] {
        let site = Project::of(&[]);
        site.write("mkdocs.yml", config);
        site.write("docs/index.md", format!("# Home\n\n{page}\n"));
        site.write("parts/outer.md", "--8<-- \"inner/new.txt\"\n");
        let mut served = Served::start(site.path());
        for text in ["Created", "Edited"] {
            site.write(file, text);
            served.wait_until_shown(text);
        }
        fs::remove_dir_all(site.path().join(file).parent().unwrap()).unwrap();
        site.write(file, "Replaced");
        served.wait_until_shown("Replaced");
        site.write(file, "Again");
        served.wait_until_shown("Again");
    }
}

#[test]
fn an_include_above_the_site_is_watched() {
    let site = Project::of(&[
        ("docs/site.toml", "include_root = '..'"),
        ("docs/content/README.md", "# Home\n\n{{#include ../../src/new.txt}}\n"),
    ]);
    let mut served = Served::start(&site.join("docs"));
    for text in ["Created", "Edited"] {
        site.write("src/new.txt", text);
        served.wait_until_shown(text);
    }
}

#[test]
fn a_content_folder_that_another_tool_names_later_is_watched() {
    let site = Project::of(&[]);
    site.write("mkdocs.yml", "site_name: T\n");
    site.write("docs/index.md", "# Home\n");
    site.write("manual/index.md", "# Home\n\nMoved\n");
    let mut served = Served::start(site.path());
    site.write("mkdocs.yml", "site_name: T\ndocs_dir: manual\n");
    served.wait_until_shown("Moved");
    site.write("manual/index.md", "# Home\n\nEdited\n");
    served.wait_until_shown("Edited");
}

#[test]
fn an_error_keeps_the_last_good_site_and_is_reported_until_it_is_fixed() {
    let book = book();
    let mut served = Served::start(book.path());
    let mut events = served.events();
    events.find(|line| line == "event: state").unwrap();
    let broken = "# The other\n\n```demo\nid = \"no-such-demo\"\n```\n";
    fs::write(book.join("content/other.md"), broken).unwrap();
    served.wait_for("still serving the last successful build");
    assert!(served.get("/other/").body.contains("Some text."));
    events.find(|line| line == "event: failed").unwrap();
    let data = events.next().unwrap();
    let problems: serde_json::Value = serde_json::from_str(data.strip_prefix("data: ").unwrap()).unwrap();
    let problem = &problems["problems"][0];
    assert_eq!(
        (problem["file"].as_str().map(Path::new), problem["line"].as_u64()),
        (Some(Path::new("content/other.md")), Some(4)),
        "{data}"
    );

    // The fix doesn't change the served output, but open pages must still be notified.
    fs::write(book.join("content/other.md"), "# The other\n\nSome text.\n").unwrap();
    events.find(|line| line == "event: built").unwrap();
}

#[test]
fn content_that_is_wrong_from_the_start_is_served_once_it_is_fixed() {
    let book = book();
    let page = book.join("content/other.md");
    fs::write(&page, "```demo\nid = 1\n```\n").unwrap();
    let mut served = Served::start(book.path());
    let waiting = served.get("/");
    assert_eq!(waiting.status, 503);
    assert!(waiting.body.contains("live.js"), "{}", waiting.body);
    assert!(!book.join("dist").exists());
    fs::write(&page, "# Repaired\n").unwrap();
    served.wait_for_page("/other/", Some("Repaired"));
    assert_eq!(served.get("/").status, 200);
}

#[test]
fn cached_pages_follow_renames_and_deletions_of_files_and_folders() {
    let book = book();
    let content = book.join("content");
    book.write("content/one/page.md", "# Page\n\nAAAA\n");
    book.write("content/two/page.md", "# Page\n\nBBBB\n");
    book.write("spare/page.md", "# Page\n\nCCCC\n");
    backdate(book.path());
    let mut served = Served::start(book.path());

    fs::rename(content.join("two/page.md"), content.join("one/page.md")).unwrap();
    served.wait_for_page("/one/page/", Some("BBBB"));
    served.wait_for_page("/two/page/", None);

    fs::rename(content.join("one"), content.join("three")).unwrap();
    fs::rename(book.join("spare"), content.join("one")).unwrap();
    served.wait_for_page("/one/page/", Some("CCCC"));
    served.wait_for_page("/three/page/", Some("BBBB"));

    fs::remove_dir_all(content.join("three")).unwrap();
    served.wait_for_page("/three/page/", None);
    fs::remove_file(content.join("one/page.md")).unwrap();
    served.wait_for_page("/one/page/", None);
}

#[test]
fn a_cached_page_follows_its_includes_and_the_configuration() {
    let book = book();
    book.write("content/README.md", "# Home\n\n{{#include other.md}}\n\n<script>trusted()</script>\n");
    book.write("content/other.md", "AAAA\n");
    backdate(book.path());
    let mut served = Served::start(book.path());
    book.write("content/other.md", "BBBB\n");
    served.wait_until_shown("BBBB");
    assert!(!served.get("/").body.contains("<script>trusted()"));
    book.write("site.toml", "trust_raw_html = true\n");
    served.wait_until_shown("<script>trusted()");
}

#[test]
fn a_cached_page_loses_the_text_that_a_new_setting_or_component_hides() {
    let book = book();
    book.write("site.toml", "trust_raw_html = true\n");
    book.write("content/element.md", "# Element\n\nBefore<span hidden>AAAA</span>After\n");
    book.write("content/call.md", "# Call\n\n::: remark\nBBBB\n:::\n");
    book.write("templates/components/other.html", "Other");
    backdate(book.path());
    let mut served = Served::start(book.path());
    served.wait_for_page("/element/", Some("AAAA"));
    served.wait_for_page("/call/", Some("BBBB"));

    book.write("templates/components/remark.html", "Omitted");
    served.wait_for_page("/call/", Some("Omitted"));
    assert!(!served.get("/call/").body.contains("BBBB"));
    book.write("site.toml", "");
    served.wait_for_page("/element/", Some("BeforeAfter"));
}

#[test]
fn an_unclosed_call_in_a_cached_page_is_an_error_once_an_inherited_value_hides_its_body() {
    let section = |reveal: bool| format!("---\ncascade:\n  reveal: {reveal}\n---\n# Home\n");
    let site = Project::of(&[
        ("hugo.toml", "title = \"Course\"\n"),
        ("site.toml", ""),
        ("templates/components/solution.html", "{% if page.reveal %}{{ body }}{% endif %}"),
        ("content/_index.md", &section(true)),
        ("content/task.md", "# Task\n\n<Solution>\n\n42\n"),
    ]);
    backdate(site.path());
    let mut served = Served::start(site.path());
    served.wait_for_page("/task/", Some("42"));

    site.write("content/_index.md", section(false));
    served.wait_for("this call is never closed");
}

#[test]
#[cfg(unix)]
fn a_cached_page_follows_the_target_of_its_symbolic_link() {
    let book = book();
    std::os::unix::fs::symlink("other.md", book.join("content/alias.md")).unwrap();
    backdate(book.path());
    let mut served = Served::start(book.path());
    book.write("content/other.md", "# The other\n\nMore text.\n");
    served.wait_for_page("/alias/", Some("More text."));
}

#[test]
#[cfg(unix)]
fn the_target_of_a_link_is_watched_outside_the_content_folder() {
    let book = book();
    book.write("notes/NEWS.md", "# News\n\nAAAA\n");
    book.symlink("NEWS.md", "notes/NEWS.md");
    book.symlink("content/news.md", "../NEWS.md");
    let mut served = Served::start(book.path());
    book.write("notes/NEWS.md", "# News\n\nBBBB\n");
    served.wait_for_page("/news/", Some("BBBB"));
    book.write("notes/NEWS.md", "---\ndraft: true\n---\n# News\n");
    served.wait_for_page("/news/", None);
    fs::remove_file(book.join("notes/NEWS.md")).unwrap();
    served.wait_for("rebuilt");
    book.write("notes/NEWS.md", "# News\n\nCCCC\n");
    served.wait_for_page("/news/", Some("CCCC"));
}

#[test]
#[cfg(unix)]
fn a_folder_is_still_watched_after_a_link_to_it_is_removed() {
    let book = book();
    book.write("content/v1/a.md", "# A\n");
    book.symlink("content/latest", "v1");
    let mut served = Served::start(book.path());
    fs::remove_file(book.join("content/latest")).unwrap();
    book.write("content/README.md", "# The start\n\nAAAA\n");
    served.wait_until_shown("AAAA");
    for text in ["BBBB", "CCCC"] {
        book.write("content/v1/a.md", format!("# A\n\n{text}\n"));
        served.wait_for_page("/v1/a/", Some(text));
    }
}

#[test]
#[cfg(target_os = "linux")]
fn changes_are_served_after_the_event_queue_overflows() {
    let book = book();
    let content = book.join("content");
    let mut hidden = [".a", ".b"].map(|name| fs::File::create(content.join(name)).unwrap());
    backdate(book.path());
    let mut served = Served::start(book.path());
    let capacity = fs::read_to_string("/proc/sys/fs/inotify/max_queued_events").unwrap();

    signal(&served.program, "STOP");
    // Alternate between two files, because the kernel merges consecutive events for the same file.
    for count in 0..2 * capacity.trim().parse::<usize>().unwrap() {
        hidden[count % 2].write_all(b".").unwrap();
    }
    book.write("content/other.md", "# The other\n\nLost edit.\n");
    book.write("content/new/page.md", "# New\n");
    signal(&served.program, "CONT");

    served.wait_for("more files than the watcher could report");
    served.wait_for_page("/other/", Some("Lost edit."));
    book.write("content/new/page.md", "# New\n\nWatched\n");
    served.wait_for_page("/new/page/", Some("Watched"));
}

#[test]
#[cfg(unix)]
fn a_folder_is_watched_although_links_among_the_packages_lead_to_it() {
    let book = book();
    for (name, other) in [("a", "b"), ("b", "a")] {
        book.write(&format!("content/{name}/page.md"), "# Old\n");
        book.write(&format!("content/{name}/node_modules/.keep"), "");
        book.symlink(&format!("content/{name}/node_modules/{other}"), format!("../../{other}"));
    }
    let mut served = Served::start(book.path());
    for name in ["a", "b"] {
        book.write(&format!("content/{name}/page.md"), "# Edited\n");
        served.wait_for_page(&format!("/{name}/page/"), Some("Edited"));
    }
}
