//! `site-gen export`: writes demos to a folder for another site, and prints the HTML that shows them.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use site_gen::internal::displayed;
use site_gen::{BuildOptions, DemoMode, Error};

use super::{CONTENT_FAULT, ProgressLine, SourceArguments, print_diagnostics, print_stdout};

#[derive(Debug, Args)]
pub(super) struct Export {
    /// Demos to export, as listed by `site-gen demos` [default: the demos of the site's packs]
    #[arg(value_name = "DEMO")]
    ids: Vec<String>,
    /// Folder to write the demos to, such as `static/demos`; an earlier export in it is replaced
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// URL of that folder, for the printed HTML [default: the folder's name, as in `/demos/`]
    #[arg(long, value_name = "URL")]
    url: Option<String>,
    /// Configuration file whose packs can be exported [default: site.toml, if it exists]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
}

impl Export {
    /// Prints only the HTML to standard output, so that it can be redirected to a file.
    pub(super) fn run(self) -> Result<ExitCode, Error> {
        let options = BuildOptions {
            out: Some(self.out.clone()),
            demos: DemoMode::Auto,
            cache: site_gen::internal::cache_folder(),
            ..SourceArguments { config: self.config, ..SourceArguments::default() }.options()
        };
        let export = site_gen::internal::export_demos(
            &options,
            &self.ids,
            self.url.as_deref(),
            &ProgressLine::default(),
        )?;
        print_diagnostics(&site_gen::internal::format_human(&export.diagnostics, false));
        if export.files_written == 0 {
            eprintln!("nothing written");
            return Ok(ExitCode::from(CONTENT_FAULT));
        }
        eprintln!(
            "{} files in {}. Paste this HTML into a page:\n",
            export.files_written,
            displayed(&self.out)
        );
        print_stdout(&export.html)?;
        if self.url.is_none() {
            eprintln!(
                "\nThese URLs assume that the folder is served at the root of your host. \
                 For a subpath, or a page that is opened from disk, set `--url`."
            );
        }
        Ok(ExitCode::SUCCESS)
    }
}
