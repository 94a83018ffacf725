//! Building blocks that don't depend on Markdown or sites. Every other layer may import them.
//!
//! In reading order:
//!
//! 1. `execution`: How does a build run?
//! 2. `diagnostic`: How is a problem in the content reported?
//! 3. `files`: Which file does a path refer to?
//! 4. `formats`: How is a file that is not Markdown read?
//! 5. `locale`: What depends on a page's language?
//! 6. `web`: How are URLs, style sheets, and scripts handled?
//! 7. `catalog`: Which demos can a site use?
//! 8. `caching`: How are results reused?
//! 9. `output`: Where do the generated files go?

pub(crate) mod caching;
pub(crate) mod catalog;
pub(crate) mod diagnostic;
pub(crate) mod execution;
pub(crate) mod files;
pub(crate) mod formats;
pub(crate) mod locale;
pub(crate) mod output;
pub(crate) mod web;
