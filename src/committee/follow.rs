//! Follows the local ledger. The validator verifies and counts ballots as they arrive, so at a closing it only has to
//! compare the ledger's result with its own count.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;

use aegis_crypto::Digest;
use aegis_crypto::secret::JointKey;
use aegis_ledger::{Archive, ArchiveError, Epoch, Genesis, Ordinal, Outcome, RecountError, Statement, query};
use aegis_pbft::{Request, Sequence, Value, ValueTooLong};
use thiserror::Error;

use crate::counts::Counts;
use crate::disk::{KeyUse, SafetyDisk};
use crate::error::ValidatorError;
use crate::inbox::AcceptedBallot;

/// A closing that this validator has checked.
#[derive(Debug)]
pub(crate) enum CheckedClosing {
    /// The validator's own count confirms the ledger.
    Confirmed(Request),
    /// The validator cannot confirm the closing, so it accepts no proposed result for it.
    Unconfirmed { ordinal: Ordinal, why: UnconfirmedClosing },
}

/// Why a validator cannot confirm a closing in its own ledger.
#[derive(Debug, Error)]
pub(crate) enum UnconfirmedClosing {
    #[error("a recount of the ballots does not confirm the closing")]
    Recount(#[from] RecountError),
    #[error("the closing's statement is too long")]
    Long(#[from] ValueTooLong),
    #[error("the validator has sealed other ballots with the same joint key")]
    KeyUsed,
}

/// A closing that is not certified yet.
#[derive(Clone, Debug)]
pub(crate) struct UncertifiedClosing {
    /// The request for the protocol; `None` if the validator cannot confirm the closing.
    pub(crate) request: Option<Request>,
    /// When this validator read the closing from the ledger.
    pub(crate) read_at: Instant,
}

/// Reads the ledger for a validator.
pub(crate) struct LedgerFollower {
    genesis: Arc<Genesis>,
    /// The incarnation for which the validator signs.
    incarnation: u64,
    disk: SafetyDisk,
    counts: Counts,
    /// The last closing that was read.
    last_read: Ordinal,
    /// Closings that were read and are not certified yet.
    uncertified: BTreeMap<Ordinal, UncertifiedClosing>,
}

/// New closings and certificates in the ledger.
#[derive(Debug, Default)]
pub(crate) struct LedgerChanges {
    pub(crate) closings: Vec<CheckedClosing>,
    /// Certificates that were recorded.
    pub(crate) recorded: Vec<RecordedCertificate>,
}

/// A certificate that the ledger has recorded.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RecordedCertificate {
    pub(crate) sequence: Sequence,
    /// Digest of the certified statement.
    pub(crate) digest: Digest,
    /// When this validator read the closing from the ledger.
    pub(crate) read_at: Instant,
}

impl LedgerFollower {
    /// Starts after the closing `after`.
    pub(crate) const fn new(
        genesis: Arc<Genesis>,
        incarnation: u64,
        counts: Counts,
        disk: SafetyDisk,
        after: Ordinal,
    ) -> Self {
        Self { genesis, incarnation, disk, counts, last_read: after, uncertified: BTreeMap::new() }
    }

    pub(crate) fn count(&mut self, archive: &dyn Archive, ballots: &[AcceptedBallot]) -> Result<(), ArchiveError> {
        ballots.iter().try_for_each(|ballot| self.counts.add(archive, ballot, self.last_read))
    }

    pub(crate) const fn last_read(&self) -> Ordinal {
        self.last_read
    }

    /// Returns true if all closings before `since` that the validator has read are certified.
    pub(crate) fn is_done_before(&self, since: Ordinal) -> bool {
        self.uncertified.range(..since).next().is_none()
    }

    /// Returns a closing that the validator has read and that is not certified.
    pub(crate) fn uncertified(&self, ordinal: Ordinal) -> Option<&UncertifiedClosing> {
        self.uncertified.get(&ordinal)
    }

    /// Reads the new closings up to `high` that belong to `epoch`, and the new certificates.
    pub(crate) fn read_changes(
        &mut self,
        archive: &dyn Archive,
        epoch: u64,
        high: Ordinal,
    ) -> Result<LedgerChanges, ValidatorError> {
        let core = query::core(archive)?;
        let mut changes = LedgerChanges::default();
        // Until the ledger has recorded a restore, the statements of uncertified closings name the previous incarnation.
        let is_current = core.incarnation == self.incarnation;
        while is_current && self.last_read < high && self.last_read.0 < core.closings {
            let ordinal = self.last_read.next();
            match query::epoch_of(archive, &self.genesis, ordinal)? {
                Some(Epoch::Decided(committee)) if committee.epoch == epoch => {}
                Some(_) | None => break,
            }
            let Some(statement) = query::statement(archive, &self.genesis, ordinal)? else {
                break;
            };
            changes.closings.push(self.close(archive, ordinal, &statement)?);
            self.last_read = ordinal;
        }
        self.read_certificates(archive, &mut changes)?;
        Ok(changes)
    }

    /// Finds the certificates that the ledger has recorded for the uncertified closings.
    fn read_certificates(&mut self, archive: &dyn Archive, changes: &mut LedgerChanges) -> Result<(), ArchiveError> {
        for (ordinal, uncertified) in &self.uncertified {
            // A certificate covers either the ledger's own statement about the closing, or a statement that contests
            // the closing.
            if let Some(digest) = query::certified_digest(archive, *ordinal)? {
                changes.recorded.push(RecordedCertificate {
                    sequence: Sequence(ordinal.0),
                    digest,
                    read_at: uncertified.read_at,
                });
            }
        }
        for recorded in &changes.recorded {
            self.uncertified.remove(&Ordinal(recorded.sequence.0));
        }
        Ok(())
    }

    fn close(
        &mut self,
        archive: &dyn Archive,
        ordinal: Ordinal,
        statement: &Statement,
    ) -> Result<CheckedClosing, ValidatorError> {
        let text = statement.to_canonical();
        // A quorum has already checked a certified closing. The validator reads such a closing again only after a
        // restart.
        let waiting = query::waiting(archive, ordinal)?;
        let checked = match &waiting {
            Some(_) => self.check(archive, statement)?,
            None => {
                self.counts.end_round(statement);
                Ok(())
            }
        };
        let tree_size = statement.audit_entry + 1;
        let tree_root = match waiting {
            Some(waiting) => waiting.tree_root,
            None => query::tree_root(archive, tree_size)?
                .ok_or_else(|| ArchiveError { reason: format!("closing {ordinal} is ahead of the audit log") })?,
        };
        let value = checked.and_then(|()| Ok(Value::new(&text, &[])?));
        let request = value.map(|value| Request {
            sequence: Sequence(ordinal.0),
            value,
            tree_size,
            tree_root,
            has_objection: false,
        });
        let uncertified = UncertifiedClosing { request: request.as_ref().ok().cloned(), read_at: Instant::now() };
        self.uncertified.insert(ordinal, uncertified);
        Ok(match request {
            Err(why) => CheckedClosing::Unconfirmed { ordinal, why },
            Ok(request) => CheckedClosing::Confirmed(request),
        })
    }

    /// Compares the ledger's result of a closing with this validator's own count.
    fn check(
        &mut self,
        archive: &dyn Archive,
        statement: &Statement,
    ) -> Result<Result<(), UnconfirmedClosing>, ValidatorError> {
        if statement.voting.is_none() {
            self.counts.end_round(statement);
            return Ok(Ok(()));
        }
        let count = self.counts.complete(archive, statement)?;
        let evidence = query::round_evidence(archive, statement.proposal)?;
        let recounted = match count {
            Ok(count) => query::decrypted(archive, &self.genesis, count.finish(&evidence))?,
            Err(error) => Err(error),
        };
        let checked = recounted.and_then(|recounted| {
            recounted.check(statement)?;
            recounted.timing(statement)?;
            Ok(recounted)
        });
        match checked {
            Ok(recounted) => self.seal(recounted.terms.frozen.joint_key, statement),
            Err(error) => Ok(Err(error.into())),
        }
    }

    /// Saves which ballots a statement seals. Fails if the validator has sealed others with the same joint key.
    fn seal(
        &self,
        joint_key: Option<JointKey>,
        statement: &Statement,
    ) -> Result<Result<(), UnconfirmedClosing>, ValidatorError> {
        let Some(key) = joint_key.filter(|_| statement.outcome == Outcome::Sealed) else {
            return Ok(Ok(()));
        };
        let is_first = self.disk.use_key(key, KeyUse::Seal, statement.ballots_root)?;
        Ok(is_first.then_some(()).ok_or(UnconfirmedClosing::KeyUsed))
    }
}
