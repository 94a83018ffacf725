//! The grids: log entries by index, and votes by term.

use super::{Cluster, facts, members};
use crate::demos::raft::asks::X;
use crate::demos::raft::log::{Entry, LogIndex, Payload};
use crate::demos::raft::server::Server;
use crate::demos::raft::view::label;
use crate::scene::{Fact, Grid, GridRow, Item, OutageKind, Text, Tone};

/// No grid has room for more columns than this, so older ones are not built.
const MAX_COLUMNS: u32 = 16;

/// What a log grid shows besides the entries.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Style {
    /// Overwritten entries, and each server's latest vote.
    Election,
    /// The commit index, the leader's match index and the state machine.
    Replication,
    /// Only the term of each entry, as in Figure 7 of the paper.
    TermsOnly,
    /// Rejected changes, and the state machine or, after a change of leader, each server's latest vote.
    Membership,
}

/// Every server's log, aligned by index.
pub(super) fn entries(cluster: Cluster<'_>, style: Style) -> Grid {
    let deleted =
        cluster.events.facts_of(facts::DELETED).filter_map(|fact| u32::try_from(fact.number(0)).ok());
    let longest = cluster.servers().map(|server| server.log().last_index().0).max().unwrap_or(0);
    let last = deleted.fold(longest.max(3), u32::max);
    let skipped = last.saturating_sub(MAX_COLUMNS);
    let is_tall = cluster.servers().count() <= 3 && style != Style::TermsOnly;
    let grid = Grid::new("index", (skipped + 1..=last).map(|index| index.to_string()));
    let grid = match style {
        Style::TermsOnly => grid,
        _ if is_tall => grid.cell_size(46, 35),
        _ => grid.cell_size(72, 20),
    };
    let grid = grid.focus(longest.saturating_sub(skipped + 1) as usize);
    let heading = match style {
        _ if shows_votes(cluster, style) => "latest vote",
        Style::Replication | Style::Membership => "state",
        Style::Election | Style::TermsOnly => "",
    };
    let rejected = rejected_change(cluster);
    cluster.servers().fold(grid.note_heading(heading), |grid, server| {
        let deleted = last_deletion(cluster, server);
        let cells = (skipped + 1..=last).map(|index| {
            let stored = cell(cluster, server, LogIndex(index), style, is_tall);
            let gone = deleted.iter().find(|fact| fact.number(0) == u64::from(index));
            let words = |fact: &Fact| {
                if style == Style::TermsOnly { fact.number(1).to_string() } else { fact.text.clone() }
            };
            let refused = rejected.filter(|it| it.node == server.id && it.number(0) == u64::from(index));
            stored.or_else(|| Some(Item::new(words(gone.copied().or(refused)?)).discarded()))
        });
        let row = GridRow::node(server.id, server.id.to_string())
            .cells(cells)
            .note(note(cluster, server, &deleted, style));
        grid.row(if style == Style::Replication { with_progress(cluster, server, row, skipped) } else { row })
    })
}

/// The latest rejected membership change, while the slot that it would have taken is empty.
pub(super) fn rejected_change(cluster: Cluster<'_>) -> Option<&Fact> {
    let fact = cluster.events.facts_of(facts::NOT_APPENDED).next_back()?;
    let server = cluster.world.node(fact.node).process.server()?;
    (u64::from(server.log().last_index().0) < fact.number(0)).then_some(fact)
}

fn shows_votes(cluster: Cluster<'_>, style: Style) -> bool {
    style == Style::Election
        || style == Style::Membership && cluster.events.facts_of(facts::ELECTED).nth(1).is_some()
}

/// The server's latest vote. For a winner, this is the tally, or the crash that ended its leadership.
fn latest_vote(cluster: Cluster<'_>, server: &Server) -> Text {
    let votes = || cluster.events.facts_of(facts::VOTED);
    let Some(vote) = votes().rfind(|fact| fact.node == server.id) else { return Text::muted("none") };
    let (term, candidate) = (vote.number(0), facts::node_in(vote, 1));
    let is_this_term = |fact: &&Fact| fact.node == server.id && fact.number(0) == term;
    let Some(elected) = cluster.events.facts_of(facts::ELECTED).find(is_this_term) else {
        let name = if candidate == server.id { "itself".to_owned() } else { candidate.to_string() };
        return Text::new(format!("term {term}: for {name}"));
    };
    let has_stepped_down = cluster.events.facts_of(facts::STEPPED_DOWN).any(|fact| is_this_term(&fact));
    let outages = cluster.events.outages(server.id);
    let has_crashed = outages.iter().any(|it| it.kind == OutageKind::Crashed && it.from >= elected.at);
    let is_leading = cluster.world.is_up(server.id) && server.is_leader();
    if has_crashed && !has_stepped_down && !is_leading {
        // A server that is running again must not be labeled as crashed.
        return if cluster.world.is_up(server.id) {
            Text::muted(format!("term {term}: was leader"))
        } else {
            Text::new("crashed as leader").tone(Tone::Bad)
        };
    }
    let tally = votes().filter(|fact| fact.numbers == vote.numbers).count();
    let tone = if has_stepped_down { Tone::Neutral } else { Tone::Good };
    Text::new(format!("term {term}: won {tally}/{}", elected.number(1))).tone(tone).bold()
}

/// The entries that the server deleted in its most recent conflict.
fn last_deletion<'a>(cluster: Cluster<'a>, server: &Server) -> Vec<&'a Fact> {
    let own = || cluster.events.facts_of(facts::DELETED).filter(|fact| fact.node == server.id);
    let step = own().next_back().map(|fact| fact.step);
    own().filter(|fact| Some(fact.step) == step).collect()
}

fn note(cluster: Cluster<'_>, server: &Server, deleted: &[&Fact], style: Style) -> Text {
    match (style, deleted) {
        (Style::Election, []) | (Style::Membership, _) if shows_votes(cluster, style) => {
            latest_vote(cluster, server)
        }
        (Style::Replication | Style::Membership, _) if cluster.world.is_up(server.id) => {
            Text::new(format!("x={}", server.store.value(X).0)).bold()
        }
        (Style::Replication | Style::Membership, _) | (_, []) => Text::default(),
        (Style::Election, [one]) => Text::new(format!("{} overwritten", one.text)).tone(Tone::Bad).bold(),
        _ => Text::new(format!("{} deleted", deleted.len())).tone(Tone::Bad),
    }
}

/// Marks the server's commit index, and the last entry that it has acknowledged to the leader.
fn with_progress(cluster: Cluster<'_>, server: &Server, mut row: GridRow, skipped: u32) -> GridRow {
    let count = |index: LogIndex| index.since(LogIndex(skipped));
    if cluster.world.is_up(server.id) && count(server.commit_index) > 0 {
        row = row.bar_after(count(server.commit_index));
    }
    let leader = cluster.leader().filter(|leader| leader.id != server.id).and_then(Server::leader);
    let matched = leader.map_or(0, |leader| count(leader.progress[server.id.index()].match_index));
    // A pointer outside the grid keeps the rows' spacing while nothing is acknowledged.
    row.pointer(matched.checked_sub(1).unwrap_or(usize::MAX))
}

fn cell(cluster: Cluster<'_>, server: &Server, index: LogIndex, style: Style, is_tall: bool) -> Option<Item> {
    let base = server.log().base_index();
    if index <= base {
        return Some(Item::new(if index == base { "snap" } else { "→" }).tone(Tone::Muted).filled());
    }
    let entry = server.log().get(index)?;
    let words = match entry.payload {
        Payload::Configuration(_) => members::change_label(server, index),
        Payload::NoOp | Payload::Request(_) => label(entry),
    };
    let detail =
        if is_retry(server, index, entry) { "retry".to_owned() } else { format!("term {}", entry.term) };
    let item = match style {
        Style::TermsOnly => Item::new(entry.term.to_string()),
        _ if is_tall => Item::new(Text::new(words).bold()).detail(detail),
        _ => Item::new(Text::new(words).bold()).right(detail),
    };
    let item = item.tone(Tone::Group(entry.term.0));
    // Next to the commit index and the state machine, an entry shows what this server knows.
    let is_solid = match style {
        Style::Replication => index <= server.commit_index,
        _ => is_committed(cluster, index, entry),
    };
    Some(if is_solid { item.filled() } else { item.dashed() })
}

/// Whether any server has committed this entry at this index.
pub(super) fn is_committed(cluster: Cluster<'_>, index: LogIndex, entry: &Entry) -> bool {
    cluster.ghost.committed().get(index.previous().0 as usize).is_some_and(|it| it.entry == *entry)
}

/// Whether the same client request is also earlier in the log.
pub(super) fn is_retry(server: &Server, index: LogIndex, entry: &Entry) -> bool {
    let earlier = &server.log().entries()[..index.previous().since(server.log().base_index())];
    matches!(entry.payload, Payload::Request(request) if request.client.is_client())
        && earlier.iter().any(|other| other.payload == entry.payload)
}

/// Whom each server voted for in each term. Votes for the winner are solid.
pub(super) fn votes(cluster: Cluster<'_>) -> Grid {
    let last = cluster.servers().map(|server| server.term().0).max().unwrap_or(0).max(4);
    let terms = last.saturating_sub(MAX_COLUMNS) + 1..=last;
    let grid = Grid::new("votes", terms.clone().map(|term| format!("term {term}"))).cell_size(72, 20);
    cluster.servers().fold(grid, |grid, server| {
        let cells = terms.clone().map(|term| {
            let mut votes = cluster.events.facts_of(facts::VOTED).rev();
            let vote = votes.find(|fact| fact.node == server.id && fact.number(0) == u64::from(term))?;
            let candidate = facts::node_in(vote, 1);
            let item = Item::new(if candidate == server.id {
                "for itself".to_owned()
            } else {
                format!("for {candidate}")
            });
            let has_won = cluster.ghost.leaders().iter().any(|it| it.id == candidate && it.term.0 == term);
            Some(if has_won { item.tone(Tone::Good).filled() } else { item.tone(Tone::Warn).dashed() })
        });
        grid.row(GridRow::node(server.id, server.id.to_string()).cells(cells))
    })
}
