//! `demo`: runs and draws the demos without a browser, searches for counterexamples, and checks Jepsen histories.
//!
//! Results go to standard output and depend only on the arguments and the input. Exit codes: 0 for success, 1 for an invariant
//! violation or a history that isn't linearizable, 2 for invalid arguments or input, 3 for a history that exceeds the state limit.

#[cfg(not(target_arch = "wasm32"))]
mod arguments;
#[cfg(not(target_arch = "wasm32"))]
mod check;
#[cfg(not(target_arch = "wasm32"))]
mod history;
#[cfg(not(target_arch = "wasm32"))]
mod hunt;
#[cfg(not(target_arch = "wasm32"))]
mod list;
#[cfg(not(target_arch = "wasm32"))]
mod picture;
#[cfg(not(target_arch = "wasm32"))]
mod report;
#[cfg(not(target_arch = "wasm32"))]
mod run;

/// There is no command line in the browser.
#[cfg(target_arch = "wasm32")]
fn main() {}

/// The result of a subcommand.
#[cfg(not(target_arch = "wasm32"))]
struct Answer {
    /// For standard output.
    text: String,
    /// For standard error.
    remark: Option<String>,
    /// The exit code.
    code: u8,
}

#[cfg(not(target_arch = "wasm32"))]
impl Answer {
    fn new(text: String) -> Self {
        Self { text, remark: None, code: 0 }
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    use std::io::Write;

    use clap::Parser;

    match arguments::Arguments::parse().execute() {
        Ok(answer) => {
            // The pipe may be closed early, for example by `head`.
            let _ = std::io::stdout().write_all(answer.text.as_bytes());
            if let Some(remark) = answer.remark {
                eprintln!("{remark}");
            }
            std::process::ExitCode::from(answer.code)
        }
        Err(problem) => {
            eprintln!("{problem}");
            std::process::ExitCode::from(2)
        }
    }
}
