//! Tests footnotes. `tests/fixtures/markdown/footnotes.md` has a snapshot of repeated, nested, and unused ones.

use crate::support::site_in_memory::{assert_contains, built};

#[test]
fn a_footnote_reference_in_a_title_links_to_its_note() {
    let page =
        "# Tides[^a]\n\n:::note[Neap[^c]]\nText[^b].\n:::\n\n[^a]: One.\n\n[^b]: Three.\n\n[^c]: Two.\n";
    let site = built(&[("content/index.md", page)]).passing_strict();
    assert_contains(
        site.text("index.html"),
        &[
            "Tides<sup class=\"footnote-reference\"><a id=\"_note-1-1\" href=\"#_note-1\" data-preview=\"_note-1\">",
        ],
    );
    assert_contains(&site.words("index.html"), &["Neap2", "One. ↩ Two. ↩ Three. ↩"]);
}
