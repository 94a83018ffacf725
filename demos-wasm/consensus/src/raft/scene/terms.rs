//! Marks that show the terms of a log's entries, so that color is not the only cue.
//!
//! A line divides a log wherever its term changes, and a label after the log names the term of its last entry. Logs
//! that conflict always end in different terms, by the Log Matching property. With manual elections, every entry shows
//! its own term instead, as in the figures of the Raft paper. So does every entry of a table with tall rows.

use super::{Cluster, Focus, tokens};
use crate::raft::node::log::Term;
use crate::raft::node::server::Server;
use demos_engine::scene::drawing::Token;

/// The heading of the column of labels.
pub(super) const HEADING: &str = "last";

/// Whether each entry shows its own term.
pub(super) fn are_in_cells(cluster: &Cluster<'_>) -> bool {
    cluster.focus == Focus::Terms || cluster.log.shows_manual_elections()
}

/// Whether the logs need marks: some entry is from a term after the first, and not every entry shows its own term.
/// An entry that has been compacted into a snapshot never shows its term.
pub(super) fn are_marked(cluster: &Cluster<'_>) -> bool {
    let has_snapshot = cluster.servers().any(|server| server.log().snapshot().is_some());
    (has_snapshot || !are_in_cells(cluster))
        && cluster.servers().any(|server| server.log().last_term() > Term(1))
}

/// The term of a server's last entry, such as `t2`.
pub(super) fn label(cluster: &Cluster<'_>, server: &Server) -> Option<Token> {
    let term = server.log().last_term();
    if term == Term(0) {
        return None;
    }
    Some(Token::note(format!("t{term}")).color(tokens::term_color(cluster, term)).durable().key("last term"))
}
