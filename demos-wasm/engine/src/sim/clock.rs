//! A node's local clock, which can have an offset and can run fast or slow.

use super::scheduler::Tick;

/// Maps real (simulated) time to a node's local time, using an offset and a rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Clock {
    /// The real time of the last rate change.
    since: Tick,
    /// The local time at `since`, in milliseconds; may be negative.
    shown: i64,
    /// The rate, in percent of real time.
    rate: u16,
}

impl Default for Clock {
    fn default() -> Self {
        Self { since: Tick(0), shown: 0, rate: 100 }
    }
}

impl Clock {
    /// The minimum rate, in percent.
    pub(crate) const SLOWEST: u16 = 10;
    /// The maximum rate, in percent.
    pub(crate) const FASTEST: u16 = 1_000;

    /// The rate, in percent of real time.
    pub(crate) fn rate(self) -> u16 {
        self.rate
    }

    /// The local time at `now`, in milliseconds; never below 0.
    pub fn read(self, now: Tick) -> u64 {
        u64::try_from(self.signed(now)).unwrap_or(0)
    }

    /// The offset from real time, in milliseconds; negative if the clock is behind.
    pub(crate) fn ahead(self, now: Tick) -> i64 {
        self.signed(now) - i64::try_from(now.0).unwrap_or(i64::MAX)
    }

    /// Returns a short label for the clock's rate or offset, or an empty string if the clock is correct.
    pub(crate) fn fault_label(self, now: Tick) -> String {
        let rate = self.rate();
        if rate != 100 {
            let (whole, tenths) = (rate / 100, rate % 100 / 10);
            return if tenths == 0 { format!("×{whole}") } else { format!("×{whole}.{tenths}") };
        }
        let ahead = self.ahead(now);
        if ahead > 0 {
            format!("+{ahead} ms")
        } else if ahead < 0 {
            format!("−{} ms", -ahead)
        } else {
            String::new()
        }
    }

    fn signed(self, now: Tick) -> i64 {
        let passed = (now.0 - self.since.0) * u64::from(self.rate) / 100;
        self.shown + i64::try_from(passed).unwrap_or(i64::MAX)
    }

    /// Converts a local duration to a real duration, both in milliseconds.
    pub fn real(self, local: u64) -> u64 {
        local * 100 / u64::from(self.rate)
    }

    /// Sets the rate from `now` on, in percent. The caller must keep it between [`Self::SLOWEST`] and [`Self::FASTEST`].
    pub(crate) fn set_rate(&mut self, now: Tick, percent: u16) {
        *self = Self { since: now, shown: self.signed(now), rate: percent };
    }

    /// Moves the clock forward, or backward if `milliseconds` is negative.
    pub(crate) fn jump(&mut self, milliseconds: i64) {
        self.shown += milliseconds;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fast_clock_gains_and_keeps_what_it_gained() {
        let mut clock = Clock::default();
        clock.set_rate(Tick(1_000), 200);
        assert_eq!(clock.read(Tick(1_500)), 2_000);
        clock.set_rate(Tick(1_500), 100);
        assert_eq!(clock.read(Tick(1_600)), 2_100);
    }

    #[test]
    fn a_slow_clock_makes_a_timeout_longer() {
        let mut clock = Clock::default();
        clock.set_rate(Tick(0), 50);
        assert_eq!(clock.real(150), 300);
    }

    #[test]
    fn a_clocks_fault_is_a_rate_or_else_an_offset() {
        let mut clock = Clock::default();
        assert_eq!(clock.fault_label(Tick(5)), "");
        clock.jump(300);
        assert_eq!(clock.fault_label(Tick(5)), "+300 ms");
        clock.jump(-330);
        assert_eq!(clock.fault_label(Tick(5)), "−30 ms");
        for (rate, words) in [(200, "×2"), (110, "×1.1"), (50, "×0.5")] {
            clock.set_rate(Tick(5), rate);
            assert_eq!(clock.fault_label(Tick(9)), words);
        }
    }
}
