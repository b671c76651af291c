//! Three voters and a witness with committee seats, as a person runs them: with the commands alone.

use std::path::PathBuf;
use std::process::{Child, Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

use crate::support::cluster::{aegis_ok, bin, eventually};
use crate::support::network::Network;

/// Three voters and a witness, each with a seat.
pub struct Four {
    dir: TempDir,
    host: String,
    _network: Network,
    nodes: Vec<Option<Child>>,
    /// Modifies every command that runs on this machine.
    alter: Alter,
}

type Alter = Box<dyn Fn(&mut Command) + Send + Sync>;

impl Drop for Four {
    fn drop(&mut self) {
        for child in self.nodes.iter_mut().flatten() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

impl Four {
    pub async fn start() -> Self {
        Self::start_with(|_| {}).await
    }

    /// Like [`Four::start`], on a machine where `alter` modifies every command.
    pub async fn start_with(alter: impl Fn(&mut Command) + Send + Sync + 'static) -> Self {
        let dir = tempfile::tempdir().unwrap();
        let network = Network::reserve();
        let host = network.host();
        let data = dir.path().join("c");
        let words = ["init", "--committee", "--public", "--host", &host, "--dir"];
        let text = aegis_ok(&[&words[..], &[data.to_str().unwrap()]].concat());
        assert!(text.contains("tolerates 1 dishonest member (n = 4, f = 1)"), "{text}");
        assert!(text.contains("node 4, a witness"), "{text}");
        let mut four =
            Self { dir, host, _network: network, nodes: vec![None, None, None, None], alter: Box::new(alter) };
        four.start_all().await;
        for agent in ["a", "b", "c"] {
            let key = four.path(&format!("{agent}.pem"));
            aegis_ok(&["keygen", &key]);
            let registrar = four.path("c/operator/registrar.pem");
            let words = ["agent", "register", agent, "--type", "human"];
            four.ok(&[&words[..], &["--key", &key, "--registrar-key", &registrar]].concat());
        }
        four
    }

    /// Starts the four nodes, and waits until they know each other.
    pub async fn start_all(&mut self) {
        for id in 1..=4 {
            self.start_node(id);
        }
        eventually("every node is a member and answers", || {
            let status = self.ask(&["-o", "json", "status"]);
            let members = status.map(|status| status["members"].as_array().map_or(0, Vec::len));
            std::future::ready(members.filter(|members| *members == 4))
        })
        .await;
    }

    /// The address of all nodes; their ports differ.
    pub fn host(&self) -> &str {
        &self.host
    }

    pub fn path(&self, name: &str) -> String {
        self.dir.path().join(name).to_str().unwrap().to_owned()
    }

    pub fn node(&self, id: usize) -> PathBuf {
        self.dir.path().join(format!("c/node-{id}"))
    }

    pub fn start_node(&mut self, id: usize) {
        let log = std::fs::File::options().append(true).create(true).open(self.node(id).join("log")).unwrap();
        let mut command = Command::new(bin());
        command
            .args(["serve", "--config"])
            .arg(self.node(id).join("node.toml"))
            .stdin(Stdio::null())
            .stdout(log.try_clone().unwrap())
            .stderr(log);
        (self.alter)(&mut command);
        let child = command.spawn().unwrap();
        self.nodes.resize_with(self.nodes.len().max(id), || None);
        self.nodes[id - 1] = Some(child);
    }

    pub fn kill(&mut self, id: usize) {
        let mut child = self.nodes[id - 1].take().unwrap();
        child.kill().unwrap();
        child.wait().unwrap();
    }

    pub fn kill_all(&mut self) {
        for child in self.nodes.iter_mut().flatten() {
            child.kill().unwrap();
            child.wait().unwrap();
        }
        self.nodes.clear();
    }

    /// The URLs of the first four nodes.
    pub fn endpoints(&self) -> [String; 4] {
        [0, 1, 2, 3].map(|node| format!("http://{}:{}", self.host, 8003 + 10 * node))
    }

    pub fn run(&self, words: &[&str]) -> Output {
        let mut command = Command::new(bin());
        command
            .args(words)
            .env("AEGIS_ENDPOINT", self.endpoints().join(","))
            .env("AEGIS_TOKEN_FILE", self.path("c/operator/admin.token"));
        (self.alter)(&mut command);
        command.output().unwrap()
    }

    pub fn ok(&self, words: &[&str]) -> String {
        let output = self.run(words);
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(output.status.success(), "{words:?}: {stderr}");
        String::from_utf8(output.stdout).unwrap()
    }

    pub fn ask(&self, words: &[&str]) -> Option<Value> {
        serde_json::from_slice(&self.run(words).stdout).ok()
    }

    /// Lets everyone vote for a proposal, and saves its certificate to a file.
    pub fn approve(&self, proposal: &str) -> String {
        for agent in ["a", "b", "c"] {
            let key = self.path(&format!("{agent}.pem"));
            self.ok(&["vote", "--agent", agent, "--key", &key, proposal, "for"]);
        }
        let file = self.path(&format!("{proposal}.certificate"));
        self.ok(&["proposals", "certificate", proposal, "--wait", "--out", &file]);
        file
    }

    pub fn decide(&self, title: &str) -> (String, String) {
        let proposal = self.ok(&["propose", "--quiet", "--open", "--title", title]);
        let proposal = proposal.trim().to_owned();
        let file = self.approve(&proposal);
        (proposal, file)
    }
}
