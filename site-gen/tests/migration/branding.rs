//! Tests the logos, colors, menus, and style sheets in another generator's configuration.

use crate::support::Project;
use crate::support::samples::SVG;
use crate::support::site_in_memory::{Built, assert_contains, assert_lacks, line};

const MKDOCS: &str = "site_name: Ferries
theme:
  name: material
  logo: logo.svg
  favicon: logo.svg
  palette:
    - primary: teal
repo_url: https://example.org/me/ferries
copyright: Copyright &copy; <a href=\"https://example.org/me\">Me</a>
extra_css: [own.css]
extra_javascript: [own.js]
";

fn mkdocs(config: &str, files: &[(&str, &str)]) -> Built {
    let own = [
        ("docs/index.md", "# Home\n"),
        ("docs/logo.svg", SVG),
        ("docs/own.css", "h1{color:red}"),
        ("docs/own.js", "run()"),
    ];
    Project::of(&[&[("mkdocs.yml", config)], &own[..], files].concat()).built().passing_strict()
}

fn hugo(config: &str, files: &[(&str, &str)]) -> Built {
    let own = [("config/_default/hugo.toml", config), ("content/_index.md", "# Home\n")];
    Project::of(&[&own[..], files].concat()).built().passing_strict()
}

#[test]
fn mkdocs_branding_is_used_and_its_script_is_reported() {
    let site = mkdocs(MKDOCS, &[]);
    let logo = site.url("assets/_brand/logo-");
    assert_contains(
        site.text("index.html"),
        &[
            &format!("class=\"site-logo\" src=\"{logo}\""),
            &format!("rel=\"icon\" href=\"{logo}\""),
            site.url("assets/_brand/own-"),
            "href=\"https://example.org/me/ferries\"",
            "<p>Copyright © Me</p>",
            "href=\"https://example.org/me\">Me</a>",
        ],
    );
    assert_contains(site.asset("assets/_brand-"), &["light-dark(#00695c,"]);
    assert_eq!((site.problems().len(), line(site.problem("`own.js` is not loaded"))), (1, 11));
}

#[test]
fn site_toml_wins_even_with_an_empty_value() {
    let config = "logo = \"\"\nfooter = \"\"\nextra_css = []\nextra_js = [\"docs/own.js\"]\nrepo_url = \"https://gitlab.com/a/b\"";
    let site = mkdocs(MKDOCS, &[("site.toml", config)]);
    assert_eq!(site.problems(), []);
    assert!(site.url("assets/_brand/own-").ends_with(".js"));
    assert_lacks(site.text("index.html"), &["site-logo", "Copyright", "me/ferries"]);
    assert_contains(site.text("index.html"), &["GitLab", "rel=\"icon\" href=\"assets/_brand/logo-"]);
}

#[test]
fn an_overridden_mark_wins_over_another_tools_logo() {
    let site = mkdocs(MKDOCS, &[("site.toml", ""), ("templates/mark.html", "<b>Own mark</b>")]);
    assert_contains(site.text("index.html"), &["Own mark"]);
}

#[test]
fn unusable_settings_are_notes_even_in_a_track() {
    let config = "site_name: F\ntheme:\n  logo: gone.png\n  favicon: ../.private.png\nrepo_url: git@example.org:a\n\
        extra_css: [own.css, page.css, a.scss, 'https://cdn.example/a.css']\n";
    let css = "@import 'https://fonts.example/a';\n:root { --md-primary-fg-color: #777 }\na { background: url(gone.svg) }";
    let files = [
        ("docs/index.md", "# Home\n\n[One](module-1-a.md)\n"),
        ("docs/module-1-a.md", "# Module 1: A\n"),
        ("docs/own.css", css),
        ("docs/page.css", "body { color: #333 }"),
        (".private.png", "x"),
    ];
    let site = mkdocs(config, &files);
    for part in [
        "gone.png",
        "hidden file",
        "git@",
        "whole page",
        "a.scss",
        "cdn.example",
        "fonts.example",
        "gone.svg",
        "hard to read",
    ] {
        site.problem(part);
    }
    assert!(!site.has_file("private") && !site.has_file("_brand/page"));
    assert_lacks(site.asset("assets/_brand/own-"), &["https:", "gone"]);
    assert_lacks(site.asset("assets/_brand-"), &["#777777"]);
}

#[test]
fn mdbook_branding_is_used() {
    let config = "[book]\ntitle = 'F'\n[output.html]\ngit-repository-url = 'https://github.com/me/f'\n\
        additional-css = ['own.css']\nadditional-js = ['own.js']\n";
    let files = [
        ("book.toml", config),
        ("src/SUMMARY.md", "[Home](README.md)\n"),
        ("src/README.md", "# Home\n"),
        ("own.css", "h1{color:red}"),
        ("theme/favicon.svg", SVG),
    ];
    let site = Project::of(&files).built().passing_strict();
    assert_contains(site.text("index.html"), &["github.com/me/f", "_brand/own-", "_brand/favicon-"]);
    assert_eq!(line(site.problem("`own.js`")), 6);
}

#[test]
fn docusaurus_branding_is_used() {
    let config = r"const config = {
  title: 'F', favicon: 'img/logo.svg',
  presets: [['classic', { theme: { customCss: require.resolve('./src/custom.css') } }]],
  themeConfig: {
    navbar: { logo: { src: 'img/logo.svg', srcDark: 'img/dark.svg' }, items: [
      { type: 'docSidebar', sidebarId: 'a', label: 'Docs' }, { to: '/docs/fares', label: 'Prices' },
      { to: '/blog', label: 'Blog' }, { href: 'https://github.com/me/f', label: 'Source' } ] },
    footer: { links: [{ title: 'Community', items: [{ label: 'Forum', href: 'https://forum.example' }] }],
      copyright: `Copyright © ${new Date().getFullYear()} Ferries` },
  },
};
export default config;";
    let css = ":root { --ifm-color-primary: #1b6e3c } [data-theme='dark'] { --ifm-color-primary: #25c2a0 }";
    let files = [
        ("docusaurus.config.js", config),
        ("docs/index.md", "# Home\n"),
        ("docs/fares.md", "# Fares\n"),
        ("src/custom.css", css),
        ("static/img/logo.svg", SVG),
        ("static/img/dark.svg", SVG),
    ];
    let site = Project::of(&files).built().passing_strict();
    assert_contains(
        site.text("index.html"),
        &[
            "_brand/dark-",
            "_brand/custom-",
            "href=\"fares/index.html\">Prices",
            "repo-link\" href=\"https://github.com/me/f",
            ">Forum<",
            "Copyright © Ferries",
        ],
    );
    assert_contains(site.asset("assets/_brand-"), &["light-dark(#1b6e3c,#25c2a0)"]);
    assert_eq!((site.problems().len(), line(site.problem("`/blog`"))), (3, 7));
    assert_eq!(line(site.problem("the item `Docs` is omitted")), 6);
}

#[test]
fn vitepress_branding_is_used() {
    let config = r"export default defineConfig({
  base: '/f/', head: [['link', { rel: 'icon', href: '/f/icon.svg' }], ['script', { src: 'https://stats.example/a.js' }]],
  themeConfig: { logo: '/logo.svg', nav: nav(), footer: { message: 'Open source.', copyright: '© Ferries' },
    socialLinks: [{ icon: 'github', link: 'https://github.com/me/f' }, { icon: 'x', link: 'https://social.example/f' }] },
})
function nav() { return [{ text: 'More', items: [{ text: 'Prices', link: '/fares' }] }] }";
    let files = [
        ("docs/.vitepress/config.js", config),
        ("docs/.vitepress/theme/custom.css", ":root { --vp-c-brand-1: #1b6e3c }"),
        ("docs/index.md", "# Home\n"),
        ("docs/fares.md", "# Fares\n"),
        ("docs/public/logo.svg", SVG),
        ("docs/public/icon.svg", SVG),
    ];
    let site = Project::of(&files).built().passing_strict();
    assert_contains(
        site.text("index.html"),
        &[
            "_brand/logo-",
            "_brand/icon-",
            "href=\"fares/index.html\">Prices",
            "GitHub",
            ">social.example<",
            "Open source. © Ferries",
        ],
    );
    assert_contains(site.asset("assets/_brand-"), &["light-dark(#1b6e3c,"]);
    site.problem("`allow.scripts`");
}

#[test]
fn starlight_branding_is_used() {
    for social in [
        "[{ icon: 'github', label: 'Code', href: 'https://github.com/me/f' }]",
        "{ github: 'https://github.com/me/f' }",
    ] {
        let config = format!(
            "export default defineConfig({{ integrations: [starlight({{ title: 'F', social: {social}, \
             logo: {{ src: './src/logo.svg' }}, customCss: ['./src/own.css', '@fontsource/inter'] }})] }})"
        );
        let files = [
            ("astro.config.mjs", &*config),
            ("src/content/docs/index.md", "# Home\n"),
            ("src/logo.svg", SVG),
            ("src/own.css", "h1{color:red}"),
            ("public/favicon.svg", SVG),
        ];
        let site = Project::of(&files).built().passing_strict();
        assert_contains(
            site.text("index.html"),
            &["_brand/logo-", "_brand/own-", "_brand/favicon-", "GitHub"],
        );
        assert_contains(&site.problem("@fontsource/inter").message, &["refers to a package"]);
    }
}

#[test]
fn hugo_branding_is_used() {
    let config = "baseURL = 'https://example.org/'\ncopyright = '© Ferries'\n[[menus.main]]\nname = 'Shop'\nurl = 'https://shop.example/'\n\
        [[menus.footer]]\nname = 'Prices'\npageRef = '/fares'\n";
    let files = [
        ("hugo.toml", config),
        ("content/_index.md", "# Home\n"),
        ("content/fares.md", "# Fares\n"),
        ("static/favicon.svg", SVG),
    ];
    let site = Project::of(&files).built().passing_strict();
    assert_contains(
        site.text("index.html"),
        &["© Ferries", ">Shop<", "href=\"fares/index.html\">Prices", "_brand/favicon-"],
    );
}

#[test]
fn hugo_menus_are_read_from_their_own_file() {
    let toml = "[[main]]\nname = 'Shop'\nurl = 'https://shop.example/'\n[[footer]]\nname = 'Forum'\nurl = 'https://forum.example/'\n";
    let yaml = "main:\n- name: Shop\n  url: https://shop.example/\nfooter:\n- name: Forum\n  url: https://forum.example/\n";
    for (name, text) in [("menus.toml", toml), ("menus.en.toml", toml), ("menu.yaml", yaml)] {
        let path = format!("config/_default/{name}");
        let site = hugo("title = 'F'", &[(path.as_str(), text)]);
        assert_contains(
            site.text("index.html"),
            &["href=\"https://shop.example/\">Shop<", "href=\"https://forum.example/\">Forum<"],
        );
    }
}

#[test]
fn an_invalid_hugo_menu_file_is_a_note() {
    let site = hugo("title = 'F'", &[("config/_default/menus.toml", "[[main")]);
    assert!(site.problem("cannot be read or parsed").file.ends_with("menus.toml"));
}

#[test]
fn style_sheets_in_the_head_are_loaded_or_reported() {
    let vitepress =
        "export default { base: '/f/', head: [['link', { rel: 'stylesheet', href: '/f/own.css' }],
        ['link', { rel: 'stylesheet', href: 'https://fonts.example/css?family=A' }], ['style', {}, 'a{}']] }";
    let starlight = "export default defineConfig({ integrations: [starlight({ title: 'F', head: [
        { tag: 'link', attrs: { rel: 'stylesheet', href: '/own.css' } }, { tag: 'style', content: 'a{}' },
        { tag: 'link', attrs: { rel: 'stylesheet', href: 'https://fonts.example/css?family=A' } }] })] })";
    for (name, config, page, sheet) in [
        ("docs/.vitepress/config.js", vitepress, "docs/index.md", "docs/public/own.css"),
        ("astro.config.mjs", starlight, "src/content/docs/index.md", "public/own.css"),
    ] {
        let files = [(name, config), (page, "# Home\n"), (sheet, "h1{color:red}")];
        let site = Project::of(&files).built().passing_strict();
        assert_contains(site.text("index.html"), &[site.url("assets/_brand/own-")]);
        assert_contains(&site.problem("fonts.example").message, &["`allow.styles`"]);
        site.problem("inline style sheet");
    }
}

#[test]
fn markdown_in_a_hugo_copyright_becomes_text_and_footer_links() {
    let site = hugo("copyright = '2020. © {year} [Me](https://me.example/) & **friends**'", &[]);
    assert_contains(
        site.text("index.html"),
        &["<p>2020. © Me &amp; friends</p>", "href=\"https://me.example/\">Me</a>"],
    );
}

#[test]
fn a_query_in_the_path_of_an_inherited_file_is_ignored() {
    let config = "site_name: F\ntheme:\n  logo: logo.svg?v=1\nextra_css:\n  - color.css?v=2\n";
    let site = mkdocs(config, &[("docs/color.css", ":root { --md-primary-fg-color: #1b6e3c }")]);
    assert_eq!(site.problems(), []);
    assert_contains(
        site.text("index.html"),
        &[site.url("assets/_brand/color-"), site.url("assets/_brand/logo-")],
    );
    assert_contains(site.asset("assets/_brand-"), &["light-dark(#1b6e3c,"]);
}

#[test]
fn a_neutral_primary_color_falls_back_to_the_accent() {
    for palette in
        ["{ primary: black, accent: red }", "[{ primary: black }, { primary: white, accent: red }]"]
    {
        let site = mkdocs(&format!("site_name: F\ntheme:\n  palette: {palette}\n"), &[]);
        assert_contains(site.asset("assets/_brand-"), &["light-dark(#c62828,"]);
    }
    mkdocs("site_name: F\ntheme:\n  palette: { primary: black }\n", &[]).problem("primary color `black`");
}

#[test]
fn unnamed_links_to_one_host_are_labeled_with_their_paths() {
    let config = "site_name: F\nextra:\n  social:\n    - link: https://github.com/a\n    - link: https://github.com/b/\n    - link: https://github.com/c\n    - link: https://pypi.org/project/f/\n";
    assert_contains(
        mkdocs(config, &[]).text("index.html"),
        &[">github.com/a<", ">github.com/b<", ">github.com/c<", ">pypi.org<"],
    );
}

#[test]
fn docusaurus_items_of_every_type_become_links_or_notes() {
    let config = r#"module.exports = { title: 'F', themeConfig: {
  navbar: { items: [
    { type: 'docSidebar', sidebarId: 'main', label: 'Manual' }, { type: 'doc', docId: 'fares', label: 'Prices' },
    { type: 'dropdown', label: 'More', items: [{ type: 'doc', docId: 'lines', label: 'Map' }] },
    { type: 'html', value: '<a href="https://fund.example/">Sponsor</a>' },
    { type: 'html', value: '<button>Feedback</button>' }, { type: 'docsVersionDropdown' } ] },
  footer: { links: [{ html: '<a href="https://host.example/">Host</a>' }] } } }"#;
    let files = [
        ("docusaurus.config.js", config),
        (
            "sidebars.js",
            "module.exports = { main: [{ type: 'category', label: 'A', items: ['fares', 'lines'] }] }",
        ),
        ("docs/index.md", "# Home\n"),
        ("docs/fares.md", "# Fares\n"),
        ("docs/routes.md", "---\nid: lines\n---\n# Routes\n"),
    ];
    let site = Project::of(&files).built().passing_strict();
    assert_contains(
        site.text("index.html"),
        &[
            "href=\"fares/index.html\">Manual<",
            "href=\"fares/index.html\">Prices<",
            "/index.html\">Map<",
            "href=\"https://fund.example/\">Sponsor<",
            "href=\"https://host.example/\">Host<",
        ],
    );
    assert_eq!(line(site.problem("an HTML item is omitted")), 6);
    site.problem("`docsVersionDropdown` is omitted");
}
