//! Draws etcd's latest revisions in one row and, in the same columns below, those that the shop has received. The watch
//! is the wire between them.

pub(super) mod facts;

use super::node::{DESKS, Message, Node, PRICE, Rules, SHOP, STORE, Server, Shop, Timer, key_of, price};
use super::{COMPACT, Etcd, OPEN, RAISE};
use demos_engine::figure::Moment;
use demos_engine::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, Icon, Line, MessageStyle, Part, Point, Rect, Side, Silhouette, Style,
    Token, Transit, Wire, parts,
};
use demos_engine::scene::{Logged, Scene};
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Intervention, NodeId, Tick};
use demos_parts::store::{Revision, Version};
use facts::{Response, Write};

/// The number of revisions that are shown.
const REVISIONS: usize = 5;
/// The time for which a past event is shown, in milliseconds.
const RECENT: u64 = 2_000;
/// The maximum number of events that a watch response shows.
const EVENTS_MAX: usize = 3;

const STOREFRONT: Icon = Icon::filled(
    "storefront",
    "M3 2h18l3 7a3 3 0 0 1-6 0 3 3 0 0 1-6 0 3 3 0 0 1-6 0 3 3 0 0 1-6 0zM2 13.5h20V23H10v-7H5v7H2zM13 16v4h6v-4z",
);

struct Picture<'a> {
    drawing: Drawing,
    moment: &'a Moment<'a, Etcd>,
    rules: Rules,
    server: &'a Server,
    shop: &'a Shop,
    /// The changes that are shown, one per column.
    changes: &'a [Version],
}

/// A client's write that was rejected because another write came first.
struct Conflict {
    price: u32,
    is_retried: bool,
}

pub(super) fn draw(rules: Rules, moment: &Moment<'_, Etcd>) -> Scene {
    let Some(server) = moment.world.node(STORE).process.server() else { return moment.drawing().into() };
    let Some(shop) = moment.world.node(SHOP).process.shop() else { return moment.drawing().into() };

    let drawing = moment.drawing().with_height(420, 440).with_room_for_buttons(80, 0);
    let history = &moment.ghost.changes;
    let changes = &history[history.len().saturating_sub(REVISIONS)..];
    let mut picture = Picture { drawing, moment, rules, server, shop, changes };

    picture.layout();
    picture.wires();
    picture.annotate();
    picture.messages();
    picture.describe();
    picture.drawing.into()
}

fn euros(versions: &[Version]) -> String {
    price(versions).map_or("–".to_owned(), |(price, _)| format!("€{price}"))
}

/// The name of a node's token for a revision.
fn token_name(id: NodeId, revision: Revision) -> String {
    format!("{id} {revision}")
}

impl<'a> Picture<'a> {
    fn is_wide(&self) -> bool {
        self.drawing.is_wide()
    }

    fn is_recent(&self, at: Tick) -> bool {
        self.moment.log.now() < at.0 + RECENT
    }

    /// The clients' writes, latest first.
    fn writes(&self) -> impl Iterator<Item = Logged<'a, Write>> + use<'a> {
        self.moment.log.events::<Write>().rev()
    }

    /// Whether a write succeeded although the price that it was based on had already been replaced.
    fn is_lost_update(&self, write: Logged<'_, Write>) -> bool {
        let previous = self.writes().find(|other| other.step < write.step && other.event.revision.is_some());
        write.event.revision.is_some()
            && previous.is_some_and(|previous| previous.event.price + 1 != write.event.price)
    }

    /// A client's recently rejected write, if it is one of the client's last two.
    fn conflict(&self, id: NodeId) -> Option<Conflict> {
        let own = self.writes().take_while(|write| self.is_recent(write.at)).filter(|write| write.node == id);
        let (later_writes, write) =
            own.take(2).enumerate().find(|(_, write)| write.event.revision.is_none())?;
        Some(Conflict { price: write.event.price, is_retried: later_writes > 0 })
    }

    /// Up to two responses that the shop received recently, latest first. Empty unless it is up to date and
    /// connected.
    fn responses(&self) -> Vec<&'a Response> {
        let is_current = self.cursor() > self.server.store.revision() && self.is_watching();
        if !is_current {
            return Vec::new();
        }

        let latest = self.moment.log.events::<Response>().rev().take(2);
        latest.take_while(|response| self.is_recent(response.at)).map(|response| response.event).collect()
    }

    /// Whether the shop has received a change. Listing the keys replaces `heard`, so the logged responses count
    /// too.
    fn has_received(&self, change: &Version) -> bool {
        let includes = |response: Logged<'_, Response>| match *response.event {
            Response::Events(first, last) => (first..=last).contains(&change.revision),
            Response::List(revision) => revision == change.revision,
            Response::Compacted => false,
        };
        self.shop.heard.contains(change)
            || (change.revision < self.cursor() && self.moment.log.events().any(includes))
    }

    /// Whether the shop has moved past a revision without receiving it.
    fn has_missed(&self, change: &Version) -> bool {
        change.revision < self.cursor() && !self.has_received(change)
    }

    fn is_compacted(&self, change: &Version) -> bool {
        !self.server.store.versions().contains(change)
    }

    /// The first revision that the shop hasn't seen. This stays valid while the shop is listing the keys again.
    fn cursor(&self) -> Revision {
        let mut cursor = self.shop.next;
        for change in &self.shop.heard {
            cursor = cursor.max(change.revision.next());
        }
        cursor
    }

    fn is_watching(&self) -> bool {
        self.moment.log.is_connected(SHOP, STORE)
            && [SHOP, STORE].iter().all(|id| self.moment.world.is_up(*id))
    }

    /// Whether the shop shows an old price, and not only because a single event is on its way.
    fn is_stale(&self) -> bool {
        let is_single_event =
            |message: &Message| matches!(message, Message::News(_, events, _) if events.len() == 1);
        let shows_old_price =
            !self.shop.heard.is_empty() && euros(&self.shop.heard) != euros(self.server.store.versions());
        shows_old_price && !self.moment.world.flights().iter().any(|flight| is_single_event(&flight.message))
    }

    /// Whether a partition between etcd and the shop has recently healed.
    fn has_healed(&self) -> bool {
        let actions = self.moment.log.interventions().iter().rev();
        let mut changes =
            actions.filter(|action| matches!(action.what, Intervention::Heal | Intervention::Partition(_)));
        let Some(latest) = changes.next() else { return false };
        let Some(previous) = changes.next() else { return false };
        let Intervention::Partition(groups) = previous.what else { return false };

        let was_separated = groups.of(SHOP.index()) != groups.of(STORE.index());
        was_separated && latest.what == Intervention::Heal && self.is_recent(latest.at) && self.is_watching()
    }

    /// The first revision of a recent replay that followed a partition.
    fn replay_start(&self) -> Option<Revision> {
        match self.responses().first()? {
            Response::Events(first, last) if first < last && self.has_healed() => Some(*first),
            _ => None,
        }
    }

    /// The buttons of the first client, the store, and the second client.
    fn buttons(&self) -> Option<[Part; 3]> {
        let button = |id, request, label| self.moment.button(id, request, label);
        let own = |id| Some(Part::row([button(id, RAISE, "+€1")?, button(id, OPEN, "Register")?]).gap(3));
        Some([own(DESKS[0])?, button(STORE, COMPACT, "Compact")?, own(DESKS[1])?])
    }

    /// Arranges the clients and the store at the top, and the shop and the headline at the bottom.
    fn layout(&mut self) {
        let clients = DESKS.map(|id| Part::from(self.client(id)));
        let headline = self.outcome().map(|(text, color)| Part::headline(Token::text(text).color(color)));
        let headline = Part::from(headline);

        let rows = if self.is_wide() {
            self.wide_rows(clients, headline)
        } else {
            self.narrow_rows(clients, headline)
        };
        self.drawing.arrange(Part::column(rows).gap(0));
    }

    fn wide_rows(&self, [first, second]: [Part; 2], headline: Part) -> Vec<Part> {
        let store = self.store();
        let shop = self.watcher();
        let gap = || Part::space().grow(1);
        let client_size = (84, 0);
        let side_size = (92, 0);

        let top = match self.buttons() {
            // Beside their buttons, the clients are above the store.
            Some([left, compact, right]) => {
                let clients = Part::row([
                    left,
                    first.min_size(client_size),
                    gap(),
                    second.min_size(client_size),
                    right,
                ]);
                let store =
                    Part::row([compact.min_size(side_size), store, Part::space().min_size(side_size)]);
                Part::column([clients, store.gap(0)]).gap(4)
            }
            None => Part::row([first.min_size(side_size), gap(), store, gap(), second.min_size(side_size)]),
        };

        let icon = Part::from(Token::icon(STOREFRONT).scaled(250).color(self.drawing.color_of(SHOP)));
        let bottom = Part::row([icon.align(Align::End, Align::Center).grow(1), shop, headline.grow(1)]);
        vec![top.min_size((0, 160)), gap(), bottom.min_size((0, 104))]
    }

    fn narrow_rows(&self, [first, second]: [Part; 2], headline: Part) -> Vec<Part> {
        let store = self.store();
        let shop = self.watcher();
        let gap = || Part::space().grow(1);

        let buttons =
            self.buttons().map(|[left, compact, right]| Part::row([left, compact.grow(1), right]).gap(0));
        let clients = [first.align(Align::End, Align::Center), second.align(Align::Start, Align::Center)];
        let clients = Part::row(clients).evenly().gap(120).min_size((0, 52));

        // The headline is beside the shop's caption.
        let bottom =
            Part::stack([shop.align(Align::Center, Align::Start), headline.align(Align::End, Align::End)]);
        vec![buttons.into(), clients, gap().grow(2), store, gap().grow(5), bottom.min_size((0, 102))]
    }

    /// Connects the clients and the shop to the store.
    ///
    /// In the wide arrangement, a recent replay also gives each idle client that has written an arrow labeled
    /// “wrote”.
    fn wires(&mut self) {
        let shows_recovery = self.is_wide() && self.replay_start().is_some();

        for id in DESKS {
            // After a recovery, the writes explain why the shop had fallen behind.
            let has_written = self.writes().any(|write| write.node == id && write.event.revision.is_some());
            let is_idle =
                self.moment.world.flights().iter().all(|flight| flight.from != id && flight.to != id);
            let is_cause = shows_recovery && has_written && is_idle;

            self.drawing.wire(Wire::new(id, STORE).quiet(is_cause));
            if is_cause {
                self.drawing.connect(id, STORE, Line::connector().arrow().label(Token::note("wrote")));
            }
        }

        self.drawing.wire(Wire::new(SHOP, STORE).quiet(shows_recovery));
    }

    /// A node's current price and keys, followed by a column for each revision.
    fn contents(&self, price: Token, keys: Vec<Token>, column: impl Fn(&Version) -> Part) -> Part {
        let scale = if keys.is_empty() { self.drawing.pick(200, 160) } else { self.drawing.pick(125, 115) };
        let heading = (self.is_wide() && keys.is_empty()).then(|| Token::note("price now"));
        let state = heading.into_iter().chain([price.bold().scaled(scale)]).chain(keys);
        let state = Token::column(state).gap(0).key("state");

        let columns = (0..REVISIONS).map(|index| Part::from(self.changes.get(index).map(&column)).grow(4));
        Part::row([Part::from(state).grow(5)].into_iter().chain(columns)).gap(0)
    }

    /// The token for a revision: a price, or a key that is struck out if it was deleted. It has its client's color,
    /// or red for a lost update. After a replay, the replayed prices have the shop's color and the earlier ones are
    /// gray.
    fn cell(&self, change: &Version) -> Token {
        let drawing = &self.drawing;
        let write = self.writes().find(|write| write.event.revision == Some(change.revision));
        let chip = Token::chip(euros(std::slice::from_ref(change))).scaled(drawing.pick(125, 105));
        let replay_start = self.replay_start();
        let is_replayed = replay_start.is_some_and(|first| change.revision >= first);
        let key_owner = DESKS.into_iter().find(|id| key_of(*id) == change.key);

        let cell = match (key_owner, write) {
            (Some(owner), _) => {
                let key = Token::icon(Icon::KEY).scaled(95).framed().color(drawing.color_of(owner));
                if change.value.is_some() { key } else { key.struck() }
            }
            (None, Some(write)) if self.is_lost_update(write) => chip.color(Color::Red),
            (None, _) if is_replayed => chip.color(drawing.color_of(SHOP)),
            (None, Some(write)) if replay_start.is_none() => chip.color(drawing.color_of(write.node)),
            (None, _) => chip.color(Color::Gray).style(Style::Outline),
        };
        cell.key(format!("revision {}", change.revision))
    }

    /// Gives a token the size of a column, and its name.
    fn slot(&self, id: NodeId, change: &Version, token: Token) -> Part {
        let (width, height) = self.drawing.pick((66, 44), (45, 34));
        Part::from(token.min_size(width, height)).named(token_name(id, change.revision))
    }

    /// A client's key and the time left on its lease, or `None` if the store has no such key.
    fn client_key(&self, id: NodeId) -> Option<Token> {
        self.server.store.get(&key_of(id))?;

        let mut parts = vec![Token::icon(Icon::KEY)];
        if self.server.leases.contains_key(&id) {
            let timer = self.moment.log.countdown(STORE, place_of::<Node>(Timer::lease_of(id)));
            let (left, total) = timer.unwrap_or((1, 1));
            parts.push(Token::gauge(left, total, ""));
            parts.push(Token::text(self.drawing.pick("lease", "")));
        } else {
            parts.push(Token::text(self.drawing.pick("no lease", "stale")).bold().color(Color::Red));
        }
        Some(Token::row(parts).color(self.drawing.color_of(id)))
    }

    /// The store with its revisions, of which the compacted ones are struck out.
    fn store(&self) -> Part {
        let price = Token::text(euros(self.server.store.versions()));
        let keys = DESKS.into_iter().filter_map(|id| self.client_key(id));
        let contents = self.contents(price, keys.collect(), |change| {
            let mut cell = self.cell(change);
            if self.is_compacted(change) {
                cell = cell.color(Color::Gray).struck().faded(true);
            }
            let heading = Token::note(format!("rev {}", change.revision));
            Part::column(parts![heading, self.slot(STORE, change, cell)]).gap(2)
        });

        let size = self.drawing.pick((508, 132), (330, 100));
        Actor::of(STORE, Silhouette::Store).size(size).caption(Side::Above).holding(contents)
    }

    /// The shop, with the revisions that it has received and a dashed gap for each of the others.
    fn watcher(&self) -> Part {
        let mut online_keys = Vec::new();
        for id in DESKS {
            let latest = self.shop.heard.iter().rfind(|change| change.key == key_of(id));
            if latest.is_some_and(|change| change.value.is_some()) {
                online_keys.push(Token::icon(Icon::KEY).color(self.drawing.color_of(id)));
            }
        }
        let keys = if online_keys.is_empty() { Vec::new() } else { vec![Token::row(online_keys)] };

        let price_color = if self.is_stale() { Color::Red } else { Color::Ink };
        let price = Token::text(euros(&self.shop.heard)).color(price_color);
        let contents = self.contents(price, keys, |change| {
            let color = if self.has_missed(change) { Color::Red } else { Color::Gray };
            let gap =
                Token::block(0, 0).style(Style::Dashed).color(color).key(format!("gap {}", change.revision));
            self.slot(SHOP, change, if self.has_received(change) { self.cell(change) } else { gap })
        });

        let size = self.drawing.pick((508, 76), (330, 56));
        Actor::of(SHOP, Silhouette::Server).size(size).name_outside().holding(contents)
    }

    fn client(&self, id: NodeId) -> Actor {
        let side = self.drawing.pick(Side::Below, if id == DESKS[0] { Side::Left } else { Side::Right });
        let actor = Actor::of(id, Silhouette::Person).caption(side);
        let is_open = self.moment.world.node(id).process.desk().is_some_and(|client| client.is_open);

        match self.conflict(id) {
            Some(conflict) if conflict.is_retried => actor.status(Token::text("retried").bold()),
            Some(_) => actor.status(Token::text("conflict").bold().color(Color::Red)),
            None if is_open => {
                actor.status(if self.server.leases.contains_key(&id) { "online" } else { "no lease" })
            }
            None => actor,
        }
    }

    /// Links the revisions that the shop has just received to their originals, and labels the watch and the gaps.
    fn annotate(&mut self) {
        let Some((store, shop)) = self.drawing.area(STORE).zip(self.drawing.area(SHOP)) else { return };

        if let Some(&&Response::Events(first, last)) = self.responses().first() {
            for change in self.changes {
                if (first..=last).contains(&change.revision) {
                    let arrow = Line::connector().color(self.drawing.color_of(SHOP)).thick().arrow();
                    self.drawing.connect(
                        token_name(STORE, change.revision),
                        token_name(SHOP, change.revision),
                        arrow,
                    );
                }
            }
        }

        if self.is_wide()
            && let Some(first) = self.replay_start()
        {
            let gap = Rect::new(shop.x, store.bottom(), shop.width, shop.y - store.bottom());
            self.recovery_steps(first, gap);
        } else {
            // The label stays close to the shop, which leaves the rest of the gap for a wall.
            let label = self.watch_label();
            let (_, height) = self.drawing.size_of(&label);
            let x = shop.center().x - self.drawing.pick(36, 24);
            let y = shop.y - height / 2 - 8;
            self.drawing.label(label, Point { x, y }, Side::Left);
        }

        self.label_revisions(store, shop);
        self.drawing.require(token_name(STORE, self.server.store.revision()));
    }

    /// The state of the watch, with notes about a healed partition, a replay, or a stale price.
    fn watch_label(&self) -> Token {
        let title = if self.is_watching() {
            Token::row([Token::icon(Icon::EYE), Token::text("watch").bold()])
                .color(self.drawing.color_of(SHOP))
        } else {
            Token::text("watch broken").bold().color(Color::Red)
        };
        let mut lines = vec![title.scaled(self.drawing.pick(115, 100))];

        if self.has_healed() {
            lines.push(Token::note(self.drawing.pick("partition healed", "healed")));
        }
        if let Some(&&Response::Events(first, last)) = self.responses().first() {
            if first < last {
                lines.push(Token::note(format!("replayed from rev {first}")));
            }
        } else if self.is_stale() {
            lines.push(Token::note(format!("last seen: rev {}", self.cursor().0.saturating_sub(1))));
        }

        Token::column(lines).gap(0).align_parts(Align::End)
    }

    /// Labels the first compacted price, the latest deleted key, and the latest revision that the shop missed.
    fn label_revisions(&mut self, store: Rect, shop: Rect) {
        let compacted = self.changes.iter().find(|change| change.key == PRICE && self.is_compacted(change));
        let deleted = self.changes.iter().rfind(|change| change.value.is_none());
        let missed = self.changes.iter().rfind(|change| self.has_missed(change));

        // A wall around etcd needs the space right below it.
        let below = store.bottom() + if self.moment.log.is_connected(SHOP, STORE) { 0 } else { 16 };
        // Labels in the same or adjacent columns go at different heights.
        let is_crowded = compacted.zip(deleted).is_some_and(|(a, b)| a.revision.0.abs_diff(b.revision.0) < 2);
        let stagger = if is_crowded { 18 } else { 0 };

        let labels = [
            (compacted, "compacted", Color::Ink, below, Side::Below),
            (deleted, "lease\nexpired", Color::Ink, below + stagger, Side::Below),
            (missed, "missed", Color::Red, shop.y, Side::Above),
        ];
        for (change, word, color, y, side) in labels {
            if let Some(cell) =
                change.and_then(|change| self.drawing.area(token_name(STORE, change.revision)))
            {
                self.drawing.label(Token::text(word).bold().color(color), Point { y, ..cell.center() }, side);
            }
        }
    }

    /// Numbers the steps of a recovery in the gap between etcd and the shop.
    fn recovery_steps(&mut self, first: Revision, gap: Rect) {
        let drawing = &mut self.drawing;
        let color = drawing.color_of(SHOP);
        let x = gap.x + 56;
        let y = gap.center().y;

        // The watch is a line that a wall interrupts.
        let wall = Rect::around(Point { x, y }, 100, 14);
        drawing.line(Line::new((x, gap.y), (x, wall.y - 3)).color(color));
        drawing.region(wall, Color::Gray, Style::Hatched);
        drawing.line(Line::new((x, wall.bottom() + 3), (x, gap.bottom() - 4)).color(color).dashed());
        drawing.put(Token::badge(Icon::CROSS).color(Color::Red).scaled(120), (x, y));

        let step = |text: &str| Token::text(text).bold().scaled(115);
        drawing.label(Token::column([step("1. partition"), Token::note("healed")]).gap(0), wall, Side::Left);
        drawing.label(step("2. watch broke").color(Color::Red), wall, Side::Right);
        drawing.label(step(&format!("3. replay\nfrom rev {first}")).color(color), gap, Side::Right);
    }

    /// Draws the messages. Keep-alives and watches with a start revision have tokens only in a guided run.
    fn messages(&mut self) {
        // The shop repeats its watch request, so a guided run omits one that is lost or has no token, which means
        // that it asks for a future revision.
        let is_distraction = |transit: &Transit<'_, Message>| {
            matches!(transit.message, Message::Watch(_))
                && (transit.fate == Fate::Lost || self.token(transit).is_none())
        };

        let style = |transit: &Transit<'_, Message>| match (transit.message, self.token(transit)) {
            (Message::Alive(_) | Message::Watch(Revision(1..)), token) => {
                MessageStyle::routine().with_guided_token(token)
            }
            (Message::Answer(..), Some(token)) => MessageStyle::reply(token),
            (_, token) => token.map_or_else(MessageStyle::routine_reply, MessageStyle::payload),
        };

        let styles = crate::styles(self.moment.messages(), style, is_distraction);
        self.drawing.messages(self.moment.messages(), 0, styles);
    }

    /// The token that shows a message's contents, if it has one.
    fn token(&self, transit: &Transit<'_, Message>) -> Option<Token> {
        let rejection = |words| Token::chip(words).color(Color::Red);
        Some(match transit.message {
            Message::Get => Token::badge(Icon::QUESTION).message_label("read"),
            Message::Price(price, revision) => {
                Token::chip(format!("€{price}")).color(Color::Gray).message_label(format!("rev {revision}"))
            }
            Message::Set(price, read) if self.rules.compare => {
                Token::chip(format!("€{price}")).message_label(format!("if rev {read}"))
            }
            Message::Set(price, _) => Token::chip(format!("€{price}")).message_label("write"),
            Message::Answer(true, _) => Token::badge(Icon::CHECK).color(Color::Green),
            Message::Answer(false, _) => {
                Token::badge(Icon::CROSS).color(Color::Red).message_label("conflict")
            }
            Message::Open => Token::icon(Icon::KEY).framed().message_label("register"),
            Message::Alive(_) => Token::icon(Icon::HEART).message_label("keep-alive"),
            Message::Expired(_) => rejection("expired"),
            Message::List => Token::badge(Icon::QUESTION).message_label("list"),
            Message::All(all, _) => Token::chip(euros(all)).message_label("all keys"),
            Message::Watch(Revision::NONE) => Token::badge(Icon::EYE).message_label("from now"),
            Message::Watch(revision) if *revision <= self.server.store.revision() => {
                Token::badge(Icon::EYE).message_label(format!("from rev {revision}"))
            }
            Message::Compacted(_) => rejection("error"),
            Message::News(_, events, last) => {
                let first = events.first()?.revision;
                let latest = &events[events.len().saturating_sub(EVENTS_MAX)..];
                let cells = latest.iter().map(|event| self.cell(event).scaled(85));
                let label =
                    if first < *last { format!("replay from rev {first}") } else { format!("rev {last}") };
                Token::row(cells)
                    .color(self.drawing.color_of(SHOP))
                    .key(format!("revision {last}"))
                    .message_label(label)
            }
            Message::Opened(_) | Message::Watch(_) => return None,
        })
    }

    /// The text and color of the headline, if there is one.
    fn outcome(&self) -> Option<(String, Color)> {
        if self.writes().next().is_some_and(|write| self.is_lost_update(write)) {
            return Some(("Lost update".to_owned(), Color::Red));
        }

        let behind = self.server.store.revision().next().0.saturating_sub(self.cursor().0);
        if self.is_stale() && behind > 0 {
            let plural = if behind == 1 { "" } else { "s" };
            return Some((format!("{behind} change{plural}\nbehind"), Color::Red));
        }

        let (words, color) = match self.responses()[..] {
            _ if self.moment.ghost.missed.is_some() => ("Silent gap", Color::Red),
            // The latest response is first, so this is the list that followed a compaction error.
            [_, Response::Compacted] => ("Listed again", Color::Ink),
            [Response::Events(first, last), ..] if first < last => ("Caught up", Color::Green),
            _ => return None,
        };
        Some((words.to_owned(), color))
    }

    /// Describes the store, the clients, and the shop for screen readers.
    fn describe(&mut self) {
        let store = &self.server.store;
        let price = euros(store.versions());
        self.drawing.describe(format!("etcd is at revision {}, and the price is {price}", store.revision()));
        let compacted = self.changes.iter().rfind(|change| change.key == PRICE && self.is_compacted(change));
        if let Some(last) = compacted {
            self.drawing.describe(format!("Revisions up to {} are compacted", last.revision));
        }

        for id in DESKS {
            if store.get(&key_of(id)).is_some() {
                let state =
                    if self.server.leases.contains_key(&id) { "a lease" } else { "outlived its lease" };
                self.drawing.describe(format!("{id}’s key has {state}"));
            }
            if let Some(Conflict { price, .. }) = self.conflict(id) {
                self.drawing.describe(format!("{id}’s write of €{price} failed with a conflict"));
            }
        }

        if let Some(&&Response::Events(first, last)) = self.responses().first()
            && first < last
        {
            self.drawing.describe(format!("{} revisions were replayed", last.0 - first.0 + 1));
        }
        for change in self.changes {
            if self.has_missed(change) {
                self.drawing.describe(format!("The shop missed revision {}", change.revision));
            }
        }

        if self.shop.next > Revision::NONE {
            // A watch without a start revision begins after the store's current revision.
            let next =
                if self.shop.asked == Revision::NONE { store.revision().next() } else { self.cursor() };
            let shown = euros(&self.shop.heard);
            self.drawing.describe(format!("The shop shows {shown} and waits for revision {next}"));
        }
        if self.has_healed() {
            self.drawing.describe("The partition that broke the watch has healed");
        }
    }
}
