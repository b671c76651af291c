//! These tests install and start the demo, the packages and the client libraries.

mod demo;
mod installer;
pub mod packages;
mod packaging;
