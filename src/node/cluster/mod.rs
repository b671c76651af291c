//! Manages the cluster: its members, its leader and its level.

pub mod admin;
pub(crate) mod autopilot;
pub(crate) mod control;
pub(crate) mod hand_over;
pub(crate) mod leader_tasks;
pub(crate) mod level;
mod member_records;
pub(crate) mod reports;
