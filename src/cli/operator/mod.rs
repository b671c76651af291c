//! Commands for people who run a cluster and manage its members.

pub(crate) mod agent;
pub(crate) mod autopilot;
mod backup_paths;
pub(crate) mod cluster;
pub(crate) mod committee;
pub(crate) mod compare;
pub(crate) mod config_check;
pub(crate) mod correct_time;
pub(crate) mod doctor;
pub(crate) mod enrolment;
pub(crate) mod folder;
pub(crate) mod init;
pub(crate) mod look;
pub(crate) mod membership;
mod node_options;
pub(crate) mod notify;
pub(crate) mod old_nodes;
mod own_keys;
pub(crate) mod registrar;
pub(crate) mod replace;
pub(crate) mod restore;
pub(crate) mod serve;
pub(crate) mod snapshot;
pub(crate) mod space;
pub(crate) mod status;
pub(crate) mod taken_settings;
pub(crate) mod token;
