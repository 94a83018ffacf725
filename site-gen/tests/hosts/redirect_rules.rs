//! Tests the host's redirects against the URLs of a migrated site.

use crate::support::site_on_disk::{DOCUSAURUS_CLASSIC, build, build_strictly};

const SITE: [(&str, &str); 5] = [
    DOCUSAURUS_CLASSIC,
    ("docs/index.md", "# Home"),
    ("docs/oars.md", "# Oars"),
    ("docs/closed.md", "# Closed"),
    ("docs/api/keys.md", "# Keys"),
];

#[test]
fn a_forced_rule_or_a_pattern_is_never_disabled() {
    for rules in [
        "/docs/closed /docs/closed 200\n/* /docs/closed 302!\n",
        "/ /docs 301!\n",
        "/oars/* /docs/oars/:splat 301\n",
    ] {
        let site = build(&SITE, &[("static/_redirects", rules)]);
        assert_eq!(site.files["_redirects"], rules);
        site.assert_reports(&["warning[lost-url] static/_redirects", "loop"]);
    }
}

#[test]
fn a_rule_that_yields_to_files_does_not_loop() {
    let site = build_strictly(&SITE, &[("netlify.toml", "[[redirects]]\nfrom = '/'\nto = '/docs/'")]);
    assert!(!site.reports(&["netlify.toml"]), "{:#?}", site.report);
}

#[test]
fn the_text_after_a_wildcard_must_match() {
    let rules = "/*/print /docs/:splat\n";
    let site = build_strictly(&SITE, &[("static/_redirects", rules)]);
    assert!(site.files["_redirects"] == rules && !site.reports(&["lost-url] static"]), "{:#?}", site.report);
    build(&SITE, &[("static/_redirects", rules), ("docs/api/print.md", "# Print")])
        .assert_reports(&["`/api/print/`"]);
}

#[test]
fn a_rule_that_captures_a_pages_new_url_is_reported() {
    let vercel = |source| {
        format!(r#"{{ "redirects": [{{ "source": "{source}", "destination": "https://a.org/$1" }}] }}"#)
    };
    for (file, text) in [
        ("static/_redirects", "/api/* https://api.example.net/:splat 301"),
        ("static/_redirects", "/api/:name https://api.example.net/:name"),
        ("netlify.toml", "[[redirects]]\nfrom = '/api/*'\nto = '/v2/:splat'\nforce = true"),
        ("vercel.json", &vercel("/api/(.*)")),
        ("vercel.json", &vercel("/api/:rest*")),
        ("vercel.json", &vercel("/((?!docs|oars|closed).+)")),
    ] {
        build(&SITE, &[(file, text)]).assert_reports(&["warning[lost-url]", file, "`/api/keys/`"]);
    }
}

#[test]
fn a_rule_for_another_domain_is_not_reported() {
    let site = build_strictly(
        &SITE,
        &[("static/_redirects", "https://old.example.net/* https://example.org/ 301!")],
    );
    assert!(!site.reports(&["lost-url] static"]));
}

#[test]
fn a_page_that_a_redirect_used_to_hide_is_reported() {
    let site = build_strictly(&SITE, &[("static/_redirects", "/docs/closed /docs/oars 301!")]);
    site.assert_reports(&["note[lost-url]", "hid `closed.md`", "`/closed/`"]);
}

#[test]
fn no_redirect_page_shadows_a_rule_on_netlify() {
    let toml = "[[redirects]]\nfrom = '/old'\nto = '/docs/oars'";
    for rule in [("static/_redirects", "/old /docs/oars 301"), ("netlify.toml", toml)] {
        let site = build_strictly(&SITE, &[rule]);
        assert!(
            !site.files.contains_key("old/index.html") && site.files.contains_key("docs/oars/index.html")
        );
    }
    let refused = [("static/_redirects", "/old /docs/oars 301"), ("site.toml", "host_files = false")];
    assert!(build_strictly(&SITE, &refused).files.contains_key("old/index.html"));
}
