//! Actors: the nodes of a drawing.

use super::silhouette::Paint;
use super::token::thousandths;
use crate::names::initial;
use crate::put;
use crate::scene::NodeStatus;
use crate::scene::drawing::layout::peers::Placement;
use crate::scene::drawing::layout::token_layout::{Inherited, Metrics};
use crate::scene::drawing::paint::painter::{Painter, TextStyle};
use crate::scene::drawing::{Align, Color, Icon, Point, Rect, Silhouette, Token};
use crate::scene::{DrawContext, join};
use crate::sim::NodeId;

/// The size of a caption's status lines, in percent.
const STATUS_SCALE: i64 = 94;
/// The space around a disc that is reserved for its timer.
const TIMER_MARGIN: i64 = 8;

/// The position of a caption or a label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Side {
    /// Above the silhouette.
    Above,
    /// Below the silhouette.
    Below,
    /// To the left of the silhouette.
    Left,
    /// To the right of the silhouette.
    Right,
}

impl Side {
    pub(crate) fn opposite(self) -> Self {
        match self {
            Self::Above => Self::Below,
            Self::Below => Self::Above,
            Self::Left => Self::Right,
            Self::Right => Self::Left,
        }
    }

    /// The offset from the center of `extent` to the center of a caption of this size.
    fn offset(self, extent: Rect, (width, height): (i64, i64)) -> (i64, i64) {
        let horizontal_gap = 6;
        let vertical_gap = 4;
        let dx = (extent.width + width) / 2 + horizontal_gap;
        let dy = (extent.height + height) / 2 + vertical_gap;

        match self {
            Self::Above => (0, -dy),
            Self::Below => (0, dy),
            Self::Left => (-dx, 0),
            Self::Right => (dx, 0),
        }
    }
}

/// A node in a drawing. Readers select it to inject faults.
///
/// The actor's caption holds its status, and also its name unless the name is inside the silhouette. The engine writes
/// “crashed” or “paused” there, so an actor that is placed by coordinates needs room for a line even without a status.
#[derive(Debug, Clone)]
pub struct Actor {
    pub(crate) node: NodeId,
    pub(crate) silhouette: Silhouette,
    pub(crate) center: Point,
    pub(crate) size: Option<(i64, i64)>,
    pub(crate) color: Option<Color>,
    pub(crate) has_name_inside: bool,
    pub(crate) status: Vec<Token>,
    pub(crate) placement: Placement,
    pub(crate) name: Option<String>,
    /// Another area that selects the actor.
    pub(crate) target: Option<Rect>,
    /// The side of the caption, if the actor has one.
    side: Option<Side>,
    icon: Option<Icon>,
    subtitle: Option<String>,
    /// The remaining fraction of the actor's timer, in thousandths.
    timer: Option<i64>,
    is_filled: bool,
    is_dashed: bool,
    is_faded: bool,
}

impl Actor {
    /// Creates an actor for a [container](crate::scene::drawing::Part), which chooses its position.
    pub fn of(node: NodeId, silhouette: Silhouette) -> Self {
        Self::new(node, silhouette, (0, 0))
    }

    /// Creates an actor at `center`, with the silhouette's default size.
    pub fn new(node: NodeId, silhouette: Silhouette, center: impl Into<Point>) -> Self {
        Self {
            node,
            silhouette,
            center: center.into(),
            size: None,
            color: None,
            has_name_inside: silhouette.has_room_for_name(),
            status: Vec::new(),
            placement: Placement::Manual,
            name: None,
            target: None,
            side: Some(Side::Below),
            icon: None,
            subtitle: None,
            timer: None,
            is_filled: false,
            is_dashed: false,
            is_faded: false,
        }
    }

    /// Moves an actor that no container places.
    #[must_use]
    pub fn at(self, center: impl Into<Point>) -> Self {
        Self { center: center.into(), ..self }
    }

    /// Sets the width and height of the silhouette.
    #[must_use]
    pub fn size(self, size: (i64, i64)) -> Self {
        Self { size: Some(size), ..self }
    }

    /// Overrides the node's color, for example to show its role.
    #[must_use]
    pub fn color(self, color: Color) -> Self {
        Self { color: Some(color), ..self }
    }

    /// Shows a shorter name in place of the node's display name. Screen readers still read the full name.
    #[must_use]
    pub fn short_name(self, name: impl Into<String>) -> Self {
        Self { name: Some(name.into()), ..self }
    }

    /// Moves the name into the caption, which leaves more room inside the silhouette.
    #[must_use]
    pub fn name_outside(self) -> Self {
        Self { has_name_inside: false, ..self }
    }

    /// Sets the side of the actor on which its caption appears. The default is below.
    #[must_use]
    pub fn caption(self, side: Side) -> Self {
        Self { side: Some(side), ..self }
    }

    /// Omits the caption, for a crowded list of actors. A badge still marks a crash or a pause.
    #[must_use]
    pub fn without_caption(self) -> Self {
        Self { side: None, ..self }
    }

    /// Appends a line to the caption, such as “leader”. The line uses the actor's color unless the token sets a color.
    #[must_use]
    pub fn status(mut self, line: impl Into<Token>) -> Self {
        self.status.push(line.into());
        self
    }

    /// Adds an icon for the actor's role, such as a crown.
    #[must_use]
    pub fn icon(self, icon: Icon) -> Self {
        Self { icon: Some(icon), ..self }
    }

    /// Writes a few characters below the name inside a disc, such as “term 3”. Unlike the status, they remain after a
    /// crash. The disc must be large enough for both lines, and its icon becomes a badge.
    #[must_use]
    pub fn subtitle(self, text: impl Into<String>) -> Self {
        Self { subtitle: Some(text.into()), ..self }
    }

    /// Draws a timer's remaining time as an arc around a disc-shaped actor. Pass the result of
    /// [`EventLog::countdown`](crate::scene::EventLog::countdown).
    #[must_use]
    pub fn timer(self, countdown: Option<(u64, u64)>) -> Self {
        Self { timer: countdown.map(|(remaining, total)| thousandths(remaining, total)), ..self }
    }

    /// Fills the disc or the name's background if `condition` holds. Use this for a leader or coordinator.
    #[must_use]
    pub fn filled(self, condition: bool) -> Self {
        Self { is_filled: condition, ..self }
    }

    /// Draws a dashed border if `condition` holds. Use this for an actor that is not a member of the cluster.
    #[must_use]
    pub fn dashed(self, condition: bool) -> Self {
        Self { is_dashed: condition, ..self }
    }

    /// Dims the silhouette if `condition` holds. Use this for an actor that isn't currently relevant.
    #[must_use]
    pub fn faded(self, condition: bool) -> Self {
        Self { is_faded: condition, ..self }
    }

    pub(crate) fn body(&self) -> Rect {
        let (width, height) = self.size.unwrap_or_default();
        Rect::around(self.center, width, height)
    }

    /// The body, and the space for a disc's timer.
    pub(crate) fn extent(&self) -> Rect {
        let can_have_timer = self.silhouette == Silhouette::Disc && self.placement != Placement::Grid;
        self.body().grown(if can_have_timer { TIMER_MARGIN } else { 0 })
    }

    /// The area that the caption can take, whether it shows the status or a fault. `None` if there is no caption, or if
    /// the engine places it.
    pub(crate) fn caption_area(&self, metrics: Metrics) -> Option<Rect> {
        let side = self.side?;
        if self.placement != Placement::Manual {
            return None;
        }

        let size = |lines: &[Token]| {
            let name = self.name.clone().unwrap_or_else(|| self.node.to_string());
            let name = if self.has_name_inside { None } else { Some(Token::text(name).bold()) };
            let lines = name.into_iter().chain(lines.iter().map(|line| line.clone().scaled(STATUS_SCALE)));
            metrics.size(&Token::column(lines).gap(0), 100)
        };
        let (status_width, status_height) = size(&self.status);
        let (fault_width, fault_height) = size(&[Token::text("crashed").bold()]);
        let width = status_width.max(fault_width);
        let height = status_height.max(fault_height);

        let (dx, dy) = side.offset(self.extent(), (width, height));
        Some(Rect::around(self.center.offset(dx, dy), width, height))
    }

    /// The area of the silhouette and its caption.
    pub(crate) fn footprint(&self, metrics: Metrics) -> Rect {
        self.caption_area(metrics).map_or(self.extent(), |caption| caption.union(self.extent()))
    }

    /// The distance between the silhouette and the ends of its wires.
    pub(crate) fn clearance(&self) -> i64 {
        match (self.placement, self.silhouette) {
            (Placement::Grid, _) => 3,
            (_, Silhouette::Disc) => 9,
            _ => 5,
        }
    }

    pub(crate) fn paint(&self, context: &DrawContext<'_>) -> Paint {
        let is_down = context.node_status(self.node) == NodeStatus::Crashed;
        let is_hidden = context.hidden == Some(self.node);
        Paint {
            color: if is_down || is_hidden { Color::Gray } else { self.color.unwrap_or_default() },
            is_filled: self.is_filled && !is_down && !is_hidden,
            is_dashed: (self.is_dashed && !is_hidden) || is_down,
            has_name: self.has_name_inside,
        }
    }

    /// The status, in the size of a caption.
    pub(crate) fn status_lines(&self) -> impl Iterator<Item = Token> {
        self.status.iter().map(|line| line.clone().scaled(STATUS_SCALE))
    }

    fn shown_name(&self, context: &DrawContext<'_>) -> String {
        // The painter replaces an ID with the shortened form of an author's name.
        let is_renamed = context.view.names.is_renamed(self.node);
        self.name
            .clone()
            .unwrap_or_else(|| if is_renamed { self.node.to_string() } else { context.title(self.node) })
    }

    /// The actor's name and status, as text for screen readers.
    pub(crate) fn accessible_text(&self, context: &DrawContext<'_>) -> String {
        let is_known =
            context.hidden != Some(self.node) && context.node_status(self.node) != NodeStatus::Crashed;
        let lines: &[Token] = if is_known { &self.status } else { &[] };
        let subtitle = self.subtitle.clone().filter(|_| context.hidden != Some(self.node));
        let status = lines.iter().map(|line| context.name(&line.accessible_text()));

        // The visible text comes first, so that users of voice control can select the node by it.
        let title = context.title(self.node);
        let name = self.name.as_ref().map_or(title.clone(), |name| context.name(name));
        let includes_title = name.contains(&title) || name.eq_ignore_ascii_case(&title);
        let full_name = if includes_title { None } else { Some(title) };
        let visible = [name].into_iter().chain(subtitle);
        join(visible.chain([context.status(self.node)]).chain(status).chain(full_name), ", ")
    }
}

impl Painter<'_> {
    /// Paints an actor as one selectable group, and marks its body as occupied. A crashed or hidden actor shows no
    /// timer or icon. The caption is included only with manual placement.
    pub(crate) fn actor(&mut self, actor: &Actor) {
        let context = self.context;
        let node_status = context.node_status(actor.node);
        let is_down = node_status == NodeStatus::Crashed;
        let is_hidden = context.hidden == Some(actor.node);
        let shows_state = !is_down && !is_hidden;

        let body = actor.body();
        let extent = actor.extent();
        let paint = actor.paint(context);
        let is_small = actor.placement == Placement::Grid;
        let is_disc = actor.silhouette == Silhouette::Disc;

        context.open_node(&mut self.html, actor.node, "", &actor.accessible_text(context));
        let halo = extent.grown(if is_disc { 1 } else { 4 });
        let corner_radius = if is_disc { halo.height / 2 } else { 14 };
        self.rect("halo", Color::Ink, halo, corner_radius);
        if let Some(target) = actor.target {
            self.rect("touch", Color::Ink, target, 6);
        }

        put!(self.html, "<g class=\"{}\">", if actor.is_faded || is_down { "faded" } else { "" });
        self.silhouette(actor.silhouette, body, paint);
        put!(self.html, "</g>");

        if shows_state
            && !is_small
            && let Some(share) = actor.timer
        {
            self.gauge(paint.color, actor.center, body.width / 2 + 6, share);
        }
        let icon = if shows_state { actor.icon } else { None };
        self.markings(actor, &actor.shown_name(context), paint, icon);
        self.fault(actor, node_status, is_hidden);

        self.occupied.push(if actor.silhouette.is_round() { body.grown(-2) } else { body });
        if actor.placement == Placement::Manual {
            self.caption(actor, paint.color, extent);
        }
        put!(self.html, "</g>");
    }

    /// Paints the icon, and the name if it is inside the silhouette. A large disc has the icon above the name, and
    /// other actors have it as a badge on the top left corner.
    fn markings(&mut self, actor: &Actor, name: &str, paint: Paint, icon: Option<Icon>) {
        let body = actor.body();
        let mut at = actor.silhouette.name_position(body, self.metrics);
        let is_small = actor.placement == Placement::Grid;
        let is_large_disc = actor.silhouette == Silhouette::Disc && !is_small;
        let class = if paint.is_filled { "on" } else { "" };

        let subtitle = actor.subtitle.as_ref().filter(|_| self.context.hidden != Some(actor.node));
        let subtitle_font = self.metrics.font(STATUS_SCALE);
        let subtitle_position = at.offset(0, subtitle_font * 3 / 5);
        if subtitle.is_some() {
            at.y -= subtitle_font * 3 / 5;
        }

        match icon {
            Some(icon) if is_large_disc && actor.subtitle.is_none() => {
                let class = if paint.is_filled { "on" } else { "solid" };
                self.icon(icon, class, paint.color, at.offset(0, -body.height / 5), body.height * 2 / 5);
                at.y += body.height / 6;
            }
            Some(icon) => {
                let corner = Point { x: body.x + 2, y: body.y + 2 };
                let size = if is_small { body.width / 2 } else { self.metrics.pick(28, 22) };
                self.badge(icon, paint.color, corner, size);
            }
            None => {}
        }

        // A peer whose name doesn't fit inside its disc shows its initial.
        let has_initial = is_large_disc && !actor.has_name_inside && actor.placement != Placement::Manual;
        let is_renamed = actor.name.is_none() && self.metrics.names.is_renamed(actor.node);
        let name = match name.chars().next() {
            Some(first) if has_initial && !is_renamed => &name[..first.len_utf8()],
            _ => name,
        };
        if actor.has_name_inside || has_initial {
            let scale = if is_small {
                90
            } else if is_large_disc && actor.subtitle.is_some() {
                110
            } else if is_large_disc {
                120
            } else {
                100
            };
            // An author's name may need smaller type, or have to give way to its initial.
            let fits = |scale: &i64| !is_renamed || self.metrics.width(name, true, *scale) <= body.width - 4;
            let initial = initial(actor.node);
            let (name, scale) = match [scale, 90].into_iter().find(fits) {
                Some(scale) => (name, scale),
                None => (&*initial, scale),
            };
            let font = self.metrics.font(scale);
            self.text(name, at, TextStyle { font, color: paint.color, is_bold: true, class });
        }

        if let Some(subtitle) = subtitle {
            // Assistive technology joins adjacent texts without a space.
            put!(self.html, " ");
            let style = TextStyle { font: subtitle_font, color: paint.color, is_bold: false, class };
            self.text(subtitle, subtitle_position, style);
        }
    }

    /// The center and the size of an actor's fault badge, which is normally on its top right corner.
    fn fault_badge_placement(&self, actor: &Actor) -> (Point, i64) {
        let body = actor.body();
        let is_small = actor.placement == Placement::Grid;
        // A round silhouette doesn't reach the corner of `body`, so the badge moves further in as the body grows.
        let inset = if actor.subtitle.is_some() {
            // A subtitle pushes the name up, toward the badge.
            (body.width - self.metrics.pick(48, 40)) / 4
        } else if actor.silhouette.is_round() && !is_small {
            (body.width - 36).clamp(0, body.width / 2) / 4
        } else {
            2
        };

        let size = if is_small { body.width * 45 / 100 } else { self.metrics.pick(26, 20) };
        let mut corner = Point { x: body.right() - inset, y: body.y + inset };
        // Keep the badge off a name that fills the actor's width.
        match actor.silhouette {
            Silhouette::Heading => corner.x = corner.x.max(body.center().x + size / 2 + 6),
            Silhouette::Store => corner.y -= 4,
            _ => {}
        }

        // Keep the badge off the caption.
        if actor.placement == Placement::Manual && actor.silhouette != Silhouette::Disc {
            match actor.side.unwrap_or(Side::Below) {
                Side::Above => corner = Point { x: body.right() + 2, y: body.y + size / 2 - 3 },
                Side::Right => corner.x = body.x + inset,
                Side::Below | Side::Left => {}
            }
        }

        (corner, size)
    }

    /// Marks an actor as crashed, paused, or hidden, with a badge. A hidden actor that isn't round is also hatched, and
    /// has the badge in its center.
    fn fault(&mut self, actor: &Actor, node_status: NodeStatus, is_hidden: bool) {
        let (corner, size) = self.fault_badge_placement(actor);
        match node_status {
            NodeStatus::Crashed => self.badge(Icon::CROSS, Color::Ink, corner, size),
            NodeStatus::Paused => self.badge(Icon::PAUSE, Color::Ink, corner, size),
            _ if is_hidden && actor.silhouette.is_round() => {
                self.badge(Icon::QUESTION, Color::Ink, corner, size)
            }
            _ if is_hidden => {
                let inside = actor.silhouette.inside(actor.body(), actor.has_name_inside, self.metrics);
                self.styled_rect(crate::scene::drawing::Style::Hatched, Color::Gray, inside, 4);
                self.badge(Icon::QUESTION, Color::Ink, inside.center(), size * 3 / 2);
            }
            NodeStatus::Running => {}
        }
    }

    /// The lines of a caption: the name unless it is inside the silhouette, and the status or fault unless the actor is
    /// hidden.
    pub(crate) fn caption_lines(&self, actor: &Actor) -> Vec<Token> {
        let context = self.context;
        let mut lines = Vec::new();
        if !actor.has_name_inside {
            lines.push(Token::text(actor.shown_name(context)).bold());
        }
        if context.hidden == Some(actor.node) {
            return lines;
        }

        // A fault takes the place of the status, so that the caption needs no more room than usual.
        let fault = context.status(actor.node);
        if fault.is_empty() {
            lines.extend(actor.status_lines());
        } else {
            lines.push(Token::text(fault).bold().scaled(STATUS_SCALE).color(Color::Ink));
        }
        lines
    }

    fn caption(&mut self, actor: &Actor, color: Color, extent: Rect) {
        let lines = self.caption_lines(actor);
        let Some(side) = actor.side else { return };
        if lines.is_empty() {
            return;
        }

        let align = match side {
            Side::Left => Align::End,
            Side::Right => Align::Start,
            Side::Above | Side::Below => Align::Center,
        };
        let caption = Token::column(lines).gap(0).align_parts(align);

        let (width, height) = self.metrics.size(&caption, 100);
        let (dx, dy) = side.offset(extent, (width, height));
        let mut center = actor.center.offset(dx, dy);
        // Keep the caption between the drawing's left and right edges.
        let margin = width / 2 + 2;
        center.x = center.x.min(self.bounds.width - margin).max(margin);

        let rect = self.token(&caption, center, Inherited::new(color).with_halo());
        self.occupied.push(rect);
    }
}
