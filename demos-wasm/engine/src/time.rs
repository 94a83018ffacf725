//! Simulated and real time, as separate types.

use std::iter::Sum;
use std::ops::{Add, AddAssign, Div, Mul, Sub, SubAssign};

macro_rules! microseconds {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
        pub struct $name(u64);

        impl $name {
            /// The start of a run, or no time.
            pub const ZERO: Self = Self(0);
            pub(crate) const MAX: Self = Self(u64::MAX);

            /// Converts from microseconds.
            pub const fn from_micros(microseconds: u64) -> Self {
                Self(microseconds)
            }

            /// Converts from milliseconds.
            pub const fn from_millis(milliseconds: u64) -> Self {
                Self(milliseconds * 1_000)
            }

            /// The number of microseconds.
            pub const fn micros(self) -> u64 {
                self.0
            }

            /// The difference, or zero if `other` is larger.
            pub fn saturating_sub(self, other: Self) -> Self {
                Self(self.0.saturating_sub(other.0))
            }
        }

        impl Add for $name {
            type Output = Self;
            fn add(self, other: Self) -> Self {
                Self(self.0 + other.0)
            }
        }

        impl Sub for $name {
            type Output = Self;
            fn sub(self, other: Self) -> Self {
                Self(self.0 - other.0)
            }
        }

        impl Mul<u64> for $name {
            type Output = Self;
            fn mul(self, factor: u64) -> Self {
                Self(self.0 * factor)
            }
        }

        impl Div<u64> for $name {
            type Output = Self;
            fn div(self, divisor: u64) -> Self {
                Self(self.0 / divisor)
            }
        }
    };
}

microseconds! {
    /// An instant or a duration in the simulation, in microseconds. Events happen at whole milliseconds, but a frame shows the
    /// time between them.
    SimTime
}

microseconds! {
    /// A duration that passes for the reader, in microseconds. Playback measures it at the speed 1×.
    RealTime
}

impl SimTime {
    /// The smallest difference between two times.
    pub(crate) const RESOLUTION: Self = Self(1);
}

impl AddAssign for RealTime {
    fn add_assign(&mut self, other: Self) {
        self.0 += other.0;
    }
}

impl SubAssign for RealTime {
    fn sub_assign(&mut self, other: Self) {
        self.0 -= other.0;
    }
}

impl Sum for RealTime {
    fn sum<I: Iterator<Item = Self>>(times: I) -> Self {
        times.fold(Self::ZERO, Add::add)
    }
}

/// A speed of playback: `simulated` passes in `real`.
#[derive(Debug, Clone, Copy)]
pub(crate) struct TimeScale {
    pub(crate) simulated: SimTime,
    pub(crate) real: RealTime,
}

impl TimeScale {
    /// The simulated time that passes in this much real time.
    pub(crate) fn simulated_in(self, real: RealTime) -> SimTime {
        SimTime(real.0.saturating_mul(self.simulated.0) / self.real.0)
    }
}
