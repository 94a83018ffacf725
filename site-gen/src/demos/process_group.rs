//! Ends the compilers that a build has started, together with their own child processes.
//!
//! On Unix, they join the process group of a shell that terminates its group once its input closes. That happens however
//! the build ends, even if it is killed. On Windows, the console sends Ctrl-C to all of them.

use std::cell::RefCell;
use std::fs::File;
use std::io;
use std::process::{Child, Command, Output, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::thread::{self, Scope, ScopedJoinHandle};

use crate::Error;

thread_local! {
    /// The group in which this thread runs its tools.
    static CURRENT: RefCell<Option<Arc<ProcessGroup>>> = const { RefCell::new(None) };
}

/// The tools that work on one result. They end when one of them fails, or when the group is dropped.
#[derive(Debug, Default)]
pub(super) struct ProcessGroup {
    /// The shell, once a tool has started.
    leader: Mutex<Option<Child>>,
    /// The reason that the group has ended.
    end: OnceLock<String>,
}

impl ProcessGroup {
    /// Ends the tools. Returns the first reason, because ending the tools makes them fail too.
    pub(super) fn end(&self, reason: String) -> &str {
        let first = self.end.get_or_init(|| reason);
        // Waiting closes the shell's input first.
        let _ = self.leader().take().map(|mut leader| leader.wait());
        first
    }

    fn leader(&self) -> MutexGuard<'_, Option<Child>> {
        self.leader.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn output(&self, command: &mut Command) -> io::Result<Output> {
        let mut leader = self.leader();
        if let Some(reason) = self.end.get() {
            return Err(io::Error::other(reason.clone()));
        }
        join(&mut leader, command);
        let tool = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;

        drop(leader);
        tool.wait_with_output()
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        self.end(String::new());
    }
}

/// Puts `command` in the group of `leader`, which is started if needed. Does nothing if the system has no shell.
#[cfg(unix)]
fn join(leader: &mut Option<Child>, command: &mut Command) {
    use std::os::unix::process::CommandExt as _;

    if leader.is_none() {
        // A tool that reads from the terminal suspends its whole group, but the shell must keep running.
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", "trap '' TTIN TTOU; read _; kill 0"]).process_group(0);
        *leader = shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().ok();
    }
    if let Some(leader) = leader {
        command.process_group(leader.id().cast_signed());
    }
}

#[cfg(not(unix))]
fn join(_: &mut Option<Child>, _: &mut Command) {}

/// Runs `work` with `group` as this thread's group.
pub(super) fn within<T>(group: Arc<ProcessGroup>, work: impl FnOnce() -> T) -> T {
    let outer = CURRENT.replace(Some(group));
    let result = work();
    CURRENT.set(outer);
    result
}

/// Returns this thread's group, or else a new one.
fn current() -> Arc<ProcessGroup> {
    CURRENT.with_borrow(Clone::clone).unwrap_or_default()
}

/// Starts a thread that uses the same group as this one.
pub(super) fn spawn<'scope, T: Send + 'scope>(
    scope: &'scope Scope<'scope, '_>,
    work: impl FnOnce() -> T + Send + 'scope,
) -> ScopedJoinHandle<'scope, T> {
    let group = current();
    scope.spawn(move || within(group, work))
}

/// Ends this thread's group because of `error`, and returns the group's first error.
pub(super) fn fail(error: Error) -> Error {
    let (group, reason) = (current(), error.to_string());
    let first = group.end(reason.clone());
    if first == reason { error } else { Error::Environment(first.to_owned()) }
}

/// Runs two tasks in one group, without occupying Rayon's threads. If one fails, the other's tools are ended.
pub(crate) fn both<A, B: Send>(
    first: impl FnOnce() -> Result<A, Error>,
    second: impl FnOnce() -> Result<B, Error> + Send,
) -> Result<(A, B), Error> {
    within(current(), || {
        thread::scope(|scope| {
            let second = spawn(scope, || second().map_err(fail));
            let first = first().map_err(fail);
            let second = second.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
            Ok((first?, second?))
        })
    })
}

/// Like [`Command::output`], in this thread's group or else in one of its own. Fails if that group has ended.
pub(super) fn output(command: &mut Command) -> io::Result<Output> {
    current().output(command)
}

/// Like [`output`], for an author's crate, whose Git dependencies may ask for a passphrase. Only the terminal's own
/// group can do that, so a build in a terminal keeps the tool there.
pub(super) fn output_with_prompts(command: &mut Command) -> io::Result<Output> {
    let can_prompt = CURRENT.with_borrow(Option::is_none) && File::open("/dev/tty").is_ok();
    if can_prompt { command.output() } else { output(command) }
}
