//! Fixed checks of a proposal. Each warning names its evidence, so that a reader can check it.

mod list;
mod novelty;
mod terms;

use aegis_answers::advice::{AdviceWarning, ReportedResult, WarningKind};
use aegis_ledger::{Archive, ArchiveError, LedgerTime, Outcome, query};

use crate::history::{ComparedProposal, SpaceHistory, approved_by};
use crate::json::quoted;
use crate::precedents::{PRECEDENTS_MAX, Rollbacks, precedent};
use list::WarningList;

/// A rejection is reported for 30 days.
const REJECTION_MS: u64 = 30 * 24 * 3_600 * 1_000;

/// A proposal, and everything that it is checked against.
pub(crate) struct WarningChecks<'a> {
    pub(crate) archive: &'a dyn Archive,
    pub(crate) subject: &'a ComparedProposal,
    pub(crate) history: &'a SpaceHistory,
    /// The similar proposals, most similar first.
    pub(crate) similar: &'a [&'a ComparedProposal],
    /// The request with which the subject's action was compared.
    pub(crate) last_approved: Option<&'a ComparedProposal>,
    pub(crate) rollbacks: &'a Rollbacks,
    pub(crate) now: LedgerTime,
}

impl WarningChecks<'_> {
    pub(crate) fn run(&self) -> Result<Vec<AdviceWarning>, ArchiveError> {
        let mut found = WarningList::default();
        if !self.subject.is_erased() {
            self.check_precedents(&mut found)?;
            novelty::check(self.subject, self.history, &mut found);
            terms::check_approvals(self.subject, self.last_approved, &mut found);
            terms::check_choices(self.subject, self.history, &mut found);
        }
        terms::check_policies(self.archive, &self.subject.record, &mut found)?;
        Ok(found.0)
    }

    /// Checks the decided proposals from the most similar one on, until three that the same people have approved. So an
    /// author cannot push a failure out of sight with copies that a friend approves, or on which nobody votes.
    fn check_precedents(&self, found: &mut WarningList) -> Result<(), ArchiveError> {
        let (mut checked, mut accepted) = (Vec::new(), 0);
        for &other in self.similar {
            if accepted == PRECEDENTS_MAX {
                break;
            }
            if matches!(other.outcome(), Some(Outcome::Approved | Outcome::Rejected)) {
                accepted += usize::from(self.history.is_accepted(other.no()));
                checked.push(other);
            }
        }
        let is_new = |last: &&ComparedProposal| checked.iter().all(|it| it.no() != last.no());
        checked.extend(self.last_approved.filter(is_new));
        for other in checked {
            let (no, fate) = (other.no(), precedent(self.archive, other, self.rollbacks)?);
            if let Some(report) = fate.report.filter(|it| it.result == ReportedResult::Failed) {
                let text = format!("The similar {no} failed: {}", quoted(&report.text));
                found.add(WarningKind::PrecedentFailed, Some(no), text);
            }
            if let Some(by) = fate.rolled_back_by {
                let text = format!("The similar {no} was rolled back by {by}.");
                found.add(WarningKind::PrecedentRolledBack, Some(no), text);
            }
            if self.was_rejected_lately(other)? {
                let text = format!("The similar {no} was rejected in the last 30 days.");
                found.add(WarningKind::PrecedentRejected, Some(no), text);
            }
        }
        Ok(())
    }

    fn was_rejected_lately(&self, other: &ComparedProposal) -> Result<bool, ArchiveError> {
        let closed = other.record.closed.as_ref();
        let is_recent = closed.is_some_and(|it| self.now.since_ms(it.at) <= REJECTION_MS);
        if !is_recent || other.outcome() != Some(Outcome::Rejected) {
            return Ok(false);
        }
        // A request also ends as rejected if nobody answers it.
        let Some(request) = query::approval(self.archive, other.no())? else {
            return Ok(true);
        };
        // A refusal no longer warns once its author has approved a similar request.
        let mut refusing = request.refused_by;
        for later in self.similar.iter().filter(|it| it.no() > other.no() && it.is_approved()) {
            let approving = approved_by(self.archive, later.no())?;
            refusing.retain(|id| !approving.contains(id));
        }
        Ok(!refusing.is_empty())
    }
}
