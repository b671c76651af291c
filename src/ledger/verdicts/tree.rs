//! The RFC 6962 tree over the verdicts of a space. Each space has its own, so a proof shows nothing about other spaces.

use aegis_crypto::Digest;
use aegis_crypto::merkle::{self, Frontier, SubtreeHashes};
use serde::{Deserialize, Serialize};

use super::page::VerdictSpan;
use crate::tables::verdict::Verdict;
use crate::tables::{Archive, ArchiveError, Record, Transaction, key, record};
use crate::types::{LedgerTime, ProposalNo, SpaceId};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictLog {
    pub(crate) tree: Frontier,
    /// The digest and the time of the newest verdict.
    pub(crate) last: Option<(Digest, LedgerTime)>,
    pub(crate) history: Vec<VerdictSpan>,
}

record!(VerdictLog in VerdictLogs, "log of verdicts", key::of_space(space: Option<&'a SpaceId>));

/// The roots of the complete subtrees that end with a verdict, beginning with its leaf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictSubtrees {
    pub(crate) proposal: ProposalNo,
    roots: Vec<Digest>,
}

record!(VerdictSubtrees in VerdictSubtrees, "subtrees of a verdict", key::verdict(space: Option<&'a SpaceId>, number: u64));

impl VerdictLog {
    pub(super) fn last_at(&self) -> LedgerTime {
        self.last.map_or(LedgerTime(0), |(_, at)| at)
    }

    /// Returns the text of the verdict.
    pub(super) fn append(&mut self, tx: &mut Transaction<'_>, verdict: &Verdict) -> String {
        let (text, space) = (verdict.to_canonical(), verdict.space.as_ref());
        let mut roots = Vec::new();
        self.tree.push_with(merkle::leaf_hash(text.as_bytes()), |_, _, root| roots.push(root));
        self.last = Some((Digest::of(&text), tx.time));
        VerdictSpan::extend(&mut self.history, verdict.incarnation, verdict.number);
        tx.put_unread((space, self.tree.size()), &VerdictSubtrees { proposal: verdict.proposal, roots });
        tx.put(space, self);
        text
    }
}

pub(crate) struct VerdictTree<'a>(pub(crate) &'a dyn Archive, pub(crate) Option<&'a SpaceId>);

impl SubtreeHashes for VerdictTree<'_> {
    type Error = ArchiveError;

    fn node(&self, height: u8, position: u64) -> Result<Digest, ArchiveError> {
        let number = position.saturating_add(1).checked_shl(height.into()).unwrap_or(0);
        let subtrees = VerdictSubtrees::read(self.0, (self.1, number))?;
        let root = subtrees.and_then(|subtrees| subtrees.roots.get(usize::from(height)).copied());
        root.ok_or_else(|| ArchiveError { reason: format!("the tree of verdicts lacks verdict {number}") })
    }
}
