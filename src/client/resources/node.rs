//! A node's status and health, and the identity of its cluster.

use aegis_answers::node::{self, ClusterReadings, ClusterStatus, NodeHealth};
use aegis_crypto::Digest;
use aegis_ledger::Genesis;
use bytes::Bytes;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads the status of a node, and of the cluster as this node knows it. It needs no leader.
    pub async fn status(&self) -> Result<Answer<ClusterStatus>, ClientError> {
        self.read(&node::STATUS.target()).await
    }

    /// Reads a status that reflects every acknowledged write. It needs a leader.
    pub async fn linearizable_status(&self) -> Result<Answer<ClusterStatus>, ClientError> {
        self.read(&node::STATUS.target().with("consistency", "linearizable")).await
    }

    /// Reads the health reports of all members that answer.
    pub async fn readings(&self) -> Result<Answer<ClusterReadings>, ClientError> {
        self.read(&node::READINGS.target()).await
    }

    /// Returns the cluster's id, which every signed statement contains: the digest of the genesis document.
    pub async fn cluster_id(&self) -> Result<Digest, ClientError> {
        Ok(Digest::of(&self.genesis_bytes().await?))
    }

    /// Fetches the cluster's genesis document.
    pub async fn genesis(&self) -> Result<Genesis, ClientError> {
        Genesis::parse(self.genesis_bytes().await?.to_vec()).map_err(ClientError::Genesis)
    }

    /// Fetches the exact bytes of the genesis document, without parsing them.
    pub async fn genesis_bytes(&self) -> Result<Bytes, ClientError> {
        Ok(self.fetch(&node::GENESIS.target()).await?.body)
    }

    /// Checks that a node's process works. A failed check is an error.
    pub async fn liveness(&self) -> Result<Answer<NodeHealth>, ClientError> {
        Answer::parse(self.get_root(node::LIVEZ.template()).await?)
    }

    /// Checks that a node can serve requests. A failed check is an error.
    pub async fn readiness(&self) -> Result<Answer<NodeHealth>, ClientError> {
        Answer::parse(self.get_root(node::READYZ.template()).await?)
    }

    /// Checks both liveness and readiness. A failed check is an error.
    pub async fn health(&self) -> Result<Answer<NodeHealth>, ClientError> {
        Answer::parse(self.get_root(node::HEALTH.template()).await?)
    }

    /// Reads a node's metrics in Prometheus' text format.
    pub async fn metrics(&self) -> Result<String, ClientError> {
        let answer = self.get_root(node::METRICS.template()).await?;
        Ok(String::from_utf8_lossy(&answer.body).into_owned())
    }
}
