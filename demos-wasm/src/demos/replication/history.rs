//! The time axis below the replicas: the latest acknowledgments, copies, crashes, failovers, and overwrites, in order.

use super::Replication;
use super::drawing::parcel;
use super::facts::{self, ACKNOWLEDGED, OVERWRITTEN, PROMOTED, STORED};
use super::node::Order;
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::Fact;
use crate::scene::drawing::{Color, Drawing, Icon, Line, Rect, Style, Token};
use crate::sim::Intervention;

pub(super) const CRASH: Icon = Icon::filled("crash", "M14.5 1L4 14h6.5l-1.5 9L20 9.5h-6.5z");

/// The number of events that fit.
const EVENTS: usize = 6;
const AXIS_Y: i64 = 344;

struct Event {
    step: usize,
    picture: Token,
    label: Token,
}

pub(super) fn draw(drawing: &mut Drawing, moment: &Moment<'_, Replication>, lost: &[Order]) {
    let from_facts =
        moment.log.facts().iter().rev().filter_map(|fact| event(moment, fact, lost)).take(EVENTS);
    let crashes = moment.log.interventions().iter().rev().filter_map(|event| match event.what {
        Intervention::Crash(id) | Intervention::PowerFailure(id) => Some(Event {
            step: event.step,
            picture: Token::badge(CRASH).scaled(210).color(Color::Red),
            label: Token::text(format!("{id}\ncrashes")).bold().color(Color::Red),
        }),
        _ => None,
    });
    let all: Vec<Event> = from_facts.chain(crashes.take(EVENTS)).collect();
    let events = in_order(&all, |event| event.step);
    drawing.region(Rect::new(4, 300, 636, 116), Color::Gray, Style::Soft);
    drawing.line(Line::new((14, AXIS_Y), (630, AXIS_Y)).arrow());
    drawing.put(Token::note("time"), (618, 312));
    for (index, event) in (0..).zip(&events[events.len().saturating_sub(EVENTS)..]) {
        let (x, key) = (58 + 102 * index, format!("event {}", event.step));
        drawing.put(event.picture.clone().key(key), (x, AXIS_Y));
        drawing.put(event.label.clone().scaled(94), (x, AXIS_Y + 49));
    }
}

/// The event that a fact records, if it is worth showing.
fn event(moment: &Moment<'_, Replication>, fact: &Fact, lost: &[Order]) -> Option<Event> {
    let step = fact.step;
    if fact.kind == PROMOTED {
        let is_failover = moment.log.facts_of(PROMOTED).next()?.step < step
            && moment.world.node(fact.node).process.rules.way.has_leader();
        let picture = Token::badge(Icon::CROWN).scaled(190).color(Color::Teal);
        let label = Token::text(format!("{}\ntakes over", fact.node)).color(Color::Teal);
        return is_failover.then_some(Event { step, picture, label });
    }
    let number = *facts::orders(fact).last()?;
    let stored = moment.world.servers().flat_map(|id| moment.world.node(id).disk.orders());
    let order =
        *moment.ghost.confirmed.iter().chain(stored).find(|order| u64::from(order.number) == number)?;
    let has_order = |other: &&Fact| facts::orders(other).contains(&number);
    let is_first_copy =
        || moment.log.facts_of(STORED).filter(has_order).nth(1).is_some_and(|copy| copy.step == step);
    let picture = parcel(order).scaled(115);
    let (picture, label) = match fact.kind {
        ACKNOWLEDGED => {
            (picture.with_badge(Icon::CHECK, Color::Green), Token::text(format!("#{number}\nconfirmed")))
        }
        STORED if is_first_copy() => {
            (picture.with_badge(Icon::PLUS, Color::Ink), Token::text(format!("#{number}\ncopied")))
        }
        OVERWRITTEN => {
            let tone = if lost.contains(&order) { Color::Red } else { Color::Gray };
            (picture.color(tone).struck(), Token::text(format!("#{number}\nerased")).bold().color(tone))
        }
        _ => return None,
    };
    Some(Event { step, picture, label })
}
