//! Every decision gets a certificate, no matter what one of the four machines does.

use aegis_simulation::cluster::Cluster;
use aegis_simulation::rotation::Rotation;

use crate::support::{WITNESS, assert_nobody_is_convicted, assert_tables_agree, begun, seconds};

#[test]
fn every_decision_gets_one_certificate_that_verifies_offline() {
    let mut cluster = begun(Cluster::with_committee());
    for round in 1..=5 {
        let proposal = cluster.decide(1 + round % 4, "Decision");
        let envelope = cluster.certificate(WITNESS, &proposal);
        assert_eq!(cluster.verify(&envelope).signers().len(), 3);
        for node in 1..=3 {
            assert_eq!(cluster.certificate(node, &proposal), envelope);
        }
        let body = cluster.get(1, &format!("/proposals/{proposal}")).is(200);
        assert!(body["status"] == "approved" && body["certified"] == true, "{body}");
        std::fs::write(cluster.world.path("certificate"), envelope).unwrap();
        cluster.cli_ok("verify certificate --genesis c/genesis.json");
    }
    assert_tables_agree(&mut cluster);
}

/// Certifies a decision, and kills node 1, which has the primary. Returns the next leader.
fn lose_primary(cluster: &mut Cluster) -> u64 {
    let first = cluster.decide(1, "Before");
    cluster.certificate(1, &first);
    cluster.kill(1);
    cluster.leader()
}

#[test]
fn a_silent_primary_is_replaced_and_can_come_back() {
    let mut cluster = begun(Cluster::with_committee());
    let node = lose_primary(&mut cluster);
    let began = cluster.world.now();
    let second = cluster.decide(node, "Without the primary");
    let envelope = cluster.certificate(node, &second);
    assert_eq!(cluster.verify(&envelope).view(), 1);
    assert!(cluster.world.now() - began < seconds(5));
    cluster.start_all();
    cluster.until("the validator has changed to the view of the others", |cluster| {
        let next = cluster.decide(1, "After its return");
        cluster.certificate(1, &next);
        (cluster.metric(1, "aegis_committee_view")? >= 1).then_some(())
    });
    assert_tables_agree(&mut cluster);
}

#[test]
fn a_committee_continues_after_all_of_its_nodes_lose_power() {
    let mut cluster = begun(Cluster::with_committee());
    let decided = Vec::from_iter((0..10).map(|_| cluster.decide(1, "Decision")));
    for id in cluster.ids() {
        cluster.lose_power(id);
    }
    cluster.start_all();
    for proposal in decided {
        cluster.certified(2, &proposal);
    }
    let again = cluster.decide(2, "After the crash");
    cluster.certificate(3, &again);
    assert_tables_agree(&mut cluster);
}

#[test]
fn validators_that_restart_during_a_timeout_stay_consistent() {
    let mut cluster = begun(Cluster::with_committee());
    let node = lose_primary(&mut cluster);
    let mut waiting = Vec::new();
    for _ in 0..4 {
        waiting.push(cluster.decide(node, "Waiting"));
        // Without the witness there is no quorum, so the timeouts of the other validators go on.
        cluster.lose_power(WITNESS);
        cluster.start(WITNESS);
        cluster.run_for(seconds(1) / 2);
    }
    for proposal in waiting {
        let envelope = cluster.certificate(node, &proposal);
        assert!(cluster.verify(&envelope).view() > 0);
    }
    cluster.start_all();
    let last = cluster.decide(1, "After");
    cluster.certificate(1, &last);
    assert_nobody_is_convicted(&mut cluster);
    assert_tables_agree(&mut cluster);
}

#[test]
fn without_a_quorum_nothing_is_certified_and_nothing_is_lost() {
    let mut cluster = begun(Cluster::with_committee());
    cluster.kill(3);
    cluster.kill(WITNESS);
    let proposal = cluster.decide(1, "Waiting");
    cluster.run_for(seconds(5));
    let refusal = cluster.get(1, &format!("/proposals/{proposal}/certificate")).is(404);
    assert_eq!(refusal["code"], "not_certified");
    let body = cluster.get(1, &format!("/proposals/{proposal}")).is(200);
    assert!(body["status"] == "approved" && body["certified"] == false, "{body}");
    cluster.start(WITNESS);
    cluster.certified(1, &proposal);
}

/// The seat of node 2 gets a new key, but its operator swaps the key file only after node 4 has lost its share.
#[test]
fn a_seat_that_is_lost_during_a_rotation_does_not_lock_the_signing_key() {
    let mut cluster = begun(Cluster::with_committee());
    let mut rotation = Rotation::propose(&mut cluster, 2);
    rotation.want_key(&mut cluster, 1);
    cluster.run_for(seconds(3));
    rotation.want_key(&mut cluster, 1);
    rotation.vote(&mut cluster, 1);
    let finding = cluster.finding("signing_key_at_risk");
    assert!(finding["problem"].as_str().unwrap().ends_with("node-2"), "{finding}");
    cluster.run_for(seconds(35));
    cluster.kill(WITNESS);
    assert!(rotation.swap(&mut cluster, 1));
    rotation.review(&mut cluster, false);

    cluster.start(WITNESS);
    cluster.until("all seats have new shares", |it| it.alarm(1, "signing_key_at_risk").is_none().then_some(()));
    assert_tables_agree(&mut cluster);
}

#[test]
fn a_restore_after_a_rotation_gives_a_new_signing_key() {
    let mut cluster = begun(Cluster::with_committee());
    let mut rotation = Rotation::propose(&mut cluster, 2);
    rotation.want_key(&mut cluster, 1);
    cluster.run_for(seconds(3));
    rotation.finish(&mut cluster, 1);
    assert!(rotation.has_shared_key());
    rotation.review(&mut cluster, false);

    cluster.restore_in_place("restore --from-nodes");
    rotation.review(&mut cluster, true);
}

#[test]
fn a_replacement_does_not_recommend_a_proposal_for_its_title() {
    let mut cluster = begun(Cluster::with_committee());
    let other_key = cluster.cli_json("committee rotate-key node-2 --out other.pem");
    let same_title = cluster.propose(1, "Another key for seat node-2").proposal;
    let new = cluster.add_node("--replaces 2");
    cluster.start(new);
    let replace = format!("cluster replace 2 --with {new} --yes");
    let said = cluster.cli_ok(&replace);
    let (recommended, _) = said.split_once(' ').unwrap();
    assert!(other_key["proposal_id"] != recommended && same_title != recommended, "{said}");
    assert_eq!(cluster.cli_ok(&replace), said);

    cluster.try_approve(1, recommended);
    cluster.certificate(1, recommended);
    assert!(cluster.cli_ok(&replace).contains("has replaced node 2"));
}
