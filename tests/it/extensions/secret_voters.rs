//! A secret vote on real nodes, in which people and programs take part as in any other vote.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use aegis_testkit::secret;
use serde_json::json;

use crate::extensions::pages::journey;
use crate::extensions::secret::VOTERS;
use crate::shipping::packages::run;
use crate::support::cluster::{Cluster, bin, eventually};
use crate::support::files::project;
use crate::support::files::write_secret;

/// What every output about a secret vote says.
const UNREVIEWED: &str = "the proofs are not yet reviewed";

/// The file with the key of agent `a<n>`.
fn key(cluster: &Cluster, n: u32) -> PathBuf {
    cluster.dir.path().join(format!("a{n}.pem"))
}

/// Starts a committee that has allowed secret votes.
async fn with_secret_votes() -> Cluster {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(VOTERS).await;
    for n in 1..=VOTERS {
        write_secret(&key(&cluster, n), &secret(n).to_pem());
    }
    cluster.cli_ok(&["policy", "allow-secret-votes"]);
    cluster
}

/// Lets an agent vote on the command line. Returns everything that the command writes.
fn vote(cluster: &Cluster, n: u32, words: &[&str]) -> String {
    let (agent, key) = (format!("a{n}"), key(cluster, n));
    let signer = ["vote", "--agent", &agent, "--key", key.to_str().unwrap()];
    let output = cluster.cli(&[&signer[..], words].concat());
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{text}");
    text
}

/// Lets an agent check one ballot and cast the next. Returns what the command writes to standard error.
fn vote_after_a_challenge(cluster: &Cluster, n: u32, words: &[&str]) -> String {
    let mut child = Command::new(bin())
        .args(["--endpoint", &cluster.endpoints(), "vote", "--challenge"])
        .args(["--agent", &format!("a{n}"), "--key", &path(&key(cluster, n))])
        .args(words)
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let typed = child.stdin.take().unwrap().write_all(b"check\nyes\ncast\n");
    let output = child.wait_with_output().unwrap();
    let text = String::from_utf8(output.stderr).unwrap();
    assert!(output.status.success() && typed.is_ok(), "{text}");
    text
}

/// Returns the rest of each line that contains `marker`.
fn after<'t>(text: &'t str, marker: &str) -> Vec<&'t str> {
    let lines = text.lines().filter_map(|line| line.split_once(marker));
    lines.map(|(_, rest)| rest).collect()
}

/// Checks a revealed ballot as another device does, and finds the ballot that was cast on every node.
/// `other` is an answer that the voter has not given.
async fn check_and_find(cluster: &Cluster, command: &str, other: &str, [checked, cast]: [&str; 2]) {
    let mut words: Vec<&str> = command.split(' ').collect();
    assert_eq!(words[7..9], ["--code", checked]);
    let ballot = |words: &[&str]| cluster.cli(&[&["proposal", "ballot"], words].concat());
    assert!(ballot(&words).status.success(), "{words:?}");
    let (proposal, agent) = (words[1], words[4]);
    // The other device has encrypted another answer than the voter believes.
    words[2] = other;
    assert_eq!(ballot(&words).status.code(), Some(5));
    let find = |code| ballot(&["find", proposal, "--agent", agent, "--code", code]);
    let found = eventually("every node has the ballot", async || {
        let output = find(cast);
        output.status.success().then(|| String::from_utf8(output.stdout).unwrap())
    });
    assert_eq!(found.await.matches(cast).count(), 4);
    assert_eq!(find(checked).status.code(), Some(5));
}

/// Runs a program that votes with a client.
fn run_client(interpreter: &str, program: &str, cluster: &Cluster, n: u32, proposal: &str) {
    let told = run(Command::new(interpreter)
        .arg(project("tests/clients").join(program))
        .args([cluster.root(1), path(&cluster.data().join("genesis.json"))])
        .args([format!("a{n}"), path(&key(cluster, n)), proposal.to_owned()]));
    assert_eq!(told.trim(), proposal.replace("prop", "vote"), "{program}");
}

/// Lets agent `a5` check its browser, and then vote with it.
async fn vote_in_a_browser(cluster: &Cluster, proposal: &str, [label, other]: [&str; 2]) {
    let page = format!("{}/{proposal}", cluster.root(1));
    let key = path(&key(cluster, 5));
    let told = run(&mut journey("secret.mjs", &[&page, "a5", &key, label]));
    let expected = "\nvoted: Your answer is encrypted.\nsent: proposal_id\n\
                    signed: aud,confidence,digest,encrypted,iat,jti,proposal,round,seq,sub\n";
    assert!(told.contains(expected), "{told}");
    let codes = [after(&told, "checked: ")[0], after(&told, "code: ")[0]];
    let check = after(&told, "check: aegis proposal ballot ")[0];
    check_and_find(cluster, check, other, codes).await;
}

/// Opens a secret vote as soon as a joint key is ready.
async fn propose(cluster: &Cluster, flags: &str) -> String {
    let words = format!("propose --quiet --open --secret {flags}");
    eventually("a joint key is ready", async || {
        let output = cluster.cli(&words.split(' ').collect::<Vec<_>>());
        let text = String::from_utf8(output.stdout).unwrap();
        output.status.success().then(|| text.trim().to_owned())
    })
    .await
}

/// Every kind of program proves the limit of choices, and both verifiers count the election again.
async fn elect_two_of_four(cluster: &Cluster) {
    let flags = "--title Board --method approval --options ann,ben,cem,dan --seats 2 --choose 2 --tie undecided";
    let proposal = propose(cluster, flags).await;
    let key = path(&key(cluster, 1));
    let refused = cluster.cli(&["vote", "--agent", "a1", "--key", &key, &proposal, "ann,ben,cem"]);
    let told = String::from_utf8(refused.stderr).unwrap();
    assert!(!refused.status.success() && told.contains("at most 2"), "{told}");
    vote(cluster, 1, &[&proposal, "ann,ben"]);
    vote(cluster, 2, &[&proposal, "abstain"]);
    run_client("/usr/bin/python3", "limited.py", cluster, 3, &proposal);
    vote_in_a_browser(cluster, &proposal, ["ben", "dan"]).await;
    run_client("node", "limited.mjs", cluster, 4, &proposal);

    let results = eventually("the result is certified", async || {
        let results = cluster.results(1, &proposal).await;
        (results["hidden"] == false && results["certified"] == true).then_some(results)
    })
    .await;
    let found = json!([results["results"]["status"], results["elected"], results["tied"]]);
    assert_eq!(found, json!(["no_consensus", ["ann"], ["ben", "cem"]]));
    let genesis = path(&cluster.data().join("genesis.json"));
    let bundle = path(&cluster.dir.path().join("board.bundle"));
    cluster.cli_ok(&["proposals", "bundle", &proposal, "--out", &bundle]);
    cluster.cli_ok(&["verify", "--bundle", &bundle, "--genesis", &genesis]);
    run(Command::new("/usr/bin/python3").arg(project("examples/verify_bundle.py")).args([&genesis, &bundle]));
}

fn path(path: &Path) -> String {
    path.display().to_string()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_and_programs_vote_in_secret_as_in_any_other_vote() {
    aegis_testkit::needs!("chromium", "node_modules", "python3-cryptography");
    let cluster = with_secret_votes().await;
    let proposal = propose(&cluster, "--title Chair").await;

    let genesis = path(&cluster.data().join("genesis.json"));
    let told = vote(&cluster, 1, &["--genesis", &genesis, &proposal, "for"]);
    assert!(told.contains("a1 votes secretly"), "{told}");
    assert!(told.contains("\ncode ") && told.contains(UNREVIEWED), "{told}");
    assert!(!told.contains("add --genesis"), "{told}");
    let told = vote_after_a_challenge(&cluster, 2, &[&proposal, "against", "--yes"]);
    assert!(told.contains("add --genesis"), "{told}");
    let codes = after(&told, "encrypted ballot: ").try_into().unwrap();
    let check = after(&told, "  aegis proposal ballot ")[0].to_owned();
    check_and_find(&cluster, &check, "for", codes).await;
    run_client("/usr/bin/python3", "secret.py", &cluster, 3, &proposal);
    vote_in_a_browser(&cluster, &proposal, ["Abstain", "for"]).await;
    let shown = cluster.cli_ok(&["proposals", "show", &proposal]);
    assert!(shown.contains("4 of 5") && shown.contains(UNREVIEWED), "{shown}");
    run_client("node", "secret.mjs", &cluster, 4, &proposal);

    cluster.proposal_is(1, &proposal, "approved").await;
    let results = eventually("the result is certified", async || {
        let results = cluster.results(1, &proposal).await;
        (results["hidden"] == false).then_some(results)
    })
    .await;
    let counted = &results["results"]["breakdown"];
    assert_eq!(*counted, json!({"for": 3, "against": 1, "abstain": 1}));
    let late: Vec<_> = ["proposal", "ballot"].into_iter().chain(check.split(' ')).collect();
    cluster.cli_ok(&late);
    let told = cluster.cli_ok(&["results", &proposal]);
    assert!(told.contains(UNREVIEWED), "{told}");

    elect_two_of_four(&cluster).await;

    // A lying node could show the secret vote like this one.
    let open = cluster.propose(1, "Chair").await.proposal;
    let key = path(&key(&cluster, 1));
    let refused = cluster.cli(&["vote", "--secret", "--agent", "a1", "--key", &key, &open, "for"]);
    assert_eq!(refused.status.code(), Some(5));
    assert_eq!(cluster.results(1, &open).await["results"]["total_votes"], 0);
}
