//! `site-gen new demo`: a crate with a client and a server for the author to turn into another protocol.

use site_gen::Error;
use site_gen::internal::{displayed, write_engine};

use super::name::Name;
use super::plan::Plan;
use super::site::Site;
use crate::cli::demo_list;

/// The files of the crate. `cargo package` would skip the templates if one of them were named `Cargo.toml`.
const FILES: [(&str, &str); 5] = [
    (".gitignore", "/target\n"),
    ("Cargo.toml", include_str!("../../../scaffolds/demo/Cargo.toml.in")),
    ("src/lib.rs", include_str!("../../../scaffolds/demo/src/lib.rs.in")),
    ("src/main.rs", include_str!("../../../scaffolds/demo/src/main.rs.in")),
    ("tests/conformance.rs", include_str!("../../../scaffolds/demo/tests/conformance.rs.in")),
];

const PAGE: &str = include_str!("../../../scaffolds/demo/page.md.in");

/// Creates a demo's crate, a copy of the engine's source, an entry in `site.toml` and a page. Returns the text to
/// print.
pub(super) fn create(site: &Site, name: &Name) -> Result<String, Error> {
    if demos::demos::find(name.as_str()).is_some() {
        return Err(Error::Environment(format!(
            "cannot use the name `{name}`: a built-in demo has that ID; choose another name, such as `my-{name}`\n\n\
             To use the built-in demo, paste this block into a page:\n\n{}",
            demo_list::block(name.as_str())
        )));
    }
    let mut plan = Plan::default();
    site.add_folder(&mut plan, "packs", "demos", name, &FILES)?;
    plan.generate(site.path("demos/.engine"), write_engine);
    let page = site.add_page(&mut plan, name, PAGE)?;
    let changes = plan.apply()?;

    let folder = site.path(&format!("demos/{name}"));
    Ok(format!(
        "{changes}\nNext steps:\n  \
         1. Run `{}`, and go to the page \"{}\" ({}).\n  \
         2. Edit the protocol in {}. The page reloads whenever you save.\n  \
         3. In {}, run `cargo test` to check the demo, and `cargo run --release -- hunt` to search for bugs.\n{}",
        site.serve_command(),
        name.title(),
        displayed(page),
        displayed(folder.join("src/lib.rs")),
        displayed(&folder),
        similar_demos(name),
    ))
}

/// Returns a paragraph about the built-in demos whose IDs share a word with `name`, if there are any.
fn similar_demos(name: &Name) -> String {
    let words: Vec<&str> = name.as_str().split('-').collect();
    let ids = demos::demos::REGISTRY.iter().map(|entry| entry.info().id);
    let similar: Vec<&str> = ids.filter(|id| id.split('-').any(|word| words.contains(&word))).collect();

    let Some(first) = similar.first() else { return String::new() };
    format!(
        "\nSimilar built-in demos need no code of your own: `{}`.\nRun `site-gen demos {first}` for a block to paste.\n",
        similar.join("`, `")
    )
}
