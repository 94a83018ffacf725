//! Time estimates. All assumptions about reading speed and thinking time are defined here.

use std::fmt;

use crate::base::catalog::Demo;
use crate::markdown::{DemoFence, Document, Work};
use crate::site::cache::Cache;

/// The reading speed, in words per minute.
const WORDS_PER_MINUTE: usize = 220;
/// The time for one question in the text or in a demo, in seconds.
const QUESTION_SECONDS: usize = 30;
/// The time in seconds for a demo that doesn't reach an answer by itself: a drawing, a mission or a saved run. The
/// reader decides when such a demo ends, so its duration can't be measured. A minute is enough to understand the demo
/// and try something.
const OPEN_ENDED_DEMO_SECONDS: usize = 60;
/// The maximum duration counted for one demo, in seconds. The limit prevents a pack from overflowing the total.
const DEMO_MAX: u64 = 24 * 60 * 60;

/// Returns the reading time in minutes, rounded up.
pub(super) fn reading_minutes(words: usize) -> usize {
    words.div_ceil(WORDS_PER_MINUTE)
}

/// The estimated time for a workload, in seconds.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Time {
    /// The time to read the text.
    pub text: usize,
    /// The time to play each demo at 1× until it reaches its answer.
    pub demos: usize,
    /// The time to answer the questions, including those in demos.
    pub questions: usize,
}

impl Time {
    /// Estimates the time for part of a document. `cache` holds the durations of demos that have already been run.
    #[must_use]
    pub fn of(work: &Work, document: &Document, cache: &Cache) -> Self {
        let demos = work.demos.iter().filter_map(|fence| document.fences[*fence].shown_demo());
        let asked = work.questions + demos.clone().filter(|(fence, demo)| fence.asks_in(demo)).count();
        Self {
            text: work.words * 60 / WORDS_PER_MINUTE,
            demos: demos.map(|(fence, demo)| playback_seconds(fence, demo, cache)).sum(),
            questions: asked * QUESTION_SECONDS,
        }
    }

    /// Returns the total, in seconds.
    #[must_use]
    pub fn seconds(self) -> usize {
        self.text + self.demos + self.questions
    }

    /// Returns the total in whole minutes. It is 0 only if there is no work.
    #[must_use]
    pub fn minutes(self) -> usize {
        self.parts().iter().sum()
    }

    /// Returns the minutes for text, demos and questions, rounded so that they add up to the total.
    #[must_use]
    pub fn parts(self) -> [usize; 3] {
        // A workload under 30 seconds would round to zero, so count it as one minute of text.
        if (1..30).contains(&self.seconds()) {
            return [1, 0, 0];
        }
        let (mut seconds, mut minutes) = (0, 0);
        [self.text, self.demos, self.questions].map(|part| {
            seconds += part;
            let before = minutes;
            minutes = (seconds + 30) / 60;
            minutes - before
        })
    }
}

impl fmt::Display for Time {
    /// Formats the time as `text 14 min, demos 9 min, questions 4 min`, omitting parts that are zero.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = ["text", "demos", "questions"].into_iter().zip(self.parts());
        let said =
            parts.filter(|(_, minutes)| *minutes > 0).map(|(name, minutes)| format!("{name} {minutes} min"));
        formatter.write_str(&said.collect::<Vec<_>>().join(", "))
    }
}

/// Returns the time in seconds for a demo to reach its answer at 1×.
fn playback_seconds(fence: &DemoFence, demo: &Demo, cache: &Cache) -> usize {
    if demo.manifest().is_editor || fence.run.is_some() {
        return OPEN_ENDED_DEMO_SECONDS;
    }
    let seconds = cache.block(&["time", &demo.key(), &format!("{:?}", fence.settings)], || {
        // Any failure was already reported during parsing.
        let seconds = demo.provider().duration(&fence.request()).ok().flatten();
        seconds.map_or(OPEN_ENDED_DEMO_SECONDS.to_string(), |seconds| seconds.min(DEMO_MAX).to_string())
    });
    seconds.parse().unwrap_or(OPEN_ENDED_DEMO_SECONDS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::catalog::Catalog;

    #[test]
    fn parts_are_whole_minutes_that_add_up() {
        let time = |text, demos, questions| Time { text, demos, questions };
        assert_eq!(time(0, 0, 0).parts(), [0, 0, 0]);
        assert_eq!(time(10, 0, 0).parts(), [1, 0, 0]);
        assert_eq!(time(10, 0, 30).parts(), [0, 0, 1]);
        assert_eq!(time(80, 80, 80).parts(), [1, 2, 1]);
        assert_eq!(time(80, 80, 80).minutes(), 4);
        assert_eq!(time(840, 0, 240).to_string(), "text 14 min, questions 4 min");
    }

    #[test]
    fn a_guided_run_takes_its_own_time_and_a_drawing_a_minute() {
        let demo = |id: &str, scenario: Option<&str>| {
            let mut fence = DemoFence::of(id);
            fence.settings.scenario = scenario.map(str::to_owned);
            playback_seconds(&fence, Catalog::built_in().find(id).unwrap(), &Cache::default())
        };
        let (crash, vote) =
            (demo("raft-election", Some("leader-crash")), demo("raft-election", Some("split-vote")));
        // Playback holds for two seconds before anything happens, and for two more on the key event.
        assert!(crash > 4 && vote > 4 && crash != vote, "{crash} {vote}");
        assert_eq!(
            (demo("clocks", None), demo("latency", None)),
            (OPEN_ENDED_DEMO_SECONDS, OPEN_ENDED_DEMO_SECONDS)
        );
    }
}
