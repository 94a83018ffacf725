//! Which pages does the site have, and what is known about each?
//!
//! Read in this order:
//!
//! 1. `page` defines pages and folders.
//! 2. `folders` turns documents into pages in reading order, and `titles` names them.
//! 3. `categories` and `cascade` apply the settings of a folder or a section.
//! 4. `not_found` handles the author's 404 page, and `home_notes` explains a missing home page.
//! 5. `time` estimates how long a page takes, and `last_updated` finds the date of its last commit.
//! 6. `figure_names` names figures and the references to them, and `glossary` finds the terms that links preview.

pub(crate) mod cascade;
mod categories;
mod figure_names;
pub(super) mod folders;
pub(crate) mod glossary;
mod home_notes;
pub(crate) mod last_updated;
pub(super) mod not_found;
pub(super) mod page;
pub(super) mod time;
pub(super) mod titles;
