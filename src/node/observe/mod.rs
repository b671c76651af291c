//! A node describes itself in metrics, logs, traces, and a reading for `aegis doctor`.

pub(crate) mod contacts;
pub(crate) mod event_log;
pub(crate) mod founding;
mod log_buffer;
pub(crate) mod logs;
pub mod metrics;
pub(crate) mod readings;
pub(crate) mod recent_lines;
pub(crate) mod targets;
pub mod traces;
