//! Tests of clients, sessions, and reads (dissertation chapter 6).

use super::*;
use crate::raft::node::Command;
use crate::raft::node::client::Client;
use crate::raft::node::config::{Additions, Reads, Rules};
use demos_engine::check::linearizability::Outcome;
use demos_engine::figure::{Entry as Registered, Settings};
use demos_engine::player::Player;

const C1: NodeId = NodeId::client(0);

fn client() -> Member {
    Member::Client(Client::new(C1, Rc::new(Config { tries: 3, ..Config::new(3) })))
}

fn read() -> Operation {
    Operation::read(X)
}

fn request(serial: u32) -> Message {
    Message::Request { serial, operation: read() }
}

#[test]
fn a_retry_reuses_its_serial_number_and_a_new_request_does_not() {
    let mut client = client();
    let effects = step(&mut client, Event::Command(Command::Operate(read())));
    assert_eq!(sent(&effects), [(S1, request(1))]);
    assert_eq!(
        sent(&fire_timer(&mut client, Timer::Retry)),
        [(S2, request(1))],
        "another server, the same number"
    );
    let outcome = Outcome::Saw(Value(0));
    let effects = receive(&mut client, S1, Message::Response { serial: 1, outcome });
    assert_eq!(replies(&effects), [Reply::Ended { serial: 1, outcome }], "a late answer is an answer");
    let effects = step(&mut client, Event::Command(Command::Operate(read())));
    assert_eq!(sent(&effects), [(S2, request(2))]);
}

#[test]
fn a_member_is_a_server_or_a_client() {
    let client = client();
    let server = server(Config::new(3), &[], 0);
    assert!(client.client().is_some() && client.server().is_none());
    assert!(server.server().is_some() && server.client().is_none());
}

#[test]
fn a_client_that_gives_up_reports_an_unknown_outcome() {
    let mut client = client();
    step(&mut client, Event::Command(Command::Operate(read())));
    let busy = step(&mut client, Event::Command(Command::Operate(read())));
    assert_eq!(replies(&busy), [Reply::Busy]);
    fire_timer(&mut client, Timer::Retry);
    fire_timer(&mut client, Timer::Retry);
    let effects = fire_timer(&mut client, Timer::Retry);
    assert_eq!(replies(&effects), [Reply::Ended { serial: 1, outcome: Outcome::Unknown }]);
    let late = Message::Response { serial: 1, outcome: Outcome::Done };
    assert_eq!(receive(&mut client, S1, late), [], "it is told nothing more");
}

#[test]
fn a_client_follows_a_redirect_from_the_server_it_contacted_last() {
    let mut client = client();
    step(&mut client, Event::Command(Command::Operate(read())));
    let redirect = |leader| Message::Redirect { serial: 1, leader };
    assert_eq!(sent(&receive(&mut client, S1, redirect(None))), [], "the timer will tell");
    assert_eq!(sent(&receive(&mut client, S1, redirect(Some(S3)))), [(S3, request(1))]);
    assert_eq!(sent(&receive(&mut client, S1, redirect(Some(S2)))), [], "a late one");
}

#[test]
fn a_restarted_client_does_not_use_a_number_again() {
    let mut client = client();
    step(&mut client, Event::Command(Command::Operate(read())));
    let mut back = client.recover(&client.disk());
    let effects = step(&mut back, Event::Command(Command::Operate(read())));
    assert_eq!(sent(&effects), [(S1, request(2))]);
}

fn reads(reads: Reads) -> Config {
    let additions = Additions { no_op: true, ..Additions::default() };
    Config { reads, additions, ..Config::new(5) }
}

/// Returns the outcomes of the client responses among `effects`.
fn response_outcomes(effects: &[Effect<Member>]) -> Vec<Outcome> {
    let outcomes = sent(effects).into_iter().filter_map(|(_, message)| match message {
        Message::Response { outcome, .. } => Some(outcome),
        _ => None,
    });
    outcomes.collect()
}

/// Returns S1 as the leader of term 2, in its first heartbeat round. Two older entries and the leader's no-op entry are
/// committed.
fn ready(config: Config) -> Member {
    let mut member = leader(config, &[1, 1], 1);
    for follower in [S2, S3] {
        receive(&mut member, follower, matches(2, 3, 1));
    }
    assert_eq!(raft(&member).commit_index, LogIndex(3));
    member
}

#[test]
fn a_read_waits_for_an_entry_of_the_leaders_term() {
    let mut member = leader(reads(Reads::Index), &[1, 1], 1);
    receive(&mut member, C1, request(1));
    for follower in [S2, S3] {
        let effects = receive(&mut member, follower, matches(2, 2, 2));
        assert_eq!(response_outcomes(&effects), [], "confirmed, but what is committed isn't known yet");
    }
    receive(&mut member, S2, matches(2, 3, 2));
    assert_eq!(response_outcomes(&receive(&mut member, S3, matches(2, 3, 2))), [Outcome::Saw(Value(2))]);
}

#[test]
fn a_read_is_confirmed_only_by_a_round_that_began_after_it_came() {
    let mut member = ready(reads(Reads::Index));
    fire_timer(&mut member, Timer::Heartbeat);
    let effects = receive(&mut member, C1, request(1));
    assert_eq!(response_outcomes(&effects), []);
    assert_eq!(sent(&effects).len(), 4, "a round begins at once");
    for follower in [S2, S3] {
        assert_eq!(
            response_outcomes(&receive(&mut member, follower, matches(2, 3, 2))),
            [],
            "the heartbeat before it"
        );
    }
    assert_eq!(response_outcomes(&receive(&mut member, S2, matches(2, 3, 3))), [], "two of five");
    assert_eq!(response_outcomes(&receive(&mut member, S3, matches(2, 3, 3))), [Outcome::Saw(Value(2))]);
}

#[test]
fn rejecting_an_old_heartbeat_confirms_no_round_of_a_reelected_leader() {
    let mut follower = server(reads(Reads::Index), &[1, 1], 2);
    let mut old = append(1, (2, 1), &[], 0);
    if let Message::AppendEntries(entries) = &mut old {
        entries.round = Round(9);
    }
    let refusal = sent(&receive(&mut follower, S1, old)).remove(0).1;
    assert_eq!(refusal.term(), Term(2), "the term that S1 leads by now");
    let mut member = ready(reads(Reads::Index));
    receive(&mut member, S2, refusal.clone());
    receive(&mut member, S3, refusal);
    assert_eq!(response_outcomes(&receive(&mut member, C1, request(1))), []);
    assert_eq!(raft(&member).confirmed_round(), Round(1));
}

#[test]
fn without_the_round_a_read_is_answered_at_once() {
    let rules = Rules { read_confirmation: false, ..Rules::ALL };
    let mut member = ready(Config { rules, ..reads(Reads::Index) });
    assert_eq!(response_outcomes(&receive(&mut member, C1, request(1))), [Outcome::Saw(Value(2))]);
}

#[test]
fn a_lease_begins_with_the_round_that_confirms_it_and_ends_with_its_timer() {
    let mut member = ready(reads(Reads::Lease));
    assert!(raft(&member).holds_lease(), "the first round is confirmed");
    assert_eq!(response_outcomes(&receive(&mut member, C1, request(1))), [Outcome::Saw(Value(2))]);
    fire_timer(&mut member, Timer::Heartbeat);
    assert!(raft(&member).holds_lease(), "the next one is on its way, the old one still holds");
    fire_timer(&mut member, Timer::Lease);
    assert!(!raft(&member).holds_lease());
    for follower in [S2, S3] {
        receive(&mut member, follower, matches(2, 3, 2));
    }
    assert!(raft(&member).holds_lease());
    fire_timer(&mut member, Timer::NextLease);
    assert!(!raft(&member).holds_lease());
    let effects = receive(&mut member, C1, request(2));
    assert_eq!(response_outcomes(&effects), [], "without a lease, a round");
}

#[test]
fn an_unconfirmed_lease_is_not_restarted_in_place_of_the_valid_one() {
    let mut member = ready(reads(Reads::Lease));
    for _ in 0..3 {
        fire_timer(&mut member, Timer::Heartbeat);
        assert!(raft(&member).holds_lease(), "nobody answers, and the first lease hasn't ended");
    }
}

#[test]
fn a_lease_is_shorter_than_the_election_timeout_by_the_drift_bound() {
    let config = Config { clock_drift_bound: 150, ..reads(Reads::Lease) };
    assert_eq!(config.lease(), 100, "of 150 ms");
    let rules = Rules { lease_drift_bound: false, ..Rules::ALL };
    assert_eq!(Config { rules, ..config }.lease(), 150);
}

#[test]
fn after_timeout_now_no_lease_holds_even_if_the_transfer_is_given_up() {
    let mut member = ready(reads(Reads::Lease));
    step(&mut member, Event::Command(Command::Transfer(S2)));
    fire_timer(&mut member, Timer::Transfer);
    assert!(raft(&member).is_leader());
    assert!(!raft(&member).holds_lease(), "the message may still arrive");
}

#[test]
fn linearizability_is_shown_as_undecided_with_too_many_concurrent_operations() {
    let figure = &Registered::<crate::raft::demo::RaftLog>::NEW;
    let indicators_after = |writes: usize| {
        let mut player = Player::new(figure, "raft-log", Settings::default(), None).unwrap();
        player.handle("lab", "");
        let indicators = player.region("lamps").into_string();
        assert!(indicators.contains("Linearizability") && !indicators.contains("decided"), "{indicators}");
        // Submit writes directly to every server. Only the leader accepts them.
        for server in 1..=3 {
            for _ in 0..writes {
                player.handle(&format!("write:{server}"), "");
            }
        }
        for _ in 0..400 {
            player.handle("next", "");
        }
        player.region("lamps").into_string()
    };
    let indicators = indicators_after(3);
    assert!(!indicators.contains("decided"), "{indicators}");
    let indicators = indicators_after(70);
    assert!(indicators.contains("<li class=\"lamp undecided\""), "{indicators}");
    let words = "Linearizability: undecided (too many concurrent operations on x)";
    assert!(indicators.contains(words), "{indicators}");
    assert_eq!(indicators.matches("lamp undecided").count(), 1, "the others are: {indicators}");
}
