//! Creates the empty data folder of a new node.

use std::path::Path;

use aegis_cli::Failure;
use aegis_crypto::Digest;
use aegis_storage::{Identity, Store};

use super::random;

pub(crate) fn create(
    dir: &Path,
    cluster_id: Digest,
    node: u64,
    incarnation: u64,
) -> Result<(), Failure> {
    let store_id = random::bytes().map_err(Failure::context(
        "the operating system returned no random bytes",
    ))?;
    let identity = Identity {
        cluster_id,
        node_id: node,
        incarnation,
        store_id,
    };
    Store::create(dir, &identity).map_err(Failure::failed)
}
