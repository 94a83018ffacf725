//! Tests that partitions can include every node of a large cluster.

use demos_engine::explore::{CounterexampleSearch, Fault, Phase, StallConfig};
use demos_engine::player::{Player, parse_settings};
use demos_engine::sim::{Intervention, NodeId};

use crate::sampled_gossip::{GOSSIP, open_link, player};

/// Asserts that exactly the links between different groups are down, both in this player and in a player opened from
/// the run's shared link.
fn assert_partitioned(player: &Player, group: impl Fn(NodeId) -> u8) {
    for player in [player, &open_link(&format!("#{}", player.fragment()))] {
        let roster = player.run().roster();
        for (from, to) in roster.ids().flat_map(|from| roster.ids().map(move |to| (from, to))) {
            assert_eq!(player.run().links().get(from, to).up, group(from) == group(to), "{from} to {to}");
        }
    }
}

#[test]
fn any_node_can_be_isolated_and_one_undo_reverts_it() {
    for (nodes, isolated) in [(17, 17), (25, 3), (25, 17), (64, 64)] {
        let mut player = player(&format!("nodes={nodes}"));
        player.handle(&format!("isolate:{isolated}"), "");
        assert_partitioned(&player, |id| u8::from(id.number() == isolated));
        player.handle("undo", "");
        assert!(!player.run().links().any_broken());
    }
}

#[test]
fn an_even_split_of_sixty_four_nodes_fits_in_a_link() {
    let mut player = player("nodes=64");
    for (from, to) in (1..=64).flat_map(|from| (1..=64).map(move |to| (from, to))) {
        if from % 2 != to % 2 {
            player.handle(&format!("cut:{from}:{to}"), "");
        }
    }
    assert_partitioned(&player, |id| id.number() % 2);
}

#[test]
fn the_groups_of_the_lab_partition_a_small_cluster() {
    let mut player = player("nodes=5");
    player.handle("split:1", "");
    player.handle("partition:groups", "");
    assert_partitioned(&player, |id| id.number() % 2);
}

#[test]
fn a_released_partition_keeps_later_nodes_in_the_first_group() {
    let mut player = player("");
    assert!(player.restore("demo:gossip:seed=0;nodes=25;scenario=start;v=1;at=26;do=25.0.p4"));
    assert_partitioned(&player, |id| u8::from(id.number() == 2));
}

#[test]
fn searches_isolate_nodes_after_the_sixteenth() {
    let isolates_late_node = |seed: u64| {
        // With a fanout of 0, every schedule stalls. Shrinking is disabled so that the counterexample keeps all of its
        // faults.
        let config = StallConfig::new(1).with_faults(&[Fault::Isolate; 4]).with_shrink_limit(0);
        let settings = parse_settings(&format!("nodes=25;fanout=0;seed={seed}"));
        let mut search = CounterexampleSearch::liveness(GOSSIP, settings, config).unwrap();
        while search.advance(1_000).phase == Phase::Searching {}
        let is_late_cut = |what| matches!(what, Intervention::Cut(from, to) if from.0 >= 16 && to.0 >= 16);
        search.found().unwrap().deeds.iter().any(|action| is_late_cut(action.what))
    };
    assert!((0..10).any(isolates_late_node));
}

#[test]
fn the_groups_of_the_lab_hold_nodes_after_the_sixteenth() {
    let mut player = player("nodes=25");
    player.handle("split:1", "");
    player.handle("group:24", "2");
    player.handle("partition:groups", "");
    assert_partitioned(&player, |id| if id.number() == 25 { 2 } else { id.number() % 2 });
}
