//! Reads a policy from a file that a person has written or changed.
//!
//! The output of `aegis policy show -o json` has fields that only the API adds. They are overwritten with spaces, not
//! removed, so that errors name the right line and column of the file.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

use aegis_crypto::{JsonError, JsonLimits, from_slice_strict};
use aegis_ledger::{Policy, Ppb};
use serde_json::value::RawValue;

use crate::terminal::failure::Failure;
use crate::terminal::text_file;

/// The longest policy, in bytes. Requests have the same limit.
const BYTES_MAX: usize = 64 * 1024;
/// The longest file, in bytes. It may be in UTF-16.
const FILE_BYTES_MAX: usize = 2 * BYTES_MAX;
/// The fields that the API adds to a policy.
const ADDED: [&str; 3] = ["categories", "since", "proposal_id"];

pub(crate) fn read(file: &Path) -> Result<Policy, Failure> {
    let text = text_file::read(file, FILE_BYTES_MAX)?;
    parse(&text).map_err(|error| text_file::json_fault(file.display(), &text, &error))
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
    use aegis_ledger::Category;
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
