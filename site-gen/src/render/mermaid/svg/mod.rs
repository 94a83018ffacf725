//! Converts `merman`'s SVG into shapes and text that need no inline styles, embedded HTML or element IDs.
//!
//! Only numbers, colors and escaped text are carried over, so nothing that an author writes can become markup.

mod element;
mod geometry;
mod label;
mod paint;
pub(super) mod palette;
mod shape;

use std::f64::consts::FRAC_1_SQRT_2;

use roxmltree::{Document, Node};

use super::source::StandIns;
use super::{Kind, font};
use crate::base::web::html::escaped;
use element::{Element as _, numbers};
pub(super) use geometry::Quad;
use geometry::{Matrix, Point, Rect, number};
pub(super) use label::{Label, Role, is_bold};
use paint::Paint;
use shape::Outline;

/// The free space around a drawing, in pixels.
const MARGIN: f64 = 8.0;
/// The space below the events of a vertical timeline's section, in pixels.
const SECTION_GAP: f64 = 3.0 * MARGIN;
/// The padding and the corner radius of an edge label's backdrop, in pixels.
const BACKDROP_PADDING: f64 = 3.0;
const BACKDROP_RADIUS: f64 = 3.0;
/// The size of a Gantt milestone's diamond, relative to its rectangle.
const MILESTONE_SCALE: f64 = 0.8;
/// How far an edge must reach into a node to count as crossing it, in pixels.
const CROSSING_DEPTH: f64 = 6.0;

pub(super) struct Drawing {
    /// SVG elements, from back to front.
    pub(super) shapes: Vec<String>,
    pub(super) labels: Vec<Label>,
    /// The opaque rectangular nodes, each with its index in `shapes`.
    pub(super) covers: Vec<(usize, Quad)>,
    /// The edges of a graph, each as its index in `shapes` and its control points, which the curve stays close to.
    pub(super) edges: Vec<(usize, Vec<Point>)>,
    /// The area that `merman` laid the diagram out in.
    pub(super) view_box: Rect,
    /// Opposite corners of each shape.
    extent: Vec<Point>,
}

impl Drawing {
    /// Returns the area of the published SVG: the bounding box of all shapes and labels, plus a margin.
    pub(super) fn canvas(&self) -> Rect {
        let labels = self.labels.iter().flat_map(Label::quads).flat_map(|quad| quad.0);
        Rect::around(self.extent.iter().copied().chain(labels)).grown(MARGIN, MARGIN)
    }

    /// The edges that run across a node, as indexes into `shapes`.
    pub(super) fn crossing_edges(&self) -> Vec<usize> {
        let crosses = |ends: &[Point]| {
            self.covers.iter().any(|(_, node)| node.is_crossed(ends[0], ends[1], CROSSING_DEPTH))
        };
        self.edges
            .iter()
            .filter(|(_, points)| points.windows(2).any(crosses))
            .map(|(index, _)| *index)
            .collect()
    }

    /// Adds a value in parentheses to each entry of the legend.
    pub(super) fn extend_legend(&mut self, values: &[String]) {
        let entries = self.labels.iter_mut().filter(|label| label.role == Role::Legend);
        for (entry, value) in entries.zip(values) {
            entry.append(&format!(" ({value})"));
        }
    }

    /// Returns the published SVG, with `description` as its accessible name. Its size is multiplied by `scale` and
    /// rounded down to whole pixels, with a small allowance for floating-point error.
    pub(super) fn to_svg(&self, description: &str, scale: f64) -> String {
        let canvas = self.canvas();
        let mut svg = format!(
            "<svg role=\"img\" aria-label=\"{}\" width=\"{}\" height=\"{}\" viewBox=\"{}\">\
             <g fill=\"none\" stroke-width=\"{}\" font-family=\"{}\" font-size=\"{}\" text-anchor=\"middle\">",
            escaped(description),
            (canvas.width() * scale + 1e-6).floor(),
            (canvas.height() * scale + 1e-6).floor(),
            [canvas.left, canvas.top, canvas.width(), canvas.height()].map(number).join(" "),
            paint::DEFAULT_WIDTH,
            font::FAMILY,
            label::DEFAULT_SIZE,
        );

        // Draw edges that cross a node last. Behind the node, such an edge would look like two separate edges.
        let crossing = self.crossing_edges();
        let others = (0..self.shapes.len()).filter(|index| !crossing.contains(index));
        for index in others.chain(crossing.iter().copied()) {
            svg.push_str(&self.shapes[index]);
        }

        for label in self.labels.iter().filter(|label| label.role == Role::Edge) {
            let bounds = label.bounds().grown(BACKDROP_PADDING, BACKDROP_PADDING);
            if let Some(backdrop) = Outline::rect(bounds, BACKDROP_RADIUS, Matrix::IDENTITY) {
                svg += &format!("<{} class=\"f-label\"/>", backdrop.markup);
            }
        }
        for label in &self.labels {
            label.write(&mut svg);
        }
        svg + "</g></svg>"
    }

    fn push(&mut self, outline: &Outline, paint: &Paint) {
        let bounds = Rect::around(outline.points.iter().copied());
        self.extent.extend([(bounds.left, bounds.top), (bounds.right, bounds.bottom)]);
        self.shapes.push(format!("<{}{}/>", outline.markup, paint.attributes()));
    }
}

/// Converts `merman`'s SVG to a drawing, or returns `None` if the SVG is malformed.
pub(super) fn convert(svg: &str, kind: Kind, stand_ins: &StandIns) -> Option<Drawing> {
    let document = Document::parse(svg).ok()?;
    let root = document.root_element();
    let [left, top, width, height] = numbers(root.attribute("viewBox")?)[..] else { return None };
    let view_box = Rect::new((left, top), width, height);

    let drawing = Drawing {
        shapes: Vec::new(),
        labels: Vec::new(),
        covers: Vec::new(),
        edges: Vec::new(),
        view_box,
        extent: Vec::new(),
    };
    let markers = root.descendants().filter(|node| node.has_tag_name("marker")).collect();
    let mut converter = Converter { kind, stand_ins, markers, drawing };

    if kind == Kind::Timeline
        && let Some(axis) = root.first_element_child()
        && axis.has("lineWrapper")
    {
        converter.vertical_timeline(axis);
    } else {
        for child in root.children() {
            converter.element(child, Matrix::IDENTITY);
        }
    }

    if kind == Kind::XyChart {
        // As in Mermaid, a value beyond the range of an axis is cut off.
        converter.drawing.extent.retain(|point| view_box.intersects(Rect::around([*point])));
    }
    Some(converter.drawing)
}

struct Converter<'a> {
    kind: Kind,
    stand_ins: &'a StandIns,
    markers: Vec<Node<'a, 'a>>,
    drawing: Drawing,
}

impl Converter<'_> {
    /// Adds an element and its descendants to the drawing. `outer` is the combined transform of its ancestors.
    fn element(&mut self, node: Node<'_, '_>, outer: Matrix) {
        let matrix = outer.times(Matrix::parse(node.attribute("transform")));
        match node.tag_name().name() {
            "g" | "a" => {
                for child in node.children() {
                    self.element(child, matrix);
                }
            }
            "switch" => {
                if let Some(child) = node.first_element_child() {
                    self.element(child, matrix);
                }
            }
            "text" if self.is_title(node) => {}
            "text" | "foreignObject" => self.label(node, matrix),
            _ => self.shape(node, matrix),
        }
    }

    /// Converts a vertical timeline, moving each section below the previous section's events, because Mermaid lets them
    /// overlap. The sections are the siblings that follow `axis`.
    fn vertical_timeline(&mut self, axis: Node<'_, '_>) {
        let bottom = |drawing: &Drawing| Rect::around(drawing.extent.iter().copied()).bottom;
        let mut shift = 0.0;
        for node in axis.next_siblings().skip(1) {
            // A positioned element without a class starts a section.
            if !node.has_attribute("class") && node.has_attribute("transform") {
                let (_, top) = Matrix::parse(node.attribute("transform")).apply((0.0, 0.0));
                shift = f64::max(shift, bottom(&self.drawing) + SECTION_GAP - top);
            }
            self.element(node, Matrix::translation((0.0, shift)));
        }
        self.drawing.view_box.bottom += shift;

        // Stretch the axis past the last event, and move it behind the other shapes.
        let Some(line) = axis.first_element_child() else { return };
        let top = line.length("y1");
        let earlier_shapes = self.drawing.shapes.len();
        let stretch = (bottom(&self.drawing) + SECTION_GAP - top) / (line.length("y2") - top).max(1.0);
        // Scale vertically, and translate so that the top of the axis stays in place.
        let stretched = Matrix([1.0, 0.0, 0.0, stretch, 0.0, top - stretch * top]);
        self.element(line, stretched);
        self.drawing.shapes.rotate_left(earlier_shapes);
    }

    /// Whether a text element is the diagram's title, which is published as the figure's caption instead of being
    /// drawn.
    fn is_title(&self, text: Node<'_, '_>) -> bool {
        let is_bare =
            !text.has_attribute("class") && text.parent().is_some_and(|parent| parent.has_tag_name("svg"));
        let is_in_chart_title = match self.kind {
            Kind::Quadrant => text.is_within("title"),
            Kind::XyChart => text.is_within("chart-title"),
            _ => false,
        };
        // The suffix matches both `titleText` and names such as `pieTitleText`.
        is_bare || is_in_chart_title || text.classes().any(|class| class.ends_with("itleText"))
    }

    fn label(&mut self, node: Node<'_, '_>, matrix: Matrix) {
        let Some(mut label) = Label::of(node, self.kind, matrix, self.stand_ins) else { return };
        label.position = self.drawing.shapes.len();
        self.drawing.labels.push(label);
    }

    /// Draws a shape with its arrowheads. In a graph, also records opaque nodes and edges, for finding overlaps.
    fn shape(&mut self, node: Node<'_, '_>, mut matrix: Matrix) {
        if self.kind == Kind::Gantt && node.has("milestone") {
            // Rotate the rectangle by 45° around its center.
            let x = node.length("x") + node.length("width") / 2.0;
            let y = node.length("y") + node.length("height") / 2.0;
            let diamond =
                Matrix::rotation((MILESTONE_SCALE * FRAC_1_SQRT_2, MILESTONE_SCALE * FRAC_1_SQRT_2));
            matrix =
                matrix.times(Matrix::translation((x, y))).times(diamond).times(Matrix::translation((-x, -y)));
        }

        let radius = if self.kind == Kind::State { 5.0 } else { 0.0 };
        let outline = self.widened_note(node, matrix).or_else(|| Outline::of(node, matrix, radius));
        let Some(outline) = outline else { return };
        let Some(paint) = paint::of_shape(self.kind, node) else { return };

        let is_cover =
            self.kind.is_graph() && node.has_tag_name("rect") && node.is_within("node") && paint.is_filled();
        if is_cover && let Some(corners) = outline.points.first_chunk() {
            self.drawing.covers.push((self.drawing.shapes.len(), Quad(*corners)));
        }
        if self.kind.is_graph() && node.is_within("edgePaths") {
            self.drawing.edges.push((self.drawing.shapes.len(), outline.points.clone()));
        }

        self.drawing.push(&outline, &paint);
        for (attribute, end) in [("marker-start", outline.start()), ("marker-end", outline.end())] {
            if let Some(reference) = node.attribute(attribute)
                && let Some(end) = end
            {
                self.marker(reference, end, attribute == "marker-start", &paint);
            }
        }
    }

    /// Returns a wider box for a sequence diagram's note, if its text doesn't fit. Mermaid sizes a note over two
    /// participants by the distance between them.
    fn widened_note(&self, node: Node<'_, '_>, matrix: Matrix) -> Option<Outline> {
        if self.kind != Kind::Sequence || !node.has_tag_name("rect") || !node.has("note") {
            return None;
        }

        let texts = node
            .next_siblings()
            .skip(1)
            .filter(Node::is_element)
            .take_while(|sibling| sibling.has("noteText"));
        let labels = texts.filter_map(|text| Label::of(text, self.kind, Matrix::IDENTITY, self.stand_ins));
        let needed = labels.map(|label| label.bounds().width()).fold(0.0, f64::max) + 2.0 * MARGIN;

        let rect =
            Rect::new((node.length("x"), node.length("y")), node.length("width"), node.length("height"));
        let overflow = needed - rect.width();
        if overflow > 0.0 {
            Outline::rect(rect.grown(overflow / 2.0, 0.0), node.length("rx"), matrix)
        } else {
            None
        }
    }

    /// Draws an arrowhead as ordinary shapes, because a `<marker>` would need an ID that is unique on the page.
    ///
    /// `reference` has the form `url(#id)`. The marker is placed at `tip` and rotated to the direction `(dx, dy)`.
    fn marker(&mut self, reference: &str, (tip, (dx, dy)): (Point, Point), is_start: bool, edge: &Paint) {
        let id = reference.trim_start_matches("url(#").trim_end_matches(')');
        // Fall back to matching the end of the ID, because vertical timelines refer to their marker without its prefix.
        let find = |matches: &dyn Fn(&str) -> bool| {
            self.markers.iter().copied().find(|marker| marker.attribute("id").is_some_and(matches))
        };
        let Some(marker) = find(&|known| known == id).or_else(|| find(&|known| known.ends_with(id))) else {
            return;
        };

        let mut scale = match marker.attribute("markerUnits") {
            Some("userSpaceOnUse") => 1.0,
            _ if self.kind.is_graph() => 1.0,
            _ if id.ends_with("sequencenumber") => 1.7,
            _ => paint::DEFAULT_WIDTH,
        };
        if let [_, _, width, height] = numbers(marker.attribute("viewBox").unwrap_or_default())[..] {
            scale *= (marker.length("markerWidth") / width).min(marker.length("markerHeight") / height);
        }
        if is_start && marker.attribute("orient") == Some("auto-start-reverse") {
            // A negative scale turns the marker by 180°.
            scale = -scale;
        }

        let matrix = Matrix::translation(tip)
            .times(Matrix::rotation((dx * scale, dy * scale)))
            .times(Matrix::translation((-marker.length("refX"), -marker.length("refY"))));
        for node in marker.descendants() {
            if let Some(outline) = Outline::of(node, matrix, 0.0) {
                self.drawing.push(&outline, &paint::of_marker(self.kind, id, node, edge));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_edge_across_a_node_is_drawn_in_front_of_it() {
        let svg = r#"<svg viewBox="0 0 200 100"><g class="edgePaths"><path d="M0 20L200 20"/><path d="M0 20L80 20"/></g>
            <g class="node"><rect x="80" width="40" height="40"/></g></svg>"#;
        let svg = convert(svg, Kind::Flowchart, &StandIns::new("")).unwrap().to_svg("", 1.0);
        let [ending_edge, node, crossing] =
            ["L80,20", "<rect", "L200,20"].map(|part| svg.find(part).unwrap());
        assert!(ending_edge < node && node < crossing, "{svg}");
    }
}
