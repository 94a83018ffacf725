//! Tests that delayed events don't violate any invariant. The tests replay runs that once caused a violation, and
//! search for similar runs.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

use demos::conformance::cases;
use demos::demos::find_run;
use demos::explore::{Fault, Hint, RandomSearch};
use demos::figure::Settings;
use demos::player::{Player, safe_settings};

use crate::selected;

/// Restores a run from a shared link, with the lab panel open. Interventions are replayed as long as they remain
/// applicable.
fn played(id: &str, state: &str) -> Player {
    let figure = find_run(id).unwrap();
    let mut player = Player::new(figure, id, Settings::default(), None).unwrap();
    player.handle("lab", "");
    assert!(player.restore(&format!("demo:{id}:v={};{state}", figure.version())), "{state}");
    player
}

fn shows(player: &Player, region: &str, text: &str) -> bool {
    player.region(region).as_str().contains(text)
}

#[test]
fn a_paused_leader_sees_its_lease_expire_whichever_timer_is_fired() {
    let woken = "seed=1;reads=lease;scenario=write;at=54;do=14.293.o,20.350.z1,26.519.w65,52.824.w66-read,a1";
    for command in (30..=43).map(|message| format!("deliver:{message}")).chain(["hurry:1".to_owned()]) {
        let mut player = played("raft-log", woken);
        player.handle(&command, "");
        let mut has_read = false;
        for _ in 0..100 {
            player.handle("next", "");
            has_read |= shows(&player, "now", "the value is 1");
        }
        assert!(has_read && !shows(&player, "lamps", "broken"), "{command}");
    }
}

#[test]
fn an_old_response_is_not_mistaken_for_a_new_one() {
    let state = "seed=0;scenario=old-price;at=33;do=0.0.o,8.42.w4-sync,14.150.b8,c4,w3-raise,22.489.r4,w4-sync,32.596.g8";
    let player = played("zookeeper-reads", state);
    assert!(player.fragment().contains("g8"), "the held response is delivered: {}", player.fragment());
    assert!(!shows(&player, "lamps", "broken"));
}

/// The conformance suite injects stale messages with the same search settings. That check would prove little if the
/// demos went idle.
#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_demo_stays_busy_while_old_messages_arrive_again() {
    let faults = &[Fault::Request, Fault::Request, Fault::Lose, Fault::Reboot];
    let hint = Hint::NONE.with_faults(faults).with_stale_percent(100).with_quiet_max(80);
    let schedules = cases(4, 60);
    for figure in selected().filter_map(|entry| entry.run()) {
        let mut search =
            RandomSearch::new(figure, safe_settings(figure, &Settings::default()), hint, schedules);
        search.advance(usize::MAX);
        assert!(search.events() > 100 * schedules, "{} came to rest too soon", figure.info().id);
    }
}

#[test]
fn force_excuses_only_the_pod_that_it_was_used_on() {
    let state =
        "seed=0;proof=false;toleration=0;scenario=only-one;at=170;do=17.10012.o,w3-force,49.25000.p64";
    assert!(shows(&played("kubernetes", state), "lamps", "broken"));
}
