//! The helpers that the tests share.

pub mod authors;
pub mod ballot;
pub mod clock;
pub mod cluster;
pub mod committee;
pub mod doctor;
pub mod faults;
pub mod files;
pub mod four;
pub mod histories;
pub mod load;
pub mod monitoring;
pub mod network;
pub mod probes;
pub mod released;
pub mod running;
pub mod script;
pub mod server;
