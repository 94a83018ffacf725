//! A property test: unique marks are put into random combinations of components, tabs, tables, lists, includes and
//! footnotes. Each visible mark must be published or reported, and each hidden mark must be absent from every file.
//!
//! `FUZZ=4711..4712` selects the seeds.

use std::ops::Range;

use proptest::prelude::RngExt as _;
use proptest::test_runner::{RngAlgorithm, TestRng};

use crate::support::Project;
use crate::support::generated::article;

const TEMPLATES: [(&str, &str); 10] = [
    ("panel.html", "<section>\n  <b>{{ title }}</b>\n  {{ body }}\n</section>\n"),
    ("quote.md", "> **{{ title }}**\n>\n> {{ body }}\n"),
    ("step.md", "1. {{ title }}\n\n   {{ body }}\n"),
    ("pane.md", "::: tab {{ title }}\n{{ body }}\n:::\n"),
    ("edited.html", "<div>{{ title }} {{ body | replace(from=\"Draft\", to=\"Final\") }}</div>"),
    ("pill.html", "<span>{{ title }} {{ body }}</span>"),
    ("caption.html", "<figure><p>{{ title }} {{ body }}</p></figure>"),
    ("hover.html", "<abbr title='{{ body }}'>{{ title }}</abbr>"),
    ("staff.html", "{% if params.staff %}<aside>{{ title }} {{ body }}</aside>{% endif %}"),
    ("remark.md", "<!-- {{ title }} {{ body }} -->"),
];

const HIDING: [&str; 2] = ["Staff", "Remark"];

const HIDDEN: &str = "zzhidden";

/// Generates one page and the files that it includes.
struct Generator<'a> {
    project: &'a Project,
    random: TestRng,
    seed: u64,
    count: usize,
    visible: Vec<String>,
    /// The number of calls around the current position that hide their bodies.
    hiding_calls: usize,
    /// The number of block quotes around the current position. A tab with an indented body is refused there.
    quotes: usize,
    footnotes: String,
}

impl Generator<'_> {
    fn below(&mut self, end: usize) -> usize {
        self.random.random_range(0..end)
    }

    fn name(&mut self, prefix: &str) -> String {
        self.count += 1;
        format!("{prefix}{}x{}z", self.seed, self.count)
    }

    fn mark(&mut self) -> String {
        let mark = self.name(if self.hiding_calls > 0 { HIDDEN } else { "zzshown" });
        self.visible.extend((self.hiding_calls == 0).then(|| mark.clone()));
        mark
    }

    /// Returns a call in a random syntax. `separator` goes between the tags and the body.
    fn call(&mut self, name: &str, separator: &str, body: impl FnOnce(&mut Self) -> String) -> String {
        let hides = usize::from(HIDING.contains(&name));
        self.hiding_calls += hides;
        let (title, body, lower) = (self.mark(), body(self), name.to_lowercase());
        self.hiding_calls -= hides;
        let (start, end) = match self.below(2 + usize::from(!separator.is_empty())) {
            0 => (format!("<{name} title=\"{title}\">"), format!("</{name}>")),
            1 => (format!("{{{{< {lower} title=\"{title}\" >}}}}"), format!("{{{{< /{lower} >}}}}")),
            _ => (format!("::: {lower} {title}"), ":::".to_owned()),
        };
        [start, body, end].join(separator)
    }

    fn inline(&mut self, depth: usize) -> String {
        let mark = self.mark();
        match self.below(if depth == 0 { 3 } else { 8 }) {
            0 => mark,
            1 => format!("*{mark}* it's `code`"),
            2 => format!("{mark} <!-- {} -->", self.name(HIDDEN)),
            3 => format!("{mark} {}", self.call("Hover", "", Self::mark)),
            4 => {
                let (label, text) = (self.name("note"), self.inline(depth - 1));
                self.footnotes += &format!("\n[^{label}]: {text}\n");
                format!("{mark}[^{label}]")
            }
            _ => {
                let name = ["Pill", "Panel", "Caption", "Edited", "Staff", "Remark"][self.below(6)];
                format!("{mark} {} end", self.call(name, "", |it| it.inline(depth - 1)))
            }
        }
    }

    fn blocks(&mut self, depth: usize) -> String {
        let count = 1 + self.below(2);
        (0..count).map(|_| self.block(depth)).collect::<Vec<_>>().join("\n\n")
    }

    fn block(&mut self, depth: usize) -> String {
        match self.below(if depth == 0 { 4 } else { 13 }) {
            0 | 1 => self.inline(2),
            2 => format!("```text\n{}\n```", self.mark()),
            3 => {
                let edge = ["|", ""][self.below(2)];
                let [a, b, c, d] = [(); 4].map(|()| self.inline(2));
                format!("{edge}{a} | {b}{edge}\n{edge}---|---{edge}\n{edge}{c} | {d}{edge}")
            }
            4 => format!("- {}\n\n{}", self.inline(1), indented("  ", &self.blocks(depth - 1))),
            5 => format!("10. {}\n\n{}", self.inline(1), indented("    ", &self.blocks(depth - 1))),
            6 => indented("> ", &self.quoted(depth - 1)),
            9 => self.call("Quote", "\n", |it| it.quoted(depth - 1)),
            7 => self.tab(depth - 1),
            8 => {
                let (file, text) = (self.name("part") + ".md", self.blocks(depth - 1));
                self.project.write(&file, text + "\n");
                format!("{{{{#include {file}}}}}")
            }
            _ => {
                let name = ["Panel", "Caption", "Step", "Pane", "Edited", "Staff", "Remark"][self.below(7)];
                self.call(name, "\n", |it| it.blocks(depth - 1))
            }
        }
    }

    fn quoted(&mut self, depth: usize) -> String {
        self.quotes += 1;
        let text = self.blocks(depth);
        self.quotes -= 1;
        text
    }

    fn tab(&mut self, depth: usize) -> String {
        let (title, body) = (self.mark(), self.blocks(depth));
        match self.below(3) {
            0 if self.quotes == 0 => format!("=== \"{title}\"\n\n{}", indented("    ", &body)),
            1 => format!("<Tabs>\n<TabItem label=\"{title}\">\n\n{body}\n\n</TabItem>\n</Tabs>"),
            _ => format!("::: tab {title}\n{body}\n:::"),
        }
    }
}

fn indented(prefix: &str, text: &str) -> String {
    let lines = text.lines().map(|line| format!("{prefix}{line}").trim_end().to_owned());
    lines.collect::<Vec<_>>().join("\n")
}

fn seeds() -> Range<u64> {
    let count = if cfg!(slow_tests) { "300" } else { "30" };
    let chosen = std::env::var("FUZZ").unwrap_or_else(|_| count.to_owned());
    let (start, end) = chosen.split_once("..").unwrap_or(("0", &chosen));
    start.parse().unwrap()..end.parse().unwrap()
}

/// Writes the page for a seed, and returns its visible marks.
fn write_page(project: &Project, seed: u64) -> Vec<String> {
    let random = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
    let (visible, footnotes) = Default::default();
    let mut generator =
        Generator { project, random, seed, count: 0, visible, hiding_calls: 0, quotes: 0, footnotes };
    let text = generator.blocks(3);
    project.write(&format!("content/{seed}.md"), format!("# Page {seed}\n\n{text}\n{}", generator.footnotes));
    generator.visible
}

#[test]
fn visible_marks_are_published_or_reported_and_hidden_marks_are_absent() {
    let project = Project::of(&[("site.toml", "params.staff = false"), ("content/index.md", "# Mill\n")]);
    TEMPLATES.iter().for_each(|(name, text)| project.write(&format!("templates/components/{name}"), text));
    let pages: Vec<_> = seeds().map(|seed| (seed, write_page(&project, seed))).collect();
    let site = project.generate();
    let texts = site.output.files.iter().map(|(name, bytes)| (name, String::from_utf8_lossy(bytes)));
    let mut failures = Vec::new();
    for (name, text) in texts {
        let marks = text.match_indices(HIDDEN).map(|(at, _)| text[at..].split_inclusive('z').take(3));
        failures.extend(marks.map(|mark| format!("{name} reveals {}", String::from_iter(mark))));
    }
    let lines = site.report.diagnostics.iter().filter_map(|problem| Some(&problem.place.as_ref()?.text));
    let reported: String = lines.map(String::as_str).collect();
    for (seed, marks) in pages {
        let html = article(&site, &format!("{seed}/index.html"));
        let lost = marks.iter().filter(|mark| !html.contains(*mark) && !reported.contains(*mark));
        failures.extend(
            lost.map(|mark| format!("{mark} is lost from:\n{}", project.read(&format!("content/{seed}.md")))),
        );
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
