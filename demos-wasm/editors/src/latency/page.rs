//! Simulates page loads that wait for their calls. All times are in microseconds and use only integer arithmetic.

use demos_engine::sim::Rng;

/// The number of page loads shown at a time.
pub(crate) const PAGES: u64 = 2_000;

/// The minimum latency of a slow call, excluding the network round trip, in microseconds.
const SLOW: u64 = 500_000;
/// The minimum service time of a request and the maximum random addition to it, in microseconds. Most requests are
/// close to the minimum.
const WORK: (u64, u64) = (5_000, 20_000);
/// The mean service time of a request, in microseconds.
const WORK_MEAN: u64 = WORK.0 + WORK.1 / 4;
/// The minimum duration of a slow request's stall and the maximum random addition to it, in microseconds. A stall, such
/// as a garbage collection pause, adds no load to the server.
const PAUSE: (u64, u64) = (800_000, 400_000);

/// A page and the servers that it calls.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Page {
    /// The number of calls, each to a different server. At least 1.
    pub calls: u64,
    /// The distance to the servers, in kilometers.
    pub distance_km: u64,
    /// Whether each call waits for the response to the previous one.
    pub is_in_turn: bool,
    /// The percentage of requests that are slow.
    pub slow_percent: u64,
    /// Whether all servers are slow at the same time, rather than independently.
    pub is_together: bool,
    /// The servers' utilization without hedging, in percent. Must be positive.
    pub busy_percent: u64,
    /// The delay after which an unanswered call is also sent to a second server, in microseconds. `None` disables
    /// hedging.
    pub hedge_after: Option<u64>,
}

/// The result of a page load.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Loaded {
    /// The load time, in microseconds.
    pub time: u64,
    /// Whether any call in the page load was slow.
    pub is_slow: bool,
}

/// A call that a page makes while it loads. Times are in microseconds since the start of the page load.
#[derive(Debug, Clone, Copy)]
pub(super) struct Call {
    pub(super) start: u64,
    /// The time at which the earliest response arrived.
    pub(super) end: u64,
    /// The time at which the original request's response arrived. This is later than `end` if the hedged request won.
    pub(super) first_end: u64,
    /// The time at which a hedged request was sent, if any.
    pub(super) hedged_at: Option<u64>,
    pub(super) is_slow: bool,
}

impl Page {
    /// Returns the round-trip time for light in optical fiber, in microseconds. A round trip takes 1 ms per 100 km of
    /// distance.
    pub(crate) fn way(&self) -> u64 {
        self.distance_km * 10
    }

    /// Returns the page's minimum load time in microseconds, counting only network round trips.
    pub(crate) fn floor(&self) -> u64 {
        if self.is_in_turn { self.calls * self.way() } else { self.way() }
    }

    /// Loads the page `count` times.
    pub(crate) fn load(&self, seed: u64, count: u64) -> Vec<Loaded> {
        self.simulate(seed, count, |_, _| {})
    }

    /// Returns the calls that page load number `index` of [`Page::load`] makes.
    pub(super) fn trace(&self, seed: u64, index: u64) -> Vec<Call> {
        let mut calls = Vec::new();
        self.simulate(seed, index + 1, |number, call| calls.extend((number == index).then_some(call)));
        calls
    }

    /// Loads the page `count` times, and passes each call to `observe` with the index of its page load.
    fn simulate(&self, seed: u64, count: u64, mut observe: impl FnMut(u64, Call)) -> Vec<Loaded> {
        let seeds = Rng::new(seed);
        let interval = WORK_MEAN * 100 / self.busy_percent;

        // Track each server's backlog of work when the next page load arrives (Lindley 1952).
        let mut queue = 0;
        let load = |number| {
            // Use a separate random number generator for hedged requests, so that hedging doesn't change the original
            // requests.
            let [mut first, mut second] = [0, 1].map(|which| Rng::new(seeds.apart(2 * number + which)));
            let is_slow_moment = self.is_slow(second.bits());

            let mut page = Loaded { time: 0, is_slow: false };
            let mut work = 0;
            for _ in 0..self.calls {
                let (mut time, effort) = self.request(first.bits(), is_slow_moment);
                time += queue;
                work += effort;

                let first_response = self.way() + time;
                let hedged_after = self.hedge_after.filter(|delay| first_response > *delay);
                if let Some(delay) = hedged_after {
                    let (hedge_time, effort) = self.request(second.bits(), is_slow_moment);
                    time = time.min(delay + queue + hedge_time);
                    work += effort;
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

    /// Returns the time that a server takes for a request, excluding queueing, and the part of that time spent working
    /// rather than stalled. `drawn` is a random number.
    fn request(&self, drawn: u64, is_slow_moment: bool) -> (u64, u64) {
        let is_slow = if self.is_together { is_slow_moment } else { self.is_slow(drawn) };
        let (one, other) = (drawn & 0xffff, (drawn >> 16) & 0xffff);
        let work = WORK.0 + ((one * other * WORK.1) >> 32);
        let pause = if is_slow { PAUSE.0 + ((one * PAUSE.1) >> 16) } else { 0 };
        (work + pause, work)
    }

    /// Decides whether a request is slow, based on the upper 32 bits of the random number `drawn`.
    fn is_slow(&self, drawn: u64) -> bool {
        drawn >> 32 < (self.slow_percent << 32) / 100
    }

    /// Returns the expected share of slow pages if calls are independent, 1 − (1 − p)ⁿ, in parts per million.
    pub(crate) fn expected_slow(&self) -> u64 {
        let fast = (0..self.calls).fold(1 << 32, |fast, _| fast * (100 - self.slow_percent) / 100);
        1_000_000 - ((fast * 1_000_000) >> 32)
    }
}

/// Returns the share of page loads that are slow, in parts per million.
pub(crate) fn slow(pages: &[Loaded]) -> u64 {
    let count = pages.iter().filter(|page| page.is_slow).count() as u64;
    (count * 1_000_000).checked_div(pages.len() as u64).unwrap_or(0)
}

/// Returns a percentile of the load times, by the nearest-rank method, or 0 if there are no pages.
pub(crate) fn percentile(pages: &[Loaded], percent: usize) -> u64 {
    let mut times: Vec<u64> = pages.iter().map(|page| page.time).collect();
    let rank = (times.len() * percent).div_ceil(100);
    rank.checked_sub(1).map_or(0, |place| *times.select_nth_unstable(place).1)
}
