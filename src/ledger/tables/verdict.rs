//! The verdict: the statement that a proposal has ended for good, and how. docs/formats/verdict.md describes its fields.

use aegis_crypto::json::present;
use aegis_crypto::{Digest, JsonError, JsonLimits, from_slice_strict};
use aegis_words::words;
use serde::{Deserialize, Serialize};

use crate::tables::statement::{decimal, optional, optional_text, text};
use crate::tables::{Archive, ArchiveError, Record, key, record};
use crate::types::{DEFAULT_SPACE, LedgerTime, Name, OptionId, Outcome, ProposalNo, SpaceId};

words! {
    /// The group that has decided.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Asked {
        /// All members of the space.
        Members = "members",
        /// The cluster's deciders.
        Deciders = "deciders",
        /// Those who took part in a meeting.
        Meeting = "meeting",
        /// The electors whom the author has named or filtered.
        Chosen = "chosen",
        /// The approvers under a rule.
        Rule = "rule",
        /// The people of a signer.
        Signer = "signer",
        /// The policy's arbiter, after the electors have found no consensus.
        Arbiter = "arbiter",
    }
}

words! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum VerdictAnswer {
        Yes = "yes",
        No = "no",
        /// Options were elected.
        Option = "option",
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Verdict {
    // The fields are in the canonical order, which is alphabetical.
    pub answer: VerdictAnswer,
    pub asked: Asked,
    /// The root of the tree over the versions of parameters that the proposal has set.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub changes: Option<Digest>,
    /// The digest of the last certified statement. Without it, no committee vouches for the verdict.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub closing: Option<Digest>,
    pub cluster: Digest,
    /// The decision because of which this one has changed nothing, although it was approved.
    #[serde(default, with = "optional_text", skip_serializing_if = "Option::is_none")]
    pub conflict: Option<ProposalNo>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub elected: Vec<OptionId>,
    #[serde(with = "decimal")]
    pub electors: u64,
    #[serde(with = "decimal")]
    pub final_at: LedgerTime,
    #[serde(with = "decimal")]
    pub incarnation: u64,
    /// The place among the verdicts of the space, from 1.
    #[serde(with = "decimal")]
    pub number: u64,
    #[serde(default, with = "optional", skip_serializing_if = "Option::is_none")]
    pub opponents: Option<u64>,
    pub outcome: Outcome,
    /// The digest of the verdict before this one in the space.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub previous: Option<Digest>,
    #[serde(with = "text")]
    pub proposal: ProposalNo,
    pub proposal_digest: Digest,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub rule: Option<Name>,
    #[serde(default, with = "optional", skip_serializing_if = "Option::is_none")]
    pub rule_version: Option<u32>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub signer: Option<Name>,
    /// `None` for `default`.
    #[serde(with = "space")]
    pub space: Option<SpaceId>,
    #[serde(default, with = "optional", skip_serializing_if = "Option::is_none")]
    pub supporters: Option<u64>,
    #[serde(with = "decimal")]
    pub version: u32,
}

/// A text is not a valid verdict.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VerdictError {
    #[error("cannot parse the verdict")]
    Json(#[source] JsonError),
    #[error("the verdict is not in its canonical form")]
    NotCanonical,
    #[error("the verdict has version {0}, but this program knows only version {known}", known = Verdict::VERSION)]
    Version(u32),
}

impl Verdict {
    pub const VERSION: u32 = 1;

    /// Returns the canonical JSON, which is a leaf of the space's tree.
    pub fn to_canonical(&self) -> String {
        serde_json::to_string(self).expect("a verdict has only fields that JSON can write")
    }

    /// Fails unless the text could be the output of [`Self::to_canonical`].
    pub fn parse(text: &str) -> Result<Self, VerdictError> {
        let verdict: Self = from_slice_strict(text.as_bytes(), JsonLimits::default()).map_err(VerdictError::Json)?;
        match verdict.version {
            Self::VERSION if verdict.to_canonical() == text => Ok(verdict),
            Self::VERSION => Err(VerdictError::NotCanonical),
            version => Err(VerdictError::Version(version)),
        }
    }

    /// Returns the verdict that the ledger has recorded, even if the committee has not signed it yet.
    pub fn read(archive: &dyn Archive, no: ProposalNo) -> Result<Option<Self>, ArchiveError> {
        let verdict = VerdictRecord::read(archive, no)?.map(|record| Self::parse(&record.0));
        verdict.transpose().map_err(|error| ArchiveError { reason: format!("{no}: {error}") })
    }

    /// Returns true unless an arbiter has ruled, or the author, a rule for approvals or a signer has picked the electors.
    pub const fn is_of_group(&self) -> bool {
        matches!(self.asked, Asked::Members | Asked::Deciders | Asked::Meeting)
    }

    /// The id of the space, or `default`.
    pub fn space_name(&self) -> &str {
        space_name(self.space.as_ref())
    }
}

pub(crate) fn space_name(space: Option<&SpaceId>) -> &str {
    space.map_or(DEFAULT_SPACE, SpaceId::as_str)
}

/// The canonical text of a verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictRecord(pub String);

record!(VerdictRecord in Verdicts, "verdict", key::proposal(no: ProposalNo));

/// Serde functions for the id of a space, or `default`.
mod space {
    use aegis_crypto::json;
    use serde::{Deserialize, Deserializer, Serializer};

    use super::{DEFAULT_SPACE, SpaceId, space_name};

    pub(super) fn serialize<S: Serializer>(space: &Option<SpaceId>, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(space_name(space.as_ref()))
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<SpaceId>, D::Error> {
        let text = String::deserialize(deserializer)?;
        (text != DEFAULT_SPACE).then(|| text.parse().map_err(json::refuse)).transpose()
    }
}
