//! Unknown, misspelled and broken components are reported.

use site_gen::Severity;

use crate::support::Project;
use crate::support::generated::{article, assert_shows, files_with, reported, site};
use crate::support::site_in_memory::{assert_contains, line, plain_site};

const LABEL: (&str, &str) = ("label.html", "<b>{{ text | default(value=\"\") }}{{ body }}</b>");

const MISSPELLED_CALLS: [&str; 10] = [
    "Milled <Lable text=\"today\" />.",
    "<Lable title=\"Fresh\">\n\nMilled today.\n\n</Lable>",
    "Milled <Lable kind=\"new\">today</Lable>.",
    "Milled <Lable href=\"https://mill.example/\">today</Lable>.",
    "Milled {{< lable text=\"today\" >}}.",
    "Milled {{< lable link=\"https://mill.example/\" >}}today{{< /lable >}}.",
    "{{< lable class=\"wide\" >}}Milled today.{{< /lable >}}",
    "{{< lable src=\"https://mill.example/a.png\" >}}",
    "::: lable\nMilled today.\n:::",
    "- Flour\n\n  :::lable\n  Milled today.\n  :::",
];

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_misspelled_component_gets_a_warning_that_names_the_template() {
    for page in MISSPELLED_CALLS {
        for files in [
            &[("content/index.md", page)][..],
            &[("content/index.mdx", page)],
            &[(".vitepress/config.mts", "export default {}"), ("index.md", page)],
        ] {
            let project = Project::of(files);
            project.write("site.toml", "");
            project.write("templates/components/label.html", LABEL.1);
            let problems = project.generate().report.diagnostics;
            let mut warnings = problems.iter().filter(|problem| problem.severity == Severity::Warning);
            let suggests = |hint: &String| hint.contains("did you mean `label`?");
            assert!(warnings.any(|it| it.hint.as_ref().is_some_and(suggests)), "{files:?}: {problems:#?}");
        }
    }
}

#[test]
fn an_undefined_component_with_a_body_gets_a_note_in_a_migrated_project() {
    let page =
        "# Mill\n\n## Sifting <Added>1.4</Added>\n\n<ClientOnly>Now</ClientOnly> <Badge text=\"new\" />";
    let site = Project::of(&[(".vitepress/config.mts", "export default {}"), ("index.md", page)]).generate();
    reported(&site, Severity::Note, "`<Added>`");
    assert_eq!(site.report.diagnostics.len(), 1, "{:#?}", site.report.diagnostics);
}

#[test]
fn a_misspelled_closing_tag_is_reported_and_reveals_nothing() {
    for page in ["{{< staff >}}zzhidden{{< /staf >}}", "<Staff>zzhidden</Stafff>"] {
        let site = site("", page, &[("staff.html", "")]);
        reported(&site, Severity::Warning, "closing tag");
        assert_eq!(files_with(&site, "zzhidden"), [""; 0]);
    }
}

#[test]
fn a_misspelled_argument_is_reported() {
    let problem =
        reported(&site("", "<Label txet=\"new\" />", &[LABEL]), Severity::Warning, "`txet`").clone();
    assert_eq!(problem.hint.unwrap(), "did you mean `text`?");
    assert_shows(&site("", "<Label text=\"new\" next=\"a\" color=\"red\" />", &[LABEL]), "<b>new</b>");
}

#[test]
fn each_broken_template_is_reported_once_and_the_others_still_work() {
    let templates = [LABEL, ("staff.html", "{% if %}"), ("tally.html", "{{ 1 | nothing }}")];
    let page = "{{< label text=\"new\" >}} {{< staff >}}zzhidden{{< /staff >}} <Tally />";
    let problems = site("", page, &templates).report.diagnostics;
    let files: Vec<_> = problems.iter().map(|it| it.file.rsplit(['/', '\\']).next().unwrap()).collect();
    assert_eq!(files, ["staff.html", "tally.html"], "{problems:#?}");

    let site = site("rules.template = \"warning\"", page, &templates);
    assert!(article(&site, "index.html").contains("<b>new</b>"));
    assert_eq!(files_with(&site, "zzhidden"), [""; 0]);
}

#[test]
fn an_undefined_shortcode_that_loses_nothing_gets_only_a_note() {
    for page in ["{{< rows >}}Flour{{< /rows >}}", "{{< chip text=\"Flour\" >}}"] {
        let site = site("blocks.show = ['rows']", page, &[]);
        assert_shows(&site, "Flour");
        reported(&site, Severity::Note, "is not supported");
    }
}

#[test]
fn a_related_name_gets_a_suggestion_but_no_warning() {
    for (page, template) in [
        ("{{< wrap >}}Flour{{< /wrap >}}", "warp"),
        ("{{< sacks text=\"Flour\" >}}", "sack"),
        ("<Sacks>\n\nFlour\n\n</Sacks>", "sack"),
        ("<Sack>Flour</Sack>", "sacks"),
        ("<Bin2>Flour</Bin2>", "bin3"),
    ] {
        let file = if page.starts_with('<') { "content/index.mdx" } else { "content/index.md" };
        let template_file = format!("templates/components/{template}.html");
        let settings = ("site.toml", "blocks.show = ['sack', 'sacks', 'bin2']");
        let site = Project::of(&[settings, (file, page), (&template_file, "{{ body }}")]).generate();
        assert_shows(&site, "Flour");
        let hint = reported(&site, Severity::Note, "is not supported").hint.clone();
        assert_eq!(hint.unwrap(), format!("did you mean `{template}`?"));
    }
}

#[test]
fn a_name_that_a_migrated_project_defines_is_not_a_misspelling() {
    for files in [
        [
            ("hugo.toml", ""),
            ("layouts/shortcodes/cart.html", "<p>{{ .Inner }}</p>"),
            ("content/_index.md", "# Mill\n\n{{< cart >}}Flour{{< /cart >}}"),
        ],
        [
            (".vitepress/config.mts", "export default {}"),
            (".vitepress/theme/Cart.vue", "<template><p><slot /></p></template>"),
            ("index.md", "# Mill\n\n<Cart>Flour</Cart>"),
        ],
    ] {
        let project = Project::of(&files);
        project.write("site.toml", "");
        project.write("templates/components/card.html", "{{ body }}");
        assert_shows(&project.generate(), "Flour");
    }
}

#[test]
fn an_incomplete_tag_is_reported() {
    reported(
        &site("", "Milled <Label text=\"today />.", &[LABEL]),
        Severity::Warning,
        "`<Label` is incomplete",
    );
    assert_shows(&site("", "Write `<Label text=\"` or \\<Label text=\" first.", &[LABEL]), "first");
    assert_shows(
        &site("", "Milled.<Staff><Label text='a /></Staff>", &[LABEL, ("staff.html", "")]),
        "Milled.",
    );
}

#[test]
fn a_body_that_a_template_never_reads_gets_a_note() {
    let templates = [("stamp.html", "<b>Fresh</b>"), ("staff.html", ""), LABEL];
    let site = site("", "<Stamp>a</Stamp> <Stamp /> <Staff>b</Staff> <Label>c</Label>", &templates);
    reported(&site, Severity::Note, "the body of `Stamp` is omitted");
    assert_eq!(site.report.diagnostics.len(), 1, "{:#?}", site.report.diagnostics);
}

#[test]
fn a_parameter_reaches_the_markdown_copy_and_a_missing_one_is_named() {
    let page = "Sack {{< param size >}}.<!-- {{< param code >}} --> {{< param sise >}}";
    for keeps_comments in [false, true] {
        let config =
            format!("comments_in_copies = {keeps_comments}\nparams = {{ size = 25, code = 'zzhidden' }}");
        let site = site(&config, page, &[]);
        assert!(files_with(&site, "sack 25.").contains(&"index.md"));
        assert_eq!(files_with(&site, "zzhidden"), [""; 0]);
        reported(&site, Severity::Warning, "no text or number for `sise`");
    }
}

#[test]
fn a_mistake_in_a_call_is_explained() {
    reported(&site("", "<Label text=“two words” />", &[LABEL]), Severity::Warning, "curly quotes");
    let templates = [("sack.html", "{{ size }}"), ("lid.html", "{{ parent.size }}")];
    let site = site("", "<Sack>Flour</Sack> <Lid />", &templates);
    assert!(reported(&site, Severity::Error, "`Sack`").message.contains("body, index"));
    assert!(reported(&site, Severity::Error, "`Lid`").hint.as_ref().unwrap().contains("inside its parent"));
}

#[test]
fn a_misspelled_key_gets_a_suggestion() {
    let config = "params = { size = 25, mill = { stones = 2 } }";
    let page = "---\nflour: rye\n---\n# Mill\n\n{{< param sise >}} {{< param mill.stone >}} {{< param fluor >}} \
                {{< param water >}} <Sack />";
    let template = ("templates/components/sack.html", "{{ params.szie }}");
    let site = Project::of(&[("site.toml", config), ("content/index.md", page), template]).generate();
    let hint = |severity, key| reported(&site, severity, key).hint.clone().unwrap();
    assert!(hint(Severity::Warning, "`sise`").starts_with("did you mean `size`?"));
    assert!(hint(Severity::Warning, "`mill.stone`").starts_with("did you mean `mill.stones`?"));
    assert!(hint(Severity::Warning, "`fluor`").starts_with("did you mean `flour`?"));
    assert!(hint(Severity::Warning, "`water`").starts_with("check the spelling"));
    assert!(hint(Severity::Error, "`szie`").starts_with("did you mean `size`?"));
}

#[test]
fn a_call_in_a_template_is_reported() {
    let built = plain_site(&[
        ("templates/components/since.md", "Added in <Pill text=\"2.0\" />."),
        ("templates/components/pill.html", "<span class=\"pill\">{{ text }}</span>"),
        ("templates/components/tip.md", "::: tip\nWrite `<Pill />`.\n:::"),
        ("content/index.md", "# Orchard\n\n{{< since >}}\n\n{{< tip >}}\n"),
    ]);
    let found = built.of_rule("template");
    assert_eq!((found.len(), line(found[0]), found[0].severity), (1, 3, Severity::Warning));
    assert_contains(&found[0].message, &["`Pill`", "since.md"]);
}

#[test]
fn an_undefined_component_in_a_title_is_treated_as_in_text() {
    let page = "# Orchard\n\n::: warning Careful <Since>2.1</Since>\nText.\n:::\n";
    let site = Project::of(&[(".vitepress/config.mts", "export default {}"), ("index.md", page)]).built();
    assert_contains(&site.words("index.html"), &["Careful 2.1"]);
    assert_eq!(line(site.problem("`<Since>`")), 3);
}
