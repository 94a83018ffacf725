//! How a demo describes a message.

use crate::scene::drawing::{Color, Point, Token};

/// How much attention a message deserves, from most to least. It decides the size, not the presence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Prominence {
    Payload,
    Reply,
    Routine,
}

/// The appearance of a message on its wire; see [`Drawing::messages`](crate::scene::drawing::Drawing::messages).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct MessageStyle {
    pub(crate) prominence: Prominence,
    /// `None` for a dot.
    pub(crate) token: Option<Token>,
    /// The replacement for `token` in a guided run.
    pub(crate) guided_token: Option<Option<Token>>,
    pub(crate) ends: Option<[Point; 2]>,
    pub(crate) color: Option<Color>,
    pub(crate) is_hollow: bool,
    pub(crate) is_fragment: bool,
    pub(crate) is_in_focus: Option<bool>,
    pub(crate) keeps_payload: bool,
    /// For a message on a direct path, the thousandths of that path that it skips.
    pub(crate) head_start: Option<i64>,
    pub(crate) is_omitted: bool,
}

impl MessageStyle {
    /// A message that carries something worth reading, such as a request or a log entry.
    pub fn payload(token: Token) -> Self {
        Self { prominence: Prominence::Payload, color: token.color, token: Some(token), ..Self::routine() }
    }

    /// A small part of a payload, such as one letter. Fragments that would cover each other are drawn as one row.
    pub fn fragment(token: Token) -> Self {
        Self { is_fragment: true, ..Self::payload(token) }
    }

    /// A short reply, such as the check mark of an acknowledgment. In a stack, a payload covers it.
    pub fn reply(token: Token) -> Self {
        Self { prominence: Prominence::Reply, ..Self::payload(token) }
    }

    /// Periodic traffic, such as a heartbeat, which is drawn as a dot.
    pub fn routine() -> Self {
        Self {
            prominence: Prominence::Routine,
            token: None,
            guided_token: None,
            ends: None,
            color: None,
            is_hollow: false,
            is_fragment: false,
            is_in_focus: None,
            keeps_payload: false,
            head_start: None,
            is_omitted: false,
        }
    }

    /// The reply to periodic traffic, which is drawn as a hollow dot.
    pub fn routine_reply() -> Self {
        Self { is_hollow: true, ..Self::routine() }
    }

    /// Sets the color of the dot and the trail. The default is the token's color, or else the sender's.
    #[must_use]
    pub fn color(self, color: Color) -> Self {
        Self { color: Some(color), ..self }
    }

    /// Draws the message as this token in a guided run, or as a dot for `None`. For example, a heartbeat needs a token
    /// only while a note is about it.
    #[must_use]
    pub fn with_guided_token(self, token: impl Into<Option<Token>>) -> Self {
        Self { guided_token: Some(token.into()), ..self }
    }

    /// Keeps the payload, faded against the receiver, for as long as a guided run shows the delivered message's arrow.
    /// Use it if the receiver doesn't show the message's effect.
    #[must_use]
    pub fn keep_payload(self) -> Self {
        Self { keeps_payload: true, ..self }
    }

    /// Sends the message from one point to another, instead of along its wire.
    #[must_use]
    pub fn between(self, from: impl Into<Point>, to: impl Into<Point>) -> Self {
        Self { ends: Some([from.into(), to.into()]), ..self }
    }

    /// Like [`MessageStyle::between`], for a scene that draws the arrows of delivered messages itself. The message passes
    /// over anything, in guided runs too, and a routine one is a small dot without a path. It starts `head_start`
    /// thousandths along the way, so that it is clear of its source at a pause. Not a stable interface.
    #[doc(hidden)]
    #[must_use]
    pub fn direct(self, from: Point, to: Point, head_start: i64) -> Self {
        Self { head_start: Some(head_start), ..self.between(from, to) }
    }

    /// A lost message that isn't drawn, because the scene shows that one of its nodes is offline. Not a stable interface.
    #[doc(hidden)]
    pub fn omitted() -> Self {
        Self { is_omitted: true, ..Self::routine() }
    }

    /// States whether a guided run's notes are about this message. A guided run omits a message that is out of focus.
    /// It keeps one that is in focus after it has ended: crossed out where it was lost, or as a pale arrow with its
    /// payload faded against the receiver. For the arrow alone, use [`MessageStyle::routine`]. Free play draws every
    /// message in flight, whatever its focus.
    #[must_use]
    pub fn in_focus(self, is_in_focus: bool) -> Self {
        Self { is_in_focus: Some(is_in_focus), ..self }
    }
}

/// A token is a payload, and a message without one is routine.
impl From<Option<Token>> for MessageStyle {
    fn from(token: Option<Token>) -> Self {
        token.map_or_else(Self::routine, Self::payload)
    }
}
