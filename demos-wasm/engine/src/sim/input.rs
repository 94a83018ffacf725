//! The simulator's own type for everything that is applied to a run from outside.
//!
//! [`Intervention`] cannot gain variants without breaking demos that match on it. So the simulator works with
//! [`Input`], and converts at its boundary. To add an instruction, add a variant to [`Input`] and to
//! [`Directive`], which is non-exhaustive, and follow the compiler's errors. Also give it an unused letter in [`Code::input`].

use std::fmt;

use super::command::CommandId;
use super::intervention::Intervention;
use super::process::NodeId;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Input {
    /// A fault, a repair, or a request. Never the carrier of another input.
    Intervene(Intervention),
    Seed(NodeId, u64),
    Recovered,
    Deadline,
}

/// An instruction to the simulator. Convert it with `into` to apply it to a run; [`Intervention::directive`] converts it back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Directive {
    /// Sets the seed of the node's next step, which determines that step's choices and random numbers.
    Seed(NodeId, u64),
    /// Marks the end of all faults, and starts the time bound of the liveness property.
    Recovered,
    /// Evaluates the liveness property. This directive can be applied only after the time bound has passed.
    Deadline,
}

/// An instruction outside the simulator: its letter in links, and its arguments. A link writes it as `n` or `q3-17`.
#[derive(Clone, Copy)]
pub(super) struct Code(u8, Option<(NodeId, u64)>);

impl Input {
    /// The instruction's code, or else the public intervention that this input is, which has its own encoding.
    pub(super) fn code(self) -> Result<Code, Intervention> {
        match self {
            Self::Intervene(what) => Err(what),
            Self::Seed(node, seed) => Ok(Code(b'q', Some((node, seed)))),
            Self::Recovered => Ok(Code(b'n', None)),
            Self::Deadline => Ok(Code(b'i', None)),
        }
    }
}

impl Code {
    pub(super) fn input(self) -> Option<Input> {
        match self {
            Self(b'q', Some((node, seed))) => Some(Input::Seed(node, seed)),
            Self(b'n', None) => Some(Input::Recovered),
            Self(b'i', None) => Some(Input::Deadline),
            Self(..) => None,
        }
    }

    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut characters = text.chars();
        let letter = u8::try_from(characters.next()?).ok()?;
        if characters.as_str().is_empty() {
            return Some(Self(letter, None));
        }
        let (node, number) = characters.as_str().split_once('-')?;
        Some(Self(letter, Some((NodeId(node.parse::<u8>().ok()?.checked_sub(1)?), number.parse().ok()?))))
    }
}

impl fmt::Display for Code {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}", char::from(self.0))?;
        self.1.map_or(Ok(()), |(node, number)| write!(formatter, "{}-{number}", u64::from(node.0) + 1))
    }
}

/// In the public API, an instruction travels in the ID of a request that no demo can construct.
impl From<Input> for Intervention {
    fn from(input: Input) -> Self {
        let Code(letter, arguments) = match input.code() {
            Ok(code) => code,
            Err(what) => return what,
        };
        let (node, number) = arguments.unwrap_or((NodeId(0), 0));
        // The payload has the number in bytes 0 to 7, followed by the node, the letter, and whether there are arguments.
        // The last is a single bit, so that makes 81 of the 84 bits that a reserved ID holds.
        let mut bytes = u128::from(number).to_le_bytes();
        bytes[8..11].copy_from_slice(&[node.0, letter, u8::from(arguments.is_some())]);
        Self::Request(NodeId(0), CommandId::reserved(u128::from_le_bytes(bytes)))
    }
}

impl From<Intervention> for Input {
    fn from(what: Intervention) -> Self {
        // Only a request with a reserved ID carries an instruction. Anything else is an ordinary intervention.
        let carried = || {
            let Intervention::Request(_, command) = what else { return None };
            let [number @ .., node, letter, has_arguments, _, _, _, _, _] =
                command.reserved_payload()?.to_le_bytes();
            Code(letter, (has_arguments == 1).then(|| (NodeId(node), u64::from_le_bytes(number)))).input()
        };
        carried().unwrap_or(Self::Intervene(what))
    }
}

impl From<Directive> for Intervention {
    fn from(directive: Directive) -> Self {
        Self::from(match directive {
            Directive::Seed(node, seed) => Input::Seed(node, seed),
            Directive::Recovered => Input::Recovered,
            Directive::Deadline => Input::Deadline,
        })
    }
}

impl Intervention {
    /// The directive that this intervention stores, if any.
    pub fn directive(self) -> Option<Directive> {
        match Input::from(self) {
            Input::Intervene(_) => None,
            Input::Seed(node, seed) => Some(Directive::Seed(node, seed)),
            Input::Recovered => Some(Directive::Recovered),
            Input::Deadline => Some(Directive::Deadline),
        }
    }
}

/// Formats the directive for a share link: `q3-17` (node 3, seed 17), `n` (recovered), or `i` (deadline).
impl fmt::Display for Directive {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        Intervention::from(*self).fmt(formatter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directive_survives_a_link() {
        for (directive, text) in [
            (Directive::Seed(NodeId(2), 17), "q3-17"),
            (Directive::Seed(NodeId::client(63), u64::MAX), "q128-18446744073709551615"),
            (Directive::Recovered, "n"),
            (Directive::Deadline, "i"),
        ] {
            assert_eq!(Intervention::from(directive).to_string(), text);
            assert_eq!(text.parse::<Intervention>().unwrap().directive(), Some(directive));
        }
        for text in ["q", "q1", "q0-1", "q1--1", "q1-18446744073709551616", "n1", "i-"] {
            assert!(text.parse::<Intervention>().is_err(), "{text}");
        }
    }

    #[test]
    fn no_request_is_mistaken_for_a_directive() {
        let Intervention::Request(node, reserved) = Directive::Deadline.into() else { unreachable!() };
        assert_eq!(CommandId::read(reserved.as_str()), None);
        for word in ["", "n", "000000000000000"] {
            assert_eq!(Intervention::Request(node, CommandId::new(word)).directive(), None);
        }
    }
}
