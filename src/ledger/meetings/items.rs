//! The proposals for a meeting: who can add and cancel them.

use aegis_crypto::Digest;
use aegis_crypto::claims::Step;

use super::copies::Wording;
use super::state::Meeting;
use super::tables::{AgendaItem, MeetingRecord};
use crate::documents::{Deadline, Document, ItemLinks, ProposalSettings};
use crate::memory::Ledger;
use crate::refusals::{MeetingFault, Refusal};
use crate::rules::MeetingRules;
use crate::tables::{ArchiveError, CommandError, ProposalRecord, Transaction};
use crate::types::{Method, Outcome, Principal, ProposalNo, ProposalType, Status};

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
pub(crate) fn check_fit(meeting: &Meeting, document: &Document, settings: &ProposalSettings) -> Result<(), Refusal> {
    let weighs_otherwise = matches!(document.method, Some(Method::ConfidenceWeighted | Method::Quadratic));
    let unfit = [
        ("another type than `decision`", document.kind != ProposalType::Decision),
        ("an `action`", document.action.is_some()),
        ("an `electorate`", document.electorate.is_some()),
        ("`open`; the chair opens it", document.open),
        ("a method that weighs votes in its own way", weighs_otherwise),
        ("`opens_at` or `repeats`", settings.opens_at.is_some() || settings.repeats.is_some()),
        ("`hold_s`", settings.counting.hold_s.is_some()),
        ("a signer", settings.signer.is_some()),
    ];
    if let Some((what, _)) = unfit.into_iter().find(|(_, is_there)| *is_there) {
        return Err(Refusal::invalid(FIELD, MeetingFault::Unfit(what.to_owned())));
    }
    if document.deadline == Deadline::At(meeting.plan.ends_at) {
        Ok(())
    } else {
        Err(Refusal::invalid("voting_deadline", MeetingFault::Deadline(meeting.plan.ends_at)))
    }
}

fn check_room_for_item(record: &MeetingRecord, is_official: bool) -> Result<(), Refusal> {
    let max = if is_official { ITEMS_MAX } else { ITEMS_OF_MEMBERS_MAX };
    let what = "proposals".to_owned();
    if u32::try_from(record.items.len()).is_ok_and(|items| items < max) {
        Ok(())
    } else {
        Err(MeetingFault::Full { what, max }.violation())
    }
}

impl Ledger {
    pub(super) fn is_unopened(&self, no: ProposalNo) -> bool {
        self.agenda.get(no).is_some_and(|open| matches!(open.record.status, Status::Draft | Status::Review))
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
            return if links == ItemLinks::default() {
                Ok(None)
            } else {
                Err(Refusal::invalid(FIELD, MeetingFault::Unknown).into())
            };
        };
        let (mut record, author) = self.own_meeting(tx, by, id)?;
        if record.meeting.is_over(tx.time) {
            return Err(MeetingFault::Over.violation().into());
        }
        check_fit(&record.meeting, document, settings)?;
        let (no, digest) = (ProposalNo(self.core.proposals.saturating_add(1)), Digest::of(text));
        let is_official = self.is_manager(author) || record.meeting.presides(author);
        check_room_for_item(&record, is_official)?;
        if links.original().is_some() {
            record.meeting.check_presides(author).map_err(|fault| fault.refuse(by))?;
            // Otherwise a node could end a proposal in the chair's name.
            if self.committee.is_some() && !is_signed {
                return Err(MeetingFault::UnsignedCopy.violation().into());
            }
        }
        let wording = Wording { text: text.to_owned(), document: document.clone(), settings: settings.clone() };
        let (noticed_with, replaces) = match (links.amends, links.amendment, links.narrows) {
            (None, None, None) => (None, None),
            (Some(motion), None, None) => (self.check_amendment(tx, &record, &wording, motion)?, None),
            (Some(motion), Some(amendment), None) => {
                self.check_amended(tx, &record, &wording, (motion, amendment))?;
                (Some(amendment), Some(motion))
            }
            (None, None, Some(election)) => {
                self.check_narrowed(tx, &record, &wording, election)?;
                (Some(election), Some(election))
            }
            _ => {
                let fault = MeetingFault::Unfit("this combination of `amends`, `amendment` and `narrows`".to_owned());
                return Err(Refusal::invalid(FIELD, fault).into());
            }
        };
        self.business(tx, &record).check_is_only_vote(digest, links.original())?;
        let replaces = replaces.filter(|no| self.is_unopened(*no));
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
        if !record.admits(no) {
            return Err(MeetingFault::NotOnAgenda.violation().into());
        }
        Ok(Some(AdmittedItem { record, replaces, is_official }))
    }

    pub(crate) fn enter_item(&mut self, tx: &mut Transaction<'_>, item: AdmittedItem) -> Result<(), ArchiveError> {
        tx.put_meeting(&item.record);
        item.replaces.map_or(Ok(()), |replaced| self.close(tx, replaced, Outcome::Cancelled))
    }

    fn meeting_of_item(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<Option<MeetingRecord>, ArchiveError> {
        if !self.core.level.has_meetings() {
            return Ok(None);
        }
        let settings = tx.read::<ProposalSettings>(no)?;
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
        let motion = record.item(proposal.no).and_then(|item| item.links.motion());
        let fault = match (step, motion) {
            (Step::Open, _) => MeetingFault::ChairOpens,
            (Step::Cancel, _) if !self.is_cancellable(tx, &record, by, proposal)? => MeetingFault::ChairCancels,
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
        let is_left = *by == Principal::Administrator || meeting.is_over(tx.time) || tx.is_void(meeting)?;
        Ok((is_left && self.is_unopened(proposal.no))
            || (proposal.author == *by && self.is_withdrawable(record, proposal.no))
            || self.spaces.is_deleted(meeting.basis.space.as_ref()))
    }

    /// Fails if the minutes of a meeting name the last closing of a vote, which must therefore stay the last.
    pub(crate) fn check_is_not_minuted(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<(), CommandError> {
        if self.meeting_of_item(tx, no)?.is_some_and(|it| it.meeting.minutes.is_some()) {
            Err(MeetingFault::Over.violation().into())
        } else {
            Ok(())
        }
    }

    fn is_withdrawable(&self, record: &MeetingRecord, no: ProposalNo) -> bool {
        let is_own = |item: &AgendaItem| !record.meeting.has_named(item.digest) && item.links.original().is_none();
        self.is_unopened(no) && record.item(no).is_some_and(is_own)
    }

    /// Removes a withdrawn proposal from its meeting. The minutes do not have it.
    pub(crate) fn remove_item(&self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        if let Some(mut record) = self.meeting_of_item(tx, no)?.filter(|record| self.is_withdrawable(record, no)) {
            record.items.retain(|item| item.proposal != no);
            tx.put_meeting(&record);
        }
        Ok(())
    }
}
