//! Reads the state and the metrics of every node.

use std::time::Duration;

use aegis_answers::{ClusterNode, ClusterStatus, NodeReading};
use aegis_client::{Client, ClientError};
use aegis_explain::read_metrics;
use futures::future::{join_all, select_ok};
use serde_json::value::RawValue;

/// How long each node may take to answer.
const PATIENCE: Duration = Duration::from_secs(3);

/// What a node says about itself.
pub(crate) struct NodeReport {
    pub(crate) status: ClusterStatus,
    /// The status as the node sent it, with the members that this version does not know.
    pub(crate) raw_status: Box<RawValue>,
    pub(crate) metrics: String,
}

impl NodeReport {
    pub(crate) fn reading(&self) -> NodeReading {
        NodeReading {
            metrics: read_metrics(&self.metrics),
            ..self.status.reading()
        }
    }
}

/// Asks all endpoints at the same time, so that one that hangs delays nothing. Returns the first status, and a client for
/// the endpoint that gave it.
pub(crate) async fn first_status(client: &Client) -> Result<(Client, ClusterStatus), ClientError> {
    let asked = client.endpoints().map(|endpoint| {
        Box::pin(async move {
            let node = client.only(endpoint, PATIENCE)?;
            let status = node.get("/status").await?.read()?;
            Ok::<_, ClientError>((node, status))
        })
    });
    match select_ok(asked).await {
        Ok((first, _)) => Ok(first),
        // The usual request waits longer, and its error names every endpoint.
        Err(_) => {
            let answer = client.get("/status").await?;
            Ok((client.only(&answer.endpoint, PATIENCE)?, answer.read()?))
        }
    }
}

/// Asks all members of a cluster at the same time. Returns an outcome for each of them.
pub(crate) async fn read_nodes(
    client: &Client,
    members: &[ClusterNode],
) -> Vec<Result<NodeReport, ClientError>> {
    join_all(members.iter().map(|member| read_node(client, member))).await
}

async fn read_node(client: &Client, member: &ClusterNode) -> Result<NodeReport, ClientError> {
    let node = client.only(&client.endpoint_of(&member.api_address), PATIENCE)?;
    let status = node.get("/status").await?;
    let metrics = node.get_root("/metrics").await?;
    Ok(NodeReport {
        status: status.read()?,
        raw_status: status.read()?,
        metrics: String::from_utf8_lossy(&metrics.body).into_owned(),
    })
}
