//! Tests the appearance of a site, and what surrounds a page's text.

mod accent;
mod announcements;
mod edit_links;
mod header_and_footer;
mod home_page;
mod last_updated;
mod layouts;
mod logo;
mod style_sheets;
mod templates;
