//! Which tiers apply to a document, and how a client adds what they need.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};

use crate::documents::{Document, Electorate};
use crate::rules::TierSet;
use crate::types::{Category, RequiredTier};

impl TierSet {
    pub(crate) fn applies_to(&self, document: &Document) -> bool {
        match &self.rule {
            Some(rule) => document.rule().is_some_and(|named| named.name == *rule),
            None => !document.is_approval(),
        }
    }
}

impl RequiredTier {
    /// Adds what the tier needs to `text`, from which `document` was read. A category and a share for absent electors
    /// that the author has chosen stay. The result is canonical if `text` was.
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

impl Document {
    /// Returns how many agents must approve a request, and how many are asked.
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
