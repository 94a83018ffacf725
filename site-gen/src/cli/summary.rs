//! `site-gen summary`: writes the inferred order of the pages as a `SUMMARY.md` to edit.

use std::process::ExitCode;

use site_gen::internal::{SummaryOutcome, displayed, write_summary};
use site_gen::{BuildOptions, Error};

use super::{CONTENT_FAULT, ProgressLine, print_diagnostics, print_stderr, print_success};

pub(super) fn run(options: &BuildOptions) -> Result<ExitCode, Error> {
    match write_summary(options, &ProgressLine::default())? {
        SummaryOutcome::Created(file) => {
            return print_success(&format!(
                "created  {}\n\nMove its lines to reorder the pages, and add a line for each new page.\n\
                 A link without text shows its page's title; write a label in the brackets to replace it.\n\
                 The sidebar lists every page, unless `site.toml` has `fold = true` under `[navigation]`.\n",
                displayed(file.trim_prefix("."))
            ));
        }
        SummaryOutcome::NeedsSettings(lines) => print_stderr(&format!(
            "Nothing was written, because a summary can change this site's inferred title and progress \
             key.\nTo keep them, add this at the top of `{}`, and run `site-gen summary` again:\n\n{}",
            displayed(&options.config),
            lines.join("\n")
        )),
        SummaryOutcome::Invalid(errors) => {
            print_diagnostics(&site_gen::internal::format_human(&errors, false))
        }
        _ => print_stderr("Nothing was written."),
    }
    Ok(ExitCode::from(CONTENT_FAULT))
}
