//! Draws the servers' logs as a table aligned by log index, with extra columns for state machine values and deleted
//! entries.

use super::panel::Panel;
use super::phrase::Phrase;
use super::tally::{Kind as TallyKind, Tally};
use super::{Cluster, Focus, facts, tokens, units};
use crate::check::linearizability::Kind;
use crate::demos::raft::asks::X;
use crate::demos::raft::log::{Entry, LogIndex, Payload, Term};
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// The maximum number of earlier entries that are drawn as thin bars without text.
const THIN_MAX: u32 = 4;

/// The column for one log index.
struct Column {
    index: LogIndex,
    x: i64,
    width: i64,
    /// Whether the column's entries are drawn as thin bars without text.
    is_thin: bool,
}

/// A column to the right of the logs, with its heading and at most one token for each server.
struct Aside {
    heading: Token,
    cells: Vec<(NodeId, Token)>,
}

/// The layout of the logs: the indexes that fit, and the size of their entries.
struct Table<'a> {
    cluster: Cluster<'a>,
    panel: &'a Panel,
    columns: Vec<Column>,
    /// The size of the entries, in percent.
    scale: i64,
    /// The right edge of the space for entries and their labels.
    right: i64,
}

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel) {
    let asides = [state(cluster), deleted(cluster)].into_iter().flatten();
    let right = asides.fold(panel.rows.right(), |right, aside| aside.draw(drawing, panel, right));
    let table = Table::new(drawing, cluster, panel, right);
    table.headings(drawing);
    if cluster.focus == Focus::Clients {
        table.outline_quorum(drawing);
    } else {
        table.outline_committed(drawing);
    }
    for server in cluster.servers() {
        table.row(drawing, server);
    }
    table.label_terms(drawing);
    let mut footer = panel.footer(drawing);
    if cluster.focus == Focus::Clients {
        footer.x += table.legend(drawing) / 2;
    }
    let Some(phrase) = Phrase::of(cluster) else {
        if cluster.focus == Focus::Terms {
            drawing.put(Token::note("each entry’s term"), footer);
        }
        return;
    };
    let edge = table.columns.last().map_or(panel.rows.x, |column| column.x + column.width)
        + term_room(drawing, cluster);
    if right - edge >= phrase.stack_width(drawing) + 18 {
        let at = Point { x: i64::midpoint(edge + 12, right), y: phrase_y(cluster, panel) };
        phrase.stack(drawing, at, 140, right - edge - 18);
    } else {
        phrase.line(drawing, footer, 110);
    }
}

/// Returns the y coordinate of the caption beside the logs. The caption is level with the replicas that it counts.
fn phrase_y(cluster: Cluster<'_>, panel: &Panel) -> i64 {
    let counted = Tally::focal(cluster).map(|tally| tally.counted(cluster));
    let rows = counted.and_then(|servers| servers.iter().map(|id| panel.row(id)).reduce(Rect::union));
    (rows.unwrap_or(panel.rows).center().y - 8).clamp(panel.rows.y + 18, panel.rows.bottom() - 36)
}

/// Whether an entry is gray, because it is committed and the subject is a later write or term.
fn is_history(cluster: Cluster<'_>, index: LogIndex, entry: &Entry) -> bool {
    let is_earlier =
        index < cluster.last_index() || cluster.leader().is_some_and(|it| it.term() > entry.term);
    cluster.is_committed(index, entry) && cluster.focus == Focus::Clients && is_earlier
}

/// Returns whether the server's last entry needs a term label to explain its color. Except in election scenes, no label
/// is needed for a grayed-out entry or an entry from the leader's term, which the leader's caption already names.
fn needs_term_label(cluster: Cluster<'_>, server: &Server) -> bool {
    let index = server.log().last_index();
    let is_explained = |entry: &Entry| {
        is_history(cluster, index, entry)
            || cluster.leader().is_some_and(|leader| leader.term() == entry.term)
    };
    cluster.focus == Focus::Elections || !server.log().get(index).is_none_or(is_explained)
}

/// Returns the width to reserve for term labels. The labels are needed only once a log has an entry from a term later
/// than 1.
fn term_room(drawing: &Drawing, cluster: Cluster<'_>) -> i64 {
    let is_needed = cluster.focus != Focus::Terms
        && cluster.servers().any(|it| it.log().last_term().0 > 1)
        && cluster.servers().any(|it| needs_term_label(cluster, it));
    if is_needed { drawing.pick(60, 50) } else { 0 }
}

/// Returns whether an entry is a retry, meaning that the same client request appears earlier in the log.
fn is_retry(server: &Server, index: LogIndex, entry: &Entry) -> bool {
    let earlier = &server.log().entries()[..index.previous().since(server.log().base_index())];
    matches!(entry.payload, Payload::Request(request) if request.client.is_client())
        && earlier.iter().any(|other| other.payload == entry.payload)
}

/// Builds a column with the value of x in each server's state machine. Returns `None` until a client has requested a
/// read.
fn state(cluster: Cluster<'_>) -> Option<Aside> {
    let cell = |server: &Server| {
        let value = server.store.value(X).0;
        (
            server.id,
            Token::text(format!("x={value}")).bold().color(if value == 0 { Color::Gray } else { Color::Ink }),
        )
    };
    let is_read = cluster.ghost.operations().operations().iter().any(|it| it.kind == Kind::Read);
    (cluster.focus == Focus::Clients && is_read)
        .then(|| Aside { heading: Token::note("state"), cells: cluster.running().map(cell).collect() })
}

/// Builds a column with the entries that followers have deleted since the latest write. Returns `None` if there are
/// none.
fn deleted(cluster: Cluster<'_>) -> Option<Aside> {
    let cell = |server: &Server| {
        let mut own = cluster.since_last_append(facts::DELETED).filter(|fact| fact.node == server.id);
        let token = match (own.next()?, own.count()) {
            (fact, 0) if cluster.focus != Focus::Terms => {
                let chip = Token::chip(&fact.text).color(tokens::term_color(facts::term_in(fact)));
                chip.style(Style::Dashed).with_badge(Icon::CROSS, Color::Red)
            }
            (_, more) => Token::text(format!("−{}", more + 1)).bold().color(Color::Red),
        };
        Some((server.id, token))
    };
    let cells: Vec<_> = cluster.servers().filter_map(cell).collect();
    (!cells.is_empty()).then(|| Aside { heading: Token::note("deleted").color(Color::Red), cells })
}

impl Aside {
    /// Draws the column to the left of `right`, and returns its left edge.
    fn draw(self, drawing: &mut Drawing, panel: &Panel, right: i64) -> i64 {
        let tokens = self.cells.iter().map(|(_, token)| token).chain([&self.heading]);
        let width = tokens.map(|token| drawing.size_of(token).0).max().unwrap_or(0) + 12;
        let x = right - width / 2;
        drawing.put(self.heading, (x, panel.heading_y(drawing)));
        for (id, token) in self.cells {
            drawing.put(token, (x, panel.row(id).center().y));
        }
        right - width
    }
}

impl<'a> Table<'a> {
    /// Lays out the table, showing as many of the latest log indexes as fit to the left of `right`.
    fn new(drawing: &Drawing, cluster: Cluster<'a>, panel: &'a Panel, right: i64) -> Self {
        let is_compact = cluster.focus == Focus::Terms;
        let mut table = Self { cluster, panel, columns: Vec::new(), scale: 90, right };
        let last = cluster.last_index().max(LogIndex(1));
        let room = right - panel.rows.x - term_room(drawing, cluster);
        for scale in [125, 105, 90] {
            table.scale = scale;
            let is_low =
                drawing.size_of(&Token::chip("").scaled(scale)).1 <= panel.row_height - drawing.pick(12, 8);
            let width =
                || (1..=last.0.max(2)).map(|index| table.width(drawing, LogIndex(index))).sum::<i64>();
            if is_low && last.0 <= 5 && !is_compact && width() <= room {
                break;
            }
        }
        // Earlier entries that don't fit are drawn as thin bars. If there are too many, only their count is shown.
        let (thin, gutter) = drawing.pick((17, 36), (13, 30));
        let before =
            |first: LogIndex| if first.0 <= THIN_MAX + 1 { i64::from(first.0 - 1) * thin } else { gutter };
        let (mut first, mut used) = (last.next(), 0);
        while first.0 > 1 {
            let width = table.width(drawing, first.previous());
            if used > 0 && used + width + before(first.previous()) > room {
                break;
            }
            (first, used) = (first.previous(), used + width);
        }
        let (start, mut x) =
            if first.0 <= THIN_MAX + 1 { (1, panel.rows.x) } else { (first.0, panel.rows.x + gutter) };
        for index in (start..=last.0).map(LogIndex) {
            let is_thin = index < first;
            let width = if is_thin { thin } else { table.width(drawing, index) };
            table.columns.push(Column { index, x, width, is_thin });
            x += width;
        }
        table
    }

    fn width(&self, drawing: &Drawing, index: LogIndex) -> i64 {
        let width = |token: Token| drawing.size_of(&token.scaled(self.scale)).0;
        let entry = |server: &Server| {
            let entry = server.log().get(index)?;
            Some(self.entry(server, index, entry))
        };
        let widest = self.cluster.servers().filter_map(entry).map(width).max().unwrap_or(0);
        if self.cluster.focus == Focus::Terms {
            widest.max(width(Token::chip("1"))) + 3
        } else {
            widest.max(width(Token::chip("x=0"))) + self.margin(drawing)
        }
    }

    fn entry(&self, server: &Server, index: LogIndex, entry: &Entry) -> Token {
        if !is_retry(server, index, entry) {
            return tokens::entry(self.cluster, server, index, entry);
        }
        tokens::labeled_entry(self.cluster, "retry".to_owned(), index, entry)
    }

    /// Returns the horizontal gap between two log entries.
    fn margin(&self, drawing: &Drawing) -> i64 {
        drawing.pick(14, 10) * self.scale / 100
    }

    fn headings(&self, drawing: &mut Drawing) {
        let y = self.panel.heading_y(drawing);
        if let [Column { index: LogIndex(1), x, width, .. }] = self.columns[..] {
            drawing.put(Token::note("log"), (x + width / 2, y));
            return;
        }
        let word = Token::note("index");
        let word = drawing.put(word.align(Align::End), (self.panel.rows.x + drawing.pick(0, 5), y));
        for column in &self.columns {
            let (label, x) = (Token::note(column.index.to_string()), column.x + column.width / 2);
            let width = drawing.size_of(&label).0;
            if x - width / 2 >= word.right() && (width < column.width || column.index.0.is_multiple_of(2)) {
                drawing.put(label, (x, y));
            }
        }
    }

    /// Returns the x coordinate at which the committed entries in a server's row end, or `None` if the row has none.
    fn committed_edge(&self, server: &Server) -> Option<i64> {
        let is_committed = |column: &&Column| {
            column.index <= server.log().base_index()
                || server
                    .log()
                    .get(column.index)
                    .is_some_and(|it| self.cluster.is_committed(column.index, it))
        };
        self.columns.iter().take_while(is_committed).last().map(|column| column.x + column.width)
    }

    /// Outlines the committed entries.
    fn outline_committed(&self, drawing: &mut Drawing) {
        let Some(left) = self.columns.first().map(|column| column.x) else { return };
        let edges: Vec<Option<i64>> =
            self.cluster.servers().map(|server| self.committed_edge(server)).collect();
        let mut top = self.panel.rows.y;
        for run in edges.chunk_by(|a, b| a.is_some() == b.is_some()) {
            let (start, height) = (top, self.panel.row_height);
            if let Some(edge) = run[0].filter(|_| run.iter().all(|edge| *edge == run[0])) {
                drawing.region(
                    Rect::new(left, top, edge - left, units(run.len()) * height),
                    Color::Green,
                    Style::Outline,
                );
            } else if let Some(first) = run[0] {
                let mut border = Line::new((left, start), (first, start));
                for step in run.chunk_by(|a, b| a == b) {
                    let (edge, bottom) = (step[0].unwrap_or(left), top + units(step.len()) * height);
                    drawing.region(
                        Rect::new(left, top, edge - left, bottom - top),
                        Color::Green,
                        Style::Soft,
                    );
                    (border, top) = (border.then((edge, top)).then((edge, bottom)), bottom);
                }
                drawing.line(border.then((left, top)).then((left, start)).color(Color::Green));
            }
            top = start + units(run.len()) * height;
        }
    }

    /// Returns the area of the table cell for server `id` in `column`.
    fn cell(&self, drawing: &Drawing, id: NodeId, column: &Column) -> Rect {
        let height = drawing.size_of(&Token::chip("").scaled(self.scale)).1;
        let margin = match self.cluster.focus {
            _ if column.is_thin => 6,
            Focus::Terms => 3,
            _ => self.margin(drawing),
        };
        let y = self.panel.row(id).center().y;
        Rect::around((column.x + column.width / 2, y).into(), column.width - margin, height)
    }

    fn row(&self, drawing: &mut Drawing, server: &Server) {
        let (id, log) = (server.id, server.log());
        let Some(first) = self.columns.first() else { return };
        let hidden = first.index.previous().min(log.last_index()).0;
        if hidden > 0 {
            let at = (first.x - 4, self.cell(drawing, id, first).center().y);
            drawing.put(Token::note(format!("+{hidden}")).align(Align::End), at);
        }
        self.snapshot(drawing, server);
        for column in self.columns.iter().filter(|column| column.index > log.base_index()) {
            let (index, cell) = (column.index, self.cell(drawing, id, column));
            if self.cluster.is_violation(id, index) {
                drawing.region(cell.grown(4), Color::Red, Style::Outline);
            }
            let block = Token::block(cell.width, cell.height);
            let Some(entry) = log.get(index) else {
                if index.0 == 1 {
                    drawing.put(block.color(Color::Gray).style(Style::Outline).faded(true), cell.center());
                }
                continue;
            };
            let token = if column.is_thin {
                let style = tokens::entry_style(self.cluster, index, entry);
                block
                    .color(tokens::term_color(entry.term))
                    .style(style)
                    .key(format!("entry {index} {}", entry.term))
            } else {
                self.entry(server, index, entry).scaled(self.scale).min_size(cell.width, 0)
            };
            let is_pending =
                server.is_leader() && index == log.last_index() && !self.cluster.is_committed(index, entry);
            // Don't highlight a client's pending write, because the outline around the quorum already marks it.
            let token = token.highlighted(is_pending && self.cluster.focus != Focus::Clients);
            let is_background = is_history(self.cluster, index, entry);
            let token =
                if self.is_unaware(server, index, entry) { token.style(Style::Outline) } else { token };
            drawing.hold(id, if is_background { token.color(Color::Gray) } else { token }, cell.center());
        }
    }

    /// Whether an entry is drawn hollow, because it is committed but this server doesn't know that.
    fn is_unaware(&self, server: &Server, index: LogIndex, entry: &Entry) -> bool {
        self.cluster.focus == Focus::Clients
            && index > server.commit_index
            && self.cluster.world.is_up(server.id)
            && self.cluster.is_committed(index, entry)
    }

    /// Explains hollow entries while there are any. Returns the width that the legend takes from the footer.
    fn legend(&self, drawing: &mut Drawing) -> i64 {
        let mut hollow = self.cluster.servers().filter_map(|server| {
            let index = server.log().last_index().min(server.commit_index.next());
            let entry = server.log().get(index).filter(|entry| self.is_unaware(server, index, entry))?;
            Some(if is_history(self.cluster, index, entry) {
                Color::Gray
            } else {
                tokens::term_color(entry.term)
            })
        });
        let Some(color) = hollow.next() else { return 0 };
        let sample =
            Token::block(drawing.pick(26, 16), drawing.pick(20, 14)).color(color).style(Style::Outline);
        let legend = Token::row([sample, Token::note("unaware of\nthe commit").align(Align::Start)]).gap(8);
        drawing.put(legend.align(Align::Start), (self.panel.area.x, self.panel.footer(drawing).y - 1)).width
    }

    /// Outlines the copies of the latest entry that the leader counts toward a quorum.
    fn outline_quorum(&self, drawing: &mut Drawing) {
        let cluster = self.cluster;
        let tally = Tally::focal(cluster)
            .filter(|it| it.kind == TallyKind::Copies && cluster.ghost.breaches().is_empty());
        let Some(tally) = tally else { return };
        let Some(column) = self.columns.iter().find(|it| it.index == tally.server.log().last_index()) else {
            return;
        };
        let color = if tally.has_succeeded() { Color::Green } else { Color::Gray };
        self.panel.outline(drawing, tally.counted(cluster), (column.x, column.width), color);
    }

    /// Labels each term once, to the right of the first log that ends in that term.
    fn label_terms(&self, drawing: &mut Drawing) {
        let mut named: Vec<Term> = Vec::new();
        if term_room(drawing, self.cluster) == 0 {
            return;
        }
        for server in self.cluster.servers().filter(|it| needs_term_label(self.cluster, it)) {
            let (index, term) = (server.log().last_index(), server.log().last_term());
            let Some(column) = self.columns.iter().find(|column| column.index == index) else { continue };
            let label =
                Token::note(format!("term {term}")).color(tokens::term_color(term)).align(Align::Start);
            let x = column.x + column.width + drawing.pick(9, 7);
            if !named.contains(&term) && x + drawing.size_of(&label).0 <= self.right {
                drawing.put(label, (x, self.panel.row(server.id).center().y));
                named.push(term);
            }
        }
    }

    /// Draws a snapshot as one block across the indexes that it replaces.
    fn snapshot(&self, drawing: &mut Drawing, server: &Server) {
        let Some(snapshot) = server.log().snapshot() else { return };
        let covered = self.columns.iter().filter(|column| column.index <= snapshot.last_index);
        let cells = covered.map(|column| self.cell(drawing, server.id, column));
        let Some(area) = cells.reduce(Rect::union) else { return };
        let token = tokens::snapshot(snapshot).scaled(self.scale);
        let token = if drawing.size_of(&token).0 <= area.width {
            token.min_size(area.width, 0)
        } else {
            Token::block(area.width, area.height).color(Color::Gray).key("snapshot")
        };
        let is_new = self.cluster.since_last_append(facts::INSTALLED).any(|fact| fact.node == server.id);
        drawing.hold(server.id, token.highlighted(is_new), area.center());
    }
}
