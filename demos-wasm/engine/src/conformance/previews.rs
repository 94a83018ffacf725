//! Checks of static previews.

use super::Outcome;
use super::runner::{each_demo, each_scenario, ensure, rejected, settings_for, within};
use crate::editor::DemoEntry;
use crate::figure::Settings;
use crate::player::preview;

const ONLY_WHEN_LIVE: &str =
    "help: where the demo writes its own HTML, make it interactive only if `live` is true.";

/// Checks that each static preview has a picture and a description, but no inline styles, working controls or
/// attributes that only the player reads.
pub fn previews_are_inert(demos: &[DemoEntry]) -> Outcome {
    each_demo(demos, |demo| {
        let check = |settings: &Settings| {
            let preview = preview(demo, settings, None, None, None).map_err(rejected)?;
            ensure!(
                preview.stage.contains("<svg"),
                "the preview has no picture\nhelp: implement `Demo::scene`."
            );
            ensure!(
                !preview.summary.is_empty(),
                "the preview has no description for screen readers\nhelp: add text to the scene, or implement `describe`."
            );
            check_stage(&preview.stage, demo.run().is_some())
        };
        check(&Settings::default())?;
        let scenarios = demo.scenarios().into_iter().map(|scenario| scenario.id);
        let mut ids = scenarios.chain(demo.missions().into_iter().map(|mission| mission.id));
        ids.try_for_each(|id| within(&format!("scenario `{id}`"), || check(&settings_for(id))))
    })
}

fn check_stage(stage: &str, is_simulation: bool) -> Outcome {
    ensure!(
        !stage.contains("style="),
        "the preview has a `style` attribute, which the Content Security Policy blocks\nhelp: use a class or an SVG attribute."
    );
    // An editor's drawing scrolls, so it is focusable even in a preview.
    let focusable = is_simulation.then_some("tabindex=\"0\"");
    let live_only = [" data-do=\"", " data-pull=\"", " data-at=\"", "<title>", "role=\"button\""];
    for unwanted in live_only.into_iter().chain(focusable) {
        ensure!(!stage.contains(unwanted), "the preview contains `{}`\n{ONLY_WHEN_LIVE}", unwanted.trim());
    }
    for tag in stage.split('<').filter_map(|tag| tag.split('>').next()) {
        let is_inert = match tag.split(' ').next() {
            Some("button") => tag.contains(" disabled"),
            Some("input" | "select" | "textarea") => tag.contains(" disabled") || tag.contains(" readonly"),
            Some("g" | "line") => !tag.contains(" data-key=\""),
            _ => true,
        };
        ensure!(is_inert, "the preview contains `<{tag}>`\n{ONLY_WHEN_LIVE}");
    }
    let (closed, open) =
        (stage.matches("</summary></details>").count(), stage.matches(" open><summary>").count());
    ensure!(
        closed + open == stage.matches("</summary>").count(),
        "the preview includes the content of a closed `details` element\nhelp: make `open` its last attribute, and don't nest them."
    );
    Ok(())
}

/// Checks that the static preview of each scenario draws every node once. A drawing may omit nodes that haven't
/// taken part yet.
pub fn previews_show_every_node(demos: &[DemoEntry]) -> Outcome {
    each_scenario(demos, |figure, settings| {
        let preview = preview(DemoEntry::Run(figure), &settings, None, None, None).map_err(rejected)?;
        let nodes = figure.open(&settings).map_err(rejected)?.roster().len();
        for picture in preview.stage.split("<svg class=\"demo-drawing").skip(1) {
            let drawn = picture.matches("class=\"node").count();
            ensure!(
                (1..=nodes).contains(&drawn),
                "the preview shows {drawn} nodes, but the world has {nodes}\nhelp: give each node one `Actor` in \
                 `Demo::scene`."
            );
        }
        Ok(())
    })
}
