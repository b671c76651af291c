//! `aegis dev`: one process with a voter and four validators. Its certificates are as valid as any
//! others.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use rustix::process::Signal;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::cluster::{PATIENCE, aegis, aegis_ok, bin, client, eventually, metric, read};
use crate::support::running::{Running, send};

/// A running `aegis dev`. Its folder is removed after the test, even if the process does not remove
/// it.
struct Trial {
    dir: TempDir,
    process: Running,
}

impl Trial {
    /// Starts the process, and returns what it has printed once it is ready.
    async fn start(words: &[&str]) -> (Self, String) {
        let dir = tempfile::tempdir().unwrap();
        let mut trial = Self { process: run(dir.path(), &[&["dev", "--free-ports"], words].concat()), dir };
        let output = eventually("`aegis dev` is ready", || {
            let ended = trial.process.0.try_wait().unwrap();
            let err = read(&trial.dir.path().join("err"));
            assert!(ended.is_none(), "`aegis dev` has ended: {err}");
            let out = read(&trial.dir.path().join("out"));
            // The output is complete after its last sentence, or after the end of the JSON object.
            let is_whole = out.ends_with("everything.\n") || out.ends_with("}\n");
            std::future::ready(is_whole.then_some(out))
        })
        .await;
        (trial, output)
    }
}

/// Runs a command as the administrator of a test cluster. `about` is what `aegis dev` has printed.
fn administer(about: &Value, words: &[&str]) -> Output {
    let text = |name: &str| about[name].as_str().unwrap();
    let place = ["--endpoint", text("endpoint"), "--token-file", text("token_file")];
    aegis(&[&place[..], words].concat())
}

/// Like [`administer`], for a command that must succeed. Returns its output.
fn administer_ok(about: &Value, words: &[&str]) -> String {
    let output = administer(about, words);
    assert!(output.status.success(), "{words:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn run(dir: &Path, words: &[&str]) -> Running {
    let create = |name| File::create(dir.join(name)).unwrap();
    let child = Command::new(bin())
        .args(words)
        .env("TMPDIR", dir)
        .stdin(Stdio::null())
        .stdout(create("out"))
        .stderr(create("err"))
        .spawn()
        .unwrap();
    Running(child)
}

#[tokio::test]
async fn the_commands_that_aegis_dev_prints_work_when_pasted() {
    aegis_testkit::needs!("curl", "jq", "openssl", "python3-cryptography");
    let (trial, told) = Trial::start(&[]).await;
    let pasted: String = told
        .lines()
        .filter_map(|line| line.strip_prefix("  "))
        .map(|line| format!("{line}\n"))
        .chain(["aegis status; aegis committee status; aegis proposal bundle $P --out b; aegis verify b".to_owned()])
        .collect();
    let shell = Command::new("bash").current_dir(trial.dir.path()).args(["-euc", &pasted]).output().unwrap();
    let stdout = String::from_utf8(shell.stdout).unwrap();
    let complaint = String::from_utf8(shell.stderr).unwrap();
    assert!(shell.status.success(), "{stdout}\n{complaint}");
    for expected in [
        "committee  epoch 0, view 0, primary seat 0, 1 certified, 0 waiting",
        "committee  epoch 0, since closing 1: 4 seats, 3 must sign, tolerates 1 dishonest",
        "seen from  validator-1 (seat 0)",
        "SEAT  NAME         COMMITTED  LAG  KEY\n",
        "certificate: 3 of 4 seats of epoch 0",
        "\"approved\"",
        "ok   count: 1 for, 0 against, 0 abstain make it approved",
    ] {
        assert!(stdout.contains(expected), "{expected}: {stdout}");
    }
}

/// What the validators have signed survives the process, separately for each of them. After a
/// restart from the disk, they continue where they were, and none contradicts itself.
#[tokio::test]
async fn the_validators_of_aegis_dev_continue_after_a_kill() {
    let (Trial { dir, process }, output) = Trial::start(&["-o", "json"]).await;
    let about: Value = serde_json::from_str(&output).unwrap();
    let text = |name: &str| about[name].as_str().unwrap();
    let endpoint = text("endpoint");
    let aegis_here = |words: &[&str]| administer_ok(&about, words);
    let decide = |title: &str| {
        let proposal = aegis_here(&["propose", "--quiet", "--open", "--title", title]);
        let proposal = proposal.trim();
        for agent in about["agents"].as_array().unwrap() {
            let (id, key) = (agent["id"].as_str().unwrap(), agent["key"].as_str().unwrap());
            aegis_here(&["vote", "--agent", id, "--key", key, proposal, "for"]);
        }
        let file = dir.path().join(proposal).display().to_string();
        let words = ["proposals", "certificate", proposal, "--wait", "--out", &file];
        aegis_here(&words);
        aegis_ok(&["verify", &file, "--genesis", text("genesis")])
    };
    assert!(decide("Lunch").contains("closing 1 of cluster"));

    let config = PathBuf::from(text("dir")).join("node-1/node.toml");
    let serve = ["serve", "--config", config.to_str().unwrap()];
    // The process is killed with signal 9, so it cannot remove anything.
    drop(process);
    let again = run(dir.path(), &serve);
    eventually("the node serves again", || {
        let words = ["--endpoint", endpoint, "status"];
        std::future::ready(aegis(&words).status.success().then_some(()))
    })
    .await;
    assert!(decide("Dinner").contains("closing 2 of cluster"));
    let http = client(PATIENCE);
    for validator in 1..=4 {
        let series = format!("aegis_committee_sequence{{validator=\"{validator}\"}}");
        eventually("every validator has seen both decisions", || async {
            (metric(&http, endpoint, &series).await == Some(2.0)).then_some(())
        })
        .await;
        for code in ["unsafe_draft", "diverged", "miscounted"] {
            let alarm = format!("aegis_committee_alarm{{validator=\"{validator}\",code=\"{code}\"}}");
            assert_eq!(metric(&http, endpoint, &alarm).await, Some(0.0), "{alarm}");
        }
    }
    let output = aegis_here(&["committee", "evidence"]);
    assert!(output.contains("no committee member is known"), "{output}");

    // A node with a single seat would look for this key's records in another place.
    drop(again);
    let several = "trial_keys = [\"validator-1.pem\",";
    let alone = read(&config).replace(several, "key = \"validator-1.pem\" #");
    fs::write(&config, alone).unwrap();
    let refused = aegis(&serve);
    let said = read(&config.with_file_name("aegis.log"));
    assert!(!refused.status.success());
    assert!(said.contains("has the records of several seats in one process"), "{said}");
}

#[tokio::test]
async fn the_link_in_the_json_of_aegis_dev_lets_a_person_join() {
    let (trial, told) = Trial::start(&["-o", "json"]).await;
    let about: Value = serde_json::from_str(&told).unwrap();
    assert!(!administer_ok(&about, &["agent", "list"]).contains("demo-voter"));
    let key = trial.dir.path().join("voter.pem");
    // The link opens the page, which passes the invitation on to the registrar that it names.
    let link = reqwest::Url::parse(about["link"].as_str().unwrap()).unwrap();
    let invitation = format!("{}/join#{}", link.query_pairs().next().unwrap().1, link.fragment().unwrap());
    aegis_ok(&["join", &invitation, "--key", key.to_str().unwrap()]);
    assert!(administer_ok(&about, &["agent", "list"]).contains("demo-voter"));
}

#[tokio::test]
async fn a_decision_file_says_what_was_decided() {
    let (trial, told) = Trial::start(&["-o", "json"]).await;
    let about: Value = serde_json::from_str(&told).unwrap();
    let text = |name: &str| about[name].as_str().unwrap();
    let aegis_here = |words: &[&str]| {
        let place = ["--endpoint", text("endpoint")];
        let token = ["--token-file", text("token_file")];
        aegis_ok(&[&place[..], &token, words].concat())
    };
    let path = |name: &str| trial.dir.path().join(name).display().to_string();
    let document = path("document.json");
    let drink = r#"{"title": "Which drink?", "description": "", "type": "decision", "content": {},
        "open": true, "method": "plurality", "options": ["tea", "coffee"]}"#;
    fs::write(&document, drink).unwrap();
    for (words, choice, expected) in [
        (
            &["--open", "--title", "Lunch"][..],
            "for",
            "Lunch\n  decision  approved\n  votes     3 for, 0 against, 0 abstained\n",
        ),
        (&["--file", &document], "tea", "  votes     tea 3, coffee 0; 0 abstained\n  voted     3 of 3 electors"),
    ] {
        let proposal = aegis_here(&[&["propose", "--quiet"], words].concat());
        let proposal = proposal.trim();
        for agent in about["agents"].as_array().unwrap() {
            let [id, key] = ["id", "key"].map(|name| agent[name].as_str().unwrap());
            aegis_here(&["vote", "--agent", id, "--key", key, proposal, choice]);
        }
        let file = path(proposal);
        let fetch = ["proposals", "certificate", proposal, "--with-result"];
        aegis_here(&[&fetch[..], &["--wait", "--out", &file]].concat());
        assert_eq!(aegis_here(&fetch), read(Path::new(&file)));
        let output = aegis_ok(&["verify", &file, "--genesis", text("genesis")]);
        assert!(output.contains(expected), "{output}");
    }
}

#[tokio::test]
async fn decisions_are_measured_up_to_their_certificates() {
    let (_trial, told) = Trial::start(&["-o", "json"]).await;
    let about: Value = serde_json::from_str(&told).unwrap();
    let text = |name: &str| about[name].as_str().unwrap();
    let bench = |what: &str, words: &[&str]| -> Value {
        let place = [
            "-o",
            "json",
            "--endpoint",
            text("endpoint"),
            "--token-file",
            text("token_file"),
            "bench",
            what,
            "--registrar-key",
            text("registrar_key"),
        ];
        serde_json::from_str(&aegis_ok(&[&place[..], words].concat())).unwrap()
    };
    let words = ["--agents", "1,5", "--decisions", "3", "--batch", "2"];
    let runs = bench("decisions", &words);
    for (run, agents) in runs.as_array().unwrap().iter().zip([1, 5]) {
        assert_eq!(run["agents"], agents);
        let p50 = |part: &str| run[part]["p50_us"].as_u64().unwrap();
        for part in ["opening", "voting", "certifying"] {
            assert!((1..p50("whole")).contains(&p50(part)), "{part}: {run}");
        }
    }
    assert_eq!(runs.as_array().unwrap().len(), 2);
    let words = ["--together", "--agents", "3", "--decisions", "40"];
    let runs = bench("decisions", &words);
    assert!(runs[0]["elapsed_us"].as_u64() > Some(0), "{runs}");
    let words = ["-o", "json", "--endpoint", text("endpoint"), "status"];
    let status: Value = serde_json::from_str(&aegis_ok(&words)).unwrap();
    assert_eq!(status["committee"]["certified"], 46, "{status}");

    let runs = bench("approvals", &["--approvals", "3", "--open", "0,2"]);
    for (run, open) in runs.as_array().unwrap().iter().zip([0, 2]) {
        assert_eq!((&run["approvals"], &run["open"]), (&json!(3), &json!(open)));
        let p50 = |part: &str| run[part]["p50_us"].as_u64().unwrap();
        assert!(p50("asking") + p50("approving") < 2 * p50("whole"), "{run}");
    }
    assert_eq!(runs.as_array().unwrap().len(), 2);

    // A measurement leaves nothing behind for which others would wait.
    let left = |what: &str, list: &str, is_left: fn(&Value) -> bool| {
        let words = ["-o", "json", "--endpoint", text("endpoint"), "--token-file", text("token_file")];
        let listed = aegis_ok(&[&words[..], &[what, "list"]].concat());
        let listed: Value = serde_json::from_str(&listed).unwrap();
        let items = listed[list].as_array().unwrap().iter();
        items.filter(|item| is_left(item)).cloned().collect::<Vec<_>>()
    };
    let is_voter =
        |agent: &Value| agent["status"] != "removed" && agent["agent_id"].as_str().unwrap().starts_with("bench");
    assert_eq!(left("agent", "agents", is_voter), [json!(null); 0]);
    let is_open = |proposal: &Value| proposal["status"] == "voting";
    assert_eq!(left("proposals", "proposals", is_open), [json!(null); 0]);
}

#[tokio::test]
async fn an_interrupted_measurement_removes_its_agents() {
    let (_trial, told) = Trial::start(&["-o", "json"]).await;
    let about: Value = serde_json::from_str(&told).unwrap();
    let text = |name: &str| about[name].as_str().unwrap();
    let place = ["--endpoint", text("endpoint"), "--token-file", text("token_file")];
    let folder = tempfile::tempdir().unwrap();
    let bench = ["bench", "--registrar-key", text("registrar_key"), "--agents", "5", "--ballots", "5000"];
    let mut bench = run(folder.path(), &[&place[..], &bench, &["--duration", "600"]].concat());
    eventually("the measurement has agents and open proposals", || {
        let err = read(&folder.path().join("err"));
        std::future::ready(err.contains("\nproposals ").then_some(()))
    })
    .await;
    send(Signal::TERM, &bench.0);
    eventually("the measurement has ended", || std::future::ready(bench.0.try_wait().unwrap())).await;
    let agents = aegis_ok(&[&["-o", "json"][..], &place, &["agent", "list"]].concat());
    let agents: Value = serde_json::from_str(&agents).unwrap();
    let mut agents = agents["agents"].as_array().unwrap().iter();
    let is_left =
        |agent: &Value| agent["status"] != "removed" && agent["agent_id"].as_str().unwrap().starts_with("bench");
    assert!(!agents.any(is_left), "{}", read(&folder.path().join("err")));
}

#[tokio::test]
async fn aegis_dev_decides_a_secret_vote_with_five_agents() {
    let (_trial, output) = Trial::start(&["-o", "json", "--agents", "5"]).await;
    let about: Value = serde_json::from_str(&output).unwrap();
    let words = ["propose", "--quiet", "--open", "--secret", "--title", "Chair"];
    let proposal = eventually("a secret vote is open", async || {
        let output = administer(&about, &words);
        let refused = String::from_utf8(output.stderr).unwrap();
        let is_open = output.status.success();
        assert!(is_open || refused.contains("joint key"), "{refused}");
        is_open.then(|| String::from_utf8(output.stdout).unwrap())
    });
    let proposal = proposal.await.trim().to_owned();
    for agent in about["agents"].as_array().unwrap() {
        let [id, key] = ["id", "key"].map(|name| agent[name].as_str().unwrap());
        administer_ok(&about, &["vote", "--agent", id, "--key", key, &proposal, "for"]);
    }
    administer_ok(&about, &["proposals", "certificate", &proposal, "--wait"]);
    let results = administer_ok(&about, &["-o", "json", "results", &proposal]);
    let results: Value = serde_json::from_str(&results).unwrap();
    assert_eq!(results["results"]["breakdown"]["for"], 5, "{results}");
}
