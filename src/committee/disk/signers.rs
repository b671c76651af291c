//! Records what a seat knows about signers, so that later tables cannot make it forget. The records contain no secret
//! and are never deleted.

use std::collections::BTreeSet;

use aegis_crypto::Digest;
use aegis_ledger::query::SignerVersion;
use aegis_ledger::{ArchiveError, ProposalNo};
use bytes::Bytes;

use super::{KeyPrefix, SafetyDisk, decode, encode};
use crate::error::ValidatorError;

impl SafetyDisk {
    /// Returns the newest version of a signer that the seat has seen, and the proposal that has defined it. Returns
    /// `None` unless the signer was changed. A restore can undo changes, so each incarnation has its own records.
    pub(crate) fn signer_version(
        &self,
        incarnation: u64,
        signer: &Digest,
    ) -> Result<Option<(u32, ProposalNo)>, ValidatorError> {
        let name = self.name_of_version(incarnation, signer);
        let record = self.store.committee_record(&name)?;
        record.map(|record| decode(&record, "signers")).transpose()
    }

    /// Saves that the seat has seen a version of a signer. Returns false if it has seen a later or a rival one.
    pub(crate) fn accept_signer_version(&self, incarnation: u64, seen: &SignerVersion) -> Result<bool, ValidatorError> {
        let new = (seen.version, seen.defined_by);
        match self.signer_version(incarnation, &seen.signer)? {
            Some(known) if known.0 >= seen.version => return Ok(known == new),
            None if seen.version == 1 => {}
            _ => self.save(self.name_of_version(incarnation, &seen.signer), &new)?,
        }
        Ok(true)
    }

    /// Returns the committees that the seat accepts without a proof. The first call saves the result of `unproven`.
    pub(crate) fn known_committees(
        &self,
        unproven: impl FnOnce() -> Result<BTreeSet<Digest>, ArchiveError>,
    ) -> Result<BTreeSet<Digest>, ValidatorError> {
        self.first_seen(self.key(KeyPrefix::KnownCommittees, &[]), unproven)
    }

    /// Returns the founded committees that the seat knew when it first saw the signing key, or the id of a Safe's signer.
    /// The first call saves the result of `founded`.
    pub(crate) fn known_foundings(
        &self,
        key: &[u8; 32],
        founded: impl FnOnce() -> Result<BTreeSet<Digest>, ArchiveError>,
    ) -> Result<BTreeSet<Digest>, ValidatorError> {
        self.first_seen(self.key(KeyPrefix::KnownFoundings, key), founded)
    }

    fn first_seen(
        &self,
        name: Bytes,
        present: impl FnOnce() -> Result<BTreeSet<Digest>, ArchiveError>,
    ) -> Result<BTreeSet<Digest>, ValidatorError> {
        if let Some(record) = self.store.committee_record(&name)? {
            return decode(&record, "signers");
        }
        let known = present()?;
        self.save(name, &known)?;
        Ok(known)
    }

    fn save(&self, name: Bytes, value: &impl serde::Serialize) -> Result<(), ValidatorError> {
        let saved = self.write_all(vec![(name, Some(encode(value)))]);
        saved.map_err(ValidatorError::KeySecret)
    }

    fn name_of_version(&self, incarnation: u64, signer: &Digest) -> Bytes {
        let name = [&incarnation.to_be_bytes()[..], signer.as_bytes()].concat();
        self.key(KeyPrefix::SignerVersion, &name)
    }
}
