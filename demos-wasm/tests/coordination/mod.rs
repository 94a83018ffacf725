//! The store and the tree of znodes against etcd and ZooKeeper themselves: the same commands, the same answers.
//!
//! `etcd.txt` and `zookeeper.txt` hold the recorded responses, after a line with the server's version. The ignored tests compare
//! the recordings with real servers, and fail if those are not installed. With `UPDATE_EXPECT=1`, they record again.
//!
//! ```sh
//! apt-get install --no-install-recommends etcd-server etcd-client libzookeeper-java default-jre-headless
//! cargo test --workspace --test demo_suites real_server -- --ignored
//! ```

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

mod etcd;
mod links;
mod zookeeper;

use std::path::{Path, PathBuf};
use std::process::Command;

fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/coordination").join(name)
}

/// Passes each command in a transcript to `respond`, and returns the transcript with the new responses. Command lines
/// start with `$ `, and all other lines except comments are responses.
fn replay(transcript: &str, mut respond: impl FnMut(&str) -> String) -> String {
    let mut output = String::new();
    for line in transcript.lines() {
        if let Some(command) = line.strip_prefix("$ ") {
            let response = respond(command);
            output += &format!("{line}\n{response}{}", if response.is_empty() { "" } else { "\n" });
        } else if line.is_empty() || line.starts_with('#') {
            output += &format!("{line}\n");
        }
    }
    output
}

/// Reads a transcript and returns the version of the recorded program and the rest of the text.
fn read(name: &str) -> (String, String) {
    let text = std::fs::read_to_string(file(name)).unwrap();
    let (version, rest) = text.split_once('\n').unwrap();
    assert!(rest.contains("\n$ "), "{name} has no commands");
    (version.to_owned(), rest.to_owned())
}

/// Compares a live program's responses with the recorded transcript, or updates the transcript.
fn compare(name: &str, version: &str, respond: impl FnMut(&str) -> String) {
    let (_, transcript) = read(name);
    let actual = replay(&transcript, respond);
    // Another version of the program may give the same answers.
    if actual != transcript {
        expect_test::expect_file![file(name)].assert_eq(&format!("# {version}\n{actual}"));
    }
}

/// Runs a command that prints a program's version and returns the output. Fails the test if the program is not
/// installed.
fn installed_version(command: &mut Command, packages: &str) -> String {
    match command.output() {
        Ok(output) if output.status.success() => String::from_utf8(output.stdout).unwrap(),
        failure => panic!("{command:?} failed; on Debian, install {packages}\n{failure:?}"),
    }
}

/// Finds an unused port.
fn free_port() -> u16 {
    std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port()
}

/// Child processes that are stopped when the test ends.
struct Running(Vec<std::process::Child>);

impl Drop for Running {
    fn drop(&mut self) {
        for child in &mut self.0 {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

/// Splits a command into words, respecting single quotes.
fn words(command: &str) -> Vec<String> {
    let mut words = Vec::new();
    for (place, part) in command.split('\'').enumerate() {
        if place % 2 == 1 {
            words.push(part.to_owned());
        } else {
            words.extend(part.split_whitespace().map(str::to_owned));
        }
    }
    words
}
