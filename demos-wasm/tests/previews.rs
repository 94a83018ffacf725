//! The static preview of every demo omits what only the live player needs.

use demos::figure::{REGISTRY, Settings};
use demos::shell::still;

fn previews() -> impl Iterator<Item = (&'static str, String)> {
    let stage = |entry| still(entry, &Settings::default(), None, None, None).unwrap().stage;
    REGISTRY.iter().map(move |&entry| (entry.info().id, stage(entry)))
}

#[test]
fn previews_have_no_commands_tooltips_or_keys_on_shapes() {
    for (id, stage) in previews() {
        for unwanted in [" data-do=\"", " data-pull=\"", " data-at=\"", "<title>"] {
            assert!(!stage.contains(unwanted), "{id} has {unwanted}");
        }
        let mut tags = stage.split('<').filter_map(|tag| tag.split('>').next());
        let is_shape = |tag: &str| matches!(tag.split(' ').next(), Some("g" | "line"));
        assert!(tags.all(|tag| !is_shape(tag) || !tag.contains(" data-key=\"")), "{id}");
    }
}

#[test]
fn previews_omit_the_content_of_closed_sections() {
    for (id, stage) in previews() {
        let closed = stage.matches("</summary></details>").count();
        let open = stage.matches(" open><summary>").count();
        assert_eq!(closed + open, stage.matches("</summary>").count(), "{id}");
    }
}
