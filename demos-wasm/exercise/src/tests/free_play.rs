//! What the player offers to a reader who controls the cluster.

use demos_engine::figure::Demo;
use demos_engine::sim::NodeId;
use serde_json::json;

use super::counter::{Flaws, with};
use crate::model;
use crate::simulation::Simulation;
use crate::simulation::demo::Exercise;

#[test]
fn a_node_offers_no_request_before_it_has_started() {
    with(Flaws::default(), json!([]), || {
        let test = &model::tests()[0];
        let offers = |run: &Simulation| Exercise.requests(run.world(), NodeId(0)).len();

        assert_eq!(offers(&Simulation::new(test, 0)), 0);
        assert_eq!(offers(&Simulation::started(test, 0)), 1);
    });
}
