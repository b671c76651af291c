//! A cluster in three zones, each a network namespace, under load while networks, clocks and disks fail.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;
use std::time::Duration;

use aegis_testkit::rights;

use crate::operations::autopilot::{add_learner, autopilot, standby_is_ready, voters};
use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, eventually, read};
use crate::support::faults::{FaultyDisk, SyncFault, wrapped_binary};
use crate::support::load::{OnFailure, VoteLoad, assert_nothing_lost};

/// The zones of the voting nodes 1 to 3 and of the standbys 4 and 5.
const ZONES: [(u64, &str); 5] = [(1, "a"), (2, "b"), (3, "c"), (4, "a"), (5, "c")];
const AGENTS: u32 = 1_000;

fn run(command: &str) {
    let output = Command::new("sh").args(["-ec", command]).output().unwrap();
    assert!(output.status.success(), "{command}: {output:?}");
}

/// Connects a namespace for each zone to a bridge. The nodes keep their loopback addresses, which are routed over it.
fn connect_zones(cluster: &Cluster) {
    let route_loopback = "echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
        ip link set lo up
        ip address del 127.0.0.1/8 dev lo";
    run(&format!(
        "mount -t tmpfs none /run
        {route_loopback}
        ip link add name switch type bridge
        ip address add {}/24 dev switch scope global
        ip link set switch up",
        cluster.ip(254)
    ));
    for zone in ["a", "b", "c"] {
        run(&format!(
            "ip netns add {zone}
            ip netns exec {zone} sh -ec '{route_loopback}'
            ip link add name zone-{zone} type veth peer name eth0 netns {zone}
            ip link set zone-{zone} master switch up
            ip -n {zone} link set eth0 up"
        ));
    }
    for (node, zone) in ZONES {
        let address = cluster.ip(node);
        run(&format!("ip -n {zone} address add {address}/24 dev eth0 scope global"));
    }
}

/// Takes a zone off the bridge, or puts it back. Packets are lost without an error.
fn set_connected(zone: &str, is_connected: bool) {
    let bridge = if is_connected { "master switch" } else { "nomaster" };
    run(&format!("ip link set zone-{zone} {bridge}"));
}

/// A membership has one set of voters, or two during a joint change.
#[derive(Clone, Debug, PartialEq)]
struct AppliedMembership {
    voters: Vec<BTreeSet<u64>>,
    members: BTreeSet<u64>,
}

/// Reads the memberships that the nodes have applied from their logs, and checks that they agree.
fn memberships(cluster: &Cluster) -> Vec<AppliedMembership> {
    let numbers = |text: &str| -> BTreeSet<u64> {
        let words = text.split(|letter: char| !letter.is_ascii_digit());
        words.filter_map(|word| word.parse().ok()).collect()
    };
    let mut applied = BTreeMap::new();
    for node in cluster.ids() {
        let log = read(&cluster.log(node));
        for line in log.lines().filter(|line| line.contains("membership changed")) {
            let (_, fields) = line.split_once("index=").unwrap();
            let (index, fields) = fields.split_once("voters=").unwrap();
            let (voters, members) = fields.split_once("members=").unwrap();
            let membership = AppliedMembership {
                voters: voters.split('{').skip(1).map(numbers).collect(),
                members: numbers(members),
            };
            let first = applied.entry(index.trim().parse::<u64>().unwrap());
            assert_eq!(*first.or_insert(membership.clone()), membership, "node {node}");
        }
    }
    applied.into_values().collect()
}

/// Checks that each membership is one safe step from the one before.
fn assert_safe_steps(memberships: &[AppliedMembership]) {
    for pair in memberships.windows(2) {
        let (before, after) = (&pair[0], &pair[1]);
        assert!(after.members.is_superset(&before.members), "{pair:?}");
        // Any majority before and any majority after have a node in common only if a set of voters stays.
        assert_eq!(before.voters.last(), after.voters.first(), "{pair:?}");
        for voters in &after.voters {
            let zones = ZONES.iter().filter(|(node, _)| voters.contains(node));
            let zones: BTreeSet<_> = zones.map(|(_, zone)| zone).collect();
            assert_eq!((voters.len(), zones.len()), (3, 3), "{pair:?}");
        }
    }
}

/// Waits until some more votes are acknowledged.
async fn advances(load: &VoteLoad) {
    load.reached(load.count() + 5).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_vote_is_lost_and_the_membership_changes_safely() {
    aegis_testkit::needs!("faketime");
    if rights::ran_in_namespaces() {
        return;
    }
    let mut cluster = Cluster::init(3);
    let standbys = [cluster.add_node_with(&["--standby"]), cluster.add_node_with(&["--standby"])];
    connect_zones(&cluster);
    let clocks = [WrongClock::new(), WrongClock::new()];
    let disk = FaultyDisk::new();
    let start = |cluster: &mut Cluster, (node, zone): (u64, &str)| {
        let binary = wrapped_binary(cluster, node, &format!("nsenter --net=/run/netns/{zone}"));
        cluster.start_binary(node, &binary, |command| {
            match node {
                1 => clocks[0].rule()(command),
                2 => clocks[1].rule()(command),
                _ => {}
            }
            if node == 1 {
                disk.attach(command);
            }
            command
                .env("AEGIS__AUTOPILOT__REPLACE", "true")
                .env("AEGIS__AUTOPILOT__WAIT_S", "5")
                .env("AEGIS__AUTOPILOT__ZONE", zone);
        });
    };
    for node in ZONES {
        start(&mut cluster, node);
    }
    cluster.node_ready(1).await;
    for node in standbys {
        add_learner(&cluster, node);
    }
    cluster.ready().await;
    cluster.register(1, AGENTS).await;
    let mut ballots = Vec::new();
    for number in 0..20 {
        ballots.push(cluster.propose(1, &format!("Proposal {number}")).await);
    }
    for node in standbys {
        standby_is_ready(&cluster, node).await;
    }
    let load = VoteLoad::start_at(&cluster, &[1, 4], &ballots, AGENTS, 2, OnFailure::Repeat);
    advances(&load).await;

    // Zone a is slow, zone c is lost, and zone b flaps, while the clocks of a and b drift apart.
    run("tc qdisc add dev zone-a root tbf rate 400kbit burst 4kb latency 200ms");
    set_connected("c", false);
    let mut flaps = tokio::time::interval(Duration::from_millis(1_200));
    for drift_s in 1..=2 {
        clocks[0].set(&format!("+{drift_s}"));
        clocks[1].set(&format!("-{drift_s}"));
        set_connected("b", false);
        flaps.reset();
        flaps.tick().await;
        set_connected("b", true);
        advances(&load).await;
    }
    // The only standby that answers would give zone a two of three votes.
    eventually("the autopilot has waited, and refuses", async || {
        let silent = autopilot(&cluster)?["silent"][0].clone();
        let has_waited = silent["node"] == 3 && silent["silent_s"].as_u64()? > 6;
        (has_waited && silent["obstacle"] == "zone_risk").then_some(())
    })
    .await;

    // Zone c returns without its voting node. While its standby waits, the disk of node 1 stalls.
    cluster.kill(3);
    set_connected("c", true);
    standby_is_ready(&cluster, 5).await;
    disk.begin(SyncFault::Stalls);
    cluster.metric_is(1, "aegis_alarm{code=\"disk_stalled\"}", 1.0).await;
    disk.end(SyncFault::Stalls);
    eventually("the standby in zone c has the vote", async || (voters(&cluster, 2).await? == [1, 2, 5]).then_some(()))
        .await;
    advances(&load).await;

    // The cluster survives the loss of a zone again.
    set_connected("b", false);
    advances(&load).await;
    set_connected("b", true);
    let outcome = load.stop().await;
    run("tc qdisc del dev zone-a root");
    start(&mut cluster, ZONES[2]);
    cluster.ready().await;
    assert_nothing_lost(&cluster, 5, &outcome, &ballots).await;
    cluster.assert_states_agree().await;
    let memberships = memberships(&cluster);
    assert_safe_steps(&memberships);
    let joint = memberships.iter().filter(|membership| membership.voters.len() == 2);
    assert_eq!(joint.count(), 1, "{memberships:?}");
}
