//! Checks whether the ledger would refuse a proposal, before the proposal enters the log.

use crate::entry::{Command, Entry};
use crate::memory::Ledger;
use crate::refusals::Answer;
use crate::tables::{Archive, ArchiveError, Transaction, outcome_of};
use crate::types::{LedgerTime, LogIndex};

impl Entry {
    /// Returns a short entry that replaces a refused proposal in the log. It produces the same audit entry, and a retry
    /// of the request gets the same answer. Returns `None` if the proposal was not refused, or if the cluster's level
    /// does not know short entries.
    pub fn shortened(&self, refused: &Answer) -> Option<Self> {
        let Err(refusal) = &refused.outcome else {
            return None;
        };
        refused.level.shortens_refused_proposals().then(|| Self {
            principal: self.principal.clone(),
            request: self.request.clone(),
            command: Command::RefuseProposal { digest: self.command.digest(), refusal: Box::new(refusal.clone()) },
        })
    }
}

impl Ledger {
    /// Returns the answer to a proposal that the ledger would refuse in its present state. Returns `None` if the ledger
    /// would accept the proposal, if the entry is another command, or if automatic changes are due and must be applied
    /// first. Does not change the ledger.
    pub fn refusal_of(
        &self,
        archive: &dyn Archive,
        index: LogIndex,
        now: LedgerTime,
        entry: &Entry,
    ) -> Result<Option<Answer>, ArchiveError> {
        let Command::Propose { document, signature } = &entry.command else {
            return Ok(None);
        };
        if self.is_due(now) {
            return Ok(None);
        }
        let mut tx = Transaction::new(archive, index, now);
        tx.time = self.core.time.max(now);
        let prepared = self.prepare(&mut tx, &entry.principal, document, signature.as_deref());
        let refusal = outcome_of(prepared)?.err();
        Ok(refusal.map(|refusal| self.answer(&tx, Err(refusal))))
    }
}
