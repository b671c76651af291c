//! Reads the state and the metrics of every node.

use std::time::Duration;

use aegis_answers::cluster::Member;
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_explain::read_metrics;
use futures::future::join_all;
use serde_json::value::RawValue;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;
pub use crate::statuses::EndpointStatuses;

/// The timeout for a request to a node.
pub const PATIENCE: Duration = Duration::from_secs(3);

/// A node's answers about its own state.
pub struct NodeReport {
    pub status: ClusterStatus,
    /// The status as the node sent it, with the members that this version does not know.
    pub raw_status: Box<RawValue>,
    pub metrics: String,
}

impl NodeReport {
    pub fn reading(&self) -> NodeReading {
        NodeReading { metrics: read_metrics(&self.metrics), ..self.status.reading() }
    }
}

/// Finds the first endpoint that knows the newest leader. Returns a client that prefers it, and its answer.
pub async fn first_status(client: &Client) -> Result<(Client, Answer<ClusterStatus>), ClientError> {
    let answer = EndpointStatuses::read(client).await?.first_current().clone();
    Ok((client.preferring(&answer.raw.endpoint), answer))
}

/// Asks all members of a cluster at the same time. Returns an outcome for each of them. Only endpoints get the token.
pub async fn read_nodes(client: &Client, members: &[Member]) -> Vec<Result<NodeReport, ClientError>> {
    join_all(members.iter().map(|member| read_node(client, member))).await
}

async fn read_node(client: &Client, member: &Member) -> Result<NodeReport, ClientError> {
    let node = client.reported(&client.endpoint_of(&member.api_address), PATIENCE)?;
    let status = node.status().await?;
    let metrics = node.metrics().await?;
    Ok(NodeReport { raw_status: status.raw.read()?, status: status.value, metrics })
}
