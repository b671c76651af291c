//! Verifies that a closing is in the audit log, without relying on any Ed25519 signature.
//!
//! Trust begins with an anchor, which is a list of the committee's ML-DSA keys. Another list is trusted once a quorum of a
//! trusted list has signed it, and a quorum of a trusted list must have cosigned the checkpoint.

use std::collections::BTreeSet;

use aegis_crypto::merkle::{leaf_hash, verify_inclusion};
use aegis_crypto::note::{CheckpointBody, KeyList, Note, PostQuantumCosigner, SignatureLine};
use aegis_ledger::Statement;

use crate::checkpoint::{CheckpointFault, signers};
use crate::checks::{Checks, VerifyError};
use crate::epochs::Epochs;
use crate::fault::AnchorFault;
use crate::tlog_proof::TlogProof;

/// A list of quantum-safe keys that the caller trusts.
#[derive(Clone, Debug)]
pub struct Anchor {
    list: KeyList,
    note: Note,
}

impl Anchor {
    /// Reads a signed list of keys, without verifying its signatures. Returns `None` for other texts.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let note = Note::parse(bytes).ok()?;
        let list = KeyList::parse(note.text()).ok()?;
        Some(Self { list, note })
    }

    #[must_use]
    pub const fn list(&self) -> &KeyList {
        &self.list
    }

    /// Returns the number of keys in the list that have signed it.
    #[must_use]
    pub fn signed_by(&self) -> usize {
        let text = self.note.text();
        let is_valid = |key: &PostQuantumCosigner, line: &_| key.has_signed_list(text, line);
        signed(self.list.cosigners().iter(), &self.note, is_valid).len()
    }

    /// Checks that a quorum of the list's committee has signed it with Ed25519.
    ///
    /// # Errors
    /// The committee is unknown, or no quorum of it has signed.
    pub fn check_committee(&self, epochs: &Epochs) -> Result<(), CheckpointFault> {
        signers(epochs, self.list.epoch(), &self.note).map(drop)
    }

    /// Checks that the audit entry of a statement is under a checkpoint that the anchor vouches for. The caller has
    /// checked that this entry records the closing that the ballots give.
    pub(crate) fn check(
        &self,
        checks: &mut Checks<'_>,
        statement: &Statement,
        proof: &[u8],
    ) -> Result<(), VerifyError> {
        let (found, expected) = (self.list.cluster(), statement.cluster);
        if found != expected {
            return Err(checks.fails("anchor", AnchorFault::OtherCluster { found, expected }));
        }
        let what = "quantum-safe checkpoint";
        let proof = TlogProof::parse(proof).ok_or_else(|| checks.fails(what, AnchorFault::Form))?;
        let (body, _) = checks.check(what, self.cosigned(&proof), |(body, epoch)| {
            let size = body.size();
            format!("{size} entries, cosigned with ML-DSA-44 by a quorum of epoch {epoch}")
        })?;
        let (what, entry) = ("quantum-safe inclusion", statement.audit_entry);
        if proof.index != entry {
            let (found, expected) = (proof.index, entry);
            return Err(checks.fails(what, AnchorFault::OtherEntry { found, expected }));
        }
        if statement.ballots_count == 0 {
            return Err(checks.fails(what, AnchorFault::NoBallots));
        }
        let leaf = leaf_hash(statement.audit_hash.as_bytes());
        let included = verify_inclusion(&leaf, entry, body.size(), &proof.path, body.root());
        checks.check(what, included, |()| {
            format!("entry {entry} is one of them; it fixes the result and the ballots, and they fix the text")
        })?;
        checks.lacks("contest: only Ed25519 signatures show whether the closing was contested")
    }

    /// Returns the proof's checkpoint, and the epoch of a trusted list whose quorum has cosigned it.
    fn cosigned(&self, proof: &TlogProof) -> Result<(CheckpointBody, u64), AnchorFault> {
        let origin = format!("aegis/{}/incarnation/", self.list.cluster());
        let body = CheckpointBody::parse(proof.checkpoint.text()).ok();
        let body = body.filter(|body| body.origin().starts_with(&origin)).ok_or(AnchorFault::Checkpoint)?;
        let mut trusted = vec![self.list.clone()];
        let lists = proof.key_lists.iter();
        for next in lists.filter_map(|text| Self::parse(text.as_bytes())) {
            let is_valid = |key: &PostQuantumCosigner, line: &_| key.has_signed_list(next.note.text(), line);
            if !trusted.contains(&next.list) && vouching(&trusted, &next.note, is_valid).is_some() {
                trusted.push(next.list);
            }
        }
        let is_valid = |key: &PostQuantumCosigner, line: &_| key.has_cosigned(&body, line);
        let epoch = vouching(&trusted, &proof.checkpoint, is_valid);
        let newest = trusted.iter().map(KeyList::epoch).max().unwrap_or_default();
        Ok((body, epoch.ok_or(AnchorFault::NoQuorum { newest })?))
    }
}

/// Returns the epoch of the last trusted list of which a quorum has signed the note.
fn vouching(
    trusted: &[KeyList],
    note: &Note,
    is_valid: impl Fn(&PostQuantumCosigner, &SignatureLine) -> bool,
) -> Option<u64> {
    let keys: BTreeSet<_> = trusted.iter().flat_map(KeyList::cosigners).collect();
    let signed = signed(keys.into_iter(), note, is_valid);
    let has_quorum = |list: &&KeyList| {
        let signers = list.cosigners().iter().filter(|key| signed.contains(key));
        signers.count() >= list.quorum().into()
    };
    trusted.iter().rfind(has_quorum).map(KeyList::epoch)
}

fn signed<'k>(
    keys: impl Iterator<Item = &'k PostQuantumCosigner>,
    note: &Note,
    is_valid: impl Fn(&PostQuantumCosigner, &SignatureLine) -> bool,
) -> BTreeSet<&'k PostQuantumCosigner> {
    keys.filter(|key| note.signatures().iter().any(|line| is_valid(key, line))).collect()
}
