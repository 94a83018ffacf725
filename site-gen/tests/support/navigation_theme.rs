//! Builds sites with a theme that shows only a page's breadcrumbs, neighbors, navigation, and body.

use site_gen::internal::Generated;

use super::Project;
use super::generated::file_text;

pub(crate) const TRACK: &[(&str, &str)] = &[
    ("content/track/module-1.10-ten.md", "# Ten\n"),
    ("content/track/module-1.9-nine.md", "# Nine\n"),
    (
        "content/track/module-1.2-two.md",
        "# Two\n\n[ten](module-1.10-ten.md) [track](../track/) ![pic](pic.png)\n",
    ),
    ("content/track/zebra.md", "# Zebra\n"),
    ("content/track/apple.md", "# Apple\n"),
    ("content/track/README.md", "# Track\n\n| Page |\n|---|\n| [Zebra](zebra.md) |\n| [Apple](apple.md) |\n"),
    ("content/track/pic.png", "png"),
];

pub(crate) fn generated(files: &[(&str, &str)]) -> Generated {
    let defaults = [
        ("site.toml", "title = \"Sandbox\"\n"),
        (
            "templates/base.html",
            "{% for crumb in breadcrumbs %}{{ crumb.url }} {% endfor %}|{% if previous %}{{ previous.url }}{% endif %}\
             |{% if next %}{{ next.url }}{% endif %}|{{ nav | safe }}|{{ page.html | safe }}",
        ),
        ("templates/page.html", "{% extends \"base.html\" %}"),
        ("templates/index.html", "{% extends \"base.html\" %}"),
    ];
    Project::of(&[&defaults, files].concat()).generate()
}

/// Returns the names in a page's navigation, with nested lists in parentheses.
pub(crate) fn navigation_of(generated: &Generated, url: &str) -> String {
    let html = file_text(generated, url);
    let tags = html.split('|').nth(3).unwrap().split('<').skip(1);
    let parts = tags.map(|part| match part.split_once('>').unwrap() {
        ("ul" | "ul class=\"tree\"", _) => "(".to_owned(),
        ("/ul", _) => ")".to_owned(),
        (_, text) => format!("{text} ").trim_start().to_owned(),
    });
    parts.collect()
}
