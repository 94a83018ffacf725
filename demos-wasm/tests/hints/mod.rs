//! Checks that a reader can complete each mission by following its hints, using only the controls on the page.
//!
//! Each line of `hints/replicas.txt` is `DEMO MISSION: STEP; STEP; …`, and must end with the mission complete. A step
//! is one of:
//!
//! - `COMMAND` or `COMMAND=VALUE`: uses a control, which must be on the page and enabled.
//! - `? TEXT`: the hint must contain the text.
//! - `until TEXT`: selects Step until the hint or the scene contains the text.

use demos::demos::find_run;
use demos::figure::Settings;
use demos::player::Player;

const EVENTS_MAX: usize = 400;

fn page(player: &Player, regions: &[&str]) -> String {
    regions.iter().map(|region| player.region(region).into_string()).collect()
}

/// Returns the HTML of the given regions, without the `span` tags that color the actors' names.
fn text(player: &Player, regions: &[&str]) -> String {
    let html = page(player, regions).replace("</span>", "");
    let mut parts = html.split("<span class=\"actor");
    parts.next().into_iter().chain(parts.map(|part| part.split_once('>').unwrap().1)).collect()
}

fn press(player: &mut Player, step: &str) -> Result<(), String> {
    let (command, value) = step.split_once('=').unwrap_or((step, ""));
    // The page appends the caret position to a text area's command, so strip the position to find the control.
    let control = if command.starts_with("type:") { command.rsplit_once(':').unwrap().0 } else { command };
    let html = page(player, &["picture", "bench", "tools", "bar"]);
    let is_enabled = |rest: &str| {
        let tag = rest.split('>').next().unwrap();
        !tag.contains(" disabled") && !tag.contains("aria-disabled=\"true\"")
    };
    if !html.split(&format!("data-do=\"{control}\"")).skip(1).any(is_enabled) {
        let controls: Vec<&str> =
            html.split("data-do=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        return Err(format!("no such control among {}", controls.join(" ")));
    }
    player.handle(command, value);
    Ok(())
}

fn take_step(player: &mut Player, step: &str) -> Result<(), String> {
    if let Some(hint) = step.strip_prefix("? ") {
        return text(player, &["ask", "story"]).contains(hint).then_some(()).ok_or("another hint".to_owned());
    }
    let Some(awaited) = step.strip_prefix("until ") else { return press(player, step) };
    for _ in 0..EVENTS_MAX {
        if text(player, &["story", "picture"]).contains(awaited) {
            return Ok(());
        }
        player.handle("next-beat", "");
        player.advance(60_000_000);
    }
    Err("it never appears".to_owned())
}

fn follow(line: &str) -> Result<(), String> {
    let (name, steps) = line.split_once(": ").unwrap();
    let (demo, mission) = name.split_once(' ').unwrap();
    let settings = Settings { scenario: Some(mission.to_owned()), ..Settings::default() };
    let mut player = Player::new(find_run(demo).unwrap(), "f", settings, None).unwrap();
    for step in steps.split("; ").chain(["? Mission complete"]) {
        take_step(&mut player, step)
            .map_err(|why| format!("{name}, at `{step}`: {why}\n{}", page(&player, &["story"])))?;
    }
    Ok(())
}

#[test]
fn following_the_hints_completes_each_mission() {
    let scripts =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/hints/replicas.txt")).unwrap();
    let failures: Vec<String> = scripts.lines().filter_map(|line| follow(line).err()).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}
