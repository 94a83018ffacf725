//! Once faults stop, every simulated demo makes progress within its stated time bound.

use demos::explore::{RunLength, find_stall};
use demos::figure::{REGISTRY, Settings, find_run};
use demos::shell::sound_settings;

fn assert_live(id: &str) {
    let figure = find_run(id).unwrap();
    let mut settings = sound_settings(figure, &Settings::default());
    assert!(figure.open(&settings).unwrap().cluster().liveness(0).is_some(), "{id} has no liveness property");
    for (length, schedules) in [(RunLength::Short, 200), (RunLength::Long, 12)] {
        for seed in 0..schedules {
            settings.seed = seed;
            if let Some(stall) = find_stall(figure, &settings, length) {
                panic!(
                    "{id}, seed {seed}, {length:?}: expected that {}, but {}",
                    stall.claim, stall.evidence
                );
            }
        }
    }
}

macro_rules! live {
    ($($demo:ident),*) => {
        $(#[test]
        fn $demo() {
            assert_live(&stringify!($demo).replace('_', "-"));
        })*

        #[test]
        fn every_simulated_demo_is_checked() {
            let checked = [$(stringify!($demo).replace('_', "-")),*];
            let simulated = REGISTRY.iter().filter(|entry| entry.run().is_some());
            assert_eq!(simulated.map(|entry| entry.info().id).collect::<Vec<_>>(), checked);
        }
    };
}

live!(
    raft_election,
    raft_log,
    raft_membership,
    paxos,
    leader_election,
    lock,
    etcd,
    zookeeper,
    zookeeper_reads,
    kubernetes,
    uncertain_call,
    failure_detector,
    cap,
    replication,
    version_vectors,
    quorum,
    crdt,
    crdt_text
);
