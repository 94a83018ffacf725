//! The scene. The number of customers selects its form: every message of one order, the fate of a few, or the load from many.

mod fates;
mod load;
mod messages;

use super::node::{BUYER, Buyer, Message, Node, PAYMENT, PRICE, RequestId, Rules, SHOP};
use super::truth::{backlog, paid, queue, shop};
use super::{FEW, UncertainCall};
use crate::figure::Moment;
use crate::scene::{Card, Fact, Network, Scene, Text, Tone};
use crate::sim::{Action, Change, CommandId, World};

// The first number of a fact about an order is its customer, and the text of a fact about a request is its idempotency key.

/// The shop sent the first request for an order.
const ORDERED: &str = "ordered";
/// The shop timed out and sent a request again.
const RETRIED: &str = "retried";
/// The shop confirmed an order.
const CONFIRMED: &str = "confirmed";
/// The shop gave up on an order.
const FAILED: &str = "failed";
/// Payment applied a request.
const CHARGED: &str = "charged";
/// Payment recognized a request as a duplicate.
const DEDUPLICATED: &str = "deduplicated";
/// The number of requests that Payment has yet to process.
const BACKLOG: &str = "backlog";

/// The idempotency key of a request, such as `ann-1`.
fn key(request: RequestId) -> String {
    format!("{}-{}", request.buyer.to_string().to_ascii_lowercase().replace(' ', ""), request.copy)
}

pub(super) fn facts(world: &World<Node>, action: Action, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let about = |kind, buyer: Buyer| Fact::new(kind, id).with_number(buyer.0);
    let is_charged = change.sent.iter().any(|sent| matches!(sent.message, Message::Taken(_)));
    let mut facts = vec![Fact::new(BACKLOG, PAYMENT).with_number(backlog(world) as u64)];
    facts.extend(change.sent.iter().filter_map(|sent| {
        match (sent.message, before, action) {
            (Message::Charge(request), Node::Shop(shop), _) => {
                let kind = if request.buyer.0 < shop.orders() { RETRIED } else { ORDERED };
                Some(about(kind, request.buyer).with_text(key(request)))
            }
            (Message::Paid(buyer), Node::Payment(payment), Action::Fire(..)) => Some(
                about(if is_charged { CHARGED } else { DEDUPLICATED }, buyer)
                    .with_text(key(*payment.queue.first()?)),
            ),
            (Message::Thanks(buyer), ..) => Some(about(CONFIRMED, buyer)),
            (Message::Sorry(buyer), ..) => Some(about(FAILED, buyer)),
            _ => None,
        }
    }));
    facts
}

pub(super) fn scene(rules: Rules, moment: &Moment<'_, UncertainCall>) -> Scene {
    match usize::from(rules.buyers) {
        0 | 1 => messages::scene(rules, moment),
        2..=FEW => fates::scene(rules, moment),
        _ => load::scene(moment),
    }
}

/// The three nodes with the messages between them. `shop` and `payment` are the cards of those two.
fn network(moment: &Moment<'_, UncertainCall>, shop: Card, payment: Card) -> Network {
    let failed = moment.log.facts_of(FAILED).count();
    let customers = Card::node(BUYER)
        .title("Customers")
        .row("confirmed", moment.log.facts_of(CONFIRMED).count().to_string())
        .row(
            "failed",
            Text::new(failed.to_string()).tone(if failed > 0 { Tone::Bad } else { Tone::Neutral }),
        );
    Network::new()
        .tier([customers, shop, payment])
        .link(BUYER, SHOP)
        .link(SHOP, PAYMENT)
        .link(BUYER, PAYMENT)
        .keep_messages(0)
}

fn shop_card(moment: &Moment<'_, UncertainCall>) -> Card {
    let pending = shop(moment.world).map_or(0, |shop| shop.waits_for().len());
    Card::node(SHOP).row("pending", pending.to_string()).button(CommandId::USUAL, "Place an order")
}

fn payment_card(moment: &Moment<'_, UncertainCall>) -> Card {
    let total: usize = paid(moment.world).map(|(_, charges)| charges * PRICE).sum();
    Card::node(PAYMENT)
        .row("queue", queue(moment.world).len().to_string())
        .row("charged", format!("€{total}"))
}

/// The worst outcome so far, if any customer was harmed.
fn harm(moment: &Moment<'_, UncertainCall>) -> Option<Text> {
    let failed: Vec<u64> = moment.log.facts_of(FAILED).map(|fact| fact.number(0)).collect();
    let charged_anyway = paid(moment.world).filter(|(buyer, _)| failed.contains(&buyer.0.into()));
    let words =
        match (paid(moment.world).find(|(_, charges)| *charges > 1), &charged_anyway.collect::<Vec<_>>()[..])
        {
            (Some((buyer, charges)), _) => {
                format!("{buyer} ordered once and was charged €{}", charges * PRICE)
            }
            (None, []) => return None,
            (None, [(buyer, _)]) => format!("{buyer}’s order “failed”, but {buyer} was charged"),
            (None, several) => {
                format!("{} of {} “failed” orders were charged anyway", several.len(), failed.len())
            }
        };
    Some(Text::new(words).tone(Tone::Bad))
}
