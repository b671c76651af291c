//! Says what a certified decision needed, and which parts of that the verified file does not show.

use aegis_ledger::{
    Level, Majority, Method, Outcome, PresentRule, Ratio, Requirement, ShareBase, ShareComparison, Tie,
};

use super::{ONE_PPB, ResultTexts, Rules, VoterCount};
use crate::requirement::{passes_if, share_text, support_of_present};

const NEEDS_BUNDLE: &str =
    "only the bundle shows whether the policy counts ties, abstentions or later rounds otherwise";
const HALF_WAS_ENOUGH: &str = "exactly half was enough, since voting opened below level 8; it is not enough today";
const EITHER_RULE: &str = "if voting opened below level 8, exactly half was enough; the outcome is the same";

impl ResultTexts {
    /// `proven` is `None` if the policy is unknown.
    pub(super) fn requirement_rows(
        &self,
        rules: &Rules,
        outcome: Outcome,
        proven: Option<Requirement>,
    ) -> Vec<(&'static str, String)> {
        if proven.map_or(rules.method == Method::Unanimous.as_str(), |it| it.of == ShareBase::Electors) {
            return vec![("threshold", "every elector must vote for it".to_owned())];
        }
        let Some(requirement) = proven.or_else(|| self.usual_requirement(rules, outcome)) else {
            return vec![("threshold", rules.threshold.clone())];
        };
        let present = self.present(rules);
        let has_old_version = u32::try_from(rules.tally_version.0)
            .is_ok_and(|it| Level::of_tally(it).present_rule() == PresentRule::HalfIsEnough);
        let limit = match requirement.comparison {
            _ if present.is_none() => proven.is_none().then_some(NEEDS_BUNDLE),
            _ if requirement.share != Ratio::HALF || !has_old_version => None,
            ShareComparison::AtLeast => Some(HALF_WAS_ENOUGH),
            ShareComparison::MoreThan => Some(EITHER_RULE),
        };
        let is_counted = matches!(outcome, Outcome::Approved | Outcome::Rejected);
        let are_equal =
            |groups: &[VoterCount; 4]| groups.iter().all(|it| it.power.0 == it.heads.0.saturating_mul(ONE_PPB));
        let support = present.filter(|it| is_counted && are_equal(it)).map(|groups| {
            let heads = groups.map(|it| u64::try_from(it.heads.0).unwrap_or(u64::MAX));
            support_of_present(requirement, heads[0], heads.into_iter().fold(0, u64::saturating_add))
        });
        let rule = (proven.is_none() && present.is_some()).then(|| passes_if(requirement));
        let threshold = share_text(requirement.comparison, requirement.share);
        let rows = [("support", support), ("threshold", Some(threshold)), ("rule", rule)];
        let rows = rows.into_iter().filter_map(|(name, text)| Some((name, text?.to_string())));
        rows.chain(limit.map(|limit| ("", limit.to_owned()))).collect()
    }

    /// Returns those who voted for it and the other groups, if a majority of those present was needed.
    fn present(&self, rules: &Rules) -> Option<[VoterCount; 4]> {
        let (choices, meeting) = (&self.choices, rules.in_meeting.as_ref()?);
        (rules.majority.as_deref() == Some(Majority::Present.as_str())).then_some([
            choices.r#for,
            choices.against,
            choices.abstain,
            meeting.silent,
        ])
    }

    /// Assumes the usual rules, unless an approval shows that others applied.
    fn usual_requirement(&self, rules: &Rules, outcome: Outcome) -> Option<Requirement> {
        let threshold = rules.threshold.parse().ok()?;
        let (favour, is_approved) = (self.choices.r#for.power, outcome == Outcome::Approved);
        let tie = if is_approved && favour <= self.choices.against.power { Tie::Approve } else { Tie::Reject };
        let Some(present) = self.present(rules) else {
            return Some(Requirement::new(threshold, ShareBase::ForAndAgainst, tie));
        };
        let all = present.iter().map(|it| it.power.0).fold(0, u128::saturating_add);
        let rule = if is_approved && !Ratio::is_majority(favour.0, all) {
            PresentRule::HalfIsEnough
        } else {
            PresentRule::MoreThanHalf
        };
        Some(rule.requirement(threshold, tie))
    }
}
