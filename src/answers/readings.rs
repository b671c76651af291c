//! The health reports of the nodes.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::old::cluster::{Alarm, ClusterStatus};

/// The health of all members of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ClusterReadings {
    /// The members that answered.
    pub nodes: Vec<NodeReading>,
}

/// The health report of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NodeReading {
    /// The node's number.
    pub id: u64,
    /// The node's name.
    pub name: String,
    /// The version of the node's program.
    pub version: String,
    /// Whether the node's data folder is encrypted, as in its status. Null for older nodes.
    pub disk_encryption: Option<String>,
    /// The alarms that the node has raised.
    pub alarms: Vec<Alarm>,
    /// The node's metrics about its machine and its settings, by name and labels.
    pub metrics: BTreeMap<String, f64>,
    /// The time on the node's clock. Null for older nodes.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub time: Option<Timestamp>,
    /// The numbers of the members that do not answer the node.
    #[serde(default)]
    pub silent_peers: Vec<u64>,
    /// The number of the first member that has the same administrator's token as this one. Null for older nodes.
    #[serde(default)]
    pub same_token_as: Option<u64>,
}

impl ClusterStatus {
    /// Returns the reading of the node that gave this status, without metrics.
    pub fn reading(&self) -> NodeReading {
        let own = self.members.iter().find(|member| member.id == self.node_id);
        NodeReading {
            id: self.node_id,
            name: own.map_or_else(|| format!("node {}", self.node_id), |own| own.name.clone()),
            version: self.version.clone(),
            disk_encryption: self.disk_encryption.clone(),
            alarms: self.alarms.clone(),
            ..NodeReading::default()
        }
    }
}
