//! The values that a template gets.

use site_gen::Severity;

use crate::support::Project;
use crate::support::generated::{article, assert_shows, files_with, reported, site};

const STAFF: (&str, &str) = ("staff.html", "{% if params.staff %}{{ body }}{% endif %}");

#[test]
fn filters_and_comparisons_work_on_the_enclosed_text() {
    for (template, body, html) in [
        (
            "{% for key in body | split(pat=\"+\") %}<kbd>{{ key }}</kbd>{% endfor %}",
            "Alt+*+<",
            "<kbd>Alt</kbd><kbd>*</kbd><kbd>&lt;</kbd>",
        ),
        ("{{ body | length }} letters", "flour", "5 letters"),
        ("{% if body == \"rye\" %}dark{% else %}light{% endif %}", "rye", "dark"),
        ("{{ body | int + 1 }} sacks", "41", "42 sacks"),
        ("{{ body | truncate(length=3) }}", "barley", "bar…"),
        ("<b title=\"{{ body | upper }}\">x</b>", "a\"b", "title=\"A&#34;B\""),
    ] {
        assert_shows(&site("", &format!("<Use>{body}</Use>"), &[("use.html", template)]), html);
    }
}

#[test]
fn an_edited_or_inspected_body_is_still_markdown() {
    let page = "<Use note=\"*ripe*\">\nSift *it*. <!-- zzhidden -->\n\n- twice\n</Use>";
    for (template, html) in [
        ("<div>{{ body | upper }}</div>", "<li>TWICE</li>"),
        ("<div>{{ body | replace(from=\"twice\", to=note) }}</div>", "<li>*ripe*</li>"),
        ("{% if body | length > 9 %}<aside>{{ body }}</aside>{% endif %}", "<em>it</em>"),
        ("{% if \"Sift\" in body %}<aside>{{ body | safe }}</aside>{% endif %}", "<li>twice</li>"),
        ("<div>{{ \"First: \" ~ body }}</div>", "<li>twice</li>"),
    ] {
        let site = site("", page, &[("use.html", template)]);
        assert_shows(&site, html);
        assert_eq!(files_with(&site, "zzhidden"), [""; 0], "{template}");
    }
}

#[test]
fn an_argument_that_equals_the_body_stays_text() {
    let template = "{{ body | length }} {{ note }} {{ body }}";
    assert_shows(&site("", "<Use note=\"*a*\">*a*</Use>", &[("use.md", template)]), "3 *a* <em>a</em>");
}

#[test]
fn a_filter_never_sees_what_a_nested_call_hides() {
    let templates = [STAFF, ("use.html", "{{ body | split(pat=\" \") | join(sep=\"/\") }}")];
    let site = site("params.staff = false", "<Use>oats <Staff>zzhidden</Staff>bran</Use>", &templates);
    assert_shows(&site, "oats/bran");
    assert_eq!(files_with(&site, "zzhidden"), [""; 0]);
}

#[test]
fn a_failed_call_is_reported_only_if_the_body_around_it_is_used() {
    let templates = [STAFF, ("price.html", "{{ amount }}")];
    let page = "Open. <Staff><Price /></Staff>";
    assert_shows(&site("params.staff = false", page, &templates), "Open.");
    reported(&site("params.staff = true", page, &templates), Severity::Error, "`amount`");
}

#[test]
fn spaces_may_surround_the_equals_sign_of_an_argument() {
    for page in [
        "<Sign title = \"Hot\" size\n  ={2} wide />",
        "{{< sign title= \"Hot\" size =2 >}}",
        "::: sign title = \"Hot\" size = 2\n:::",
    ] {
        assert_shows(&site("", page, &[("sign.html", "<b>{{ title }} {{ size + 1 }}</b>")]), "<b>Hot 3</b>");
    }
}

#[test]
fn page_holds_cascaded_values_in_pages_and_in_their_includes() {
    let project = Project::of(&[
        ("hugo.toml", "title = \"Mill\"\n"),
        ("site.toml", ""),
        ("templates/components/lot.html", "{{ page.grain }}/{{ page.year }}/{{ page.stone }}"),
        ("content/_index.md", "---\ncascade:\n  grain: rye\n  year: 1\n  stone: a\n---\n# Mill\n"),
        ("content/old/_index.md", "---\ncascade:\n  params:\n    year: 2\n---\n# Old\n"),
        ("content/old/a.md", "---\nstone: c\n---\n# A\n\nPage {{< lot >}}\n\n{{#include part.md}}\n"),
        ("part.md", "Part {{< lot >}}\n"),
    ]);
    let site = project.generate();
    let html = article(&site, "old/a/index.html");
    assert!(html.contains("Page rye/2/c") && html.contains("Part rye/2/c"), "{html}");
}

#[test]
fn a_comment_in_the_body_never_becomes_text() {
    let page = "<Use>Rye <!-- zzhidden --> {/* zzhidden */} `<!-- zzcode -->` is milled into a dark and very coarse flour.</Use>";
    for template in ["{{ body | truncate(length=50) }}", "<b title=\"{{ body }}\">Flour</b>"] {
        let site = site("", page, &[("use.html", template)]);
        assert_shows(&site, "zzcode");
        assert_eq!(files_with(&site, "zzhidden"), [""; 0], "{template}");
    }
}
