//! Pages that wait for their calls. All times are in microseconds, and no float decides any.

use crate::sim::Rng;

/// Pages that are shown at a time.
pub const PAGES: u64 = 2_000;

/// A call is slow when its answer takes so much longer than its way.
const SLOW: u64 = 500_000;
/// What a server has to do for a request: this at least, and up to so much more. Most need little more than the least.
const WORK: (u64, u64) = (5_000, 20_000);
/// The same on average.
const WORK_MEAN: u64 = WORK.0 + WORK.1 / 4;
/// What holds up a slow request, such as a collection of garbage: this at least, and up to so much more. Nobody works meanwhile.
const PAUSE: (u64, u64) = (800_000, 400_000);

/// A page, and the servers that it asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Page {
    /// How many calls it makes, each to another server; at least one.
    pub calls: u64,
    /// How far away the servers are.
    pub distance_km: u64,
    /// Whether each call waits for the answer to the one before.
    pub is_in_turn: bool,
    /// Requests in a hundred that are slow.
    pub slow_percent: u64,
    /// Whether all servers are slow at the same moments, and not each by chance.
    pub is_together: bool,
    /// How busy servers are as long as nobody is asked twice; more than 0.
    pub busy_percent: u64,
    /// A second server is asked, too, when there is no answer after so long; none: never.
    pub hedge_after: Option<u64>,
}

/// A page that was loaded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Loaded {
    /// How long it took.
    pub time: u64,
    /// Whether any of its calls was slow.
    pub is_slow: bool,
}

/// One call of a page load. Times count from the start of that load.
#[derive(Debug, Clone, Copy)]
pub(super) struct Call {
    pub(super) start: u64,
    /// When the earliest response arrived.
    pub(super) end: u64,
    /// When the first server responded. This is later than `end` if the hedged request won.
    pub(super) first_end: u64,
    /// When a hedged request was sent.
    pub(super) hedged_at: Option<u64>,
    pub(super) is_slow: bool,
}

impl Page {
    /// The way to a server and back for light in glass fibre: 1 ms for every 100 km.
    pub fn way(&self) -> u64 {
        self.distance_km * 10
    }

    /// What the page needs for its ways alone.
    pub fn floor(&self) -> u64 {
        if self.is_in_turn { self.calls * self.way() } else { self.way() }
    }

    /// Loads the page `count` times.
    pub fn load(&self, seed: u64, count: u64) -> Vec<Loaded> {
        self.simulate(seed, count, |_, _| {})
    }

    /// The calls of the page load with this index in [`Page::load`].
    pub(super) fn trace(&self, seed: u64, index: u64) -> Vec<Call> {
        let mut calls = Vec::new();
        self.simulate(seed, index + 1, |number, call| calls.extend((number == index).then_some(call)));
        calls
    }

    /// Loads the page `count` times, and passes each call to `observe` with the index of its page load.
    fn simulate(&self, seed: u64, count: u64, mut observe: impl FnMut(u64, Call)) -> Vec<Loaded> {
        let seeds = Rng::new(seed);
        let interval = WORK_MEAN * 100 / self.busy_percent;
        // The work that servers have left when the next page load arrives (Lindley 1952).
        let mut queue = 0;
        let load = |number| {
            // Separate generators keep the first requests the same with and without hedging.
            let [mut first, mut second] = [0, 1].map(|which| Rng::new(seeds.apart(2 * number + which)));
            let is_slow_moment = self.is_slow(second.bits());
            let (mut page, mut work) = (Loaded { time: 0, is_slow: false }, 0);
            for _ in 0..self.calls {
                let (mut time, effort) = self.request(first.bits(), is_slow_moment);
                (time, work) = (time + queue, work + effort);
                let first_response = self.way() + time;
                let hedged_after = self.hedge_after.filter(|delay| first_response > *delay);
                if let Some(delay) = hedged_after {
                    let (other, effort) = self.request(second.bits(), is_slow_moment);
                    (time, work) = (time.min(delay + queue + other), work + effort);
                }
                let is_slow = time >= SLOW;
                let start = if self.is_in_turn { page.time } else { 0 };
                let end = start + self.way() + time;
                let hedged_at = hedged_after.map(|delay| start + delay);
                observe(number, Call { start, end, first_end: start + first_response, hedged_at, is_slow });
                page = Loaded { time: page.time.max(end), is_slow: page.is_slow || is_slow };
            }
            queue = (queue + work / self.calls).saturating_sub(interval);
            page
        };
        (0..count).map(load).collect()
    }

    /// How long a server takes for a request when it comes to it, and how much of that is work.
    fn request(&self, drawn: u64, is_slow_moment: bool) -> (u64, u64) {
        let is_slow = if self.is_together { is_slow_moment } else { self.is_slow(drawn) };
        let (one, other) = (drawn & 0xffff, (drawn >> 16) & 0xffff);
        let work = WORK.0 + ((one * other * WORK.1) >> 32);
        let pause = if is_slow { PAUSE.0 + ((one * PAUSE.1) >> 16) } else { 0 };
        (work + pause, work)
    }

    /// By the upper half of what was drawn.
    fn is_slow(&self, drawn: u64) -> bool {
        drawn >> 32 < (self.slow_percent << 32) / 100
    }

    /// How many pages in a million are slow where each call is by chance: 1 − (1 − p)ⁿ.
    pub fn expected_slow(&self) -> u64 {
        let fast = (0..self.calls).fold(1 << 32, |fast, _| fast * (100 - self.slow_percent) / 100);
        1_000_000 - ((fast * 1_000_000) >> 32)
    }
}

/// How many pages in a million are slow.
pub fn slow(pages: &[Loaded]) -> u64 {
    let count = pages.iter().filter(|page| page.is_slow).count() as u64;
    (count * 1_000_000).checked_div(pages.len() as u64).unwrap_or(0)
}

/// The time within which so many pages in a hundred are there, by nearest rank; 0 without pages.
pub fn percentile(pages: &[Loaded], percent: usize) -> u64 {
    let mut times: Vec<u64> = pages.iter().map(|page| page.time).collect();
    let rank = (times.len() * percent).div_ceil(100);
    rank.checked_sub(1).map_or(0, |place| *times.select_nth_unstable(place).1)
}
