//! Tests liveness with nondefault options. `tests/liveness.rs` covers the defaults.

use crate::registered;
use demos_engine::explore::{RunLength, find_stall};
use demos_engine::figure::Settings;
use demos_engine::player::parse_settings;

fn claims_liveness(demo: &str, settings: &Settings) -> bool {
    registered(demo).open(settings).unwrap().cluster().liveness(0).is_some()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_cluster_recovers_with_each_extension() {
    for (demo, options) in [
        ("raft-election", "nodes=3;pre-vote=true"),
        ("raft-election", "nodes=4;check-quorum=true;no-op=true"),
        ("raft-election", "nodes=3;pre-vote=true;check-quorum=true"),
        ("raft-log", "reads=index"),
        ("raft-log", "reads=lease"),
        ("raft-membership", "timeout=150;change=joint"),
        ("raft-membership", "timeout=150;snapshot=2;pre-vote=true"),
    ] {
        for seed in 0..20 {
            let settings = Settings { seed, ..parse_settings(options) };
            assert!(claims_liveness(demo, &settings), "{demo} {options}");
            let stall = find_stall(registered(demo), &settings, RunLength::Short);
            assert_eq!(stall.map(|stall| stall.evidence), None, "{demo} {options}, seed {seed}");
        }
    }
}

#[test]
fn known_livelocks_claim_no_liveness() {
    for (demo, options) in [
        ("raft-election", "scenario=split-vote"),
        ("raft-election", "heartbeat=500"),
        ("raft-membership", "check-quorum=false"),
    ] {
        assert!(!claims_liveness(demo, &parse_settings(options)), "{demo} {options}");
    }
}
