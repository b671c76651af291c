//! Honest nodes go back to copies of their folders. All invariants stay in force.

use aegis_simulation::accidents::end_alarms;
use aegis_simulation::cluster::{Cluster, PEER_PORT, proposal};
use aegis_simulation::recovery::restore_after_liar;
use aegis_simulation::world::Obstacle;

use crate::support::{WITNESS, begun, seconds};

/// Only nodes 1 and 2 and the witness have `prop_1`, the roof. Nodes 1 and 2 are then killed, and node 1 is set back.
fn lose_the_roof(cluster: &mut Cluster) {
    cluster.settled();
    cluster.kill(3);
    cluster.copy_folder(1);
    let roof = cluster.propose(1, "Repair the roof");
    cluster.vote(1, &roof, 1, "against").is(201);
    cluster.run_for(seconds(5));
    cluster.kill(1);
    cluster.kill(2);
    cluster.set_back_secretly(1);
}

#[test]
fn a_node_neither_votes_nor_leads_while_a_member_knows_better() {
    for restarts_witness in [false, true] {
        let cluster = &mut begun(Cluster::with_committee());
        lose_the_roof(cluster);
        if restarts_witness {
            cluster.lose_power(WITNESS);
            cluster.start(WITNESS);
            cluster.until("the witness listens", |it| it.status(WITNESS));
        }
        cluster.start(1);
        cluster.start(3);
        cluster.raises(1, "log_set_back");
        // The node keeps what it has learned.
        cluster.run_for(seconds(1));
        cluster.kill(WITNESS);
        cluster.lose_power(1);
        cluster.start(1);
        cluster.run_for(seconds(20));
        for id in [1, 3] {
            assert!(
                cluster
                    .try_post(id, "/proposals", None, &proposal("Sell the house", 60))
                    .is_none_or(|it| it.status == 503)
            );
        }
        cluster.start_all();
        assert_eq!(cluster.get(1, "/proposals/prop_1").is(200)["title"], "Repair the roof");
        let decided = cluster.decide(1, "Door");
        cluster.certified(1, &decided);
        assert_eq!(cluster.finding("seat_set_back")["node"], "node-1");
        end_alarms(cluster, 1, 2);
        cluster.kill(3);
        let decided = cluster.decide(1, "Wall");
        cluster.certificate(1, &decided);
    }
}

#[test]
fn a_restore_after_a_fork_names_the_accident_each_lost_write_and_the_reused_id() {
    let cluster = &mut begun(Cluster::with_committee());
    lose_the_roof(cluster);
    cluster.kill(WITNESS);
    cluster.invariants.add_liar(1);
    cluster.start(1);
    cluster.start(3);
    cluster.lead(1);
    let house = cluster.propose(1, "Sell the house");
    assert_eq!(house.proposal, "prop_1");
    cluster.approve(1, &house);
    cluster.start(2);
    cluster.start(WITNESS);
    cluster.raises(1, "seat_set_back");
    let found = cluster.finding("history_forked");
    assert!(found["problem"].as_str().unwrap().contains("node-1 reports an accident"), "{found}");
    let exit = restore_after_liar(cluster);
    let said = exit.stdout + &exit.stderr;
    for part in [
        "prop_1: the proposal of ",
        "its id now belongs to another one",
        "prop_1: the ballots of ",
        "node 1 was set back",
    ] {
        assert!(said.contains(part), "{part}: {said}");
    }
    assert!(said.find("aegis restore --survivor ").unwrap() < said.find("rm -r").unwrap(), "{said}");
}

#[test]
fn four_seated_voters_lose_nothing_and_are_no_finding() {
    let cluster = &mut begun(Cluster::init(1, 4, "--nodes 4 --committee --witnesses 0"));
    assert!(!cluster.doctor().to_string().contains("voters_even"));
    lose_the_roof(cluster);
    cluster.start(1);
    cluster.start(3);
    cluster.ready();
    assert_eq!(cluster.get(1, "/proposals/prop_1").is(200)["title"], "Repair the roof");
}

/// Node 1 leads in the same term again, and node 2 cannot call it.
#[test]
fn a_follower_keeps_its_history_without_a_connection_of_its_own() {
    let cluster = &mut begun(Cluster::of(3));
    let terms = cluster.propose(1, "Roof");
    cluster.settled();
    (1..=3).for_each(|id| cluster.kill(id));
    cluster.copy_folder(1);
    cluster.start(1);
    cluster.start(2);
    cluster.lead(1);
    cluster.vote(1, &terms, 1, "for").is(201);
    cluster.settled();
    cluster.kill(1);
    cluster.kill(2);
    cluster.set_back(1);
    cluster.start(1);
    cluster.start(3);
    cluster.lead(1);
    cluster.fill(1, 5);
    cluster.world.network.add(Obstacle::SilentPort(1, PEER_PORT));
    cluster.start(2);
    cluster.raises(2, "history_forked");
    cluster.get(2, "/proposals/prop_1").is(503);
    cluster.get(2, "/proposals/prop_2?consistency=stale").is(404);
}

#[test]
fn after_all_machines_were_set_back_the_cluster_goes_on_or_one_command_works() {
    for (has_committee, pause_s) in [(false, 0), (false, 6), (true, 0), (true, 6)] {
        let cluster = &mut begun(if has_committee { Cluster::with_committee() } else { Cluster::of(3) });
        cluster.decide(1, "Saved by all");
        for id in cluster.ids() {
            cluster.run_for(seconds(pause_s));
            cluster.copy_folder(id);
            cluster.decide(1, "Saved by some");
        }
        for id in cluster.ids() {
            cluster.kill(id);
        }
        for id in cluster.ids() {
            cluster.set_back(id);
            cluster.start(id);
        }
        cluster.run_for(seconds(30));
        let report = cluster.doctor();
        let first = &report["findings"][0];
        if ["cluster_set_back", "history_forked"].contains(&first["code"].as_str().unwrap_or_default()) {
            let command = first["remedy"].as_str().unwrap().split('`').nth_back(1).unwrap();
            // Copies that lack less than five seconds count as dishonest, so the operator may have to choose a node.
            if pause_s == 0 && command == "aegis restore --from-nodes" {
                restore_after_liar(cluster);
            } else {
                cluster.restore_in_place(command.strip_prefix("aegis ").unwrap());
            }
        }
        cluster.ready();
        cluster.get(2, "/proposals/prop_1").is(200);
        let decided = cluster.decide(2, "Afterwards");
        if has_committee {
            cluster.certified(2, &decided);
        }
        cluster.cli_ok("cluster compare");
    }
}
