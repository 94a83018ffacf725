//! Adapts the commands in hints for someone who runs `cargo book` or `cargo site-gen`.
//!
//! These aliases exist only in a clone of the repository. A suggested command therefore runs there, and must name the site.

use std::path::Path;
use std::sync::OnceLock;

use site_gen::internal::{displayed, shell_word};

use super::{DEFAULT_CONFIG, SourceArguments};

/// The environment variable that the aliases set.
const VARIABLE: &str = "SITE_GEN_CARGO_ALIAS";

/// How a suggested command starts. It ends at the next backtick.
const COMMAND_START: &str = "`site-gen ";

/// The arguments that selected the site of the running command.
static SITE: OnceLock<SourceArguments> = OnceLock::new();

/// Whether the program was started by one of the aliases.
pub(super) fn is_used() -> bool {
    std::env::var_os(VARIABLE).is_some_and(|value| value == "1")
}

/// Records the site that suggested commands must name. Only the first call has an effect.
pub(super) fn select_site(site: SourceArguments) {
    SITE.get_or_init(|| site);
}

/// Returns a message whose suggested commands can be run in the same way as the current one.
pub(super) fn adapt_hints(message: &str) -> String {
    if !is_used() {
        return message.to_owned();
    }

    let is_serving = std::env::args_os().nth(1).is_some_and(|subcommand| subcommand == "serve");
    let mut adapted = String::new();
    for line in message.split_inclusive('\n') {
        let mut rest = line;
        while !quotes_source(line)
            && let Some((before, from_command)) = rest.split_once(COMMAND_START)
            && let Some((command, after)) = from_command.split_once('`')
        {
            // `cargo site-gen serve` would compile the demos again, with optimizations.
            let alias = match command.strip_prefix("serve") {
                Some(flags) => format!("book{}", flags.replace(" --open", "")),
                None => format!("site-gen {command}"),
            };
            adapted += &format!("{before}`cargo {alias}{}`", missing_arguments(command));
            // `cargo book` sets this variable for its own run. In any other command, the user has set it.
            rest =
                if is_serving { after.trim_start_matches(" without `SITE_GEN_FAST_DEMOS`") } else { after };
        }
        adapted += rest;
    }
    adapted
}

/// Whether a line of a diagnostic shows the author's own text, after a gutter such as `12 |`.
fn quotes_source(line: &str) -> bool {
    // The gutter's color codes have no letter but `m`.
    let is_prose = |character: char| character.is_alphabetic() && character != 'm';
    line.split_once('|').is_some_and(|(gutter, _)| !gutter.contains(is_prose))
}

/// Returns the arguments that `command` lacks to select the site, each after a space.
fn missing_arguments(command: &str) -> String {
    let words: Vec<&str> = command.split(' ').collect();
    let names_a_site = words.contains(&"--config") || words.contains(&"FOLDER");
    let Some(site) = SITE.get().filter(|_| !names_a_site) else { return String::new() };

    let folder = site.folder.as_deref();
    let config = site.config.as_deref();
    match words[0] {
        "init" => argument("", folder.or(config.and_then(Path::parent))),
        "new" | "template" | "demos" | "export" => {
            let default_config = folder.map(|folder| folder.join(DEFAULT_CONFIG));
            argument("--config ", config.or(default_config.as_deref()))
        }
        _ => {
            let content = site.content.as_deref().filter(|_| !words.contains(&"--content"));
            argument("", folder) + &argument("--config ", config) + &argument("--content ", content)
        }
    }
}

fn argument(flag: &str, path: Option<&Path>) -> String {
    match path {
        Some(path) if path != Path::new("") => format!(" {flag}{}", shell_word(&displayed(path))),
        _ => String::new(),
    }
}
