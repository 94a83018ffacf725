//! Tests video and audio players.

use crate::support::minimal_theme::check;
use crate::support::site_in_memory::{assert_contains, assert_lacks, native};

#[test]
fn image_syntax_plays_video_and_audio_and_links_to_documents() {
    let page = "![A \"knot\"](a.MP4#t=5){width=200} ![Horn](b.mp3) ![Plan](c.pdf) [![Inner](c.pdf)](b.mp3)";
    let files = [("content/a.MP4", ""), ("content/b.mp3", ""), ("content/c.pdf", "")];
    let site = native("", page, &files).passing_strict();
    let elements = [
        "<video src=\"a.MP4#t=5\" aria-label=\"A &quot;knot&quot;\" width=\"200\" controls",
        "<audio src=\"b.mp3\"",
        "<a href=\"c.pdf\">Plan</a>",
        "<a href=\"b.mp3\">Inner</a>",
    ];
    assert_contains(site.text("index.html"), &elements);
}

#[test]
fn a_video_on_another_host_plays_only_if_media_from_there_is_allowed() {
    let site = |key: &str| {
        native(&format!("[allow]\n{key} = ['example.org']"), "![Knot](https://example.org/a.webm)", &[])
    };
    assert_contains(site("media").passing_strict().text("index.html"), &["<video src=\"https://"]);

    let blocked = site("images");
    assert_lacks(blocked.text("index.html"), &["<video"]);
    assert_eq!(blocked.problem("`allow.media`").rule, "external-image");
}

#[test]
fn a_self_closed_player_does_not_hide_the_text_after_it() {
    for config in ["", "trust_raw_html = true"] {
        for name in ["video", "audio"] {
            let page = format!("<{name} controls />\n\nMoor.\n\n<{name} controls />No player.</{name}>\n");
            let site = native(config, &page, &[]);
            let (before, after) = site.text("index.html").split_once("<p>Moor.").unwrap();
            assert_contains(before, &[&format!("</{name}>")]);
            assert_contains(after, &[&format!("No player.</{name}>")]);
            assert_eq!(site.problems(), []);
        }
    }

    let unclosed = native("", "<video controls>\n\nMoor.\n", &[]);
    assert_eq!(unclosed.problem("never closed, so it hides the text after it").rule, "unbalanced-tag");
}

#[test]
fn only_a_real_end_tag_keeps_a_self_closed_player_open() {
    for config in ["", "trust_raw_html = true"] {
        for text in ["`</video>`", "```html\n</video>\n```", "<!-- </video> -->", "\\</video>", "</video-js>"]
        {
            let site = native(config, &format!("<video controls />\n\nMoor.\n\n{text}\n"), &[]);
            let (before, _) = site.text("index.html").split_once("<p>Moor.").unwrap();
            assert!(before.contains("</video>"), "{text}");
        }
    }
}

#[test]
fn a_caption_track_can_be_the_default() {
    let page = "<video controls>\n<track src=\"en.vtt\" default>\n</video>\n";
    let site = native("", page, &[("content/en.vtt", "WEBVTT\n")]);
    assert_contains(site.text("index.html"), &["<track src=\"en.vtt\" default>"]);
}

#[test]
fn a_video_is_playable_or_linked_and_drops_no_text() {
    for video in
        ["<video src=\"https://a.org/a.mp4\">", "<video>\n<source src=\"https://a.org/a.mp4\">\n</video>"]
    {
        check(
            &format!("<p>\n{video}\n</p>\n\nafter\n"),
            &["href=\"https://a.org/a.mp4\"", "after"],
            &["<video"],
            &["blocked-resource"],
        );
    }
    check("<video src=\"a.png\" autoplay></video>", &[" controls"], &[], &["raw-html"]);
}

#[test]
fn a_video_in_a_component_is_a_link_and_an_outline_needs_no_warning() {
    check(
        "<LiteYouTube id=\"a1\" title=\"Talk\" />\n\n<TOCInline toc={toc} />",
        &["youtu.be/a1", "Talk"],
        &[],
        &["unsupported"],
    );
}
