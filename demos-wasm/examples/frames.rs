//! Writes an HTML page with the scene at every pause of a demo's guided runs and missions, for review without a WASM build.
//!
//! `cargo run -p demos-wasm --example frames -- lock [SCENARIO [NAME=VALUE…]] > frames.html`

use demos::figure::{Figure, find_run};
use demos::lesson::Solution;
use demos::put;
use demos::run::DemoRun;
use demos::shell::{Shell, parse_settings};
use demos::view::Html;

const STEPS_MAX: usize = 3_000;

fn frame(html: &mut Html, run: &DemoRun, caption: &str) {
    let cursor = run.now().0 * 1_000;
    put!(html, "<figure class=\"demo-stage\">");
    run.picture(cursor, None, false, html);
    put!(
        html,
        "<figcaption>{} <mark>{}</mark></figcaption></figure>",
        caption,
        run.scene_problems(cursor).join("; ")
    );
}

fn guided_run(html: &mut Html, mut run: DemoRun) {
    frame(html, &run, run.questions().first().map_or("", |question| question.text));
    let mut steps_after_last_cue = 0;
    while steps_after_last_cue < 16 && run.position() < STEPS_MAX && run.forward() {
        steps_after_last_cue += usize::from(!run.is_guided());
        if let Some(note) = run.records().last().and_then(|record| record.note.as_ref()) {
            frame(html, &run, note);
        }
    }
}

/// The start of a mission, and the end of its solution.
fn mission(html: &mut Html, figure: &'static dyn Figure, run: &DemoRun, settings: &str) {
    let Some(mission) = run.mission() else { return };
    frame(html, run, mission.task);
    if let (Solution::Run(_), Ok(mut shell)) =
        (mission.solution, Shell::new(figure, "", parse_settings(settings), None))
    {
        shell.handle("show", "");
        shell.advance(3_600_000_000);
        put!(html, "<figure class=\"demo-stage\">");
        html.add(&shell.region("picture"));
        put!(html, "<figcaption>");
        html.add(&shell.region("story"));
        put!(html, "</figcaption></figure>");
    }
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let figure =
        arguments.first().and_then(|id| find_run(id)).ok_or("usage: frames DEMO [SCENARIO [NAME=VALUE…]]")?;
    let scenarios = figure.scenarios().into_iter().map(|scenario| scenario.id);
    let ids = scenarios.chain(figure.missions().into_iter().map(|mission| mission.id));
    let mut html = Html::new();
    for id in ids.filter(|id| arguments.get(1).is_none_or(|wanted| wanted == id)) {
        let settings = format!("scenario={id};{}", arguments.get(2..).unwrap_or_default().join(";"));
        let run = figure.open(&parse_settings(&settings))?;
        put!(html, "<section id=\"{}\">", id);
        if run.mission().is_some() {
            mission(&mut html, figure, &run, &settings);
        } else {
            guided_run(&mut html, run);
        }
        put!(html, "</section>");
    }
    let styles = concat!(env!("CARGO_MANIFEST_DIR"), "/../static");
    println!(
        "<!doctype html><meta charset=utf-8><link rel=stylesheet href='file://{styles}/style.css'>\
         <link rel=stylesheet href='file://{styles}/demo.css'><style>body {{ display: block }} \
         section {{ display: grid; grid-template-columns: repeat(4, 390px); gap: 12px; width: max-content; padding: 8px }} \
         figure {{ margin: 0; background: var(--paper-raised); outline: 1px solid var(--line) }} \
         figcaption {{ padding: 6px; font: italic 13px/1.3 var(--serif) }} figcaption button {{ display: none }}</style>{}",
        html.as_str()
    );
    Ok(())
}
