//! The scene: each acceptor's promise and vote, each ballot's tally, and the chosen value.

use super::node::{Ballot, Message, Node, Value, name};
use super::votes::Votes;
use super::{Paxos, VALUES, request};
use crate::figure::Moment;
use crate::scene::{Card, Fact, Item, Network, OutageKind, Scene, Text, Tone};
use crate::sim::{Change, NodeId, World};

/// A proposer's tally changed. Numbers: round, requested value, proposed value, promises.
const TALLY: &str = "tally";
/// A proposer abandoned its ballot after a rejection. Numbers: round.
const REJECTED: &str = "rejected";
/// The number of ballots in the table.
const ROWS: usize = 4;

/// The facts of one step.
pub(super) fn facts(world: &World<Node>, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let node = &world.node(id).process;
    match (&before.attempt, &node.attempt, change.envelope.as_ref().map(|envelope| envelope.message)) {
        (old, Some(new), _) if old.as_ref() != Some(new) => {
            let fact = Fact::new(TALLY, id).with_number(new.ballot.round);
            let fact = fact.with_number(node.requested().unwrap_or(new.value)).with_number(new.value);
            vec![fact.with_number(new.promises.len() as u64)]
        }
        // After a promise, it is the proposer's own acceptor that rejects the ballot.
        (Some(old), None, Some(Message::Refused { .. } | Message::Promise(..))) => {
            vec![Fact::new(REJECTED, id).with_number(old.ballot.round)]
        }
        _ => Vec::new(),
    }
}

/// The latest state of one ballot.
struct Tally<'a> {
    ballot: Ballot,
    requested: Value,
    proposed: Value,
    fact: &'a Fact,
}

/// The latest ballots, lowest first.
fn tallies<'a>(moment: &Moment<'a, Paxos>) -> Vec<Tally<'a>> {
    let mut tallies: Vec<Tally<'a>> = Vec::new();
    for fact in moment.log.facts_of(TALLY).rev() {
        let number = |index| u32::try_from(fact.number(index)).unwrap_or_default();
        let [requested, proposed] = [1, 2].map(|index| char::from_u32(number(index)).unwrap_or_default());
        let ballot = Ballot { round: number(0), proposer: fact.node };
        if tallies.iter().all(|known| known.ballot != ballot) {
            tallies.push(Tally { ballot, requested, proposed, fact });
        }
        if tallies.len() == ROWS {
            break;
        }
    }
    tallies.sort_by_key(|tally| tally.ballot);
    tallies
}

pub(super) fn scene(moment: &Moment<'_, Paxos>) -> Scene {
    let tallies = tallies(moment);
    let heading = ["ballot", "promises", "value", "accepted by", "result"].map(Text::muted);
    let key = tallies.last().map(|Tally { ballot, .. }| {
        format!("ballot {ballot} means round {}, {}", ballot.round, ballot.proposer)
    });
    let mut table = Card::titled("Proposals").badge(key.unwrap_or_default()).min_height(126).columns(heading);
    // The reason for the latest change of value is shown while a row is free.
    let adopted = tallies.iter().rposition(|tally| tally.requested != tally.proposed);
    let adopted = adopted.filter(|_| tallies.len() < ROWS);
    for (index, tally) in tallies.iter().enumerate() {
        table = table.columns(row(moment, tally));
        if adopted == Some(index) {
            let (requested, proposed) = (name(tally.requested), name(tally.proposed));
            let reason =
                format!("↑ a promise said “already accepted {proposed}”, which overrides {requested}");
            table = table.text(Text::new(reason).tone(Tone::Warn));
        }
    }
    Scene::new()
        .with(Text::new("Who gets the last lamp?").bold())
        .with(acceptors(moment))
        .with(Network::new().tier([table]).cards_only())
        .conclusion(conclusion(moment.ghost, &tallies))
}

fn acceptors(moment: &Moment<'_, Paxos>) -> Network {
    let ids: Vec<NodeId> = moment.world.servers().collect();
    let accepted = |id: NodeId| moment.world.node(id).process.disk.accepted;
    let chosen = moment.ghost.chosen().last().map(|(_, value)| *value);
    let card = |&id: &NodeId| {
        let vote =
            accepted(id).map_or("none".to_owned(), |(ballot, value)| format!("{} @ {ballot}", name(value)));
        let card = Card::node(id).row("promised", moment.world.node(id).process.disk.promised.to_string());
        if ids.len() > 3 {
            return card.row("accepted", vote);
        }
        let has_restarted =
            moment.log.outages(id).iter().any(|it| it.kind == OutageKind::Crashed && it.to.is_some());
        // In the guided runs, S1 wants Ann and S3 wants Ben.
        let value = VALUES[[0, 2, 1][id.index()]];
        let vote = match accepted(id) {
            None => Item::new(vote).tone(Tone::Muted).dashed(),
            Some((_, value)) if chosen == Some(value) => {
                Item::new(Text::new(vote).bold()).tone(Tone::Good).filled()
            }
            Some(_) => Item::new(Text::new(vote).bold()).tone(Tone::Info),
        };
        let badge =
            if has_restarted { Text::new("restarted").tone(Tone::Warn) } else { Text::new("acceptor") };
        let card = card.badge(badge).text(Text::muted("accepted")).item(vote);
        card.button(request(value), format!("Propose {}", name(value)))
    };
    if ids.len() > 3 {
        return Network::ring(ids.iter().map(card), 72);
    }
    let holders =
        ids.iter().copied().filter(|&id| chosen.is_some() && accepted(id).map(|(_, value)| value) == chosen);
    let label = chosen.map(|value| format!("chosen: {}", name(value))).unwrap_or_default();
    let network = Network::new().tier(ids.iter().map(card)).link_all(&ids, &ids).keep_messages(0);
    network.bracket(holders, Text::new(label).tone(Tone::Good))
}

fn row(moment: &Moment<'_, Paxos>, tally: &Tally<'_>) -> [Text; 5] {
    let servers = moment.world.servers().count() as u64;
    let share = |count: u64| {
        let text = Text::new(format!("{count} of {servers}"));
        if count > servers / 2 { text.bold() } else { text }
    };
    let value = if tally.requested == tally.proposed {
        Text::new(name(tally.proposed))
    } else {
        Text::new(format!("{} → {}", name(tally.requested), name(tally.proposed))).tone(Tone::Warn)
    };
    let promises = tally.fact.number(3);
    let accepted = moment.ghost.acceptances(tally.ballot, tally.proposed) as u64;
    let accepted = if promises > servers / 2 { share(accepted) } else { Text::muted("–") };
    [Text::new(tally.ballot.to_string()).bold(), share(promises), value, accepted, result(moment, tally)]
}

fn result(moment: &Moment<'_, Paxos>, tally: &Tally<'_>) -> Text {
    let (world, ballot) = (moment.world, tally.ballot);
    let proposer = ballot.proposer;
    let is_active =
        world.is_up(proposer) && world.node(proposer).process.attempt().is_some_and(|it| it.0 == ballot);
    let higher = world.servers().filter(|&id| world.node(id).process.disk.promised > ballot).count();
    let majority = world.servers().count() / 2 + 1;
    let later = moment.log.facts_of(TALLY).find(|it| it.node == proposer && it.step > tally.fact.step);
    let has_crashed = moment.log.outages(proposer).iter().any(|outage| {
        outage.kind == OutageKind::Crashed
            && outage.from >= tally.fact.at
            && later.is_none_or(|it| outage.from <= it.at)
    });
    let was_rejected = moment
        .log
        .facts_of(REJECTED)
        .any(|it| it.node == proposer && it.number(0) == u64::from(ballot.round));
    if moment.ghost.chosen().iter().any(|(chosen, _)| *chosen == ballot) {
        Text::new("chosen").tone(Tone::Good).bold()
    } else if is_active {
        Text::new(if tally.fact.number(3) < majority as u64 { "phase 1" } else { "phase 2" }).tone(Tone::Info)
    } else if has_crashed {
        Text::new("crashed").tone(Tone::Bad)
    } else if was_rejected || higher >= majority {
        Text::new("preempted").tone(Tone::Bad)
    } else {
        Text::muted("abandoned")
    }
}

fn conclusion(votes: &Votes, tallies: &[Tally<'_>]) -> Text {
    if let Some(violation) = votes.two_values().or_else(|| votes.broken_promise()) {
        return Text::new(format!("{violation}.")).tone(Tone::Bad);
    }
    if let Some(tally) = tallies.last().filter(|tally| tally.requested != tally.proposed) {
        let (proposer, requested, proposed) =
            (tally.ballot.proposer, name(tally.requested), name(tally.proposed));
        return Text::new(format!("{proposer} set out to propose {requested} but had to adopt {proposed}."));
    }
    match votes.chosen().first() {
        Some((ballot, value)) => {
            Text::new(format!("A majority accepted {} in ballot {ballot}.", name(*value))).tone(Tone::Good)
        }
        None => Text::muted("No value is chosen yet."),
    }
}
