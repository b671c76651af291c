//! Requests that are no longer signed, because somebody has revoked them or their requester was removed.
//!
//! A signature that was already made stays valid: only its verifier can refuse it. But after a change of the signing key,
//! nobody can have the request signed again.

use super::decided::{SignerDecision, refuse, signer};
use super::subject::signer_definition;
use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::documents::ProposalSettings;
use crate::memory::Ledger;
use crate::refusals::{Receipt, SignerFault};
use crate::tables::{
    AfterRestore, Archive, ArchiveError, CommandError, CommandResult, ProposalRecord, SignerUse, Table, Transaction,
    key, outcome_of,
};
use crate::types::{AuthorizedGroup, Level, Principal, ProposalNo, Role, SignatureId};

input! {
    /// Revoke a request to a signer, so that it is never signed again
    ///
    /// Each of the signer's people can do this too. A signature that was already made stays valid until its verifiers
    /// refuse it; `aegis signer certificates` writes a revocation list for SSH servers.
    RevokeRequest {
        /// The request.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
    }
}

impl Operation for RevokeRequest {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Manager),
        ..OperationSpec::new::<Self>(
            Level::Seven,
            "revoke_request",
            "POST /proposals/{id}/revocation",
            AuthorizedGroup::Author,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let record = ledger.stored_proposal(tx, self.proposal)?;
        if !is_among_people(tx, &record, caller.by)? {
            let about = PermissionSubject::Proposal(&record);
            Self::admit(ledger, tx, caller, about, SignerFault::Revoke.into())?;
        }
        if record.signer_use != Some(SignerUse::Sign) {
            return Err(refuse(SignerFault::NoRequest(record.no)));
        }
        tx.mark(Table::RevokedRequests, key::proposal(record.no));
        ledger.give_up_ended_request(tx, record.no)?;
        Ok(Receipt::Done)
    }
}

/// Returns true if a principal is one of the present people of the signer that a proposal names.
fn is_among_people(tx: &Transaction<'_>, record: &ProposalRecord, by: &Principal) -> Result<bool, ArchiveError> {
    let settings = tx.read::<ProposalSettings>(record.no)?;
    let (Principal::Agent(id), Some(named)) = (by, settings.and_then(|it| it.signer)) else {
        return Ok(false);
    };
    let Some(signer) = signer(tx.before, tx.space_of(record.no)?.as_ref(), &named.name)? else {
        return Ok(false);
    };
    let definition = signer_definition(tx.before, signer.defined_by)?;
    Ok(definition.is_some_and(|it| it.people.binary_search(id).is_ok()))
}

/// Returns true if somebody has revoked the request in this proposal.
pub fn is_revoked(archive: &dyn Archive, no: ProposalNo) -> Result<bool, ArchiveError> {
    Ok(archive.get(Table::RevokedRequests, &key::proposal(no))?.is_some())
}

impl Ledger {
    /// Fails if an approved request must no longer be signed. A message that only reports an outcome, such as the ballot of
    /// a body or the empty transaction of a refused payment, gives its requester nothing, and is still signed.
    pub(super) fn check_request_stands(
        &self,
        tx: &Transaction<'_>,
        decision: &SignerDecision,
    ) -> Result<(), CommandError> {
        let no = decision.decided.statement.proposal;
        let grants = decision.decided.is_approved() && !decision.format()?.reports_outcome();
        if !grants || !self.core.level.ends_requests_to_signers() {
            return Ok(());
        }
        if is_revoked(&tx.with_changes(), no)? {
            return Err(refuse(SignerFault::Revoked(no)));
        }
        if let Principal::Agent(id) = self.stored_proposal(tx, no)?.author
            && self.present_agent(&id).is_err()
        {
            return Err(refuse(SignerFault::RequesterRemoved(id)));
        }
        Ok(())
    }

    /// Gives up the unfinished signatures of requests that must no longer be signed.
    pub(crate) fn give_up_ended_requests(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let requests = self.signers.unfinished.keys().filter(|id| !id.is_built_in);
        for id in requests.copied().collect::<Vec<_>>() {
            self.give_up_ended_request(tx, id.proposal)?;
        }
        Ok(())
    }

    fn give_up_ended_request(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let record = self.stored_proposal(tx, no);
        let decision = record.and_then(|record| SignerDecision::of(tx, &record));
        if let Ok(decision) = outcome_of(decision)?
            && outcome_of(self.check_request_stands(tx, &decision))?.is_err()
        {
            self.signers.end_signing(tx, SignatureId::of(no));
        }
        Ok(())
    }
}
