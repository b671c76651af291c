//! Commands that count election files, and import them as votes.

pub(crate) mod count;
pub(crate) mod import;
