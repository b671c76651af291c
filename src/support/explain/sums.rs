//! Reads numbers and sums of money as people type them.

/// The currencies that are recognised next to a number, besides the one that the author names. A longer name comes
/// before one that it contains.
#[rustfmt::skip]
const CURRENCIES: [&str; 44] = [
    "EUR", "USD", "GBP", "CHF", "CAD", "AUD", "NZD", "SEK", "NOK", "DKK", "PLN", "CZK", "HUF", "JPY", "CNY", "INR", "BRL",
    "MXN", "ZAR", "euros", "euro", "dollars", "pounds", "Fr.", "kr.", "kr", "zł", "Kč", "Rs", "US$", "R$", "$", "€", "£",
    "¥", "₹", "₩", "₺", "₽", "₴", "₪", "円", "元", "원",
];
/// The characters that can stand between groups of digits.
const SEPARATORS: [char; 9] = [',', '.', '\'', '’', '٬', ' ', '\u{a0}', '\u{202f}', '\u{2009}'];
/// The zeros of the scripts whose digits are read.
const ZEROS: [char; 5] = ['0', '٠', '۰', '०', '０'];
/// The first character of the scripts of East Asia, which have no spaces between words.
const FIRST_WITHOUT_SPACES: char = '\u{2e80}';

/// The longest number, with its separators and decimals.
const NUMBER_CHARS_MAX: usize = 40;

/// A whole amount above zero, and the currency that was typed with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TypedSum<'t> {
    pub amount: u64,
    pub currency: Option<&'t str>,
}

/// Splits a line like `Trees 1 500 €` into a name and the sum at its end. `named` is the currency that the author has
/// named, if any.
pub fn split_sum<'t>(line: &'t str, named: &str) -> Option<(&'t str, TypedSum<'t>)> {
    let (line, after) = without_currency(line, named);
    let dashes = [",-", ".-", ",–", ".–"];
    let whole = dashes.iter().find_map(|dash| line.strip_suffix(dash));
    let line = whole.unwrap_or(line);
    let is_of_number = |char: char| digit(char).is_some() || SEPARATORS.contains(&char);
    let first = line.trim_end_matches(is_of_number).len();
    // The longest number wins: `Trees 1 500` costs 1500, and `Roof 2027 500` costs 500.
    let starts: Vec<_> = line[first..].char_indices().rev().take(NUMBER_CHARS_MAX).map(|(at, _)| first + at).collect();
    starts.into_iter().rev().find_map(|start| {
        let amount = amount(&line[start..])?;
        let (name, before) = without_currency(&line[..start], named);
        let is_apart = |last: char| last.is_whitespace() || ":=;".contains(last);
        let last = line[..start].chars().next_back();
        let begins_here =
            last.is_none_or(|last| is_apart(last) || (last >= FIRST_WITHOUT_SPACES && digit(last).is_none()));
        let name = name.trim_end_matches(|char| is_apart(char) || ",-–：".contains(char));
        let currency = after.or(before);
        (begins_here || before.is_some()).then_some((name, TypedSum { amount, currency }))
    })
}

/// Splits an option of a budget into its name and its cost, as the form for proposals does.
pub fn split_cost(line: &str) -> Option<(&str, u64)> {
    split_sum(line, "").map(|(name, sum)| (name, sum.amount))
}

/// Splits a currency from the end of a text, unless it is only the end of a word.
fn without_currency<'t>(text: &'t str, named: &str) -> (&'t str, Option<&'t str>) {
    let text = text.trim_end();
    let known = std::iter::once(named).chain(CURRENCIES);
    let found = known.filter(|name| !name.is_empty()).find_map(|name| {
        let (before, currency) = text.split_at_checked(text.len().checked_sub(name.len())?)?;
        let is_in_word = before.ends_with(char::is_alphabetic) && name.starts_with(char::is_alphabetic);
        (currency.eq_ignore_ascii_case(name) && !is_in_word).then_some((before, currency))
    });
    found.map_or((text, None), |(before, currency)| (before.trim_end(), Some(currency)))
}

fn digit(char: char) -> Option<u32> {
    let mut values = ZEROS.iter().filter_map(|zero| u32::from(char).checked_sub(u32::from(*zero)));
    values.find(|value| *value < 10)
}

/// Replaces the digits, the decimal point and the percent sign that other keyboards type.
pub fn with_latin_digits(typed: &str) -> String {
    let latin = |char| match char {
        '٫' => Some('.'),
        '٪' | '％' => Some('%'),
        _ => char::from_digit(digit(char)?, 10),
    };
    typed.chars().map(|it| latin(it).unwrap_or(it)).collect()
}

/// Reads a whole number above zero. Its digits may be grouped, and it may have decimals that are zero.
fn amount(typed: &str) -> Option<u64> {
    let text = with_latin_digits(typed);
    let decimals = [",00", ".00", ",0", ".0"];
    let whole = decimals.iter().find_map(|zeros| text.strip_suffix(zeros));
    let text = whole.unwrap_or(&text);
    let separator = text.chars().find(|char| !char.is_ascii_digit());
    let groups: Vec<&str> = text.split(|char| Some(char) == separator).collect();
    let is_grouped = match groups.as_slice() {
        [first, middle @ .., last] => {
            // In India, commas separate groups of two digits before the last three.
            let fits = |group: &&str| group.len() == 3 || (group.len() == 2 && text.contains(','));
            (1..=3).contains(&first.len()) && middle.iter().all(fits) && last.len() == 3
        }
        _ => true,
    };
    let amount = groups.concat().parse().ok();
    amount.filter(|_| is_grouped && !text.starts_with('0'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sums_are_read_as_people_type_them() {
        for (line, name, amount, currency) in [
            ("Bench 60", "Bench", 60, None),
            ("Trees 1 500", "Trees", 1_500, None),
            ("Trees 1,500", "Trees", 1_500, None),
            ("Trees: 1.500,00", "Trees", 1_500, None),
            ("Trees = 1'500.-", "Trees", 1_500, None),
            ("Trees - 1\u{202f}200\u{202f}000", "Trees", 1_200_000, None),
            ("Well ₹1,50,000", "Well", 150_000, Some("₹")),
            ("Roof 3000 €", "Roof", 3_000, Some("€")),
            ("Roof $3,000.00", "Roof", 3_000, Some("$")),
            ("Roof CHF 3000", "Roof", 3_000, Some("CHF")),
            ("Roof 3000 shells", "Roof", 3_000, Some("shells")),
            ("Roof 2027 500", "Roof 2027", 500, None),
            ("Room 2: 500", "Room 2", 500, None),
            ("Room 2\t500", "Room 2", 500, None),
            ("Paper A4 500", "Paper A4", 500, None),
            ("Chairs 300", "Chairs", 300, None),
            ("New LED 300", "New LED", 300, None),
            ("ベンチ５００円", "ベンチ", 500, Some("円")),
            ("حديقة ١٥٠٠", "حديقة", 1_500, None),
            ("20 000 €", "", 20_000, Some("€")),
        ] {
            let expected = Some((name, TypedSum { amount, currency }));
            assert_eq!(split_sum(line, "shells"), expected, "{line}");
        }
    }

    #[test]
    fn doubtful_sums_are_refused() {
        for sum in [
            "",
            "0",
            "12.50",
            "1,5",
            "0.500",
            "1 500,50",
            "-60",
            "100-200",
            "5k",
            "1,500.000",
            "1e3",
            "1.5 million",
            "99999999999999999999",
        ] {
            assert_eq!(split_sum(&format!("Bench {sum}"), ""), None, "{sum}");
        }
    }
}
