//! Drawing primitives. The canvas writes SVG and remembers where labels are, so that later labels can avoid them.

pub(super) use super::rect::Rect;
use super::text::LINE;
use super::{Align, EventLog, Layout, Text, Tone, WIDTH, duration, join, units};
use crate::put;
use crate::sim::{Cluster, MessageId, NodeId};
use crate::view::geometry::Point;
use crate::view::{Html, RenderContext, ring};

/// The height of a tag: a short label in a rounded box.
pub(super) const TAG_HEIGHT: i64 = 18;
/// The height of the strip at the bottom that indicates when time is being fast-forwarded.
const FOOTER: i64 = 12;

/// The context for drawing a scene: the run's event log, its cluster, and the view settings.
pub(crate) struct Stage<'a> {
    pub(crate) log: EventLog<'a>,
    pub(crate) cluster: &'a dyn Cluster,
    pub(crate) view: RenderContext<'a>,
    /// The node whose state is hidden from readers. Nothing that is drawn may reveal the state of this node or its
    /// links.
    pub(crate) hidden: Option<NodeId>,
}

impl Stage<'_> {
    pub(super) fn name(&self, text: &str) -> String {
        self.view.names.put(text.to_owned())
    }

    /// A node's display name, as a heading.
    pub(super) fn title(&self, node: NodeId) -> String {
        crate::names::capital(self.view.names.of(node))
    }

    pub(super) fn hides(&self, a: NodeId, b: NodeId) -> bool {
        self.hidden.is_some_and(|hidden| hidden == a || hidden == b)
    }

    /// Returns `crashed`, `paused`, or an empty string for a running or hidden node.
    pub(super) fn outage(&self, node: NodeId) -> &'static str {
        if self.hidden == Some(node) {
            ""
        } else if !self.cluster.is_up(node) {
            "crashed"
        } else if self.log.scheduler.is_paused(node) {
            "paused"
        } else {
            ""
        }
    }

    /// Writes the attribute that the page uses to match an element between frames. Writes nothing for a static preview.
    pub(super) fn key(&self, html: &mut Html, key: &dyn std::fmt::Display) {
        if self.view.live {
            put!(html, " data-key=\"{}\"", key);
        }
    }

    /// Opens the SVG group of a selectable node. `class` is appended to the CSS class `node`, and `words` is the label
    /// for screen readers. The caller closes the group with `</g>`.
    pub(super) fn open_node(&self, html: &mut Html, node: NodeId, class: &str, words: &str) {
        let view = &self.view;
        let is_selected = view.selected == Some(node);
        let states = [
            (is_selected, " selected"),
            (view.acted == Some(node) && self.hidden != Some(node), " acted"),
            (view.overlay.evidence.contains(&node), " evidence"),
            (node.is_client(), " client"),
        ];
        let states: String = states.iter().filter(|(is_set, _)| *is_set).map(|(_, class)| *class).collect();
        let class = join([format!("node{class}{states}"), self.outage(node).to_owned()], " ");
        put!(html, "<g class=\"{}\"", class);
        self.key(html, &node);
        if view.live {
            put!(
                html,
                " role=\"button\" tabindex=\"0\" aria-pressed=\"{}\" aria-label=\"{}\" data-do=\"select:{}\"",
                is_selected,
                words,
                node.code()
            );
        }
        put!(html, ">");
    }

    /// A short description of a node's faults.
    pub(super) fn status(&self, node: NodeId) -> String {
        let outage = self.outage(node);
        if self.hidden == Some(node) || !outage.is_empty() {
            return outage.to_owned();
        }
        let clock = ring::fault(self.log.scheduler.clock(node), self.log.scheduler.now());
        let clock = if clock.is_empty() { clock } else { format!("clock {clock}") };
        let unsynced = if self.cluster.has_unsynced_writes(node) { "unsynced" } else { "" };
        join([clock, unsynced.to_owned()], ", ")
    }
}

/// The layer on which a shape is drawn.
#[derive(Clone, Copy)]
pub(super) enum Layer {
    /// The bottom layer, for links, arrows and axes.
    Back,
    /// The middle layer, for nodes and their content.
    Main,
    /// The top layer, for labels that must never be covered.
    Front,
}

pub(super) struct Canvas<'a> {
    pub(super) stage: &'a Stage<'a>,
    pub(super) back: Html,
    pub(super) main: Html,
    pub(super) front: Html,
    /// Areas that floating labels must avoid.
    obstacles: Vec<Rect>,
    labels: Vec<(Rect, String)>,
    anchors: Vec<(NodeId, Point)>,
    /// The nodes that have a card. Clicking the card already selects the node, so other panels don't add a second
    /// control for it.
    carded: Vec<NodeId>,
    /// The messages in flight that have been drawn.
    messages: Vec<MessageId>,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(stage: &'a Stage<'a>, carded: Vec<NodeId>) -> Self {
        let (back, main, front) = Default::default();
        Self {
            stage,
            back,
            main,
            front,
            obstacles: Vec::new(),
            labels: Vec::new(),
            anchors: Vec::new(),
            carded,
            messages: Vec::new(),
        }
    }

    pub(super) fn layer(&mut self, layer: Layer) -> &mut Html {
        match layer {
            Layer::Back => &mut self.back,
            Layer::Main => &mut self.main,
            Layer::Front => &mut self.front,
        }
    }

    /// Replaces the node IDs in the text with display names. Call this before measuring text.
    pub(super) fn named(&self, text: &Text) -> Text {
        text.reworded(self.stage.name(&text.words))
    }

    /// Writes one line of text whose top is at `y`.
    pub(super) fn text(&mut self, layer: Layer, text: &Text, (x, y): (i64, i64), align: Align) {
        if text.is_empty() {
            return;
        }
        let text = self.named(text);
        let width = text.width();
        let (anchor, left) = match align {
            Align::Start => ("start", x),
            Align::Center => ("center", x - width / 2),
            Align::End => ("end", x - width),
        };
        let (classes, baseline) = (text.classes(), y + text.baseline());
        // `textLength` keeps the label inside its box in any font, even before the web font has loaded.
        put!(
            self.layer(layer),
            "<text class=\"{}{}\" x=\"{}\" y=\"{}\" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\">{}</text>",
            anchor,
            classes,
            x,
            baseline,
            width,
            text.words
        );
        let rect = Rect::new(left, y + 1, width, text.line_height() - 2);
        self.obstacles.push(rect);
        self.labels.push((rect, text.words));
    }

    pub(super) fn paragraph_height(&self, text: &Text, width: i64) -> i64 {
        units(self.named(text).wrap(width).len()) * text.line_height()
    }

    /// Writes wrapped text into a column, and returns its height.
    pub(super) fn paragraph(
        &mut self,
        text: &Text,
        (left, top): (i64, i64),
        width: i64,
        align: Align,
    ) -> i64 {
        let x = match align {
            Align::Start => left,
            Align::Center => left + width / 2,
            Align::End => left + width,
        };
        let mut y = top;
        for line in self.named(text).wrap(width) {
            self.text(Layer::Main, &line, (x, y), align);
            y += line.line_height();
        }
        y - top
    }

    /// Whether two texts fit on one line of `width`.
    fn fit_together(&self, left: &Text, right: &Text, width: i64) -> bool {
        self.named(left).width() + 6 + self.named(right).width() <= width
    }

    pub(super) fn pair_height(&self, left: &Text, right: &Text, width: i64) -> i64 {
        if self.fit_together(left, right, width) {
            return left.line_height().max(right.line_height());
        }
        [left, right]
            .iter()
            .filter(|text| !text.is_empty())
            .map(|text| self.paragraph_height(text, width))
            .sum()
    }

    /// Writes one text at the left edge and one at the right edge, on separate lines if necessary.
    pub(super) fn pair(&mut self, left: &Text, right: &Text, (x, y): (i64, i64), width: i64) {
        if self.fit_together(left, right, width) {
            let baseline = y + left.baseline().max(right.baseline());
            self.text(Layer::Main, left, (x, baseline - left.baseline()), Align::Start);
            self.text(Layer::Main, right, (x + width, baseline - right.baseline()), Align::End);
        } else {
            let used = if left.is_empty() { 0 } else { self.paragraph(left, (x, y), width, Align::Start) };
            self.paragraph(right, (x, y + used), width, Align::End);
        }
    }

    pub(super) fn rect(&mut self, layer: Layer, class: &str, rect: Rect, radius: i64) {
        put!(
            self.layer(layer),
            "<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"{}\"/>",
            class,
            rect.x,
            rect.y,
            rect.width.max(0),
            rect.height.max(0),
            radius
        );
    }

    pub(super) fn circle(&mut self, layer: Layer, class: &str, center: Point, radius: i64) {
        put!(
            self.layer(layer),
            "<circle class=\"{}\" cx=\"{}\" cy=\"{}\" r=\"{}\"/>",
            class,
            center.x,
            center.y,
            radius
        );
    }

    pub(super) fn path(&mut self, layer: Layer, class: &str, data: &str) {
        put!(self.layer(layer), "<path class=\"{}\" d=\"{}\"/>", class, data);
    }

    pub(super) fn line(&mut self, layer: Layer, class: &str, from: Point, to: Point) {
        self.path(layer, class, &format!("M{} {}L{} {}", from.x, from.y, to.x, to.y));
    }

    /// Draws an arrowhead at `tip` that points away from `from`.
    pub(super) fn arrowhead(&mut self, layer: Layer, tone: Tone, from: Point, tip: Point) {
        if from == tip {
            return;
        }
        let base = tip.step(from, 8);
        let [left, right] = [4, -4].map(|offset| base.beside(tip, from, offset));
        let data = format!("M{} {}L{} {}L{} {}Z", tip.x, tip.y, left.x, left.y, right.x, right.y);
        self.path(layer, &format!("head{}", tone.class()), &data);
    }

    /// Draws a cross at the point where a message or request was lost or rejected.
    pub(super) fn cross(&mut self, at: Point) {
        self.path(Layer::Main, "cross bad", &format!("M{} {}l10 10m0 -10l-10 10", at.x - 5, at.y - 5));
        self.reserve(Rect::around(at, 12, 12));
    }

    /// Fills a rectangle with diagonal stripes, which mark a network partition or a pause, for example.
    pub(super) fn hatch(&mut self, layer: Layer, tone: Tone, rect: Rect) {
        self.rect(layer, &format!("tint{}", tone.class()), rect, 0);
        self.path(layer, &format!("hatch{}", tone.class()), &rect.hatching(6));
    }

    /// Keeps floating labels away from an area.
    pub(super) fn reserve(&mut self, rect: Rect) {
        self.obstacles.push(rect);
    }

    pub(super) fn is_free(&self, rect: Rect) -> bool {
        !self.obstacles.iter().any(|obstacle| obstacle.overlaps(rect))
    }

    /// Returns a box of this size at the first of `centers` where it overlaps nothing and is vertically between `top`
    /// and `bottom`, or `None` if there is no such position.
    pub(super) fn find_room(
        &self,
        (width, height): (i64, i64),
        (top, bottom): (i64, i64),
        centers: &mut dyn Iterator<Item = Point>,
    ) -> Option<Rect> {
        let mut rects = centers.map(|center| Rect::around(center, width, height).inside_scene());
        rects.find(|rect| rect.y >= top && rect.bottom() <= bottom && self.is_free(rect.grown(1)))
    }

    pub(super) fn tag_size(&self, text: &Text) -> (i64, i64) {
        (self.named(text).width() + 12, TAG_HEIGHT)
    }

    /// Draws a short label in a rounded box. If `message` is given, clicking the label selects that message.
    pub(super) fn tag(&mut self, class: &str, text: &Text, rect: Rect, message: Option<MessageId>) {
        self.messages.extend(message);
        put!(self.front, "<g class=\"{}{}\"", class, text.tone.class());
        if let Some(id) = message.filter(|_| self.stage.view.live) {
            put!(self.front, " data-key=\"{}\" data-do=\"message:{}\"", id.0, id.0);
        }
        put!(self.front, ">");
        self.rect(Layer::Front, "pill", rect, 9);
        self.text(
            Layer::Front,
            &text.clone().tone(Tone::Neutral),
            (rect.center().x, rect.y + 1),
            Align::Center,
        );
        put!(self.front, "</g>");
        self.reserve(rect);
    }

    /// Draws an unlabeled message as a dot.
    pub(super) fn dot(&mut self, tone: Tone, at: Point, message: MessageId) {
        self.messages.push(message);
        put!(self.back, "<g class=\"message{}\"", tone.class());
        self.stage.key(&mut self.back, &message.0);
        if self.stage.view.live {
            put!(self.back, " data-do=\"message:{}\"", message.0);
        }
        put!(self.back, ">");
        self.circle(Layer::Back, "touch", at, 14);
        self.circle(Layer::Back, "dot", at, 4);
        put!(self.back, "</g>");
    }

    /// Starts the SVG group of a node that readers can select. The caller closes the group with `</g>`.
    pub(super) fn open_node(&mut self, node: NodeId, tone: Tone, (rect, radius): (Rect, i64), words: &str) {
        self.stage.open_node(&mut self.main, node, tone.class(), words);
        self.rect(Layer::Main, "halo", rect.grown(3), radius + 3);
        self.anchors.push((node, rect.center()));
    }

    /// Writes a node's name as the heading of a row or column. Clicking the heading selects the node, unless another
    /// element already does so.
    pub(super) fn node_label(&mut self, node: Option<NodeId>, text: &Text, rect: Rect, align: Align) {
        let is_new =
            |node: &NodeId| !self.carded.contains(node) && self.anchors.iter().all(|(id, _)| id != node);
        let node = node.filter(is_new);
        if let Some(node) = node {
            let words = join([text.words.clone(), self.stage.status(node)], ", ");
            self.open_node(node, Tone::Neutral, (rect, 4), &words);
        }
        let height = self.paragraph_height(text, rect.width);
        self.paragraph(text, (rect.x, rect.y + (rect.height - height) / 2), rect.width, align);
        if node.is_some() {
            put!(self.main, "</g>");
        }
    }

    pub(super) fn finish(mut self, content_height: i64, description: &str) -> Layout {
        let view = self.stage.view;
        let height = content_height + FOOTER;
        if let Some(passing) = view.overlay.passing {
            let text = Text::muted(format!("fast-forwarding {}", duration(passing)));
            self.text(Layer::Front, &text, (WIDTH - super::MARGIN, height - LINE), Align::End);
        }
        let mut svg = Html::new();
        put!(
            svg,
            "<svg class=\"demo-scene{}\" viewBox=\"0 0 {} {}\" role=\"{}\" aria-label=\"{}\"><g aria-hidden=\"true\">",
            if view.overlay.is_choosing { " choosing" } else { "" },
            WIDTH,
            height,
            if view.live { "group" } else { "img" },
            description
        );
        svg.add(&self.back);
        put!(svg, "</g><g>");
        svg.add(&self.main);
        put!(svg, "</g><g aria-hidden=\"true\">");
        svg.add(&self.front);
        put!(svg, "</g><line class=\"slash\"/></svg>");
        let Self { anchors, messages, labels, .. } = self;
        let bounds = Rect::new(0, 0, WIDTH, height);
        Layout { svg, bounds, anchors, messages, labels, faults: Vec::new(), geometry: Default::default() }
    }
}
