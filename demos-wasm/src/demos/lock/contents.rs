//! Draws the contents of the order file.

use super::facts::ORDERS_SHOWN;
use super::node::Order;
use super::products::product;
use crate::parts::store::Revision;
use crate::scene::Fact;
use crate::scene::drawing::{Drawing, Token};
use crate::sim::NodeId;

/// The newest orders in an order file, and the file's total length.
#[derive(Default)]
pub(super) struct Contents {
    pub(super) newest: Vec<Order>,
    length: usize,
}

/// Decodes an order from a fact's numbers. The number at `index` is the order's fencing token, and the next number is
/// the client's ID.
pub(super) fn order_in(fact: &Fact, index: usize) -> Option<Order> {
    let &[token, client] = fact.numbers.get(index..index + 2)? else { return None };
    Some(Order { till: NodeId(client.try_into().ok()?), token: Revision(token.try_into().ok()?) })
}

/// Draws an order's product in the color of the client that took the order.
pub(super) fn picture(drawing: &Drawing, order: Order) -> Token {
    Token::icon(product(order.token).1).color(drawing.color_of(order.till))
}

impl Contents {
    pub(super) fn of(orders: &[Order]) -> Self {
        Self { newest: orders[orders.len().saturating_sub(ORDERS_SHOWN)..].to_vec(), length: orders.len() }
    }

    /// Decodes the contents that a `READ` or `STORED` fact records.
    pub(super) fn in_fact(fact: &Fact) -> Self {
        let newest = (0..ORDERS_SHOWN).rev().filter_map(|age| order_in(fact, 1 + 2 * age)).collect();
        Self { newest, length: fact.number(0).try_into().unwrap_or(0) }
    }

    /// Draws the orders with their pictures scaled by `scale` percent, and with their names if `has_names` holds.
    pub(super) fn token(&self, drawing: &Drawing, scale: i64, has_names: bool) -> Token {
        let orders = self.newest.iter().map(|&order| {
            let name = Token::text(product(order.token).0).bold().color(drawing.color_of(order.till));
            Token::column(
                [picture(drawing, order).scaled(scale)].into_iter().chain(has_names.then_some(name)),
            )
            .gap(1)
        });
        let orders = Token::row(orders).gap(scale / 30);
        match self.length - self.newest.len() {
            _ if self.length == 0 => Token::note("empty"),
            0 => orders,
            older => {
                let parts = [Token::note(format!("+{older}")), orders];
                drawing.pick(Token::row(parts.clone()), Token::column(parts).gap(0))
            }
        }
    }

    pub(super) fn spoken(&self) -> String {
        let names: Vec<&str> = self.newest.iter().map(|order| product(order.token).0).collect();
        match self.length - names.len() {
            _ if names.is_empty() => "no orders".to_owned(),
            0 => names.join(" and "),
            older => format!("{} and {older} more", names.join(", ")),
        }
    }
}
