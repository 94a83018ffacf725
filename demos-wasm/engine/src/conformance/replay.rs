//! Checks that a run can be reproduced: by its seed, by rewinding, and from a link.

use super::playing::{
    commands, difference, in_lab, is_url_safe, link_fields, notice, play_at_random, seen, state,
};
use super::runner::{
    each_scenario, each_simulation, each_trial, ensure, new_player, rejected, settings_for, within,
};
use super::walk::below;
use super::{Outcome, cases, depth};
use crate::editor::DemoEntry;
use crate::figure::{Figure, OptionKind, OptionLabel, Settings};
use crate::player::{Player, trace};
use crate::put;
use crate::sim::Rng;
use crate::view::Html;

/// Compares two outputs that must be identical. If they differ, returns an error with `problem`, the first difference,
/// and advice on determinism.
pub(super) fn reproduced(expected: &str, found: &str, problem: &str) -> Outcome {
    let Some(difference) = difference(expected, found) else { return Ok(()) };
    Err(format!(
        "{problem}\n{difference}\nhelp: a demo must depend only on its state and its events. Replace `HashMap` and `HashSet` with \
         `BTreeMap` and `BTreeSet`, take time and random numbers from `Effects`, and keep no state in statics, `Cell`s or `Rc`s."
    ))
}

/// Opens a link in a new player.
fn follow(figure: &'static dyn Figure, link: &str) -> Result<Player, String> {
    let mut player = in_lab(new_player(figure, Settings::default())?);
    ensure!(player.restore(link), "the demo's own link #{link} is rejected: {}", notice(&player));
    reproduced(link, &player.fragment(), "a link leads to a different run than it was copied from")?;
    Ok(player)
}

/// Checks that two runs with the same settings produce the same events.
pub fn runs_are_deterministic(demos: &[DemoEntry]) -> Outcome {
    each_scenario(demos, |figure, settings| {
        let events = || trace(figure, &settings, 500).map_err(rejected);
        reproduced(&events()?, &events()?, "two runs with the same seed differ")
    })
}

/// Checks that rewinding to a step shows the same view as the first visit to that step.
pub fn rewinding_restores_earlier_states(demos: &[DemoEntry]) -> Outcome {
    let (steps, jumps) = depth((80, 12), (300, 60));
    each_scenario(demos, |figure, settings| {
        let mut player = in_lab(new_player(figure, settings)?);
        let mut views = Vec::new();
        player.handle("start", "");
        while views.len() < steps && views.len() == player.position() {
            views.push(state(&player));
            player.handle("next", "");
        }
        let mut generator = Rng::new(1);
        for _ in 0..jumps {
            let step = below(&mut generator, views.len());
            player.handle(&format!("goto:{step}"), "");
            reproduced(
                &views[step],
                &state(&player),
                &format!("step {step} looks different after rewinding"),
            )?;
        }
        let Some(step) = ((views.len() - 1) / 2).checked_sub(1) else { return Ok(()) };
        player.handle(&format!("goto:{}", step + 1), "");
        player.handle("previous", "");
        reproduced(&views[step], &state(&player), &format!("step {step} looks different after stepping back"))
    })
}

/// Checks that, after random actions, the share link opens the same run at the same instant.
pub fn share_links_restore_the_run(demos: &[DemoEntry]) -> Outcome {
    each_trial(demos, cases(6, 40), |figure, settings, trial| {
        let mut player = in_lab(new_player(figure, settings)?);
        play_at_random(&mut player, trial, 60);
        player.handle("deselect", "");
        let link = player.fragment();
        ensure!(
            is_url_safe(&link),
            "the link #{link} needs escaping\nhelp: use only ASCII letters, digits and hyphens in the names of demos, scenarios, \
             options, choices and commands."
        );
        let other = follow(figure, &link)?;
        let instant =
            |player: &Player| format!("step {} at {} µs", player.position(), player.cursor().micros());
        reproduced(&instant(&player), &instant(&other), &format!("#{link} opens at another instant"))?;
        reproduced(&state(&player), &state(&other), &format!("#{link} shows another state"))
    })
}

/// Checks that each option can be compared in two side-by-side runs, and that the share link restores both runs.
pub fn share_links_restore_comparisons(demos: &[DemoEntry]) -> Outcome {
    let compare = |figure: &'static dyn Figure, scenario: &str, option: &str| {
        let mut player = in_lab(new_player(figure, settings_for(scenario))?);
        player.handle("beside", option);
        let refusal = notice(&player);
        if !refusal.is_empty() {
            ensure!(refusal.contains("can't be played with"), "the comparison does not open: {refusal}");
            return Ok(());
        }

        play_at_random(&mut player, 5, cases(15, 60));
        player.handle("deselect", "");
        let link = player.fragment();
        let shown = player.region("compare").into_string();
        let mut label = Html::new();
        put!(label, "Second run. {}:", OptionLabel::of_option(figure.labels(), option));
        ensure!(
            shown.contains("<svg") && shown.contains(label.as_str()),
            "the second run of #{link} lacks its picture or its label"
        );

        let restored = follow(figure, &link)?.region("compare").into_string();
        reproduced(&shown, &restored, &format!("#{link} shows another comparison"))?;

        player.handle("beside", "");
        ensure!(player.region("compare").as_str().is_empty(), "the comparison does not close");
        Ok(())
    };

    each_simulation(demos, |figure| {
        let scenarios = figure.scenarios();
        figure.options().iter().zip(scenarios.iter().cycle()).try_for_each(|(option, scenario)| {
            let context = format!("scenario `{}`, comparing `{}`", scenario.id, option.name);
            within(&context, || compare(figure, scenario.id, option.name))
        })
    })
}

/// Checks that a link with only a seed and a scenario opens that scenario without a warning.
pub fn links_with_only_settings_open_the_scenario(demos: &[DemoEntry]) -> Outcome {
    each_scenario(demos, |figure, settings| {
        let scenario = settings.scenario.as_deref().unwrap_or_default();
        let link = format!("demo:{}:seed={};scenario={scenario}", figure.info().id, settings.seed);
        let mut player = new_player(figure, Settings::default())?;
        ensure!(
            player.restore(&link) && notice(&player).is_empty(),
            "#{link} does not open: {}\nhelp: use only ASCII letters, digits and hyphens in IDs.",
            notice(&player)
        );
        let expected = new_player(figure, settings)?.position().to_string();
        reproduced(&expected, &player.position().to_string(), &format!("#{link} opens at another step"))
    })
}

/// Checks that an exported trace can be imported into another player, and that invalid text is rejected without
/// changing the run.
pub fn exported_traces_can_be_imported(demos: &[DemoEntry]) -> Outcome {
    each_scenario(demos, |figure, settings| {
        let mut player = in_lab(new_player(figure, settings)?);
        play_at_random(&mut player, 3, depth(10, 30));
        let mut other = in_lab(Player::new(figure, "other", Settings::default(), None).map_err(rejected)?);
        other.handle("import", &player.export());
        let (exported, imported) = (player.fragment(), other.fragment());
        reproduced(link_fields(&exported), link_fields(&imported), "an imported trace is a different run")?;
        let before = seen(&other);
        other.handle("import", "no trace at all");
        ensure!(seen(&other).contains("isn’t a link or trace"), "invalid text is imported without a notice");
        other.handle("deselect", "");
        reproduced(&before, &seen(&other), "a rejected import changes the demo")
    })
}

/// Checks that the demo renders with every scenario and with each option at its limits, even if the selected node, link
/// or message does not exist in the new run.
pub fn changing_options_keeps_the_player_working(demos: &[DemoEntry]) -> Outcome {
    each_simulation(demos, |figure| {
        let mut changes = setting_changes(figure);
        // Change to the largest cluster first, because it has the most items to select.
        changes.sort_by_key(|(command, _)| command != "option:nodes" && command != "option:replicas");

        let mut player = in_lab(new_player(figure, Settings::default())?);
        changes.iter().enumerate().try_for_each(|(index, (command, value))| {
            within(&format!("after setting {} to {value}", command.trim_start_matches("option:")), || {
                let selections = selections(&player);
                let link = player.fragment();

                // At the default test depth, each change is tested with a different sample of the selections.
                let stride = depth(8, 1);
                for selection in selections.iter().skip(index % stride).step_by(stride) {
                    player.handle("deselect", "");
                    player.handle(selection, "");
                    seen(&player);
                    player.handle(command, value);
                    seen(&player);

                    ensure!(
                        player.restore(&link),
                        "the demo's own link #{link} is rejected: {}",
                        notice(&player)
                    );
                    seen(&player);

                    player.handle(selection, "");
                    player.handle("import", &format!("#{link}"));
                    seen(&player);
                }

                player.handle(command, value);
                seen(&player);
                Ok(())
            })
        })
    })
}

/// Returns the player commands, with their values, that set each option to its limits and choose each scenario.
fn setting_changes(figure: &dyn Figure) -> Vec<(String, String)> {
    let mut changes = Vec::new();
    for option in figure.options() {
        let values = match option.kind {
            OptionKind::Integer { min, max, .. } => vec![min.to_string(), max.to_string()],
            OptionKind::Flag { .. } => vec!["true".to_owned(), "false".to_owned()],
            OptionKind::Choice { values } => values.iter().map(|value| (*value).to_owned()).collect(),
        };
        changes.extend(values.into_iter().map(|value| (format!("option:{}", option.name), value)));
    }
    changes.extend(figure.scenarios().iter().map(|scenario| ("scenario".to_owned(), scenario.id.to_owned())));
    changes
}

/// Commands that select a node, link, or message that is unlikely to exist in another run.
fn selections(player: &Player) -> Vec<String> {
    let mut offered = commands(player);
    offered.sort();
    offered.dedup();
    let mut selections = ["select:7", "select:66", "link:6:7", "message:99999"].map(str::to_owned).to_vec();
    for verb in ["select:", "link:", "message:"] {
        selections.extend(offered.iter().rev().filter(|command| command.starts_with(verb)).take(3).cloned());
    }
    selections
}
