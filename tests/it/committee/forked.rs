//! A leader that shows different ledgers to different nodes.
//!
//! The nodes are real processes, and honest. At their addresses, a [`Liar`] listens instead. It forwards what the other
//! nodes say, but changes an agent's name in the leader's entries for some nodes. No rule depends on a name, so the
//! deceived nodes keep up with the others. But the audit log contains a digest of the name, so the audit logs differ
//! from there on.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use aegis_config::Config;
use aegis_ledger::Statement;
use aegis_peers::{
    ClusterId, Credentials, Endpoint, FrameStream, Incarnation, Membership, Methods, NodeId, Peer, PeerError,
    PeerIdentity, PeerMethod, PeerRefusal, PeerServer, PeerService, Peers, PinError, StoreId,
};
use aegis_storage::{Store, StoreOptions};
use bytes::Bytes;
use futures::future::{self, BoxFuture};
use futures::{FutureExt as _, StreamExt as _};
use reqwest::StatusCode;
use serde_json::Value;

use crate::support::cluster::{Cluster, PATIENCE, eventually};
use crate::support::committee::{AGENTS, certificate, decide, verify};
use crate::support::doctor::finding;

/// The name of an agent, and the name that the deceived nodes see instead.
const NAME: &[u8; 7] = b"Agent 3";
const LIE: &[u8; 7] = b"Agent X";
/// The proof with which a leader claims to continue any history. An honest one would admit that it has other entries.
const CONTINUES: Bytes = Bytes::from_static(&[0, 1, 0]);

/// A proxy between a node and its peers. To the peers, it acts as the node; to the node, it acts as
/// the peer that calls.
struct Liar {
    node: NodeId,
    deceives: bool,
    callers: BTreeMap<NodeId, Peers>,
}

impl PeerService for Liar {
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        let (node, caller) = (self.node, self.callers[&from.node_id].clone());
        async move {
            let answer = caller.call(node, method, body, PATIENCE).await;
            answer.map_err(refusal)
        }
        .boxed()
    }

    /// The leader's entries arrive as a stream. No other stream contains the name.
    fn stream(
        &self,
        from: Peer,
        method: PeerMethod,
        input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        let (node, caller) = (self.node, self.callers[&from.node_id].clone());
        let change = if self.deceives { forge } else { std::convert::identity };
        let output = input.scan((), move |(), message| future::ready(message.ok().map(change)));
        let has_proof = method.path() == "/raft/continue";
        let output =
            output.enumerate().map(move |(at, message)| if has_proof && at == 1 { CONTINUES } else { message });
        async move {
            let answers = caller.stream(node, method, output, PATIENCE).await;
            answers.map_err(refusal)
        }
        .boxed()
    }
}

fn forge(message: Bytes) -> Bytes {
    let found = message.windows(NAME.len()).position(|part| part == NAME);
    let Some(at) = found else { return message };
    let mut forged = message.to_vec();
    forged[at..at + LIE.len()].copy_from_slice(LIE);
    forged.into()
}

/// Returns the refusal that the caller would have got from the node itself.
fn refusal(error: PeerError) -> PeerRefusal {
    match error {
        PeerError::Refused { source, .. } => source,
        error if error.is_without_effect() => PeerRefusal::unavailable(error),
        error => PeerRefusal::failed(error),
    }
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
fn endpoint(cluster: &Cluster, node: u64) -> Endpoint {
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

/// Puts a liar in the place of each node, before any node runs. The nodes then listen at addresses that only their liars
/// know.
async fn deceive(cluster: &Cluster, nodes: &[u64]) {
    let endpoints: BTreeMap<_, _> = cluster.ids().into_iter().map(|id| (id, Arc::new(endpoint(cluster, id)))).collect();
    for id in &cluster.ids() {
        let place = format!("{}:8004", cluster.ip(*id));
        let hidden = format!("{}:8005", cluster.ip(*id));
        let config = cluster.node_dir(*id).join("node.toml");
        let text = std::fs::read_to_string(&config).unwrap();
        let listen = |address| format!("listen = \"{address}\"");
        let moved = text.replace(&listen(&place), &listen(&hidden));
        assert_ne!(moved, text);
        std::fs::write(&config, moved).unwrap();

        let node = NodeId::new(*id).unwrap();
        let others = endpoints.iter().filter(|(other, _)| *other != id);
        let callers = others.map(|(_, endpoint)| {
            let caller = Peers::new(Arc::clone(endpoint));
            caller.set_address(node, hidden.parse().unwrap());
            (endpoint.identity().node_id, caller)
        });
        let liar = Liar { node, deceives: nodes.contains(id), callers: callers.collect() };
        let (place, own) = (place.parse().unwrap(), Arc::clone(&endpoints[id]));
        let server = PeerServer::bind(place, own, methods(), Arc::new(liar));
        tokio::spawn(server.await.unwrap().serve(future::pending()));
    }
}

/// The methods that a node offers its peers, except the one with which they would compare their tables.
fn methods() -> Methods {
    Methods::new(aegis_node::peer_methods().filter(|method| method.path() != "/tables")).unwrap()
}

/// Waits until a validator has refused the pre-prepares of others because its audit log is different, and returns the
/// seats of those others.
async fn refused_by(cluster: &Cluster, node: u64) -> Vec<u64> {
    let what = format!("node {node} has another audit log than its peers");
    eventually(&what, async || {
        let mut seats = Vec::new();
        for seat in 0..4 {
            let series = format!(r#"aegis_committee_disagreements_total{{seat="{seat}",field="audit_hash"}}"#);
            if cluster.metric(node, &series).await.is_some() {
                seats.push(seat);
            }
        }
        (!seats.is_empty()).then_some(seats)
    })
    .await
}

/// Returns the audit log of a node, from an entry on.
async fn audit_from(cluster: &Cluster, node: u64, entry: u64) -> Vec<Value> {
    let (status, body) = cluster.get(node, &format!("/audit?from={entry}&consistency=stale")).await;
    assert_eq!(status, StatusCode::OK, "{body}");
    body["entries"].as_array().unwrap().clone()
}

async fn assert_not_certified(cluster: &Cluster, node: u64, proposal: &str) {
    let path = format!("/proposals/{proposal}/certificate?consistency=stale");
    let (status, body) = cluster.get(node, &path).await;
    assert_eq!((status, body["code"].as_str()), (StatusCode::NOT_FOUND, Some("not_certified")), "on node {node}");
}

/// The three validators with the same ledger certify it. The fourth agrees to nothing, and its log
/// shows both what it was asked to sign and what its own ledger says.
#[tokio::test(flavor = "multi_thread")]
async fn a_validator_with_another_ledger_reports_it_and_the_others_certify() {
    let mut cluster = Cluster::init_with_committee();
    deceive(&cluster, &[4]).await;
    for id in [1, 2, 4] {
        cluster.start_node(id);
    }
    cluster.ready().await;
    cluster.attest(AGENTS).await;
    let proposal = decide(&cluster, 1, "A decision").await;
    // Two validators that agree are not a quorum, so nothing is decided before the deceived validator is asked.
    let refused = refused_by(&cluster, 4).await;
    cluster.start_node(3);

    let envelope = certificate(&cluster, 1, &proposal).await;
    let statement = Statement::parse(verify(&cluster, &envelope).statement()).unwrap();
    let closing = statement.audit_entry;
    let certified = Value::from(statement.audit_hash.to_string());
    assert_eq!(audit_from(&cluster, 1, closing).await[0]["hash"], certified);
    let shown = audit_from(&cluster, 4, closing).await[0]["hash"].clone();
    assert_ne!(shown, certified);
    let (certified, shown) = (certified.to_string(), shown.to_string());
    for seat in refused {
        let line = format!(
            "a proposed statement differs from this ledger ordinal=1 primary={seat} \
             field=audit_hash proposed={certified:?} own={shown:?}"
        );
        cluster.logged(4, &line).await;
    }

    // The deceived node gets the certificate with the log, but its own ledger does not match it.
    let recorded = eventually("the deceived node has received the certificate", async || {
        let mut entries = audit_from(&cluster, 4, closing).await.into_iter();
        entries.find(|entry| entry["kind"] == "record_certificate")
    })
    .await;
    assert_eq!(recorded["outcome"], "certificate_mismatch");
    assert_not_certified(&cluster, 4, &proposal).await;
    cluster.raises(4, "history_forked").await;
    cluster.kill(4);
    cluster.assert_nobody_is_convicted().await;
}

/// Neither side has a quorum, so nothing is certified, but votes are still accepted.
#[tokio::test(flavor = "multi_thread")]
async fn two_ledgers_with_two_validators_each_are_both_not_certified() {
    let mut cluster = Cluster::init_with_committee();
    deceive(&cluster, &[2, 4]).await;
    // The node that leads while the agents register sees the true entries. The witness never leads.
    for id in [1, 3, 4] {
        cluster.start_node(id);
    }
    cluster.ready().await;
    cluster.attest(AGENTS).await;
    cluster.start_node(2);
    cluster.node_ready(2).await;

    let proposal = decide(&cluster, 1, "A decision").await;
    // Each side has the primary in turn, and the other side refuses its pre-prepares. Seats count from 0.
    let (honest, deceived) = ([0, 2], [1, 3]);
    for (node, others) in [(1, deceived), (2, honest), (3, deceived), (4, honest)] {
        let refused = refused_by(&cluster, node).await;
        let is_between_sides = refused.iter().all(|seat| others.contains(seat));
        assert!(is_between_sides, "node {node} refused {refused:?}");
    }
    decide(&cluster, 1, "Another").await;
    for node in cluster.ids() {
        assert_not_certified(&cluster, node, &proposal).await;
    }
    cluster.assert_nobody_is_convicted().await;
}

/// The others decided while the deceived node was away, so it has nothing to refuse. Their
/// certificates and their checkpoint show it that its ledger is different.
#[tokio::test(flavor = "multi_thread")]
async fn a_seat_that_finds_another_ledger_later_stays_silent() {
    let mut cluster = Cluster::init_with_committee();
    deceive(&cluster, &[4]).await;
    for id in [1, 2, 3] {
        cluster.start_node(id);
    }
    cluster.ready().await;
    cluster.attest(AGENTS).await;
    let proposal = decide(&cluster, 1, "A decision").await;
    certificate(&cluster, 1, &proposal).await;

    for _ in 0..2 {
        cluster.start_node(4);
        let alarm = cluster.raises(4, "history_forked").await;
        assert!(alarm.contains("the committee has signed another history"), "{alarm}");
        let proposal = decide(&cluster, 1, "Another").await;
        certificate(&cluster, 1, &proposal).await;
        assert_eq!(cluster.get(4, "/proposals").await.0, StatusCode::SERVICE_UNAVAILABLE);
        assert!(cluster.status(4).await.unwrap()["committee"]["view"].is_null());
        let remedy = finding(&cluster, "history_forked").await["remedy"].to_string();
        assert!(
            remedy.contains("the other nodes can go on") && remedy.contains("cluster replace 4 --with 5"),
            "{remedy}"
        );
        cluster.kill(4);
    }
}
