//! Reads a policy from a file that a person has written or changed.
//!
//! The output of `aegis policy show -o json` has fields that only the API adds. They are overwritten with spaces, not
//! removed, so that errors name the right line and column of the file.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

use aegis_client::Client;
use aegis_crypto::{JsonError, JsonLimits, from_slice_strict};
use aegis_ledger::{Category, Name, Policy, Ppb};
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::terminal::console::{Console, plain};
use crate::terminal::failure::Failure;
use crate::terminal::text_file;

/// The longest policy, in bytes. Requests have the same limit.
const BYTES_MAX: usize = 64 * 1024;
/// The longest file, in bytes. It may be in UTF-16.
const FILE_BYTES_MAX: usize = 2 * BYTES_MAX;
/// The fields that the API adds to a policy.
const ADDED: [&str; 3] = ["categories", "since", "proposal_id"];

/// The policy's name, and the categories that a printed policy lists. Installing a policy does not assign them.
#[derive(Deserialize)]
pub(crate) struct ListedCategories {
    name: Name,
    #[serde(default)]
    categories: Vec<Category>,
}

pub(crate) fn read(file: &Path) -> Result<(Policy, ListedCategories), Failure> {
    let text = text_file::read(file, FILE_BYTES_MAX)?;
    let policy = parse(&text).map_err(|error| text_file::json_fault(file.display(), &text, &error))?;
    Ok((policy, serde_json::from_str(&text).map_err(Failure::context(file.display()))?))
}

impl ListedCategories {
    /// Warns of the listed categories that do not use the policy now. Returns those that do, if the caller may read them.
    pub(crate) async fn compare(
        &self,
        console: &mut Console,
        client: &Client,
        remedy: impl Fn(&str) -> String,
    ) -> Option<Vec<String>> {
        let name = &self.name;
        let policies = client.policies().await.inspect_err(|error| {
            console.warn(format_args!("cannot tell which categories use the policy {name}: {error}"));
        });
        let policies = policies.ok()?;
        let used = policies.policies.iter().filter(|it| it.policy.name == *name).flat_map(|it| &it.categories);
        let used = Vec::from_iter(used.map(ToString::to_string));
        for category in self.categories.iter().map(|it| it.as_str()).filter(|it| !used.iter().any(|used| used == it)) {
            let remedy = remedy(category);
            console.warn(format_args!(
                "`categories` has no effect, so {category} does not use {name}; if it should, {remedy}"
            ));
        }
        Some(used)
    }

    /// Says which categories use a policy that was just installed.
    pub(crate) async fn report(&self, console: &mut Console, client: &Client) -> String {
        let name = &self.name;
        match self.compare(console, client, |category| format!("add --category {category}")).await {
            None => format!("installed {name}"),
            Some(used) if used.is_empty() => format!("installed {name}; no category uses it"),
            Some(used) => format!("installed {name}, for {}", plain(&used.join(", "))),
        }
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.categories.is_empty()
    }

    pub(crate) const fn name(&self) -> &Name {
        &self.name
    }
}

/// Whether a policy has a field that only the API adds.
pub(crate) fn is_printed(text: &str) -> bool {
    let members = serde_json::from_str::<BTreeMap<String, &RawValue>>(text);
    members.is_ok_and(|members| ADDED.iter().any(|name| members.contains_key(*name)))
}

pub(crate) fn parse(text: &str) -> Result<Policy, JsonError> {
    let limits = JsonLimits { bytes: BYTES_MAX, ..JsonLimits::default() };
    let members: BTreeMap<Cow<'_, str>, &RawValue> = from_slice_strict(text.as_bytes(), limits)?;
    let start_of = |value: &str| value.as_ptr().addr().saturating_sub(text.as_ptr().addr());
    let mut members: Vec<_> = members.iter().map(|(name, value)| (name, value.get())).collect();
    // Begins with the last field, so that the positions of the others stay valid.
    members.sort_by_key(|(_, value)| Reverse(start_of(value)));
    let mut policy = text.to_owned();
    for (name, value) in members {
        let place = start_of(value)..start_of(value).saturating_add(value.len());
        if ADDED.contains(&name.as_ref()) {
            blank(&mut policy, name, place);
        } else if value.contains(['e', 'E'])
            && let Ok(fraction) = Ppb::rounded(value)
        {
            // Some programs write small fractions with an exponent, which policies do not accept.
            let width = value.len();
            policy.replace_range(place, &format!("{:<width$}", fraction.to_string()));
        }
    }
    from_slice_strict(policy.as_bytes(), limits)
}

/// Overwrites a field and one comma beside it with spaces. `value` is the range of the field's value.
fn blank(policy: &mut String, name: &str, value: Range<usize>) {
    let (before, after) = (&policy[..value.start], &policy[value.end..]);
    let Some(mut start) = before.rfind(&format!("\"{name}\"")) else {
        return;
    };
    let mut end = value.end;
    if let Some(rest) = after.trim_start().strip_prefix(',') {
        end = policy.len() - rest.len();
    } else if let Some(rest) = before[..start].trim_end().strip_suffix(',') {
        // The last field has its comma before it.
        start = rest.len();
    }
    let blank = |byte| if byte == b'\n' { '\n' } else { ' ' };
    let blanks: String = policy[start..end].bytes().map(blank).collect();
    policy.replace_range(start..end, &blanks);
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn standard() -> Policy {
        Policy::initial(Category::Standard)
    }

    /// Output of `aegis policy show -o json`.
    fn shown() -> Value {
        let mut policy = serde_json::to_value(standard()).unwrap();
        policy["categories"] = json!(["standard", "a,\"since\":b"]);
        policy["since"] = json!("2027-01-01T00:00:00Z");
        policy["proposal_id"] = json!(null);
        policy
    }

    #[test]
    fn the_output_of_policy_show_is_read_in_any_encoding() {
        let (lines, line) = (format!("{:#}", shown()), shown().to_string());
        let utf16 = |order: fn(u16) -> [u8; 2]| {
            let units = "\u{feff}".encode_utf16().chain(lines.encode_utf16());
            units.flat_map(order).collect::<Vec<u8>>()
        };
        let files = [
            lines.clone().into_bytes(),
            line.into_bytes(),
            lines.replace('\n', "\r\n").into_bytes(),
            format!("\u{feff}{lines}\n").into_bytes(),
            utf16(u16::to_le_bytes),
            utf16(u16::to_be_bytes),
            serde_json::to_vec(&standard()).unwrap(),
            lines.replace("0.501", "5.01E-01").into_bytes(),
        ];
        for file in files {
            let text = aegis_files::text::decode(&file, None).unwrap();
            assert_eq!(parse(&text).unwrap(), standard(), "{text}");
        }
    }

    #[test]
    fn an_error_names_the_position_in_the_original_file() {
        let text = format!("{:#}", shown());
        let line_of = |text: &str, part: &str| {
            let before = &text[..text.rfind(part).unwrap()];
            before.matches('\n').count() + 1
        };
        for (old, new, part, said) in [
            ("\"max_rounds\": 1", "\"max_rounds\": \"1\"", "\"max_rounds\"", "(/max_rounds): expected an integer"),
            ("\"tie\": \"reject\"", "\"tie\": \"drop\"", "\"tie\"", "(/tie)"),
            ("\"tie\"", "\"ties\"", "\"ties\"", "(/ties): unknown field"),
            (
                "\"tie\": \"reject\"",
                "\"tie\": \"reject\",\n  \"tie\": \"approve\"",
                "\"tie\"",
                "(/tie): the member occurs twice",
            ),
            ("\"tie\": \"reject\"", "\"tie\": reject", "reject", "expected a number, `true`"),
        ] {
            let text = text.replace(old, new);
            assert!(text.contains(new), "{new}");
            let error = parse(&text).unwrap_err().to_string();
            let place = format!("line {} column", line_of(&text, part));
            assert!(error.starts_with(&place) && error.contains(said), "{error}");
        }
    }
}
