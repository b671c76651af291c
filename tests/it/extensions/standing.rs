//! Tiers, absent electors and standing votes on the command line, with a committee.

use std::process::Command;

use crate::committee::auditors::other_verifier;
use crate::extensions::approvals::{Gate, answer, has_line, script};
use crate::support::clock::WrongClock;
use crate::support::cluster::bin;
use crate::support::four::Four;

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

/// Opens a proposal of the agent `a`. Returns its id, which is empty if it is refused, and the remarks.
fn propose(four: &Four, flags: &str) -> (String, String) {
    let key = four.path("a.pem");
    let line = format!("propose --quiet --open --title Roof --agent a {flags} --key");
    let output = four.run(&[&words(&line)[..], &[&key]].concat());
    let [id, remarks] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
    (id.trim().to_owned(), remarks)
}

fn vote(four: &Four, id: &str, agents: &[&str]) {
    for agent in agents {
        let key = four.path(&format!("{agent}.pem"));
        four.ok(&["vote", id, "for", "--agent", agent, "--key", &key]);
    }
}

/// Waits for the certificate, and recounts the bundle with both verifiers. Returns the output of `aegis verify`.
fn verify(four: &Four, id: &str) -> String {
    let [file, bundle, genesis] = ["certificate", "bundle", "c/genesis.json"].map(|name| four.path(name));
    std::fs::write(&file, four.ok(&["proposals", "certificate", id, "--wait"])).unwrap();
    std::fs::write(&bundle, four.ok(&["proposals", "bundle", id])).unwrap();
    other_verifier(&genesis, std::slice::from_ref(&bundle));
    let recount = ["verify", "--genesis", &genesis, "--bundle", &bundle];
    // `make upgrade-test` builds an older version.
    if let Some(older) = std::env::var_os("AEGIS_OLDER_BINARY") {
        let code = |words: &[&str]| Command::new(&older).args(words).output().unwrap().status.code();
        assert_eq!(code(&["verify", "--genesis", &genesis, &file]), Some(0));
        assert_eq!(code(&recount), Some(0));
    }
    four.ok(&recount)
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{part}: {text}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_majority_follows_the_amount_the_turnout_and_the_time() {
    aegis_testkit::needs!("faketime", "python3-cryptography");
    let clock = WrongClock::new();
    let mut four = Four::start_with(clock.rule()).await;
    four.ok(&words("policy set-tiers spending content.amount --over 1000=significant,50000=critical --window 30d"));
    let tiers = four.ok(&["policy", "tiers"]);
    assert!(has_line(&tiers, "spending content.amount 30 days 50000 critical"), "{tiers}");
    let (roof, remarks) = propose(&four, r#"--content {"amount":80000}"#);
    assert_has(&remarks, "The amount is over 50000, so this proposal is critical: it needs at least 90");
    let (split, remarks) = propose(&four, r#"--content {"amount":5} --category significant"#);
    assert_eq!(split, "");
    assert_has(&remarks, "together with the author's earlier 80000");
    vote(&four, &roof, &["a", "b", "c"]);
    assert!(has_line(&verify(&four, &roof), "policy critical, version 2"));

    // A command has no amount, so it is in the highest tier.
    four.ok(&words("space group ops b c"));
    four.ok(&words("approval set-rule pay ops 1"));
    four.ok(&words("policy set-tiers payments content.action.amount --rule pay --over 500=2"));
    script(&four, "#!/bin/sh\n");
    let mut gate = Command::new(bin());
    gate.args(words("gate --agent a --key a.pem --genesis c/genesis.json --rule pay -- ./deploy.sh"));
    gate.current_dir(four.path(".")).env("AEGIS_ENDPOINT", four.endpoints().join(","));
    let asked = Gate::begin(&mut gate);
    for approver in ["b", "c"] {
        answer(&four, "approve", approver, &asked.id);
    }
    assert_eq!(asked.end().0, Some(0));

    let (statutes, _) = propose(&four, "--absent 1/2 --period 1d");
    vote(&four, &statutes, &["a"]);
    let (tuesdays, _) = propose(&four, "--period 365d --hold 7d");
    assert_has(&four.ok(&["results", &tuesdays]), "Not passing. It is approved once it has been passing for 7 days.");
    vote(&four, &tuesdays, &["a", "b", "c"]);
    four.kill_all();
    clock.set("+60h");
    four.start_all().await;
    assert_has(&four.ok(&["results", &tuesdays]), "It is approved in 4 days unless it stops passing.");
    let rejected = verify(&four, &statutes);
    assert!(has_line(&rejected, "decision rejected"), "{rejected}");
    assert_has(&rejected, "counts as half a vote against");
    assert_has(&four.ok(&["results", &statutes]), "at this turnout, even all votes are too few");

    clock.set("+8d");
    let approved = verify(&four, &tuesdays);
    assert!(has_line(&approved, "decision approved"), "{approved}");
    assert_has(&approved, "only the committee vouches that the proposal had been passing");
    let status = four.ok(&["status"]);
    assert!(!status.contains("committee trust"), "{status}");
}
