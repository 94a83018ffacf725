//! A document's body as bytes. As [`Piece`]s it is several times as large as its text, and a build needs those of one page at a time.

use bytes::Bytes;
use pulldown_cmark::Event;
use serde::{Deserialize, Deserializer, Serialize};

use super::Piece;

/// Encoded pieces.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Packed(Bytes);

impl Packed {
    pub(super) fn of(pieces: &[Piece]) -> Self {
        let bytes = postcard::to_allocvec(pieces).expect("pieces are plain data");
        // A copy has no spare room.
        Self(Bytes::copy_from_slice(&bytes))
    }

    pub(super) fn pieces(&self) -> Vec<Piece> {
        postcard::from_bytes(&self.0).expect("this program has encoded them")
    }
}

/// Reads an event that doesn't borrow from the bytes.
pub(super) fn event<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Event<'static>, D::Error> {
    Event::deserialize(deserializer).map(Event::into_static)
}
