//! The scene: the editors' replicas above two trees. It is low, so that the text areas fit on a phone's screen with it.
//!
//! While the replicas differ, the trees are those of two replicas. Once they agree, the trees are those of the two algorithms.

use std::collections::BTreeSet;

use super::document::{Algorithm, Document};
use super::figure::CrdtText;
use super::tree;
use super::words::{NAMES, quote};
use crate::figure::Moment;
use crate::scene::{Align, Card, Diagram, Network, Scene, Text, Tone, WIDTH};
use crate::sim::NodeId;

const HEADING_HEIGHT: i64 = 20;
const KEY_HEIGHT: i64 = 16;

/// One of the two trees.
struct Pane<'a> {
    title: String,
    /// Whose state it is: one editor's, or the state that all editors share.
    owner: String,
    document: &'a Document,
    algorithm: Algorithm,
}

fn name(algorithm: Algorithm) -> &'static str {
    match algorithm {
        Algorithm::Fugue => "Fugue",
        Algorithm::Rga => "RGA",
    }
}

/// `label` followed by as much of the end of `text` as fits in `width`.
fn fitted(label: &str, text: &str, width: i64) -> Text {
    let mut candidates =
        (0..=24).rev().map(|length| Text::new(format!("{label}“{}”", quote(text, length))).bold());
    candidates.find(|candidate| candidate.width() <= width).unwrap_or_default()
}

pub(super) fn draw(algorithm: Algorithm, moment: &Moment<'_, CrdtText>) -> Scene {
    let ids: Vec<NodeId> = moment.world.ids().collect();
    let document = |id| moment.world.node(id).process.document();
    let room = if ids.len() > 2 { 62 } else { 126 };
    let card = |&id: &NodeId| {
        Card::node(id)
            .tone(tree::tone(id))
            .badge(fitted("", &document(id).text(algorithm), room).tone(tree::tone(id)))
    };
    let first = NodeId(0);
    let differing = ids
        .iter()
        .copied()
        .find(|&id| document(id).elements(algorithm) != document(first).elements(algorithm));
    let panes = match differing {
        Some(other) => [first, other].map(|id| Pane {
            title: NAMES.of(id),
            owner: NAMES.of(id),
            document: document(id),
            algorithm,
        }),
        None => [Algorithm::Fugue, Algorithm::Rga].map(|algorithm| Pane {
            title: name(algorithm).to_owned(),
            owner: "Synced".to_owned(),
            document: document(first),
            algorithm,
        }),
    };
    let network = Network::new().tier(ids.iter().map(card)).link_all(&ids, &ids).keep_messages(1);
    Scene::new().with(network).with(trees(&panes)).conclusion(conclusion(
        algorithm,
        moment,
        differing.is_some(),
    ))
}

fn trees(panes: &[Pane<'_>; 2]) -> Diagram {
    let describe = |pane: &Pane<'_>| {
        let tombstones =
            pane.document.elements(pane.algorithm).iter().filter(|element| element.is_deleted).count();
        let noun = if tombstones == 1 { "tombstone" } else { "tombstones" };
        let text = quote(&pane.document.text(pane.algorithm), 60);
        format!("{}’s tree reads “{text}” and has {tombstones} {noun}", pane.title)
    };
    let height = HEADING_HEIGHT + tree::HEIGHT;
    let backward = typed_backward(panes);
    let sentences: Vec<String> = panes.iter().map(describe).chain(backward.clone()).collect();
    let mut diagram = Diagram::new(height + KEY_HEIGHT, sentences.join(". "));
    let key = match backward {
        Some(backward) => format!("Read left to right · Arcs: {backward}"),
        None => "Reading the boxes from left to right gives the text".to_owned(),
    };
    diagram.text((WIDTH / 2, height + KEY_HEIGHT / 2), Align::Center, Text::muted(key));
    diagram.line((WIDTH / 2, 0), (WIDTH / 2, height), Tone::Muted, true);
    for (pane, left) in panes.iter().zip([8, WIDTH - 8 - tree::WIDTH]) {
        let heading = fitted(
            &format!("{}, {}: ", pane.owner, name(pane.algorithm)),
            &pane.document.text(pane.algorithm),
            tree::WIDTH,
        );
        diagram.text((left + tree::WIDTH / 2, 7), Align::Center, heading);
        tree::draw(
            &mut diagram,
            (left, HEADING_HEIGHT),
            pane.document.elements(pane.algorithm),
            pane.algorithm,
        );
        if pane.algorithm == Algorithm::Rga && is_one_row_of_siblings(pane.document) {
            let key = Text::muted("timestamps, newest first");
            diagram.text((left + tree::WIDTH, HEADING_HEIGHT + tree::BOXES_HEIGHT - 10), Align::End, key);
        }
    }
    diagram
}

/// A clause that names the authors who typed backward in either tree, if any did.
fn typed_backward(panes: &[Pane<'_>; 2]) -> Option<String> {
    let mut authors = BTreeSet::new();
    for elements in panes.iter().map(|pane| pane.document.elements(pane.algorithm)) {
        authors.extend(tree::typed_backward(elements).map(|(_, next)| elements[next].id.replica));
    }
    let names: Vec<String> = authors.into_iter().map(|id| NAMES.of(id)).collect();
    match names.len() {
        0 => None,
        1 | 2 => Some(format!("{} typed backward", names.join(" and "))),
        _ => Some("All three typed backward".to_owned()),
    }
}

/// Whether RGA's tree is one run of text with single characters below it. Such a tree has timestamps, and room for a key below them.
fn is_one_row_of_siblings(document: &Document) -> bool {
    let elements = document.elements(Algorithm::Rga);
    let Some(parent) = elements.last().map(|last| last.inserted.left) else { return false };
    let count = elements.iter().rev().take_while(|element| element.inserted.left == parent).count();
    let stem = &elements[..elements.len() - count];
    count > 1
        && stem.windows(2).all(|pair| {
            pair[1].inserted.left == Some(pair[0].id)
                && (pair[0].id.replica, pair[0].is_deleted) == (pair[1].id.replica, pair[1].is_deleted)
        })
}

fn conclusion(algorithm: Algorithm, moment: &Moment<'_, CrdtText>, is_diverged: bool) -> Text {
    let document = moment.world.node(NodeId(0)).process.document();
    let (fugue, rga) = (document.elements(Algorithm::Fugue), document.elements(Algorithm::Rga));
    if is_diverged {
        Text::muted(format!("Not synced yet: each editor has its own {} tree", name(algorithm)))
    } else if fugue != rga && moment.ghost.is_interleaved(rga) {
        Text::new("RGA sorts siblings by timestamp, so the words interleave").tone(Tone::Bad)
    } else if fugue != rga {
        Text::new("Fugue orders siblings by author, RGA by timestamp")
    } else if fugue.iter().any(|element| element.is_deleted) {
        Text::new("A deleted character stays in the tree as a tombstone")
    } else {
        Text::muted(format!("The editors are in sync and use {}", name(algorithm)))
    }
}
