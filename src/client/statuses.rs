//! Asks all endpoints for their status. A single node may have been removed or cut off, and not know it.

use std::cmp::Reverse;
use std::time::Duration;

use aegis_answers::node::ClusterStatus;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::time::{Instant, timeout_at};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

/// The time that the other endpoints get after one has named a leader.
const WAIT_WITH_LEADER: Duration = Duration::from_secs(1);
/// The time that they get after any other answer.
const WAIT_WITHOUT_LEADER: Duration = Duration::from_secs(3);

/// The answers of one cluster, in the order of the endpoints. There is at least one.
pub struct EndpointStatuses(Vec<Answer<ClusterStatus>>);

impl EndpointStatuses {
    /// Fails only if no endpoint sends a status.
    pub async fn read(client: &Client) -> Result<Self, ClientError> {
        let mut asked = FuturesUnordered::new();
        for (place, endpoint) in client.endpoints().enumerate() {
            let node = client.only(endpoint, client.timeout())?;
            asked.push(async move { (place, node.status().await) });
        }
        let mut deadline = Instant::now() + client.timeout() + WAIT_WITHOUT_LEADER;
        let mut outcomes = Vec::new();
        while let Ok(Some((place, outcome))) = timeout_at(deadline, asked.next()).await {
            let wait = match &outcome {
                Ok(status) if status.leader.is_some() => Some(WAIT_WITH_LEADER),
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

    /// Returns the answer of the first endpoint that knows the newest leader.
    pub fn first_current(&self) -> &Answer<ClusterStatus> {
        self.best(|_| false)
    }

    /// Like [`Self::first_current`], but prefers the leader itself. Only the leader knows how far its followers are.
    pub fn of_leader(&self) -> &Answer<ClusterStatus> {
        self.best(|status| status.leader == Some(status.node_id))
    }

    fn best(&self, is_preferred: fn(&ClusterStatus) -> bool) -> &Answer<ClusterStatus> {
        let best = self.0.iter().min_by_key(|status| {
            let mut removed = self.all().flat_map(|other| other.removed_members.iter().flatten());
            let is_member = !removed.any(|id| *id == status.node_id);
            let leadership = status.leader.map(|_| (status.incarnation, status.term));
            Reverse((is_member, leadership, is_preferred(status)))
        });
        best.expect("there is at least one answer")
    }
}

/// The answer of a node says more than the silence of others.
fn combined(errors: Vec<ClientError>) -> ClientError {
    let mut all = Vec::new();
    for error in errors {
        match error {
            ClientError::Unreachable { tried } => all.extend(tried),
            answer => return answer,
        }
    }
    ClientError::Unreachable { tried: all }
}
