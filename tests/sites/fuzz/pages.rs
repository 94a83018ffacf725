//! Builds sites from mutated pages and settings.

use std::cell::RefCell;
use std::fs;

use site_gen::internal::{Builder, ParseOptions, SourcePath, generate, parse};
use site_gen::{BuildOptions, Silent};
use whole_site_tests::links::{dead, pages};
use whole_site_tests::repository;

use super::html::faults_of_page;
use super::mutate::{Random, mutated};
use super::{cases, run_cases, texts};
use whole_site_tests::Project;

/// Edge cases: other generators' syntax, HTML fragments and script injection attempts.
const AWKWARD: &str = "\
    <details>¦</details>¦<summary>¦</summary>¦<div>¦</div>¦<p>¦</p>¦<a href=\"a.md\">¦</a>¦<table><tr><td>\
    ¦</table>¦<ul><li>¦<h2 id=\"_theirs\">¦</h2>¦<pre>¦<br/>¦<node-name>¦<b¦<!--¦-->¦<![CDATA[¦<?x¦</script>\
    ¦<script>alert(1)</script>¦<img src=x onerror=alert(1)>¦<svg onload=alert(1)>¦<math>\
    ¦<iframe src=\"https://x.example\" title=\"x\">¦<a href=\"javascript:alert(1)\">x</a>¦<style>¦<textarea>\
    ¦<template>¦<img name=\"theirs\" data-demo=\"theirs\" src=\"a.png\" alt=\"\">¦<a name=\"_theirs\">\
    ¦<video src=\"//x.example/a\" controls>¦\" onclick=\"alert(1)¦' style='color:red¦[x](javascript:alert(1))\
    ¦<javascript:alert(1)>¦[x](java&Tab;script:alert(1))¦![x](data:image/svg+xml,x)\
    ¦![x](https://x.example/a.png)¦[x]: data:text/html,x\n¦[x]¦[a](a.md#x)¦[a](../README.md)¦[^1]¦\n[^1]: note\n\
    ¦![¦](¦**¦*¦_¦~~¦`¦``¦$¦$$¦$x^2$¦\\¦|¦\n|---|---|\n¦- [ ] ¦- [x] ¦# ¦## _theirs\n¦### Quiz\n¦## Answer\n\
    ¦ {#_theirs}¦{.x}¦{: #x}¦{¦}¦> [!NOTE] x\n¦> **Time**: 5 min\n¦---\n¦+++\n¦```\n¦~~~\n¦```mermaid\n\
    ¦```text\n¦```bash\n¦```rust\n¦```math\n¦```demo\nid = \"raft-election\"\n```\n\
    ¦```demo\nid = \"clocks\"\nrun = \"x\"\n¦::: tip\n¦:::\n¦:::: details x\n¦!!! note \"x\"\n    ¦??? x\n\
    ¦=== \"Tab\"\n\n    ¦/// tab | x\n¦{{< tab \"x\" >}}\n¦{{< /tab >}}\n¦{{#include a.md}}¦--8<-- 'page-0.md'\n\
    ¦<Tabs>\n¦<TabItem label=\"x\">\n¦</TabItem>\n¦<Card title={<b>x</b>} />¦import x from 'x';\n¦title: \
    ¦slug: ../x\n¦aliases: [a/]\n¦draft: true\n¦order: 1\n¦graph TD\n¦A-->B\n¦A[\"x\"] & B --> C\n¦subgraph x\n\
    ¦end\n¦sequenceDiagram\n¦Jörg->>用户: hallo\n¦stateDiagram-v2\n¦[*] --> A\n¦classDiagram\n¦A <|-- B\n\
    ¦erDiagram\n¦A ||--o{ B : x\n¦style A fill:#f9f,stroke:\"x\n¦┌────┐\n¦│ ab │¦└────┘\n¦────►¦▼¦┼¦╔══╗\
    ¦Module 5.1¦www.x.example¦a@b.example¦:tada:¦&¦&lt;¦&#0;¦&#106;¦<¦>¦\"¦'¦\0¦\u{1}¦\u{1}0-->¦<!--\u{1}0-->\
    ¦\u{feff}¦\r\n¦\r¦\t¦\u{a0}¦\u{200b}¦\u{202e}¦→¦é¦e\u{301}¦过半数¦🦀¦“¦’¦--¦...";

/// The number of pages in each build.
const PAGES: usize = 12;

/// Returns a function that rebuilds one site from the given files and returns the faults in its output. An incremental
/// builder persists across its calls.
fn fault_finder() -> impl Fn(&[(String, &str)]) -> Vec<String> {
    let (project, builder) = (Project::of(&[]), RefCell::new(Builder::default()));
    move |files| {
        let content = project.join("content");
        let _ = fs::remove_dir_all(&content);
        fs::create_dir(&content).unwrap();
        files.iter().for_each(|(name, text)| project.write(name, text));
        let options = BuildOptions { config_required: true, ..project.options() };
        let Ok(cold) = generate(&options, &Silent) else { return Vec::new() };
        let warm = builder.borrow_mut().generate(&options, &Silent).unwrap();
        let mut faults: Vec<String> = Vec::new();
        if warm.output != cold.output || warm.report.diagnostics != cold.report.diagnostics {
            faults.push("a warm build differs from a cold one".to_owned());
        }
        let crashes = cold.report.diagnostics.iter().filter(|problem| problem.rule == "crash");
        faults.extend(crashes.map(|crash| crash.message.clone()));
        for (name, html) in pages(&cold.output) {
            let is_source = |file: &str| {
                let page = file.strip_prefix("content/").and_then(|file| file.split_once('.'));
                page.is_some_and(|(page, _)| name.strip_suffix("/index.html") == Some(page))
            };
            // If the author changed a page's URL, its source can't be identified, so assume that it contains raw HTML.
            let text = files.iter().find(|(file, _)| is_source(file)).map_or("<!--", |(_, text)| text);
            let found = faults_of_page(&html, text.contains('<'));
            faults.extend(found.into_iter().map(|fault| format!("`{name}` {fault}")));
            // Detect a leak of the generator's internal container marker, which uses a character that HTML forbids.
            if html.contains("&lt;!--\u{fffd}") && !text.contains("<!--") {
                faults.push(format!("`{name}` shows a mark that is no text"));
            }
        }
        let is_outside = |name: &&String| name.starts_with('/') || name.split('/').any(|step| step == "..");
        faults.extend(
            cold.output.files.keys().filter(is_outside).map(|name| format!("a file outside: `{name}`")),
        );
        // Check links only if the build has no errors, because a failed build may lack pages and is never written.
        if cold.report.errors() == 0 {
            faults.extend(dead(&cold.output).into_iter().map(|link| format!("a dead link: `{link}`")));
        }
        faults
    }
}

/// Returns the Markdown of the book's pages and of the test fixtures, for use as fuzzing seeds.
fn real_pages() -> Vec<String> {
    let root = repository();
    [texts(&root.join("content"), &[".md"]), texts(&root.join("tests/fixtures"), &[".md"])].concat()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn pages_of_any_kind_are_sound_html_that_runs_nothing_and_leads_somewhere() {
    let seeds = real_pages();
    fuzz_pages(12, |random| mutated(random, &seeds, AWKWARD));
}

/// Fuzzes pages that consist of one mutated block between the delimiter lines `start` and `end`. Mutating a whole page
/// would rarely hit such blocks, which have their own parsers.
fn fuzz_blocks(start: &str, seeds: &[String], end: &str) {
    fuzz_pages(1, |random| format!("{start}\n{}\n{end}\n", mutated(random, seeds, AWKWARD)));
}

/// Fuzzes code fences with this label, using the fences in the book and the fixtures as seeds.
fn fuzz_fences(label: &str) {
    let start = format!("```{label}");
    let pages = real_pages().into_iter().filter(|text| text.contains(&start));
    let fences =
        pages.flat_map(|text| parse(&SourcePath::new("a.md"), &text, ParseOptions::default()).fences);
    let seeds: Vec<_> =
        fences.filter(|fence| fence.label == label).map(|fence| fence.code().to_owned()).collect();
    fuzz_blocks(&format!("~~~~{label}"), &seeds, "~~~~");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn damaged_mermaid_is_sound() {
    fuzz_fences("mermaid");
}

#[test]
fn damaged_box_drawings_are_sound() {
    fuzz_fences("text");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn damaged_demos_and_code_are_sound() {
    fuzz_fences("demo");
    fuzz_fences("python");
}

#[test]
fn damaged_front_matter_is_sound() {
    let yaml = "title: A\ndescription: >\n  b c\norder: 1.5\nlang: uk\nsidebar: {label: x}\nhero:\n  name: x\n  actions:\n    - link: /\n";
    let toml = "title = \"A\"\nweight = 2\naliases = [\"old/\"]\n[extra]\nday = 2026-01-01\n";
    for (line, seed) in [("---", yaml), ("+++", toml)] {
        fuzz_blocks(line, &[seed.to_owned()], line);
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn damaged_formulas_and_components_are_sound() {
    let seeds = [
        r"\begin{align} \operatorname{rank of it} \text{some words} \href{https://x.example}{a} \frac{a}{b} \label{name} \end{align}",
        r"\newcommand{\f}[2]{#1 & \color{red} #2 \\[1ex]} \begin{cases} \f a{\boxed b} \text{if $x$} \end{cases}",
    ];
    fuzz_blocks("$$", &seeds.map(str::to_owned), "$$");
    let mdx = "import P from './README.md'\n\n<P />\n<Image src={require('./a.png')} />\n<Tabs values={[{ label: 'A', value: 'a' }]}>\n\
        <TabItem value=\"a\">\n{{< highlight sh >}}\na\n{{< /highlight >}}\n</TabItem>\n</Tabs>\n:::tabs\n== B\n$$\nb\n$$\n:::\n";
    fuzz_blocks("", &[mdx.to_owned()], "");
}

#[test]
fn damaged_sidebars_are_sound() {
    let seeds = ["const a = [{ text: '<b>A</b>', base: '/', link: 'a' }, { label: \"E\", href: `https://x.example` }] // b\n\
        export default { docs: ['c', ...a, { More: [{ dirName: '.' }] }], no: /x/ }".to_owned()];
    let faults = fault_finder();
    run_cases(
        cases(3),
        |random| vec![mutated(random, &seeds, AWKWARD)],
        |scripts| {
            let files = [
                ("site.toml", ""),
                ("sidebars.js", &scripts.concat()),
                ("content/a.md", "# A"),
                ("content/c.md", "# C"),
            ];
            faults(&files.map(|(name, text)| (name.to_owned(), text)))
        },
    );
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn damaged_pages_of_other_tools_are_sound() {
    let seeds = texts(&repository().join("tests/sites/fuzz/dialects"), &[".txt"]);
    let mkdocs = "plugins: [macros]\nextra: {v: é}\nx: [pymdownx.mark, pymdownx.caret, pymdownx.keys, pymdownx.critic]";
    for tool in [
        ("book.toml", ""),
        ("docusaurus.config.js", ""),
        ("content/.vitepress/config.js", ""),
        ("hugo.toml", "params.v = '<é>'"),
        ("mkdocs.yml", mkdocs),
    ] {
        fuzz_with_config(tool, 1, |random| mutated(random, &seeds, AWKWARD));
    }
}

/// Fuzzes the build with pages that `page` generates. `usual` is the number of cases at full test depth.
fn fuzz_pages(usual: u64, page: impl Fn(&mut Random) -> String) {
    fuzz_with_config(("site.toml", ""), usual, page);
}

/// Fuzzes the build with pages that `page` generates and a fixed configuration file, given by its name and text.
fn fuzz_with_config((config, settings): (&str, &str), usual: u64, page: impl Fn(&mut Random) -> String) {
    let faults = fault_finder();
    run_cases(
        cases(usual),
        |random| (0..PAGES).map(|_| page(random)).collect(),
        |pages| {
            let mut files = vec![("site.toml".to_owned(), ""), ("content/README.md".to_owned(), "# Home\n")];
            files.push((config.to_owned(), settings));
            for (number, page) in pages.iter().enumerate() {
                let extension = if page.len() % 4 == 0 { "mdx" } else { "md" };
                files.push((format!("content/page-{number}.{extension}"), page.as_str()));
            }
            faults(&files)
        },
    );
}

#[test]
fn settings_of_any_kind_build_a_sound_site_or_are_refused() {
    let root = repository();
    let ours = fs::read_to_string(root.join("site.toml")).unwrap();
    let seeds = [
        ours,
        "base_url = \"https://published.example/a/\"\nfooter = \"x\"\nedit_url = \"https://x.example/edit/\"\ntypography = false\n\
         [rules]\ndead-link = \"off\"\n[external]\n\"../x/\" = \"https://x.example/\"\n"
            .to_owned(),
        "site_name: x\nnav:\n  - Home: README.md\n  - More:\n    - a.md\n    - One: b.md\n".to_owned(),
        "# Summary\n\n[Home](README.md)\n\n- [One](a.md)\n  - [Two](b.md)\n\n# Part\n\n- [Three]()\n".to_owned(),
    ];
    let awkward = "\
        title = ¦\"¦'''¦[¦]¦[[rules]]\n¦= true\n¦= 1979-05-27\n¦= 1e999\n¦language = \"ar\"\n\
        ¦language = \"\u{1}\"\n¦one_page = true\n¦base_url = \"x\"\n¦theme = \"..\"\n¦a.b.c = 1\n¦- ¦  ¦: ¦&a \
        ¦*a ¦!!binary x¦{a: [¦<b>¦]()¦](a.md)¦](../../x.md)¦\0¦é";
    let faults = fault_finder();
    run_cases(
        cases(40),
        |random| (0..3).map(|_| mutated(random, &seeds, awkward)).collect(),
        |texts| {
            let text = |place: usize| texts.get(place).map_or("", String::as_str);
            faults(&[
                ("site.toml".to_owned(), text(0)),
                ("mkdocs.yml".to_owned(), text(1)),
                ("content/SUMMARY.md".to_owned(), text(2)),
                ("content/README.md".to_owned(), "# Home\n\n[a](a.md) [b](b.md)\n"),
                ("content/a.md".to_owned(), "# A\n\ntext\n"),
                ("content/b.md".to_owned(), "# B\n\n\"text\" -- more\n"),
            ])
        },
    );
}
