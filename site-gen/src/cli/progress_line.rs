//! The progress line, which names any stage that takes longer than a second.

use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Duration;

use site_gen::Progress;

const DISPLAY_DELAY: Duration = Duration::from_secs(1);

/// Prints the name of a build stage to standard error once the stage has taken longer than a second.
#[derive(Debug, Default)]
pub(crate) struct ProgressLine {
    /// A sender that is dropped when the stage ends, which cancels the stage's timer.
    running: Mutex<Option<Sender<()>>>,
}

impl Progress for ProgressLine {
    fn arguments(&self) -> Option<Vec<String>> {
        std::env::args_os().skip(1).map(|argument| argument.into_string().ok()).collect()
    }

    fn stage(&self, name: &str) {
        let (over, is_over) = mpsc::channel();
        let name = name.to_owned();
        *self.running.lock().unwrap_or_else(PoisonError::into_inner) = Some(over);
        thread::spawn(move || {
            if is_over.recv_timeout(DISPLAY_DELAY) == Err(RecvTimeoutError::Timeout) {
                eprintln!("{name} …");
            }
        });
    }

    fn rest(&self) {
        *self.running.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }

    fn note(&self, text: &str) {
        super::print_stderr(text);
    }
}
