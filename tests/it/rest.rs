//! The tests of the whole program that need root or a browser, or take long. `make test-rest` runs them.

#![allow(unreachable_pub, clippy::unwrap_used, clippy::panic, clippy::print_stderr)]

mod committee;
mod extensions;
mod operations;
mod shipping;
mod support;
