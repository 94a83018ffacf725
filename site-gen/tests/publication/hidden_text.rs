//! Tests that comments, conditions, and components keep the text that they hide out of every output file.

use crate::support::Project;
use crate::support::migrated::{HUGO, MKDOCS, STARLIGHT, VITEPRESS, assert_reported, check_passages};
use crate::support::minimal_theme::{HUGO_PAGE, MDX_PAGE, VITEPRESS_PAGE, check_in};
use crate::support::samples::{STAFF, STARLIGHT_SITE};
use crate::support::site_on_disk::{DOCUSAURUS_CLASSIC, assert_shows_only, build, build_strictly};

const HUGO_SITE: (&str, &str) = ("hugo.toml", "baseURL = 'https://example.org/'");

const MKDOCS_SITE: (&str, &str) = ("mkdocs.yml", "site_name: T");

const VITEPRESS_SITE: (&str, &str) = ("docs/.vitepress/config.js", "export default { title: 'T' }");

/// Builds a Hugo site that defines the shortcode `name` with `template` and uses it in several places on the home page.
/// Returns the project and its diagnostics.
fn with_shortcode(name: &str, template: &str) -> (Project, Vec<String>) {
    let pair = |body: &str| format!("{{{{< {name} >}}}}{body}{{{{< /{name} >}}}}");
    let nested = pair(&format!("\n{}\n\n## zzbody\n", pair("zzbody")));
    let page =
        format!("Before {} after.\n\n{nested}\n\n```\n{}\n```\n\nLast.\n", pair("zzbody"), pair("zzbody"));
    let file = format!("layouts/shortcodes/{name}.html");
    let project = Project::of(&[HUGO, (&file, template), ("content/_index.md", &page)]);
    let report = project.build(&[]);
    (project, report)
}

#[test]
fn a_footnote_is_published_only_if_visible_text_cites_it() {
    let page = "# A[^title]\n\nText[^a] <!-- [^comment] -->\n\n[^title]: zztitle\n\n[^a]: zzfirst[^b]\n\n[^b]: zzsecond\n\n\
                [^old]: zzhidden[^older] [see][wiki]\n\n    zzhidden\n\n[^older]: zzhidden[^old]\n\n[^comment]: zzhidden\n\n\
                [wiki]: https://example.org/zzhidden\n";
    for config in [HUGO_SITE, ("site.toml", "")] {
        let site = build_strictly(&[config], &[("content/_index.md", page)]);
        assert_shows_only(&site, &["zztitle", "zzfirst", "zzsecond"]);
        site.assert_reports(&["note[ignored-setting] content/_index.md:11", "`old`"]);
    }
    let page = "# A\n\nzzshown\n\n::: staff\nText[^a]\n:::\n\n[^a]: zzhidden\n";
    assert_shows_only(
        &build_strictly(&[("site.toml", ""), STAFF], &[("content/index.md", page)]),
        &["zzshown"],
    );
    // MkDocs lists every footnote.
    assert_shows_only(&build(&[MKDOCS_SITE], &[("docs/index.md", "# A\n\n[^a]: zzshown")]), &["zzshown"]);
}

#[test]
fn a_render_hook_is_named() {
    let site = build(
        &[HUGO_SITE, ("content/_index.md", "```memo\nText\n```")],
        &[
            ("layouts/_markup/render-codeblock-memo.html", "{{ if hugo.IsServer }}{{ .Inner }}{{ end }}"),
            ("layouts/_default/_markup/render-link.html", "<a>{{ .Text }}</a>"),
        ],
    );
    site.assert_reports(&["error[config] layouts/_markup/render-codeblock-memo.html"]);
    site.assert_reports(&["note[ignored-setting] layouts/_default/_markup/render-link.html"]);
}

#[test]
fn metadata_without_delimiters_is_not_text() {
    let site = build(
        &[
            MKDOCS_SITE,
            (
                "docs/index.md",
                "Title: zztitle\r\nOwner: zzhidden\r\n    zzhidden\r\n\r\nzzfirst [a](gone.md)",
            ),
        ],
        &[
            ("docs/b.md", "Status: zzhidden\n# B\n\nNote: zzsecond"),
            ("docs/c.md", "Draft: true\n\n# zzhidden"),
            ("docs/d.md", "Two words: zzthird"),
        ],
    );
    assert_shows_only(&site, &["zztitle", "zzfirst", "zzsecond", "zzthird"]);
    site.assert_reports(&["docs/index.md:5", "gone.md"]);
    site.assert_reports(&["note[ignored-setting] docs/b.md", "`status:`"]);
}

#[test]
fn a_named_slot_is_published_only_if_its_component_shows_it() {
    let component = "<div><slot /><slot name=\"foot\" /></div>";
    let page = "import Plan from '../../components/Plan.astro';\n\n<Plan>\n  zzbody\n  <p slot=\"foot\">zzfoot</p>\n  \
                <Fragment slot=\"staff\">zzhidden</Fragment>\n</Plan>\n\n<p slot=\"a\">zzafter</p>\n";
    let astro = build(
        &STARLIGHT_SITE,
        &[("src/components/Plan.astro", component), ("src/content/docs/index.mdx", page)],
    );
    let page = "<Plan>\n\nzzbody\n\n<template #foot>zzfoot</template>\n<template v-slot:staff>zzhidden</template>\n\n</Plan>\n\nzzafter";
    let vue =
        build(&[VITEPRESS_SITE], &[("docs/.vitepress/theme/Plan.vue", component), ("docs/index.md", page)]);
    for site in [astro, vue] {
        assert_shows_only(&site, &["zzbody", "zzfoot", "zzafter"]);
        site.assert_reports(&["slot `staff`", "`<Plan>`"]);
    }
    let team = "<VPTeamPageTitle>\n<template #lead>zzlead</template>\n</VPTeamPageTitle>";
    assert_shows_only(&build(&[VITEPRESS_SITE], &[("docs/index.md", team)]), &["zzlead"]);
}

#[test]
fn a_hero_and_features_are_shown_only_where_the_generator_shows_them() {
    let page = |layout, hero, feature| {
        format!("---\n{layout}\nhero: {{ tagline: {hero} }}\nfeatures: [{{ title: {feature} }}]\n---\nzztext")
    };
    let plain = page("title: A", "zzhidden", "zzhidden");
    let home = page("layout: home", "zzhero", "zzfeature");
    let site = build(&[VITEPRESS_SITE], &[("docs/a.md", &plain), ("docs/index.md", &home)]);
    assert_shows_only(&site, &["zztext", "zzhero", "zzfeature"]);
    assert_shows_only(&build(&[DOCUSAURUS_CLASSIC], &[("docs/a.md", &plain)]), &["zztext"]);
    let site = build(&STARLIGHT_SITE, &[("src/content/docs/a.md", &page("title: A", "zzhero", "zzhidden"))]);
    assert_shows_only(&site, &["zzhero"]);
}

#[test]
fn a_body_that_its_template_hides_is_withheld() {
    for (name, template) in [
        ("internal", "{{ if hugo.IsServer }}{{ .Inner }}{{ end }}"),
        ("internal", "{{- if not hugo.IsProduction -}}{{ with .Inner }}{{ . }}{{ end }}{{- end -}}"),
        ("internal", "{{ if eq hugo.Environment \"production\" }}{{ else }}{{ .Inner }}{{ end }}"),
        ("internal", "{{ $text := .Inner }}{{ if and .Page.Draft (.Get 0) }}{{ $text }}{{ end }}"),
        ("internal", "{{ $_ := .Inner }}{{/* {{ .Inner }} */}}{{ with .Get 0 }}{{ . }}{{ end }}"),
        ("internal", "<!-- {{ .Inner }} -->"),
        ("internal", "{{ if eq .Site.Params.audience \"staff\" }}{{ .Inner }}{{ end }}"),
        ("internal", "{{ if eq (.Get 0) \"public\" }}{{ .Inner }}{{ end }}"),
        ("details", "{{ if .Site.BuildDrafts }}{{ .Inner }}{{ end }}"),
        ("comment", "{{ if .Inner }}{{ end }}"),
        ("comment", ""),
    ] {
        let (project, report) = with_shortcode(name, template);
        assert_eq!(project.files_with("zzbody"), [""; 0], "{template}");
        for file in ["index.html", "index.md"] {
            let text = project.text(file);
            assert!(text.contains("Before  after.") && text.contains("Last."), "{template}: {text}");
        }
        if name != "comment" {
            assert_reported(&report, &["note[", "_index.md", name, "is withheld"]);
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_body_that_its_template_shows_is_published() {
    for template in [
        "<div>{{ .Inner | markdownify }}</div>",
        "{{ if hugo.IsServer }}Preview{{ end }}{{ with .Inner }}{{ . }}{{ end }}",
        "{{ if hugo.IsProduction }}{{ .InnerDeindent }}{{ end }}",
        "{{ if not site.Params.internal }}{{ .Inner }}{{ end }}",
        "{{ if .Get 0 }}<b>{{ .Inner }}</b>{{ else }}{{ .Inner }}{{ end }}",
        "{{ if .Get 0 }}{{ .Inner }}{{ else }}{{ errorf \"no name\" }}{{ end }}",
        "{{ with .Parent }}{{ $.Parent.Scratch.Add \"tabs\" $.Inner }}{{ end }}",
        "{{ $_ := .Inner }}{{ partial \"box\" . }}",
        "{{ if .Inner }}{{ end }}{{ range $i, $tab := .Scratch.Get \"tabs\" }}{{ $tab.Text }}{{ end }}",
    ] {
        let (project, report) = with_shortcode("part", template);
        assert!(project.text("index.html").contains("Before zzbody after."), "{template}");
        assert!(!report.iter().any(|line| line.contains("the body of")), "{template}");
    }
}

#[test]
fn liquid_hides_comments_and_branches_that_are_not_taken() {
    let passages = [
        "{% if site.data.flags.beta %}zzhidden{% else %}zzhidden{% endif %}",
        "{% comment %}\n## zzhidden\n{% comment %}a{% endcomment %}\nzzhidden\n{% endcomment %}",
        "```\n{% comment %}zzhidden{% endcomment %}\nzzshown\n```",
        "{% if page.staff %}zzhidden{% elsif site.open %}zzshown{% endif %}",
        "{% for item in site.data.none %}zzhidden{% endfor %}",
        "{% include note.html text=\"a\" todo=\"zzhidden\" %}",
        "{% liquid\n  assign key = 'zzhidden'\n%}{% # zzhidden %}",
        "{% raw %}{% if false %}zzshown{% endif %}{% endraw %}",
    ];
    let reports = check_passages(&[("_config.yml", "open: true")], "index.md", &passages);
    assert_reported(
        &reports[0],
        &["warning[unsupported]", "index.md", "`{% if site.data.flags.beta %}`", "omitted"],
    );
    // The only notes are about `staff` and `open`, which this passage doesn't use.
    assert!(reports[1].iter().all(|line| line.starts_with("note[ignored-setting]")), "{:?}", reports[1]);
}

#[test]
fn jinja_hides_text_only_if_a_plugin_expands_it() {
    let config = "plugins: [macros]\nextra: {public: true, staff_build: !ENV [STAFF, true]}";
    let passages = [
        "{# zzhidden #}\n\n## Title {#id}",
        "{% if not public %}zzhidden{% else %}zzshown{% endif %}",
        "{% if staff_build %}zzhidden{% endif %}",
        "{% set key = 'zzhidden' %}",
    ];
    check_passages(&[("mkdocs.yml", config)], "docs/index.md", &passages);
    check_passages(&[MKDOCS], "docs/index.md", &["{# zzshown #}"]);
    let config = "plugins:\n- macros: {j2_block_start_string: '[[%', j2_block_end_string: '%]]'}";
    let passage = "[[% if false %]]zzhidden[[% endif %]] {% if false %}zzshown{% endif %} {# zzhidden #}";
    check_passages(&[("mkdocs.yml", config)], "docs/index.md", &[passage]);
}

#[test]
fn an_include_whose_delimiter_is_missing_is_reported() {
    let passage = "{% include-markdown \"../a.md\" start=\"<!--b-->\" %}";
    let files = [("mkdocs.yml", "plugins: [include-markdown]"), ("a.md", "zzhidden")];
    let reports = check_passages(&files, "docs/index.md", &[passage]);
    assert_reported(&reports[0], &["warning[unsupported]", "cannot find the requested section"]);
}

#[test]
fn critic_markup_publishes_only_one_side_of_an_edit() {
    for (mode, passage) in [
        ("accept", "{--zzhidden--} {++zzshown++} {~~zzhidden~>zzshown~~} {>>zzhidden<<}"),
        ("reject", "{--zzshown--} {++zzhidden++} {~~zzshown~>zzhidden~~} {>>zzhidden<<}"),
        ("view", "{--zzshown--} {>>zzshown<<}"),
    ] {
        let config = format!("markdown_extensions:\n- pymdownx.critic: {{mode: {mode}}}");
        check_passages(&[("mkdocs.yml", &config)], "docs/index.md", &[passage]);
    }
}

#[test]
fn an_invisible_element_is_withheld_unless_scripts_may_reveal_it() {
    let passages = [
        "<div hidden>\n\nzzhidden\n\n</div>",
        "A <span style=\"display: none\">zzhidden</span> <span class=\"hidden md:inline\">zzshown</span>",
        "`<p hidden>zzshown</p>`",
    ];
    let reports = check_passages(&[HUGO], "content/_index.md", &passages);
    assert_reported(&reports[0], &["note[ignored-setting]", "invisible"]);
    let files = [MKDOCS, ("site.toml", "trust_raw_html = true")];
    check_passages(&files, "docs/index.md", &["<div hidden>zzshown</div>"]);
}

#[test]
fn vue_directives_hide_their_elements() {
    let passages = [
        "<div v-if=\"user.isStaff\">\n\nzzhidden\n\n</div>\n<p v-else>zzhidden</p>",
        "<div v-if=\"false\">\n\n<div>a</div>\n\n## zzhidden\n\n</div>",
        "<p v-show=\"$frontmatter.staff\">zzhidden</p>\n\n`<p v-if=\"false\">zzshown</p>`",
        "<!--@include: ../part.md-->",
    ];
    let files = [(VITEPRESS, "export default {}"), ("part.md", "<p v-if=\"false\">zzhidden</p>")];
    let reports = check_passages(&files, "docs/index.md", &passages);
    assert_reported(&reports[0], &["warning[unsupported] docs/index.md", "user.isStaff", "omitted"]);
}

#[test]
fn mdx_expressions_and_hiding_components_are_omitted_from_the_copies_too() {
    let passages = [
        "<Internal>\n\nzzhidden\n\n</Internal>",
        "{import.meta.env.DEV && <p>zzhidden</p>}",
        "export const Note = () => null;\n\n<Note>zzhidden</Note>",
        "import Gate from '../../parts/Flag.astro';\n\n<Gate>zzhidden</Gate>",
        "export const key = 'zzhidden';\n\n<Aside>zzshown</Aside>",
    ];
    let files = [STARLIGHT, ("src/parts/Flag.astro", "{Astro.props.isOn && <slot />}")];
    let reports = check_passages(&files, "src/content/docs/index.mdx", &passages);
    assert_reported(&reports[0], &["note[ignored-setting]", "`<Internal>` is withheld"]);
}

#[test]
fn a_shortcode_of_a_theme_or_a_vendored_module_can_hide_its_body() {
    let config = ("hugo.toml", "theme = 'plain'\n[[module.imports]]\npath = 'example.org/kit'");
    for folder in ["themes/plain", "_vendor/example.org/kit"] {
        let template = format!("{folder}/layouts/shortcodes/todo.html");
        let project = Project::of(&[
            config,
            (&template, "{{ if hugo.IsServer }}{{ .Inner }}{{ end }}"),
            ("content/a.md", "# A\n\n{{< todo >}}zzprivate{{< /todo >}}"),
        ]);
        assert_reported(&project.build(&[]), &["`todo` is withheld"]);
        assert_eq!(project.files_with("zzprivate"), [""; 0]);
    }
}

#[test]
fn a_comment_is_never_published() {
    let long = "hidden\n\n```\nhidden\n```\n".repeat(1_000);
    for inside in ["hidden", &long] {
        let text = format!("before {{{{< comment >}}}}{inside}{{{{< /comment >}}}} after\n");
        check_in(HUGO_PAGE, &text, &["before", "after"], &["hidden"], &[]);
    }
}

#[test]
fn comments_hide_components_and_fences() {
    check_in(VITEPRESS_PAGE, "a <!-- <Sponsors /> -->\n", &["<p>a"], &[], &[]);
    check_in(
        MDX_PAGE,
        "a\n\n{/* ## Old\n\n```js\nx\n``` */}\n\n## Next\n",
        &["id=\"next\""],
        &["Old", "{"],
        &[],
    );
}
