//! Draws the demo. The drawing traces each request if there are few customers, and shows the load on the payment
//! service if there are many.

mod attempts;
mod ladder;
mod load;

use super::ghost::{paid, shop};
use super::node::{Buyer, Message, Node, PAYMENT, Rules, SHOP};
use super::{NAMED_CUSTOMERS_MAX, UncertainCall};
use demos_engine::figure::Moment;
use demos_engine::scene::drawing::{Color, Drawing, Fate, Icon, MessageStyle, Part, Token};
use demos_engine::scene::{Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, MessageId, World};

type View<'a> = Moment<'a, UncertainCall>;

const LAMP: Icon = Icon::filled("lamp", "M7.5 1h9L21 13H3zM11 13h2v7h4.5v3h-11v-3H11z");

/// A stage in the life of a customer's order.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    /// The shop sent the first request.
    Ordered,
    /// The shop timed out and sent another request.
    Retried,
    Confirmed,
    Failed,
    /// A request entered the payment service's queue.
    Queued,
    /// The payment service responded. The number is the customer's total number of charges, or 0 if the service
    /// recognized the idempotency key.
    Processed(usize),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Event {
    /// An order reached a stage when this message was sent or received.
    Order(Buyer, Stage, MessageId),
    /// The payment service crashed and lost its queue.
    Crashed,
}

/// The time, the customer, and the stage of each event of an order, latest first.
fn stages<'a>(moment: &View<'a>) -> impl Iterator<Item = (u64, Buyer, Stage)> + use<'a> {
    moment.log.events().rev().filter_map(|it| match *it.event {
        Event::Order(buyer, stage, _) => Some((it.at.0, buyer, stage)),
        Event::Crashed => None,
    })
}

pub(super) fn facts(world: &World<Node>, action: Action, change: &Change<Node>) -> Vec<Fact> {
    if matches!(action, Action::Crash(PAYMENT) | Action::PowerFailure(PAYMENT)) {
        return vec![Fact::event(PAYMENT, Event::Crashed)];
    }
    events(world, change).into_iter().filter_map(|event| Some(Fact::event(change.node?, event))).collect()
}

/// The stages that orders reach in a step.
pub(super) fn events(world: &World<Node>, change: &Change<Node>) -> Vec<Event> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let is_charged = change.sent.iter().any(|sent| matches!(sent.message, Message::Taken(_)));
    let envelopes = change.envelope.iter().filter(|_| id == PAYMENT).chain(&change.sent);
    let events = envelopes.filter_map(|envelope| {
        let (buyer, stage) = match (envelope.message, before) {
            (Message::Charge(request), Node::Shop(shop)) => {
                (request.buyer, if request.buyer.0 < shop.orders() { Stage::Retried } else { Stage::Ordered })
            }
            (Message::Charge(request), _) => (request.buyer, Stage::Queued),
            (Message::Paid(buyer), _) => {
                let count = paid(world).find(|(other, _)| *other == buyer && is_charged);
                (buyer, Stage::Processed(count.map_or(0, |(_, count)| count)))
            }
            (Message::Thanks(buyer), _) => (buyer, Stage::Confirmed),
            (Message::Sorry(buyer), _) => (buyer, Stage::Failed),
            (Message::Taken(_), _) => return None,
        };
        Some(Event::Order(buyer, stage, envelope.id))
    });
    events.collect()
}

pub(super) fn draw(rules: Rules, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440).with_room_for_buttons(44, 0);
    if usize::from(rules.buyers) > NAMED_CUSTOMERS_MAX {
        load::draw(&mut drawing, moment);
    } else {
        ladder::draw(&mut drawing, rules, moment);
    }
    drawing.into()
}

fn color(buyer: Buyer) -> Color {
    [Color::Gold, Color::Blue, Color::Purple, Color::Teal, Color::Pink]
        [usize::from(buyer.0) % NAMED_CUSTOMERS_MAX]
}

fn is_awaited(moment: &View<'_>, buyer: Buyer) -> bool {
    moment.world.is_up(SHOP)
        && shop(moment.world).is_some_and(|shop| shop.waits_for().any(|other| other == buyer))
}

/// Describes the messages that have no row. `style` gives the look of those between the shop and the payment service.
/// The service's charge notifications are out of focus, because the ledger already shows them.
fn messages(
    drawing: &mut Drawing,
    moment: &View<'_>,
    traces: usize,
    style: &dyn Fn(Message) -> MessageStyle,
) {
    drawing.messages(moment.messages(), traces, |transit| {
        let is_moving = transit.ended_step.is_none();
        match *transit.message {
            // The customer already holds a lamp that has arrived.
            Message::Thanks(_) if transit.fate == Fate::Delivered => MessageStyle::routine(),
            Message::Thanks(buyer) => {
                MessageStyle::payload(Token::icon(LAMP).scaled(135).color(color(buyer)))
            }
            Message::Sorry(_) => MessageStyle::payload(Token::chip("failed").color(Color::Red)),
            Message::Taken(buyer) => MessageStyle::routine().color(color(buyer)).in_focus(false),
            message => style(message).in_focus(is_moving),
        }
    });
}

/// The button that places an order.
fn order_button(moment: &View<'_>) -> Option<Part> {
    moment.button(SHOP, CommandId::USUAL, "Place an order")
}

/// Summarizes the worst billing error so far: a repeated charge, or a charge for an order that was reported as failed.
fn violation_summary(moment: &View<'_>) -> Option<String> {
    let failed: Vec<Buyer> = stages(moment).filter(|it| it.2 == Stage::Failed).map(|it| it.1).collect();
    let charged_anyway = paid(moment.world).filter(|(buyer, _)| failed.contains(buyer)).count();
    match (paid(moment.world).map(|(_, charges)| charges).max()?, charged_anyway) {
        (2, _) => Some("charged twice".to_owned()),
        (charges @ 3.., _) => Some(format!("charged {charges} times")),
        (_, 0) => None,
        (_, count) => Some(format!("{count} charged anyway")),
    }
}
