//! End-to-end tests of `site-gen serve`: its messages, responses and shutdown.

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};

use crate::project::Project;

#[cfg(unix)]
mod demos;
mod output;
mod preview;

const TIMEOUT: Duration = Duration::from_secs(20);

/// Creates a two-page site in a temporary folder.
fn book() -> Project {
    Project::of(&[
        ("site.toml", "title = \"A book\"\n"),
        ("content/README.md", "# The start\n\nTo [the other page](other.md).\n"),
        ("content/other.md", "# The other\n\nSome text.\n"),
    ])
}

fn command(book: &Path) -> Command {
    let mut command = crate::program(book);
    command.args(["serve", "--demos", "none"]);
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::piped());
    command
}

/// Sends a signal with the shell's built-in command, because a minimal system has no `kill` program.
#[cfg(unix)]
fn signal(program: &Child, name: &str) {
    let script = format!("kill -s {name} {}", program.id());
    assert!(Command::new("sh").args(["-c", &script]).status().unwrap().success());
}

/// A running `site-gen serve`, which is killed when dropped.
struct Served {
    program: Child,
    messages: Receiver<String>,
    output: Vec<String>,
    port: u16,
}

impl Served {
    fn start(book: &Path) -> Self {
        Self::of(&mut command(book))
    }

    fn of(command: &mut Command) -> Self {
        let mut program = command.args(["--port", "0"]).spawn().unwrap();
        let (sender, messages) = mpsc::channel();
        let stderr = BufReader::new(program.stderr.take().unwrap());
        std::thread::spawn(move || {
            stderr.lines().map_while(Result::ok).try_for_each(|line| sender.send(line))
        });
        let mut served = Self { program, messages, output: Vec::new(), port: 0 };
        let line = served.wait_for("serving on http://127.0.0.1:");
        let port = line.split("127.0.0.1:").nth(1).and_then(|rest| rest.split('/').next()).unwrap();
        served.port = port.parse().unwrap();
        served
    }

    /// Waits for the next line of the server's output that contains `text`, and returns that line.
    fn wait_for(&mut self, text: &str) -> String {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let left = deadline.saturating_duration_since(Instant::now());
            let Ok(line) = self.messages.recv_timeout(left) else {
                panic!("never said `{text}`, only {:#?}", self.output);
            };
            self.output.push(line.clone());
            if line.contains(text) {
                return line;
            }
        }
    }

    /// Waits for a rebuild that a change to `file` caused, and returns its message. Other rebuilds may come first,
    /// because macOS reports events from before a watch began.
    fn wait_for_rebuild(&mut self, file: &str) -> String {
        loop {
            let line = self.wait_for("rebuilt");
            if line.contains(&format!("`{file}`")) && !line.contains("output unchanged") {
                return line;
            }
        }
    }

    /// Waits through rebuilds until the served home page contains `text`.
    fn wait_until_shown(&mut self, text: &str) {
        while !self.get("/").body.contains(text) {
            self.wait_for("rebuilt");
        }
    }

    /// Sends a request verbatim and reads the whole response.
    fn send_request(&self, method: &str, path: &str) -> HttpResponse {
        self.send_request_with(method, path, "Host: localhost")
    }

    fn send_request_with(&self, method: &str, path: &str, headers: &str) -> HttpResponse {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).unwrap();
        stream.set_read_timeout(Some(TIMEOUT)).unwrap();
        write!(stream, "{method} {path} HTTP/1.1\r\n{headers}\r\nConnection: close\r\n\r\n").unwrap();
        let mut bytes = Vec::new();
        stream.read_to_end(&mut bytes).unwrap();
        let text = String::from_utf8_lossy(&bytes).into_owned();
        let (head, body) = text.split_once("\r\n\r\n").unwrap_or_else(|| panic!("{method} {path}: {text}"));
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        HttpResponse { status, head: head.to_lowercase(), body: body.to_owned() }
    }

    fn get(&self, path: &str) -> HttpResponse {
        self.send_request("GET", path)
    }

    /// Returns the lines of the event stream as they arrive.
    fn events(&self) -> impl Iterator<Item = String> + use<> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).unwrap();
        stream.set_read_timeout(Some(TIMEOUT)).unwrap();
        write!(stream, "GET /_site-gen/events HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
        BufReader::new(stream).lines().map(|line| line.expect("an event in time"))
    }

    #[cfg(unix)]
    fn interrupt(mut self) -> std::process::ExitStatus {
        signal(&self.program, "INT");
        let deadline = Instant::now() + TIMEOUT;
        loop {
            if let Some(status) = self.program.try_wait().unwrap() {
                return status;
            }
            assert!(Instant::now() < deadline, "it goes on after Ctrl-C");
            std::thread::sleep(Duration::from_millis(20));
        }
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.program.kill();
        let _ = self.program.wait();
    }
}

struct HttpResponse {
    status: u16,
    head: String,
    body: String,
}

#[test]
fn startup_reports_the_watched_paths_the_build_and_the_url() {
    let book = book();
    let served = Served::start(book.path());
    let output = served.output.join("\n");
    assert!(output.contains("watching site.toml, content"), "{output}");
    assert!(output.contains("built 2 pages"), "{output}");
}

#[test]
#[cfg(target_os = "linux")]
fn startup_abridges_many_watched_folders_and_reports_a_missing_browser_plainly() {
    let book = book();
    for name in ["one", "two", "three", "four", "five"] {
        assert!(crate::program(&book).args(["new", "exercise", name]).output().unwrap().status.success());
    }

    let mut served = Served::of(command(book.path()).arg("--open").env("PATH", book.join("content")));
    served.wait_for("cannot open a browser; open http");
    let watched = served.output.iter().find(|line| line.starts_with("watching")).unwrap();
    assert!(watched.split(", ").count() == 5 && watched.ends_with(" more"), "{watched}");
}

#[test]
fn pages_come_with_their_type_their_script_and_no_caching() {
    let book = book();
    let served = Served::start(book.path());
    let page = served.get("/");
    assert_eq!(page.status, 200);
    assert!(page.head.contains("content-type: text/html; charset=utf-8"), "{}", page.head);
    assert!(page.head.contains("cache-control: no-store"), "{}", page.head);
    assert!(page.body.contains("src=\"/_site-gen/live.js\""), "{}", page.body);
    assert_eq!(served.get("/_site-gen/live.js").status, 200);
    let written = fs::read_to_string(book.join("dist/index.html")).unwrap();
    assert!(!written.contains("_site-gen"), "the script for live reload is in the built site");

    let head = served.send_request("HEAD", "/");
    assert_eq!((head.status, head.body.as_str()), (200, ""));
    assert_eq!(served.send_request("POST", "/").status, 405);
}

#[test]
fn a_change_to_an_exercise_rebuilds_its_page() {
    let book = book();
    let mut new = Command::new(env!("CARGO_BIN_EXE_site-gen"));
    assert!(new.args(["new", "exercise", "replica"]).current_dir(&book).output().unwrap().status.success());
    fs::write(book.join("content/README.md"), "# The start\n\n```exercise\nid: replica\n```\n").unwrap();
    let mut served = Served::start(book.path());
    fs::write(book.join("exercises/replica/starter.js"), "changedStarter").unwrap();
    served.wait_until_shown("changedStarter");
    fs::write(book.path().join("exercises/shared.js"), "firstImport").unwrap();
    fs::write(book.path().join("exercises/replica/model.js"), "import \"../shared.js\";").unwrap();
    served.wait_until_shown("firstImport");
    fs::write(book.path().join("exercises/shared.js"), "changedImport").unwrap();
    served.wait_until_shown("changedImport");
}

#[test]
fn a_range_request_gets_a_partial_response() {
    let book = book();
    fs::write(book.join("content/film.mp4"), "0123456789").unwrap();
    let served = Served::start(book.path());
    let part = served.send_request_with("GET", "/film.mp4", "Host: localhost\r\nRange: bytes=2-4");
    assert_eq!((part.status, part.body.as_str()), (206, "234"));
    assert!(part.head.contains("content-range: bytes 2-4/10"), "{}", part.head);
    let beyond = served.send_request_with("GET", "/film.mp4", "Host: localhost\r\nRange: bytes=20-");
    assert_eq!((beyond.status, beyond.body.as_str()), (416, ""));
    let whole = served.get("/film.mp4");
    assert_eq!((whole.status, whole.body.as_str()), (200, "0123456789"));
    assert!(whole.head.contains("accept-ranges: bytes"), "{}", whole.head);
}

#[test]
fn a_foreign_host_name_is_rejected() {
    let book = book();
    let served = Served::start(book.path());
    let answer = served.send_request_with("GET", "/", "Host: evil.example");
    assert_eq!(answer.status, 403);
    assert!(!answer.body.contains("The start"), "{}", answer.body);
}

#[test]
fn drafts_and_a_base_url_can_be_requested() {
    let book = book();
    fs::write(book.join("content/draft.md"), "---\ndraft: true\n---\n# A draft\n").unwrap();
    let build = |more: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_site-gen"));
        command.args(["build", "--demos", "none"]).args(more).current_dir(book.path()).output().unwrap()
    };
    assert!(build(&["--drafts", "--base-url", "https://x.example/b"]).status.success());
    assert!(book.join("dist/draft/index.html").exists());
    let sitemap = fs::read_to_string(book.join("dist/sitemap.xml")).unwrap();
    assert!(sitemap.contains("https://x.example/b/draft/index.html"), "{sitemap}");
    assert!(build(&[]).status.success());
    assert!(!book.join("dist/draft").exists() && !book.join("dist/sitemap.xml").exists());
    let refused = build(&["--base-url", "x.example"]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("https://"));
}

#[test]
fn a_folder_without_its_slash_is_redirected_and_a_missing_page_is_the_sites_own_404() {
    let book = book();
    let served = Served::start(book.path());
    let folder = served.get("/other?q=1");
    assert_eq!(folder.status, 307);
    assert!(folder.head.contains("location: /other/?q=1"), "{}", folder.head);
    let missing = served.get("/nothing/here");
    assert_eq!(missing.status, 404);
    assert!(missing.body.contains("<h1>"), "{}", missing.body);
}

#[test]
fn no_path_and_no_link_leads_out_of_the_output() {
    let book = book();
    fs::write(book.join("secret.txt"), "xyzzy").unwrap();
    let served = Served::start(book.path());
    #[cfg(unix)]
    std::os::unix::fs::symlink(book.join("secret.txt"), book.join("dist/leak.txt")).unwrap();
    let absolute = format!("{}/secret.txt", book.path().display());
    for path in [
        "/../secret.txt",
        "/other/../../secret.txt",
        "/%2e%2e/secret.txt",
        "/..%2fsecret.txt",
        "/%2e%2e%2fsecret.txt",
        "/..%5csecret.txt",
        "/....//secret.txt",
        "/leak.txt",
        "/secret.txt",
        "/site.toml",
        "/%00",
        "http://localhost/../secret.txt",
        absolute.as_str(),
        format!("/{absolute}").as_str(),
    ] {
        let answer = served.get(path);
        assert!(matches!(answer.status, 400 | 404), "{path}: {}", answer.head);
        assert!(!answer.body.contains("xyzzy"), "{path} leads out");
    }
}

#[test]
fn a_rebuild_reports_its_cause_and_the_number_of_changed_files() {
    let book = book();
    let mut served = Served::start(book.path());
    let mut events = served.events();
    events.find(|line| line == "event: state").unwrap();
    fs::write(book.join("content/other.md"), "# The other\n\nBetter text.\n").unwrap();
    let output = served.wait_for_rebuild("content/other.md");
    assert!(output.contains("1 file changed"), "{output}");
    assert!(served.get("/other/").body.contains("Better text."));
    events.find(|line| line == "event: built").unwrap();
    let data = events.next().unwrap();
    assert!(data.contains("\"reload\":[\"other/index.html\"]"), "{data}");
    assert!(fs::read_to_string(book.join("dist/other/index.html")).unwrap().contains("Better text."));
}

#[test]
fn a_folder_of_templates_that_comes_later_is_followed() {
    let book = book();
    let mut served = Served::start(book.path());
    fs::create_dir(book.join("static")).unwrap();
    served.wait_for("`static`");
    served.wait_for("rebuilt");
    fs::write(book.join("static/extra.css"), "a { color: red }").unwrap();
    served.wait_for_rebuild("static/extra.css");
}

#[test]
fn an_edited_grammar_takes_effect() {
    let grammar = "scope: source.knot\ncontexts: { main: [{ match: tie, scope: keyword }] }";
    let site = Project::of(&[
        ("site.toml", "syntaxes = ['grammars/knot.sublime-syntax']"),
        ("grammars/knot.sublime-syntax", grammar),
        ("content/README.md", "# Home\n\n```knot\ntie rope\n```\n"),
    ]);
    let mut served = Served::start(site.path());

    site.write("grammars/knot.sublime-syntax", grammar.replace("tie", "rope"));
    served.wait_until_shown("\"k\">rope<");
}

#[test]
fn a_logo_that_is_configured_later_is_watched_even_in_a_new_folder() {
    let book = book();
    let mut served = Served::start(book.path());
    fs::write(book.join("site.toml"), "logo = \"art/logo.svg\"\n").unwrap();
    served.wait_for("the file does not exist");
    fs::create_dir(book.join("art")).unwrap();
    fs::write(book.join("art/logo.svg"), "<svg/>").unwrap();
    served.wait_until_shown("site-logo");
    let first = served.get("/index.html").body;
    fs::write(book.join("art/logo.svg"), "<svg></svg>").unwrap();
    while served.get("/index.html").body == first {
        served.wait_for("rebuilt");
    }
}

#[test]
#[cfg(unix)]
fn a_build_never_triggers_the_next_however_its_output_is_named() {
    for (out, cache) in [("../link/dist", ""), ("build/deep/dist", ""), ("../project/dist", "cache")] {
        let site = Project::of(&[("README.md", "# Home\n")]);
        site.symlink("../link", &site);
        let mut served = Served::of(command(site.path()).args(["--out", out]).env("SITE_GEN_CACHE", cache));
        // Changes arrive in order, so any change that a build caused is reported no later than the next edit.
        for text in ["First", "Second"] {
            site.write("README.md", format!("# Home\n\n{text}\n"));
            served.wait_for("rebuilt");
            served.wait_until_shown(text);
        }
        let changes = served.output.iter().filter_map(|line| line.strip_prefix("changed: "));
        // On macOS, the creation of the project's folder may be reported too.
        let is_edit = |path: &str| path == "`README.md`" || cfg!(target_os = "macos") && path == "``";
        assert!(changes.flat_map(|paths| paths.split(", ")).all(is_edit), "{out}: {:#?}", served.output);
    }
}

#[test]
fn a_missing_include_is_picked_up_wherever_the_build_looks_for_it() {
    let config =
        "site_name: T\nmarkdown_extensions:\n  - pymdownx.snippets:\n      base_path: [., samples]\n";
    for (page, file) in [
        ("--8<-- \"later/new.txt\"", "later/new.txt"),
        ("--8<-- \"a/b/new.txt\"", "samples/a/b/new.txt"),
        ("--8<-- \"parts/outer.md\"", "parts/inner/new.txt"),
    ] {
        let site = Project::of(&[]);
        site.write("mkdocs.yml", config);
        site.write("docs/index.md", format!("# Home\n\n{page}\n"));
        site.write("parts/outer.md", "--8<-- \"inner/new.txt\"\n");
        let mut served = Served::start(site.path());
        for text in ["Created", "Edited"] {
            site.write(file, text);
            served.wait_until_shown(text);
        }
        fs::remove_dir_all(site.path().join(file).parent().unwrap()).unwrap();
        site.write(file, "Replaced");
        served.wait_until_shown("Replaced");
        site.write(file, "Again");
        served.wait_until_shown("Again");
    }
}

#[test]
fn an_include_above_the_site_is_watched() {
    let site = Project::of(&[
        ("docs/site.toml", "include_root = '..'"),
        ("docs/content/README.md", "# Home\n\n{{#include ../../src/new.txt}}\n"),
    ]);
    let mut served = Served::start(&site.join("docs"));
    for text in ["Created", "Edited"] {
        site.write("src/new.txt", text);
        served.wait_until_shown(text);
    }
}

#[test]
fn a_content_folder_that_another_tool_names_later_is_watched() {
    let site = Project::of(&[]);
    site.write("mkdocs.yml", "site_name: T\n");
    site.write("docs/index.md", "# Home\n");
    site.write("manual/index.md", "# Home\n\nMoved\n");
    let mut served = Served::start(site.path());
    site.write("mkdocs.yml", "site_name: T\ndocs_dir: manual\n");
    served.wait_until_shown("Moved");
    site.write("manual/index.md", "# Home\n\nEdited\n");
    served.wait_until_shown("Edited");
}

#[test]
fn a_site_with_absolute_urls_is_also_served_under_its_base_path() {
    let book = book();
    book.write("site.toml", "base_url = \"https://example.org/a/b/\"\nurl_style = \"no-trailing-slash\"\n");
    let served = Served::start(book.path());
    assert!(served.get("/").body.contains("href=\"/a/b/other\""));
    assert!(served.get("/a/b").body.contains("The start"));
    assert!(served.get("/a/b/other").head.contains("location: /other/"));
    assert!(served.get("/a/b/other/").body.contains("Some text."));
    assert_eq!(served.get("/a/bother").status, 404);
}

#[test]
fn an_error_keeps_the_last_good_site_and_is_reported_until_it_is_fixed() {
    let book = book();
    let mut served = Served::start(book.path());
    let mut events = served.events();
    events.find(|line| line == "event: state").unwrap();
    let broken = "# The other\n\n```demo\nid = \"no-such-demo\"\n```\n";
    fs::write(book.join("content/other.md"), broken).unwrap();
    served.wait_for("still serving the last successful build");
    assert!(served.get("/other/").body.contains("Some text."));
    events.find(|line| line == "event: failed").unwrap();
    let data = events.next().unwrap();
    let problems: serde_json::Value = serde_json::from_str(data.strip_prefix("data: ").unwrap()).unwrap();
    let problem = &problems["problems"][0];
    assert_eq!(
        (problem["file"].as_str().map(Path::new), problem["line"].as_u64()),
        (Some(Path::new("content/other.md")), Some(4)),
        "{data}"
    );

    // The fix doesn't change the served output, but open pages must still be notified.
    fs::write(book.join("content/other.md"), "# The other\n\nSome text.\n").unwrap();
    events.find(|line| line == "event: built").unwrap();
}

#[test]
fn content_that_is_wrong_from_the_start_is_served_once_it_is_fixed() {
    let book = book();
    let page = book.join("content/other.md");
    fs::write(&page, "```demo\nid = 1\n```\n").unwrap();
    let mut served = Served::start(book.path());
    let waiting = served.get("/");
    assert_eq!(waiting.status, 503);
    assert!(waiting.body.contains("live.js"), "{}", waiting.body);
    assert!(!book.join("dist").exists());
    fs::write(&page, "# Repaired\n").unwrap();
    served.wait_for_page("/other/", Some("Repaired"));
    assert_eq!(served.get("/").status, 200);
}

#[test]
#[cfg(unix)]
fn ctrl_c_ends_it_cleanly_even_while_a_page_is_open() {
    let book = book();
    let served = Served::start(book.path());
    let mut events = served.events();
    events.find(|line| line == "event: state").unwrap();
    assert!(served.interrupt().success());
    let left: Vec<_> = fs::read_dir(book.path()).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    assert_eq!(left.len(), 3, "something is left beside content, dist and site.toml: {left:?}");
}

#[test]
fn a_taken_port_that_was_asked_for_is_refused_by_name() {
    let book = book();
    let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    let port = taken.local_addr().unwrap().port().to_string();
    let output = command(book.path()).args(["--port", &port]).output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{stderr}");
    assert!(stderr.contains(&port) && stderr.contains("--port"), "{stderr}");
}

#[test]
fn an_output_folder_that_is_not_ours_is_refused_before_anything_else() {
    let book = book();
    fs::create_dir(book.join("dist")).unwrap();
    fs::write(book.join("dist/thesis.txt"), "years of work").unwrap();
    let output = command(book.path()).args(["--port", "0"]).output().unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(fs::read_to_string(book.join("dist/thesis.txt")).unwrap(), "years of work");
}

#[test]
#[cfg(unix)]
fn a_second_ctrl_c_ends_it_at_once_while_it_builds() {
    let book = book();
    let mut program = command(book.path()).args(["--port", "0"]).spawn().unwrap();
    let mut lines = BufReader::new(program.stderr.take().unwrap()).lines().map_while(Result::ok);
    assert!(lines.any(|line| line.contains("watching")));
    // Replace `site.toml` with a named pipe to stall the next build. The test continues once the build opens the pipe,
    // and the build then blocks on reading it.
    let (pipe, endless) = (book.join("pipe"), book.join("site.toml"));
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    fs::rename(pipe, &endless).unwrap();
    fs::write(book.join("content/new.md"), "# New").unwrap();
    let (opened, waiting) = mpsc::channel();
    std::thread::spawn(move || opened.send(fs::File::options().write(true).open(&endless).unwrap()));
    let _open = waiting.recv_timeout(TIMEOUT).unwrap();
    let deadline = Instant::now() + TIMEOUT;
    let status = loop {
        signal(&program, "INT");
        std::thread::sleep(Duration::from_millis(100));
        if let Some(status) = program.try_wait().unwrap() {
            break status;
        }
        if Instant::now() > deadline {
            program.kill().unwrap();
            panic!("it goes on after many Ctrl-C");
        }
    };
    assert_eq!(status.code(), Some(130));
}

/// Sets an old modification time on every file in a folder, so that the server caches the pages. Recently modified
/// pages are reread in every build.
fn backdate(folder: &Path) {
    for entry in walkdir::WalkDir::new(folder) {
        let entry = entry.unwrap();
        if entry.file_type().is_file() {
            let modified = std::time::UNIX_EPOCH + Duration::from_secs(1_000_000_000);
            fs::File::options().write(true).open(entry.path()).unwrap().set_modified(modified).unwrap();
        }
    }
}

impl Served {
    /// Waits until a page contains `text` or, if `text` is `None`, until the page returns 404.
    fn wait_for_page(&mut self, path: &str, text: Option<&str>) {
        let is_current = |answer: HttpResponse| match text {
            Some(text) => answer.status == 200 && answer.body.contains(text),
            None => answer.status == 404,
        };
        while !is_current(self.get(path)) {
            self.wait_for("rebuilt");
        }
    }
}

#[test]
fn cached_pages_follow_renames_and_deletions_of_files_and_folders() {
    let book = book();
    let content = book.join("content");
    book.write("content/one/page.md", "# Page\n\nAAAA\n");
    book.write("content/two/page.md", "# Page\n\nBBBB\n");
    book.write("spare/page.md", "# Page\n\nCCCC\n");
    backdate(book.path());
    let mut served = Served::start(book.path());

    fs::rename(content.join("two/page.md"), content.join("one/page.md")).unwrap();
    served.wait_for_page("/one/page/", Some("BBBB"));
    served.wait_for_page("/two/page/", None);

    fs::rename(content.join("one"), content.join("three")).unwrap();
    fs::rename(book.join("spare"), content.join("one")).unwrap();
    served.wait_for_page("/one/page/", Some("CCCC"));
    served.wait_for_page("/three/page/", Some("BBBB"));

    fs::remove_dir_all(content.join("three")).unwrap();
    served.wait_for_page("/three/page/", None);
    fs::remove_file(content.join("one/page.md")).unwrap();
    served.wait_for_page("/one/page/", None);
}

#[test]
fn a_cached_page_follows_its_includes_and_the_configuration() {
    let book = book();
    book.write("content/README.md", "# Home\n\n{{#include other.md}}\n\n<script>trusted()</script>\n");
    book.write("content/other.md", "AAAA\n");
    backdate(book.path());
    let mut served = Served::start(book.path());
    book.write("content/other.md", "BBBB\n");
    served.wait_until_shown("BBBB");
    assert!(!served.get("/").body.contains("<script>trusted()"));
    book.write("site.toml", "trust_raw_html = true\n");
    served.wait_until_shown("<script>trusted()");
}

#[test]
#[cfg(unix)]
fn a_cached_page_follows_the_target_of_its_symbolic_link() {
    let book = book();
    std::os::unix::fs::symlink("other.md", book.join("content/alias.md")).unwrap();
    backdate(book.path());
    let mut served = Served::start(book.path());
    book.write("content/other.md", "# The other\n\nMore text.\n");
    served.wait_for_page("/alias/", Some("More text."));
}

#[test]
#[cfg(unix)]
fn the_target_of_a_link_is_watched_outside_the_content_folder() {
    let book = book();
    book.write("notes/NEWS.md", "# News\n\nAAAA\n");
    book.symlink("NEWS.md", "notes/NEWS.md");
    book.symlink("content/news.md", "../NEWS.md");
    let mut served = Served::start(book.path());
    book.write("notes/NEWS.md", "# News\n\nBBBB\n");
    served.wait_for_page("/news/", Some("BBBB"));
    book.write("notes/NEWS.md", "---\ndraft: true\n---\n# News\n");
    served.wait_for_page("/news/", None);
    fs::remove_file(book.join("notes/NEWS.md")).unwrap();
    served.wait_for("rebuilt");
    book.write("notes/NEWS.md", "# News\n\nCCCC\n");
    served.wait_for_page("/news/", Some("CCCC"));
}

#[test]
#[cfg(unix)]
fn a_folder_is_still_watched_after_a_link_to_it_is_removed() {
    let book = book();
    book.write("content/v1/a.md", "# A\n");
    book.symlink("content/latest", "v1");
    let mut served = Served::start(book.path());
    fs::remove_file(book.join("content/latest")).unwrap();
    book.write("content/README.md", "# The start\n\nAAAA\n");
    served.wait_until_shown("AAAA");
    for text in ["BBBB", "CCCC"] {
        book.write("content/v1/a.md", format!("# A\n\n{text}\n"));
        served.wait_for_page("/v1/a/", Some(text));
    }
}

#[test]
fn a_post_is_withdrawn_when_a_meta_file_makes_it_a_draft() {
    let site = Project::of(&[
        ("mkdocs.yml", "plugins: [meta, blog]\n"),
        ("docs/index.md", "# Home\n"),
        ("docs/blog/posts/a.md", "---\ndate: 2020-01-01\n---\n# Frost\n"),
    ]);
    let mut served = Served::start(site.path());
    served.wait_for_page("/blog/posts/a/", Some("Frost"));
    site.write("docs/blog/posts/.meta.yml", "draft: true\n");
    served.wait_for_page("/blog/posts/a/", None);
    site.write("docs/blog/posts/.meta.yml", "draft: false\n");
    served.wait_for_page("/blog/posts/a/", Some("Frost"));
}

#[test]
#[cfg(target_os = "linux")]
fn changes_are_served_after_the_event_queue_overflows() {
    let book = book();
    let content = book.join("content");
    let mut hidden = [".a", ".b"].map(|name| fs::File::create(content.join(name)).unwrap());
    backdate(book.path());
    let mut served = Served::start(book.path());
    let capacity = fs::read_to_string("/proc/sys/fs/inotify/max_queued_events").unwrap();

    signal(&served.program, "STOP");
    // Alternate between two files, because the kernel merges consecutive events for the same file.
    for count in 0..2 * capacity.trim().parse::<usize>().unwrap() {
        hidden[count % 2].write_all(b".").unwrap();
    }
    book.write("content/other.md", "# The other\n\nLost edit.\n");
    book.write("content/new/page.md", "# New\n");
    signal(&served.program, "CONT");

    served.wait_for("more files than the watcher could report");
    served.wait_for_page("/other/", Some("Lost edit."));
    book.write("content/new/page.md", "# New\n\nWatched\n");
    served.wait_for_page("/new/page/", Some("Watched"));
}

#[test]
fn the_date_decides_which_pages_are_served_in_every_build() {
    for (date, status) in [("2099-01-01", 404), ("2101-01-01", 200)] {
        let site = Project::of(&[]);
        site.write("hugo.toml", "title = \"T\"\n");
        site.write("content/_index.md", "# Home\n");
        site.write("content/later.md", "---\ntitle: Later\npublishDate: 2100-01-01\n---\nText\n");
        let mut served = Served::of(command(site.path()).args(["--date", date]));
        assert_eq!(served.get("/later/").status, status, "{date}");
        site.write("content/_index.md", "# Home\n\nEdited\n");
        served.wait_until_shown("Edited");
        assert_eq!(served.get("/later/").status, status, "{date}");
    }
}
