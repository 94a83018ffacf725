//! Tests the size, alignment, captions, and alternative text of images.

use crate::support::Project;
use crate::support::generated::{only, place};
use crate::support::page::{HUGO_CONFIG, MKDOCS_CONFIG, PLAIN, Page};
use crate::support::samples::sandbox;
use crate::support::site_in_memory::{assert_contains, native};

/// The header of a GIF of 300 by 100 pixels.
const GIF: &[u8] = b"GIF89a\x2c\x01\x64\x00\0\0\0\0\0\0";

/// The header of a JPEG of 300 by 100 pixels, whose Exif orientation turns it by a quarter.
const TURNED_JPEG: &[u8] =
    b"\xff\xd8\xff\xe1\0\x22Exif\0\0MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0\
    \xff\xc0\0\x11\x08\0\x64\x01\x2c\x03\0\0\0\0\0\0\0\0\0";

#[test]
fn sizes_and_alignment_are_read_from_attributes_and_styles() {
    for (written, expected) in [
        ("width=\"25%\"", " width=\"25%\""),
        ("height=40", " height=\"40\""),
        ("width=\"12.5em\" height=\"auto\"", " width=\"200\" loading"),
        ("width=\"200px\" align=\"right\"", " width=\"200\" align=\"right\""),
        ("style=\"width:200px\"", " width=\"200\""),
        (
            "width=9 style=\"WIDTH: 50.5% !important; float: left; max-width: 100%\"",
            " width=\"50.5%\" align=\"left\"",
        ),
        ("style=\"display: block; margin: 0 auto\"", " data-centered"),
    ] {
        for markdown in [format!("<img src=a.png alt=a {written}>"), format!("![a](a.png){{: {written} }}")] {
            Page::build(&[MKDOCS_CONFIG], &markdown).has(&[expected]).reports(&[]);
        }
    }
}

#[test]
fn other_sizes_are_reported() {
    for (markdown, part) in [
        ("<img src=a.png alt=a style=\"zoom:25%;\">", "`zoom:25%`"),
        ("<img src=a.png alt=a height=\"50%\">", "`height=50%`"),
        ("![a](a.png){ width=\"30vw\" }", "`width=30vw`"),
        ("![a](a.png =200x)", "`=200x`"),
        ("![a|200](a.png)", "`|200`"),
        ("![a](a.png ':size=200')", "`:size=200`"),
    ] {
        Page::build(&[PLAIN], markdown).reports(&[part]);
    }
}

#[test]
fn a_figure_keeps_its_id_size_link_and_all_its_text() {
    let figure = r#"[one](#fig_one)

{{< figure src="a.png" id="fig_one" width="50%" link="https://a.example/" title="Title" caption="Caption" attr="Credit" attrlink="https://b.example/" >}}"#;
    Page::build(&[HUGO_CONFIG], figure)
        .has(&["href=\"#fig_one\"", "id=\"fig_one\"", "https://a.example/", "<img", "width=\"50%\""])
        .has(&["<br>", "Title", "Caption", "https://b.example/", "Credit"])
        .reports(&[]);
}

#[test]
fn raw_images_and_links_keep_their_ids_and_decode_their_attributes() {
    let text =
        "[a](#i) [b](#l) <img id=i src=\"a&#46;png\" alt=\"R&amp;D &copy;\"> <a id=l href=\"#i\">c</a>";
    let page = Page::build(&[PLAIN], &text.replace("a&#46;png", "./a&#46;png"));
    page.has(&["id=\"i\"", "alt=\"R&amp;D ©\"", "id=\"l\""]).reports(&[]);
}

#[test]
fn only_a_reduced_svg_can_be_enlarged() {
    for (size, is_scalable) in [("width=\"64\"", false), ("height=\"64\"", false), ("width=\"20\"", true)] {
        let files = [("content/a.svg", "<svg viewBox=\"0 0 48 48\"></svg>")];
        let site = native("", &format!("<img src=\"a.svg\" alt=\"A\" {size}>"), &files);
        assert_eq!(site.text("index.html").contains("data-scalable"), is_scalable, "{size}");
    }
}

#[test]
fn an_image_gets_the_dimensions_that_its_author_did_not_set() {
    let svg = |attributes: &str| {
        format!("<?xml version=\"1.0\"?>\n<svg stroke-width=\"2\" {attributes}></svg>").into_bytes()
    };
    for (name, bytes, list, expected) in [
        ("a.gif", GIF.to_vec(), "", " width=\"300\" height=\"100\""),
        ("a.gif", GIF.to_vec(), "{ width=60 }", " width=\"60\" height=\"20\""),
        ("a.gif", GIF.to_vec(), "{ height=10 }", " height=\"10\" width=\"30\""),
        ("a.gif", GIF.to_vec(), "{ width=\"50%\" }", " width=\"50%\""),
        ("a.jpg", TURNED_JPEG.to_vec(), "", " width=\"100\" height=\"300\""),
        ("a.svg", svg("width='30pt'\nheight=\"20px\""), "", " width=\"40\" height=\"20\""),
        ("a.svg", svg("width=\"100%\" viewBox=\"0 0 4 1\""), "", " width=\"1000\" height=\"250\" data-fluid"),
        ("a.png", b"damaged".to_vec(), "", ""),
    ] {
        let project = Project::of(&[("content/index.md", &format!("# Harbor\n\n![Map]({name}){list}\n"))]);
        project.write(&format!("content/{name}"), bytes);
        assert_contains(project.built().text("index.html"), &[&format!("alt=\"Map\"{expected} loading")]);
    }
}

#[test]
fn missing_alt_text_is_reported_unless_the_image_is_decorative() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\n![](a.png) ![shown](a.png) <img src=\"a.png\" alt=\"\">\n"),
        ("content/a.png", "png"),
    ]);
    assert_eq!(place(only(&site.build_to_disk(), "image-alternative")), (3, 5));
}

#[test]
fn a_size_may_end_in_a_semicolon() {
    let page = "<img src=a.png alt=a width=\"75px;\" height=\"50px;\"> <img src=a.png alt=b width=\"20%;\">";
    let site = native("", page, &[("content/a.png", "")]);
    assert_contains(site.text("index.html"), &["width=\"75\" height=\"50\"", "width=\"20%\""]);
    assert_eq!(site.problems(), []);
}
