//! A demo before, or without, script: the same regions, inert, and the scenario's story as text.

use super::editor::EditorShell;
use super::{Place, Shell, Widget};
use crate::editor::DemoEntry;
use crate::figure::{Settings, SettingsError};
use crate::invariant::broken_promise;
use crate::put;
use crate::view::Html;

/// The story is told up to here at most; a scenario that never gives its last cue ends there.
const STORY_STEPS_MAX: usize = 3_000;

/// A demo as a still: what the page shows before, or without, script.
#[derive(Debug, Clone)]
pub struct Still {
    /// HTML for the inside of `<div class="demo-stage">`: first frame as inline SVG and the controls, inert.
    pub stage: String,
    /// HTML for the story of the scenario, as an ordered list of sentences.
    pub story: String,
    /// The first frame in one sentence, for readers who cannot see it, feeds and search.
    pub summary: String,
}

/// Draws the first frame and tells the story; `ask` names one of the demo's questions, `predict` is the author's own, and `run` is what [`run_of_link`](super::run_of_link) has made of a link to one.
///
/// # Errors
/// As [`DemoEntry::validate`].
pub fn still(
    entry: DemoEntry,
    settings: &Settings,
    ask: Option<&str>,
    predict: Option<&str>,
    run: Option<&str>,
) -> Result<Still, SettingsError> {
    match entry {
        DemoEntry::Run(figure) => {
            let mut shell = Shell::new(figure, "", settings.clone(), predict)?;
            if let Some(run) = run {
                shell.restore(&format!("run::{run}"));
            }
            shell.ask(ask.unwrap_or_default());
            shell.live = false;
            let summary = shell.run.describe();
            let stage = inert(&closed(&stage(&shell, "").into_string()));
            let story = if shell.given { story_of_run(&shell) } else { story(shell) };
            Ok(Still { stage, story: story.named(figure.names()).into_string(), summary })
        }
        DemoEntry::Editor(sheet) => {
            let mut desk = EditorShell::new(sheet, "", settings.clone(), predict)?;
            desk.live = false;
            let stage = inert(&closed(&stage(&desk, " sheet").into_string()));
            let story = sheet_story(&desk).into_string();
            Ok(Still { stage, story, summary: desk.paper().describe() })
        }
    }
}

/// A stage without what stands in closed `details`: nobody sees it before script fills it in, and without script the style
/// sheet shows none of them. It is a third of all elements.
fn closed(stage: &str) -> String {
    let mut kept = String::with_capacity(stage.len());
    let mut rest = stage;
    while let Some((before, after)) = rest.split_once("</summary>") {
        kept.push_str(before);
        kept.push_str("</summary>");
        let is_open = before.rfind("<details").is_some_and(|tag| {
            before[tag..].split_once('>').is_some_and(|(tag, _)| tag.split(' ').any(|word| word == "open"))
        });
        let end = if is_open { 0 } else { after.find("</details>").unwrap_or(0) };
        rest = &after[end..];
    }
    kept + rest
}

/// What only a live demo reads: what a control does, and which mark of a drawing was which in the frame before. Elsewhere
/// `data-key` stays, so that what a reader may have open or focused stays itself when the demo comes alive.
const LIVE: [&str; 4] = [" data-do=\"", " data-key=\"", " data-pull=\"", " data-at=\""];

/// What a drawing's marks are made of.
const MARKS: [&str; 2] = ["g", "line"];

/// A stage without these attributes; `"` is escaped in all that others write, so they stand in tags only. And without what
/// a pointer would be told of each mark: the story says it of all, in order.
fn inert(stage: &str) -> String {
    let mut kept = String::with_capacity(stage.len());
    let mut rest = stage;
    while let Some((before, after)) = rest.split_once(" data-") {
        kept.push_str(before);
        let attribute = &rest[before.len()..];
        let is_mark = || {
            kept.rsplit('<')
                .next()
                .and_then(|tag| tag.split(' ').next())
                .is_some_and(|name| MARKS.contains(&name))
        };
        let value = LIVE.iter().find_map(|name| attribute.strip_prefix(name));
        let value = value.filter(|_| !attribute.starts_with(LIVE[1]) || is_mark());
        rest = match value.and_then(|value| value.split_once('"')) {
            Some((_, behind)) => behind,
            None => {
                kept.push_str(" data-");
                after
            }
        };
    }
    let told = kept + rest;
    let mut kept = String::with_capacity(told.len());
    for (place, piece) in told.split("<title>").enumerate() {
        let behind = piece.split_once("</title>").filter(|_| place > 0);
        kept.push_str(behind.map_or(piece, |(_, behind)| behind));
    }
    kept
}

fn sheet_story(desk: &EditorShell) -> Html {
    let opening = desk.opening();
    let mut html = Html::new();
    let question = opening.info.questions.first().map(|question| question.text);
    put!(html, "<p class=\"question\">{}</p><ol>", question.unwrap_or_default());
    for sentence in desk.paper().story() {
        put!(html, "<li>{}</li>", sentence);
    }
    put!(html, "</ol><p class=\"answer\">{}</p>", opening.answer);
    html
}

/// All regions in the order of reading, as the page holds them: `web` finds them by `data-region`. What acts and answers stands in
/// one box, the strip, and what only some want in another, the lab.
fn stage(demo: &dyn Widget, kind: &str) -> Html {
    let mut html = Html::new();
    put!(html, "<div class=\"demo-shell{}\">", kind);
    let mut place = Place::Front;
    for part in (0..).map_while(|place| demo.part(place)) {
        if part.place != place {
            if place != Place::Front {
                put!(html, "</div>");
            }
            place = part.place;
            match place {
                Place::Front => {}
                Place::Drawing => {
                    put!(html, "<div class=\"layers\" role=\"group\" aria-label=\"Diagram\" tabindex=\"0\">");
                }
                Place::Strip => put!(html, "<div class=\"strip\">"),
                Place::Lab => put!(html, "<div class=\"lab\">"),
            }
        }
        put!(html, "<div class=\"{}\" data-region=\"{}\">", part.name, part.name);
        demo.write(part.name, &mut html);
        put!(html, "</div>");
    }
    put!(
        html,
        "</div><button type=\"button\" class=\"fullscreen\" aria-label=\"Full screen\" title=\"Full screen\" aria-pressed=\"false\" disabled>\
         <svg viewBox=\"0 0 24 24\" aria-hidden=\"true\"><path d=\"M4 4h6v2H6v4H4zm10 0h6v6h-2V6h-4zM4 14h2v4h4v2H4zm14 0h2v6h-6v-2h4z\"/></svg>\
         </button></div>"
    );
    html
}

fn story(mut shell: Shell) -> Html {
    let (cues, _) = shell.run.cues();
    while shell.run.cues().1 < cues && shell.run.position() < STORY_STEPS_MAX && shell.run.forward() {}
    // The last cue's own acts are still to come.
    shell.run.seek(shell.run.position() + 16);
    let question = shell.predict.as_deref().or(shell.question().map(|question| question.text));
    let mut html = Html::new();
    put!(html, "<p class=\"question\">{}</p><ol>", question.unwrap_or_default());
    for record in &shell.run.records()[shell.run.opening()..] {
        if let Some(note) = &record.note {
            put!(html, "<li><span class=\"at\">{}</span> {}</li>", record.at, note);
        }
    }
    put!(html, "</ol><p class=\"answer\">{}</p>", shell.run.lesson().0);
    html
}

/// Every step of a run that somebody has made, up to what it breaks.
fn story_of_run(shell: &Shell) -> Html {
    let question = shell.predict.as_deref().or(shell.question().map(|question| question.text));
    let mut html = Html::new();
    put!(html, "<p class=\"question\">{}</p><ol>", question.unwrap_or_default());
    let mut broken = None;
    for record in &shell.run.records()[shell.run.opening()..] {
        put!(html, "<li><span class=\"at\">{}</span> {}</li>", record.at, record.sentence);
        broken = record.violation.as_ref();
        if broken.is_some() {
            break;
        }
    }
    put!(html, "</ol>");
    if let Some(violation) = broken {
        let name = shell.run.verdicts()[violation.invariant].name;
        put!(html, "<p class=\"answer\">{}</p>", broken_promise(name, Some(&violation.evidence)));
    }
    html
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_closed_is_left_out_and_what_is_open_stays() {
        let (shut, open) =
            ("<details class=\"a\"><summary>s</summary>", "<details class=\"b\" open><summary>t</summary>");
        let stage = format!("<p>1</p>{shut}<i>2</i></details><p>3</p>{open}4</details>{shut}5</details>");
        assert_eq!(
            closed(&stage),
            format!("<p>1</p>{shut}</details><p>3</p>{open}4</details>{shut}</details>")
        );
    }

    #[test]
    fn what_only_a_live_demo_reads_is_left_out() {
        let stage = "<g class=\"a\" data-key=\"S1&quot;\" data-do=\"pick:1\" x=\"1\"><title>S1 &lt;</title></g>\
                     <line data-key=\"1\" x1=\"2\"/><p data-key=\"b\" data-at=\"\"> data-do= </p>";
        assert_eq!(
            inert(stage),
            "<g class=\"a\" x=\"1\"></g><line x1=\"2\"/><p data-key=\"b\"> data-do= </p>"
        );
    }
}
