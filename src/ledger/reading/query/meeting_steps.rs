//! Says which step the ledger would accept for an item of a meeting, or why the item must wait.

use serde::{Deserialize, Serialize};

use super::{ProposalView, core};
use crate::meetings::{AgendaItem, Business, MeetingRecord};
use crate::refusals::{MeetingFault, Reason, Refusal};
use crate::tables::{Archive, ArchiveError, CommandError, Transaction, outcome_of};
use crate::types::{LedgerTime, Ordinal, ProposalNo};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ItemStep {
    /// The chair opens the vote, if the quorum is present.
    Open,
    /// The chair submits a copy.
    PutAgain,
    /// A member submits the amendment again, for the newest wording of its motion.
    Move,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ItemObstacle {
    AmendmentFirst,
    /// Another amendment has passed, and the chair has yet to put the motion again.
    Overtaken,
    /// The meeting ends before the vote could.
    TooLate,
    /// The chair has cancelled the vote while everybody saw its count.
    CountSeen,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ItemSteps {
    pub next: Option<Result<ItemStep, ItemObstacle>>,
    /// Whether members can amend the motion, or the chair can change the candidates of the election.
    pub can_change: bool,
    pub takes_candidates: bool,
    pub passed_amendment: Option<ProposalNo>,
}

/// `certified_from` is the first closing that needs a certificate, if there is a committee.
pub fn item_steps(
    archive: &dyn Archive,
    record: &MeetingRecord,
    view: &ProposalView,
    certified_from: Option<Ordinal>,
    now: LedgerTime,
) -> Result<ItemSteps, ArchiveError> {
    let tx = &Transaction::reading(archive);
    let goes_on = !record.meeting.is_over(now) && !tx.is_void(&record.meeting)?;
    let Some(item) = record.item(view.record.no).filter(|_| goes_on) else {
        return Ok(ItemSteps::default());
    };
    let business = Business { tx, record, level: core(archive)?.level, certified_from };
    outcome_of(business.steps(item, view, now))?.map_err(|refusal| ArchiveError { reason: refusal.to_string() })
}

fn fault_of(checked: Result<(), CommandError>) -> Result<Option<MeetingFault>, CommandError> {
    match checked {
        Err(CommandError::Refused(Refusal::PolicyViolation { detail: Reason::Meeting(fault), .. })) => Ok(Some(*fault)),
        checked => checked.map(|()| None),
    }
}

type NextStep = Result<Option<Result<ItemStep, ItemObstacle>>, CommandError>;

impl Business<'_> {
    fn steps(&self, item: &AgendaItem, view: &ProposalView, now: LedgerTime) -> Result<ItemSteps, CommandError> {
        Ok(ItemSteps {
            next: self.next_step(item, view, now)?,
            can_change: self.can_change(item)?,
            takes_candidates: self.takes_candidates(item.proposal)?,
            passed_amendment: self.passed_amendment(item.proposal)?,
        })
    }

    fn can_change(&self, item: &AgendaItem) -> Result<bool, CommandError> {
        let no = item.proposal;
        let is_motion = item.links.motion().is_none() && self.record.admits(no);
        Ok(is_motion && self.is_unopened(no)? && self.passed_amendment(no)?.is_none())
    }

    fn newest<'i>(&'i self, item: &'i AgendaItem) -> &'i AgendaItem {
        self.record.versions(item.proposal).last().unwrap_or(item)
    }

    fn next_step(&self, item: &AgendaItem, view: &ProposalView, now: LedgerTime) -> NextStep {
        let no = item.proposal;
        let is_unopened = self.is_unopened(no)?;
        let is_undecided = is_unopened || !view.run_off.is_empty() || self.is_void(no)?;
        if !is_undecided || self.newest(item).proposal != no || !self.record.admits(no) {
            return Ok(None);
        }
        if let Some(motion) = item.links.motion().and_then(|motion| self.record.item(motion))
            && !self.can_change(motion)?
        {
            return if is_unopened { self.step_of_overtaken(self.newest(motion)) } else { Ok(None) };
        }
        let running = fault_of(self.check_last_vote_has_result())?.and(self.record.meeting.vote);
        let mut own_votes = self.record.amendments_of(no).chain([no]);
        match (is_unopened && self.passed_amendment(no)?.is_none(), running) {
            (true, None) => self.opening(view, now),
            (true, Some(_)) => Ok(None),
            (false, Some(vote)) if own_votes.any(|own| own == vote.proposal) => Ok(None),
            (false, _) => self.copying(item),
        }
    }

    fn step_of_overtaken(&self, motion: &AgendaItem) -> NextStep {
        Ok(if self.can_change(motion)? {
            Some(Ok(ItemStep::Move))
        } else {
            self.passed_amendment(motion.proposal)?.map(|_| Err(ItemObstacle::Overtaken))
        })
    }

    fn opening(&self, view: &ProposalView, now: LedgerTime) -> NextStep {
        let (meeting, no) = (&self.record.meeting, view.record.no);
        let is_noticed = self.record.is_noticed(no);
        let shortest_s = meeting.shortest_vote_s(&view.policy, is_noticed);
        let timing = meeting.check_running(now).and(meeting.check_opening(is_noticed, shortest_s, now));
        Ok(match fault_of(self.check_order_of_amendments(no))?.or(timing.err()) {
            None => Some(Ok(ItemStep::Open)),
            Some(MeetingFault::Amended(_)) => Some(Err(ItemObstacle::AmendmentFirst)),
            Some(MeetingFault::NoTimeLeft(_)) => Some(Err(ItemObstacle::TooLate)),
            Some(_) => None,
        })
    }

    fn copying(&self, item: &AgendaItem) -> NextStep {
        let no = item.proposal;
        let amended = self.passed_amendment(no)?.map(|_| no).or(item.links.amendment.and(item.links.amends));
        let wording = amended.map_or(Ok(()), |motion| self.check_takes_amendment(motion));
        Ok(match fault_of(self.check_is_only_vote(item.digest, Some(no)).and(wording))? {
            None => Some(Ok(ItemStep::PutAgain)),
            Some(MeetingFault::CountSeen(_)) => Some(Err(ItemObstacle::CountSeen)),
            Some(_) => None,
        })
    }
}
