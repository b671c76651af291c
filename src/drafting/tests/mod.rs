//! Nodes with real files, whose network and clocks the tests control.

mod files;
mod network;
mod replication;
mod restore;
mod untrusted;
