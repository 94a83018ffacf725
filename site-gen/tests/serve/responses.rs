//! Tests the server's HTTP responses.

use std::fs;

use crate::support::server::{Served, book};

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
