//! Proofs of the present committee, for a node that cannot trust the tables in which it would find the committee.

use aegis_crypto::Certificate;
use aegis_crypto::claims::TablesClaims;
use serde::{Deserialize, Serialize};

use crate::entry::{Founding, signed_tables};
use crate::reading::query::certified::{certificate, committee, newest_committee};
use crate::tables::{Archive, ArchiveError, CommitteeRecord, FoundingRecord, Genesis, Record, Statement};
use crate::types::Ordinal;

/// Proves the committee of an epoch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CommitteeProof {
    /// The certificate with which the committee before it has decided the change.
    Certificate(String),
    /// The administrators' statements.
    Founding(Vec<String>),
}

/// Returns the proofs of the committees after an epoch, oldest first. They begin with the last founding, if there was
/// one, since a founding needs no earlier proof.
pub fn committee_proofs(
    archive: &dyn Archive,
    genesis: &Genesis,
    after: u64,
) -> Result<Vec<CommitteeProof>, ArchiveError> {
    let mut proofs = Vec::new();
    let mut next = newest_committee(archive, genesis)?;
    while let Some(record) = next.filter(|record| record.epoch > after) {
        proofs.extend(proof_of(archive, &record)?);
        if matches!(proofs.last(), Some(CommitteeProof::Founding(_))) {
            break;
        }
        let before = committee(archive, genesis, record.epoch.saturating_sub(1))?;
        next = before.filter(|before| before.epoch < record.epoch);
    }
    proofs.reverse();
    Ok(proofs)
}

/// Returns true if the tables prove a committee: with a founding, or with a certificate of the stored committee before it.
pub(super) fn is_proven(
    archive: &dyn Archive,
    genesis: &Genesis,
    record: &CommitteeRecord,
) -> Result<bool, ArchiveError> {
    let proof = proof_of(archive, record)?;
    let before = ProvenCommittee { record: committee(archive, genesis, record.epoch.saturating_sub(1))?, founded: 0 };
    let proven = proof.and_then(|proof| before.successor(genesis, &proof));
    Ok(proven.is_some_and(|proven| proven.record.as_ref() == Some(record)))
}

fn proof_of(archive: &dyn Archive, record: &CommitteeRecord) -> Result<Option<CommitteeProof>, ArchiveError> {
    if let Some(founding) = FoundingRecord::read(archive, record.epoch)? {
        return Ok(Some(CommitteeProof::Founding(founding.statements)));
    }
    let decided = Ordinal(record.since.0.saturating_sub(1));
    Ok(certificate(archive, decided)?.map(CommitteeProof::Certificate))
}

/// The newest committee for which a node has seen proofs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProvenCommittee {
    /// `None` if the cluster has no committee.
    pub record: Option<CommitteeRecord>,
    /// The epoch of the last founding among the proofs, or 0.
    pub founded: u64,
}

impl ProvenCommittee {
    /// Follows each node's proofs from a committee that is known, and returns the newest committee. So one honest node
    /// is enough to reveal a change. A founding outranks all certificates, because the seats that it has replaced may
    /// have been stolen, and can certify any number of successors.
    pub fn newest<'a>(
        genesis: &Genesis,
        known: Option<CommitteeRecord>,
        nodes: impl Iterator<Item = &'a [CommitteeProof]>,
    ) -> Self {
        let known = Self { record: known, founded: 0 };
        let proven = nodes.map(|proofs| known.clone().follow_proofs(genesis, proofs));
        let newest = proven.max_by_key(|proven| (proven.founded, proven.epoch()));
        newest.unwrap_or(known)
    }

    pub fn epoch(&self) -> u64 {
        self.record.as_ref().map_or(0, |record| record.epoch)
    }

    /// Follows the proofs up to the first one that is invalid.
    fn follow_proofs(mut self, genesis: &Genesis, proofs: &[CommitteeProof]) -> Self {
        for proof in proofs {
            match self.successor(genesis, proof) {
                Some(next) => self = next,
                None => break,
            }
        }
        self
    }

    fn successor(&self, genesis: &Genesis, proof: &CommitteeProof) -> Option<Self> {
        let (record, founded) = match proof {
            CommitteeProof::Founding(statements) => {
                let record = Founding::read(genesis, statements).ok()?.committee;
                let founded = record.epoch;
                (record, founded)
            }
            CommitteeProof::Certificate(envelope) => {
                let committee = self.record.as_ref()?.committee().ok()?;
                let certificate = Certificate::parse(envelope.as_bytes()).ok()?.verify(&committee).ok()?;
                let statement = Statement::parse(certificate.statement()).ok()?;
                let is_ours = statement.cluster == genesis.cluster_id();
                let next = statement.next_committee.filter(|_| is_ours)?;
                let record = CommitteeRecord { epoch: next.epoch, since: statement.ordinal.next(), seats: next.seats };
                (record, self.founded)
            }
        };
        let is_valid = record.epoch > self.epoch() && record.committee().is_ok();
        is_valid.then_some(Self { record: Some(record), founded })
    }
}

/// Returns the tables that administrators have accepted when they founded the committee of an epoch. The signatures are
/// verified, so the archive may be forged.
pub fn accepted_tables(
    archive: &dyn Archive,
    genesis: &Genesis,
    epoch: u64,
) -> Result<Option<TablesClaims>, ArchiveError> {
    let Some(record) = FoundingRecord::read(archive, epoch)? else {
        return Ok(None);
    };
    let stored = committee(archive, genesis, epoch)?;
    let founding = Founding::read(genesis, &record.statements);
    let is_founded = founding.is_ok_and(|founding| Some(founding.committee) == stored);
    let accepted = signed_tables(genesis.trust(), &record.tables).ok();
    Ok(accepted.filter(|_| is_founded))
}
