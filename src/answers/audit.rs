//! The audit log, its checks and its proofs. The transparency tree is the Merkle tree over the entries of this log.

use aegis_crypto::Digest;
use aegis_ledger::{AuditEntry, query};
use jiff::Timestamp;
use serde::{Deserialize, Serialize, Serializer};
use utoipa::ToSchema;

use crate::page;
use crate::path::{ApiPath, Raw};
use crate::values::Time;

pub const LIST: ApiPath<AuditList> = ApiPath::new("/audit");
pub const VERIFY: ApiPath<AuditVerification> = ApiPath::new("/audit/verify");
pub const EXPORT: ApiPath<Raw> = ApiPath::new("/audit/export");
pub const PROOF: ApiPath<InclusionProof> = ApiPath::new("/audit/proof");
pub const CONSISTENCY: ApiPath<ConsistencyProof> = ApiPath::new("/audit/consistency");

/// An entry of the audit log.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = AuditEntry)]
pub struct AuditLogEntry {
    /// The entry's number, from 0.
    pub seq: u64,
    /// The index of the log entry that caused this audit entry.
    pub index: u64,
    /// The ledger time. The hash covers it in Unix milliseconds.
    #[schema(value_type = String, format = DateTime)]
    #[serde(serialize_with = "with_milliseconds")]
    pub time: Timestamp,
    /// The id of the agent that caused the entry, or `administrator`, `registrar`, `voters` or `system`. If the entry
    /// belongs to a space that you may not read, `principal`, `kind` and `outcome` are `withheld`, and `payload` is all
    /// zeros.
    pub principal: String,
    /// The kind of command, or `closing` for the end of a vote.
    pub kind: String,
    /// The digest of the command or closing.
    #[schema(value_type = String)]
    pub payload: Digest,
    /// `ok`, the code of the refusal, or for a closing the proposal's outcome.
    pub outcome: String,
    /// The hash of the previous entry; all zeros for the first one.
    #[schema(value_type = String)]
    pub previous: Digest,
    /// The hash of all fields above.
    #[schema(value_type = String)]
    pub hash: Digest,
}

fn with_milliseconds<S: Serializer>(time: &Timestamp, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(&format_args!("{time:.3}"))
}

/// The text that replaces texts which the caller may not read.
const WITHHELD: &str = "withheld";

impl AuditLogEntry {
    /// An entry of a space that the caller may not read. Its hashes are kept, since they are needed to verify the audit
    /// log and the transparency log.
    pub fn withheld(entry: AuditEntry) -> Self {
        let withheld = || WITHHELD.to_owned();
        Self { principal: withheld(), kind: withheld(), payload: Digest::ZERO, outcome: withheld(), ..entry.into() }
    }

    /// Returns true if the entry's hash cannot be computed, since the caller may not read its content.
    pub fn is_withheld(&self) -> bool {
        self.kind == WITHHELD
    }
}

impl From<AuditEntry> for AuditLogEntry {
    fn from(entry: AuditEntry) -> Self {
        Self {
            seq: entry.seq,
            index: entry.index.0,
            time: Time(entry.time).timestamp(),
            principal: entry.principal,
            kind: entry.kind,
            payload: entry.payload,
            outcome: entry.outcome,
            previous: entry.previous,
            hash: entry.hash,
        }
    }
}

/// A page of the audit log.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AuditList {
    /// The entries, in order.
    pub entries: Vec<AuditLogEntry>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(AuditList, entries: AuditLogEntry);

/// The result of verifying the whole audit log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = AuditVerdict)]
pub struct AuditVerification {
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

impl From<query::AuditVerdict> for AuditVerification {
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

#[cfg(test)]
mod tests {
    use aegis_ledger::{LedgerTime, LogIndex};

    use super::*;

    #[test]
    fn the_time_of_an_entry_is_written_like_all_others() {
        for time in [0, 1_780_000_000_000, 1_780_000_000_120].map(LedgerTime) {
            let entry = AuditLogEntry::from(AuditEntry {
                seq: 0,
                index: LogIndex(1),
                time,
                principal: String::new(),
                kind: String::new(),
                payload: Digest::ZERO,
                outcome: String::new(),
                previous: Digest::ZERO,
                hash: Digest::ZERO,
            });
            assert_eq!(serde_json::to_value(entry).unwrap()["time"], time.rfc3339());
        }
    }
}
