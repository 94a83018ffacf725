//! The ids of headings, figures and questions.

pub(super) mod block_kinds;
pub(super) mod captions;
pub(super) mod figure_ids;
pub(super) mod heading_texts;
pub(super) mod index;
pub(super) mod original_ids;
pub(super) mod question_ids;
pub(super) mod slug;
