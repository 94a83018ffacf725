//! Tests that an access rule is read as broadly as its owner meant it, and reported where its host reads it more strictly.
//! `tests/hosts/vercel-rules.mjs` compares more of Vercel's patterns with Vercel's own compiler.

use crate::support::protected::{NATIVE, assert_confined};
use crate::support::site_on_disk::{build, build_strictly};

const AZURE: &str = "static/staticwebapp.config.json";

const PASSWORD: (&str, &str) = ("static/_headers", "/staff/*\n  Basic-Auth: ann:zzword\n");

const WORKFLOW: (&str, &str) = (".github/workflows/site.yaml", "steps:\n  - uses: actions/deploy-pages@v4\n");

fn vercel(settings: &str, source: &str) -> (&'static str, String) {
    let gate =
        r#""destination": "/login/", "permanent": false, "missing": [{ "type": "cookie", "key": "a" }]"#;
    ("vercel.json", format!(r#"{{ {settings} "redirects": [{{ "source": "{source}", {gate} }}] }}"#))
}

fn azure(settings: &str, route: &str) -> (&'static str, String) {
    (AZURE, format!(r#"{{ {settings} "routes": [{{ "route": "{route}", "allowedRoles": ["staff"] }}] }}"#))
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_rule_that_misses_a_url_of_its_pages_is_reported_with_a_fix_that_works() {
    let rule = |file: &'static str, text: &str| (file, text.to_owned());
    let toml = "[[redirects]]\nfrom = '/staff/*'\nto = '/login/'\nstatus = 302";
    for ((file, text), url, (old, new)) in [
        (vercel(r#""trailingSlash": true,"#, "/staff/:path*"), "/staff/", ("/staff/:path*", "/staff(.*)")),
        (
            vercel(r#""cleanUrls": true, "trailingSlash": true,"#, "/staff/:path*/"),
            "/staff/index.md",
            ("/staff/:path*/", "/staff(.*)"),
        ),
        (vercel("", "/staff/(.*)"), "/staff", ("/staff/(.*)", "/staff(.*)")),
        (vercel("", "/staff/*"), "/staff/", ("/staff/*", "/staff(.*)")),
        (
            rule("vercel.json", r#"{ "routes": [{ "src": "/staff/.*", "status": 403 }] }"#),
            "/staff",
            ("/staff/.*", "/staff(.*)"),
        ),
        (azure("", "/staff/*"), "/staff", ("/staff/*", "/staff*")),
        (azure("", "/staff/*.{html,md}"), "/staff/", ("/staff/*.{html,md}", "/staff*")),
        (rule("static/_redirects", "/staff/* /login/ 401"), "/staff/", ("401", "401!")),
        (rule("static/_redirects", "/staff/* 200 Role=staff"), "/staff/", ("200", "200!")),
        (rule("netlify.toml", toml), "/staff/", ("status = 302", "force = true")),
    ] {
        let site = build(&NATIVE, &[(file, &text)]);
        site.assert_reports(&[
            "warning[access-rule]",
            file,
            &format!("`{url}`"),
            &format!("`{new}`"),
            "signed out",
        ]);
        assert_confined(&site, "staff/");
        let fixed = if file == "netlify.toml" { format!("{old}\n{new}") } else { new.to_owned() };
        assert_confined(&build_strictly(&NATIVE, &[(file, &text.replace(old, &fixed))]), "staff/");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_url_that_the_host_redirects_or_another_rule_covers_is_not_reported() {
    for (file, text) in [
        vercel(r#""trailingSlash": true,"#, "/staff/(.*)"),
        azure(r#""trailingSlash": "auto","#, "/staff/*"),
        ("static/_redirects", "/staff/* 200 Role=staff\n/staff/* /login/ 302!".to_owned()),
        (AZURE, r#"{ "routes": [{ "route": "/staff*", "redirect": "/login" }] }"#.to_owned()),
    ] {
        assert_confined(&build_strictly(&NATIVE, &[(file, &text)]), "staff/");
    }
}

#[test]
fn a_weaker_rule_for_the_whole_site_does_not_cover_a_missed_url() {
    let routes = r#"{ "routes": [{ "route": "/staff/*", "allowedRoles": ["staff"] },
        { "route": "/*", "allowedRoles": ["authenticated"] }] }"#;
    build(&NATIVE, &[(AZURE, routes)]).assert_reports(&["warning[access-rule]", "`/staff`"]);
}

#[test]
fn an_unforced_redirect_that_cloudflare_would_apply_gets_only_a_note() {
    let site = build_strictly(&NATIVE, &[("static/_redirects", "/staff/* /login/ 302")]);
    site.assert_reports(&["note[access-rule]", "not forced", "`302!`"]);
}

#[test]
fn an_exemption_by_extension_keeps_protected_text_out_of_the_search_index() {
    let routes =
        r#"{ "routes": [{ "route": "/*.{css,js}" }, { "route": "/*", "allowedRoles": ["staff"] }] }"#;
    let site = build_strictly(&NATIVE, &[(AZURE, routes)]);
    let files = site.files_with("zzsecret");
    assert!(!files.is_empty() && files.iter().all(|file| !file.ends_with(".js")), "{files:?}");
}

#[test]
fn the_note_about_omitted_pages_names_a_url_to_try() {
    build_strictly(&NATIVE, &[PASSWORD])
        .assert_reports(&["note[access-rule]", "try `/staff/` while signed out"]);
}

#[test]
fn a_password_in_a_folder_without_pages_is_reported() {
    let site = build(&NATIVE, &[("static/teachers/.htaccess", "AuthType Basic\nRequire valid-user")]);
    site.assert_reports(&["[access-rule] static/teachers/.htaccess", "matches no page"]);
    let site = build(&NATIVE, &[("static/stuff/.htaccess", "Require group staff")]);
    site.assert_reports(&["warning[access-rule]", "matches no page", "name `staff`"]);
}

#[test]
fn a_password_that_github_pages_would_publish_is_reported() {
    let site = build(&NATIVE, &[PASSWORD, WORKFLOW]);
    site.assert_reports(&["warning[access-rule] static/_headers", "GitHub Pages", "password", WORKFLOW.0]);
    assert!(!site.reports(&["zzword"]));
    for files in [
        &[PASSWORD, WORKFLOW, ("netlify.toml", "")][..],
        &[WORKFLOW, ("static/staff/.htaccess", "Require user ann")],
    ] {
        build_strictly(&NATIVE, files).assert_reports(&["note[access-rule]", "GitHub Pages"]);
    }
    build_strictly(&NATIVE, &[PASSWORD, (WORKFLOW.0, "steps:\n  - uses: actions/checkout@v4\n")]);
}
