//! Ends the compilers that the development server has started, together with their own child processes.
//!
//! On Unix, they join the process group of a shell that terminates its group once its input closes. That happens however
//! the server ends, even if it is killed. On Windows, the console sends Ctrl-C to all of them.

use std::cell::Cell;
use std::io;
use std::process::{Child, Command, Output};
use std::thread::{Scope, ScopedJoinHandle};

thread_local! {
    /// The id of the group in which this thread runs its tools.
    static CURRENT: Cell<Option<u32>> = const { Cell::new(None) };
}

/// A group of processes that end when it is dropped.
#[derive(Debug)]
pub(super) struct ProcessGroup {
    leader: Child,
}

impl ProcessGroup {
    /// Returns `None` if the system has no shell.
    #[cfg(unix)]
    pub(super) fn start() -> Option<Self> {
        use std::os::unix::process::CommandExt as _;
        use std::process::Stdio;

        // A tool that reads from the terminal suspends its whole group, but the shell must keep running.
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", "trap '' TTIN TTOU; read _; kill 0"]).process_group(0);
        shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        Some(Self { leader: shell.spawn().ok()? })
    }

    #[cfg(not(unix))]
    pub(super) fn start() -> Option<Self> {
        None
    }

    pub(super) fn id(&self) -> u32 {
        self.leader.id()
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        // Waiting closes the shell's input first.
        let _ = self.leader.wait();
    }
}

/// Makes [`output`] use the given group on this thread.
pub(super) fn enter(group: Option<u32>) {
    CURRENT.set(group);
}

/// Starts a thread that uses the same group as this one.
pub(super) fn spawn<'scope, T: Send + 'scope>(
    scope: &'scope Scope<'scope, '_>,
    work: impl FnOnce() -> T + Send + 'scope,
) -> ScopedJoinHandle<'scope, T> {
    let group = CURRENT.get();
    scope.spawn(move || {
        enter(group);
        work()
    })
}

/// Like [`Command::output`], in this thread's group if it has one. Fails if that group has ended.
pub(super) fn output(command: &mut Command) -> io::Result<Output> {
    #[cfg(unix)]
    if let Some(group) = CURRENT.get() {
        std::os::unix::process::CommandExt::process_group(command, group.cast_signed());
    }
    command.output()
}
