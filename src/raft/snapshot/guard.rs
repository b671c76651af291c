//! The contract with the part of a node that compares tables, and that decides which snapshots the node installs.
//!
//! Raft trusts its leader, but a snapshot can contain any tables. So a follower asks its guard before it installs one.
//! Other nodes can confirm a snapshot only if they know the digest of their own tables at the same index. So the leader
//! first commits a command at which all nodes [compare](SnapshotGuard::compare) their tables, and sends its tables at
//! that entry. If it cannot commit the command, it sends the tables that it has.

use std::io;

use aegis_crypto::Digest;
use aegis_ledger::query::Anchor;
use aegis_peers::NodeId;
use aegis_storage::{SnapshotInfo, StoreView};
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::{self, BoxFuture};

/// Compares the tables of a node with those of other nodes.
pub trait SnapshotGuard: Send + Sync + 'static {
    /// Returns the command that a leader submits before it sends a snapshot. Returns `None` if followers need no
    /// confirmation.
    fn comparison(&self) -> Option<Bytes>;

    /// Receives the tables as they are after a command that [compares](crate::AppliedCommand::compares) them. This
    /// method must not block.
    fn compare(&self, view: StoreView);

    /// Returns the end of the history that a snapshot must continue, or `None` if the node has none. Blocks.
    fn anchor(&self) -> io::Result<Option<Anchor>>;

    /// Decides about a snapshot that has arrived completely. Returns `None` to refuse it.
    fn check(&self, snapshot: ReceivedSnapshot) -> BoxFuture<'static, Option<Box<dyn Installation>>>;
}

/// A snapshot that is intact, but may be forged.
#[derive(Clone, Debug)]
pub struct ReceivedSnapshot {
    pub leader: NodeId,
    /// The Raft term in which the leader has sent the snapshot.
    pub term: u64,
    pub info: SnapshotInfo,
    /// The digest of the tables in the snapshot.
    pub tables: Digest,
    /// The [anchor](SnapshotGuard::anchor) that the snapshot was found to have.
    pub anchor: Option<Anchor>,
}

/// The steps of a guard around the installation of a snapshot. They may block. No entry is applied between them. If one
/// fails, the node stops.
pub trait Installation: Send + Sync {
    /// Runs while the node still has its old tables.
    fn begin(&self) -> io::Result<()>;

    /// Runs once the node has the tables of the snapshot.
    fn complete(&self) -> io::Result<()>;
}

/// A guard that accepts every snapshot.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoGuard;

impl SnapshotGuard for NoGuard {
    fn comparison(&self) -> Option<Bytes> {
        None
    }

    fn compare(&self, _: StoreView) {}

    fn anchor(&self) -> io::Result<Option<Anchor>> {
        Ok(None)
    }

    fn check(&self, _: ReceivedSnapshot) -> BoxFuture<'static, Option<Box<dyn Installation>>> {
        future::ready(Some(Box::new(Self) as Box<dyn Installation>)).boxed()
    }
}

impl Installation for NoGuard {
    fn begin(&self) -> io::Result<()> {
        Ok(())
    }

    fn complete(&self) -> io::Result<()> {
        Ok(())
    }
}
