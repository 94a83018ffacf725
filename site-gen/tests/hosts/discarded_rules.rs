//! Tests the access rules that their host reads otherwise than they seem to say.

use crate::support::site_on_disk::{Written, build};

const SITE: [(&str, &str); 5] = [
    ("site.toml", ""),
    ("content/index.md", "# Tides\n\n[Sign in](login.md) to see [the pay](staff/pay.md)."),
    ("content/login.md", "# Sign in"),
    ("content/staff/pay.md", "# Pay\n\nzzpay [Table](table.pdf)"),
    ("content/staff/table.pdf", ""),
];

const CLOUDFLARE: (&str, &str) = ("wrangler.toml", "name = 'tides'");

#[track_caller]
fn assert_restricted(site: &Written) {
    assert!(site.succeeded, "{:#?}", site.report);
    assert!(site.files_with("zzpay").iter().all(|file| file.starts_with("staff/")), "{:#?}", site.report);
}

#[test]
fn cloudflare_applies_a_plain_redirect_and_gets_no_hint_to_force_it() {
    let statics = String::from_iter((0..150).map(|number| format!("/old-{number} / 301\n")));
    for rules in ["/staff/* /login/", "/staff/* /login/ 302", &format!("{statics}/staff/* /login/")] {
        let site = build(&SITE, &[CLOUDFLARE, ("static/_redirects", rules)]);
        assert_restricted(&site);
        assert!(!site.reports(&["302!"]), "{:#?}", site.report);
    }
}

#[test]
fn a_rule_that_cloudflare_discards_stops_the_build() {
    let dynamic = String::from_iter((0..100).map(|number| format!("/old-{number} / 301\n")));
    for (rules, cause) in [
        ("/staff/* /login/ 302!", "`!`"),
        ("/staff/* /login/index.html 302", "loop"),
        (&format!("/blog/* /:splat 301\n{dynamic}/staff/* /login/ 302"), "100"),
    ] {
        build(&SITE, &[CLOUDFLARE, ("static/_redirects", rules)])
            .assert_reports(&["error[access-rule]", cause]);
    }
}

#[test]
fn a_wildcard_before_a_suffix_stops_the_build_on_netlify() {
    let site = build(&SITE, &[("netlify.toml", ""), ("static/_redirects", "/staff/*.pdf /login/ 401!")]);
    site.assert_reports(&["error[access-rule]", "/staff/table.pdf", "only at the end"]);
}

#[test]
fn a_conditional_route_on_vercel_exempts_nothing() {
    for action in [r#", "mitigate": { "action": "deny" }"#, ""] {
        let bot =
            format!(r#"{{ "src": "/(.*)", "has": [{{ "type": "header", "key": "user-agent" }}]{action} }}"#);
        let routes = format!(r#"{{ "routes": [{bot}, {{ "src": "/staff(.*)", "status": 401 }}] }}"#);
        assert_restricted(&build(&SITE, &[("vercel.json", &routes)]));
    }
}

#[test]
fn a_grant_beside_a_login_stops_the_build_unless_both_are_required() {
    let both = "Require all granted\nRequire valid-user";
    let with = |rules: &str| build(&SITE, &[("static/staff/.htaccess", &format!("AuthType Basic\n{rules}"))]);
    for rules in [both, &format!("<RequireAny>\n{both}\n</RequireAny>")] {
        with(rules).assert_reports(&["error[access-rule]", "admits everyone"]);
    }
    assert_restricted(&with(&format!("<RequireAll>\n{both}\n</RequireAll>")));
}

#[test]
fn a_rewrite_rule_needs_the_engine_in_its_own_folder_or_above() {
    let rule = ("static/staff/.htaccess", "RewriteRule ^ - [F]");
    for root in ["", "RewriteEngine On\nRewriteEngine Off"] {
        build(&SITE, &[rule, ("static/.htaccess", root)])
            .assert_reports(&["error[access-rule]", "RewriteEngine On"]);
    }
    assert_restricted(&build(&SITE, &[rule, ("static/.htaccess", "RewriteEngine on")]));
}
