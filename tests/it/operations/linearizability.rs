//! Clients write and read through all nodes while faults happen. Porcupine, which shares no code with Aegis, judges what they saw.

use std::cell::{Cell, RefCell};
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use aegis_testkit::rights;
use futures::future::join_all;
use reqwest::RequestBuilder;
use rustix::process::Signal;
use serde_json::{Value, json};
use tokio::time::MissedTickBehavior;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, client, eventually, read};
use crate::support::faults::Partition;
use crate::support::files::project;

const WRITERS: usize = 4;
const VOTERS: u32 = 200;
const FAULTS: [&str; 4] = ["partition", "kill", "pause", "transfer"];
/// Each fault lasts until so many writes were acknowledged, and so does the time after it.
const WRITES_BETWEEN: u64 = 40;
/// A client gives up a node after this time. A paused node gets such a request all the same, and may carry it out later.
const PATIENCE: Duration = Duration::from_millis(1_500);

struct Clients {
    http: reqwest::Client,
    roots: Vec<String>,
    token: String,
    consistency: &'static str,
    began: Instant,
    history: RefCell<Vec<Value>>,
    writes: Cell<u64>,
    is_over: Cell<bool>,
    /// The open vote, and the ballots that nobody has sent yet.
    vote: RefCell<(String, Vec<Value>)>,
}

async fn answer_to(request: RequestBuilder) -> Option<Value> {
    request.send().await.ok()?.error_for_status().ok()?.json().await.ok()
}

impl Clients {
    fn now(&self) -> u128 {
        self.began.elapsed().as_nanos()
    }

    fn record(&self, list: &str, began: u128, adds: bool, length: Option<u64>) {
        let call = json!({"list": list, "began": began, "ended": self.now(), "adds": adds, "length": length});
        self.history.borrow_mut().push(call);
    }

    /// Repeats a request at one node after another until it is acknowledged. It must take effect once.
    async fn post(&self, first: usize, path: &str, body: &Value) -> Value {
        let (key, mut node) = (format!("key-{first}-{}", self.now()), first);
        let answer = eventually("a write is acknowledged", || {
            node += 1;
            let request = self.http.post(format!("{}{path}", self.roots[node % self.roots.len()]));
            answer_to(request.bearer_auth(&self.token).header("idempotency-key", &key).json(body))
        });
        let answer = answer.await;
        self.writes.update(|writes| writes + 1);
        answer
    }

    /// The id of a proposal is the number of all proposals so far.
    async fn propose(&self, node: usize, is_open: bool) -> String {
        let document =
            json!({"title": "Motion", "description": "", "type": "decision", "content": {}, "open": is_open});
        let began = self.now();
        let id = self.post(node, "/proposals", &document).await["proposal_id"].as_str().unwrap().to_owned();
        self.record("proposals", began, true, Some(id.strip_prefix("prop_").unwrap().parse().unwrap()));
        id
    }

    async fn write(&self, first: usize) {
        for turn in (first..).take_while(|_| !self.is_over.get()) {
            let proposal = self.vote.borrow().0.clone();
            let ballot = self.vote.borrow_mut().1.pop();
            if let Some(ballot) = ballot {
                let began = self.now();
                self.post(turn, "/votes", &ballot).await;
                self.record(&proposal, began, true, None);
            }
            self.propose(turn, false).await;
        }
    }

    /// Repeats a request at one node after another, until it succeeds or gets this status.
    async fn ask(&self, first: usize, refusal: u16, request: impl Fn(&str) -> RequestBuilder) -> Option<Value> {
        let mut node = first;
        let answer = eventually("a node answers", || {
            node += 1;
            let sent = request(&self.roots[node % self.roots.len()]).bearer_auth(&self.token).send();
            async move {
                let answer = sent.await.ok()?;
                if answer.status() == refusal {
                    Some(None)
                } else {
                    Some(Some(answer.error_for_status().ok()?.json().await.ok()?))
                }
            }
        });
        answer.await
    }

    async fn get(&self, first: usize, path: &str) -> Value {
        self.ask(first, 0, |root| self.http.get(format!("{root}{path}"))).await.unwrap()
    }

    /// Changes a parameter again and again, on the condition that nobody else was faster.
    async fn change(&self, first: usize) {
        for turn in (first..).take_while(|_| !self.is_over.get()) {
            let found = self.ask(turn, 404, |root| self.http.get(format!("{root}/parameters/flag"))).await;
            let (version, began) = (found.map_or(0, |it| it["parameter"]["version"].as_u64().unwrap()), self.now());
            if self.is_changed_from(turn, version).await {
                self.record("flag", began, true, Some(version + 1));
            } else {
                let call =
                    json!({"list": "flag", "began": began, "ended": self.now(), "adds": false, "unlike": version});
                self.history.borrow_mut().push(call);
            }
        }
    }

    async fn is_changed_from(&self, node: usize, version: u64) -> bool {
        let content = json!({"parameters": {"flag": version + 1}, "if_versions": {"flag": version}});
        let document = json!({"title": "Flag", "description": "", "type": "configuration_change", "content": content, "open": true});
        let (began, key) = (self.now(), format!("flag-{node}-{}", self.now()));
        let propose =
            |root: &str| self.http.post(format!("{root}/proposals")).header("idempotency-key", &key).json(&document);
        let Some(receipt) = self.ask(node, 422, propose).await else {
            return false;
        };
        let proposal = receipt["proposal_id"].as_str().unwrap().to_owned();
        self.record("proposals", began, true, Some(proposal.strip_prefix("prop_").unwrap().parse().unwrap()));
        let (path, form) =
            (format!("/proposals/{proposal}"), self.get(node, &format!("/proposals/{proposal}/ballot")).await);
        let [aud, digest] = ["aud", "digest"].map(|field| form[field].as_str().unwrap().parse().unwrap());
        self.post(node, "/votes", &BallotTerms { aud, proposal, digest }.vote(VOTERS, "for")).await;
        let file = self.get(node, &format!("{path}/verdict?wait=1s")).await;
        serde_json::from_str::<Value>(file["verdict"].as_str().unwrap()).unwrap()["answer"] == "yes"
    }

    /// Each node has a reader of its own, which stays when the node is cut off.
    async fn read(&self, root: &str) {
        let get = async |path: String| {
            let request = self.http.get(format!("{root}{path}?consistency={}", self.consistency));
            answer_to(request.bearer_auth(&self.token)).await
        };
        let mut pace = tokio::time::interval(Duration::from_millis(10));
        pace.set_missed_tick_behavior(MissedTickBehavior::Delay);
        while !self.is_over.get() {
            let (began, proposal) = (self.now(), self.vote.borrow().0.clone());
            if let Some(shown) = get(format!("/proposals/{proposal}")).await {
                self.record(&proposal, began, false, Some(shown["votes"]["total"].as_u64().unwrap()));
            }
            let began = self.now();
            if let Some(Value::Object(shown)) = get("/parameters/flag".to_owned()).await {
                assert_eq!(shown["parameter"]["value"], shown["parameter"]["version"]);
                self.record("flag", began, false, shown["parameter"]["version"].as_u64());
            }
            pace.tick().await;
        }
    }

    async fn await_writes(&self) {
        let enough = self.writes.get() + WRITES_BETWEEN;
        eventually("the clients go on", async || (self.writes.get() >= enough).then_some(())).await;
    }
}

/// Each fault hits the leader in one round, and a follower in the next.
async fn disturb(cluster: &mut Cluster, clients: &Clients, rounds: usize) {
    for (turn, fault) in FAULTS.into_iter().cycle().take(rounds * FAULTS.len()).enumerate() {
        let leader = cluster.leader().await;
        let proposal = clients.propose(turn, true).await;
        let terms = cluster.ballot(leader, &proposal).await;
        // The last voter stays away, so the vote stays open.
        clients.vote.replace((proposal, Vec::from_iter((1..VOTERS).map(|voter| terms.vote(voter, "for")))));
        let node = if (turn / FAULTS.len()).is_multiple_of(2) { leader } else { leader % 3 + 1 };
        match fault {
            "partition" => {
                let _partition = Partition::around(cluster, node);
                clients.await_writes().await;
            }
            "kill" => {
                cluster.kill(node);
                clients.await_writes().await;
                cluster.start_node(node);
            }
            "pause" => {
                cluster.signal(node, Signal::STOP);
                clients.await_writes().await;
                cluster.signal(node, Signal::CONT);
            }
            _ => cluster.lead(leader % 3 + 1).await,
        }
        clients.await_writes().await;
        cluster.ready().await;
    }
    clients.is_over.set(true);
}

async fn history(consistency: &'static str, rounds: usize) -> Vec<Value> {
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, VOTERS).await;
    cluster.cli_ok(&["cluster", "name-deciders", &format!("a{VOTERS}")]);
    let policy = cluster.data().join("policy.json");
    std::fs::write(&policy, cluster.cli_ok(&["policy", "show", "services-significant", "-o", "json"])).unwrap();
    cluster.cli_ok(&["policy", "install", policy.to_str().unwrap(), "--category", "significant"]);
    let clients = Clients {
        http: client(PATIENCE),
        roots: cluster.ids().into_iter().map(|id| cluster.url(id, "")).collect(),
        token: read(&cluster.token_file()).trim().to_owned(),
        consistency,
        began: Instant::now(),
        history: RefCell::default(),
        writes: Cell::default(),
        is_over: Cell::default(),
        vote: RefCell::default(),
    };
    clients.vote.replace((clients.propose(0, true).await, Vec::new()));
    let writers = join_all((0..WRITERS).map(|first| clients.write(first)));
    let readers = join_all(clients.roots.iter().map(|root| clients.read(root)));
    let changers = join_all((0..2).map(|first| clients.change(first)));
    tokio::join!(writers, readers, changers, disturb(&mut cluster, &clients, rounds));
    let history = clients.history.take();
    assert!(history.iter().any(|call| call["unlike"].as_u64() > Some(0)), "no changes of the parameter have met");
    history
}

fn verdict(history: &[Value]) -> String {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).join("linearizability");
    // The first run compiles the checker, while other tests wait for their nodes.
    let mut checker = Command::new("nice");
    checker
        .args([env!("CARGO"), "run", "--quiet", "--locked"])
        .current_dir(project("tests/linearizability"))
        .env("CARGO_TARGET_DIR", target);
    let mut checker = checker.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    checker.stdin.take().unwrap().write_all(json!(history).to_string().as_bytes()).unwrap();
    let verdict = String::from_utf8(checker.wait_with_output().unwrap().stdout).unwrap();
    let reads = history.iter().filter(|call| call["adds"] == false).count();
    eprintln!("{} writes and {reads} reads: {verdict}", history.len() - reads);
    assert!(reads > 50, "there were only {reads} reads");
    verdict.trim().to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn writes_and_reads_are_linearizable_under_faults() {
    aegis_testkit::needs!("iptables");
    if !rights::is_root() {
        return rights::skip("it needs root to add firewall rules");
    }
    let rounds = std::env::var("AEGIS_ROUNDS").map_or(2, |rounds| rounds.parse().unwrap());
    assert_eq!(verdict(&history("linearizable", rounds).await), "Ok");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_checker_detects_stale_reads() {
    aegis_testkit::needs!("iptables");
    if !rights::is_root() {
        return rights::skip("it needs root to add firewall rules");
    }
    assert_eq!(verdict(&history("stale", 1).await), "Illegal");
}
