//! The server while modules compile, or fail to. Scripts replace the toolchain.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};
use std::{fs, thread};

use crate::support::Project;
use crate::support::program::program;
use crate::support::server::{Served, TIMEOUT, signal};
use crate::support::toolchain::{PROGRAM, checkout, command};

const SOURCE: &str = "demos-wasm/page/src/lib.rs";

/// A fake `cargo` that waits while the file `hold-PROFILE` exists. The module of the demos is a copy of [`SOURCE`].
const CARGO: &str = r#"#!/bin/sh
cd "$CARGO_TARGET_DIR/.."
for argument; do
  [ "$previous" = --profile ] && profile=$argument
  previous=$argument
done
echo "$*" >>"started-$profile"
while [ -e "hold-$profile" ]; do sleep 0.05; done
printf '\000asm\001\000\000\000' >"$profile.wasm"
case $profile in
wasm) library=demos_page; cp demos-wasm/page/src/lib.rs wasm.wasm ;;
simulator) library=demos_exercise ;;
interpreter) library=demos_interpreter ;;
pack-quick) echo 'the pack is broken' >&2; exit 1 ;;
quick) exec bin/plain-cargo "$@" ;;
*) echo cargo 1.95.0; exit ;;
esac
printf '{"reason":"compiler-artifact","target":{"name":"%s"},"filenames":["%s"]}\n' $library "$PWD/$profile.wasm"
"#;

/// Creates a site with one demo, whose compiler waits in each of the `held` profiles.
fn site(held: &[&str]) -> Project {
    let site = checkout();
    fs::rename(site.join("bin/cargo"), site.join("bin/plain-cargo")).unwrap();
    site.write_script("bin/cargo", CARGO);
    site.write(SOURCE, "first source");
    for profile in held {
        site.write(&format!("hold-{profile}"), "");
    }
    site
}

fn program_with_scripts(site: &Project, subcommand: &str) -> Command {
    let mut program = command(site, Path::new(PROGRAM), None);
    program.args([subcommand, "--demos", "built-in"]).stderr(Stdio::piped());
    program.env_remove("SITE_GEN_TEST_NO_INTERPRETER");
    program
}

fn serve(site: &Project) -> Served {
    Served::of(&mut program_with_scripts(site, "serve"))
}

fn append(site: &Project, file: &str, text: &str) {
    site.write("../draft", format!("{}\n{text}\n", site.read(file)));
    fs::rename(site.join("../draft"), site.join(file)).unwrap();
}

fn save(site: &Project, served: &mut Served, text: &str) {
    append(site, "content/index.md", text);
    served.wait_until_shown(text);
}

fn add_exercise(site: &Project) {
    assert!(program(site).args(["new", "exercise", "replica"]).output().unwrap().status.success());
}

fn wait_until_started(site: &Project, profile: &str) {
    let deadline = Instant::now() + TIMEOUT;
    while !site.join(&format!("started-{profile}")).exists() {
        assert!(Instant::now() < deadline, "`{profile}` never started");
        thread::sleep(Duration::from_millis(20));
    }
}

fn release(site: &Project, profile: &str) {
    fs::remove_file(site.join(&format!("hold-{profile}"))).unwrap();
}

/// Returns what a newly opened page is told about the server's state.
fn state(served: &Served) -> String {
    served.events().find(|line| line.starts_with("data:")).unwrap()
}

fn has_written(site: &Project, module: &str) -> bool {
    site.files("dist/assets").values().any(|bytes| bytes == module.as_bytes())
}

#[test]
fn saves_are_shown_while_the_demos_and_then_the_simulator_compile() {
    let site = site(&["wasm", "simulator"]);
    add_exercise(&site);
    let mut served = serve(&site);
    wait_until_started(&site, "wasm");
    save(&site, &mut served, "First edit.");
    assert!(state(&served).contains(r#""kind":"demos""#));
    assert!(!site.join("started-simulator").exists());

    release(&site, "wasm");
    served.wait_for("built the demos in");
    let page = served.get("/").body;
    assert!(page.contains(".wasm") && page.contains("First edit."));
    assert!(state(&served).contains(r#""delays":[{"kind":"simulator""#));

    release(&site, "simulator");
    served.wait_for("built the simulator for exercises in");
    assert!(state(&served).contains(r#""delays":[]"#));
    assert_eq!(site.read("started-wasm").lines().count(), 1);
    assert!(!site.join("started-interpreter").exists());
}

#[test]
fn a_failure_reaches_the_page_and_a_save_retries_in_the_background() {
    let site = site(&[]);
    site.write("no-bindgen", "");
    let mut served = serve(&site);
    served.wait_for("no space left");
    served.wait_for("serving static previews");
    let failed = state(&served);
    assert!(failed.contains("no space left") && failed.contains(r#""problems":[]"#), "{failed}");

    site.write("hold-wasm", "");
    fs::remove_file(site.join("no-bindgen")).unwrap();
    save(&site, &mut served, "First edit.");
    assert!(!served.get("/").body.contains(".wasm"));

    release(&site, "wasm");
    served.wait_until_shown(".wasm");
}

#[test]
fn a_module_whose_source_changed_during_compilation_is_not_cached() {
    let site = site(&["wasm"]);
    let mut served = serve(&site);
    wait_until_started(&site, "wasm");
    site.write(SOURCE, "second source");
    served.wait_for("rebuilt");
    release(&site, "wasm");
    served.wait_for("built the demos in");
    assert!(has_written(&site, "second source"));

    // The first job started with this source, but its compiler read the second.
    site.write("hold-wasm", "");
    site.write(SOURCE, "first source");
    served.wait_for("rebuilt");
    assert!(served.get("/").body.contains(".wasm"), "the previous module stands in");
    release(&site, "wasm");
    served.wait_for("built the demos in");
    assert!(has_written(&site, "first source"));
}

#[test]
fn a_pack_compiles_in_the_background_and_its_errors_fail_the_build() {
    let site = site(&["pack-quick"]);
    site.write("content/index.md", "# Home\n\n```demo\nid = \"ring\"\n```\n");
    site.write("ring/Cargo.toml", "");
    append(&site, "site.toml", "[packs.ring]\npath = \"ring\"");
    let mut served = serve(&site);
    wait_until_started(&site, "pack-quick");
    save(&site, &mut served, "First edit.");
    assert!(state(&served).contains(r#""kind":"pack","name":"ring""#));

    release(&site, "pack-quick");
    assert!(
        served.events().any(|line| line.contains(r#""problems":[{"#) && line.contains("the pack is broken"))
    );
}

#[test]
fn ctrl_c_ends_the_children_of_the_compiler_and_reports_no_error() {
    let site = site(&[]);
    let pipe = site.join("pipe");
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    site.write_script("bin/cargo", "#!/bin/sh\n(touch started-child; sleep 60) >pipe &\nwait\n");

    // The pipe ends once every process that writes to it has ended.
    let (sender, ended) = mpsc::channel();
    thread::spawn(move || sender.send(File::open(pipe).unwrap().read_to_end(&mut Vec::new()).is_ok()));
    let mut served = serve(&site);
    wait_until_started(&site, "child");

    signal(&served.program, "INT");
    assert_eq!(ended.recv_timeout(TIMEOUT), Ok(true));
    assert!(served.program.wait().unwrap().success());
    let messages = Vec::from_iter(served.messages.iter()).join("\n");
    assert!(messages.ends_with("stopped") && !messages.contains("error"), "{messages}");
}

#[test]
fn an_output_folder_keeps_its_demos_until_the_new_ones_are_compiled() {
    let site = site(&[]);
    assert!(program_with_scripts(&site, "build").output().unwrap().status.success());

    // The second server finds the folder that the first has written.
    for source in ["second source", "third source"] {
        let before = site.files("dist");
        site.write("hold-wasm", "");
        site.write(SOURCE, source);
        let mut served = serve(&site);
        assert!(site.files("dist") == before);
        assert!(served.output.join("\n").contains("not updating `dist`, because the demos"));
        assert!(served.output.join("\n").contains("run `site-gen build` to publish"));

        release(&site, "wasm");
        served.wait_for("built the demos in");
        assert!(has_written(&site, source));
    }
}

#[test]
fn a_build_compiles_all_modules_together_and_the_server_keeps_its_interpreter() {
    let profiles = ["wasm", "simulator", "interpreter"];
    let site = site(&profiles);
    site.write("content/index.md", "# Home\n\n```demo\nid = \"raft-election\"\n```\n");
    add_exercise(&site);
    append(&site, "content/index.md", "```demo\nid = \"crdt\"\n```");
    let build = program_with_scripts(&site, "build").spawn().unwrap();
    for profile in profiles {
        wait_until_started(&site, profile);
    }
    for profile in profiles {
        release(&site, profile);
    }
    let output = build.wait_with_output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(site.read("started-wasm").lines().next().unwrap().contains("--package demos-replicas"));

    let before = site.files("dist");
    let served = serve(&site);
    assert!(served.output.join("\n").contains("wrote it with the fallback interpreter"));
    assert!(site.files("dist") == before);
}

#[test]
fn cargo_book_says_once_how_to_publish_and_names_no_variable() {
    let site = checkout();
    site.write(SOURCE, "first source");
    let mut program = program_with_scripts(&site, "serve");
    let mut served = Served::of(program.env("SITE_GEN_FAST_DEMOS", "1").env("SITE_GEN_CARGO_ALIAS", "1"));
    assert!(served.wait_for("not optimized").ends_with("run `cargo site-gen build`"));

    append(&site, SOURCE, "second source");
    served.wait_for("demos compiled by");
    assert!(!served.wait_for("demos").contains("not optimized"));
}

#[test]
fn compiled_demos_stay_live_while_another_family_compiles() {
    let site = site(&[]);
    let mut served = serve(&site);
    served.wait_for_page("/", Some("demo-loader"));

    site.write("hold-wasm", "");
    site.write("content/carts.md", "# Carts\n\n```demo\nid = \"crdt\"\n```\n");
    served.wait_for_page("/carts/", Some("Carts"));
    let assert_is_partly_live = |served: &Served| {
        let home = served.get("/").body;
        assert!(home.contains("demo-loader") && !home.contains("data-replicas="), "{home}");
    };
    assert_is_partly_live(&served);

    // A new server finds the compiled family in the cache, and doesn't write a site that lacks the other.
    drop(served);
    let before = site.files("dist");
    let mut served = serve(&site);
    assert_is_partly_live(&served);
    assert!(state(&served).contains(r#""families":["replicas"]"#));
    assert!(site.files("dist") == before);

    release(&site, "wasm");
    served.wait_for_page("/carts/", Some("data-replicas="));
}

#[test]
fn a_build_reports_only_the_cause_of_a_failure_while_other_modules_are_still_compiling() {
    for failing in ["wasm", "simulator", "quick"] {
        let site = site(&["wasm", "simulator", "interpreter", "quick"]);
        add_exercise(&site);
        // Like Cargo, it names each crate unless it is told to be quiet.
        let failure = format!(
            "case $profile$* in {failing}*--quiet*) ;; {failing}*) echo Compiling serde >&2 ;; esac\n\
             [ \"$profile\" = {failing} ] && echo 'the disk is full' >&2 && exit 1\n\
             while"
        );
        site.write_script("bin/cargo", &CARGO.replace("while", &failure));

        let (sender, ended) = mpsc::channel();
        let mut build = program_with_scripts(&site, "build");
        thread::spawn(move || sender.send(build.output().unwrap().stderr).is_ok());
        let printed = String::from_utf8(ended.recv_timeout(TIMEOUT).unwrap()).unwrap();
        assert!(printed.contains(":\nthe disk is full") && !printed.contains("serde"), "{printed}");
    }
}

#[test]
fn terminating_a_build_ends_the_children_of_the_compiler() {
    let site = site(&[]);
    let pipe = site.join("pipe");
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    site.write_script("bin/cargo", "#!/bin/sh\n(touch started-child; sleep 600) >pipe &\nwait\n");

    // The pipe ends once every process that writes to it has ended.
    let (sender, ended) = mpsc::channel();
    thread::spawn(move || sender.send(File::open(pipe).unwrap().read_to_end(&mut Vec::new()).is_ok()));
    let mut build = program_with_scripts(&site, "build").spawn().unwrap();
    wait_until_started(&site, "child");

    signal(&build, "TERM");
    assert_eq!(ended.recv_timeout(TIMEOUT), Ok(true));
    assert!(!build.wait().unwrap().success());
}
