//! A space can require that requests follow a [rule](crate::ApprovalRuleRecord), and that they are signed. By
//! default, a requester can name any approvers, and needs only a token.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::documents::ProposalSettings;
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, Archive, ArchiveError, CommandError, CommandResult, Table, Transaction, key};
use crate::tiers::demands::Demand;
use crate::types::{AuthorizedGroup, Level, Name, SpaceId};

input! {
    /// Accept only approvals that follow a rule
    ///
    /// This applies in your own space. Requests that name their own approvers are refused, and earlier ones can no
    /// longer be used.
    RequireApprovalRules {}
}

impl Operation for RequireApprovalRules {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "require_approval_rules",
        "POST /approval-rules/require",
        AuthorizedGroup::Owner,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetApprovalRules)?;
        tx.mark(Table::RuledSpaces, key::of_space(space.as_ref()));
        Ok(Receipt::Done)
    }
}

input! {
    /// Let requests for approval name their own approvers again
    ///
    /// This undoes `require_approval_rules` in your own space.
    AllowAnyApprovers {}
}

impl Operation for AllowAnyApprovers {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "allow_any_approvers",
        "POST /approval-rules/allow-any",
        AuthorizedGroup::Owner,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetApprovalRules)?;
        tx.delete(Table::RuledSpaces, key::of_space(space.as_ref()));
        Ok(Receipt::Done)
    }
}

input! {
    /// Accept only signed requests under a rule
    ///
    /// Without a signature, whoever has or can issue an agent's token can ask in its name. This applies in your own space,
    /// to new requests.
    RequireSignedRequests {
        /// The name of the rule.
        rule: Name,
        /// Accept unsigned requests again.
        lift: bool,
    }
}

impl Operation for RequireSignedRequests {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Seven,
        "require_signed_requests",
        "POST /approval-rules/signed-requests",
        AuthorizedGroup::Owner,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = ledger.own_space(caller.by);
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SetApprovalRules)?;
        ledger.rule_in_force(space.as_ref(), &self.rule, "rule")?;
        Demand::SignedRequests.set(tx, space.as_ref(), &self.rule, !self.lift);
        Ok(Receipt::Done)
    }
}

/// Returns true if a space accepts only approvals under a rule. `None` stands for `default`.
pub fn requires_rules(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<bool, ArchiveError> {
    let mark = archive.get(Table::RuledSpaces, &key::of_space(space))?;
    Ok(mark.is_some())
}

/// Fails if a request with these settings names no rule, although its space requires one. A signer is a rule too.
pub(crate) fn check_required_rule(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    settings: &ProposalSettings,
) -> Result<(), CommandError> {
    if settings.rule.is_none() && settings.signer.is_none() && requires_rules(archive, space)? {
        Err(Refusal::violation("approval_rule", Reason::RuleRequired).into())
    } else {
        Ok(())
    }
}
