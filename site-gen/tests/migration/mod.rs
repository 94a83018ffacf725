//! Tests the settings and syntax of other generators. Their links, URLs, sidebars, and exclusions are with those
//! subjects.

mod adapters;
mod branding;
mod lost_content;
mod mdx_and_vue;
mod mkdocs_plugins;
mod shortcodes;
mod unsupported_settings;
mod variables_and_macros;
