//! How are URLs, HTML text, style sheets, and scripts handled?
//!
//! In reading order:
//!
//! 1. `url` recognizes and decodes URLs.
//! 2. `allow_list` lists the external hosts that pages may load from.
//! 3. `asset_manifest` lists the published scripts and style sheets, with their sources.
//! 4. `css_tokens` reads style sheets for the next three. `minify` removes comments and indentation, and `script_spaces` the spaces in the built-in scripts.
//! 5. `css_fallback` adds fallbacks for older browsers.
//! 6. `css` finds the files and values in a style sheet.
//! 7. `color` computes contrast.
//! 8. `html` escapes text.

pub(crate) mod allow_list;
pub(crate) mod asset_manifest;
pub(crate) mod color;
pub(crate) mod css;
pub(crate) mod css_fallback;
mod css_tokens;
pub(crate) mod html;
pub(crate) mod minify;
#[cfg(test)]
mod script_spaces;
pub(crate) mod url;
