//! The answer to a failed write says whether it may take effect, and how to repeat it.

use aegis_simulation::cluster::{Cluster, proposal};
use aegis_simulation::protocol::Disk;
use serde_json::json;

use crate::support::{begun, seconds};

#[test]
fn a_ballot_that_validators_hold_is_in_doubt_and_a_proposal_is_not() {
    let cluster = &mut begun(Cluster::with_committee());
    let terms = cluster.propose(1, "Roof");
    cluster.kill(2);
    cluster.kill(3);
    cluster.run_for(seconds(8));
    let held = cluster.vote(1, &terms, 1, "for").is(504);
    assert_eq!((&held["may_take_effect"], &held["reason"]), (&json!(true), &json!("ballot_held")));
    assert_eq!(cluster.post(1, "/proposals", &proposal("Door", 600)).is(503)["may_take_effect"], false);

    cluster.start(2);
    cluster.start(3);
    cluster.ready();
    cluster.shown(1, "/proposals/prop_1/votes", |listed| listed["votes"][0]["vote"] == "for");
    assert_eq!(cluster.list("/proposals", "proposals").len(), 1);
}

#[test]
fn a_write_without_a_key_is_repeated_with_the_key_from_its_answer() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.lead(1);
    let fail = |cluster: &mut Cluster, path, body| {
        for node in [2, 3] {
            cluster.set_disk(node, Disk::Throttled(seconds(6)));
        }
        let problem = cluster.post(1, path, body).is(504);
        for node in [2, 3] {
            cluster.set_disk(node, Disk::Fast);
        }
        cluster.run_for(seconds(30));
        cluster.lead(1);
        assert_eq!(problem["may_take_effect"], true);
        problem
    };
    let (document, grant) = (proposal("Roof", 600), json!({"agent_id": "a1"}));
    let problem = fail(cluster, "/proposals", &document);
    assert_eq!(cluster.list("/proposals", "proposals").len(), 1);
    cluster.try_post(2, "/proposals", problem["idempotency_key"].as_str(), &document).unwrap().is(201);
    assert_eq!(cluster.list("/proposals", "proposals").len(), 1);

    let problem = fail(cluster, "/tokens", &grant);
    assert!(problem["idempotency_key"].is_null(), "{problem}");
    assert!(problem["detail"].as_str().unwrap().contains("issues another one"), "{problem}");
}
