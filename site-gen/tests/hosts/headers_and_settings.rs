//! Tests the host's headers and other settings that affect the site.

use crate::support::Project;
use crate::support::program::program;
use crate::support::samples::HOME;
use crate::support::site_on_disk::{Written, build, build_strictly};

#[test]
fn settings_that_remove_the_trailing_slash_need_absolute_links() {
    for (settings, key) in
        [(r#"{ "cleanUrls": true }"#, "`cleanUrls`"), (r#"{ "trailingSlash": false }"#, "`trailingSlash`")]
    {
        build(&HOME, &[("vercel.json", settings)]).assert_reports(&["warning[host-file] vercel.json:1", key]);
        let config = ("site.toml", "base_url = 'https://a.org/'\nurl_style = 'no-trailing-slash'");
        build_strictly(&HOME, &[("vercel.json", settings), config]);
    }
    build_strictly(&HOME, &[("vercel.json", r#"{ "cleanUrls": true, "trailingSlash": true }"#)]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_header_that_blocks_the_frame_of_exercises_is_reported() {
    let vercel = r#"{ "headers": [{ "source": "/(.*)", "headers": [{ "key": "X-Frame-Options", "value": "DENY" }] }] }"#;
    let project = Project::of(&HOME);
    assert!(program(&project).args(["new", "exercise", "relay"]).output().unwrap().status.success());
    for (file, text, blocks) in [
        ("static/_headers", "/*\n  X-Frame-Options: DENY", true),
        ("static/_headers", "/*\n  Content-Security-Policy: frame-ancestors 'none'", true),
        ("static/_headers", "/assets/*\n  Content-Security-Policy: default-src 'self'", true),
        (
            "static/_headers",
            "/*\n  X-Frame-Options: SAMEORIGIN\n  Content-Security-Policy: frame-ancestors 'self'",
            false,
        ),
        ("static/_headers", "/*\n  X-Frame-Options: DENY\n/assets/*\n  ! X-Frame-Options", false),
        ("static/.htaccess", "Header always set X-Frame-Options \"DENY\"", true),
        ("vercel.json", vercel, true),
    ] {
        project.write(file, text);
        let site = Written::of(&project, &[]);
        assert_eq!(site.reports(&["note[host-file]", file, "slower"]), blocks, "{text}: {:#?}", site.report);
        std::fs::remove_file(project.join(file)).unwrap();
    }
    assert!(!build(&HOME, &[("vercel.json", vercel)]).reports(&["slower"]));
}
