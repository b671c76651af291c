//! Asks all endpoints for their status. A single node may have been removed or cut off, and not know it.

use std::cmp::Reverse;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use aegis_answers::incarnations::Incarnations;
use aegis_answers::node::ClusterStatus;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::time::{Instant, timeout_at};

use crate::answer::Answer;
use crate::error::{ClientError, UnreachableCause};
use crate::nodes::Client;

/// The time that the other endpoints get after one has named a leader.
const WAIT_WITH_LEADER: Duration = Duration::from_secs(1);
/// The time that they get after any other answer.
const WAIT_WITHOUT_LEADER: Duration = Duration::from_secs(3);
/// The time that they get before a write. A machine that is off delays each command by this.
const WAIT_BEFORE_WRITE: Duration = Duration::from_millis(300);

/// The answers of one cluster, in the order of the endpoints. There is at least one.
pub struct EndpointStatuses(Vec<Answer<ClusterStatus>>);

impl EndpointStatuses {
    /// Fails only if no endpoint sends a status.
    pub async fn read(client: &Client) -> Result<Self, ClientError> {
        Self::read_within(client, client.timeout(), WAIT_WITH_LEADER).await
    }

    /// Returns the endpoints whose nodes belong to another incarnation than the current one. Fails if that is not clear.
    async fn outdated(client: &Client) -> Result<Vec<String>, ClientError> {
        // The request that follows reports why no node answers, and a token for writes need not allow this read.
        let Ok(statuses) =
            Self::read_within(client, client.timeout().min(WAIT_WITHOUT_LEADER), WAIT_BEFORE_WRITE).await
        else {
            return Ok(Vec::new());
        };
        let current = Incarnations::of(statuses.all()).current();
        let (rivals, outdated): (Vec<_>, Vec<_>) = statuses.0.iter().partition(|it| current.contains(&it.incarnation));
        if current.len() > 1 && rivals.iter().any(|it| it.leader.is_some()) {
            let endpoints =
                rivals.iter().map(|it| (it.raw.endpoint.clone(), format!("incarnation {}", it.incarnation)));
            return Err(ClientError::RivalIncarnations { endpoints: endpoints.collect() });
        }
        Ok(outdated.iter().map(|it| it.raw.endpoint.clone()).collect())
    }

    async fn read_within(client: &Client, timeout: Duration, wait_with_leader: Duration) -> Result<Self, ClientError> {
        let mut asked = FuturesUnordered::new();
        for (place, endpoint) in client.endpoints().enumerate() {
            let node = client.only(endpoint, timeout)?;
            asked.push(async move { (place, node.status().await) });
        }
        let mut deadline = Instant::now() + timeout + WAIT_WITHOUT_LEADER;
        let mut outcomes = Vec::new();
        while let Ok(Some((place, outcome))) = timeout_at(deadline, asked.next()).await {
            let wait = match &outcome {
                Ok(status) if status.leader.is_some() => Some(wait_with_leader),
                Err(error) if error.is_unanswered() => None,
                _ => Some(WAIT_WITHOUT_LEADER),
            };
            deadline = wait.map_or(deadline, |wait| deadline.min(Instant::now() + wait));
            outcomes.push((place, outcome));
        }
        outcomes.sort_by_key(|(place, _)| *place);
        let (mut answers, mut errors) = (Vec::new(), Vec::new());
        for (_, outcome) in outcomes {
            match outcome {
                Ok(answer) => answers.push(answer),
                Err(error) => errors.push(error),
            }
        }
        let cluster = answers.first().ok_or_else(|| combined(errors))?.cluster_id;
        answers.retain(|answer| answer.cluster_id == cluster);
        Ok(Self(answers))
    }

    pub fn all(&self) -> impl Iterator<Item = &ClusterStatus> {
        self.0.iter().map(|answer| &answer.value)
    }

    pub fn by_endpoint(&self) -> impl Iterator<Item = (&str, &ClusterStatus)> {
        self.0.iter().map(|answer| (answer.raw.endpoint.as_str(), &answer.value))
    }

    /// Returns the answer of the first endpoint that knows the newest leader.
    pub fn first_current(&self) -> &Answer<ClusterStatus> {
        self.best(|_| false)
    }

    /// Like [`Self::first_current`], but prefers the leader itself. Only the leader knows how far its followers are.
    pub fn of_leader(&self) -> &Answer<ClusterStatus> {
        self.best(|status| status.leader == Some(status.node_id))
    }

    fn best(&self, is_preferred: fn(&ClusterStatus) -> bool) -> &Answer<ClusterStatus> {
        let current = Incarnations::of(self.all()).current();
        let best = self.0.iter().min_by_key(|status| {
            let mut removed = self
                .all()
                .filter(|other| other.incarnation == status.incarnation)
                .flat_map(|other| other.removed_members.iter().flatten());
            let is_member = !removed.any(|id| *id == status.node_id);
            let leadership = status.leader.map(|_| (status.incarnation, status.term));
            Reverse((current.contains(&status.incarnation), is_member, leadership, is_preferred(status)))
        });
        best.expect("there is at least one answer")
    }
}

impl Client {
    /// Returns a copy of this client without the nodes from before a restore, if it [looks for them](Self::comparing_incarnations)
    /// and finds some.
    pub async fn without_outdated(&self) -> Result<Option<Self>, ClientError> {
        if self.endpoints().count() < 2 || !self.doubts_incarnations.load(Ordering::Relaxed) {
            return Ok(None);
        }
        let outdated = Box::pin(EndpointStatuses::outdated(self)).await?;
        self.doubts_incarnations.store(!outdated.is_empty(), Ordering::Relaxed);
        let current = self.endpoints().map(str::to_owned).filter(|it| !outdated.contains(it));
        let mut client = self.among(&Vec::from_iter(current));
        client.doubts_incarnations = Arc::default();
        Ok((!outdated.is_empty()).then_some(client))
    }
}

/// The answer of a node says more than the silence of others.
fn combined(errors: Vec<ClientError>) -> ClientError {
    let (mut all, mut last) = (Vec::new(), UnreachableCause::default());
    for error in errors {
        match error {
            ClientError::Unreachable { tried, cause } => {
                all.extend(tried);
                last = last.max(cause);
            }
            answer => return answer,
        }
    }
    ClientError::Unreachable { tried: all, cause: last }
}
