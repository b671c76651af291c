//! Commands for people who vote and approve.

pub(crate) mod acts;
pub(crate) mod advice;
pub(crate) mod approvals;
pub(crate) mod ballot;
pub(crate) mod encryption;
pub(crate) mod meetings;
pub(crate) mod policy_file;
pub(crate) mod results;
#[cfg(test)]
mod samples;
pub(crate) mod search;
pub(crate) mod sheet;
pub(crate) mod show;
pub(crate) mod vote;
