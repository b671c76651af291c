//! The doctor counts a seat only if it signs.

use std::fs;

use aegis_simulation::cluster::Cluster;
use aegis_simulation::invariants::Invariants;

use crate::support::{begun, minutes, seconds};
use crate::verdicts::entries_after_a_rejection;

/// Lets the agents approve a new key, which no node gets. Returns the command's warnings.
fn approve_new_key(cluster: &mut Cluster, seat: u64) -> String {
    // The nodes ask each other every five seconds.
    cluster.run_for(seconds(7));
    let asked = cluster.cli(&format!("committee rotate-key node-{seat} --out new-{seat}.pem"));
    let terms = cluster.ballot(1, asked.stdout.split(' ').next().unwrap());
    cluster.approve(1, &terms);
    cluster.certificate(1, &terms.proposal);
    cluster.run_for(seconds(2));
    asked.stderr
}

fn swap_key(cluster: &mut Cluster, seat: u64) {
    cluster.stop(seat);
    fs::copy(cluster.world.path(format!("new-{seat}.pem")), cluster.file(seat, "seat-key.pem")).unwrap();
    cluster.start(seat);
    cluster.node_ready(seat);
}

/// Compares the doctor's headline with what happens when each node in turn is taken away.
#[track_caller]
fn assert_survives(cluster: &mut Cluster, expected: bool) {
    cluster.run_for(seconds(7));
    let diagnosis = cluster.doctor();
    assert_eq!(diagnosis["summary"].as_str().unwrap().contains("survives the loss of one"), expected, "{diagnosis}");
    let certified = cluster.running().into_iter().map(|away| {
        cluster.kill(away);
        let leader = cluster.leader();
        let path = format!("/proposals/{}/certificate", cluster.decide(leader, "Roof"));
        let found = cluster.within(seconds(20), |it| (it.get(leader, &path).status == 200).then_some(()));
        cluster.start(away);
        cluster.ready();
        cluster.run_for(seconds(10));
        found.is_some()
    });
    assert_eq!(Vec::from_iter(certified).into_iter().all(|is_certified| is_certified), expected);
}

#[test]
fn a_seat_whose_node_has_the_old_key_is_silent() {
    let cluster = &mut begun(Cluster::with_committee());
    let said = approve_new_key(cluster, 2);
    assert!(said.contains("tolerates 1 dishonest member") && !said.contains("warning"), "{said}");
    let finding = cluster.finding("seat_key_replaced").to_string();
    assert!(finding.contains("seat node-2") && finding.contains("seat-key.pem"), "{finding}");
    for node in [1, 2] {
        assert_eq!(cluster.status(node).unwrap()["committee"]["silent_seats"].to_string(), r#"["node-2"]"#);
    }
    assert_survives(cluster, false);
    swap_key(cluster, 2);
    assert_survives(cluster, true);
    assert_eq!(cluster.alarm(2, "seat_key_replaced"), None);
}

#[test]
fn the_other_seats_submit_their_signatures_of_a_verdict_if_the_seat_of_the_leader_is_silent() {
    let cluster = &mut begun(Cluster::with_committee());
    approve_new_key(cluster, 1);
    assert_eq!(cluster.leader(), 1);
    assert!(entries_after_a_rejection(cluster, 1) >= 3);
}

#[test]
fn a_change_that_stops_certificates_is_warned_of_and_named() {
    for is_node_4_down in [false, true] {
        let cluster = &mut begun(Cluster::with_committee());
        if is_node_4_down {
            cluster.kill(4);
            cluster.run_for(seconds(7));
        } else {
            approve_new_key(cluster, 4);
        }
        let warning = approve_new_key(cluster, 2);
        assert!(warning.contains("2 of 4 seats sign"), "{warning}");
        let decided = cluster.decide(1, "Roof");
        cluster.run_for(minutes(2));
        let diagnosis = cluster.doctor();
        assert!(diagnosis["summary"].as_str().unwrap().contains("certif"), "{diagnosis}");
        let diagnosis = diagnosis.to_string();
        assert!(diagnosis.contains("move the key with the id") && !diagnosis.contains("restore"), "{diagnosis}");
        swap_key(cluster, 2);
        cluster.certificate(1, &decided);
    }
}

#[test]
fn a_seat_that_has_missed_a_view_change_joins_the_view() {
    let cluster = &mut begun(Cluster::init(1, 7, "--committee --nodes 7"));
    cluster.lead(3);
    cluster.kill(7);
    cluster.kill(1);
    let decided = cluster.decide(3, "Roof");
    cluster.certified(3, &decided);
    cluster.run_for(minutes(2));
    let view = cluster.metric(3, "aegis_committee_view");
    cluster.start(7);
    cluster.run_for(seconds(12));
    assert!(view > Some(0));
    assert_eq!(cluster.metric(7, "aegis_committee_view"), view);
}

#[test]
fn a_lost_key_has_a_remedy() {
    let mut cluster = Cluster::with_committee();
    fs::remove_file(cluster.file(2, "seat-key.pem")).unwrap();
    let examined = cluster.cli("doctor --config c/node-2/node.toml");
    assert!(format!("{examined:?}").contains("committee rotate-key"), "{examined:?}");
}

#[test]
fn three_hosts_get_three_seats_and_are_healthy() {
    let cluster = &mut begun(Cluster::init(1, 3, "--committee"));
    cluster.cli_ok("snapshot save backup");
    assert_survives(cluster, true);
    let diagnosis = cluster.cli_json("doctor");
    assert_eq!((&diagnosis["healthy"], &diagnosis["findings"][0]["code"]), (&true.into(), &"committee_small".into()));

    let shared =
        cluster.cli("init --dir d --committee --host 10.0.0.1 --host 10.0.0.2 --host 10.0.0.3 --host 10.0.0.3");
    assert!(shared.stderr.contains("10.0.0.3 has 2 seats"), "{shared:?}");
}

#[test]
fn the_seat_of_a_founded_committee_moves_to_the_node_that_replaces_its_own() {
    let cluster = &mut begun(Cluster::of(3));
    let mut founding = "committee found --yes --out founding.json".to_owned();
    for node in cluster.ids() {
        let key = cluster.cli_json(&format!("keygen c/node-{node}/seat-key.pem"));
        founding += &format!(" --seat node-{node}={}", key["jwk"]);
        let config = cluster.read(&format!("c/node-{node}/node.toml")) + "\n[committee]\nkey = \"seat-key.pem\"\n";
        fs::write(cluster.file(node, "node.toml"), config).unwrap();
        cluster.stop(node);
        cluster.start(node);
        cluster.ready();
    }
    cluster.cli_ok(&founding);
    cluster.lead(1);
    cluster.kill(2);
    cluster.run_for(seconds(15));
    let added = cluster.add_node("--replaces 2");
    cluster.start(added);
    let replacing = cluster.cli(&format!("cluster replace 2 --with {added} --yes"));
    let open = cluster.list("/proposals", "proposals");
    assert!(open.iter().any(|it| it["title"] == "Another key for seat node-2"), "{replacing:?}");
}

fn signers(cluster: &mut Cluster) -> String {
    cluster.run_for(seconds(7));
    let seats = cluster.get(1, "/committee").body["members"].take();
    String::from_iter(
        seats.as_array().unwrap().iter().map(|it| it["node"].as_u64().map_or("-".into(), |it| it.to_string())),
    )
}

#[test]
fn a_replaced_key_never_signs_again_and_is_named_until_it_is_deleted() {
    let cluster = &mut begun(Cluster::with_committee());
    cluster.cli_ok("snapshot save before");
    approve_new_key(cluster, 2);
    cluster.give_seat_key(2, "new-2.pem");
    assert_eq!(signers(cluster), "1234");
    assert!(cluster.raises(2, "old_seat_key").contains("seat-key.pem"));

    let restored = cluster.restore_in_place("restore before");
    assert_eq!(restored["seat_keys"], 3);
    cluster.ready();
    assert_eq!(signers(cluster), "1-34");
    assert!(cluster.raises(2, "seat_key_replaced").contains("rotate-key node-2"));

    fs::remove_file(cluster.file(2, "seat-key.pem")).unwrap();
    cluster.stop(2);
    cluster.start(2);
    let key = &restored["new_seat_keys"][0]["public_key"];
    let asked = cluster.cli_json(&format!("committee rotate-key node-2 --public-key {key}"));
    let proposal = asked["proposal_id"].as_str().unwrap();
    assert!(cluster.finding("seat_silent")["remedy"].as_str().unwrap().starts_with(proposal));
    assert!(cluster.cli("cluster autopilot").stdout.contains(&format!("{proposal} proposes a new key")));
    let terms = cluster.ballot(1, proposal);
    cluster.approve(1, &terms);
    assert_eq!(signers(cluster), "1234");
    assert_eq!(cluster.alarm(2, "old_seat_key"), None);
}

#[test]
fn a_node_that_is_set_back_to_before_its_new_key_signs_with_neither() {
    let cluster = &mut begun(Cluster::with_committee());
    cluster.run_for(seconds(7));
    cluster.copy_folder(2);
    approve_new_key(cluster, 2);
    cluster.give_seat_key(2, "new-2.pem");
    assert_eq!(signers(cluster), "1234");
    let decided = cluster.decide(1, "Roof");
    cluster.certificate(1, &decided);
    cluster.run_for(seconds(7));
    cluster.kill(2);
    cluster.set_back_secretly(2);
    fs::remove_dir_all(cluster.file(2, "seat-keys")).unwrap();
    // Without the others' log, the node stays in the epoch of its old key.
    for id in [1, 3] {
        cluster.kill(id);
    }
    cluster.start(2);
    cluster.raises(2, "seat_set_back");
    cluster.start_all();
    cluster.give_seat_key(2, "new-2.pem");
    assert_eq!(signers(cluster), "1-34");
}

#[test]
fn a_key_file_that_cannot_be_read_raises_an_alarm() {
    let cluster = &mut begun(Cluster::with_committee());
    fs::write(cluster.world.path("notes.pem"), "no key").unwrap();
    cluster.give_seat_key(2, "notes.pem");
    assert!(cluster.raises(2, "seat_key_unusable").contains("notes.pem"));
    assert_eq!(signers(cluster), "1234");
}

#[test]
fn a_founding_after_a_restore_keeps_the_seat_of_a_node_that_is_late() {
    let cluster = &mut begun(Cluster::with_committee());
    for id in cluster.ids() {
        cluster.kill(id);
    }
    for id in [1, 2, 4] {
        fs::remove_dir_all(cluster.file(id, "")).unwrap();
    }
    cluster.cli_ok("restore --survivor 3");
    cluster.invariants = Invariants::default();
    for id in [1, 2, 4] {
        cluster.start(id);
    }
    cluster.ready();
    assert!(cluster.cli_ok("committee found --yes --out founding.json").contains("a committee of 4"));
    cluster.start(3);
    assert_eq!(signers(cluster), "1234");
    assert!(!cluster.doctor().to_string().contains("shared_seat"));
}
