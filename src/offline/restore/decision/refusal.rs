//! The reasons for which a restore changes nothing.

use std::net::IpAddr;

use aegis_crypto::Digest;

use crate::folder::{FolderError, NodeJob};

#[derive(Debug, thiserror::Error)]
pub enum RestoreRefusal {
    #[error(transparent)]
    Folder(#[from] FolderError),
    #[error("node {0} has no valid address")]
    NoAddress(u64),
    #[error("node {0} is named twice")]
    NamedTwice(u64),
    #[error("the snapshot does not know node {0}")]
    UnknownNode(u64),
    #[error("the configurations have different `cluster.members`")]
    DifferentFounders,
    #[error("two machines have node {0}; nothing was changed")]
    FoundTwice(u64),
    #[error("node {id} on {host} was no {}; nothing was changed", job.as_str())]
    OtherJob { id: u64, host: String, job: NodeJob },
    #[error("node {id} on {host} listens at {listen}; nothing was changed")]
    OtherAddress { id: u64, host: String, listen: IpAddr },
    #[error("{machine} has node {id} of cluster {found}, not of {expected}; nothing was changed")]
    OtherCluster { machine: String, id: u64, found: Digest, expected: Digest },
    #[error("{machine} claims {restores} earlier restores; nothing was changed")]
    FalseRestores { machine: String, restores: u64 },
    #[error(
        "{machine} has {free_mib} MiB free, but the restored data needs about {needed_mib} MiB; nothing was changed"
    )]
    NoSpace { machine: String, free_mib: u64, needed_mib: u64 },
    #[error("the node at {0} still runs, and refuses the token; nothing was changed")]
    TokenRefused(String),
    /// `silent` is a member that the cluster has lost.
    #[error("the cluster still runs, and this restore would end it; nothing was changed")]
    ClusterWorks { incarnation: u64, silent: Option<u64> },
    #[error("{0} is not the key of any seat in the committee")]
    NoSeat(String),
    #[error("there are more seat keys than nodes, or two keys for the seat {0}")]
    NoNodeForSeat(String),
}
