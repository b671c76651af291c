//! The tests of the whole program that `cargo test` and `make test` run. `rest.rs` has the others.

#![allow(unreachable_pub, clippy::unwrap_used, clippy::panic, clippy::print_stderr)]

mod cluster;
mod project;
mod support;
