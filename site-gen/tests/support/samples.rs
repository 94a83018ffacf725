//! Small sites that the tests of several features start from.

use site_gen::{BuildOptions, Silent};

use super::Project;

const SUMMARY: &str = "# Summary\n\n[Start](README.md)\n\n# Use\n\n- [Guide](guide.md)\n  - [Deep](deep.md)\n\n\
    # Look & see\n\n- [API](api.md)\n  - [Calls](calls.md)\n- [Forum](https://example.org/?a&b)\n- [Unwritten]()\n";

const ALL_KEYS: &str = r##"logo = { light = "art/my logo.svg", dark = ".github/dark.svg" }
favicon = "art/my logo.svg"
accent = "#00796b"
repo_url = "https://github.com/me/docs"
links = [{ label = "A <b>", url = "guide.md#setup" }, { label = "Blog", url = "https://example.org/?a&b" }]
footer = "<b>Plain</b>"
footer_links = [{ label = "Mail", url = "mailto:me@example.org" }, { label = "Start", url = "content/README.md" }]
extra_css = ["css/site.css"]
extra_js = ["site.js"]
"##;

pub(crate) const PIXEL_SVG: &str = "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"1\" height=\"1\"/>";

pub(crate) const HOME_PAGE: (&str, &str) = ("content/index.md", "# Home\n");

pub(crate) const WITH_WARNING: &str = "# Home\n\nGo [on](module-1.md).\n";

pub(crate) const HOME: [(&str, &str); 2] = [("site.toml", ""), ("content/index.md", "# Home")];

pub(crate) const STARLIGHT_SITE: [(&str, &str); 2] = [
    ("astro.config.mjs", "export default { integrations: [starlight({ title: 'T' })] }"),
    (
        "src/content.config.ts",
        "export const collections = { docs: defineCollection({ loader: docsLoader() }) }",
    ),
];

pub(crate) const STAFF: (&str, &str) =
    ("templates/components/staff.html", "{% if false %}{{ body }}{% endif %}");

const ENGLISH: &str = "# Summary\n\n# Basics\n\n- [Setup](setup.md)\n- [Later]()\n- [Care](care.md)\n";

pub(crate) const SVG: &str =
    "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 8 8\"><circle fill='teal' r=\"4\"/></svg>";

impl Project {
    /// Creates a site with `config`, a home page and `guide.md`. The entries in `files` add files or replace these
    /// defaults.
    pub(crate) fn with(config: &str, files: &[(&str, &str)]) -> Self {
        let pages = [
            ("content/README.md", "# Home\n\n[Guide](guide.md)\n"),
            ("content/guide.md", "# Guide\n\n## Setup\n"),
        ];
        Self::of(&[&[("site.toml", config)], &pages[..], files].concat())
    }

    /// Builds to disk with a cache, and returns the text of one output file.
    pub(crate) fn build_cached(&self, name: &str) -> String {
        let options = BuildOptions { cache: Some(self.join("../cache")), ..self.options() };
        let report = site_gen::build(&options, &Silent).unwrap();
        assert!(!report.failed(true), "{report:#?}");
        self.read(&format!("dist/{name}"))
    }
}

/// Creates a site whose summary has two parts. `files` add or replace files.
pub(crate) fn with_parts(config: &str, files: &[(&str, &str)]) -> Project {
    let pages = [
        ("content/SUMMARY.md", SUMMARY),
        ("content/deep.md", "# Deep\n"),
        ("content/api.md", "# API\n"),
        ("content/calls.md", "---\nsidebar: { badge: <New> }\n---\n# Calls\n"),
    ];
    Project::with(config, &[&pages[..], files].concat())
}

pub(crate) fn branded() -> Project {
    let css =
        "@import 'more/site.css'; /* url(gone.png) */ h1 { background: url(../art/my%20logo.svg?v=1#a) }";
    let files = [
        ("art/my logo.svg", SVG),
        (".github/dark.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>"),
        ("css/site.css", css),
        ("css/more/site.css", "h2 { color: red }"),
        ("site.js", "console.log(1)"),
    ];
    Project::with(ALL_KEYS, &files)
}

pub(crate) fn mdbook(config: &str, page: &str) -> Project {
    Project::of(&[
        ("book.toml", &format!("[book]\ntitle = \"Harbor\"\n{config}")),
        ("src/SUMMARY.md", "- [Tides](tides.md)\n"),
        ("src/tides.md", &format!("# Tides\n\n{page}\n")),
        ("src/depths.txt", "shallow\ndeep\n"),
    ])
}

pub(crate) fn guide(config: &str) -> Project {
    let page = "# A\n\n[B](b.md#part) [home](../index.md) [here](#a) [out](https://example.com/index.html) ![Map](map.svg)\n\n\
                <picture><source srcset=\"map.svg 1x, map.svg 2x\"><img alt=\"Map\" src=\"map.svg\"></picture>\n\n`<a href=\"b/index.html\">`\n";
    Project::of(&[
        ("site.toml", config),
        ("content/index.md", "# Home\n\n[A](guide/a.md) [own](own.html)\n"),
        ("content/guide/a.md", page),
        ("content/guide/b.md", "---\naliases: [/old/]\n---\n# B\n\n## Part\n"),
        ("content/guide/map.svg", PIXEL_SVG),
        ("content/own.html", "<a href=\"index.html\">Home</a>"),
    ])
}

pub(crate) fn site_with_readme(page: &str) -> Project {
    Project::of(&[("content/README.md", page)])
}

/// Creates a manual whose page `setup` is untranslated. In the patterns of file names, `*` is a page's name.
pub(crate) fn translated_manual(english: &str, german: &str) -> Project {
    let config = "title = 'Sprinkler'\nlayout = 'reference'\none_page = true\n\
                  description = 'For lawns'\nfooter = 'Made here'";
    let site = Project::of(&[("site.toml", config)]);
    for (pattern, name, text) in [
        (english, "SUMMARY", ENGLISH),
        (english, "README", "Hello."),
        (english, "setup", "# Setup"),
        (english, "care", "# Care"),
        (german, "README", "Hallo."),
        (german, "care", "# Wartung"),
    ] {
        site.write(&format!("content/{}.md", pattern.replace('*', name)), text);
    }
    site
}

/// Creates a site with a `site.toml` and these files.
pub(crate) fn sandbox(files: &[(&str, &str)]) -> Project {
    Project::of(&[&[("site.toml", "title = \"Sandbox\"\n")], files].concat())
}
