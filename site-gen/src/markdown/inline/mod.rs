//! Extensions of the syntax within a paragraph.

pub(super) mod abbreviations;
pub(super) mod attributes;
pub(super) mod emphasis;
pub(super) mod image_layout;
pub(super) mod literal_chars;
pub(super) mod marks;
