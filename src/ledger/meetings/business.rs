//! The order of a meeting's business. The ledger applies these rules to acts, and queries ask them in advance.

use aegis_crypto::Digest;

use super::tables::MeetingRecord;
use crate::documents::{AnswerVisibility, ProposalSettings};
use crate::memory::Ledger;
use crate::refusals::{MeetingFault, Refusal};
use crate::tables::{ClosingRecord, CommandError, ProposalRecord, Tally, Transaction};
use crate::types::{Level, Ordinal, Outcome, ProposalNo, Status};

pub(crate) struct Business<'a> {
    pub(crate) tx: &'a Transaction<'a>,
    pub(crate) record: &'a MeetingRecord,
    pub(crate) level: Level,
    /// The first closing that needs a certificate. `None` without a committee.
    pub(crate) certified_from: Option<Ordinal>,
}

impl Ledger {
    pub(super) fn business<'a>(&self, tx: &'a Transaction<'a>, record: &'a MeetingRecord) -> Business<'a> {
        let certified_from = self.committee.is_some().then_some(self.certified_from);
        Business { tx, record, level: self.core.level, certified_from }
    }
}

impl Business<'_> {
    fn proposal(&self, no: ProposalNo) -> Result<ProposalRecord, CommandError> {
        Ok(self.tx.read(no)?.ok_or_else(|| Refusal::unknown_proposal(no))?)
    }

    pub(crate) fn is_unopened(&self, no: ProposalNo) -> Result<bool, CommandError> {
        Ok(matches!(self.proposal(no)?.status, Status::Draft | Status::Review))
    }

    /// Returns the outcome of a vote once the committee can no longer contest it.
    pub(crate) fn result_of(&self, no: ProposalNo) -> Result<Option<Outcome>, CommandError> {
        let record = self.proposal(no)?;
        Ok(record.closed.as_ref().filter(|_| !self.awaits_certificate(&record)).map(|closed| closed.outcome))
    }

    fn awaits_certificate(&self, record: &ProposalRecord) -> bool {
        self.certified_from.is_some_and(|first| record.awaits_certificate(first))
    }

    /// Returns true if a vote has decided nothing, so that another one can take its place.
    pub(crate) fn is_void(&self, no: ProposalNo) -> Result<bool, CommandError> {
        Ok(self.proposal(no)?.status == Status::Cancelled || self.lacks_quorum(no)?)
    }

    fn lacks_quorum(&self, no: ProposalNo) -> Result<bool, CommandError> {
        let record = self.proposal(no)?;
        let is_final = record.status == Status::NoQuorum && !self.awaits_certificate(&record);
        Ok(self.level.repeats_items_without_quorum() && is_final)
    }

    /// Returns true if too few have voted on exactly this text.
    pub(crate) fn has_lacked_quorum(&self, text: Digest) -> Result<bool, CommandError> {
        let last = self.record.items.iter().rfind(|item| item.digest == text);
        last.map_or(Ok(false), |item| self.lacks_quorum(item.proposal))
    }

    /// Fails while the last vote is open, or can still be repeated.
    pub(crate) fn check_last_vote_has_result(&self) -> Result<(), CommandError> {
        let Some(vote) = self.record.meeting.vote else {
            return Ok(());
        };
        let record = self.proposal(vote.proposal)?;
        if record.status == Status::Voting || self.awaits_certificate(&record) {
            Err(MeetingFault::VoteRunning(record.no).violation().into())
        } else {
            Ok(())
        }
    }

    /// Fails if the meeting has another vote on the same text, or on a copy of it. The notice would cover both.
    pub(crate) fn check_is_only_vote(&self, digest: Digest, original: Option<ProposalNo>) -> Result<(), CommandError> {
        let sources = Vec::from_iter(self.record.sources(original));
        let puts_again = self.level.puts_items_again();
        for item in self.record.versions_of(sources.last().map_or(digest, |item| item.digest)) {
            let no = item.proposal;
            if puts_again && item.cancelled_by.is_some() && self.has_shown_count(no)? {
                return Err(MeetingFault::CountSeen(no).violation().into());
            }
            if sources.contains(&item) {
                continue;
            }
            if !self.is_void(no)? {
                return Err(MeetingFault::Twice(no).violation().into());
            }
            // A cancellation must not rid a motion of its amendment.
            if let Some(passed) = self.passed_amendment(no)?.filter(|_| sources.is_empty() || puts_again) {
                return Err(MeetingFault::Amended(passed).violation().into());
            }
        }
        Ok(())
    }

    fn has_closed_with_ballots(&self, no: ProposalNo) -> Result<bool, CommandError> {
        let Some(closed) = self.proposal(no)?.closed else {
            return Ok(false);
        };
        let tally = match self.tx.read::<ClosingRecord>(closed.ordinal)? {
            Some(closing) => Some(closing.tally),
            // Readers do not see the closing of a hidden vote.
            None => self.tx.read::<Tally>(no)?,
        };
        Ok(tally.is_some_and(|it| it.cast > 0))
    }

    fn has_shown_count(&self, no: ProposalNo) -> Result<bool, CommandError> {
        let settings: ProposalSettings = self.tx.read(no)?.unwrap_or_default();
        Ok(settings.results == AnswerVisibility::Always && self.has_closed_with_ballots(no)?)
    }

    /// Returns true if an election can get new candidates, since nobody has voted on any version of it.
    pub(crate) fn takes_candidates(&self, no: ProposalNo) -> Result<bool, CommandError> {
        for version in self.record.versions(no) {
            if self.has_closed_with_ballots(version.proposal)? {
                return Ok(false);
            }
        }
        Ok(self.level.puts_items_again())
    }

    pub(crate) fn passed_amendment(&self, motion: ProposalNo) -> Result<Option<ProposalNo>, CommandError> {
        for amendment in self.record.amendments_of(motion) {
            if self.result_of(amendment)? == Some(Outcome::Approved) {
                return Ok(Some(amendment));
            }
        }
        Ok(None)
    }

    /// Fails unless the wording of a passed amendment can take the place of a motion.
    pub(crate) fn check_takes_amendment(&self, motion: ProposalNo) -> Result<(), CommandError> {
        let is_cancelled = self.level.puts_items_again() && self.proposal(motion)?.status == Status::Cancelled;
        if is_cancelled || self.is_unopened(motion)? {
            Ok(())
        } else {
            Err(MeetingFault::NotAmendable(motion).violation().into())
        }
    }

    /// Fails if a motion has an amendment that is pending or has passed, or if an amendment has lost its motion or its wording.
    pub(crate) fn check_order_of_amendments(&self, no: ProposalNo) -> Result<(), CommandError> {
        if let Some(motion) = self.record.item(no).and_then(|item| item.links.motion()) {
            if !self.is_unopened(motion)? {
                return Err(MeetingFault::NotAmendable(motion).violation().into());
            }
            if let Some(first) = self.passed_amendment(motion)?.filter(|_| self.level.puts_items_again()) {
                return Err(MeetingFault::Overtaken(first).violation().into());
            }
        }
        if let Some(passed) = self.passed_amendment(no)? {
            return Err(MeetingFault::Amended(passed).violation().into());
        }
        for amendment in self.record.amendments_of(no) {
            if self.is_unopened(amendment)? {
                return Err(MeetingFault::Amended(amendment).violation().into());
            }
        }
        Ok(())
    }
}
