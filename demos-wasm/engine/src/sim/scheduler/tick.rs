//! Virtual time, in whole milliseconds.

use std::fmt;

use crate::time::SimTime;

/// Virtual time since the start of the run, in milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Tick(pub u64);

impl Tick {
    /// The same instant, at the resolution of frames.
    #[doc(hidden)]
    pub fn time(self) -> SimTime {
        SimTime::from_millis(self.0)
    }
}

impl SimTime {
    /// Rounds down to a whole millisecond.
    pub(crate) fn tick(self) -> Tick {
        Tick(self.micros() / 1_000)
    }
}

/// Formats the time for readers: `187 ms`, `55 s`, `5 min 55 s`.
impl fmt::Display for Tick {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = self.0 / 1_000;
        match (seconds / 60, seconds % 60) {
            (0, 0..10) => write!(formatter, "{} ms", self.0),
            (0, seconds) => write!(formatter, "{seconds} s"),
            (minutes, 0) => write!(formatter, "{minutes} min"),
            (minutes, seconds) => write!(formatter, "{minutes} min {seconds} s"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shorter_times_are_formatted_more_precisely() {
        for (time, words) in [
            (187, "187 ms"),
            (9_999, "9999 ms"),
            (10_000, "10 s"),
            (55_432, "55 s"),
            (60_000, "1 min"),
            (354_960, "5 min 54 s"),
        ] {
            assert_eq!(Tick(time).to_string(), words);
        }
    }
}
