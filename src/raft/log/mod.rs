//! The log on disk, and what followers have of it.

pub(crate) mod backlog;
pub(crate) mod commits;
pub(crate) mod disk;
pub(crate) mod log_store;
pub(crate) mod set_back;
pub(crate) mod stall;
