//! The proposals for a meeting: motions, their amendments, and elections with fewer candidates.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use aegis_crypto::claims::Step;
use serde_json::Value;
use serde_json::value::RawValue;

use super::state::Meeting;
use super::tables::{AgendaItem, MeetingRecord};
use crate::count::TieRule;
use crate::documents::document::{Deadline, Document, read_document_text};
use crate::documents::settings::{ItemLinks, ProposalSettings};
use crate::memory::state::Ledger;
use crate::refusals::meeting::MeetingFault;
use crate::refusals::refusal::Refusal;
use crate::rules::meeting::MeetingRules;
use crate::tables::archive::ArchiveError;
use crate::tables::record::{ProposalRecord, key};
use crate::tables::transaction::{CommandError, Transaction};
use crate::types::counting::{CountingSettings, NONE_OPTION};
use crate::types::ids::{OptionId, ProposalNo};
use crate::types::kinds::{Method, Outcome, ProposalType};
use crate::types::level::Level;
use crate::types::lifecycle::Status;
use crate::types::principal::Principal;

/// The number of proposals up to which any member can add one to a meeting.
const ITEMS_OF_MEMBERS_MAX: u32 = 200;
/// The number up to which managers and the chair can, so that members cannot use up their room.
const ITEMS_MAX: u32 = 300;
const FIELD: &str = "metadata.aegis.meeting";

/// A meeting with a new proposal that has passed all checks.
pub(crate) struct AdmittedItem {
    record: MeetingRecord,
    /// The unopened proposal whose place the new one takes.
    replaces: Option<ProposalNo>,
    /// Whether a manager or the chair submits it. An agenda can be longer than their limit of open proposals.
    pub(crate) is_official: bool,
}

impl AdmittedItem {
    pub(crate) const fn rules(&self) -> &MeetingRules {
        &self.record.meeting.basis.rules
    }
}

/// Fails if a meeting cannot vote on a document.
pub(crate) fn check_fit(
    meeting: &Meeting,
    document: &Document,
    settings: &ProposalSettings,
) -> Result<(), Refusal> {
    let weighs_otherwise = matches!(
        document.method,
        Some(Method::ConfidenceWeighted | Method::Quadratic)
    );
    let unfit = [
        (
            "another type than `decision`",
            document.kind != ProposalType::Decision,
        ),
        ("an `action`", document.action.is_some()),
        ("an `electorate`", document.electorate.is_some()),
        ("`open`; the chair opens it", document.open),
        (
            "a method that weighs votes in its own way",
            weighs_otherwise,
        ),
        (
            "`opens_at` or `repeats`",
            settings.opens_at.is_some() || settings.repeats.is_some(),
        ),
        ("`hold_s`", settings.counting.hold_s.is_some()),
        ("a signer", settings.signer.is_some()),
    ];
    if let Some((what, _)) = unfit.into_iter().find(|(_, is_there)| *is_there) {
        return Err(Refusal::invalid(
            FIELD,
            MeetingFault::Unfit(what.to_owned()),
        ));
    }
    match document.deadline == Deadline::At(meeting.plan.ends_at) {
        true => Ok(()),
        false => Err(Refusal::invalid(
            "voting_deadline",
            MeetingFault::Deadline(meeting.plan.ends_at),
        )),
    }
}

fn check_room_for_item(record: &MeetingRecord, is_official: bool) -> Result<(), Refusal> {
    let max = if is_official {
        ITEMS_MAX
    } else {
        ITEMS_OF_MEMBERS_MAX
    };
    let what = "proposals".to_owned();
    match u32::try_from(record.items.len()).is_ok_and(|items| items < max) {
        true => Ok(()),
        false => Err(MeetingFault::Full { what, max }.violation()),
    }
}

/// A proposal's text, document and settings.
struct Wording {
    text: String,
    document: Document,
    settings: ProposalSettings,
}

impl Wording {
    fn read(tx: &Transaction<'_>, no: ProposalNo) -> Result<Self, ArchiveError> {
        let (text, document) = read_document_text(tx, no)?;
        let settings = tx.read(&key::proposal(no))?.unwrap_or_default();
        Ok(Self {
            text,
            document,
            settings,
        })
    }

    /// Returns true if this proposal is voted on like `other`, if it had these counting settings.
    fn is_decided_like(&self, other: &Self, counting: CountingSettings) -> bool {
        let (own, theirs) = (&self.document, &other.document);
        (own.method, own.quorum, own.budget) == (theirs.method, theirs.quorum, theirs.budget)
            && (self.settings.results, counting)
                == (other.settings.results, other.settings.counting)
    }

    /// Returns the label that the content has for an option, if the document has this option.
    fn label_of(&self, id: &OptionId, level: Level) -> Option<Option<Value>> {
        let place = self
            .document
            .listed_options
            .iter()
            .position(|listed| listed == id)?;
        let content = level.labels(&self.document.content).unwrap_or_default();
        Some(
            content
                .get("alternatives")
                .and_then(|labels| labels.get(place))
                .cloned(),
        )
    }

    /// Returns true if the texts are the same, apart from the settings and from fields like `content.alternatives`.
    fn has_words_of(&self, other: &Self, ignored: &[&str]) -> bool {
        type Fields<'t> = BTreeMap<String, &'t RawValue>;
        fn words<'t>(text: &'t str, ignored: &[&str]) -> Option<BTreeMap<Vec<String>, &'t str>> {
            let mut words = BTreeMap::new();
            for (name, value) in serde_json::from_str::<Fields<'t>>(text).ok()? {
                let inner = serde_json::from_str::<Fields<'t>>(value.get()).ok();
                match inner.filter(|_| ["metadata", "content"].contains(&name.as_str())) {
                    Some(inner) => words.extend(
                        inner
                            .into_iter()
                            .map(|(field, value)| (vec![name.clone(), field], value.get())),
                    ),
                    None => words.extend([(vec![name], value.get())]),
                }
            }
            let is_at = |path: &[String], field: &str| path.iter().eq(field.split('.'));
            words.retain(|path, _| {
                !is_at(path, "metadata.aegis") && !ignored.iter().any(|it| is_at(path, it))
            });
            Some(words)
        }
        words(&self.text, ignored) == words(&other.text, ignored)
    }
}

impl Ledger {
    pub(super) fn is_unopened(&self, no: ProposalNo) -> bool {
        self.agenda
            .get(no)
            .is_some_and(|open| matches!(open.record.status, Status::Draft | Status::Review))
    }

    /// Checks a proposal that names a meeting. Returns `None` for other proposals.
    pub(crate) fn admit_item(
        &self,
        tx: &Transaction<'_>,
        (by, is_signed): (&Principal, bool),
        text: &str,
        document: &Document,
        settings: &ProposalSettings,
    ) -> Result<Option<AdmittedItem>, CommandError> {
        let links = settings.links;
        let Some(id) = settings.counting.later.meeting else {
            return match links == ItemLinks::default() {
                true => Ok(None),
                false => Err(Refusal::invalid(FIELD, MeetingFault::Unknown).into()),
            };
        };
        let (mut record, author) = self.own_meeting(tx, by, id)?;
        if record.meeting.is_over(tx.time) {
            return Err(MeetingFault::Over.violation().into());
        }
        check_fit(&record.meeting, document, settings)?;
        let (no, digest) = (
            ProposalNo(self.core.proposals.saturating_add(1)),
            Digest::of(text),
        );
        let is_official = self.is_manager(author) || record.meeting.presides(author);
        check_room_for_item(&record, is_official)?;
        if links.original().is_some() {
            record
                .meeting
                .check_presides(author)
                .map_err(|fault| fault.refuse(by))?;
            // Otherwise a node could end a proposal in the chair's name.
            if self.committee.is_some() && !is_signed {
                return Err(MeetingFault::UnsignedCopy.violation().into());
            }
        }
        let wording = Wording {
            text: text.to_owned(),
            document: document.clone(),
            settings: settings.clone(),
        };
        let (noticed_with, replaces) = match (links.amends, links.amendment, links.narrows) {
            (None, None, None) => (None, None),
            (Some(motion), None, None) => {
                (self.check_amendment(tx, &record, &wording, motion)?, None)
            }
            (Some(motion), Some(amendment), None) => {
                self.check_amended(tx, &record, &wording, (motion, amendment))?;
                (Some(amendment), Some(motion))
            }
            (None, None, Some(election)) => {
                self.check_narrowed(tx, &record, &wording, election)?;
                (
                    Some(election),
                    Some(election).filter(|no| self.is_unopened(*no)),
                )
            }
            _ => {
                let fault = MeetingFault::Unfit(
                    "this combination of `amends`, `amendment` and `narrows`".to_owned(),
                );
                return Err(Refusal::invalid(FIELD, fault).into());
            }
        };
        self.check_is_only_vote(tx, &record, digest, links)?;
        record.items.push(AgendaItem {
            proposal: no,
            digest,
            links,
            noticed_with,
            replaced_by: None,
            cancelled_by: None,
        });
        if let Some(replaced) = replaces.and_then(|replaced| record.item_mut(replaced)) {
            replaced.replaced_by = Some(no);
        }
        let meeting = &record.meeting;
        if meeting.notice.is_some() && meeting.basis.rules.only_noticed && !record.is_noticed(no) {
            return Err(MeetingFault::NotOnAgenda.violation().into());
        }
        Ok(Some(AdmittedItem {
            record,
            replaces,
            is_official,
        }))
    }

    /// Fails if the meeting has another vote on the same text, or on a copy of it. The notice would cover both.
    fn check_is_only_vote(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        digest: Digest,
        links: ItemLinks,
    ) -> Result<(), CommandError> {
        let source = |links: ItemLinks| record.item(links.original()?);
        let sources = Vec::from_iter(std::iter::successors(source(links), |item| {
            source(item.links)
        }));
        let first = sources.last().map_or(digest, |item| item.digest);
        let mut related = BTreeSet::new();
        for item in &record.items {
            let no = item.proposal;
            if item.digest != first
                && item
                    .links
                    .original()
                    .is_none_or(|it| !related.contains(&it))
            {
                continue;
            }
            related.insert(no);
            if sources.iter().any(|source| source.proposal == no) {
                continue;
            }
            if self.stored_proposal(tx, no)?.status != Status::Cancelled {
                return Err(MeetingFault::Twice(no).violation().into());
            }
            // A cancellation must not rid a motion of its amendment.
            if let Some(passed) = self
                .passed_amendment(tx, record, no)?
                .filter(|_| sources.is_empty())
            {
                return Err(MeetingFault::Amended(passed).violation().into());
            }
        }
        Ok(())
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
    fn check_amendment(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        amendment: &Wording,
        no: ProposalNo,
    ) -> Result<Option<ProposalNo>, CommandError> {
        let is_motion = record
            .item(no)
            .is_some_and(|item| item.links.motion().is_none())
            && self.is_unopened(no);
        let motion = is_motion.then(|| Wording::read(tx, no)).transpose()?;
        let motion = motion.filter(|motion| motion.document.options.is_empty());
        let motion = motion.ok_or_else(|| MeetingFault::NotAmendable(no).violation())?;
        let tier = |it: &Wording| (it.document.category, it.settings.counting.absent);
        let (own, theirs) = (tier(amendment), tier(&motion));
        let counting = CountingSettings {
            absent: theirs.1,
            ..amendment.settings.counting
        };
        if !amendment.is_decided_like(&motion, counting) || own.0 < theirs.0 || own.1 < theirs.1 {
            return Err(MeetingFault::OtherSettings(no).violation().into());
        }
        Ok((own == theirs).then_some(no))
    }

    fn check_amended(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        copy: &Wording,
        (motion, no): (ProposalNo, ProposalNo),
    ) -> Result<(), CommandError> {
        let amends = record
            .item(no)
            .is_some_and(|item| item.links.motion() == Some(motion));
        if !amends || self.result_of(tx, no)? != Some(Outcome::Approved) {
            return Err(MeetingFault::NotPassed(no).violation().into());
        }
        if !self.is_unopened(motion) {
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
    fn check_narrowed(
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
        let mut are_left = candidates.iter().all(|it| {
            election.document.options.contains(it)
                && copy.label_of(&it.id, self.core.level)
                    == election.label_of(&it.id, self.core.level)
        });
        let mut choices_max = u32::try_from(options.len()).unwrap_or(u32::MAX);
        expected.seats = expected.seats.min(choices_max);
        if !self.is_unopened(no) && proposal.status != Status::Cancelled {
            let result = self.final_result(tx, &proposal)?.unwrap_or_default();
            let run_off = BTreeSet::from_iter(result.run_off.iter().filter(is_candidate));
            are_left &= candidates.iter().map(|it| &it.id).eq(run_off);
            // The chair has seen the first count, so a run-off leaves no setting to choose.
            choices_max = choices_max.min(
                election
                    .settings
                    .counting
                    .seats
                    .saturating_sub(result.elected),
            );
            (expected.seats, expected.tie, expected.later.majority) =
                (choices_max, TieRule::Undecided, None);
        }
        expected.choose = expected.choose.map(|limit| limit.min(choices_max));
        // The candidates must be able to lose, so one who is left stands against "none of these".
        expected.later.none_of_these |= candidates.len() < 2;
        if candidates.is_empty()
            || !are_left
            || !copy.has_words_of(&election, &["options", "content.alternatives"])
        {
            return Err(MeetingFault::OtherCandidates(no).violation().into());
        }
        match (copy.settings.results, own) == (election.settings.results, expected) {
            true => Ok(()),
            false => Err(MeetingFault::OtherSettings(no).violation().into()),
        }
    }

    /// Returns the outcome of a vote once the committee can no longer contest it.
    fn result_of(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
    ) -> Result<Option<Outcome>, CommandError> {
        let record = self.stored_proposal(tx, no)?;
        Ok(record
            .closed
            .as_ref()
            .filter(|_| !self.awaits_certificate(&record))
            .map(|closed| closed.outcome))
    }

    /// Fails if a motion has an amendment that is pending or has passed, or if an amendment has no motion any more.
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
        let pending = record.amendments_of(no).find(|it| self.is_unopened(*it));
        match self.passed_amendment(tx, record, no)?.or(pending) {
            Some(amendment) => Err(MeetingFault::Amended(amendment).violation().into()),
            None => Ok(()),
        }
    }

    pub(crate) fn enter_item(
        &mut self,
        tx: &mut Transaction<'_>,
        item: AdmittedItem,
    ) -> Result<(), ArchiveError> {
        tx.put_meeting(&item.record);
        item.replaces.map_or(Ok(()), |replaced| {
            self.close(tx, replaced, Outcome::Cancelled)
        })
    }

    fn meeting_of_item(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
    ) -> Result<Option<MeetingRecord>, ArchiveError> {
        if !self.core.level.has_meetings() {
            return Ok(None);
        }
        let settings = tx.read::<ProposalSettings>(&key::proposal(no))?;
        let id = settings.and_then(|settings| settings.counting.later.meeting);
        Ok(id.map(|id| tx.meeting(id)).transpose()?.flatten())
    }

    /// Refuses the steps that only the chair takes, and the execution of an amendment.
    pub(crate) fn check_step_in_meeting(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        proposal: &ProposalRecord,
        step: Step,
    ) -> Result<(), CommandError> {
        let Some(record) = self.meeting_of_item(tx, proposal.no)? else {
            return Ok(());
        };
        let motion = record
            .item(proposal.no)
            .and_then(|item| item.links.motion());
        let fault = match (step, motion) {
            (Step::Open, _) => MeetingFault::ChairOpens,
            (Step::Cancel, _) if !self.is_cancellable(tx, &record, by, proposal)? => {
                MeetingFault::ChairCancels
            }
            (Step::Execute, Some(motion)) => MeetingFault::OnlyWording(motion),
            _ => return Ok(()),
        };
        Err(fault.violation().into())
    }

    /// Returns true if the usual rules say who can cancel a proposal, since no vote of the meeting depends on it.
    fn is_cancellable(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        by: &Principal,
        proposal: &ProposalRecord,
    ) -> Result<bool, ArchiveError> {
        let meeting = &record.meeting;
        let is_left =
            *by == Principal::Administrator || meeting.is_over(tx.time) || tx.is_void(meeting)?;
        Ok((is_left && self.is_unopened(proposal.no))
            || (proposal.author == *by && self.is_withdrawable(record, proposal.no))
            || self.spaces.is_deleted(meeting.basis.space.as_ref()))
    }

    /// Fails if the minutes of a meeting name the last closing of a vote, which must therefore stay the last.
    pub(crate) fn check_is_not_minuted(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
    ) -> Result<(), CommandError> {
        match self
            .meeting_of_item(tx, no)?
            .is_some_and(|it| it.meeting.minutes.is_some())
        {
            true => Err(MeetingFault::Over.violation().into()),
            false => Ok(()),
        }
    }

    fn is_withdrawable(&self, record: &MeetingRecord, no: ProposalNo) -> bool {
        let is_own = |item: &AgendaItem| {
            !record.meeting.has_named(item.digest) && item.links.original().is_none()
        };
        self.is_unopened(no) && record.item(no).is_some_and(is_own)
    }

    /// Removes a withdrawn proposal from its meeting. The minutes do not have it.
    pub(crate) fn remove_item(
        &self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
    ) -> Result<(), ArchiveError> {
        if let Some(mut record) = self
            .meeting_of_item(tx, no)?
            .filter(|record| self.is_withdrawable(record, no))
        {
            record.items.retain(|item| item.proposal != no);
            tx.put_meeting(&record);
        }
        Ok(())
    }
}
