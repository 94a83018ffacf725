//! A demo's playback settings.

use crate::order::in_order;
use crate::sim::Links;
use crate::time::{RealTime, SimTime, TimeScale};

/// The factor by which a [countdown](Pace::with_countdowns) is slower than real time.
const COUNTDOWN_SLOWDOWN: u64 = 20;

/// How fast a demo plays at 1×. It changes only the presentation, so seeds and links are not affected.
///
/// ```
/// use demos_engine::lesson::Pace;
///
/// // For gossip, where the routine traffic is what readers came to see.
/// const PACE: Pace = Pace::NORMAL.with_speed(300).with_hold(400).without_fast_forward();
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pace {
    /// The playback speed, as a percentage of the normal speed.
    speed: u64,
    /// The time for which playback waits after an important step.
    pub(crate) hold: RealTime,
    /// The longest stretch of routine steps that is played in full.
    pub(crate) routine_max: RealTime,
    /// The greatest factor by which fast-forwarding shortens a routine period.
    pub(crate) speedup_max: u64,
    /// The time that a typical message takes in free play.
    flight: RealTime,
    /// The longest wait that free play shows at its constant speed.
    pub(crate) wait_max: RealTime,
    /// The longest time that a guided run spends on a wait between two steps, to show the timers running down.
    countdown_max: RealTime,
}

impl Pace {
    /// The default pace. In a guided run, a message is in flight for at least 1.2 s, playback waits 2 s after an important
    /// step, and routine periods longer than 2.4 s are fast-forwarded. Free play runs at the constant speed at which a
    /// typical message takes 1 s, and speeds up during waits longer than 4 s.
    pub const NORMAL: Self = Self {
        speed: 100,
        hold: RealTime::from_millis(2_000),
        routine_max: RealTime::from_millis(2_400),
        speedup_max: u64::MAX,
        flight: RealTime::from_millis(1_000),
        wait_max: RealTime::from_millis(4_000),
        countdown_max: RealTime::ZERO,
    };

    /// The constant speed of free play, as the simulated and the real duration of a typical message.
    pub(crate) fn typical_flight(self, links: &Links) -> TimeScale {
        let pairs =
            links.roster.ids().flat_map(|a| links.roster.ids().filter(move |b| *b != a).map(move |b| (a, b)));
        let delays = in_order(pairs.map(|(a, b)| links.get(a, b).typical_delay()), |delay| *delay);

        // A single node has no links.
        let median = delays.get(delays.len() / 2).copied().unwrap_or(SimTime::from_millis(1));
        TimeScale { simulated: median, real: self.flight * 100 / self.speed }
    }

    /// Converts a duration at the normal speed to this pace's speed, rounding up.
    pub(crate) fn scale(self, duration: RealTime) -> RealTime {
        RealTime::from_micros((duration.micros() * 100).div_ceil(self.speed))
    }

    /// The least time in which a guided run plays a wait between two steps.
    pub(crate) fn countdown(self, wait: SimTime) -> RealTime {
        RealTime::from_micros(wait.micros().saturating_mul(COUNTDOWN_SLOWDOWN)).min(self.countdown_max)
    }

    /// Gives a guided run up to this many milliseconds for a wait between two steps, so that readers can watch timers run
    /// down. Not a stable interface.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_countdowns(self, milliseconds: u16) -> Self {
        Self { countdown_max: RealTime::from_millis(milliseconds as u64), ..self }
    }

    /// Sets how long a typical message takes in free play, in milliseconds. A typical message has the median of the
    /// links' delays.
    ///
    /// # Panics
    /// If the time is not between 100 and 5,000. In a constant, that is a compile error.
    #[must_use]
    pub const fn with_flight_time(self, milliseconds: u16) -> Self {
        assert!(
            100 <= milliseconds && milliseconds <= 5_000,
            "the flight time must be between 100 and 5000 ms"
        );
        Self { flight: RealTime::from_millis(milliseconds as u64), ..self }
    }

    /// Lets free play speed up only if the next event would take longer than this to arrive, in milliseconds. An episode
    /// that would wait for over eight seconds speeds up in any case.
    #[must_use]
    pub const fn with_speedup_after(self, milliseconds: u16) -> Self {
        Self { wait_max: RealTime::from_millis(milliseconds as u64), ..self }
    }

    /// Sets the speed of messages and routine steps, as a percentage of the normal speed.
    ///
    /// # Panics
    /// If `percent` is not between 10 and 2,000. In a constant, that is a compile error.
    #[must_use]
    pub const fn with_speed(self, percent: u16) -> Self {
        assert!(10 <= percent && percent <= 2_000, "the speed must be between 10 and 2000 percent");
        Self { speed: percent as u64, ..self }
    }

    /// Sets how long playback waits after a step that `explain!` describes, in milliseconds. Cues always pause.
    #[must_use]
    pub const fn with_hold(self, milliseconds: u16) -> Self {
        Self { hold: RealTime::from_millis(milliseconds as u64), ..self }
    }

    /// Fast-forwards routine steps only if they would take longer than this to watch, in milliseconds.
    #[must_use]
    pub const fn with_fast_forward_after(self, milliseconds: u16) -> Self {
        Self { routine_max: RealTime::from_millis(milliseconds as u64), ..self }
    }

    /// Fast-forwards slowly enough for readers to see a trend in the routine steps, such as a growing queue.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_time_lapse(self) -> Self {
        Self { speedup_max: 6, ..self }
    }

    /// Disables fast-forwarding, so that every routine step is played.
    #[must_use]
    pub const fn without_fast_forward(self) -> Self {
        Self { routine_max: RealTime::MAX, ..self }
    }
}
