//! The amounts of proposals. The form asks for them, and voters see them, if the space has tiers for decisions.

use aegis_answers::proposals::Proposal;
use aegis_answers::tiers;
use aegis_explain::sums::split_sum;
use aegis_language::{Text, t};
use aegis_ledger::{RequiredTier, TIER_AMOUNT_MAX, TierSet};
use serde_json::{Map, Value};

use super::fields::{FieldError, ProposalFields};
use crate::api::{Api, ApiError, read_if_visible};
use crate::numbers::written_sum;
use crate::shell::Shell;

/// The sets of tiers for which the form has a field, each with the sum in the reader's window.
#[derive(Default)]
pub(super) struct AmountFields(Vec<(TierSet, u64)>);

/// One field of the document with an amount. Several sets can share it.
pub(super) struct AmountField {
    /// The path in the document, like `content.amount`. It is also the name of the form's field.
    pub(super) path: String,
    pub(super) label: Text,
}

impl AmountFields {
    pub(super) async fn read(api: &dyn Api, shell: &Shell) -> Result<Self, ApiError> {
        let list = tiers::LIST.target().with("space", shell.space_name());
        let list = read_if_visible(api, list.with_some("author", shell.reader.as_ref())).await?;
        let sets = list.into_iter().flat_map(|list| list.sets);
        let is_plain = |char: char| char.is_ascii_alphanumeric() || "._-".contains(char);
        let sets = sets.filter(|set| set.rule.is_none() && set.field.to_string().chars().all(is_plain));
        let sets = sets.map(|set| {
            let earlier = set.earlier.unwrap_or(0);
            (set.into(), earlier)
        });
        Ok(Self(sets.collect()))
    }

    pub(super) fn list(&self) -> Vec<AmountField> {
        let mut fields: Vec<AmountField> = Vec::new();
        for (set, _) in &self.0 {
            let (path, label) = (set.field.to_string(), t!("propose-amount", name = set.name));
            if fields.iter().all(|field| field.path != path) {
                fields.push(AmountField { path, label });
            }
        }
        fields
    }

    /// Fills the form with the amounts in the text of another proposal.
    pub(super) fn copy(&self, fields: &mut ProposalFields, text: &str) {
        for (set, _) in &self.0 {
            if let Ok(Some(amount)) = set.amount_in(text) {
                fields.set(&set.field.to_string(), amount);
            }
        }
    }

    /// Writes the amounts that were typed into a document. Returns its tier, if it is in one.
    pub(super) fn add_to(
        &self,
        document: &mut Value,
        fields: &ProposalFields,
    ) -> Result<Option<RequiredTier>, FieldError> {
        let mut required = Vec::new();
        for (set, earlier) in &self.0 {
            let path = set.field.to_string();
            if fields.kind() != "sides" || !fields.has(&path) {
                continue;
            }
            let sum = split_sum(fields.get(&path), "").filter(|(name, _)| name.is_empty());
            let amount = sum.map(|(_, sum)| sum.amount).filter(|amount| *amount <= TIER_AMOUNT_MAX);
            let Some((amount, member)) = amount.zip(member_at(document, &path)) else {
                let error = t!("propose-enter-amount-whole", name = set.name);
                return Err(FieldError::general(error));
            };
            *member = amount.into();
            required.extend(set.tier_of(Some(amount), *earlier));
        }
        Ok(RequiredTier::strictest(&required))
    }
}

/// Says which amounts the tiers of the space find in the content of a proposal, in a line for each.
pub(in crate::pages) async fn amounts_of(
    api: &dyn Api,
    shell: &Shell,
    proposal: &Proposal,
) -> Result<Vec<Text>, ApiError> {
    if proposal.content.get() == "{}" {
        return Ok(Vec::new());
    }
    let list = tiers::LIST.target().with("space", shell.space_name());
    let sets = read_if_visible(api, list.stale()).await?.into_iter().flat_map(|list| list.sets);
    let text = format!(r#"{{"content":{}}}"#, proposal.content.get());
    let amounts = sets.map(TierSet::from).filter_map(|set| {
        let amount = written_sum(set.amount_in(&text).ok()??);
        Some(t!("propose-amount-name-amount", name = set.name, amount))
    });
    Ok(amounts.collect())
}

/// Returns the member at a path, and creates it if it is missing. Returns `None` if another value is in the way.
fn member_at<'d>(document: &'d mut Value, path: &str) -> Option<&'d mut Value> {
    path.split('.').try_fold(document, |object, name| {
        let member = object.as_object_mut()?.entry(name);
        Some(member.or_insert_with(|| Map::new().into()))
    })
}
