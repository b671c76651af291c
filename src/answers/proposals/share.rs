//! Reads shares as people type them.

use aegis_ledger::{Ppb, Ratio};
use serde_json::Value;

const MORE_THAN: [&str; 3] = [">", "more than", "over"];
const AT_LEAST: [&str; 3] = [">=", "≥", "at least"];
const PERCENT: [&str; 3] = ["%", "％", "percent"];
/// The most decimals of a percentage, since shares have nine.
const DECIMALS_MAX: usize = 7;
const WORDS: [(&str, &str); 12] = [
    ("all", "1"),
    ("half", "1/2"),
    ("½", "1/2"),
    ("a third", "1/3"),
    ("one third", "1/3"),
    ("⅓", "1/3"),
    ("two thirds", "2/3"),
    ("⅔", "2/3"),
    ("three quarters", "3/4"),
    ("¾", "3/4"),
    ("four fifths", "4/5"),
    ("⅘", "4/5"),
];

/// Parses a share like `0.5`, `2/3`, `5 of 9`, `50.1%`, `two thirds` or `>1/2`. In a document it is a number, or a string
/// if it is a fraction.
///
/// Documents have no "more than", so that becomes the next larger share with nine decimals.
pub fn parse_share(text: &str) -> Option<Value> {
    let words: Vec<_> = text.split_whitespace().collect();
    let text = words.join(" ").to_lowercase();
    let after = |starts: [&str; 3]| starts.iter().find_map(|start| text.strip_prefix(start));
    let share = match (after(AT_LEAST), after(MORE_THAN)) {
        (Some(least), _) => exact(least.trim())?,
        (None, Some(bound)) => {
            let bound: Ratio = exact(bound.trim())?.parse().ok()?;
            format!("{}/{}", bound.ppb().0 + 1, Ppb::ONE.0)
        }
        (None, None) => exact(&text)?,
    };
    share.parse::<Ratio>().ok()?;
    Some(serde_json::from_str(&share).unwrap_or_else(|_| share.into()))
}

/// Converts a value from [`parse_share`].
pub fn ratio_of(share: &Value) -> Option<Ratio> {
    share.to_string().trim_matches('"').parse().ok()
}

/// Writes a share as a decimal or a fraction. A percentage keeps its digits, so that a page can show it as it was typed.
fn exact(text: &str) -> Option<String> {
    let named = WORDS.iter().find(|(words, _)| *words == text.replace('-', " "));
    if let Some((_, share)) = named {
        return Some((*share).to_owned());
    }
    let fraction = text.split_once('/').or_else(|| text.split_once(" of "));
    if let Some((part, whole)) = fraction {
        return Some(format!("{}/{}", part.trim(), whole.trim()));
    }
    let number = text.replace(',', ".");
    let Some(percent) = PERCENT.iter().find_map(|sign| number.strip_suffix(sign)) else {
        let zero = if number.starts_with('.') { "0" } else { "" };
        return Some(format!("{zero}{number}"));
    };
    let percent = percent.trim();
    let (whole, decimals) = percent.split_once('.').unwrap_or((percent, ""));
    let digits = format!("{whole}{decimals}");
    let is_number = digits.bytes().all(|byte| byte.is_ascii_digit());
    let digits: u64 = digits.parse().ok()?;
    (is_number && decimals.len() <= DECIMALS_MAX).then(|| format!("{digits}/100{}", "0".repeat(decimals.len())))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn shares_are_read_as_people_type_them() {
        for (typed, expected) in [
            ("0.501", json!(0.501)),
            ("0,5", json!(0.5)),
            (".75", json!(0.75)),
            ("1", json!(1)),
            ("All", json!(1)),
            ("2 / 3", json!("2/3")),
            ("Two-thirds", json!("2/3")),
            ("at least ¾", json!("3/4")),
            (">= 4/5", json!("4/5")),
            ("12 of 30", json!("12/30")),
            ("75%", json!("75/100")),
            ("50.1%", json!("501/1000")),
            ("66,7\u{a0}%", json!("667/1000")),
            ("0.5 percent", json!("5/1000")),
            (">1/2", json!("500000001/1000000000")),
            ("more than 50 %", json!("500000001/1000000000")),
        ] {
            assert_eq!(parse_share(typed), Some(expected), "{typed}");
        }
    }

    #[test]
    fn anything_else_is_refused() {
        for typed in [
            "",
            "%",
            "12",
            "101%",
            "-5%",
            "+5%",
            "1.2.3%",
            "3/2",
            "1/0",
            ">1",
            ">>1/2",
            "<1/2",
            "-half",
            "1/2%",
            "most",
            "0.12345678%",
        ] {
            assert_eq!(parse_share(typed), None, "{typed}");
        }
    }

    #[test]
    fn more_than_a_share_needs_the_next_whole_voter() {
        for (part, whole) in [(1, 2), (1, 3), (2, 3), (3, 4), (5, 7)] {
            let share = parse_share(&format!(">{part}/{whole}")).unwrap();
            let share: Ratio = share.as_str().unwrap().parse().unwrap();
            for electors in (1..100).chain(999_990..=1_000_000) {
                assert_eq!(share.ceil_of(electors), electors * part / whole + 1);
            }
        }
    }
}
