//! Deadlines end voting automatically, even if nobody writes and the leader is gone.

use aegis_simulation::cluster::Cluster;

use crate::support::begun;

/// Opens `prop_1` for four seconds, and lets three of five agents approve it.
fn approved_in_time() -> Cluster {
    let mut cluster = begun(Cluster::of(3));
    let terms = cluster.open(1, "Soon", 4);
    for voter in 1..=3 {
        cluster.vote(1, &terms, voter, "for").is(201);
    }
    cluster
}

/// Checks that every running node has closed the proposal as approved, once and at the same time.
fn assert_closed(cluster: &mut Cluster) {
    let mut moments = Vec::new();
    for node in cluster.running() {
        let body = cluster.shown(node, "/proposals/prop_1", |it| it["status"] == "approved");
        assert_eq!(body["votes"]["total"], 3, "{body}");
        moments.push(body["closed_at"].as_str().unwrap().to_owned());
        let audit = cluster.get(node, "/audit?limit=1000").is(200);
        let entries = audit["entries"].as_array().unwrap().iter();
        assert_eq!(entries.filter(|it| it["kind"] == "closing").count(), 1, "{audit}");
    }
    moments.dedup();
    assert_eq!(moments.len(), 1, "{moments:?}");
}

#[test]
fn a_proposal_closes_at_its_deadline_on_every_node_without_a_write() {
    assert_closed(&mut approved_in_time());
}

#[test]
fn a_proposal_closes_at_its_deadline_even_if_the_leader_has_died() {
    let mut cluster = approved_in_time();
    cluster.kill(1);
    assert_closed(&mut cluster);
    cluster.start_all();
    assert_closed(&mut cluster);
}
