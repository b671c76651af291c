//! Proposals, and the terms that are fixed when voting opens.

use aegis_crypto::Digest;
use aegis_crypto::secret::JointKey;
use serde::{Deserialize, Serialize};

use super::{Record, key, record};
use crate::count::Weight;
use crate::rules::Policy;
use crate::tables::{ArchiveError, Effect, ElectorRights, LastCall, MeetingTerms, Safeguards};
use crate::types::{
    Alternative, Category, Choice, CountingSettings, LaterCounting, LedgerTime, Level, LogIndex, Majority, Method,
    OPPONENTS_TALLY_VERSION, OptionId, Ordinal, Outcome, PowerSource, Principal, ProposalNo, ProposalType, Ratio,
    RoundCause, SECRET_OPPONENTS_TALLY_VERSION, Status, codec,
};

/// The terms that were frozen when voting opened.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FrozenTerms {
    /// When voting opened.
    pub opened_at: LedgerTime,
    /// When voting ends.
    pub deadline: LedgerTime,
    /// The policy's version and all its rules.
    pub policy: Policy,
    /// The voting method: the policy's, unless the author chose one.
    pub method: Method,
    /// The share that `for` must reach, set by the policy, the method or the author.
    pub threshold: Ratio,
    /// The source of voting power.
    pub power: PowerSource,
    /// The maximum number of rounds.
    pub max_rounds: u32,
    /// Whether a majority of the trusted agents must vote for the proposal too.
    pub critical: bool,
    /// The options, in the order of their ids. It is empty if voters vote for or against.
    pub options: Vec<Alternative>,
    /// The maximum total cost of the chosen options.
    pub budget: u64,
    /// The number of electors.
    pub electorate_size: u64,
    /// The total voting power of all electors.
    pub power_total: u128,
    /// RFC 6962 root over the electors and their frozen attributes.
    pub electorate_root: Digest,
    /// The digest of the document and the terms, which every ballot of this proposal signs.
    pub voting_digest: Digest,
    /// The number of voters that make a quorum.
    pub quorum_required: u64,
    /// The version of the counting rules, which the cluster's [level](crate::Level) determined when voting opened.
    pub tally_version: u32,
    /// The joint key to which the ballots are encrypted, if the vote is secret.
    #[serde(skip)]
    pub joint_key: Option<JointKey>,
    /// The counting settings of the document. The voting digest covers them as a part of it.
    #[serde(skip)]
    pub counting: CountingSettings,
    /// `None` unless the vote takes place in a meeting.
    #[serde(skip)]
    pub meeting: Option<MeetingTerms>,
    /// `None` in approvals, and if voting opened below level 9.
    #[serde(skip)]
    pub safeguards: Option<Safeguards>,
}

impl FrozenTerms {
    /// Returns the version of the counting rules with which such a vote opens at this level.
    pub fn tally_version_at(&self, level: Level) -> u32 {
        let is_secret = self.joint_key.is_some();
        let is_secret_approval = is_secret && self.method == Method::Approval;
        if !level.counts_all_opponents() || !(is_secret_approval || self.offers_no_refusal_in_meeting()) {
            return level.tally_version_of(is_secret, &self.counting);
        }
        if is_secret { SECRET_OPPONENTS_TALLY_VERSION } else { OPPONENTS_TALLY_VERSION }
    }

    /// Whether a meeting votes on options without "none of these".
    pub(crate) const fn offers_no_refusal_in_meeting(&self) -> bool {
        self.counting.later.meeting.is_some() && !self.options.is_empty() && !self.counting.later.none_of_these
    }

    pub(crate) fn counts_all_opponents(&self) -> bool {
        Level::of_tally(self.tally_version).counts_all_opponents()
    }

    /// Whether an encrypted ballot by `approval` has a ciphertext for an abstention.
    pub(crate) fn proves_abstentions(&self) -> bool {
        self.joint_key.is_some() && self.method == Method::Approval && self.counts_all_opponents()
    }

    /// Whether a voter's ballots are ranked, so a second, different ballot is not evidence of equivocation.
    pub(crate) fn ranks_ballots(&self) -> bool {
        Level::of_tally(self.tally_version).ranks_ballots()
    }

    /// Whether abstentions count in the total of which `for` must reach a share.
    pub fn counts_abstentions(&self) -> bool {
        self.policy.counts_abstentions(self.method) || self.counting.later.majority == Some(Majority::Present)
    }

    /// Whether the last ballot of a voter replaces the earlier ones.
    pub fn last_counts(&self) -> bool {
        self.policy.vote_change && self.ranks_ballots()
    }

    /// Whether a voter may change from one choice to another. In an approval, a refusal is final.
    pub(crate) fn allows_change(&self, from: Option<Choice>, to: Option<Choice>) -> bool {
        let is_yes = |side| side == Some(Choice::For);
        self.method != Method::KOfN || is_yes(from) || !is_yes(to)
    }

    /// Returns true if an accepted ballot with this `seq` counts. `before` is the `seq` of the voter's ballot that
    /// counted so far, if there was one. If the last ballot counts, ballots with a lower rank have already been
    /// refused.
    pub(crate) fn counts_after(&self, before: Option<Option<u64>>, seq: Option<u64>) -> bool {
        before.is_none_or(|before| self.last_counts() || before < seq)
    }
}

/// How voting ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosedVoting {
    /// The closing's ordinal.
    pub ordinal: Ordinal,
    /// When voting ended.
    pub at: LedgerTime,
    /// The outcome of the vote.
    pub outcome: Outcome,
    /// The log index of the entry that closed it.
    pub index: LogIndex,
    /// When its certificate was recorded.
    pub certified_at: Option<LedgerTime>,
    /// The winning option, if there is one.
    pub winner: Option<OptionId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProposalRecord {
    /// The proposal's number.
    pub no: ProposalNo,
    /// Who submitted the proposal.
    pub author: Principal,
    /// When the proposal was submitted.
    pub created_at: LedgerTime,
    /// SHA-256 of the document's exact bytes.
    pub digest: Digest,
    /// The document's title.
    pub title: String,
    /// The document's type.
    pub kind: ProposalType,
    /// The category, which determines the policy.
    pub category: Category,
    /// The fixed deadline in the document, if it has one.
    pub asked_deadline: Option<LedgerTime>,
    /// The proposal's status.
    pub status: Status,
    /// The round that takes ballots, from 1.
    pub round: u32,
    /// The frozen terms, once voting has opened.
    pub frozen: Option<FrozenTerms>,
    /// The time of the first log entry after the deadline. Ballots that were signed in time are accepted for another
    /// [`INCLUSION_GRACE_MS`](crate::INCLUSION_GRACE_MS).
    pub closing_since: Option<LedgerTime>,
    /// How voting ended, once it has.
    pub closed: Option<ClosedVoting>,
    /// Time of the next automatic step, for example when voting opens or when the appeal window ends.
    pub next_at: Option<LedgerTime>,
    /// When the decision was carried out.
    pub executed_at: Option<LedgerTime>,
    /// The change to the ledger that takes effect when the decision is carried out.
    pub effect: Option<Effect>,
    /// The closing whose outcome this round replaces, since it was contested or appealed.
    pub supersedes: Option<Ordinal>,
    /// The number up to which ballots belong to earlier rounds. Those of this round have higher numbers.
    pub earlier_ballots: u64,
    /// The round in which the present series began, plus 1 for each round of the series that was repeated.
    pub series: u32,
    /// Whether this is the second vote after an appeal, whose decision is final.
    pub is_second: bool,
    /// Whether a report on the decision's accuracy was recorded.
    pub is_verified: bool,
    /// The time from which an approved decision is final.
    pub implemented_from: Option<LedgerTime>,
    /// `None` unless somebody else gave an elector a key during the vote.
    #[serde(skip)]
    pub given_keys: Option<GivenKeyBallots>,
    /// The time since which a standing vote has been passing. `None` while it is not, and in other votes.
    #[serde(skip)]
    pub passing_since: Option<LedgerTime>,
    /// `None` unless the proposal is about a signer.
    #[serde(skip)]
    pub signer_use: Option<SignerUse>,
    /// The time at which a restore or a late certificate has begun the appeal window again.
    #[serde(skip)]
    pub appeals_from: Option<LedgerTime>,
}

/// The purpose of a proposal about a signer. The order of the variants is part of the stored format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SignerUse {
    /// The proposal creates, changes or ends the signer.
    Define,
    /// The proposal asks for a signature.
    Sign,
}

/// The ballots of the present round that are signed with keys that somebody else gave to their voters during the vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GivenKeyBallots {
    /// The time at which the first elector got such a key.
    pub since: LedgerTime,
    pub ballots: u64,
    /// The number of these ballots that have replaced an earlier one.
    pub replacing: u64,
}

impl GivenKeyBallots {
    pub(crate) const fn since(since: LedgerTime) -> Self {
        Self { since, ballots: 0, replacing: 0 }
    }
}

impl ProposalRecord {
    /// Returns true for a secret vote that has opened, and has no result yet.
    pub(crate) fn is_undecided_secret_vote(&self) -> bool {
        let frozen = self.frozen.as_ref();
        // A round that is repeated is cancelled until the committee has certified that.
        let is_repeated = self.status == Status::Cancelled && self.next_at.is_some();
        frozen.is_some_and(|frozen| frozen.joint_key.is_some()) && (self.status == Status::Voting || is_repeated)
    }

    /// Advances the numbers of the round and of its series.
    pub(crate) const fn enter_round(&mut self, cause: RoundCause) {
        self.round = self.round.saturating_add(1);
        match cause {
            RoundCause::Next => {}
            // A repeated round does not count towards the policy's maximum.
            RoundCause::Replacement => self.series = self.series.saturating_add(1),
            RoundCause::Appeal => (self.series, self.is_second) = (self.round, true),
        }
    }

    /// The round within its series, from 1. The policy's limits apply to this number.
    pub const fn round_of_series(&self) -> u32 {
        self.round.saturating_sub(self.series).saturating_add(1)
    }

    /// Whether the outcome is certified.
    pub fn is_certified(&self) -> bool {
        self.closed.as_ref().is_some_and(|closed| closed.certified_at.is_some())
    }

    /// Returns true if a committee that certifies all closings from `first` on has yet to certify the last one.
    pub(crate) fn awaits_certificate(&self, first: Ordinal) -> bool {
        self.closed.as_ref().is_some_and(|closed| closed.ordinal >= first) && !self.is_certified()
    }
}

/// The stored form. Newer versions are used only if the proposal has data that older ones lack.
#[derive(Serialize, Deserialize)]
enum StoredProposal<P> {
    V1(P),
    V2(P, JointKey),
    V3(P, Option<JointKey>, GivenKeyBallots),
    V4(P, Option<JointKey>, Option<GivenKeyBallots>, CountingSettings, Option<LedgerTime>),
    V5(P, Option<JointKey>, Option<GivenKeyBallots>, CountingSettings, Option<LedgerTime>, SignerUse),
    V6(
        P,
        Option<JointKey>,
        Option<GivenKeyBallots>,
        CountingSettings,
        Option<SignerUse>,
        LaterCounting,
        Option<MeetingTerms>,
    ),
    V7(P, Safeguards, Option<Box<FurtherFields>>),
    V8(P, Safeguards, Option<Box<FurtherFields>>, ElectorRights),
    V9(P, Option<Safeguards>, Box<FurtherFields>, Option<ElectorRights>, LedgerTime),
}

/// The fields that the records of plain votes do not need.
#[derive(Default, PartialEq, Serialize, Deserialize)]
struct FurtherFields {
    joint_key: Option<JointKey>,
    given_keys: Option<GivenKeyBallots>,
    counting: CountingSettings,
    later: LaterCounting,
    passing_since: Option<LedgerTime>,
    signer_use: Option<SignerUse>,
    meeting: Option<MeetingTerms>,
}

impl Record for ProposalRecord {
    record!(in Proposals, "proposal record", key::proposal(no: ProposalNo));

    fn encode(&self) -> Vec<u8> {
        let frozen = self.frozen.as_ref();
        let (joint_key, meeting) = (frozen.and_then(|it| it.joint_key), frozen.and_then(|it| it.meeting));
        let counting = frozen.map(|it| it.counting).unwrap_or_default();
        let (later, &Self { given_keys, passing_since, signer_use, .. }) = (counting.later, self);
        let further = FurtherFields { joint_key, given_keys, counting, later, passing_since, signer_use, meeting };
        let safeguards = frozen.and_then(|it| it.safeguards.clone());
        let stored = match (joint_key, given_keys) {
            _ if let Some(from) = self.appeals_from => {
                let rights = safeguards.as_ref().and_then(|it| it.rights.clone());
                StoredProposal::V9(self, safeguards, Box::new(further), rights, from)
            }
            _ if let Some(safeguards) = safeguards => {
                let further = (further != FurtherFields::default()).then(|| Box::new(further));
                match safeguards.rights.clone() {
                    None => StoredProposal::V7(self, safeguards, further),
                    Some(rights) => StoredProposal::V8(self, safeguards, further, rights),
                }
            }
            // A standing vote cannot have these settings.
            _ if later != LaterCounting::default() => {
                StoredProposal::V6(self, joint_key, given_keys, counting, signer_use, later, meeting)
            }
            _ if let Some(signer_use) = signer_use => {
                StoredProposal::V5(self, joint_key, given_keys, counting, passing_since, signer_use)
            }
            _ if !counting.is_default() => StoredProposal::V4(self, joint_key, given_keys, counting, passing_since),
            (None, None) => StoredProposal::V1(self),
            (Some(joint_key), None) => StoredProposal::V2(self, joint_key),
            (joint_key, Some(given_keys)) => StoredProposal::V3(self, joint_key, given_keys),
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        let none = FurtherFields::default();
        let (mut record, safeguards, further): (Self, _, _) = match codec::decode(bytes, Self::NAME)? {
            StoredProposal::V1(record) => return Ok(record),
            StoredProposal::V2(record, key) => (record, None, FurtherFields { joint_key: Some(key), ..none }),
            StoredProposal::V3(record, joint_key, given) => {
                (record, None, FurtherFields { joint_key, given_keys: Some(given), ..none })
            }
            StoredProposal::V4(record, joint_key, given_keys, counting, passing_since) => {
                (record, None, FurtherFields { joint_key, given_keys, counting, passing_since, ..none })
            }
            StoredProposal::V5(record, joint_key, given_keys, counting, passing_since, signer_use) => {
                let signer_use = Some(signer_use);
                (record, None, FurtherFields { joint_key, given_keys, counting, passing_since, signer_use, ..none })
            }
            StoredProposal::V6(record, joint_key, given_keys, counting, signer_use, later, meeting) => {
                (record, None, FurtherFields { joint_key, given_keys, counting, later, signer_use, meeting, ..none })
            }
            StoredProposal::V7(record, safeguards, further) => {
                (record, Some(safeguards), further.map_or(none, |it| *it))
            }
            StoredProposal::V8(record, safeguards, further, rights) => {
                (record, Some(Safeguards { rights: Some(rights), ..safeguards }), further.map_or(none, |it| *it))
            }
            StoredProposal::V9(record, safeguards, further, rights, from) => (
                Self { appeals_from: Some(from), ..record },
                safeguards.map(|it| Safeguards { rights, ..it }),
                *further,
            ),
        };
        let FurtherFields { joint_key, given_keys, counting, later, passing_since, signer_use, meeting } = further;
        if let Some(frozen) = &mut record.frozen {
            (frozen.joint_key, frozen.meeting, frozen.safeguards) = (joint_key, meeting, safeguards);
            frozen.counting = CountingSettings { later, ..counting };
        }
        Ok(Self { given_keys, passing_since, signer_use, ..record })
    }
}

/// The count of a round's ballots, including those that count through a delegate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// Number of voters for each choice, in the order of [`Choice::ALL`](crate::Choice::ALL).
    pub heads: [u64; 3],
    /// Voting power for each choice, in the order of [`Choice::ALL`](crate::Choice::ALL).
    pub power: [u128; 3],
    /// Ballots that mark options.
    pub options: Weight,
    /// Number of ballots that are excluded from the count, but count towards the quorum: first those that took a side
    /// or marked options, then abstentions.
    pub excluded: [u64; 2],
    /// Number of voters that are counted through a delegate.
    pub delegated: u64,
    /// Number of trusted agents who voted for the proposal.
    pub trusted_for: u64,
    /// Number of electors who cast a ballot themselves.
    pub cast: u64,
    /// Number of electors who cast a ballot and against whom there is evidence.
    pub flagged: u64,
}

record!(Tally in Tallies, "tally", key::proposal(no: ProposalNo));

/// The statement with which an agent has signed its proposal: a compact JWS.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuthorSignature(pub String);

record!(AuthorSignature in AuthorSignatures, "signature of an author", key::proposal(no: ProposalNo));

impl FrozenTerms {
    pub fn last_call(&self) -> Option<LastCall> {
        self.meeting?.last_call
    }

    /// Returns the time at which voting ends: the end of the last call if there is one, and otherwise the deadline.
    pub fn ends(&self) -> LedgerTime {
        self.last_call().map_or(self.deadline, |call| call.ends)
    }
}

impl ProposalRecord {
    /// Returns the id of the meeting that has opened the vote, and the terms of the present round.
    pub fn meeting(&self) -> Option<(Digest, MeetingTerms)> {
        let frozen = self.frozen.as_ref()?;
        frozen.counting.later.meeting.zip(frozen.meeting)
    }

    /// A restore cancels such a vote.
    pub fn is_open_in_meeting(&self) -> bool {
        self.status == Status::Voting && self.meeting().is_some()
    }
}
