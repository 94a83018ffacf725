//! How steps and messages look: plain data that records carry, for whoever draws them.

/// How a node's line looks from some step on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lane {
    /// Class of the line, such as `leader`.
    pub class: &'static str,
    /// Written on the line where it changes, such as `term 3`.
    pub label: String,
}

/// How a message looks, in every view.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct MessageMark {
    /// Class, such as `vote`.
    pub class: &'static str,
    /// A few characters; empty for routine traffic, which is drawn small.
    pub label: String,
}
