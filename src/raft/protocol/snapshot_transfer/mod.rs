//! Sends snapshots to followers, and receives them from the leader.
//!
//! The leader offers a file with its digest and its size. The follower answers with the offset from which it needs the
//! file, so an interrupted transfer continues where it stopped, even after a restart of either node. Both nodes hold
//! only one piece of the file in memory. The follower verifies the digest of the whole file before it installs the
//! snapshot, and asks its [guard](crate::snapshot::guard).

mod receive;
mod send;

pub(crate) use self::receive::TransferReceiver;
pub(crate) use self::send::Transmission;
