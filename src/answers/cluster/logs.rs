//! The recent log lines of a node.

use aegis_words::words;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

words! {
    /// The severity of a log line, the most severe first.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
    #[serde(rename_all = "lowercase")]
    pub enum LogLevel {
        /// Something has failed.
        Error = "error",
        /// Something may need attention.
        Warn = "warn",
        /// Requests, and events of the ledger and the cluster.
        Info = "info",
        /// Details for the search for a fault.
        Debug = "debug",
    }
}

/// Recent log lines of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NodeLog {
    /// The lines, the oldest first.
    pub lines: Vec<NodeLogLine>,
    /// The value of `from` that asks for the following lines.
    pub next: u64,
    /// Whether lines are missing before these, because the node has dropped them or has restarted.
    pub is_cut: bool,
}

/// A line of a node's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NodeLogLine {
    /// The time of the line, by the node's clock.
    #[schema(value_type = String, format = DateTime)]
    pub time: Timestamp,
    /// Its severity.
    pub level: LogLevel,
    /// The line, in the node's `log.format`.
    pub text: String,
}
