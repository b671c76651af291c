//! The requirement of a vote with two sides, and the figures that it is compared with.

use aegis_ledger::query::ProposalView;
use aegis_ledger::{LeadRule, PowerSource, Ratio, Requirement, ShareBase, ShareComparison};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Shares;
use crate::values::{Extensible, Text};

/// The share of the voting power that `for` needs.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VoteRequirement {
    /// `at_least` or `more_than`.
    #[schema(value_type = String)]
    pub comparison: Extensible<ShareComparison>,
    /// The share, like `0.5` or `2/3`.
    #[schema(value_type = String)]
    pub share: Text<Ratio>,
    /// The base of the share: `for_and_against`, all `votes` including abstentions, all who are `present` or represented, or
    /// all `electors`.
    #[schema(value_type = String)]
    pub of: Extensible<ShareBase>,
    /// Whether more votes for than against are `needed` as well, or are `enough` by themselves. Absent if the share alone decides.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub lead: Option<Extensible<LeadRule>>,
}

impl From<Requirement> for VoteRequirement {
    fn from(requirement: Requirement) -> Self {
        Self {
            comparison: requirement.comparison.into(),
            share: Text(requirement.share),
            of: requirement.of.into(),
            lead: requirement.lead.map(Into::into),
        }
    }
}

impl VoteRequirement {
    /// Returns `None` if it has a word of a newer version.
    pub fn known(&self) -> Option<Requirement> {
        Some(Requirement {
            comparison: self.comparison.known()?,
            share: self.share.0,
            of: self.of.known()?,
            lead: match &self.lead {
                Some(lead) => Some(lead.known()?),
                None => None,
            },
        })
    }
}

/// The electors of whom a majority of those present is counted.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct PresentElectors {
    /// The number of those whose votes are counted, and of those who were present or represented without voting.
    pub electors: u64,
    /// The share of each answer in their voting power.
    pub shares: Shares,
    /// Whether the votes have weights.
    pub weighted: bool,
}

impl PresentElectors {
    pub(super) fn of(view: &ProposalView) -> Option<Self> {
        let frozen = view.record.frozen.as_ref()?;
        let silent = frozen.meeting?.silent;
        (view.record.requirement()?.of == ShareBase::Present).then(|| Self {
            electors: view.tally.heads.into_iter().fold(silent.heads, u64::saturating_add),
            shares: Shares::of(&view.tally, silent.power),
            weighted: frozen.power != PowerSource::Equal,
        })
    }
}
