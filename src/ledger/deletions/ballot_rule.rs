//! The rule that orders the deletion of a space's old ballots, once they are in an export.

use super::DAY_S;
use crate::authority::{Caller, Operation, OperationSpec, input};
use crate::memory::{ErasureSubject, Ledger, OldBallots};
use crate::refusals::{Reason, Receipt};
use crate::tables::{
    AfterRestore, Archive, ArchiveError, BallotRetentionRecord, BallotRule, ClosingRecord, CommandResult, IndexedRange,
    ScanOrder, Table, Transaction, key,
};
use crate::texts::{ERASURE_DELAY_S, check_days, owned_space};
use crate::types::{AuthorizedGroup, ErasureGround, LedgerTime, Level, Name, Ordinal, Principal, Role, SpaceId};

input! {
    /// Set how long the ballots of a space's decisions are kept
    ///
    /// The time begins when voting ends. Only ballots that are in a recorded export are deleted, and only after an order
    /// has been visible for seven days. Results and certificates stay. Without `days`, ballots are kept for ever.
    SetBallotRetention {
        /// The space.
        space: Name,
        /// The number of days, at least 7.
        days: Option<u32>,
    }
}

impl Operation for SetBallotRetention {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Seven,
            "set_ballot_retention",
            "POST /spaces/{id}/ballot-retention",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = owned_space::<Self>(ledger, tx, caller, &self.space, Reason::SetRetention)?;
        self.days.map(check_days).transpose()?;
        let (by, at) = (caller.by.clone(), tx.time);
        let retention = BallotRetentionRecord {
            rule: self.days.map(|days| BallotRule { days, by, at }),
            next: Ordinal(1),
            next_at: Some(tx.time),
            ..ledger.ballot_retention(space)
        };
        ledger.erasures.ballot_rules.keep(tx, retention);
        Ok(Receipt::Done)
    }
}

impl BallotRule {
    pub(super) fn keeps_until(&self, closed_at: LedgerTime) -> LedgerTime {
        closed_at.plus_s(u64::from(self.days).saturating_mul(DAY_S))
    }

    /// Returns the last closing up to `last` whose ballots may be deleted by an order that is given now, or 0.
    fn last_expiring(&self, tx: &Transaction<'_>, last: Ordinal) -> Result<Ordinal, ArchiveError> {
        let (due, mut low, mut high) = (tx.time.plus_s(ERASURE_DELAY_S), 0_u64, last.0);
        while low < high {
            let middle = low.midpoint(high).saturating_add(1);
            let closing = tx.read::<ClosingRecord>(Ordinal(middle))?;
            if closing.is_some_and(|closing| self.keeps_until(closing.at) <= due) {
                low = middle
            } else {
                high = middle.saturating_sub(1)
            }
        }
        Ok(Ordinal(low))
    }
}

impl OldBallots {
    /// Returns the keys of the order's closings from `first` on, at most `limit`.
    pub(crate) fn closings(
        &self,
        archive: &dyn Archive,
        first: Ordinal,
        limit: usize,
    ) -> Result<Vec<Vec<u8>>, ArchiveError> {
        let (from, to) = (key::number(first.max(self.first).0), key::number(self.last.next().0));
        let closings = IndexedRange::new(Table::Closings, &from, Some(&to), ScanOrder::Ascending);
        if from < to { closings.keys(archive, self.space.as_ref(), limit) } else { Ok(Vec::new()) }
    }
}

impl Ledger {
    pub(super) fn ballot_retention(&self, space: Option<SpaceId>) -> BallotRetentionRecord {
        let known = self.erasures.ballot_rules.get(&space).cloned();
        known.unwrap_or(BallotRetentionRecord {
            space,
            rule: None,
            export: None,
            decisions: 0,
            next: Ordinal(1),
            next_at: None,
        })
    }

    /// Gives one order for the ballots whose time is over in seven days. A rule does this at most once a day.
    pub(crate) fn apply_ballot_rule(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let due = self.erasures.ballot_rules.due(tx.time);
        let Some(mut retention) = due.filter(|_| self.has_index_by_space()).cloned() else {
            return Ok(());
        };
        retention.next_at = None;
        if let (Some(rule), Some(export)) = (&retention.rule, &retention.export) {
            let mut old = OldBallots {
                space: retention.space.clone(),
                first: retention.next,
                last: rule.last_expiring(tx, export.last_closing)?,
                export: export.digest,
            };
            // A second order for the same ballots would get around a suspension of the first.
            for ordered in self.erasures.open_for_ballots(&old.space) {
                if ordered.first <= old.first {
                    old.first = old.first.max(ordered.last.next())
                } else {
                    old.last = old.last.min(Ordinal(ordered.first.0.saturating_sub(1)))
                }
            }
            retention.next = old.first.max(old.last.next());
            retention.next_at = (retention.next <= export.last_closing).then(|| tx.time.plus_s(DAY_S));
            if !old.closings(tx.before, old.first, 1)?.is_empty() {
                let (subject, due) = (ErasureSubject::Ballots(old), tx.time.plus_s(ERASURE_DELAY_S));
                self.add_erasure(tx, subject, ErasureGround::Retention, Principal::System, due);
            }
        }
        self.erasures.ballot_rules.keep(tx, retention);
        Ok(())
    }
}
