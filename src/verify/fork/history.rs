//! Compares a signed history with what others show, and makes the proof if they contradict each other.

use aegis_answers::audit::ConsistencyProof;
use aegis_crypto::merkle::{ProofError, ProveError, SubtreeHashes, consistency_proof, inclusion_proof, root_of};
use aegis_crypto::note::{Note, NoteKey, seat_key_name};
use aegis_crypto::{Certificate, Committee};
use aegis_ledger::Statement;

use super::{ForkProof, ForkSigners, OtherText};
use crate::checkpoint::{CheckpointFault, SignedCheckpoint, verify_checkpoint};
use crate::committee_chain::CommitteeChain;

/// A verified checkpoint, with everything that others need to verify it.
#[derive(Clone, Debug)]
pub struct SignedHistory {
    committees: CommitteeChain,
    checkpoint: SignedCheckpoint,
    note: String,
}

impl SignedHistory {
    /// Verifies a checkpoint.
    ///
    /// # Errors
    /// The text is not a checkpoint of this cluster, or no quorum of one of the committees has signed it.
    pub fn new(committees: CommitteeChain, note: &[u8]) -> Result<Self, CheckpointFault> {
        let checkpoint = verify_checkpoint(committees.epochs(), note)?;
        let mut history = Self { committees, checkpoint, note: String::new() };
        history.note = history.with_own_signatures(note)?;
        Ok(history)
    }

    /// Keeps one signature of each seat. Anybody can add lines to a note, with any text as the signer's name.
    fn with_own_signatures(&self, note: &[u8]) -> Result<String, CheckpointFault> {
        let note = Note::parse(note).map_err(CheckpointFault::Note)?;
        let cluster = self.committees.epochs().cluster();
        let lines = self.signers().seats.into_iter().filter_map(|seat| {
            let name = seat_key_name(&cluster, seat.name.as_str());
            let key = NoteKey::new(name, *seat.public_key.public_key()).ok()?;
            let mut lines = note.signatures().iter();
            lines.find(|line| line.name() == key.name() && line.key_id() == key.id())
        });
        let note = Note::new(note.text().to_owned(), lines.cloned().collect());
        Ok(note.map_err(CheckpointFault::Note)?.to_text())
    }

    #[must_use]
    pub const fn checkpoint(&self) -> &SignedCheckpoint {
        &self.checkpoint
    }

    /// The checkpoint as a signed note, with the signatures of seats only.
    #[must_use]
    pub fn note(&self) -> &str {
        &self.note
    }

    #[must_use]
    pub const fn committees(&self) -> &CommitteeChain {
        &self.committees
    }

    /// The committee that has signed the checkpoint.
    #[must_use]
    pub fn committee(&self) -> &Committee {
        let signing = self.committees.epochs().committee(self.checkpoint.epoch);
        &signing.expect("the checkpoint is verified").committee
    }

    /// The certificates that prove [`Self::committee`].
    #[must_use]
    pub fn changes(&self) -> &[String] {
        self.committees.changes_until(self.checkpoint.epoch)
    }

    pub(super) fn signers(&self) -> ForkSigners {
        let checkpoint = &self.checkpoint;
        ForkSigners::new(&self.committees, checkpoint.epoch, &checkpoint.signers)
    }

    /// Whether the keys of a committee before `current` suffice to sign this history.
    #[must_use]
    pub fn is_by_retired_keys(&self, current: &Committee) -> bool {
        !self.signers().descend_from(current)
    }

    /// Whether the other history belongs to the same incarnation, and is not longer than this one.
    #[must_use]
    pub const fn reaches(&self, other: &Self) -> bool {
        self.checkpoint.incarnation == other.checkpoint.incarnation && self.checkpoint.size >= other.checkpoint.size
    }

    /// Returns the proof if this history [reaches](Self::reaches) the other one and contradicts it. `tree` is the tree of
    /// this history.
    ///
    /// # Errors
    /// The tree cannot be read.
    pub fn fork_with<T: SubtreeHashes>(
        &self,
        tree: &T,
        other: &Self,
    ) -> Result<Option<ForkProof>, ProveError<T::Error>> {
        if !self.reaches(other) {
            return Ok(None);
        }
        let size = other.checkpoint.size;
        let root = root_of(tree, size).map_err(ProveError::Nodes)?;
        let other = OtherText::Checkpoint(other.clone());
        if other.conflict(self, &root).is_none() {
            return Ok(None);
        }
        let proof = consistency_proof(tree, size, self.checkpoint.size)?;
        Ok(Some(ForkProof::new(self, &other, root, proof)))
    }

    /// Returns the proof if `larger` [reaches](Self::reaches) this history and contradicts it. `proof` comes from a
    /// server that has the larger tree, and leads from the size of this history to that of `larger`.
    ///
    /// # Errors
    /// `proof` does not belong to the larger tree.
    pub fn fork_with_larger(&self, larger: &Self, proof: &ConsistencyProof) -> Result<Option<ForkProof>, ProofError> {
        if !larger.reaches(self) {
            return Ok(None);
        }
        let (own, root) = (OtherText::Checkpoint(self.clone()), proof.from_root);
        own.check_place(larger, &root, &proof.proof)?;
        let conflict = own.conflict(larger, &root);
        Ok(conflict.map(|_| ForkProof::new(larger, &own, root, proof.proof.clone())))
    }

    /// Returns the proof if the envelope is a valid certificate of this incarnation, and `tree` has another entry in the
    /// place of its closing. `tree` is the tree of this history.
    ///
    /// # Errors
    /// The tree cannot be read.
    pub fn fork_with_certificate<T: SubtreeHashes>(
        &self,
        tree: &T,
        envelope: &str,
    ) -> Result<Option<ForkProof>, ProveError<T::Error>> {
        let SignedCheckpoint { incarnation, size, .. } = self.checkpoint;
        let certificate = Certificate::parse(envelope.as_bytes()).ok();
        let statement = certificate.and_then(|it| Statement::parse(it.statement()).ok());
        let covered = |it: &Statement| it.incarnation == incarnation && it.audit_entry < size;
        let Some(entry) = statement.filter(covered).map(|it| it.audit_entry) else {
            return Ok(None);
        };
        let leaf = tree.node(0, entry).map_err(ProveError::Nodes)?;
        let other = OtherText::certificate(&self.committees, envelope).ok();
        let Some(other) = other.filter(|other| other.conflict(self, &leaf).is_some()) else {
            return Ok(None);
        };
        let proof = inclusion_proof(tree, entry, size)?;
        Ok(Some(ForkProof::new(self, &other, leaf, proof)))
    }
}
