//! Drafts, the threads of proposals, and shared state. Only the submission of a draft needs a Raft majority.

mod access;
pub(super) mod changes;
pub(super) mod drafts;
mod input;
pub(super) mod recent;
pub(super) mod shared;
pub(super) mod submit;
pub(super) mod threads;
mod views;
mod waiting;
