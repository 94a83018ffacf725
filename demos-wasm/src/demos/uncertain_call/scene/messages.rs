//! The scene for one customer: a sequence chart above the shop's orders and Payment's ledger.

use super::{CHARGED, CONFIRMED, DEDUPLICATED, FAILED, ORDERED, RETRIED, harm, key};
use crate::demos::uncertain_call::UncertainCall;
use crate::demos::uncertain_call::node::{BUYER, Buyer, Node, PAYMENT, PRICE, Rules, SHOP};
use crate::demos::uncertain_call::truth::{paid, shop};
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::{Card, Fact, Item, Network, Scene, Sequence, Text, Tone};
use crate::sim::CommandId;

/// How many orders, charges and keys a card lists.
const LISTED: usize = 2;

pub(super) fn scene(rules: Rules, moment: &Moment<'_, UncertainCall>) -> Scene {
    let deduplicated = moment.log.facts_of(DEDUPLICATED).next_back().map(|fact| {
        Text::new(format!("Payment recognized key {} and did not charge again", fact.text)).tone(Tone::Good)
    });
    Scene::new()
        .with(sequence(rules, moment))
        .with(Network::new().tier([orders(moment), ledger(rules, moment)]).cards_only())
        .conclusion(harm(moment).or(deduplicated).unwrap_or_default())
}

fn sequence(rules: Rules, moment: &Moment<'_, UncertainCall>) -> Sequence {
    // The ledger already shows the notices that Payment sends to the customer.
    let mut sequence = Sequence::new([BUYER, SHOP, PAYMENT], 9).messages(|mark| !mark.label.starts_with('−'));
    let facts = moment.log.facts();
    for fact in &facts[facts.len().saturating_sub(200)..] {
        let key = if rules.ids { format!(", key {}", fact.text) } else { String::new() };
        let (words, tone) = match fact.kind {
            ORDERED => (format!("new order{key}"), Tone::Muted),
            RETRIED => (format!("timeout: retry{key}"), Tone::Warn),
            FAILED => ("timeout: give up".to_owned(), Tone::Bad),
            CHARGED if rules.ids && was_charged_before(moment, fact) => {
                ("key expired: charges again".to_owned(), Tone::Bad)
            }
            CHARGED => (format!("charges €{PRICE}"), Tone::Neutral),
            DEDUPLICATED => ("known key: no charge".to_owned(), Tone::Good),
            _ => continue,
        };
        sequence = sequence.note(fact.step, fact.node, Text::new(words).tone(tone).bold());
    }
    sequence
}

/// Whether Payment had already applied a request with the same key.
fn was_charged_before(moment: &Moment<'_, UncertainCall>, charge: &Fact) -> bool {
    moment.log.facts_of(CHARGED).any(|earlier| earlier.step < charge.step && earlier.text == charge.text)
}

fn orders(moment: &Moment<'_, UncertainCall>) -> Card {
    let mut card =
        Card::node(SHOP).badge("orders").min_height(114).button(CommandId::USUAL, "Place an order");
    let Some(shop) = shop(moment.world) else { return card };
    for buyer in (0..shop.orders()).rev().take(LISTED).rev().map(Buyer) {
        let has = |kind| moment.log.facts_of(kind).any(|fact| fact.number(0) == u64::from(buyer.0));
        let (status, tone) = if has(CONFIRMED) {
            ("paid", Tone::Good)
        } else if has(FAILED) {
            ("failed", Tone::Bad)
        } else if shop.waits_for().any(|other| other == buyer) {
            ("waiting", Tone::Neutral)
        } else {
            ("forgotten", Tone::Warn)
        };
        card = card.item(Item::new(format!("{buyer}: lamp")).right(status).tone(tone));
    }
    card
}

fn ledger(rules: Rules, moment: &Moment<'_, UncertainCall>) -> Card {
    let Node::Payment(payment) = &moment.world.node(PAYMENT).process else { return Card::node(PAYMENT) };
    // A double charge stays in view, however many orders follow.
    let accounts = in_order(paid(moment.world), |(buyer, charges)| (*charges > 1, *buyer));
    let charges: Vec<(Buyer, usize)> = accounts
        .into_iter()
        .flat_map(|(buyer, charges)| (0..charges).map(move |index| (buyer, index)))
        .collect();
    let badge = if charges.is_empty() {
        "empty ledger".to_owned()
    } else {
        format!("ledger: €{}", charges.len() * PRICE)
    };
    let keys: Vec<_> = payment.keys(moment.log.clock(PAYMENT)).collect();
    let keys = &keys[keys.len().saturating_sub(LISTED)..];
    let mut card = match keys {
        _ if !rules.ids => Card::node(PAYMENT).text(Text::muted("no idempotency keys")),
        [] => Card::node(PAYMENT).row("keys seen", "none"),
        [.., (request, true)] => Card::node(PAYMENT).row("key expired", Text::new(key(*request)).struck()),
        _ => {
            let live = keys.iter().filter(|(_, is_expired)| !is_expired).map(|(request, _)| key(*request));
            Card::node(PAYMENT).row("keys seen", live.collect::<Vec<_>>().join(", "))
        }
    };
    for (buyer, index) in &charges[charges.len().saturating_sub(LISTED)..] {
        let item = match index {
            0 => Item::new(buyer.to_string()),
            _ => Item::new(format!("{buyer}, again")).tone(Tone::Bad),
        };
        card = card.item(item.right(format!("€{PRICE}")));
    }
    card.badge(badge)
}
