//! A restore needs one file and no options, and learns the rest from the data that it finds.

use std::fs;

use aegis_simulation::cluster::Cluster;
use serde_json::{Value, json};

use crate::support::{assert_tables_agree, begun, minutes, seconds};

const WORD: &str = "Xylophone9f27";

fn restore(cluster: &mut Cluster, options: &str) -> Value {
    for id in cluster.running() {
        cluster.kill(id);
    }
    let mut tried = cluster.cli_json(&format!("restore {options} --dry-run"));
    let done = cluster.restore_in_place(&format!("restore {options}"));
    for name in ["dry_run", "incarnation", "old_data"] {
        tried[name] = done[name].clone();
    }
    assert_eq!(tried, done);
    done
}

#[test]
fn each_source_alone_keeps_an_erased_text_from_coming_back() {
    for source in ["list", "newer backup", "node", "earlier restore"] {
        let cluster = &mut begun(Cluster::of(1));
        cluster.decide(1, WORD);
        fs::create_dir(cluster.world.path("saved")).unwrap();
        cluster.cli_ok("snapshot save saved/old.aegis");
        cluster.cli_ok("erasure erase-proposal prop_1");
        cluster.skip(minutes(8 * 24 * 60));
        cluster.logged(1, "TEXTS_ERASED");
        cluster.cli_ok("snapshot save saved/new.aegis");
        for file in fs::read_dir(cluster.world.path("saved")).unwrap().map(Result::unwrap) {
            let stays = match file.file_name().to_str().unwrap() {
                "old.aegis" => true,
                "new.aegis" => source == "newer backup",
                _ => source == "list",
            };
            if !stays {
                fs::remove_file(file.path()).unwrap();
            }
        }
        if source == "earlier restore" {
            restore(cluster, "saved/old.aegis --only-backup");
            assert!(cluster.get(1, "/proposals/prop_1").text.contains(WORD));
        } else if source != "node" {
            cluster.kill(1);
            fs::remove_dir_all(cluster.file(1, "store")).unwrap();
        }
        restore(cluster, "saved/old.aegis");
        assert_eq!(cluster.get(1, "/proposals/prop_1").is(200)["title"], "(erased)", "{source}");
    }
}

#[test]
fn a_restore_names_a_lost_decision_and_the_old_folder_keeps_it() {
    let cluster = &mut begun(Cluster::with_committee());
    let terms = cluster.propose(1, "Roof");
    cluster.cli_ok("erasure set-ballot-retention default --days 30");
    cluster.cli_ok("token create --role reader --out reader.token");
    cluster.cli_ok("snapshot save old.aegis");
    cluster.approve(1, &terms);
    let certificate = cluster.certificate(1, "prop_1");

    let said = restore(cluster, "old.aegis");
    assert!(said["lost_decisions"][0].as_str().unwrap().starts_with("prop_1: approved"), "{said}");
    assert_eq!(json!(["ballots", "decisions", "certificates"].map(|kind| &said["lost"][kind])), json!([5, 1, 1]));
    let (_, stop) = said["to_be_destroyed"][0].as_str().unwrap().split_once(": aegis ").unwrap();
    cluster.cli_ok(stop);
    assert!(cluster.raises(2, "old_data").contains("replaced-1"));

    let other = cluster.decide(2, "Wall");
    cluster.cli_ok("token revoke tok_1");
    let said = restore(cluster, "c/node-1/store/replaced-1");
    assert!(said["lost_decisions"].to_string().contains(&other), "{said}");
    assert_eq!(said["ended_again"], json!(["token tok_1"]));
    assert_eq!(cluster.certificate(2, "prop_1"), certificate);
    let next = cluster.decide(2, "Door");
    cluster.certified(2, &next);
    assert_tables_agree(cluster);
}

#[test]
fn backups_are_one_file_with_and_without_the_option() {
    let cluster = &mut begun(Cluster::of(1));
    fs::create_dir(cluster.world.path("saved")).unwrap();
    for option in ["", "--one-file", ""] {
        cluster.cli_ok(&format!("snapshot save --into saved --keep 2 {option}"));
    }
    let files = fs::read_dir(cluster.world.path("saved")).unwrap();
    let extensions = files.map(|it| it.unwrap().path().extension().unwrap().to_owned());
    assert_eq!(Vec::from_iter(extensions), ["aegis"; 2]);
}

#[test]
fn the_newest_rule_counts_and_a_deletion_from_any_node() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.cli_ok("keygen ann.pem");
    cluster.cli_ok("agent register ann --key ann.pem");
    let ann = "--agent ann --key ann.pem";
    let draft = cluster.cli_json(&format!("draft create --title {WORD} {ann}"));
    cluster.cli_ok(&format!("draft create --title Kept {ann}"));
    cluster.run_for(seconds(5));
    cluster.cli_ok("snapshot save old.aegis");
    cluster.cli_ok("erasure set-ballot-retention default --days 30");
    cluster.cli_ok("snapshot save new.aegis");
    cluster.cli_ok("erasure set-ballot-retention default");
    cluster.lead(2);
    cluster.settled();
    cluster.kill(1);
    cluster.cli_ok(&format!("draft delete {} --yes {ann}", draft["id"].as_str().unwrap()));

    assert_eq!(restore(cluster, "old.aegis")["to_be_destroyed"], json!([]));
    let drafts = cluster.cli_ok(&format!("draft list {ann}"));
    assert!(drafts.contains("Kept") && !drafts.contains(WORD), "{drafts}");
}

#[test]
fn a_restore_that_has_created_only_some_folders_runs_again() {
    let cluster = &mut begun(Cluster::of(3));
    let proposal = cluster.decide(1, "Roof");
    cluster.cli_ok("snapshot save old.aegis");
    for id in 1..=3 {
        cluster.kill(id);
        fs::remove_dir_all(cluster.file(id, "")).unwrap();
    }
    let line = "restore old.aegis --host 127.0.0.1 --host 127.0.0.2 --host 127.0.0.3";
    cluster.cli_ok(line);
    assert_ne!(cluster.cli(line).code, Some(0));
    fs::remove_dir_all(cluster.file(3, "")).unwrap();
    cluster.restore_in_place(line);
    cluster.get(3, &format!("/proposals/{proposal}")).is(200);
}
