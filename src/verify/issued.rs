//! Recognises files that are not forged, but cannot be verified either: an editor or a tool has rewritten them, or they
//! belong to another cluster.

use aegis_answers::bundle::Bundle;
use aegis_crypto::{Certificate, Digest, canonicalize};
use aegis_ledger::{Genesis, GenesisDocument, Statement};

use crate::checks::{Checks, VerifyError};
use crate::epochs::Epochs;
use crate::fault::CheckFault;

/// The deepest nesting of a certificate or a genesis document.
const DEPTH_MAX: u8 = 16;

/// The cluster that a bundle must belong to.
#[derive(Clone, Copy, Debug)]
pub enum Pin<'p> {
    /// Any cluster.
    None,
    /// The cluster with this id.
    Id(Digest),
    /// The cluster of this genesis document.
    Genesis(&'p Genesis),
}

impl Pin<'_> {
    /// The cluster's id; `None` if any cluster is allowed.
    #[must_use]
    pub fn cluster(&self) -> Option<Digest> {
        match self {
            Self::None => None,
            Self::Id(cluster) => Some(*cluster),
            Self::Genesis(genesis) => Some(genesis.cluster_id()),
        }
    }
}

/// The cluster that a certificate names. The signatures are not verified.
pub(crate) fn named_by(envelope: &[u8]) -> Option<Digest> {
    let certificate = Certificate::parse(envelope).ok()?;
    let statement = Statement::parse(certificate.statement()).ok()?;
    Some(statement.cluster)
}

/// Formats a genesis document as `aegis init` does.
fn as_issued(genesis: &Genesis) -> Option<Vec<u8>> {
    let document: GenesisDocument = serde_json::from_slice(genesis.bytes()).ok()?;
    let mut bytes = serde_json::to_vec_pretty(&document).ok()?;
    bytes.push(b'\n');
    Some(bytes)
}

/// Creates the error for a trusted genesis document that belongs to another cluster than the decision.
pub(crate) fn other_genesis(genesis: &Genesis, cluster: Digest) -> VerifyError {
    VerifyError::OtherGenesis {
        cluster,
        found: genesis.cluster_id(),
        is_rewritten: as_issued(genesis).is_some_and(|bytes| Digest::of(bytes) == cluster),
    }
}

/// Reads a bundle's genesis document. It must belong to the expected cluster.
pub(crate) fn check_genesis(checks: &mut Checks<'_>, head: &Bundle, pin: Pin<'_>) -> Result<Genesis, VerifyError> {
    let genesis = Genesis::parse(head.genesis.clone().into_bytes());
    let genesis = genesis.map_err(|error| checks.fails("genesis", error))?;
    let found = genesis.cluster_id();
    if let Pin::Genesis(expected) = pin
        && found != expected.cluster_id()
        && named_by(head.certificate.as_bytes()) == Some(found)
    {
        return Err(other_genesis(expected, found));
    }
    let pinned = match pin.cluster() {
        Some(expected) if expected != found => Err(CheckFault::OtherCluster { found, expected }),
        _ => Ok(()),
    };
    checks.check("genesis", pinned, |()| match pin {
        Pin::None => format!("cluster {found}, taken on trust from the bundle"),
        Pin::Id(_) | Pin::Genesis(..) => format!("cluster {found}, as expected"),
    })?;
    Ok(genesis)
}

/// Fails if the certificate would be valid in its canonical form. Another program has then rewritten it.
pub(crate) fn check_spelling(epochs: &Epochs, envelope: &[u8]) -> Result<(), VerifyError> {
    let text = String::from_utf8_lossy(envelope);
    let canonical = canonicalize(&text, DEPTH_MAX).unwrap_or_default();
    match epochs.verify(canonical.as_bytes()) {
        Ok(decision) => Err(VerifyError::Rewritten { proposal: decision.statement.proposal }),
        Err(_) => Ok(()),
    }
}
