//! Tests the server's startup messages, its port, and Ctrl+C.

use std::fs;
#[cfg(unix)]
use std::io::{BufRead as _, BufReader};
use std::net::{Ipv4Addr, TcpListener};
#[cfg(unix)]
use std::process::Command;
#[cfg(unix)]
use std::sync::mpsc;
#[cfg(unix)]
use std::time::{Duration, Instant};

#[cfg(target_os = "linux")]
use crate::support::program::program;
use crate::support::server::{Served, book, command};
#[cfg(unix)]
use crate::support::server::{TIMEOUT, signal};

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
        assert!(program(&book).args(["new", "exercise", name]).output().unwrap().status.success());
    }

    let mut served = Served::of(command(book.path()).arg("--open").env("PATH", book.join("content")));
    served.wait_for("cannot open a browser; open http");
    let watched = served.output.iter().find(|line| line.starts_with("watching")).unwrap();
    assert!(watched.split(", ").count() == 5 && watched.ends_with(" more"), "{watched}");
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
