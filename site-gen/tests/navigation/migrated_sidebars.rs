//! Tests the sidebars that come from another generator's configuration.

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::migrated::{
    DOCUSAURUS, HOME, STARLIGHT, VITEPRESS, assert_in_order, assert_reported, built, docusaurus, sidebar,
};
use crate::support::minimal_theme::{VITEPRESS_PAGE, navigation, page, project, rules, shown_diagnostics};
use crate::support::navigation_theme::generated;

#[track_caller]
fn part(project: &Project, file: &str, start: &str) -> String {
    project.text(file).split_once(start).unwrap().1.split_once("</nav>").unwrap().0.to_owned()
}

/// Builds a VitePress site in two languages. `more` is code at the end of each guide's sidebar.
fn bilingual(more: &str) -> Project {
    let locale = |home: &str| {
        format!(
            "{{ nav: [{{ text: 'Learn', link: '{home}knots' }}, {{ text: 'Calls', link: '{home}api/' }}], sidebar: {{
                '{home}api/': [{{ text: 'Moor', link: '{home}api/boat/moor' }}],
                '{home}': [{{ text: 'Start', link: '{home}start' }}, {{ text: 'Knots', link: '{home}knots' }}, {more}] }} }}"
        )
    };
    let config = format!(
        "export default {{ locales: {{ root: {{ lang: 'en', themeConfig: {} }}, fr: {{ lang: 'fr', themeConfig: {} }} }} }}",
        locale("/"),
        locale("/fr/")
    );
    let project = Project::of(&[
        (VITEPRESS, &config),
        ("docs/api/boat/sink.md", "# Sink"),
        ("docs/fr/api/ancre.md", "# Ancre"),
    ]);
    for name in ["index", "start", "knots", "api/index", "api/boat/moor"] {
        project.write(&format!("docs/{name}.md"), "# Page");
        project.write(&format!("docs/fr/{name}.md"), "# Feuille");
    }
    project.build(&["--strict"]);
    project
}

#[test]
fn a_wildcard_lists_only_the_matching_pages_that_have_no_entry_of_their_own() {
    let config = "plugins: [literate-nav]\nexclude_docs: plans/03.md\n\
                  nav: [index.md, {Decisions: plans/0*.md}, {Election: plans/01.md}]";
    let project = Project::of(&[
        ("mkdocs.yml", config),
        ("docs/index.md", "# Home"),
        ("docs/plans/01.md", "# Leaders"),
        ("docs/plans/02.md", "# Quorums"),
        ("docs/plans/03.md", "# zzhidden"),
        ("docs/plans/sketch.md", "# Sketch"),
    ]);
    project.build(&["--strict"]);
    let sidebar = part(&project, "plans/02/index.html", "id=\"_nav\"");
    let (group, rest) = sidebar.split_once("Decisions").unwrap().1.split_once("</details>").unwrap();
    assert!(
        group.contains("Quorums") && !group.contains("Election") && rest.contains("Election"),
        "{sidebar}"
    );
    assert!(!sidebar.contains("Sketch") && !sidebar.contains("\"../index.html"), "{sidebar}");
    assert_eq!(project.files_with("zzhidden"), [""; 0]);
}

#[test]
fn a_tab_opens_the_page_that_the_navigation_bar_names() {
    let project = bilingual("");
    for file in ["start/index.html", "fr/start/index.html"] {
        let tabs = part(&project, file, "site-tabs");
        assert!(tabs.contains("\"../knots/index.html\" aria-current=\"true\">Learn<"), "{tabs}");
        assert!(tabs.contains("\"../api/index.html\">Calls<"), "{tabs}");
    }
}

#[test]
fn an_unlisted_page_shows_its_tabs_sidebar_but_is_not_in_it() {
    let project = bilingual("");
    for file in ["api/index.html", "api/boat/sink/index.html"] {
        let sidebar = part(&project, file, "id=\"_nav\"");
        assert!(sidebar.contains("Moor") && !sidebar.contains("Sink"), "{sidebar}");
    }
    project.write("site.toml", "layout = 'book'");
    project.build(&[]);
    assert!(part(&project, "api/boat/moor/index.html", "id=\"_nav\"").contains("Sink"));
}

#[test]
fn the_pages_that_a_computed_sidebar_gains_are_in_its_own_language() {
    for more in ["...generated", "...pages('api')", "{ text: 'Last', link: last }"] {
        let project = bilingual(more);
        let sidebar = |home: &str| part(&project, &format!("{home}api/boat/moor/index.html"), "id=\"_nav\"");
        assert!(sidebar("").contains("Sink") && !sidebar("").contains("Ancre"), "{more}");
        assert!(sidebar("fr/").contains("Ancre") && !sidebar("fr/").contains("Sink"), "{more}");
        assert!(!project.has("api/ancre/index.html"));
    }
}

#[test]
fn unknown_keys_of_sidebar_entries_are_reported_with_their_lines() {
    let docusaurus = docusaurus("{}", "");
    let sidebars = "export default { docs: [{ type: 'doc', id: 'a', label: 'A',\nclassName: 'x' },\n{ type: 'html', value: '<hr>' }] }";
    let vitepress = "export default { themeConfig: { sidebar: [{ text: 'A', link: '/a',\nrel: 'x',\ntarget: '_top' }] } }";
    let starlight = "export default { integrations: [starlight({ sidebar: [{ label: 'A',\nattrs: {},\n\
                     autogenerate: { directory: 'g', collapsed: true } }] })] }";
    let sites: [(&[(&str, &str)], &str); 3] = [
        (
            &[(DOCUSAURUS, &docusaurus), ("sidebars.js", sidebars), ("docs/a.md", "# A")],
            "`className` (line 2), `value`",
        ),
        (&[(VITEPRESS, vitepress), ("docs/a.md", "# A")], "`rel` (line 2), `target`"),
        (
            &[(STARLIGHT.0, starlight), ("src/content/docs/g/a.md", "# A")],
            "`attrs` (line 2), `autogenerate.collapsed`",
        ),
    ];
    for (files, keys) in sites {
        let report = Project::of(files).build(&["--strict"]);
        assert_reported(
            &report,
            &["note[", "keys of sidebar entries", &format!("ignored: {keys} (line 3);")],
        );
    }
}

#[test]
fn unknown_keys_of_a_category_file_are_reported() {
    let category = "label: Waters\nclassName: red\nlink: {type: generated-index, image: a.png}";
    for name in ["docs/sea/_category_.yml", "docs/sea/_category_.yaml"] {
        let project =
            Project::of(&[(DOCUSAURUS, &docusaurus("{}", "")), (name, category), ("docs/sea/a.md", "# A")]);
        assert_reported(
            &project.build(&["--strict"]),
            &["note[", name, "ignored: `className`, `link.image`;"],
        );
        assert!(part(&project, "sea/a/index.html", "id=\"_nav\"").contains("Waters"));
    }
}

#[test]
fn a_sidebar_that_is_written_out_is_the_navigation_and_other_pages_follow_it() {
    let scripts = [
        (
            "sidebars.js",
            "module.exports = { docs: [{ label: 'Go', items: ['z/b', /* 'a', */ { type: 'doc', id: 'z/c' }] }] };",
        ),
        (
            "sidebars.ts",
            "const all: Config = { docs: [{ Go: [{ type: 'autogenerated', dirName: 'z' }] }] }\nexport default all",
        ),
        ("sidebars.json", r#"{ "docs": [{ "Go": ["z/b", "z/c", "gone"] }] }"#),
        (
            "astro.config.mjs",
            "f({ no: /['(]/, x: [g({ sidebar: [{ label: `Go`, autogenerate: { directory: 'z' } }] })] })",
        ),
        (
            "docs/.vitepress/config.ts",
            "const more = [{ link: 'c.html' }, ...more]\nexport default { sidebar: { '/z/': go() } }\n\
          function go(): Item[] { return [{ text: '<b>Go</b>', base: '/z/', items: [{ text: 'B', link: 'b' }, ...more] }] }",
        ),
    ];
    let partly =
        ("sidebars.js", "export default { docs: [{ Go: ['z/b'] }, { label: 'Empty', items: computed }] }");
    for script in scripts.into_iter().chain([partly]) {
        let (shown, site) = navigation(&[
            script,
            ("site.toml", "content = 'docs'\nlayout = 'book'"),
            ("docs/index.md", "# H"),
            ("docs/a.md", "# A"),
            ("docs/z/01-b.md", "# B"),
            ("docs/z/c.md", "# C"),
        ]);
        let expected_rules = Vec::from_iter(script.1.contains("gone").then_some("dead-link"));
        assert_eq!((shown.as_str(), rules(&site)), ("(H(Go(B C) A))", expected_rules), "{script:?}");
    }
}

#[test]
fn categories_routes_and_numbers_of_docusaurus_are_followed() {
    let (shown, site) = navigation(&[
        ("docusaurus.config.js", "export default { baseUrl: '/logs/' }"),
        ("docs/index.md", "# H\n\n[a](/docs/a) [b](/logs/docs/z/b) [c](/docs/) [no](/blog/a)"),
        ("docs/a.md", "# A"),
        ("docs/z/1-b.md", "# B"),
        ("docs/z/_category_.json", r#"{ "label": "Go", "position": 1 }"#),
    ]);
    assert_eq!((shown.as_str(), rules(&site)), ("(H(Go A))", vec!["dead-link"]));
}

#[test]
fn a_page_may_be_the_navigation_and_public_files_lie_at_the_root() {
    let (shown, _) = navigation(&[
        ("mkdocs.yml", "plugins:\n- literate-nav:\n    nav_file: n.md"),
        ("docs/index.md", "# H"),
        ("docs/n.md", "- Go\n    - [A](a.md)"),
        ("docs/a.md", ""),
    ]);
    assert_eq!(shown, "(H(Go(A)))");
    let site = project(&[
        ("docs/.vitepress/config.ts", ""),
        ("docs/_a.md", "[p](/p.txt)"),
        ("docs/public/p.txt", ""),
    ]);
    assert!(page(&site, "_a/").contains("\"../p.txt\""));
}

#[test]
fn pages_that_a_sidebar_leaves_out_join_the_group_of_their_folder_or_name() {
    let sidebar =
        "export default { docs: [{ Safety: ['s/a'] }, { Tools: ['t/x/c'] }, { Notes: [{ dirName: 'n' }] }] }";
    let (shown, _) = navigation(&[
        ("sidebars.js", sidebar),
        ("docusaurus.config.js", ""),
        ("docs/index.md", "# H"),
        ("docs/s/a.md", ""),
        ("docs/s/b.md", ""),
        ("docs/s/index.md", "# Safety"),
        ("docs/t/index.md", "# Tools"),
        ("docs/t/d.md", ""),
        ("docs/t/x/c.md", ""),
        ("docs/n/e.md", ""),
    ]);
    assert_eq!(shown, "(H(Safety(A B) Tools(C D) Notes(E)))");
}

#[test]
fn a_category_has_the_page_or_the_description_that_it_names() {
    let files = [
        ("sidebars.js", "export default { docs: [{ dirName: '.' }] }"),
        ("docusaurus.config.js", ""),
        ("docs/index.md", "# H"),
        ("docs/s/_category_.json", r#"{ "label": "Setup", "link": { "type": "doc", "id": "s/first" } }"#),
        ("docs/s/first.md", ""),
        ("docs/s/a.md", ""),
        ("docs/s/b.md", "---\nsidebar_class_name: hidden\n---\n"),
        (
            "docs/t/_category_.json",
            r#"{ "link": { "type": "generated-index", "description": "Small tricks" } }"#,
        ),
        ("docs/t/c.md", ""),
    ];
    assert_eq!(navigation(&files).0, "(H(Setup(A) T(C)))");
    assert!(page(&project(&files), "t/").contains("<p>Small tricks</p>"));
}

#[test]
fn an_imported_sidebar_comes_from_the_file_that_is_named() {
    for config in [
        "import * as side from './side'\nexport default { sidebar: side.en }",
        "import { en as list } from './side.js'\nexport default { sidebar: list }",
    ] {
        let (shown, _) = navigation(&[
            ("docs/.vitepress/config.ts", config),
            ("docs/.vitepress/bar.ts", "export const en = [{ text: 'Top', link: '/a' }]"),
            ("docs/.vitepress/side.ts", "export const en = [{ text: 'Side', link: '/a' }]"),
            ("docs/index.md", "# H"),
            ("docs/a.md", ""),
        ]);
        assert_eq!(shown, "(H(Side))", "{config}");
    }
}

#[test]
fn mkdocs_may_list_folders_and_have_markup_in_names() {
    let (shown, site) = navigation(&[
        (
            "mkdocs.yml",
            "site_name: H\nnav:\n- '<i class=\"x\"></i>Calls': api/\n- '`__init__` of <T>': a.md\n- Old: gone/",
        ),
        ("docs/a.md", ""),
        ("docs/api/b.md", ""),
    ]);
    assert_eq!((shown.as_str(), rules(&site)), ("(H(Calls(B) __init__ of &lt;T&gt;))", vec!["dead-link"]));
}

#[test]
fn a_sidebar_may_lead_to_files_and_what_links_miss_too_is_reported_once() {
    let config = "export default { sidebar: [{ link: '/a' }, { text: 'List', link: '/llms.txt' }, \
                  { text: 'Book', link: '/Book.pdf' }, { text: 'Gone', link: '/gone.pdf' }] }";
    let (shown, site) = navigation(&[
        ("docs/.vitepress/config.ts", config),
        ("docs/index.md", "# H"),
        ("docs/a.md", "[gone](/gone.pdf)"),
        ("docs/public/Book.pdf", ""),
    ]);
    assert_eq!((shown.as_str(), rules(&site)), ("(H(A List Book))", vec!["dead-link"]));
    assert!(page(&site, "").contains("href=\"Book.pdf\""));
}

#[test]
fn the_sidebar_of_an_old_version_comes_last_and_has_only_its_own_pages() {
    let (shown, _) = navigation(&[
        (
            "docs/.vitepress/config.ts",
            "export default { sidebar: { '/1.x/': ['/1.x/a', '/1.x/b', '/c'], '/g/': ['/g/d'], '/': ['/c'] } }",
        ),
        ("docs/index.md", "# H"),
        ("docs/1.x/a.md", ""),
        ("docs/1.x/b.md", ""),
        ("docs/c.md", ""),
        ("docs/g/d.md", ""),
    ]);
    assert_eq!(shown, "(H(C D 1.x(A B)))");
}

#[test]
fn further_sidebars_of_docusaurus_have_names() {
    let (shown, _) = navigation(&[
        (
            "docusaurus.config.js",
            "export default { navbar: { items: [{ sidebarId: 'q', label: 'Questions' }] } }",
        ),
        (
            "sidebars.js",
            "export default { docs: ['a'], q: [{ dirName: 'x' }], oldNotesSidebar: ['c', 'd'], one: [{ Own: ['e'] }] }",
        ),
        ("docs/index.md", "# H"),
        ("docs/a.md", ""),
        ("docs/x/b.md", ""),
        ("docs/c.md", ""),
        ("docs/d.md", ""),
        ("docs/e.md", ""),
    ]);
    assert_eq!(shown, "(H(A Questions(B) Old Notes(C D) Own(E)))");
}

#[test]
fn a_group_of_starlight_is_not_called_by_the_label_of_its_index() {
    let index = "---\ntitle: Tests\nsidebar: { label: Overview }\n---\n";
    let (shown, _) = navigation(&[
        ("astro.config.mjs", "f({ sidebar: [{ label: 'Go', autogenerate: { directory: 'g' } }] })"),
        ("src/content/docs/index.md", "# H"),
        ("src/content/docs/g/index.md", index),
        ("src/content/docs/g/t/index.md", index),
        ("src/content/docs/g/t/a.md", ""),
    ]);
    assert_eq!(shown, "(H(Go(Overview Tests(A))))");
}

#[test]
fn a_part_called_home_is_the_first_page_that_it_begins_with() {
    let (shown, _) = navigation(&[
        ("mkdocs.yml", "nav:\n- Home:\n  - Why: index.md\n  - a.md\n- More:\n  - b.md"),
        ("docs/index.md", "# H"),
        ("docs/a.md", ""),
        ("docs/b.md", ""),
    ]);
    assert_eq!(shown, "(Home(A More(B)))");
}

#[test]
fn a_sidebar_of_docsify_is_the_navigation_and_a_page_about_sidebars_is_not() {
    let list = "* [Start](/)\n* **Use**\n  * [Zed](/g/z)\n  * [Gone](/gone.md)\n* [Ay](a.md)";
    for (name, text, expected, expected_rules) in [
        ("_sidebar.md", list, "(Start(Use(Zed) Ay))", &["dead-link"][..]),
        ("look/sidebar.md", list, "(Start(Use(Zed) Ay))", &["dead-link"]),
        ("sidebar.md", "It has:\n\n* [Ay](a.md)", "(H(A G Sidebar))", &[]),
    ] {
        let (shown, site) = navigation(&[(name, text), ("README.md", "# H"), ("a.md", ""), ("g/z.md", "")]);
        assert_eq!((shown.as_str(), &rules(&site)[..]), (expected, expected_rules), "{name}");
    }
}

#[test]
fn entries_without_pages_are_reported_and_leave_no_empty_groups() {
    let config = "site_name: H\nnav:\n- Calls:\n  - Deep:\n    - Gone: api/index.html\n- Guide:\n  - Lost: lost.md\n  - A: a.md";
    let (shown, site) = navigation(&[("mkdocs.yml", config), ("docs/a.md", "")]);
    assert_eq!((shown.as_str(), site.report.diagnostics.len()), ("(H(Guide(A)))", 2));
    let (shown, _) =
        navigation(&[("index.md", "# H"), ("SUMMARY.md", "- [A](a.md)\n- [Later]()"), ("a.md", "")]);
    assert_eq!(shown, "(H(A Later))");
}

#[test]
fn a_spread_group_is_read_and_a_page_stands_in_the_sidebar_of_its_folder() {
    let config = "const guide = { text: 'Guide', items: [{ text: 'About', link: '/g/a' }] }\n\
        export default { themeConfig: { sidebar: { \
        '/r/': [{ text: 'B', link: '/r/b' }, { text: 'More', items: [{ text: 'Back', link: '/g/a' }] }], \
        '/g/': [{ collapsed: false, ...guide }] } } }";
    let (shown, _) = navigation(&[
        (VITEPRESS_PAGE.0, config),
        ("docs/index.md", "# H"),
        ("docs/g/a.md", ""),
        ("docs/r/b.md", ""),
    ]);
    assert_eq!(shown, "(H(B Guide(About)))");
}

#[test]
fn unlisted_pages_join_a_later_group_of_their_name() {
    let config = "export default { themeConfig: { sidebar: [{ text: 'A', link: '/d/a' }, \
        { text: 'Parts', items: [{ text: 'B', link: '/d/e/x/b' }] }] } }";
    let (shown, _) = navigation(&[
        (VITEPRESS_PAGE.0, config),
        ("docs/index.md", "# H"),
        ("docs/d/a.md", ""),
        ("docs/d/e/x/b.md", ""),
        ("docs/d/e/c.md", "# C"),
    ]);
    assert_eq!(shown, "(H(A Parts(B C)))");
}

#[test]
fn several_sidebars_become_tabs_with_the_labels_of_the_navigation_bar() {
    let vitepress = "export default { themeConfig: {
        nav: [{ text: 'Learn', link: '/guide/a' }, { text: 'Look up', link: '/api/c' }],
        sidebar: { '/guide/': [{ link: '/guide/a' }, { link: '/guide/b' }], '/api/': [{ link: '/api/c' }, { link: '/api/d' }] } } }";
    let bar = "themeConfig: { navbar: { items: [
        { type: 'docSidebar', sidebarId: 'one', label: 'Learn' }, { to: '/docs/api/c', label: 'Look up' }] } }";
    let docusaurus = docusaurus("{}", bar);
    let sidebars = ("sidebars.js", "export default { one: ['guide/a', 'guide/b'], two: ['api/c', 'api/d'] }");
    let mkdocs = "theme: {features: [navigation.tabs]}
nav: [{Learn: [guide/a.md, guide/b.md]}, {Look up: [api/c.md, api/d.md]}]";
    let pages = [
        ("docs/guide/a.md", "# Aa"),
        ("docs/guide/b.md", "# Bb"),
        ("docs/api/c.md", "# Cc"),
        ("docs/api/d.md", "# Dd"),
    ];
    for config in
        [&[(VITEPRESS, vitepress)][..], &[(DOCUSAURUS, &docusaurus), sidebars], &[("mkdocs.yml", mkdocs)]]
    {
        let (project, _) = built(&[config, &pages].concat());
        assert_in_order(&project.text("guide/a/index.html"), &["Learn", "Look up"]);
        let sidebar = sidebar(&project, "guide/a/index.html");
        assert!(sidebar.contains(">Bb<") && !sidebar.contains(">Dd<"), "{sidebar}");
    }
}

#[test]
fn jekyll_pages_are_nested_under_the_parent_that_they_name() {
    let (project, _) = built(&[
        ("_config.yml", "title: Harbor\nexclude: [d.md]"),
        ("a.md", "---\ntitle: Ropes\nnav_order: 2\n---\n"),
        ("b.md", "---\ntitle: Hulls\nnav_order: 1\n---\n"),
        ("c.md", "---\ntitle: Keels\nparent: Hulls\n---\n"),
        ("d.md", "---\ntitle: zzhidden\nparent: Hulls\n---\n"),
    ]);
    assert_in_order(&sidebar(&project, "c/index.html"), &["Hulls", "Keels", "Ropes"]);
    assert!(project.text("c/index.html").contains("Harbor"));
    assert_eq!(project.files_with("zzhidden"), [""; 0]);
}

#[test]
fn the_files_of_awesome_pages_order_and_name_the_navigation() {
    let (project, report) = built(&[
        ("mkdocs.yml", "plugins: [awesome-pages]\nexclude_docs: private/"),
        HOME,
        ("docs/.pages", "nav: [index.md, rig, '...', {Last: a.md}, gone.md]\ncollapse: true"),
        ("docs/a.md", "# Aa"),
        ("docs/b.md", "# Bb"),
        ("docs/rig/.pages", "title: Rigging\norder: desc"),
        ("docs/rig/c.md", "# Cc"),
        ("docs/rig/d.md", "# Dd"),
        ("docs/private/.pages", "title: zzhidden\nnav: [e.md, {Wiki: 'https://example.org/'}]"),
        ("docs/private/e.md", "# Ee"),
    ]);
    assert_in_order(&sidebar(&project, "index.html"), &["Rigging", ">Dd<", ">Cc<", ">Bb<", ">Last<"]);
    assert_eq!(project.files_with("zzhidden"), [""; 0]);
    assert_reported(&report, &[".pages: `gone.md` is ignored"]);
    assert_reported(&report, &[".pages: `collapse` is ignored"]);
    assert_eq!(report.len(), 3, "{report:?}");
}

#[test]
fn a_material_section_links_to_its_index_and_the_home_tab_keeps_its_pages() {
    let config = "theme: {features: [navigation.tabs, navigation.indexes]}
nav: [{Home: [index.md, a.md]}, {Rigging: [rig/index.md, rig/b.md]}]";
    let pages = [("docs/a.md", "# Aa"), ("docs/rig/index.md", "# Overview"), ("docs/rig/b.md", "# Bb")];
    let (project, _) = built(&[&[("mkdocs.yml", config), HOME][..], &pages].concat());
    assert!(!project.text("rig/b/index.html").contains(">Aa<"));
    assert!(sidebar(&project, "index.html").contains(">Aa<"));
    assert!(!sidebar(&project, "rig/b/index.html").contains("Overview"));
}

#[test]
fn a_navigation_may_lead_to_another_site_and_is_reported_where_it_leads_nowhere() {
    for list in [
        ("mkdocs.yml", "nav:\n- a.md\n- gone.md\n- Us: https://a.org/x.md\n"),
        ("docs/SUMMARY.md", "\n- [A](a.md)\n- [G](gone.md)\n- [Us](https://a.org/x.md)"),
    ] {
        let (_, site) = navigation(&[("mkdocs.yml", ""), list, ("docs/a.md", "# A")]);
        assert!(page(&site, "").contains("href=\"https://a.org/x.md\""));
        let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
        assert!(
            problem.file.replace('\\', "/").ends_with(list.0) && problem.place.as_ref().unwrap().line == 3,
            "{problem:?}"
        );
    }
}

#[test]
fn an_entry_of_a_sidebar_may_name_a_heading_and_is_reported_where_it_names_nothing() {
    let script = "export default { sidebar: [{ text: 'A', link: '/a' }, { text: 'Size', link: '/a#log-size' },\n{ text: 'G', link: '/gone' }] }";
    let (shown, site) = navigation(&[
        ("docs/.vitepress/config.ts", script),
        ("docs/index.md", "# H"),
        ("docs/a.md", "## log.size"),
    ]);
    assert_eq!(shown, "(H(A Size))");
    assert!(page(&site, "").contains("a/index.html#logsize"));
    let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
    assert!(problem.message.contains("`/gone`") && problem.place.as_ref().unwrap().line == 2);
}

#[test]
fn the_sidebar_of_another_generator_says_order_and_name_in_the_navigation() {
    let site = generated(&[
        ("content/b.md", "---\nsidebar:\n  order: 1\n  label: First\n---\n# The long title of b\n"),
        ("content/a.md", "---\nsidebar:\n  order: 2\n---\n# A\n"),
    ]);
    let index = file_text(&site, "index.html");
    let nav = index.split('|').nth(3).unwrap();
    let names: Vec<_> = nav.split("\">").skip(1).map(|rest| rest.split('<').next().unwrap()).collect();
    assert_eq!(names[1..], ["First", "A"], "{nav}");
}
