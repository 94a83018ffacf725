//! The scene for a few customers: one row per order, with what the shop reported and what really happened.

use super::{CHARGED, CONFIRMED, FAILED, harm, network, payment_card, shop_card};
use crate::demos::uncertain_call::UncertainCall;
use crate::demos::uncertain_call::node::{Buyer, PRICE, Rules};
use crate::demos::uncertain_call::truth::{Fate, paid, shop};
use crate::figure::Moment;
use crate::scene::{Align, Diagram, Item, Scene, Text, Tone};

const HEADER: i64 = 22;
const ROW: i64 = 38;
/// The ends of the arrows between the two columns.
const ENDS: (i64, i64) = (118, 278);

/// What a row shows.
struct Row {
    buyer: Buyer,
    status: (&'static str, Tone),
    fate: Fate,
    caption: &'static str,
    charges: usize,
}

pub(super) fn scene(rules: Rules, moment: &Moment<'_, UncertainCall>) -> Scene {
    let orders = shop(moment.world).map_or(0, |shop| shop.orders());
    let rows: Vec<Row> =
        (orders.saturating_sub(rules.buyers)..orders).map(|index| row(moment, Buyer(index))).collect();
    let spoken = rows.iter().map(|row| {
        format!("{}: {}, {}, charged €{}", row.buyer, row.status.0, row.caption, row.charges * PRICE)
    });
    let mut diagram =
        Diagram::new(HEADER + ROW * i64::from(rules.buyers), spoken.collect::<Vec<_>>().join(". "));
    diagram.text((62, 8), Align::Center, Text::muted("the shop sees"));
    diagram.text(((ENDS.0 + ENDS.1) / 2, 8), Align::Center, Text::muted("what happened"));
    diagram.text((328, 8), Align::Center, Text::muted("the ledger"));
    for (index, row) in (0..).zip(&rows) {
        draw(&mut diagram, row, HEADER + index * ROW + 22);
    }
    Scene::new()
        .with(network(moment, shop_card(moment), payment_card(moment)))
        .with(diagram)
        .conclusion(harm(moment).unwrap_or_default())
}

fn row(moment: &Moment<'_, UncertainCall>, buyer: Buyer) -> Row {
    let step = |kind| {
        moment.log.facts_of(kind).find(|fact| fact.number(0) == u64::from(buyer.0)).map(|fact| fact.step)
    };
    let status = match (step(CONFIRMED), step(FAILED)) {
        (Some(_), _) => ("paid", Tone::Good),
        (None, Some(_)) => ("timeout", Tone::Warn),
        (None, None)
            if shop(moment.world).is_some_and(|shop| shop.waits_for().any(|other| other == buyer)) =>
        {
            ("waiting", Tone::Neutral)
        }
        (None, None) => ("unknown", Tone::Warn),
    };
    let fate = Fate::of(moment.world, moment.ghost, buyer);
    let was_charged_late = step(FAILED).is_some_and(|failed| step(CHARGED) > Some(failed));
    let caption = match fate {
        Fate::RequestInFlight => "request in flight",
        Fate::RequestLost => "request lost",
        Fate::RequestQueued => "request queued",
        Fate::ResponseInFlight => "response in flight",
        Fate::ResponseLost => "response lost",
        Fate::ResponseReceived if step(CONFIRMED).is_some() => "response in time",
        Fate::ResponseReceived if was_charged_late => "processed too late",
        Fate::ResponseReceived => "response too late",
    };
    let charges = paid(moment.world).find(|(other, _)| *other == buyer).map_or(0, |(_, charges)| charges);
    Row { buyer, status, fate, caption, charges }
}

fn draw(diagram: &mut Diagram, row: &Row, y: i64) {
    let ((left, right), (status, status_tone)) = (ENDS, row.status);
    let (middle, out, back) = ((left + right) / 2, y - 4, y + 5);
    diagram.item((62, y), Some(106), Item::new(row.buyer.to_string()).right(status).tone(status_tone));
    let is_lost = matches!(row.fate, Fate::RequestLost | Fate::ResponseLost);
    diagram.text(
        (middle, y - 15),
        Align::Center,
        Text::new(row.caption).tone(if is_lost { Tone::Bad } else { Tone::Neutral }),
    );
    match row.fate {
        Fate::RequestInFlight => diagram.arrow((left, out), (middle, out), 0, Tone::Info, true),
        Fate::RequestLost => {
            diagram.line((left, y), (middle, y), Tone::Bad, true);
            diagram.cross((middle, y));
        }
        _ => diagram.arrow((left, out), (right, out), 0, Tone::Info, false),
    }
    match row.fate {
        Fate::ResponseInFlight => diagram.arrow((right, back), (middle, back), 0, Tone::Good, true),
        Fate::ResponseLost => {
            diagram.line((right, back), (middle, back), Tone::Bad, true);
            diagram.cross((middle, back));
        }
        Fate::ResponseReceived => diagram.arrow((right, back), (left, back), 0, status_tone, false),
        Fate::RequestInFlight | Fate::RequestLost | Fate::RequestQueued => {}
    }
    let entry = match row.charges {
        0 => Item::new(Text::muted("not charged")).dashed(),
        charges => {
            let is_wrong = charges > 1 || status_tone == Tone::Warn;
            Item::new(format!("charged €{}", charges * PRICE)).tone(if is_wrong {
                Tone::Bad
            } else {
                Tone::Neutral
            })
        }
    };
    diagram.item((328, y), Some(94), entry);
}
