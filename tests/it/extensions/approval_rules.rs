//! Rules for approvals, as people use them: requests that follow one, and emergencies in which somebody overrides it.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value, json};

use crate::extensions::approvals::{Gate, answer, ended, has_line, script};
use crate::support::cluster::bin;
use crate::support::four::Four;

/// Starts a cluster in which `b` and `c` are the group `ops`, and `b` may override the rule `production`.
async fn with_a_rule() -> Four {
    let four = Four::start().await;
    four.ok(&["space", "group", "ops", "b", "c"]);
    four.ok(&["space", "group", "leads", "b"]);
    let rule = ["approval", "set-rule", "production", "ops", "2"];
    four.ok(&[&rule[..], &["--overriders", "leads"]].concat());
    script(&four, "#!/bin/sh\necho \"$1\" >>ran\n");
    four
}

fn gate(four: &Four, agent: &str, words: &[&str]) -> Command {
    let mut command = Command::new(bin());
    command
        .args(["gate", "--agent", agent])
        .args(["--key", &four.path(&format!("{agent}.pem"))])
        .args(["--genesis", &four.path("c/genesis.json")])
        .args(words)
        .args(["--", "./deploy.sh", "4f2a"])
        .current_dir(four.path("."))
        .env("AEGIS_ENDPOINT", four.endpoints().join(","));
    command
}

#[tokio::test(flavor = "multi_thread")]
async fn a_rule_names_the_approvers_and_who_may_override_it() {
    let mut four = with_a_rule().await;
    let ran = |four: &Four| fs::read_to_string(four.path("ran")).unwrap_or_default();
    let rules = four.ok(&["approvals", "rules"]);
    assert!(has_line(&rules, "production 1 2 of ops no leads"), "{rules}");
    let rule = four.ok(&["approvals", "rules", "production"]);
    assert!(rule.contains("in an emergency: b"), "{rule}");

    let asked = Gate::begin(&mut gate(&four, "a", &["--rule", "production"]));
    answer(&four, "approve", "b", &asked.id);
    answer(&four, "approve", "c", &asked.id);
    let (code, said) = asked.end();
    assert_eq!((code, ran(&four).as_str()), (Some(0), "4f2a\n"), "{said}");
    // The members of a group can be asked without a rule, too.
    let asked = Gate::begin(&mut gate(&four, "a", &["--need", "1", "--group", "ops"]));
    let refuse = ["approvals", "refuse", &asked.id, "--agent"];
    for who in ["b", "c"] {
        let key = four.path(&format!("{who}.pem"));
        four.ok(&[&refuse[..], &[who, "--key", &key]].concat());
    }
    assert_eq!(asked.end().0, Some(120));
    let all = four.ok(&["approvals", "--all"]);
    for (id, end) in [("prop_1", "used 2 of 2 b, c a"), ("prop_2", "refused 0 of 1 a")] {
        let line = all.lines().find(|line| line.starts_with(id)).unwrap();
        assert!(has_line(line.split_once("UTC").unwrap().1, end), "{end}: {all}");
    }
    // Nobody can ask for fewer approvals than the rule demands.
    let weaker = ["--rule", "production", "--need", "1"];
    assert_eq!(ended(&mut gate(&four, "a", &weaker)).0, Some(2));

    let override_it = ["--rule", "production", "--override", "The site is down"];
    let (code, said) = ended(&mut gate(&four, "a", &override_it));
    assert_eq!((code, ran(&four).as_str()), (Some(1), "4f2a\n"), "{said}");
    assert!(said.contains("a may not override the rule production"), "{said}");
    let (code, said) = ended(&mut gate(&four, "b", &override_it));
    assert_eq!((code, ran(&four).as_str()), (Some(0), "4f2a\n4f2a\n"), "{said}");
    assert!(said.contains("the override is recorded"), "{said}");

    // An override also works without the cluster, and is recorded later.
    four.kill_all();
    let words = [&override_it[..], &["--timeout", "2"]].concat();
    let (code, said) = ended(&mut gate(&four, "b", &words));
    assert_eq!((code, ran(&four).lines().count()), (Some(0), 3), "{said}");
    let kept = || -> Vec<PathBuf> {
        let files = fs::read_dir(four.path(".")).unwrap();
        let files = files.map(|file| file.unwrap().path());
        let is_kept = |path: &PathBuf| path.to_string_lossy().contains("override-");
        files.filter(is_kept).collect()
    };
    let file = kept().pop().unwrap_or_else(|| panic!("{said}"));
    four.start_all().await;
    four.ok(&["approvals", "record-override", file.to_str().unwrap()]);
    let overrides = four.ok(&["approvals", "overrides"]);
    let count = overrides.matches("The site is down").count();
    assert_eq!((count, file.exists()), (2, false), "{overrides}");
}

/// Asks for an approval as agent `a`, writes the ticket to a file with this name, and returns the approval's id.
fn detach(four: &Four, ticket: &str, words: &[&str]) -> String {
    let words = [&["--detach", ticket], words].concat();
    let output = gate(four, "a", &words).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

fn resume(four: &Four, ticket: &str) -> (Option<i32>, String) {
    let mut command = Command::new(bin());
    command
        .args(["gate", "--resume", ticket, "--agent", "a", "--key", "a.pem"])
        .args(["--genesis", "c/genesis.json"])
        .current_dir(four.path("."))
        .env("AEGIS_ENDPOINT", four.endpoints().join(","));
    ended(&mut command)
}

/// Runs a command, and returns its exit code and all of its output.
fn said(four: &Four, words: &[&str]) -> (Option<i32>, String) {
    let output = four.run(words);
    let text = String::from_utf8([output.stdout, output.stderr].concat());
    (output.status.code(), text.unwrap())
}

/// Waits for the newest certificate of a request, and verifies its bundle with these options.
fn verify(four: &Four, id: &str, words: &[&str]) -> (Option<i32>, String) {
    let (bundle, genesis) = (four.path("bundle"), four.path("c/genesis.json"));
    four.ok(&["proposals", "certificate", id, "--wait"]);
    fs::write(&bundle, four.ok(&["proposals", "bundle", id])).unwrap();
    let verify = ["verify", "--bundle", &bundle, "--genesis", &genesis];
    said(four, &[&verify, words].concat())
}

#[tokio::test(flavor = "multi_thread")]
async fn a_receipt_names_its_rule_and_a_space_can_require_one() {
    let four = with_a_rule().await;
    let (code, text) = ended(&mut gate(&four, "a", &["--need", "1", "--of", "ops"]));
    assert_eq!(code, Some(3), "{text}");
    assert!(text.contains("ops is a group") && text.contains("--rule"), "{text}");

    let own_choice = ["--need", "1", "--of", "b"];
    let free = detach(&four, "free", &own_choice);
    answer(&four, "approve", "b", &free);
    let (_, text) = verify(&four, &free, &[]);
    assert!(has_line(&text, "rule none; the requester chose"), "{text}");
    let (code, text) = verify(&four, &free, &["--rule", "production"]);
    assert_eq!(code, Some(5), "{text}");

    let ruled = detach(&four, "ruled", &["--rule", "production"]);
    let shown = four.ok(&["approvals", "show", &ruled]);
    assert!(has_line(&shown, "under the rule production, version 1"), "{shown}");
    for who in ["b", "c"] {
        answer(&four, "approve", who, &ruled);
    }
    let (code, text) = verify(&four, &ruled, &["--rule", "production", "--rule-version", "1"]);
    assert_eq!(code, Some(0), "{text}");
    assert!(has_line(&text, "rule production, version 1"), "{text}");
    let receipt: Value = serde_json::from_str(&verify(&four, &ruled, &["-o", "json"]).1).unwrap();
    let expected = json!({"name": "production", "version": 1, "space": null});
    assert_eq!(receipt["approval"]["rule"], expected);
    for other in [
        &["--rule", "staging"][..],
        &["--rule", "production", "--rule-version", "2"],
        &["--rule", "production", "--rule-space", "9f2c01d4e8a7b365"],
    ] {
        let (code, text) = verify(&four, &ruled, other);
        assert_eq!(code, Some(5), "{text}");
        assert!(text.contains("follows the rule production, version 1, not"), "{text}");
    }

    four.ok(&["approval", "require-rules"]);
    let rules = four.ok(&["approvals", "rules"]);
    assert!(has_line(&rules, "production 1 2 of ops no leads yes"), "{rules}");
    for (expected, (code, text)) in [(1, ended(&mut gate(&four, "a", &own_choice))), (122, resume(&four, "free"))] {
        assert_eq!(code, Some(expected), "{text}");
        assert!(text.contains("only approvals that follow a rule"), "{text}");
    }
    assert_eq!(resume(&four, "ruled").0, Some(0));
    assert_eq!(fs::read_to_string(four.path("ran")).unwrap(), "4f2a\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_approval_can_be_taken_back_until_it_is_used() {
    let four = with_a_rule().await;
    let [withdrawn, lapsed] = ["withdrawn", "lapsed"].map(|ticket| {
        let id = detach(&four, ticket, &["--rule", "production"]);
        for who in ["b", "c"] {
            answer(&four, "approve", who, &id);
        }
        assert_eq!(verify(&four, &id, &["--rule", "production"]).0, Some(0));
        id
    });

    let refuse = ["approvals", "refuse", &withdrawn, "--agent", "b", "--key"];
    let (_, text) = said(&four, &[&refuse[..], &[&four.path("b.pem")]].concat());
    assert!(has_line(&text, &format!("aegis proposal cancel {withdrawn}")), "{text}");
    let cancel = ["proposals", "cancel", &withdrawn, "--agent", "a", "--key"];
    four.ok(&[&cancel[..], &[&four.path("a.pem")]].concat());
    let (code, text) = resume(&four, "withdrawn");
    assert_eq!(code, Some(121), "{text}");
    assert!(text.contains("the request was withdrawn"), "{text}");
    let (code, text) = verify(&four, &withdrawn, &[]);
    assert!(code == Some(0) && has_line(&text, "decision cancelled"), "{text}");
    let (code, text) = verify(&four, &withdrawn, &["--rule", "production"]);
    assert!(code == Some(5) && text.contains("cancelled, not approved"), "{text}");

    let (_, text) = said(&four, &["space", "group", "ops", "c", "--leave"]);
    assert!(has_line(&text, &format!("{lapsed} (./deploy.sh 4f2a): it has approved")), "{text}");
    let shown = four.ok(&["approvals", "show", &lapsed]);
    assert!(has_line(&shown, "no longer counts: c (left group)"), "{shown}");
    assert_eq!(resume(&four, "lapsed").0, Some(122));
    assert!(!fs::exists(four.path("ran")).unwrap());
}
