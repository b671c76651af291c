//! The API of a node: REST, events and metrics, on top of a [`Backend`].
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

pub mod backend;
mod checkpoint;
mod compression;
mod directory;
mod documents;
mod edge;
mod events;
mod examination;
mod failed_write;
mod fair_queue;
mod feed;
pub mod front;
pub mod metrics;
mod page_reader;
mod problem;
mod quorum;
mod requests;
mod rest;
mod routes;
mod search;
mod server;
mod service;
mod settings;

pub use aegis_answers::bundle;
pub use backend::{
    Absence, Alarm, AutopilotStatus, Backend, BackupKind, BackupReport, ChangeError, ClusterReadings, Consistency,
    Contradiction, Credential, HealthPart, Hindrance, KeptBack, Leadership, LedgerView, LevelStanding, LiveSnapshot,
    Member, MemberRole, MemberState, NewLearner, NodeAddresses, NodeNumber, NodeRole, NodeStatus, ReadError,
    SeatStanding, SnapshotError, SnapshotStream, SubmitError, TablesComparison,
};
pub use directory::AgentChanges;
pub use edge::{Edge, NoRandomness, RenderMetrics};
pub use examination::examine;
pub use quorum::{Quorum, QuorumOutlook, VoterChange, outlook};
pub use routes::openapi;
pub use service::forwarded::{CallerCheck, ClusterOperator};
pub use service::levels::level_alarm;
pub use settings::{ApiSettings, EventLimits, RateLimits};
