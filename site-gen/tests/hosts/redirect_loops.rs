//! Follows every URL of a built site through the rules of each host in the manual, as a browser would.

use crate::support::Project;
use crate::support::migrated::{DOCUSAURUS, HUGO, STARLIGHT, VITEPRESS, assert_reported, docusaurus};

const BASE: &str = "https://example.org";

#[derive(Debug, Clone, Copy, PartialEq)]
enum Host {
    GitHubPages,
    Netlify,
    CloudflarePages,
    /// `npx serve`.
    Serve,
    /// nginx, and a website on Amazon S3.
    Plain,
}

enum Response {
    File(String),
    Redirect(String),
    NotFound,
}

impl Host {
    fn respond(self, site: &Project, url: &str) -> Response {
        let has = |url: &str| site.has(url.trim_start_matches('/'));
        let bare = url.trim_end_matches('/');
        let (file, index) = (format!("{bare}.html"), format!("{bare}/index.html"));
        // Cloudflare applies every rule. Netlify applies one where a file exists only if it is forced.
        if let Some((target, is_forced)) = rule(site, url, self == Self::Netlify) {
            let is_free = !has(url) && !has(&file) && !has(&index);
            if self == Self::CloudflarePages || self == Self::Netlify && (is_forced || is_free) {
                return Response::Redirect(target);
            }
        }
        let clean = url.strip_suffix("index.html").or(url.strip_suffix(".html"));
        let has_slash = url.ends_with('/');
        match (self, clean) {
            (Self::CloudflarePages, Some(clean)) if has(url) => Response::Redirect(clean.to_owned()),
            (Self::Serve, Some(clean)) => Response::Redirect(format!("/{}", clean.trim_matches('/'))),
            _ if !has_slash && has(url) => Response::File(url.to_owned()),
            (Self::Serve, _) if has(&index) => Response::File(index),
            (Self::Netlify, _) if has_slash && has(&file) => Response::Redirect(bare.to_owned()),
            _ if self != Self::Plain && !has_slash && has(&file) => Response::File(file),
            _ if has(&index) && has_slash => Response::File(index),
            _ if has(&index) => Response::Redirect(format!("{bare}/")),
            (Self::CloudflarePages | Self::Serve, _) if has(&file) => Response::Redirect(bare.to_owned()),
            _ => Response::NotFound,
        }
    }

    /// Returns the page at which a browser arrives, or the URLs that it has tried.
    fn follow(self, site: &Project, start: &str) -> Result<String, Vec<String>> {
        let mut visited = vec![start.to_owned()];
        while visited.len() < 20 {
            let url = visited.last().unwrap();
            let next = match self.respond(site, url) {
                Response::Redirect(target) => target,
                Response::NotFound => break,
                Response::File(file) => {
                    let html = site.text(&file[1..]);
                    let Some((_, rest)) = html.split_once("content=\"0; url=") else { return Ok(html) };
                    resolve(url, rest.split('"').next().unwrap())
                }
            };
            visited.push(next);
        }
        Err(visited)
    }
}

/// Returns the target of the first rule in `_redirects` that matches `url`, and whether that rule is forced.
fn rule(site: &Project, url: &str, ignores_slash: bool) -> Option<(String, bool)> {
    site.has("_redirects").then(|| site.text("_redirects"))?.lines().find_map(|line| {
        let [from, to, status] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
        let is_same = from == url || ignores_slash && from.trim_end_matches('/') == url.trim_end_matches('/');
        let splat = from.strip_suffix('*').and_then(|prefix| url.strip_prefix(prefix));
        Some((to.replace(":splat", splat.or(is_same.then_some(""))?), status.ends_with('!')))
    })
}

fn resolve(url: &str, link: &str) -> String {
    let link = link.trim_start_matches(BASE);
    if link.starts_with('/') {
        return link.to_owned();
    }
    let mut path: Vec<_> = url.split('/').skip(1).collect();
    path.pop();
    for name in link.split('/') {
        if name == ".." { _ = path.pop() } else { path.push(name) }
    }
    format!("/{}", path.join("/"))
}

/// Builds a project in each URL style. On each host that the style suits, checks that every URL of every HTML file
/// leads to a page, and that each of `originals` leads to the page that contains its word.
#[track_caller]
fn check(files: &[(&str, &str)], originals: &[(&str, &str)]) -> Vec<String> {
    use Host::*;
    let (site, mut report) = (Project::of(files), Vec::new());
    for style in ["index-html", "trailing-slash", "no-trailing-slash"] {
        site.write("site.toml", format!("base_url = '{BASE}/'\nurl_style = '{style}'"));
        report = site.build(&["--strict"]);
        let pages = site.files_with("<!doctype html>").into_iter().filter(|file| file != "404.html");
        let urls = pages.flat_map(|file| {
            let folder = file.strip_suffix("index.html").map(|folder| format!("/{folder}"));
            let bare =
                folder.as_deref().filter(|url| *url != "/").map(|url| url.trim_end_matches('/').to_owned());
            [Some(format!("/{file}")), folder, bare].into_iter().flatten()
        });
        let urls: Vec<_> = urls.collect();
        assert!(urls.len() > originals.len(), "{urls:?}");
        let hosts = [GitHubPages, Netlify, CloudflarePages, Plain, Serve];
        for host in hosts.into_iter().filter(|host| *host != Serve || style != "index-html") {
            for (url, word) in urls.iter().map(|url| (url.as_str(), "")).chain(originals.iter().copied()) {
                let page =
                    host.follow(&site, url).unwrap_or_else(|urls| panic!("{host:?}, {style}: {urls:?}"));
                assert!(page.contains(word), "{host:?}, {style}: {url} leads to another page");
            }
        }
    }
    report
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn original_urls_that_end_in_html_do_not_loop() {
    let summary = "- [Home](README.md)\n- [Oars](oars.md)\n- [Sails](rig/sails.md)";
    let book = [
        ("book.toml", "[output.html.redirect]\n'/paddles.html' = 'oars.html'"),
        ("src/SUMMARY.md", summary),
        ("src/README.md", "# Home"),
        ("src/oars.md", "# Oars\n\nzzoars"),
        ("src/rig/sails.md", "# Sails\n\nzzsails"),
    ];
    check(&book, &[("/oars.html", "zzoars"), ("/paddles.html", "zzoars"), ("/rig/sails.html", "zzsails")]);
    let page = ("docs/oars.md", "# Oars\n\nzzoars");
    check(&[(VITEPRESS, "export default { cleanUrls: true }"), page], &[("/oars", "zzoars")]);
    check(&[("mkdocs.yml", "use_directory_urls: false"), page], &[("/oars.html", "zzoars")]);
    check(
        &[HUGO, ("content/oars.md", "---\naliases: [/oars.html]\n---\n# Oars\n\nzzoars")],
        &[("/oars.html", "zzoars")],
    );
    check(&[STARLIGHT, ("src/content/docs/v1.0.md", "# Oars\n\nzzoars")], &[("/v10/", "zzoars")]);
    let jekyll = [("_config.yml", ""), ("oars.md", "---\npermalink: /paddles\n---\n# Oars\n\nzzoars")];
    check(&jekyll, &[("/paddles.html", "zzoars"), ("/paddles", "zzoars")]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_plain_redirect_that_would_loop_is_disabled() {
    let config = docusaurus("{}", "");
    for rule in ["/ /docs/ 302", "/ /docs 301", "/oars/ /docs/oars/ 301"] {
        let rules = format!("/paddles /docs/oars/ 301\n{rule}\n");
        let files = [
            (DOCUSAURUS, config.as_str()),
            ("docs/index.md", "# Home\n\nzzhome"),
            ("docs/oars.md", "# Oars\n\nzzoars"),
            ("static/_redirects", &rules),
        ];
        let report = check(&files, &[("/", "zzhome"), ("/docs/", "zzhome"), ("/docs/oars", "zzoars")]);
        assert_reported(&report, &["note[lost-url]", "_redirects", "disabled"]);
        let project = Project::of(&files);
        project.build(&[]);
        assert_eq!(project.text("_redirects"), format!("/paddles /docs/oars/ 301\n# {rule}\n"));
    }
}

#[test]
fn a_loop_in_a_file_that_the_host_reads_from_the_repository_is_a_warning() {
    let (config, rule) = (docusaurus("{}", ""), "[[redirects]]\nfrom = '/'\nto = '/docs/'\nforce = true");
    let project = Project::of(&[(DOCUSAURUS, &config), ("docs/index.md", "# Home"), ("netlify.toml", rule)]);
    assert_reported(&project.build(&[]), &["warning[lost-url] netlify.toml", "loop"]);
}
