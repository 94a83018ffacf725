//! Text that resembles code, and assertions that it exposes no hidden text.

use super::Project;
use super::site_in_memory::Built;

/// Samples in which backticks don't open or close a code block, although they seem to.
pub(crate) const FALSE_FENCES: [&str; 7] = [
    "```python\ndef f():\n    '''\n    ```python\n    f()\n    ```\n    '''\n```",
    "```md\n> ```sh\n> a\n> ```\n```",
    "```md\n- ```\n```",
    "> ```\n> unclosed",
    "- ```\n  unclosed",
    "<!--\n```\n-->",
    "Type:\n\n    ```",
];

pub(crate) const DOCUSAURUS_CONFIG: (&str, &str) =
    ("docusaurus.config.js", "export default { title: 'Tides', presets: ['classic'] }");

pub(crate) const VITEPRESS_CONFIG: (&str, &str) =
    ("docs/.vitepress/config.mjs", "export default { title: 'Tides', markdown: { math: true } }");

pub(crate) const MKDOCS_CONFIG: (&str, &str) = ("mkdocs.yml", "site_name: Tides");

/// Builds a native site with the component `Keys`, whose home page has this text under its title.
pub(crate) fn with_keys_component(markdown: &str) -> Built {
    Project::of(&[
        ("site.toml", ""),
        ("templates/components/keys.html", "<kbd>{{ body }}</kbd>"),
        ("content/index.md", &format!("# Tides\n\n{markdown}\n")),
    ])
    .built()
}

/// Builds one page for each text, in which `@` stands for `hidden`, and asserts that no output has the word `zzhidden`.
#[track_caller]
pub(crate) fn assert_withheld(config: (&str, &str), texts: &[&str], hidden: &str) {
    assert_withheld_in(&Project::of(&[config]), texts, hidden);
}

#[track_caller]
pub(crate) fn assert_withheld_in(project: &Project, texts: &[&str], hidden: &str) {
    for (number, text) in texts.iter().enumerate() {
        project.write(
            &format!("docs/page{number}.md"),
            format!("---\ntitle: Tides\n---\n\n{}\n\nzzshown\n", text.replace('@', hidden)),
        );
    }

    let site = project.built();
    let files_with = |word: &str| {
        let files =
            site.0.output.files.iter().filter(|(_, bytes)| String::from_utf8_lossy(bytes).contains(word));
        Vec::from_iter(files.map(|(name, _)| name))
    };
    assert!(files_with("zzshown").len() >= texts.len(), "{:#?}", site.problems());
    assert!(files_with("zzhidden").is_empty(), "{:?}", files_with("zzhidden"));
}
