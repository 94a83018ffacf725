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
            "error[access-rule]",
            file,
            &format!("`{url}`"),
            &format!("`{new}`"),
            "signed out",
        ]);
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
    build(&NATIVE, &[(AZURE, routes)]).assert_reports(&["error[access-rule]", "`/staff`"]);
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
    site.assert_reports(&["error[access-rule]", "matches no page", "name `staff`"]);
}

#[test]
fn a_rule_that_the_only_host_ignores_stops_the_build() {
    let apache = ("static/staff/.htaccess", "Require user ann");
    for (rule, deployment, host) in [
        (PASSWORD, WORKFLOW, "GitHub Pages"),
        (apache, WORKFLOW, "GitHub Pages"),
        (
            ("static/_redirects", "/staff/* /login/ 401!"),
            (WORKFLOW.0, "run: npx wrangler pages deploy"),
            "Cloudflare",
        ),
        (PASSWORD, ("wrangler.toml", ""), "Cloudflare"),
        (PASSWORD, ("vercel.json", "{}"), "Vercel"),
        (PASSWORD, (".gitlab-ci.yml", "pages:\n  script: make"), "GitLab Pages"),
        (apache, ("netlify.toml", ""), "Netlify"),
    ] {
        let site = build(&NATIVE, &[rule, deployment]);
        site.assert_reports(&[
            &format!("error[access-rule] {}:1", rule.0),
            host,
            &format!("remove `{}`", deployment.0),
        ]);
        assert!(
            site.files.is_empty() && !site.reports(&["zzword"]) && !site.reports(&["ignore_access_rules"])
        );
    }

    build_strictly(&NATIVE, &[PASSWORD, WORKFLOW, ("netlify.toml", "")])
        .assert_reports(&["note[access-rule]", "GitHub Pages"]);
    build_strictly(&NATIVE, &[PASSWORD, (WORKFLOW.0, "steps:\n  - uses: actions/checkout@v4\n")]);
    build_strictly(&NATIVE, &[WORKFLOW, ("static/_redirects", "/api/* /login/ 401!")]);
}

#[test]
fn a_misspelled_or_misplaced_password_stops_the_build() {
    for (file, text) in [
        ("static/_headers", "/staff/*\n  Basic-Aut: ann:zzword"),
        ("static/_headers", "/staff/*\n  Basic Auth: ann:zzword"),
        ("static/_headers", "/staff/*\n  BasicAuth: ann:zzword"),
        ("static/_headers", "/staff/*\n  Basic-Auth ann:zzword"),
        ("static/_headers", "/staf/*\n  Basic-Auth: ann:zzword"),
        ("static/_headers.txt", PASSWORD.1),
        ("content/staff/_headers", PASSWORD.1),
    ] {
        let site = build(&NATIVE, &[(file, text)]);
        site.assert_reports(&["error[", &format!("{file}:1")]);
        assert!(site.files.is_empty() && !site.reports(&["zzword"]), "{text}");
    }

    for rule in [("staff/_headers", PASSWORD.1), ("staff/.htaccess", "Require valid-user")] {
        build(&[("README.md", "# Home"), ("staff/pay.md", "# Pay")], &[rule])
            .assert_reports(&["error[", rule.0]);
    }
}
