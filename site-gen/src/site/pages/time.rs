//! Time estimates. All assumptions about reading speed and thinking time are defined here.

use std::fmt;

use crate::base::catalog::Demo;
use crate::base::execution::guard::catch_panic;
use crate::markdown::{DemoFence, Document, PlainText, Work, words};
use crate::site::cache::Cache;

const WORDS_PER_MINUTE: usize = 200;
/// The time for one question in the text or in a demo, including its explanation.
const QUESTION_SECONDS: usize = 45;
/// The estimated time, in seconds, for an open-ended demo: a drawing, a mission or a saved run. The reader decides when
/// such a demo ends, so its duration can't be measured. A minute is enough to understand the demo and try something.
const OPEN_ENDED_DEMO_SECONDS: usize = 60;
/// The maximum duration counted for one demo, in seconds. The limit prevents a huge duration reported by a demo pack
/// from overflowing the total.
const DEMO_MAX: u64 = 24 * 60 * 60;

/// Returns the reading time in minutes, rounded up.
pub(super) fn reading_minutes(words: usize) -> usize {
    words.div_ceil(WORDS_PER_MINUTE)
}

fn reading_seconds(words: usize) -> usize {
    words * 60 / WORDS_PER_MINUTE
}

/// The estimated time for a reader to work through a page or section, in seconds, by activity.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Time {
    /// The time to read the text.
    pub text: usize,
    /// The time to play each demo at 1× until it reaches its answer, and to read its narration.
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
            text: reading_seconds(work.words),
            demos: demos.map(|(fence, demo)| demo_seconds(fence, demo, cache)).sum(),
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

/// Returns the time in seconds to play a demo at 1× until it reaches its answer, and to read its narration.
fn demo_seconds(fence: &DemoFence, demo: &Demo, cache: &Cache) -> usize {
    // A saved run has no notes.
    if fence.run.is_some() {
        return playback_seconds(fence, demo, cache).unwrap_or(OPEN_ENDED_DEMO_SECONDS);
    }
    let reading = reading_seconds(narration_words(fence, demo, cache));
    match playback_seconds(fence, demo, cache) {
        // Playback waits for the reader at each note, and the playing time excludes these pauses.
        Some(playing) => playing + reading,
        None => reading.max(OPEN_ENDED_DEMO_SECONDS),
    }
}

/// Returns the playing time in seconds, or `None` if the reader decides when the demo ends.
fn playback_seconds(fence: &DemoFence, demo: &Demo, cache: &Cache) -> Option<usize> {
    if demo.manifest().is_editor {
        return None;
    }
    let seconds =
        cache.block(&["playing time", &demo.key(), &format!("{:?}", (&fence.settings, &fence.run))], || {
            // Errors can be ignored here, because any failure of the demo was already reported when the page was parsed.
            let seconds = demo.provider().duration(&fence.request()).ok().flatten();
            seconds.map(|seconds| seconds.min(DEMO_MAX).to_string()).unwrap_or_default()
        });
    seconds.parse().ok()
}

/// Counts the words of a demo's question, notes and conclusion. They come from the preview's story.
fn narration_words(fence: &DemoFence, demo: &Demo, cache: &Cache) -> usize {
    let count = cache.block(&["narration", &demo.key(), &format!("{fence:?}")], || {
        let preview = catch_panic(|| demo.provider().preview(&fence.request()).ok()).flatten();
        preview.map_or(0, |preview| story_words(&preview.story)).to_string()
    });
    count.parse().unwrap_or(0)
}

/// Counts the words of a story, without the timestamps of its notes, which the player doesn't show.
fn story_words(story: &str) -> usize {
    // The steps of an example are read while it plays.
    let story: String =
        story.split_inclusive("</li>").filter_map(|it| it.split("<li class=\"played\">").next()).collect();
    let mut parts = story.split("<span class=\"at\">");
    let opening = parts.next();
    let notes = parts.map(|part| part.split_once("</span>").map_or(part, |(_, note)| note));
    opening.into_iter().chain(notes).map(|html| words(&PlainText::of(html).text)).sum()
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
        assert!(crash > Some(4) && vote > Some(4) && crash != vote, "{crash:?} {vote:?}");
        for id in ["clocks", "latency"] {
            let editor = Catalog::built_in().find(id).unwrap();
            assert_eq!(demo_seconds(&DemoFence::of(id), editor, &Cache::default()), OPEN_ENDED_DEMO_SECONDS);
        }
    }

    #[test]
    fn narration_is_read_while_playback_waits() {
        let (fence, cache) = (DemoFence::of("raft-election"), Cache::default());
        let demo = Catalog::built_in().find(&fence.id).unwrap();
        let words = narration_words(&fence, demo, &cache);
        assert!(words > 30, "{words}");
        let playing = playback_seconds(&fence, demo, &cache).unwrap();
        assert_eq!(demo_seconds(&fence, demo, &cache), playing + words * 60 / 200);
    }

    #[test]
    fn a_story_is_counted_without_markup_and_timestamps() {
        let story = "<p class=\"question\">Who wins?</p><ol><li><span class=\"at\">150 ms</span> \
                     <span class=\"who\">S1</span> times out.</li></ol><p class=\"answer\">It does.</p>";
        assert_eq!(story_words(story), 7);
    }
}
