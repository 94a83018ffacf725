//! Tests a site's own components, in `templates/components/`.

mod body;
mod calls;
mod escaping;
mod limits;
mod marked_text;
mod migrated_sites;
mod names;
mod placement;
