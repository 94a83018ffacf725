//! A document's body, encoded as bytes. As a tree, a body is several times larger than its text, and a build needs the
//! tree of only one page at a time.

use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::Node;

/// The nodes of a document's body, serialized with `postcard`.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in crate::markdown) struct Packed(Bytes);

impl Packed {
    pub(in crate::markdown) fn of(nodes: &[Node]) -> Self {
        let bytes = postcard::to_vec(nodes).expect("nodes are plain data");
        // Copy the bytes to release the vector's spare capacity.
        Self(Bytes::copy_from_slice(&bytes))
    }

    pub(in crate::markdown) fn nodes(&self) -> Vec<Node> {
        postcard::from_bytes(&self.0).expect("this program has encoded them")
    }
}
