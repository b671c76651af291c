//! A restore with newer data: rules that were made stricter after the backup stay so, and all other changes are named.

use std::fs;

use aegis_crypto::Jwk;
use aegis_testkit::secret;
use serde_json::Value;

use crate::support::cluster::{Cluster, aegis_ok};

/// One node with a seat, and the group `ops` of three agents.
async fn cluster_with_group() -> Cluster {
    let mut cluster = Cluster::init_with_one_seat();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(3).await;
    run(&cluster, "space group ops a1 a2 a3");
    cluster
}

/// `~` stands for the folder of the test.
fn run(cluster: &Cluster, line: &str) -> String {
    let line = line.replace('~', cluster.dir.path().to_str().unwrap());
    let words: Vec<_> = line.split(' ').map(|word| word.trim_matches('\'')).collect();
    cluster.cli_ok(&words)
}

/// Restores `~/old.snapshot` with newer data, and returns what was repeated and what is left to do.
async fn restore(cluster: &mut Cluster, newer: &str) -> [Vec<String>; 2] {
    cluster.kill(1);
    fs::rename(cluster.node_dir(1), cluster.dir.path().join("lost")).unwrap();
    let host = cluster.ip(1);
    let mut line = format!("-o json restore ~/old.snapshot --operator ~/c/operator --host {host} --newer {newer}");
    if cluster.dir.path().join("lost/seat-key.pem").exists() {
        line += " --seat-key ~/lost/seat-key.pem";
    }
    let result: Value = serde_json::from_str(&run(cluster, &line)).unwrap();
    cluster.start_node(1);
    cluster.ready().await;
    ["ended_again", "to_end_again"].map(|list| serde_json::from_value(result[list].clone()).unwrap())
}

fn line_with<'a>(lines: &'a [String], words: &str) -> &'a str {
    let found = lines.iter().find(|line| line.contains(words));
    found.unwrap_or_else(|| panic!("{words} is not in {lines:#?}"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stricter_rules_are_repeated_and_other_changes_are_named_with_their_commands() {
    let mut cluster = cluster_with_group().await;
    run(&cluster, "space create board --members 9");
    aegis_ok(&["keygen", cluster.dir.path().join("bea.pem").to_str().unwrap()]);
    let registered = run(
        &cluster,
        "-o json agent register bea --space board --type human --key ~/bea.pem --registrar-key ~/c/operator/registrar.pem",
    );
    let registered: Value = serde_json::from_str(&registered).unwrap();
    aegis_files::secret::create(&cluster.dir.path().join("a1.pem"), &secret(1).to_pem()).unwrap();
    let bea = registered["agent_id"].as_str().unwrap();
    let owner = format!("--agent {bea} --key ~/bea.pem");
    for line in [
        &format!("space role {bea} owner"),
        &format!("space group chairs {bea}"),
        &format!("space group payers {bea}"),
        &format!("approval set-rule fees chairs,payers 1 --veto {owner}"),
        "delegation create a2 --agent a1 --key ~/a1.pem",
        &format!("approval set-rule pay chairs 1 --overriders chairs {owner}"),
        "approval set-rule deploy ops 1",
        "approval set-rule read ops 2",
        "approval set-rule wipe ops 1",
        "policy set-tiers travel content.fare --over 100=critical",
        "erasure set-retention default standard --days 7",
        "snapshot save ~/old.snapshot",
        &format!("approval set-rule pay chairs 1 {owner}"),
        &format!("approval set-rule fees chairs,payers 1 {owner}"),
        &format!("space group payers {bea} --leave {owner}"),
        "delegation create a2 --until 2090-01-01T00:00:00Z --agent a1 --key ~/a1.pem",
        "approval set-rule deploy ops 3",
        "approval set-rule read ops 1 --veto",
        "approval delete-rule wipe",
        "policy set-tiers spending content.amount --over 1000=critical",
        "policy set-tiers travel content.fare --over 500=critical+1/10 --window 1d",
        "approval require-rules",
        "erasure set-retention default standard",
        "space quota board --members none --open-proposals 2",
        "space policy board standard critical",
        "space rename board council",
        "space look default --title Club",
        "agent appoint-operator a1",
        "cluster name-deciders a1,a2,a3",
    ] {
        run(&cluster, line);
    }
    let key = serde_json::to_string(&Jwk::from(secret(77).public())).unwrap();
    run(&cluster, &format!("committee rotate-key node-1 --public-key {key}"));
    let ballot = cluster.ballot(1, "prop_1").await;
    for agent in 1..=3 {
        cluster.post(1, "/votes", &ballot.vote(agent, "for")).await;
    }
    run(&cluster, "proposals certificate prop_1 --wait --out ~/certificate");

    let [repeated, left] = restore(&mut cluster, "~/lost").await;
    for words in [
        "rule pay in the space board",
        "in the group payers",
        "delegation (all) of a1 to a2, which ends at 2090",
        "rule deploy, which needs 3 of ops",
        "rule read, which needs 2 of ops",
        "rule wipe, which has ended",
        "tiers spending",
        "approvals follow a rule",
        "retention of texts of the category standard",
        "limits of the space board",
        "policy of the space board",
    ] {
        line_with(&repeated, words);
    }
    let (_, rules) = cluster.get(1, "/approval-rules").await;
    let terms = rules["rules"].as_array().unwrap().iter();
    let terms = terms.map(|it| format!("{} {} {} {}", it["rule"], it["need"], it["veto"], it["overriders"]));
    let mut terms: Vec<_> = terms.collect();
    terms.sort();
    assert_eq!(
        terms,
        [r#""deploy" 3 false []"#, r#""fees" 1 true []"#, r#""pay" 1 false []"#, r#""read" 2 true []"#],
        "{rules}"
    );
    let tiers = run(&cluster, "policy tiers");
    assert!(tiers.contains("spending") && !tiers.contains("500"), "{tiers}");
    let genesis = cluster.data().join("genesis.json");
    let gate = format!("gate --need 1 --of a1 --genesis {} --no-wait -- true", genesis.display());
    let refused = cluster.cli(&gate.split(' ').collect::<Vec<_>>());
    assert!(String::from_utf8_lossy(&refused.stderr).contains("rule"), "{refused:?}");

    for words in [
        "rule read was set to allow more",
        "tiers travel were changed",
        "limits of the space board were raised",
        "the space board was renamed",
        "the looks of pages",
        "a1 became an operator",
        "the deciders were changed",
        "the seat node-1 got a new key, but its old one is valid again",
    ] {
        let (_, command) = line_with(&left, words).split_once(": aegis ").unwrap();
        run(&cluster, command);
    }
    let of_owner = "approval set-rule fees chairs,payers 1 --space board --agent OWNER --key FILE";
    line_with(&left, of_owner);
    assert_eq!(left.len(), 9, "{left:#?}");
    let (_, agent) = cluster.get(1, &format!("/agents/{bea}")).await;
    assert_eq!(agent["groups"], serde_json::json!(["chairs"]), "{agent}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_export_of_the_audit_log_names_the_commands_that_changed_rules() {
    let mut cluster = cluster_with_group().await;
    for line in [
        "snapshot save ~/old.snapshot",
        "approval set-rule deploy ops 3",
        "policy set-tiers spending content.amount --over 1000=critical",
        "approval require-rules",
        "space create board",
        "token create --role reader --out ~/token",
        "audit export --out ~/audit.ndjson",
    ] {
        run(&cluster, line);
    }
    let [_, left] = restore(&mut cluster, "~/audit.ndjson").await;
    let kinds: Vec<_> = left.iter().map(|it| it.split(' ').next().unwrap()).collect();
    assert_eq!(kinds, ["set_approval_rule", "set_tiers", "require_approval_rules", "create_space"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_export_of_the_audit_log_repeats_the_lowest_role_and_names_the_others() {
    let mut cluster = Cluster::start(1).await;
    cluster.register(1, 2).await;
    for line in [
        "space role a1 manager",
        "snapshot save ~/old.snapshot",
        "space role a1 member",
        "space role a1 reader",
        "space role a2 manager",
        "audit export --out ~/audit.ndjson",
    ] {
        run(&cluster, line);
    }
    let [repeated, left] = restore(&mut cluster, "~/audit.ndjson").await;
    assert_eq!(repeated, ["role manager of a1, who is reader now"]);
    assert_eq!(left.len(), 1, "{left:#?}");
    assert!(left[0].starts_with("grant_role by administrator 2 times since"), "{left:#?}");
}
