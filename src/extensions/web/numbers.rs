//! Numbers as people read them.

use aegis_language::{Text, ToText};

/// Writes a number with grouped digits. A script changes it to the form of the reader's region.
pub(crate) fn figure(number: impl ToText) -> Text {
    number.to_text().figures()
}

/// Writes a sum. Its digits are grouped by spaces, which no reader takes for a decimal point.
pub(crate) fn written_sum(amount: u64) -> String {
    figure(amount).to_string().replace(',', "\u{202f}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digits_are_grouped_before_the_decimal_point() {
        for (number, expected) in
            [("7", "7"), ("431", "431"), ("4314", "4,314"), ("1234567.25", "1,234,567.25"), ("-", "-")]
        {
            assert_eq!(figure(Text::number(number)), expected);
        }
    }

    #[test]
    fn only_numbers_that_differ_between_locales_are_marked() {
        assert_eq!(
            figure(Text::paragraph([12.to_text(), 4314.to_text(), Text::number("0.5"), "2027".to_text()]))
                .to_html(aegis_language::Language::ENGLISH),
            "12 <data value=\"4314\">4,314</data> <data value=\"0.5\">0.5</data> 2027"
        );
    }
}
