//! The controls in a drawing: buttons, switches, and text boxes, which are HTML elements above the picture.

use super::token::Shape;
use crate::put;
use crate::scene::EventLog;
use crate::scene::NodeStatus;
use crate::scene::drawing::layout::part::Kind;
use crate::scene::drawing::paint::painter::Painter;
use crate::scene::drawing::{Drawing, Part, Rect, Token};
use crate::sim::{CommandId, Intervention, NodeId};
use crate::view::Html;

/// The minimum width and height of a control, which suits a finger.
pub(crate) const TARGET_SIZE: i64 = 44;
/// The size of a switch without its label.
const SWITCH_WIDTH: i64 = 36;
const SWITCH_HEIGHT: i64 = 20;
const START_OVER: &str = "Start over";

/// What a token does when the reader uses it.
#[derive(Debug, Clone)]
pub(crate) enum Control {
    /// Sends a request. `name` is the request's full label.
    Request { node: NodeId, request: CommandId, name: String, is_enabled: bool, style: ButtonStyle },
    /// Restarts the run, in place of the button for its only request.
    StartOver { node: NodeId, request: CommandId },
    /// Takes a node offline, or brings it back.
    Switch { node: NodeId, is_on: bool },
    /// Selects the token.
    Selectable { key: u32, name: String },
    /// The demo's own element.
    Custom(Html),
    /// Does nothing, but labels other controls.
    Label,
}

/// How prominent a request's button is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ButtonStyle {
    Filled,
    Quiet,
    /// An outline without text, around the thing that the request changes.
    Cover,
}

/// An area in which a drag can begin or end; see [`Drawing::drag_area`].
#[derive(Debug, Clone, Copy)]
pub(crate) struct DragArea {
    pub(crate) area: Rect,
    pub(crate) node: NodeId,
    pub(crate) request: CommandId,
}

fn button(label: &str, control: Control) -> Token {
    let mut token = Token::new(Shape::Button(label.to_owned()));
    token.control = Some(control);
    token
}

impl EventLog<'_> {
    /// A button for a request, if the reader is in control. Without a `label`, it shows the request's own.
    pub(crate) fn request_button(
        &self,
        node: NodeId,
        request: CommandId,
        label: Option<&str>,
    ) -> Option<Token> {
        self.view.shows_controls.then_some(())?;
        let offer =
            self.nodes.offers(node).into_iter().find(|(offer, _)| *offer == request).map(|(_, name)| name);
        let is_enabled = offer.is_some() && self.nodes.is_up(node) && !self.scheduler.is_paused(node);
        let label = label.or(offer.as_deref())?;
        let name = offer.clone().unwrap_or_else(|| label.to_owned());
        Some(button(label, Control::Request { node, request, name, is_enabled, style: ButtonStyle::Filled }))
    }

    /// The first request that was sent to a node.
    pub(crate) fn first_request(&self, node: NodeId) -> Option<CommandId> {
        self.interventions.iter().find_map(|it| match it.what {
            Intervention::Request(id, request) if id == node => Some(request),
            _ => None,
        })
    }

    /// The button for a run's only request, which then becomes Start over. It is wide enough for both labels.
    pub(crate) fn single_request_button(
        &self,
        node: NodeId,
        request: CommandId,
        label: Option<&str>,
    ) -> Option<Part> {
        let mut token = self.request_button(node, request, label)?;
        let width = |text: &str| crate::scene::text_width(text, true, 16) + 28;
        let width = label.unwrap_or_default().lines().map(width).fold(width(START_OVER), i64::max);
        let is_offered = self.nodes.offers(node).iter().any(|(offer, _)| *offer == request);
        if !is_offered && (self.nodes.is_up(node) || self.first_request(node).is_some()) {
            token = button(START_OVER, Control::StartOver { node, request });
        }
        Some(token.min_size(width, TARGET_SIZE).into())
    }

    /// A node's online switch, if the reader is in control.
    pub(crate) fn online_switch(&self, node: NodeId) -> Option<Part> {
        let is_on = !self.view.is_offline(self.scheduler.links(), node);
        // The width is that of the longest label, so that the switch stays in place.
        let width = crate::scene::text_width("Crashed", true, 15) + SWITCH_WIDTH + 6;
        let switch = button("", Control::Switch { node, is_on }).min_size(width, TARGET_SIZE);
        self.view.shows_controls.then(|| switch.into())
    }
}

impl Token {
    /// Lets readers select this token while they are in control. [`Moment::selected`](crate::figure::Moment::selected)
    /// then returns `key`. `name` is the token's name for screen readers. It has no effect on a part of another token.
    #[must_use]
    pub fn selectable(mut self, key: u32, name: impl Into<String>) -> Self {
        self.control = Some(Control::Selectable { key, name: name.into() });
        self
    }

    /// Marks this token as the label of some buttons, so that a static preview omits it with them. Not a stable interface.
    #[doc(hidden)]
    #[must_use]
    pub fn for_buttons(mut self) -> Self {
        self.control = Some(Control::Label);
        self
    }

    /// Covers this token with an HTML element of the same size, such as a text box, in a live demo. See
    /// [`Demo::panel`](crate::figure::Demo::panel) for its commands. It has no effect on a part of another token.
    #[must_use]
    pub fn with_element(mut self, element: Html) -> Self {
        self.control = Some(Control::Custom(element));
        self
    }
}

impl Part {
    /// Gives a request's button this size and only an outline, for a scene with many buttons. Not a stable interface.
    #[doc(hidden)]
    #[must_use]
    pub fn quiet_button(self, size: (i64, i64)) -> Self {
        self.with_button_style(ButtonStyle::Quiet, size)
    }

    /// Like [`Part::quiet_button`], but without text, to cover the thing that the request changes. Not a stable interface.
    #[doc(hidden)]
    #[must_use]
    pub fn cover_button(self, size: (i64, i64)) -> Self {
        self.with_button_style(ButtonStyle::Cover, size)
    }

    /// Names a button whose request varies, such as a toggle, so that it keeps the focus. Not a stable interface.
    #[doc(hidden)]
    #[must_use]
    pub fn button_key(mut self, key: String) -> Self {
        if let Kind::Token(token) = &mut self.kind {
            *token = token.clone().key(key);
        }
        self
    }

    /// Omits the label of a switch. Not a stable interface.
    #[doc(hidden)]
    #[must_use]
    pub fn bare_switch(mut self) -> Self {
        if let Kind::Token(token) = &mut self.kind {
            token.is_compact = true;
            token.min_size = (SWITCH_WIDTH, SWITCH_HEIGHT);
        }
        self
    }

    fn with_button_style(mut self, new_style: ButtonStyle, size: (i64, i64)) -> Self {
        if let Kind::Token(token) = &mut self.kind
            && let Some(Control::Request { style, .. }) = &mut token.control
        {
            *style = new_style;
            token.is_compact = true;
            token.min_size = size;
        }
        self
    }
}

impl Drawing {
    /// Makes each arrangement this much taller while it shows buttons. Call it after [`Drawing::with_height`].
    #[must_use]
    pub fn with_room_for_buttons(self, wide: i64, narrow: i64) -> Self {
        let room = if self.shows_controls { self.pick(wide, narrow) } else { 0 };
        Self { height: self.height + room, ..self }
    }

    /// Returns `part`, except in a guided run. Use it for an actor that the notes don't mention, but that readers need
    /// once they can act, in the same way as a [quiet wire](crate::scene::drawing::Wire::quiet).
    pub fn quiet<T>(&self, part: T) -> Option<T> {
        self.first_recent_step.map(|_| part)
    }

    /// Declares a node's area for dragging, such as its lane. A drag from another node's area to this one sends `request`
    /// to that other node, instead of cutting links. Offer the same request as a button too.
    pub fn drag_area(&mut self, area: Rect, node: NodeId, request: CommandId) {
        self.drag_areas.extend(self.shows_controls.then_some(DragArea { area, node, request }));
    }

    /// Lets a click in `area` select a node, for a name that the scene places itself. Not a stable interface.
    #[doc(hidden)]
    pub fn extend_target(&mut self, node: NodeId, area: Rect) {
        if let Some(actor) = self.actors.iter_mut().find(|it| it.node == node) {
            actor.target = Some(area);
        }
    }

    /// Sets the hint that invites readers to [select](Token::selectable) a token. The player shows it after their first action,
    /// unless it has another instruction. It reads the hint only once, so set it in every frame.
    pub fn suggest_selection(&mut self, hint: &'static str) {
        self.selection_hint = Some(hint);
    }

    /// Sets the sentence that explains the [selected](Token::selectable) token. It takes the place of the episode.
    /// To show it as up to four beats, separate them with ` › `; the last one is the outcome.
    pub fn explain_selection(&mut self, sentence: impl Into<String>) {
        self.selection_caption = Some(sentence.into());
    }
}

impl Painter<'_> {
    /// Writes a token's control, if it has one, into the layer of controls.
    pub(crate) fn control(&mut self, token: &Token, area: Rect) {
        let (context, Some(control)) = (self.context, &token.control) else { return };
        self.has_switches |= matches!(control, Control::Switch { .. });
        self.has_text_boxes |=
            matches!(control, Control::Custom(html) if html.as_str().contains("<textarea"));
        self.has_buttons |=
            matches!(control, Control::Request { .. } | Control::StartOver { .. } | Control::Custom(_));
        if let Control::Request { node, request, .. } | Control::StartOver { node, request } = control {
            self.geometry.button(*node, *request, area.center());
        }
        if !context.view.live {
            return;
        }
        let mut element = Html::new();
        let key = match control {
            Control::Request { node, request, name, is_enabled, style } => {
                let label =
                    self.metrics.named(if let Shape::Button(label) = &token.shape { label } else { name });
                let (class, text) = match style {
                    ButtonStyle::Filled => ("request", label.as_str()),
                    ButtonStyle::Quiet => ("request outlined", label.as_str()),
                    ButtonStyle::Cover => ("request outlined", ""),
                };

                // The visible label comes first, for voice control. A disabled button would lose the focus.
                let label = label.replace('\n', " ");
                let detail = if label == *name { String::new() } else { format!(": {name}") };
                put!(
                    element,
                    "<button type=\"button\" class=\"{}\" data-do=\"request:{}:{}\" aria-label=\"{}{} ({})\" aria-disabled=\"{}\">{}</button>",
                    class,
                    node.code(),
                    request,
                    label,
                    detail,
                    node,
                    !is_enabled,
                    text
                );
                if token.has_key() { token.identity() } else { format!("request {} {request}", node.code()) }
            }
            Control::StartOver { node, request } => {
                put!(
                    element,
                    "<button type=\"button\" class=\"request\" data-do=\"start-over\">{}</button>",
                    START_OVER
                );
                format!("request {} {request}", node.code())
            }
            Control::Switch { node, is_on } => {
                self.switch(*node, *is_on, !token.is_compact, &mut element);
                format!("switch {}", node.code())
            }
            Control::Label => return,
            Control::Selectable { .. } if !context.log.view.shows_controls => return,
            Control::Selectable { key, name } => {
                put!(
                    element,
                    "<button type=\"button\" class=\"selectable\" data-do=\"inspect:{}\" aria-label=\"{}\" aria-pressed=\"{}\"></button>",
                    key,
                    name,
                    context.log.view.selected_token == Some(*key)
                );
                format!("token {key}")
            }
            Control::Custom(html) => {
                element.add(html);
                format!("element {}", token.identity())
            }
        };
        self.place_control(&key, &element, area);
    }

    /// Writes a node's online switch.
    fn switch(&self, node: NodeId, is_on: bool, has_label: bool, element: &mut Html) {
        // The switch of a crashed node is off, and restarts it.
        let (command, label) = match self.context.node_status(node) {
            NodeStatus::Crashed => ("restart", "Crashed"),
            _ => ("online", if is_on { "Online" } else { "Offline" }),
        };
        put!(
            element,
            "<button type=\"button\" role=\"switch\" data-do=\"{}:{}\" aria-label=\"{} online\" \
             aria-checked=\"{}\"><span aria-hidden=\"true\">{}</span></button>",
            command,
            node.code(),
            node,
            label == "Online",
            if has_label { label } else { "" }
        );
    }

    /// Centers a control's element on `area`, at a size that a finger can hit.
    fn place_control(&mut self, key: &str, element: &Html, area: Rect) {
        let Rect { x, y, width, height } =
            Rect::around(area.center(), area.width.max(TARGET_SIZE), area.height.max(TARGET_SIZE));
        put!(
            self.controls,
            "<foreignObject data-key=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\">",
            key,
            x,
            y,
            width,
            height
        );
        self.controls.add(element);
        put!(self.controls, "</foreignObject>");
    }
}
