//! Creates the empty data folder of a new node.

use std::path::Path;

use aegis_crypto::Digest;
use aegis_storage::{Identity, Store};
use anyhow::{Context as _, Result};

use crate::random;

/// The folder records the cluster, its incarnation and the node. A node never creates its own folder: if it lost its data,
/// it must not vote again as if it had never voted.
pub(super) fn create(dir: &Path, cluster_id: Digest, node: u64, incarnation: u64) -> Result<()> {
    let store_id = random::bytes().context("the operating system returned no random bytes")?;
    let identity = Identity { cluster_id, node_id: node, incarnation, store_id };
    Ok(Store::create(dir, &identity)?)
}
