//! The command-line arguments, and dispatch to the subcommands.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum};
use demos::check::linearizability::CONFIGURATIONS_MAX;
use demos::cli::commands::{self, Answer};
use demos::demos::REGISTRY;
use demos::figure::{Figure, Settings};
use demos_editors::jepsen::{self, Literal};

use super::history;

/// Run and draw the book's demos, search for counterexamples, and check Jepsen histories
#[derive(Parser)]
#[command(name = "demo", version)]
pub(super) struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// List the demos with their scenarios and options
    List,
    /// Run a demo and print one event per line
    Run {
        #[command(flatten)]
        setting: Setting,
        /// Number of events to print
        #[arg(long, default_value_t = commands::EVENTS)]
        events: usize,
        /// Output format
        #[arg(long, value_enum, default_value_t = Format::Text)]
        format: Format,
    },
    /// Draw a demo as an SVG file
    Svg {
        #[command(flatten)]
        setting: Setting,
        /// Draw the state after this many events [default: the state that the page opens with]
        #[arg(long)]
        at: Option<usize>,
    },
    /// Search random schedules for an invariant violation and minimize the counterexample
    Hunt {
        #[command(flatten)]
        setting: Setting,
        /// Number of schedules to try, starting at the seed
        #[arg(long, default_value_t = commands::SEEDS)]
        seeds: u64,
        /// Disable a safety rule; can be repeated
        #[arg(long, value_name = "RULE")]
        off: Vec<String>,
        /// Focus on schedules that exercise this rule [default: the first disabled rule]
        #[arg(long, value_name = "RULE")]
        near: Option<String>,
    },
    /// Search random schedules of every scenario and option, with all safety rules enabled
    HuntAll {
        /// The demos to search, as named by `list` [default: all]
        #[arg(value_name = "ID")]
        ids: Vec<String>,
        /// Number of schedules to try per demo, starting at the seed
        #[arg(long, default_value_t = commands::SEEDS_PER_DEMO)]
        seeds: u64,
        /// Seed of the first schedule
        #[arg(long, default_value_t = 0)]
        seed: u64,
    },
    /// Model-check a demo and print the number of states or the shortest counterexample
    Check {
        #[command(flatten)]
        setting: Setting,
        /// Maximum number of states to visit
        #[arg(long, default_value_t = commands::STATES)]
        states: usize,
        /// Disable a safety rule; can be repeated
        #[arg(long, value_name = "RULE")]
        off: Vec<String>,
    },
    /// Check whether a Jepsen history is linearizable
    ///
    /// Reads history.edn, history.txt and jepsen.log as Jepsen and Maelstrom write them, or JSON lines such as
    /// `{"process":4,"type":"invoke","f":"write","key":"x","value":1}`, where `key` is optional. The format is detected.
    ///
    /// The operations are `read`, `write` and `cas` (compare-and-set, with the value [from, to]). The type `fail` means that an
    /// operation had no effect, whatever its error. The type `info`, or a missing completion, means that its outcome is unknown.
    /// A `cas` that is known to have found a value other than `from` can complete with the type `mismatch`. Nemesis entries and
    /// log messages are skipped and counted.
    ///
    /// Exit codes: 0 if the history is linearizable, 1 if it is not, 2 for invalid input, 3 if the state limit is reached.
    Linearizable {
        /// The history file, or `-` for standard input
        file: PathBuf,
        /// Maximum number of states to visit for each key
        #[arg(long, default_value_t = CONFIGURATIONS_MAX)]
        states: usize,
        /// Whether values are [key value] pairs
        #[arg(long, value_enum, default_value_t = IndependentKeys::Auto)]
        independent_keys: IndependentKeys,
        /// The value that every register starts with, in EDN or JSON [default: nil]
        #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
        initial: Option<Literal>,
        /// Accept a read that returns nil in any state, as Knossos does
        #[arg(long)]
        ignore_nil_reads: bool,
    },
}

#[derive(Clone, Copy, ValueEnum)]
enum IndependentKeys {
    /// Treat values as [key value] pairs if every operation has that shape
    Auto,
    /// Treat each key as a separate register
    Yes,
    /// Treat pairs as plain values
    No,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// The time in milliseconds, a tab, and a description
    Text,
    /// One JSON object per line
    Json,
}

/// The arguments that select a demo and a run.
#[derive(Args)]
struct Setting {
    /// The demo, as named by `list`
    id: String,
    /// Seed for the random number generator
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// Set an option; can be repeated
    #[arg(long = "set", value_name = "NAME=VALUE")]
    sets: Vec<String>,
    /// The scenario to run [default: the first]
    #[arg(long)]
    scenario: Option<String>,
}

impl Arguments {
    /// Runs the subcommand.
    ///
    /// # Errors
    /// If the arguments or the input are invalid. The message describes the problem and how to fix it.
    pub(super) fn execute(&self) -> Result<Answer, String> {
        match &self.command {
            Command::List => Ok(Answer::new(commands::list(REGISTRY))),
            Command::Run { setting, events, format } => {
                let (figure, settings) = setting.read(&[])?;
                let format = match format {
                    Format::Text => commands::Format::Text,
                    Format::Json => commands::Format::Json,
                };
                commands::run(figure, &settings, *events, format)
            }
            Command::Svg { setting, at } => {
                let (figure, settings) = setting.read(&[])?;
                commands::picture(figure, &settings, *at)
            }
            Command::Hunt { setting, seeds, off, near } => {
                let (figure, settings) = setting.read(off)?;
                let rule = near.as_ref().or(off.first()).map_or("", String::as_str);
                commands::hunt(figure, &settings, rule, *seeds)
            }
            Command::HuntAll { ids, seeds, seed } => {
                commands::hunt_all(&commands::simulations(REGISTRY, ids)?, *seed, *seeds)
            }
            Command::Check { setting, states, off } => {
                let (figure, settings) = setting.read(off)?;
                commands::check(figure, &settings, *states)
            }
            Command::Linearizable { file, states, independent_keys, initial, ignore_nil_reads } => {
                let mut options = jepsen::Options::default();
                options.initial.clone_from(initial);
                options.ignore_nil_reads = *ignore_nil_reads;
                options.independent_keys = match independent_keys {
                    IndependentKeys::Auto => None,
                    IndependentKeys::Yes => Some(true),
                    IndependentKeys::No => Some(false),
                };
                history::check_file(file, &options, *states)
            }
        }
    }
}

impl Setting {
    fn read(&self, off: &[String]) -> Result<(&'static dyn Figure, Settings), String> {
        let figure = commands::simulation(REGISTRY, &self.id)?;
        Ok((figure, commands::settings(figure, self.seed, self.scenario.as_deref(), &self.sets, off)?))
    }
}

#[cfg(test)]
mod tests {
    use clap_markdown::{MarkdownOptions, help_markdown_custom};

    /// `UPDATE_EXPECT=1` rewrites the page.
    #[test]
    fn the_manuals_command_reference_is_current() {
        let options = MarkdownOptions::new().title("demo commands".to_owned());
        let page = help_markdown_custom::<super::Arguments>(
            &options.show_footer(false).show_table_of_contents(false),
        );
        // The labels of lists would be sixth-level headings.
        let page = page.replace("###### ", "");
        expect_test::expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/demo-commands.md")]
            .assert_eq(&format!("{}\n", page.trim_end()));
    }
}
