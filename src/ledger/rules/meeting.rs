//! The rules that the members of a space adopt for their meetings.

use aegis_crypto::canonicalize;
use serde::{Deserialize, Serialize};

use crate::refusals::{Reason, Refusal};
use crate::rules::Policy;
use crate::types::{EarlyClose, Method, PowerSource, Ratio};

/// The field of a proposal's content that has the rules.
pub const MEETING_RULES_FIELD: &str = "meeting_rules";
const NOTICE_DAYS_MAX: u32 = 365;
const LAST_CALL_MIN_S: u32 = 15;
const LAST_CALL_MAX_S: u32 = 600;

/// The rules for meetings. Only the last call has a default, so that voters see every rule that they adopt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MeetingRules {
    pub notice_days: u32,
    /// The share of the members who must be present or represented.
    pub quorum_share: Ratio,
    /// The number of members who must be present or represented, regardless of the share.
    pub quorum_members: u32,
    /// The number of proxies that one member can hold.
    pub proxies: u32,
    /// Whether votes count with the members' weights.
    pub weighted: bool,
    /// Whether the meeting can vote only on proposals that its notice has named.
    pub only_noticed: bool,
    #[serde(default = "usual_last_call_s")]
    pub last_call_s: u32,
}

const fn usual_last_call_s() -> u32 {
    30
}

impl MeetingRules {
    /// Fails if a number is out of range.
    pub fn check(&self) -> Result<(), Refusal> {
        let figures = [
            ("notice_days", self.notice_days, 0, NOTICE_DAYS_MAX),
            ("last_call_s", self.last_call_s, LAST_CALL_MIN_S, LAST_CALL_MAX_S),
        ];
        for (name, found, least, most) in figures {
            if !(least..=most).contains(&found) {
                let (found, least, most) = (found.into(), least.into(), most.into());
                let field = format!("content.{MEETING_RULES_FIELD}.{name}");
                return Err(Refusal::invalid(&field, Reason::Figure { found, least, most }));
            }
        }
        Ok(())
    }

    /// Returns the number of members who must be present or represented when a vote opens.
    pub fn quorum_of(&self, electors: u64) -> u64 {
        self.quorum_share.ceil_of(electors).max(self.quorum_members.into()).max(1)
    }

    /// Returns the policy of a vote in a meeting. Attendance replaces its quorum of ballots, and nobody could attend a later
    /// round or a second vote after an appeal.
    pub fn applied_to(&self, policy: Policy) -> Policy {
        Policy {
            method: match policy.method {
                Method::ConfidenceWeighted | Method::Quadratic => Method::SimpleMajority,
                method @ (Method::SimpleMajority
                | Method::SuperMajority
                | Method::Unanimous
                | Method::Plurality
                | Method::Approval
                | Method::RankedChoice
                | Method::Condorcet
                | Method::Budget
                | Method::KOfN) => method,
            },
            quorum_minimum: Ratio::per_mille(0),
            quorum_heads_min: 0,
            power: if self.weighted { PowerSource::Weight } else { PowerSource::Equal },
            early_close: EarlyClose::Never,
            tally_closes: false,
            max_rounds: 1,
            arbiter: None,
            appeal_window_s: 0,
            ..policy
        }
    }

    /// Returns the canonical JSON, which the id of a meeting covers.
    pub fn to_canonical(&self) -> String {
        let text = serde_json::to_string(self).expect("rules have only numbers and truth values");
        canonicalize(&text, 2).expect("what serde_json writes is JSON")
    }
}
