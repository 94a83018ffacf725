//! The scene for many customers: the load on Payment, its backlog over time, and whether orders succeed.

use super::{BACKLOG, CONFIRMED, FAILED, ORDERED, RETRIED, harm, network};
use crate::demos::lock::intervals::with_network_faults;
use crate::demos::uncertain_call::UncertainCall;
use crate::demos::uncertain_call::node::{NEXT_BUYER, PAYMENT, SHOP, WORK};
use crate::demos::uncertain_call::truth::{backlog, queue, shop};
use crate::figure::Moment;
use crate::scene::{Card, Item, Scene, Text, Timeline, Tone, Track};

/// The length of the timeline, in milliseconds.
const SPAN: u64 = 2_400;
/// The time over which rates are averaged, in milliseconds.
const WINDOW: u64 = 12 * NEXT_BUYER;
/// The backlog at which waiting and the round trip together exceed the shop's first timeout.
const TIMES_OUT_AT: u64 = 6;

pub(super) fn scene(moment: &Moment<'_, UncertainCall>) -> Scene {
    let (new, retries, capacity) = (rate(moment, ORDERED), rate(moment, RETRIED), 1_000 / WORK);
    let load = (new + retries) * 100 / capacity;
    let tone = if load > 100 { Tone::Bad } else { Tone::Neutral };
    let shop = Card::node(SHOP)
        .row("orders", format!("{new}/s"))
        .row("retries", Text::new(format!("{retries}/s")).tone(tone));
    let payment = Card::node(PAYMENT)
        .tone(tone)
        .row("capacity", format!("{capacity}/s"))
        .row("backlog", backlog(moment.world).to_string());
    let summary =
        Text::new(format!("{new} orders + {retries} retries per second = {load}% of capacity")).tone(tone);
    Scene::new()
        .with(network(moment, shop, payment).tier([queue_card(moment)]).cards_only())
        .with(timeline(moment))
        .conclusion(summary)
        .conclusion(harm(moment).unwrap_or_default())
}

/// The head of Payment's queue. Requests that the shop no longer waits for are struck out.
fn queue_card(moment: &Moment<'_, UncertainCall>) -> Card {
    let queue = queue(moment.world);
    let is_awaited =
        |buyer| shop(moment.world).is_some_and(|shop| shop.waits_for().any(|other| other == buyer));
    let head = &queue[..queue.len().min(5)];
    // The rest includes requests that have yet to arrive, or that a paused service has yet to read.
    let rest = backlog(moment.world) - head.len();
    let requests = head.iter().map(|request| {
        let item = Item::new(request.buyer.to_string());
        if is_awaited(request.buyer) { item } else { item.discarded() }
    });
    let more = (rest > 0).then(|| Item::new(Text::muted(format!("+{rest}"))).dashed());
    let empty = (head.len() + rest == 0).then(|| Item::new(Text::muted("empty")).dashed());
    Card::titled("Payment’s queue").badge("struck out = timed out").chips(requests.chain(more).chain(empty))
}

/// Recent facts of one kind per second.
fn rate(moment: &Moment<'_, UncertainCall>, kind: &'static str) -> u64 {
    let now = moment.log.now();
    let recent = moment.log.facts_of(kind).rev().take_while(|fact| fact.at.0 + WINDOW > now).count() as u64;
    recent * 1_000 / (now - now % NEXT_BUYER).clamp(NEXT_BUYER, WINDOW)
}

fn timeline(moment: &Moment<'_, UncertainCall>) -> Timeline {
    let (log, now) = (&moment.log, moment.log.now());
    let samples = log.facts_of(BACKLOG).rev().take_while(|fact| fact.at.0 + SPAN > now);
    let mut points: Vec<(u64, u64)> = samples.map(|fact| (fact.at.0, fact.number(0))).collect();
    points.dedup_by_key(|(at, _)| *at / 20);
    let max = points.iter().map(|(_, backlog)| *backlog).fold(50, u64::max);
    let backlog = Track::node(PAYMENT, "Payment backlog").plot(
        points,
        max,
        TIMES_OUT_AT,
        Text::new("timeouts begin").tone(Tone::Warn),
    );

    let mut streaks: Vec<(u64, u64, &str)> = Vec::new();
    for fact in log.facts().iter().filter(|fact| [CONFIRMED, FAILED].contains(&fact.kind)) {
        match streaks.last_mut() {
            Some((_, to, kind)) if *kind == fact.kind && fact.at.0 < *to + WINDOW => *to = fact.at.0,
            _ => streaks.push((fact.at.0, fact.at.0, fact.kind)),
        }
    }
    let orders = streaks.into_iter().fold(Track::node(SHOP, "Orders"), |track, (from, to, kind)| {
        let (words, tone) = if kind == CONFIRMED { ("succeed", Tone::Good) } else { ("fail", Tone::Bad) };
        track.bar(from, to + 10, Text::new(words).tone(tone))
    });
    with_network_faults(Timeline::following(now, SPAN).messages(|_| false).track(backlog).track(orders), log)
}
