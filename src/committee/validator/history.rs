//! Silences a seat if a quorum has signed another history than its tables have (ADR 52).

use aegis_ledger::{ArchiveError, Statement, query};
use aegis_storage::Store;

use super::{EpochSession, ValidatorLoop};

impl EpochSession {
    /// Compares the tables with the checkpoint and the certificates that have not been compared yet. One that is ahead
    /// of the tables shows nothing, and waits.
    fn is_contradicted(&mut self, store: &Store) -> Result<bool, ArchiveError> {
        let certificates = self.unrecorded.take_uncompared(self.follower.last_read());
        if certificates.is_empty() && self.uncompared_head.is_none() {
            return Ok(false);
        }
        let view = &store.view();
        if let Some(head) = self.uncompared_head
            && let Some(root) = query::tree_root(view, head.tree_size)?
        {
            self.uncompared_head = None;
            if root != head.tree_root {
                return Ok(true);
            }
        }
        for (ordinal, certificate) in certificates {
            let own = self.follower.uncertified(ordinal).and_then(|closing| closing.request.as_ref());
            if own.is_none_or(|own| own.value.statement() != certificate.statement())
                && let Ok(certified) = Statement::parse(certificate.statement())
                && query::is_contradicted(view, self.scope.incarnation, &certified)?
            {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

impl ValidatorLoop {
    pub(super) fn compare_history(&mut self) -> Result<(), ArchiveError> {
        if let Some(session) = &mut self.session
            && session.is_contradicted(&self.context.store)?
        {
            self.fall_silent();
        }
        Ok(())
    }

    /// Stops signing at once. The node saves this, and closes the gate.
    pub(super) fn fall_silent(&mut self) {
        self.is_contradicted = true;
        self.session = None;
        self.context.observer.diverged();
        self.context.recorder.contradicted();
        self.publish();
    }
}
