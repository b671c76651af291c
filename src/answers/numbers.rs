//! Numbers in an author's JSON. A [`Value`] rounds those that do not fit into 64 bits, but people sign every digit.

use std::collections::BTreeMap;

use serde::de::Error as _;
use serde_json::value::RawValue;
use serde_json::{Number, Value};

/// Documents are less deep, but a node's answer can be anything.
const DEPTH_MAX: u8 = 32;

/// Parses JSON for people to read. A number that would be shown in another way than it was written becomes a string.
///
/// # Errors
/// The text is not JSON, or is too deep.
pub fn exact_json(text: &str) -> serde_json::Result<Value> {
    parse(
        text,
        DEPTH_MAX,
        &mut |written| match written.parse::<Number>() {
            Ok(number) if number.to_string() == written => number.into(),
            _ => written.into(),
        },
    )
}

/// Returns the first number of a JSON text whose value changes in a [`Value`].
#[must_use]
pub fn rounded_number(text: &str) -> Option<String> {
    let mut rounded = None;
    let parsed = parse(text, DEPTH_MAX, &mut |written| {
        if written
            .parse::<Number>()
            .is_ok_and(|it| digits(&it.to_string()) != digits(written))
        {
            rounded.get_or_insert_with(|| written.to_owned());
        }
        Value::Null
    });
    parsed.ok().and(rounded)
}

/// Returns a number of a parsed value that is so large that the parser may have changed its whole part.
#[must_use]
pub fn may_be_rounded(value: &Value) -> Option<&Number> {
    match value {
        Value::Number(number) if number.is_f64() => {
            Some(number).filter(|it| it.as_f64().is_some_and(|float| float.abs() >= 9e15))
        }
        Value::Array(items) => items.iter().find_map(may_be_rounded),
        Value::Object(fields) => fields.values().find_map(may_be_rounded),
        _ => None,
    }
}

/// Returns the significant digits of a number.
fn digits(number: &str) -> String {
    let mantissa = number.split(['e', 'E']).next().unwrap_or(number);
    mantissa
        .replace(['-', '.'], "")
        .trim_matches('0')
        .to_owned()
}

fn parse(
    text: &str,
    depth: u8,
    number: &mut dyn FnMut(&str) -> Value,
) -> serde_json::Result<Value> {
    let text = serde_json::from_str::<&RawValue>(text)?.get();
    let below = || {
        depth
            .checked_sub(1)
            .ok_or_else(|| serde_json::Error::custom("the JSON is too deep"))
    };
    match text.as_bytes().first() {
        Some(b'[') => {
            let items = serde_json::from_str::<Vec<&RawValue>>(text)?.into_iter();
            items
                .map(|item| parse(item.get(), below()?, number))
                .collect()
        }
        Some(b'{') => {
            let fields = serde_json::from_str::<BTreeMap<String, &RawValue>>(text)?.into_iter();
            fields
                .map(|(name, value)| Ok((name, parse(value.get(), below()?, number)?)))
                .collect()
        }
        Some(b'-' | b'0'..=b'9') => Ok(number(text)),
        _ => serde_json::from_str(text),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn every_number_is_shown_as_it_was_written() {
        let text =
            r#"{"wei": 25000000000000000001, "all": [7, -0.5, 1.50, 1e999, true, null, "x"]}"#;
        let expected = json!({"wei": "25000000000000000001", "all": [7, -0.5, "1.50", "1e999", true, null, "x"]});
        assert_eq!(exact_json(text).unwrap(), expected);
        assert!(exact_json(&format!("{}{}", "[".repeat(9_999), "]".repeat(9_999))).is_err());
    }

    #[test]
    fn only_a_number_that_loses_digits_counts_as_rounded() {
        for (text, is_rounded, may_be) in [
            ("[25000000000000000001]", true, true),
            ("[0.12345678901234567890123]", true, false),
            ("[0.8333333333333334]", false, false),
            ("[25000000000000000000]", false, true),
            ("[18446744073709551615, 1.50, 1e3, -0.1]", false, false),
        ] {
            assert_eq!(rounded_number(text).is_some(), is_rounded, "{text}");
            assert_eq!(
                may_be_rounded(&text.parse().unwrap()).is_some(),
                may_be,
                "{text}"
            );
        }
    }
}
