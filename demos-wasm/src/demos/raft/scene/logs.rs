//! The logs, aligned by index, and the columns beside them.

use super::members::{self, Group};
use super::panel::Panel;
use super::{Cluster, Focus, facts, tokens, units};
use crate::demos::raft::asks::X;
use crate::demos::raft::log::{Entry, LogIndex, Payload, Term};
use crate::demos::raft::safety::Breach;
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Rect, Style, Token};
use crate::sim::NodeId;

/// The most entries that are drawn as slivers.
const THIN_MAX: u32 = 3;

/// The column of one index.
struct Column {
    index: LogIndex,
    x: i64,
    width: i64,
    /// Whether its entries are slivers without text.
    is_thin: bool,
}

/// A column to the right of the logs, with its heading and at most one token for each server.
struct Aside {
    heading: Token,
    cells: Vec<(NodeId, Token)>,
}

/// The indexes that fit, and how their entries are drawn.
struct Table<'a> {
    cluster: Cluster<'a>,
    panel: &'a Panel,
    columns: Vec<Column>,
    /// The size of the entries, in percent.
    scale: i64,
    /// Whether each entry has its term below it.
    has_notes: bool,
}

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel, groups: &[Group]) {
    let edge = members::columns(drawing, cluster, panel, groups);
    let asides = [state(cluster), rejected(cluster).or_else(|| deleted(cluster))];
    let right = asides.into_iter().flatten().fold(edge, |right, aside| aside.draw(drawing, panel, right));
    let table = Table::new(drawing, cluster, panel, right);
    table.headings(drawing);
    table.outline_committed(drawing, edge);
    for server in cluster.servers() {
        table.row(drawing, server, true);
    }
    table.legend(drawing, drawing.pick(panel.area.right(), edge));
}

/// Draws logs of at most one entry in a single column around `center`.
pub(super) fn draw_first_entry(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel, center: i64) {
    let width = drawing.pick(58, 46);
    let columns = vec![Column { index: LogIndex(1), x: center - width / 2, width, is_thin: false }];
    let table = Table { cluster, panel, columns, scale: drawing.pick(100, 90), has_notes: false };
    drawing.put(Token::note("log"), (center, panel.heading_y(drawing)));
    table.outline_committed(drawing, 0);
    for server in cluster.servers() {
        table.row(drawing, server, false);
    }
}

/// Whether the same client request is also earlier in the log.
fn is_retry(server: &Server, index: LogIndex, entry: &Entry) -> bool {
    let earlier = &server.log().entries()[..index.previous().since(server.log().base_index())];
    matches!(entry.payload, Payload::Request(request) if request.client.is_client())
        && earlier.iter().any(|other| other.payload == entry.payload)
}

/// The value of x in each state machine.
fn state(cluster: Cluster<'_>) -> Option<Aside> {
    let cell = |server: &Server| {
        let value = server.store.value(X).0;
        (
            server.id,
            Token::text(format!("x={value}")).bold().color(if value == 0 { Color::Gray } else { Color::Ink }),
        )
    };
    (cluster.focus == Focus::Clients)
        .then(|| Aside { heading: Token::note("state"), cells: cluster.running().map(cell).collect() })
}

/// The entries that followers have deleted since the latest write.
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

/// The membership change that was rejected since the latest entry.
fn rejected(cluster: Cluster<'_>) -> Option<Aside> {
    let fact = cluster.since_last_append(facts::REJECTED).next()?;
    let chip = Token::chip(&fact.text).color(Color::Gray).style(Style::Dashed).scaled(90);
    let cells = vec![(fact.node, chip.with_badge(Icon::CROSS, Color::Red))];
    Some(Aside { heading: Token::note("rejected").color(Color::Red), cells })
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
    /// Lays out the last indexes that fit to the left of `right`, followed by empty slots.
    fn new(drawing: &Drawing, cluster: Cluster<'a>, panel: &'a Panel, right: i64) -> Self {
        let is_compact = cluster.focus == Focus::Terms;
        let needs_notes =
            cluster.focus == Focus::Clients || cluster.servers().any(|it| it.log().last_term().0 > 1);
        let has_notes = needs_notes && !is_compact && panel.row_height >= drawing.pick(58, 40);
        let mut table = Self { cluster, panel, columns: Vec::new(), scale: 90, has_notes };
        let (last, room) = (cluster.last_index(), right - panel.rows.x);
        let free_height = panel.row_height - if has_notes { 30 } else { 16 };
        for scale in [150, 125, 105, 90] {
            table.scale = scale;
            let is_low = drawing.size_of(&Token::chip("").scaled(scale)).1 <= free_height;
            let width =
                || (1..=last.0.max(3)).map(|index| table.width(drawing, LogIndex(index))).sum::<i64>();
            if is_low && last.0 <= 5 && !is_compact && width() <= room {
                break;
            }
        }
        // A few earlier entries become slivers. Of more, only their number is shown.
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
        for index in (start..).map(LogIndex) {
            let is_thin = index < first;
            let width = if is_thin { thin } else { table.width(drawing, index) };
            if index > last && (is_compact || x + width > right) {
                break;
            }
            table.columns.push(Column { index, x, width, is_thin });
            x += width;
        }
        table
    }

    fn width(&self, drawing: &Drawing, index: LogIndex) -> i64 {
        let width = |token: Token| drawing.size_of(&token.scaled(self.scale)).0;
        let entry =
            |server| Some(tokens::entry(self.cluster, server, index, Server::log(server).get(index)?));
        let widest = self.cluster.servers().filter_map(entry).map(width).max().unwrap_or(0);
        if self.cluster.focus == Focus::Terms {
            widest.max(width(Token::chip("1"))) + 3
        } else {
            widest.max(width(Token::chip("x=0"))) + drawing.pick(13, 9)
        }
    }

    fn headings(&self, drawing: &mut Drawing) {
        let y = self.panel.heading_y(drawing);
        let word =
            drawing.put(Token::note("index").align(Align::End), (self.panel.rows.x + drawing.pick(0, 5), y));
        if self.panel.area.y >= drawing.pick(14, 440) {
            drawing.put(Token::text("Logs").bold().align(Align::Start), (self.panel.rows.x + 6, y - 23));
        }
        for column in &self.columns {
            let (label, x) = (Token::note(column.index.to_string()), column.x + column.width / 2);
            let width = drawing.size_of(&label).0;
            if x - width / 2 >= word.right() && (width < column.width || column.index.0.is_multiple_of(2)) {
                drawing.put(label, (x, y));
            }
        }
    }

    /// The right edge of the committed entries at the start of a server's row.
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

    /// Outlines the committed entries, and labels both kinds as far as there is room before `right`.
    fn outline_committed(&self, drawing: &mut Drawing, right: i64) {
        let Some(left) = self.columns.first().map(|column| column.x) else { return };
        let edges: Vec<Option<i64>> =
            self.cluster.servers().map(|server| self.committed_edge(server)).collect();
        let mut top = self.panel.rows.y;
        for run in edges.chunk_by(|a, b| a.is_some() == b.is_some()) {
            let (start, height) = (top, self.panel.row_height);
            if let Some(first) = run[0] {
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
        let (y, mut x) = (self.panel.footer_y(drawing), left);
        if let Some(edge) = edges.into_iter().flatten().max() {
            let label = Token::note("committed").bold().color(Color::Green);
            let center =
                i64::midpoint(left, edge).min(drawing.bounds().width - drawing.size_of(&label).0 / 2 - 1);
            x = edge.max(drawing.put(label, (center, y)).right()) + 8;
        }
        let label = Token::note("not committed").align(Align::Start);
        let is_pending = self.cluster.last_index().0 as usize > self.cluster.ghost.committed().len();
        if is_pending && self.cluster.focus != Focus::Terms && x + drawing.size_of(&label).0 <= right {
            drawing.put(label, (x, y));
        }
    }

    /// The area of an entry.
    fn cell(&self, drawing: &Drawing, id: NodeId, column: &Column) -> Rect {
        let height = drawing.size_of(&Token::chip("").scaled(self.scale)).1;
        let margin = match self.cluster.focus {
            _ if column.is_thin => 6,
            Focus::Terms => 3,
            _ => drawing.pick(13, 9),
        };
        let y = self.panel.row(id).center().y - if self.has_notes { drawing.pick(7, 6) } else { 0 };
        Rect::around((column.x + column.width / 2, y).into(), column.width - margin, height)
    }

    fn row(&self, drawing: &mut Drawing, server: &Server, shows_knowledge: bool) {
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
            if self.is_violation(id, index) {
                drawing.region(cell.grown(4), Color::Red, Style::Outline);
            }
            let block = Token::block(cell.width, cell.height);
            let Some(entry) = log.get(index) else {
                drawing.put(block.color(Color::Gray).style(Style::Soft).faded(true), cell.center());
                continue;
            };
            let token = if column.is_thin {
                let style = tokens::entry_style(self.cluster, index, entry);
                block.color(tokens::term_color(entry.term)).style(style).key(format!("sliver {index}"))
            } else {
                tokens::entry(self.cluster, server, index, entry).scaled(self.scale).min_size(cell.width, 0)
            };
            let is_pending =
                server.is_leader() && index == log.last_index() && !self.cluster.is_committed(index, entry);
            let token = token.highlighted(is_pending);
            let is_known = shows_knowledge && index == server.commit_index && self.cluster.world.is_up(id);
            drawing.hold(
                id,
                if is_known { token.with_badge(Icon::EYE, Color::Green) } else { token },
                cell.center(),
            );
            let is_first = index == first.index || log.term_at(index.previous()) != Some(entry.term);
            let note = if is_retry(server, index, entry) {
                Some(Token::note("retry").bold().color(Color::Ink))
            } else {
                is_first.then(|| {
                    Token::note(format!("term {}", entry.term)).color(tokens::term_color(entry.term))
                })
            };
            if let Some(note) = note.filter(|it| self.has_notes && drawing.size_of(it).0 <= column.width) {
                let note = note.faded(!self.cluster.world.is_up(id));
                drawing.put(note, (cell.center().x, cell.bottom() + drawing.pick(10, 8)));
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
        let is_known = server.commit_index == snapshot.last_index && self.cluster.world.is_up(server.id);
        let token = if is_known { token.with_badge(Icon::EYE, Color::Green) } else { token };
        drawing.hold(server.id, token.highlighted(is_new), area.center());
    }

    fn is_violation(&self, id: NodeId, at: LogIndex) -> bool {
        self.cluster.ghost.breaches().iter().any(|breach| match *breach {
            Breach::Incomplete { leader: server, index } | Breach::Different { server, index } => {
                (server, index) == (id, at)
            }
            Breach::Mismatch { one, other, index } => index == at && [one, other].contains(&id),
            _ => false,
        })
    }

    fn legend(&self, drawing: &mut Drawing, right: i64) {
        let mut marks = Vec::new();
        if self.cluster.running().any(|server| server.commit_index.0 > 0) {
            let eye = Token::badge(Icon::EYE).color(Color::Green).scaled(85);
            marks.push((eye, "knows it is committed".to_owned()));
        }
        if self.cluster.focus == Focus::Terms {
            let sample = Token::chip("1").color(tokens::term_color(Term(1))).style(Style::Outline).scaled(90);
            marks.push((drawing.pick(sample, Token::note("number:")), "the entry’s term".to_owned()));
        } else if !self.has_notes && self.cluster.servers().any(|it| it.log().last_term().0 > 1) {
            let mut terms: Vec<Term> = Vec::new();
            for column in self.columns.iter().rev() {
                for entry in self.cluster.servers().filter_map(|server| server.log().get(column.index)) {
                    if let (Err(position), true) = (terms.binary_search(&entry.term), terms.len() < 3) {
                        terms.insert(position, entry.term);
                    }
                }
            }
            let swatch =
                |term| (Token::block(10, 10).color(tokens::term_color(term)), format!("term {term}"));
            marks.extend(terms.into_iter().map(swatch));
        }
        self.panel.legend(drawing, right, marks);
    }
}
