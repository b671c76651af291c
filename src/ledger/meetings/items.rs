//! The proposals for a meeting: motions, their amendments, and elections with fewer candidates.

use aegis_crypto::Digest;
use aegis_crypto::claims::Step;
use serde_json::Value;
use serde_json::value::RawValue;

use super::state::Meeting;
use super::tables::{AgendaItem, MeetingRecord};
use crate::documents::document::{Deadline, Document, read_document_text};
use crate::documents::settings::{ItemLinks, ProposalSettings};
use crate::memory::state::Ledger;
use crate::refusals::meeting::MeetingFault;
use crate::refusals::refusal::Refusal;
use crate::rules::meeting::MeetingRules;
use crate::tables::archive::ArchiveError;
use crate::tables::record::{ProposalRecord, key};
use crate::tables::transaction::{CommandError, Transaction};
use crate::types::counting::{CountingSettings, LaterCounting, NONE_OPTION};
use crate::types::ids::{OptionId, ProposalNo};
use crate::types::kinds::{Method, Outcome, ProposalType};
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
    fn label_of(&self, id: &OptionId) -> Option<Option<Value>> {
        let place = self
            .document
            .listed_options
            .iter()
            .position(|listed| listed == id)?;
        let content = serde_json::from_str::<Value>(&self.document.content).unwrap_or_default();
        Some(
            content
                .get("alternatives")
                .and_then(|labels| labels.get(place))
                .cloned(),
        )
    }

    /// Returns true if the texts are the same, apart from the settings.
    fn has_words_of(&self, other: &Self) -> bool {
        type Fields<'t> = std::collections::BTreeMap<String, &'t RawValue>;
        fn words(text: &str) -> Option<Vec<(String, &str)>> {
            let mut fields: Fields<'_> = serde_json::from_str(text).ok()?;
            let mut metadata: Fields<'_> =
                serde_json::from_str(fields.remove("metadata")?.get()).ok()?;
            metadata.remove("aegis");
            let metadata = metadata
                .into_iter()
                .map(|(name, value)| (format!("metadata.{name}"), value));
            Some(
                fields
                    .into_iter()
                    .chain(metadata)
                    .map(|(name, value)| (name, value.get()))
                    .collect(),
            )
        }
        words(&self.text) == words(&other.text)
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
        self.check_room_for_item(tx, &record, digest, is_official)?;
        if links.amendment.or(links.narrows).is_some() {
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

    /// Also refuses the text of another proposal, since the notice would cover a second vote on it.
    fn check_room_for_item(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        digest: Digest,
        is_official: bool,
    ) -> Result<(), CommandError> {
        for same in record.items.iter().filter(|item| item.digest == digest) {
            if same.replaced_by.is_some()
                || self.stored_proposal(tx, same.proposal)?.status != Status::Cancelled
            {
                return Err(MeetingFault::Twice(same.proposal).violation().into());
            }
        }
        let max = if is_official {
            ITEMS_MAX
        } else {
            ITEMS_OF_MEMBERS_MAX
        };
        match u32::try_from(record.items.len()).is_ok_and(|items| items < max) {
            true => Ok(()),
            false => Err(MeetingFault::Full {
                what: "proposals".to_owned(),
                max,
            }
            .violation()
            .into()),
        }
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
        match copy.has_words_of(&amendment)
            && copy.is_decided_like(&amendment, copy.settings.counting)
        {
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
        let (own, theirs) = (copy.settings.counting, election.settings.counting);
        // The candidates must be able to lose, so one who is left stands against "none of these".
        let none_of_these = theirs.later.none_of_these;
        let mut counting = CountingSettings {
            later: LaterCounting {
                none_of_these,
                ..own.later
            },
            ..own
        };
        let candidates = copy.document.options.iter().map(|option| &option.id);
        let candidates =
            candidates.filter(|id| !own.later.none_of_these || id.as_str() != NONE_OPTION);
        let were_standing = candidates
            .clone()
            .all(|id| copy.label_of(id) == election.label_of(id));
        let is_narrower = if self.is_unopened(no) || proposal.status == Status::Cancelled {
            own.seats <= theirs.seats
        } else {
            let result = self.final_result(tx, &proposal)?.unwrap_or_default();
            (counting.tie, counting.later.majority) = (theirs.tie, theirs.later.majority);
            let run_off = result
                .run_off
                .iter()
                .filter(|id| !none_of_these || id.as_str() != NONE_OPTION);
            let mut run_off: Vec<_> = run_off.collect();
            run_off.sort_unstable();
            own.seats == theirs.seats.saturating_sub(result.elected) && candidates.eq(run_off)
        };
        (counting.seats, counting.choose) = (theirs.seats, theirs.choose);
        let (words, earlier) = (&copy.document, &election.document);
        let is_first = !record
            .items
            .iter()
            .any(|it| it.links.narrows == Some(no) && it.cancelled_by.is_none());
        let has_same_texts = (&words.title, &words.description, words.category)
            == (&earlier.title, &earlier.description, earlier.category);
        if !were_standing
            || !is_narrower
            || !is_first
            || !has_same_texts
            || words.options.is_empty()
        {
            return Err(MeetingFault::OtherCandidates(no).violation().into());
        }
        match copy.is_decided_like(&election, counting) && own.later.none_of_these >= none_of_these
        {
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
        for amendment in record
            .items
            .iter()
            .filter(|item| item.links.motion() == Some(no))
        {
            let amendment = amendment.proposal;
            if self.is_unopened(amendment)
                || self.result_of(tx, amendment)? == Some(Outcome::Approved)
            {
                return Err(MeetingFault::Amended(amendment).violation().into());
            }
        }
        Ok(())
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

    /// Refuses the steps that only the chair takes. An author can withdraw an unopened proposal that the notice has not named.
    pub(crate) fn check_step_in_meeting(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        proposal: &ProposalRecord,
        step: Step,
    ) -> Result<(), CommandError> {
        let fault = match step {
            Step::Open => MeetingFault::ChairOpens,
            Step::Cancel => MeetingFault::ChairCancels,
            Step::Review | Step::Tally | Step::Execute => return Ok(()),
        };
        let Some(record) = self.meeting_of_item(tx, proposal.no)? else {
            return Ok(());
        };
        let is_withdrawal = proposal.author == *by && self.is_withdrawable(&record, proposal.no);
        match step == Step::Cancel
            && (is_withdrawal || self.spaces.is_deleted(record.meeting.basis.space.as_ref()))
        {
            true => Ok(()),
            false => Err(fault.violation().into()),
        }
    }

    fn is_withdrawable(&self, record: &MeetingRecord, no: ProposalNo) -> bool {
        let is_own = |item: &AgendaItem| {
            !record.meeting.has_named(item.digest)
                && item.links.amendment.or(item.links.narrows).is_none()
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
