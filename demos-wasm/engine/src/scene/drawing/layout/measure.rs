//! Measures parts, and divides a container's space among them.

use super::part::{Direction, Kind, Part, PartData, Size};
use super::token_layout::Metrics;
use crate::scene::drawing::elements::token::Shape;
use crate::scene::drawing::{Actor, Rect, Token};
use crate::scene::units;

/// The space that a part asks for along one axis.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Demand {
    smallest: i64,
    preferred: i64,
    grow: i64,
}

/// Divides `total` among `demands`, with `gap` between neighbors. Parts that grow share what the others leave. No part
/// gets less than its smallest length, so the result may exceed `total`.
pub(crate) fn divide(total: i64, gap: i64, demands: &[Demand]) -> Vec<i64> {
    let mut lengths: Vec<i64> = demands
        .iter()
        .map(|demand| if demand.grow > 0 { demand.smallest } else { demand.preferred })
        .collect();
    let free = total - span(lengths.iter().copied(), gap);

    if free < 0 {
        shrink_lengths(&mut lengths, demands, -free);
    } else {
        grow_lengths(&mut lengths, demands, free);
    }
    lengths
}

/// Takes up to `excess` from `lengths`, in proportion to how far each is above its smallest length.
fn shrink_lengths(lengths: &mut [i64], demands: &[Demand], mut excess: i64) {
    let mut total_slack: i64 =
        lengths.iter().zip(demands).map(|(length, demand)| length - demand.smallest).sum();
    for (length, demand) in lengths.iter_mut().zip(demands) {
        let slack = *length - demand.smallest;
        let reduction = (excess * slack).checked_div(total_slack).unwrap_or(0).min(slack);
        *length -= reduction;
        excess -= reduction;
        total_slack -= slack;
    }
}

/// Distributes `free` among the parts that grow.
fn grow_lengths(lengths: &mut [i64], demands: &[Demand], free: i64) {
    let mut growing: Vec<usize> = (0..demands.len()).filter(|index| demands[*index].grow > 0).collect();
    loop {
        let room = free + growing.iter().map(|index| lengths[*index]).sum::<i64>();
        let shares: i64 = growing.iter().map(|index| demands[*index].grow).sum();
        let share = |index: usize| room * demands[index].grow / shares;

        // A part whose share is below its smallest length keeps that length, and the others divide the rest again.
        let count = growing.len();
        growing.retain(|index| share(*index) >= lengths[*index]);
        if growing.len() == count {
            for &index in &growing {
                lengths[index] = share(index);
            }
            return;
        }
    }
}

/// The length of a sequence with `gap` between neighbors.
pub(crate) fn span(lengths: impl Iterator<Item = i64>, gap: i64) -> i64 {
    lengths.map(|length| length + gap).reduce(|sum, length| sum + length).map_or(0, |sum| sum - gap)
}

/// Converts between a width and height, and a length and thickness in this direction.
pub(super) fn orient(direction: Direction, (a, b): Size) -> Size {
    if direction == Direction::Down { (b, a) } else { (a, b) }
}

fn largest(sizes: impl Iterator<Item = Size>) -> Size {
    sizes.fold((0, 0), |largest, size| (largest.0.max(size.0), largest.1.max(size.1)))
}

impl Part {
    /// Resolves everything that depends on the arrangement, and sets the preferred and smallest sizes.
    pub(crate) fn measure(&mut self, metrics: Metrics) {
        let shrink = |length: i64| metrics.pick(length, length * 3 / 4);
        self.gap = shrink(self.gap);
        self.padding = (shrink(self.padding.0), shrink(self.padding.1));
        for child in &mut self.children {
            child.measure(metrics);
        }

        let PartData { kind, children, .. } = &mut **self;
        match kind {
            Kind::Sequence(direction @ Direction::Adaptive) => {
                *direction = metrics.pick(Direction::Across, Direction::Down)
            }
            Kind::Sequence(direction @ Direction::Crosswise) => {
                *direction = metrics.pick(Direction::Down, Direction::Across)
            }
            Kind::Actor(actor) => actor.enlarge(children.first(), metrics),
            _ => {}
        }

        let outer = |(width, height): Size| {
            let padded = (width + 2 * self.padding.0, height + 2 * self.padding.1);
            largest([padded, self.min_size].into_iter())
        };
        let preferred = outer(self.contents_size(metrics, |part| part.preferred));
        let smallest = outer(self.smallest_contents_size(metrics));
        self.preferred = preferred;
        self.smallest = (smallest.0.min(preferred.0), smallest.1.min(preferred.1));
    }

    /// The size of the contents, if each child has the size `size_of(child)`.
    fn contents_size(&self, metrics: Metrics, size_of: fn(&Self) -> Size) -> Size {
        let sizes = self.children.iter().map(size_of);
        match &self.kind {
            Kind::Token(token) | Kind::Headline(token) | Kind::Paragraph(token) => metrics.size(token, 100),
            Kind::Actor(actor) => {
                let footprint = actor.footprint(metrics);
                (footprint.width, footprint.height)
            }
            Kind::Sequence(direction) => self.sequence_size(*direction, sizes),
            Kind::Recent(_) => self.sequence_size(Direction::Across, sizes),
            Kind::Wrap => self.sequence_size(Direction::Across, sizes),
            Kind::Grid => {
                let columns = self.column_demands(size_of);
                let width = span(columns.iter().map(|column| column.preferred), self.column_gap());
                let padding = self.rows().map(|row| 2 * row.padding.0).max().unwrap_or(0);
                largest([(width + padding, 0), self.sequence_size(Direction::Down, sizes)].into_iter())
            }
            Kind::Ring(_) => {
                let (width, height) = largest(sizes);
                // The children's total length is the circumference, so a third of it is about the diameter.
                let count = units(self.children.len());
                (width + width * count / 3, height + height * count / 3)
            }
            Kind::Stack => largest(sizes),
        }
    }

    /// The size to which the contents can shrink by wrapping or omitting parts. The height excludes the lines that
    /// wrapping adds; see [`Self::height_at`].
    fn smallest_contents_size(&self, metrics: Metrics) -> Size {
        let size = self.contents_size(metrics, |part| part.smallest);
        match &self.kind {
            Kind::Paragraph(token) => (metrics.size(&wrapped(token, 0, metrics), 100).0, size.1),
            Kind::Wrap => largest(self.children.iter().map(|child| child.smallest)),
            Kind::Recent(note) => {
                let (shown, omitted) = self.recent_children(0, metrics);
                let note = (omitted > 0).then(|| metrics.size(&note(omitted), 100));
                let sizes = shown.iter().map(|child| child.preferred).chain(note);
                (self.sequence_size(Direction::Across, sizes).0, size.1)
            }
            _ => size,
        }
    }

    fn sequence_size(&self, direction: Direction, sizes: impl Iterator<Item = Size> + Clone) -> Size {
        let sizes = sizes.map(|size| orient(direction, size));
        let length = span(sizes.clone().map(|(length, _)| length), self.gap);
        let (_, thickness) = largest(sizes);
        orient(direction, (length, thickness))
    }

    /// The part's height when it is `width` wide, which is more than its preferred height if its contents wrap.
    pub(super) fn height_at(&self, width: i64, metrics: Metrics) -> i64 {
        // A child that grows gets a share of the width, which may be less than it prefers, so it may still wrap.
        if width >= self.preferred.0 && self.children.iter().all(|child| child.grow == 0) {
            return self.preferred.1;
        }

        let inner_width = width - 2 * self.padding.0;
        let heights = self.children.iter().map(|child| child.height_at(inner_width, metrics));
        let height = match &self.kind {
            Kind::Paragraph(token) => metrics.size(&wrapped(token, inner_width, metrics), 100).1,
            Kind::Sequence(Direction::Down) | Kind::Grid => span(heights, self.gap),
            Kind::Sequence(_) => {
                let widths = divide(inner_width, self.gap, &self.width_demands());
                let cells = self.children.iter().zip(widths);
                cells.map(|(child, width)| child.height_at(width, metrics)).max().unwrap_or(0)
            }
            Kind::Wrap => span(self.lines(inner_width).into_iter().map(line_height), self.gap),
            Kind::Stack => heights.max().unwrap_or(0),
            _ => 0,
        };

        self.preferred.1.max(height + 2 * self.padding.1)
    }

    pub(super) fn width_demand(&self) -> Demand {
        Demand { smallest: self.smallest.0, preferred: self.preferred.0, grow: self.grow }
    }

    pub(super) fn width_demands(&self) -> Vec<Demand> {
        self.children.iter().map(Self::width_demand).collect()
    }

    pub(super) fn height_demand(&self, width: i64, metrics: Metrics) -> Demand {
        let preferred = self.height_at(width, metrics);
        Demand { smallest: self.smallest.1 + preferred - self.preferred.1, preferred, grow: self.grow }
    }

    pub(super) fn is_row(&self) -> bool {
        matches!(self.kind, Kind::Sequence(Direction::Across))
    }

    fn rows(&self) -> impl Iterator<Item = &Self> {
        self.children.iter().filter(|child| child.is_row())
    }

    /// The space between a grid's columns, which is the largest gap of its rows.
    pub(super) fn column_gap(&self) -> i64 {
        self.rows().map(|row| row.gap).max().unwrap_or(0)
    }

    /// The demands of a grid's columns, if each cell prefers the size `size_of(cell)`.
    pub(super) fn column_demands(&self, size_of: fn(&Self) -> Size) -> Vec<Demand> {
        let column_count = self.rows().map(|row| row.children.len()).max().unwrap_or(0);
        let mut columns = vec![Demand::default(); column_count];

        for row in self.rows() {
            for (column, cell) in columns.iter_mut().zip(&row.children) {
                column.smallest = column.smallest.max(cell.smallest.0);
                column.preferred = column.preferred.max(size_of(cell).0);
                column.grow = column.grow.max(cell.grow);
            }
        }
        columns
    }

    /// Breaks the children into lines that are at most `width` wide. A wider child gets a line of its own.
    pub(crate) fn lines(&self, width: i64) -> Vec<&[Self]> {
        let mut lines = Vec::new();
        let mut rest = &self.children[..];
        while !rest.is_empty() {
            let fits =
                |count: &usize| span(rest[..*count].iter().map(|child| child.preferred.0), self.gap) <= width;
            let count = (2..=rest.len()).take_while(fits).last().unwrap_or(1);

            let (line, next) = rest.split_at(count);
            lines.push(line);
            rest = next;
        }
        lines
    }

    /// Returns the children that a list of recent parts shows in `length`, and the number that it omits. The last
    /// child and the essential ones are always shown.
    pub(super) fn recent_children(&self, length: i64, metrics: Metrics) -> (Vec<&Self>, usize) {
        let mut shown: Vec<&Self> = self.children.iter().collect();
        let Kind::Recent(note) = self.kind else { return (shown, 0) };

        let length_of = |size: Size| size.0 + self.gap;
        let mut used: i64 = shown.iter().map(|child| length_of(child.preferred)).sum();
        let mut omitted = 0;
        let mut note_length = 0;
        while used + note_length - self.gap > length {
            let older = &shown[..shown.len().saturating_sub(1)];
            let Some(oldest) = older.iter().position(|child| !child.is_essential) else { break };
            used -= length_of(shown.remove(oldest).preferred);
            omitted += 1;
            note_length = length_of(metrics.size(&note(omitted), 100));
        }

        (shown, omitted)
    }
}

pub(crate) fn line_height(line: &[Part]) -> i64 {
    line.iter().map(|part| part.preferred.1).max().unwrap_or(0)
}

/// Breaks a text token at spaces, so that its lines are at most `width` wide if its words allow.
pub(crate) fn wrapped(token: &Token, width: i64, metrics: Metrics) -> Token {
    let Shape::Text(text) = &token.shape else { return token.clone() };

    let mut lines: Vec<String> = Vec::new();
    for paragraph in metrics.named(text).lines() {
        let paragraph_start = lines.len();
        for word in paragraph.split(' ') {
            // A word may extend only a line of its own paragraph, so the first word always starts a new line.
            if let Some(line) = lines[paragraph_start..].last_mut() {
                let longer = format!("{line} {word}");
                if metrics.width(&longer, token.is_bold, token.scale) <= width {
                    *line = longer;
                    continue;
                }
            }
            lines.push(word.to_owned());
        }
    }

    let mut token = token.clone();
    token.shape = Shape::Text(lines.join("\n"));
    token
}

impl Actor {
    /// Enlarges the actor from its own or its default size, until the smallest form of `contents` fits inside.
    fn enlarge(&mut self, contents: Option<&Part>, metrics: Metrics) {
        let (mut width, mut height) = self.size.unwrap_or(self.silhouette.default_size(metrics));
        if let Some(contents) = contents {
            let inside =
                |width| self.silhouette.inside(Rect::new(0, 0, width, height), self.has_name_inside, metrics);
            // A laptop's bezel widens with the laptop, so one step may not be enough.
            while inside(width).width < contents.smallest.0 {
                width += contents.smallest.0 - inside(width).width;
            }

            let inside = inside(width);
            height += (contents.height_demand(inside.width, metrics).smallest - inside.height).max(0);
        }

        self.size = Some((width, height));
    }
}
