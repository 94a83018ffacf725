//! Emphasis: the one object that a step of a guided run is about, and the words that name it.

use crate::scene::drawing::{Color, Drawing, Rect, Style};

/// The distance between an emphasized object and its ring.
const RING_MARGIN: i64 = 4;

impl Drawing {
    /// Rings the object in `area`, and gives the `words` that name it the [same color](Self::color_words). Emphasize one
    /// object in each [step](crate::scene::EventLog::lesson_step) of a guided run.
    pub fn emphasize(&mut self, area: Rect, color: Color, words: impl Into<String>) {
        self.region(area.grown(RING_MARGIN), color, Style::Outline);
        self.color_words(words, color);
    }

    /// Colors `words`, such as “S3’s timer”, wherever a guided run's question, note, verdict or conclusion has them. Use it
    /// for an object that stands out without a ring. The narration's text doesn't change.
    pub fn color_words(&mut self, words: impl Into<String>, color: Color) {
        self.colored_words.push((words.into(), color));
    }
}
