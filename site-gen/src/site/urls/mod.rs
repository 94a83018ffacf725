//! Which URLs lead to a page?
//!
//! A page gets its initial URL when `pages::folders` creates it. For what happens afterward, read:
//!
//! 1. `url_conflicts` handles pages, files and aliases that have the same URL, and converts URLs to slugs.
//! 2. `redirects` keeps a page's old URLs working.
//! 3. `moved_content` forwards anchors and share links to the pages that now have their content.
//! 4. `url_style` formats URLs for the host.

pub(crate) mod moved_content;
pub(super) mod redirects;
mod url_conflicts;
pub(crate) mod url_style;
