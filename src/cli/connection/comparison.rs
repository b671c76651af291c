//! Has all nodes compare their tables, and waits for their digests.

use std::time::Duration;

use aegis_answers::cluster::{ComparisonState, TablesComparison};
use aegis_client::{Client, ClientError};
use tokio::time::{Instant, sleep};

/// The pause between two requests for the digests.
const POLL: Duration = Duration::from_millis(200);

/// Waits as long as a node is hashing, and up to `timeout` for a node that is behind.
pub(crate) async fn compare(client: &Client, timeout: Duration) -> Result<TablesComparison, ClientError> {
    let index = client.compare_tables().await?.index;
    let deadline = Instant::now() + timeout;
    loop {
        let comparison = client.comparison(index).await?.value;
        let is_waiting = comparison.nodes.iter().any(|node| match node.state {
            ComparisonState::Hashing => true,
            ComparisonState::Behind => Instant::now() < deadline,
            _ => false,
        });
        if !is_waiting {
            return Ok(comparison);
        }
        sleep(POLL).await;
    }
}
