//! Checks the settings of a new proposal against its document, its policy and the present time.

use crate::documents::{AnswerVisibility, Deadline, Document, INTERVAL_MAX, ProposalSettings, REPEATS_MAX, Repeats};
use crate::refusals::{Reason, Refusal, ZoneFault};
use crate::rules::Policy;
use crate::types::LedgerTime;

/// The longest time until a scheduled opening, in seconds: one year.
const OPENS_WITHIN_S: u64 = 366 * 86_400;

impl ProposalSettings {
    /// Fails if a setting does not fit the document, the policy or the present time.
    pub(super) fn check(&self, document: &Document, policy: &Policy, now: LedgerTime) -> Result<(), Refusal> {
        if let Some(repeats) = &self.repeats {
            repeats.check(document, policy, self.opens_at.unwrap_or(now))?;
            if self.use_until.is_some() {
                let reason = Reason::RecursWithUseUntil;
                return Err(Refusal::invalid("metadata.aegis.use_until", reason));
            }
        }
        self.check_time_zone()
            .map_err(|fault| Refusal::invalid("metadata.aegis.time_zone", Reason::TimeZone(fault)))?;
        if self.results != AnswerVisibility::Always && document.is_approval() {
            let reason = Reason::ApproversAreShown;
            return Err(Refusal::invalid("metadata.aegis.results", reason));
        }
        if self.use_until.is_some_and(|until| until <= now) {
            let reason = Reason::Passed { now };
            return Err(Refusal::invalid("metadata.aegis.use_until", reason));
        }
        let Some(opens_at) = self.opens_at else {
            return Ok(());
        };
        let latest = now.plus_s(OPENS_WITHIN_S);
        let reason = if document.open {
            Reason::OpensAtOnce
        } else if opens_at <= now {
            Reason::Passed { now }
        } else if opens_at > latest {
            Reason::OpensTooLate { latest }
        } else {
            return Ok(());
        };
        Err(Refusal::invalid("metadata.aegis.opens_at", reason))
    }

    fn check_time_zone(&self) -> Result<(), ZoneFault> {
        match (&self.time_zone, &self.repeats) {
            (None, _) => Ok(()),
            (Some(zone), Some(repeats)) if repeats.every.is_of_calendar() => zone.check(),
            (Some(_), _) => Err(ZoneFault::Unused),
        }
    }
}

impl Repeats {
    /// Fails if a document cannot recur like this. `first` is the time of the first opening.
    pub(crate) fn check(&self, document: &Document, policy: &Policy, first: LedgerTime) -> Result<(), Refusal> {
        let lasts_s = match document.deadline {
            Deadline::At(_) => None,
            Deadline::After(lasts_s) => Some(lasts_s),
            Deadline::Policy => Some(policy.voting_period_s),
        };
        let most = self.every.after(first, REPEATS_MAX, None);
        let is_bounded = match (self.times, self.until) {
            (Some(times), None) => (2..=REPEATS_MAX).contains(&times),
            (None, Some(until)) => until > first && most.is_none_or(|most| until < most),
            _ => false,
        };
        let reason = match lasts_s {
            _ if !document.is_question() => Reason::OnlyDecisionsRecur,
            None => Reason::RecursWithoutDeadline,
            _ if !(1..=INTERVAL_MAX).contains(&self.every.count()) => {
                Reason::Figure { found: self.every.count().into(), least: 1, most: INTERVAL_MAX.into() }
            }
            _ if !is_bounded => Reason::RecursWithoutEnd { max: REPEATS_MAX },
            Some(lasts_s) if lasts_s > self.every.least_s() => {
                Reason::RecursTooSoon { lasts_s, every_s: self.every.least_s() }
            }
            _ => return Ok(()),
        };
        Err(Refusal::invalid("metadata.aegis.repeats", reason))
    }
}
