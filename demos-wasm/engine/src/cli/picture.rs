//! `demo svg`: renders a demo as an SVG image with embedded styles, so that any SVG viewer can display it.

use crate::figure::{Figure, Settings};
use crate::put;
use crate::scene::Arrangement;
use crate::view::Html;

use super::commands::Answer;
use super::select::explain;

/// The theme's CSS rules for scenes, in the light color scheme. The `picture_style` test in `demos-wasm` generates the
/// file.
const STYLE: &str = include_str!("picture.css");

/// Renders the state after `at` events, or the page's opening state, as a standalone SVG file.
///
/// # Errors
/// If the demo rejects the settings, or the run ends before `at`.
pub fn picture(figure: &dyn Figure, settings: &Settings, at: Option<usize>) -> Result<Answer, String> {
    let mut run = figure.open(settings).map_err(explain)?;
    if let Some(at) = at {
        run.seek(at);
        if run.position() < at {
            let events = run.position();
            return Err(format!("the run ends after {events} events; write `--at {events}` or less"));
        }
    }
    // Use a time between this event and the next, as the page does, so that messages that were just sent don't cover
    // their senders.
    let now = run.now().time();
    let next = run.next_at().map_or(now, |tick| tick.time()).max(now);
    let mut html = Html::new();
    run.static_picture(Arrangement::Wide, now + (next - now) * 6 / 10, &mut html);
    put!(html, "<style>{}</style>", STYLE);
    // A standalone SVG file must declare its namespace and contain its own styles.
    let drawn = html.into_string().replace("</svg><style>", "<style>").replacen(
        "<svg",
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"960\"",
        1,
    );
    Ok(Answer::new(drawn + "</svg>\n"))
}
