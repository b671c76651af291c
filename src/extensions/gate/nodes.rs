//! Finds out which endpoints belong to different nodes, and how long each may wait.

use std::collections::BTreeSet;
use std::time::Duration;

use aegis_client::Client;
use futures::future::join_all;

use crate::error::GateError;
use crate::receipt::{Trust, confirmations_needed};

/// The timeout for asking a node for its id.
const ANSWERS_WITHIN: Duration = Duration::from_secs(5);
/// The longest time that a node may wait for a change before it answers, in seconds.
const WAIT_MAX_S: u64 = 20;

/// Returns one endpoint for each node. An endpoint that does not answer counts as a node of its own.
pub async fn different_nodes(client: &Client) -> Vec<String> {
    let node_at = async |endpoint: &str| {
        let node = client.only(endpoint, ANSWERS_WITHIN).ok()?;
        Some(node.status().await.ok()?.node_id)
    };
    let endpoints: Vec<_> = client.endpoints().collect();
    let nodes = join_all(endpoints.iter().map(|endpoint| node_at(endpoint))).await;
    let mut known = BTreeSet::new();
    let found = endpoints.into_iter().zip(nodes);
    let different = found.filter(|(_, node)| node.is_none_or(|node| known.insert(node)));
    different.map(|(endpoint, _)| endpoint.to_owned()).collect()
}

/// Fails if all nodes that would confirm the use of an approval could lie, unless the user accepts that.
pub async fn check_nodes(client: &Client, trust: Option<&Trust<'_>>, accepts_fewer: bool) -> Result<(), GateError> {
    let needed = confirmations_needed(trust);
    if needed > 1 && !accepts_fewer && different_nodes(client).await.len() < needed {
        return Err(GateError::TooFewNodes(needed));
    }
    Ok(())
}

/// Returns how long a node may wait for a change before it answers (long polling). The client divides its timeout among
/// the nodes, and a node has to answer within its share.
pub fn longest_wait(client: &Client, timeout: Duration) -> Duration {
    let shares = client.endpoints().fold(1, |shares, _| shares + 1);
    Duration::from_secs((timeout.as_secs() / shares).clamp(1, WAIT_MAX_S))
}
