//! The rules for amendments, and for the copies with which a meeting puts an item again.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use serde_json::Value;
use serde_json::value::RawValue;

use super::tables::MeetingRecord;
use crate::count::TieRule;
use crate::documents::document::{Document, read_document_text};
use crate::documents::settings::{AnswerVisibility, ProposalSettings};
use crate::memory::state::Ledger;
use crate::refusals::meeting::MeetingFault;
use crate::tables::archive::ArchiveError;
use crate::tables::record::{ClosingRecord, key};
use crate::tables::transaction::{CommandError, Transaction};
use crate::types::counting::{CountingSettings, NONE_OPTION};
use crate::types::ids::{OptionId, ProposalNo};
use crate::types::kinds::Outcome;
use crate::types::level::Level;
use crate::types::lifecycle::Status;

/// A proposal's text, document and settings.
pub(super) struct Wording {
    pub(super) text: String,
    pub(super) document: Document,
    pub(super) settings: ProposalSettings,
}

impl Wording {
    fn read(tx: &Transaction<'_>, no: ProposalNo) -> Result<Self, ArchiveError> {
        let (text, document) = read_document_text(tx, no)?;
        let settings = tx.read(&key::proposal(no))?.unwrap_or_default();
        Ok(Self { text, document, settings })
    }

    /// Returns true if this proposal is voted on like `other`, if it had these counting settings.
    fn is_decided_like(&self, other: &Self, counting: CountingSettings) -> bool {
        let (own, theirs) = (&self.document, &other.document);
        (own.method, own.quorum, own.budget) == (theirs.method, theirs.quorum, theirs.budget)
            && (self.settings.results, counting) == (other.settings.results, other.settings.counting)
    }

    /// Returns the label that the content has for an option, if the document has this option.
    fn label_of(&self, id: &OptionId, level: Level) -> Option<Option<Value>> {
        let place = self.document.listed_options.iter().position(|listed| listed == id)?;
        let content = level.labels(&self.document.content).unwrap_or_default();
        Some(content.get("alternatives").and_then(|labels| labels.get(place)).cloned())
    }

    /// Returns true if the texts are the same, apart from the settings and from fields like `content.alternatives`.
    fn has_words_of(&self, other: &Self, ignored: &[&str]) -> bool {
        type Fields<'t> = BTreeMap<String, &'t RawValue>;
        fn words<'t>(text: &'t str, ignored: &[&str]) -> Option<BTreeMap<Vec<String>, &'t str>> {
            let mut words = BTreeMap::new();
            for (name, value) in serde_json::from_str::<Fields<'t>>(text).ok()? {
                let inner = serde_json::from_str::<Fields<'t>>(value.get()).ok();
                match inner.filter(|_| ["metadata", "content"].contains(&name.as_str())) {
                    Some(inner) => {
                        words.extend(inner.into_iter().map(|(field, value)| (vec![name.clone(), field], value.get())))
                    }
                    None => words.extend([(vec![name], value.get())]),
                }
            }
            let is_at = |path: &[String], field: &str| path.iter().eq(field.split('.'));
            words.retain(|path, _| !is_at(path, "metadata.aegis") && !ignored.iter().any(|it| is_at(path, it)));
            Some(words)
        }
        words(&self.text, ignored) == words(&other.text, ignored)
    }
}

impl Ledger {
    /// Fails if the meeting has another vote on the same text, or on a copy of it. The notice would cover both.
    pub(super) fn check_is_only_vote(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        digest: Digest,
        original: Option<ProposalNo>,
    ) -> Result<(), CommandError> {
        let sources = Vec::from_iter(record.sources(original));
        let puts_again = self.core.level.puts_items_again();
        for item in record.versions_of(sources.last().map_or(digest, |item| item.digest)) {
            let no = item.proposal;
            if puts_again && item.cancelled_by.is_some() && self.has_shown_count(tx, no)? {
                return Err(MeetingFault::CountSeen(no).violation().into());
            }
            if sources.contains(&item) {
                continue;
            }
            if self.stored_proposal(tx, no)?.status != Status::Cancelled {
                return Err(MeetingFault::Twice(no).violation().into());
            }
            // A cancellation must not rid a motion of its amendment.
            if let Some(passed) = self.passed_amendment(tx, record, no)?.filter(|_| sources.is_empty() || puts_again) {
                return Err(MeetingFault::Amended(passed).violation().into());
            }
        }
        Ok(())
    }

    fn has_closed_with_ballots(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<bool, CommandError> {
        let Some(closed) = self.stored_proposal(tx, no)?.closed else {
            return Ok(false);
        };
        let closing = tx.read::<ClosingRecord>(&key::number(closed.ordinal.0))?;
        Ok(closing.is_some_and(|it| it.tally.cast > 0))
    }

    fn has_shown_count(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<bool, CommandError> {
        let settings: ProposalSettings = tx.read(&key::proposal(no))?.unwrap_or_default();
        Ok(settings.results == AnswerVisibility::Always && self.has_closed_with_ballots(tx, no)?)
    }

    /// Returns true if somebody has voted on any version of an item.
    fn has_had_ballots(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        no: ProposalNo,
    ) -> Result<bool, CommandError> {
        for version in record.versions(no) {
            if self.has_closed_with_ballots(tx, version.proposal)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn passed_amendment(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        motion: ProposalNo,
    ) -> Result<Option<ProposalNo>, CommandError> {
        for amendment in record.amendments_of(motion) {
            if self.result_of(tx, amendment)? == Some(Outcome::Approved) {
                return Ok(Some(amendment));
            }
        }
        Ok(None)
    }

    /// Returns the motion if its notice covers the amendment, which it does unless the amendment reaches a higher tier.
    pub(super) fn check_amendment(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        amendment: &Wording,
        no: ProposalNo,
    ) -> Result<Option<ProposalNo>, CommandError> {
        let is_motion = record.item(no).is_some_and(|item| item.links.motion().is_none()) && self.is_unopened(no);
        let motion = is_motion.then(|| Wording::read(tx, no)).transpose()?;
        let motion = motion.filter(|motion| motion.document.options.is_empty());
        let motion = motion.ok_or_else(|| MeetingFault::NotAmendable(no).violation())?;
        let tier = |it: &Wording| (it.document.category, it.settings.counting.absent);
        let (own, theirs) = (tier(amendment), tier(&motion));
        let counting = CountingSettings { absent: theirs.1, ..amendment.settings.counting };
        if !amendment.is_decided_like(&motion, counting) || own.0 < theirs.0 || own.1 < theirs.1 {
            return Err(MeetingFault::OtherSettings(no).violation().into());
        }
        Ok((own == theirs).then_some(no))
    }

    pub(super) fn check_amended(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        copy: &Wording,
        (motion, no): (ProposalNo, ProposalNo),
    ) -> Result<(), CommandError> {
        let amends = record.item(no).is_some_and(|item| item.links.motion() == Some(motion));
        if !amends || self.result_of(tx, no)? != Some(Outcome::Approved) {
            return Err(MeetingFault::NotPassed(no).violation().into());
        }
        let is_cancelled =
            self.core.level.puts_items_again() && self.stored_proposal(tx, motion)?.status == Status::Cancelled;
        if !self.is_unopened(motion) && !is_cancelled {
            return Err(MeetingFault::NotAmendable(motion).violation().into());
        }
        let amendment = Wording::read(tx, no)?;
        let settings = |it: &Wording| (it.settings.results, it.settings.counting);
        match copy.has_words_of(&amendment, &[]) && settings(copy) == settings(&amendment) {
            true => Ok(()),
            false => Err(MeetingFault::OtherWording(no).violation().into()),
        }
    }

    /// Checks a run-off, or the copy of an election that has not been decided.
    pub(super) fn check_narrowed(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        copy: &Wording,
        no: ProposalNo,
    ) -> Result<(), CommandError> {
        let proposal = self.item_of(tx, record, no)?;
        let election = Wording::read(tx, no)?;
        let (own, mut expected) = (copy.settings.counting, election.settings.counting);
        let is_candidate = |id: &&OptionId| !own.later.none_of_these || id.as_str() != NONE_OPTION;
        let options = &copy.document.options;
        let candidates = Vec::from_iter(options.iter().filter(|it| is_candidate(&&it.id)));
        let (known, added): (Vec<&&_>, Vec<_>) =
            candidates.iter().partition(|it| election.document.listed_options.contains(&it.id));
        let can_add = self.core.level.puts_items_again()
            && election.document.budget == 0
            && !self.has_had_ballots(tx, record, no)?;
        let mut are_left = (added.is_empty() || can_add)
            && known.iter().all(|it| {
                election.document.options.contains(it)
                    && copy.label_of(&it.id, self.core.level) == election.label_of(&it.id, self.core.level)
            });
        let mut choices_max = u32::try_from(options.len()).unwrap_or(u32::MAX);
        expected.seats = expected.seats.min(choices_max);
        if !self.is_unopened(no) && proposal.status != Status::Cancelled {
            let result = self.final_result(tx, &proposal)?.unwrap_or_default();
            let run_off = BTreeSet::from_iter(result.run_off.iter().filter(is_candidate));
            are_left &= candidates.iter().map(|it| &it.id).eq(run_off);
            // The chair has seen the first count, so a run-off leaves no setting to choose.
            choices_max = choices_max.min(election.settings.counting.seats.saturating_sub(result.elected));
            (expected.seats, expected.tie, expected.later.majority) = (choices_max, TieRule::Undecided, None);
        }
        expected.choose = expected.choose.map(|limit| limit.min(choices_max));
        // The candidates must be able to lose, so one who is left stands against "none of these".
        expected.later.none_of_these |= candidates.len() < 2;
        if known.is_empty() || !are_left || !copy.has_words_of(&election, &["options", "content.alternatives"]) {
            return Err(MeetingFault::OtherCandidates(no).violation().into());
        }
        match (copy.settings.results, own) == (election.settings.results, expected) {
            true => Ok(()),
            false => Err(MeetingFault::OtherSettings(no).violation().into()),
        }
    }

    /// Returns the outcome of a vote once the committee can no longer contest it.
    fn result_of(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<Option<Outcome>, CommandError> {
        let record = self.stored_proposal(tx, no)?;
        Ok(record.closed.as_ref().filter(|_| !self.awaits_certificate(&record)).map(|closed| closed.outcome))
    }

    /// Fails if a motion has an amendment that is pending or has passed, or if an amendment has lost its motion or its wording.
    pub(super) fn check_order_of_amendments(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        no: ProposalNo,
    ) -> Result<(), CommandError> {
        let motion = record.item(no).and_then(|item| item.links.motion());
        if let Some(motion) = motion.filter(|motion| !self.is_unopened(*motion)) {
            return Err(MeetingFault::NotAmendable(motion).violation().into());
        }
        if let Some(motion) = motion.filter(|_| self.core.level.puts_items_again())
            && let Some(first) = self.passed_amendment(tx, record, motion)?
        {
            return Err(MeetingFault::Overtaken(first).violation().into());
        }
        let pending = record.amendments_of(no).find(|it| self.is_unopened(*it));
        match self.passed_amendment(tx, record, no)?.or(pending) {
            Some(amendment) => Err(MeetingFault::Amended(amendment).violation().into()),
            None => Ok(()),
        }
    }
}
