//! Arguments → command → diagnostics → exit code.

mod demo_list;
mod init;
mod progress_line;

use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Parser, Subcommand, ValueEnum};
use site_gen::{BuildOptions, BuildReport, DemoMode, Error, Generated, ModuleTime, Renewal};

use progress_line::ProgressLine;

/// The content has errors, or warnings with `--strict`.
const CONTENT_FAULT: u8 = 1;
/// The arguments or the environment are at fault.
const ENVIRONMENT_FAULT: u8 = 2;

const DEFAULT_CONFIG: &str = "site.toml";

/// So many modules are listed for people with the time that they take.
const TIMES_SHOWN: usize = 12;

/// Turns a folder of plain Markdown into a static site with living demos. Without a command, it builds the site.
#[derive(Debug, Parser)]
#[command(version, about, max_term_width = 100)]
struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Write a first site: a track with a module, a demo and a quiz, its configuration, and a workflow to publish it
    Init {
        /// Where to; files that are there stay
        #[arg(default_value = ".")]
        folder: PathBuf,
    },
    /// Generate the site
    Build {
        #[command(flatten)]
        build: BuildArguments,
        /// How problems are reported
        #[arg(long, value_enum, default_value_t)]
        format: Format,
    },
    /// Generate the site, serve it on this machine and watch for changes
    Serve {
        #[command(flatten)]
        build: BuildArguments,
        /// Port to listen on [default: the first free one from 8000 on]
        #[arg(long, value_name = "N")]
        port: Option<u16>,
        /// Open the site in a browser
        #[arg(long)]
        open: bool,
    },
    /// Report everything wrong with the content; write nothing
    Check {
        #[command(flatten)]
        source: SourceArguments,
        /// How problems are reported
        #[arg(long, value_enum, default_value_t)]
        format: Format,
    },
    /// Find runs anew that pages keep from other versions of a demo, and write their links into the pages
    Renew {
        #[command(flatten)]
        source: SourceArguments,
    },
    /// List the demos: ids, options with ranges and defaults, scenarios
    Demos {
        /// How the list is written
        #[arg(long, value_enum, default_value_t)]
        format: Format,
    },
}

#[derive(Debug, Default, Args)]
struct SourceArguments {
    /// Configuration; `templates/` and `static/` are looked for beside it [default: site.toml, if it exists]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Folder of the Markdown [default: what the configuration says, or `content` beside it]
    #[arg(long, value_name = "DIR")]
    content: Option<PathBuf>,
    /// Folder with `templates/` and `static/` [default: `theme` of the configuration]
    #[arg(long, value_name = "DIR")]
    theme: Option<PathBuf>,
    /// Let warnings fail, too
    #[arg(long)]
    strict: bool,
}

#[derive(Debug, Default, Args)]
struct BuildArguments {
    #[command(flatten)]
    source: SourceArguments,
    /// Folder to write the site to [default: `dist` beside the configuration]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// How the demos are compiled
    #[arg(long, value_enum, default_value_t)]
    demos: Demos,
    /// Where the site will be published [default: `base_url` of the configuration]
    #[arg(long, value_name = "URL", value_parser = address)]
    base_url: Option<String>,
    /// Take in drafts, too
    #[arg(long)]
    drafts: bool,
}

fn address(url: &str) -> Result<String, String> {
    if site_gen::config::is_address(url) {
        return Ok(url.to_owned());
    }
    Err("an address starts with `https://` or `http://`".to_owned())
}

#[derive(Debug, Clone, Copy, Default, ValueEnum)]
enum Demos {
    /// `wasm-pack` when it is installed, else built-in
    #[default]
    Auto,
    /// `wasm-pack`
    WasmPack,
    /// The compiler and `wasm-bindgen` as a library
    BuiltIn,
    /// Not at all: demos stay pictures
    None,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum)]
enum Format {
    /// For people
    #[default]
    Human,
    /// One object a line
    Json,
}

/// Runs the command that the arguments name.
pub(crate) fn run() -> ExitCode {
    let build = || Command::Build { build: BuildArguments::default(), format: Format::Human };
    let outcome = match Arguments::parse().command.unwrap_or_else(build) {
        Command::Init { folder } => begun(&folder),
        Command::Build { build, format } => built(&build.options(), format),
        Command::Serve { build, port, open } => {
            let progress = ProgressLine::default();
            site_gen::serve::run(&build.options(), port, open, &progress).map(|()| ExitCode::SUCCESS)
        }
        Command::Check { source, format } => checked(&source.options(), format),
        Command::Renew { source } => renewed(&source.options()),
        Command::Demos { format } => listed(format),
    };
    outcome.unwrap_or_else(|error| {
        eprintln!("error: {error}");
        ExitCode::from(ENVIRONMENT_FAULT)
    })
}

fn begun(folder: &Path) -> Result<ExitCode, Error> {
    let written = init::write(folder)?;
    printed(&format!("{written}\n`site-gen serve --open` shows it, and shows it again at every save.\n"))?;
    Ok(ExitCode::SUCCESS)
}

fn built(options: &BuildOptions, format: Format) -> Result<ExitCode, Error> {
    let report = site_gen::build(options, &ProgressLine::default())?;
    let outcome = match (report.failed(options.strict), report.files_written) {
        (true, _) => "nothing written".to_owned(),
        (false, files) => format!("{files} files in {}", options.out_dir().display()),
    };
    shown(&report, &[], format, options.strict, &outcome)
}

fn checked(options: &BuildOptions, format: Format) -> Result<ExitCode, Error> {
    let Generated { report, times, .. } = site_gen::generate(options, &ProgressLine::default())?;
    shown(&report, &times, format, options.strict, "checked only")
}

/// Shows a report, with the times of modules if they are asked for, and says how the program ends.
fn shown(
    report: &BuildReport,
    times: &[ModuleTime],
    format: Format,
    strict: bool,
    outcome: &str,
) -> Result<ExitCode, Error> {
    match format {
        Format::Human => {
            let color = std::io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
            for text in site_gen::diagnostic::for_people(&report.diagnostics, color) {
                eprintln!("{text}\n");
            }
            for module in times.iter().take(TIMES_SHOWN) {
                eprintln!("{module}");
            }
            if times.len() > TIMES_SHOWN {
                eprintln!("… and {} more modules; `--format json` has all", times.len() - TIMES_SHOWN);
            }
            let counts = [(report.pages, "page"), (report.errors(), "error"), (report.warnings(), "warning")];
            let counts =
                counts.map(|(count, noun)| format!("{count} {noun}{}", if count == 1 { "" } else { "s" }));
            eprintln!("{}: {outcome}", counts.join(", "));
        }
        Format::Json => {
            let mut lines: Vec<String> =
                report.diagnostics.iter().map(site_gen::Diagnostic::to_json).collect();
            lines.extend(times.iter().map(time));
            lines.push(summary(report));
            printed(&(lines.join("\n") + "\n"))?;
        }
    }
    let code = if report.failed(strict) { CONTENT_FAULT } else { 0 };
    Ok(ExitCode::from(code))
}

fn time(module: &ModuleTime) -> String {
    let [text, demos, questions] = module.open.parts();
    let (least, most) = module.promised;
    serde_json::json!({
        "module": {
            "file": module.file,
            "promised": [least, most],
            "minutes": module.open.minutes(),
            "text": text,
            "demos": demos,
            "questions": questions,
        }
    })
    .to_string()
}

fn summary(report: &BuildReport) -> String {
    serde_json::json!({
        "summary": {
            "pages": report.pages,
            "errors": report.errors(),
            "warnings": report.warnings(),
            "files_written": report.files_written,
        }
    })
    .to_string()
}

fn renewed(options: &BuildOptions) -> Result<ExitCode, Error> {
    let renewals = site_gen::renew(options, &ProgressLine::default())?;
    for Renewal { file, line, demo, is_renewed } in &renewals {
        let outcome = match is_renewed {
            true => "found anew; play it before you publish it",
            false => "can't be found anew; play it in the demo, press \"Copy link\", and put the link here",
        };
        eprintln!("{}:{line}: run of `{demo}`: {outcome}", file.display());
    }
    if renewals.is_empty() {
        eprintln!("every run is from today's version of its demo");
    }
    let is_done = renewals.iter().all(|renewal| renewal.is_renewed);
    Ok(ExitCode::from(if is_done { 0 } else { CONTENT_FAULT }))
}

fn listed(format: Format) -> Result<ExitCode, Error> {
    let figures = demos::figure::REGISTRY;
    printed(&match format {
        Format::Human => demo_list::for_people(figures),
        Format::Json => demo_list::for_programs(figures),
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Prints to standard output. A reader that has had enough, such as `head`, is no error.
fn printed(text: &str) -> Result<(), Error> {
    match std::io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => {
            Err(Error::io("write to", Path::new("standard output"))(error))
        }
        _ => Ok(()),
    }
}

impl SourceArguments {
    fn options(&self) -> BuildOptions {
        let config = self.config.clone().unwrap_or_else(|| PathBuf::from(DEFAULT_CONFIG));
        BuildOptions {
            config_required: self.config.is_some(),
            content: self.content.clone(),
            theme: self.theme.clone(),
            demos: DemoMode::None,
            strict: self.strict,
            ..BuildOptions::new(config)
        }
    }
}

impl BuildArguments {
    fn options(&self) -> BuildOptions {
        let demos = match self.demos {
            Demos::Auto => DemoMode::Auto,
            Demos::WasmPack => DemoMode::WasmPack,
            Demos::BuiltIn => DemoMode::BuiltIn,
            Demos::None => DemoMode::None,
        };
        BuildOptions {
            out: self.out.clone(),
            demos,
            base_url: self.base_url.clone(),
            cache: site_gen::disk::folder(),
            drafts: self.drafts,
            ..self.source.options()
        }
    }
}
