//! Reads the state and the metrics of every node.

use std::time::Duration;

use aegis_answers::cluster::Member;
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_explain::read_metrics;
use futures::StreamExt as _;
use futures::future::{join_all, ready};
use futures::stream::FuturesUnordered;
use serde_json::value::RawValue;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

/// The timeout for a request to a node.
pub const PATIENCE: Duration = Duration::from_secs(3);
/// If an endpoint has not answered after this time, the client also asks the next one.
const HEAD_START: Duration = Duration::from_secs(1);

/// A node's answers about its own state.
pub struct NodeReport {
    pub status: ClusterStatus,
    /// The status as the node sent it, with the members that this version does not know.
    pub raw_status: Box<RawValue>,
    pub metrics: String,
}

impl NodeReport {
    pub fn reading(&self) -> NodeReading {
        NodeReading {
            metrics: read_metrics(&self.metrics),
            ..self.status.reading()
        }
    }
}

/// Reads a status without waiting long for an endpoint that hangs: each further endpoint is asked a little later.
/// Returns a client that prefers the endpoint that answered, and its answer.
pub async fn first_status(client: &Client) -> Result<(Client, Answer<ClusterStatus>), ClientError> {
    let later = (1..)
        .zip(client.endpoints().skip(1))
        .map(|(turn, endpoint)| async move {
            tokio::time::sleep(HEAD_START * turn).await;
            client.only(endpoint, PATIENCE)?.status().await
        });
    let later: FuturesUnordered<_> = later.collect();
    // Only the usual request reports an error, which names every endpoint.
    let mut answers = later.filter_map(|answer| ready(answer.ok()));
    let answer = tokio::select! {
        answer = client.status() => answer?,
        Some(answer) = answers.next() => answer,
    };
    Ok((client.preferring(&answer.raw.endpoint), answer))
}

/// Asks all members of a cluster at the same time. Returns an outcome for each of them.
pub async fn read_nodes(
    client: &Client,
    members: &[Member],
) -> Vec<Result<NodeReport, ClientError>> {
    join_all(members.iter().map(|member| read_node(client, member))).await
}

async fn read_node(client: &Client, member: &Member) -> Result<NodeReport, ClientError> {
    let node = client.only(&client.endpoint_of(&member.api_address), PATIENCE)?;
    let status = node.status().await?;
    let metrics = node.metrics().await?;
    Ok(NodeReport {
        raw_status: status.raw.read()?,
        status: status.value,
        metrics,
    })
}
