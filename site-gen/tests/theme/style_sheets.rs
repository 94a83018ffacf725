//! Tests a site's own style sheets, and lists of design tokens.

use std::path::Path;

use crate::support::Project;
use crate::support::samples::{branded, sandbox};
use crate::support::site_in_memory::{assert_contains, line};

#[test]
fn a_style_sheet_is_published_with_its_imports_and_images() {
    let site = branded().built();
    let names = site
        .0
        .output
        .files
        .keys()
        .filter(|name| name.starts_with("assets/_brand/") && name.ends_with(".css"));
    let (outer, inner): (Vec<_>, Vec<_>) = names.partition(|name| site.text(name).contains("@import"));
    let name = |url: &str| url.rsplit('/').next().unwrap().to_owned();
    let logo = name(site.url("assets/_brand/my_logo-"));
    assert_contains(
        site.text(outer[0]),
        &[&format!("@import url(\"{}\")", name(inner[0])), &format!("{logo}#a")],
    );
}

#[test]
fn a_style_sheet_cannot_publish_a_hidden_file_or_one_outside_the_project() {
    let css = "a { background: url(../.private) }\nb { background: url(../../outside.png) }";
    let files = [("content/a.css", css), (".private", "x"), ("../outside.png", "x")];
    let site = Project::with("extra_css = \"content/a.css\"", &files).built();
    assert_eq!([line(site.problem(".private")), line(site.problem("outside.png"))], [1, 2]);
    assert!(!site.has_file("private") && !site.has_file("outside"));
}

#[test]
fn the_images_in_an_image_set_are_published() {
    let css = "a { background: image-set(\"one.png\" 1x type(\"image/png\"), url(two.png) 2x); content: \"text.png\" }\n\
        b { background: -webkit-image-set('three.png' 1x, 'gone.png' 2x) }";
    let files = [("a.css", css), ("one.png", "1"), ("two.png", "2"), ("three.png", "3")];
    let site = Project::with("extra_css = [\"a.css\"]", &files).built();
    for name in ["one", "two", "three"] {
        let url = site.url(&format!("assets/_brand/{name}-"));
        assert_contains(site.asset("assets/_brand/a-"), &[url.rsplit('/').next().unwrap()]);
    }
    assert_eq!((site.problems().len(), line(site.problem("`gone.png`"))), (1, 2));
    assert_contains(site.asset("assets/_brand/a-"), &["'gone.png' 2x"]);
}

#[test]
fn a_list_of_tokens_has_the_values_of_the_sites_layout() {
    let site = sandbox(&[("content/README.md", "# Look\n\n```style-tokens\n--serif text\n```\n")]);
    site.write("site.toml", "title = \"Sandbox\"\nlayout = \"reference\"\n");
    site.build_to_disk();

    let html = site.read("dist/index.html");
    assert!(html.contains("<span class=\"value\">var(--sans)</span>"), "{html}");
    assert!(html.contains("font-family=\"var(--serif)\""), "{html}");
}

#[test]
fn a_token_that_the_style_sheet_does_not_have_is_an_error_at_its_place() {
    let page = ("content/look.md", "# Look\n\n```style-tokens\n--ink   text\n--acent links\n```\n");
    let report = sandbox(&[page]).build_to_disk();
    let found: Vec<_> = report.diagnostics.iter().filter(|problem| problem.rule == "style-token").collect();
    assert_eq!(found.len(), 1, "{found:#?}");
    let place = found[0].place.as_ref().unwrap();
    assert_eq!((place.line, place.column), (5, 1));
    assert!(Path::new(&found[0].file).ends_with("content/look.md"), "{found:#?}");
    assert_eq!(found[0].hint.as_deref(), Some("did you mean `--accent`?"));
    assert!(Path::new(&found[0].file).ends_with("content/look.md"), "{}", found[0].file);
    let allowed = "# Look\n\n```style-tokens\n--acent links <!-- site-gen: allow style-token -->\n```\n";
    let report = sandbox(&[("content/look.md", allowed)]).build_to_disk();
    assert!(report.diagnostics.iter().all(|problem| problem.rule != "style-token"), "{report:#?}");
}

#[test]
fn no_style_sheet_of_the_head_waits_for_a_script() {
    let site =
        crate::support::site_in_memory::native("layout = \"reference\"\naccent = \"#a04000\"", "$x^2$", &[]);
    let (head, _) = site.text("index.html").split_once("</head>").unwrap();
    assert!(head.matches("rel=\"stylesheet\"").count() >= 3, "{head}");
    assert!(head.rfind("rel=\"stylesheet\"") < head.find("<script"), "{head}");
}

/// A browser requests the files below a blocking script only after a further round trip.
#[test]
fn nothing_in_the_head_waits_for_the_theme_script() {
    let files = [("templates/head.html", "<link rel=\"stylesheet\" href=\"own.css\">")];
    let site = Project::with("", &files).built();
    let (head, _) = site.text("index.html").split_once("</head>").unwrap();
    let (before, after) = head.split_once("assets/theme-").unwrap();
    assert!(before.contains("own.css") && !after.contains("<link") && !after.contains("<script"), "{head}");
}
