//! Tests how a site's configuration and sources are found and read.

mod content_folder;
mod encodings;
mod include_root;
mod misplaced_keys;
mod other_configs;
mod syntax_errors;
