//! Describes the drawing for screen readers.

use super::members::Group;
use super::tally::Tally;
use super::{Cluster, facts, ring, tokens};
use crate::demos::raft::figures::ELECTION;
use crate::demos::raft::invariants::breach;
use crate::demos::raft::log::count;
use crate::demos::raft::server::Server;
use crate::names::capital;
use crate::scene::drawing::Drawing;
use crate::scene::duration;

pub(super) fn describe(drawing: &mut Drawing, cluster: Cluster<'_>, groups: &[Group]) {
    for server in cluster.running() {
        let role = ring::role_name(cluster, server);
        let tally = Tally::of(cluster, server).map(|tally| format!(", {}", tally.label()));
        let timer = cluster.events.countdown(server.id, ELECTION).filter(|_| cluster.is_about_votes());
        let timer = timer.map(|(left, _)| format!(", {} left", duration(left)));
        let details: String = [tally, timer, log(server)].into_iter().flatten().collect();
        drawing.describe(format!("{}: {role} in term {}{details}", server.id, server.term()));
    }
    if cluster.last_index().0 > 0 {
        drawing.describe(format!("The cluster has committed {}", count(cluster.ghost.committed().len())));
    }
    for id in cluster.world.ids() {
        if let Some((request, status, _)) = ring::latest_request(cluster, id) {
            drawing.describe(format!("{id} requested {request}: {status}"));
        }
    }
    for group in groups {
        drawing.describe(format!(
            "The {} is {}, with a majority of {}",
            group.title(),
            group.voters,
            group.size()
        ));
    }
    for kind in [facts::DELETED, facts::REJECTED] {
        if let Some(fact) = cluster.since_last_append(kind).next() {
            drawing.describe(format!("{} {kind} {}", fact.node, fact.text));
        }
    }
    if let Some(evidence) =
        cluster.ghost.breaches().first().and_then(|it| breach(cluster.ghost, it.property()))
    {
        drawing.describe(capital(evidence));
    }
}

fn log(server: &Server) -> Option<String> {
    let last = server.log().last_index();
    let end = match server.log().get(last) {
        Some(entry) => tokens::entry_label(server, last, entry),
        None => server.log().snapshot().map(|_| "a snapshot".to_owned())?,
    };
    Some(format!(", log ends with {end} at index {last}, commit index {}", server.commit_index))
}
