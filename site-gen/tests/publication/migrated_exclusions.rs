//! Tests that the pages and files that another generator excludes appear nowhere in the output.

use crate::support::Project;
use crate::support::migrated::{
    DOCUSAURUS, HUGO, MKDOCS, STARLIGHT, VITEPRESS, assert_reported, check_withheld, docusaurus, report,
};
use crate::support::minimal_theme::{has_page, page, project, rules};
use crate::support::samples::STARLIGHT_SITE;
use crate::support::site_on_disk::{assert_shows_only, build, build_files};

#[test]
fn exclusions_follow_the_rules_of_their_tool() {
    const HUGO: &str = "contentDir = 'docs'\n";
    for (name, config, hidden, shown) in [
        ("mkdocs.yml", "exclude_docs: |\n  draft[0-9].md\n", "a/draft1", "drafts"),
        ("mkdocs.yml", "exclude_docs: |\n  \\#a{b}.md\n  c*/\n", "#a{b}", "cat"),
        ("mkdocs.yml", "exclude_docs: '*_SUMMARY.md'\n", "A_SUMMARY", "a"),
        ("mkdocs.yml", &format!("exclude_docs: |\n{}  last.md\n", "  x.md\n".repeat(300)), "last", "a"),
        ("mkdocs.yml", "draft_docs: |\n  /plans/\n  !open.md\n", "plans/a", "plans/open"),
        ("mkdocs.yml", "plugins:\n- exclude:\n    glob: ['*.tmp.md']\n", "a/b.tmp", "a/b"),
        ("mkdocs.yml", "plugins:\n- exclude:\n    regex: ['v\\d']\n", "v1", "a/v1"),
        ("mkdocs.yml", "INHERIT: base.yml\n", "inherited", "a"),
        ("hugo.toml", &format!("{HUGO}ignoreFiles = ['docs/old/.*\\.md$']\n"), "old/a", "older/a"),
        (
            "hugo.toml",
            "[[module.mounts]]\nsource = 'docs'\ntarget = 'content'\nexcludeFiles = '**/_*/**'\n",
            "a/_b/c",
            "a/b",
        ),
        (
            "hugo.toml",
            "[[module.mounts]]\nsource = 'docs'\ntarget = 'content'\nfiles = ['! old**']\n",
            "older/a",
            "a",
        ),
        (
            "hugo.toml",
            &format!("{HUGO}[cascade]\ndraft = true\n[cascade.target]\npath = '/{{a,b}}/v[0-9]'\n"),
            "b/v1",
            "b/vx",
        ),
        (
            "hugo.toml",
            &format!("{HUGO}[languages.en.cascade]\nDraft = 'true'\ntarget.path = '/a'\n"),
            "a",
            "b",
        ),
        (
            "docs/.vitepress/config.js",
            "const own = ['{a,b}/{c,d}[0-9].md']\nexport default { srcExclude: [...own] }",
            "b/d1",
            "e/b/d1",
        ),
        (
            "docusaurus.config.js",
            "export default { presets: [['classic', { docs: { exclude: ['old'] } }]] }",
            "old/a",
            "a/old",
        ),
        (
            "docusaurus.config.js",
            "export default { plugins: [['content-docs', { include: ['a/*.md'] }]] }",
            "b",
            "a/b",
        ),
    ] {
        let [hidden_file, shown_file] = [hidden, shown].map(|page| format!("docs/{page}.md"));
        let site = build_files(&[
            (name, config),
            ("base.yml", "exclude_docs: inherited.md\n"),
            (&hidden_file, "# Hidden\n"),
            (&shown_file, "# Shown\n"),
        ]);
        assert_eq!(
            [hidden, shown].map(|page| site.has(&format!("{page}/index.html"))),
            [false, true],
            "{config}: {:?}",
            site.report
        );
    }
}

#[test]
fn an_exclusion_that_cannot_be_evaluated_stops_the_build() {
    const VITEPRESS: &str = "content/.vitepress/config.js";
    for (name, config, key) in [
        ("mkdocs.yml", "exclude_docs: !ENV HIDDEN\n", "exclude_docs"),
        ("mkdocs.yml", "exclude_docs: { a: b }\n", "exclude_docs"),
        ("mkdocs.yml", "INHERIT: gone.yml\n", "INHERIT"),
        ("mkdocs.yml", "INHERIT: mkdocs.yml\n", "INHERIT"),
        ("hugo.toml", "ignoreFiles = ['(?<!a)b']\n", "ignoreFiles"),
        (VITEPRESS, "export default { srcExclude: drafts() }", "srcExclude"),
        (VITEPRESS, "export default { srcExclude: ['!(index).md'] }", "srcExclude"),
        (VITEPRESS, "const all = []; all.push('a.md'); export default { srcExclude: all }", "srcExclude"),
        (VITEPRESS, "const config = {}; config.srcExclude = ['a.md']; export default config", "srcExclude"),
    ] {
        build_files(&[(name, config), ("content/index.md", "# Home\n")])
            .assert_refused(&[&format!("{name}:1:"), key]);
    }
}

#[test]
fn a_page_that_may_be_hidden_is_withheld_with_a_warning() {
    let cascade = "[cascade]\ndraft = true\n[cascade.target]\npath = '/a'\nsites.matrix.versions = ['v1']\n";
    for (config, page, reason) in [
        (("hugo.toml", cascade), "# A\n", "`sites` in its target"),
        (("hugo.toml", ""), "---\ndraft: true\ndate: {{ .Date }}\n---\n# A\n", "`draft` flag"),
        (("mkdocs.yml", "docs_dir: content"), "---\ndraft: true\n\n# A\n", "`draft` flag"),
        (
            ("content/.vitepress/config.js", "export default { srcExclude: process.env.CI ? ['a.md'] : [] }"),
            "# A\n",
            "condition",
        ),
    ] {
        let site = build_files(&[config, ("content/a.md", page), ("content/b.md", "# B\n")]);
        assert!(!site.has("a") && site.has("b"), "{reason}: {:?}", site.report);
        assert!(
            site.report.iter().any(|line| line.starts_with("warning") && line.contains(reason)),
            "{:?}",
            site.report
        );
    }
}

#[test]
fn every_name_of_the_configuration_is_recognized() {
    let withheld = ["_drafts/a.md", "_posts/2090-01-01-b.md", "c.md|published: false", "staff/d.md"];
    for config in [("_config.yaml", "exclude: [staff]"), ("_config.toml", "exclude = ['staff']")] {
        check_withheld(&[config], &withheld, &["index.md"]);
    }
}

#[test]
fn the_exclusions_of_a_production_configuration_apply() {
    let files = [
        ("_config.yml", ""),
        ("_config.prod.yml", "exclude: [a.md]"),
        ("_config.dev.yml", "exclude: [b.md]"),
    ];
    check_withheld(&files, &["a.md"], &["b.md"]);
}

#[test]
fn an_html_page_is_reported_and_never_copied() {
    let withheld = ["about.html|title: About", "soon.html|published: false", "vendor/bundle/gem/README.md"];
    let report = check_withheld(
        &[("_config.yml", "")],
        &withheld,
        &["index.md||[Soon](soon.html)", "files/paper.pdf"],
    );
    assert_reported(&report, &["warning[unsupported]", "about.html"]);
    assert!(!report.iter().any(|line| line.contains("soon.html: this page")), "{report:#?}");
}

#[test]
fn a_post_whose_date_cannot_be_read_is_withheld() {
    let report =
        check_withheld(&[("_config.yml", "")], &["_posts/2020-01-01-a.md|date: next spring"], &["index.md"]);
    assert_reported(&report, &["warning[front-matter]", "2020-01-01-a.md", "`date`"]);
}

#[test]
fn hugo_withholds_scheduled_and_expired_pages() {
    let withheld = [
        "content/a.md|date: 2099-01-01",
        "content/b.md|publishDate: 2099-01-01",
        "content/c.md|expiryDate: 2001-01-01",
        "content/d.md|unpublishdate: 2001-01-01",
        "content/e.md|pubdate: 2099-01-01T10:00:00+02:00",
        "content/f.md|lastmod: 2099-01-01",
        "content/g.md||+++\ndate = 2099-01-01T00:00:00Z\n+++",
        "content/h/index.md|date: 2099-01-01",
        "content/h/data.csv",
        "content/i/_index.md|cascade: {expiryDate: 2001-01-01}",
        "content/i/j.md",
    ];
    let report =
        check_withheld(&[HUGO], &withheld, &["content/k.md|date: 2099-01-01\npublishDate: 2001-01-01"]);
    assert!(report.iter().all(|line| line.starts_with("note[lost-url] hugo.toml")), "{report:#?}");
    let config =
        [("hugo.toml", "buildFuture = true\nbuildDrafts = true\n[frontmatter]\nexpiryDate = ['until']\n")];
    check_withheld(
        &config,
        &["content/a.md|until: 2001-01-01"],
        &["content/b.md|date: 2099-01-01", "content/c.md|draft: true"],
    );
    assert_reported(
        &check_withheld(&[HUGO], &["content/a.md|date: soon"], &[]),
        &["warning", "a.md", "`date`"],
    );
}

#[test]
fn hugo_merges_its_configuration_files_deeply() {
    let mounts = "[[mounts]]\nsource = 'content'\ntarget = 'content'\nexcludeFiles = ['private/**']\n";
    let cascade = "[[cascade]]\nbuild.render = 'never'\ntarget.path = '/private/**'\n";
    for config in [
        &[("config.json", r#"{"baseURL": "https://example.org/", "ignoreFiles": ["private"]}"#)][..],
        &[("hugo.toml", "[module.hugoVersion]\nmin = '0.100.0'\n"), ("config/_default/module.toml", mounts)],
        &[HUGO, ("config/production/hugo.toml", cascade)],
        &[
            ("hugo.toml", "ignoreFiles = ['public']"),
            ("config/production/hugo.yml", "IgnoreFiles: [private]"),
        ],
        &[
            HUGO,
            ("config/production/module.toml", mounts),
            ("config/development/hugo.toml", "ignoreFiles = ['public']"),
        ],
    ] {
        check_withheld(config, &["content/private/a.md"], &["content/public.md"]);
    }
}

#[test]
fn the_config_json_of_another_program_is_not_hugos() {
    check_withheld(
        &[("config.json", r#"{"port": 1}"#)],
        &[],
        &["content/index.md", "content/a.md|date: 2099-01-01"],
    );
    check_withheld(&[("config.toml", "port = 1")], &[], &["content/index.md", "content/a.md"]);
}

#[test]
fn hugo_publishes_only_what_is_mounted() {
    let config = [("hugo.toml", "[[module.mounts]]\nsource = 'content/public'\ntarget = 'content/docs'\n")];
    check_withheld(
        &config,
        &["content/_index.md", "content/private/b.md", "content/c.txt"],
        &["content/public/a.md"],
    );
    let config = [("hugo.toml", "[[module.mounts]]\nsource = 'manual'\ntarget = 'content/docs'\n")];
    check_withheld(&config, &["content/a.md"], &["manual/b.md"]);
    let config = [(
        "hugo.toml",
        "[languages.en]\ncontentDir = 'content/en'\n[languages.fr]\ncontentDir = 'content/fr'\n",
    )];
    check_withheld(
        &config,
        &["content/de/a.md", "content/notes.md"],
        &["content/en/a.md", "content/fr/a.md"],
    );
}

#[test]
fn hugo_publishes_only_enabled_languages_and_kinds() {
    let config = "disableLanguages = ['fr']\ndisableKinds = ['section']\n[languages.en]\n[languages.fr]\n[languages.de]\ndisabled = true\n";
    let withheld =
        ["content/a.fr.md", "content/a.de.md", "content/s/_index.md", "content/b.md|outputs: [json]"];
    check_withheld(
        &[("hugo.toml", config)],
        &withheld,
        &["content/a.md", "content/s/a.md", "content/_index.md"],
    );
}

#[test]
fn hugo_honors_drafts_in_every_format_and_never_copies_a_page() {
    let withheld = [
        "content/a.md|Draft: true",
        "content/b.md||{\"title\": \"b\", \"draft\": true}",
        "content/c.md||{ \"title\": \"c\",\n  \"draft\": true\n}",
        "content/d.md||#+TITLE: d\n#+DRAFT: true",
        "content/e.md|draft: 'true'",
        "content/f.adoc|draft: true",
        "content/g.org||#+DRAFT: true",
        "content/h.pdc",
        "content/_content.gotmpl",
        "content/post/notes.md",
        "content/post/sub/_index.md",
    ];
    let report = check_withheld(&[HUGO], &withheld, &["content/post/index.md", "content/post/data.csv"]);
    assert_eq!(report.iter().filter(|line| line.contains("] content/")).count(), 2, "{report:#?}");
    assert_reported(&report, &["warning[unsupported] content/h.pdc"]);
    assert_reported(&report, &["note[lost-url] content/_content.gotmpl"]);
}

#[test]
fn every_generator_of_a_project_can_withhold_a_page() {
    let withheld =
        ["content/a.md|headless: true", "content/s/_index.md|cascade: {draft: true}", "content/s/b.md"];
    check_withheld(&[HUGO, ("book.toml", "[book]\nsrc = 'content'\n")], &withheld, &["content/c.md"]);
}

#[test]
fn mkdocs_withholds_templates_and_what_its_plugins_hide() {
    check_withheld(
        &[MKDOCS],
        &["docs/templates/a.md", "docs/templates/b.txt", "docs/c.mkd"],
        &["docs/d/templates/e.md", "docs/f.txt"],
    );
    let blog = (
        "mkdocs.yml",
        "plugins:\n- meta\n- group:\n    plugins:\n    - material/blog:\n        draft_if_future_date: true\n",
    );
    let withheld = [
        "docs/blog/posts/a.md|date: 2099-01-01",
        "docs/blog/posts/b.md|date: {created: 2099-01-01}",
        "docs/blog/posts/next/c.md|date: 2020-01-01",
    ];
    let published = ["docs/d.md|date: 2099-01-01", "docs/blog/posts/e.md|date: 2099-01-01\ndraft: false"];
    check_withheld(&[blog, ("docs/blog/posts/next/.meta.yml", "draft: true")], &withheld, &published);
    let i18n = "plugins:\n- i18n:\n    languages:\n    - {locale: en, default: true}\n    - {locale: fr, build: false}\n    - {locale: uk}\n";
    check_withheld(
        &[("mkdocs.yml", i18n)],
        &["docs/a.fr.md", "docs/a.de.md"],
        &["docs/a.md", "docs/a.uk.md"],
    );
}

#[test]
fn exclusions_apply_when_only_a_part_of_the_content_is_built() {
    let config = [("mkdocs.yml", "exclude_docs: /part/private/"), ("site.toml", "content = 'docs/part'")];
    check_withheld(&config, &["docs/part/private/a.md"], &["docs/part/b.md"]);
}

#[test]
fn a_page_with_a_password_is_withheld() {
    let config = ("mkdocs.yml", "plugins:\n- encryptcontent:\n    enabled: !ENV [CI, false]\n");
    let withheld = [
        "docs/a.md|password: x",
        "docs/b.md|level: staff",
        "docs/c.md||Password: x",
        "docs/d.md||---\npassword: 1\n...",
    ];
    assert_reported(&check_withheld(&[config], &withheld, &["docs/e.md"]), &["docs/a.md", "password"]);
    let config = ("mkdocs.yml", "plugins:\n- encryptcontent:\n    global_password: !ENV SECRET\n");
    check_withheld(&[config], &["docs/a.md"], &["docs/b.md|password: ''"]);
}

#[test]
fn docusaurus_publishes_documents_and_what_they_refer_to() {
    let withheld = ["docs/_a.md", "docs/_b/c.md", "docs/_b/d.txt", "docs/plan.csv", "docs/e.markdown"];
    check_withheld(
        &[(DOCUSAURUS, &docusaurus("{}", ""))],
        &withheld,
        &["docs/f.md||[Data](data.csv)", "docs/data.csv", "static/g.txt"],
    );
}

#[test]
fn docusaurus_publishes_only_configured_languages_and_versions() {
    let [french, german, orphan] = ["fr/a", "de/a", "de/gone"]
        .map(|page| format!("i18n/{}.md", page.replace('/', "/docusaurus-plugin-content-docs/current/")));
    let config = docusaurus("{}", "i18n: { defaultLocale: 'en', locales: ['en', 'de'] }");
    check_withheld(&[(DOCUSAURUS, &config)], &[&french, &orphan], &["docs/a.md", &german]);
    check_withheld(&[(DOCUSAURUS, &docusaurus("{}", ""))], &[&french], &["docs/a.md"]);
    for options in ["{ includeCurrentVersion: false }", "{ onlyIncludeVersions: ['1.0'] }"] {
        let config = docusaurus(options, "");
        check_withheld(
            &[(DOCUSAURUS, &config), ("versions.json", "[\"1.0\"]")],
            &["docs/a.md"],
            &["versioned_docs/version-1.0/a.md"],
        );
    }
}

#[test]
fn options_are_followed_through_variables_spreads_functions_and_modules() {
    let module = (
        "shared/options.js",
        "const hidden = ['private/**']\nexport const common = { exclude: hidden }\nexport default common\n",
    );
    for (head, options) in [
        ("const common = { exclude: ['private/**'] };", "{ ...common, routeBasePath: '/' }"),
        ("import { common } from './shared/options.js'", "common"),
        ("const common = require('./shared/options')", "{ exclude: [], ...common }"),
        ("function options(): Options { return { exclude: ['private/**'] } }", "options()"),
        (
            "const isDev = process.env.NODE_ENV !== 'production'",
            "{ exclude: isDev ? ['public.md'] : ['private/**'] }",
        ),
        ("", "Object.assign({}, { include: ['*.md'] }) satisfies Options"),
    ] {
        let config = format!("{head}\n{}", docusaurus(options, ""));
        let report =
            check_withheld(&[(DOCUSAURUS, &config), module], &["docs/private/a.md"], &["docs/public.md"]);
        assert_eq!(report, [""; 0], "{config}");
    }
    let config = "module.exports = async function create() {\n const docs = { exclude: ['private/**'] }\n return { plugins: [['@docusaurus/plugin-content-docs', docs]] }\n}";
    check_withheld(&[(DOCUSAURUS, config)], &["docs/private/a.md"], &["docs/public.md"]);
    let base = ("base.ts", "export default defineConfig({ srcExclude: ['private/**'] })");
    let config = (VITEPRESS, "import base from '../../base'\nexport default defineConfig({ extends: base })");
    check_withheld(
        &[config, base],
        &["docs/private/a.md", "docs/b.txt", "docs/dist/c.md"],
        &["docs/public.md", "docs/public/d.txt"],
    );
}

#[test]
fn starlight_publishes_what_its_loader_finds() {
    let loader = "import { glob } from 'astro/loaders'\nexport const collections = { docs: defineCollection({ loader: glob({ base: './src/content/docs', pattern: ['**/*.md', '!internal/**'] }) }) }";
    let withheld = [
        "src/content/docs/internal/a.md",
        "src/content/docs/b.mdx",
        "src/content/docs/c.txt",
        "src/content/docs/d.mdoc",
    ];
    check_withheld(
        &[STARLIGHT, ("src/content.config.ts", loader)],
        &withheld,
        &["src/content/docs/index.md", "public/e.txt"],
    );
}

#[test]
fn jekyll_withholds_future_posts_and_private_collections() {
    let config = "collections: {guides: {output: true}}\ndefaults:\n- scope: {path: next}\n  values: {published: false}\n";
    let withheld = ["_posts/2099-01-01-a.md", "_notes/b.md", "next/c.md"];
    check_withheld(
        &[("_config.yml", config)],
        &withheld,
        &["index.md", "_posts/2020-01-01-d.md", "_guides/e.md"],
    );
}

#[test]
fn a_project_inside_a_repository_keeps_its_exclusions() {
    let config = [
        ("packages/docs/.vitepress/config.mts", "export default { srcExclude: ['internal.md'] }"),
        ("apps/manual/mkdocs.yml", "exclude_docs: /private/"),
        ("pages/_config.yml", "exclude: [notes.md]"),
        ("apps/broken/mkdocs.yml", "exclude_docs: !ENV HIDDEN"),
    ];
    let withheld = [
        "packages/docs/internal.md",
        "apps/manual/docs/private/a.md",
        "apps/broken/docs/b.md",
        "pages/notes.md",
    ];
    let report =
        check_withheld(&config, &withheld, &["README.md", "packages/docs/index.md", "apps/manual/docs/c.md"]);
    assert_reported(&report, &["note", "packages/docs", "VitePress"]);
    assert_reported(&report, &["warning", "apps/broken", "withheld"]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_setting_that_cannot_be_evaluated_stops_the_build_until_site_toml_settles_it() {
    let loader = ("src/content.config.ts", "export const collections = { docs: { loader: mine() } }");
    let french = ("i18n/fr/docusaurus-plugin-content-docs/current/a.md", "");
    let spread = format!("import common from 'package'\n{}", docusaurus("{ ...common }", ""));
    let assigned = format!("const docs = {{}}; docs.exclude = ['a.md'];\n{}", docusaurus("docs", ""));
    let (versions, locales) = (
        docusaurus("{ includeCurrentVersion: !process.env.CI }", ""),
        docusaurus("{}", "i18n: { locales: all() }"),
    );
    for (config, content, key) in [
        (&[(DOCUSAURUS, spread.as_str())][..], "docs", "exclude"),
        (
            &[(DOCUSAURUS, "export default { markdown: { parseFrontMatter: () => ({ draft: true }) } }")],
            "docs",
            "parseFrontMatter",
        ),
        (&[(DOCUSAURUS, assigned.as_str())], "docs", "exclude"),
        (&[(DOCUSAURUS, versions.as_str())], "docs", "includeCurrentVersion"),
        (&[(DOCUSAURUS, locales.as_str()), french], "docs", "locales"),
        (
            &[(".vitepress/config.js", "import base from './gone'\nexport default { ...base }")],
            ".",
            "srcExclude",
        ),
        (&[STARLIGHT, loader], "src/content/docs", "loader"),
        (&[("mkdocs.yml", "exclude_docs: !ENV [HIDDEN, '']")], "docs", "exclude_docs"),
        (&[("mkdocs.yml", "plugins: [file-filter]")], "docs", "file-filter"),
        (&[("book.toml", "[preprocessor.private]\nremove = true")], "content", "private"),
        (
            &[("_config.yml", ""), ("_plugins/staff.rb", "site.pages.reject! { |page| page['staff'] }")],
            ".",
            "staff",
        ),
        (&[("hugo.toml", "renderSegments = ['a']")], "content", "renderSegments"),
    ] {
        let project = Project::of(config);
        project.write(&format!("{content}/a.md"), "# A");
        project.write(&format!("{content}/b.md"), "# B");
        project.write("site.toml", "[rules]\nconfig = 'off'\n");
        let output = project.try_build(&[]);
        assert!(output.status.code() == Some(1) && !project.has("index.html"), "{config:?}: {output:?}");
        assert_reported(&report(&output), &["error[config]", &format!("`withhold.{key} = ")]);
        // Only code leaves the list of files known.
        let is_code = ["file-filter", "private", "staff"].contains(&key);
        assert_eq!(project.command(&["files"]).output().unwrap().status.success(), is_code, "{key}");

        project.write("site.toml", format!("withhold.{key} = ['a.md']"));
        project.build(&[]);
        assert!(!project.has("a/index.html") && project.has("b/index.html"), "{config:?}");
    }
}

#[test]
fn the_readable_patterns_of_a_settled_setting_still_apply() {
    let config = docusaurus("{ exclude: ['staff/**', '*.@(wip|old).md'] }", "");
    let files = [(DOCUSAURUS, config.as_str()), ("site.toml", "withhold.exclude = ['*.wip.md']")];
    check_withheld(&files, &["docs/staff/a.md", "docs/b.wip.md"], &["docs/c.md"]);
}

#[test]
fn a_page_whose_layout_omits_its_text_is_withheld() {
    let jekyll = [
        ("_config.yml", ""),
        ("_layouts/soon.html", "{% include head.html %}<meta content=\"a\">Soon"),
        ("_layouts/gate.html", "{% if page.staff %}No{% else %}{{ content }}{% endif %}"),
        ("_layouts/inner.html", "---\nlayout: soon\n---\n{{ content }}"),
        ("_layouts/split.html", "{% if site.data.wide %}{% include body.html %}{% endif %}"),
        ("_includes/head.html", "{{ page.title }}"),
        ("_includes/body.html", "{{ content | strip }}"),
    ];
    let withheld = ["a.md|layout: soon", "b.md|layout: gate\nstaff: true", "c.md|layout: inner"];
    let report = check_withheld(
        &jekyll,
        &withheld,
        &["d.md|layout: gate", "e.md|layout: split", "f.md|layout: theme"],
    );
    assert_reported(&report, &["note[ignored-setting]", "a.md", "layout `soon`"]);
    let hugo = [
        HUGO,
        ("layouts/_default/soon.html", "{{ partial \"head.html\" . }}Soon"),
        ("layouts/members/single.html", "{{ .Summary }}"),
        ("layouts/members/open.html", "{{ partial \"body\" . }}"),
        ("layouts/partials/head.html", "{{ .Title }}"),
        ("layouts/partials/body.html", "{{ .Content }}"),
    ];
    let withheld = ["content/a.md|layout: soon", "content/members/b.md", "content/c.md|type: members"];
    check_withheld(&hugo, &withheld, &["content/d.md", "content/members/e.md|layout: open"]);
    let mkdocs = [
        ("mkdocs.yml", "site_name: M\ntheme: {name: mkdocs, custom_dir: overrides}"),
        ("overrides/soon.html", "<meta content=\"a\">{{ page.title }} is coming soon"),
        ("overrides/plain.html", "{{ page.content }}"),
        ("overrides/wide.html", "{% extends \"base.html\" %}"),
    ];
    let published =
        ["docs/b.md|template: plain.html", "docs/c.md|template: wide.html", "docs/d.md|template: theme.html"];
    check_withheld(&mkdocs, &["docs/a.md|template: soon.html"], &published);
}

#[test]
fn an_unknown_plugin_and_an_unused_pattern_get_a_note() {
    let config = ("mkdocs.yml", "plugins: [search, sparkle]\nexclude_docs: |\n  /staff/\n  *.tmp\n");
    let report = Project::of(&[config, ("docs/internal/a.md", ""), ("docs/b.tmp", "")]).build(&["--strict"]);
    assert_eq!(report.len(), 2, "{report:#?}");
    assert_reported(&report, &["note", "`/staff/`", "matches no file"]);
    assert_reported(&report, &["note", "`sparkle`"]);
}

#[test]
fn a_book_publishes_only_what_its_summary_lists() {
    let summary = "- [A](a.md)\n- [C](<./c d.md#top>)\n<!-- - [B](b.md) -->\n- [Draft]()";
    let book = [("book.toml", ""), ("src/SUMMARY.md", summary)];
    let withheld = ["src/b.md", "src/README.md", "src/notes/AGENTS.md"];
    let published = ["src/a.md||[B](b.md)\n\n{{#include part.md}}", "src/c d.md", "src/part.md", "src/e.txt"];
    let report = check_withheld(&book, &withheld, &published);
    assert_reported(&report, &["note[unlisted-chapter]", "here: `README.md`, `b.md`, `notes/AGENTS.md`;"]);
    assert_reported(&report, &["note[dead-link] src/a.md"]);
    assert!(report.iter().all(|line| line.starts_with("note")), "{report:#?}");

    check_withheld(&book[1..], &withheld, &published);
    let report =
        check_withheld(&[book[0], book[1], ("site.toml", "unlisted_chapters = true")], &[], &["src/b.md"]);
    assert_reported(&report, &["note[unlisted-chapter]", "are published", "`b.md`"]);
}

#[test]
fn a_link_to_an_unlisted_chapter_passes_a_strict_build_in_a_project_with_a_site_toml() {
    let files =
        [("book.toml", ""), ("site.toml", ""), ("src/SUMMARY.md", "- [A](a.md)"), ("src/b.md", "# B")];
    let project = Project::of(&files);
    project.write("src/a.md", "# A\n\n[B](b.md), [again](b.html#top)");
    assert_reported(&project.build(&["--strict"]), &["note[dead-link] src/a.md"]);
}

#[test]
fn a_withheld_page_does_not_name_the_site_or_return_as_a_list() {
    let project = Project::of(&[
        ("site.toml", ""),
        ("content/index.md", "---\ndraft: true\n---\n# Quokka"),
        ("content/a.md", "# A"),
    ]);
    project.build(&[]);
    assert_eq!(project.files_with("Quokka"), [""; 0]);
    check_withheld(
        &[("mkdocs.yml", "exclude_docs: SUMMARY.md")],
        &["docs/notes/SUMMARY.md"],
        &["docs/index.md"],
    );
}

#[test]
fn starlight_skips_files_but_not_folders_that_start_with_an_underscore() {
    let pages = [("src/content/docs/_parts/a.md", "zzshown"), ("src/content/docs/_parts/_b.md", "zzhidden")];
    assert_shows_only(&build(&STARLIGHT_SITE, &pages), &["zzshown"]);
}

#[test]
fn pages_that_hugo_withholds_are_not_published() {
    let site = project(&[
        ("hugo.toml", ""),
        ("content/_index.md", "![Logo](parts/logo.png)"),
        ("content/never.md", "---\nbuild: {render: never}\n---\nhush"),
        ("content/older.md", "+++\n[_build]\nrender = false\n+++\nhush"),
        ("content/parts/index.md", "---\nheadless: true\n---\nhush"),
        ("content/parts/logo.png", "shown"),
        ("content/plan/index.md", "---\ndraft: true\n---\nhush"),
        ("content/plan/notes.md", "hush"),
        ("content/plan/data/costs.csv", "hush"),
        ("content/next/_index.md", "---\ncascade: {draft: true}\n---\nhush"),
        ("content/next/deep/a.md", "hush"),
        ("content/next/ready.md", "---\ndraft: false\n---\nReady"),
    ]);
    for (name, bytes) in &site.output.files {
        assert!(!String::from_utf8_lossy(bytes).contains("hush"), "{name}");
    }
    assert!(page(&site, "next/ready/").contains("Ready") && site.output.files.contains_key("parts/logo.png"));
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn a_cascade_withholds_its_targets_alone() {
    let cascade = "cascade:\n- target: {path: '/a/{plan,idea}*', kind: page}\n  draft: true\n- _target: {path: /b/**}\n  \
        build: {render: never}\n- target: {environment: development}\n  draft: true\n";
    for (config, index) in [(cascade, String::new()), ("", format!("---\n{cascade}---\n"))] {
        let pages = ["content/a/plans.md", "content/a/open.md", "content/b/c/d.md"].map(|path| (path, ""));
        let site = project(&[&pages[..], &[("hugo.yaml", config), ("content/_index.md", &index)]].concat());
        assert_eq!(["a/plans", "a/open", "b/c/d"].map(|path| has_page(&site, path)), [false, true, false]);
    }
}
