//! Machines that were given up boot again after a restore.

use std::fs;
use std::process::Command;

use aegis_simulation::accidents::boot_old_nodes;
use aegis_simulation::cluster::{Cluster, PEER_PORT};
use aegis_simulation::invariants::Invariants;
use aegis_simulation::world::Obstacle;

use crate::support::{begun, seconds};

/// Restores node 3 alone. The other two keep their data.
fn restore_without_the_others(cluster: &mut Cluster, has_key: bool) {
    cluster.cli_ok("snapshot save old.aegis");
    (1..=3).for_each(|id| cluster.kill(id));
    let said = cluster.cli_ok("restore old.aegis --plan plan --voters 3");
    assert!(said.split_once("must never start again").unwrap().1.contains("node 2 at 127.0.0.2:8003"), "{said}");
    fs::rename(cluster.file(3, "store"), cluster.file(3, "old")).unwrap();
    cluster.cli_ok("snapshot restore old.aegis --plan plan --to c/node-3/node.toml");
    if !has_key {
        fs::remove_file(cluster.file(3, "store/succession")).unwrap();
    }
    cluster.invariants = Invariants::default();
    cluster.invariants.add_liar(3);
    cluster.start(3);
    cluster.node_ready(3);
}

fn start_the_others(cluster: &mut Cluster) {
    for id in [1, 2] {
        cluster.start(id);
        cluster.allow_end(id);
    }
}

#[test]
fn old_nodes_stop_for_good_and_keep_their_data() {
    let cluster = &mut begun(Cluster::of(3));
    let decided = cluster.decide(1, "Roof");
    restore_without_the_others(cluster, true);
    for _ in 0..2 {
        start_the_others(cluster);
        cluster.until("the old nodes have ended", |it| it.running().iter().all(|id| *id == 3).then_some(()));
        if cluster.runs(3) {
            cluster.kill(3);
        }
    }
    assert!(cluster.trace.text().contains("a restore has replaced this node's cluster: node 3 belongs to incarnation"));
    cluster.restore_in_place("restore --survivor 1");
    cluster.get(2, &format!("/proposals/{decided}")).is(200);
}

#[test]
fn a_second_restore_ends_the_nodes_from_before_the_first() {
    let cluster = &mut begun(Cluster::with_committee());
    cluster.restore_in_place("restore --survivor 1");
    cluster.ids().into_iter().for_each(|id| cluster.kill(id));
    cluster.cli_ok("restore --survivor 2");
    boot_old_nodes(cluster);
}

#[test]
fn commands_and_the_doctor_know_the_newer_incarnation() {
    let cluster = &mut begun(Cluster::of(3));
    restore_without_the_others(cluster, true);
    cluster.world.network.add(Obstacle::ClosedPort(3, PEER_PORT));
    start_the_others(cluster);
    cluster.ready();
    let old = format!("{},{}", Cluster::endpoint(1), Cluster::endpoint(2));
    for options in [String::new(), format!("--endpoint {old}")] {
        let exit = cluster.cli(&format!("doctor {options}"));
        assert!(exit.code == Some(5) && exit.stdout.contains("a restore has replaced these nodes"), "{exit:?}");
    }
    assert_eq!(cluster.cli_json("propose --title Roof")["proposal_id"], "prop_1000001");
    cluster.get(1, "/proposals/prop_1").is(404);
    let incarnation = cluster.status(3).unwrap()["incarnation"].as_u64().unwrap();
    assert_eq!(cluster.cli_json("snapshot save new.aegis")["incarnation"], incarnation);
    cluster.metric_is(3, "aegis_incarnation", incarnation);
    cluster.metric_is(1, "aegis_incarnation", 0);
}

#[test]
fn a_node_without_a_valid_statement_stops_nothing() {
    for forged in [None, Some("0:AAAA")] {
        let cluster = &mut begun(Cluster::of(3));
        restore_without_the_others(cluster, false);
        if let Some(rest) = forged {
            let incarnation = cluster.status(3).unwrap()["incarnation"].clone();
            cluster.kill(3);
            fs::write(cluster.file(3, "store/succession"), format!("{incarnation}:{rest}")).unwrap();
            cluster.start(3);
        }
        start_the_others(cluster);
        cluster.run_for(seconds(20));
        assert_eq!(cluster.cli_json("propose --title Roof")["proposal_id"], "prop_1");
        let exit =
            cluster.cli(&format!("propose --title Wall --endpoint {},{}", Cluster::endpoint(1), Cluster::endpoint(3)));
        assert!(exit.code == Some(5) && exit.stderr.contains("none of them was used"), "{exit:?}");
    }
}

#[test]
fn a_drill_on_other_machines_ends_nothing() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.cli_ok("snapshot save old.aegis");
    let mut ended =
        |options| cluster.cli_json(&format!("restore old.aegis --dry-run {options}"))["ended_incarnations"].to_string();
    assert_eq!(ended("--host 127.0.0.7 --host 127.0.0.8 --host 127.0.0.9"), "[]");
    assert_eq!(ended(""), "[0]");
}

#[test]
fn no_restore_ends_a_cluster_that_works_unless_it_is_named() {
    let cluster = &mut begun(Cluster::with_three_seats());
    cluster.cli_ok("snapshot save old.aegis");
    let decided = cluster.decide(1, "Roof");
    cluster.kill(3);
    fs::rename(cluster.file(3, "store"), cluster.world.path("lost")).unwrap();
    cluster.finding("node_silent");
    fs::create_dir(cluster.world.path("far")).unwrap();
    let mut copy = Command::new("cp");
    assert!(copy.args(["-a", "c/operator", "far"]).current_dir(cluster.world.path("")).status().unwrap().success());
    let on_same_hosts = "restore old.aegis --operator far/operator --host 127.0.0.1 --host 127.0.0.2 --host 127.0.0.3";
    let register = cluster.read("c/operator/cluster.json");
    for line in [on_same_hosts, "restore old.aegis --plan plan", "snapshot restore old.aegis --to c/node-3/node.toml"] {
        for option in ["", "--end-incarnation 7"] {
            let exit = cluster.cli(&format!("{line} {option}"));
            assert!(exit.code == Some(1) && exit.stderr.contains("aegis cluster replace 3"), "{exit:?}");
        }
    }
    assert_eq!(cluster.read("c/operator/cluster.json"), register);

    cluster.cli_ok("snapshot restore old.aegis --to c/node-3/node.toml --end-incarnation 0");
    cluster.invariants = Invariants::default();
    cluster.invariants.add_liar(3);
    [1, 2].into_iter().for_each(|id| cluster.allow_end(id));
    cluster.start(3);
    cluster.until("the old nodes have ended", |it| (it.running() == [3]).then_some(()));
    let remedy = cluster.finding("no_leader")["remedy"].to_string();
    assert!(remedy.contains("node-1, node-2") && remedy.contains("--survivor 1"), "{remedy}");
    cluster.restore_in_place("restore --survivor 1");
    cluster.get(2, &format!("/proposals/{decided}")).is(200);
}

/// Node 3 has no statement, like a drill on other machines.
#[test]
fn no_command_uses_a_drill_while_the_real_cluster_has_no_leader() {
    let cluster = &mut begun(Cluster::of(3));
    restore_without_the_others(cluster, false);
    cluster.start(1);
    cluster.until("node 1 answers", |it| it.status(1));
    for line in ["propose --title Roof", "snapshot save new.aegis"] {
        let exit = cluster.cli(&format!("{line} --endpoint {},{}", Cluster::endpoint(1), Cluster::endpoint(3)));
        assert!(exit.code == Some(5) && exit.stderr.contains("none of them was used"), "{exit:?}");
    }
}
