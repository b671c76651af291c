//! The names of objects.

use std::fmt;

use aegis_crypto::{Digest, Hasher};
use aegis_drafts::{DraftId, SharedName};
use aegis_ledger::{ProposalNo, SpaceId};
use serde::{Deserialize, Serialize};

/// Names an object in files and messages. Never change or reorder the variants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ObjectKey {
    Draft(DraftId),
    /// The comments on a proposal.
    Thread(ProposalNo),
    /// A shared object of a space. `None` stands for `default`.
    Shared(Option<SpaceId>, SharedName),
}

impl ObjectKey {
    /// Returns the proposal if the object is its thread.
    pub(crate) const fn thread(&self) -> Option<ProposalNo> {
        match self {
            Self::Thread(proposal) => Some(*proposal),
            _ => None,
        }
    }

    pub(crate) fn encode(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("a key has only strings and numbers")
    }

    pub(crate) fn digest(&self) -> Digest {
        let hasher = Hasher::tagged("aegis/drafts/key/1");
        hasher.bytes(&self.encode()).finish()
    }
}

/// Writes a text for file names and logs. It leaves out the name of a shared object, which a user has chosen.
impl fmt::Display for ObjectKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Draft(id) => id.fmt(f),
            Self::Thread(proposal) => proposal.fmt(f),
            Self::Shared(..) => write!(f, "shared-{}", self.digest()),
        }
    }
}
