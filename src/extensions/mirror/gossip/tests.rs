use std::net::{Ipv4Addr, SocketAddr};
use std::sync::atomic::{AtomicUsize, Ordering};

use aegis_gossip::simulation::cost;
use aegis_gossip::{GossipCall, Offer};
use aegis_testkit::MadeLog;
use aegis_verify::CommitteeChain;
use axum::routing::post;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use tempfile::TempDir;
use tokio::net::TcpListener;

use super::exchange::{CallAnswer, Exchanges};
use super::message::{FORKS_MAX, GossipMessage};
use super::*;

const NOW: Duration = Duration::from_secs(1);
const LOOPBACK: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

fn first(log: &MadeLog) -> Epochs {
    Epochs::of(&log.genesis, Vec::new()).unwrap()
}

fn held(log: &MadeLog) -> HeldHistory {
    let committees = CommitteeChain::new(first(log)).branch(&log.changes).unwrap();
    HeldHistory { signed: SignedHistory::new(committees, log.note().as_bytes()).unwrap(), tree: Arc::new(log.clone()) }
}

fn proof_of(common: &MadeLog) -> ForkProof {
    let (one, other) = (held(&common.grown("a", 2)), held(&common.grown("b", 1)));
    one.signed.fork_with(&one, &other.signed).unwrap().unwrap()
}

/// A mirror without IO that holds these logs.
fn mirror(logs: &[&MadeLog]) -> Exchanges {
    let trusted = CommitteeChain::new(first(logs[0]));
    let mut mirror = Exchanges::new(Digest::ZERO, GossipSettings::default(), trusted, Vec::new());
    mirror.hold(NOW, logs.iter().map(|log| held(log)).collect());
    mirror
}

/// A call that carries the caller's last proof.
fn call_of(caller: &Exchanges) -> GossipCall<MirrorUrl> {
    GossipCall {
        to: "https://mirror.example".parse().unwrap(),
        timeout: CALL_TIMEOUT_MAX,
        offer: Offer { addresses: Vec::new(), fork: caller.logic.forks().last() },
    }
}

/// Makes one call without IO. Panics if one side finds fault with the other.
fn exchange(caller: &mut Exchanges, callee: &mut Exchanges) {
    let call = call_of(caller);
    let bodies = caller.request(&call);
    let mut post = |body: &Bytes| {
        let answer = callee.on_request(NOW, LOOPBACK, body).unwrap().unwrap();
        GossipMessage::parse(&answer).unwrap()
    };
    let mut message = post(&bodies.first);
    if let Some(body) = bodies.with_changes.filter(|_| message.wants_changes) {
        message = post(&body);
    }
    let answer = CallAnswer { message, server: SocketAddr::new(LOOPBACK, 1), round_trip: NOW };
    caller.on_answer(NOW, &call.to, &answer).unwrap().unwrap();
}

fn ids(mirror: &Exchanges) -> Vec<Digest> {
    mirror.logic.forks().collect()
}

#[test]
fn one_call_finds_a_fork_whoever_calls_and_whichever_committee_was_changed() {
    let common = MadeLog::new(4).grown("common", 2);
    let branches = |text, seed| [common.grown(text, 1), common.grown(text, 1).with_new_seat(seed)];
    for shorter in branches("a", 5) {
        for longer in branches("b", 6).map(|log| log.grown("b", 3)) {
            for (one, other) in [(&shorter, &longer), (&longer, &shorter)] {
                let (mut caller, mut callee) = (mirror(&[one]), mirror(&[other]));
                exchange(&mut caller, &mut callee);
                assert_eq!(ids(&caller).len(), 1);
                exchange(&mut caller, &mut callee);
                assert_eq!(ids(&callee), ids(&caller));
            }
        }
    }
}

#[test]
fn honest_mirrors_find_no_fork_and_no_fault_with_each_other() {
    let snapshot = MadeLog::new(4).grown("common", 2);
    let changed = snapshot.grown("lost", 1).with_new_seat(5).grown("lost", 2);
    let mut restored = snapshot.clone();
    restored.incarnation = 77;
    let restored = restored.grown("new", 1);
    let changed_again = restored.with_new_seat(6).with_new_seat(7).grown("new", 1);
    let histories: [&[&MadeLog]; 6] = [
        &[&snapshot],
        &[&changed],
        &[&restored],
        &[&restored, &changed],
        &[&changed_again],
        &[&changed_again, &snapshot],
    ];
    for one in histories {
        for other in histories {
            let (mut caller, mut callee) = (mirror(one), mirror(other));
            exchange(&mut caller, &mut callee);
            assert_eq!((ids(&caller), ids(&callee)), (vec![], vec![]));
        }
    }
}

#[test]
fn a_restore_does_not_hide_a_fork_from_a_mirror_with_the_old_tree() {
    let common = MadeLog::new(4);
    let mut restored = common.grown("new", 1);
    restored.incarnation = 77;
    let mut follower = mirror(&[&restored, &common.grown("a", 3)]);
    exchange(&mut mirror(&[&common.grown("b", 2)]), &mut follower);
    assert_eq!(follower.forks()[0].proven.incarnation, 0);
}

#[test]
fn a_mirror_is_behind_until_it_reaches_the_first_checkpoint_that_it_missed() {
    let old = MadeLog::new(4).grown("a", 1);
    let log = old.with_new_seat(5).grown("a", 1);
    let mut own = mirror(&[&log]);
    exchange(&mut own, &mut mirror(&[&old.grown("by retired keys", 9)]));
    assert_eq!((own.behind_since(NOW), own.newest_shown()), (None, None));
    for closings in [1, 2] {
        exchange(&mut own, &mut mirror(&[&log.grown("a", closings)]));
    }
    assert_eq!(own.behind_since(NOW), Some(NOW));
    assert_eq!(own.newest_shown().unwrap().size, log.size() + 2);
    assert_eq!(own.behind_since(Duration::from_hours(1)), None);
    own.hold(NOW, vec![held(&log.grown("a", 1))]);
    assert_eq!(own.behind_since(NOW), None);
}

#[test]
fn proofs_by_retired_keys_leave_room_for_a_real_one() {
    let mut old = MadeLog::new(4);
    let log = old.with_new_seat(5);
    let mut own = mirror(&[&log]);
    for incarnation in 0..20 {
        old.incarnation = incarnation;
        own.add_fork(NOW, &proof_of(&old)).unwrap();
    }
    own.add_fork(NOW, &proof_of(&log)).unwrap();
    let (real, retired) = own.forks().split_last().unwrap();
    assert!(!real.is_retired && retired.iter().all(|fork| fork.is_retired));
    assert_eq!(retired.len(), FORKS_MAX / 2);
}

#[test]
fn the_proof_of_the_largest_committee_with_many_changes_fits_into_a_message() {
    let common = (40..44).fold(MadeLog::new(31), |log, seed| log.with_new_seat(seed));
    let (mut caller, mut callee) = (mirror(&[&common]), mirror(&[&common]));
    caller.add_fork(NOW, &proof_of(&common)).unwrap();
    let body = caller.request(&call_of(&caller)).with_changes.unwrap();
    callee.on_request(NOW, LOOPBACK, &body).unwrap().unwrap();
    assert_eq!(callee.forks()[0].proven.proof, proof_of(&common));
}

#[test]
fn the_simulation_does_not_underestimate_messages() {
    let log = MadeLog::new(4);
    let mut own = mirror(&[&log]);
    let bytes = |own: &Exchanges| u64::try_from(own.request(&call_of(own)).first.len()).unwrap();
    let (plain, headers, twenty_hashes) = (bytes(&own), 250, 20 * 67);
    assert!(plain + headers <= cost::MESSAGE_BYTES, "{plain}");
    own.add_fork(NOW, &proof_of(&log)).unwrap();
    let proof = bytes(&own) - plain + twenty_hashes;
    assert!(proof <= cost::PROOF_BYTES + cost::FORK_ID_BYTES, "{proof}");
}

#[test]
fn damaged_messages_neither_stop_a_mirror_nor_make_up_a_fork() {
    let log = MadeLog::new(4).grown("common", 1).with_new_seat(5);
    let mut sender = mirror(&[&log.grown("a", 1)]);
    let mut call = call_of(&sender);
    call.offer.addresses = vec![call.to.clone(); 3];
    let honest = sender.request(&call).with_changes.unwrap();
    sender.add_fork(NOW, &proof_of(&log)).unwrap();
    let bodies = [honest, sender.request(&call_of(&sender)).first];
    let own = held(&log.grown("a", 3));
    let config = ProptestConfig {
        cases: 500,
        rng_seed: RngSeed::Fixed(44),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let inserted = prop::collection::vec(prop_oneof![any::<u8>(), b' '..=b'~'], 0..3);
    let edits = prop::collection::vec((any::<prop::sample::Index>(), 0..3_usize, inserted), 1..3);
    proptest!(config, |(kind in 0..2_usize, edits in edits)| {
        let mut bytes = bodies[kind].to_vec();
        for (at, removed, inserted) in edits {
            let at = at.index(bytes.len() - removed);
            bytes.splice(at..at + removed, inserted);
        }
        let trusted = own.signed.committees().clone();
        let mut receiver = Exchanges::new(Digest::ZERO, GossipSettings::default(), trusted, Vec::new());
        receiver.hold(NOW, vec![own.clone()]);
        match receiver.on_request(NOW, LOOPBACK, &bytes).unwrap() {
            Ok(answer) => prop_assert!(GossipMessage::parse(&answer).is_ok()),
            Err(fault) => prop_assert!(!fault.in_words().contains(char::is_control)),
        }
        prop_assert_eq!(receiver.behind_since(NOW), None);
        let mut forks = receiver.forks().iter();
        prop_assert!(forks.all(|fork| kind == 1 && fork.proven.proof == sender.forks()[0].proven.proof));
    });
}

/// The gossip of a mirror, with its task and its folder.
struct RunningGossip {
    handle: GossipHandle,
    task: JoinHandle<Result<(), GossipError>>,
    stop: CancellationToken,
}

impl RunningGossip {
    fn start(dir: &TempDir, log: &MadeLog, settings: GossipSettings) -> Self {
        // An error means that another test has already installed the provider.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        let stop = CancellationToken::new();
        let (handle, task) = start(dir.path(), settings, first(log), stop.clone()).unwrap();
        handle.hold(vec![held(log)]);
        Self { handle, task, stop }
    }

    async fn end(self) {
        self.stop.cancel();
        self.task.await.unwrap().unwrap();
    }
}

fn with_peers(peers: &[&MirrorUrl]) -> GossipSettings {
    GossipSettings { peers: peers.iter().map(|url| (*url).clone()).collect(), ..GossipSettings::default() }
}

/// Starts a server that gives this answer to all gossip. Returns its address, and the number of requests that it got.
async fn answering(answer: impl Fn() -> Response + Clone + Send + Sync + 'static) -> (MirrorUrl, Arc<AtomicUsize>) {
    let listener = TcpListener::bind((LOOPBACK, 0)).await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let requests = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&requests);
    let handler = move |_body: Bytes| {
        counted.fetch_add(1, Ordering::SeqCst);
        std::future::ready(answer())
    };
    let app = axum::Router::new().route(PATH, post(handler));
    tokio::spawn(axum::serve(listener, app).into_future());
    (url.parse().unwrap(), requests)
}

async fn saying(message: serde_json::Value) -> MirrorUrl {
    answering(move || message.to_string().into_response()).await.0
}

#[tokio::test]
async fn a_proof_and_its_kind_survive_a_restart_and_a_change_of_the_committee() {
    let (dir, log) = (TempDir::new().unwrap(), MadeLog::new(4));
    let gossip = RunningGossip::start(&dir, &log, GossipSettings::default());
    gossip.handle.report_fork(proof_of(&log)).await;
    gossip.end().await;

    let gossip = RunningGossip::start(&dir, &log.with_new_seat(5), GossipSettings::default());
    let fork = gossip.handle.status().forks[0].clone();
    assert!(!fork.is_retired);
    let file = gossip.handle.fork_file(&fork.proven.id.to_string()).unwrap();
    assert_eq!(ForkProof::parse(&file).unwrap(), proof_of(&log));
    assert_eq!(gossip.handle.fork_file("../addresses.json"), None);
    gossip.end().await;
}

#[tokio::test]
async fn forgers_are_banned_and_other_bad_answers_are_explained() {
    let (dir, log) = (TempDir::new().unwrap(), MadeLog::new(4));
    let cluster = log.genesis.cluster_id();
    let forged = log.note().replace("ordinal 0", "ordinal 9");
    let forger = saying(serde_json::json!({"cluster": cluster, "checkpoint": forged})).await;
    let mut framed = serde_json::to_value(proof_of(&log)).unwrap();
    framed["hash"] = Digest::ZERO.to_string().into();
    let framer = saying(serde_json::json!({"cluster": cluster, "proof": framed})).await;
    let stranger = saying(serde_json::json!({"cluster": Digest::ZERO})).await;
    let long = saying("x".repeat(MESSAGE_BYTES_MAX).into()).await;
    let (target, redirected) = answering(|| ().into_response()).await;
    let location = format!("{target}{PATH}");
    let redirect = move || axum::response::Redirect::temporary(&location).into_response();
    let (redirecting, _) = answering(redirect).await;

    let peers = with_peers(&[&forger, &framer, &stranger, &long, &redirecting]);
    let gossip = RunningGossip::start(&dir, &log, peers);
    gossip.handle.exchange_with_all().await;
    gossip.handle.exchange_with_all().await;
    let status = gossip.handle.status();
    let problems = ["about the cluster 0000", "more than 65536 bytes", "307"];
    assert_eq!(status.neighbours.len(), problems.len(), "{status:?}");
    for (neighbour, problem) in status.neighbours.iter().zip(problems) {
        assert!(neighbour.problem.as_ref().unwrap().contains(problem), "{neighbour:?}");
    }
    assert!(status.forks.is_empty());
    assert_eq!(redirected.load(Ordering::SeqCst), 0);
    gossip.end().await;
}

#[tokio::test]
async fn a_name_from_gossip_is_not_called_if_it_resolves_to_a_private_address() {
    drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
    let (url, requests) = answering(|| ().into_response()).await;
    let named: MirrorUrl = url.as_str().replace("127.0.0.1", "localhost").parse().unwrap();
    let clients = addresses::MirrorClients::new(&with_peers(&[&url])).unwrap();
    let send = |to: &MirrorUrl| clients.of(to).post(format!("{to}{PATH}")).send();
    let refusal = aegis_client::others::reason_of(&send(&named).await.unwrap_err());
    assert_eq!(refusal, "localhost has no public address");
    assert_eq!(requests.load(Ordering::SeqCst), 0);
    assert!(send(&url).await.unwrap().status().is_success());
}

#[tokio::test]
async fn requests_past_the_limits_are_refused() {
    let (dir, log) = (TempDir::new().unwrap(), MadeLog::new(4));
    let gossip = RunningGossip::start(&dir, &log, GossipSettings::default());
    let status = async |body: &[u8]| gossip.handle.answer(LOOPBACK, body).await.status().as_u16();
    let cluster = log.genesis.cluster_id();
    // The addresses are ignored, since they are not public.
    let message = |count| {
        let addresses = vec!["http://127.0.0.1"; count];
        serde_json::json!({"cluster": cluster, "addresses": addresses, "later": 1}).to_string()
    };
    assert_eq!(status(message(8).as_bytes()).await, 200);
    assert_eq!(gossip.handle.status().addresses, 0);
    assert_eq!(status(message(9).as_bytes()).await, 400);
    assert_eq!(status(&vec![b' '; MESSAGE_BYTES_MAX + 1]).await, 413);
    while status(b"{}").await != 429 {}
    gossip.end().await;
}
