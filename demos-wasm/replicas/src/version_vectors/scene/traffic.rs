//! Describes the messages.

use super::tokens::Tokens;
use super::{View, siblings};
use crate::version_vectors::node::Message;
use crate::version_vectors::node::mechanism::Siblings;
use demos_engine::scene::drawing::{Color, Drawing, Fate, Icon, MessageStyle, Style, Token, Transit};

type Sent<'a> = Transit<'a, Message>;
/// Places a write's cart and its context in a row or a column.
type Join = fn(Vec<Token>) -> Token;

/// A guided run shows the messages that matter while they are in flight. When there are none, it shows the latest
/// delivery that mattered, and each device's last write.
pub(super) fn draw(drawing: &mut Drawing, tokens: &Tokens<'_>, moment: &View<'_>) {
    let is_quiet =
        !moment.messages().any(|transit| transit.ended_step.is_none() && matters(moment, &transit));
    let is_important = |transit: &Sent<'_>| {
        transit.fate == Fate::Delivered
            && transit.ended_step.is_some_and(|step| moment.log.is_important(step))
    };
    // Messages that have arrived are listed latest first, so `find` returns the latest delivery.
    let latest = moment.messages().find(is_important).map(|transit| transit.id);
    let has_lost_request =
        moment.messages().any(|transit| transit.fate == Fate::Lost && transit.from.is_client());

    // Whether a write went to the server with its device's number, and only acknowledgments have followed it.
    let is_last_write = |write: &Sent<'_>| {
        let mut own = moment.messages().filter(|transit| [transit.from, transit.to].contains(&write.from));
        let last = own.find(|transit| !matches!(transit.message, Message::Stored(_)));
        is_important(write)
            && write.from.number() == write.to.number()
            && last.is_some_and(|transit| transit.id == write.id)
    };

    // A tall card would fill the short wires of a phone.
    let join = drawing.pick::<Join>(Token::column, Token::row);
    let style = |transit: &Sent<'_>| style(tokens, moment, transit, join);

    drawing.messages(moment.messages(), 0, |transit| match (transit.fate, transit.message) {
        // The server shows the cart of a write, so an arrow is enough.
        (Fate::Delivered, Message::Put(_)) if is_quiet && is_last_write(transit) => {
            MessageStyle::routine().in_focus(true)
        }
        (Fate::Delivered, Message::Put(_)) => style(transit).in_focus(false),
        (Fate::Delivered, _) => style(transit).in_focus(is_quiet && latest == Some(transit.id)),
        // A lost sync would cover a lost request, which matters more.
        (Fate::Lost, _) if has_lost_request && !transit.from.is_client() => style(transit).in_focus(false),
        _ if transit.is_delayed || matters(moment, transit) => style(transit),
        _ => style(transit).in_focus(false),
    });
}

/// Whether a message is worth showing: a write or its rejection, a read request other than those with which every run
/// starts, or versions that the receiver lacks or that arrived in an important step.
fn matters(moment: &View<'_>, transit: &Sent<'_>) -> bool {
    match transit.message {
        Message::Put(_) | Message::Overtaken(_) => true,
        Message::Get => transit.sent_at.0 > 0,
        Message::Got(sent) | Message::Sync(sent) => {
            let has_mattered = transit.fate == Fate::Delivered
                && transit.ended_step.is_some_and(|step| moment.log.is_important(step));
            has_mattered
                || sent.versions.iter().any(|version| !siblings(moment, transit.to).has(version.write))
        }
        Message::Stored(_) => false,
    }
}

/// The appearance of a message. A write shows its cart and, if vectors have only two entries and it wasn't lost, its
/// context. A read's response or a sync that matters shows one version, two small ones, or else their number.
fn style(tokens: &Tokens<'_>, moment: &View<'_>, transit: &Sent<'_>, join: Join) -> MessageStyle {
    let bundle = |siblings: &Siblings| match siblings.versions.as_slice() {
        [] => tokens.cart(&siblings.union()).framed(),
        [only] => tokens.version(only),
        [a, b] if a.cart.0.len() + b.cart.0.len() <= 3 => {
            Token::row([a, b].map(|version| tokens.version(version)))
        }
        all => Token::chip(format!("{} versions", all.len())),
    };

    MessageStyle::payload(match transit.message {
        Message::Put(put) => {
            let has_context = tokens.has_vectors
                && !put.context.is_empty()
                && tokens.actors.len() == 2
                && transit.fate != Fate::Lost;
            let context = has_context.then(|| tokens.vector(&put.context));
            let card = join([tokens.cart(&put.cart)].into_iter().chain(context).collect()).framed();
            card.key(put.write.to_string()).message_label("write")
        }
        Message::Get => Token::chip("read").style(Style::Outline),
        Message::Got(read) => bundle(read).message_label("read"),
        Message::Sync(all) if matters(moment, transit) => bundle(all).message_label("sync"),
        Message::Sync(_) => return MessageStyle::routine(),
        Message::Overtaken(_) => Token::badge(Icon::CROSS).color(Color::Red).message_label("rejected"),
        Message::Stored(_) => return MessageStyle::reply(Token::badge(Icon::CHECK).color(Color::Green)),
    })
}
