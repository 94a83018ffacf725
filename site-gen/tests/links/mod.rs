//! Tests how links and images find their targets.

mod anchors;
mod dead_links;
mod external;
mod image_lookup;
mod lookup;
mod migrated_links;
mod remote_images;
mod repository;
mod suggestions;
mod wiki_links;
