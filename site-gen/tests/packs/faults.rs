//! Tests how failures in a demo pack are reported.

use super::module::{Behavior, Module, ok};
use crate::support::Project;

fn ring() -> Module {
    Module::new("ring", "good picture")
}

/// Replaces a working pack with `wasm`, and checks that the error is reported at the fence and that the output is
/// unchanged.
fn assert_fails(wasm: &[u8], problem: &str) {
    let site = Project::with_pack(&ring().bytes());
    site.succeed(&["build"]);
    let before = site.files("dist");
    site.write("ring.wasm", wasm);
    let errors = site.errors();
    let expected = format!("content/README.md:4: cannot show `ring`: the pack `my-pack` {problem}");
    assert!(errors[0].starts_with(&expected), "{errors:?}");
    assert!(site.files("dist") == before);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_panic_in_any_operation_is_reported_with_its_message() {
    for operation in ["manifest", "validate", "preview", "duration"] {
        let module = ring().on(operation, Behavior::Panic("src/lib.rs:7:5: no token"));
        assert_fails(&module.bytes(), "panicked at src/lib.rs:7:5: no token");
    }
}

#[test]
fn a_trap_without_a_message_is_a_crash() {
    assert_fails(&ring().on("preview", Behavior::Panic("")).bytes(), "crashed: ");
}

#[test]
fn an_infinite_loop_runs_out_of_fuel() {
    assert_fails(
        &ring().on("preview", Behavior::Loop).bytes(),
        "did not finish within 2 billion instructions",
    );
}

#[test]
fn memory_is_limited_at_the_start_and_when_it_grows() {
    let mut large = ring();
    large.pages = 5_000;
    for module in [large, ring().on("preview", Behavior::GrowMemory)] {
        assert_fails(&module.bytes(), "exceeded its memory limit of 256 MiB");
    }
}

#[test]
fn unbounded_recursion_is_reported() {
    assert_fails(&ring().on("validate", Behavior::Recurse).bytes(), "overflowed its stack");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_file_that_is_not_a_pack_is_refused() {
    assert_fails(b"version https://git-lfs.github.com/spec/v1", "is not a valid WebAssembly module");
    assert_fails(&ring().bytes()[..100], "is not a valid WebAssembly module");
    assert_fails(b"\0asm\x01\0\0\0", "does not export `pack_abi`");
    let mut importing = ring();
    importing.has_import = true;
    assert_fails(&importing.bytes(), "imports `env.now`");
}

#[test]
fn another_abi_version_is_refused() {
    let mut module = ring();
    module.abi = 2;
    assert_fails(&module.bytes(), "uses ABI version 2, but this version of site-gen supports only version 1");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn an_invalid_response_is_reported() {
    for (behavior, problem) in [
        (Behavior::Return(-1), "sent an invalid response: it is outside the module's memory"),
        // Address 4 holds the operation's name, whose bytes are misread as a huge length.
        (Behavior::Return(4), "sent an invalid response: it is larger than 16 MiB"),
        (Behavior::Respond(Vec::new()), "sent an invalid response: it does not start with"),
        (ok(&["story", ""]), "sent an invalid response: `stage` is missing"),
        (Behavior::Respond(vec!["error".to_owned(), "no scene".to_owned()]), "reported an error: no scene"),
    ] {
        assert_fails(&ring().on("preview", behavior).bytes(), problem);
    }
}

#[test]
fn a_demo_that_only_an_embed_page_shows_is_checked_too() {
    let site = Project::with_pack(&ring().on("preview", Behavior::Panic("src/lib.rs:1:1: no scene")).bytes());
    site.write("site.toml", "[packs.my-pack]\npath = \"ring.wasm\"\n");
    site.write("content/README.md", "# Home\n\n```demo\nid = \"clocks\"\n```\n");
    let outcome = site.run(&["check"]);
    assert_eq!(outcome.code, 1);
    assert!(outcome.stderr.contains("cannot show `ring` with its default settings"), "{}", outcome.stderr);
}

#[test]
fn a_failure_during_renewal_leaves_the_page_unchanged() {
    let site = Project::with_pack(&ring().on("migrate", Behavior::Panic("src/lib.rs:1:1: no run")).bytes());
    site.set_fence("run = \"#demo:ring:v=1\"");
    let (before, outcome) = (site.read("content/README.md"), site.run(&["renew"]));
    assert_eq!(outcome.code, 2);
    assert!(
        outcome.stderr.contains("README.md:5: cannot update this saved run: the pack `my-pack` panicked")
    );
    assert_eq!(site.read("content/README.md"), before);
}

#[test]
fn reading_the_system_clock_gets_advice_that_names_the_simulated_one() {
    let panic = "library/std/src/sys/time/unsupported.rs:35:9: time not implemented on this platform";
    let stderr =
        Project::with_pack(&ring().on("preview", Behavior::Panic(panic)).bytes()).run(&["check"]).stderr;
    assert!(stderr.contains("read `out.clock()`"), "{stderr}");
}
