//! The files of a mirror.
//!
//! | path | content |
//! | --- | --- |
//! | `mirror.json` | the version of this format, the cluster, and the incarnation that the mirror follows |
//! | `cosigner.pem` | the key with which the mirror cosigns checkpoints |
//! | `forgotten/prop_17` | an empty file for each proposal whose text the operator has removed |
//! | `incoming/` | files that are being written; emptied at the start |
//! | `incarnations/0/position.json` | the checkpoints, the committees, and how far the lists are read |
//! | `incarnations/0/tree/` | the hashes of the audit log's entries, and the nodes above them |
//! | `incarnations/0/closings/0/12.json` | a closing with its certificate; `12.bundle.json` is its bundle |
//! | `incarnations/0/proposals/0/17.json` | the closings of a proposal, and the orders to erase it |
//! | `incarnations/0/erasures/0/3.json` | an order to erase a proposal |
//! | `incarnations/0/queue/0/12.json` | marks a closing that lacks its bundle, or the check against the tree |
//!
//! Every file except those of the tree is replaced as a whole. A position is saved after the work that it covers, and
//! all work can be repeated. So a crash skips nothing.

pub(crate) mod closings;
pub(crate) mod disk;
pub(crate) mod folder;
pub(crate) mod incarnation;
pub(crate) mod records;
pub(crate) mod shelf;
pub(crate) mod tree;
