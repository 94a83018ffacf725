//! Parses the arguments, runs the command, reports diagnostics, and returns the exit code.

mod adoption;
mod alias;
mod demo_list;
mod export;
mod file_list;
mod grade;
mod init;
mod new;
mod progress_line;
mod sample_urls;
mod summary;
mod template;
mod usage;
mod version;
mod workflow;

use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::builder::{PathBufValueParser, TypedValueParser};
use clap::{Args, CommandFactory, Parser, Subcommand, ValueEnum, ValueHint};
use site_gen::internal::{Build, BuildDate, ModuleTime, Outcome, Renewal, displayed};
use site_gen::{BuildOptions, DemoMode, Error};

use alias::adapt_hints;
use progress_line::ProgressLine;

/// The exit code when the content has errors, or has warnings with `--strict`.
const CONTENT_FAULT: u8 = 1;
/// The exit code when the arguments or the environment are invalid.
const ENVIRONMENT_FAULT: u8 = 2;

const DEFAULT_CONFIG: &str = "site.toml";

/// The maximum number of course modules whose estimated durations are listed in human-readable output.
const TIMES_SHOWN: usize = 12;

/// Build a static site with interactive demos from a folder of Markdown files. The default command is `build`.
#[derive(Debug, Parser)]
#[command(version = version::VERSION.as_str(), about, max_term_width = 100)]
struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Create a starter site with sample pages, a configuration file and a GitHub Pages workflow
    Init {
        /// Folder to create the site in; existing files are not overwritten, and existing pages replace the samples
        #[arg(default_value = ".")]
        folder: PathBuf,
        /// Kind of site to create [default: the layout in an existing site.toml, or book]
        #[arg(long, value_enum)]
        layout: Option<init::Layout>,
        #[command(flatten)]
        origin: workflow::Origin,
    },
    /// Add a new demo, widget or exercise to the site; to start a site, use `init`
    #[command(subcommand)]
    New(new::New),
    /// Build the site
    Build {
        #[command(flatten)]
        build: BuildArguments,
        #[command(flatten)]
        date: DateArgument,
        /// Add the version switcher, even if the configuration does not ask for it
        #[arg(long)]
        versions: bool,
        /// Output format for diagnostics
        #[arg(long, value_enum, default_value_t)]
        format: Format,
    },
    /// Build the site, serve it locally and rebuild it when files change
    Serve {
        #[command(flatten)]
        build: BuildArguments,
        #[command(flatten)]
        date: DateArgument,
        /// Name or IP address to listen on; `0.0.0.0` lets anyone on your network read the preview [default: 127.0.0.1]
        #[arg(long, value_name = "HOST")]
        host: Option<String>,
        /// Port to listen on, or 0 for any free port [default: the first free port, starting at 8000]
        #[arg(short, long, value_name = "N")]
        port: Option<u16>,
        /// Open the site in a browser
        #[arg(long)]
        open: bool,
        /// Check for changes twice a second, for mounted folders that do not report them
        #[arg(long)]
        poll: bool,
    },
    /// Check the content for problems without writing the site
    Check {
        #[command(flatten)]
        source: SourceArguments,
        #[command(flatten)]
        date: DateArgument,
        /// Include private passages, private pages and unreleased solutions
        #[arg(long)]
        with_private: bool,
        /// Output format for diagnostics
        #[arg(long, value_enum, default_value_t)]
        format: Format,
    },
    /// List every source file as published, unlisted or withheld, with the reason and the URL
    Files {
        #[command(flatten)]
        source: SourceArguments,
        #[command(flatten)]
        date: DateArgument,
        /// Include drafts
        #[arg(long)]
        drafts: bool,
        /// Include private passages, private pages and unreleased solutions
        #[arg(long)]
        with_private: bool,
        /// Output format
        #[arg(long, value_enum, default_value_t)]
        format: Format,
    },
    /// Write the current order of the pages to a `SUMMARY.md`, in which you can change it
    Summary {
        #[command(flatten)]
        source: SourceArguments,
    },
    /// Update the saved runs in your pages after a demo has changed
    Renew {
        #[command(flatten)]
        source: SourceArguments,
    },
    /// Copy a built-in template, style sheet or script into the site for editing, or list them
    Template {
        /// File to copy, such as `head.html` or `style.css`; an existing file is not overwritten
        name: Option<String>,
        /// Configuration file of the site [default: site.toml, if it exists]
        #[arg(long, value_name = "FILE")]
        config: Option<PathBuf>,
        /// Theme folder to copy into [default: the folder of the configuration file]
        #[arg(long, value_name = "DIR")]
        theme: Option<PathBuf>,
    },
    /// List the available demos with their options, scenarios, questions, and missions
    Demos {
        /// Show only the demo with this ID
        id: Option<String>,
        /// Configuration file whose packs are listed too [default: site.toml, if it exists]
        #[arg(long, value_name = "FILE")]
        config: Option<PathBuf>,
        /// Output format
        #[arg(long, value_enum, default_value_t)]
        format: Format,
    },
    /// Write demos to a folder for use in another site, and print the HTML that shows them
    Export(export::Export),
    /// Grade a folder of solutions to an exercise, and print the marks; this needs Node.js
    Grade(grade::Grade),
    /// Print a completion script for a shell
    Completions {
        /// Shell to print the script for
        shell: clap_complete::Shell,
    },
}

#[derive(Debug, Clone, Default, Args)]
struct SourceArguments {
    /// Folder of the site; paths in other options stay relative to the current folder [default: .]
    #[arg(value_parser = PathBufValueParser::new().try_map(usage::site_folder), value_hint = ValueHint::DirPath)]
    folder: Option<PathBuf>,
    /// Configuration file; `templates/` and `static/` are read from the same folder [default: site.toml, if it exists]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Folder that contains the Markdown files [default: `content` in the configuration, another generator's folder, `content/`, or else the project's folder]
    #[arg(long, value_name = "DIR")]
    content: Option<PathBuf>,
    /// Theme folder that contains `templates/` and `static/` [default: `theme` in the configuration]
    #[arg(long, value_name = "DIR")]
    theme: Option<PathBuf>,
    /// Treat warnings as errors
    #[arg(long)]
    strict: bool,
}

#[derive(Debug, Default, Args)]
struct DateArgument {
    /// Date that decides which pages are scheduled or expired, such as 2030-01-31 [default: `SOURCE_DATE_EPOCH`, or now]
    #[arg(long, value_name = "DATE")]
    date: Option<BuildDate>,
}

#[derive(Debug, Default, Args)]
struct BuildArguments {
    #[command(flatten)]
    source: SourceArguments,
    /// Folder to write the site to [default: `dist` next to the configuration file]
    #[arg(short, long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// How to compile the demos
    #[arg(long, value_enum, default_value_t)]
    demos: Demos,
    /// URL at which the site will be published [default: `base_url` in the configuration]
    #[arg(long, value_name = "URL", value_parser = parse_url)]
    base_url: Option<String>,
    /// Include drafts
    #[arg(long)]
    drafts: bool,
    /// Include private passages, private pages and unreleased solutions, and write to `dist-private`
    #[arg(long)]
    with_private: bool,
}

fn parse_url(url: &str) -> Result<String, String> {
    if site_gen::internal::is_address(url) {
        return Ok(url.to_owned());
    }
    Err("the URL must start with `https://` or `http://`".to_owned())
}

#[derive(Debug, Clone, Copy, Default, ValueEnum)]
enum Demos {
    /// Use `wasm-pack` if it is installed with a matching `wasm-bindgen`, and `built-in` otherwise
    #[default]
    Auto,
    /// Use `wasm-pack`
    WasmPack,
    /// Use cargo and the `wasm-bindgen` library, with no extra tools
    BuiltIn,
    /// Do not compile the demos; show static previews instead
    None,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Human-readable text
    #[default]
    Human,
    /// One JSON object per line
    Json,
}

/// Runs the command given in the command-line arguments.
pub(crate) fn run() -> ExitCode {
    let default_command = || Command::Build {
        build: BuildArguments::default(),
        date: DateArgument::default(),
        versions: false,
        format: Format::Human,
    };
    let arguments = Arguments::try_parse().unwrap_or_else(|error| usage::with_hint(error).exit());

    let outcome = match arguments.command.unwrap_or_else(default_command) {
        Command::New(new) => new.run().and_then(|text| print_success(&text)),
        Command::Init { folder, layout, origin } => run_init(&folder, layout, origin),
        Command::Build { build, date, versions, format } => {
            built(&build.options(), date.date, versions, format)
        }
        Command::Serve { build, date, host, port, open, poll } => {
            let mut settings = site_gen::internal::ServeOptions::default();
            settings.adapt_hints = Some(adapt_hints);
            settings.date = date.date;
            settings.host = host;
            settings.port = port;
            settings.opens_browser = open;
            settings.polls = poll;
            site_gen::internal::serve(&build.options(), &settings, &ProgressLine::default())
                .map(|()| ExitCode::SUCCESS)
        }
        Command::Check { source, date, with_private, format } => {
            run_check(&BuildOptions { with_private, ..source.options() }, date.date, format)
        }
        Command::Files { source, date, drafts, with_private, format } => {
            list_files(&BuildOptions { drafts, with_private, ..source.options() }, date.date, format)
        }
        Command::Summary { source } => summary::run(&source.options()),
        Command::Renew { source } => migrate_links(&source.options()),
        Command::Demos { id, config, format } => print_demo_list(
            id.as_deref(),
            &SourceArguments { config, ..SourceArguments::default() }.options(),
            format,
        ),
        Command::Export(export) => export.run(),
        Command::Grade(grade) => grade.run(),
        Command::Completions { shell } => print_completions(shell),
        Command::Template { name, config, theme } => {
            let options = SourceArguments { config, theme, ..SourceArguments::default() }.options();
            template::run(name.as_deref(), &options).and_then(|text| print_success(&text))
        }
    };

    outcome.unwrap_or_else(|error| {
        print_stderr(&format!("error: {error}"));
        ExitCode::from(ENVIRONMENT_FAULT)
    })
}

fn run_init(
    folder: &Path,
    layout: Option<init::Layout>,
    origin: workflow::Origin,
) -> Result<ExitCode, Error> {
    alias::select_site(SourceArguments { folder: Some(folder.to_owned()), ..SourceArguments::default() });

    // A workflow for the wrong folder would keep `init` from writing one for the right folder.
    if folder.is_dir()
        && adoption::existing_page(folder).is_some()
        && let Some(errors) = adoption::blocking_errors(folder)?
    {
        print_stderr(&format!(
            "{errors}\n\nNothing was created, because this folder doesn't build. Fix it, or run `site-gen init FOLDER` \
             with the site's own folder."
        ));
        return Ok(ExitCode::from(CONTENT_FAULT));
    }

    let written = init::write(folder, layout.unwrap_or_else(|| init::Layout::of_site(folder)), origin)?;
    print_success(&written)
}

fn built(
    options: &BuildOptions,
    date: Option<BuildDate>,
    versions: bool,
    format: Format,
) -> Result<ExitCode, Error> {
    let built = Build::new(options).with_date(date).with_versions(versions).run(&ProgressLine::default())?;
    let outcome = match (built.report.failed(options.strict), built.report.files_written) {
        (true, _) => "nothing written".to_owned(),
        (false, files) => format!("{files} files in {}", displayed(options.out_dir())),
    };
    show_report(&built, format, options.strict, &outcome, |diagnostics, color| {
        site_gen::internal::format_human(diagnostics, color)
    })
}

fn run_check(options: &BuildOptions, date: Option<BuildDate>, format: Format) -> Result<ExitCode, Error> {
    let outcome = Build::new(options).with_date(date).check(&ProgressLine::default())?;
    show_report(&outcome, format, options.strict, "checked only", site_gen::internal::with_every_place)
}

fn list_files(options: &BuildOptions, date: Option<BuildDate>, format: Format) -> Result<ExitCode, Error> {
    let list = Build::new(options).with_date(date).files(&ProgressLine::default())?;
    if !list.diagnostics.is_empty() {
        print_diagnostics(&site_gen::internal::format_human(&list.diagnostics, false));
        return Ok(ExitCode::from(CONTENT_FAULT));
    }
    print_diagnostics(&site_gen::internal::format_human(&list.notes, false));
    print_stdout(&match format {
        Format::Human => file_list::for_people(&list.files),
        Format::Json => file_list::for_programs(&list.files),
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Prints the build's diagnostics, any estimated module durations and a summary, and returns the exit code.
fn show_report(
    built: &Outcome,
    format: Format,
    strict: bool,
    outcome: &str,
    format_diagnostics: fn(&[site_gen::Diagnostic], bool) -> Vec<String>,
) -> Result<ExitCode, Error> {
    let Outcome { report, withheld, next_release, times, .. } = built;
    match format {
        Format::Human => {
            let color = std::io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
            print_diagnostics(&format_diagnostics(&report.diagnostics, color));

            for module in times.iter().take(TIMES_SHOWN) {
                eprintln!("{module}");
            }
            if times.len() > TIMES_SHOWN {
                eprintln!(
                    "… and {} more modules; use `--format json` to list them all",
                    times.len() - TIMES_SHOWN
                );
            }

            let counts = [(report.pages, "page"), (report.errors(), "error"), (report.warnings(), "warning")];
            let counts =
                counts.map(|(count, noun)| format!("{count} {noun}{}", if count == 1 { "" } else { "s" }));
            let withheld = match withheld {
                0 => String::new(),
                1 => "; 1 source file withheld (see `site-gen files`)".to_owned(),
                count => format!("; {count} source files withheld (see `site-gen files`)"),
            };
            let is_only_strict = report.failed(strict) && !report.failed(false);
            let cause = if is_only_strict { "; `--strict` treats warnings as errors" } else { "" };
            let release = next_release
                .as_ref()
                .map_or_default(|date| format!("; rebuild on {date} for the next release"));
            print_stderr(&format!("{}: {outcome}{cause}{withheld}{release}", counts.join(", ")));
        }
        Format::Json => {
            let mut lines: Vec<String> =
                report.diagnostics.iter().map(site_gen::Diagnostic::to_json).collect();
            lines.extend(times.iter().map(time));
            lines.push(summary(built));
            print_stdout(&(lines.join("\n") + "\n"))?;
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

fn summary(Outcome { report, withheld, next_release, .. }: &Outcome) -> String {
    let mut summary = serde_json::json!({
        "pages": report.pages,
        "errors": report.errors(),
        "warnings": report.warnings(),
        "files_written": report.files_written,
        "withheld": withheld,
    });
    if let Some(date) = next_release {
        summary["next_release"] = date.as_str().into();
    }
    serde_json::json!({ "summary": summary }).to_string()
}

fn migrate_links(options: &BuildOptions) -> Result<ExitCode, Error> {
    let renewals = site_gen::internal::renew(options, &ProgressLine::default())?;
    for Renewal { file, line, demo, is_renewed } in &renewals {
        let outcome = match is_renewed {
            true => "updated; replay it to check the result before you publish",
            false => {
                "could not be updated; recreate it in the demo, select More and then Share, and paste the new link here"
            }
        };
        eprintln!("{}:{line}: saved run of `{demo}`: {outcome}", displayed(file));
    }
    if renewals.is_empty() {
        eprintln!("all saved runs are up to date");
    }
    let is_done = renewals.iter().all(|renewal| renewal.is_renewed);
    Ok(ExitCode::from(if is_done { 0 } else { CONTENT_FAULT }))
}

fn print_demo_list(id: Option<&str>, options: &BuildOptions, format: Format) -> Result<ExitCode, Error> {
    let mut list = site_gen::internal::list_demos(options, &ProgressLine::default())?;
    if let Some(id) = id {
        // A missing demo may be in a pack that failed to load, which is reported below.
        if list.diagnostics.is_empty() && list.demos.iter().all(|demo| demo.id != id) {
            return Err(demo_list::unknown(id, &list.demos));
        }
        list.demos.retain(|demo| demo.id == id);
    }
    print_stdout(&match format {
        Format::Human if id.is_none() && std::io::stdout().is_terminal() => {
            adapt_hints(&demo_list::overview(&list.demos))
        }
        Format::Human => demo_list::for_people(&list.demos),
        Format::Json => demo_list::for_programs(&list.demos),
    })?;
    print_diagnostics(&site_gen::internal::format_human(&list.diagnostics, false));
    Ok(ExitCode::from(if list.diagnostics.is_empty() { 0 } else { CONTENT_FAULT }))
}

fn print_completions(shell: clap_complete::Shell) -> Result<ExitCode, Error> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Arguments::command(), "site-gen", &mut script);
    print_stdout(&String::from_utf8_lossy(&script))?;
    Ok(ExitCode::SUCCESS)
}

/// Prints the report of a command that has succeeded.
fn print_success(report: &str) -> Result<ExitCode, Error> {
    print_stdout(&adapt_hints(report))?;
    Ok(ExitCode::SUCCESS)
}

fn print_diagnostics(texts: &[String]) {
    for text in texts {
        print_stderr(&format!("{text}\n"));
    }
}

/// Prints a message that may suggest a command.
fn print_stderr(message: &str) {
    eprintln!("{}", adapt_hints(message));
}

/// Prints to standard output. A pipe closed by a reader such as `head` is not an error.
fn print_stdout(text: &str) -> Result<(), Error> {
    match std::io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => {
            Err(Error::io("write to", Path::new("standard output"))(error))
        }
        _ => Ok(()),
    }
}

impl SourceArguments {
    /// Returns the options, or exits with a usage error if the folder and `--config` name different sites.
    fn options(&self) -> BuildOptions {
        let real = |path: &Option<PathBuf>| path.as_ref()?.canonicalize().ok();
        if real(&self.config)
            .zip(real(&self.folder))
            .is_some_and(|(config, folder)| !config.starts_with(folder))
        {
            let message = "the file given with `--config` is outside the site's folder; to apply it to that folder's \
                           pages, pass the folder to `--content`";
            Arguments::command().error(clap::error::ErrorKind::ArgumentConflict, message).exit();
        }

        alias::select_site(self.clone());

        let folder = self.folder.clone().unwrap_or_default();
        let config = self.config.clone().unwrap_or_else(|| folder.join(DEFAULT_CONFIG));
        BuildOptions {
            config_required: self.config.is_some(),
            content: self.content.clone(),
            theme: self.theme.clone(),
            demos: DemoMode::None,
            strict: self.strict,
            cache: site_gen::internal::cache_folder(),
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
            drafts: self.drafts,
            with_private: self.with_private,
            ..self.source.options()
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use clap_markdown::{MarkdownOptions, help_markdown_custom};

    /// Replaces each option that an earlier command describes in the same words with a link to that command.
    fn link_repeated_options(page: &str) -> String {
        let mut first_commands: BTreeMap<&str, &str> = BTreeMap::new();
        let mut sections = Vec::new();
        for section in page.split("\n## ") {
            let Some((introduction, options)) = section.split_once("**Options:**\n") else {
                sections.push(section.to_owned());
                continue;
            };
            let command = introduction.split('`').nth(1).unwrap();

            let mut items = Vec::new();
            let mut repeated: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
            for option in options.split("\n* ").skip(1).map(str::trim_end) {
                let first = *first_commands.entry(option).or_insert(command);
                if first == command {
                    items.push(option.to_owned());
                } else {
                    let flag = option.split(['`', ' ']).find(|word| word.starts_with("--"));
                    repeated.entry(first).or_default().push(flag.unwrap());
                }
            }

            for (first, flags) in repeated {
                let anchor = first.replace(' ', "-");
                items.push(format!("`{}` — See [`{first}`](#{anchor})", flags.join("`, `")));
            }
            sections.push(format!("{introduction}**Options:**\n\n* {}\n", items.join("\n* ")));
        }
        sections.join("\n## ")
    }

    /// `UPDATE_EXPECT=1` rewrites the page.
    #[test]
    fn the_manuals_command_reference_is_current() {
        let options = MarkdownOptions::new().title("site-gen commands".to_owned());
        let page = help_markdown_custom::<super::Arguments>(
            &options.show_footer(false).show_table_of_contents(false),
        );
        // The labels of lists would be sixth-level headings.
        let page = page.replace("###### ", "");
        let page = link_repeated_options(&page);
        expect_test::expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/site-gen-commands.md")]
            .assert_eq(&format!("{}\n", page.trim_end()));
    }
}
