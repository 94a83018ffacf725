//! How is a file that is not Markdown read?
//!
//! In reading order:
//!
//! 1. `text` decodes any text file, and `lfs` recognizes the pointer that Git LFS may have left in its place.
//! 2. `values` parses TOML, JSON, and, with `yaml`, YAML.
//! 3. `date` parses dates.
//! 4. `javascript` reads lists and strings from JavaScript and TypeScript.

pub(crate) mod date;
pub(crate) mod javascript;
pub(crate) mod lfs;
pub(crate) mod text;
pub(crate) mod values;
pub(crate) mod yaml;
