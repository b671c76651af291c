//! The parts of a bundle that prove a vote in a meeting, and the file with a meeting's minutes.

use aegis_crypto::Digest;
use aegis_crypto::json::present;
use aegis_ledger::count::Weight;
use aegis_ledger::{AgentId, LastCall, LedgerTime, MeetingTerms, ProposalNo, SpaceId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{BundleKey, number};
use crate::values::Text;

/// The rules and the log of a meeting. `docs/formats/meetings.md` describes the format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleMeeting {
    /// The id of the meeting's space. Absent for `default`.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The rules as canonical JSON.
    pub rules: String,
    /// The decision that has adopted the rules.
    #[schema(value_type = String)]
    pub adopted_by: Text<ProposalNo>,
    /// The entries of the log, from the first one on.
    pub log: Vec<BundleMeetingEntry>,
}

/// Something that has happened in a meeting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleMeetingEntry {
    /// The ledger time in Unix milliseconds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub time_ms: u64,
    /// The member who has done it. Absent if the ledger has.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub by: Option<AgentId>,
    /// The event as canonical JSON.
    pub document: String,
    /// The member's signed command: a compact JWS of type `aegis-command+jws`. Absent unless the event is an act.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub statement: Option<String>,
    /// The key that signed the command. Absent without one.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub key: Option<BundleKey>,
}

/// The terms that a meeting adds to a round of voting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleMeetingTerms {
    /// The length of the meeting's log after the last call, or after the opening if there was none.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub entries: u32,
    /// The root of these entries.
    #[schema(value_type = String)]
    pub root: Digest,
    /// Whether the notice has named the proposal, or one from which it derives.
    pub is_noticed: bool,
    /// The number of electors who were present at the opening.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub present: u64,
    /// The number of other electors whose proxies they held.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub represented: u64,
    /// The last call. Absent if there was none.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub last_call: Option<BundleLastCall>,
    /// The number of those present or represented for whom no ballot counts.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub silent: u64,
    /// Their voting power, in parts per billion.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub silent_power_ppb: u128,
}

/// The last call of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleLastCall {
    /// Its beginning, in Unix milliseconds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub at_ms: u64,
    /// Its end, in Unix milliseconds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub ends_ms: u64,
}

impl From<MeetingTerms> for BundleMeetingTerms {
    fn from(terms: MeetingTerms) -> Self {
        Self {
            entries: terms.entries,
            root: terms.root,
            is_noticed: terms.is_noticed,
            present: terms.present,
            represented: terms.represented,
            last_call: terms.last_call.map(|call| BundleLastCall { at_ms: call.at.0, ends_ms: call.ends.0 }),
            silent: terms.silent.heads,
            silent_power_ppb: terms.silent.power,
        }
    }
}

impl From<BundleMeetingTerms> for MeetingTerms {
    fn from(terms: BundleMeetingTerms) -> Self {
        Self {
            entries: terms.entries,
            root: terms.root,
            is_noticed: terms.is_noticed,
            present: terms.present,
            represented: terms.represented,
            last_call: terms
                .last_call
                .map(|call| LastCall { at: LedgerTime(call.at_ms), ends: LedgerTime(call.ends_ms) }),
            silent: Weight { heads: terms.silent, power: terms.silent_power_ppb },
        }
    }
}

/// The minutes of a meeting as one file. `B` is the form in which the bundles are read.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MinutesHead<B> {
    #[serde(with = "number")]
    pub version: u32,
    pub meeting: BundleMeeting,
    /// The names, notes and reasons that are not erased.
    pub texts: Vec<SaltedText>,
    /// The bundles of the decision on the rules, and of the meeting's votes.
    pub bundles: Vec<B>,
}

/// An erasable text of the minutes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SaltedText {
    /// The member who has this name, or has written this text.
    #[schema(value_type = String)]
    pub member: AgentId,
    /// `name`, `notes`, or the id of the proposal that was cancelled for this reason.
    pub subject: String,
    /// The text, after a first line with its salt.
    pub text: String,
}
