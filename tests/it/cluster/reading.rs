//! What people read and type, with a real node: proposals from flags, results as a table, and refusals with the reason.

use std::path::Path;
use std::process::Output;

use aegis_testkit::secret;
use serde_json::{Value, json};

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, aegis, eventually};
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

fn saved(cluster: &Cluster, content: &Value) -> String {
    let file = cluster.dir.path().join("saved.json");
    std::fs::write(&file, format!("{content:#}")).unwrap();
    file.display().to_string()
}

fn json_of(cluster: &Cluster, words: &[&str]) -> Value {
    serde_json::from_str(&cluster.cli_ok(&[&["-o", "json"], words].concat())).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_short_proposal_file_is_completed_and_its_refusal_names_the_cause() {
    let cluster = with_voters().await;
    let propose = |content: Value, words: &[&str]| {
        let output = cluster.cli(&[&["propose", "--file", &saved(&cluster, &content)], words].concat());
        (output.status.success(), output_text(&output))
    };
    for (field, value, cause) in [
        ("metadata", json!({"aegis": {"treshold": 0.9}}), "treshold"),
        ("metadata", json!({"aegis": {"threshold": 90}}), "threshold"),
        ("electorate", json!(["a1", "a9"]), "a9"),
        ("qorum", json!(1), "line 3 column"),
    ] {
        let (is_accepted, said) = propose(json!({"open": true, field: value, "title": "Lunch"}), &[]);
        assert!(!is_accepted && said.contains(cause) && !said.contains("missing field"), "{said}");
    }
    for words in [&[][..], &["--print"], &["--agent", "a1", "--key", &key(&cluster, 1)]] {
        let (is_accepted, said) = propose(json!({"title": "Lunch"}), words);
        assert!(is_accepted, "{said}");
    }
    let (_, said) = propose(json!({"title": "Lunch", "metadata": {"threshold": 0.9}}), &["--quiet"]);
    assert!(said.contains("`metadata.threshold` has no effect"), "{said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_installed_policy_says_which_categories_use_it() {
    let cluster = with_voters().await;
    let mut policy = json_of(&cluster, &["policy", "show", "standard"]);
    policy["name"] = json!("council");
    let file = saved(&cluster, &policy);
    let said = output_text(&cluster.cli(&["policy", "install", &file]));
    assert!(
        said.contains("installed council; no category uses it") && said.contains("add --category standard"),
        "{said}"
    );
    let said = output_text(&cluster.cli(&["policy", "install", &file, "--category", "standard"]));
    assert_eq!(said, "installed council, for standard\n");

    policy["name"] = json!("senate");
    let file = saved(&cluster, &json!({"title": "Senate", "type": "policy_update", "content": {"policy": policy}}));
    let said = output_text(&cluster.cli(&["propose", "--file", &file]));
    assert!(said.contains("standard does not use senate"), "{said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_search_that_was_cut_says_so_and_can_be_continued() {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 30).await;
    let ids = [(); 3].map(|()| propose(&cluster, &[]));
    let search = ["search", "tea", "--in", "titles", "--limit", "2"];
    let first = json_of(&cluster, &search);
    let cursor = first["next_cursor"].as_str().unwrap();
    assert!(output_text(&cluster.cli(&search)).contains(&format!("--cursor {cursor}")));
    let rest = json_of(&cluster, &[&search[..], &["--cursor", cursor]].concat());
    let hits = [&first, &rest].map(|page| page["hits"].as_array().unwrap()).into_iter().flatten();
    assert!(hits.map(|hit| hit["proposal_id"].as_str().unwrap()).eq(ids.iter().rev()), "{first} {rest}");
    assert_eq!(rest["next_cursor"], Value::Null);
    for (word, is_cut) in [("a", true), ("a17", false)] {
        assert_eq!(json_of(&cluster, &["search", word, "--in", "agents"])["agents_truncated"], is_cut);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_auditor_lists_who_approved_what_and_when() {
    let cluster = with_voters().await;
    for seconds in [600, 600, 1] {
        let request = json!({
            "type": "approval", "title": "Deploy", "electorate": ["a1"], "quorum": "1/1", "voting_period_s": seconds,
            "content": {"requester": "administrator", "run_sha256": "0".repeat(64), "action": {"deploy": "4f2a"}},
        });
        cluster.cli_ok(&["propose", "--file", &saved(&cluster, &request)]);
    }
    cluster.cli_ok(&["approval", "approve", "prop_1", "--yes", "--agent", "a1", "--key", &key(&cluster, 1)]);
    cluster.cli_ok(&["proposal", "execute", "prop_1"]);
    cluster.cli_ok(&["proposal", "cancel", "prop_2"]);
    let expired = eventually("the last request has expired", || async {
        cluster.get(1, "/approvals?status=expired").await.1["approvals"].as_array().unwrap().first().cloned()
    })
    .await;
    let all = json_of(&cluster, &["approval", "--all"])["approvals"].take();
    assert_eq!(
        [&all[0]["ending"], &all[1]["ending"], &all[2]["ending"]],
        [&json!("expired"), &json!("withdrawn"), &Value::Null]
    );
    let times = ["requested_at", "decided_at", "used_at"]
        .map(|name| all[2][name].as_str().unwrap().parse::<jiff::Timestamp>().unwrap());
    assert!(times[0] < times[1] && times[1] < times[2] && expired == all[0], "{all}");

    let second = all[1]["requested_at"].as_str().unwrap();
    let rows =
        |option| Vec::from_iter(cluster.cli_ok(&["approval", option, second]).lines().skip(1).map(str::to_owned));
    let (earlier, later) = (rows("--until"), rows("--since"));
    assert!(earlier.len() == 1 && earlier[0].contains("used") && earlier[0].contains(" a1 "), "{earlier:?}");
    assert!(later.len() == 2 && later[0].contains("expired") && later[1].contains("withdrawn"), "{later:?}");
    let next =
        cluster.cli_ok(&["propose", "--quiet", "--file", &cluster.dir.path().join("saved.json").display().to_string()]);
    let advice = cluster.cli_ok(&["proposal", "advice", next.trim()]);
    assert!(advice.contains(": expired") && advice.contains(": withdrawn"), "{advice}");
}
