//! Draws the etcd demo, with etcd's revisions in one row and, in the same columns below, the revisions that the shop
//! has received. The watch is a wire between the two current prices, and events travel down their columns.

use super::Etcd;
use super::facts::{EVENTS, FAILED, LISTED, WRITE};
use super::node::{
    DESKS, Message, Node, PRICE, Raise, Rules, SHOP, STORE, Server, Shop, Timer, key_of, price,
};
use crate::figure::Moment;
use crate::parts::store::{Revision, Version};
use crate::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, Icon, Line, Point, Rect, Side, Silhouette, Style, Token, Transit,
    Wire,
};
use crate::scene::{Fact, Scene};
use crate::sim::world::place_of;
use crate::sim::{Intervention, NodeId};

/// The number of revisions that are shown.
const REVISIONS: usize = 5;

const STOREFRONT: Icon = Icon::filled(
    "storefront",
    "M3 2h18l3 7a3 3 0 0 1-6 0 3 3 0 0 1-6 0 3 3 0 0 1-6 0 3 3 0 0 1-6 0zM2 13.5h20V23H10v-7H5v7H2zM13 16v4h6v-4z",
);

/// The data needed to draw one instant of a run, including the areas that etcd and the shop occupy.
struct View<'a, 'b> {
    moment: &'b Moment<'a, Etcd>,
    rules: Rules,
    server: &'a Server,
    shop: &'a Shop,
    /// The changes that are shown, one per column.
    changes: &'a [Version],
    store_body: Rect,
    shop_body: Rect,
    /// The width of a column.
    pitch: i64,
}

pub(super) fn draw(rules: Rules, moment: &Moment<'_, Etcd>) -> Scene {
    let (server, shop) = (moment.world.node(STORE).process.server(), moment.world.node(SHOP).process.shop());
    let (Some(server), Some(shop)) = (server, shop) else { return Scene::new() };
    let mut drawing = moment.drawing().with_height(420, 440);
    let all = &moment.ghost.changes;
    let view = View {
        moment,
        rules,
        server,
        shop,
        changes: &all[all.len().saturating_sub(REVISIONS)..],
        store_body: drawing.pick(Rect::new(176, 24, 528, 132), Rect::new(4, 112, 352, 104)),
        shop_body: drawing.pick(Rect::new(176, 326, 528, 80), Rect::new(4, 342, 352, 60)),
        pitch: drawing.pick(80, 55),
    };
    view.store(&mut drawing);
    view.watcher(&mut drawing);
    DESKS.into_iter().for_each(|id| view.client(&mut drawing, id));
    view.watch(&mut drawing);
    view.messages(&mut drawing);
    if let Some((words, color)) = view.outcome() {
        drawing.headline(Token::text(words).color(color), drawing.pick((790, 366), (180, 26)));
    }
    drawing.into()
}

fn euros(versions: &[Version]) -> String {
    price(versions).map_or("–".to_owned(), |(price, _)| format!("€{price}"))
}

impl View<'_, '_> {
    /// The x coordinate of the center of a revision's column, or of the nearest visible column.
    fn column(&self, revision: Revision) -> i64 {
        let index = self.changes.iter().filter(|change| change.revision < revision).count();
        self.store_body.right()
            - 6
            - self.pitch * (2 * i64::try_from(REVISIONS - index).unwrap_or(1).max(1) - 1) / 2
    }

    /// The x coordinate of the current prices and of the watch between them.
    fn watch_x(&self) -> i64 {
        self.store_body.x.midpoint(self.column(Revision::NONE) - self.pitch / 2)
    }

    /// Returns the latest consecutive revisions that were written while a partition isolated the shop.
    fn missed(&self) -> Vec<Revision> {
        let is_missed =
            |change: &&Version| self.write(change).is_some_and(|write| self.was_partitioned(write.step));
        let latest = self.changes.iter().rev().skip_while(|change| !is_missed(change)).take_while(is_missed);
        let mut revisions: Vec<Revision> = latest.map(|change| change.revision).collect();
        revisions.reverse();
        revisions
    }

    /// The revisions that the shop last received in one batch.
    fn replayed(&self) -> Vec<Revision> {
        let batch = self.moment.log.facts_of(EVENTS).rfind(|fact| fact.number(0) < fact.number(1));
        let is_in_batch = |change: &&Version| {
            batch.is_some_and(|fact| (fact.number(0)..=fact.number(1)).contains(&change.revision.0.into()))
                && self.has_received(change)
        };
        self.changes.iter().filter(is_in_batch).map(|change| change.revision).collect()
    }

    fn write(&self, change: &Version) -> Option<&Fact> {
        self.moment.log.facts_of(WRITE).rfind(|fact| fact.number(1) == u64::from(change.revision.0))
    }

    /// Whether a write succeeded although the price that it was based on had already been replaced.
    fn is_lost_update(&self, write: &Fact) -> bool {
        let previous =
            self.moment.log.facts_of(WRITE).rfind(|other| other.step < write.step && other.number(1) > 0);
        write.number(1) > 0 && previous.is_some_and(|previous| previous.number(0) + 1 != write.number(0))
    }

    /// Creates the token for one revision, in the color of the client that caused the change. Around a partition,
    /// the revisions that the shop missed have its color instead, and earlier ones are gray.
    fn cell(&self, drawing: &Drawing, change: &Version) -> Token {
        let cell = if let Some(owner) = DESKS.into_iter().find(|id| key_of(*id) == change.key) {
            let key =
                Token::icon(Icon::KEY).scaled(drawing.pick(90, 95)).framed().color(drawing.color_of(owner));
            if change.value.is_some() { key } else { key.struck().with_badge(Icon::CLOCK, Color::Red) }
        } else {
            let write = self.write(change);
            let missed = self.missed();
            let chip = Token::chip(euros(std::slice::from_ref(change))).scaled(drawing.pick(130, 110));
            let chip = match write.filter(|_| missed.first().is_none_or(|first| change.revision >= *first)) {
                Some(_) if missed.contains(&change.revision) => chip.color(drawing.color_of(SHOP)),
                Some(write) => chip.color(drawing.color_of(write.node)),
                None => chip.color(Color::Gray).style(Style::Outline),
            };
            if write.is_some_and(|write| self.is_lost_update(write)) {
                chip.with_badge(Icon::CROSS, Color::Red)
            } else {
                chip
            }
        };
        let (width, height) = drawing.pick((66, 44), (46, 34));
        cell.min_size(width, height).key(format!("revision {}", change.revision))
    }

    /// Draws the current price and keys at the left end of a node.
    fn state(&self, drawing: &mut Drawing, id: NodeId, inside: Rect, price: Token, keys: Vec<Token>) {
        let x = self.column(Revision::NONE) - self.pitch / 2 - 2;
        drawing.line(Line::new((x, inside.y + 6), (x, inside.bottom() - 8)).faint().above_actors());
        let price = price.bold().scaled(if keys.is_empty() {
            drawing.pick(200, 160)
        } else {
            drawing.pick(125, 115)
        });
        let state = Token::column([price].into_iter().chain(keys)).gap(0).key("state");
        drawing.hold(id, state, (self.watch_x(), inside.center().y));
    }

    fn store(&self, drawing: &mut Drawing) {
        let (body, store) = (self.store_body, &self.server.store);
        let actor = Actor::new(STORE, Silhouette::Store, body.center()).size((body.width, body.height));
        let inside = drawing.actor(actor.caption(Side::Above));
        let y = self.rows(drawing)[0];
        for change in self.changes {
            let (x, is_kept) = (self.column(change.revision), store.versions().contains(change));
            drawing.hold(
                STORE,
                Token::note(format!("rev {}", change.revision)),
                (x, y - drawing.pick(34, 27)),
            );
            let cell = self.cell(drawing, change);
            drawing.hold(
                STORE,
                if is_kept { cell } else { cell.color(Color::Gray).struck().faded(true) },
                (x, y),
            );
        }
        let is_compacted = |change: &&Version| change.key == PRICE && !store.versions().contains(change);
        if let Some(last) = self.changes.iter().rfind(is_compacted) {
            let x = self.column(Revision::NONE).midpoint(self.column(last.revision));
            drawing.put(Token::text("compacted").bold(), (x, body.bottom() + drawing.pick(12, 9)));
            drawing.describe(format!("Revisions up to {} are compacted", last.revision));
        }
        let keys = DESKS.into_iter().filter_map(|id| self.lease(drawing, id)).collect();
        self.state(drawing, STORE, inside, Token::text(euros(store.versions())), keys);
        drawing.describe(format!(
            "etcd is at revision {}, and the price is {}",
            store.revision(),
            euros(store.versions())
        ));
    }

    /// A token for a client's key in the store, with the remaining time of its lease.
    fn lease(&self, drawing: &mut Drawing, id: NodeId) -> Option<Token> {
        self.server.store.get(&key_of(id))?;
        let key = Token::icon(Icon::KEY);
        let parts = if self.server.leases.contains_key(&id) {
            drawing.describe(format!("{id}’s key has a lease"));
            let (left, total) =
                self.moment.log.countdown(STORE, place_of::<Node>(Timer::lease_of(id))).unwrap_or((1, 1));
            vec![key, Token::gauge(left, total, ""), Token::text(drawing.pick("lease", ""))]
        } else {
            drawing.describe(format!("{id}’s key has outlived its lease"));
            vec![key, Token::text(drawing.pick("no lease", "!")).bold().color(Color::Red)]
        };
        Some(Token::row(parts).color(drawing.color_of(id)))
    }

    fn has_received(&self, change: &Version) -> bool {
        let (log, revision) = (&self.moment.log, u64::from(change.revision.0));
        self.shop.heard.contains(change)
            || change.revision < self.cursor()
                && (log.facts_of(EVENTS).any(|fact| (fact.number(0)..=fact.number(1)).contains(&revision))
                    || log.facts_of(LISTED).any(|fact| fact.number(0) == revision))
    }

    /// The first revision that the shop hasn't seen. This stays valid while the shop is listing the keys again.
    fn cursor(&self) -> Revision {
        self.shop.heard.iter().map(|change| change.revision.next()).fold(self.shop.next, Revision::max)
    }

    /// Returns the revision at which the shop's watch begins. A watch without a start revision begins after the store's
    /// current revision.
    fn watched(&self) -> Revision {
        let is_from_now = self.shop.asked == Revision::NONE && self.shop.next > Revision::NONE;
        if is_from_now { self.server.store.revision().next() } else { self.cursor() }
    }

    fn watcher(&self, drawing: &mut Drawing) {
        let body = self.shop_body;
        let actor = Actor::new(SHOP, Silhouette::Server, body.center()).size((body.width, body.height));
        let inside = drawing.actor(actor.name_outside().caption(drawing.pick(Side::Left, Side::Below)));
        let (y, (width, height)) = (self.rows(drawing)[1], drawing.pick((66, 44), (46, 34)));
        if drawing.pick(true, false) {
            drawing.put(Token::icon(STOREFRONT).scaled(250).color(drawing.color_of(SHOP)), (84, y));
        }
        let replayed = self.replayed();
        if !replayed.is_empty() {
            drawing.describe(format!("{} revisions were replayed", replayed.len()));
        }
        for change in self.changes {
            let gap = Token::block(width, height)
                .style(Style::Dashed)
                .color(Color::Gray)
                .key(format!("gap {}", change.revision));
            let token = if self.has_received(change) {
                self.cell(drawing, change)
            } else if change.revision < self.cursor() {
                drawing.describe(format!("The shop missed revision {}", change.revision));
                gap.color(Color::Red).with_badge(Icon::CROSS, Color::Red)
            } else {
                gap
            };
            let x = self.column(change.revision);
            drawing.hold(SHOP, token, (x, y));
            if drawing.pick(
                change.revision.next() == self.cursor() && self.is_stale() && !self.is_updating(),
                false,
            ) {
                drawing.put(Token::note(format!("last seen:\nrev {}", change.revision)), (x, body.y - 24));
            }
        }
        if self.shop.next > Revision::NONE {
            drawing.describe(format!(
                "The shop shows {} and waits for revision {}",
                euros(&self.shop.heard),
                self.watched()
            ));
        }
        let shown = euros(&self.shop.heard);
        let color = if self.is_stale() && !self.is_updating() { Color::Red } else { Color::Ink };
        let is_online = |id: &NodeId| {
            self.shop
                .heard
                .iter()
                .rfind(|change| change.key == key_of(*id))
                .is_some_and(|change| change.value.is_some())
        };
        let keys = DESKS
            .into_iter()
            .filter(is_online)
            .map(|id| Token::icon(Icon::KEY).color(drawing.color_of(id)))
            .collect();
        self.state(drawing, SHOP, inside, Token::text(shown).color(color), keys);
    }

    fn is_stale(&self) -> bool {
        !self.shop.heard.is_empty() && euros(&self.shop.heard) != euros(self.server.store.versions())
    }

    /// Whether a watch response with a single event is in flight to the shop.
    fn is_updating(&self) -> bool {
        self.moment
            .world
            .flights()
            .iter()
            .any(|flight| matches!(&flight.message, Message::News(_, events, _) if events.len() == 1))
    }

    fn client(&self, drawing: &mut Drawing, id: NodeId) {
        let side = if id == DESKS[0] { -1 } else { 1 };
        let (center, end) = drawing.pick(
            ((440 + side * 390, 92), (440 + side * 268, 92)),
            ((180 + side * 92, 28), (180 + side * 92, 112)),
        );
        let side = drawing.pick(Side::Below, if side < 0 { Side::Left } else { Side::Right });
        let is_busy =
            self.moment.world.node(id).process.desk().is_some_and(|client| client.raise != Raise::Idle);
        let mut actor = Actor::new(id, Silhouette::Person, center).caption(side);
        let writes = self.moment.log.facts_of(WRITE).rev().filter(|fact| fact.node == id);
        let is_open = self.moment.world.node(id).process.desk().is_some_and(|client| client.is_open);
        if let Some((age, rejected)) = writes.take(2).enumerate().find(|(_, write)| write.number(1) == 0) {
            let price = Token::chip(format!("€{}", rejected.number(0))).struck();
            let verdict =
                if age == 0 { Token::text("conflict").color(Color::Red) } else { Token::text("retried") };
            actor = actor.status(Token::column([price, verdict.bold()]).gap(0));
            drawing.describe(format!("{id}’s write of €{} failed with a conflict", rejected.number(0)));
        } else if is_open {
            actor = actor.status(if self.server.leases.contains_key(&id) { "online" } else { "no lease" });
        }
        // An idle client recedes while the drawing is about the revisions that the shop missed.
        let is_minor = !is_busy && !is_open && !self.missed().is_empty();
        drawing.actor(actor.faded(is_minor));
        let start = Point::from(center).step(end.into(), drawing.pick(30, 25));
        drawing.wire(Wire::new(id, STORE).ends(start, end));
        if is_minor && self.moment.log.facts_of(WRITE).any(|write| write.node == id && write.number(1) > 0) {
            drawing.line(Line::new(start, end).arrow());
            let (dx, dy) = drawing.pick((0, -16), (26, 0));
            drawing.put(Token::note("wrote"), start.towards(end.into(), 500).offset(dx, dy));
        }
    }

    /// The y coordinates of etcd's row of revisions and of the shop's row.
    fn rows(&self, drawing: &Drawing) -> [i64; 2] {
        [self.store_body.y + drawing.pick(88, 68), self.shop_body.center().y]
    }

    /// Returns the endpoints of a vertical path at `x`, from etcd down to the shop.
    fn drop_at(&self, x: i64) -> [Point; 2] {
        [(x, self.store_body.bottom()).into(), (x, self.shop_body.y - 4).into()]
    }

    /// Whether a partition separated the shop from etcd at a step.
    fn was_partitioned(&self, step: usize) -> bool {
        let mut earlier = self.moment.log.interventions().iter().rev().filter(|event| event.step < step);
        let state = earlier.find_map(|event| match event.what {
            Intervention::Partition(groups) => Some(groups.of(SHOP.index()) != groups.of(STORE.index())),
            Intervention::Heal | Intervention::Mend(..) => Some(false),
            _ => None,
        });
        state.unwrap_or(false)
    }

    /// Draws the watch, the partition that broke it, and an arrow for each of the latest events sent to the shop.
    fn watch(&self, drawing: &mut Drawing) {
        let ([top, bottom], tone) = (self.drop_at(self.watch_x()), drawing.color_of(SHOP));
        let (middle, batch) = (top.towards(bottom, 500), self.batch());
        let wall = Rect::around((self.store_body.center().x, middle.y).into(), drawing.pick(570, 344), 16);
        drawing.suggest_wall((wall.x, middle.y), (wall.right(), middle.y));
        let is_cut = !self.moment.log.is_connected(SHOP, STORE);
        let has_healed =
            !is_cut && self.changes.last().is_some_and(|last| self.missed().contains(&last.revision));
        let is_replay = has_healed && !batch.is_empty();
        drawing.wire(Wire::new(STORE, SHOP).ends(top, bottom).quiet(is_replay));
        let label = if is_cut || is_replay {
            let end = middle.offset(0, -drawing.pick(32, 24));
            drawing.line(Line::new(top, end).color(tone).thick());
            drawing.line(Line::new(middle.offset(0, 14), bottom).color(tone).dashed());
            drawing.put(Token::badge(Icon::CROSS).color(Color::Red).scaled(125), end);
            Token::text(if is_cut { "watch broken" } else { "2. watch broke" }).color(Color::Red)
        } else {
            drawing.line(Line::new(top, bottom).color(tone));
            Token::row([Token::icon(Icon::EYE), Token::text("watch").bold()]).color(tone)
        };
        let label = label.bold().scaled(drawing.pick(115, 100)).align(Align::Start);
        drawing.put(label, middle.offset(drawing.pick(24, 18), -drawing.pick(32, 24)));
        if has_healed {
            Self::healed_wall(drawing, middle, is_replay);
        }

        let latest = self.moment.log.facts().iter().rfind(|fact| fact.node == SHOP && fact.kind == EVENTS);
        let is_latest = |revision: Revision| {
            !is_cut
                && self.cursor() > self.server.store.revision()
                && revision == self.server.store.revision()
                && latest.is_some_and(|fact| fact.number(1) == u64::from(revision.0))
        };
        let ([from, to], reach) = (self.rows(drawing), drawing.pick(28, 22));
        for revision in self.changes.iter().map(|change| change.revision) {
            let x = self.column(revision);
            if is_cut && revision >= self.cursor() {
                drawing
                    .line(Line::new((x, from), (x, wall.y - 4)).color(tone).dashed().arrow().above_actors());
            } else if batch.contains(&revision) || is_latest(revision) {
                drawing
                    .line(Line::new((x, from), (x, to - reach)).color(tone).thick().arrow().above_actors());
            }
        }
        let Some(first) = batch.first() else { return };
        let label = Token::text(format!("{}replay\nfrom rev {first}", if is_replay { "3. " } else { "" }));
        let label = label.bold().color(tone).scaled(drawing.pick(115, 100));
        let x = (self.column(*first) - drawing.size_of(&label).0 / 2 - 16).max(top.x + 44);
        drawing.put(label, drawing.pick((776, middle.y), (x, middle.y + 34)));
    }

    /// Draws the remains of a partition that has healed, on both sides of the point where it crossed the watch.
    fn healed_wall(drawing: &mut Drawing, at: Point, is_replay: bool) {
        let (reach, gap) = (drawing.pick(80, 36), if is_replay { 0 } else { 10 });
        for x in [at.x - reach, at.x + gap] {
            drawing.region(Rect::new(x, at.y - 8, reach - gap, 16), Color::Ink, Style::Hatched);
        }
        let plain = drawing.pick("partition", "partition healed");
        let title = Token::text(if is_replay { "1. partition" } else { plain }).bold();
        let label =
            drawing.pick(Token::column([title.clone().scaled(115), Token::note("healed")]).gap(0), title);
        drawing.put(label, at.offset(drawing.pick(-142, 100), 0));
        drawing.describe("The partition that broke the watch has healed");
    }

    /// Returns the revisions in a batch of watch events that is in flight to the shop or has just arrived.
    fn batch(&self) -> Vec<Revision> {
        let in_flight = self.moment.world.flights().iter().find_map(|flight| match &flight.message {
            Message::News(_, events, _) if events.len() > 1 => Some(events),
            _ => None,
        });
        let latest = self.moment.log.facts().iter().rfind(|fact| fact.node == SHOP);
        match in_flight {
            _ if !self.moment.log.is_connected(SHOP, STORE) => Vec::new(),
            Some(events) => self
                .changes
                .iter()
                .filter(|change| events.contains(change))
                .map(|change| change.revision)
                .collect(),
            None if latest.is_some_and(|fact| fact.number(0) < fact.number(1)) => self.replayed(),
            None => Vec::new(),
        }
    }

    fn messages(&self, drawing: &mut Drawing) {
        let mut on_wires = Vec::new();
        for transit in self.moment.messages() {
            match (transit.message, transit.fate) {
                // Draw watch events moving down the columns of their revisions, instead of along the wire.
                (Message::News(_, events, last), Fate::InFlight(progress)) => {
                    let shown = &events[events.len().saturating_sub(REVISIONS)..];
                    let width = drawing.pick(52, 42);
                    let cells =
                        shown.iter().map(|event| self.cell(drawing, event).scaled(78).min_size(width, 0));
                    let payload = Token::row(cells).gap(self.pitch - width).color(drawing.color_of(SHOP));
                    let first = shown.first().map_or(*last, |event| event.revision);
                    let [mut from, mut to] = self.drop_at(self.column(first).midpoint(self.column(*last)));
                    // A batch already has an arrow for each event, so its own path is too short to show another.
                    if shown.len() > 1 {
                        let at = from.towards(to, 400 + progress * 2 / 5);
                        (from, to) = (at.offset(0, -8), at.offset(0, 8));
                    }
                    drawing.message_between(
                        &transit,
                        Some(payload.key(format!("revision {last}"))),
                        from,
                        to,
                    );
                }
                (Message::Watch(_), Fate::Lost) | (Message::News(..), Fate::Delivered) => {}
                // Hide the watch requests that the shop repeats while it is already up to date.
                (Message::Watch(_), _) if self.payload(&transit).is_none() => {}
                _ => on_wires.push(transit),
            }
        }
        let lost_events: Vec<(Revision, Token)> = self
            .changes
            .iter()
            .map(|change| (change.revision, self.cell(drawing, change).scaled(80).min_size(0, 0)))
            .collect();
        drawing.traffic(on_wires, 0, |transit| match transit.message {
            Message::News(_, _, last) => {
                lost_events.iter().find(|(revision, _)| revision == last).map(|(_, cell)| cell.clone())
            }
            _ => self.payload(transit),
        });
    }

    fn payload(&self, transit: &Transit<'_, Message>) -> Option<Token> {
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
            Message::Answer(false, _) => rejection("conflict"),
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
            Message::Opened(_) | Message::Watch(_) | Message::News(..) => return None,
        })
    }

    fn outcome(&self) -> Option<(String, Color)> {
        let mut recent = self.moment.log.facts().iter().rev().filter(|fact| fact.node == SHOP);
        let behind = self.server.store.revision().next().0.saturating_sub(self.cursor().0);
        let last_write = self.moment.log.facts_of(WRITE).next_back();
        let (words, color) = match (recent.next(), recent.next()) {
            _ if last_write.is_some_and(|write| self.is_lost_update(write)) => ("Lost update", Color::Red),
            _ if self.is_stale() && !self.is_updating() => {
                return Some((format!("{behind} behind"), Color::Red));
            }
            _ if self.moment.ghost.missed.is_some() => ("Silent gap", Color::Red),
            (_, Some(previous)) if previous.kind == FAILED => ("Listed again", Color::Ink),
            (Some(last), _) if last.kind == EVENTS && last.number(0) < last.number(1) => {
                ("Caught up", Color::Green)
            }
            _ => return None,
        };
        Some((words.to_owned(), color))
    }
}
