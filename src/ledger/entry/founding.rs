//! Foundings: administrators appoint a committee, because the previous one has permanently lost its quorum or because
//! there was none.
//!
//! No earlier committee certifies the new one. More than half of the administrators in the genesis document sign a
//! statement with the same claims (`aegis-founding+jws`). A verifier therefore trusts the new committee and its
//! successors only if its user has accepted the founding. The new committee certifies all closings after the last
//! certified one.
//!
//! In a cluster that had no committee, voters needed no attestation. Undecided rounds are therefore repeated, and only
//! attested agents can vote in them.

use std::collections::BTreeSet;

use aegis_crypto::claims::{FoundingClaims, TablesClaims};
use aegis_crypto::{Digest, Jws, Kid, Typ};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::authority::{OperationSpec, STATEMENT_BYTES_MAX};
use crate::entry::orders::Authority;
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, Archive, ArchiveError, CommandResult, CommitteeRecord, CoreRecord, FoundingRecord, Genesis,
    ProposalRecord, Record, ScanOrder, SeatRecord, Table, Transaction, TrustRoot, UncertifiedRecord,
};
use crate::types::{AuthorizedGroup, EventKind, Level, Ordinal, Outcome, RoundCause, Status};

/// The administrators' statements, as they are sent and stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FoundingFile {
    /// The version of the format.
    pub version: u32,
    /// The statements (compact JWS), one from each administrator.
    pub statements: Vec<String>,
}

impl FoundingFile {
    /// The supported version of the format.
    pub const VERSION: u32 = 1;
}

/// A founding that enough administrators have signed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Founding {
    /// The new committee.
    pub committee: CommitteeRecord,
    /// The cluster's incarnation.
    pub incarnation: u64,
    /// The head of the audit log that the administrators have seen.
    pub head: Digest,
    /// When the founding was signed, in Unix seconds.
    pub iat: i64,
    /// The thumbprints of the administrators' keys.
    pub administrators: Vec<Kid>,
}

impl Founding {
    /// Verifies the statements of a cluster's administrators.
    /// Fails if too few administrators have signed, their statements differ, or the committee is invalid.
    pub fn read(genesis: &Genesis, statements: &[String]) -> Result<Self, Refusal> {
        Self::verify(genesis.trust(), statements)
    }

    fn verify(trust: &TrustRoot, statements: &[String]) -> Result<Self, Refusal> {
        let (claims, administrators) = signed_by_majority::<FoundingClaims>(trust, Typ::FOUNDING, statements)?;
        if claims.aud != trust.cluster_id {
            return Err(Refusal::mismatch("aud", claims.aud, trust.cluster_id));
        }
        let committee =
            CommitteeRecord { epoch: claims.epoch, since: Ordinal(claims.since), seats: seats(trust, claims.seats)? };
        let checked = committee.committee();
        checked.map_err(|error| Refusal::invalid("seats", Reason::Said(error.to_string())))?;
        Ok(Self {
            committee,
            incarnation: claims.incarnation,
            head: claims.head,
            iat: claims.iat,
            administrators: administrators.into_iter().collect(),
        })
    }
}

/// Returns the claims that more than half of the administrators have signed, and the thumbprints of their keys.
fn signed_by_majority<T: DeserializeOwned + PartialEq>(
    trust: &TrustRoot,
    typ: Typ,
    statements: &[String],
) -> Result<(T, BTreeSet<Kid>), Refusal> {
    let bad = |error| Refusal::bad_signature(&error);
    let mut signed: Option<T> = None;
    let mut administrators = BTreeSet::new();
    // Statements beyond the number of administrators cannot add a signature.
    for statement in statements.iter().take(trust.administrators.len()) {
        let statement = Jws::parse(statement, typ, STATEMENT_BYTES_MAX).map_err(bad)?;
        let kid = *statement.kid();
        let key = trust.key_of(Authority::Administrator, &kid)?;
        statement.verify(&key).map_err(bad)?;
        let claims: T = statement.claims().map_err(bad)?;
        if signed.as_ref().is_some_and(|other| *other != claims) {
            return Err(Refusal::invalid("statements", Reason::FoundingsDiffer));
        }
        signed = Some(claims);
        administrators.insert(kid);
    }
    let (found, needed) = (administrators.len(), (trust.administrators.len() / 2).saturating_add(1));
    let claims = signed
        .filter(|_| found >= needed)
        .ok_or_else(|| Refusal::invalid("statements", Reason::FoundingSigners { found, needed }))?;
    Ok((claims, administrators))
}

/// Returns the tables that the administrators have accepted.
pub(crate) fn signed_tables(trust: &TrustRoot, statements: &[String]) -> Result<TablesClaims, Refusal> {
    signed_by_majority(trust, Typ::TABLES, statements).map(|(claims, _)| claims)
}

/// Checks the seats. All names and keys must be different.
fn seats(trust: &TrustRoot, named: Vec<aegis_crypto::claims::FoundedSeat>) -> Result<Vec<SeatRecord>, Refusal> {
    let mut seats: Vec<SeatRecord> = Vec::new();
    for seat in named {
        let name = seat.name.parse();
        let name = name
            .map_err(|error: crate::types::ids::IdError| Refusal::invalid("seats", Reason::Said(error.to_string())))?;
        if seats.iter().any(|other| other.name == name) {
            return Err(Refusal::SeatExists { name });
        }
        let key = seat.public_key.public_key();
        let shared = seats.iter().find(|other| other.public_key == seat.public_key);
        let holder = shared.map(|other| Reason::KeyOfSeat(other.name.clone())).or_else(|| trust.authority_of(key));
        if let Some(holder) = holder {
            let kid = key.kid();
            return Err(Refusal::SeatKeyInUse { kid, holder });
        }
        seats.push(SeatRecord { name, public_key: seat.public_key });
    }
    Ok(seats)
}

/// Returns the first closing that a committee would certify if administrators appointed it now: the first uncertified
/// closing or, in a cluster without a committee, the first closing after the rounds that are repeated.
pub(crate) fn founded_since(
    archive: &dyn Archive,
    core: &CoreRecord,
    has_committee: bool,
) -> Result<Ordinal, ArchiveError> {
    if has_committee {
        return first_uncertified(archive);
    }
    let mut counts = Status::ALL.into_iter().zip(core.statuses);
    let voting = counts.find(|(status, _)| *status == Status::Voting);
    let open = voting.map_or(0, |(_, open)| open);
    Ok(Ordinal(core.closings.saturating_add(open)).next())
}

/// Returns the number of the first closing without a certificate, which may not have happened yet.
pub(crate) fn first_uncertified(archive: &dyn Archive) -> Result<Ordinal, ArchiveError> {
    let mut first = None;
    archive.scan(Table::Uncertified, &[], None, ScanOrder::Ascending, &mut |row_key, _| {
        first = <[u8; 8]>::try_from(row_key).ok().map(u64::from_be_bytes);
        std::ops::ControlFlow::Break(())
    })?;
    let closings = CoreRecord::read(archive, ())?.unwrap_or_default().closings;
    Ok(first.map_or(Ordinal(closings).next(), Ordinal))
}

pub(crate) const FOUND: OperationSpec = OperationSpec::without_input(
    Level::Two,
    "found_committee",
    "POST /committee/founding",
    AuthorizedGroup::Administrator,
    AfterRestore::Reported,
    &["Appoint a committee"],
);

impl Ledger {
    /// Appoints the committee that administrators have founded, if their statements match the present state.
    pub(crate) fn found_committee(&mut self, tx: &mut Transaction<'_>, statements: &[String]) -> CommandResult {
        let newest = self.committee.as_ref().map_or(0, |newest| newest.epoch);
        let is_first = self.committee.is_none();
        let stored = self.split_statements(statements);
        let founding = Founding::verify(&self.trust, &stored.statements)?;
        if !stored.tables.is_empty() {
            signed_tables(&self.trust, &stored.tables)?;
        }
        if self.lacks_statements(tx, &founding.committee)? {
            let tables = Vec::new();
            let epoch = founding.committee.epoch;
            tx.put(epoch, &FoundingRecord { tables, ..stored });
            return Ok(Receipt::Done);
        }
        let since = founded_since(tx.before, &self.core, !is_first)?;
        let record = founding.committee;
        for (field, signed, expected) in [
            ("incarnation", founding.incarnation, self.core.incarnation),
            ("epoch", record.epoch, newest.saturating_add(1)),
            ("since", record.since.0, since.0),
        ] {
            if signed != expected {
                return Err(Refusal::mismatch(field, signed, expected).into());
            }
        }
        tx.put(record.epoch, &record);
        if self.core.level.compares_tables() {
            tx.put(record.epoch, &stored);
        }
        if self.core.level.announces_foundings() {
            let epoch = record.epoch;
            self.add_event(tx, EventKind::CommitteeFounded { epoch });
        }
        self.committee = Some(record);
        if is_first {
            self.certified_from = since;
            self.repeat_undecided_rounds(tx)?;
        }
        self.discard_signing_key(tx);
        self.repeat_secret_votes(tx)?;
        Ok(Receipt::Done)
    }

    /// Separates the statements about the tables from those about the committee.
    fn split_statements(&self, statements: &[String]) -> FoundingRecord {
        let is_about_tables = |statement: &String| {
            self.core.level.compares_tables() && Jws::parse(statement, Typ::TABLES, STATEMENT_BYTES_MAX).is_ok()
        };
        let (mut tables, mut statements): (Vec<_>, Vec<_>) = statements.iter().cloned().partition(is_about_tables);
        for list in [&mut tables, &mut statements] {
            list.truncate(self.trust.administrators.len());
        }
        FoundingRecord { statements, tables }
    }

    /// Returns true if this committee was founded at a level that did not store the statements.
    fn lacks_statements(&self, tx: &Transaction<'_>, committee: &CommitteeRecord) -> Result<bool, ArchiveError> {
        Ok(self.core.level.compares_tables()
            && tx.read::<CommitteeRecord>(committee.epoch)?.as_ref() == Some(committee)
            && tx.read::<FoundingRecord>(committee.epoch)?.is_none())
    }

    /// Repeats all undecided rounds, since the new committee could not certify them.
    fn repeat_undecided_rounds(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let undecided = self
            .agenda
            .records()
            .filter_map(|record| matches!(record.status, Status::Voting | Status::Escalated).then_some(record.no));
        let undecided: Vec<_> = undecided.collect();
        for no in undecided {
            if self.agenda.voting(no).is_some() {
                self.close(tx, no, Outcome::Cancelled)?;
                // This closing comes before the first one that the committee certifies, so it needs no certificate.
                tx.remove::<UncertifiedRecord>(Ordinal(self.core.closings));
            } else {
                self.agenda.remove_proposal(tx, no);
            }
            if let Some(record) = tx.read::<ProposalRecord>(no)? {
                self.repeat_round(tx, record)?;
            }
        }
        let mut halted = Vec::new();
        ProposalRecord::each(tx.before, &[], None, |_, record: ProposalRecord| {
            halted.extend((record.status == Status::Halted).then_some(record));
            Ok(())
        })?;
        for record in halted {
            self.repeat_round(tx, record)?;
        }
        Ok(())
    }

    fn repeat_round(&mut self, tx: &mut Transaction<'_>, record: ProposalRecord) -> Result<(), ArchiveError> {
        let closed = record.closed.as_ref();
        match closed.map(|closed| closed.ordinal) {
            Some(ordinal) => self.begin_round(tx, record, ordinal, RoundCause::Replacement),
            None => Ok(()),
        }
    }
}
