//! The facts about an object that stay in memory when its content does not.

use std::collections::BTreeSet;

use aegis_crypto::Digest;
use aegis_drafts::{Crdt, DraftAge, DraftState, Shared, VersionVector};
use aegis_ledger::{AgentId, Archive, ArchiveError, ProposalNo, query};

use crate::key::ObjectKey;

#[derive(Clone, Debug)]
pub struct ObjectSummary {
    /// Whether the object exists for its users: it was created, and not deleted.
    pub is_live: bool,
    /// The owner of a draft.
    pub owner: Option<AgentId>,
    /// The proposal of a thread or of a submitted draft.
    pub proposal: Option<ProposalNo>,
    /// The authors of comments and suggestions.
    pub authors: BTreeSet<AgentId>,
    pub changed_at_ms: u64,
    /// The position of the object's last change among all changes since the node started. Positions follow the clock, so
    /// they have gaps.
    pub sequence: u64,
    age: Option<DraftAge>,
    pub(crate) digest: Digest,
    pub(crate) clock: VersionVector,
}

impl ObjectSummary {
    pub(crate) fn new(key: &ObjectKey, crdt: &Crdt, sequence: u64) -> Self {
        let mut summary = Self {
            is_live: false,
            owner: None,
            proposal: None,
            authors: crdt.authors().into_iter().cloned().collect(),
            changed_at_ms: crdt.changed_at_ms(),
            sequence,
            age: None,
            digest: crdt.digest(),
            clock: crdt.clock().clone(),
        };
        match key {
            ObjectKey::Draft(_) => {
                if let Ok(draft) = DraftState::of(crdt) {
                    summary.is_live = true;
                    summary.owner = Some(draft.owner().clone());
                    summary.proposal = draft.submission().map(|submission| submission.proposal);
                    summary.age = Some(draft.age());
                }
            }
            ObjectKey::Thread(proposal) => {
                summary.is_live = !crdt.is_deleted();
                summary.proposal = Some(*proposal);
            }
            ObjectKey::Shared(..) => summary.is_live = Shared::of(crdt).kind().is_some(),
        }
        summary
    }

    pub(crate) fn has_expired(&self, tables: &dyn Archive, now_ms: u64) -> Result<bool, ArchiveError> {
        let (Some(age), Some(owner)) = (self.age, &self.owner) else {
            return Ok(false);
        };
        let has_ended = |retention_days| age.expires_at_ms(retention_days).is_some_and(|end| end <= now_ms);
        // Most drafts are too young for any rule.
        Ok(has_ended(Some(0)) && has_ended(query::retention_days(tables, owner)?))
    }
}
