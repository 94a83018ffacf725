//! Tests the output folder, and the files that a build generates besides pages.

mod folder;
mod incremental_builds;
mod markdown_copies;
mod not_found_page;
mod origin;
mod printable;
mod search_index;
mod sitemap;
mod social_cards;
