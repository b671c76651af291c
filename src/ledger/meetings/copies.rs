//! The rules for amendments, and for the copies with which a meeting puts an item again.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use serde_json::Value;
use serde_json::value::RawValue;

use super::tables::MeetingRecord;
use crate::count::TieRule;
use crate::documents::{Document, ProposalSettings, read_document_text};
use crate::memory::Ledger;
use crate::refusals::MeetingFault;
use crate::tables::{ArchiveError, CommandError, Transaction};
use crate::types::{CountingSettings, Level, NONE_OPTION, OptionId, Outcome, ProposalNo, Status};

/// A proposal's text, document and settings.
pub(super) struct Wording {
    pub(super) text: String,
    pub(super) document: Document,
    pub(super) settings: ProposalSettings,
}

impl Wording {
    fn read(tx: &Transaction<'_>, no: ProposalNo) -> Result<Self, ArchiveError> {
        let (text, document) = read_document_text(tx, no)?;
        let settings = tx.read(no)?.unwrap_or_default();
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
        let business = self.business(tx, record);
        if !amends || business.result_of(no)? != Some(Outcome::Approved) {
            return Err(MeetingFault::NotPassed(no).violation().into());
        }
        business.check_takes_amendment(motion)?;
        let amendment = Wording::read(tx, no)?;
        let settings = |it: &Wording| (it.settings.results, it.settings.counting);
        if copy.has_words_of(&amendment, &[]) && settings(copy) == settings(&amendment) {
            Ok(())
        } else {
            Err(MeetingFault::OtherWording(no).violation().into())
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
        let business = self.business(tx, record);
        let can_add = (election.document.budget == 0 && business.takes_candidates(no)?)
            || business.has_lacked_quorum(Digest::of(&copy.text))?;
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
        if (copy.settings.results, own) == (election.settings.results, expected) {
            Ok(())
        } else {
            Err(MeetingFault::OtherSettings(no).violation().into())
        }
    }
}
