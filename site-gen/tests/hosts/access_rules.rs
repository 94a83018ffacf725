//! Tests that the text behind a host's access rule is not reachable outside that rule.

use crate::support::Project;
use crate::support::program::program;
use crate::support::protected::{NATIVE, assert_confined};
use crate::support::site_on_disk::{DOCUSAURUS_CLASSIC, Written, build, build_strictly};

const MIGRATED: [(&str, &str); 3] =
    [DOCUSAURUS_CLASSIC, ("docs/index.md", "# Home\n\nzzpublic"), ("docs/staff/pay.md", "# Pay\n\nzzsecret")];

/// Ways to protect the folder `@`, each as a file and its text.
const RULES: [(&str, &str); 17] = [
    ("static/_headers", "/@/*\n  Basic-Auth: ann:hunter2\n"),
    ("static/_headers", "\u{feff}# Staff\r\n/@/*\r\n  X-Robots-Tag: none\r\n  basic-auth: ann:hunter2\r\n"),
    ("static/_redirects", "/@/* 200! Role=staff\n/@/* /login 401!\n"),
    ("static/_redirects", "/* /closed 302! Country=aq\n/@/* /@/:splat 200! Role=staff,admin\n"),
    ("static/_redirects", "/@/* /404.html 404!\n"),
    ("static/_redirects", "/@/* /@/:splat 200! Cookie=pass\n/@/* /enter?next=:splat 302!\n"),
    ("static/_redirects", "/@/* /.netlify/functions/check/:splat 200!\n"),
    ("netlify.toml", "headers = [{ for = '/@/*', values = { Basic-Auth = 'ann:hunter2' } }]"),
    (
        "netlify.toml",
        "[[redirects]]\nfrom = '/@/*'\nstatus = 200\nforce = true\nconditions = { Role = ['staff'] }",
    ),
    (
        "vercel.json",
        r#"{ "redirects": [{ "source": "/@(.*)", "destination": "/enter", "missing": [{ "type": "cookie", "key": "a" }] }] }"#,
    ),
    ("vercel.json", r#"{ "routes": [{ "src": "/@(/.*)?", "status": 403 }] }"#),
    ("staticwebapp.config.json", r#"{ "routes": [{ "route": "/@*", "allowedRoles": ["staff"] }] }"#),
    ("static/@/.htaccess", "AuthType Basic\nRequire valid-user\n"),
    ("static/.htaccess", "<If \"%{REQUEST_URI} =~ m#^/@/#\">\n  Require ip 10.0.0.0/8\n</If>\n"),
    ("static/.htaccess", "RewriteEngine On\nRewriteRule ^@/ - [F,L]\n"),
    (
        "static/.htaccess",
        "RewriteEngine On\nRewriteCond %{REQUEST_URI} ^/other [OR]\nRewriteCond %{REQUEST_URI} ^/@ [NC]\nRewriteRule .* - [F]\n",
    ),
    ("static/.htaccess", "RedirectMatch 403 ^/@/\n"),
];

fn with_rule(base: &[(&str, &str)], (file, text): (&str, &str), folder: &str) -> Written {
    build(base, &[(&file.replace('@', folder), &text.replace('@', folder))])
}

#[test]
fn protected_text_stays_in_its_folder() {
    for rule in RULES {
        let site = with_rule(&NATIVE, rule, "staff");
        assert_confined(&site, "staff/");
        assert!(!site.files["sitemap.xml"].contains("staff"));
        site.assert_reports(&["note[access-rule]", "2 pages"]);
        assert!(!site.reports(&["warning["]), "{rule:?}: {:#?}", site.report);
    }
}

#[test]
fn a_page_that_would_move_out_of_its_rule_stops_the_build() {
    for rule in RULES {
        let site = with_rule(&MIGRATED, rule, "docs/staff");
        assert!(!site.succeeded && site.files.is_empty(), "{rule:?}");
        site.assert_reports(&["error[access-rule]", &rule.0.replace('@', "docs/staff"), "`/staff/pay/`"]);
    }
}

#[test]
fn the_error_never_quotes_a_password() {
    for (file, text) in [RULES[0], RULES[7]] {
        let project = Project::of(&MIGRATED);
        project.write(file, text.replace('@', "docs/staff"));
        let errors = String::from_utf8(program(&project).arg("check").output().unwrap().stderr).unwrap();
        assert!(errors.contains("access-rule") && !errors.contains("hunter2"), "{errors}");
    }
}

#[test]
fn only_the_same_rule_protects_the_new_url() {
    let rules = |account| format!("/docs/staff/*\n  Basic-Auth: ann:a\n/staff/*\n  Basic-Auth: {account}\n");
    assert_confined(&build_strictly(&MIGRATED, &[("static/_headers", &rules("ann:a"))]), "staff/");
    assert!(!build(&MIGRATED, &[("static/_headers", &rules("guest:b"))]).succeeded);
}

#[test]
fn the_owner_can_declare_a_rules_pages_public() {
    let config = ("site.toml", "ignore_access_rules = ['/docs/staff/*', '/typo/*']");
    let site =
        build_strictly(&MIGRATED, &[("static/_headers", "/docs/staff/*\n  Basic-Auth: a:b\n"), config]);
    assert!(site.files_with("zzsecret").contains(&"llms-full.txt"));
    site.assert_reports(&["note[ignored-setting] site.toml:1", "`/typo/*`"]);
    build(&NATIVE, &[("site.toml", "ignore_access_rules = true")])
        .assert_reports(&["error[config]", "list of paths"]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_rule_for_the_whole_site_or_for_no_page_changes_nothing() {
    for rule in [
        ("static/_headers", "/*\n  Basic-Auth: a:b\n"),
        ("static/_redirects", "/* 200! Role=staff\n"),
        ("static/_redirects", "/* /404.html 404\n/* /index.html 200\n"),
        ("static/.htaccess", "AuthType Basic\nRequire valid-user\n"),
        (
            "static/.htaccess",
            "<FilesMatch \"^\\.|\\.(bak|sql)$\">\nRequire all denied\n</FilesMatch>\nRewriteEngine On\nRewriteRule (^|/)\\. - [F]\n",
        ),
        ("static/.htaccess", "<LimitExcept GET HEAD>\nRequire all denied\n</LimitExcept>\n"),
    ] {
        for base in [&NATIVE[..], &MIGRATED] {
            let site = build_strictly(base, &[rule]);
            assert!(
                site.files_with("zzsecret").contains(&"llms-full.txt") && !site.reports(&["access-rule"]),
                "{rule:?}"
            );
        }
    }
}

#[test]
fn a_stricter_rule_inside_a_protected_site_still_counts() {
    for rules in [
        ("static/_headers", "/staff/*\n  Basic-Auth: ann:a\n/*\n  Basic-Auth: guest:b\n"),
        ("static/_redirects", "/* /404.html 404! Country=aq\n/staff/* /404.html 404!\n"),
        (
            "static/.htaccess",
            "RewriteEngine On\nRewriteCond %{HTTP_USER_AGENT} bot\nRewriteRule .* - [F]\nRedirect 403 /staff\n",
        ),
    ] {
        assert_confined(&build_strictly(&NATIVE, &[rules]), "staff/");
    }
}

#[test]
fn an_exemption_for_assets_keeps_protected_text_out_of_the_search_index() {
    for rules in [
        &[("static/_redirects", "/assets/* /assets/:splat 200\n/* 200! Role=staff\n")][..],
        &[("static/.htaccess", "Require valid-user"), ("static/assets/.htaccess", "Require all granted")],
    ] {
        let site = build_strictly(&NATIVE, rules);
        assert!(site.files_with("zzsecret").iter().all(|file| !file.starts_with("assets/")), "{rules:?}");
    }
}

#[test]
fn a_rule_that_would_not_be_enforced_stops_the_build() {
    let password = "/staff/*\n  Basic-Auth: a:b\n";
    for (files, cause) in [
        (&[("content/staff/.htaccess", "Require valid-user")][..], "is not published"),
        (&[("content/.htaccess", "Deny from all")], "is not published"),
        (&[("_headers", password)], "is not published"),
        (&[("static/_headers", password), ("content/_headers", "/*\n  A: b\n")], "is not published"),
        (
            &[("static/.htaccess", "SetEnvIf Request_URI ^/staff shut\nDeny from env=shut")],
            "cannot be evaluated",
        ),
        (&[("static/_headers", "/staff/pay/\n  Basic-Auth: a:b\n")], "`/staff/pay/index.html`"),
        (&[("static/_headers", password), ("static/staff/rota.csv", "")], "`/assets/staff/rota.csv`"),
        (
            &[("static/_headers", password), ("content/de/index.md", "---\nlang: de\n---\n# Start")],
            "`/de/staff/pay/`",
        ),
        (
            &[("static/_headers", password), ("site.toml", "versions = true\nbase_url = 'https://a.org/2/'")],
            "does not match",
        ),
    ] {
        build(&NATIVE, files).assert_reports(&["error[access-rule]", cause]);
    }
}

#[test]
fn a_track_does_not_repeat_a_protected_module() {
    let quiz = "# Two\n\nzzsecret\n\n## Quiz\n\n<details>\n<summary>Why zzsecret?</summary>\n\nBecause.\n\n</details>\n";
    let site = build(
        &[("site.toml", "one_page = true"), ("static/_headers", "/module-2-b/*\n  Basic-Auth: a:b\n")],
        &[
            ("content/module-1-a.md", "# One\n\nzzpublic"),
            ("content/module-2-b.md", quiz),
            ("content/module-3-c.md", "# Three"),
        ],
    );
    assert!(site.files.contains_key("all/index.html"));
    assert_confined(&site, "module-2-b/");
}

#[test]
fn code_that_may_protect_pages_is_named() {
    let site = build_strictly(&NATIVE, &[("functions/_middleware.js", "")]);
    site.assert_reports(&["note[access-rule] functions/_middleware.js", "not run"]);
}

#[test]
fn azures_configuration_is_published_under_its_own_name() {
    let rules = r#"{ "routes": [{ "route": "/staff*", "allowedRoles": ["staff"] }] }"#;
    let comment = ("content/a.md", "# A\n\n<!-- See staticwebapp.config.json -->");
    for file in ["static/staticwebapp.config.json", "content/staticwebapp.config.json"] {
        let site = build(&NATIVE, &[(file, rules), comment]);
        assert_eq!(site.files_with("allowedRoles"), ["staticwebapp.config.json"], "{file}");
        assert_confined(&site, "staff/");
    }
}

#[test]
fn an_allow_list_is_an_access_rule() {
    let only = |hosts: &str| format!("Order allow,deny\nAllow from {hosts}\n");
    let (office, other) = (only("10.0.0.0/8"), only("192.168.0.0/16"));
    assert_confined(&build_strictly(&NATIVE, &[("static/staff/.htaccess", &office)]), "staff/");
    assert!(!build(&NATIVE, &[("static/staff/.htaccess", &only("all"))]).reports(&["access-rule"]));
    build(&MIGRATED, &[("static/docs/staff/.htaccess", &office), ("static/staff/.htaccess", &other)])
        .assert_reports(&["error[access-rule]", "`/staff/pay/`"]);
}

#[test]
fn a_public_page_does_not_forward_the_anchors_of_a_protected_page() {
    let page = "---\nmoved_from: ../index.md\n---\n# Pay\n\n## zzsecret\n";
    assert_confined(
        &build(&NATIVE, &[("content/staff/pay.md", page), ("static/staff/.htaccess", "Require valid-user")]),
        "staff/",
    );
}

#[test]
fn a_redirect_to_one_page_is_an_access_rule_only_if_it_is_forced() {
    let site = build(&MIGRATED, &[("static/_redirects", "/docs/* / 301\n")]);
    assert!(site.succeeded && !site.reports(&["access-rule"]), "{:#?}", site.report);
    build(&MIGRATED, &[("static/_redirects", "/docs/* / 301!\n")]).assert_reports(&["error[access-rule]"]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_password_that_matches_no_page_is_reported() {
    for (path, severity) in [
        ("/admin/*", "note"),
        ("/stuff/*", "error"),
        ("/:version/staff/*", "error"),
        ("/2.0/staff/*", "error"),
    ] {
        let site = build(&NATIVE, &[("static/_headers", &format!("{path}\n  Basic-Auth: a:b\n"))]);
        site.assert_reports(&[&format!("{severity}[access-rule]"), path, "matches no page"]);
    }
    let site = build_strictly(&NATIVE, &[("static/_headers", "/llms-full.txt\n  Basic-Auth: a:b\n")]);
    assert!(!site.reports(&["matches no page"]), "{:#?}", site.report);
}

#[test]
fn the_error_for_a_version_names_its_url_and_a_rule_that_works() {
    let config = ("site.toml", "versions = true\nbase_url = 'https://a.org/2.0/'");
    let site = |path| build(&NATIVE, &[config, ("static/_headers", &format!("{path}\n  Basic-Auth: a:b\n"))]);
    site("/staff/*").assert_reports(&["error[access-rule]", "`/2.0/staff/`", "`/:version/staff/`"]);
    assert_confined(&site("/:version/staff/*"), "staff/");
}

#[test]
fn a_password_for_one_version_gets_a_note_about_aliases() {
    let config = ("site.toml", "versions = true\nbase_url = 'https://a.org/2.0/'");
    let site = build_strictly(&NATIVE, &[config, ("static/_headers", "/2.0/staff/*\n  Basic-Auth: a:b\n")]);
    site.assert_reports(&["note[access-rule]", "`/latest/staff/*`", "`/:version/staff/*`"]);
}

#[test]
fn a_renamed_folder_needs_its_old_rule_in_a_site_with_versions() {
    let site = |versions: bool, rules: &[&str]| {
        let root = if versions { "/:version" } else { "" };
        let rules =
            String::from_iter(rules.iter().map(|name| format!("{root}/{name}/*\n  Basic-Auth: a:b\n")));
        let page = ("content/staff/pay.md", "---\naliases: [/crew/pay/]\n---\n# Pay");
        build_strictly(
            &NATIVE,
            &[("site.toml", &format!("versions = {versions}")), ("static/_headers", &rules), page],
        )
    };
    site(true, &["staff"]).assert_reports(&["note[access-rule]", "older version", "`/:version/crew/pay/`"]);
    assert!(!site(false, &["staff"]).reports(&["older version"]));
    let kept = site(true, &["staff", "crew"]);
    assert!(!kept.reports(&["older version"]) && !kept.reports(&["matches no page"]), "{:#?}", kept.report);
    site(true, &["staff", "crew", "board"])
        .assert_reports(&["`/:version/board/*`", "keep it if another version"]);
}
