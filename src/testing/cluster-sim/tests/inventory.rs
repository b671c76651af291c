//! A restore keeps every write that the machines have, or names it and says how to get it back.

use std::fs;

use aegis_simulation::cluster::{Cluster, proposal};
use aegis_simulation::fact::Fact;
use aegis_simulation::invariants::Invariants;
use aegis_simulation::world::Obstacle;

use crate::support::{begun, seconds, with_store};

/// Returns all that the command prints.
fn restore(cluster: &mut Cluster, options: &str) -> String {
    cluster.running().into_iter().for_each(|id| cluster.kill(id));
    cluster.invariants = Invariants::default();
    let exit = cluster.cli(&format!("restore {options}"));
    assert_eq!(exit.code, Some(0), "{exit:?}");
    exit.stdout + &exit.stderr
}

fn has_unapplied_entries(cluster: &Cluster, id: u64) -> bool {
    with_store(cluster, id, |store| store.log_bounds().last > store.read_applied().unwrap().map(|it| it.index))
}

#[test]
fn a_second_restore_names_the_writes_that_the_first_has_moved_aside() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.cli_ok("snapshot save monday.aegis");
    cluster.decide(1, "Roof");
    cluster.settled();
    for options in ["monday.aegis", "--survivor 3", "monday.aegis --only-backup"] {
        let said = restore(cluster, options);
        assert!(said.contains("prop_1: approved") && said.contains("; decisions: 1, on prop_1"), "{said}");
        assert!(said.find("aegis restore --survivor 3/replaced-1 ").unwrap() < said.find("rm -r").unwrap(), "{said}");
        let harmless = said.split_once("The restored cluster has all writes").map_or("", |(_, rest)| rest);
        assert!(
            !harmless.contains("replaced-1") && harmless.contains("replaced-2") == (options != "monday.aegis"),
            "{said}"
        );
    }
    cluster.start_all();
    let advice =
        cluster.until("node 2 has compared", |it| it.alarm(2, "old_data").filter(|it| it.contains("cluster lacks")));
    let command = advice.split('`').nth(1).unwrap().strip_prefix("aegis restore ").unwrap();
    let said = restore(cluster, command);
    assert!(!said.contains("are lost:") && !said.contains("aegis restore --survivor"), "{said}");
    cluster.start_all();
    assert_eq!(cluster.get(1, "/proposals/prop_1").is(200)["title"], "Roof");
}

#[test]
fn the_log_of_a_survivor_is_applied() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.kill(2);
    let _request = cluster.send(1, "/proposals", None, &proposal("Roof", 3_600));
    assert!(cluster.run_until_fact(
        seconds(5),
        |host, fact| matches!(fact, Fact::Logged(line) if host == 1 && line.message == "PROPOSAL_CREATED")
    ));
    cluster.kill(1);
    cluster.kill(3);
    assert!(has_unapplied_entries(cluster, 3));
    fs::remove_dir_all(cluster.file(1, "store")).unwrap();
    let said = restore(cluster, "--survivor 3");
    assert!(said.contains("may never have been acknowledged:\n  propose by "), "{said}");
    cluster.start_all();
    assert_eq!(cluster.get(2, "/proposals/prop_1").is(200)["title"], "Roof");
}

#[test]
fn a_tail_that_a_later_leader_has_overwritten_is_not_restored() {
    let cluster = &mut begun(Cluster::of(3));
    for other in [2, 3] {
        cluster.world.network.add(Obstacle::Cut(1, other));
    }
    let _request = cluster.send(1, "/proposals", None, &proposal("Never acknowledged", 3_600));
    cluster.run_for(seconds(1) / 10);
    cluster.kill(1);
    assert!(has_unapplied_entries(cluster, 1));
    cluster.world.network.reset(1);
    let leader = cluster.leader();
    cluster.propose(leader, "Roof");
    let said = restore(cluster, "--survivor 1");
    assert!(said.contains("prop_1: the proposal of") && !said.contains("may never have been"), "{said}");
    for other in [2, 3] {
        cluster.world.network.remove(Obstacle::Cut(1, other));
    }
    cluster.start_all();
    cluster.get(1, "/proposals/prop_1").is(404);
}

#[test]
fn nothing_advises_deleting_a_folder_that_cannot_be_read() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.decide(1, "Roof");
    cluster.settled();
    cluster.kill(2);
    fs::write(cluster.file(2, "store/db/CURRENT"), "damaged").unwrap();
    let said = restore(cluster, "--survivor 1");
    let removed = Vec::from_iter(said.lines().filter(|line| line.contains("rm -r")));
    assert!(
        removed.len() == 2 && removed.iter().all(|it| !it.contains("node-2")) && said.contains("Keep them"),
        "{said}"
    );
    cluster.start_all();
    for (id, may_delete) in [(2, false), (3, true)] {
        let advice =
            cluster.until("the node has compared", |it| it.alarm(id, "old_data").filter(|it| !it.contains("not yet")));
        assert_eq!(advice.contains("rm -r"), may_delete, "{advice}");
    }
}

#[test]
fn a_folder_with_later_drafts_has_writes_that_exist_nowhere_else() {
    let cluster = &mut begun(Cluster::of(1));
    cluster.cli_ok("keygen ann.pem");
    cluster.cli_ok("agent register ann --key ann.pem");
    let draft = |cluster: &mut Cluster| {
        cluster.cli_json("draft create --title Roof --agent ann --key ann.pem")["id"].as_str().unwrap().to_owned()
    };
    let saved = draft(cluster);
    cluster.cli_ok("snapshot save old.aegis");
    let later = draft(cluster);
    let said = restore(cluster, "old.aegis");
    assert!(said.contains(&later) && !said.contains(&saved) && said.contains("--survivor 1/replaced-1"), "{said}");
    cluster.start_all();
    cluster.until("the node has compared", |it| it.alarm(1, "old_data").filter(|it| it.contains("drafts")));
    assert!(!restore(cluster, "--survivor 1/replaced-1").contains("only copies"));
}
