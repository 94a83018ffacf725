//! The scene: Ann and a majority of the servers on the left, Ben and a minority on the right, with room for a wall between them.

use super::node::{Alone, Answer, Ask, Node, Price, beside};
use super::{ANN, ANSWER, BEN, Cap, PRICE, REFUSE, SET_12, SET_15};
use crate::figure::Moment;
use crate::scene::{Card, Fact, Network, Scene, Text, Tone, duration};
use crate::sim::{Change, NodeId, World};

type View<'a> = Moment<'a, Cap>;

/// A client sent a request. The number is the price of a write, or 0 for a read.
const REQUESTED: &str = "requested";
/// A client received a response. The number is the price of an acknowledged write, or 0; the text summarizes the request and its result.
const RESPONDED: &str = "responded";
/// A server timed out on this client’s request for the first time.
const TIMED_OUT: &str = "timed-out";

pub(super) fn facts(world: &World<Node>, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let node = &world.node(id).process;
    let is_blocked =
        |node: &Node| node.pending.as_ref().filter(|pending| pending.tries > 0).map(|pending| pending.ticket);
    if let Some((client, _)) = is_blocked(node).filter(|ticket| is_blocked(before) != Some(*ticket)) {
        return vec![Fact::new(TIMED_OUT, client)];
    }
    let Some(ask) = node.asked else { return Vec::new() };
    let written = if let Ask::Set(price) = ask { price } else { 0 };
    let fact = match change.replies.first() {
        Some(&answer) => Fact::new(RESPONDED, id)
            .with_number(if answer == Answer::Done { written } else { 0 })
            .with_text(format!("{}: {}", request(ask), result(answer))),
        None if node.disk.numbers != before.disk.numbers => Fact::new(REQUESTED, id).with_number(written),
        None => return Vec::new(),
    };
    vec![fact]
}

fn request(ask: Ask) -> String {
    match ask {
        Ask::Price => "read".to_owned(),
        Ask::Set(price) => format!("set €{price}"),
    }
}

fn result(answer: Answer) -> String {
    match answer {
        Answer::Price(price) => format!("€{price}"),
        Answer::Done => "OK".to_owned(),
        Answer::Refused => "error".to_owned(),
    }
}

pub(super) fn draw(demo: &Cap, moment: &View<'_>) -> Scene {
    // The weights put the gap between the two sides below the gap between the clients.
    let slots: &[(u8, u8)] = match demo.servers {
        1 => &[(0, 1)],
        3 => &[(2, 5), (0, 5), (1, 11)],
        _ => &[(4, 1), (3, 1), (0, 1), (1, 1), (2, 1)],
    };
    let servers: Vec<NodeId> = moment.world.servers().collect();
    let homes = [ANN, BEN].map(|client| beside(client, demo.servers));
    let network = Network::new()
        .tier([
            client(moment, ANN).weight(if demo.servers == 5 { 3 } else { 2 }),
            client(moment, BEN).weight(2),
        ])
        .tier(
            slots
                .iter()
                .map(|&(index, weight)| server(demo, moment, NodeId(index)).weight(weight).max_width(160)),
        )
        .tier_gap(44)
        .keep_messages(2)
        .link(ANN, homes[0])
        .link(BEN, homes[1])
        .link_all(&homes, &servers);
    Scene::new().with(Text::muted(policy(demo))).with(network).conclusion(conclusion(demo, moment))
}

fn policy(demo: &Cap) -> &'static str {
    match demo.rules.alone {
        _ if demo.servers == 1 => "One server stores the only copy of the price",
        _ if !demo.rules.majority => "Servers respond immediately from their local copy",
        Alone::Waits => "Servers respond only after hearing from a majority",
        Alone::Refuses => "Without a majority, a server returns an error",
        Alone::Answers => "Without a majority, a server responds from its local copy",
    }
}

fn latest<'a>(moment: &View<'a>, kind: &'static str, client: NodeId) -> Option<&'a Fact> {
    moment.log.facts_of(kind).rfind(|fact| fact.node == client)
}

/// If the client’s latest read was stale: the price that it returned, and the price that had been acknowledged before it began.
fn stale_read(moment: &View<'_>, client: NodeId) -> Option<(Price, u64)> {
    let Some(Answer::Price(price)) = moment.world.node(client).process.told else { return None };
    let began = latest(moment, REQUESTED, client)?.step;
    let write = moment.log.facts_of(RESPONDED).rfind(|fact| fact.step < began && fact.number(0) > 0)?;
    // A write that is concurrent with the acknowledged one, or later, explains the result.
    let is_explained =
        moment.log.facts_of(REQUESTED).filter(|fact| fact.number(0) == u64::from(price)).any(|sent| {
            let write_began = moment
                .log
                .facts_of(REQUESTED)
                .rfind(|fact| fact.node == write.node && fact.step < write.step);
            let ended =
                moment.log.facts_of(RESPONDED).find(|fact| fact.node == sent.node && fact.step > sent.step);
            ended
                .zip(write_began)
                .is_none_or(|(ended, write_began)| ended.number(0) == 0 || ended.step > write_began.step)
        });
    (!is_explained).then_some((price, write.number(0)))
}

fn client(moment: &View<'_>, id: NodeId) -> Card {
    let node = &moment.world.node(id).process;
    let sent = latest(moment, REQUESTED, id);
    let ended = latest(moment, RESPONDED, id)
        .filter(|_| node.told.is_some())
        .map_or(moment.log.now(), |fact| fact.at.0);
    let elapsed =
        sent.filter(|_| moment.world.is_up(id)).map(|sent| duration(ended.saturating_sub(sent.at.0)));
    let (outcome, tone) = match node.told {
        None => ("waiting".to_owned(), Tone::Warn),
        Some(answer) if stale_read(moment, id).is_some() => (format!("{} stale", result(answer)), Tone::Bad),
        Some(Answer::Refused) => (result(Answer::Refused), Tone::Bad),
        Some(answer) => (result(answer), Tone::Neutral),
    };
    let earlier = moment
        .log
        .facts_of(RESPONDED)
        .rfind(|fact| fact.node == id && sent.is_some_and(|sent| fact.step < sent.step));
    let (write, label) = if id == ANN { (SET_12, "Set €12") } else { (SET_15, "Set €15") };
    let badge = elapsed.map(|time| if node.told.is_some() { format!("took {time}") } else { time });
    Card::node(id)
        .badge(badge.unwrap_or_default())
        .max_width(160)
        .min_height(112)
        .row(request(node.asked.unwrap_or(Ask::Price)), Text::new(outcome).tone(tone).large())
        .text(Text::muted(earlier.map(|fact| format!("earlier {}", fact.text)).unwrap_or_default()))
        .button(PRICE, "Read")
        .button(write, label)
}

fn server(demo: &Cap, moment: &View<'_>, id: NodeId) -> Card {
    let node = moment.world.node(id);
    let own = node.disk.version;
    let others = || {
        moment
            .world
            .servers()
            .map(|id| moment.world.node(id).disk.version)
            .filter(|other| other.price != own.price)
    };
    let (status, tone) = match others().map(|other| other.round).max() {
        Some(round) if round > own.round => ("stale", Tone::Bad),
        Some(round) if round == own.round => ("conflict", Tone::Warn),
        Some(_) => ("latest", Tone::Good),
        None => ("in sync", Tone::Neutral),
    };
    let card = Card::node(id)
        .min_height(112)
        .tone(tone)
        .text(Text::new(format!("€{}", own.price)).large().tone(tone));
    let pending = node.process.pending.as_ref().filter(|_| node.up);
    // Only the single server on Ben’s side is wide enough for buttons and longer labels.
    let is_wide = demo.servers == 3 && id == beside(BEN, demo.servers);
    let progress = pending.map_or_else(Text::default, |pending| {
        let majority = demo.servers / 2 + 1;
        let words = match pending.responses() {
            1 if is_wide => format!("1 of {majority} replies (its own)"),
            count => format!("{count} of {majority} replies"),
        };
        Text::new(words).tone(if pending.tries > 0 { Tone::Bad } else { Tone::Info })
    });
    let status = Text::new(status).tone(if tone == Tone::Neutral { Tone::Muted } else { tone });
    if is_wide {
        return card.badge(status).text(progress).button(ANSWER, "Respond").button(REFUSE, "Reject");
    }
    card.text(status).text(progress)
}

/// What the clients’ latest requests show about consistency and availability.
fn conclusion(demo: &Cap, moment: &View<'_>) -> Text {
    let node = |id| &moment.world.node(id).process;
    for id in [BEN, ANN] {
        let home = beside(id, demo.servers);
        let is_blocked = node(home).pending.as_ref().is_some_and(|pending| pending.tries > 0);
        let (words, tone) = match (stale_read(moment, id), node(id).told) {
            (Some((read, current)), _) => {
                (format!("Available, but not consistent: {id} read €{read}, not €{current}"), Tone::Bad)
            }
            (_, Some(Answer::Refused)) => {
                (format!("Not available: {home} has no majority, so {id} gets an error"), Tone::Warn)
            }
            (_, None) if is_blocked && moment.world.is_up(home) => {
                (format!("Not available: {home} has no majority, so {id} waits"), Tone::Warn)
            }
            (_, None) if !moment.log.is_connected(id, home) => {
                (format!("{id} can’t reach {home}"), Tone::Warn)
            }
            _ => continue,
        };
        return Text::new(words).tone(tone);
    }
    let versions = || moment.world.servers().map(|id| moment.world.node(id).disk.version);
    if versions().any(|one| versions().any(|other| one.round == other.round && one.price != other.price)) {
        return Text::new("Conflict: concurrent writes left two different prices").tone(Tone::Warn);
    }
    let has_waited = |id: &NodeId| {
        let steps = [REQUESTED, TIMED_OUT].map(|kind| latest(moment, kind, *id).map(|fact| fact.step));
        node(*id).told.is_some() && steps[0] < steps[1]
    };
    match [BEN, ANN].into_iter().find(has_waited) {
        Some(id) => Text::new(format!("{id} had to wait while {} had no majority", beside(id, demo.servers)))
            .tone(Tone::Warn),
        None => Text::default(),
    }
}
