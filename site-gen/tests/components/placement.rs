//! A call leaves the table, heading or footnote around it intact.

use crate::support::Project;
use crate::support::generated::{article, assert_shows, files_with, site};

const TEMPLATES: [(&str, &str); 5] = [
    ("chip.html", "<div>new</div>\n"),
    ("box.html", "<div>{{ body }}</div>\n"),
    ("either.html", "<i>a|b</i>"),
    ("literal.md", "`{{ text }}`"),
    ("staff.html", ""),
];

#[test]
fn a_call_in_a_cell_keeps_the_table_whole() {
    for table in [
        "Part | State\n---|---\nWheel {{< chip >}} | Wet",
        "Part | State\n---|---\n{{< chip >}} | Wet",
        "Part | State\n---|---\n<Staff>x</Staff> | Wet",
        "<Chip /> | <Staff>x</Staff>\n---|---\nWheel | Wet",
        "| Part | State |\n|---|---|\n| <Box>a <Chip /></Box> | Wet |",
        "| Part | State |\n|---|---|\n| <Either /> <Literal text=\"a|b\" /> | Wet |",
    ] {
        let site = site("", &format!("{table}\nStone | Dry"), &TEMPLATES);
        assert_shows(&site, "</td><td>Wet</td></tr>");
        assert_shows(&site, "<td>Stone</td><td>Dry</td>");
    }
}

#[test]
fn a_block_call_stays_in_its_footnote() {
    let site = site("", "Flour[^a]\n\n[^a]: Stone <Box>ground</Box> daily.\n\nBread.", &TEMPLATES);
    let html = article(&site, "index.html");
    let order = ["Bread.", "Stone", "ground", "daily."].map(|word| html.find(word).unwrap());
    assert!(order.is_sorted() && !html.contains("<pre"), "{html}");
}

#[test]
fn a_heading_keeps_the_anchor_that_it_has_without_the_components_output() {
    let page = "# Mill\n\n## Sifting <Fresh />\n\n## Step 2.1 <Fresh>fine</Fresh><Staff>zzhidden</Staff>\n\n[Up](#sifting)";
    for (files, anchor) in [
        (&[(".vitepress/config.mts", "export default {}"), ("index.md", page)][..], "step-2-1-fine"),
        (&[("content/index.md", page)], "step-21-fine"),
    ] {
        let project = Project::of(files);
        project.write("site.toml", "");
        project.write("templates/components/Fresh.html", "<span>new {{ body }}</span>");
        project.write("templates/components/Staff.html", "");
        let site = project.generate();
        for id in ["sifting", "sifting-new", anchor] {
            assert_shows(&site, &format!("id=\"{id}\""));
        }
        assert_shows(&site, "href=\"#sifting\">Up");
        assert_eq!(files_with(&site, "zzhidden"), [""; 0]);
    }
}
