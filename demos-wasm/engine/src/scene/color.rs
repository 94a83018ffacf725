//! The palette of drawings.

/// A color of the theme. Every color is legible as text in both the light and the dark theme.
///
/// The first five colors identify actors and their data. The others have the same meaning in every demo.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Color {
    /// The first actor.
    Blue,
    /// The second actor.
    Gold,
    /// The third actor.
    Purple,
    /// The fourth actor, or a leader.
    Teal,
    /// The fifth actor.
    Pink,
    /// Ordinary text and infrastructure.
    #[default]
    Ink,
    /// Secondary text, and data that is old or has no owner.
    Gray,
    /// Success: an acknowledgment, a quorum, or a commit.
    Green,
    /// Failure: a violation, a rejection, or a loss.
    Red,
}

impl Color {
    /// The color of the actor with this index, starting at 0. The colors repeat after five.
    pub const fn nth(index: usize) -> Self {
        [Self::Blue, Self::Gold, Self::Purple, Self::Teal, Self::Pink][index % 5]
    }

    /// The CSS class that sets `color`, in drawings and in the narration.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Blue => "c-blue",
            Self::Gold => "c-gold",
            Self::Purple => "c-purple",
            Self::Teal => "c-teal",
            Self::Pink => "c-pink",
            Self::Ink => "c-ink",
            Self::Gray => "c-gray",
            Self::Green => "c-green",
            Self::Red => "c-red",
        }
    }
}
