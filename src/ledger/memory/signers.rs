//! The part of the signers' state that every log entry needs. The signers themselves stay on disk.

use std::collections::BTreeMap;

use crate::tables::{
    Archive, ArchiveError, ParameterRecord, Record, SignerRecord, SignerUse, SignersStateRecord, SigningRecord,
    Transaction,
};
use crate::types::{LedgerTime, ProposalNo, SignatureId};

/// The parameter that allows signers. They stay an experiment until somebody outside the project has reviewed them.
pub const SIGNERS_PARAMETER: &str = "experiments.signers";
/// A decision that sets this parameter, to any value, replaces the signing key.
pub const SIGNING_KEY_PARAMETER: &str = "signers.new_key";
/// If the same decision sets this parameter to true, key sets list the replaced key until its signatures have expired.
pub const KEEP_OLD_KEY_PARAMETER: &str = "signers.keep_old_key";
/// The maximum number of replaced keys that stay listed.
pub(crate) const FORMER_KEYS_MAX: usize = 8;
/// The seats give up a signature after this many seconds.
pub const SIGNING_S_MAX: u64 = 3_600;

/// A proposal about a signer that has passed all checks.
pub(crate) struct AdmittedForSigner {
    pub(crate) signer_use: SignerUse,
    pub(crate) wants_key: bool,
    /// The key of the slot that the request claims, and the definition that it names.
    pub(crate) slot: Option<(Vec<u8>, ProposalNo)>,
}

/// The change that a decision about a signer makes when it is carried out.
pub(crate) enum SignerEffect {
    Store(SignerRecord),
    Begin(SigningRecord),
}

#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Signers {
    /// Whether the parameter allows signers. `None` if no decision has set it.
    pub(crate) parameter: Option<bool>,
    pub(crate) state: SignersStateRecord,
    /// The times at which the unfinished signatures were started.
    pub(crate) unfinished: BTreeMap<SignatureId, LedgerTime>,
}

impl Signers {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut signers = Self::read_settings(archive)?;
        signers.unfinished.extend(SigningRecord::all(archive)?.into_iter().map(|it| (it.id, it.started_at)));
        Ok(signers)
    }

    /// Reads everything except the unfinished signatures.
    pub(crate) fn read_settings(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        Ok(Self {
            parameter: ParameterRecord::flag(archive, SIGNERS_PARAMETER)?,
            state: SignersStateRecord::read(archive, ())?.unwrap_or_default(),
            unfinished: BTreeMap::new(),
        })
    }

    pub(crate) fn is_allowed(&self) -> bool {
        self.parameter.unwrap_or(self.state.is_allowed_at_start)
    }

    pub(crate) fn put_state(&self, tx: &mut Transaction<'_>) {
        tx.put((), &self.state);
    }

    /// Has the seats make the signing key, unless they have one.
    pub(crate) fn want_key(&mut self, tx: &mut Transaction<'_>) {
        if !std::mem::replace(&mut self.state.is_key_wanted, true) {
            self.put_state(tx);
        }
    }

    pub(crate) fn put_signing(&mut self, tx: &mut Transaction<'_>, signing: &SigningRecord) {
        self.unfinished.insert(signing.id, signing.started_at);
        tx.put(signing.id, signing);
    }

    pub(crate) fn end_signing(&mut self, tx: &mut Transaction<'_>, id: SignatureId) {
        if self.unfinished.remove(&id).is_some() {
            tx.remove::<SigningRecord>(id);
        }
    }

    /// Returns when the first unfinished signature is given up.
    pub(crate) fn next_expiry(&self, now: LedgerTime) -> Option<LedgerTime> {
        let started = self.unfinished.values();
        started.map(|started| expiry(*started, now)).min()
    }

    pub(crate) fn give_up_expired(&mut self, tx: &mut Transaction<'_>) {
        let now = tx.time;
        let expired = self.unfinished.iter().filter(|(_, started)| expiry(**started, now) <= now);
        for id in expired.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.end_signing(tx, id);
        }
    }
}

/// A signature expires at once if ledger time was set back to before its start.
fn expiry(started: LedgerTime, now: LedgerTime) -> LedgerTime {
    if started > now { now } else { started.plus_s(SIGNING_S_MAX) }
}
