//! Verifies the proof of a parameter, as docs/formats/parameter.md describes it.

use aegis_crypto::Digest;
use aegis_crypto::merkle::{leaf_hash, verify_inclusion};
use aegis_ledger::{Asked, ParameterRecord, SpaceId};

use crate::verdict::{ProvenVerdict, VerdictFault};

impl ProvenVerdict {
    /// Checks that this decision of the whole space has set a version of a parameter. The version is the leaf `index` of `size`.
    ///
    /// # Errors
    /// It has not.
    pub fn has_set(
        &self,
        space: Option<&SpaceId>,
        parameter: &ParameterRecord,
        (index, size, path): (u64, u64, &[Digest]),
    ) -> Result<(), VerdictFault> {
        let verdict = &self.verdict;
        if verdict.space.as_ref() != space {
            return Err(VerdictFault::OtherSpace(verdict.space_name().to_owned()));
        }
        let leaf = leaf_hash(parameter.leaf().as_bytes());
        let is_covered = verdict.changes.is_some_and(|root| verify_inclusion(&leaf, index, size, path, &root).is_ok());
        // The ledger also sets a parameter if the whole space has found no consensus, and its arbiter approves.
        let is_by_all = matches!(verdict.asked, Asked::Members | Asked::Deciders | Asked::Arbiter);
        (is_covered && is_by_all && verdict.proposal == parameter.proposal).ok_or(VerdictFault::Parameter)
    }
}
