//! The helpers that the tests share.

pub mod authors;
pub mod ballot;
pub mod cluster;
pub mod committee;
pub mod faults;
pub mod files;
pub mod four;
pub mod histories;
pub mod load;
pub mod probes;
pub mod running;
pub mod script;
pub mod server;
