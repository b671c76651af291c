//! Committees, statements and certificates.

use std::ops::ControlFlow;

use aegis_crypto::Digest;

use super::rows::{Page, Rows};
use crate::decisions::RulingRecord;
use crate::tables::{
    Archive, ArchiveError, CommitteeRecord, Epoch, Genesis, OmissionsRecord, OmittedBallot, ProposalRecord, Record,
    ScanOrder, Statement, Table, UncertifiedRecord, epochs, key, statement,
};
use crate::types::{Ordinal, ProposalNo};

/// Returns the committee of an epoch. Returns `None` if the epoch has not begun.
pub fn committee(
    archive: &dyn Archive,
    genesis: &Genesis,
    epoch: u64,
) -> Result<Option<CommitteeRecord>, ArchiveError> {
    epochs::committee(archive, genesis.trust(), epoch)
}

/// Returns the committee of the newest epoch. Returns `None` if the cluster has no committee.
pub fn newest_committee(archive: &dyn Archive, genesis: &Genesis) -> Result<Option<CommitteeRecord>, ArchiveError> {
    epochs::newest(archive, genesis.trust())
}

/// Returns the first closing that a committee would certify if administrators appointed it now.
pub fn founded_since(archive: &dyn Archive, genesis: &Genesis) -> Result<Ordinal, ArchiveError> {
    let has_committee = newest_committee(archive, genesis)?.is_some();
    let core = super::core(archive)?;
    crate::entry::founding::founded_since(archive, &core, has_committee)
}

/// Returns the first closing that a committee certifies.
pub fn certified_from(archive: &dyn Archive, genesis: &Genesis) -> Result<Ordinal, ArchiveError> {
    epochs::certified_from(archive, genesis.trust())
}

/// Like [`certified_from`], but returns `None` if the cluster has no committee.
pub fn first_to_certify(archive: &dyn Archive, genesis: &Genesis) -> Result<Option<Ordinal>, ArchiveError> {
    newest_committee(archive, genesis)?.map(|_| certified_from(archive, genesis)).transpose()
}

/// Returns the number of the first closing without a certificate, which may not have happened yet.
pub fn first_uncertified(archive: &dyn Archive) -> Result<Ordinal, ArchiveError> {
    crate::entry::founding::first_uncertified(archive)
}

/// Returns the committee that certifies a closing, which need not have happened yet. Returns `None` if the cluster has
/// no committee.
pub fn epoch_of(archive: &dyn Archive, genesis: &Genesis, ordinal: Ordinal) -> Result<Option<Epoch>, ArchiveError> {
    epochs::of_ordinal(archive, genesis.trust(), ordinal)
}

/// Returns the statement that validators certify about a closing. Returns `None` if the closing does not exist, or if
/// it changes the committee and its own epoch is still [undecided](Epoch::Undecided).
pub fn statement(
    archive: &dyn Archive,
    genesis: &Genesis,
    ordinal: Ordinal,
) -> Result<Option<Statement>, ArchiveError> {
    statement::statement(archive, genesis.trust(), ordinal)
}

/// Lists closings without a certificate, in ascending order. The list begins after `after`.
pub fn uncertified(
    archive: &dyn Archive,
    after: Option<Ordinal>,
    limit: usize,
) -> Result<Page<(Ordinal, UncertifiedRecord), Ordinal>, ArchiveError> {
    let after = after.map(|ordinal| key::number(ordinal.0));
    let rows = Rows::under(Table::Uncertified, &[], after.as_deref());
    rows.page(archive, limit, |row_key, value| {
        let (ordinal, waiting) = epochs::waiting(row_key, value)?;
        Ok((ordinal, Some((ordinal, waiting))))
    })
}

/// Returns a closing without a certificate. Returns `None` if it has one.
pub fn waiting(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<UncertifiedRecord>, ArchiveError> {
    UncertifiedRecord::read(archive, ordinal)
}

/// Returns the certificate of a closing: the exact bytes that were recorded first.
pub fn certificate(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<String>, ArchiveError> {
    let envelope = archive.get(Table::Certificates, &key::number(ordinal.0))?.map(String::from_utf8).transpose();
    envelope.map_err(|error| ArchiveError { reason: format!("the certificate of closing {ordinal}: {error}") })
}

/// Returns the certificate that decided a committee: that of the closing before the committee's first one. Returns `None`
/// for the committee of the genesis document, and for one that administrators have founded.
pub fn committee_certificate(
    archive: &dyn Archive,
    genesis: &Genesis,
    committee: &CommitteeRecord,
) -> Result<Option<String>, ArchiveError> {
    let decided = Ordinal(committee.since.0.saturating_sub(1));
    let next = statement(archive, genesis, decided)?.and_then(|statement| statement.next_committee);
    if next.is_none_or(|next| next.epoch != committee.epoch) {
        return Ok(None);
    }
    let envelope = certificate(archive, decided)?.ok_or_else(|| ArchiveError {
        reason: format!("epoch {} of the committee has no certificate", committee.epoch),
    })?;
    Ok(Some(envelope))
}

/// Returns the omitted ballots because of which a closing was contested. Empty if it was not contested, or if the
/// ballots are not recorded yet.
pub fn omissions(archive: &dyn Archive, ordinal: Ordinal) -> Result<Vec<OmittedBallot>, ArchiveError> {
    let record = OmissionsRecord::read(archive, ordinal)?;
    Ok(record.map_or_else(Vec::new, |record| record.ballots))
}

/// Returns the arbiter's ruling that caused a closing. Returns `None` if the ballots determined the outcome.
pub fn ruling(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<RulingRecord>, ArchiveError> {
    RulingRecord::read(archive, ordinal)
}

pub fn has_certificate(archive: &dyn Archive, ordinal: Ordinal) -> Result<bool, ArchiveError> {
    let envelope = archive.get(Table::Certificates, &key::number(ordinal.0))?;
    Ok(envelope.is_some())
}

/// Returns the digest of the certified statement about a closing. Returns `None` without a certificate.
pub fn certified_digest(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<Digest>, ArchiveError> {
    statement::certified_digest(archive, ordinal)
}

/// Returns true if the outcome of a proposal has a certificate.
pub fn is_certified(archive: &dyn Archive, no: ProposalNo) -> Result<bool, ArchiveError> {
    let record = ProposalRecord::read(archive, no)?;
    Ok(record.is_some_and(|record| record.is_certified()))
}

/// Returns the last closing that has a certificate.
pub fn newest_certified(archive: &dyn Archive) -> Result<Option<Ordinal>, ArchiveError> {
    let mut newest = None;
    archive.scan(Table::Certificates, &[], None, ScanOrder::Descending, &mut |row_key, _| {
        newest = row_key.last_chunk().map(|number| Ordinal(u64::from_be_bytes(*number)));
        ControlFlow::Break(())
    })?;
    Ok(newest)
}
