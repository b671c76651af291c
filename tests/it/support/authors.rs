//! Authors who do not give up: they submit proposals with idempotency keys while things are broken.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use reqwest::{Client, StatusCode};
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::support::ballot::uuid;
use crate::support::cluster::{Cluster, PATIENCE, client};

/// Running authors, each of whom submits one proposal after another.
pub struct Authors {
    tasks: JoinSet<SubmittedProposals>,
    shared: Arc<AuthorsState>,
}

struct AuthorsState {
    urls: Vec<String>,
    token: String,
    http: Client,
    stop: AtomicBool,
}

/// The proposals that authors have submitted.
#[derive(Default)]
pub struct SubmittedProposals {
    /// The id of each acknowledged proposal, by its title, which is unique.
    acknowledged: BTreeMap<String, String>,
    /// The titles of proposals that never got an answer.
    unanswered: Vec<String>,
}

impl Authors {
    /// Starts this many authors, who submit drafts to all nodes in turn until they are stopped.
    pub fn start(cluster: &Cluster, authors: usize) -> Self {
        let shared = Arc::new(AuthorsState {
            urls: cluster.ids().into_iter().map(|id| cluster.url(id, "/proposals")).collect(),
            token: cluster.token.clone(),
            http: client(Duration::from_secs(12)),
            stop: AtomicBool::new(false),
        });
        let mut tasks = JoinSet::new();
        for author in 0..authors {
            let shared = Arc::clone(&shared);
            tasks.spawn(async move { shared.work(author).await });
        }
        Self { tasks, shared }
    }

    /// Stops the authors, after each has finished its current request.
    pub async fn stop(self) -> SubmittedProposals {
        self.shared.stop.store(true, Ordering::Relaxed);
        let mut all = SubmittedProposals::default();
        for submitted in self.tasks.join_all().await {
            all.acknowledged.extend(submitted.acknowledged);
            all.unanswered.extend(submitted.unanswered);
        }
        all
    }
}

impl AuthorsState {
    async fn work(&self, author: usize) -> SubmittedProposals {
        let mut submitted = SubmittedProposals::default();
        let mut node = author;
        while !self.stop.load(Ordering::Relaxed) {
            node += 1;
            let title = uuid();
            match self.submit(&title, node).await {
                Some(id) => drop(submitted.acknowledged.insert(title, id)),
                None => submitted.unanswered.push(title),
            }
        }
        submitted
    }

    /// Repeats a request with the same key, at one node after another, until a node answers or the
    /// author is stopped.
    async fn submit(&self, title: &str, mut node: usize) -> Option<String> {
        let document = json!({"title": title, "description": "", "type": "decision", "content": {}});
        let began = Instant::now();
        loop {
            let url = &self.urls[node % self.urls.len()];
            let request = self.http.post(url).bearer_auth(&self.token).header("idempotency-key", title).json(&document);
            let failure = match request.send().await {
                Err(error) => format!("{url}: {error:?}"),
                Ok(answer) => match (answer.status(), answer.json::<Value>().await) {
                    (StatusCode::CREATED, Ok(body)) => {
                        return Some(body["proposal_id"].as_str().unwrap().to_owned());
                    }
                    (status, body) => format!("{url}: {status} {body:?}"),
                },
            };
            assert!(began.elapsed() < PATIENCE, "a proposal was never accepted: {failure}");
            if self.stop.load(Ordering::Relaxed) {
                return None;
            }
            node += 1;
            tokio::time::sleep(Duration::from_millis(30)).await;
        }
    }
}

impl SubmittedProposals {
    /// The number of acknowledged proposals.
    pub fn count(&self) -> usize {
        self.acknowledged.len()
    }

    /// Checks that every acknowledged proposal exists once, under the id in its answer, and that
    /// nothing exists that nobody submitted.
    pub async fn assert_nothing_lost(&self, cluster: &Cluster, node: u64) {
        let mut found = BTreeMap::new();
        for (id, title) in drafts(cluster, node).await {
            let before = found.insert(title.clone(), id);
            assert_eq!(before, None, "the proposal {title} was submitted once, but exists twice");
            assert!(
                self.acknowledged.contains_key(&title) || self.unanswered.contains(&title),
                "nobody submitted {title}"
            );
        }
        for (title, id) in &self.acknowledged {
            assert_eq!(found.get(title), Some(id), "the acknowledged proposal {title} is lost");
        }
    }
}

/// Returns all drafts, as pairs of id and title.
async fn drafts(cluster: &Cluster, node: u64) -> Vec<(String, String)> {
    let (mut found, mut cursor) = (Vec::new(), String::new());
    loop {
        let path = format!("/proposals?status=draft&limit=1000{cursor}");
        let (status, page) = cluster.get(node, &path).await;
        assert_eq!(status, StatusCode::OK, "{page}");
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let proposals = page["proposals"].as_array().unwrap();
        found.extend(proposals.iter().map(|proposal| (text(&proposal["proposal_id"]), text(&proposal["title"]))));
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return found,
        }
    }
}
