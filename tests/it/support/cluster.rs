//! Real clusters for tests. Each node is a process of the real binary with its own loopback
//! address. So tests can run in parallel, and firewall rules can separate nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use aegis_crypto::{Digest, Jwk, SecretKey, Typ, jws};
use aegis_testkit::{rights, secret};
use reqwest::header::HeaderMap;
use reqwest::{Client, Method, RequestBuilder, StatusCode};
use rustix::process::Signal;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::ballot::BallotTerms;
use crate::support::network::Network;
use crate::support::running::send;

/// Returns the path of the binary under test. `AEGIS_TEST_BINARY` can name another one than cargo has built.
pub fn bin() -> &'static str {
    static CHOSEN: LazyLock<Option<String>> = LazyLock::new(|| std::env::var("AEGIS_TEST_BINARY").ok());
    CHOSEN.as_deref().unwrap_or(env!("CARGO_BIN_EXE_aegis"))
}

/// How long a test waits for something that must happen.
pub const PATIENCE: Duration = Duration::from_secs(60);
const PROBE_PAUSE_MIN: Duration = Duration::from_millis(20);
const PROBE_PAUSE_MAX: Duration = Duration::from_millis(200);

/// Waits until `probe` returns a value.
pub async fn eventually<T, F>(what: &str, mut probe: impl FnMut() -> F) -> T
where
    F: Future<Output = Option<T>>,
{
    let began = Instant::now();
    loop {
        if let Some(value) = probe().await {
            return value;
        }
        assert!(began.elapsed() < PATIENCE, "waited {PATIENCE:?} in vain until {what}");
        // Frequent probes would take the CPU from the nodes that they wait for.
        let pause = (began.elapsed() / 10).clamp(PROBE_PAUSE_MIN, PROBE_PAUSE_MAX);
        tokio::time::sleep(pause).await;
    }
}

/// Runs the binary to its end and returns what it printed.
pub fn aegis(args: &[&str]) -> std::process::Output {
    let mut command = Command::new(bin());
    command.args(args).env_remove("AEGIS_ENDPOINT").env_remove("AEGIS_TOKEN_FILE");
    command.output().expect("the binary runs")
}

/// Runs the binary, which must succeed.
pub fn aegis_ok(args: &[&str]) -> String {
    let output = aegis(args);
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "aegis {args:?}: {}\n{text}", String::from_utf8_lossy(&output.stderr));
    text
}

/// A client that gives up after `timeout`.
pub fn client(timeout: Duration) -> Client {
    // The first test in the process installs the provider. For all others, this fails without harm.
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    let client = Client::builder().timeout(timeout).tls_certs_only([]);
    client.build().unwrap()
}

/// A cluster whose nodes are processes.
pub struct Cluster {
    pub dir: TempDir,
    network: Network,
    nodes: BTreeMap<u64, Option<Child>>,
    pub http: Client,
    pub token: String,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for child in self.nodes.values_mut().flatten() {
            let _ = child.kill();
            let _ = child.wait();
        }
        if std::thread::panicking() {
            for id in self.nodes.keys() {
                let log = std::fs::read_to_string(self.log(*id)).unwrap_or_default();
                let tail: Vec<_> = log.lines().filter(|line| !line.contains("VOTE_CAST")).collect();
                eprintln!("--- node {id}\n{}", tail[tail.len().saturating_sub(25)..].join("\n"));
            }
        }
    }
}

impl Cluster {
    /// Creates the files of three nodes with the default settings. No node is running yet.
    pub fn with_defaults() -> Self {
        Self::make(Path::new(bin()), TempDir::new().unwrap(), 3, &[])
    }

    /// Creates the files of a public cluster without a committee. No node is running yet.
    pub fn init(nodes: u8) -> Self {
        Self::init_in(TempDir::new().unwrap(), nodes)
    }

    /// Creates three voters and a witness, each with a committee seat.
    pub fn init_with_committee() -> Self {
        Self::make(Path::new(bin()), TempDir::new().unwrap(), 4, &["--committee", "--public"])
    }

    /// Like [`Cluster::init_with_committee`], with the binary of another version.
    pub fn init_with_committee_by(binary: &Path) -> Self {
        let cluster = Self::make(binary, TempDir::new().unwrap(), 4, &["--committee"]);
        cluster.ids().into_iter().for_each(|id| cluster.set_open_reads(id, true));
        cluster
    }

    /// Edits a node's configuration.
    pub fn set_open_reads(&self, id: u64, is_open: bool) {
        let config = self.node_dir(id).join("node.toml");
        let text = read(&config);
        let others = String::from_iter(text.split_inclusive('\n').filter(|line| !line.starts_with("open_reads")));
        assert!(others.contains("[api]\n"), "{others}");
        std::fs::write(config, others.replace("[api]\n", &format!("[api]\nopen_reads = {is_open}\n"))).unwrap();
    }

    /// Creates one node with a committee of one seat.
    pub fn init_with_one_seat() -> Self {
        let words = ["--public", "--nodes", "1"];
        Self::make(Path::new(bin()), TempDir::new().unwrap(), 1, &words)
    }

    /// Like [`Cluster::init`], in this folder.
    pub fn init_in(dir: TempDir, nodes: u8) -> Self {
        let count = nodes.to_string();
        Self::make(Path::new(bin()), dir, nodes, &["--no-committee", "--public", "--nodes", &count])
    }

    fn make(binary: &Path, dir: TempDir, nodes: u8, words: &[&str]) -> Self {
        let network = Network::reserve();
        let data = dir.path().join("c");
        let hosts: Vec<String> = (1..=nodes).map(|n| network.address(n.into()).to_string()).collect();
        let mut args = vec!["init", "--dir", data.to_str().unwrap()];
        args.extend(words);
        args.extend(hosts.iter().flat_map(|host| ["--host", host.as_str()]));
        let made = Command::new(binary).args(&args).output().unwrap();
        assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
        Self::over(dir, network, nodes)
    }

    /// Uses the files of a cluster that are already in the folder, as `c`. No node is running yet.
    pub fn found_in(dir: TempDir, nodes: u8) -> Self {
        Self::over(dir, Network::reserve(), nodes)
    }

    fn over(dir: TempDir, network: Network, nodes: u8) -> Self {
        let token = std::fs::read_to_string(dir.path().join("c/operator/admin.token")).unwrap().trim().to_owned();
        let http = client(Duration::from_secs(20));
        let nodes = (1..=u64::from(nodes)).map(|id| (id, None)).collect();
        Self { dir, network, nodes, http, token }
    }

    /// Creates the files of one more node, and returns its id.
    pub fn add_node(&mut self) -> u64 {
        self.add_node_with(&[])
    }

    pub fn add_node_with(&mut self, options: &[&str]) -> u64 {
        let id = self.nodes.keys().next_back().unwrap() + 1;
        let (data, host, number) = (self.data(), self.ip(id).to_string(), id.to_string());
        // The nodes of this cluster have an address each, so all of them can use the same ports.
        let words = ["init", "--add-node", "--dir", data.to_str().unwrap(), "--host", &host, "--id", &number];
        aegis_ok(&[&words, options].concat());
        let config = self.node_dir(id).join("node.toml");
        let text = std::fs::read_to_string(&config).unwrap();
        let ports = [(8003, "api"), (8004, "peers"), (8006, "events")];
        let text = ports.iter().fold(text, |text, (port, _)| {
            let shifted = port + 10 * (u16::try_from(id).unwrap() - 1);
            text.replace(&format!(":{shifted}\""), &format!(":{port}\""))
        });
        std::fs::write(&config, text).unwrap();
        self.nodes.insert(id, None);
        id
    }

    /// Forgets a node that has stopped for good.
    pub fn forget(&mut self, id: u64) {
        assert!(self.nodes.remove(&id).unwrap().is_none(), "node {id} runs");
    }

    /// Starts a cluster, and waits until it has a leader.
    pub async fn start(nodes: u8) -> Self {
        let mut cluster = Self::init(nodes);
        cluster.start_all();
        cluster.ready().await;
        cluster
    }

    pub fn start_all(&mut self) {
        self.start_all_with(|_| {});
    }

    /// Starts every node, after `alter` has changed its command.
    pub fn start_all_with(&mut self, alter: impl Fn(&mut Command)) {
        for id in self.ids() {
            self.start_with(id, &alter);
        }
    }

    pub fn start_node(&mut self, id: u64) {
        self.start_with(id, |_| {});
    }

    /// Starts a node, after `alter` has changed its command.
    pub fn start_with(&mut self, id: u64, alter: impl FnOnce(&mut Command)) {
        self.start_binary(id, Path::new(bin()), alter);
    }

    /// Starts a node with the binary of another version, after `alter` has changed its command.
    pub fn start_binary(&mut self, id: u64, binary: &Path, alter: impl FnOnce(&mut Command)) {
        let log = std::fs::OpenOptions::new().append(true).create(true).open(self.log(id)).unwrap();
        let mut command = Command::new(binary);
        command.args(["serve", "--config"]).arg(self.node_dir(id).join("node.toml"));
        command.stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log);
        alter(&mut command);
        let child = command.gid(self.group(id)).spawn().unwrap();
        let before = self.nodes.insert(id, Some(child)).flatten();
        assert!(before.is_none(), "node {id} runs already");
    }

    pub fn data(&self) -> PathBuf {
        self.dir.path().join("c")
    }

    pub fn node_dir(&self, id: u64) -> PathBuf {
        self.data().join(format!("node-{id}"))
    }

    /// Waits until the log of a node contains `text`, and returns the whole log. Lines are written
    /// a moment after they are logged.
    pub async fn logged(&self, id: u64, text: &str) -> String {
        eventually(&format!("node {id} has logged {text:?}"), || {
            let log = read(&self.log(id));
            std::future::ready(log.contains(text).then_some(log))
        })
        .await
    }

    pub fn log(&self, id: u64) -> PathBuf {
        self.dir.path().join(format!("node-{id}.log"))
    }

    pub fn ip(&self, id: u64) -> Ipv4Addr {
        self.network.address(id)
    }

    /// The group id of a node's process, which identifies it in firewall rules. Only root can give each node its own.
    pub fn group(&self, id: u64) -> u32 {
        if !rights::is_root() {
            return rustix::process::getegid().as_raw();
        }
        0x1000_0000 | self.ip(id).to_bits() & 0x00ff_ffff
    }

    pub fn root(&self, id: u64) -> String {
        format!("http://{}:8003", self.ip(id))
    }

    pub fn url(&self, id: u64, path: &str) -> String {
        format!("{}/api/v1/consensus{path}", self.root(id))
    }

    pub fn endpoints(&self) -> String {
        self.nodes.keys().map(|id| self.root(*id)).collect::<Vec<_>>().join(",")
    }

    pub fn token_file(&self) -> PathBuf {
        self.data().join("operator/admin.token")
    }

    /// Runs a command against this cluster as its administrator.
    pub fn cli(&self, args: &[&str]) -> std::process::Output {
        self.cli_command(args).output().unwrap()
    }

    pub fn cli_command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(bin());
        command.env("AEGIS_ENDPOINT", self.endpoints()).env("AEGIS_TOKEN_FILE", self.token_file()).args(args);
        command
    }

    pub fn cli_ok(&self, args: &[&str]) -> String {
        let output = self.cli(args);
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(output.status.success(), "aegis {args:?}: {}\n{text}", String::from_utf8_lossy(&output.stderr));
        text
    }

    pub fn ids(&self) -> Vec<u64> {
        self.nodes.keys().copied().collect()
    }

    pub fn running(&self) -> Vec<u64> {
        self.nodes.iter().filter(|(_, child)| child.is_some()).map(|(id, _)| *id).collect()
    }

    pub fn pid(&self, id: u64) -> u32 {
        self.nodes[&id].as_ref().expect("the node runs").id()
    }

    pub fn signal(&self, id: u64, signal: Signal) {
        send(signal, self.nodes[&id].as_ref().expect("the node runs"));
    }

    /// Kills a node with `kill -9`, and waits for the end of its process.
    pub fn kill(&mut self, id: u64) {
        let mut child = self.nodes.get_mut(&id).unwrap().take().expect("the node runs");
        child.kill().unwrap();
        child.wait().unwrap();
    }

    /// Kills every node with `kill -9`, before it waits for any of them.
    pub fn kill_all(&mut self) {
        for id in self.running() {
            self.signal(id, Signal::KILL);
        }
        for id in self.running() {
            self.kill(id);
        }
    }

    /// Whether the process of a node is still running.
    pub fn is_alive(&mut self, id: u64) -> bool {
        let child = self.nodes.get_mut(&id).unwrap();
        child.as_mut().is_some_and(|child| child.try_wait().unwrap().is_none())
    }

    /// Waits for the end of a node's process.
    pub async fn ended(&mut self, id: u64) -> ExitStatus {
        let mut child = self.nodes.get_mut(&id).unwrap().take().expect("the node runs");
        eventually("the process ends", || std::future::ready(child.try_wait().unwrap())).await
    }

    /// Stops a node with SIGTERM. It must end successfully.
    pub async fn stop(&mut self, id: u64) {
        self.signal(id, Signal::TERM);
        let status = self.ended(id).await;
        assert!(status.success(), "node {id} did not stop successfully: {status}");
    }

    /// Waits until every running node is ready.
    pub async fn ready(&self) {
        for id in self.running() {
            self.node_ready(id).await;
        }
    }

    pub async fn node_ready(&self, id: u64) {
        let url = format!("{}/readyz", self.root(id));
        eventually(&format!("node {id} is ready"), || async {
            let answer = self.http.get(&url).send().await.ok()?;
            (answer.status() == StatusCode::OK).then_some(())
        })
        .await;
    }

    /// Waits until the leader has noticed that a member does not answer.
    pub async fn knows_silent(&self, leader: u64) {
        eventually("the leader knows that a node is silent", || async {
            let status = self.status(leader).await?;
            let members = status["members"].as_array()?;
            members.iter().any(|member| member["state"] == "silent").then_some(())
        })
        .await;
    }

    pub async fn status(&self, id: u64) -> Option<Value> {
        self.http.get(self.url(id, "/status?consistency=stale")).send().await.ok()?.json().await.ok()
    }

    /// Returns the leader that a majority of the running nodes names.
    pub async fn leader(&self) -> u64 {
        eventually("a majority knows one leader", || async {
            let mut votes: BTreeMap<u64, usize> = BTreeMap::new();
            for id in self.running() {
                if let Some(leader) = self.status(id).await.and_then(|status| status["leader"].as_u64()) {
                    *votes.entry(leader).or_default() += 1;
                }
            }
            let (leader, count) = votes.into_iter().max_by_key(|(_, count)| *count)?;
            (count * 2 > self.nodes.len()).then_some(leader)
        })
        .await
    }

    /// Returns the leader, once it is another node than this one.
    pub async fn leader_other_than(&self, id: u64) -> u64 {
        eventually("another node leads", async || {
            let leader = self.leader().await;
            (leader != id).then_some(leader)
        })
        .await
    }

    pub async fn lead(&self, id: u64) {
        eventually(&format!("node {id} leads"), async || {
            let request = self.request(Method::POST, id, "/cluster/transfer-leader");
            request.json(&json!({"to": id})).send().await.ok()?;
            (self.status(id).await?["leader"] == id).then_some(())
        })
        .await;
    }

    pub async fn settled(&self) {
        eventually("all nodes have applied the whole log", async || {
            let mut indexes = Vec::new();
            for id in self.running() {
                let status = self.status(id).await?;
                indexes.extend([status["last_index"].as_u64()?, status["applied_index"].as_u64()?]);
            }
            indexes.iter().all(|index| *index == indexes[0]).then_some(())
        })
        .await;
    }

    /// Waits until a node raises an alarm, and returns its text.
    pub async fn raises(&self, id: u64, code: &str) -> String {
        eventually(&format!("node {id} raises {code}"), async || {
            let status = self.status(id).await?;
            let mut alarms = status["alarms"].as_array()?.iter();
            let alarm = alarms.find(|alarm| alarm["code"] == code)?;
            Some(alarm["detail"].as_str()?.to_owned())
        })
        .await
    }

    pub async fn get(&self, id: u64, path: &str) -> (StatusCode, Value) {
        let answer = self.http.get(self.url(id, path)).bearer_auth(&self.token).send().await.unwrap();
        (answer.status(), answer.json().await.unwrap())
    }

    /// Creates a request of the administrator to a node's API.
    pub fn request(&self, method: Method, id: u64, path: &str) -> RequestBuilder {
        self.http.request(method, self.url(id, path)).bearer_auth(&self.token)
    }

    /// Sends a POST request with an idempotency key.
    pub async fn post_keyed(&self, id: u64, path: &str, key: &str, body: &Value) -> HttpAnswer {
        let request = self.request(Method::POST, id, path);
        HttpAnswer::to(request.header("idempotency-key", key).json(body)).await
    }

    /// Returns the current value of a series on a node, for example of `aegis_term` or
    /// `aegis_proposals{status="voting"}`.
    pub async fn metric(&self, id: u64, series: &str) -> Option<f64> {
        metric(&self.http, &self.root(id), series).await
    }

    /// Waits until a series has this value on a node.
    pub async fn metric_is(&self, id: u64, series: &str, expected: f64) {
        eventually(&format!("{series} of node {id} is {expected}"), async || {
            let value = self.metric(id, series).await?;
            ((value - expected).abs() < 0.5).then_some(())
        })
        .await;
    }

    /// Waits until a node shows a proposal in this status, without asking other nodes.
    pub async fn proposal_is(&self, id: u64, proposal: &str, status: &str) -> Value {
        let path = format!("/proposals/{proposal}?consistency=stale");
        eventually(&format!("{proposal} is {status} on node {id}"), async || {
            let (_, body) = self.get(id, &path).await;
            (body["status"] == status).then_some(body)
        })
        .await
    }

    /// Requests a path outside the API: health or metrics.
    pub async fn get_root(&self, id: u64, path: &str) -> (StatusCode, Value) {
        let answer = self.http.get(format!("{}{path}", self.root(id))).send().await.unwrap();
        (answer.status(), answer.json().await.unwrap())
    }

    pub async fn post(&self, id: u64, path: &str, body: &Value) -> (StatusCode, Value) {
        let answer = self.http.post(self.url(id, path)).bearer_auth(&self.token).json(body).send().await.unwrap();
        (answer.status(), answer.json().await.unwrap())
    }

    /// Registers agents `a1` to `a<count>`, each with the key of its number and with the
    /// registrar's attestation.
    pub async fn attest(&self, count: u32) {
        self.attest_as(count, |_| "llm").await;
    }

    /// Like [`Cluster::attest`], with a type for each agent.
    pub async fn attest_as(&self, count: u32, kind: impl Fn(u32) -> &'static str) {
        let registrar = read(&self.data().join("operator/registrar.pem"));
        let registrar = SecretKey::from_pem(&registrar).unwrap();
        let genesis = std::fs::read(self.data().join("genesis.json")).unwrap();
        let aud = Digest::of(genesis);
        let agents: Vec<_> = (1..=count)
            .map(|n| {
                let jwk = Jwk::from(secret(n).public());
                let claims = json!({"aud": aud, "agent_id": format!("a{n}"), "type": kind(n), "weight": 1, "jwk": jwk});
                let sign = |key| jws::sign(Typ::REGISTRATION, key, &claims).unwrap();
                json!({"agent_id": format!("a{n}"), "name": format!("Agent {n}"), "type": kind(n), "public_key": jwk,
                       "attestation": sign(&registrar), "proof": sign(&secret(n))})
            })
            .collect();
        for batch in agents.chunks(64) {
            let (status, body) = self.post(1, "/agents/batch", &json!({"agents": batch})).await;
            assert_eq!(status, StatusCode::OK, "{body}");
            for result in body["results"].as_array().unwrap() {
                assert_eq!(result["status"], 201, "{result}");
            }
        }
    }

    /// Removes the time for appeals and the delay from the policy `standard`.
    pub fn carry_out_decisions_at_once(&self) {
        self.carry_out_decisions_after(0);
    }

    /// Sets the time for appeals in the policy `standard`, and removes the delay.
    pub fn carry_out_decisions_after(&self, appeal_window_s: u64) {
        let policy = self.cli_ok(&["policy", "show", "standard", "-o", "json"]);
        let mut policy: Value = serde_json::from_str(&policy).unwrap();
        policy["version"] = json!(2);
        policy["appeal_window_s"] = json!(appeal_window_s);
        policy["implementation_delay_s"] = json!(0);
        let file = self.dir.path().join("at-once.json");
        std::fs::write(&file, policy.to_string()).unwrap();
        self.cli_ok(&["policy", "install", file.to_str().unwrap()]);
    }

    /// Registers agents `a1` to `a<count>`, each with the key of its number.
    pub async fn register(&self, node: u64, count: u32) {
        let agents: Vec<_> = (1..=count)
            .map(|n| {
                let jwk = Jwk::from(secret(n).public());
                json!({"agent_id": format!("a{n}"), "name": format!("Agent {n}"), "type": "llm", "public_key": jwk})
            })
            .collect();
        for batch in agents.chunks(256) {
            let (status, body) = self.post(node, "/agents/batch", &json!({"agents": batch})).await;
            assert_eq!(status, StatusCode::OK, "{body}");
            for result in body["results"].as_array().unwrap() {
                assert!([201, 409].contains(&result["status"].as_u64().unwrap()), "{result}");
            }
        }
    }

    /// Opens a decision, and returns what its voters sign.
    pub async fn propose(&self, node: u64, title: &str) -> BallotTerms {
        let document = json!({"title": title, "description": "", "type": "decision", "content": {}, "open": true});
        let (status, body) = self.post(node, "/proposals", &document).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
        self.ballot(node, body["proposal_id"].as_str().unwrap()).await
    }

    pub async fn ballot(&self, node: u64, proposal: &str) -> BallotTerms {
        let (status, body) = self.get(node, &format!("/proposals/{proposal}/ballot")).await;
        assert_eq!(status, StatusCode::OK, "{body}");
        BallotTerms {
            aud: body["aud"].as_str().unwrap().parse().unwrap(),
            proposal: proposal.to_owned(),
            digest: body["digest"].as_str().unwrap().parse().unwrap(),
        }
    }

    pub async fn results(&self, node: u64, proposal: &str) -> Value {
        let (status, body) = self.get(node, &format!("/proposals/{proposal}/results")).await;
        assert_eq!(status, StatusCode::OK, "{body}");
        body
    }

    /// Checks that no running node has evidence against a validator.
    pub async fn assert_nobody_is_convicted(&self) {
        for id in self.running() {
            let (status, body) = self.get(id, "/committee/evidence").await;
            assert_eq!(status, StatusCode::OK, "{body}");
            assert_eq!(body["evidence"], json!([]), "node {id} has evidence against a validator");
        }
    }

    /// Checks that all nodes have the same state once they have applied the same entries.
    pub async fn assert_states_agree(&self) {
        let digests = eventually("every node has applied the same entries", || async {
            for id in self.running() {
                self.status(id).await?;
            }
            let states: Vec<_> = self.running().into_iter().map(|id| self.state(id)).collect();
            let (indexes, digests): (BTreeSet<_>, BTreeSet<_>) = states.into_iter().unzip();
            (indexes.len() == 1).then_some(digests)
        })
        .await;
        assert_eq!(digests.len(), 1, "the nodes have different states");
        for id in self.ids() {
            assert!(!read(&self.log(id)).contains("the history has forked"), "node {id} has raised a false alarm");
        }
    }

    /// Returns the applied position of a node, and the digest of its state.
    fn state(&self, id: u64) -> (u64, String) {
        let file = self.dir.path().join(format!("state-{id}.snap"));
        let path = file.to_str().unwrap();
        let _ = std::fs::remove_file(&file);
        self.cli_ok(&["--endpoint", &self.root(id), "snapshot", "save", path]);
        let summary = aegis_ok(&["-o", "json", "snapshot", "status", path]);
        let summary: Value = serde_json::from_str(&summary).unwrap();
        let digest = summary["digest"].as_str().unwrap();
        (summary["index"].as_u64().unwrap(), digest.to_owned())
    }
}

/// An answer with its headers.
pub struct HttpAnswer {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub body: Value,
}

impl HttpAnswer {
    /// Sends a request, and returns the answer, which must be JSON.
    pub async fn to(request: RequestBuilder) -> Self {
        let answer = request.send().await.unwrap();
        Self { status: answer.status(), headers: answer.headers().clone(), body: answer.json().await.unwrap() }
    }

    /// Checks that a temporary refusal says when to retry, in whole seconds.
    pub fn assert_retry(&self, status: StatusCode, code: &str) {
        assert_eq!((self.status, self.body["code"].as_str()), (status, Some(code)), "{}", self.body);
        let after = self.headers["retry-after"].to_str().unwrap();
        assert!((1..=60).contains(&after.parse::<u32>().unwrap()), "{after}");
    }
}

/// Returns the text of a file, or an empty one if it cannot be read.
pub fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_default()
}

/// Returns the value of a series on the node at this address, or `None` if there is no such series.
pub async fn metric(http: &reqwest::Client, root: &str, series: &str) -> Option<f64> {
    let answer = http.get(format!("{root}/metrics")).send().await.ok()?;
    let text = answer.text().await.ok()?;
    text.lines().find_map(|line| line.strip_prefix(series)?.strip_prefix(' ')?.parse().ok())
}
