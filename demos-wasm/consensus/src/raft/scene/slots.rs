//! The logs in free play: a table with a fixed slot for each entry, which narrows only when the logs outgrow it.

use std::ops::RangeInclusive;

use super::election::Election;
use super::headline::Headline;
use super::logs::{self, cell};
use super::{Cluster, Event, Focus, majorities, ring, set, terms, tokens, units};
use crate::raft::node::log::{Entry, LogIndex, Payload, Term, count};
use crate::raft::node::server::Server;
use crate::raft::node::store::Operation;
use crate::raft::requests::X;
use demos_engine::check::linearizability::Kind;
use demos_engine::order::in_order;
use demos_engine::scene::drawing::{Align, Color, Drawing, Part, Rect, Style, Token};

/// The space between the column of votes and the logs.
const VOTES_GAP: i64 = 4;

/// The number of slots in a log, as long as its numbers have at most two digits.
const SLOTS: i64 = 12;

/// The number of slots while the logs are short enough for labels such as `x=3`.
const WIDE_SLOTS: i64 = 7;

/// The smallest number of slots, if entries show both their terms and their commands.
const TERM_SLOTS_MIN: i64 = 4;

/// The space between a term and the command beside it.
const CAPTION_GAP: i64 = 2;

/// The height of a line of text in a wide drawing.
const LINE_HEIGHT: i64 = 18;

/// The height of a row in a crowded, narrow drawing.
const ROW_HEIGHT_MIN: i64 = 19;

/// The height of a row in a wide drawing that has room to spare.
const ROW_HEIGHT_MAX: i64 = 50;

/// What the box of an entry shows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Content {
    /// A command such as `x=3`.
    Command,
    /// The entry's [`symbol`].
    Symbol,
    /// The term, with the command next to the box if it fits.
    Term,
}

/// The indexes in one column of a table. A column with several is folded.
type Span = RangeInclusive<u32>;

struct Table<'a> {
    drawing: &'a Drawing,
    cluster: &'a Cluster<'a>,
    /// The width of a slot, including its margin.
    slot_width: i64,
    /// The height of a slot, including its margin.
    slot_height: i64,
    content: Content,
    spans: Vec<Span>,
}

/// The heights of a row and of the legend or the bands below the table.
fn heights(drawing: &Drawing, cluster: &Cluster<'_>) -> (i64, i64) {
    let logs::Heights { row, legend, .. } = logs::heights(drawing, cluster);
    if cluster.focus == Focus::Membership {
        return (drawing.pick(row, ROW_HEIGHT_MIN), legend);
    }

    // The rows share a fixed height. A wide scene about elections leaves room for the band of heartbeats.
    let narrow_row = (105 / cluster.size()).clamp(ROW_HEIGHT_MIN, 26);
    let wide_row = if cluster.focus == Focus::Elections { 230 / cluster.size() } else { row };

    let row_height = drawing.pick(wide_row.min(ROW_HEIGHT_MAX), narrow_row);
    let legend_height = drawing.pick(48, 34);
    (row_height, legend_height)
}

/// The smallest size of the panel. In the other direction, it fills the drawing.
pub(super) fn size(drawing: &Drawing, cluster: &Cluster<'_>) -> (i64, i64) {
    let logs::Heights { heading, headline, .. } = logs::heights(drawing, cluster);
    let (row, legend) = heights(drawing, cluster);
    let width = match cluster.focus {
        Focus::Elections => 430,
        Focus::Clients | Focus::Terms => 404,
        Focus::Membership => 360,
    };
    drawing.pick((width, 0), (0, heading + row * cluster.size() + legend + headline))
}

pub(super) fn draw(drawing: &mut Drawing, cluster: &Cluster<'_>, panel: Rect) {
    let part = Table::part(drawing, cluster, panel.width);
    drawing.arrange_in(panel, part);
    terms::draw_dividers(drawing, cluster);
    logs::outline(drawing, cluster, &[]);

    // The picture would mislead if the first conflict were folded, so the conformance suite checks for its column.
    if let Some(index) = (1..=cluster.last_index().0).find(|index| is_conflict(cluster, *index)) {
        drawing.require(format!("index {index}"));
    }
}

/// Whether two logs have entries of different terms at an index.
fn is_conflict(cluster: &Cluster<'_>, index: u32) -> bool {
    let mut terms = cluster.servers().filter_map(|server| Some(server.log().get(LogIndex(index))?.term));
    terms.next().is_some_and(|first| terms.any(|term| term != first))
}

/// Whether some log has the last of a term's entries at an index.
fn ends_term(cluster: &Cluster<'_>, index: LogIndex) -> bool {
    cluster.servers().any(|server| server.log().term_at(index) != server.log().term_at(index.next()))
}

/// For each pair of logs, the first index at which they conflict or only one has an entry, lowest first.
fn forks(cluster: &Cluster<'_>) -> Vec<u32> {
    let mut forks = Vec::new();
    for (place, a) in cluster.servers().map(Server::log).enumerate() {
        for b in cluster.servers().map(Server::log).take(place) {
            let first = a.base_index().max(b.base_index()).0 + 1;
            let last = a.last_index().max(b.last_index()).0;
            let differs = |index: &u32| a.term_at(LogIndex(*index)) != b.term_at(LogIndex(*index));
            if let Some(fork) = (first..=last).find(differs) {
                forks.push(fork);
            }
        }
    }
    in_order(forks, |index| u64::from(*index))
}

/// Divides the indexes up to `last` into at most `limit` columns. Each of `wanted` gets its own, in order, if it fits.
/// For example, `spans(9, &[9, 4], 4)` is `[1..=3, 4..=4, 5..=8, 9..=9]`.
fn spans(last: u32, wanted: &[u32], limit: usize) -> Vec<Span> {
    let mut spans = vec![1..=last];
    for &index in wanted {
        let Some(place) = spans.iter().position(|span| span.contains(&index)) else { continue };
        let before = *spans[place].start()..=index - 1;
        let after = index + 1..=*spans[place].end();
        let mut pieces = vec![before, index..=index, after];
        pieces.retain(|piece| !piece.is_empty());

        if spans.len() + pieces.len() - 1 <= limit {
            spans = [&spans[..place], &pieces, &spans[place + 1..]].concat();
        }
    }
    spans
}

/// Formats a span as `4` or `1–3`.
fn span_label(span: &Span) -> String {
    let first = span.start();
    let last = span.end();
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}

/// Chooses the columns. Violations and the places where logs diverge come before the latest entries.
fn columns(cluster: &Cluster<'_>, limit: usize) -> Vec<Span> {
    let mut wanted: Vec<u32> = cluster.violations().map(|(_, index)| index.0).collect();
    let last_violation = wanted.iter().copied().max().unwrap_or(0);
    let last = cluster.last_index().0.max(last_violation).max(1);
    let forks = forks(cluster);

    // After the violations, in order of priority: the counted entry, the start of each conflict, the last entry, the
    // first entry that a shorter log lacks, and the first few conflicting entries.
    wanted.extend(super::tally::Tally::focal(cluster).map(|tally| tally.server.log().last_index().0));
    wanted.extend(forks.iter().filter(|index| is_conflict(cluster, **index)));
    wanted.push(last);
    wanted.extend(forks);
    wanted.extend((1..last).filter(|index| is_conflict(cluster, *index)).take(4));
    if cluster.log.shows_manual_elections() {
        // A folded span can show its term only if it has just one.
        wanted.extend((1..last).rev().filter(|index| ends_term(cluster, LogIndex(*index))));
    }
    wanted.extend((1..last).rev().take(limit));

    // The labels of the terms take the last slot.
    spans(last, &wanted, limit - usize::from(terms::are_marked(cluster)))
}

/// The short text that stands for an entry, such as `3` for x=3 or `+4` for adding S4, and its explanation in the
/// legend, which is empty if it has none.
fn symbol(cluster: &Cluster<'_>, server: &Server, index: LogIndex, entry: &Entry) -> (String, &'static str) {
    if cluster.focus == Focus::Terms {
        return (entry.term.to_string(), "");
    }

    match entry.payload {
        Payload::NoOp => ("·".to_owned(), "· no-op"),
        Payload::Configuration(new) if new.is_joint() => ("±".to_owned(), ""),
        Payload::Configuration(new) => {
            // After a joint configuration, compare with the voters from before the whole change.
            let (_, old) = server.configuration_up_to(index.previous());
            let old_voters = if old.is_joint() { old.outgoing } else { old.voters };
            let added = new.voters.except(old_voters).or(new.learners.except(old.learners));
            let removed = old.members().except(new.members());

            let (sign, changed) = if added.count() > 0 { ('+', added) } else { ('−', removed) };
            let text = changed.iter().next().map(|id| format!("{sign}{}", id.number()));
            (text.unwrap_or_default(), "")
        }
        Payload::Request(request) => {
            let (text, meaning) = operation_symbol(cluster, server, index, request.operation);
            if logs::is_retry(cluster, server, index, entry) {
                (text + "↻", "↻: retry")
            } else {
                (text, meaning)
            }
        }
    }
}

/// Like [`symbol`], for a client's operation.
fn operation_symbol(
    cluster: &Cluster<'_>,
    server: &Server,
    index: LogIndex,
    operation: Operation,
) -> (String, &'static str) {
    match operation.kind {
        Kind::Read => ("r".to_owned(), "r: read"),
        _ if operation.key != X => ("y".to_owned(), "y: write to y"),
        // A server learns the outcome only by applying the entry.
        Kind::CompareAndSwap { .. } if server.commit_index < index => ("?".to_owned(), "?: swap"),
        Kind::CompareAndSwap { .. } if logs::is_failed_swap(cluster, index) => {
            ("×".to_owned(), "×: failed swap")
        }
        Kind::Write(value) | Kind::CompareAndSwap { to: value, .. } => (value.0.to_string(), ""),
    }
}

/// Expands the symbol of a write, such as `3`, to `x=3`.
fn command(symbol: String) -> String {
    if symbol.starts_with(|first: char| first.is_ascii_digit()) { format!("x={symbol}") } else { symbol }
}

/// Chooses what the entries show, and the number of slots in a log.
fn layout(cluster: &Cluster<'_>) -> (Content, i64) {
    let greatest = greatest_number(cluster);
    // A slot has room for at least two digits. Longer numbers get proportionally fewer slots.
    let digits = i64::from(greatest.max(10).ilog10() + 1);
    let slots_max = SLOTS * 2 / digits;

    if cluster.focus == Focus::Terms {
        (Content::Symbol, slots_max)
    } else if terms::are_in_cells(cluster) {
        // One slot for each entry, and one for the labels of the terms if they are shown.
        let needed = i64::from(cluster.last_index().0) + i64::from(terms::are_marked(cluster));
        (Content::Term, needed.max(TERM_SLOTS_MIN).min(slots_max))
    } else if i64::from(greatest) < WIDE_SLOTS {
        (Content::Command, WIDE_SLOTS)
    } else {
        (Content::Symbol, slots_max)
    }
}

/// The greatest index or number in a box, which determines the width of a slot.
fn greatest_number(cluster: &Cluster<'_>) -> u32 {
    let number = |entry: &Entry| match entry.payload {
        _ if terms::are_in_cells(cluster) => entry.term.0,
        Payload::Request(request) => match request.operation.kind {
            Kind::Write(value) | Kind::CompareAndSwap { to: value, .. } => value.0,
            Kind::Read => 0,
        },
        _ => 0,
    };
    cluster
        .servers()
        .flat_map(|server| server.log().entries())
        .map(number)
        .fold(cluster.last_index().0, u32::max)
}

impl<'a> Table<'a> {
    /// The whole panel: the table above its legend and the headline. A wide scene about elections adds the heartbeats.
    fn part(drawing: &'a Drawing, cluster: &'a Cluster<'a>, width: i64) -> Part {
        let election =
            if cluster.focus == Focus::Elections { Some(Election::new(drawing, cluster)) } else { None };
        let (row_height, legend_height) = heights(drawing, cluster);
        let name_width = drawing.pick(28, 22);
        let aside_width = drawing.pick(44, 35);
        let state_width = if cluster.focus == Focus::Clients { drawing.pick(52, 42) } else { 0 };
        let election_width = if election.is_some() { 2 * aside_width } else { 0 };
        let logs_width = width - name_width - state_width - election_width;

        let (content, slots) = layout(cluster);
        let slot_count = usize::try_from(slots).unwrap_or(1);
        let table = Self {
            drawing,
            cluster,
            slot_width: logs_width / slots,
            slot_height: row_height,
            content,
            spans: columns(cluster, slot_count),
        };

        let mut parts = vec![table.column(Token::note(""), name_width, &|server| {
            let name = Token::text(server.id.to_string()).bold().color(ring::role_color(cluster, server));
            name.faded(!cluster.world.is_up(server.id)).into()
        })];

        if let Some(election) = &election {
            parts.extend(table.election_columns(election, aside_width));
        }

        let logs = Part::row(table.spans.iter().map(|span| table.entries(span)))
            .gap(0)
            .align(Align::Start, Align::Center);
        parts.push(Part::stack([table.tracks(table.slot_width * slots), logs, table.last_terms()]));
        if state_width > 0 {
            parts.push(table.states(state_width));
        }

        let legend = match cluster.focus {
            Focus::Membership => majorities::part(drawing, cluster, width),
            _ => table.legend(width),
        };
        let headline = Part::from(Headline::of(cluster).map(|headline| headline.line(drawing)));
        let heartbeats = drawing.pick(election, None).map(|election| election.heartbeats().padding(0, 5));

        let rows = [
            Part::from(heartbeats),
            Part::row(parts).gap(0).align(Align::Start, Align::Center),
            legend.min_size((0, legend_height)),
            headline.min_size((0, logs::heights(drawing, cluster).headline)),
        ];
        Part::column(rows).gap(0)
    }

    fn column(&self, heading: Token, width: i64, cell: &dyn Fn(&Server) -> Part) -> Part {
        let heading_height = logs::heights(self.drawing, self.cluster).heading;
        let mut cells = vec![Part::from(heading).min_size((width, heading_height))];
        for server in self.cluster.servers() {
            cells.push(cell(server).min_size((width, self.slot_height)));
        }
        Part::column(cells).gap(0)
    }

    /// The column of timers, the column of votes, and the gap before the logs. Together, they take twice `width`.
    fn election_columns(&self, election: &Election<'_>, width: i64) -> [Part; 3] {
        // The tokens' scale is in percent, and grows with the height of a row.
        let scale = self.drawing.pick(self.slot_height * 3, (self.slot_height * 9 / 2).min(105));
        let (color, style) = election.votes_frame();

        let votes =
            self.column(Token::note("vote"), width - VOTES_GAP, &|server| election.vote(server, scale));
        let timers = self.column(Token::note("timer"), width, &|server| election.timer(server, scale));
        [timers, votes.framed(color, style).padding(0, 0), Part::space().min_size((VOTES_GAP, 0))]
    }

    /// The value of x in each state machine.
    fn states(&self, width: i64) -> Part {
        self.column(Token::note("state"), width, &|server| {
            let value = Token::text(format!("x={}", server.store.value(X).0)).bold().scaled(94);
            Part::from(if self.cluster.world.is_up(server.id) { Some(value) } else { None })
        })
    }

    /// Whether commands go below their terms, as in Figure 6 of the Raft paper, instead of beside them.
    fn has_two_lines(&self) -> bool {
        self.content == Content::Term && self.slot_height >= 2 * LINE_HEIGHT + 8
    }

    /// The size of a slot without its margin.
    fn entry_size(&self) -> (i64, i64) {
        let width = self.slot_width - self.drawing.pick(3, 2);
        let height = self.slot_height - self.drawing.pick(4, 2);
        (width, if self.has_two_lines() { height } else { height.min(30) })
    }

    /// The gray background of each log.
    fn tracks(&self, width: i64) -> Part {
        let track = Part::space()
            .min_size((width, self.entry_size().1))
            .framed(Color::Gray, Style::Soft)
            .padding(0, 0);
        self.column(Token::note(""), width, &|_| Part::stack([track.clone()]))
    }

    /// The term of each log's last entry, at the end of its track.
    fn last_terms(&self) -> Part {
        if !terms::are_marked(self.cluster) {
            return Part::space();
        }
        let label = |server: &Server| Part::from(terms::label(self.cluster, server)).held_by(server.id);
        let labels = self.column(Token::note(terms::HEADING), self.slot_width, &label);
        Part::row([labels]).align(Align::End, Align::Center)
    }

    /// Whether a column's heading shows its indexes. A folded column of terms does if they fit.
    fn is_numbered(&self, span: &Span) -> bool {
        let fits = || self.drawing.size_of(&Token::note(span_label(span)).bold()).0 <= self.entry_size().0;
        span.start() == span.end() || self.content == Content::Term && fits()
    }

    /// Lists the indexes of the columns of terms whose heading is an ellipsis.
    fn fold_note(&self) -> Option<Token> {
        let ranges = Vec::from_iter(self.spans.iter().filter(|span| !self.is_numbered(span)).map(span_label));
        if self.content != Content::Term || ranges.is_empty() {
            return None;
        }
        Some(Token::note(format!("“…” = entries {}", ranges.join(", "))))
    }

    /// The column for a span of indexes. Its heading is red if the logs conflict in it, even if it is folded.
    fn entries(&self, span: &Span) -> Part {
        let index = if span.start() == span.end() { Some(*span.start()) } else { None };
        let has_conflict = span.clone().any(|index| is_conflict(self.cluster, index));
        let ellipsis = if has_conflict || self.content == Content::Term { "…" } else { "" };
        let heading =
            Token::note(if self.is_numbered(span) { span_label(span) } else { ellipsis.to_owned() });
        let heading = if has_conflict { heading.bold().color(Color::Red) } else { heading };

        let column = self.column(heading, self.slot_width, &|server| {
            let slot = match self.entry(server, span) {
                Some(chip) => {
                    let caption = index.and_then(|index| self.caption(server, LogIndex(index)));
                    self.fill_slot(chip, caption).held_by(server.id)
                }
                None => Part::space(),
            };
            // A folded column and its cells are named after index 0, which no entry has.
            Part::stack([slot]).named(cell(server.id, index.unwrap_or(0)))
        });
        column.named(format!("index {}", index.unwrap_or(0)))
    }

    /// Divides a slot between an entry's box and its caption.
    fn fill_slot(&self, chip: Token, caption: Option<Token>) -> Part {
        let (width, height) = self.entry_size();
        let chip = chip.compact().scaled(94);
        let Some(caption) = caption else { return chip.min_size(width, height).into() };

        if self.has_two_lines() {
            return Part::column([chip.scaled(120).min_size(width, height - LINE_HEIGHT), caption]).gap(0);
        }

        // The box takes the spare room, so that its dashes don't crowd the term.
        let spare = width - CAPTION_GAP - self.label_width("x=10");
        let chip = chip.min_size(spare.max(self.term_width()), height);
        Part::row([chip, caption]).gap(CAPTION_GAP).align(Align::Start, Align::Center).min_size((width, 0))
    }

    /// The text in the box of an entry from `term`. A membership scene has no legend to explain a bare number.
    fn term_label(&self, term: Term) -> String {
        if self.cluster.focus == Focus::Membership { format!("t{term}") } else { term.to_string() }
    }

    /// The width of a label, estimated from its length so that `x=1` and `x=2` fit in the same slots.
    fn label_width(&self, label: &str) -> i64 {
        let three_characters_width = self.drawing.pick(26, 22);
        units(label.chars().count()) * three_characters_width / 3
    }

    /// The smallest width of a box that has a caption beside it.
    fn term_width(&self) -> i64 {
        let latest = self.cluster.servers().map(|server| server.log().last_term()).max();
        let padded_width = self.label_width(&self.term_label(latest.unwrap_or(Term(0)))) + 4;
        padded_width.max(self.drawing.pick(20, 16))
    }

    /// The command of an entry whose box shows its term, if the slot has room for both.
    fn caption(&self, server: &Server, index: LogIndex) -> Option<Token> {
        if self.content != Content::Term {
            return None;
        }

        let entry = server.log().get(index)?;
        let text = command(symbol(self.cluster, server, index, entry).0);
        let taken = if self.has_two_lines() { 0 } else { self.term_width() + CAPTION_GAP };
        if taken + self.label_width(&text) > self.entry_size().0 {
            return None;
        }

        Some(Token::note(text).color(Color::Ink).durable().key(format!("command {index} {}", entry.term)))
    }

    /// A server's entry, or one chip for the entries in a folded span, which is gray if they are from several terms.
    fn entry(&self, server: &Server, span: &Span) -> Option<Token> {
        let cluster = self.cluster;
        let log = server.log();
        let first = LogIndex(*span.start());
        let index = log.last_index().min(LogIndex(*span.end()));
        if index < first {
            return None;
        }

        let Some(entry) = log.get(index) else {
            // The entry has been compacted into a snapshot.
            return Some(Token::chip("s").color(Color::Gray).key(format!("snapshot {first}")));
        };

        let has_one_term = log.term_at(first) == Some(entry.term);
        let is_folded = span.start() != span.end();
        let text = match self.content {
            Content::Term if has_one_term => self.term_label(entry.term),
            Content::Command if !is_folded => command(symbol(cluster, server, index, entry).0),
            Content::Symbol if !is_folded => symbol(cluster, server, index, entry).0,
            _ => "…".to_owned(),
        };

        let chip = tokens::styled(cluster, Token::chip(text), index, entry)
            .key(format!("stored {first} {}", entry.term));
        let chip = if has_one_term { chip } else { chip.color(Color::Gray) };
        Some(if logs::is_unaware(cluster, server, index) { chip.style(Style::Outline) } else { chip })
    }

    /// The explanations of the symbols that are visible, starting from the right.
    fn symbol_meanings(&self) -> Vec<&'static str> {
        let cluster = self.cluster;
        let mut meanings = Vec::new();
        if self.content == Content::Symbol {
            meanings.push(if cluster.focus == Focus::Terms {
                "logs show terms"
            } else {
                "logs show values of x"
            });
        }

        let unfolded = self.spans.iter().rev().filter(|span| span.start() == span.end());
        for span in unfolded {
            let index = LogIndex(*span.start());
            for server in cluster.servers() {
                let Some(entry) = server.log().get(index) else { continue };
                let (_, meaning) = symbol(cluster, server, index, entry);
                let is_shown = self.content != Content::Term || self.caption(server, index).is_some();
                if is_shown && !meaning.is_empty() && !meanings.contains(&meaning) {
                    meanings.push(meaning);
                }
            }
        }
        meanings
    }

    /// Two lines. The first reports a recent deletion and explains the symbols; the second explains colors and styles.
    fn legend(&self, width: i64) -> Part {
        let cluster = self.cluster;
        let meanings = self.symbol_meanings();
        let mut styles = logs::legend_items(self.drawing, cluster, None);
        if self.content == Content::Term && cluster.last_index().0 > 0 {
            styles.insert(0, Token::note("boxed numbers are terms"));
        }

        // The styles that don't fit on their line move to the first one.
        let overflow = logs::take_overflow(self.drawing, &mut styles, width);
        let symbols = self
            .fold_note()
            .into_iter()
            .chain(deletion(cluster).map(|text| Token::note(text).bold().color(Color::Red)))
            .chain(meanings.into_iter().map(Token::note))
            .chain(overflow)
            .collect();

        let line = |items| logs::legend_line(self.drawing, items, width).grow(1);
        Part::column([line(symbols), line(styles)]).gap(0)
    }
}

/// Says which followers have recently deleted entries.
pub(super) fn deletion(cluster: &Cluster<'_>) -> Option<String> {
    let mut deleted = Vec::new();
    for logged in cluster.recent() {
        if let Event::Deleted(_, label) = logged.event {
            deleted.push((logged.node, label));
        }
    }
    let (_, latest) = *deleted.first()?;
    let servers = set(deleted.iter().map(|(node, _)| *node));

    let is_one_each = deleted.len() == servers.iter().count();
    let what = if is_one_each && deleted.iter().all(|(_, label)| *label == latest) {
        latest.clone()
    } else if servers.count() == 1 {
        count(deleted.len())
    } else {
        "entries".to_owned()
    };
    Some(format!("{servers} deleted {what}"))
}
