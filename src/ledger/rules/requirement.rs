//! The requirement of a vote with two sides. The count and all sentences about it come from this one value.

use serde::{Deserialize, Serialize};

use crate::rules::Policy;
use crate::types::{Method, PresentRule, Ratio, Tie};

/// The share that `for` needs, and the voting power of which it is a share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Requirement {
    pub comparison: ShareComparison,
    pub share: Ratio,
    pub of: ShareBase,
    /// `None` if the share alone decides.
    pub lead: Option<LeadRule>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ShareComparison {
    AtLeast,
    MoreThan,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ShareBase {
    ForAndAgainst,
    /// All votes, including abstentions.
    Votes,
    /// All who were present or represented when a meeting opened the vote, and all who have voted.
    Present,
    /// All electors, each of whom counts once.
    Electors,
}

/// The effect of more votes for than against.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LeadRule {
    /// They are needed in addition to the share.
    Needed,
    /// They are enough without the share.
    Enough,
}

impl Requirement {
    const fn plain(comparison: ShareComparison, share: Ratio, of: ShareBase) -> Self {
        Self { comparison, share, of, lead: None }
    }

    /// Combines a threshold and a rule for ties, in the simplest form.
    pub fn new(share: Ratio, of: ShareBase, tie: Tie) -> Self {
        // Products with a long fraction can saturate, so only a short one implies a lead.
        let needs_lead = tie == Tie::Reject && !(share.exceeds_half() && share.is_short());
        if needs_lead && of == ShareBase::ForAndAgainst && !share.exceeds_half() {
            return Self::plain(ShareComparison::MoreThan, Ratio::HALF, of);
        }
        let comparison =
            if share == Ratio::per_mille(0) { ShareComparison::MoreThan } else { ShareComparison::AtLeast };
        Self { comparison, share, of, lead: needs_lead.then_some(LeadRule::Needed) }
    }

    /// Returns the requirement from [`FALLBACK_ROUND`](crate::FALLBACK_ROUND) on.
    #[must_use]
    pub(crate) fn or_lead(self) -> Self {
        let is_half_too_little = self.share == Ratio::HALF && self.comparison == ShareComparison::MoreThan;
        let is_above_half = self.share.exceeds_half() && self.share.is_short();
        if is_half_too_little || is_above_half || self.lead == Some(LeadRule::Needed) {
            Self::plain(ShareComparison::MoreThan, Ratio::HALF, ShareBase::ForAndAgainst)
        } else {
            Self { lead: Some(LeadRule::Enough), ..self }
        }
    }

    /// Returns true if `for` wins. `base` is the voting power that [`Self::of`] names.
    pub fn is_met(self, favour: u128, against: u128, base: u128) -> bool {
        let has_share = match self.comparison {
            ShareComparison::AtLeast => favour > 0 && self.share.is_reached_by(favour, base),
            ShareComparison::MoreThan => self.share.is_exceeded_by(favour, base),
        };
        match self.lead {
            None => has_share,
            Some(LeadRule::Needed) => has_share && favour > against,
            Some(LeadRule::Enough) => has_share || favour > against,
        }
    }

    /// Returns the number of equal votes that make the share of `base` votes.
    pub fn votes_needed(self, base: u64) -> u64 {
        let reaching = self.share.ceil_of(base);
        let is_enough = Self { lead: None, ..self }.is_met(reaching.into(), 0, base.into());
        reaching.saturating_add((!is_enough).into())
    }
}

impl PresentRule {
    pub fn requirement(self, threshold: Ratio, tie: Tie) -> Requirement {
        if self == Self::MoreThanHalf && threshold == Ratio::HALF {
            Requirement::plain(ShareComparison::MoreThan, threshold, ShareBase::Present)
        } else {
            Requirement::new(threshold, ShareBase::Present, tie)
        }
    }
}

impl Policy {
    /// Returns the requirement of a first round. `present` is `None` unless the vote needs a majority of those present.
    pub fn requirement(&self, method: Method, threshold: Ratio, present: Option<PresentRule>) -> Requirement {
        match present {
            _ if method == Method::Unanimous => {
                Requirement::plain(ShareComparison::AtLeast, Ratio::per_mille(1_000), ShareBase::Electors)
            }
            Some(rule) => rule.requirement(threshold, self.tie),
            None if self.counts_abstentions(method) => Requirement::new(threshold, ShareBase::Votes, self.tie),
            None => Requirement::new(threshold, ShareBase::ForAndAgainst, self.tie),
        }
    }
}
