//! Leaders that hand over or stop under load.

use std::collections::BTreeMap;
use std::error::Error as _;
use std::io::ErrorKind;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use reqwest::StatusCode;
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, client, eventually, read};
use crate::support::load::{LoadResults, OnFailure, VoteLoad, assert_nothing_lost};

async fn prepared(voters: u32, proposals: usize) -> (Cluster, Vec<BallotTerms>) {
    let cluster = Cluster::start(3).await;
    cluster.register(1, voters).await;
    let mut ballots = Vec::new();
    for n in 0..proposals {
        ballots.push(cluster.propose(2, &format!("Proposal {n}")).await);
    }
    (cluster, ballots)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_transfer_under_load_fails_no_request() {
    let (cluster, ballots) = prepared(400, 6).await;
    let load = VoteLoad::start(&cluster, &ballots, 400, 16, OnFailure::Count);
    for round in 1..=4 {
        load.reached(round * 200).await;
        let leader = cluster.leader().await;
        let to = leader % 3 + 1;
        let (status, body) = cluster.post(leader % 2 + 1, "/cluster/transfer-leader", &json!({"to": to})).await;
        assert_eq!(status, StatusCode::OK, "{body}");
        assert_eq!(cluster.leader().await, to, "the transfer succeeded, but the target does not lead");
    }
    let outcome = load.finish().await;
    assert_eq!(outcome.failures, Vec::<String>::new());
    assert_eq!(outcome.acknowledged.len(), 2_400);
    assert_nothing_lost(&cluster, 1, &outcome, &ballots).await;
}

/// The processor time that a process has used, in hundredths of a second (proc(5)).
fn processor_time(pid: u32) -> u64 {
    let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).unwrap();
    let (_, fields) = stat.rsplit_once(')').unwrap();
    let times = fields.split_whitespace().skip(11).take(2);
    times.map(|ticks| ticks.parse::<u64>().unwrap()).sum()
}

/// The leader tries to reach the follower again and again, but with pauses.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_uses_little_cpu_while_a_follower_is_down() {
    let (mut cluster, _) = prepared(1, 1).await;
    let leader = cluster.leader().await;
    cluster.kill(leader % 3 + 1);
    cluster.propose(leader, "What the follower misses").await;
    let (began, before) = (Instant::now(), processor_time(cluster.pid(leader)));
    tokio::time::sleep(Duration::from_secs(2)).await;
    let used = processor_time(cluster.pid(leader)) - before;
    let passed = began.elapsed().as_millis() / 10;
    assert!(u128::from(used) < passed / 2, "{used} of {passed}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_graceful_stop_of_the_leader_fails_no_request() {
    let (mut cluster, ballots) = prepared(300, 6).await;
    let leader = cluster.leader().await;
    let rest: Vec<_> = cluster.ids().into_iter().filter(|id| *id != leader).collect();
    // Clients of the stopping node see that it stops. All others must not notice anything.
    let load = VoteLoad::start_at(&cluster, &rest, &ballots, 300, 12, OnFailure::Count);
    load.reached(300).await;
    cluster.stop(leader).await;
    let outcome = load.finish().await;
    assert_eq!(outcome.failures, Vec::<String>::new());
    assert!(outcome.longest_gap < Duration::from_secs(2), "no ballot was accepted for {:?}", outcome.longest_gap);
    cluster.start_node(leader);
    cluster.ready().await;
    assert_nothing_lost(&cluster, leader, &outcome, &ballots).await;
}

/// Casts ballots over one connection, until the node announces that it closes the connection. Every answer before that
/// must be a receipt.
async fn cast_until_told(url: String, votes: Vec<(String, Value)>, cast: Arc<AtomicUsize>) -> Receipts {
    let http = client(Duration::from_secs(12));
    let mut receipts = Receipts::new();
    // The same bytes get the same answer again.
    for (name, vote) in votes.iter().cycle() {
        let answer = http.post(&url).json(vote).send().await.unwrap();
        let is_last = answer.headers().get("connection").is_some_and(|c| c == "close");
        receipts.insert(name.clone(), receipt(answer).await);
        cast.fetch_add(1, Ordering::Relaxed);
        if is_last {
            break;
        }
    }
    receipts
}

/// Vote ids by `proposal/voter`.
type Receipts = BTreeMap<String, String>;

/// Returns the vote id in an answer, which must be a receipt.
async fn receipt(answer: reqwest::Response) -> String {
    let status = answer.status();
    let body: Value = answer.json().await.unwrap();
    assert!(status.is_success(), "{status} {body}");
    body["vote_id"].as_str().unwrap().to_owned()
}

/// Stops the leader while clients cast ballots there, and checks that every ballot with a receipt is counted.
async fn stops_under_load<F>(client: impl Fn(String, Vec<(String, Value)>, Arc<AtomicUsize>) -> F)
where
    F: Future<Output = Receipts> + Send + 'static,
{
    const CLIENTS: u32 = 12;
    let (mut cluster, ballots) = prepared(240, 2).await;
    let leader = cluster.leader().await;
    let cast = Arc::new(AtomicUsize::new(0));
    let mut clients = JoinSet::new();
    for number in 0..CLIENTS {
        let voters = (1..=240).filter(|voter| voter % CLIENTS == number);
        let pairs = voters.flat_map(|voter| ballots.iter().map(move |ballot| (ballot, voter)));
        let votes = pairs.map(|(ballot, voter)| {
            let name = format!("{}/{voter}", ballot.proposal);
            (name, ballot.vote(voter, "for"))
        });
        let url = cluster.url(leader, "/votes");
        clients.spawn(client(url, votes.collect(), Arc::clone(&cast)));
    }
    eventually("the clients are at work", || std::future::ready((cast.load(Ordering::Relaxed) >= 100).then_some(())))
        .await;
    cluster.stop(leader).await;
    let receipts = clients.join_all().await;
    assert!(!read(&cluster.log(leader)).contains("not answered"));
    let outcome = LoadResults {
        acknowledged: receipts.into_iter().flatten().collect(),
        failures: Vec::new(),
        longest_gap: Duration::ZERO,
        unwritten: Default::default(),
    };
    assert!(outcome.acknowledged.len() >= 100);
    assert_nothing_lost(&cluster, leader % 3 + 1, &outcome, &ballots).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stopping_node_answers_the_requests_that_it_has_accepted() {
    stops_under_load(cast_until_told).await;
}

/// Casts ballots, each over a new connection, until no connection is accepted any more.
async fn cast_until_refused(url: String, votes: Vec<(String, Value)>, cast: Arc<AtomicUsize>) -> Receipts {
    let http = reqwest::Client::builder().timeout(Duration::from_secs(12)).pool_max_idle_per_host(0).build().unwrap();
    let mut receipts = Receipts::new();
    for (name, vote) in votes.iter().cycle() {
        let answer = match http.post(&url).json(vote).send().await {
            Ok(answer) => answer,
            Err(error) => {
                assert!(error.is_connect() || was_never_accepted(&error), "{error:?}");
                break;
            }
        };
        receipts.insert(name.clone(), receipt(answer).await);
        cast.fetch_add(1, Ordering::Relaxed);
    }
    receipts
}

/// Whether an error shows that the node never accepted the connection. When nobody listens any more, the kernel resets
/// the connections that still wait. If the node had read a request and then dropped it, there would be no reset.
fn was_never_accepted(error: &reqwest::Error) -> bool {
    let causes = std::iter::successors(error.source(), |&cause| cause.source());
    causes
        .filter_map(|cause| cause.downcast_ref::<std::io::Error>())
        .any(|cause| matches!(cause.kind(), ErrorKind::ConnectionReset | ErrorKind::BrokenPipe))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stopping_node_answers_or_refuses_new_connections() {
    stops_under_load(cast_until_refused).await;
}
