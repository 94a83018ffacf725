//! Lists what a picture shows as text, for tests that record it.

use crate::run::DemoRun;
use crate::scene::Arrangement;
use crate::scene::drawing::paint::geometry::{Area, AreaKind, Look};
use crate::sim::{MessageId, NodeId};
use crate::time::SimTime;

/// The messages that the picture shows at time `cursor`, whatever their fate.
pub fn visible_messages(run: &DemoRun, cursor: SimTime, arrangement: Arrangement) -> Vec<MessageId> {
    let areas = run.layout(cursor, arrangement).geometry.areas;
    areas.iter().filter_map(|area| area.kind.message()).map(|(id, _)| id).collect()
}

/// The lines of a picture's outline: each node's caption and data, the other labels, and the messages.
pub fn outline(run: &DemoRun, cursor: SimTime, arrangement: Arrangement) -> Vec<String> {
    let areas = run.layout(cursor, arrangement).geometry.areas;
    let line = |heading: String, items: Vec<String>| {
        (!items.is_empty()).then(|| format!("{heading}: {}", items.join(" | ")))
    };
    let texts = |is_wanted: &dyn Fn(&Area) -> bool| -> Vec<String> {
        areas
            .iter()
            .filter(|area| !area.text.is_empty() && is_wanted(area))
            .map(|area| area.text.clone())
            .collect()
    };

    let owner_of = |text: &Area| {
        areas.iter().find(|area| {
            area.kind != AreaKind::Text
                && !matches!(area.kind, AreaKind::Actor { .. } | AreaKind::Moving(..))
                && area.rect.contains(text.rect.center())
        })
    };
    let belongs_to = |area: &Area, node: NodeId| match area.kind {
        AreaKind::Text => owner_of(area).is_some_and(|owner| owner.kind == AreaKind::Caption(node)),
        kind => kind == AreaKind::Token(Some(node)),
    };

    let is_in_actor = |text: &Area| {
        areas
            .iter()
            .any(|area| matches!(area.kind, AreaKind::Actor { .. }) && area.rect.contains(text.rect.center()))
    };
    let is_label = |area: &Area| match area.kind {
        AreaKind::Text => owner_of(area).is_none() && !is_in_actor(area),
        kind => matches!(kind, AreaKind::Label | AreaKind::Token(None)),
    };

    let nodes = run.roster().ids().map(|node| line(node.to_string(), texts(&|area| belongs_to(area, node))));
    let messages = areas.iter().filter_map(|area| message(run, area)).collect();
    let lines =
        nodes.chain([line("labels".to_owned(), texts(&is_label)), line("messages".to_owned(), messages)]);
    lines.flatten().map(|line| run.cluster().in_words(line)).collect()
}

fn message(run: &DemoRun, area: &Area) -> Option<String> {
    let (id, look) = area.kind.message()?;
    let record = run.flights().get(id.index())?;
    let fate = match look {
        Look::InFlight => "",
        Look::Delivered => " (delivered)",
        Look::Lost => " (lost)",
    };
    Some(format!(
        "{}→{} {}{fate}",
        record.from,
        record.to,
        if area.text.is_empty() { "•" } else { &area.text }
    ))
}
