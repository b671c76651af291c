//! What people read and type, with a real node: proposals from flags, results as a table, and refusals with the reason.

use std::path::Path;
use std::process::Output;

use aegis_testkit::secret;
use serde_json::Value;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, aegis};
use crate::support::files::write_secret;

/// Starts a cluster with three agents, whose keys are in files.
async fn with_voters() -> Cluster {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 3).await;
    for n in 1..=3 {
        write_secret(Path::new(&key(&cluster, n)), &secret(n).to_pem());
    }
    cluster
}

fn key(cluster: &Cluster, n: u32) -> String {
    cluster.dir.path().join(format!("a{n}.pem")).display().to_string()
}

/// Casts the ballot of an agent.
fn vote(cluster: &Cluster, n: u32, proposal: &str, answer: &str) -> Output {
    let (agent, key) = (format!("a{n}"), key(cluster, n));
    cluster.cli(&["vote", "--agent", &agent, "--key", &key, proposal, answer])
}

fn output_text(output: &Output) -> String {
    String::from_utf8([&output.stdout[..], &output.stderr].concat()).unwrap()
}

fn propose(cluster: &Cluster, words: &[&str]) -> String {
    let words = [&["propose", "--quiet", "--open", "--title", "Tea"][..], words].concat();
    cluster.cli_ok(&words).trim().to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_is_proposed_with_flags_and_shown_with_its_rounds() {
    let cluster = with_voters().await;
    let words = ["--method", "ranked-choice", "--options", "tea,milk,water", "--period", "2h", "--tie", "by-id"];
    let proposal = propose(&cluster, &words);
    for (n, answer) in [(1, "tea"), (2, "water>tea")] {
        let cast = vote(&cluster, n, &proposal, answer);
        assert!(cast.status.success(), "{}", output_text(&cast));
    }
    let open = cluster.cli_ok(&["results", &proposal]);
    assert!(open.contains("Waits for a3, until 20") && open.contains("in 119 min."), "{open}");
    let shown = cluster.cli_ok(&["proposals", "show", &proposal, "--agent", "a3"]);
    assert!(shown.contains("you       a3 may vote, with the voting power 1\n"), "{shown}");
    assert!(shown.contains("electors  3: a1, a2, a3\n"), "{shown}");
    let list = cluster.cli_ok(&["proposals"]);
    assert!(list.contains(", in 119 min  administrator  Tea"), "{list}");

    assert!(vote(&cluster, 3, &proposal, "milk>tea").status.success());
    let sheet = cluster.cli_ok(&["results", &proposal]);
    for part in ["ROUND 2", "\ntea ", "order of the ids", "\nWinner: tea\n", "3 of 3 voted."] {
        assert!(sheet.contains(part), "{part}: {sheet}");
    }
    let json: Value = serde_json::from_str(&cluster.cli_ok(&["-o", "json", "results", &proposal])).unwrap();
    assert_eq!(json["winner"], "tea");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_agent_that_may_not_vote_is_told_why() {
    let cluster = with_voters().await;
    let named = propose(&cluster, &["--electorate", "a1,a2"]);
    let refused = output_text(&vote(&cluster, 3, &named, "for"));
    let shown = cluster.cli_ok(&["proposals", "show", &named, "--agent", "a3"]);
    for text in [&refused, &shown] {
        assert!(text.contains("a3 may not vote on"), "{text}");
        assert!(text.contains("the proposal names its electors, and it is none of them"), "{text}");
    }
    assert!(!shown.contains("aegis vote"), "{shown}");
}

/// A ballot from a machine whose clock is ahead would rank above the next one from this machine, if that were signed
/// with this machine's time alone.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_changed_vote_counts_even_if_an_earlier_clock_was_ahead() {
    let cluster = with_voters().await;
    let proposal = propose(&cluster, &[]);
    let ballot = cluster.ballot(1, &proposal).await;
    let mut claims = ballot.claims(1, "against");
    claims.seq = Some(u64::try_from(claims.iat + 50).unwrap() * 1_000_000);
    let (status, answer) = cluster.post(1, "/votes", &BallotTerms::signed(1, &claims)).await;
    assert_eq!(status, 201, "{answer}");
    let again = vote(&cluster, 1, &proposal, "for");
    assert!(again.status.success(), "{}", output_text(&again));
    let results = cluster.results(1, &proposal).await;
    assert_eq!(results["results"]["breakdown"]["for"], 1, "{results}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn delegations_can_be_listed_and_revoked() {
    let cluster = with_voters().await;
    let key = key(&cluster, 1);
    let act = |words: &[&str]| {
        let by = ["--agent", "a1", "--key", &key];
        cluster.cli_ok(&[&["delegation"][..], words, &by].concat())
    };
    act(&["create", "a2"]);
    let listed = cluster.cli_ok(&["delegation", "list", "--from", "a1"]);
    let row = listed.lines().nth(1).unwrap();
    assert!(row.starts_with("a1    all    a2  20"), "{listed}");
    let revoked = act(&["revoke"]);
    assert!(revoked.starts_with("all: a2 no longer votes for you on new proposals."), "{revoked}");
    assert_eq!(act(&["revoke"]), "you have no delegations\n");
}

/// A list for programs is complete, no matter how many pages it has in the API.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lists_for_programs_contain_every_agent() {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 1_200).await;
    let list: Value = serde_json::from_str(&cluster.cli_ok(&["-o", "json", "agent", "list"])).unwrap();
    assert_eq!(list["agents"].as_array().unwrap().len(), 1_200);
    assert_eq!(list["next_cursor"], Value::Null);
}

/// `--file` accepts what `--print` writes, even after Windows has saved it.
#[test]
fn a_printed_draft_can_be_edited_and_submitted() {
    let folder = tempfile::tempdir().unwrap();
    let words = ["propose", "--print", "--title", "Tee für alle", "--method", "approval", "--options", "a,b"];
    let printed = aegis(&words);
    let utf_16 = String::from_utf8(printed.stdout.clone()).unwrap().replace('\n', "\r\n");
    let utf_16 = utf_16.encode_utf16().flat_map(u16::to_le_bytes);
    let file = folder.path().join("draft.json");
    std::fs::write(&file, [0xff, 0xfe].into_iter().chain(utf_16).collect::<Vec<u8>>()).unwrap();
    let again = aegis(&["propose", "--print", "--file", file.to_str().unwrap()]);
    assert_eq!(output_text(&again), output_text(&printed));

    std::fs::write(&file, format!("{{\"title\": \"{}\"}}", "x".repeat(70_000))).unwrap();
    let long = aegis(&["propose", "--file", file.to_str().unwrap()]);
    assert!(output_text(&long).contains("has 70012 bytes, but at most 65536 are allowed"), "{}", output_text(&long));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn in_a_space_the_ids_of_its_agents_are_short() {
    let cluster = with_voters().await;
    let (key, token) = (key(&cluster, 4), cluster.dir.path().join("bea.token"));
    write_secret(Path::new(&key), &secret(4).to_pem());
    let in_board = |words: &[&str]| cluster.cli_ok(&[&["--space", "board"][..], words].concat());
    cluster.cli_ok(&["space", "create", "board"]);
    in_board(&["agent", "register", "bea", "--key", &key]);
    let shown = in_board(&["agent", "show", "bea"]);
    assert!(shown.contains(".bea"), "{shown}");
    assert_eq!(in_board(&["space", "role", "bea", "manager"]), "bea now has the role manager.\n");
    in_board(&["token", "create", "--agent", "bea", "--out", token.to_str().unwrap()]);
    assert!(in_board(&["token", "list"]).contains(".bea"));
    in_board(&["propose", "--title", "Oak", "--agent", "bea", "--key", &key]);
    for command in [["proposals", "list"], ["search", "oak"]] {
        let found = in_board(&[&command[..], &["--author", "bea"]].concat());
        assert!(found.contains("Oak"), "{found}");
    }
    let unknown = cluster.cli(&["agent", "show", "bea"]);
    assert_eq!(unknown.status.code(), Some(3), "{}", output_text(&unknown));
    in_board(&["agent", "remove", "bea"]);
}
