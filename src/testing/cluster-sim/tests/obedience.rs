//! After each accident, an operator follows the doctor. No acknowledged write may be lost.

use std::fs;

use aegis_answers::Condition;
use aegis_simulation::cluster::Cluster;
use aegis_simulation::obedience::follow_the_doctor;

use crate::support::{begun, seconds};

#[derive(Default)]
struct Accident {
    set_back: &'static [u64],
    /// These nodes lose their database while they run.
    deleted: &'static [u64],
    down: &'static [u64],
}

fn four_voting_seats() -> Cluster {
    Cluster::init(1, 4, "--nodes 4 --committee --witnesses 0")
}

fn befall(cluster: &mut Cluster, accident: &Accident) -> Vec<String> {
    let mut decided = vec![cluster.decide(1, "Roof")];
    // The nodes need some seconds to save how far they have got.
    cluster.run_for(seconds(6));
    accident.set_back.iter().for_each(|node| cluster.copy_folder(*node));
    decided.push(cluster.decide(1, "Door"));
    cluster.run_for(seconds(6));
    for node in accident.set_back {
        cluster.kill(*node);
        cluster.set_back_secretly(*node);
        fs::remove_dir_all(cluster.file(*node, "copy")).unwrap();
        cluster.start(*node);
        cluster.run_for(seconds(6));
    }
    decided.push(cluster.propose(1, "Wall").proposal);
    for node in accident.deleted {
        fs::remove_dir_all(cluster.file(*node, "store/db")).unwrap();
        cluster.raises(*node, "files_lost");
    }
    accident.down.iter().for_each(|node| cluster.kill(*node));
    decided
}

#[track_caller]
fn recover(cluster: Cluster, accident: &Accident, needs_restore: bool) -> Vec<Condition> {
    let cluster = &mut begun(cluster);
    let written = befall(cluster, accident);
    let followed = follow_the_doctor(cluster);
    assert_eq!(followed.contains(&Condition::ClusterSetBack), needs_restore, "{followed:?}");
    assert_eq!(followed[0] == Condition::FilesLost, !accident.deleted.is_empty(), "{followed:?}");
    let node = cluster.leader();
    for (proposal, title) in written.iter().zip(["Roof", "Door", "Wall"]) {
        assert_eq!(cluster.get(node, &format!("/proposals/{proposal}")).is(200)["title"], title);
    }
    let decided = cluster.decide(node, "Afterwards");
    if !cluster.status(node).unwrap()["committee"].is_null() {
        cluster.certificate(node, &decided);
    }
    followed
}

#[test]
fn one_seat_that_was_set_back_gets_a_new_key() {
    let followed = recover(Cluster::with_three_seats(), &Accident { set_back: &[3], ..Accident::default() }, false);
    assert_eq!(followed[0], Condition::SeatSetBack);
    recover(four_voting_seats(), &Accident { set_back: &[3], down: &[4], ..Accident::default() }, false);
}

#[test]
fn a_cluster_without_a_committee_needs_no_restore() {
    recover(Cluster::of(3), &Accident { set_back: &[2, 3], ..Accident::default() }, false);
}

#[test]
fn too_many_seats_that_were_set_back_are_restored() {
    recover(Cluster::with_three_seats(), &Accident { set_back: &[2, 3], ..Accident::default() }, true);
}

#[test]
fn a_node_without_files_is_saved_before_any_restore() {
    recover(four_voting_seats(), &Accident { set_back: &[2, 3], deleted: &[1], down: &[] }, true);
}

#[test]
fn a_node_without_files_is_replaced() {
    recover(Cluster::with_three_seats(), &Accident { deleted: &[1], ..Accident::default() }, false);
}

#[test]
fn the_doctor_the_status_the_page_and_the_metric_name_the_same_cause() {
    let cluster = &mut begun(four_voting_seats());
    befall(cluster, &Accident { set_back: &[2, 3], ..Accident::default() });
    let (found, leader) = (cluster.finding("cluster_set_back"), cluster.leader());
    let report = cluster.doctor();
    let causes = report["findings"].as_array().unwrap().iter().filter(|it| it["part_of"].is_null());
    assert_eq!(causes.count(), 1, "{report}");
    cluster.metric_is(leader, r#"aegis_finding{code="cluster_set_back"}"#, 1);
    let page = cluster.get_root(leader, "/cluster").unwrap().text;
    for shown in [cluster.cli_ok("status"), page] {
        assert!(shown.contains(&found["problem"].as_str().unwrap()[1..]), "{shown}");
        assert!(shown.contains("aegis restore --survivor") && !shown.contains("committee found"), "{shown}");
    }
}
