//! The inputs that a step reads besides its event: explicit choices, random numbers, and the clock.
//!
//! A step's choices are the digits of its seed in a mixed radix: choosing one of 3 and then one of 5 reads `seed % 3` and
//! `seed / 3 % 5`. A random seed therefore makes random choices, and the seeds 0 to 14 enumerate all outcomes.

use std::sync::atomic::{AtomicBool, Ordering};

use super::rng::Rng;

/// The maximum number of outcomes that a seed can encode with a bias below 2⁻²⁴. Choices beyond this limit use the
/// random number generator.
const OUTCOMES_MAX: u64 = 1 << 40;

/// The inputs that a step depended on, other than the node's state and the event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct StepInputs {
    /// A [seed](super::StepContext::seed) that reproduces the step, or `None` if the step doesn't depend on its seed.
    pub seed: Option<u64>,
    /// The seed that produces the next outcome of the step's choices, or `None` after the last outcome. Start with seed
    /// 0 to enumerate all outcomes.
    pub next_seed: Option<u64>,
    /// Whether the step drew a random number, whose outcomes aren't enumerated.
    pub used_random: bool,
    /// Whether the step read the node's clock.
    pub read_clock: bool,
}

/// Makes the choices of one step, and records which inputs it reads.
#[derive(Debug)]
pub(super) struct InputTracker {
    seed: u64,
    /// The product of the numbers of alternatives in all choices so far. It is the place value of the seed's next
    /// mixed-radix digit.
    place: u64,
    next_seed: Option<u64>,
    used_random: bool,
    /// Whether the step read the clock. It is atomic because the clock is read through a shared reference, and
    /// `Effects` is `Sync`.
    read_clock: AtomicBool,
}

impl Clone for InputTracker {
    fn clone(&self) -> Self {
        Self { read_clock: AtomicBool::new(self.read_clock.load(Ordering::Relaxed)), ..*self }
    }
}

impl InputTracker {
    pub(super) fn new(seed: u64) -> Self {
        Self { seed, place: 1, next_seed: None, used_random: false, read_clock: AtomicBool::new(false) }
    }

    /// Chooses an index below `count`, or 0 if `count` is 0.
    pub(super) fn index(&mut self, count: usize, generator: &mut Rng) -> usize {
        let count = (count as u64).max(1);
        let index = match self.place.checked_mul(count).filter(|outcomes| *outcomes <= OUTCOMES_MAX) {
            Some(outcomes) => {
                let digit = self.seed / self.place % count;
                // As in an odometer, the last choice that can still advance does, and `% outcomes` resets all later ones.
                if digit + 1 < count {
                    self.next_seed = Some(self.seed % outcomes + self.place);
                }
                self.place = outcomes;
                digit
            }
            // The seed has no digits left for this choice.
            None => {
                self.used_random = true;
                generator.within(&(0..=count - 1))
            }
        };
        usize::try_from(index).unwrap_or(0)
    }

    /// Chooses `count` of `total` indexes, and returns whether each index was chosen. The indexes are picked one at a
    /// time, so each order of picking a subset is a separate outcome.
    pub(super) fn subset(&mut self, total: usize, count: usize, generator: &mut Rng) -> Vec<bool> {
        let excluded = total.saturating_sub(count);
        // Choosing the smaller of the subset and its complement leaves fewer outcomes to enumerate.
        let is_inverted = excluded < count;
        let mut chosen = vec![is_inverted; total];
        let mut candidates: Vec<usize> = (0..total).collect();
        for _ in 0..count.min(excluded) {
            let index = self.index(candidates.len(), generator);
            chosen[candidates.remove(index)] = !is_inverted;
        }
        chosen
    }

    pub(super) fn record_random(&mut self) {
        self.used_random = true;
    }

    pub(super) fn record_clock(&self) {
        self.read_clock.store(true, Ordering::Relaxed);
    }

    pub(super) fn inputs(&self) -> StepInputs {
        // The digits that the choices read are the smallest seed that repeats them. Random numbers need the whole seed.
        let outcome = (self.place > 1).then(|| self.seed % self.place);
        StepInputs {
            seed: if self.used_random { Some(self.seed) } else { outcome },
            next_seed: self.next_seed,
            used_random: self.used_random,
            read_clock: self.read_clock.load(Ordering::Relaxed),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;

    /// Runs `step` once for each combination of its choices, and returns the results.
    fn outcomes<T>(step: impl Fn(&mut InputTracker, &mut Rng) -> T) -> Vec<T> {
        let (mut all, mut next) = (Vec::new(), Some(0));
        while let Some(seed) = next {
            let mut tracker = InputTracker::new(seed);
            all.push(step(&mut tracker, &mut Rng::new(seed)));
            next = tracker.inputs().next_seed;
        }
        all
    }

    #[test]
    fn dependent_choices_are_enumerated_exactly_once() {
        let all = outcomes(|tracker, generator| {
            let first = tracker.index(3, generator);
            (first, tracker.index(first + 1, generator))
        });
        assert_eq!(all, [(0, 0), (1, 0), (1, 1), (2, 0), (2, 1), (2, 2)]);
    }

    #[test]
    fn every_subset_of_the_requested_size_is_enumerated() {
        for (count, subsets) in [(0, 1), (1, 5), (2, 10), (3, 10), (4, 5), (5, 1), (9, 1)] {
            let all = outcomes(|tracker, generator| tracker.subset(5, count, generator));
            assert!(all.iter().all(|subset| subset.iter().filter(|it| **it).count() == count.min(5)));
            assert_eq!(all.into_iter().collect::<BTreeSet<_>>().len(), subsets, "{count} of 5");
        }
    }

    #[test]
    fn random_seeds_choose_uniformly_and_the_reported_seed_repeats_the_choice() {
        let (mut seeds, mut counts) = (Rng::new(1), BTreeMap::new());
        for _ in 0..6_000 {
            let mut tracker = InputTracker::new(seeds.bits());
            let subset = tracker.subset(4, 2, &mut Rng::new(0));
            let seed = tracker.inputs().seed.unwrap();
            assert!(seed < 12);
            assert_eq!(InputTracker::new(seed).subset(4, 2, &mut Rng::new(0)), subset);
            *counts.entry(subset).or_insert(0) += 1;
        }
        assert!(counts.len() == 6 && counts.values().all(|count| (900..1_100).contains(count)), "{counts:?}");
    }

    #[test]
    fn choices_that_do_not_fit_in_a_seed_count_as_random() {
        let mut tracker = InputTracker::new(7);
        let subset = tracker.subset(63, 30, &mut Rng::new(7));
        assert_eq!(subset.iter().filter(|it| **it).count(), 30);
        assert_eq!((tracker.inputs().used_random, tracker.inputs().seed), (true, Some(7)));
    }
}
