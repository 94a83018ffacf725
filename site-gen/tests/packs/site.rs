//! Runs the program on a project that has a pack.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use serde_json::Value;

use crate::support::Project;

pub(crate) const CONFIG: &str = "emit_demos = \"used\"\n[packs.my-pack]\npath = \"ring.wasm\"\n";

/// While this empty folder exists, it is the `PATH` of `site-gen`.
const NO_RUST: &str = "../no-rust";

pub(crate) struct Outcome {
    pub(crate) code: i32,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Project {
    /// Creates a site that has no Rust toolchain and whose only page shows the demo `ring`. The fence's `id` is on line
    /// 4.
    pub(crate) fn with_pack(wasm: &[u8]) -> Self {
        let site = Self::of(&[("site.toml", CONFIG)]);
        site.hide_rust();
        site.write("ring.wasm", wasm);
        site.set_fence("");
        site
    }

    pub(crate) fn set_fence(&self, settings: &str) {
        self.write("content/README.md", format!("# Home\n\n```demo\nid = \"ring\"\n{settings}\n```\n"));
    }

    pub(crate) fn hide_rust(&self) {
        fs::create_dir(self.join(NO_RUST)).unwrap();
    }

    pub(crate) fn restore_rust(&self) {
        fs::remove_dir(self.join(NO_RUST)).unwrap();
    }

    fn pack_command(&self, arguments: &[&str]) -> Command {
        let mut command = self.command(arguments);
        if self.join(NO_RUST).exists() {
            command.env("PATH", self.join(NO_RUST));
        }
        command
    }

    pub(crate) fn run(&self, arguments: &[&str]) -> Outcome {
        let output = self.pack_command(arguments).output().unwrap();
        let text = |bytes| String::from_utf8(bytes).unwrap();
        Outcome {
            code: output.status.code().unwrap(),
            stdout: text(output.stdout),
            stderr: text(output.stderr),
        }
    }

    pub(crate) fn succeed(&self, arguments: &[&str]) -> Outcome {
        let outcome = self.run(arguments);
        assert_eq!(outcome.code, 0, "{}", outcome.stderr);
        outcome
    }

    /// Runs a build that is expected to fail, and returns its errors as `file:line: message`.
    pub(crate) fn errors(&self) -> Vec<String> {
        let outcome = self.run(&["build", "--format", "json"]);
        assert_eq!(outcome.code, 1, "{}{}", outcome.stdout, outcome.stderr);
        let lines = outcome.stdout.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        let text = |value: &Value| value.as_str().unwrap().replace('\\', "/");
        lines
            .filter(|line| line["severity"] == "error")
            .map(|error| format!("{}:{}: {}", text(&error["file"]), error["line"], text(&error["message"])))
            .collect()
    }

    pub(crate) fn serve(&self) -> Server {
        let mut child = self.pack_command(&["serve", "--port", "0"]).stderr(Stdio::piped()).spawn().unwrap();
        let (stderr, (sender, lines)) = (BufReader::new(child.stderr.take().unwrap()), mpsc::channel());
        std::thread::spawn(move || {
            stderr.lines().map_while(Result::ok).try_for_each(|line| sender.send(line))
        });
        Server { child, lines }
    }
}

pub(crate) struct Server {
    child: Child,
    lines: Receiver<String>,
}

impl Server {
    /// Reads the server's output until `is_done` accepts a line.
    pub(crate) fn wait_until(&self, is_done: impl Fn(&str) -> bool) {
        let mut seen = String::new();
        loop {
            let line = self.lines.recv_timeout(Duration::from_secs(120)).unwrap_or_else(|_| panic!("{seen}"));
            if is_done(&line) {
                return;
            }
            seen += &format!("{line}\n");
        }
    }

    /// Waits for a build after which the site's page contains `text`.
    pub(crate) fn wait_for_page(&self, site: &Project, text: &str) {
        let page = || fs::read_to_string(site.join("dist/index.html")).unwrap_or_default();
        self.wait_until(|line| line.contains("built") && page().contains(text));
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
