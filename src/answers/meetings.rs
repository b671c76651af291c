//! Meetings, with their rules, attendance and minutes.

use aegis_crypto::Digest;
use aegis_ledger::meetings::HeldProxy;
use aegis_ledger::query::{ItemObstacle, ItemStep};
use aegis_ledger::{AgentId, MeetingRules, ProposalNo, SpaceId, Status};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::bundle::SaltedText;
use crate::page;
use crate::path::{ApiPath, Raw};
use crate::proposals::ProposalCore;
use crate::values::{Extensible, Text, Time};

pub const LIST: ApiPath<MeetingList> = ApiPath::new("/meetings");
pub const READ: ApiPath<MeetingAnswer> = ApiPath::new("/meetings/{id}");
pub const ATTENDANCE: ApiPath<AttendanceList> = ApiPath::new("/meetings/{id}/attendance");
pub const MINUTES: ApiPath<MinutesAnswer> = ApiPath::new("/meetings/{id}/minutes");
pub const BUNDLE: ApiPath<Raw> = ApiPath::new("/meetings/{id}/bundle");

/// The line of a notice's agenda at which its votes stand.
pub const VOTES_LINE: &str = "---";

/// A page of a space's meetings.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MeetingList {
    /// The rules for new meetings, or null if the members have adopted none.
    pub rules: Option<RulesAnswer>,
    /// The meetings, the latest start first.
    pub meetings: Vec<MeetingSummary>,
    /// The cursor for the next page, or null on the last page.
    pub next_cursor: Option<String>,
}

page!(MeetingList, meetings: MeetingSummary);

/// The rules for meetings.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = MeetingRules)]
pub struct RulesAnswer {
    /// The decision that has adopted the rules.
    #[schema(value_type = String)]
    pub adopted_by: Text<ProposalNo>,
    /// The least number of days between the notice and the start.
    pub notice_days: u32,
    /// The share of the members who must be present or represented, like `0.25` or `1/3`.
    #[schema(value_type = String)]
    pub quorum_share: Text<aegis_ledger::Ratio>,
    /// The number of members who must be present or represented, regardless of the share.
    pub quorum_members: u32,
    /// The number of proxies that one member can hold.
    pub proxies: u32,
    /// Whether votes count with the members' weights.
    pub weighted: bool,
    /// Whether a meeting can vote only on proposals that its notice has named.
    pub only_noticed: bool,
    /// The length of a last call, in seconds.
    pub last_call_s: u32,
}

impl RulesAnswer {
    pub const fn new(rules: MeetingRules, adopted_by: ProposalNo) -> Self {
        Self {
            adopted_by: Text(adopted_by),
            notice_days: rules.notice_days,
            quorum_share: Text(rules.quorum_share),
            quorum_members: rules.quorum_members,
            proxies: rules.proxies,
            weighted: rules.weighted,
            only_noticed: rules.only_noticed,
            last_call_s: rules.last_call_s,
        }
    }

    pub const fn rules(&self) -> MeetingRules {
        MeetingRules {
            notice_days: self.notice_days,
            quorum_share: self.quorum_share.0,
            quorum_members: self.quorum_members,
            proxies: self.proxies,
            weighted: self.weighted,
            only_noticed: self.only_noticed,
            last_call_s: self.last_call_s,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MeetingStatus {
    Planned,
    Called,
    /// Members can sign in, and no vote can open yet.
    Gathering,
    Running,
    Over,
    /// The meeting has not taken place, and cannot any more.
    CalledOff,
}

/// A meeting, without its agenda.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MeetingSummary {
    /// The meeting's id: a digest of its plan and its rules.
    #[schema(value_type = String)]
    pub meeting_id: Digest,
    /// The id of its space, or null for `default`.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// `planned` before the notice, `called` after it, `gathering` in the hour before the start, then `running` and `over`.
    /// It is `called_off` if the chair has ended it before the start, if the rules have changed, or if no notice came.
    #[schema(value_type = String)]
    pub status: Extensible<MeetingStatus>,
    /// The name of the meeting.
    pub title: String,
    /// The place of the meeting.
    pub place: String,
    /// The time from which votes can open.
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
    /// The latest end. It is the `voting_deadline` of every proposal for the meeting.
    #[schema(value_type = String, format = DateTime)]
    pub ends_at: Time,
}

/// A meeting with its agenda.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Meeting)]
pub struct MeetingAnswer {
    #[serde(flatten)]
    pub summary: MeetingSummary,
    /// The member who opens and closes the votes.
    #[schema(value_type = String)]
    pub chair: AgentId,
    /// The member who can do everything that the chair can, or null.
    #[schema(value_type = Option<String>)]
    pub deputy: Option<AgentId>,
    /// The member who signs the minutes with the chair.
    #[schema(value_type = String)]
    pub secretary: AgentId,
    pub rules: RulesAnswer,
    /// The notice, or null if none was given.
    pub notice: Option<NoticeAnswer>,
    /// The proposals for the meeting: first those of the notice, in its order. There are at most 300.
    pub items: Vec<ItemAnswer>,
    /// The number of members who are present.
    pub present: u32,
    /// The vote that was opened last, or null.
    pub vote: Option<CurrentVote>,
    /// The time at which the chair ended the meeting, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
    /// The newest draft of the minutes, or null.
    pub minutes: Option<MinutesState>,
    /// The time that is left for the vote on a new item, in seconds. Its policy's shortest period must fit into it. Null
    /// while the notice can still name the item.
    #[serde(default)]
    pub unnoticed_vote_max_s: Option<u64>,
}

impl MeetingAnswer {
    /// Returns the ids of the options on which a lot fell after a tied vote, once a witness has confirmed it.
    pub fn drawn(&self, vote: ProposalNo) -> Option<&[String]> {
        let lot = self.items.iter().find(|it| *it.proposal_id == vote)?.lot.as_ref()?;
        lot.witness.is_some().then_some(&lot.winners)
    }
}

impl std::ops::Deref for MeetingAnswer {
    type Target = MeetingSummary;

    fn deref(&self) -> &MeetingSummary {
        &self.summary
    }
}

/// The notice of a meeting.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = MeetingNotice)]
pub struct NoticeAnswer {
    /// The time at which it was given.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// The manager who gave it.
    #[schema(value_type = String)]
    pub by: AgentId,
    /// The items of the agenda that are not proposals.
    pub agenda: Vec<String>,
    /// The number of these items that come after the votes. In `give_notice`, they follow a line `---`.
    #[serde(default)]
    pub after_votes: usize,
}

impl MeetingAnswer {
    /// Returns the texts of the agenda that come before the votes, and those after them.
    pub fn agenda_texts(&self) -> (&[String], &[String]) {
        self.notice.as_ref().map_or((&[], &[]), |it| it.agenda.split_at(it.agenda.len().saturating_sub(it.after_votes)))
    }
}

/// A proposal for a meeting.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = MeetingItem)]
pub struct ItemAnswer {
    /// The proposal.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The SHA-256 of its document.
    #[schema(value_type = String)]
    pub digest: Digest,
    /// Its title.
    pub title: String,
    /// Its status.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
    /// Whether the notice has named it, or a proposal from which it derives.
    pub is_noticed: bool,
    /// The motion whose wording it changes, or null.
    #[schema(value_type = Option<String>)]
    pub amends: Option<Text<ProposalNo>>,
    /// The amendment that has passed if it is the amended motion, or null.
    #[schema(value_type = Option<String>)]
    pub amendment: Option<Text<ProposalNo>>,
    /// The election of which it is a run-off or a copy with other candidates, or null.
    #[schema(value_type = Option<String>)]
    pub narrows: Option<Text<ProposalNo>>,
    /// The proposal that has taken its place, or null.
    #[schema(value_type = Option<String>)]
    pub replaced_by: Option<Text<ProposalNo>>,
    /// The lot after a tie, or null.
    pub lot: Option<LotAnswer>,
    /// The first proposal of the same item, if this one puts it again; otherwise null.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub first_version: Option<Text<ProposalNo>>,
    /// Whether the notice has named exactly this document.
    #[serde(default)]
    pub is_named: bool,
    /// The least duration of its vote, in seconds.
    #[serde(default)]
    pub shortest_s: u64,
    /// Whether the meeting ends before such a vote could.
    #[serde(default)]
    pub is_too_late: bool,
    /// Whether its ballots are encrypted.
    #[serde(default)]
    pub is_secret: bool,
    /// Whether somebody has voted on it.
    #[serde(default)]
    pub has_ballots: bool,
    /// Whether the chair has cancelled it after a visible ballot, so that it cannot be put again.
    #[serde(default)]
    pub is_stopped: bool,
    /// Whether a seat has stayed empty for lack of a majority.
    #[serde(default)]
    pub needs_run_off: bool,
    /// Whether options are tied.
    #[serde(default)]
    pub has_tie: bool,
    /// The step that the ledger would accept now, or null: `open` if the quorum is present, `put_again`, or `move` for
    /// an amendment whose motion has a new wording.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub next_step: Option<Extensible<ItemStep>>,
    /// The reason why there is no such step, or null: `amendment_first`, `overtaken`, `too_late` or `count_seen`.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub obstacle: Option<Extensible<ItemObstacle>>,
    /// Whether members can amend it, or the chair can change its candidates.
    #[serde(default)]
    pub can_change: bool,
    /// Whether a copy of it can have new candidates, unless it shares a budget.
    #[serde(default)]
    pub takes_candidates: bool,
    /// The amendment of it that has passed, while the meeting goes on; otherwise null.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub passed_amendment: Option<Text<ProposalNo>>,
}

/// A lot that was drawn in the room. Nothing proves the draw.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Lot)]
pub struct LotAnswer {
    /// The ids of the options that have won.
    pub winners: Vec<String>,
    /// The chair who has recorded it.
    #[schema(value_type = String)]
    pub chair: AgentId,
    /// The member who has confirmed it. The lot does not count while this is null.
    #[schema(value_type = Option<String>)]
    pub witness: Option<AgentId>,
}

/// The vote that a meeting has opened last.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CurrentVote {
    /// The proposal.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The round of voting.
    pub round: u32,
    /// Whether it takes ballots.
    pub is_open: bool,
    /// Whether it has its result, so that the next vote can open.
    pub is_decided: bool,
    /// The number of members who have cast a ballot.
    pub voted: u64,
    /// The number of electors who are present and have not.
    pub awaited: u32,
    /// The end of its last call, or null if that has not begun.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub last_call_ends: Option<Time>,
    /// The time before which it cannot end, while that is later than the end of a last call would be; otherwise null.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub earliest_end: Option<Time>,
}

/// A draft of the minutes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MinutesState {
    /// The digest that `sign_minutes` names.
    #[schema(value_type = String)]
    pub digest: Digest,
    /// The members who have signed it. Two make it final.
    #[schema(value_type = Vec<String>)]
    pub signers: Vec<AgentId>,
}

/// The attendance at a meeting.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AttendanceList {
    /// The members who have come, or have to do with a proxy, sorted by id.
    pub attendees: Vec<AttendeeAnswer>,
    /// The quorum of a vote that would open now. It is null if `agent` selects one member.
    #[serde(default)]
    pub quorum: Option<MeetingQuorum>,
}

/// The attendance among the members who can vote.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct MeetingQuorum {
    /// The number of members who can vote.
    pub members: u64,
    /// The number of them who are present.
    pub present: u64,
    /// The number of absent ones whose holders are present. They do not count for a secret vote.
    pub represented: u64,
    /// The number who must be present or represented.
    pub needed: u64,
    /// The number of people who were invited to the space, and have not joined. They are not among `members`.
    pub not_joined: u64,
    /// Whether enough members attend to open a vote.
    #[serde(default)]
    pub is_met: bool,
    /// Whether enough members attend to open a secret vote.
    #[serde(default)]
    pub is_met_in_secret: bool,
}

/// A proxy that its holder has accepted.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MinutedProxy {
    /// The member who gave it.
    #[schema(value_type = String)]
    pub giver: AgentId,
    /// The member who held it.
    #[schema(value_type = String)]
    pub holder: AgentId,
    /// The time at which it was accepted.
    #[schema(value_type = String, format = DateTime)]
    pub accepted_at: Time,
    /// The time at which it was withdrawn, replaced or given back, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
}

impl From<HeldProxy> for MinutedProxy {
    fn from(proxy: HeldProxy) -> Self {
        Self {
            giver: proxy.giver,
            holder: proxy.holder,
            accepted_at: Time(proxy.accepted_at),
            ended_at: proxy.ended_at.map(Time),
        }
    }
}

/// A member's attendance and proxies.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Attendee)]
pub struct AttendeeAnswer {
    /// The member.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// Whether the member is present.
    pub is_present: bool,
    /// The times of its arrivals and departures, in turns.
    #[schema(value_type = Vec<String>)]
    pub times: Vec<Time>,
    /// The member to whom it has given a proxy, or null.
    #[schema(value_type = Option<String>)]
    pub holder: Option<AgentId>,
    /// Whether the holder has accepted the proxy.
    pub is_accepted: bool,
    /// The members whose proxies it has accepted.
    #[schema(value_type = Vec<String>)]
    pub holds: Vec<AgentId>,
    /// The members whose proxies wait for its answer.
    #[schema(value_type = Vec<String>)]
    pub offers: Vec<AgentId>,
    /// Whether it has cast a ballot in the vote that was opened last.
    pub has_voted: bool,
    /// Whether it has arrived or given a proxy so often that it can do neither again.
    #[serde(default)]
    pub is_at_limit: bool,
}

/// The parts of the minutes that the meeting and its attendance do not have.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Minutes)]
pub struct MinutesAnswer {
    /// The names, notes and reasons of the newest draft, unless they were erased or changed since. Empty without a draft.
    pub texts: Vec<SaltedText>,
    /// The members whose right to vote or whose weight differs between the vote on the rules and the meeting's last vote.
    /// There are at most 1,000.
    pub changes: Vec<ElectorChange>,
    /// The number of all such members.
    pub changes_count: u64,
    /// All proxies that were in force at some time.
    #[serde(default)]
    pub proxies: Vec<MinutedProxy>,
}

/// A change of a member's right to vote or weight, between the vote on the rules and a vote of the meeting.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ElectorChange {
    /// The member.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The first vote to which the change applies.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// Its weight in the vote before that one, or null if it could not vote.
    pub before: Option<u32>,
    /// Its weight in this vote, or null if it could not vote.
    pub after: Option<u32>,
}

/// A meeting that was planned.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MeetingPlanned {
    /// The meeting's id.
    #[schema(value_type = String)]
    pub meeting_id: Digest,
}

impl ProposalCore {
    /// Returns the motion whose wording this proposal decides, if it is an amendment.
    pub fn amended_motion(&self) -> Option<ProposalNo> {
        let metadata: serde_json::Value = serde_json::from_str(self.metadata.as_ref()?.get()).ok()?;
        let settings = Some(&metadata["aegis"]).filter(|it| it["amendment"].is_null())?;
        settings["amends"].as_str()?.parse().ok()
    }
}

impl ItemAnswer {
    /// Like [`ProposalCore::amended_motion`].
    pub fn amended_motion(&self) -> Option<ProposalNo> {
        self.amends.filter(|_| self.amendment.is_none()).map(|it| it.0)
    }
}
