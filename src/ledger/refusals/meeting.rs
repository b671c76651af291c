//! The reasons for refusals that concern meetings.

use serde::{Deserialize, Serialize};

use crate::types::{AgentId, LedgerTime, ProposalNo};

/// New variants are appended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum MeetingFault {
    #[error("take part in a meeting; only members who can vote may")]
    TakePart,
    #[error("call a meeting; managers and owners may")]
    Call,
    #[error("do this in the meeting; its chair and its deputy may")]
    Preside,
    #[error("write or sign these minutes; the chair, the deputy and the secretary may")]
    KeepMinutes,
    #[error("your space has no such meeting")]
    Unknown,
    #[error("the members have not adopted rules for meetings yet; propose `meeting_rules` first")]
    NoRules,
    #[error("the members have changed the rules since this meeting was planned; plan it again")]
    RulesChanged,
    #[error("the rules for meetings must be the only content of their proposal")]
    RulesNotAlone,
    #[error("this meeting is planned already")]
    Planned,
    #[error("a meeting must end after it starts, within a day")]
    Length,
    #[error("a meeting can be planned at most a year ahead")]
    TooFarAhead,
    #[error("the chair, the deputy and the secretary must be different members")]
    SameOfficer,
    #[error("{0} is not a member who can vote")]
    NoVoter(AgentId),
    #[error("the rules ask for {days} days of notice, so the meeting can start at {} at the earliest", .earliest.rfc3339())]
    ShortNotice { days: u32, earliest: LedgerTime },
    #[error("notice of this meeting was given already")]
    Noticed,
    #[error("nobody has given notice of this meeting")]
    NotNoticed,
    #[error("one of these digests is not that of an unopened proposal for this meeting")]
    NotAnItem,
    #[error("this is possible from {} on", .0.rfc3339())]
    TooEarly(LedgerTime),
    #[error("the meeting is over")]
    Over,
    #[error("the meeting is not over yet; end it first")]
    NotOver,
    #[error("the meeting has reached its limit of {max} {what}")]
    Full { what: String, max: u32 },
    #[error("the rules for meetings allow no proxies")]
    NoProxies,
    #[error("you cannot give a proxy to yourself")]
    OwnProxy,
    #[error("you hold a proxy, and cannot pass it on; give it back first")]
    HoldsProxy,
    #[error("you have given a proxy, and cannot hold one; withdraw yours first")]
    GaveProxy,
    #[error("{0} has not given you a proxy for this meeting")]
    NoProxy(AgentId),
    #[error("the rules let a member hold at most {0} proxies")]
    TooManyProxies(u32),
    #[error("a vote in a meeting cannot have {0}")]
    Unfit(String),
    #[error("it must be the latest end of the meeting, {}", .0.rfc3339())]
    Deadline(LedgerTime),
    #[error("{0} has the same text or is a copy of it, and a meeting votes on a text only once")]
    Twice(ProposalNo),
    #[error("{0} is not a proposal for this meeting")]
    Foreign(ProposalNo),
    #[error("the rules allow only votes that the notice has named")]
    NotOnAgenda,
    #[error("only the chair or the deputy opens a vote of a meeting, with `open_vote`")]
    ChairOpens,
    #[error("only the chair or the deputy cancels a vote of a meeting, with `cancel_vote`")]
    ChairCancels,
    #[error("{0} has no result yet")]
    VoteRunning(ProposalNo),
    #[error("{found} members are present or represented, and the quorum is {needed}")]
    NoQuorum { found: u64, needed: u64 },
    #[error("this vote must last {0} seconds, and the meeting ends before that")]
    NoTimeLeft(u64),
    #[error("the meeting was planned before the cluster had a committee, which cannot check it; plan it again")]
    Unsigned,
    #[error("this round of voting is not open")]
    NotOpen,
    #[error("the last call has begun, and cannot be repeated or withdrawn")]
    Called,
    #[error("everybody sees the count of this vote, so it ends when all who are present have voted")]
    VisibleAnswers,
    #[error("somebody has voted, so the minutes need a reason")]
    NoReason,
    #[error("{0} is not an unopened motion for or against")]
    NotAmendable(ProposalNo),
    #[error("it must have the voting method, quorum and settings of {0}")]
    OtherSettings(ProposalNo),
    #[error("{0} has not passed as an amendment of this motion")]
    NotPassed(ProposalNo),
    #[error("it must have exactly the wording of {0}")]
    OtherWording(ProposalNo),
    #[error("{0} amends this motion; vote on it first, and put the amended motion if it passes")]
    Amended(ProposalNo),
    #[error("it must have the texts of {0}, and only candidates who are left in it")]
    OtherCandidates(ProposalNo),
    #[error("the chair must sign this proposal")]
    UnsignedCopy,
    #[error("{0} has not ended in an undecided tie")]
    NoTie(ProposalNo),
    #[error("the lot must name {0} of the tied options")]
    LotOptions(u32),
    #[error("the lot of this vote was recorded already")]
    LotRecorded,
    #[error("another member who is present must confirm the same lot")]
    LotWitness,
    #[error("the minutes are signed, and cannot change")]
    MinutesSigned,
    #[error("this is not the newest draft of the minutes; read them again")]
    OtherDraft,
    #[error("the entry does not belong at this place of the log")]
    Misplaced,
    #[error("the entry lacks a valid signature of its author")]
    Signature,
    #[error("this amendment has decided only the wording of {0}, so there is nothing to carry out")]
    OnlyWording(ProposalNo),
    #[error("{0} has changed the wording already; put the motion again, and move this amendment to the new wording")]
    Overtaken(ProposalNo),
    #[error("{0} was cancelled while everybody saw its count, so this meeting cannot vote on it again")]
    CountSeen(ProposalNo),
}
