//! Voters who do not give up: the load under which tests break things.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use reqwest::{Client, StatusCode};
use serde_json::Value;
use tokio::task::JoinSet;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, client};

/// What a voter does after a failed request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum OnFailure {
    /// The voter sends the same signed bytes to the next node, until one answers.
    Repeat,
    /// The voter gives up, and the failure is counted.
    Count,
}

/// Running voters.
pub struct VoteLoad {
    tasks: JoinSet<()>,
    planned: usize,
    shared: Arc<VoteLoadState>,
}

struct VoteLoadState {
    urls: Vec<String>,
    http: Client,
    acknowledged: Mutex<BTreeMap<String, String>>,
    failures: Mutex<Vec<String>>,
    unwritten: Mutex<BTreeSet<String>>,
    gaps: Mutex<Gaps>,
    stop: AtomicBool,
    cast: AtomicUsize,
}

struct Gaps {
    last: Instant,
    longest: Duration,
}

/// The results of a load.
pub struct LoadResults {
    /// The vote id of each acknowledged ballot, by `proposal/voter`.
    pub acknowledged: BTreeMap<String, String>,
    /// Requests that failed.
    pub failures: Vec<String>,
    /// The failed ballots for which a node said that nothing was written, by `proposal/voter`.
    pub unwritten: BTreeSet<String>,
    /// The longest time without any acknowledgement.
    pub longest_gap: Duration,
}

impl VoteLoad {
    /// Lets `workers` tasks cast one ballot of each voter on each proposal, over all nodes, until
    /// they are done or stopped.
    pub fn start(cluster: &Cluster, ballots: &[BallotTerms], voters: u32, workers: u32, on_failure: OnFailure) -> Self {
        Self::start_at(cluster, &cluster.ids(), ballots, voters, workers, on_failure)
    }

    /// Like [`VoteLoad::start`], over some of the nodes.
    pub fn start_at(
        cluster: &Cluster,
        nodes: &[u64],
        ballots: &[BallotTerms],
        voters: u32,
        workers: u32,
        on_failure: OnFailure,
    ) -> Self {
        let shared = Arc::new(VoteLoadState {
            urls: nodes.iter().map(|id| cluster.url(*id, "/votes")).collect(),
            http: client(Duration::from_secs(12)),
            acknowledged: Mutex::default(),
            failures: Mutex::default(),
            unwritten: Mutex::default(),
            gaps: Mutex::new(Gaps { last: Instant::now(), longest: Duration::ZERO }),
            stop: AtomicBool::new(false),
            cast: AtomicUsize::new(0),
        });
        let mut tasks = JoinSet::new();
        for worker in 0..workers {
            let (shared, ballots) = (Arc::clone(&shared), ballots.to_vec());
            tasks.spawn(async move {
                for (turn, ballot) in ballots.iter().enumerate() {
                    for voter in (1..=voters).filter(|voter| voter % workers == worker) {
                        if shared.stop.load(Ordering::Relaxed) {
                            return;
                        }
                        shared.cast(ballot, voter, turn + voter as usize, on_failure).await;
                    }
                }
            });
        }
        Self { tasks, planned: ballots.len() * voters as usize, shared }
    }

    /// Waits until this many ballots are acknowledged.
    pub async fn reached(&self, count: usize) {
        crate::support::cluster::eventually(&format!("{count} ballots are acknowledged"), || {
            std::future::ready((self.shared.cast.load(Ordering::Relaxed) >= count).then_some(()))
        })
        .await;
    }

    /// Lets the voters cast `more` ballots, or all that are left, and stops them.
    pub async fn stop_after(self, more: usize) -> LoadResults {
        self.reached(self.planned.min(self.count() + more)).await;
        self.stop().await
    }

    /// The number of ballots that were acknowledged so far.
    pub fn count(&self) -> usize {
        self.shared.cast.load(Ordering::Relaxed)
    }

    /// Waits until all ballots are cast.
    pub async fn finish(mut self) -> LoadResults {
        while let Some(ended) = self.tasks.join_next().await {
            ended.unwrap();
        }
        let shared = Arc::into_inner(self.shared).unwrap();
        LoadResults {
            acknowledged: shared.acknowledged.into_inner().unwrap(),
            failures: shared.failures.into_inner().unwrap(),
            unwritten: shared.unwritten.into_inner().unwrap(),
            longest_gap: shared.gaps.into_inner().unwrap().longest,
        }
    }

    /// Stops the voters, after each has finished its current request.
    pub async fn stop(self) -> LoadResults {
        self.shared.stop.store(true, Ordering::Relaxed);
        self.finish().await
    }
}

impl VoteLoadState {
    async fn cast(&self, ballot: &BallotTerms, voter: u32, mut node: usize, on_failure: OnFailure) {
        let choice = ["for", "against", "abstain"][voter as usize % 3];
        let body = ballot.vote(voter, choice);
        let began = Instant::now();
        loop {
            let url = &self.urls[node % self.urls.len()];
            let failure = match self.http.post(url).json(&body).send().await {
                Err(error) => format!("{url}: {error:?}"),
                Ok(answer) => match (answer.status(), answer.json::<Value>().await) {
                    (StatusCode::CREATED | StatusCode::OK, Ok(body)) => {
                        return self.acknowledge(ballot, voter, body["vote_id"].as_str().unwrap());
                    }
                    (status, body) => format!("{url}: {status} {body:?}"),
                },
            };
            if on_failure == OnFailure::Count {
                if failure.contains("nothing was written") {
                    let key = format!("{}/{voter}", ballot.proposal);
                    self.unwritten.lock().unwrap().insert(key);
                }
                self.failures.lock().unwrap().push(failure);
                return;
            }
            assert!(began.elapsed() < crate::support::cluster::PATIENCE, "a ballot was never accepted: {failure}");
            if self.stop.load(Ordering::Relaxed) {
                return;
            }
            node += 1;
            tokio::time::sleep(Duration::from_millis(30)).await;
        }
    }

    fn acknowledge(&self, ballot: &BallotTerms, voter: u32, vote: &str) {
        let mut gaps = self.gaps.lock().unwrap();
        gaps.longest = gaps.longest.max(gaps.last.elapsed());
        gaps.last = Instant::now();
        drop(gaps);
        self.acknowledged.lock().unwrap().insert(format!("{}/{voter}", ballot.proposal), vote.to_owned());
        self.cast.fetch_add(1, Ordering::Relaxed);
    }
}

/// Checks that every acknowledged ballot exists once, under the id in its answer, and that nothing
/// else is counted.
pub async fn assert_nothing_lost(cluster: &Cluster, node: u64, outcome: &LoadResults, ballots: &[BallotTerms]) {
    let mut found = BTreeMap::new();
    for ballot in ballots {
        let mut cursor = String::new();
        loop {
            let path = format!("/proposals/{}/votes?limit=1000{cursor}", ballot.proposal);
            let (status, page) = cluster.get(node, &path).await;
            assert_eq!(status, StatusCode::OK, "{page}");
            for vote in page["votes"].as_array().unwrap() {
                let voter = vote["voter"].as_str().unwrap().trim_start_matches('a');
                let key = format!("{}/{voter}", ballot.proposal);
                let before = found.insert(key.clone(), vote["vote_id"].as_str().unwrap().to_owned());
                assert_eq!(before, None, "{key} was counted twice");
            }
            match page["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => break,
            }
        }
        let results = cluster.results(node, &ballot.proposal).await;
        let listed = found.keys().filter(|key| key.starts_with(&format!("{}/", ballot.proposal))).count();
        assert_eq!(results["results"]["total_votes"].as_u64(), Some(listed as u64));
    }
    for key in &outcome.unwritten {
        assert_eq!(found.get(key), None, "the ballot {key} is counted, although a node said that nothing was written");
    }
    for (key, vote) in &outcome.acknowledged {
        assert_eq!(found.get(key), Some(vote), "the acknowledged ballot {key} is lost");
    }
}
