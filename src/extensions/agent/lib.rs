//! Gives a language model the tools to act as an agent. This is `aegis mcp`.
//!
//! It runs on the same machine as the model's program, speaks the Model Context Protocol on its standard input and
//! output, and signs with the agent's key, which the model never sees. By default the model can read and make requests.
//! Voting and approving each need a flag, because any text that a model reads may make it call any tool that it has.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod agent;
mod arguments;
mod drafts;
mod error;
mod parameters;
mod reading;
mod run;
mod tools;
mod views;

pub use agent::{ModelAgent, ModelSession};
pub use error::AgentError;
pub use tools::ModelPermissions;
