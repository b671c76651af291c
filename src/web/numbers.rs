//! Numbers as people read them.

use askama::Template;
use askama::filters::HtmlSafe;

/// A text whose large numbers and decimals a script writes in the reader's locale. It must contain no words of users,
/// since a year in them would be grouped too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Template)]
#[template(
    ext = "html",
    source = r#"{% for (words, number) in parts %}{{ words }}
{%- if !number.is_empty() %}<data value="{{ number }}">{{ self::grouped(number) }}</data>{% endif %}{% endfor %}"#
)]
pub(crate) struct Figures {
    /// Each number with the words before it. The last number is empty.
    parts: Vec<(String, String)>,
}

/// A template escapes its own values.
impl HtmlSafe for Figures {}

impl Figures {
    pub(crate) fn of(text: impl ToString) -> Self {
        let (mut parts, mut words) = (Vec::new(), String::new());
        for word in text.to_string().split_inclusive(' ') {
            let number = word.trim_start_matches(['(', '+']);
            let number = number.trim_end_matches([' ', ')', '.', ',', ';']);
            let is_number = number.bytes().all(|b| b.is_ascii_digit() || b == b'.');
            let depends_on_locale = number.len() > 3 || number.contains('.');
            match word.split_once(number) {
                Some((before, after)) if is_number && depends_on_locale => {
                    parts.push((words + before, number.to_owned()));
                    words = after.to_owned();
                }
                _ => words.push_str(word),
            }
        }
        parts.push((words, String::new()));
        Self { parts }
    }
}

/// Groups the digits before the decimal point, like `4,314.5`.
pub(crate) fn grouped(number: &str) -> String {
    let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
    if !whole.bytes().all(|byte| byte.is_ascii_digit()) {
        return number.to_owned();
    }
    let mut text = String::with_capacity(number.len() + number.len() / 3);
    for (place, digit) in whole.chars().enumerate() {
        if place > 0 && (whole.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    if !decimals.is_empty() {
        text.push('.');
        text.push_str(decimals);
    }
    text
}

/// Writes a sum. Its digits are grouped by spaces, which no reader takes for a decimal point.
pub(crate) fn written_sum(amount: u64) -> String {
    grouped(&amount.to_string()).replace(',', "\u{202f}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digits_are_grouped_before_the_decimal_point() {
        for (number, expected) in [
            ("7", "7"),
            ("431", "431"),
            ("4314", "4,314"),
            ("1234567.25", "1,234,567.25"),
            ("-", "-"),
        ] {
            assert_eq!(grouped(number), expected);
        }
    }

    #[test]
    fn only_numbers_that_differ_between_locales_are_marked() {
        assert_eq!(
            Figures::of("12 of 4314 (+0.5) <in> prop_1234, 66.7 %.").to_string(),
            "12 of <data value=\"4314\">4,314</data> (+<data value=\"0.5\">0.5</data>) &#60;in&#62; prop_1234, \
             <data value=\"66.7\">66.7</data> %."
        );
    }
}
