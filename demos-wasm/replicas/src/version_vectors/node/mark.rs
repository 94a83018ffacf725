//! An opaque label on each write. It has its own module, so that its value is private even to the protocol.

/// The ghost state's identifier for a write. Nodes pass it along with the cart but can't read it, so no versioning
/// mechanism can depend on it. It remains unique even if a client loses its write counter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Mark(u32);

impl Mark {
    /// Creates the identifier for a write from the sequence number of the request that caused the write.
    pub(crate) fn new(request: u32) -> Self {
        Self(request)
    }
}
