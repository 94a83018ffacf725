//! A branded site in a browser. The "other hosts" are servers that these tests start on loopback.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{Ipv4Addr, TcpListener};
use std::sync::{Arc, Mutex};

use serde_json::json;
use site_gen::internal::{Mount, Output};
use whole_site_tests::Project;
use whole_site_tests::browser::in_browser;
use whole_site_tests::served;

const SVG: &str =
    "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"240\" height=\"40\"><circle r=\"9\"/></svg>";

fn build(files: &[(&str, &str)]) -> Output {
    let site = Project::of(files).generate();
    assert!(!site.report.failed(true), "{:#?}", site.report);
    site.output
}

/// Builds a site with a long title, a wide logo and twelve links.
fn branded() -> Output {
    let links: Vec<_> =
        (1..=12).map(|n| format!("{{ label = \"Resource {n}\", url = \"guide.md\" }}")).collect();
    let config = format!(
        "title = \"The Complete Handbook of Harbor and Ferry Operations\"\nlogo = \"logo.svg\"\naccent = \"#00695c\"\n\
         repo_url = \"https://repo.example/a\"\nextra_css = [\"own.css\"]\nextra_js = [\"own.js\"]\n\
         links = [{0}]\nfooter_links = [{0}]\n",
        links.join(", ")
    );
    build(&[
        ("site.toml", &config),
        ("logo.svg", SVG),
        ("own.css", "h1 { background: url(logo.svg); word-spacing: 3px }"),
        ("own.js", "document.body.dataset.own = 'ran'"),
        ("content/README.md", "# Home\n\n[Guide](guide.md)\n"),
        ("content/guide.md", "# Guide\n\n[Home](README.md)\n\n## One\n\n## Two\n\n## Three\n"),
    ])
}

#[test]
fn the_branding_applies_at_a_sub_path_from_disk_and_on_the_404_page() {
    in_browser(|browser| async move {
        let (site, folder) = (branded(), tempfile::tempdir().unwrap());
        site.write(&folder.path().join("site")).unwrap();
        let server = served(&site, Mount::untouched("docs/v1"));
        let link = "getComputedStyle(document.querySelector('main p a')).color === 'rgb(0, 105, 92)'";
        let heading = "getComputedStyle(document.querySelector('h1')).wordSpacing === '3px'";
        browser.prefer("prefers-color-scheme", "light").await;
        for root in [server.url(), url::Url::from_directory_path(folder.path().join("site")).unwrap().into()]
        {
            browser.open(&format!("{root}guide/index.html")).await;
            browser.until(&format!("{link} && {heading} && document.body.dataset.own === 'ran'")).await;
            browser.until("document.querySelector('.site-logo').naturalWidth === 240").await;
            browser.expect_no_complaint(&root).await;
        }
        browser.open(&format!("{}no/such/page", server.url())).await;
        browser.until(&format!("{link} && {heading}")).await;
    });
}

#[test]
fn module_numbers_have_the_accent_color() {
    in_browser(|browser| async move {
        let site = build(&[
            ("site.toml", "title = \"Track\"\naccent = \"#00695c\"\n"),
            (
                "content/README.md",
                "# Track\n\n| # | Module |\n|---|---|\n| 1.1 | [One](module-1.1-one.md) |\n",
            ),
            ("content/module-1.1-one.md", "# Module 1.1: One\n"),
        ]);
        let server = served(&site, Mount::untouched(""));
        browser.prefer("prefers-color-scheme", "light").await;
        browser.open(&server.url()).await;
        let color = "return getComputedStyle(document.querySelector('.module-card .number')).borderTopColor";
        assert_eq!(browser.script(color).await, "rgb(0, 105, 92)");
    });
}

#[test]
fn every_link_can_be_reached_exactly_once_and_the_header_fits_at_every_width() {
    in_browser(|browser| async move {
        let server = served(&branded(), Mount::untouched(""));
        for width in [320, 390, 768, 1024, 1280, 1440] {
            browser.become_phone(width, 900).await;
            browser.open(&format!("{}guide/index.html", server.url())).await;
            let found = browser.script(
                "const header = document.querySelector('.site-header');
                 const fits = header.scrollWidth <= header.clientWidth && document.documentElement.scrollWidth <= innerWidth;
                 for (const button of header.querySelectorAll('.menu-button, .header-links button')) {
                   if (button.checkVisibility()) button.click();
                 }
                 const links = document.querySelectorAll('.header-links a, .nav-links a, .repo-link');
                 return [fits, [...links].filter((link) => link.checkVisibility()).length]",
            );
            assert_eq!(found.await, json!([true, 13]), "{width} px");
        }
    });
}

/// Starts a server that chooses its response by file extension. Returns the server's origin and a log of the requested
/// paths.
fn other_host() -> (String, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    let origin = format!("http://{}", listener.local_addr().unwrap());
    let paths = Arc::new(Mutex::new(Vec::new()));
    let seen = Arc::clone(&paths);
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let seen = Arc::clone(&seen);
            std::thread::spawn(move || {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
                let path = head.first()?.split(' ').nth(1)?;
                seen.lock().unwrap().push(path.to_owned());
                let (kind, body) = match path.rsplit('.').next() {
                    Some("svg") => ("image/svg+xml", SVG),
                    Some("js") => (
                        "text/javascript",
                        "fetch(new URL('hit', document.currentScript.src)).then((it) => it.text())",
                    ),
                    _ => ("text/html", "<title>Other</title>"),
                };
                let headers =
                    format!("Content-Type: {kind}\r\nAccess-Control-Allow-Origin: *\r\nConnection: close");
                write!(stream, "HTTP/1.1 200 OK\r\n{headers}\r\nContent-Length: {}\r\n\r\n{body}", body.len())
                    .ok()
            });
        }
    });
    (origin, paths)
}

#[test]
fn only_the_allowed_host_gets_requests() {
    in_browser(|browser| async move {
        let ((allowed, asked), (unlisted, never_asked)) = (other_host(), other_host());
        let hosts =
            ["images", "frames", "scripts", "connections"].map(|key| format!("{key} = [\"{allowed}\"]\n"));
        let config = format!("extra_js = [\"{allowed}/stats.js\"]\n[allow]\n{}", hosts.concat());
        let page = format!(
            "# Home\n\n![A]({allowed}/badge.svg) ![B]({unlisted}/badge.svg)\n\n<iframe src=\"{allowed}/video\"></iframe>\n"
        );
        let server =
            served(&build(&[("site.toml", &config), ("content/README.md", &page)]), Mount::untouched(""));
        browser.open(&server.url()).await;
        for path in ["badge.svg", "video", "stats.js", "hit"] {
            browser.until(&format!("performance.getEntriesByName('{allowed}/{path}').length > 0")).await;
            assert!(asked.lock().unwrap().contains(&format!("/{path}")), "{path}");
        }
        browser.expect_no_complaint("the page").await;
        let fetched = format!("return fetch('{unlisted}/hit').then(() => 'sent', () => 'blocked')");
        assert_eq!(browser.script_async(&fetched).await, "blocked");
        assert_eq!(*never_asked.lock().unwrap(), [""; 0]);
    });
}
