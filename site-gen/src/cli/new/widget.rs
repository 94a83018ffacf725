//! `site-gen new widget`: a starter crate that draws on a canvas.

use site_gen::Error;
use site_gen::internal::{WASM_BINDGEN, displayed};

use super::name::Name;
use super::plan::Plan;
use super::site::Site;

/// The files of the crate. `cargo package` would skip the templates if one of them were named `Cargo.toml`.
const FILES: [(&str, &str); 3] = [
    (".gitignore", "/target\n"),
    ("Cargo.toml", include_str!("../../../scaffolds/widget/Cargo.toml.in")),
    ("src/lib.rs", include_str!("../../../scaffolds/widget/src/lib.rs.in")),
];

const PAGE: &str = include_str!("../../../scaffolds/widget/page.md.in");
const FALLBACK: &str = include_str!("../../../scaffolds/widget/fallback.svg");

/// Creates a widget's crate, its entry in `site.toml`, a page and a fallback image. Returns the text to print.
pub(super) fn create(site: &Site, name: &Name) -> Result<String, Error> {
    let mut plan = Plan::default();
    site.add_folder(&mut plan, "widgets", "widgets", name, &FILES)?;
    let page = site.add_page(&mut plan, name, PAGE)?;
    let image = page.with_extension("svg");
    super::site::require_absent(&image)?;
    plan.create(image, FALLBACK.to_owned());
    let changes = plan.apply()?;

    Ok(format!(
        "{changes}\nNext steps:\n  \
         1. Install the tools, unless you have them:\n       \
              rustup target add wasm32-unknown-unknown\n       \
              cargo install wasm-pack --locked\n       \
              cargo install wasm-bindgen-cli --version {WASM_BINDGEN} --locked\n  \
         2. Run `{}`, and go to the page \"{}\" ({}).\n  \
         3. Edit {}. The page reloads whenever you save.\n",
        site.serve_command(),
        name.title(),
        displayed(page),
        displayed(site.path(&format!("widgets/{name}/src/lib.rs"))),
    ))
}
