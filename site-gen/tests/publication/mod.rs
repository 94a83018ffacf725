//! Tests which pages, files, and text are published, and which stay private.

mod attachment_names;
mod attachments;
mod damaged_markers;
mod drafts;
mod hidden_text;
mod hidden_text_near_code;
mod hiding_markers;
mod lfs_pointers;
mod migrated_exclusions;
mod page_selection;
mod privacy_flags;
mod static_files;
mod theme_files;
mod undecided;
mod unlisted_pages;
mod withhold;
