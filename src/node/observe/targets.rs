//! The targets of this package's log lines.
//!
//! Operators filter lines by their target, so a target must not change when code moves. Therefore every log line names
//! one of these constants, instead of having its module path as the target.

pub(crate) const ADMIN: &str = "aegis::admin";
pub(crate) const ADMISSION: &str = "aegis::admission";
pub(crate) const API_CERTIFICATE: &str = "aegis::api_certificate";
pub(crate) const AUTOPILOT: &str = "aegis::autopilot";
pub(crate) const AUTOPILOT_STEPS: &str = "aegis::autopilot::steps";
pub(crate) const BACKEND: &str = "aegis::backend";
pub(crate) const CLEANING: &str = "aegis::cleaning";
pub(crate) const COMPARISON_FINDINGS: &str = "aegis::comparison::findings";
pub(crate) const COMPARISON_HASHING: &str = "aegis::comparison::hashing";
pub(crate) const COMPARISON_REVIEW: &str = "aegis::comparison::review";
pub(crate) const COMPARISON_SNAPSHOTS: &str = "aegis::comparison::snapshots";
pub(crate) const COMPARISON_SURVEY: &str = "aegis::comparison::survey";
/// The ledger's own events, which have their own format.
pub(crate) const EVENTS: &str = "aegis::event";
pub(crate) const FOUNDING: &str = "aegis::observe::founding";
pub(crate) const HAND_OVER: &str = "aegis::hand_over";
pub(crate) const LEADER_TASKS: &str = "aegis::leader_tasks";
pub(crate) const LEVEL: &str = "aegis::level";
pub(crate) const MACHINE: &str = "aegis::machine";
pub(crate) const NODE: &str = "aegis::node";
pub(crate) const PANICS: &str = "aegis::telemetry";
pub(crate) const PROCESS: &str = "aegis::local";
pub(crate) const READINGS: &str = "aegis::readings";
pub(crate) const SAMPLES: &str = "aegis::observe::sample";
pub(crate) const TRACES: &str = "aegis::traces";
