//! The tests of the whole program. `.config/nextest.toml` says which of them `make test` runs.

#![allow(unreachable_pub, clippy::unwrap_used, clippy::panic, clippy::print_stderr)]

mod cluster;
mod committee;
mod extensions;
mod operations;
mod project;
mod shipping;
mod support;
