//! A real Prometheus scrapes real clusters with the configuration that we ship. Every panel of every dashboard must get
//! an answer, every rule must evaluate, and no alert may fire without a reason.

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use reqwest::{Client, StatusCode};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, eventually};
use crate::support::files::{project, read};
use crate::support::monitoring::panel_queries;

/// The number of voters. With three, a proposal is decided as soon as all of them have voted.
const VOTERS: u32 = 3;
/// The address of Prometheus in the network of a test's cluster. No node has it.
const PROMETHEUS: u64 = 99;

/// A Prometheus process with its data.
struct Prometheus {
    process: Child,
    base: String,
    http: Client,
    _data: TempDir,
}

impl Drop for Prometheus {
    fn drop(&mut self) {
        // The process has no data worth keeping. An error means that it has ended already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl Prometheus {
    /// Starts Prometheus with `config/prometheus/prometheus.yml`. It scrapes each cluster under the name of its job.
    fn start(clusters: &[(&str, &Cluster)]) -> Self {
        let data = TempDir::new().unwrap();
        let shipped = read("config/prometheus/prometheus.yml").replace(": 15s", ": 1s");
        let (head, job) = shipped.split_once("scrape_configs:\n").unwrap();
        let jobs = clusters.iter().map(|(name, cluster)| {
            let authority = cluster.data().join("ca.pem");
            let job = job
                .replace("job_name: aegis", &format!("job_name: {name}"))
                .replace("ca_file: ca.pem", &format!("ca_file: {}", authority.display()));
            let nodes = cluster.ids().len();
            let lines = job.lines().filter(|line| !line.trim_start().starts_with('#'));
            let lines = lines.filter_map(|line| {
                let Some((indent, id)) = line.split_once("- 10.0.0.") else {
                    return Some(format!("{line}\n"));
                };
                let id = id.strip_suffix(":8003").unwrap().parse::<usize>().unwrap();
                let address = cluster.ip(u64::try_from(id).unwrap());
                (id <= nodes).then(|| format!("{indent}- {address}:8003\n"))
            });
            lines.collect::<String>()
        });
        let config = format!("{head}scrape_configs:\n{}", jobs.collect::<String>());
        let file = data.path().join("prometheus.yml");
        fs::write(&file, config).unwrap();
        let rules = project("config/prometheus/alerts.yml");
        fs::copy(rules, data.path().join("alerts.yml")).unwrap();
        let (_, first) = clusters[0];
        let listen = format!("{}:9090", first.ip(PROMETHEUS));
        let process = spawn(&file, data.path(), &listen);
        Self { process, base: format!("http://{listen}"), http: first.http.clone(), _data: data }
    }

    async fn get(&self, path: &str) -> Option<Value> {
        let answer = self.http.get(format!("{}{path}", self.base)).send().await.ok()?;
        answer.json().await.ok()
    }

    /// Returns the current values of a query, one for each series. The variables of the dashboards select the job
    /// `aegis`.
    async fn query(&self, expr: &str) -> Vec<f64> {
        let expr = expr.replace("$job", "aegis").replace("$cluster", "");
        let url = format!("{}/api/v1/query?query={}", self.base, percent_encoded(&expr));
        let answer: Value = self.http.get(url).send().await.unwrap().json().await.unwrap();
        assert_eq!(answer["status"], "success", "{expr}: {answer}");
        let series = answer["data"]["result"].as_array().unwrap();
        series.iter().map(|series| series["value"][1].as_str().unwrap().parse().unwrap()).collect()
    }
}

fn spawn(config: &Path, data: &Path, listen: &str) -> Child {
    let log = fs::File::create(data.join("log")).unwrap();
    Command::new("prometheus")
        .arg(format!("--config.file={}", config.display()))
        .arg(format!("--storage.tsdb.path={}", data.join("tsdb").display()))
        .arg(format!("--web.listen-address={listen}"))
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(log)
        .spawn()
        .expect("prometheus runs; `scripts/deps` installs it")
}

fn percent_encoded(text: &str) -> String {
    text.bytes().map(|byte| format!("%{byte:02X}")).collect()
}

/// Approves a proposal if `number` is even, and otherwise rejects one. One voter tries to vote twice.
async fn decide(cluster: &Cluster, number: usize) {
    let nodes = cluster.ids();
    let node = nodes[number % nodes.len()];
    let ballot = cluster.propose(node, &format!("Proposal {number}")).await;
    let choice = if number.is_multiple_of(2) { "for" } else { "against" };
    for voter in 1..VOTERS {
        let (status, body) = cluster.post(node, "/votes", &ballot.vote(voter, choice)).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    // This ballot was signed before the one that counts.
    let mut claims = ballot.claims(1, "abstain");
    claims.iat -= 100;
    let late = BallotTerms::signed(1, &claims);
    let (status, body) = cluster.post(node, "/votes", &late).await;
    assert_eq!((status, &body["code"]), (StatusCode::CONFLICT, &json!("already_voted")));
    let (status, body) = cluster.post(node, "/votes", &ballot.vote(VOTERS, choice)).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
}

/// Decides proposals until `query` has an answer that a panel can show.
async fn answered(cluster: &Cluster, prometheus: &Prometheus, place: &str, expr: &str, decisions: &mut usize) {
    let mut left = 100;
    loop {
        if prometheus.query(expr).await.iter().any(|value| value.is_finite()) {
            return;
        }
        assert!(left > 0, "{place} shows nothing: {expr}");
        left -= 1;
        *decisions += 1;
        decide(cluster, *decisions).await;
        scraped_again(prometheus).await;
    }
}

/// Waits for the next scrape of all nodes.
async fn scraped_again(prometheus: &Prometheus) {
    let scrapes = async || {
        let targets = prometheus.get("/api/v1/targets").await?;
        let targets = targets["data"]["activeTargets"].as_array()?.clone();
        let up = targets.iter().all(|target| target["health"] == "up");
        let times = targets.iter().map(|target| target["lastScrape"].to_string()).collect::<Vec<_>>();
        (up && !times.is_empty()).then_some(times)
    };
    let before = eventually("Prometheus has scraped every node", &scrapes).await;
    eventually("Prometheus scrapes every node again", async || {
        let now = scrapes().await?;
        before.iter().zip(&now).all(|(before, now)| before != now).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_panel_shows_data_and_a_healthy_cluster_causes_no_alert() {
    aegis_testkit::needs!("prometheus", "promtool");
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(VOTERS).await;
    let mut other = Cluster::start(1).await;
    let prometheus = Prometheus::start(&[("aegis", &cluster), ("votes", &other)]);
    scraped_again(&prometheus).await;
    let mut decisions = 0;
    for query in panel_queries() {
        answered(&cluster, &prometheus, &query.place, &query.expr, &mut decisions).await;
    }

    let achieved = "consensus_achieved_total{job=\"aegis\"}";
    let reached = prometheus.query(achieved).await;
    assert_eq!(reached.len(), cluster.ids().len(), "Prometheus does not count every node");
    eventually("every node has counted every decision once", async || {
        let counted = prometheus.query(achieved).await;
        let expected = f64::from(u32::try_from(decisions).unwrap());
        counted.iter().all(|count| (count - expected).abs() < 0.5).then_some(())
    })
    .await;

    let rules = prometheus.get("/api/v1/rules").await.unwrap();
    let groups = rules["data"]["groups"].as_array().unwrap();
    let rules: Vec<_> = groups.iter().flat_map(|group| group["rules"].as_array().unwrap()).collect();
    assert!(rules.len() > 10, "{rules:?}");
    for rule in rules {
        assert_eq!(rule["health"], "ok", "{rule}");
        // A pending alert may be caused by this machine, for example if other programs fill its disk.
        assert_ne!(rule["state"], "firing", "a healthy cluster alerts: {rule}");
    }

    other.kill(1);
    eventually("an alert reports the missing node, whatever its job is called", async || {
        let alerts = prometheus.get("/api/v1/alerts").await?;
        let alerts = alerts["data"]["alerts"].as_array()?.clone();
        alerts
            .iter()
            .map(|alert| &alert["labels"])
            .any(|labels| labels["alertname"] == "AegisNodeDown" && labels["job"] == "votes")
            .then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn prometheus_accepts_the_metrics_of_a_node() {
    aegis_testkit::needs!("prometheus", "promtool");
    let cluster = Cluster::start(1).await;
    cluster.register(1, VOTERS).await;
    decide(&cluster, 0).await;
    let answer = cluster.http.get(format!("{}/metrics", cluster.root(1))).send().await.unwrap();
    let kind = answer.headers()["content-type"].to_str().unwrap().to_owned();
    assert!(kind.starts_with("text/plain"), "{kind}");
    let text = answer.text().await.unwrap();
    let mut promtool = Command::new("promtool")
        .args(["check", "metrics"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("promtool runs; `scripts/deps` installs it");
    promtool.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
    let output = promtool.wait_with_output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.success() && stderr.is_empty(), "{stderr}");
}

async fn has_leader(cluster: &Cluster, node: u64, expected: f64) {
    cluster.metric_is(node, "aegis_has_leader", expected).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_last_node_does_not_report_a_leader_that_is_gone() {
    aegis_testkit::needs!("prometheus", "promtool");
    let mut cluster = Cluster::start(3).await;
    for id in cluster.ids() {
        has_leader(&cluster, id, 1.0).await;
    }
    let leader = cluster.leader().await;
    let survivor = leader % 3 + 1;
    let gone: Vec<_> = cluster.ids().into_iter().filter(|id| *id != survivor).collect();
    for id in &gone {
        cluster.kill(*id);
    }
    has_leader(&cluster, survivor, 0.0).await;
    cluster.start_node(gone[0]);
    has_leader(&cluster, survivor, 1.0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_without_a_majority_does_not_count() {
    aegis_testkit::needs!("prometheus", "promtool");
    let mut cluster = Cluster::start(3).await;
    let leader = cluster.leader().await;
    has_leader(&cluster, leader, 1.0).await;
    for id in cluster.ids().into_iter().filter(|id| *id != leader) {
        cluster.kill(id);
    }
    has_leader(&cluster, leader, 0.0).await;
    cluster.metric_is(leader, "aegis_voters_answering", 1.0).await;
}
