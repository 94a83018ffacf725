//! Describes the messages.

use super::facts::Kind;
use super::{ROW, View, chip, color, products, summary};
use crate::replication::node::{Message, Order, ReplicationMode, near};
use demos_engine::scene::drawing::{Color, Drawing, Fate, Icon, MessageStyle, Style, Token, Transit};

impl View<'_, '_> {
    /// Describes the messages, and decides which of them a guided run shows.
    pub(super) fn messages(&self, drawing: &mut Drawing) {
        // The first and last steps that explain a lost order. `missing_copies` draws the second.
        let steps = [
            (Kind::Acknowledged, Token::chip("1. OK").color(Color::Green)),
            (Kind::Overwritten, Token::chip("3. overwrite").color(Color::Teal).style(Style::Outline)),
        ]
        .map(|(kind, token)| (self.step_to_loss(kind).map(|transit| transit.id), token));

        drawing.messages(self.moment.messages(), 0, |transit| {
            if let Some((_, token)) = steps.iter().find(|(id, _)| *id == Some(transit.id)) {
                return MessageStyle::payload(token.clone()).in_focus(true);
            }

            let style = match (self.token(transit), transit.message) {
                (Some(token), Message::Stored(..)) => MessageStyle::reply(token),
                (Some(token), _) => MessageStyle::payload(token),
                (None, Message::Copy(..)) => MessageStyle::routine(),
                (None, _) => MessageStyle::routine_reply(),
            };
            match transit.fate {
                Fate::Delivered => style.in_focus(self.explains_state(transit)),
                _ if self.is_distraction(transit) => style.in_focus(false),
                _ => style,
            }
        });
    }

    /// Whether a message in flight, or a lost one, has no part in a guided run's story.
    fn is_distraction(&self, transit: &Transit<'_, Message>) -> bool {
        let world = self.moment.world;
        let ghost = self.moment.ghost;

        if transit.fate != Fate::Lost {
            let is_routine = self.token(transit).is_none() || matches!(transit.message, Message::Stored(..));
            // A heartbeat that has just been sent would overlap its sender.
            let is_just_sent = transit.fate == Fate::InFlight(0);
            return is_routine && (!self.missing.is_empty() || is_just_sent);
        }

        // A lost read always matters, a lost order until it is acknowledged, and a lost request for a log while its sender
        // is a candidate. Other losses are omitted while an order is unavailable.
        match transit.message {
            Message::Look(_) | Message::Orders(..) => false,
            Message::Order(order) => ghost.confirmed.contains(order),
            Message::Latest(_) => !world.node(transit.from).process.is_candidate(),
            _ => !ghost.unavailable(world).is_empty(),
        }
    }

    /// Whether a guided run keeps showing a delivered message:
    ///
    /// - To a replica: the copy that brought it the newest order, unless that order is lost.
    /// - To a client with no pending order: a read's response that is still up to date, or the acknowledgment of the
    ///   newest order, unless that order is missing.
    fn explains_state(&self, transit: &Transit<'_, Message>) -> bool {
        let to = transit.to;
        let newest = self.slots.last();
        // The receiver's latest event of this kind, if this message caused it.
        let caused_event =
            |kind| self.latest(kind, to).filter(|logged| logged.event.cause == Some(transit.id));
        let concerns_newest = |kind, excluded: &[Order]| {
            caused_event(kind).zip(newest).is_some_and(|(logged, newest)| {
                logged.event.orders.contains(newest) && !excluded.contains(newest)
            })
        };

        if !to.is_client() {
            return !transit.from.is_client() && concerns_newest(Kind::Stored, &self.lost);
        }

        let is_current_read =
            caused_event(Kind::ReadReturned).and(self.read_response(to)).is_some_and(|read| {
                read.event.orders == self.log(near(to))
                    && self
                        .latest(Kind::Acknowledged, to)
                        .is_none_or(|acknowledgment| acknowledgment.step < read.step)
            });

        // A leaderless order needs responses from a majority, so no single response is the acknowledgment.
        let acknowledges_newest =
            || self.mode != ReplicationMode::Leaderless && concerns_newest(Kind::Acknowledged, &self.missing);
        self.pending(to).is_empty() && (is_current_read || acknowledges_newest())
    }

    /// A message's token, or `None` for a log with nothing new and for its acknowledgment.
    fn token(&self, transit: &Transit<'_, Message>) -> Option<Token> {
        let is_delivered = transit.fate == Fate::Delivered;
        match transit.message {
            Message::Order(order) => Some(self.orders_token(&[*order])?.message_label("order")),
            Message::Confirmed(order) => {
                Some(Token::chip(format!("OK #{}", order.number)).color(Color::Green))
            }
            Message::Look(_) => Some(Token::badge(Icon::EYE).scaled(125).message_label("read")),
            Message::Orders(_, orders) => {
                let mut result =
                    self.orders_token(orders).unwrap_or_else(|| Token::chip("no orders").color(Color::Gray));
                let is_stale = is_delivered && self.missed(transit.to).is_some();
                if is_stale {
                    // With a cross, the faded response would look lost.
                    result = result.color(Color::Red);
                }
                Some(result.message_label("read"))
            }
            Message::Copy(epoch, orders, _) | Message::Has(epoch, (_, orders)) => {
                // The message carries a whole log. Show only the orders that the receiver lacks or has stored since it
                // was sent, so that they stay on the token after delivery.
                let since_sent =
                    || self.events(Kind::Stored).rev().take_while(|entry| entry.step > transit.sent_step);
                let was_lacking = |order: &Order| {
                    !self.log(transit.to).contains(order)
                        || since_sent()
                            .any(|entry| entry.node == transit.to && entry.event.orders.contains(order))
                };
                let token = self.orders_token(&Vec::from_iter(orders.iter().copied().filter(was_lacking)))?;

                let is_outdated = *epoch < self.moment.world.node(transit.to).process.epoch()
                    && !self.leaders.contains(&transit.from);
                Some(match (is_delivered, transit.message) {
                    (true, Message::Has(..)) => token.message_label("fetched"),
                    (true, _) => token.message_label("copied"),
                    _ if is_outdated => token.color(Color::Gray).message_label("outdated"),
                    _ => token.message_label("copy"),
                })
            }
            Message::Latest(_) => Some(Token::badge(Icon::QUESTION).message_label("get log")),
            Message::Stored(..) => {
                let has_stored = self.events(Kind::Stored).any(|entry| entry.step == transit.sent_step);
                has_stored.then(|| Token::badge(Icon::CHECK).color(Color::Green))
            }
        }
    }

    /// Returns the token for the orders that a message carries, if there are any.
    fn orders_token(&self, orders: &[Order]) -> Option<Token> {
        Some(match *orders {
            [] => return None,
            [order] if self.slots.len() > ROW => chip(order),
            [order] => Token::icon(products::icon(order.number))
                .framed()
                .color(color(order))
                .key(products::label(order.number)),
            [first, ..] if orders.iter().all(|order| order.by == first.by) => {
                Token::chip(summary(orders)).color(color(first))
            }
            _ => Token::chip(summary(orders)).color(Color::Teal),
        })
    }
}
