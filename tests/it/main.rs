//! The tests of the whole program: one binary, with a module for each property.

#![allow(unreachable_pub, clippy::unwrap_used, clippy::panic, clippy::print_stderr)]

mod cluster;
mod committee;
mod extensions;
mod operations;
mod project;
mod support;
