//! Helpers that create test sites with a small exercise, built without the JavaScript interpreter. They panic if setup
//! fails.

use site_gen::internal::{Generated, generate};
use site_gen::{BuildOptions, DemoMode, Silent};

use super::Project;
use super::widgets::File;

/// The code that the reader starts with.
pub const STARTER: &str = "function add(a, b) {\n  return a < b ? \"</pre>\" : '&amp;';\n}\n";
/// The exercise's reference solution.
pub const SOLUTION: &str = "function add(a, b) {\n  return a + b; // commutative\n}\n";
/// The exercise's model, which contains text that must be escaped in HTML.
pub const MODEL: &str = "\nexercise({ text: \"</div><b>&lt; url(#a)\" });\n";
/// The fence that embeds the exercise.
pub const FENCE: &str = "```exercise\nid: sum\n```\n";

const FILES: [File<'_>; 9] = [
    ("site.toml", "title = 'Book'\none_page = true\n[exercises.sum]\npath = 'exercises/sum'\n"),
    ("content/README.md", "# Home\n\n[One](module-1-one.md), [Two](module-2-two.md)\n"),
    ("content/module-1-one.md", "# One\n\n## Try it\n\n```exercise\nid: sum\n```\n"),
    ("content/module-2-two.md", "# Two\n\n## Terms\n"),
    (
        "exercises/sum/exercise.toml",
        "title = 'Sums & more'\nhints = ['Use `+`.', 'See [home](README.md).']\n",
    ),
    ("exercises/sum/task.md", "Add two [terms](module-2-two.md#terms) accurately.\n"),
    ("exercises/sum/starter.js", STARTER),
    ("exercises/sum/solution.js", SOLUTION),
    ("exercises/sum/model.js", MODEL),
];

/// Creates a project with the exercise `sum` on the page `module-1-one`. `files` adds to or overrides the default
/// files.
#[must_use]
pub fn project(files: &[File<'_>]) -> Project {
    Project::of(&[&FILES[..], files].concat())
}

/// Returns options that build the project at `root` without compiling any demos.
#[must_use]
pub fn options(root: &Project) -> BuildOptions {
    BuildOptions { demos: DemoMode::None, ..BuildOptions::new(root.join("site.toml")) }
}

/// Builds a [`project`] in memory.
#[must_use]
pub fn build(files: &[File<'_>]) -> Generated {
    generate(&options(&project(files)), &Silent).expect("a built site")
}
