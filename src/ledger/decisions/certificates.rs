//! Recording certificates. A closing is certified once a quorum of its committee has signed the ledger's own statement
//! about it.

use aegis_crypto::Certificate;

use crate::authority::forbidden;
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    Archive, ArchiveError, Change, ClosingRecord, CommandError, CommandResult, CommitteeRecord, Epoch, OmissionsRecord,
    OmittedBallot, ProposalRecord, Record, Statement, Table, Transaction, UncertifiedRecord, epochs, key,
    objections_digest, statement,
};
use crate::types::{Ordinal, Outcome, Principal, ProposalType, RoundCause};

/// The maximum number of characters of a value that a refusal quotes.
const QUOTED_CHARS_MAX: usize = 80;

impl Ledger {
    /// Records the certificate of a closing. Only the first certificate is stored; another valid one, which may have
    /// other signers, changes nothing. The omitted ballots of a contested closing can be added later than the
    /// certificate, which contains their digest.
    ///
    /// The closing always belongs to an earlier log entry: the committee can sign a closing only after its audit entry
    /// exists. Therefore the data are read without the changes of the present log entry.
    pub(crate) fn record_certificate(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        ordinal: Ordinal,
        envelope: String,
        omitted: Vec<OmittedBallot>,
    ) -> CommandResult {
        if *principal != Principal::System {
            return Err(forbidden(principal, Reason::RecordCertificate).into());
        }
        if self.committee.is_none() {
            return Err(Refusal::NoCommittee.into());
        }
        let closing = ClosingRecord::read(tx.before, ordinal)?.ok_or(Refusal::UnknownClosing { ordinal })?;
        let recorded = tx.before.get(Table::Certificates, &key::closing(ordinal))?;
        if recorded.as_deref() == Some(envelope.as_bytes()) && omitted.is_empty() {
            return Ok(Receipt::Done);
        }
        // The closing's other rows may be gone, and the omitted ballots must not come back.
        if self.spaces.is_deleted(tx.space_of(closing.proposal)?.as_ref())
            && tx.read::<UncertifiedRecord>(ordinal)?.is_none()
        {
            return Ok(Receipt::Done);
        }
        // A closing that has a certificate can no longer be contested.
        let may_contest = recorded.is_none() && is_contestable(tx.before, &closing)?;
        let statement = self.check_certificate(tx.before, ordinal, &envelope, may_contest)?;
        store_omissions(tx, &statement, omitted)?;
        if recorded.is_some() {
            return Ok(Receipt::Done);
        }

        tx.changes.push(Change {
            table: Table::Certificates,
            key: key::closing(ordinal),
            value: Some(envelope.into_bytes()),
        });
        let waiting = UncertifiedRecord::read(tx.before, ordinal)?;
        if waiting.is_some_and(|waiting| waiting.change.is_some()) {
            self.core.changes_waiting = self.core.changes_waiting.saturating_sub(1);
        }
        tx.remove::<UncertifiedRecord>(ordinal);
        self.core.certified = self.core.certified.saturating_add(1);
        let outcome = statement.outcome;
        if let Some(next) = statement.next_committee {
            let record = CommitteeRecord { epoch: next.epoch, since: ordinal.next(), seats: next.seats };
            tx.put(record.epoch, &record);
            self.committee = Some(record);
        }
        self.certified(tx, ordinal, closing, outcome)?;
        Ok(Receipt::Done)
    }

    /// Verifies a certificate, and returns the statement that it certifies: the ledger's own statement about the
    /// closing, or the one that contests it.
    fn check_certificate(
        &self,
        archive: &dyn Archive,
        ordinal: Ordinal,
        envelope: &str,
        may_contest: bool,
    ) -> Result<Statement, CommandError> {
        let bad = |reason| CommandError::from(Refusal::BadCertificate { ordinal, reason });
        let unverified = Certificate::parse(envelope.as_bytes()).map_err(|error| bad(error.into()))?;
        let record = match epochs::of_ordinal(archive, &self.trust, ordinal)? {
            Some(Epoch::Decided(record)) => record,
            Some(Epoch::Undecided { until }) => {
                return Err(bad(Reason::EpochUndecided(until)));
            }
            None => return Err(Refusal::NoCommittee.into()),
        };
        let committee =
            record.committee().map_err(|error| ArchiveError { reason: format!("epoch {}: {error}", record.epoch) })?;
        let certificate = unverified.verify_with(&committee, &self.signatures).map_err(|error| bad(error.into()))?;
        if certificate.sequence() != ordinal.0 {
            return Err(bad(Reason::OtherClosing(certificate.sequence())));
        }
        let statement = statement::statement(archive, &self.trust, ordinal)?.ok_or_else(|| ArchiveError {
            reason: format!("closing {ordinal} has no statement although its epoch is decided"),
        })?;
        if statement.to_canonical() == certificate.statement() {
            return Ok(statement);
        }
        let statement = match Statement::parse(certificate.statement()) {
            Ok(Statement { outcome: Outcome::Contested, objections: Some(objections), .. }) if may_contest => {
                statement.contested(objections)
            }
            _ => statement,
        };
        match statement.differs_from(certificate.statement()) {
            None => Ok(statement),
            Some(difference) => Err(Refusal::CertificateMismatch {
                ordinal,
                field: quoted(&difference.field),
                certified: quoted(&difference.found),
                expected: quoted(&difference.expected),
            }
            .into()),
        }
    }

    /// Starts the consequences of a certified closing, if it is the proposal's last closing.
    fn certified(
        &mut self,
        tx: &mut Transaction<'_>,
        ordinal: Ordinal,
        mut closing: ClosingRecord,
        outcome: Outcome,
    ) -> Result<(), ArchiveError> {
        let mut record = tx
            .read::<ProposalRecord>(closing.proposal)?
            .ok_or_else(|| ArchiveError { reason: format!("closing {ordinal} has no proposal") })?;
        let time = tx.time;
        let last = record.closed.as_mut();
        let Some(closed) = last.filter(|closed| closed.ordinal == ordinal) else {
            return Ok(());
        };
        closed.certified_at = Some(time);
        closed.outcome = outcome;
        if outcome == Outcome::Contested {
            closing.outcome = outcome;
            tx.put(ordinal, &closing);
            if record.kind == ProposalType::Approval {
                // A contested approval is cancelled and not voted on again, since the omitted ballot may be a refusal.
                return self.close_again(tx, record, Outcome::Cancelled, None);
            }
            return self.begin_round(tx, record, ordinal, RoundCause::Replacement);
        }
        tx.put(closing.proposal, &record);
        // The seats decrypt the ballots now. After a restore or a founding, the vote is repeated instead.
        if outcome == Outcome::Sealed && record.next_at.is_none() {
            return Ok(());
        }
        self.follow_closing(tx, record, ordinal, &closing, true)
    }
}

/// Stores the omitted ballots of a contested closing, if they match the digest in its statement.
fn store_omissions(
    tx: &mut Transaction<'_>,
    statement: &Statement,
    ballots: Vec<OmittedBallot>,
) -> Result<(), Refusal> {
    if ballots.is_empty() {
        return Ok(());
    }
    let shown = ballots.iter().map(|ballot| (ballot.seat, ballot.jws.as_str()));
    let digest = objections_digest(shown);
    if statement.objections != Some(digest) {
        let ordinal = statement.ordinal;
        let reason = Reason::OtherOmissions(ballots.len());
        return Err(Refusal::BadCertificate { ordinal, reason });
    }
    let record = OmissionsRecord { ballots };
    tx.put(statement.ordinal, &record);
    Ok(())
}

/// Returns true if the committee can contest the closing.
fn is_contestable(archive: &dyn Archive, closing: &ClosingRecord) -> Result<bool, ArchiveError> {
    let proposal = ProposalRecord::read(archive, closing.proposal)?;
    let frozen = proposal.and_then(|proposal| proposal.frozen);
    Ok(closing.is_contestable(frozen.as_ref()))
}

fn quoted(text: &str) -> String {
    text.chars().take(QUOTED_CHARS_MAX).collect()
}
