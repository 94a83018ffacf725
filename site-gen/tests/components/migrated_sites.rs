//! Tests a site's own templates for the components of another generator's project.

use crate::support::Project;
use crate::support::migrated::{STARLIGHT, VITEPRESS, assert_reported};

const CONFIG: (&str, &str) = (VITEPRESS, "export default {}");

#[test]
fn a_template_replaces_an_empty_component_but_never_reveals_a_hidden_body() {
    let page = "# A\n\n<Sponsor for=\"charts\" title=\"zzhidden\">\n</Sponsor>\n\n<Sponsor for=\"x\">zzhidden</Sponsor>\n\n\
                <Sponsor v-if=\"false\" for=\"zzhidden\"></Sponsor>";
    let source = ("docs/.vitepress/theme/Sponsor.vue", "<template><a>Thanks</a></template>");
    let project = Project::of(&[CONFIG, ("site.toml", ""), source, ("docs/index.md", page)]);
    assert_reported(&project.build(&["--strict"]), &["note[", "create `templates/components/Sponsor.html`"]);
    assert_eq!(project.files_with("zzhidden"), [""; 0]);

    project.write("templates/components/Sponsor.html", "<p>Our sponsor {{ body }}</p>");
    assert_reported(&project.build(&["--strict"]), &["the body of `<Sponsor>` is withheld"]);
    assert_eq!(project.text("index.html").matches("<p>Our sponsor").count(), 1);
    assert_eq!(project.files_with("zzhidden"), [""; 0]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_component_that_becomes_a_link_names_its_template() {
    for (config, file) in [(CONFIG, "docs/index.md"), (STARLIGHT, "src/content/docs/index.mdx")] {
        for end in [" />", ">Watch</Lesson>"] {
            let page = format!(
                "# A\n\n<Lesson href=\"https://school.example/\"{end}\n\n<Link href=\"/\">Home</Link>"
            );
            let project = Project::of(&[config, ("site.toml", ""), (file, &page)]);
            let report = project.build(&["--strict"]);
            assert_reported(&report, &["note[", "plain link", "`templates/components/Lesson.html`"]);
            assert!(report.iter().all(|line| !line.contains("<Link>")), "{report:?}");

            project.write(
                "templates/components/Lesson.html",
                "<a href=\"{{ href }}?free\">Video {{ body }}</a>",
            );
            assert!(project.build(&["--strict"]).iter().all(|line| !line.contains("Lesson")));
            assert!(project.text("index.html").contains("https://school.example/?free"), "{page}");
        }
    }
}

#[test]
fn a_template_gets_the_language_of_its_page() {
    let page = "# A\n\n<Tag />\n\n--8<-- \"part.md\"";
    for translation in ["content/uk/a.md", "content/a.uk.md"] {
        let project = Project::of(&[
            ("site.toml", "language = 'de'"),
            ("templates/components/tag.md", "zz{{ site.language }}"),
            ("content/part.md", "Part <Tag />"),
            ("content/a.md", page),
            (translation, page),
        ]);
        project.build(&[]);
        for (file, tag) in [("a/index.html", "zzde"), ("uk/a/index.html", "zzuk")] {
            let html = project.text(file);
            assert!(html.contains(&format!("<p>{tag}")) && html.contains(&format!("Part {tag}")), "{html}");
        }
    }
}
