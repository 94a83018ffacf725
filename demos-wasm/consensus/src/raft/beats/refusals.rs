//! The beat that says who denied a candidate a vote or a pre-vote, and why.

use super::Topic;
use crate::beats::Step;
use crate::raft::node::Member;
use crate::raft::node::message::Message;
use crate::raft::node::server::Server;
use crate::raft::scene::members::has_missed_its_removal;
use demos_engine::prelude::Beat;
use demos_engine::sim::World;

/// The beat of a request for a vote or a pre-vote that `voter` denies or ignores, such as "S1 is denied a vote by S2:
/// S1’s log is behind". Voters with the same reason share one sentence. A removed candidate gets no beat.
pub(super) fn beat(
    world: &World<Member>,
    step: &Step<'_, Member>,
    before: &Server,
    voter: &Server,
) -> Option<Beat> {
    let (Message::RequestVote { term, last_log_term, last_log_index, .. }
    | Message::RequestPreVote { term, last_log_term, last_log_index }) = *step.received?
    else {
        return None;
    };
    // `grants` matches only real votes. A granted pre-vote is handled at the end.
    if step.sent.is_some_and(Message::grants)
        || has_missed_its_removal(world, world.node(step.from).process.server()?)
    {
        return None;
    }

    let rules = voter.config.rules;
    let is_pre_vote = matches!(step.received?, Message::RequestPreVote { .. });
    let is_behind = (is_pre_vote || rules.up_to_date_check)
        && !voter.log().is_at_most_as_up_to_date_as(last_log_term, last_log_index);

    // The first wording identifies the beat, and the second follows the voters' names.
    let candidate = step.from;
    let (reason, shown_reason) = if is_behind {
        // A voter checks the term first, so a stale term must be named even if the log is behind too.
        let what = if term < voter.term() { "term and log are" } else { "log is" };
        ("its log is behind".to_owned(), format!("{candidate}’s {what} behind"))
    } else if term < voter.term() {
        ("its term is stale".to_owned(), format!("{candidate}’s term is stale"))
    } else if let Some(rival) = voter.persistent.voted_for
        && !is_pre_vote
        && step.sent.is_some()
    {
        // The voter replied, so it didn't ignore the request. Without the one-vote rule, it refuses only if it is a
        // candidate or a leader itself.
        let spent = format!("it already went to {rival}");
        let shown = if rules.one_vote_per_term { spent.clone() } else { "they are rivals".to_owned() };
        (spent, shown)
    } else {
        ("a leader was just active".to_owned(), "a leader was just active".to_owned())
    };

    let denial = format!("{candidate} is denied a {}", if is_pre_vote { "pre-vote" } else { "vote" });
    let beat = Topic::Cluster.beat(format!("{denial}: {reason}"));

    // The steps of published scripts count a beat for a granted pre-vote, so it stays, but is hidden.
    if matches!(step.sent, Some(Message::PreVote { granted: true, .. })) {
        return Some(beat.shown_as(""));
    }

    // The episode replaces `{}` with the voters' names. Published scripts count no beat for a leader's refusal, so that
    // only adds a name to another voter's beat.
    let beat = beat.shown_as(format!("{denial} by {{}}: {shown_reason}")).naming(voter.id);
    Some(if before.is_leader() { beat.without_place() } else { beat })
}
