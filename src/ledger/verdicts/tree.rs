//! The RFC 6962 tree over the verdicts of a space. Each space has its own, so a proof shows nothing about other spaces.

use aegis_crypto::Digest;
use aegis_crypto::merkle::{self, Frontier, SubtreeHashes};
use serde::{Deserialize, Serialize};

use crate::tables::{Archive, ArchiveError, Record, Transaction, key, record};
use crate::types::{LedgerTime, SpaceId};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictLog {
    pub(crate) tree: Frontier,
    /// The digest and the time of the newest verdict.
    pub(crate) last: Option<(Digest, LedgerTime)>,
}

record!(VerdictLog in VerdictLogs, "log of verdicts", key::of_space(space: Option<&'a SpaceId>));

/// The roots of the complete subtrees that end with a verdict, beginning with its leaf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictSubtrees(Vec<Digest>);

record!(VerdictSubtrees in VerdictSubtrees, "subtrees of a verdict", key::verdict(space: Option<&'a SpaceId>, number: u64));

impl VerdictLog {
    pub(super) fn append(&mut self, tx: &mut Transaction<'_>, space: Option<&SpaceId>, verdict: &str) {
        let mut roots = Vec::new();
        self.tree.push_with(merkle::leaf_hash(verdict.as_bytes()), |_, _, root| roots.push(root));
        self.last = Some((Digest::of(verdict), tx.time));
        tx.put_unread((space, self.tree.size()), &VerdictSubtrees(roots));
        tx.put(space, self);
    }
}

pub(crate) struct VerdictTree<'a>(pub(crate) &'a dyn Archive, pub(crate) Option<&'a SpaceId>);

impl SubtreeHashes for VerdictTree<'_> {
    type Error = ArchiveError;

    fn node(&self, height: u8, position: u64) -> Result<Digest, ArchiveError> {
        let number = position.saturating_add(1).checked_shl(height.into()).unwrap_or(0);
        let subtrees = VerdictSubtrees::read(self.0, (self.1, number))?;
        let root = subtrees.and_then(|subtrees| subtrees.0.get(usize::from(height)).copied());
        root.ok_or_else(|| ArchiveError { reason: format!("the tree of verdicts lacks verdict {number}") })
    }
}
