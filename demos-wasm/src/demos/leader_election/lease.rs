//! Draws the lease algorithm as one timeline. Each server's lane shows when the server acted as leader or was paused,
//! and the store's lane shows the lease running down between renewals.

use super::believers;
use super::drawing::{EXPIRED, LEADS, RENEWED, SPLIT, View, headline, leader_color, term};
use super::lanes::Lanes;
use super::node::{LEASE, Role, holder};
use crate::demos::lock::intervals::intervals;
use crate::demos::lock::labels::outage_labels;
use crate::scene::Fact;
use crate::scene::drawing::{Actor, Color, Drawing, Icon, Line, Rect, Side, Silhouette, Style, Token, Wire};
use crate::sim::{NodeId, TimerId};

/// The time span that the timeline shows, in milliseconds.
const SPAN: u64 = 650;
/// The time between two columns of the lease's gauge, in milliseconds.
const COLUMN: u64 = 25;

/// The geometry of the servers' lanes. A lane has a bar at the bottom, and crowns and outages above the bar.
#[derive(Clone, Copy)]
struct Rows {
    top: i64,
    pitch: i64,
    /// The thickness of a bar.
    thickness: i64,
}

impl Rows {
    fn top_of(self, id: NodeId) -> i64 {
        self.top + self.pitch * i64::from(id.0)
    }

    /// Returns the y coordinate of the center of a server's bars.
    fn bar(self, id: NodeId) -> i64 {
        self.top_of(id) + self.pitch - self.thickness / 2 - 3
    }
}

pub(super) fn draw(drawing: &mut Drawing, moment: &View<'_>, servers: u8) {
    let (top, bottom) = drawing.pick((28, 296), (26, 322));
    let rows = Rows { top, pitch: (bottom - top) / i64::from(servers), thickness: drawing.pick(28, 22) };
    let mut lanes = Lanes::new(drawing.pick((200, 868), (96, 356)), rows.thickness, SPAN, moment.log.now());
    let overlap = overlap(drawing, &mut lanes, moment, rows);
    for id in NodeId::all(servers) {
        server(drawing, moment, id, rows, servers);
        lane(drawing, &mut lanes, moment, id, rows, overlap);
    }
    if let Some(area) = overlap {
        drawing.region(area, Color::Red, Style::Outline);
    }
    store(drawing, moment, NodeId(servers));
    store_lane(drawing, &mut lanes, moment, NodeId(servers), rows);
}

/// Draws the headline. If several servers act as leader, returns the area of their lanes since the split brain began.
fn overlap(drawing: &mut Drawing, lanes: &mut Lanes, moment: &View<'_>, rows: Rows) -> Option<Rect> {
    let (log, leaders) = (&moment.log, believers(moment.world));
    let split = intervals(log.facts_of(SPLIT)).pop();
    let area = split.and_then(|split| {
        drawing.describe(format!("Split brain began at {} ms", split.from));
        let bar = lanes.interval(0, split.from, None).filter(|_| split.to.is_none())?;
        let (top, bottom) = (rows.top_of(*leaders.first()?), rows.top_of(*leaders.last()?) + rows.pitch);
        let width = bar.width.max(drawing.pick(72, 46)) + 6;
        Some(Rect::new((bar.x - 3).min(lanes.right + 2 - width), top, width, bottom - top + 3))
    });
    // The headline sits on the area if the lanes above the area are blank.
    let is_blank = |id| log.outages(id).is_empty() && log.facts_of(LEADS).all(|fact| fact.node != id);
    let is_clear = leaders.first().is_some_and(|first| first.0 > 0 && NodeId::all(first.0).all(is_blank));
    let x = area.map_or(drawing.pick(540, 220), |area| area.center().x.min(drawing.pick(800, 304)));
    let (scale, y) = match area.filter(|_| is_clear) {
        Some(area) => (drawing.pick(135, 110), area.y - drawing.pick(26, 20)),
        None => (100, rows.top - 14),
    };
    let headline = drawing.headline(headline(moment).scaled(scale), (x, y));
    lanes.labels.reserve(headline);
    area
}

/// Draws a server at the head of its lane, with its wire to the store.
fn server(drawing: &mut Drawing, moment: &View<'_>, id: NodeId, rows: Rows, servers: u8) {
    let size = (rows.pitch - drawing.pick(12, 26)).min(drawing.pick(72, 46));
    let (x, y) = (drawing.pick(150, 60), rows.top_of(id) + rows.pitch / 2 - drawing.pick(0, 10));
    let (server, color) = (&moment.world.node(id).process, leader_color(moment, id));
    let actor = Actor::new(id, Silhouette::Disc, (x, y))
        .size((size, size))
        .caption(drawing.pick(Side::Left, Side::Below));
    drawing.actor(if server.role == Role::Leads { actor.color(color).filled(true) } else { actor });
    if let Some(lease) = server.lease.filter(|_| color == Color::Red) {
        drawing.describe(format!("{id}’s lease {lease} has expired"));
    }
    let (left, spread, lid) = drawing.pick((44, 52, 312), (14, 20, 346));
    let port = (left + i64::from(id.0) * spread / i64::from(servers - 1), lid);
    let bend = (lid - y) / drawing.pick(7, 24);
    drawing.wire(Wire::new(id, NodeId(servers)).ends((x - size / 2 - 4, y), port).bend(bend));
}

/// Draws a server's terms as leader, its crown, and its outages. During a split brain, the crown is inside `overlap`.
fn lane(
    drawing: &mut Drawing,
    lanes: &mut Lanes,
    moment: &View<'_>,
    id: NodeId,
    rows: Rows,
    overlap: Option<Rect>,
) {
    let (log, y, headroom) = (&moment.log, rows.bar(id), rows.pitch - rows.thickness - 10);
    let above = |bar: Rect| Rect::new(bar.x, bar.y - headroom - 2, bar.width, headroom);
    let scale = (headroom - 6).min(drawing.pick(48, 34)) * 100 / drawing.pick(24, 19);
    let floor = y + rows.thickness / 2;
    drawing.line(Line::new((lanes.left, floor), (lanes.right, floor)).faint());
    let mut crown = None;
    let terms = intervals(log.facts_of(LEADS).filter(|fact| fact.node == id));
    for period in &terms {
        let Some(bar) = term(drawing, lanes, log, period, y).filter(|_| period.to.is_none()) else {
            continue;
        };
        let icon = Token::icon(Icon::CROWN)
            .color(leader_color(moment, id))
            .scaled(scale * drawing.pick(135, 115) / 100);
        let size = drawing.size_of(&icon).0;
        let x = overlap.map_or(bar.right() - size / 2, |it| it.center().x).max(lanes.left + size / 2);
        crown = Some(x - size / 2);
        drawing.put(icon.key(format!("crown {id}")), (x, bar.y - size / 3 - 2));
    }
    for outage in log.outages(id) {
        let Some(band) = lanes.interval(y, outage.from.0, outage.to.map(|to| to.0)).map(above) else {
            continue;
        };
        drawing.region(band, Color::Gray, Style::Hatched);
        // The label goes before the crown, or after the band while the band is too short.
        let width = crown.filter(|x| *x < band.right()).map_or(band.width, |x| x - band.x);
        let full = drawing.pick(190, 116);
        let room = if width < drawing.pick(64, 50) && outage.to.is_none() {
            Rect::new(band.right() + 12, band.y, full.min(lanes.right - band.right() - 12), band.height)
        } else {
            Rect::new(band.x, band.y, width, band.height)
        };
        lanes.labels.fit(drawing, outage_labels(outage.kind, scale), room);
    }
    if moment.world.is_up(id) && terms.is_empty() {
        lanes.label(drawing, Token::note("standby"), (lanes.left + drawing.pick(32, 28), y));
    }
}

fn store(drawing: &mut Drawing, moment: &View<'_>, id: NodeId) {
    let actor = Actor::new(id, Silhouette::Store, drawing.pick((100, 354), (46, 384)));
    let actor =
        actor.size(drawing.pick((168, 84), (88, 72))).short_name(drawing.pick("Lease store", "Store"));
    let center = drawing.actor(actor).center();
    let held = holder(&moment.world.node(id).process.store);
    let record = match held {
        Some((holder, lease)) => {
            drawing.describe(format!("The store has granted lease {lease} to {holder}"));
            Token::chip(format!("holder {holder}")).color(Color::Teal)
        }
        None => Token::chip("no holder").style(Style::Dashed).color(Color::Gray),
    };
    drawing.hold(id, record, center.offset(0, -2));
}

/// Draws the time that was left on the lease as a row of columns, with a line from each expiry to the holder's lane.
fn store_lane(drawing: &mut Drawing, lanes: &mut Lanes, moment: &View<'_>, id: NodeId, rows: Rows) {
    let log = &moment.log;
    let (base, height) = drawing.pick((392, 68), (412, 60));
    let below = base + drawing.pick(15, 13);
    let expiries: Vec<u64> = log.facts_of(EXPIRED).map(|fact| fact.at.0).collect();
    for &expiry in expiries.iter().rev() {
        let Some(x) = lanes.x(expiry) else { break };
        let holder = log.facts_of(RENEWED).rfind(|fact| fact.at.0 < expiry);
        let top = holder.map_or(rows.top, |fact| rows.bar(fact.node));
        drawing.line(Line::new((x, top + rows.thickness / 2), (x, base)).color(Color::Red).dashed());
        lanes.label(drawing, Token::text("expires").bold().color(Color::Red), (x, below));
    }
    let mut next: Option<&Fact> = None;
    for renewal in log.facts_of(RENEWED).rev() {
        let (from, following) = (renewal.at.0, next.map(|fact| fact.at.0));
        let expiry = expiries.iter().copied().find(|at| *at > from && following.is_none_or(|to| *at <= to));
        let timer =
            log.countdown(id, TimerId(0)).filter(|_| next.is_none()).map(|(left, _)| log.now() + left);
        let end = expiry.or(timer).unwrap_or(from + LEASE);
        let until = following.unwrap_or(if timer.is_some() { end } else { log.now() }).min(end);
        let Some(span) = lanes.interval(0, from, Some(until)) else { break };
        for time in (from.div_ceil(COLUMN)..until.div_ceil(COLUMN)).map(|column| column * COLUMN) {
            let Some(x) = lanes.x(time).filter(|x| *x < lanes.right - 16) else { continue };
            let level = i64::try_from((end - time) * 100 / (end - from)).unwrap_or(0) * height / 100 + 2;
            let column = Rect::new(x - drawing.pick(10, 4), base - level, drawing.pick(20, 8), level);
            if time <= log.now() {
                drawing.region(column, Color::Teal, Style::Solid);
            } else {
                drawing.put(
                    Token::block(column.width, level).color(Color::Teal).style(Style::Soft),
                    column.center(),
                );
            }
        }
        if expiry.is_some() {
            let room = Rect::new(span.center().x, base - height - 12, span.width / 2, height * 2 / 3);
            let label = Token::text(drawing.pick("no renewal", "no\nrenewal")).bold();
            lanes.labels.fit(drawing, [label], room);
        }
        if lanes.x(from).is_some() && renewal.text.is_empty() {
            lanes.label(drawing, Token::note("renewed"), (span.x + 16, base - height - 9));
        } else if !renewal.text.is_empty() {
            let name = drawing.pick(format!("{}: lease time left", renewal.node), renewal.node.to_string());
            lanes.label(
                drawing,
                Token::text(name).bold().color(Color::Teal),
                (span.x + drawing.pick(64, 14), below),
            );
        }
        next = Some(renewal);
    }
    drawing.line(Line::new((lanes.left, base + 2), (lanes.right, base + 2)).arrow());
    lanes.label(drawing, Token::note("time"), (lanes.right - 16, below));
    lanes.network_faults(drawing, log, (rows.top, base));
}
