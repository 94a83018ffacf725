//! Tests that `.htaccess` files are read as Apache 2.4 reads them.

use crate::support::Project;
use crate::support::program::{build_cached_strictly, run_cached};
use crate::support::protected::{NATIVE, assert_confined};
use crate::support::site_in_memory::{assert_contains, assert_lacks};
use crate::support::site_on_disk::{build, build_strictly};

const ROOT: &str = "static/.htaccess";

const STAFF: &str = "static/staff/.htaccess";

const ASSETS: &str = "static/assets/.htaccess";

const PASSWORD: &str = "AuthType Basic\nAuthUserFile /srv/passwords\nRequire valid-user\n";

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_way_to_refuse_a_folder_is_an_access_rule() {
    for rule in [
        (ROOT, "RewriteEngine On\nRewriteRule ^staff - [redirect=404]"),
        (ROOT, "RewriteEngine On\nRewriteRule ^staff - [R=503]"),
        (ROOT, "RewriteEngine On\nRewriteRule ^staff/ https://login.example/ [R,L]"),
        (ROOT, "RewriteEngine On\nRewriteRule '^staff/' \\\r\n  - [F]"),
        (ROOT, "RewriteEngine On\nRewriteCond %{THE_REQUEST} /staff/\nRewriteRule .* - [F]"),
        (ROOT, "RewriteEngine On\nRewriteCond %{THE_REQUEST} /staff/.*HTTP\nRewriteRule ^staff - [F]"),
        (ROOT, "RedirectMatch ^/staff/ /index.html"),
        (ROOT, "Redirect 503 /staff"),
        (STAFF, "Redirect 403"),
        (STAFF, "Order allow,deny"),
        (STAFF, "<RequireAll>\nRequire ip 10.0.0.0/8\nRequire all granted\n</RequireAll>"),
        (STAFF, "<Files '[a-z]*'>\nRequire all denied\n</Files>"),
    ] {
        println!("{rule:?}");
        assert_confined(&build_strictly(&NATIVE, &[rule]), "staff/");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_way_to_exempt_assets_keeps_text_out_of_the_search_index() {
    for (root, assets) in [
        ("Deny from all", "Allow from all"),
        ("Deny from all\n<FilesMatch \\.js$>\nAllow from all\n</FilesMatch>", ""),
        ("Require valid-user", "Satisfy any"),
        ("Require valid-user", "Require ip 10.0.0.0/8"),
        ("RewriteEngine On\nRewriteRule ^assets/ - [L]\nRewriteRule .* - [F]", ""),
        ("RewriteEngine On\nRewriteRule .* - [F]", "RewriteEngine Off"),
        ("RewriteEngine On\nRewriteRule .* - [F]", "RewriteRule ^a$ b"),
    ] {
        let site = build_strictly(&NATIVE, &[(ROOT, root), (ASSETS, assets)]);
        let files = site.files_with("zzsecret");
        assert!(
            !files.is_empty() && files.iter().all(|file| !file.starts_with("assets/")),
            "{root} {assets}"
        );
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn rules_that_refuse_no_page_are_not_access_rules() {
    for rule in [
        (STAFF, "Order deny,allow\nAllow from 10.0.0.0/8"),
        (STAFF, "Order deny,allow\nDeny from all\nAllow from all"),
        (
            ROOT,
            "RewriteEngine On\nRewriteRule ^staff/ /team/ [R=301,L]\nRewriteRule ^staff/(.*) /team/$1 [R,L]",
        ),
        (
            ROOT,
            "RewriteEngine On\nRewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule ^staff/ /index.html [R,L]",
        ),
        (ROOT, "RewriteEngine On\nRewriteCond %{REQUEST_URI} ^/$\nRewriteRule ^(.*)$ /staff/ [R,L]"),
        (ROOT, "RedirectMatch ^/staff/*$ /"),
    ] {
        assert!(!build_strictly(&NATIVE, &[rule]).reports(&["access-rule"]), "{rule:?}");
    }
}

#[test]
fn a_rule_that_is_passed_down_applies_beside_a_subfolders_own() {
    let root = "RewriteOptions InheritDown\nRewriteCond %{REQUEST_URI} ^/staff/\nRewriteRule .* - [F]";
    assert_confined(&build_strictly(&NATIVE, &[(ROOT, root), (STAFF, "RewriteEngine On")]), "staff/");
}

#[test]
fn a_restriction_with_an_unknown_condition_stops_the_build() {
    for rule in [
        (ROOT, "SetEnvIf Request_URI ^/assets/ open\nDeny from all\nAllow from env=open"),
        (STAFF, "<If \"-R '10.0.0.0/8'\">\nAllow from all\n</If>\n<Else>\nDeny from all\n</Else>"),
    ] {
        build(&NATIVE, &[rule]).assert_reports(&["error[access-rule]", "cannot be evaluated"]);
    }
}

#[test]
fn a_file_that_is_denied_to_everyone_exposes_nothing() {
    for (site, copies) in
        [("Require valid-user", "Require all denied"), ("Deny from 192.0.2.1", "Deny from all")]
    {
        let rules = format!("{site}\n<Files *.md>\n{copies}\n</Files>");
        assert!(!build_strictly(&NATIVE, &[(ROOT, &rules)]).reports(&["access-rule"]), "{rules}");
    }
}

#[test]
fn an_unpublished_password_beside_the_configuration_stops_the_build_until_it_is_moved() {
    for page in ["content/README.md", "README.md"] {
        let site = Project::of(&[("site.toml", ""), (page, "# Orchard\n"), (".htaccess", PASSWORD)]);
        assert_contains(&run_cached(&site, "check", 1), &["move this file to `static/.htaccess`"]);

        std::fs::remove_file(site.join(".htaccess")).unwrap();
        site.write("static/.htaccess", PASSWORD);
        site.write("static/CNAME", "example.org");
        assert_lacks(&build_cached_strictly(&site), &["withheld", "not published"]);
        assert_eq!(site.read("dist/.htaccess"), PASSWORD);
    }
}

#[test]
fn a_password_that_may_be_an_applications_gets_a_note() {
    let site =
        Project::of(&[("README.md", "# Orchard\n"), ("staff/a.md", "# A\n"), ("public/.htaccess", PASSWORD)]);
    assert_contains(&build_cached_strictly(&site), &["public/.htaccess", "asks for a password"]);
    std::fs::remove_file(site.join("public/.htaccess")).unwrap();
    site.write("staff/.htaccess", "# AuthType Basic\nRequire all denied\n");
    assert_lacks(&build_cached_strictly(&site), &["htaccess"]);
}
