//! The `[allow]` table. These tests only read the generated HTML, and make no requests.

use site_gen::Severity;
use site_gen::internal::CONTENT_SECURITY_POLICY;

use crate::support::Project;
use crate::support::site_in_memory::{Built, assert_contains, assert_lacks, line};

const PAGE: &str = r#"# Guide

![Build](https://img.example/badge.svg)

<iframe width="560" height="315" src="https://video.example/embed/1?a=1&amp;b=2" title="A &quot;talk&quot;" allow="camera; autoplay" srcdoc="x" onload="run()" allowfullscreen>Fallback</iframe>

<video controls src="https://media.example/a.mp4"></video>
"#;

const ALLOW: &str =
    "[allow]\nimages = [\"img.example\"]\nframes = [\"video.example\"]\nmedia = [\"media.example\"]\n";

fn with_page(config: &str, page: &str) -> Built {
    Project::with(config, &[("content/guide.md", page)]).built()
}

fn policy(site: &Built) -> String {
    let rest = site.text("index.html").split("Content-Security-Policy\" content=\"").nth(1).unwrap();
    rest.split('"').next().unwrap().replace("&#39;", "'").replace("&#x27;", "'")
}

#[test]
fn by_default_nothing_is_loaded_and_notes_name_the_keys() {
    let site = with_page("", PAGE).passing_strict();
    assert_eq!(policy(&site), CONTENT_SECURITY_POLICY);
    assert_lacks(site.text("guide/index.html"), &["src=\"https:"]);
    let keys = [
        "\"img.example\" to `allow.images`",
        "\"video.example\" to `allow.frames`",
        "\"media.example\" to `allow.media`",
    ];
    assert_eq!(keys.map(|key| line(site.problem(key))), [3, 5, 7]);
}

#[test]
fn one_line_allows_every_image_and_the_hosts_that_github_redirects_to() {
    let home =
        "# Home\n\n[Guide](guide.md) ![A](https://old.example/a.png) ![B](https://ci.example/badge.svg)";
    let guide = "# Guide\n\n![C](https://github.com/user-attachments/assets/1)\n\n\
        <img alt=\"D\" src=\"https://github.com/me/docs/raw/main/d.png\"> ![E](http://plain.example/e.png)";
    let files = [("content/README.md", home), ("content/guide.md", guide)];
    let site = Project::with("allow.images = ['old.example']", &files).built();
    assert_eq!(site.problems().len(), 4);

    for problem in site.problems() {
        let setting = problem.hint.as_ref().unwrap().rsplit('`').nth(1).unwrap();
        let allowed = Project::with(setting, &files).built();
        assert_eq!(allowed.problems(), []);
        assert_contains(&policy(&allowed), &[".s3.amazonaws.com", "https://raw.githubusercontent.com"]);
    }
}

#[test]
fn an_allowed_image_gets_a_note_if_its_redirect_is_blocked() {
    let page = "# Guide\n\n![Map](https://github.com/me/docs/blob/main/map.png) \
        [Log](https://github.com/user-attachments/files/1)";
    let site = with_page("allow.images = ['github.com']", page).passing_strict();
    assert_eq!(site.problems().len(), 1);

    let hint = site.problem("is redirected").hint.as_ref().unwrap();
    let setting = hint.rsplit('`').nth(1).unwrap();
    assert_eq!(setting, r#"allow.images = ["github.com", "raw.githubusercontent.com"]"#);
    for config in [setting, "trust_raw_html = true\nallow.images = ['github.com']"] {
        assert_eq!(with_page(config, page).problems(), [], "{config}");
    }
}

#[test]
fn allowed_hosts_are_embedded_without_trusting_raw_html() {
    let site = with_page(ALLOW, PAGE);
    assert_eq!(site.problems(), []);
    let frame = "<iframe class=\"widescreen\" src=\"https://video.example/embed/1?a=1&amp;b=2\" title=\"A &quot;talk&quot;\" \
        width=\"560\" height=\"315\" allow=\"autoplay; fullscreen\" loading=\"lazy\"></iframe>";
    let html = site.text("guide/index.html");
    assert_contains(
        html,
        &[
            "<img src=\"https://img.example/badge.svg\"",
            frame,
            "<video controls src=\"https://media.example/a.mp4\">",
        ],
    );
    assert_lacks(html, &["Fallback"]);
    let widened = CONTENT_SECURITY_POLICY.replace("data:", "data: https://img.example")
        + "; media-src 'self' https://media.example; frame-src 'self' https://video.example";
    assert_eq!(policy(&site), widened);
}

#[test]
fn a_blocked_frame_becomes_a_link_with_either_scheme() {
    for url in ["http://video.example/a", "https://video.example/a"] {
        let site = with_page("", &format!("# Guide\n\n<iframe src=\"{url}\"></iframe>\n"));
        assert_contains(site.text("guide/index.html"), &[&format!("href=\"{url}\"")]);
        assert_eq!(site.problems().len(), 1, "{:#?}", site.problems());
    }
}

#[test]
fn a_blocked_image_in_a_theme_image_set_is_reported() {
    let css = "a { background: image-set(\"https://img.example/a.png\" 1x) }";
    let site = Project::with("", &[("static/style.css", css)]).built();
    assert_eq!(site.problem("`allow.images`").rule, "blocked-resource");
}

#[test]
fn a_cached_build_follows_the_list() {
    let project = Project::with("", &[("content/guide.md", PAGE)]);
    assert_lacks(&project.build_cached("guide/index.html"), &["<iframe"]);
    project.write("site.toml", ALLOW);
    assert_contains(&project.build_cached("guide/index.html"), &["<iframe"]);
    project.write("site.toml", "");
    assert_lacks(&project.build_cached("guide/index.html"), &["<iframe"]);
}

#[test]
fn an_entry_covers_only_its_own_host_port_scheme_and_kind() {
    let config = "[allow]\nframes = [\"a.example\", \"*.b.example\", \"http://c.example:8080/\"]\nimages = [\"d.example\"]";
    for (url, is_allowed) in [
        ("https://A.example:443/x", true),
        ("//a.example/x", true),
        ("https://x.y.b.example/", true),
        ("http://c.example:8080/x", true),
        ("http://a.example/", false),
        ("https://a.example:8443/", false),
        ("https://a.example.other.example/", false),
        ("https://a.example@other.example/", false),
        ("https://other.example\\.b.example/", false),
        ("https://www.a.example/", false),
        ("https://b.example/", false),
        ("https://xb.example/", false),
        ("https://d.example/", false),
    ] {
        let site = with_page(config, &format!("# Guide\n\n<iframe src=\"{url}\"></iframe>\n"));
        assert_eq!(site.text("guide/index.html").contains("<iframe"), is_allowed, "{url}");
    }
}

#[test]
fn an_entry_that_is_more_than_a_host_is_an_error_and_stays_out_of_the_policy() {
    let entries = [
        "a.example; script-src *",
        "a.example b.example",
        "a.example,b",
        "'unsafe-inline'",
        "*",
        "*.com",
        "https:",
        "data:",
        "https://a.example/path",
        "ftp://a.example",
        "a.example:port",
        "a.example\\n;x",
        "",
    ];
    for entry in entries {
        let site = Project::with(&format!("[allow]\nscripts = [\"{entry}\"]"), &[]).built();
        let problem = site.problem("`allow.scripts`");
        assert_eq!((problem.severity, line(problem)), (Severity::Error, 2), "{entry}");
        assert_eq!(policy(&site), CONTENT_SECURITY_POLICY, "{entry}");
    }
    let site = Project::with("[allow]\nimage = []\nlogo = \"a.svg\"", &[]).built();
    assert_eq!(site.problem("`image`").hint.as_deref(), Some("did you mean `images`?"));
    assert_contains(site.problem("`logo`").hint.as_ref().unwrap(), &["above the first table"]);
}

#[test]
fn a_page_cannot_load_a_script_even_from_an_allowed_host() {
    let site = with_page(
        "[allow]\nscripts = [\"cdn.example\"]",
        "# Guide\n\n<script src=\"https://cdn.example/a.js\"></script>\n",
    );
    assert_lacks(site.text("guide/index.html"), &["cdn.example/a.js"]);
    assert_contains(site.problem("`<script>`").hint.as_ref().unwrap(), &["`extra_js`", "`allow.scripts`"]);
}

#[test]
fn trusted_html_is_checked_against_the_wider_policy() {
    let page = format!("{PAGE}\n<script src=\"https://cdn.example/a.js\"></script>\n");
    let site = with_page("trust_raw_html = true", &page).passing_strict();
    assert_eq!((site.problems().len(), line(site.problem("`allow.scripts`"))), (1, 9));
}

#[test]
fn what_a_template_or_its_files_would_load_is_reported_until_it_is_allowed() {
    let head = r#"{# <script src="https://old.example/a.js"></script> #}
<script defer data-site="{{ site["title"] }}" src="https://stats.example/a.js"></script>
<link rel="stylesheet" href="{{ asset["own.css"] }}"><link rel="preconnect" href="https://other.example">
<script type="application/ld+json">{}</script>
"#;
    let css = "@import url(https://css.example/a.css);\n@font-face { font-family: A; src: url('https://fonts.example/a.woff2') }";
    let files = [
        ("templates/head.html", head),
        ("static/own.css", css),
        ("own.js", "\n\nfetch('https://api.example/hit')"),
    ];
    let site = Project::with("extra_js = [\"own.js\"]", &files).built();
    let found = ["scripts", "styles", "fonts", "connections"].map(|key| {
        let problem = site.problem(&format!("`allow.{key}`"));
        (problem.file.rsplit(['/', '\\']).next().unwrap(), line(problem))
    });
    assert_eq!(found, [("head.html", 2), ("own.css", 1), ("own.css", 2), ("own.js", 3)]);
    assert_eq!(site.problems().len(), 4);

    let config = "extra_js = [\"own.js\"]\n[allow]\nscripts = [\"stats.example\"]\nstyles = [\"css.example\"]\n\
        fonts = [\"fonts.example\"]\nconnections = [\"api.example\"]";
    assert_eq!(Project::with(config, &files).built().problems(), []);
}

#[test]
fn inline_code_in_a_template_is_reported_only_where_the_policy_applies() {
    let site =
        Project::with("", &[("templates/head.html", "<script>run()</script>\n<style>a{}</style>")]).built();
    assert_eq!([line(site.problem("inline scripts")), line(site.problem("inline styles"))], [1, 2]);
    let site = Project::with("", &[("templates/404.html", "<html><script>run()</script></html>")]).built();
    assert_eq!(site.problems(), []);
}

#[test]
fn the_hint_for_a_file_on_github_covers_its_redirects() {
    for (path, host) in [
        ("releases/download/v1.0", "release-assets"),
        ("releases/latest/download", "release-assets"),
        ("blob/main", "media"),
    ] {
        let site =
            with_page("", &format!("# Locks\n\n![Gates](https://github.com/ann/harbor/{path}/gates.png)"));
        let hint = site.problem("gates.png").hint.as_ref().unwrap();
        assert_contains(hint, &[&format!(r#"["github.com", "{host}.githubusercontent.com""#)]);
    }
}
