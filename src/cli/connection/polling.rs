//! Polls the status of the cluster. A node that is cut off or removed still answers, but never learns of a new leader.

use aegis_answers::node::ClusterStatus;
use aegis_client::{Client, ClientError};

/// Asks the usual node first, and then each endpoint in turn.
pub(crate) struct StatusPoll<'c> {
    client: &'c Client,
    attempts: usize,
}

impl<'c> StatusPoll<'c> {
    pub(crate) const fn new(client: &'c Client) -> Self {
        Self { client, attempts: 0 }
    }

    pub(crate) async fn ask(&mut self) -> Result<ClusterStatus, ClientError> {
        let endpoints = Vec::from_iter(self.client.endpoints());
        let next = endpoints.iter().cycle().nth(self.attempts);
        let other = next.filter(|_| self.attempts > 0).map(|endpoint| self.client.preferring(endpoint));
        self.attempts += 1;
        Ok(other.as_ref().unwrap_or(self.client).status().await?.value)
    }
}
