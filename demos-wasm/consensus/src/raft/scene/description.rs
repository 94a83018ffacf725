//! Describes the drawing for screen readers.

use super::tally::Tally;
use super::{Cluster, View, members, ring, slots, tokens};
use crate::raft::ghost::invariants::describe_violation;
use crate::raft::node::log::count;
use crate::raft::node::server::Server;
use demos_engine::names::capital;
use demos_engine::scene::drawing::Drawing;
use demos_engine::scene::duration;

pub(super) fn describe(drawing: &mut Drawing, cluster: &Cluster<'_>) {
    if members::is_contest(cluster) {
        drawing.describe(if cluster.leader().is_some() {
            "Only one candidate has won, because the majorities overlap"
        } else {
            "Two candidates use different configurations"
        });
    }

    for server in cluster.running() {
        let role = ring::role_name(cluster, server);
        let tally = Tally::of(cluster, server).map(|tally| format!(", {} {}", tally.count(), tally.unit()));
        let timer = ring::timer(cluster, server).filter(|_| cluster.view == View::Votes);
        let timer = timer.map(|(left, _)| format!(", {} left", duration(left)));
        let details: String = [tally, timer, log_summary(server)].into_iter().flatten().collect();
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

    for group in &cluster.groups {
        let title = format!("{} configuration", group.name);
        let voters = group.voters;
        let size = format!("{} of {}", group.majority(), voters.count());
        drawing.describe(format!("The {} is {voters}, with a majority of {size}", title.trim_start()));
    }

    if let Some(deletion) = slots::deletion(cluster) {
        drawing.describe(deletion);
    }
    if let Some(change) = members::rejected_change(cluster) {
        drawing.describe(format!("The leader rejected {change}"));
    }

    if let Some(violation) = cluster.ghost.breaches().first()
        && let Some(evidence) = describe_violation(cluster.ghost, violation.property())
    {
        drawing.describe(capital(evidence));
    }
}

fn log_summary(server: &Server) -> Option<String> {
    let last = server.log().last_index();
    let end = match server.log().get(last) {
        Some(entry) => tokens::entry_label(server, last, entry),
        None => server.log().snapshot().map(|_| "a snapshot".to_owned())?,
    };
    Some(format!(", log ends with {end} at index {last}, commit index {}", server.commit_index))
}
