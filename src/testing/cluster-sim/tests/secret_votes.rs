//! Tests the messages about a secret vote when seats fail, keys are stolen, or the cluster is restored.

use std::time::Duration;

use aegis_simulation::cluster::Cluster;

const VOTERS: [&str; 5] = ["a", "b", "c", "d", "e"];
const AS_REGISTRAR: &str = "--registrar-key c/operator/registrar.pem";
const WITH_BUNDLE: &str = "--bundle bundle --genesis c/genesis.json";

fn with_voters() -> Cluster {
    let mut cluster = Cluster::with_committee();
    cluster.start_all();
    for voter in VOTERS {
        cluster.cli_ok(&format!("keygen {voter}.pem"));
        cluster.cli_ok(&format!("agent register {voter} --type human --key {voter}.pem {AS_REGISTRAR}"));
    }
    cluster
}

/// Returns the exit code of a command, and everything that it writes.
fn run(cluster: &mut Cluster, line: &str) -> (i32, String) {
    let exit = cluster.cli(line);
    (exit.code.unwrap(), exit.stdout + &exit.stderr)
}

/// Waits until a command writes this text, and returns its output.
fn tells(cluster: &mut Cluster, line: &str, text: &str) -> String {
    cluster.until(&format!("`{line}` says {text:?}"), |cluster| {
        cluster.run_for(Duration::from_secs(2));
        let (_, told) = run(cluster, line);
        told.contains(text).then_some(told)
    })
}

/// Allows secret votes, and opens one as soon as a key is ready. Returns its id, and what the command has written.
fn propose_secret(cluster: &mut Cluster, options: &str) -> (String, String) {
    cluster.cli_ok("policy allow-secret-votes");
    let line = format!("propose --open --secret --title Chair {options}");
    let told = tells(cluster, &line, " voting\n");
    (told.split(' ').next().unwrap().to_owned(), told)
}

fn vote(agent: &str, key: &str, proposal: &str, answer: &str) -> String {
    format!("vote --agent {agent} --key {key}.pem {proposal} {answer}")
}

/// Returns the code of the ballot.
fn vote_secretly(cluster: &mut Cluster, agent: &str, proposal: &str, answer: &str) -> String {
    let (exit, told) = run(cluster, &vote(agent, agent, proposal, answer));
    assert_eq!(exit, 0, "{told}");
    let code = told.lines().find_map(|line| line.strip_prefix("code "));
    code.unwrap().to_owned()
}

fn find(proposal: &str, code: &str) -> String {
    format!("proposal ballot find {proposal} --agent a --code '{code}'")
}

fn save_bundle(cluster: &mut Cluster, proposal: &str) {
    cluster.cli_ok(&format!("proposals certificate {proposal} --wait"));
    cluster.cli_ok(&format!("proposals bundle {proposal} --out bundle"));
}

#[test]
fn after_a_restore_voters_learn_that_their_ballots_do_not_count() {
    let cluster = &mut with_voters();
    let (proposal, _) = propose_secret(cluster, "");
    let void = vote_secretly(cluster, "a", &proposal, "for");
    cluster.cli_ok("snapshot save backup");
    let restored = cluster.restore("backup");
    assert!(restored.contains(&format!("vote again:\n  {proposal}\n")), "{restored}");

    let shown = tells(cluster, &format!("proposals show {proposal}"), "voting, round 2");
    assert!(shown.contains("restored from a backup"), "{shown}");
    let (exit, told) = run(cluster, &find(&proposal, &void));
    assert!(exit == 5 && told.contains("restored from a backup"), "{told}");

    let replaced = vote_secretly(cluster, "a", &proposal, "against");
    let codes = VOTERS.map(|voter| vote_secretly(cluster, voter, &proposal, "for"));
    save_bundle(cluster, &proposal);
    cluster.cli_ok(&format!("proposal appeal create {proposal} 'Too early' --agent a --key a.pem"));
    let (exit, told) = run(cluster, &format!("proposal appeal decide {proposal} --revote True --yes"));
    assert!(exit == 0 && told.contains("reveals their choices"), "{told}");

    // The bundle needs no node.
    (1..=4).for_each(|id| cluster.kill(id));
    let short = &codes[0][..24];
    for (code, expected) in [(&*codes[0], 0), (short, 0), (&replaced, 5), (&void, 5)] {
        let (exit, told) = run(cluster, &format!("{} {WITH_BUNDLE}", find(&proposal, code)));
        assert_eq!(exit, expected, "{told}");
    }
}

#[test]
fn a_vote_that_waits_for_a_seat_says_so() {
    let cluster = &mut with_voters();
    cluster.kill(4);
    let (proposal, told) = propose_secret(cluster, "");
    assert!(told.contains("made without node-4"), "{told}");
    cluster.kill(3);
    cluster.start(4);
    let codes = VOTERS.map(|voter| vote_secretly(cluster, voter, &proposal, "for"));

    let (waits, results) = ("waits for node-3 to decrypt", format!("results {proposal}"));
    let shown = tells(cluster, &format!("proposals show {proposal}"), waits);
    assert!(!shown.contains("aegis vote"), "{shown}");
    tells(cluster, &results, waits);
    let (_, late) = run(cluster, &vote("a", "a", &proposal, "against"));
    assert!(late.contains("is over (no result yet)"), "{late}");
    let alarmed = tells(cluster, "-o json status", "undecrypted_vote");
    assert!(alarmed.contains("node-3"), "{alarmed}");

    // One node is too few to find a ballot.
    cluster.kill(2);
    cluster.kill(4);
    let (exit, told) = run(cluster, &find(&proposal, &codes[0]));
    assert!(exit == 1 && told.contains("too few nodes"), "{told}");

    cluster.start(2);
    cluster.start(3);
    tells(cluster, &results, "5 of 5 voted for it");
    let alarms = cluster.cli_json("status")["alarms"].to_string();
    assert!(!alarms.contains("undecrypted_vote"), "{alarms}");
}

#[test]
fn results_and_bundles_show_ballots_with_keys_that_the_registrar_has_added() {
    let cluster = &mut with_voters();
    let (secret, _) = propose_secret(cluster, "--period 40s");
    let open = cluster.cli_ok("propose --open --quiet --title Tea --period 40s");
    vote_secretly(cluster, "a", &secret, "for");
    for voter in ["a", "b", "c", "d"] {
        cluster.cli_ok(&vote(voter, voter, &open, "for"));
    }
    // The time in an attestation has whole seconds.
    cluster.run_for(Duration::from_secs(1));
    for voter in ["a", "e"] {
        let stolen = format!("stolen-{voter}");
        cluster.cli_ok(&format!("keygen {stolen}.pem"));
        cluster.cli_ok(&format!("agent add-key {voter} --new-key {stolen}.pem {AS_REGISTRAR}"));
        cluster.cli_ok(&vote(voter, &stolen, &open, "abstain"));
    }
    let (exit, told) = run(cluster, &vote("a", "stolen-a", &secret, "abstain"));
    assert!(exit != 0 && told.contains("replaces no ballot"), "{told}");
    let results = cluster.cli_ok(&format!("results {open}"));
    assert!(results.contains("vote: 2, of which 1 replaced"), "{results}");

    tells(cluster, &format!("results {open}"), "Closed ");
    save_bundle(cluster, &open);
    let verified = cluster.cli_ok(&format!("verify {WITH_BUNDLE}"));
    for remark in
        ["after voting had opened: 2, of a, e;", "with another key: 1, of a;", "closing: the deadline had passed"]
    {
        assert!(verified.contains(remark), "{verified}");
    }
    let results = tells(cluster, &format!("results {secret}"), "Not decrypted");
    assert!(!results.contains("nobody voted"), "{results}");
}
