//! Commands for people who run a cluster and manage its members.

pub(crate) mod agent;
pub(crate) mod autopilot;
mod backup_paths;
mod backup_report;
pub(crate) mod cluster;
pub(crate) mod committee;
pub(crate) mod config_check;
pub(crate) mod doctor;
pub(crate) mod folder;
pub(crate) mod init;
mod key_history;
pub(crate) mod local_nodes;
mod machines;
pub(crate) mod membership;
pub(crate) mod old_nodes;
mod proposed_keys;
pub(crate) mod replace;
pub(crate) mod restore;
mod running;
pub(crate) mod serve;
pub(crate) mod snapshot;
pub(crate) mod space;
pub(crate) mod status;
pub(crate) mod taken_settings;
pub(crate) mod token;
mod tolerance;
