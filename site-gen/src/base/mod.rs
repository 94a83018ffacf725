//! Building blocks that know nothing about Markdown or sites. Every other layer may import them.

pub(crate) mod allow_list;
pub(crate) mod catalog;
pub(crate) mod color;
pub(crate) mod css;
pub(crate) mod diagnostic;
pub(crate) mod disk_cache;
pub(crate) mod error;
pub(crate) mod glob;
pub(crate) mod guard;
pub(crate) mod hash;
pub(crate) mod images;
pub(crate) mod javascript;
pub(crate) mod language;
pub(crate) mod minify;
pub(crate) mod options;
pub(crate) mod output;
pub(crate) mod pack_file;
pub(crate) mod parallel;
pub(crate) mod path;
pub(crate) mod progress;
pub(crate) mod rules;
pub(crate) mod text;
pub(crate) mod typography;
pub(crate) mod url;
pub(crate) mod values;
pub(crate) mod words;
