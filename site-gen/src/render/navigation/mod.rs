//! How do readers find pages and headings?
//!
//! In reading order:
//!
//! 1. `book` renders the book layout's navigation.
//! 2. `ranges` shortens its long lists.
//! 3. `sidebar` renders the collapsible tree and the tabs.
//! 4. `outline` lists a page's headings.

pub(super) mod book;
pub(super) mod outline;
pub(super) mod ranges;
pub(super) mod sidebar;
