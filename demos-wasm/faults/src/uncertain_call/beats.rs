//! The beats of free play. An episode's topic is the number of a customer.

use super::UncertainCall;
use super::ghost::{paid, queue, shop};
use super::node::{Buyer, Message, Node, PAYMENT, PRICE, SHOP, Timer};
use super::scene::{Event, Stage, events};
use crate::outage::{blocked, stopped};
use demos_engine::prelude::{Beat, Moment};
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Change, Intervention, World};

type View<'a> = Moment<'a, UncertainCall>;

/// A beat for each stage that an order reaches in this step, except for entering the queue.
pub(super) fn beats(world: &World<Node>, change: &Change<Node>) -> Vec<Beat> {
    let beat = |event| {
        let Event::Order(buyer, stage, _) = event else { return None };
        let text = match stage {
            Stage::Ordered => format!("{buyer} orders a €{PRICE} lamp"),
            Stage::Retried => format!("{SHOP} times out, and retries {buyer}’s charge"),
            // The number is the customer's total of charges, or 0 if the idempotency key prevented this one.
            Stage::Processed(0) => format!("{PAYMENT} knows {buyer}’s key, and charges nothing"),
            Stage::Processed(1) => format!("{PAYMENT} charges {buyer} €{PRICE}"),
            Stage::Processed(_) => format!("{PAYMENT} charges {buyer} €{PRICE} again"),
            Stage::Confirmed => format!("{SHOP} gets OK for {buyer}’s charge"),
            Stage::Failed => format!("{SHOP} gives up on {buyer}’s charge"),
            Stage::Queued => return None,
        };
        Some(Beat::new(text).topic(buyer.0.into()).notable())
    };
    events(world, change).into_iter().filter_map(beat).collect()
}

/// What the episode's order is waiting for, or else its result. Without an order, says whether one could succeed.
pub(super) fn status(moment: &View<'_>) -> Option<Beat> {
    let episode = moment.log.episode()?;
    let shop = shop(moment.world)?;

    if let Some(topic) = episode.topic()
        && let Ok(number) = topic.try_into()
    {
        let buyer = Buyer(number);
        return Some(wait(moment, Some(buyer)).unwrap_or_else(|| order_outcome(moment, buyer)));
    }

    // The episode of a fault or a repair has no topic. It waits for every order, and then reports the one that
    // advanced last.
    if let Some(wait) = wait(moment, None) {
        return Some(wait);
    }
    if let Some(buyer) = latest_buyer(moment, episode.start()) {
        return Some(order_outcome(moment, buyer));
    }

    // `latest_buyer` misses the open orders that a crash loses, because no event records that. The crashed shop's state
    // still lists them until it restarts.
    let has_shop_crashed =
        matches!(episode.action(), Some(Intervention::Crash(SHOP) | Intervention::PowerFailure(SHOP)));
    if has_shop_crashed && let Some(forgotten_buyer) = shop.waits_for().next() {
        return Some(order_outcome(moment, forgotten_buyer));
    }

    Some(Beat::outcome(idle_status(moment)))
}

/// The outcome of an episode that has affected no order: what would block a new one, or else the total of all charges.
fn idle_status(moment: &View<'_>) -> String {
    // An order needs its request to reach Payment, and the response to return.
    if let Some(obstacle) = blocked(moment, SHOP, PAYMENT).or_else(|| blocked(moment, PAYMENT, SHOP)) {
        return format!("No order can succeed while {obstacle}");
    }

    let total_euros: usize = paid(moment.world).map(|(_, charges)| charges * PRICE).sum();
    format!("No order is open; the ledger holds €{total_euros}")
}

/// The customer whose order has advanced most recently, if any has since step `start`.
fn latest_buyer(moment: &View<'_>, start: usize) -> Option<Buyer> {
    for entry in moment.log.events::<Event>().rev().take_while(|entry| entry.step >= start) {
        if let Event::Order(buyer, ..) = *entry.event {
            return Some(buyer);
        }
    }
    None
}

/// Compares what a customer was told about an order with what the customer has paid.
fn order_outcome(moment: &View<'_>, buyer: Buyer) -> Beat {
    let is_confirmed = moment.ghost.thanked().any(|other| other == buyer);
    let mut events = moment.log.events();
    let has_failed =
        events.any(|entry| matches!(*entry.event, Event::Order(other, Stage::Failed, _) if other == buyer));
    let result = if is_confirmed {
        "is confirmed"
    } else if has_failed {
        "fails"
    } else {
        // Callers pass only orders that are no longer open, so a crash of the shop has lost this one.
        "is forgotten"
    };

    // A confirmed order should be charged exactly once, and any other not at all.
    let expected_charges = usize::from(is_confirmed);
    let charges = paid(moment.world).find(|(payer, _)| *payer == buyer).map_or(0, |(_, charges)| charges);
    let conjunction = if charges == expected_charges { "and" } else { "but" };
    Beat::outcome(format!("The order {result}, {conjunction} {buyer} has paid €{}", charges * PRICE))
}

/// What the order of `subject`, or of any customer, is waiting for. While an order is open, that is the response.
/// After it is closed, it is any request to charge the customer that has yet to be processed.
fn wait(moment: &View<'_>, subject: Option<Buyer>) -> Option<Beat> {
    let world = moment.world;
    let is_relevant = |buyer| subject.is_none_or(|subject| subject == buyer);

    // A crashed shop has lost its open orders.
    let open_order = shop(world)?.waits_for().enumerate().find(|&(_, buyer)| is_relevant(buyer));
    if world.is_up(SHOP)
        && let Some((position, buyer)) = open_order
    {
        // The shop's one timer runs for the earliest deadline, which is that of its first open order.
        let has_timer = position == 0;
        return Some(match stopped(moment, SHOP) {
            Some(outage) => Beat::waiting(format!("{buyer}’s order waits while {outage}")),
            None if has_timer => Beat::waiting(format!("{SHOP} waits for OK, or for its timeout"))
                .with_timer(SHOP, place_of::<Node>(Timer::Patience)),
            None => Beat::waiting(format!("{SHOP} waits for OK for {buyer}’s charge")),
        });
    }

    // A request can still take effect after its order is closed, unless a crash has emptied the queue that held it.
    let in_flight = world.flights().iter().filter_map(|flight| match &flight.message {
        Message::Charge(request) => Some(request),
        _ => None,
    });
    let queued = if world.is_up(PAYMENT) { queue(world) } else { &[] };
    let request = in_flight.chain(queued).find(|request| is_relevant(request.buyer))?;
    Some(Beat::waiting(format!("A request to charge {} is still pending", request.buyer)))
}
