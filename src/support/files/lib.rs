//! Reads the text of files that people hand in, and keeps files that only their owner may read: keys, tokens, and the
//! state of programs that run beside a cluster.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

pub mod batch;
pub mod open_files;
pub mod secret;
pub mod state;
pub mod text;
