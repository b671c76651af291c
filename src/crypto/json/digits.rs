//! Keeps the digits of numbers. A [`Value`] rounds those that do not fit into 64 bits, but people sign every digit.
//!
//! Some libraries only take a `Value`. For them, [`wrap`] turns such numbers into marked strings, and [`unwrap`] turns
//! these back. The mark is random, so that no user's text becomes a number.

use std::sync::LazyLock;

use serde::de::IgnoredAny;
use serde_json::{Number, Value};

static MARK: LazyLock<String> = LazyLock::new(|| {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).expect("the system has random numbers");
    format!("number{}x", hex::encode(bytes))
});

/// Returns true if a [`Value`] changes a digit of this number, or turns an integer into a float.
pub fn is_rounded(written: &str) -> bool {
    let significant = |number: &str| {
        let mantissa = number.split(['e', 'E']).next().unwrap_or(number);
        mantissa.replace(['-', '.'], "").trim_matches('0').to_owned()
    };
    match written.parse::<Number>() {
        Ok(number) if !number.is_f64() => false,
        Ok(_) if !written.contains(['.', 'e', 'E']) => written != "-0",
        Ok(number) => significant(&number.to_string()) != significant(written),
        Err(_) => serde_json::from_str::<IgnoredAny>(written).is_ok(),
    }
}

/// Returns true if a [`Value`] writes this number in any other way, such as `1.5` for `1.50`.
pub fn is_rewritten(written: &str) -> bool {
    let number = written.parse::<Number>();
    !number.is_ok_and(|number| number.to_string() == written)
}

/// Returns the first number of a JSON text that [is rounded](is_rounded).
pub fn rounded_number(json: &str) -> Option<String> {
    let mut first = None;
    replace_numbers(json, |written| {
        if first.is_none() && is_rounded(written) {
            first = Some(written.to_owned());
        }
        None
    });
    first
}

/// Parses JSON. The chosen numbers become strings.
/// Fails if the text is not JSON, or is too deep.
pub fn parse_quoting(json: &str, is_chosen: fn(&str) -> bool) -> serde_json::Result<Value> {
    serde_json::from_str(&replace_numbers(json, |written| is_chosen(written).then(|| format!("\"{written}\""))))
}

/// Turns the chosen numbers of a JSON text into marked strings.
pub fn wrap(json: &str, is_chosen: fn(&str) -> bool) -> String {
    replace_numbers(json, |written| is_chosen(written).then(|| format!("\"{}{written}\"", *MARK)))
}

/// Returns the first number in a value that [`wrap`] has marked.
pub fn wrapped_number(value: &Value) -> Option<&str> {
    match value {
        Value::String(text) => text.strip_prefix(&*MARK),
        Value::Array(items) => items.iter().find_map(wrapped_number),
        Value::Object(fields) => fields.values().find_map(wrapped_number),
        _ => None,
    }
}

/// Undoes [`wrap`], also in JSON that is itself inside of a string.
pub fn unwrap(json: &str) -> String {
    let mut parts = json.split(&*MARK);
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (number, rest) = split_number(part);
        let quote = if text.ends_with("\\\"") { "\\\"" } else { "\"" };
        let (kept, rest) = match (text.strip_suffix(quote), rest.strip_prefix(quote)) {
            (Some(before), Some(after)) => (before.len(), after),
            _ => (text.len(), rest),
        };
        text.truncate(kept);
        text.extend([number, rest]);
    }
    text
}

/// Splits a text after the number with which it begins.
pub fn split_number(text: &str) -> (&str, &str) {
    let end = text.find(|it| !matches!(it, '0'..='9' | '-' | '+' | '.' | 'e' | 'E'));
    text.split_at(end.unwrap_or(text.len()))
}

/// Replaces the numbers for which `replace` returns a text. A text that is not JSON stays as it is.
pub(super) fn replace_numbers(json: &str, mut replace: impl FnMut(&str) -> Option<String>) -> String {
    if serde_json::from_str::<IgnoredAny>(json).is_err() {
        return json.to_owned();
    }
    let (mut text, mut rest) = (String::with_capacity(json.len()), json);
    let (mut is_in_string, mut is_escaped) = (false, false);
    let mut begins_number = |byte: u8| {
        is_in_string ^= byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        !is_in_string && matches!(byte, b'-' | b'0'..=b'9')
    };
    while let Some(start) = rest.bytes().position(&mut begins_number) {
        let (before, from_number) = rest.split_at(start);
        let (number, after) = split_number(from_number);
        text.extend([before, replace(number).as_deref().unwrap_or(number)]);
        rest = after;
    }
    text.push_str(rest);
    text
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_number_that_loses_digits_or_its_kind_is_rounded() {
        for number in ["25000000000000000001", "25000000000000000000", "0.12345678901234567890123", "1e999", "1e-999"] {
            let deep = format!("{}{number}{}", "[".repeat(99), "]".repeat(99));
            assert_eq!(rounded_number(&deep).as_deref(), Some(number));
        }
        let kept = r#"[18446744073709551615, 912.3456789012345, 9.42e-24, 6.02e23, 1.50, 1e3, -0, "1e999"]"#;
        assert_eq!(rounded_number(kept), None);
    }

    #[test]
    fn numbers_are_quoted_as_they_were_written() {
        let text = r#"{"wei": 25000000000000000001, "all": [7, -0.5, 1.50, 1e999, true, null, "x"]}"#;
        let expected = json!({"wei": "25000000000000000001", "all": [7, -0.5, "1.50", "1e999", true, null, "x"]});
        assert_eq!(parse_quoting(text, is_rewritten).unwrap(), expected);
        for invalid in ["[01]", "{1e999: 1}", &format!("{}{}", "[".repeat(9_999), "]".repeat(9_999))] {
            assert!(parse_quoting(invalid, is_rewritten).is_err());
        }
    }

    proptest! {
        #[test]
        fn every_number_and_every_text_survive_a_value(
            number in r"-?(0|[1-9][0-9]{0,30})(\.[0-9]{1,30})?([eE][+-]?[0-9]{1,3})?",
            words in r#"[\\"0-9e. é]{0,12}"#,
        ) {
            let text = format!("[{0},{number},{{{0}:{number}}}]", json!(words));
            let value: Value = wrap(&text, is_rewritten).parse().unwrap();
            prop_assert_eq!(&unwrap(&value.to_string()), &text);
            prop_assert_eq!(unwrap(&json!(value.to_string()).to_string()), json!(text).to_string());
        }

        #[test]
        fn no_float_is_rounded(float in proptest::num::f64::NORMAL) {
            let written = format!("{float:e}");
            prop_assert!(!is_rounded(&json!(float).to_string()));
            prop_assert_eq!(written.parse::<Value>().unwrap(), json!(float));
        }
    }
}
