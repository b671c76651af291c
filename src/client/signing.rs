//! Signs statements, and sends the requests that have them.

pub(crate) mod command_keys;
pub(crate) mod commands;
pub(crate) mod numbering;
pub(crate) mod registering;
pub(crate) mod statements;
pub(crate) mod submit;
