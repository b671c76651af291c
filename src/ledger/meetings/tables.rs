//! The rows of meetings, and the functions that read and write them.

use std::ops::{ControlFlow, Range};

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use super::log::MeetingEntry;
use super::roll::{Attendee, Attendees};
use super::state::Meeting;
use crate::documents::ItemLinks;
use crate::rules::MeetingRules;
use crate::tables::{Archive, ArchiveError, Change, Record, ScanOrder, Table, Transaction, key, record};
use crate::types::{AgentId, LedgerTime, ProposalNo, SpaceId};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdoptedRules {
    pub rules: MeetingRules,
    pub proposal: ProposalNo,
    /// The decisions on earlier rules, each with the time at which others have replaced them.
    pub earlier: Vec<(ProposalNo, LedgerTime)>,
}

impl AdoptedRules {
    /// Returns true if other rules have replaced those of a meeting before its start, so that it cannot take place.
    pub fn voids(&self, meeting: &Meeting) -> bool {
        self.earlier.iter().any(|(no, until)| *no == meeting.basis.adopted_by && *until < meeting.plan.starts_at)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MeetingRecord {
    pub meeting: Meeting,
    /// The proposals for the meeting, in the order of their submission.
    pub items: Vec<AgendaItem>,
    /// The number of electors who are present and have no ballot in the open vote.
    pub awaited: u32,
}

/// A proposal for a meeting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgendaItem {
    pub proposal: ProposalNo,
    pub digest: Digest,
    pub links: ItemLinks,
    /// The proposal whose notice covers this one too.
    pub noticed_with: Option<ProposalNo>,
    pub replaced_by: Option<ProposalNo>,
    pub cancelled_by: Option<AgentId>,
}

impl MeetingRecord {
    pub fn item(&self, no: ProposalNo) -> Option<&AgendaItem> {
        self.items.iter().find(|item| item.proposal == no)
    }

    pub(super) fn item_mut(&mut self, no: ProposalNo) -> Option<&mut AgendaItem> {
        self.items.iter_mut().find(|item| item.proposal == no)
    }

    pub(crate) fn amendments_of(&self, motion: ProposalNo) -> impl Iterator<Item = ProposalNo> {
        self.items.iter().filter(move |item| item.links.motion() == Some(motion)).map(|item| item.proposal)
    }

    /// Returns an item, the one of which it is a copy, and so on.
    pub(super) fn sources(&self, no: Option<ProposalNo>) -> impl Iterator<Item = &AgendaItem> {
        std::iter::successors(no.and_then(|no| self.item(no)), |item| self.item(item.links.original()?))
    }

    /// Returns the items with this digest and all their copies, the oldest first.
    pub(super) fn versions_of(&self, digest: Digest) -> impl Iterator<Item = &AgendaItem> {
        let mut found = std::collections::BTreeSet::new();
        self.items.iter().filter(move |item| {
            let is_copy = item.links.original().is_some_and(|it| found.contains(&it));
            (item.digest == digest || is_copy) && found.insert(item.proposal)
        })
    }

    /// Returns all proposals with which the meeting has put the same item, the oldest first.
    pub fn versions(&self, no: ProposalNo) -> impl Iterator<Item = &AgendaItem> {
        self.sources(Some(no)).last().into_iter().flat_map(|first| self.versions_of(first.digest))
    }

    /// Returns false if the rules allow only votes that the notice has named, and it has left this one out.
    pub(crate) fn admits(&self, no: ProposalNo) -> bool {
        self.meeting.notice.is_none() || !self.meeting.basis.rules.only_noticed || self.is_noticed(no)
    }

    /// Returns true if the notice has named a proposal, or one from which it derives.
    pub fn is_noticed(&self, no: ProposalNo) -> bool {
        let mut sources = std::iter::successors(self.item(no), |item| self.item(item.noticed_with?));
        sources.any(|item| self.meeting.has_named(item.digest))
    }
}

/// An erasable part of the minutes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MinutesText {
    /// `None` for a name, which is in the member's record.
    pub text: Option<String>,
    /// Each draft of the minutes chooses another one.
    pub salt: [u8; 16],
    pub at: LedgerTime,
}

record!(AdoptedRules in MeetingRules, "rules for meetings", key::of_space(space: Option<&'a SpaceId>));
record!(MeetingRecord in Meetings, "meeting", Meeting::key(meeting: &'a Meeting));
record!(MeetingEntry in MeetingLog, "entry of a meeting", Meeting::entry_key(meeting: &'a Meeting, number: u32));
record!(Attendee in Attendance, "attendee", Meeting::attendee_key(meeting: &'a Meeting, id: &'a AgentId));
record!(MinutesText in MinutesTexts, "text of minutes",
    Meeting::text_key(meeting: &'a Meeting, member: &'a AgentId, subject: &'a str));

impl Meeting {
    /// The key of the meeting's record, and the prefix of its other rows.
    pub(super) fn key(&self) -> Vec<u8> {
        let start = key::number(self.plan.starts_at.0);
        [&key::of_space(self.basis.space.as_ref())[..], &start, self.id.as_bytes()].concat()
    }

    fn entry_key(&self, number: u32) -> Vec<u8> {
        [&self.key()[..], &number.to_be_bytes()].concat()
    }

    pub(super) fn attendee_key(&self, id: &AgentId) -> Vec<u8> {
        [self.key(), key::agent(id)].concat()
    }

    pub(super) fn text_key(&self, member: &AgentId, subject: &str) -> Vec<u8> {
        [&key::voter(member)[..], self.id.as_bytes(), subject.as_bytes()].concat()
    }
}

/// Returns the rules for the meetings of a space. `None` stands for `default`.
pub fn meeting_rules(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<Option<AdoptedRules>, ArchiveError> {
    AdoptedRules::read(archive, space)
}

pub fn meeting(archive: &dyn Archive, id: Digest) -> Result<Option<MeetingRecord>, ArchiveError> {
    match archive.get(Table::MeetingKeys, id.as_bytes())? {
        Some(row_key) => MeetingRecord::read_row(archive, &row_key),
        None => Ok(None),
    }
}

/// Returns up to `limit` meetings of a space, the latest start first. They begin after the meeting `after`.
pub fn meetings(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    after: Option<&Meeting>,
    limit: usize,
) -> Result<Vec<MeetingRecord>, ArchiveError> {
    let (prefix, mut found) = (key::of_space(space), Vec::new());
    let end = after.map(Meeting::key).or_else(|| key::after_prefix(&prefix));
    archive.scan(Table::Meetings, &prefix, end.as_deref(), ScanOrder::Descending, &mut |_, row| {
        found.push(MeetingRecord::decode(row));
        if found.len() < limit { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    })?;
    found.into_iter().collect()
}

/// Returns the entries of a meeting's log whose numbers, from 0, are in a range.
pub fn meeting_log(
    archive: &dyn Archive,
    meeting: &Meeting,
    numbers: Range<u32>,
) -> Result<Vec<MeetingEntry>, ArchiveError> {
    let (from, to, mut log) = (meeting.entry_key(numbers.start), meeting.entry_key(numbers.end), Vec::new());
    MeetingEntry::each(archive, &from, Some(&to), |_, entry| {
        log.push(entry);
        Ok(())
    })?;
    Ok(log)
}

pub fn attendee(archive: &dyn Archive, meeting: &Meeting, id: &AgentId) -> Result<Option<Attendee>, ArchiveError> {
    Attendee::read(archive, (meeting, id))
}

pub fn attendance(archive: &dyn Archive, meeting: &Meeting) -> Result<Attendees, ArchiveError> {
    Transaction::reading(archive).attendance(meeting)
}

/// Returns `None` if there is no such text, or if it was erased.
pub fn minutes_text(
    archive: &dyn Archive,
    meeting: &Meeting,
    member: &AgentId,
    subject: &str,
) -> Result<Option<MinutesText>, ArchiveError> {
    MinutesText::read(archive, (meeting, member, subject))
}

impl Transaction<'_> {
    pub(crate) fn adopt_meeting_rules(
        &mut self,
        proposal: ProposalNo,
        rules: MeetingRules,
    ) -> Result<(), ArchiveError> {
        let space = self.space_of(proposal)?;
        let replaced = meeting_rules(&self.with_changes(), space.as_ref())?;
        let earlier = replaced.map_or_else(Vec::new, |it| [it.earlier, vec![(it.proposal, self.time)]].concat());
        self.put(space.as_ref(), &AdoptedRules { rules, proposal, earlier });
        Ok(())
    }

    pub(crate) fn is_void(&self, meeting: &Meeting) -> Result<bool, ArchiveError> {
        let rules = meeting_rules(&self.with_changes(), meeting.basis.space.as_ref())?;
        Ok(rules.is_none_or(|rules| rules.voids(meeting)))
    }

    pub(super) fn meeting(&self, id: Digest) -> Result<Option<MeetingRecord>, ArchiveError> {
        meeting(&self.with_changes(), id)
    }

    pub(super) fn attendance(&self, meeting: &Meeting) -> Result<Attendees, ArchiveError> {
        let prefix = meeting.key();
        let rows = self.rows(Table::Attendance, &prefix, &prefix)?.into_iter();
        rows.map(|(row_key, row)| {
            let id = row_key.strip_prefix(&*prefix).and_then(|id| str::from_utf8(id).ok()?.parse().ok());
            let reason = || format!("the meeting {} has an attendee without an id", meeting.id);
            Ok((id.ok_or_else(|| ArchiveError { reason: reason() })?, Attendee::decode(&row)?))
        })
        .collect()
    }

    /// Returns the first `entries` entries of a meeting's log, including those of this log entry.
    pub(super) fn meeting_log(&self, meeting: &Meeting, entries: u32) -> Result<Vec<MeetingEntry>, ArchiveError> {
        let prefix = meeting.key();
        let rows = self.rows(Table::MeetingLog, &prefix, &prefix)?;
        rows.range(..meeting.entry_key(entries)).map(|(_, row)| MeetingEntry::decode(row)).collect()
    }

    pub(super) fn put_meeting(&mut self, record: &MeetingRecord) {
        self.put(&record.meeting, record);
    }

    /// Stores a meeting whose log ends with a new entry, and the attendees whom this entry concerns.
    pub(super) fn put_entry(&mut self, record: &MeetingRecord, entry: &MeetingEntry, attendees: &Attendees) {
        let meeting = &record.meeting;
        let number = meeting.entries.saturating_sub(1);
        if number == 0 {
            let (table, key, value) = (Table::MeetingKeys, meeting.id.as_bytes().to_vec(), Some(meeting.key()));
            self.changes.push(Change { table, key, value });
        }
        self.put((meeting, number), entry);
        for (id, attendee) in attendees {
            self.put((meeting, id), attendee);
        }
        self.put_meeting(record);
    }

    /// Erases a row of the minutes' texts unless it is newer than the order. Returns the number of erased texts.
    pub(crate) fn erase_minutes_text(&mut self, row_key: &[u8], ordered_at: LedgerTime) -> Result<u64, ArchiveError> {
        let is_due = self.read_row::<MinutesText>(row_key)?.is_some_and(|text| text.at <= ordered_at);
        if is_due {
            self.delete(Table::MinutesTexts, row_key.to_vec());
        }
        Ok(is_due.into())
    }
}
