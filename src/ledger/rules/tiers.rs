//! Tiers: the greater the amount in a document, the more votes the proposal needs.
//!
//! Tiers never change a vote. The document names its category or its number of approvals as usual, and the ledger
//! refuses one that asks for too little. So released verifiers can recount these votes.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};

use crate::documents::document::{Document, Electorate};
use crate::refusals::refusal::Refusal;
use crate::refusals::standing::StandingFault;
use crate::refusals::tier::TierFault;
use crate::rules::ethics::find;
use crate::rules::policy::VOTING_PERIOD_MAX_S;
use crate::types::condition::Field;
use crate::types::ids::{LedgerTime, Name};
use crate::types::kinds::Category;
use crate::types::number::Ratio;
use crate::types::principal::Principal;

/// The maximum number of tiers in a set.
pub const TIERS_MAX: usize = 8;
/// The greatest amount at which a tier can begin. Every JSON library reads it exactly.
pub const TIER_AMOUNT_MAX: u64 = 1_000_000_000_000_000;

/// What proposals need if their amount is greater than `over`. A tier has either a `category` or a `need`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Tier {
    pub over: u64,
    /// The lowest category of a decision.
    pub category: Option<Category>,
    /// The lowest share of a vote against that each absent elector of a decision counts as.
    pub absent: Option<Ratio>,
    /// The lowest number of approvals of a request.
    pub need: Option<u32>,
}

/// The tiers for one field of the documents in a space.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TierSet {
    pub name: Name,
    /// The field with the amount.
    pub field: Field,
    /// The rule for approvals to whose requests the tiers apply. `None` if they apply to decisions.
    pub rule: Option<Name>,
    /// The tiers, the lowest first.
    pub tiers: Vec<Tier>,
    /// How long an approved amount is added to later amounts of its author. `None` if amounts are not added up.
    pub window_s: Option<u32>,
    pub set_by: Principal,
    pub set_at: LedgerTime,
}

/// The tier that a proposal is in, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequiredTier {
    /// The name of the set.
    pub set: Name,
    pub tier: Tier,
    /// The proposal's amount. `None` if a request for an approval has none.
    pub amount: Option<u64>,
    /// The sum of the author's other amounts in the window.
    pub earlier: u64,
}

impl TierSet {
    /// Checks that the tiers fit each other and the field.
    pub(crate) fn check(&self) -> Result<(), Refusal> {
        let is_for_approvals = self.rule.is_some();
        let parents: &[&str] = match is_for_approvals {
            true => &["content.action."],
            false => &["content.", "impact."],
        };
        if !parents.iter().any(|it| self.field.0.starts_with(it)) {
            return Err(Refusal::invalid("field", TierFault::Field));
        }
        let is_period = |seconds: u32| (1..=VOTING_PERIOD_MAX_S).contains(&seconds.into());
        if !self.window_s.is_none_or(is_period) {
            return Err(Refusal::invalid("window_s", TierFault::Window));
        }
        let fits = |tier: &Tier| match (tier.category, tier.need) {
            (Some(category), None) => !is_for_approvals && category != Category::Emergency,
            (None, Some(need)) => is_for_approvals && need > 0 && tier.absent.is_none(),
            _ => false,
        };
        let fault = if !(1..=TIERS_MAX).contains(&self.tiers.len()) {
            TierFault::Count
        } else if !self.tiers.iter().all(fits) {
            TierFault::Kind
        } else if self.tiers.iter().any(|tier| tier.over > TIER_AMOUNT_MAX) {
            TierFault::TooHigh
        } else if !self.tiers.is_sorted_by(Tier::is_below) {
            TierFault::Order
        } else {
            let mut shares = self.tiers.iter().filter_map(|tier| tier.absent);
            return shares.try_for_each(|share| check_absent_share("over", share));
        };
        Err(Refusal::invalid("over", fault))
    }

    #[must_use]
    pub fn applies_to(&self, document: &Document) -> bool {
        match &self.rule {
            Some(rule) => document.rule().is_some_and(|named| named.name == *rule),
            None => !document.is_approval(),
        }
    }

    /// Reads the amount in the text of a document. Returns `None` if the field is missing.
    ///
    /// # Errors
    /// The value is not a whole number from 0.
    pub fn amount_in(&self, text: &str) -> Result<Option<u64>, Refusal> {
        let Some(value) = find(text, &self.field) else {
            return Ok(None);
        };
        if !value.bytes().all(|byte| byte.is_ascii_digit()) {
            let fault = TierFault::NotAnAmount(self.name.clone());
            return Err(Refusal::invalid(&self.field.0, fault));
        }
        // A number with too many digits is above every tier.
        Ok(Some(value.parse().unwrap_or(u64::MAX)))
    }

    /// Returns the tier of a proposal, if it is in one. `earlier` is the sum of its author's amounts in the window.
    #[must_use]
    pub fn tier_of(&self, amount: Option<u64>, earlier: u64) -> Option<RequiredTier> {
        let sum = match amount {
            Some(amount) => amount.saturating_add(earlier),
            None if self.rule.is_some() => u64::MAX,
            None => return None,
        };
        Some(RequiredTier {
            set: self.name.clone(),
            tier: *self.tiers.iter().rfind(|tier| sum > tier.over)?,
            amount,
            earlier,
        })
    }
}

/// Checks the share of a vote against that an absent elector counts as.
pub(crate) fn check_absent_share(field: &str, share: Ratio) -> Result<(), Refusal> {
    match share > Ratio::per_mille(0) && share.is_short() {
        true => Ok(()),
        false => Err(Refusal::invalid(field, StandingFault::AbsentShare)),
    }
}

impl Tier {
    fn is_below(&self, next: &Self) -> bool {
        self.over < next.over
            && self.category <= next.category
            && self.absent <= next.absent
            && self.need <= next.need
    }
}

impl RequiredTier {
    /// Combines the tiers of one proposal in several sets into one that asks for as much as any of them.
    #[must_use]
    pub fn strictest(all: &[Self]) -> Option<Self> {
        let demands = |it: &&Self| (it.tier.category, it.tier.need, it.tier.absent);
        let mut strictest = all.iter().max_by_key(demands)?.clone();
        strictest.tier.absent = all.iter().filter_map(|it| it.tier.absent).max();
        Some(strictest)
    }

    /// Adds what the tier needs to `text`, from which `document` was read. A category and a share for absent electors
    /// that the author has chosen stay. The result is canonical if `text` was.
    #[must_use]
    pub fn complete(&self, text: &str, document: &Document) -> String {
        let mut text = text.to_owned();
        let is_too_low = |category: &Category| document.category < *category;
        if let Some(category) = self.tier.category.filter(is_too_low) {
            text = with_default(&text, &["category"], &raw(&category));
        }
        if let Some(absent) = self.tier.absent {
            text = with_default(&text, &["metadata", "aegis", "absent"], &raw(&absent));
        }
        if let Some(need) = self.tier.need
            && let Some((asked, of)) = document.approvals_needed()
            && asked < u64::from(need)
        {
            // If there are too few approvers, the ledger says so.
            let quorum = format!("{}/{of}", u64::from(need).min(of));
            text = Document::with_field(&text, "quorum", &raw(&quorum));
        }
        text
    }
}

/// Says why the proposal is in the tier.
impl fmt::Display for RequiredTier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (over, earlier) = (self.tier.over, self.earlier);
        match self.amount {
            None => f.write_str("the request has no amount"),
            Some(amount) if amount > over => write!(f, "the amount is over {over}"),
            Some(_) => write!(
                f,
                "the amount is over {over} together with the author's earlier {earlier}"
            ),
        }
    }
}

impl Document {
    /// Returns how many agents must approve a request, and how many are asked.
    #[must_use]
    pub fn approvals_needed(&self) -> Option<(u64, u64)> {
        let Some(Electorate::Agents(asked)) = &self.electorate else {
            return None;
        };
        let of = u64::try_from(asked.len()).ok()?;
        let quorum = self.quorum.filter(|_| self.is_approval())?;
        Some((quorum.ceil_of(of), of))
    }
}

fn raw(value: &impl Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("strings, numbers and JSON texts are JSON")
}

/// Sets the field at `path` of a JSON object, unless it has a value. A text that is no object stays as it is.
fn with_default(object: &str, path: &[&str], value: &RawValue) -> String {
    let members = serde_json::from_str::<BTreeMap<String, Box<RawValue>>>(object);
    let (Ok(mut members), Some((name, rest))) = (members, path.split_first()) else {
        return object.to_owned();
    };
    let present = members.get(*name).map(|member| member.get());
    let member = match (present.filter(|text| *text != "null"), rest) {
        (Some(_), []) => return object.to_owned(),
        (None, []) => value.to_owned(),
        (inner, _) => {
            let inner = with_default(inner.unwrap_or("{}"), rest, value);
            RawValue::from_string(inner).expect("a changed JSON text is JSON")
        }
    };
    members.insert((*name).to_owned(), member);
    raw(&members).get().to_owned()
}
