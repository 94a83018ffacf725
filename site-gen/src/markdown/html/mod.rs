//! Raw HTML in Markdown: the tokenizer, and the allowlists that decide what is published.

mod elements;
mod sanitize;
#[cfg(test)]
mod tests;
mod tokenizer;

pub(super) use self::elements::{
    Verdict, diagnostic_group, end_is_optional, ends, is_document_structure, is_heading, is_opaque,
    is_phrasing, is_presentation, is_void, verdict,
};
pub(crate) use self::sanitize::is_harmless_address;
pub(super) use self::sanitize::{allowed_attributes, clean, has_behavior};
pub(super) use self::tokenizer::{Tag, Token, end_tag_names, tokens, unescaped};
