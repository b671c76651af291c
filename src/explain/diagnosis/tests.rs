//! The findings that real nodes cannot cause in a short test. `tests/it/doctor.rs` causes the others.

use serde_json::json;

use super::*;

/// Returns the problems of three voting nodes and a learner, after `change` has changed their readings.
fn problems(change: impl FnOnce(&mut [NodeReading])) -> Vec<String> {
    let members = (1..=4).map(|id| {
        json!({"id": id, "name": format!("node-{id}"), "role": if id < 4 { "voter" } else { "learner" },
            "state": "following", "api_address": "h:1", "lag": 0})
    });
    let status = json!({
        "cluster_id": "c", "cluster_name": "demo", "incarnation": 0, "node_id": 1, "role": "leader", "leader": 1,
        "term": 1, "last_index": 1, "applied_index": 1, "members": members.collect::<Vec<_>>(), "proposals": {},
        "version": "1", "alarms": [],
    });
    let healthy = "# HELP x\naegis_disk_free_bytes 9e12\naegis_disk_full_timestamp_seconds 0\n\
                   aegis_setting{key=\"raft.election_timeout_ms_min\"} 300\naegis_peer_round_trip_seconds{peer=\"3\"} NaN";
    let nodes = (1..=4).map(|id| NodeReading {
        id,
        name: format!("node-{id}"),
        version: "1".to_owned(),
        metrics: diagnosed_metrics(healthy),
        ..NodeReading::default()
    });
    let mut nodes: Vec<_> = nodes.collect();
    change(&mut nodes);
    let examination = Examination {
        status: &serde_json::from_value(status).unwrap(),
        nodes: &nodes,
        unreachable: &BTreeMap::new(),
        now: Timestamp::from_second(1_800_000_000).unwrap(),
    };
    let found = examination.diagnose().findings.into_iter();
    found.map(|finding| finding.problem).collect()
}

fn with_metrics(metrics: &str) -> Vec<String> {
    problems(|nodes| nodes[0].metrics.extend(diagnosed_metrics(metrics)))
}

#[test]
fn different_versions_are_listed_with_their_nodes() {
    assert_eq!(
        problems(|nodes| nodes[1].version = "2".to_owned()),
        ["the nodes run different versions: 1 on node-1, node-3, node-4; 2 on node-2"]
    );
}

#[test]
fn a_disk_that_is_full_within_a_week_is_found() {
    assert_eq!(
        with_metrics("aegis_disk_full_timestamp_seconds 1800216000"),
        ["if its disk keeps filling as fast, it is full in 2.5 days"]
    );
    assert!(with_metrics("aegis_disk_full_timestamp_seconds 1801000000").is_empty());
}

#[test]
fn only_round_trips_between_voting_nodes_need_a_longer_election_timeout() {
    assert_eq!(
        with_metrics("aegis_peer_round_trip_seconds{peer=\"2\"} 0.08"),
        [
            "its election timeout of 300 ms is too short for round trips of 80 ms and synced writes of 0 ms"
        ]
    );
    assert!(with_metrics("aegis_peer_round_trip_seconds{peer=\"4\"} 0.08").is_empty());
}
