//! Leaders that are cut off, paused or distrusted, or whose clocks are wrong.

use aegis_simulation::cluster::{Cluster, PEER_PORT, proposal};
use aegis_simulation::lies::decline;
use aegis_simulation::order::Declined;
use aegis_simulation::protocol::Disk;
use aegis_simulation::world::Obstacle;
use serde_json::{Value, json};

use crate::support::{HOUR_MS, WITNESS, assert_tables_agree, begun, seconds, set_seated};

const RESULTS: &str = "/proposals/prop_1/results";

/// Sends a request again and again. Fails unless it succeeds within this many seconds.
#[track_caller]
fn assert_written_within(cluster: &mut Cluster, id: u64, limit_s: u64, path: &str, body: &Value) {
    let began = cluster.world.now();
    cluster.until("the node takes a write", |cluster| {
        (cluster.try_post(id, path, None, body)?.status < 300).then_some(())
    });
    let took = cluster.world.now() - began;
    assert!(took <= seconds(limit_s), "it took {took:?}");
}

/// Only the leader knows the state of its followers, but every node must be able to show it.
#[test]
fn every_node_shows_the_state_of_the_members() {
    let mut cluster = begun(Cluster::of(3));
    for id in cluster.ids() {
        cluster.shown(id, "/status", |status| {
            let members = status["members"].as_array().unwrap().iter();
            let states = Value::from_iter(members.map(|it| json!([it["state"], it["lag"]])));
            states == json!([["leading", 0], ["following", 0], ["following", 0]])
        });
    }
}

#[test]
fn the_first_node_of_a_new_cluster_misses_only_the_other_nodes() {
    let mut cluster = Cluster::of(3);
    cluster.start(1);
    cluster.until("the node answers", |cluster| cluster.status(1));
    cluster.finding("no_leader");
    let report = cluster.doctor().to_string();
    assert!(!report.contains("level_kept_back"), "{report}");
}

#[test]
fn impossible_leadership_transfers_are_refused() {
    let mut cluster = begun(Cluster::of(3));
    for to in [json!(9), json!(0), json!(-1), json!("2"), json!(null)] {
        let answer = cluster.post(1, "/cluster/transfer-leader", &json!({"to": to}));
        assert_eq!(answer.status / 100, 4, "{to}: {answer:?}");
    }
    cluster.kill(2);
    cluster.shown(1, "/status", |it| it["members"][1]["state"] == "silent");
    let answer = cluster.post(1, "/cluster/transfer-leader", &json!({"to": 2}));
    assert!(answer.status >= 400, "{answer:?}");
    assert_eq!(cluster.leader(), 1);
}

#[test]
fn a_partitioned_leader_accepts_no_write_and_serves_no_stale_read() {
    let mut cluster = begun(Cluster::of(3));
    let terms = cluster.propose(1, "Roof");
    let [cut, other] = [1, 2].map(|voter| Cluster::signed(voter, &cluster.claims(&terms, voter, "for")));
    let cuts = [(1, 2), (2, 1), (1, 3), (3, 1)].map(|(from, to)| Obstacle::Cut(from, to));
    for obstacle in cuts {
        cluster.world.network.add(obstacle);
    }
    let write = cluster.send(1, "/votes", None, &cut);
    cluster.get(1, RESULTS).is(503);
    // The write may have reached a log. So its outcome is unknown, and the answer says so.
    cluster.answer(write).unwrap().is(504);
    assert!(cluster.get_stale(1, RESULTS).is_some(), "a stale read was refused");

    cluster.post(2, "/votes", &other).is(201);
    cluster.get(1, RESULTS).is(503);
    for obstacle in cuts {
        cluster.world.network.remove(obstacle);
    }
    cluster.node_ready(1);
    cluster.post(1, "/votes", &cut).is(201);
    assert_eq!(cluster.get(1, RESULTS).is(200)["results"]["total_votes"], 2);
    assert_tables_agree(&mut cluster);
}

#[test]
fn a_paused_leader_serves_no_stale_read_after_it_continues() {
    let mut cluster = begun(Cluster::of(3));
    let terms = cluster.propose(1, "Roof");
    cluster.set_paused(1, true);
    let vote = Cluster::signed(1, &cluster.claims(&terms, 1, "for"));
    assert_written_within(&mut cluster, 2, 5, "/votes", &vote);
    // The node hears from its clients first, and still believes that it leads.
    let cuts = [2, 3].map(|from| Obstacle::Cut(from, 1));
    for obstacle in cuts {
        cluster.world.network.add(obstacle);
    }
    cluster.set_paused(1, false);
    cluster.get(1, RESULTS).is(503);
    for obstacle in cuts {
        cluster.world.network.remove(obstacle);
    }
    let read = cluster.until("the node serves reads", |it| it.try_get(1, RESULTS).filter(|it| it.status == 200));
    assert_eq!(read.body["results"]["total_votes"], 1);
    cluster.vote(1, &terms, 2, "for").is(201);
    assert_tables_agree(&mut cluster);
}

/// A vote is overdue while no leader could end it. The seats that still run must not blame node 1.
fn survives_outage(begin: fn(&mut Cluster)) {
    let mut cluster = Cluster::with_committee();
    cluster.set("committee.complaint_ms", 5_000);
    cluster.begin();
    cluster.open(1, "Overdue", 2);
    begin(&mut cluster);
    cluster.run_for(seconds(14));
    for id in cluster.ids() {
        cluster.set_disk(id, Disk::Fast);
    }
    cluster.start_all();
    cluster.certificate(3, "prop_1");
    cluster.lead(1);
}

#[test]
fn a_dead_leader_is_not_distrusted_while_no_other_can_be_elected() {
    survives_outage(|cluster| {
        cluster.kill(1);
        cluster.kill(2);
    });
    survives_outage(|cluster| {
        cluster.kill(1);
        cluster.set_disk(2, Disk::Stalled);
    });
}

#[test]
fn a_leader_is_not_distrusted_for_the_disks_of_its_followers() {
    survives_outage(|cluster| {
        cluster.set_disk(2, Disk::Stalled);
        cluster.set_disk(3, Disk::Stalled);
    });
}

#[test]
fn writes_resume_after_the_clock_of_the_leader_was_ahead() {
    let mut cluster = begun(Cluster::of(3));
    cluster.kill(3);
    cluster.set_clock(1, HOUR_MS.cast_signed());
    let _write = cluster.send(1, "/proposals", None, &proposal("From the future", 60));
    cluster.run_for(seconds(3));
    cluster.set_clock(1, 0);
    assert_written_within(&mut cluster, 2, 10, "/proposals", &proposal("Now", 60));
    cluster.settled();
    let status = cluster.status(2).unwrap();
    assert!(status["ledger_time"].as_str().unwrap().starts_with("2030-01-01T00:00"), "{status}");
}

#[test]
fn a_leader_is_not_blamed_if_the_only_other_voter_has_a_slow_clock() {
    let mut cluster = begun(Cluster::with_committee());
    cluster.open(1, "Overdue", 5);
    cluster.settled();
    cluster.kill(3);
    cluster.set_clock(2, -10_000);
    cluster.run_for(seconds(35));
    cluster.set_clock(2, 0);
    assert_eq!(cluster.metric(WITNESS, "aegis_nodes_distrusted"), Some(0));
    cluster.certificate(2, "prop_1");
}

/// Only the distrusted node has the longest log, so only it could win an election.
#[test]
fn the_doctor_does_not_count_on_a_distrusted_node() {
    let mut cluster = Cluster::with_committee();
    cluster.set("committee.complaint_ms", 2_000);
    set_seated(&cluster, 1, false);
    cluster.begin();
    decline(&mut cluster, 1, Declined::ballots(1));
    let terms = cluster.propose(2, "Dropped");
    cluster.vote(2, &terms, 1, "for");
    cluster.raises(3, "distrusted_node");
    cluster.lead(2);
    let summary = cluster.doctor()["summary"].to_string();
    assert!(!summary.contains("survives the loss of one node"), "{summary}");

    cluster.kill(3);
    cluster.fill(2, 2);
    cluster.kill(2);
    cluster.start(3);
    let remedy = cluster.finding("no_leader")["remedy"].to_string();
    let first_command = remedy.split('`').nth(1);
    assert_eq!(first_command, Some("aegis committee trust 1"), "{remedy}");
    cluster.cli("committee trust 1");
    assert_written_within(&mut cluster, 3, 10, "/proposals", &proposal("Again", 60));
}

#[test]
fn a_leader_that_no_other_voter_reaches_hands_over() {
    for obstacle in [Obstacle::ClosedPort(1, PEER_PORT), Obstacle::SilentPort(1, PEER_PORT)] {
        let mut cluster = begun(Cluster::of(3));
        cluster.world.network.add(obstacle);
        cluster.run_for(seconds(10));
        cluster.fill(2, 1);
    }
}

#[test]
fn a_node_that_is_cut_off_is_replaced_although_it_is_the_first_endpoint() {
    let mut cluster = begun(Cluster::of(3));
    let new = cluster.add_node("--replaces 1");
    cluster.start(new);
    for other in [2, 3, new] {
        cluster.world.network.add(Obstacle::Cut(1, other));
        cluster.world.network.add(Obstacle::Cut(other, 1));
    }
    cluster.run_for(seconds(5));
    // The node never learns that it is removed.
    for _ in 0..2 {
        let said = cluster.cli_ok("cluster replace 1 --with 4 --yes");
        assert!(said.contains("Node 4 has replaced node 1"), "{said}");
    }
}
