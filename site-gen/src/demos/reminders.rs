//! Reports that a long compilation is still running. The compilers' own output is shown only if they fail.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use crate::Progress;

/// Runs `compile`, and adds a note about `subject` after each minute.
pub(super) fn every_minute<T>(subject: &str, progress: &dyn Progress, compile: impl FnOnce() -> T) -> T {
    let remind = |minutes| progress.note(&format!("still compiling {subject} after {minutes} min …"));
    repeat_during(Duration::from_secs(60), remind, compile)
}

/// Runs `work`, and meanwhile calls `remind` after each `interval` with the number of intervals so far.
fn repeat_during<T>(interval: Duration, remind: impl Fn(u32) + Send, work: impl FnOnce() -> T) -> T {
    thread::scope(|scope| {
        // Dropping the sender ends the thread, also if `work` panics.
        let (_running, ended) = mpsc::channel::<()>();
        scope.spawn(move || {
            let mut count = 0;
            while ended.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
                count += 1;
                remind(count);
            }
        });

        work()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reminders_repeat_until_the_work_ends() {
        let (sender, reminders) = mpsc::channel();
        let remind = move |count| sender.send(count).unwrap();
        let wait_for_two = || Vec::from_iter(reminders.iter().take(2));
        assert_eq!(repeat_during(Duration::from_millis(1), remind, wait_for_two), [1, 2]);
    }
}
