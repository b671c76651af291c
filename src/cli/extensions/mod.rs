//! Commands that a plain cluster does not need. Those of a crate in `src/extensions` have its name.

mod analyser;
pub(crate) mod analysis;
pub(crate) mod bench;
pub(crate) mod drafts;
pub(crate) mod elections;
pub(crate) mod gate;
pub(crate) mod mcp;
pub(crate) mod mirror;
pub(crate) mod notify;
pub(crate) mod panel;
pub(crate) mod registrar;
pub(crate) mod relay;
pub(crate) mod signing;
mod supervision;
pub(crate) mod web;
