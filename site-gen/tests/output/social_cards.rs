//! Tests the preview images for shared links.

use std::fs;

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::layouts::{REFERENCE, build};
use crate::support::navigation_theme::generated;
use crate::support::samples::sandbox;

#[test]
fn a_social_card_has_the_background_and_the_font_of_its_layout() {
    let [book, reference] = ["", REFERENCE].map(|layout| {
        let config = format!("{layout}base_url = \"https://example.org/\"");
        let project = Project::of(&[("site.toml", &config), ("content/README.md", "# Orchard\n")]);
        build(&project);
        let file = project.join("dist/assets/cards").read_dir().unwrap().next().unwrap().unwrap().path();
        fs::read(file).unwrap()
    });
    // The first color of the palette is the background, and the pixels are indexes into the palette.
    let from_chunk =
        |png: &[u8], name: &[u8]| png[png.windows(4).position(|it| it == name).unwrap() + 4..].to_vec();
    assert_eq!(from_chunk(&book, b"PLTE")[..3], [0xfc, 0xfb, 0xf8]);
    assert_eq!(from_chunk(&reference, b"PLTE")[..3], [0xff; 3]);
    assert!(from_chunk(&book, b"IDAT") != from_chunk(&reference, b"IDAT"));
}

#[test]
fn a_long_path_has_a_card_all_the_same() {
    let folder = "x".repeat(200);
    let page = format!("content/{folder}/{folder}/page.md");
    let site = sandbox(&[("site.toml", "base_url = \"https://x.example/\"\n"), (page.as_str(), "# Page\n")]);
    assert!(site.build_to_disk().files_written > 0);
}

#[test]
fn a_published_page_has_a_card_for_shared_links_and_others_have_none() {
    let base = ("templates/base.html", "{{ page.card }}");
    let page_of = |files: &[(&str, &str)]| {
        generated(&[&[base, ("content/track/module-1-one.md", "# Module 1: One\n")], files].concat())
    };
    let published = page_of(&[("site.toml", "title = \"x\"\nbase_url = \"https://x.example/b\"\n")]);
    let card = file_text(&published, "track/module-1-one/index.html");
    let file = card.strip_prefix("https://x.example/b/").unwrap();
    assert!(file.starts_with("assets/cards/track-module-1-one-") && file.ends_with(".png"), "{file}");
    let png = &published.output.files[file];
    assert_eq!(png[..8], *b"\x89PNG\r\n\x1a\n");
    let number = |at: usize| u32::from_be_bytes(png[at..at + 4].try_into().unwrap());
    assert_eq!((number(16), number(20)), (1200, 630));
    assert!(png.len() < 100_000, "{} bytes", png.len());
    let cards = published.output.files.keys().filter(|name| name.starts_with("assets/cards/")).count();
    assert_eq!(cards, 3, "the front page, the folder and the module");
    let again = page_of(&[("site.toml", "title = \"x\"\nbase_url = \"https://x.example/b\"\n")]);
    assert!(again.output.files == published.output.files);
    let unpublished = page_of(&[]);
    assert_eq!(file_text(&unpublished, "track/module-1-one/index.html"), "");
    assert!(!unpublished.output.files.keys().any(|name| name.starts_with("assets/cards/")));
}
