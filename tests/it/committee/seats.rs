//! A committee of real nodes: what operators, authors and auditors type, from the first certificate
//! to a new key for a seat.

use std::process::{Command, Output};

use crate::support::cluster::{aegis, aegis_ok, eventually};
use crate::support::files::project;
use crate::support::four::Four;

/// Runs the verifier that shares no code with this program.
fn verify_in_python(files: &[&str]) -> Output {
    let script = project("examples/verify_certificate.py");
    // Only the system's own Python finds the packages of the distribution.
    Command::new("/usr/bin/python3").arg("-B").arg(script).args(files).output().unwrap()
}

fn code_of(words: &[&str]) -> Option<i32> {
    aegis(words).status.code()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_certificate_is_valid_only_while_it_is_unchanged() {
    aegis_testkit::needs!("python3-cryptography");
    let four = Four::start().await;
    let (proposal, file) = four.decide("Lunch");
    let genesis = four.path("c/genesis.json");
    let output = aegis_ok(&["verify", &file, "--genesis", &genesis]);
    assert!(output.contains(&format!("{proposal} is approved")), "{output}");
    let python = verify_in_python(&[&file, &genesis]);
    let stdout = String::from_utf8_lossy(&python.stdout).into_owned();
    assert!(python.status.success() && stdout.contains("\"approved\""), "{stdout}");

    // The bundle may have to wait for a checkpoint that covers it.
    let bundle = four.path("bundle");
    let output = eventually("a checkpoint covers the decision", || {
        let _ = std::fs::remove_file(&bundle);
        four.ok(&["proposals", "bundle", &proposal, "--out", &bundle]);
        let output = aegis_ok(&["verify", "--bundle", &bundle, "--genesis", &genesis]);
        std::future::ready(output.contains("ok   inclusion").then_some(output))
    })
    .await;
    assert!(output.contains("3 for, 0 against, 0 abstain make it approved"), "{output}");
    four.ok(&["audit", "checkpoint", "--verify", "--genesis", &genesis]);
    four.ok(&["audit", "proof", "0"]);
    four.ok(&["audit", "consistency", "1"]);

    // The verification must fail if one bit of the statement or of the bundle is changed, and for
    // another cluster.
    let whole = std::fs::read_to_string(&file).unwrap();
    let altered = whole.replacen("\"payload\":\"ey", "\"payload\":\"fy", 1);
    assert_ne!(altered, whole);
    std::fs::write(&file, altered).unwrap();
    assert_eq!(code_of(&["verify", &file, "--genesis", &genesis]), Some(5));
    assert_eq!(verify_in_python(&[&file, &genesis]).status.code(), Some(1));
    let whole = std::fs::read_to_string(&bundle).unwrap();
    std::fs::write(&bundle, whole.replacen("\"title\\\":\\\"Lunch", "\"title\\\":\\\"Lynch", 1)).unwrap();
    assert_eq!(code_of(&["verify", "--bundle", &bundle, "--genesis", &genesis]), Some(5));
    let other = "0".repeat(64);
    assert_eq!(code_of(&["verify", "--bundle", &bundle, "--cluster-id", &other]), Some(5));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_seat_gets_a_new_key_and_a_dead_primary_is_replaced() {
    aegis_testkit::needs!("python3-cryptography");
    let mut four = Four::start().await;
    let (genesis, key) = (four.path("c/genesis.json"), four.path("new.pem"));
    let anchor = four.path("anchor.txt");
    let keys = eventually("all seats have signed their quantum-safe keys", async || {
        let words = ["committee", "keys", "--post-quantum", "--genesis", &genesis];
        let keys = String::from_utf8(four.run(&words).stdout).unwrap();
        (keys.matches("\naegis/").count() == 4).then_some(keys)
    })
    .await;
    std::fs::write(&anchor, keys).unwrap();
    let words = ["-o", "json", "committee", "rotate-key", "node-4", "--out", &key];
    let asked = four.ask(&words).unwrap();
    let change = four.approve(asked["proposal_id"].as_str().unwrap());
    // Later decisions belong to the next epoch. The certificate of the change proves its committee.
    let (dinner, next) = four.decide("Dinner");
    assert_eq!(code_of(&["verify", &next, "--genesis", &genesis]), Some(1));
    let verify = |file: &str| {
        let words = ["verify", file, "--genesis", &genesis];
        aegis_ok(&[&words[..], &["--committee-certificates", &change]].concat())
    };
    assert!(verify(&next).contains("3 of 4 seats of epoch 1 (node-1, node-2, node-3)"));

    std::fs::copy(&key, four.node(4).join("seat-key.pem")).unwrap();
    four.kill(4);
    four.start_node(4);
    eventually("the old seats have vouched for the new key", async || {
        let keys = four.ask(&["-o", "json", "committee", "keys", "--post-quantum"])?;
        let list = keys["anchor"].as_str()?;
        // Each of the four seats has a line with its key, and two with its signatures.
        (keys["epoch"] == 1 && list.matches("/node-").count() == 12).then_some(())
    })
    .await;
    // Now every remaining seat has to sign, including the one with the new key.
    four.kill(1);
    let (proposal, last) = four.decide("Supper");
    assert!(verify(&last).contains("3 of 4 seats of epoch 1 (node-2, node-3, node-4)"));
    let python = verify_in_python(&[&last, &genesis, &change]);
    assert!(python.status.success());
    let bundle = four.path("bundle");
    four.ok(&["proposals", "bundle", &proposal, "--out", &bundle]);
    let output = aegis_ok(&["verify", "--bundle", &bundle, "--genesis", &genesis]);
    assert!(output.contains("decided by closing 1, signed by 3 of 4"), "{output}");
    let committee = four.ask(&["-o", "json", "committee", "status"]).unwrap();
    assert_eq!((committee["epoch"].as_u64(), committee["n"].as_u64()), (Some(1), Some(4)));
    assert!(committee["view"].as_u64() > Some(0), "{committee}");

    // Verifying a checkpoint of the new committee needs that certificate, too. Without it, the
    // command only says what is missing.
    let words = ["audit", "checkpoint", "--verify", "--genesis", &genesis];
    let all = [&words[..], &["--committee-certificates", &change]].concat();
    eventually("the new committee has signed a checkpoint", async || four.run(&all).status.success().then_some(()))
        .await;
    let unknown = four.run(&words);
    let stderr = String::from_utf8_lossy(&unknown.stderr);
    assert_eq!(unknown.status.code(), Some(1), "{stderr}");
    assert!(stderr.contains("--committee-certificates"), "{stderr}");

    // The anchor of the first committee leads to the quantum-safe checkpoint, which needs the new key.
    let bundle = four.path("dinner.bundle");
    let words = ["proposals", "bundle", &dinner, "--post-quantum", "--out", &bundle];
    eventually("a quantum-safe checkpoint covers the decision", async || {
        four.run(&words).status.success().then_some(())
    })
    .await;
    let words = ["verify", "--bundle", &bundle, "--anchor", &anchor];
    let output = aegis_ok(&words);
    assert!(output.contains("ML-DSA-44 by a quorum of epoch 1"), "{output}");
    std::fs::remove_file(four.path("dinner.tlog-proof")).unwrap();
    assert_eq!(code_of(&words), Some(5));
}
