//! A slow cluster is slow, and never dead. All settings have their defaults.

use std::time::Duration;

use aegis_simulation::cluster::{Cluster, Slowness, proposal};
use aegis_simulation::protocol::Disk;
use aegis_simulation::world::link::SlowLink;
use serde_json::{Value, json};

use crate::support::{begun, minutes, seconds};

const LARGE_BYTES: usize = 60_000;

fn large_proposal(cluster: &mut Cluster) -> Value {
    let mut document = proposal("Large", 86_400);
    let noise = (0..LARGE_BYTES / 16).map(|_| format!("{:016x}", cluster.world.random.next()));
    document["content"] = json!({"noise": String::from_iter(noise)});
    document
}

fn submit_large(cluster: &mut Cluster, node: u64, count: usize) {
    for _ in 0..count {
        let document = large_proposal(cluster);
        cluster.post(node, "/proposals", &document).is(201);
    }
}

fn term(cluster: &mut Cluster, node: u64) -> u64 {
    cluster.status(node).unwrap()["term"].as_u64().unwrap()
}

/// No request may fail, and the leader must stay.
#[track_caller]
fn assert_works(cluster: &mut Cluster) {
    let (nodes, leader) = (cluster.running(), cluster.leader());
    let before = term(cluster, leader);
    for node in nodes {
        submit_large(cluster, node, 1);
        let decided = cluster.decide(node, "Roof");
        cluster.certified(node, &decided);
        cluster.run_for(seconds(2));
        cluster.get(node, &format!("/proposals/{decided}")).is(200);
        assert!(!cluster.has_logged(node, "the leader is treated as failed"));
    }
    assert_eq!(term(cluster, leader), before);
}

fn await_readiness(cluster: &mut Cluster) {
    for node in cluster.running() {
        let is_ready = |it: &mut Cluster| it.is_ready(node) && it.get(node, "/agents").status == 200;
        let ready = cluster.within(minutes(2), |it| is_ready(it).then_some(()));
        assert!(ready.is_some(), "node {node} is not ready");
    }
}

fn works_with_and_without_a_node(slowness: Slowness) {
    let cluster = &mut Cluster::with_committee();
    cluster.slow_down(slowness);
    cluster.start_all();
    cluster.attest(5);
    assert_works(cluster);

    let first = cluster.leader();
    cluster.kill(first);
    await_readiness(cluster);
    assert_works(cluster);

    // The node that catches up is needed for a majority.
    let second = cluster.leader();
    submit_large(cluster, second, 20);
    cluster.kill(second);
    cluster.start(first);
    await_readiness(cluster);
    assert_works(cluster);

    cluster.cli_ok(&format!("cluster transfer-leader {first}"));
}

#[test]
fn round_trips_of_300_ms() {
    works_with_and_without_a_node(Slowness::Distance);
}

/// The leader crashes with a write in flight, which has reached only one follower.
#[test]
fn a_new_leader_needs_no_search_of_a_long_log_before_it_commits() {
    let mut cluster = begun(Cluster::of(3));
    cluster.fill(1, 500);
    cluster.slow_down(Slowness::Distance);
    cluster.run_for(seconds(2));
    cluster.kill(3);
    let _in_flight = cluster.send(1, "/proposals", None, &proposal("Roof", 60));
    cluster.run_for(Duration::from_millis(250));
    cluster.kill(1);
    cluster.start(3);
    let became_leader =
        |it: &mut Cluster| it.lines(2, "leader changed").any(|line| line.optional("leader") == Some(2)).then_some(());
    cluster.until("node 2 leads", became_leader);
    let began = cluster.world.now();
    cluster.until("the write is committed", |it| it.get_stale(2, "/proposals/prop_501"));
    let round_trips = (cluster.world.now() - began).as_millis() / 300;
    assert!(round_trips < 9, "it took {round_trips} round trips, enough for a binary search of 500 entries");
}

#[test]
fn links_of_one_megabit() {
    works_with_and_without_a_node(Slowness::Bandwidth);
}

fn certifies_votes_that_end_together(cluster: &mut Cluster, count: usize) {
    let proposals = Vec::from_iter((0..count).map(|_| cluster.propose(1, "Roof").proposal));
    cluster.slow_down(Slowness::Bandwidth);
    cluster.skip(minutes(60));
    for proposal in &proposals {
        cluster.certified(1, proposal);
    }
    cluster.decide(2, "Cellar");
    for node in cluster.ids() {
        assert!(!cluster.has_logged(node, "complains about its leader"), "node {node}");
    }
}

#[test]
fn seven_seats_certify_votes_that_end_together_on_links_of_one_megabit() {
    certifies_votes_that_end_together(&mut begun(Cluster::init(1, 7, "--committee --nodes 7")), 40);
}

#[test]
fn four_seats_certify_votes_that_end_together_on_links_of_one_megabit() {
    let cluster = &mut begun(Cluster::with_committee());
    let before = term(cluster, 1);
    certifies_votes_that_end_together(cluster, 200);
    assert_eq!(term(cluster, 1), before);
}

#[test]
fn syncs_of_500_ms() {
    works_with_and_without_a_node(Slowness::Disks);
}

#[test]
fn a_node_that_catches_up_gets_each_byte_about_once() {
    for (held, lacking, next_leader, kept_entries) in [(0, 40, 1, 10_000), (25, 10, 2, 10_000), (0, 30, 1, 5)] {
        let mut cluster = Cluster::of(3);
        cluster.keep_entries(kept_entries);
        let cluster = &mut begun(cluster);
        submit_large(cluster, 1, held);
        cluster.settled();
        cluster.kill(3);
        submit_large(cluster, 1, lacking);
        cluster.lead(next_leader);
        let link = SlowLink { bits_per_s: Some(1_000_000), ..SlowLink::default() };
        cluster.world.network.set_link(3, link);
        let before = cluster.world.network.bytes_sent_to(3);
        cluster.start(3);
        await_readiness(cluster);
        let sent = cluster.world.network.bytes_sent_to(3) - before;
        assert!(2 * sent <= 3 * lacking * LARGE_BYTES, "{sent} bytes for {lacking} proposals");
    }
}

/// Gives the settings that a remedy names the value that it names, and restarts all nodes.
fn follow_remedy(cluster: &mut Cluster, code: &str) {
    let finding = cluster.finding(code);
    let remedy = finding["remedy"].as_str().unwrap();
    let number = |text: &str| text.split([' ', ',']).find_map(|it| it.parse::<u64>().ok());
    for (at, _) in remedy.match_indices("`raft.") {
        let (key, after) = remedy[at + 1..].split_once('`').unwrap();
        cluster.set(key, number(after).or(number(remedy)).expect(remedy));
    }
    for node in cluster.ids() {
        cluster.kill(node);
        cluster.start(node);
    }
    cluster.run_for(minutes(2));
    await_readiness(cluster);
}

fn linked_by(link: SlowLink) -> Cluster {
    let mut cluster = begun(Cluster::of(3));
    for node in cluster.ids() {
        cluster.world.network.set_link(node, link);
    }
    cluster
}

#[test]
fn the_doctors_remedy_works_for_longer_round_trips() {
    let cluster = &mut linked_by(SlowLink { round_trip: Duration::from_millis(800), ..SlowLink::default() });
    cluster.run_for(seconds(40));
    follow_remedy(cluster, "election_timeout_short");
    for node in cluster.ids() {
        cluster.decide(node, "Roof");
    }
    assert_eq!(cluster.doctor()["findings"], json!([]));
}

#[test]
fn the_doctors_remedy_works_for_round_trips_of_two_seconds() {
    let cluster = &mut Cluster::with_committee();
    for node in cluster.ids() {
        cluster.world.network.set_link(node, SlowLink { round_trip: seconds(2), ..SlowLink::default() });
        cluster.start(node);
    }
    cluster.run_for(seconds(40));
    let diagnosis = cluster.doctor().to_string();
    assert!(diagnosis.contains("election_timeout_short") && !diagnosis.contains("restore"), "{diagnosis}");
    follow_remedy(cluster, "election_timeout_short");
    cluster.attest(5);
    assert_works(cluster);
    assert_eq!(views(cluster), [0; 4]);
    assert_eq!(cluster.doctor()["findings"], json!([]));

    let leader = cluster.leader();
    cluster.kill(leader);
    await_readiness(cluster);
    assert_works(cluster);
}

fn views(cluster: &mut Cluster) -> Vec<u64> {
    Vec::from_iter(cluster.ids().into_iter().map(|node| cluster.metric(node, "aegis_committee_view").unwrap()))
}

#[test]
fn the_committee_keeps_its_view_on_slow_disks() {
    for slow in [&[1, 2, 3, 4][..], &[1, 2], &[3, 4], &[1], &[2]] {
        let cluster = &mut begun(Cluster::with_committee());
        for node in slow {
            cluster.set_disk(*node, Disk::Throttled(Duration::from_millis(500)));
        }
        let mut views_after = |decisions| {
            for _ in 0..decisions {
                let decided = cluster.decide(1, "Roof");
                cluster.certified(1, &decided);
            }
            views(cluster)
        };
        // The others learn of a slow disk within five seconds.
        let first = views_after(2);
        assert_eq!(views_after(6), first, "{slow:?}");
        assert!(slow.len() < 4 || first == [0; 4], "{first:?}");
    }
}

#[test]
fn the_doctors_remedy_works_for_narrower_links() {
    let cluster = &mut linked_by(SlowLink { bits_per_s: Some(500_000), ..SlowLink::default() });
    let burst = |cluster: &mut Cluster| {
        let leader = cluster.leader();
        let sent = [(); 5].map(|()| {
            let document = large_proposal(cluster);
            cluster.send(leader, "/proposals", None, &document)
        });
        sent.map(|it| cluster.answer(it).unwrap().status)
    };
    assert_ne!(burst(cluster), [201; 5]);
    follow_remedy(cluster, "link_full");
    assert_eq!(burst(cluster), [201; 5]);
}

#[test]
fn the_doctors_remedy_works_for_slower_disks() {
    let cluster = &mut begun(Cluster::of(3));
    for node in cluster.ids() {
        cluster.set_disk(node, Disk::Throttled(Duration::from_millis(2_500)));
    }
    for _ in 0..30 {
        cluster.try_post(1, "/proposals", None, &proposal("Slow", 86_400));
    }
    follow_remedy(cluster, "disk_slow");
    for node in cluster.ids() {
        cluster.decide(node, "Roof");
    }
}

#[test]
fn a_leader_with_slow_syncs_stays_while_it_cleans_its_files() {
    let cluster = &mut begun(Cluster::of(3));
    let erased = cluster.decide(1, "Roof");
    cluster.cli_ok(&format!("erasure erase-proposal {erased}"));
    cluster.slow_down(Slowness::Disks);
    cluster.fill(1, 10);
    let before = term(cluster, 1);
    cluster.skip(minutes(8 * 24 * 60));
    let cleaned = cluster.within(minutes(10), |cluster| {
        cluster.try_post(1, "/proposals", None, &proposal("During", 86_400));
        cluster.has_logged(1, "erased texts were removed").then_some(())
    });
    assert!(cleaned.is_some());
    assert_eq!(term(cluster, 1), before);
}

#[test]
fn a_deletion_of_many_entries_does_not_count_against_the_leader() {
    let cluster = &mut begun(Cluster::with_committee());
    let mut document = proposal("Old", 60);
    document["space"] = json!(cluster.found_club());
    for _ in 0..50 {
        cluster.post(1, "/proposals", &document).is(201);
    }
    cluster.skip(minutes(2));
    cluster.run_for(seconds(5));
    cluster.cli_ok("space delete club --yes");
    for node in cluster.ids() {
        cluster.set_disk(node, Disk::Throttled(seconds(1)));
    }
    cluster.skip(minutes(8 * 24 * 60));
    let began = cluster.world.now();
    let is_done = |it: &mut Cluster| it.has_logged(1, "TEXTS_ERASED").then_some(());
    assert!(cluster.within(minutes(5), is_done).is_some());
    assert!(cluster.world.now() > began + seconds(12));
    assert!(!cluster.has_logged(2, "complains about its leader"));
}
