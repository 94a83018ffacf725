//! The drawing: the queue of znodes inside ZooKeeper, with each watch as an arrow, and the clients below it.

use super::ghost::{Deletion, holders};
use super::node::{LockClient, Message, Node, Phase, QUEUE, Rules, SERVER, Server, TIMEOUT, number, znode};
use super::{BELL, LEAVE, ZooKeeper, status};
use demos_engine::figure::{Demo, Moment};
use demos_engine::order::in_order;
use demos_engine::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, Icon, Line, MessageStyle, Part, Point, Rect, Side, Silhouette, Style,
    Token, Transit, Wire, parts,
};
use demos_engine::scene::{Fact, Scene};
use demos_engine::sim::{Change, NodeId};

/// The event of a client's znode being created.
#[derive(PartialEq, Eq)]
struct Created;

/// The maximum number of clients whose full names fit in one row.
const ROOMY: usize = 5;

/// The distance between the server and the nearest client on a phone.
const NARROW_LINK_LENGTH: i64 = 44;

/// The height of the arc of a watch that passes over other columns.
const LONG_ARC_RISE: i64 = 46;

/// The width that a column must exceed for a watch to have a label.
const LABEL_WIDTH: i64 = 60;

/// The shape of a watch's arrow.
#[derive(Clone, Copy)]
enum WatchShape {
    /// A vertical line to the bar that represents the whole queue.
    Straight,
    /// An arc to a znode that is at most one column away.
    ShortArc,
    /// A higher arc, which passes over other columns.
    LongArc,
}

impl WatchShape {
    /// The height of the arrow's curve.
    fn rise(self, drawing: &Drawing) -> i64 {
        match self {
            Self::Straight => 0,
            Self::ShortArc => drawing.pick(32, 22),
            Self::LongArc => LONG_ARC_RISE,
        }
    }
}

pub(super) fn facts(change: &Change<Node>) -> Vec<Fact> {
    let created = change.sent.iter().filter(|sent| matches!(sent.message, Message::Created(..)));
    created.map(|sent| Fact::event(sent.to, Created)).collect()
}

/// The simulation state needed to draw one frame.
struct View<'a, 'b> {
    moment: &'b Moment<'a, ZooKeeper>,
    server: &'a Server,
    deletion: Option<&'a Deletion>,
    /// The clients from left to right, in the order in which they first joined the queue.
    clients: Vec<NodeId>,
    /// The znodes in queue order, with their owners.
    queue: Vec<(&'a str, Option<NodeId>)>,
}

pub(super) fn draw(rules: Rules, moment: &Moment<'_, ZooKeeper>) -> Scene {
    let Some(server) = moment.world.node(SERVER).process.server() else { return moment.drawing().into() };
    let mut drawing = moment.drawing().with_height(420, 440).with_room_for_buttons(50, 0);

    let mut clients = Vec::new();
    for id in moment.log.events::<Created>().map(|fact| fact.node).chain(moment.world.ids()) {
        if id != SERVER && !clients.contains(&id) {
            clients.push(id);
        }
    }

    let children = server.tree.children(QUEUE).into_iter();
    let queue =
        children.map(|child| (child.key.as_str(), child.value.as_deref().and_then(NodeId::read))).collect();
    let view = View { moment, server, deletion: moment.ghost.deletion.as_ref(), clients, queue };

    view.layout(&mut drawing, rules);
    for &id in &view.clients {
        view.connect(&mut drawing, id);
    }
    view.suggest_wall(&mut drawing);
    view.watches(&mut drawing);

    let is_wide = drawing.is_wide();
    drawing.messages(moment.messages(), 0, |transit| view.style(transit, is_wide));
    drawing.into()
}

/// The name of the part that shows a client's znode.
fn slot(id: NodeId) -> String {
    format!("znode {id}")
}

impl View<'_, '_> {
    /// Arranges the headline, the server and the clients from top to bottom.
    fn layout(&self, drawing: &mut Drawing, rules: Rules) {
        let owners = self.owners();
        let queue = self.queue_part(drawing, rules, &owners);
        let server = Actor::of(SERVER, Silhouette::Server).without_caption().holding(queue);

        // On a phone, many clients alternate between two heights.
        let is_staggered = drawing.pick(false, self.clients.len() > ROOMY);
        let mut clients = Vec::new();
        for (index, &id) in self.clients.iter().enumerate() {
            let actor = Part::from(self.client(drawing, id, is_staggered));
            let vertical = if is_staggered && index % 2 == 0 { Align::Start } else { Align::End };
            clients.push(actor.align(Align::Center, vertical));
        }

        let headline = self.headline(drawing);
        let holder = holders(self.moment.world).first().copied().unwrap_or(self.clients[0]);
        let button =
            self.moment.button(holder, LEAVE, "Release the lock").map(|button| button.min_size((0, 50)));
        // On a phone, the button shares the headline's row.
        let is_wide = drawing.is_wide();
        let (top_button, bottom_button) = if is_wide { (None, button) } else { (button, None) };

        let rows = [
            Part::row(top_button.into_iter().chain([Part::from(headline).grow(1)])).min_size((0, 28)),
            server.fill().grow(1),
            Part::space().named("clients").grow(1),
        ];
        drawing.arrange(Part::column(rows.into_iter().chain(bottom_button)).gap(0));
        Self::arrange_clients(drawing, clients, &owners);
    }

    /// Centers one client below each column of the queue. `owners` identifies the columns.
    fn arrange_clients(drawing: &mut Drawing, clients: Vec<Part>, owners: &[NodeId]) {
        let Some(area) = drawing.area("clients") else { return };
        let link_length = drawing.pick(60, NARROW_LINK_LENGTH);

        // A caption can be wider than its column. Each client gets a cell as wide as the row, so that no caption moves it.
        for (client, &owner) in clients.into_iter().zip(owners) {
            let x = drawing.area(slot(owner)).map_or(0, |znode| znode.center().x);
            let cell =
                Rect::new(x - area.width / 2, area.y + link_length, area.width, area.height - link_length);
            drawing.arrange_in(cell, client);
        }
    }

    /// The row of znodes. If clients watch the whole queue, a bar above the row represents it.
    fn queue_part(&self, drawing: &mut Drawing, rules: Rules, owners: &[NodeId]) -> Part {
        let parent = if rules.predecessor {
            None
        } else {
            // Each watch is a vertical line from a znode to the bar, so the bar spans most of the drawing.
            let width_percent = 90;
            let side_margin = 6;
            let width = drawing.bounds().width * width_percent / 100 - 2 * side_margin;
            let bar = Token::chip("the whole queue").style(Style::Outline).min_size(width, 0);
            Some(Part::from(bar).named("queue"))
        };

        // Znodes need their owners' names once they are no longer above their owners.
        let shows_owners = owners != self.clients.as_slice();
        let znodes: Vec<Part> = owners.iter().map(|id| self.znode(drawing, *id, shows_owners)).collect();

        let rows = parts![
            Part::from(parent).align(Align::Center, Align::Start).grow(1),
            Part::row(znodes).evenly().gap(0)
        ];
        Part::column(rows).gap(0)
    }

    fn headline(&self, drawing: &mut Drawing) -> Option<Part> {
        let (text, color) = self.outcome()?;
        // In a wide drawing, a single wakeup is labeled where it happens.
        if drawing.pick(text == "1 woken", false) {
            drawing.describe(text);
            return None;
        }
        Some(Part::headline(Token::text(text).color(color)))
    }

    /// The owner of the znode in each column. The znodes are in queue order, so once a client has rejoined the queue, they
    /// are no longer above their owners.
    fn owners(&self) -> Vec<NodeId> {
        let has_znode = |id: &NodeId| self.sequence_number(*id).is_some();
        let queued = in_order(self.clients.iter().copied().filter(has_znode), |id| self.sequence_number(*id));

        // A client without a znode keeps its own column. The other columns are filled in queue order.
        let mut queued = queued.into_iter();
        self.clients.iter().map(|id| if has_znode(id) { queued.next().unwrap_or(*id) } else { *id }).collect()
    }

    /// The sequence number of a client's first znode, or else of the most recently deleted znode if the client owned it.
    fn sequence_number(&self, id: NodeId) -> Option<u32> {
        if let Some((path, _)) = self.queue.iter().find(|(_, owner)| *owner == Some(id)) {
            return Some(number(path));
        }
        let deletion = self.deletion.filter(|deletion| deletion.owner == Some(id))?;
        Some(number(&deletion.znode))
    }

    fn owner(&self, path: &str) -> Option<NodeId> {
        self.queue.iter().find(|(other, _)| *other == path)?.1
    }

    /// Whether the latest deletion fired this client’s watch.
    fn was_woken(&self, id: NodeId) -> bool {
        self.deletion.is_some_and(|deletion| deletion.woken.iter().any(|path| self.owner(path) == Some(id)))
    }

    /// Returns the milliseconds left until a client's session expires, or `None` unless the client is down or its
    /// heartbeats are overdue.
    fn expiry(&self, id: NodeId) -> Option<u64> {
        let until =
            self.server.clients.values().filter(|client| client.id == id).map(|client| client.until).min()?;
        let remaining = until.saturating_sub(self.moment.log.clock(SERVER));
        let is_overdue = remaining < TIMEOUT * 3 / 5;
        if is_overdue || !self.moment.world.is_up(id) { Some(remaining) } else { None }
    }

    /// A client's first znode in the queue, above a note. If the client has none but owned the most recently deleted
    /// znode, that znode is crossed out.
    fn znode(&self, drawing: &mut Drawing, id: NodeId, shows_owner: bool) -> Part {
        let is_roomy = self.clients.len() <= ROOMY;
        let width = if is_roomy { drawing.pick(100, 48) } else { drawing.pick(84, 32) };
        let height = drawing.pick(72, 50);
        let card = |drawing: &Drawing, path: &str, icon: Token| {
            let name = Token::text(drawing.pick(znode(path), number(path).to_string())).bold();
            let face = Token::column([icon.scaled(drawing.pick(140, 100)), name]).gap(0);
            face.framed().min_size(width, height).color(drawing.color_of(id)).key(znode(path))
        };

        let position = self.queue.iter().position(|(_, owner)| *owner == Some(id));
        let (token, note) = match (position, self.deletion) {
            (Some(index), _) => {
                let (path, _) = self.queue[index];
                drawing.describe(format!("{id} owns {}", znode(path)));

                let is_first = index == 0;
                let icon = Token::icon(if is_first { Icon::LOCK } else { Icon::DOCUMENT });
                let token = card(drawing, path, icon).highlighted(is_first);
                (Some(token), self.znode_note(drawing, id, is_first, shows_owner))
            }
            (None, Some(deletion)) if deletion.owner == Some(id) => {
                let cause = if deletion.is_expired { "expired" } else { "deleted" };
                drawing.describe(format!("The znode {} has been deleted", znode(&deletion.znode)));
                let token = card(drawing, &deletion.znode, Token::icon(Icon::CROSS))
                    .style(Style::Dashed)
                    .color(Color::Gray);
                (Some(token), Token::text(if drawing.pick(true, is_roomy) { cause } else { "gone" }).bold())
            }
            _ => (None, Token::note("")),
        };

        let card = Part::stack(token).min_size((width, height)).named(slot(id));
        Part::column([card, Part::from(note.key(format!("note {id}"))).min_size((0, 20))]).gap(5)
    }

    /// The note below a client's znode: the number of its znodes, its session's countdown, its name, or “first”.
    fn znode_note(&self, drawing: &Drawing, id: NodeId, is_first: bool, shows_owner: bool) -> Token {
        let owned = self.queue.iter().filter(|(_, owner)| *owner == Some(id)).count();
        if owned > 1 {
            Token::text(format!("1 of {owned}")).bold().color(Color::Red)
        } else if let Some(remaining) = self.expiry(id) {
            Token::row([
                Token::gauge(remaining, TIMEOUT, "").scaled(80),
                Token::note(drawing.pick("session", "")),
            ])
        } else if shows_owner {
            let full_name_fits = drawing.pick(true, self.clients.len() <= ROOMY);
            let name = if full_name_fits { id.to_string() } else { format!("c{}", id.0) };
            Token::note(name).bold().color(drawing.color_of(id))
        } else {
            Token::note(if is_first { "first" } else { "" })
        }
    }

    /// Draws each watch as an arrow to the watched znode. The arrow is reversed once the watch has fired.
    fn watches(&self, drawing: &mut Drawing) {
        if !self.moment.world.is_up(SERVER) {
            return;
        }

        for &(path, owner) in &self.queue {
            let Some(id) = owner else { continue };
            // First, the watch that the latest deletion fired.
            let fired = self.deletion.filter(|deletion| deletion.woken.iter().any(|woken| woken == path));
            if let Some(deletion) = fired {
                // Once the owner of the deleted znode has a new one, the arrow would start at the wrong znode.
                let has_rejoined = self.queue.iter().any(|(_, owner)| *owner == deletion.owner);
                if deletion.watched == QUEUE {
                    self.watch(drawing, id, None, true);
                } else if !has_rejoined {
                    self.watch(drawing, id, deletion.owner, true);
                }
            }

            // Then the watch that is set now. On the whole queue, it would coincide with the fired one.
            match self.server.watched_by(path) {
                Some(QUEUE) if fired.is_none() => self.watch(drawing, id, None, false),
                Some(QUEUE) | None => {}
                Some(watched) => {
                    drawing.describe(format!("{id} is watching {}", znode(watched)));
                    self.watch(drawing, id, self.owner(watched), false);
                }
            }
        }
    }

    /// Draws a client's watch as an arrow from its znode to the znode of `target`, or to the whole queue if `target` is
    /// `None`. A fired watch is thick and points back. Every arrow but a long arc gets a badge.
    fn watch(&self, drawing: &mut Drawing, id: NodeId, target: Option<NodeId>, has_fired: bool) {
        let top = |id| drawing.area(slot(id)).map(|area| Point { y: area.y - 6, ..area.center() });
        let Some(own) = top(id) else { return };
        let Some(first) = drawing.area(self.clients[0]) else { return };
        let Some(second) = drawing.area(self.clients[1]) else { return };
        let column_width = second.x - first.x;

        let (from, to, shape) = match (target.and_then(top), drawing.area("queue")) {
            (Some(target), _) => {
                // Move the ends toward each other, so that the arcs to and from one znode don't meet.
                let inset = (target.x - own.x).signum() * column_width / 7;
                let skips_column = (target.x - own.x).abs() > column_width * 3 / 2;
                let shape = if skips_column { WatchShape::LongArc } else { WatchShape::ShortArc };
                (own.offset(inset, 0), target.offset(-inset, 0), shape)
            }
            (None, Some(queue)) => (own, Point { y: queue.bottom() + 3, ..own }, WatchShape::Straight),
            (None, None) => return,
        };

        let (tail, head) = if has_fired { (to, from) } else { (from, to) };
        let color = drawing.color_of(id);
        let rise = shape.rise(drawing);
        let upward_bend = if tail.x > head.x { rise } else { -rise };
        let line = Line::new(tail, head).bend(upward_bend).color(color).arrow().above_actors();
        drawing.line(if has_fired { line.thick() } else { line });

        let has_label = match shape {
            WatchShape::LongArc => return,
            WatchShape::Straight => false,
            // A client that watches its own orphaned znode has no arc with room for a label.
            WatchShape::ShortArc => column_width > LABEL_WIDTH && target != Some(id),
        };
        let midpoint = from.towards(to, 500);
        Self::mark_watch(drawing, id, midpoint, shape, has_fired, has_label);
    }

    /// Puts an eye, or a bell if the watch has fired, at the top of a watch's arc or beside its straight line.
    /// `midpoint` is halfway between the ends of the arrow.
    fn mark_watch(
        drawing: &mut Drawing,
        id: NodeId,
        midpoint: Point,
        shape: WatchShape,
        has_fired: bool,
        has_label: bool,
    ) {
        let is_arc = !matches!(shape, WatchShape::Straight);
        let color = drawing.color_of(id);
        let badge = Token::badge(if has_fired { BELL } else { Icon::EYE }).color(color);
        let badge = badge.scaled(if has_fired && is_arc { 125 } else { 95 });
        let text = if has_fired { "fired" } else { "watch" };
        let label = if has_label { Some(Token::text(text)) } else { None };

        // In a wide drawing, the badge sits on the arc, above its label. In a narrow one, both are above the arc.
        let badge_over_label = Token::column([badge.clone()].into_iter().chain(label.clone())).gap(3);
        let label_over_badge = Token::column(label.into_iter().chain([badge])).gap(0);
        let mark = drawing.pick(badge_over_label, label_over_badge);
        let (width, height) = drawing.size_of(&mark);

        let center = if is_arc {
            let apex_y = midpoint.y - shape.rise(drawing);
            let wide_mark_top = apex_y - 13;
            let narrow_mark_bottom = apex_y - 2;
            let y = drawing.pick(wide_mark_top + height / 2, narrow_mark_bottom - height / 2);
            Point { y, ..midpoint }
        } else {
            midpoint.offset(width / 2 + 6, 0)
        };
        drawing.hold(SERVER, mark.color(color).key(format!("watch {id} {has_fired}")), center);
    }

    /// A client's actor, with its status. A holder is stale if the server has already deleted its znode. Holders are
    /// also added to the text description.
    fn client(&self, drawing: &mut Drawing, id: NodeId, is_small: bool) -> Actor {
        let actor = Actor::of(id, Silhouette::Person);
        let actor = if is_small { actor.size((30, 32)) } else { actor };
        let Some(client) = self.moment.world.node(id).process.client() else { return actor };

        let is_holder = self.moment.world.is_up(id) && client.phase == Phase::Holds;
        if is_holder && self.server.tree.get(&client.place).is_none() {
            drawing.describe(format!("{id} believes that it holds the lock"));
            return actor
                .icon(Icon::LOCK)
                .status(Token::text(drawing.pick("stale holder", "stale")).bold().color(Color::Red));
        }
        if is_holder {
            drawing.describe(format!("{id} holds the lock"));
            let actor = if self.has_large_lock(drawing, id) { actor } else { actor.icon(Icon::LOCK) };
            return actor.status(Token::text("holder").bold());
        }

        let is_asleep = matches!(client.phase, Phase::Waits(_)) && !self.was_woken(id);
        actor.faded(is_asleep).status(if client.is_disconnected { "offline" } else { status(client) })
    }

    /// Whether a client holds the lock, and has room beside it that no wall needs.
    fn has_large_lock(&self, drawing: &Drawing, id: NodeId) -> bool {
        let holds = |client: &LockClient| {
            client.phase == Phase::Holds && self.server.tree.get(&client.place).is_some()
        };
        drawing.pick(self.clients.len() <= ROOMY, false)
            && self.moment.world.is_up(id)
            && self.moment.world.node(id).process.client().is_some_and(holds)
            && self.clients.iter().all(|other| self.moment.log.is_connected(*other, SERVER))
    }

    /// Draws a client's link straight up to the server, and the large lock if the client has one.
    fn connect(&self, drawing: &mut Drawing, id: NodeId) {
        let Some((server, client)) = drawing.area(SERVER).zip(drawing.area(id)) else { return };
        let x = client.center().x;

        if self.has_large_lock(drawing, id) {
            let lock = Token::icon(Icon::LOCK).scaled(170).color(drawing.color_of(id));
            drawing.label(lock, id, Side::Left);
        }
        drawing.wire(Wire::new(SERVER, id).ends((x, server.bottom() + 4), (x, client.y - 5)));
    }

    /// Among a phone's crowded links, gives a single isolated client the longest wall that fits. A shorter one would vanish
    /// in the gap for a message that is still in flight.
    fn suggest_wall(&self, drawing: &mut Drawing) {
        const CLEARANCE: i64 = 8;

        let is_crowded = drawing.pick(false, self.clients.len() > ROOMY);
        let mut isolated = self.clients.iter().filter(|id| !self.moment.log.is_connected(**id, SERVER));
        let Some(id) = isolated.next() else { return };
        if !is_crowded || isolated.next().is_some() {
            return;
        }

        let areas = [SERVER, *id, self.clients[0], self.clients[1]].map(|id| drawing.area(id));
        let [Some(server), Some(client), Some(first), Some(second)] = areas else { return };

        let reach = (second.center().x - first.center().x).abs() - CLEARANCE;
        let center = Point { x: client.center().x, y: server.bottom() + NARROW_LINK_LENGTH / 2 };
        drawing.suggest_wall(center.offset(-reach, 0), center.offset(reach, 0));
    }

    /// Whether a message is the notification that woke a client, which hasn't set its next watch yet.
    fn has_woken(&self, transit: &Transit<'_, Message>) -> bool {
        let client = transit.to;
        if *transit.message != Message::Event || transit.fate != Fate::Delivered || !self.was_woken(client) {
            return false;
        }

        let mut flights = self.moment.world.flights().iter();
        if flights.any(|flight| flight.from == client && matches!(flight.message, Message::Watch(..))) {
            return false;
        }

        // Delivered messages are listed latest first, after those in flight, so this rejects earlier notifications.
        let notification =
            self.moment.messages().find(|other| other.to == client && *other.message == Message::Event);
        notification.is_some_and(|notification| notification.id == transit.id)
    }

    /// Chooses a message's token, and whether it is in focus. The notification that woke a client stays in focus after
    /// its delivery, labeled “woken”.
    fn style(&self, transit: &Transit<'_, Message>, is_wide: bool) -> MessageStyle {
        let token = self.token(transit);
        let is_heartbeat =
            matches!(transit.message, Message::Ping(_) | Message::Rewatch(..) | Message::Pong(_));
        let style = match transit.message {
            Message::Pong(_) => MessageStyle::routine_reply().with_guided_token(token.clone()),
            _ if is_heartbeat => MessageStyle::routine().with_guided_token(token.clone()),
            Message::Connected(_) | Message::Created(..) | Message::Deleted(_) => {
                MessageStyle::reply(Token::badge(Icon::CHECK).color(Color::Green)).with_guided_token(None)
            }
            Message::Queue(_) => MessageStyle::reply(Token::icon(Icon::DOCUMENT).message_label("queue"))
                .with_guided_token(None),
            _ => token.clone().map_or_else(MessageStyle::routine, MessageStyle::payload),
        };

        if self.has_woken(transit) {
            let is_alone = is_wide && self.deletion.is_some_and(|deletion| deletion.woken.len() == 1);
            let label = if is_alone { "only 1 woken" } else { "woken" };
            return style.with_guided_token(token.map(|bell| bell.message_label(label))).in_focus(true);
        }

        let is_distraction = match (transit.message, transit.fate) {
            // Among lost messages, only a notification can be in focus.
            (message, Fate::Lost) => *message != Message::Event,
            // The acknowledgment of a deletion, before it has left the server.
            (Message::Deleted(_), Fate::InFlight(0)) => true,
            // During a deletion, heartbeats would make the clients that weren't woken look busy.
            _ => is_heartbeat && self.deletion.is_some(),
        };
        if is_distraction { style.in_focus(false) } else { style }
    }

    /// The labeled icon for a message, or `None` if the message has none of its own.
    fn token(&self, transit: &Transit<'_, Message>) -> Option<Token> {
        let receiver_color = ZooKeeper::COLORS
            .iter()
            .find(|(id, _)| *id == transit.to)
            .map_or(Color::Ink, |(_, color)| *color);

        Some(match transit.message {
            Message::Create(..) => Token::icon(Icon::DOCUMENT).message_label("create"),
            Message::Delete(..) => Token::badge(Icon::CROSS).scaled(125).message_label("delete"),
            Message::List(_) => Token::badge(Icon::QUESTION).message_label("list"),
            Message::Watch(..) => Token::badge(Icon::EYE).message_label("watch"),
            // A client that watches the whole queue is also notified of its own release, which doesn't count as a
            // wakeup.
            Message::Event if !self.queue.iter().any(|(_, owner)| *owner == Some(transit.to)) => return None,
            Message::Event => Token::badge(BELL).color(receiver_color).scaled(135).message_label("wake up"),
            Message::Expired(_) => Token::badge(Icon::CLOCK).color(Color::Red).message_label("expired"),
            Message::Ping(_) | Message::Rewatch(..) | Message::Pong(_) => {
                Token::icon(Icon::HEART).scaled(75).color(Color::Gray).message_label("heartbeat")
            }
            _ => return None,
        })
    }

    /// The headline's text and color: the number of holders if there are several, or else the latest deletion's wakeups.
    fn outcome(&self) -> Option<(String, Color)> {
        let holders = holders(self.moment.world).len();
        if holders > 1 {
            return Some((format!("{holders} holders"), Color::Red));
        }

        let woken = self.deletion?.woken.len();
        Some((format!("{woken} woken"), if woken > 1 { Color::Red } else { Color::Ink }))
    }
}
