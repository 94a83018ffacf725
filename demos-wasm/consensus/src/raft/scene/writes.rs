//! The counts beside the logs, in the lessons about clients' writes: how many servers store each write at one index, and
//! what has become of it.

use super::headline::Headline;
use super::rows::Rows;
use super::slots::{self, Slots};
use super::story::Story;
use super::view::label;
use super::{Cluster, Event, legend, logs, set, tokens, units};
use crate::raft::node::configuration::Servers;
use crate::raft::node::log::{Entry, LogIndex, Payload};
use demos_engine::order::in_order;
use demos_engine::scene::drawing::{Align, Color, Drawing, Style, Token};
use demos_engine::sim::NodeId;

/// The width that the counts need.
pub(super) fn width(drawing: &Drawing) -> i64 {
    drawing.pick(190, 158)
}

/// The index that is counted: the first at which the logs conflict, or did until a deletion, and otherwise the last.
/// `None` at a lesson's opening, if every entry is history.
pub(super) fn subject(cluster: &Cluster<'_>, story: &Story) -> Option<LogIndex> {
    let deleted = story.repair.deletions.iter().map(|deletion| deletion.index).min();
    let index = slots::first_conflict(cluster).map(LogIndex).or(deleted).unwrap_or(cluster.last_index());
    let is_history =
        cluster.log.lesson_step() == Some(0) && cluster.ghost.committed().len() >= index.0 as usize;
    if is_history { None } else { Some(index) }
}

/// The client that requested an entry, unless a server did.
pub(super) fn client(entry: &Entry) -> Option<NodeId> {
    match entry.payload {
        Payload::Request(request) if request.client.is_client() => Some(request.client),
        _ => None,
    }
}

/// Names an entry by its client and its command, as in `Ann’s x=2`.
fn name(entry: &Entry) -> String {
    client(entry).map_or_else(|| label(entry), |client| format!("{client}’s {}", label(entry)))
}

/// Whether a later leader has stored the same request of a client again.
fn is_retry_of(entry: &Entry, first: &Entry) -> bool {
    client(entry).is_some() && entry.payload == first.payload && entry.term > first.term
}

pub(super) fn draw(
    drawing: &mut Drawing,
    cluster: &Cluster<'_>,
    story: &Story,
    rows: Rows,
    slots: &Slots<'_>,
) {
    for id in cluster.world.ids().filter(|id| id.is_client()) {
        drawing.color_words(format!("{id}’s write"), tokens::client_color(id));
    }
    drawing.color_words("OK", Color::Green);
    let has_emphasis = emphasize_leadership(drawing, cluster).is_some();

    let x = slots.unused().0 + drawing.pick(12, 6);
    let beside = |drawing: &mut Drawing, servers, lines: Vec<Token>| {
        if let Some(run) = rows.runs(servers, x, 0).into_iter().max_by_key(|run| run.height) {
            let column = Token::column(lines).gap(drawing.pick(2, 0)).align_parts(Align::Start);
            drawing.put(column.align(Align::Start), run.center());
        }
    };
    if let Some(violation) = Headline::violation(cluster) {
        return beside(drawing, set(cluster.world.servers()), vec![violation.title()]);
    }

    let Some(index) = subject(cluster, story) else { return };
    let deletions = || story.repair.deletions.iter().filter(|deletion| deletion.index == index);
    let deleters = set(deletions().map(|deletion| deletion.server));
    if let Some(deletion) = deletions().next() {
        let mut entries = cluster.servers().flat_map(|server| server.log().entries());
        let is_retried = entries.any(|entry| is_retry_of(entry, &deletion.entry));
        let verdict = if is_retried { "first try overwritten" } else { "overwritten" };
        let lines = vec![
            Token::text(name(&deletion.entry)).bold().color(tokens::entry_color(cluster, &deletion.entry)),
            Token::text(verdict).bold().color(Color::Red),
        ];
        beside(drawing, deleters, lines);
        drawing.color_words("overwritten", Color::Red);
        drawing.color_words("overwrite", Color::Red);
    }

    let entries = cluster.servers().filter_map(|server| server.log().get(index));
    let mut entries = in_order(entries, |entry| entry.term.0);
    entries.dedup();
    for (place, entry) in entries.iter().rev().enumerate() {
        let holders = set(cluster.servers().filter(|it| it.log().get(index) == Some(entry)).map(|it| it.id));
        let color = tokens::entry_color(cluster, entry);
        let is_committed = cluster.is_committed(index, entry);

        let mut lines = if is_committed && !deleters.is_empty() {
            let is_retry = deletions().any(|deletion| is_retry_of(entry, &deletion.entry));
            let verdict = if is_retry { "retry kept" } else { "kept" };
            vec![
                Token::text(name(entry)).bold().color(color),
                Token::text(verdict).bold().color(Color::Green),
            ]
        } else {
            count(drawing, cluster, holders, is_committed, color)
        };
        if cluster.servers().any(|it| holders.has(it.id) && logs::is_unaware(cluster, it, index)) {
            lines.push(legend::sample(drawing, color, Style::Outline, "not told yet"));
        }
        beside(drawing, holders.except(deleters), lines);
        let status = if is_committed { "committed" } else { "not committed" };
        drawing.describe(format!("{} is on {holders}, and is {status}", name(entry)));

        // The entry of the latest term is the subject, until another is overwritten.
        if place == 0
            && !has_emphasis
            && deleters.is_empty()
            && let Some(cell) = slots.cell(rows, NodeId(0), index)
        {
            for run in rows.runs(holders, cell.x, cell.width) {
                drawing.emphasize(run, color, format!("{} of {}", holders.count(), cluster.size()));
            }
        }
    }
}

/// The number of an entry's copies, above its status.
fn count(
    drawing: &Drawing,
    cluster: &Cluster<'_>,
    holders: Servers,
    is_committed: bool,
    color: Color,
) -> Vec<Token> {
    let copies = units(holders.count());
    let meter = tokens::meter(drawing, copies, cluster.size());
    let count = Token::text(format!("{copies} of {}", cluster.size())).bold();
    let (status, status_color) = match is_committed {
        true => ("committed", Color::Green),
        false if 2 * copies > cluster.size() => ("not committed yet", color),
        false => ("not committed", color),
    };
    vec![Token::row([meter, count]).gap(8).color(color), Token::text(status).bold().color(status_color)]
}

/// At a pause, rings the server that has just been elected, or has just stepped down.
fn emphasize_leadership(drawing: &mut Drawing, cluster: &Cluster<'_>) -> Option<()> {
    let server = cluster.server(cluster.pause()?.node?)?;
    let body = drawing.area(server.id)?;
    let term = format!("term {}", server.term());
    match cluster.paused_event()? {
        Event::Elected(..) => drawing.color_words(format!("leader of {term}"), Color::Teal),
        Event::SteppedDown => drawing.color_words("steps down", Color::Teal),
        _ => return None,
    }
    drawing.emphasize(body.grown(1), Color::Teal, server.id.to_string());
    Some(())
}
