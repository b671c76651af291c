//! The names of the lists that all backups in a folder share.

use aegis_crypto::Digest;

/// The name of the file beside a snapshot that lists which texts of a cluster were erased. A restore of an older snapshot
/// erases them again.
pub fn erased_texts(cluster: Digest) -> String {
    format!("erased-{:.8}.ndjson", cluster.to_string())
}

/// The name of the file beside a snapshot that lists which drafts and comments of a cluster were deleted. A restore of an
/// older backup leaves them out.
pub fn deleted_drafts(cluster: Digest) -> String {
    format!("deleted-{:.8}.txt", cluster.to_string())
}
