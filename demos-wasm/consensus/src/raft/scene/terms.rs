//! Labels that name the terms of a log's entries, so that color is not the only cue.
//!
//! A table of logs has a column of labels wherever the term changes in any log. Entries before the first label are
//! from term 1.

use std::ops::RangeInclusive;

use super::{Cluster, Focus, tokens};
use crate::raft::node::log::{LogIndex, Term};
use crate::raft::node::server::Server;
use demos_engine::scene::drawing::Token;

/// The indexes in one column of a table. A column with several is folded.
pub(super) type Span = RangeInclusive<u32>;

/// The term of a server's entries in `span`, if it has any and they are all from one term.
fn term(server: &Server, span: &Span) -> Option<Term> {
    let log = server.log();
    let first = log.get(LogIndex(*span.start()))?;
    let last = log.get(log.last_index().min(LogIndex(*span.end())))?;
    (first.term == last.term).then_some(first.term)
}

/// Whether a column needs labels before it, because a log's term differs from that in the `previous` column.
pub(super) fn needs_labels(cluster: &Cluster<'_>, previous: Option<&Span>, span: &Span) -> bool {
    let has_changed = |server| {
        let before = previous.map_or(Some(Term(1)), |it| term(server, it));
        term(server, span).is_some_and(|it| Some(it) != before)
    };
    cluster.focus != Focus::Terms && cluster.servers().any(has_changed)
}

/// The label for a server's entries in `span`, such as `t2`.
pub(super) fn label(cluster: &Cluster<'_>, server: &Server, span: &Span) -> Option<Token> {
    let term = term(server, span)?;
    let label = Token::note(format!("t{term}")).color(tokens::term_color(cluster, term));
    Some(label.key(format!("term at {}", span.start())))
}
