//! How long things take: the one place that says how fast people read, and how long they think.

use std::fmt;

use demos::editor::DemoEntry;
use demos::figure;
use demos::shell::pace;

use crate::base::guard::tried;
use crate::markdown::{DemoFence, Document, Work};
use crate::site::cache::Cache;

/// Words a reader takes in a minute.
const WORDS_A_MINUTE: usize = 220;
/// Seconds that a question takes, whether the text asks it or a demo.
const QUESTION: usize = 30;
/// Seconds for a demo that comes to no answer by itself: a drawing, a mission, a run that somebody has kept. Only its reader says
/// when it is over, so this can't be measured; it takes a minute to see what it is about and to try something.
const WITHOUT_ANSWER: usize = 60;

/// Minutes to read so many words, at least one; 0 for none.
pub(super) fn to_read(words: usize) -> usize {
    words.div_ceil(WORDS_A_MINUTE)
}

/// How long some work takes, in seconds.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Time {
    /// To read its text.
    pub text: usize,
    /// To play its demos, each at 1× up to its answer.
    pub demos: usize,
    /// To answer its questions, those of its demos included.
    pub questions: usize,
}

impl Time {
    /// Measures some of a document's work. `cache` knows demos that were played before.
    #[must_use]
    pub fn of(work: &Work, document: &Document, cache: &Cache) -> Self {
        let demos = work.demos.iter().filter_map(|fence| document.fences[*fence].demo.as_ref());
        let asked = work.questions + demos.clone().filter(|demo| demo.asks()).count();
        Self {
            text: work.words * 60 / WORDS_A_MINUTE,
            demos: demos.map(|demo| to_play(demo, cache)).sum(),
            questions: asked * QUESTION,
        }
    }

    /// All of it, in seconds.
    #[must_use]
    pub fn seconds(self) -> usize {
        self.text + self.demos + self.questions
    }

    /// All of it in whole minutes, at least one; 0 for no work.
    #[must_use]
    pub fn minutes(self) -> usize {
        self.parts().iter().sum()
    }

    /// Minutes for text, demos and questions. Each is rounded so that they add up to the whole.
    #[must_use]
    pub fn parts(self) -> [usize; 3] {
        // What is over in a moment is mostly its text.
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
    /// `text 14 min, demos 9 min, questions 4 min`, without what takes none.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = ["text", "demos", "questions"].into_iter().zip(self.parts());
        let said =
            parts.filter(|(_, minutes)| *minutes > 0).map(|(name, minutes)| format!("{name} {minutes} min"));
        formatter.write_str(&said.collect::<Vec<_>>().join(", "))
    }
}

/// Seconds that a demo takes at 1× up to its answer.
fn to_play(demo: &DemoFence, cache: &Cache) -> usize {
    let figure = figure::find(&demo.id).and_then(DemoEntry::run).filter(|_| demo.run.is_none());
    let Some(figure) = figure else { return WITHOUT_ANSWER };
    let seconds = cache.block(&["time", &demo.id, &format!("{:?}", demo.settings)], || {
        let lasts = |run| pace::stretches(&run).iter().flatten().map(|beat| beat.lasts).sum::<u64>();
        let mut settings = demo.settings.clone();
        settings.options.retain(|(name, _)| name != demos::shell::COMPARISON_KEY);
        let lasts = tried(|| pace::guided(figure, &settings).map(lasts)).flatten();
        lasts.map_or(WITHOUT_ANSWER.to_string(), |lasts| (lasts / 1_000_000).to_string())
    });
    seconds.parse().unwrap_or(WITHOUT_ANSWER)
}

#[cfg(test)]
mod tests {
    use super::*;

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
            let settings = figure::Settings { scenario: scenario.map(str::to_owned), ..Default::default() };
            let demo =
                DemoFence { id: id.to_owned(), settings, ask: None, predict: None, run: None, caption: None };
            to_play(&demo, &Cache::default())
        };
        let (crash, vote) =
            (demo("raft-election", Some("leader-crash")), demo("raft-election", Some("split-vote")));
        // Calm before anything happens, and what matters is held, each for two seconds.
        assert!(crash > 4 && vote > 4 && crash != vote, "{crash} {vote}");
        assert_eq!((demo("clocks", None), demo("latency", None)), (WITHOUT_ANSWER, WITHOUT_ANSWER));
    }
}
