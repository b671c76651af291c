//! Liars among real processes: one of the four nodes runs in this process, and lies.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use aegis_api::metrics::Exporter;
use aegis_committee::MESSAGES;
use aegis_config::Config;
use aegis_crypto::{Digest, Hasher, SecretKey, dsse};
use aegis_ledger::{CheckedBallot, Command, Entry, LEEWAY_S, Principal, SignedBallot, Statement};
use aegis_node::{AdmissionControl, Node};
use aegis_pbft::{Frame, Message, PrePrepare, Scope, Sequence, Signature, Value, View};
use aegis_peers::{
    ClusterId, Credentials, Endpoint, FrameStream, Incarnation, Membership, NodeId, PeerIdentity,
    Peers, PinError, StoreId,
};
use aegis_raft::{Admission, Decline};
use aegis_storage::{Store, StoreOptions};
use aegis_testkit::secret;
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{FutureExt as _, StreamExt as _, stream};
use reqwest::StatusCode;
use serde_json::json;
use tokio::runtime::Handle;

use crate::auditors::other_verifier;
use crate::ballot::BallotTerms;
use crate::cluster::{Cluster, eventually};
use crate::committee::{AGENTS, certificate, decide, verify};

/// The metrics of this process, which all liars in it share.
static METRICS: LazyLock<Exporter> = LazyLock::new(|| aegis_api::metrics::install().unwrap());
/// The id of the node that lies. Its peers are processes of their own.
const LIAR: u64 = 1;

/// The admission control of a leader that refuses the ballots of some voters from other nodes, and the messages of seat 1
/// about joint keys, while `lies` is set.
struct VoteDroppingAdmission {
    admission: Arc<AdmissionControl>,
    voters: BTreeSet<String>,
    lies: Arc<AtomicBool>,
}

impl Admission for VoteDroppingAdmission {
    fn admit(&self, from: NodeId, payload: &[u8]) -> Result<(), Decline> {
        let entry = Entry::decode(payload).unwrap();
        let of_victim = match entry.command {
            Command::Cast(ballots) => ballots.iter().any(|ballot| {
                let ballot = CheckedBallot::parse(&ballot.jws).unwrap();
                self.voters.contains(ballot.voter.as_str())
            }),
            Command::JointKey(message) => message.seat.0 == 1,
            _ => false,
        };
        if of_victim && self.lies.load(Ordering::SeqCst) {
            return Err(Decline::Busy);
        }
        self.admission.admit(from, payload)
    }

    fn is_false(&self, payload: &[u8]) -> bool {
        self.admission.is_false(payload)
    }

    fn may_lead(&self, node: NodeId) -> bool {
        self.admission.may_lead(node)
    }

    fn stamp_refused(&self) {
        self.admission.stamp_refused();
    }
}

/// Four nodes. The lying node runs in this process, and leads.
pub struct LyingLeader {
    pub cluster: Cluster,
    liar: Node,
    pub lies: Arc<AtomicBool>,
}

impl LyingLeader {
    /// Starts the nodes. The liar drops the ballots of these voters that other nodes forward. All
    /// validators complain about a leader after `complaint_ms`.
    pub async fn begin(victims: &[u32], complaint_ms: u64) -> Self {
        let mut cluster = Cluster::init_with_committee();
        for id in 1..=4 {
            set_complaint(&cluster.node_dir(id).join("node.toml"), complaint_ms);
        }
        for id in 2..=4 {
            cluster.start_node(id);
        }
        let mut config = Config::load(&cluster.node_dir(LIAR).join("node.toml")).unwrap();
        // The liar gets no validator: that would be honest, and submit the dropped ballots itself.
        config.committee.key = None;
        let lies = Arc::new(AtomicBool::new(false));
        let switch = Arc::clone(&lies);
        let voters = victims.iter().map(|voter| format!("a{voter}")).collect();
        let admission = move |admission| -> Arc<dyn Admission> {
            Arc::new(VoteDroppingAdmission {
                admission,
                voters,
                lies: switch,
            })
        };
        let liar = aegis_node::start(config, METRICS.clone(), None, &Handle::current(), admission)
            .await
            .unwrap();
        eventually("all nodes are ready", async || {
            for id in 1..=4 {
                let ready = cluster.http.get(cluster.root(id) + "/readyz").send().await;
                if ready.ok()?.status() != StatusCode::OK {
                    return None;
                }
            }
            Some(())
        })
        .await;
        cluster.attest(AGENTS).await;
        let scene = Self {
            cluster,
            liar,
            lies,
        };
        scene.take_the_lead().await;
        scene
    }

    async fn take_the_lead(&self) {
        eventually("the liar leads", async || {
            let leads = self.cluster.status(LIAR).await?["leader"] == LIAR;
            if !leads {
                self.cluster
                    .request(reqwest::Method::POST, 2, "/cluster/transfer-leader")
                    .json(&json!({"to": LIAR}))
                    .send()
                    .await
                    .ok()?;
            }
            leads.then_some(())
        })
        .await;
    }

    /// Proposes something through an honest node. Voting lasts this many seconds.
    pub async fn propose(&self, title: &str, seconds: u64) -> BallotTerms {
        let body = json!({
            "title": title, "description": "", "type": "decision", "content": {}, "open": true,
            "voting_period_s": seconds,
        });
        let (status, answer) = self.cluster.post(2, "/proposals", &body).await;
        assert_eq!(status, StatusCode::CREATED, "{answer}");
        let proposal = answer["proposal_id"].as_str().unwrap();
        self.cluster.ballot(2, proposal).await
    }

    /// Votes through an honest node, and returns the status of the answer.
    pub async fn vote(&self, ballot: &BallotTerms, voter: u32, choice: &str) -> StatusCode {
        let body = ballot.vote(voter, choice);
        self.cluster.post(2, "/votes", &body).await.0
    }

    /// Waits until an honest node shows a proposal in this round, and returns it.
    async fn in_round(&self, proposal: &str, round: u64) -> serde_json::Value {
        eventually(&format!("{proposal} is in round {round}"), async || {
            let (_, body) = self
                .cluster
                .get(2, &format!("/proposals/{proposal}?consistency=stale"))
                .await;
            (body["round"] == round).then_some(body)
        })
        .await
    }

    async fn certified(&self, proposal: &str) -> Statement {
        let envelope = certificate(&self.cluster, 2, proposal).await;
        let certificate = verify(&self.cluster, &envelope);
        Statement::parse(certificate.statement()).unwrap()
    }
}

fn set_complaint(path: &Path, complaint_ms: u64) {
    let text = std::fs::read_to_string(path).unwrap();
    assert!(text.contains("[committee]"), "{text}");
    let text = text.replace(
        "[committee]",
        &format!("[committee]\ncomplaint_ms = {complaint_ms}"),
    );
    std::fs::write(path, text).unwrap();
}

/// The validators hold the ballots that a lying leader leaves out. So they contest the outcome, and
/// the proposal is voted on again.
#[tokio::test(flavor = "multi_thread")]
async fn a_closing_that_omits_a_ballot_is_contested_and_voted_on_again() {
    let scene = LyingLeader::begin(&[3], 600_000).await;
    scene.lies.store(true, Ordering::SeqCst);
    let ballot = scene.propose("Skewed", 3).await;
    for voter in 1..=2 {
        assert_eq!(scene.vote(&ballot, voter, "for").await, StatusCode::CREATED);
    }
    let status = scene.vote(&ballot, 3, "against").await;
    assert!(
        status.is_server_error() || status == StatusCode::TOO_MANY_REQUESTS,
        "{status}"
    );

    let body = scene.in_round(&ballot.proposal, 2).await;
    assert_eq!(
        (&body["status"], &body["outcome"]),
        (&json!("voting"), &serde_json::Value::Null)
    );
    scene.lies.store(false, Ordering::SeqCst);
    let again = scene.cluster.ballot(2, &ballot.proposal).await;
    assert_ne!(again.digest, ballot.digest);
    for voter in 1..=AGENTS {
        let mut claims = again.claims(voter, if voter > 2 { "against" } else { "for" });
        claims.round = 2;
        let (status, body) = scene
            .cluster
            .post(2, "/votes", &BallotTerms::signed(voter, &claims))
            .await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    let statement = scene.certified(&ballot.proposal).await;
    assert_eq!(statement.outcome, aegis_ledger::Outcome::Rejected);
    assert_eq!(statement.round, 2);
    let contested = statement.supersedes.unwrap();
    assert!(contested < statement.ordinal);

    // Everybody can see the ballot that was left out, which explains the second vote.
    let path = format!("/proposals/{}/rounds", ballot.proposal);
    let (_, body) = scene.cluster.get(2, &path).await;
    let first = &body["rounds"][0];
    assert_eq!(first["outcome"], "contested", "{body}");
    assert!(first["omitted"].to_string().contains("a3"), "{body}");
    let path = format!("/proposals/{}/certificate?round=1", ballot.proposal);
    let answer = scene.cluster.http.get(scene.cluster.url(2, &path)).send();
    let envelope = answer.await.unwrap().text().await.unwrap();
    let certificate = Statement::parse(verify(&scene.cluster, &envelope).statement()).unwrap();
    assert_eq!(certificate.ordinal, contested);
    assert_eq!(certificate.outcome, aegis_ledger::Outcome::Contested);
    scene.cluster.assert_states_agree().await;
}

/// The opponent has no other ballot, and the deadline is far away.
#[tokio::test(flavor = "multi_thread")]
async fn a_hold_during_which_a_ballot_was_hidden_is_contested() {
    let scene = LyingLeader::begin(&[3], 600_000).await;
    let cluster = &scene.cluster;
    scene.lies.store(true, Ordering::SeqCst);
    let words = [
        "propose", "--quiet", "--open", "--title", "Tuesdays", "--hold", "1",
    ];
    let ballot = cluster.ballot(2, cluster.cli_ok(&words).trim()).await;
    assert!(!scene.vote(&ballot, 3, "against").await.is_success());
    for voter in 1..=2 {
        assert_eq!(scene.vote(&ballot, voter, "for").await, StatusCode::CREATED);
    }
    let id = &ballot.proposal;
    let body = scene.in_round(id, 2).await;
    assert_eq!(body["passing_since"], serde_json::Value::Null, "{body}");

    scene.lies.store(false, Ordering::SeqCst);
    let again = cluster.ballot(2, id).await;
    for voter in 1..=2 {
        let mut claims = again.claims(voter, "for");
        claims.round = 2;
        let (status, body) = cluster
            .post(2, "/votes", &BallotTerms::signed(voter, &claims))
            .await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    let statement = scene.certified(id).await;
    assert_eq!(
        (statement.outcome, statement.round),
        (aegis_ledger::Outcome::Approved, 2)
    );

    let [genesis, bundle] = ["genesis.json", "contested.bundle"]
        .map(|name| cluster.data().join(name).display().to_string());
    cluster.cli_ok(&["proposals", "bundle", id, "--round", "1", "--out", &bundle]);
    let verified = cluster.cli(&["verify", "--genesis", &genesis, "--bundle", &bundle]);
    assert!(verified.status.success(), "{verified:?}");
    other_verifier(&genesis, &[bundle]);
}

/// Ballots that a leader does not accept are submitted again, and accepted as soon as it behaves.
#[tokio::test(flavor = "multi_thread")]
async fn a_ballot_that_was_dropped_is_submitted_again() {
    let scene = LyingLeader::begin(&[3], 600_000).await;
    scene.lies.store(true, Ordering::SeqCst);
    let ballot = scene.propose("Late", 60).await;
    assert!(!scene.vote(&ballot, 3, "for").await.is_success());
    scene.lies.store(false, Ordering::SeqCst);
    eventually("the ballot counts", async || {
        let results = scene.cluster.results(2, &ballot.proposal).await;
        (results["results"]["total_votes"] == 1).then_some(())
    })
    .await;
}

/// The leader answers at once, so the validators get only the hash of the ballot from its node, which has no seat.
#[tokio::test(flavor = "multi_thread")]
async fn a_ballot_that_was_answered_but_not_counted_is_fetched_and_submitted_again() {
    let scene = LyingLeader::begin(&[], 600_000).await;
    let ballot = scene.propose("Early", 600).await;
    let mut claims = ballot.claims(3, "for");
    claims.iat = jiff::Timestamp::now().as_second() + LEEWAY_S + 5;
    let early = BallotTerms::signed(3, &claims);
    let (_, problem) = scene.cluster.post(LIAR, "/votes", &early).await;
    assert_eq!(problem["code"], "expired_statement", "{problem}");
    eventually("the ballot counts", async || {
        let results = scene.cluster.results(2, &ballot.proposal).await;
        (results["results"]["total_votes"] == 1).then_some(())
    })
    .await;
}

/// A leader that drops ballots loses its leadership if more validators complain than there may be
/// liars.
#[tokio::test(flavor = "multi_thread")]
async fn a_leader_that_drops_ballots_is_replaced() {
    let scene = LyingLeader::begin(&[3], 2_000).await;
    scene.lies.store(true, Ordering::SeqCst);
    let ballot = scene.propose("Dropped", 120).await;
    assert!(!scene.vote(&ballot, 3, "against").await.is_success());
    assert_eq!(scene.vote(&ballot, 1, "for").await, StatusCode::CREATED);
    let leader = eventually("another node leads", async || {
        let leader = scene.cluster.status(2).await?["leader"].as_u64()?;
        (leader != LIAR).then_some(leader)
    })
    .await;
    assert!([2, 3].contains(&leader), "{leader}");
    eventually("the ballot counts", async || {
        let results = scene.cluster.results(2, &ballot.proposal).await;
        (results["results"]["total_votes"] == 2).then_some(())
    })
    .await;
    for id in 2..=4 {
        scene
            .cluster
            .metric_is(id, "aegis_nodes_distrusted", 1.0)
            .await;
    }
    eventually("the status says how to trust node 1 again", async || {
        let alarmed = scene.cluster.cli_ok(&["status"]);
        alarmed.contains("aegis committee trust 1").then_some(())
    })
    .await;
    // Node 1 cannot lead again before an administrator allows it.
    scene.lies.store(false, Ordering::SeqCst);
    let output = scene.cluster.cli_ok(&["committee", "trust", "1"]);
    assert_eq!(output.trim(), "node 1 may lead again");
    for id in 2..=4 {
        scene
            .cluster
            .metric_is(id, "aegis_nodes_distrusted", 0.0)
            .await;
    }
    scene.take_the_lead().await;
}

/// One seat's complaint is not enough, so the others have to learn that its message is missing.
#[tokio::test(flavor = "multi_thread")]
async fn a_leader_that_drops_the_key_messages_of_one_seat_is_replaced() {
    let scene = LyingLeader::begin(&[], 2_000).await;
    scene.lies.store(true, Ordering::SeqCst);
    scene.cluster.cli_ok(&["act", "allow-secret-votes"]);
    for id in 2..=4 {
        let cluster = &scene.cluster;
        cluster.metric_is(id, "aegis_nodes_distrusted", 1.0).await;
    }
    eventually("a joint key is ready", async || {
        let (_, committee) = scene.cluster.get(2, "/committee").await;
        (committee["joint_keys"]["ready"].as_u64()? > 0).then_some(())
    })
    .await;
}

/// A lying leader writes a forged ballot into the log. It does not replace the voter's own ballot.
#[tokio::test(flavor = "multi_thread")]
async fn a_forged_ballot_in_the_log_does_not_replace_the_voters_own_one() {
    let scene = LyingLeader::begin(&[], 600_000).await;
    let ballot = scene.propose("Forged", 60).await;
    let claims = ballot.claims(3, "against");
    let jws = aegis_crypto::jws::sign(aegis_crypto::Typ::VOTE, &secret(4), &claims).unwrap();
    let header = aegis_crypto::jws::sign(aegis_crypto::Typ::VOTE, &secret(3), &claims).unwrap();
    // The header and the claims are the voter's, but the signature is not.
    let (signed, _) = header.rsplit_once('.').unwrap();
    let (_, signature) = jws.rsplit_once('.').unwrap();
    let entry = Entry {
        principal: Principal::Voters,
        request: None,
        command: Command::Cast(vec![aegis_ledger::Ballot {
            jws: format!("{signed}.{signature}"),
            justification: None,
        }]),
    };
    let genuine = SignedBallot::parse(&jws).unwrap();
    genuine.verify_for_others(&secret(4).public()).unwrap();
    let encoded = entry.encode_with_hints(vec![genuine.hint().unwrap()]);
    let committed = scene.liar.raft().submit(encoded.into()).await.unwrap();
    let answer = aegis_ledger::Answer::decode(&committed.answer).unwrap();
    let Ok(aegis_ledger::Receipt::Cast(receipts)) = answer.outcome else {
        panic!("{answer:?}");
    };
    assert_eq!(receipts[0].as_ref().unwrap_err().code(), "bad_signature");
    for voter in 1..=AGENTS {
        assert_eq!(scene.vote(&ballot, voter, "for").await, StatusCode::CREATED);
    }
    let statement = scene.certified(&ballot.proposal).await;
    assert_eq!(statement.ballots_count, u64::from(AGENTS));
    scene.cluster.assert_states_agree().await;
}

/// Ballots that arrive while there is no leader are counted, even if the deadline passes in the
/// meantime, because there is a grace period.
#[tokio::test(flavor = "multi_thread")]
async fn ballots_without_a_leader_count_even_if_the_deadline_passes() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(AGENTS).await;
    let body = json!({
        "title": "Outage", "description": "", "type": "decision", "content": {}, "open": true,
        "voting_period_s": 4,
    });
    let (status, answer) = cluster.post(1, "/proposals", &body).await;
    assert_eq!(status, StatusCode::CREATED, "{answer}");
    let proposal = answer["proposal_id"].as_str().unwrap().to_owned();
    let ballot = cluster.ballot(1, &proposal).await;
    let opened = tokio::time::Instant::now();
    cluster.kill(2);
    cluster.kill(3);
    let taken = cluster
        .http
        .post(cluster.url(1, "/votes"))
        .json(&ballot.vote(1, "for"))
        .send()
        .await
        .unwrap();
    assert!(taken.status().is_server_error(), "{}", taken.status());
    // The deadline passes while there is no leader.
    tokio::time::sleep_until(opened + Duration::from_secs(5)).await;
    cluster.start_node(2);
    cluster.start_node(3);
    let body = eventually("the proposal closes", async || {
        let path = format!("/proposals/{proposal}?consistency=stale");
        let (_, body) = cluster.get(1, &path).await;
        (body["certified"] == true).then_some(body)
    })
    .await;
    assert_eq!(body["votes"]["for"], 1, "{body}");
    cluster.assert_states_agree().await;
}

/// Somebody who has the certificate, the data folder and the seat key of a node, but not the node.
struct Impostor {
    peers: Peers,
    key: SecretKey,
    scope: Scope,
}

struct Everybody;

impl Membership for Everybody {
    fn admits(&self, _: NodeId) -> bool {
        true
    }

    fn pin_store(&self, _: NodeId, _: StoreId) -> BoxFuture<'_, Result<(), PinError>> {
        std::future::ready(Ok(())).boxed()
    }
}

/// Creates the endpoint of a node from its folder, while the node itself does not run.
pub fn endpoint(cluster: &Cluster, node: u64) -> Endpoint {
    let config = Config::load(&cluster.node_dir(node).join("node.toml")).unwrap();
    let read = |path: &Path| std::fs::read_to_string(path).unwrap();
    let store = Store::open(&config.storage.dir, &StoreOptions::default()).unwrap();
    let found = store.identity();
    let identity = PeerIdentity {
        cluster_id: ClusterId(*found.cluster_id.as_bytes()),
        incarnation: Incarnation(found.incarnation),
        node_id: NodeId::new(node).unwrap(),
        store_id: StoreId(found.store_id),
    };
    let credentials = Credentials::from_pem(
        &read(&config.peers.authority),
        &read(&config.peers.certificate),
        &read(&config.peers.key),
    )
    .unwrap();
    Endpoint::new(identity, credentials, Arc::new(Everybody)).unwrap()
}

impl Impostor {
    /// Takes the place of a node that was killed.
    fn of(cluster: &Cluster, node: u64) -> Self {
        let config = Config::load(&cluster.node_dir(node).join("node.toml")).unwrap();
        let endpoint = endpoint(cluster, node);
        let identity = endpoint.identity();
        let peers = Peers::new(Arc::new(endpoint));
        for member in &config.cluster.members {
            if member.id != node {
                let id = NodeId::new(member.id).unwrap();
                peers.set_address(id, member.peer_address.parse().unwrap());
            }
        }
        let key = std::fs::read_to_string(config.committee.key.unwrap()).unwrap();
        Self {
            peers,
            key: SecretKey::from_pem(&key).unwrap(),
            scope: Scope {
                cluster: Digest::from_bytes(identity.cluster_id.0),
                incarnation: identity.incarnation.0,
                epoch: 0,
            },
        }
    }

    /// A pre-prepare in view 0, whose primary is the first seat.
    fn proposal(&self, sequence: u64, outcome: &str) -> Bytes {
        let Scope {
            cluster,
            incarnation,
            ..
        } = self.scope;
        let statement = format!(
            r#"{{"cluster":"{cluster}","incarnation":"{incarnation}","ordinal":"{sequence}","outcome":"{outcome}"}}"#
        );
        let value = Value::new(&statement, &[]).unwrap();
        let (view, sequence) = (View(0), Sequence(sequence));
        let digest = Hasher::tagged("aegis/pbft/pre-prepare/1")
            .digest(&self.scope.cluster)
            .u64(self.scope.incarnation)
            .u64(self.scope.epoch)
            .u64(view.0)
            .u64(sequence.0)
            .digest(&value.full_digest())
            .finish();
        let signed = dsse::pae("application/vnd.aegis.pre-prepare.v1", digest.as_bytes());
        let message = Message::PrePrepare(Arc::new(PrePrepare {
            view,
            sequence,
            value,
            signature: Signature(self.key.sign(&signed)),
        }));
        let scope = self.scope;
        Frame { scope, message }.encode().into()
    }

    /// Sends messages to every other node, and keeps the streams open.
    async fn say(&self, messages: Vec<Bytes>) -> Vec<FrameStream> {
        let mut open = Vec::new();
        for node in self.peers.nodes() {
            let said = stream::iter(messages.clone()).chain(stream::pending());
            let patience = Duration::from_secs(5);
            open.push(
                self.peers
                    .stream(node, MESSAGES, said, patience)
                    .await
                    .unwrap(),
            );
        }
        open
    }
}

/// Starts a cluster in which an impostor has the first seat, which is the primary of view 0.
async fn with_lying_primary() -> (Cluster, Impostor, u64) {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(AGENTS).await;
    cluster.kill(LIAR);
    let leader = cluster.leader_other_than(LIAR).await;
    let impostor = Impostor::of(&cluster, LIAR);
    (cluster, impostor, leader)
}

/// A primary whose pre-prepare contradicts the ledgers is identified and replaced.
#[tokio::test(flavor = "multi_thread")]
async fn a_primary_whose_statement_contradicts_the_ledgers_is_replaced() {
    let (cluster, impostor, node) = with_lying_primary().await;
    let _open = impostor.say(vec![impostor.proposal(1, "rejected")]).await;
    let proposal = decide(&cluster, node, "A decision").await;
    let certificate = verify(&cluster, &certificate(&cluster, node, &proposal).await);
    let statement = Statement::parse(certificate.statement()).unwrap();
    assert_eq!(statement.outcome, aegis_ledger::Outcome::Approved);
    assert!(certificate.view() > 0);
    for id in 2..=4 {
        let series = r#"aegis_committee_disagreements_total{seat="0",field="audit_entry"}"#;
        cluster.metric_is(id, series, 1.0).await;
        let log = cluster.logged(id, "differs from this ledger").await;
        assert!(log.contains("primary=0"), "{log}");
    }
}

/// If a primary signs two different pre-prepares for one closing, its own signatures prove it.
#[tokio::test(flavor = "multi_thread")]
async fn a_primary_that_equivocates_is_convicted_and_replaced() {
    let (cluster, impostor, node) = with_lying_primary().await;
    let both = ["approved", "rejected"].map(|outcome| impostor.proposal(1, outcome));
    let _open = impostor.say(both.to_vec()).await;
    let proposal = decide(&cluster, node, "A decision").await;
    let certificate = verify(&cluster, &certificate(&cluster, node, &proposal).await);
    assert!(certificate.view() > 0);
    let genesis = cluster.data().join("genesis.json");
    // Two validators that see the contradiction replace the primary, maybe before the third one has got both messages.
    let witnesses = eventually("two nodes have the evidence", async || {
        let mut witnesses = Vec::new();
        for id in 2..=4 {
            let series = r#"aegis_committee_evidence_total{seat="0"}"#;
            if cluster.metric(id, series).await == Some(1.0) {
                witnesses.push(id);
            }
        }
        (witnesses.len() >= 2).then_some(witnesses)
    })
    .await;
    for id in witnesses {
        let output = cluster.cli_ok(&[
            "--endpoint",
            &cluster.root(id),
            "committee",
            "evidence",
            "--genesis",
            genesis.to_str().unwrap(),
        ]);
        assert!(
            output.contains("pre_prepare") && output.contains("yes"),
            "{output}"
        );
    }
}
