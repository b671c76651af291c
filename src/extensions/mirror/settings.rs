//! What the operator of a mirror decides.

use std::path::PathBuf;

use aegis_client::Client;
use aegis_ledger::{Founding, Genesis};

/// The cluster that a mirror follows, and how.
pub struct MirrorSettings {
    /// Everything that the mirror stores is verified with this document and these foundings.
    pub genesis: Genesis,
    pub foundings: Vec<Founding>,
    /// A client of the nodes or mirrors that decide what is published. It must have no token.
    pub source: Client,
    pub dir: PathBuf,
    /// Of a larger bundle, only the certificate is kept.
    pub bundle_bytes_max: u64,
    /// Whether the first sync reads the source's whole list, even if the last run has just done so.
    pub rereads: bool,
    /// The incarnations whose restore raises no alarm.
    pub accepted_restores: Vec<u64>,
}
