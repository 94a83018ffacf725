//! Tests the text encodings and line endings of source files.

use crate::support::site_on_disk::build_files;

#[test]
fn every_text_file_may_have_a_bom_utf16_or_any_line_ending() {
    let files = [
        ("site.toml", "footer = 'Pied de pagé'\n\n"),
        ("mkdocs.yml", "site_name: Café\nexclude_docs: |\n  private.md\n"),
        ("docs/private.md", "# Private\n"),
        ("docs/index.md", "---\ntitle: Naïve\n---\n\n# Head\n\nOne\n\n--8<-- \"part.md\"\n"),
        ("part.md", "## Inclus\n\nÉté\n"),
    ];
    let encodings: [fn(&str) -> Vec<u8>; 5] = [
        |text| text.replace('\n', "\r").into_bytes(),
        |text| text.replace('\n', "\r\n").into_bytes(),
        |text| format!("\u{feff}{text}").into_bytes(),
        |text| {
            format!("\u{feff}{text}")
                .replace('\n', "\r\n")
                .encode_utf16()
                .flat_map(u16::to_le_bytes)
                .collect()
        },
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    let expected = build_files(&files).text("index.html");
    assert!(["Café", "Pied de pagé", "Naïve", "Été"].iter().all(|word| expected.contains(word)));
    for (number, encode) in encodings.into_iter().enumerate() {
        let site = build_files(&files.map(|(name, text)| (name, encode(text))));
        assert!(site.text("index.html") == expected && !site.has("private"), "encoding {number}");
    }
}

#[test]
fn invalid_bytes_are_reported_with_their_position() {
    let cases: [(&str, &[u8], &[&str]); 9] = [
        ("content/a.md", b"\xEF\xBB\xBFa\nb\xE2\x82", &["a.md:2:2", "0xE2"]),
        ("content/a.md", b"\xEF\xBB", &["a.md:1:1", "0xEF"]),
        (
            "mkdocs.yml",
            b"nav: []\r\nsite_name: Caf\xE9 docs\n",
            &["mkdocs.yml:2:15", "byte 0xE9 is not valid UTF-8"],
        ),
        ("site.toml", b"title = 'Caf\xE9 docs'\n", &["site.toml:1:13", "byte 0xE9 is not valid UTF-8"]),
        (
            "docusaurus.config.js",
            b"// Caf\xE9 docs\n",
            &["docusaurus.config.js:1:7", "byte 0xE9 is not valid UTF-8"],
        ),
        (
            "content/a.md",
            b"# A\r\r\x82\xB1\x82\xF1\x82\xC9\x82\xBF\x82\xCD\x90\xA2\x8A\x45\n",
            &["a.md:3:1", "save the file as UTF-8"],
        ),
        ("content/a.md", b"#\0 \0A\0\n\0", &["a.md:1:1", "null character"]),
        ("content/a.md", b"\xFF\xFE\0\0#\0\0\0", &["a.md:1:1", "null character"]),
        ("content/a.md", b"\xFF\xFEa\0\n\0\0\xD8b\0", &["a.md:2:1", "UTF-16LE"]),
    ];
    for (name, bytes, parts) in cases {
        build_files(&[(name, bytes), ("content/index.md", b"# Home\n")]).assert_refused(parts);
    }
    let site = build_files::<&[u8]>(&[
        ("content/index.md", b"{{#include ../a.txt}}\n"),
        ("a.txt", b"Caf\xE9 docs\n"),
    ]);
    assert!(
        site.report.iter().any(|line| line.contains("a.txt:1:4") && line.contains("0xE9")),
        "{:?}",
        site.report
    );
}
