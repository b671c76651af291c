//! The policies that apply in a space.

use aegis_answers::people::NamedSpace;
use aegis_answers::{governance, spaces};
use aegis_explain::category_name;
use aegis_language::{Text, t};
use aegis_ledger::{Category, Policy, PowerSource};

use crate::api::{Api, ApiError, read_if_visible};

/// The policy of each category. Empty if the reader may not see them.
#[derive(Default)]
pub(crate) struct SpacePolicies(Vec<(Category, Policy)>);

impl SpacePolicies {
    /// `None` stands for the space `default`.
    pub(crate) async fn read(api: &dyn Api, space: Option<&NamedSpace>) -> Result<Self, ApiError> {
        let space = match space {
            Some(space) => read_if_visible(api, spaces::READ.of(&space.name)).await?,
            None => None,
        };
        let Some(list) = read_if_visible(api, governance::POLICIES.target()).await? else {
            return Ok(Self::default());
        };
        let policies = Category::ALL
            .into_iter()
            .filter_map(|category| Some((category, list.clone().into_policy_of(category, space.as_ref())?)));
        Ok(Self(policies.collect()))
    }

    pub(crate) fn of(&self, category: Category) -> Option<&Policy> {
        let found = self.0.iter().find(|(found, _)| *found == category);
        found.map(|(_, policy)| policy)
    }

    pub(crate) fn has_rounds(&self) -> bool {
        self.0.iter().any(|(_, policy)| policy.max_rounds > 1)
    }

    /// The categories whose votes take their voting power from a source.
    pub(crate) fn weighted_by(&self, source: PowerSource) -> Vec<Text> {
        let weighted = self.0.iter().filter(|(_, policy)| policy.power == source);
        weighted.map(|(category, _)| category_name(*category)).collect()
    }

    /// Says where the members' weights count, unless they count in all votes.
    pub(crate) fn about_weights(&self) -> Option<Text> {
        let weighted = self.weighted_by(PowerSource::Weight);
        match weighted.len() {
            count if count == self.0.len() => None,
            0 => Some(t!("member-weights-unused")),
            _ => Some(t!("member-weights-in-categories", categories = Text::list(weighted))),
        }
    }
}
