//! The audit log and its proofs.

use aegis_answers::audit::{self, AuditList, AuditVerification, ConsistencyProof, InclusionProof};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{AnswerStream, Client};

impl Client {
    /// Reads up to `limit` entries of the audit log, beginning with the number `from`.
    pub async fn audit_entries(&self, from: u64, limit: u64) -> Result<Answer<AuditList>, ClientError> {
        self.read(&audit::LIST.target().with("from", from).with("limit", limit)).await
    }

    /// Has a node verify its whole audit log.
    pub async fn verify_audit(&self) -> Result<Answer<AuditVerification>, ClientError> {
        self.read(&audit::VERIFY.target()).await
    }

    /// Streams the whole audit log, with one entry in each line. Needs the administrator's token.
    pub async fn export_audit(&self) -> Result<AnswerStream, ClientError> {
        self.download(&audit::EXPORT.target()).await
    }

    /// Reads the proof that an entry is among the first `size` entries, by default all. It does not verify the proof.
    pub async fn inclusion_proof(&self, entry: u64, size: Option<u64>) -> Result<Answer<InclusionProof>, ClientError> {
        self.read(&audit::PROOF.target().with("entry", entry).with_some("size", size)).await
    }

    /// Reads the proof that the log only grew from `from` to `to` entries, by default all. It does not verify the proof.
    pub async fn consistency_proof(&self, from: u64, to: Option<u64>) -> Result<Answer<ConsistencyProof>, ClientError> {
        self.read(&audit::CONSISTENCY.target().with("from", from).with_some("to", to)).await
    }
}
