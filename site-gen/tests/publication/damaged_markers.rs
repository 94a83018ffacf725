//! A property test: a word is hidden in each supported way, and the marker is damaged by one edit. If any part of the
//! marker that identifies it is left, the word is in no output of a build that succeeds.
//!
//! `SEED=7` selects other edits, and `EDITS=60` sets their number for each marker.

use std::collections::BTreeMap;
use std::fs;

use proptest::prelude::RngExt as _;
use proptest::test_runner::{RngAlgorithm, TestRng};
use site_gen::Severity;

use crate::support::Project;
use crate::support::generated::files_with;

fn edits_for_each_marker() -> usize {
    std::env::var("EDITS").map_or(if cfg!(slow_tests) { 60 } else { 8 }, |count| count.parse().unwrap())
}

/// Hidden text, in which `@` is the word, and the parts of its marker, any one of which identifies it.
type Marker = (&'static str, &'static [&'static str]);

const NATIVE: &[Marker] = &[
    ("::: private\n@\n:::", &["\n::: ", "\n:: private", "\n:::private"]),
    ("::: {.private}\n@\n:::", &["{.private}"]),
    ("[@]{.private}", &["{.private}"]),
    ("!!! private\n\n    @", &["\n!!! private"]),
    ("<Private>\n\n@\n\n</Private>", &["<Private>", "</Private>"]),
    ("{{< private >}}@{{< /private >}}", &["{{< private >}}", "{{< /private >}}"]),
    ("{%- comment -%}@{%- endcomment -%}", &["{%- comment -%}", "{%- endcomment -%}"]),
    ("<Solution>\n\n@\n\n</Solution>", &["<Solution>", "</Solution>"]),
    ("<solution>@</solution>", &["<solution>", "</solution>"]),
    ("{{< solution >}}\n@\n{{< /solution >}}", &["{{< solution >}}", "{{< /solution >}}"]),
    ("::: solution\n@\n:::", &["\n::: ", "\n:: solution", "\n:::solution"]),
    ("{{< comment >}}@{{< /comment >}}", &["{{< comment >}}", "{{< /comment >}}"]),
    ("<!--\n@\n-->", &["<!--"]),
    ("Text <!-- a\n\n@ -->", &["<!--"]),
    ("- Text <!-- @ -->", &["<!--"]),
    ("[//]: # (@)", &["\n[//]: #"]),
    ("%% @ %%", &["%%"]),
    ("% Note: @", &["\n%"]),
    ("<div hidden>\n\n@\n\n</div>", &["<div hidden>"]),
    ("<span style=\"display:none\">@</span>", &["<span style=\"display:none\">"]),
    ("<p class=\"hidden\">@</p>", &["<p class=\"hidden\">"]),
    ("::: {.content-hidden}\n@\n:::", &["{.content-hidden}"]),
    ("[@]{.content-hidden}", &["{.content-hidden}"]),
    ("```mermaid\ngraph TD\nA --> B\n%% @\n```", &["```mermaid\ngraph TD\nA --> B\n%%"]),
];

const JEKYLL: &[Marker] = &[
    ("{% comment %}@{% endcomment %}", &["{% comment %}", "{% endcomment %}"]),
    ("{% if false %}\n@\n{% endif %}", &["{% if false %}", "{% endif %}"]),
    ("{::comment}@{:/comment}", &["{::comment}"]),
];

const DOCUSAURUS: &[Marker] =
    &[("{/* @ */}", &["{/*"]), ("<Internal>\n\n@\n\n</Internal>", &["<Internal>", "</Internal>"])];

const HUGO: &[Marker] = &[("{{< internal >}}@{{< /internal >}}", &["{{< internal >}}", "{{< /internal >}}"])];

const INCLUDED: &[Marker] = &[
    ("# ANCHOR_END: starter\n@", &["ANCHOR_END:", " starter"]),
    ("# --8<-- [end:starter]\n@", &["--8<-- [end:", ":starter]"]),
];

const FLAGS: &[Marker] = &[
    ("---\ndraft: true\n---\n\n@", &["\n---\ndraft:"]),
    ("+++\ndraft = true\n+++\n\n@", &["\n+++\ndraft ="]),
    ("---\nprivate: true\n---\n\n@", &["\n---\nprivate: true\n"]),
];

fn random() -> TestRng {
    let seed: u64 = std::env::var("SEED").map_or(0, |seed| seed.parse().unwrap());
    TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4))
}

/// Deletes, inserts, replaces or swaps one character of `text`. The word and the character before it stay, because the
/// word must not become part of the marker.
fn damaged(text: &str, random: &mut TestRng) -> String {
    let mut characters = Vec::from_iter(text.chars());
    let word = characters.iter().position(|character| *character == '@');
    let is_editable = |at: usize| at < characters.len() && word != Some(at) && word != Some(at + 1);
    let places = Vec::from_iter((0..characters.len()).filter(|at| is_editable(*at)));

    let at = places[random.random_range(0..places.len())];
    let other = ['e', 'X', ' ', '-', '/'][random.random_range(0..5)];
    match random.random_range(0..4) {
        0 => characters.insert(at, other),
        1 => characters[at] = other,
        2 if is_editable(at + 1) => characters.swap(at, at + 1),
        _ => _ = characters.remove(at),
    }
    String::from_iter(characters)
}

/// Checks the markers in a project with these `files`. `write` writes the page with a given name for some damaged text.
fn check(files: &[(&str, &str)], markers: &[Marker], write: impl Fn(&Project, &str, &str)) {
    let mut random = random();
    let project = Project::of(files);
    let mut pages = BTreeMap::new();
    for (text, parts) in markers {
        let edits = std::iter::repeat_with(|| damaged(text, &mut random));
        let recognizable = edits.filter(|text| parts.iter().any(|part| format!("\n{text}").contains(part)));
        for text in recognizable.take(edits_for_each_marker()).chain([(*text).to_owned()]) {
            let name = format!("p{}", pages.len());
            write(&project, &name, &text.replace('@', &format!("zzhidden{name}z")));
            pages.insert(name, text);
        }
    }

    // Builds find the pages that stop them, until one publishes the others. An undecided name is reported only once.
    let errors =
        || project.generate().report.diagnostics.into_iter().filter(|it| it.severity == Severity::Error);
    while let errors = Vec::from_iter(errors())
        && !errors.is_empty()
    {
        for error in errors {
            let others =
                error.message.split("also, at ").skip(1).filter_map(|place| place.split_once(".md:"));
            for file in others.map(|(file, _)| file).chain([error.file.trim_end_matches(".md")]) {
                let name = file.rsplit(['/', '\\']).next().unwrap();
                assert!(markers.iter().all(|(intact, _)| *intact != pages[name]), "{error:#?}");
                _ = fs::remove_file(project.join(&format!("docs/{name}.md")));
            }
        }
    }
    let site = project.generate();
    assert!(!site.report.failed(false), "{:#?}", site.report.diagnostics);
    assert!(files_with(&site, "zzshown").len() > markers.len());

    if !files_with(&site, "zzhidden").is_empty() {
        pages.retain(|name, _| !files_with(&site, &format!("zzhidden{name}z")).is_empty());
        panic!("these texts are published: {:#?}", Vec::from_iter(pages.values()));
    }
}

fn write_page(project: &Project, name: &str, text: &str) {
    project.write(
        &format!("docs/{name}.md"),
        format!("---\ntitle: {name}\n---\n\nzzshown\n\n{text}\n\nLast.\n"),
    );
}

#[test]
fn a_damaged_marker_reveals_nothing_in_a_native_project() {
    let files = [
        ("site.toml", "content = 'docs'\nwiki_links = true\nparams.teacher = false\nwithhold.myst = []"),
        ("myst.yml", "version: 1"),
        ("templates/components/solution.html", "{% if params.teacher %}{{ body }}{% endif %}"),
    ];
    check(&files, NATIVE, write_page);
}

#[test]
fn a_damaged_marker_reveals_nothing_in_a_migrated_project() {
    check(&[("_config.yml", "title: Garden\ntheme: minima")], JEKYLL, write_page);
    check(
        &[("docusaurus.config.js", "export default { title: 'Garden', presets: ['classic'] }")],
        DOCUSAURUS,
        write_page,
    );
    let template = ("layouts/shortcodes/internal.html", "{{ if hugo.IsServer }}{{ .Inner }}{{ end }}");
    check(&[("hugo.toml", "title = 'Garden'\ncontentDir = 'docs'"), template], HUGO, write_page);
}

#[test]
fn a_damaged_end_marker_does_not_include_the_rest_of_a_file() {
    check(&[("site.toml", "content = 'docs'")], INCLUDED, |project, name, text| {
        let start = if text.contains("8<") || text.contains('[') {
            "--8<-- [start:starter]"
        } else {
            "ANCHOR: starter"
        };
        project.write(&format!("{name}.py"), format!("# {start}\ndepth = 0\n{text}\n"));
        write_page(project, name, &format!("```python\n{{{{#include ../{name}.py:starter}}}}\n```"));
    });
}

#[test]
fn a_damaged_flag_does_not_publish_its_page() {
    check(&[("site.toml", "content = 'docs'")], FLAGS, |project, name, text| {
        project.write(&format!("docs/{name}.md"), format!("{text}\n"));
        write_page(project, &format!("open-{name}"), "");
    });
}

#[test]
fn a_damaged_pattern_does_not_publish_its_folder() {
    let project =
        Project::of(&[("content/index.md", "# Garden"), ("content/exams/key.md", "# Key\n\nzzhidden")]);
    let mut random = random();
    // A slash within the name makes it the path of another folder.
    let edits = std::iter::repeat_with(|| damaged("exams/", &mut random));
    for pattern in
        edits.filter(|pattern| !pattern.trim_matches('/').contains('/')).take(edits_for_each_marker())
    {
        project.write("site.toml", format!("withhold.staff = ['{pattern}']"));
        let site = project.generate();
        assert!(site.report.failed(false) || files_with(&site, "zzhidden").is_empty(), "{pattern}");
    }
}
