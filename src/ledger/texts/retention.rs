//! Rules that erase the texts of a space's proposals some time after the decision.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::{ErasureSubject, Ledger, RetentionRecord};
use crate::people::unknown;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, ArchiveError, ClosedVoting, ClosingRecord, CommandError, CommandResult, ProposalRecord, Transaction,
};
use crate::texts::{ERASURE_DELAY_S, is_document_erased};
use crate::types::{
    AuthorizedGroup, Category, DEFAULT_SPACE, ErasureGround, LedgerTime, Level, Name, Ordinal, Principal, Role, SpaceId,
};

const DAY_S: u64 = 86_400;
/// The shortest time for which a rule keeps texts, in days. Until then the order to erase them is visible.
const DAYS_MIN: u32 = 7;
/// How many closings a log entry compares with the rules.
const CLOSINGS_PER_ENTRY: usize = 64;

input! {
    /// Set how long the texts of a space's proposals are kept
    ///
    /// The time begins when voting ends. Afterwards the texts are erased like by `erase_proposal`. The rule also applies to
    /// past decisions. Without `days`, texts are kept for ever.
    SetRetention {
        /// The space.
        space: Name,
        /// The category of the proposals.
        category: Category,
        /// The number of days, at least 7.
        days: Option<u32>,
    }
}

impl Operation for SetRetention {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Four,
            "set_retention",
            "POST /spaces/{id}/retention",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { space: name, category, days } = self;
        let found = owned_space::<Self>(ledger, tx, caller, &name, Reason::SetRetention)?;
        let Some(days) = days else {
            ledger.erasures.end_rule(tx, found.as_ref(), category);
            return Ok(Receipt::Done);
        };
        check_days(days)?;
        let rule = RetentionRecord {
            space: found,
            category,
            days,
            by: caller.by.clone(),
            at: tx.time,
            next: Ordinal(1),
            next_at: tx.time,
        };
        ledger.erasures.keep_rule(tx, rule);
        Ok(Receipt::Done)
    }
}

/// Returns the space with this name, or `None` for `default`. Fails unless the caller may carry out `O` in it.
pub(crate) fn owned_space<O: Operation>(
    ledger: &Ledger,
    tx: &mut Transaction<'_>,
    caller: Caller<'_>,
    name: &Name,
    refused: Reason,
) -> Result<Option<SpaceId>, CommandError> {
    let found = ledger.spaces.named(name).map(|space| space.id.clone());
    let is_known = found.is_some() || name.as_str() == DEFAULT_SPACE;
    let about = if is_known { PermissionSubject::Space(found.as_ref()) } else { PermissionSubject::Nothing };
    O::admit(ledger, tx, caller, about, refused)?;
    if !is_known {
        return Err(unknown(name).into());
    }
    if let Some(space) = &found {
        tx.record_space(space);
    }
    Ok(found)
}

pub(crate) fn check_days(days: u32) -> Result<(), Refusal> {
    let (found, least, most) = (days.into(), DAYS_MIN.into(), u64::from(u32::MAX));
    if days < DAYS_MIN { Err(Refusal::invalid("days", Reason::Figure { found, least, most })) } else { Ok(()) }
}

impl Ledger {
    /// Orders the erasure of texts whose time is over in seven days, so that everybody can still see and suspend the order.
    pub(crate) fn apply_retention(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let Some(mut rule) = self.erasures.rule_due(tx.time).cloned() else {
            return Ok(());
        };
        for _ in 0..CLOSINGS_PER_ENTRY {
            let closing = tx.read::<ClosingRecord>(rule.next)?;
            // A later closing has a later time.
            let Some(closing) = closing else {
                rule.next_at = kept_until(&rule, tx.time).max(tx.time.plus_s(DAY_S));
                break;
            };
            rule.next_at = kept_until(&rule, closing.at);
            if rule.next_at > tx.time {
                break;
            }
            self.order_by_rule(tx, &rule, &closing)?;
            rule.next = rule.next.next();
        }
        self.erasures.keep_rule(tx, rule);
        Ok(())
    }

    /// Orders the erasure of a proposal's texts if the rule applies to the proposal, and this is its last closing.
    fn order_by_rule(
        &mut self,
        tx: &mut Transaction<'_>,
        rule: &RetentionRecord,
        closing: &ClosingRecord,
    ) -> Result<(), ArchiveError> {
        let no = closing.proposal;
        let record = tx.read::<ProposalRecord>(no)?;
        let Some(record) = record.filter(|record| record.category == rule.category) else {
            return Ok(());
        };
        let is_last = |last: &ClosedVoting| last.ordinal == rule.next;
        let subject = ErasureSubject::Proposal(no);
        if !record.closed.as_ref().is_some_and(is_last)
            || tx.space_of(no)? != rule.space
            || self.erasures.open_for(&subject).is_some()
            || is_document_erased(tx.before, &record)?
        {
            return Ok(());
        }
        let kept = closing.at.plus_s(u64::from(rule.days).saturating_mul(DAY_S));
        let due = kept.max(tx.time.plus_s(ERASURE_DELAY_S));
        self.add_erasure(tx, subject, ErasureGround::Retention, Principal::System, due);
        Ok(())
    }
}

/// The time at which a rule orders the erasure of texts if voting ended at `closed_at`.
fn kept_until(rule: &RetentionRecord, closed_at: LedgerTime) -> LedgerTime {
    let kept_s = u64::from(rule.days).saturating_mul(DAY_S);
    closed_at.plus_s(kept_s.saturating_sub(ERASURE_DELAY_S))
}
