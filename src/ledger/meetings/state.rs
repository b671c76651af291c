//! The state machine of a meeting. It knows only the log, so a verifier accepts exactly the logs that the ledger can write.

use std::collections::BTreeMap;

use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Serialize};

use super::log::{MeetingEntry, MeetingEvent, RoundOf};
use super::roll::{Attendee, Attendees, answer_proxy, give_proxy};
use super::statements::{GiveNotice, PlanMeeting, RecordLot};
use crate::refusals::MeetingFault;
use crate::rules::{MeetingRules, Policy};
use crate::types::{AgentId, LedgerTime, ProposalNo, SpaceId};

const DAY_S: u64 = 86_400;
/// Members can sign in this long before the start, in seconds.
const DOORS_OPEN_S: u64 = 3_600;
/// A log of this length takes no more arrivals and proxies. The bundle of each vote contains the log.
const ENTRIES_MAX: u32 = 20_000;
const DRAFTS_MAX: u32 = 20;

type Checked = Result<(), MeetingFault>;

/// The space of a meeting and its rules. The meeting's id covers them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MeetingBasis {
    /// `None` stands for `default`.
    pub space: Option<SpaceId>,
    pub rules: MeetingRules,
    /// The decision that has adopted the rules.
    pub adopted_by: ProposalNo,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Meeting {
    pub id: Digest,
    pub basis: MeetingBasis,
    pub plan: PlanMeeting,
    pub notice: Option<Notice>,
    /// The length of the log.
    pub entries: u32,
    /// The end of the hash chain over the log, which begins with the id.
    pub root: Digest,
    /// Whether all acts in the log have signatures.
    pub is_signed: bool,
    /// The number of members who are present.
    pub present: u32,
    /// The vote that was opened last.
    pub vote: Option<OpenedVote>,
    pub lots: BTreeMap<ProposalNo, Lot>,
    /// `None` unless the chair has ended the meeting.
    pub ended_at: Option<LedgerTime>,
    pub minutes: Option<MinutesDraft>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notice {
    pub at: LedgerTime,
    pub by: AgentId,
    pub proposals: Vec<Digest>,
    pub agenda: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenedVote {
    pub proposal: ProposalNo,
    pub round: u32,
    pub opened_at: LedgerTime,
    pub last_call: Option<CalledLast>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CalledLast {
    pub at: LedgerTime,
    /// False if the call has begun by itself.
    pub is_by_chair: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lot {
    /// The ids of the options that have won, sorted.
    pub winners: Vec<String>,
    pub chair: AgentId,
    /// The lot counts once another member has confirmed it.
    pub witness: Option<AgentId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MinutesDraft {
    /// The number of the draft, from 1.
    pub number: u32,
    /// The length of the log that ends with the draft.
    pub entries: u32,
    /// The root of that log, which the officers sign.
    pub digest: Digest,
    pub signers: Vec<AgentId>,
}

impl MinutesDraft {
    pub const fn is_final(&self) -> bool {
        self.signers.len() > 1
    }
}

fn require(holds: bool, fault: MeetingFault) -> Checked {
    holds.then_some(()).ok_or(fault)
}

impl Meeting {
    /// Begins a meeting with the first entry of its log.
    pub(super) fn plan(cluster: Digest, basis: MeetingBasis, entry: &MeetingEntry) -> Result<Self, MeetingFault> {
        let MeetingEvent::PlanMeeting(plan) = &entry.event else {
            return Err(MeetingFault::Misplaced);
        };
        let (start, end) = (plan.starts_at, plan.ends_at);
        require(start < end && end <= start.plus_s(DAY_S), MeetingFault::Length)?;
        require(start <= entry.at.plus_s(366 * DAY_S), MeetingFault::TooFarAhead)?;
        let has_own_deputy = plan.deputy.as_ref().is_none_or(|it| ![&plan.chair, &plan.secretary].contains(&it));
        require(plan.chair != plan.secretary && has_own_deputy, MeetingFault::SameOfficer)?;
        let id = Hasher::tagged("aegis/meeting/1")
            .digest(&cluster)
            .bytes(basis.space.as_ref().map_or("", SpaceId::as_str).as_bytes())
            .bytes(basis.rules.to_canonical().as_bytes())
            .u64(basis.adopted_by.0)
            .bytes(entry.event.document().as_bytes())
            .finish();
        let mut meeting = Self {
            id,
            basis,
            plan: plan.clone(),
            notice: None,
            entries: 0,
            root: id,
            is_signed: true,
            present: 0,
            vote: None,
            lots: BTreeMap::new(),
            ended_at: None,
            minutes: None,
        };
        meeting.check_notice_period(entry.at)?;
        meeting.append(entry);
        Ok(meeting)
    }

    /// Applies the next entry. `attendees` must have those whom it concerns. After an error, both must be dropped.
    pub(super) fn apply(&mut self, attendees: &mut Attendees, entry: &MeetingEntry) -> Checked {
        let at = entry.at;
        match (&entry.event, &entry.by) {
            (MeetingEvent::AllVoted(round), None) => self.call_last(*round, at, false)?,
            (MeetingEvent::Repeated(RoundOf { proposal, round }), None) => {
                let follows = |vote: OpenedVote| vote.proposal == *proposal && vote.round < *round;
                require(self.vote.is_some_and(follows), MeetingFault::Misplaced)?;
                self.open(*proposal, *round, at)?;
            }
            (event, Some(by)) => self.apply_by(attendees, event, by, at)?,
            (_, None) => return Err(MeetingFault::Misplaced),
        }
        self.append(entry);
        if let (MeetingEvent::Drafted(_), number) = (&entry.event, self.drafts().saturating_add(1)) {
            let (entries, digest, signers) = (self.entries, self.root, Vec::new());
            self.minutes = Some(MinutesDraft { number, entries, digest, signers });
        }
        Ok(())
    }

    fn append(&mut self, entry: &MeetingEntry) {
        self.entries = self.entries.saturating_add(1);
        self.root = entry.root_after(self.root);
        self.is_signed &= entry.statement.is_some() || !entry.event.is_act();
    }

    fn apply_by(&mut self, attendees: &mut Attendees, event: &MeetingEvent, by: &AgentId, at: LedgerTime) -> Checked {
        let (id, rules) = (self.id, self.basis.rules);
        match event {
            MeetingEvent::GiveNotice(act) if act.meeting == id => self.give_notice(act, by, at),
            MeetingEvent::Attend(act) if act.meeting == id => {
                let doors_open = self.doors_open();
                self.check_announced(at, !act.leave)?;
                require(at >= doors_open, MeetingFault::TooEarly(doors_open))?;
                self.set_present(attendees, by, !act.leave, at)
            }
            MeetingEvent::Removed {} => self.set_present(attendees, by, false, at),
            MeetingEvent::GiveProxy(act) if act.meeting == id => {
                self.check_announced(at, act.holder.is_some())?;
                give_proxy(attendees, &rules, by, act.holder.as_ref())
            }
            MeetingEvent::AcceptProxy(act) if act.meeting == id => {
                self.check_announced(at, false)?;
                answer_proxy(attendees, &rules, (&act.giver, by), !act.decline)
            }
            MeetingEvent::OpenVote(act) if act.meeting == id => {
                self.check_presides(by)?;
                self.open(act.proposal, 1, at)
            }
            MeetingEvent::CallLast(act) if act.meeting == id => {
                self.check_presides(by)?;
                self.check_running(at)?;
                self.call_last(RoundOf { proposal: act.proposal, round: act.round }, at, true)
            }
            MeetingEvent::Cancelled(_) => {
                self.check_presides(by)?;
                require(!self.is_over(at), MeetingFault::Over)
            }
            MeetingEvent::RecordLot(act) if act.meeting == id => {
                self.check_running(at)?;
                self.record_lot(act, by, attendees.get(by).is_some_and(Attendee::is_present))
            }
            MeetingEvent::EndMeeting(act) if act.meeting == id => {
                self.check_presides(by)?;
                self.end(at)
            }
            MeetingEvent::Abandoned {} => self.end(at),
            MeetingEvent::Drafted(_) => self.check_drafts(by, at),
            MeetingEvent::SignMinutes(act) if act.meeting == id => {
                require(self.is_officer(by), MeetingFault::KeepMinutes)?;
                let draft = self.minutes.as_mut().filter(|draft| draft.digest == act.digest);
                let signers = &mut draft.ok_or(MeetingFault::OtherDraft)?.signers;
                require(!signers.contains(by), MeetingFault::MinutesSigned)?;
                signers.push(by.clone());
                Ok(())
            }
            MeetingEvent::PlanMeeting(_)
            | MeetingEvent::GiveNotice(_)
            | MeetingEvent::Attend(_)
            | MeetingEvent::GiveProxy(_)
            | MeetingEvent::AcceptProxy(_)
            | MeetingEvent::OpenVote(_)
            | MeetingEvent::CallLast(_)
            | MeetingEvent::RecordLot(_)
            | MeetingEvent::EndMeeting(_)
            | MeetingEvent::SignMinutes(_)
            | MeetingEvent::AllVoted(_)
            | MeetingEvent::Repeated(_) => Err(MeetingFault::Misplaced),
        }
    }

    fn end(&mut self, at: LedgerTime) -> Checked {
        require(!self.is_over(at), MeetingFault::Over)?;
        self.ended_at = Some(at);
        Ok(())
    }

    fn give_notice(&mut self, act: &GiveNotice, by: &AgentId, at: LedgerTime) -> Checked {
        require(self.notice.is_none(), MeetingFault::Noticed)?;
        require(!self.is_over(at), MeetingFault::Over)?;
        self.check_notice_period(at)?;
        let (by, proposals, agenda) = (by.clone(), act.proposals.clone(), act.agenda.clone());
        self.notice = Some(Notice { at, by, proposals, agenda });
        Ok(())
    }

    fn check_notice_period(&self, at: LedgerTime) -> Checked {
        let days = self.basis.rules.notice_days;
        let earliest = at.plus_s(DAY_S.saturating_mul(days.into()));
        // Without a period of notice, a meeting can be called after its planned start.
        let is_in_time = earliest <= self.plan.starts_at || (days == 0 && at < self.plan.ends_at);
        require(is_in_time, MeetingFault::ShortNotice { days, earliest })
    }

    fn set_present(&mut self, attendees: &mut Attendees, id: &AgentId, is_present: bool, at: LedgerTime) -> Checked {
        attendees.entry(id.clone()).or_default().set_present(is_present, at)?;
        self.present = self.present.saturating_add_signed(if is_present { 1 } else { -1 });
        Ok(())
    }

    fn open(&mut self, proposal: ProposalNo, round: u32, opened_at: LedgerTime) -> Checked {
        self.check_running(opened_at)?;
        self.vote = Some(OpenedVote { proposal, round, opened_at, last_call: None });
        Ok(())
    }

    fn call_last(&mut self, of: RoundOf, at: LedgerTime, is_by_chair: bool) -> Checked {
        let vote = self.vote.as_mut().filter(|it| (it.proposal, it.round) == (of.proposal, of.round));
        let earlier = vote.ok_or(MeetingFault::NotOpen)?.last_call.replace(CalledLast { at, is_by_chair });
        require(earlier.is_none(), MeetingFault::Called)
    }

    fn record_lot(&mut self, act: &RecordLot, by: &AgentId, is_present: bool) -> Checked {
        let mut winners = act.winners.clone();
        winners.sort_unstable();
        let Some(lot) = self.lots.get_mut(&act.proposal) else {
            self.check_presides(by)?;
            self.lots.insert(act.proposal, Lot { winners, chair: by.clone(), witness: None });
            return Ok(());
        };
        require(lot.witness.is_none(), MeetingFault::LotRecorded)?;
        require(is_present && lot.chair != *by && lot.winners == winners, MeetingFault::LotWitness)?;
        lot.witness = Some(by.clone());
        Ok(())
    }

    fn drafts(&self) -> u32 {
        self.minutes.as_ref().map_or(0, |draft| draft.number)
    }

    pub(super) fn check_drafts(&self, by: &AgentId, at: LedgerTime) -> Checked {
        require(self.is_officer(by), MeetingFault::KeepMinutes)?;
        require(self.notice.is_some(), MeetingFault::NotNoticed)?;
        require(self.is_over(at), MeetingFault::NotOver)?;
        require(!self.minutes.as_ref().is_some_and(MinutesDraft::is_final), MeetingFault::MinutesSigned)?;
        let (what, max) = ("drafts of its minutes".to_owned(), DRAFTS_MAX);
        require(self.drafts() < max, MeetingFault::Full { what, max })
    }

    /// Fails unless notice was given and the meeting is not over. An entry that `adds` an arrival or a proxy also needs room.
    fn check_announced(&self, at: LedgerTime, adds: bool) -> Checked {
        require(!self.is_over(at), MeetingFault::Over)?;
        require(self.notice.is_some(), MeetingFault::NotNoticed)?;
        let (what, max) = ("entries".to_owned(), ENTRIES_MAX);
        require(!adds || self.entries < max, MeetingFault::Full { what, max })
    }

    pub(crate) fn check_running(&self, at: LedgerTime) -> Checked {
        self.check_announced(at, false)?;
        require(at >= self.plan.starts_at, MeetingFault::TooEarly(self.plan.starts_at))
    }

    pub(super) fn check_presides(&self, by: &AgentId) -> Checked {
        require(self.presides(by), MeetingFault::Preside)
    }

    /// Fails unless a round that must last `shortest_s` can open at this time.
    pub(crate) fn check_opening(&self, is_noticed: bool, shortest_s: u64, at: LedgerTime) -> Checked {
        require(is_noticed || !self.basis.rules.only_noticed, MeetingFault::NotOnAgenda)?;
        require(at.plus_s(shortest_s) <= self.plan.ends_at, MeetingFault::NoTimeLeft(shortest_s))
    }

    /// Returns the length of the longest vote that can still open.
    pub fn time_left_s(&self, now: LedgerTime) -> u64 {
        self.plan.ends_at.0.saturating_sub(now.max(self.plan.starts_at).0) / 1_000
    }

    pub fn presides(&self, id: &AgentId) -> bool {
        self.plan.chair == *id || self.plan.deputy.as_ref() == Some(id)
    }

    pub(crate) fn is_officer(&self, id: &AgentId) -> bool {
        self.plan.officers().any(|officer| officer == id)
    }

    /// Returns the time from which members can sign in.
    pub const fn doors_open(&self) -> LedgerTime {
        LedgerTime(self.plan.starts_at.0.saturating_sub(DOORS_OPEN_S * 1_000))
    }

    pub fn is_over(&self, at: LedgerTime) -> bool {
        self.ended_at.is_some() || self.minutes.is_some() || at >= self.plan.ends_at
    }

    /// Returns true if the notice has named the proposal with this digest.
    pub fn has_named(&self, proposal: Digest) -> bool {
        self.notice.as_ref().is_some_and(|notice| notice.proposals.contains(&proposal))
    }

    /// Returns the least duration of a vote. The policy's shortest period protects those who are not watching, and a notice
    /// takes its place if it has come at least as early.
    pub fn shortest_vote_s(&self, policy: &Policy, is_noticed: bool) -> u64 {
        let (last_call_s, period_s) = (self.basis.rules.last_call_s.into(), policy.voting_period_min_s);
        let is_early = |notice: &Notice| notice.at.plus_s(period_s) <= self.plan.starts_at;
        if is_noticed && self.notice.as_ref().is_some_and(is_early) { last_call_s } else { period_s.max(last_call_s) }
    }

    /// Returns the end of a last call that begins `at` this time, in a vote that cannot end before `earliest`.
    pub(crate) fn end_of_last_call(&self, at: LedgerTime, earliest: LedgerTime) -> LedgerTime {
        at.plus_s(self.basis.rules.last_call_s.into()).max(earliest).min(self.plan.ends_at)
    }
}
