//! Runs the examples as a reader would, against `aegis dev`.

#[path = "../../../examples/rust/decide.rs"]
#[expect(dead_code, reason = "the test calls `run` in place of `main`")]
mod decide;

use std::fs::File;
use std::io::BufRead as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use rustix::process::Signal;
use serde_json::Value;

use crate::support::cluster::{aegis_ok, bin, eventually, read};
use crate::support::files::project;
use crate::support::running::{Running, send};

fn example(name: &str) -> PathBuf {
    project("examples").join(name)
}

/// A running `aegis dev`, and its output.
pub struct Dev {
    process: Running,
    about: Value,
    /// A killed process cannot remove its files.
    _files: tempfile::TempDir,
}

impl Dev {
    pub fn start() -> Self {
        Self::start_as(&mut Command::new(bin()))
    }

    /// Starts `aegis dev` with a command whose environment is already set.
    pub fn start_as(command: &mut Command) -> Self {
        command.args(["-o", "json", "dev", "--free-ports"]);
        let files = tempfile::tempdir().unwrap();
        let (process, mut said) = Running::start(command.env("TMPDIR", files.path()));
        let mut line = String::new();
        said.read_line(&mut line).unwrap();
        let about = serde_json::from_str(&line).unwrap();
        Self { process, about, _files: files }
    }

    pub fn text(&self, name: &str) -> &str {
        self.about[name].as_str().unwrap()
    }

    pub fn agent(&self, number: usize) -> (&str, &str) {
        let agent = &self.about["agents"][number];
        (agent["id"].as_str().unwrap(), agent["key"].as_str().unwrap())
    }

    pub fn aegis(&self, words: &[&str]) -> String {
        let place = ["--endpoint", self.text("endpoint"), "--token-file", self.text("token_file")];
        aegis_ok(&place.iter().chain(words).copied().collect::<Vec<_>>())
    }

    /// Runs an example that casts a ballot. Returns whether it succeeded, and its output.
    fn vote(&self, name: &str, proposal: &str, agent: usize, choice: &str) -> (bool, String) {
        let (id, key) = self.agent(agent);
        let mut command = Command::new(example(name));
        if name.ends_with(".py") {
            // Only the system's own Python finds the packages of the distribution.
            command = Command::new("/usr/bin/python3");
            command.arg("-B").arg(example(name));
            command.env("PYTHONPATH", project("clients/python"));
        }
        let output = command.args([self.text("endpoint"), proposal, id, key, choice]).output().unwrap();
        let said = [output.stdout, output.stderr].concat();
        (output.status.success(), String::from_utf8(said).unwrap())
    }
}

#[tokio::test]
async fn the_examples_in_three_languages_decide_a_proposal() {
    aegis_testkit::needs!("curl", "jq", "node_modules", "openssl", "python3-cryptography");
    let folder = tempfile::tempdir().unwrap();
    let mut dev = Dev::start();
    let seen = folder.path().join("events");
    let _follower = Running(
        Command::new("node")
            .arg(example("ws.mjs"))
            .args([dev.text("events"), "0.0"])
            .stdout(File::create(&seen).unwrap())
            .stderr(Stdio::null())
            .spawn()
            .unwrap(),
    );
    let electorate: Vec<&str> = (0..3).map(|agent| dev.agent(agent).0).collect();
    let electorate = electorate.join(",");
    let proposal = dev.aegis(&["propose", "--quiet", "--open", "--title", "Lunch", "--electorate", &electorate]);
    let proposal = proposal.trim();
    for (agent, (name, choice)) in
        [("vote.py", "for"), ("vote.mjs", "against"), ("vote.sh", "for")].into_iter().enumerate()
    {
        let (done, said) = dev.vote(name, proposal, agent, choice);
        assert!(done && said.contains("recorded"), "{name}: {said}");
        let (done, said) = dev.vote(name, "prop_99", agent, choice);
        assert!(!done && said.contains("unknown_proposal"), "{name}: {said}");
    }
    let results: Value = serde_json::from_str(&dev.aegis(&["-o", "json", "results", proposal])).unwrap();
    assert_eq!(results["results"]["breakdown"], serde_json::json!({"for": 2, "against": 1, "abstain": 0}));

    let events = eventually("the events show the outcome", || {
        let text = read(&seen);
        std::future::ready(text.contains("consensus_reached").then_some(text))
    })
    .await;
    let types: Vec<String> = events
        .lines()
        .map(|line| serde_json::from_str::<Value>(line).unwrap()["type"].as_str().unwrap().to_owned())
        .collect();
    assert_eq!(
        types,
        ["proposal_created", "vote_cast", "vote_cast", "vote_cast", "proposal_updated", "consensus_reached"]
    );

    // Ctrl-C ends the process successfully, and nothing is left behind.
    send(Signal::INT, &dev.process.0);
    let child = &mut dev.process.0;
    let status = eventually("the process has ended", || std::future::ready(child.try_wait().unwrap())).await;
    assert!(status.success(), "{status}");
    assert!(!Path::new(dev.text("dir")).exists());
}

#[tokio::test]
async fn the_rust_example_proposes_votes_and_reads_the_result() {
    // The first test in the process installs the provider. For all others, this fails without harm.
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    let dev = Dev::start();
    let run = async |id: &str, key: &str| {
        let arguments = [dev.text("endpoint"), id, key, "Lunch"].map(str::to_owned);
        let mut out = Vec::new();
        let done = decide::run(&arguments, &mut out).await;
        done.map(|()| String::from_utf8(out).unwrap())
    };
    let ((id, key), (_, other_key)) = (dev.agent(0), dev.agent(1));
    assert_eq!(
        run(id, key).await.unwrap(),
        "prop_1 voting\nvote_1_1 recorded: Lunch\nprop_1 approved: 1 for, 0 against\n"
    );
    let error = run(id, other_key).await.unwrap_err();
    let refusal = error.downcast_ref().and_then(aegis_client::ClientError::refusal);
    assert!(refusal.is_some(), "{error}");
}
