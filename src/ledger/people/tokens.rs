//! Bearer tokens. They belong to agents, or to operators and readers who are no agents and cannot vote.

use aegis_crypto::Digest;

use crate::authority::{OperationSpec, PermissionSubject};
use crate::memory::Ledger;
use crate::people::agents::check_name;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, CommandResult, Record, TokenGrant, TokenHolder, TokenRecord, Transaction};
use crate::types::{AuthorizedGroup, Level, Principal, Role, TokenNo};

pub(crate) const ISSUE: OperationSpec = OperationSpec {
    role: Some(Role::Owner),
    ..OperationSpec::without_input(
        Level::One,
        "issue_token",
        "POST /tokens",
        AuthorizedGroup::Administrator,
        AfterRestore::Harmless,
        &["Issue a token"],
    )
};
pub(crate) const REVOKE: OperationSpec = OperationSpec {
    role: Some(Role::Owner),
    ..OperationSpec::without_input(
        Level::One,
        "revoke_token",
        "DELETE /tokens/{id}",
        AuthorizedGroup::Administrator,
        AfterRestore::Repeated,
        &["Revoke a token"],
    )
};

impl TokenGrant {
    const fn about(&self) -> PermissionSubject<'_> {
        match &self.holder {
            TokenHolder::Agent(agent) => PermissionSubject::Agent(agent),
            TokenHolder::Role(_) => PermissionSubject::Nothing,
        }
    }
}

impl Ledger {
    pub(crate) fn issue_token(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        grant: TokenGrant,
        secret: Digest,
    ) -> CommandResult {
        self.require(tx, principal, &ISSUE, grant.about(), Reason::IssueTokens)?;
        if let TokenHolder::Agent(agent) = &grant.holder {
            self.present_agent(agent)?;
            self.record_space_of(tx, agent);
        }
        if let Some(name) = &grant.name {
            check_name(name)?;
        }
        if grant.expires_at.is_some_and(|end| end <= tx.time) {
            let reason = Reason::Passed { now: tx.time };
            return Err(Refusal::invalid("expires_at", reason).into());
        }
        let no = TokenNo(self.core.tokens.saturating_add(1));
        self.core.tokens = no.0;
        let record = TokenRecord { grant, secret, issued_at: tx.time, revoked_at: None };
        tx.put(no, &record);
        Ok(Receipt::Token(no))
    }

    /// Revokes a bearer token. Revoking it again changes nothing.
    pub(crate) fn revoke_token(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        token: TokenNo,
    ) -> CommandResult {
        let record = TokenRecord::read(tx.before, token)?;
        let about = record.as_ref().map_or(PermissionSubject::Nothing, |record| record.grant.about());
        self.require(tx, principal, &REVOKE, about, Reason::EndTokens)?;
        let mut record = record.ok_or(Refusal::UnknownToken { token })?;
        record.revoked_at = record.revoked_at.or(Some(tx.time));
        tx.put(token, &record);
        Ok(Receipt::Done)
    }
}
