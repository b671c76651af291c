//! The servers of a node: one for other nodes, and two for clients.

mod address;
mod clients;
mod peers;

pub use address::listenable;
pub(super) use clients::{ClientServers, listen};
pub use peers::peer_methods;
pub(super) use peers::{NodeService, PeerListener};
