//! Scheduled actions: the ledger opens voting at a time that the author has set, and submits recurring votes again.
//!
//! The first log entry after the set time opens voting, with the policy and the agents of that moment. If voting cannot
//! open, the proposal expires, and its record keeps the reason.
//!
//! Each vote of a series is a separate proposal with the same document, so its ballots, certificate and bundle are like
//! those of any other proposal. The author has signed the document, which asks for the series; the ledger signs nothing
//! in the author's name. When one vote opens, the next one is submitted as a draft that waits for its time. Cancelling
//! that draft ends the series.

use aegis_crypto::claims::Step;
use serde::{Deserialize, Serialize};

use crate::decisions::check_ethics;
use crate::documents::{ProposalSettings, read_document_text};
use crate::memory::Ledger;
use crate::refusals::{Reason, Refusal};
use crate::tables::{ArchiveError, CommandError, ProposalRecord, Transaction, key, outcome_of, record};
use crate::types::{LedgerTime, Outcome, Principal, ProposalNo, Status};

/// The pause between the attempts to open a secret vote for which no joint key is ready.
const JOINT_KEY_PAUSE_MS: u64 = 5_000;
/// A scheduled secret vote waits at most this long for a joint key.
const JOINT_KEY_WAIT_MS_MAX: u64 = 3_600_000;

/// The results of scheduled actions on a proposal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleRecord {
    /// The reason why voting could not open at the set time.
    pub unopened: Option<Refusal>,
    /// The position of the proposal in its series, if the vote recurs.
    pub series: Option<Series>,
}

/// The position of a proposal in a series of votes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Series {
    /// The first proposal of the series.
    pub first: ProposalNo,
    /// The planned time of the first vote. The times of all others are counted from it.
    pub since: LedgerTime,
    /// The number of this vote in the series, from 1. Votes that were skipped are included.
    pub place: u32,
    /// The previous proposal.
    pub before: Option<ProposalNo>,
    /// The next proposal.
    pub next: Option<ProposalNo>,
    /// The reason why there is no next proposal, if the series ended early.
    pub ended: Option<Refusal>,
}

record!(ScheduleRecord in Schedules, "schedule", key::proposal(no: ProposalNo));

impl ProposalRecord {
    /// The time at which voting will open automatically. `None` if voting has opened, or no time is set.
    pub fn opens_at(&self) -> Option<LedgerTime> {
        let is_waiting = matches!(self.status, Status::Draft | Status::Review);
        self.next_at.filter(|_| is_waiting)
    }
}

impl ProposalSettings {
    /// Returns the number and the time of the vote that follows number `previous`, or `None` if none does.
    fn next_vote(&self, first: LedgerTime, previous: u32, now: LedgerTime) -> Option<(u32, LedgerTime)> {
        let repeats = self.repeats.as_ref()?;
        repeats.next(self.time_zone.as_ref(), first, previous, now)
    }
}

impl Ledger {
    /// Opens voting on a proposal at its set time. If that is not possible, the proposal expires.
    pub(crate) fn open_by_itself(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let Some(waiting) = self.agenda.get(no) else {
            return Ok(());
        };
        let mut record = waiting.record.clone();
        if self.waits_for_joint_key(tx, no)? {
            record.next_at = Some(tx.time.plus_ms(JOINT_KEY_PAUSE_MS));
            self.agenda.update_record(tx, record);
            return Ok(());
        }
        let (digest, planned) = (record.digest, record.next_at.unwrap_or(tx.time));
        let opened = outcome_of(self.open_scheduled(tx, record))?;
        let space = tx.space_of(no)?;
        let code = opened.as_ref().map_or_else(Refusal::code, |()| "ok");
        self.add_audit_entry(tx, "system", "open", digest, code, space);
        opened.or_else(|refusal| self.expire_unopened(tx, no, planned, refusal))
    }

    /// Ends a proposal whose voting cannot open. `planned` is the time for which the vote was planned.
    pub(crate) fn expire_unopened(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        planned: LedgerTime,
        refusal: Refusal,
    ) -> Result<(), ArchiveError> {
        // An unknown author was a guest, whose record was deleted.
        let has_author = !matches!(refusal, Refusal::AgentRemoved { .. } | Refusal::UnknownAgent { .. });
        let mut schedule = self.schedule(tx, no)?;
        schedule.unopened = Some(refusal);
        tx.put(no, &schedule);
        if has_author {
            // This vote cannot open, but the next vote of the series may be able to.
            self.continue_series(tx, no, planned)?;
        }
        self.close(tx, no, Outcome::Expired)
    }

    /// Returns true if a secret vote should open later, because other votes have just taken the keys that were ready.
    fn waits_for_joint_key(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<bool, ArchiveError> {
        let settings = tx.read::<ProposalSettings>(no)?;
        let opens_at = settings.filter(ProposalSettings::is_secret).and_then(|it| it.opens_at);
        let may_wait = opens_at.is_some_and(|at| tx.time < at.plus_ms(JOINT_KEY_WAIT_MS_MAX));
        Ok(may_wait && self.key_stock.is_allowed() && self.key_stock.next_key().is_none())
    }

    /// Opens voting if the author may still propose.
    fn open_scheduled(&mut self, tx: &mut Transaction<'_>, record: ProposalRecord) -> Result<(), CommandError> {
        if let Principal::Agent(id) = &record.author {
            self.proposer(&record.author, id)?;
        }
        self.open_voting(tx, record, None).map(drop)
    }

    fn schedule(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<ScheduleRecord, ArchiveError> {
        let schedule = tx.read::<ScheduleRecord>(no)?;
        Ok(schedule.unwrap_or_default())
    }

    /// Submits the next vote of a series. `planned` is the time for which this vote was planned.
    pub(crate) fn continue_series(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        planned: LedgerTime,
    ) -> Result<(), ArchiveError> {
        if !self.core.level.reads_settings() {
            return Ok(());
        }
        let settings = tx.read::<ProposalSettings>(no)?;
        let Some(settings) = settings.filter(|settings| settings.repeats.is_some()) else {
            return Ok(());
        };
        let mut schedule = self.schedule(tx, no)?;
        let mut series = schedule.series.unwrap_or(Series {
            first: no,
            since: planned,
            place: 1,
            before: None,
            next: None,
            ended: None,
        });
        match outcome_of(self.submit_next(tx, no, &series, &settings))? {
            Ok(next) => series.next = next,
            Err(refusal) => series.ended = Some(refusal),
        }
        schedule.series = Some(series);
        tx.put(no, &schedule);
        Ok(())
    }

    /// Submits the document of a proposal again, as a draft. Returns `None` if the series is over.
    fn submit_next(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        series: &Series,
        settings: &ProposalSettings,
    ) -> Result<Option<ProposalNo>, CommandError> {
        let Some((place, opens_at)) = settings.next_vote(series.since, series.place, tx.time) else {
            return Ok(None);
        };
        let before = self.agenda.get(no).map(|open| open.record.clone());
        let before = before.ok_or_else(|| ArchiveError { reason: format!("{no} recurs and is not open") })?;
        let (text, document) = read_document_text(tx, no)?;
        let policy = self.policy_in(document.space.as_ref(), before.category);
        check_ethics(policy, &document, &text, self.core.level)?;
        self.check_threshold(&document, policy)?;
        if let Some(repeats) = &settings.repeats {
            // A new policy may have a voting period that is longer than the interval.
            repeats.check(&document, policy, series.since)?;
        }
        let space = document.space.as_ref().and_then(|id| self.spaces.get(id)).cloned();
        if let Some(space) = &space {
            // The limit of undecided proposals is not checked again. Otherwise other proposals could end the series.
            space.check_room(text.len())?;
        }
        let record = ProposalRecord {
            no: ProposalNo(self.core.proposals.saturating_add(1)),
            created_at: tx.time,
            status: Status::Draft,
            round: 1,
            frozen: None,
            closing_since: None,
            next_at: Some(opens_at),
            ..before
        };
        self.enter_proposal(tx, &record, &text, space, settings);
        tx.put(record.no, &record);
        let series = Some(Series { place, before: Some(no), next: None, ended: None, ..series.clone() });
        let unopened = None;
        tx.put(record.no, &ScheduleRecord { unopened, series });
        let space = tx.space_of(record.no)?;
        self.add_audit_entry(tx, "system", "propose", record.digest, "ok", space);
        Ok(Some(record.no))
    }

    /// Fails if a vote of a series would open before its set time while the previous vote is still open. Without this
    /// check an author could open all votes of a series at once.
    pub(crate) fn check_turn(&self, tx: &Transaction<'_>, record: &ProposalRecord) -> Result<(), CommandError> {
        let Some(until) = record.opens_at().filter(|opens_at| *opens_at > tx.time) else {
            return Ok(());
        };
        let series = self.schedule(tx, record.no)?.series;
        let before = series.and_then(|series| self.agenda.get(series.before?));
        if before.is_none_or(|before| before.record.status != Status::Voting) {
            return Ok(());
        }
        Err(Refusal::TooEarly { proposal: record.no, action: Reason::Stepped(Step::Open), until }.into())
    }

    /// Sets a new time for the next vote of a series if it was submitted while clocks were ahead. Without a new time,
    /// the series would pause until ledger time reaches the wrong one.
    pub(crate) fn reschedule_next_vote(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
    ) -> Result<(), ArchiveError> {
        let no = record.no;
        let mut schedule = self.schedule(tx, no)?;
        let Some(series) = schedule.series.as_mut().filter(|_| record.created_at > tx.time) else {
            return Ok(());
        };
        let before = match series.before {
            Some(before) => self.schedule(tx, before)?.series,
            None => None,
        };
        let settings = tx.read::<ProposalSettings>(no)?;
        series.since = series.since.min(tx.time);
        let next = before.zip(settings);
        let next = next.and_then(|(before, settings)| settings.next_vote(series.since, before.place, tx.time));
        if let Some((place, opens_at)) = next {
            series.place = place;
            record.next_at = Some(opens_at);
            tx.put(no, &schedule);
            self.agenda.update_record(tx, record);
        }
        Ok(())
    }
}
