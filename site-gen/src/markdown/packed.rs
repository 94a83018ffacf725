//! A document's body, encoded as bytes. As [`Piece`]s, a body is several times larger than its text, and a build needs
//! the pieces of only one page at a time.

use bytes::Bytes;
use pulldown_cmark::Event;
use serde::{Deserialize, Deserializer, Serialize};

use super::Piece;

/// The pieces of a document's body, serialized with `postcard`.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Packed(Bytes);

impl Packed {
    pub(super) fn of(pieces: &[Piece]) -> Self {
        let bytes = postcard::to_vec(pieces).expect("pieces are plain data");
        // Copy the bytes to release the vector's spare capacity.
        Self(Bytes::copy_from_slice(&bytes))
    }

    pub(super) fn pieces(&self) -> Vec<Piece> {
        postcard::from_bytes(&self.0).expect("this program has encoded them")
    }
}

/// Deserializes an event that doesn't borrow from the bytes.
pub(super) fn event<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Event<'static>, D::Error> {
    Event::deserialize(deserializer).map(Event::into_static)
}
