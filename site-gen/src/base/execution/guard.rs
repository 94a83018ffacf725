//! The panic guard around all code that processes authors' input. A panic affects only one page or block, so the other
//! pages are still checked and `serve` keeps running.
//!
//! The guard can catch a panic but not an infinite loop, so callers must check the size of a text before passing it to
//! a library. See [`highlight`](crate::render::highlight) and `render/mermaid/` for their limits.

use std::any::Any;
use std::cell::RefCell;
use std::panic::{self, AssertUnwindSafe, catch_unwind};
use std::sync::Once;

use crate::Diagnostic;

thread_local! {
    /// `Some` while a panic guard is active on this thread. The string holds the source location of the last panic, or
    /// is empty if there has been none.
    static GUARDED: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Runs `make` for a file and converts a panic into a diagnostic. No partial state is visible afterward, because all
/// results are either returned or stored in caches that accept only complete values.
pub(crate) fn guarded<T>(file: &str, make: impl FnOnce() -> T) -> Result<T, Box<Diagnostic>> {
    catch_silently(make).map_err(|message| {
        let problem =
            Diagnostic::error("crash", file, format!("internal error while processing this page: {message}"));
        Box::new(problem.hint("this is a bug in site-gen; please report it and attach the page"))
    })
}

/// Runs `make` and returns `None` if it panics. This guards library calls that process an author's text.
pub(crate) fn catch_panic<T>(make: impl FnOnce() -> T) -> Option<T> {
    catch_silently(make).ok()
}

/// Runs `make` like [`catch_panic`], but with at least `bytes` bytes of stack, because a stack overflow can't be caught
/// and aborts the program. If the thread has less left, it switches to a new stack for this call.
pub(crate) fn catch_panic_on_stack<T>(bytes: usize, make: impl FnOnce() -> T) -> Option<T> {
    catch_panic(|| stacker::maybe_grow(bytes, bytes, make))
}

/// Catches a panic without printing it. The error contains the panic's message and location.
fn catch_silently<T>(make: impl FnOnce() -> T) -> Result<T, String> {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let others = panic::take_hook();
        panic::set_hook(Box::new(move |panic| {
            let place = panic.location().map(|place| format!("{}:{}", place.file(), place.line()));
            let is_guarded = GUARDED.with_borrow_mut(|guarded| match guarded {
                Some(last) => {
                    *last = place.unwrap_or_default();
                    true
                }
                None => false,
            });
            if !is_guarded {
                others(panic);
            }
        }));
    });
    let outer = GUARDED.replace(Some(String::new()));
    let outcome = catch_unwind(AssertUnwindSafe(make));
    let place = GUARDED.replace(outer).unwrap_or_default();
    outcome.map_err(|cause| {
        let message = panic_message(cause.as_ref());
        if place.is_empty() { message.to_owned() } else { format!("{message} ({place})") }
    })
}

/// A panic's message, if its payload is a string.
fn panic_message(cause: &(dyn Any + Send)) -> &str {
    let text = cause.downcast_ref::<&str>().copied();
    text.or_else(|| cause.downcast_ref::<String>().map(String::as_str)).unwrap_or("no reason given")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_is_an_error_that_names_the_file_and_says_what_happened_and_where() {
        assert_eq!(guarded("a.md", || 1).ok(), Some(1));
        let position = 7;
        for (problem, message) in [
            (
                guarded("a.md", || -> () { panic!("no such note") }),
                "this page: no such note (site-gen/src/base/execution/guard.rs:",
            ),
            (
                guarded("a.md", || -> () { panic!("no {position}") }),
                "this page: no 7 (site-gen/src/base/execution/guard.rs:",
            ),
        ] {
            let problem = problem.unwrap_err();
            assert_eq!((problem.rule, problem.file.as_str()), ("crash", "a.md"));
            assert!(problem.message.contains(message), "{}", problem.message);
        }
    }

    #[test]
    fn a_large_stack_needs_no_other_thread() {
        fn descend(levels: usize) -> std::thread::ThreadId {
            let frame = std::hint::black_box([0_u8; 16 << 10]);
            let thread = if levels == 0 { std::thread::current().id() } else { descend(levels - 1) };
            std::hint::black_box(&frame);
            thread
        }

        let this_thread = Some(std::thread::current().id());
        assert_eq!(catch_panic_on_stack(256 << 10, || descend(1)), this_thread);
        assert_eq!(catch_panic_on_stack(64 << 20, || descend(1_000)), this_thread);
        assert_eq!(catch_panic_on_stack(64 << 20, || -> () { panic!("on the new stack") }), None);
    }

    #[test]
    fn a_guard_within_a_guard_leaves_the_outer_one_in_place() {
        let outcome = guarded("a.md", || {
            assert_eq!(catch_panic(|| -> () { panic!("inside") }), None);
            panic!("outside");
        });
        assert!(outcome.map(|(): ()| ()).unwrap_err().message.contains("outside (site-gen"));
    }
}
