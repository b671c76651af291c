//! Commands for what members do outside of the ledger: drafts, comments and shared state.

pub(crate) mod comment;
pub(crate) mod draft;
mod edit;
mod member;
pub(crate) mod shared;
pub(crate) mod show;
pub(crate) mod submit;
