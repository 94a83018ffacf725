//! Tests that commands publish what the author meant, wherever they are typed.

mod arguments;
mod cargo_alias;
mod demo_list;
mod hints;
mod include_root;
mod inferred_settings;
mod messages;
mod misplaced_settings;
mod other_configs;

use std::path::Path;

/// Runs the program in `folder`, checks its exit code, and returns what it printed.
#[track_caller]
fn run(folder: impl AsRef<Path>, line: &str, code: i32) -> String {
    let output = crate::program(folder).args(line.split_whitespace()).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(code), "site-gen {line}: {text}");
    text
}
