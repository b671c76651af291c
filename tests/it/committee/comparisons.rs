//! A seat signs only from tables that it can trust: snapshots from leaders that lie, honest snapshots while nodes are
//! down, and comparisons of all nodes.

use std::process::Command;

use aegis_config::Config;
use aegis_crypto::Certificate;
use aegis_ledger::{ProposalNo, ProposalRecord, Record as _, key};
use aegis_storage::{Store, StoreOptions};
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::cluster::{Cluster, aegis_ok, eventually, read};
use crate::committee::{AGENTS, certificate, decide};

const WITNESS: u64 = 4;

/// Makes a node delete its log early, so that a node that was away needs a snapshot.
fn short_log(node: &mut Command) {
    node.env("AEGIS__RAFT__SNAPSHOT_EVERY", "5")
        .env("AEGIS__RAFT__LOG_KEPT", "5");
}

impl Cluster {
    async fn with_short_logs(alter: impl Fn(&mut Command)) -> Self {
        let mut cluster = Self::init_with_committee();
        cluster.start_all_with(|node| {
            short_log(node);
            alter(node);
        });
        cluster.ready().await;
        cluster.attest(AGENTS).await;
        cluster.lead(1).await;
        cluster
    }

    pub async fn lead(&self, id: u64) {
        eventually(&format!("node {id} leads"), async || {
            let request = self.request(reqwest::Method::POST, id, "/cluster/transfer-leader");
            request.json(&json!({"to": id})).send().await.ok()?;
            (self.status(id).await?["leader"] == id).then_some(())
        })
        .await;
    }

    /// Writes until the running nodes have deleted the entries that the others lack, and have applied the same entries.
    async fn outrun(&self) {
        let lacked = self.status(1).await.unwrap()["last_index"]
            .as_f64()
            .unwrap()
            + 1.0;
        eventually("the logs are purged", async || {
            self.propose(1, "Filler").await;
            for id in self.running() {
                self.metric(id, "aegis_purged_index")
                    .await
                    .filter(|purged| *purged >= lacked)?;
            }
            Some(())
        })
        .await;
        self.settled().await;
    }

    pub async fn settled(&self) {
        eventually("all nodes have applied the whole log", async || {
            let mut indexes = Vec::new();
            for id in self.running() {
                let status = self.status(id).await?;
                indexes.extend([
                    status["last_index"].as_u64()?,
                    status["applied_index"].as_u64()?,
                ]);
            }
            indexes
                .iter()
                .all(|index| *index == indexes[0])
                .then_some(())
        })
        .await;
    }

    /// Waits until a node has installed a snapshot, and returns whether the seats had confirmed the first one.
    pub async fn installs(&self, id: u64) -> bool {
        let log = self.logged(id, "replaced the tables").await;
        let line = log
            .lines()
            .find(|line| line.contains("replaced the tables"));
        line.unwrap().contains("confirmed=true")
    }

    pub async fn alarm(&self, id: u64, code: &str) -> Option<Value> {
        let status = self.status(id).await?;
        let mut alarms = status["alarms"].as_array()?.iter();
        alarms.find(|alarm| alarm["code"] == code).cloned()
    }

    pub async fn raises(&self, id: u64, code: &str) -> String {
        let what = format!("node {id} raises {code}");
        let alarm = eventually(&what, async || self.alarm(id, code).await).await;
        alarm["detail"].as_str().unwrap().to_owned()
    }

    /// Decides something through a node, and returns the epoch of its certificate.
    async fn certifies(&self, id: u64) -> u64 {
        self.node_ready(id).await;
        let proposal = decide(self, id, "Budget").await;
        let envelope = certificate(self, id, &proposal).await;
        Certificate::parse(envelope.as_bytes()).unwrap().epoch()
    }

    /// Changes one row of a stopped node: a single ballot is a quorum for the first proposal.
    fn lower_quorum(&self, id: u64) {
        let config = Config::load(&self.node_dir(id).join("node.toml")).unwrap();
        let store = Store::open(&config.storage.dir, &StoreOptions::default()).unwrap();
        let row = key::proposal(ProposalNo(1));
        let mut record = ProposalRecord::read(&store.view(), &row).unwrap().unwrap();
        record.frozen.as_mut().unwrap().quorum_required = 1;
        let applied = store.read_applied().unwrap().unwrap();
        store.commit_state(&[record.put(row)], &applied).unwrap();
    }

    /// Gives the seat of a node a new key, by a certified decision.
    pub async fn rotate_key(&mut self, id: u64) {
        let key = self.dir.path().join(format!("seat-{id}.pem"));
        let (seat, out) = (format!("node-{id}"), key.to_str().unwrap());
        let asked = self.cli_ok(&["-o", "json", "committee", "rotate-key", &seat, "--out", out]);
        let asked: Value = serde_json::from_str(&asked).unwrap();
        let ballot = self.ballot(1, asked["proposal_id"].as_str().unwrap()).await;
        for voter in 1..=AGENTS {
            let (status, body) = self.post(1, "/votes", &ballot.vote(voter, "for")).await;
            assert_eq!(status, StatusCode::CREATED, "{body}");
        }
        certificate(self, 1, &ballot.proposal).await;
        self.stop(id).await;
        std::fs::copy(key, self.node_dir(id).join("seat-key.pem")).unwrap();
        self.start_with(id, short_log);
        self.node_ready(id).await;
    }

    /// Starts a new node with the key for a seat, and adds it as a learner.
    async fn join(&mut self) -> u64 {
        let id = self.add_node();
        self.start_with(id, short_log);
        let host = self.ip(id);
        let learner = json!({
            "id": id, "name": format!("node-{id}"),
            "peer_address": format!("{host}:8004"), "api_address": format!("{host}:8003"),
        });
        let (status, body) = self.post(1, "/cluster/learners", &learner).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
        id
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_whose_snapshot_has_a_changed_row_is_refused_and_replaced() {
    let mut cluster = Cluster::with_short_logs(|_| {}).await;
    cluster.kill(3);
    cluster.outrun().await;
    cluster.stop(1).await;
    cluster.lower_quorum(1);
    cluster.start_with(1, short_log);
    cluster.lead(1).await;
    cluster.settled().await;

    // One seat's word against the leader's is enough to refuse the snapshot.
    cluster.kill(2);
    cluster.start_with(3, short_log);
    cluster.logged(3, "refused a snapshot").await;
    assert!(!read(&cluster.log(3)).contains("replaced the tables"));

    cluster.start_with(2, short_log);
    for id in [2, WITNESS] {
        let alarm = cluster.raises(id, "distrusted_node").await;
        assert!(
            alarm.contains("node 1") && alarm.contains("wrong_tables"),
            "{alarm}"
        );
    }
    assert!(cluster.installs(3).await);
    assert_ne!(cluster.status(3).await.unwrap()["leader"], 1);
    cluster.certifies(3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_seat_that_a_quorum_contradicts_stops_signing() {
    let mut cluster = Cluster::with_short_logs(|_| {}).await;
    cluster.propose(1, "Budget").await;
    cluster.settled().await;
    assert!(
        cluster
            .cli_ok(&["cluster", "compare"])
            .contains("All nodes have the same tables")
    );
    cluster.stop(WITNESS).await;
    assert_eq!(cluster.cli(&["cluster", "compare"]).status.code(), Some(4));
    cluster.lower_quorum(WITNESS);
    cluster.start_with(WITNESS, short_log);
    cluster.node_ready(WITNESS).await;

    let compared = cluster.cli(&["cluster", "compare"]);
    let said = String::from_utf8_lossy(&compared.stderr);
    assert_eq!(compared.status.code(), Some(5), "{said}");
    assert!(
        said.contains("nodes 1, 2 and 3 agree; node 4 agrees with no other node"),
        "{said}"
    );
    let alarm = cluster.raises(WITNESS, "tables_unconfirmed").await;
    assert!(
        alarm.contains("the other seats have other tables"),
        "{alarm}"
    );
    eventually("the seat is silent", async || {
        cluster.get(WITNESS, "/committee").await.1["seat"]
            .is_null()
            .then_some(())
    })
    .await;
    for id in 1..=3 {
        assert_eq!(cluster.alarm(id, "tables_unconfirmed").await, None);
    }
    cluster.certifies(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_regular_comparison_finds_a_damaged_row_without_a_committee() {
    let often = |node: &mut Command| _ = node.env("AEGIS__STORAGE__COMPARISON_INTERVAL_S", "1");
    let mut cluster = Cluster::init(3);
    cluster.start_all_with(often);
    cluster.ready().await;
    cluster.register(1, AGENTS).await;
    let proposal = cluster.propose(1, "Budget").await.proposal;
    cluster.proposal_is(3, &proposal, "voting").await;
    cluster.stop(3).await;
    cluster.lower_quorum(3);
    cluster.start_with(3, often);

    for id in 1..=3 {
        cluster
            .metric_is(id, r#"aegis_alarm{code="tables_differ"}"#, 1.0)
            .await;
    }
    eventually("the doctor says which nodes agree", async || {
        let doctor = cluster.cli(&["doctor"]);
        let said = String::from_utf8_lossy(&doctor.stdout);
        let is_found = said.contains("nodes 1 and 2 agree; node 3 agrees with no other node");
        (is_found && doctor.status.code() == Some(5)).then_some(())
    })
    .await;
    cluster.lead(1).await;
    cluster.cli_ok(&["cluster", "remove", "3", "--force", "--yes"]);
    cluster
        .metric_is(1, r#"aegis_alarm{code="tables_differ"}"#, 0.0)
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_missed_two_changes_of_the_committee_signs_again_under_load() {
    let mut cluster = Cluster::with_short_logs(|_| {}).await;
    cluster.kill(3);
    for id in [2, WITNESS] {
        cluster.rotate_key(id).await;
    }
    cluster.lead(1).await;
    cluster.outrun().await;
    cluster.kill(WITNESS);
    cluster.start_with(3, short_log);
    let load = async {
        loop {
            cluster.propose(1, "Load").await;
        }
    };
    tokio::select! {
        is_confirmed = cluster.installs(3) => assert!(is_confirmed),
        () = load => {}
    }
    assert_eq!(cluster.certifies(3).await, 2);
}

/// Nothing can commit until the node has its snapshot, so no comparison can either.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_that_the_majority_needs_gets_a_confirmed_snapshot() {
    let mut cluster = Cluster::with_short_logs(|_| {}).await;
    cluster.kill(3);
    cluster.outrun().await;
    let log = read(&cluster.log(1));
    assert!(
        !log.contains("snapshot written"),
        "a dead member cost a file"
    );
    cluster.kill(2);
    cluster.start_with(3, short_log);
    assert!(cluster.installs(3).await);
    cluster.certifies(3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_seat_with_unconfirmed_tables_is_silent_while_raft_goes_on() {
    let mut cluster = Cluster::with_short_logs(|_| {}).await;
    cluster.kill(3);
    cluster.outrun().await;
    // From here on the voters keep their logs, so that the witness can return without a snapshot.
    cluster.stop(1).await;
    cluster.start_node(1);
    cluster.lead(1).await;
    cluster.settled().await;
    cluster.kill(2);
    cluster.kill(WITNESS);
    cluster.start_node(3);
    assert!(!cluster.installs(3).await);
    cluster.node_ready(3).await;
    let proposal = decide(&cluster, 3, "Budget").await;

    cluster.kill(3);
    cluster.start_node(3);
    cluster.node_ready(3).await;
    cluster.raises(3, "tables_unconfirmed").await;
    assert!(cluster.get(3, "/committee").await.1["seat"].is_null());

    // The certificate needs node 3, since node 2 stays down.
    cluster.start_with(WITNESS, short_log);
    certificate(&cluster, 3, &proposal).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn below_the_level_of_comparisons_a_snapshot_needs_no_confirmation() {
    let older = |node: &mut Command| {
        short_log(node);
        node.env("AEGIS__CLUSTER__LEVEL", "5")
            .env("AEGIS__CLUSTER__LEVEL_MAX", "5");
    };
    let mut cluster = Cluster::with_short_logs(older).await;
    cluster.kill(3);
    cluster.outrun().await;
    cluster.kill(WITNESS);
    cluster.start_with(3, older);
    assert!(!cluster.installs(3).await);
    cluster.certifies(3).await;
    let refused = cluster.cli(&["cluster", "compare"]);
    assert!(String::from_utf8_lossy(&refused.stderr).contains("needs level 6"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_nodes_sign_after_a_founding_although_three_seats_are_lost() {
    let mut cluster = Cluster::with_short_logs(|_| {}).await;
    for id in [WITNESS, 3, 2] {
        cluster.cli_ok(&["cluster", "remove", &id.to_string(), "--force", "--yes"]);
        cluster.kill(id);
    }
    cluster.outrun().await;
    for _ in 0..3 {
        let id = cluster.join().await;
        assert!(!cluster.installs(id).await);
        cluster
            .metric_is(id, r#"aegis_alarm{code="tables_unconfirmed"}"#, 1.0)
            .await;
    }
    let founding = cluster.dir.path().join("founding.json");
    let founding = founding.to_str().unwrap();
    cluster.cli_ok(&["committee", "found", "--out", founding, "--yes"]);
    let proposal = decide(&cluster, 1, "Budget").await;
    let file = cluster.dir.path().join("certificate");
    std::fs::write(&file, certificate(&cluster, 1, &proposal).await).unwrap();
    let genesis = cluster.data().join("genesis.json");
    let (file, genesis) = (file.to_str().unwrap(), genesis.to_str().unwrap());
    aegis_ok(&[
        "verify",
        file,
        "--genesis",
        genesis,
        "--accept-founding",
        founding,
    ]);
    let published: Value = serde_json::from_str(&read(founding.as_ref())).unwrap();
    assert_eq!(
        published["statements"].as_array().unwrap().len(),
        1,
        "released verifiers refuse others"
    );

    // A later node learns the committee from the administrators' statements.
    let id = cluster.join().await;
    assert!(cluster.installs(id).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn seats_that_were_away_in_turns_return_through_the_log() {
    let mut cluster = Cluster::with_short_logs(|_| {}).await;
    let fill = async |cluster: &Cluster| {
        for _ in 0..25 {
            cluster.propose(1, "Filler").await;
        }
    };
    cluster.kill(3);
    cluster.kill(WITNESS);
    fill(&cluster).await;
    cluster.kill(2);
    cluster.start_with(3, short_log);
    cluster.node_ready(3).await;
    fill(&cluster).await;
    cluster.start_with(2, short_log);
    cluster.start_with(WITNESS, short_log);
    cluster.certifies(3).await;
    assert!(!read(&cluster.log(3)).contains("replaced the tables"));
    cluster.outrun().await;
}
