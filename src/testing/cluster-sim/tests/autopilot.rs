//! Standbys replace dead voting nodes.

use aegis_simulation::cluster::Cluster;
use serde_json::Value;

use crate::support::assert_tables_agree;

fn voters(status: &Value) -> Vec<u64> {
    let members = status["members"].as_array().unwrap().iter();
    let voters = members.filter(|member| member["role"] == "voter");
    voters.map(|member| member["id"].as_u64().unwrap()).collect()
}

fn await_standby(cluster: &mut Cluster, node: u64) {
    cluster.until("the standby is ready", |cluster| {
        let status: Value = serde_json::from_str(&cluster.cli("-o json cluster autopilot").stdout).ok()?;
        let mut standbys = status["standbys"].as_array()?.iter();
        standbys.any(|it| it["node"] == node && it["ready"] == true).then_some(())
    });
}

fn add_standby(cluster: &mut Cluster) -> u64 {
    let added = cluster.add_node("--standby");
    cluster.start(added);
    cluster.logged(added, "node started");
    cluster.add_learner(1, added);
    await_standby(cluster, added);
    added
}

#[test]
fn a_dead_voter_is_replaced_and_returns_as_a_standby() {
    let mut cluster = Cluster::of(3);
    cluster.set("autopilot.replace", true);
    cluster.set("autopilot.wait_s", 5);
    // The next level waits for all members.
    cluster.set("cluster.level", 9);
    cluster.begin();
    cluster.until("all nodes answer", |cluster| {
        let text = cluster.cli_ok("cluster autopilot");
        text.starts_with("All voting nodes answer.\nThere is no standby.").then_some(())
    });
    let added = add_standby(&mut cluster);

    // The first node that fails is a follower, and the second one the leader.
    cluster.kill(2);
    cluster.shown(added, "/status", |it| voters(it) == [1, 3, 4]);
    cluster.until("the replaced node keeps the level back", |cluster| {
        let status = cluster.cli_ok("status");
        status.contains("level 10 is held back: node 2 does not answer").then_some(())
    });
    cluster.start(2);
    await_standby(&mut cluster, 2);
    cluster.kill(1);
    cluster.shown(2, "/status", |it| voters(it) == [2, 3, 4]);
    cluster.start_all();
    cluster.settled();
}

#[test]
fn at_first_the_autopilot_only_says_what_it_would_do_and_how_to_move_a_seat() {
    let mut cluster = Cluster::with_committee();
    cluster.set("autopilot.wait_s", 5);
    cluster.begin();
    let standby = add_standby(&mut cluster);
    cluster.kill(2);
    cluster.logged(1, "would replace a voting node now");
    let text = cluster.until("the replacement is due", |cluster| {
        let text = cluster.cli("cluster autopilot").stdout;
        (text.contains("Node 5 would get its vote now.") && text.contains("rotate-key")).then_some(text)
    });
    // The witness, node 4, is no standby.
    assert!(text.contains("Standbys: node 5 (ready)\n"), "{text}");
    let status = cluster.status(standby).unwrap();
    assert!(voters(&status) == [1, 2, 3] && status["members"][3]["witness"] == true, "{status}");

    let command = text.lines().last().unwrap().replace('\'', "");
    let command = command.trim().strip_prefix("aegis ").unwrap();
    assert!(command.starts_with("committee rotate-key node-2 --public-key "), "{command}");
    cluster.cli_ok(command);
    let terms = cluster.ballot(1, "prop_1");
    cluster.approve(1, &terms);
    cluster.shown(1, "/status", |status| {
        let (member, silent) = (&status["members"][4], &status["committee"]["silent_seats"]);
        silent.as_array().is_some_and(Vec::is_empty) && member["standby"] == true && member["witness"] == false
    });
    assert_tables_agree(&mut cluster);
}
