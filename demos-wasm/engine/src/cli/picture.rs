//! `demo svg`: the picture with the styles that it needs, so that any viewer shows it.

use crate::figure::{Figure, Settings};
use crate::put;
use crate::scene::Arrangement;
use crate::view::Html;

use super::commands::Answer;
use super::select::explain;

/// The theme's rules for scenes, in its light colors. The test `picture_style` of `demos-wasm` generates the file.
const STYLE: &str = include_str!("picture.css");

/// The picture after `at` events, or where the page opens, as a file of its own.
///
/// # Errors
/// Settings that the demo refuses; a run that ends before `at`.
pub fn picture(figure: &dyn Figure, settings: &Settings, at: Option<usize>) -> Result<Answer, String> {
    let mut run = figure.open(settings).map_err(explain)?;
    if let Some(at) = at {
        run.seek(at);
        if run.position() < at {
            let events = run.position();
            return Err(format!("the run ends after {events} events; write `--at {events}` or less"));
        }
    }
    // Between this event and the next, as the page opens: messages that have just set out don't lie on their senders.
    let now = run.now().0 * 1_000;
    let next = run.next_at().map_or(now, |tick| tick.0 * 1_000).max(now);
    let mut html = Html::new();
    run.static_picture(Arrangement::Wide, now + (next - now) * 6 / 10, &mut html);
    put!(html, "<style>{}</style>", STYLE);
    // A file of its own says what it is, and its styles stand within it.
    let drawn = html.into_string().replace("</svg><style>", "<style>").replacen(
        "<svg",
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"960\"",
        1,
    );
    Ok(Answer::new(drawn + "</svg>\n"))
}
