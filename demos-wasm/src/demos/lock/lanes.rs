//! A timeline with one lane per node, shared by the `lock` and `leader-election` demos.

use crate::scene::drawing::{Color, Drawing, Line, Point, Rect, Style, Token};
use crate::scene::{EventLog, OutageKind};
use crate::sim::{Intervention, NodeId};

/// The time span that the timeline shows, in milliseconds.
const SPAN: u64 = 820;

/// A timeline that scrolls to keep the current time in view. Labels that don't fit are omitted, so add the important
/// labels first.
pub(crate) struct Lanes {
    left: i64,
    right: i64,
    /// The thickness of a bar.
    thickness: i64,
    start: u64,
    now: u64,
    labels: Vec<Rect>,
    /// The x coordinates of the vertical lines that mark events, which labels inside bars must avoid.
    instants: Vec<i64>,
}

impl Lanes {
    /// Creates lanes that extend from `left` to `right`. The time axis begins no earlier than `origin`.
    pub(crate) fn new((left, right): (i64, i64), thickness: i64, origin: u64, now: u64) -> Self {
        let start = origin.max(now.saturating_sub(SPAN * 86 / 100));
        Self { left, right, thickness, start, now, labels: Vec::new(), instants: Vec::new() }
    }

    /// Returns the x coordinate of a time, or `None` if that time has scrolled out of view.
    pub(crate) fn x(&self, time: u64) -> Option<i64> {
        let share = i64::try_from(time.checked_sub(self.start)? * 1_000 / SPAN).ok()?;
        Some(self.left + (self.right - self.left) * share.min(1_000) / 1_000)
    }

    /// Returns the visible area of a time interval on the lane at `y`. If `to` is `None`, the interval extends to the
    /// current time.
    pub(crate) fn interval(&self, y: i64, from: u64, to: Option<u64>) -> Option<Rect> {
        let (left, right) = (self.x(from).unwrap_or(self.left), self.x(to.unwrap_or(self.now))?);
        Some(Rect::new(left, y - self.thickness / 2, (right - left).max(6), self.thickness))
    }

    /// Draws a node's crashes and pauses as labeled bands around its lane at `y`. Call this method before drawing the
    /// lane's bars. A pause's band extends `drop` units further down, and its label moves down with it.
    pub(crate) fn outages(
        &mut self,
        drawing: &mut Drawing,
        log: &EventLog<'_>,
        node: NodeId,
        y: i64,
        drop: i64,
    ) {
        for outage in log.outages(node) {
            let Some(bar) = self.interval(y, outage.from.0, outage.to.map(|to| to.0)) else { continue };
            let (name, drop) =
                if outage.kind == OutageKind::Paused { ("paused", drop) } else { ("crashed", 0) };
            let band = Rect::new(bar.x, bar.y - 6, bar.width, bar.height + 12 + drop * 2 / 3);
            drawing.region(band, Color::Gray, Style::Hatched);
            let label = Token::text(name).bold();
            let width = drawing.size_of(&label).0;
            // The label prefers the end of the band, because a bar often covers the beginning.
            let inside = [band.width / 4, width / 2 + 2, band.width / 2].into_iter();
            let mut insets =
                inside.filter(|inset| 2 * inset >= width && band.width > width).chain([-width / 2 - 14]);
            insets.any(|inset| self.label(drawing, label.clone(), (band.right() - inset, y + drop)));
        }
    }

    /// Draws a bar, with a label inside it if that fits.
    pub(crate) fn bar(&mut self, drawing: &mut Drawing, rect: Rect, color: Color, label: &str) {
        drawing.region(rect, color, Style::Solid);
        self.label_inside(drawing, Token::chip(label).color(color).scaled(94), rect);
    }

    /// Draws a label at the first free position inside `area`, trying the center first. The label is omitted if it
    /// doesn't fit.
    fn label_inside(&mut self, drawing: &mut Drawing, label: Token, area: Rect) {
        let width = drawing.size_of(&label).0;
        let slack = (area.width - width) / 2;
        if slack >= 0 {
            let mut places = [0, slack / 2, slack, -slack].into_iter().map(|dx| area.center().offset(dx, 0));
            places.any(|at| {
                self.instants.iter().all(|x| (x - at.x).abs() > width / 2 + 4)
                    && self.label(drawing, label.clone(), at)
            });
        }
    }

    /// Writes a label if there is room, and returns whether it was written.
    pub(crate) fn label(&mut self, drawing: &mut Drawing, label: Token, at: impl Into<Point>) -> bool {
        let ((width, height), at) = (drawing.size_of(&label), at.into());
        let at = Point { x: at.x.min(drawing.bounds().right() - width / 2 - 2), ..at };
        let rect = Rect::around(at, width + 4, height - 2);
        let is_free = !self.labels.iter().any(|other| other.overlaps(rect));
        if is_free {
            drawing.put(label, at);
            self.labels.push(rect);
        }
        is_free
    }

    /// Marks `time` with a labeled vertical line from `top` to `bottom`, if there is room for the label.
    pub(crate) fn instant(
        &mut self,
        drawing: &mut Drawing,
        time: u64,
        label: &str,
        (top, bottom): (i64, i64),
    ) {
        let Some(x) = self.x(time) else { return };
        if self.label(drawing, Token::note(label), (x, top - 12)) {
            drawing.line(Line::new((x, top), (x, bottom)).dashed());
            self.instants.push(x);
        }
    }

    /// Marks the times at which network faults began and were healed.
    pub(crate) fn network_faults(&mut self, drawing: &mut Drawing, log: &EventLog<'_>, extent: (i64, i64)) {
        for event in log.interventions() {
            let label = match event.what {
                Intervention::Partition(_) => "partition",
                Intervention::Cut(..) => "link fails",
                Intervention::Heal | Intervention::Mend(..) => "healed",
                _ => continue,
            };
            self.instant(drawing, event.at.0, label, extent);
        }
    }
}
