//! Checks and proofs of the audit log. The transparency tree is the Merkle tree over the entries of this log.

use aegis_crypto::Digest;
use aegis_ledger::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The result of verifying the whole audit log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = AuditVerdict)]
pub struct AuditVerdictBody {
    /// Whether every entry is valid.
    pub valid: bool,
    /// The number of valid entries before the first error.
    pub entries: u64,
    /// The hash of the last valid entry.
    #[schema(value_type = String)]
    pub head: Digest,
    /// The first error. Absent if all entries are valid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fault: Option<String>,
}

impl From<query::AuditVerdict> for AuditVerdictBody {
    fn from(verdict: query::AuditVerdict) -> Self {
        Self {
            valid: verdict.fault.is_none(),
            entries: verdict.entries,
            head: verdict.head,
            fault: verdict.fault.map(|fault| fault.to_string()),
        }
    }
}

/// Proof that an audit entry is in the transparency tree (RFC 6962, section 2.1.1).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InclusionProof {
    /// The number of the entry, from 0. Its leaf in the tree has the same number.
    pub entry: u64,
    /// The number of entries in the tree.
    pub size: u64,
    /// SHA-256 of a zero byte and the 32 bytes of the entry's `hash`.
    #[schema(value_type = String)]
    pub leaf_hash: Digest,
    /// The root of the tree.
    #[schema(value_type = String)]
    pub root: Digest,
    /// The sibling hashes on the path from the leaf to the root, starting at the leaf.
    #[schema(value_type = Vec<String>)]
    pub proof: Vec<Digest>,
}

/// Proof that the audit log has only grown: the newer transparency tree contains the older one unchanged (RFC 6962,
/// section 2.1.2).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ConsistencyProof {
    /// The number of entries in the older tree.
    pub from: u64,
    /// The number of entries in the newer tree.
    pub to: u64,
    /// The root of the older tree.
    #[schema(value_type = String)]
    pub from_root: Digest,
    /// The root of the newer tree.
    #[schema(value_type = String)]
    pub to_root: Digest,
    /// The hashes from which both roots can be computed. Empty if the trees are the same or the older one is empty.
    #[schema(value_type = Vec<String>)]
    pub proof: Vec<Digest>,
}
