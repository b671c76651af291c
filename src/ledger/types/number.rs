//! Exact numbers: parts per billion and ratios. The ledger never uses floating-point numbers.

use std::cmp::Ordering;
use std::fmt;
use std::str::FromStr;

use aegis_crypto::{NumberText, json};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::RawValue;

/// A text is not a valid number.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NumberError {
    #[error("`{text}` is not a decimal number like 0.9")]
    NotDecimal {
        /// The text, cut to 40 characters.
        text: String,
    },
    #[error("`{text}` has more than 9 decimals")]
    TooPrecise {
        /// The text, cut to 40 characters.
        text: String,
    },
    #[error("`{text}` is larger than {max}")]
    TooLarge {
        /// The text, cut to 40 characters.
        text: String,
        /// The largest valid number.
        max: &'static str,
    },
    /// The text is not a fraction with a positive denominator and a value of at most 1.
    #[error("`{text}` is not a ratio from 0 to 1 like 2/3")]
    NotRatio {
        /// The text, cut to 40 characters.
        text: String,
    },
}

fn shorten(text: &str) -> String {
    text.chars().take(40).collect()
}

/// A number with nine decimals, stored as parts per billion. Used for weights, voting power and fractions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Ppb(pub u64);

impl Ppb {
    pub const ONE: Self = Self(1_000_000_000);

    /// Returns `part / whole`, truncated to nine decimals; 0 if `whole` is 0.
    pub fn fraction(part: u128, whole: u128) -> Self {
        let scaled = part.saturating_mul(u128::from(Self::ONE.0));
        Self(scaled.checked_div(whole).and_then(|ppb| u64::try_from(ppb).ok()).unwrap_or(0))
    }

    /// Returns the product, truncated to nine decimals.
    #[must_use]
    pub fn times(self, factor: Self) -> Self {
        let product = u128::from(self.0).saturating_mul(u128::from(factor.0)).checked_div(u128::from(Self::ONE.0));
        Self(u64::try_from(product.unwrap_or(0)).unwrap_or(u64::MAX))
    }

    /// Returns the square root of an integer, truncated to nine decimals.
    pub(crate) fn sqrt_of(whole: u32) -> Self {
        let scaled = u128::from(whole).saturating_mul(1_000_000_000_000_000_000);
        Self(u64::try_from(scaled.isqrt()).unwrap_or(u64::MAX))
    }

    /// Converts an integer.
    pub const fn whole(units: u32) -> Self {
        Self((units as u64).saturating_mul(Self::ONE.0))
    }

    /// Parses a number from 0 to 1.
    /// Fails unless the text is a plain decimal of at most 1, with at most nine decimals.
    pub fn unit(text: &str) -> Result<Self, NumberError> {
        let ppb: Self = text.parse()?;
        if ppb > Self::ONE { Err(NumberError::TooLarge { text: shorten(text), max: "1" }) } else { Ok(ppb) }
    }

    /// Parses a number from 0 to 1 that a program computed. It can have an exponent and any number of decimals, and is
    /// rounded half up to nine decimals.
    /// Fails if the text is not a decimal, or the rounded number is greater than 1.
    pub fn rounded(text: &str) -> Result<Self, NumberError> {
        let not_decimal = || NumberError::NotDecimal { text: shorten(text) };
        let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let exponent: i32 = exponent.parse().map_err(|_| not_decimal())?;
        let (whole, decimals) = split_decimal(mantissa).ok_or_else(not_decimal)?;
        let digits = format!("{whole}{decimals}");
        // The first `kept` digits are the parts per billion. The next digit determines the rounding.
        let kept = i64::try_from(whole.len()).unwrap_or(i64::MAX).saturating_add(exponent.into()).saturating_add(9);
        let Ok(kept) = usize::try_from(kept) else {
            return Ok(Self(0));
        };
        let (ppb, rest) = digits.split_at_checked(kept).unwrap_or((&digits, ""));
        let zeros = kept.saturating_sub(ppb.len());
        let ppb = match ppb.trim_start_matches('0') {
            "" => 0,
            ppb if ppb.len().saturating_add(zeros) > 10 => u64::MAX,
            ppb => format!("{ppb}{}", "0".repeat(zeros)).parse().map_err(|_| not_decimal())?,
        };
        let half = u64::from(rest.starts_with(|digit| digit >= '5'));
        match Self(ppb.saturating_add(half)) {
            ppb if ppb <= Self::ONE => Ok(ppb),
            _ => Err(NumberError::TooLarge { text: shorten(text), max: "1" }),
        }
    }
}

/// Splits a decimal at its point. Returns `None` if it has a sign or unnecessary leading zeros.
fn split_decimal(text: &str) -> Option<(&str, &str)> {
    let (whole, decimals) = match text.split_once('.') {
        Some((_, "")) => return None,
        Some(parts) => parts,
        None => (text, ""),
    };
    let digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    let is_short = whole.len() == 1 || !whole.starts_with('0');
    (!whole.is_empty() && digits(whole) && digits(decimals) && is_short).then_some((whole, decimals))
}

impl FromStr for Ppb {
    type Err = NumberError;

    /// Parses digits, optionally followed by a point and one to nine digits. Signs and exponents are not allowed.
    fn from_str(text: &str) -> Result<Self, NumberError> {
        let not_decimal = || NumberError::NotDecimal { text: shorten(text) };
        let (whole, decimals) = split_decimal(text).ok_or_else(not_decimal)?;
        if decimals.len() > 9 {
            return Err(NumberError::TooPrecise { text: shorten(text) });
        }
        let too_large = || NumberError::TooLarge { text: shorten(text), max: "18446744073.709551615" };
        let whole: u64 = whole.parse().map_err(|_| too_large())?;
        let nanos: u64 = format!("{decimals:0<9}").parse().map_err(|_| not_decimal())?;
        whole.checked_mul(Self::ONE.0).and_then(|ppb| ppb.checked_add(nanos)).map(Self).ok_or_else(too_large)
    }
}

impl fmt::Display for Ppb {
    /// Writes the shortest decimal that parses back to the same number.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, nanos) = (self.0 / Self::ONE.0, self.0 % Self::ONE.0);
        if nanos == 0 {
            write!(f, "{whole}")
        } else {
            let decimals = format!("{nanos:09}");
            write!(f, "{whole}.{}", decimals.trim_end_matches('0'))
        }
    }
}

/// An exact ratio from 0 to 1. Policies write it as `0.501` or `"2/3"`.
///
/// It is kept in lowest terms, so equal ratios compare equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ratio {
    numerator: u64,
    denominator: u64,
}

impl Ratio {
    pub const HALF: Self = Self::per_mille(500);

    /// Returns `numerator / denominator`.
    /// Fails if the denominator is 0 or the ratio is greater than 1.
    pub fn new(numerator: u64, denominator: u64) -> Result<Self, NumberError> {
        if denominator == 0 || numerator > denominator {
            return Err(NumberError::NotRatio { text: format!("{numerator}/{denominator}") });
        }
        Ok(Self::reduced(numerator, denominator))
    }

    /// Converts thousandths. Used for constants.
    pub const fn per_mille(thousandths: u16) -> Self {
        assert!(thousandths <= 1_000, "a ratio is at most one");
        Self::reduced(thousandths as u64, 1_000)
    }

    #[expect(
        clippy::arithmetic_side_effects,
        reason = "no divisor is 0: a ratio's denominator is positive, and so is its greatest \
                  common divisor with anything"
    )]
    const fn reduced(numerator: u64, denominator: u64) -> Self {
        let (mut divisor, mut rest) = (denominator, numerator);
        while rest != 0 {
            (divisor, rest) = (rest, divisor % rest);
        }
        Self { numerator: numerator / divisor, denominator: denominator / divisor }
    }

    /// Whether `part` is more than half of `whole`.
    pub fn is_majority(part: u128, whole: u128) -> bool {
        part > whole.saturating_sub(part)
    }

    /// Returns true if the ratio is greater than one half.
    pub(crate) const fn exceeds_half(self) -> bool {
        self.numerator > self.denominator.saturating_sub(self.numerator)
    }

    /// Returns true if the denominator is at most 10^9, so its product with any voting power fits in 128 bits.
    pub const fn is_short(self) -> bool {
        self.denominator <= Ppb::ONE.0
    }

    /// Returns true if `part / whole >= self`, computed exactly. The products fit in 128 bits if `part` and `whole` are
    /// below 2^64. Larger operands saturate.
    pub fn is_reached_by(self, part: u128, whole: u128) -> bool {
        part.saturating_mul(u128::from(self.denominator)) >= whole.saturating_mul(u128::from(self.numerator))
    }

    /// Like [`Self::is_reached_by`], for `part / whole > self`.
    pub(crate) fn is_exceeded_by(self, part: u128, whole: u128) -> bool {
        part.saturating_mul(u128::from(self.denominator)) > whole.saturating_mul(u128::from(self.numerator))
    }

    /// Returns `self * whole`, rounded up.
    pub fn ceil_of(self, whole: u64) -> u64 {
        u64::try_from(self.ceil_of_power(whole.into())).unwrap_or(u64::MAX)
    }

    /// Like [`Self::ceil_of`], for a sum of voting powers. The product saturates like those of [`Self::is_reached_by`].
    pub(crate) fn ceil_of_power(self, whole: u128) -> u128 {
        let product = u128::from(self.numerator).saturating_mul(whole);
        product.div_ceil(u128::from(self.denominator).max(1))
    }

    /// The ratio as a decimal, truncated to nine decimals.
    pub fn ppb(self) -> Ppb {
        Ppb::fraction(u128::from(self.numerator), u128::from(self.denominator))
    }
}

impl PartialOrd for Ratio {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Ratio {
    fn cmp(&self, other: &Self) -> Ordering {
        let whole = |a: u64, b: u64| u128::from(a).saturating_mul(u128::from(b));
        whole(self.numerator, other.denominator).cmp(&whole(other.numerator, self.denominator))
    }
}

impl FromStr for Ratio {
    type Err = NumberError;

    fn from_str(text: &str) -> Result<Self, NumberError> {
        let not_ratio = || NumberError::NotRatio { text: shorten(text) };
        match text.split_once('/') {
            Some((numerator, denominator)) => {
                let whole = |part: &str| {
                    let plain = part.bytes().all(|byte| byte.is_ascii_digit());
                    if plain { part.parse::<u64>().ok() } else { None }
                };
                let parts = whole(numerator).zip(whole(denominator)).ok_or_else(not_ratio)?;
                Self::new(parts.0, parts.1).map_err(|_| not_ratio())
            }
            None => Self::new(Ppb::unit(text)?.0, Ppb::ONE.0),
        }
    }
}

impl fmt::Display for Ratio {
    /// Writes a decimal if nine decimals are exact, otherwise a fraction.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ppb = self.ppb();
        let exact = u128::from(ppb.0).saturating_mul(u128::from(self.denominator))
            == u128::from(self.numerator).saturating_mul(u128::from(Ppb::ONE.0));
        if exact { write!(f, "{ppb}") } else { write!(f, "{}/{}", self.numerator, self.denominator) }
    }
}

/// In JSON, a ratio is a number if nine decimals are exact, otherwise a string such as `"2/3"`. Both forms can be read,
/// and are read exactly.
impl Serialize for Ratio {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if !serializer.is_human_readable() {
            return (self.numerator, self.denominator).serialize(serializer);
        }
        let text = self.to_string();
        match text.parse::<NumberText>() {
            Ok(number) => number.serialize(serializer),
            Err(_) => serializer.serialize_str(&text),
        }
    }
}

impl<'de> Deserialize<'de> for Ratio {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if !deserializer.is_human_readable() {
            let (numerator, denominator) = Deserialize::deserialize(deserializer)?;
            return Self::new(numerator, denominator).map_err(json::refuse);
        }
        let written = Box::<RawValue>::deserialize(deserializer)?;
        let text = written.get();
        let text = text.strip_prefix('"').and_then(|text| text.strip_suffix('"')).unwrap_or(text);
        let ratio = text.parse();
        ratio.map_err(|_| json::refuse("a ratio from 0 to 1 like 0.667 or \"2/3\" is expected"))
    }
}

/// Serde functions for a [`Ppb`] that is a decimal in JSON.
pub(crate) mod decimal {
    use super::{Deserialize, Deserializer, NumberText, Ppb, Serialize, Serializer, json};

    pub(crate) fn serialize<S: Serializer>(ppb: &Ppb, serializer: S) -> Result<S::Ok, S::Error> {
        if !serializer.is_human_readable() {
            return ppb.serialize(serializer);
        }
        let number: Result<NumberText, _> = ppb.to_string().parse();
        number.expect("parts per billion are written as a decimal").serialize(serializer)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Ppb, D::Error> {
        if !deserializer.is_human_readable() {
            return Ppb::deserialize(deserializer);
        }
        let number = NumberText::deserialize(deserializer)?;
        let parsed = Ppb::unit(number.as_str());
        parsed.map_err(|_| {
            let expected = "a decimal from 0 to 1 with at most 9 decimals is expected";
            json::refuse(expected)
        })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn decimals_are_exact() {
        for (text, ppb) in [("0", 0), ("1", 1_000_000_000), ("0.9", 900_000_000), ("1.000000001", 1_000_000_001)] {
            assert_eq!(text.parse(), Ok(Ppb(ppb)), "{text}");
        }
        for text in ["", ".5", "1.", "-1", "+1", "1e3", "NaN", "0x1", "01", "0.1234567891", "18446744074", " 1", "1_0"]
        {
            assert!(text.parse::<Ppb>().is_err(), "{text}");
        }
        assert!(Ppb::unit("1.000000001").is_err());
    }

    #[test]
    fn computed_numbers_are_rounded() {
        for (text, expected) in [
            ("0.9", "0.9"),
            ("0.8333333333333334", "0.833333333"),
            ("0.1234567895", "0.12345679"),
            ("0.12345678949999999999", "0.123456789"),
            ("0.9999999999999999", "1"),
            ("1.0000000000000002", "1"),
            ("0.0000000005", "0.000000001"),
            ("0.00000000049999999", "0"),
            ("9e-1", "0.9"),
            ("9E-1", "0.9"),
            ("0.9e0", "0.9"),
            ("1e-05", "0.00001"),
            ("1.5e-8", "0.000000015"),
            ("5e-10", "0.000000001"),
            ("5e-324", "0"),
            ("1e-2147483648", "0"),
            ("10e-1", "1"),
            ("0.01e+2", "1"),
            ("0e2147483647", "0"),
        ] {
            let rounded = Ppb::rounded(text).map(|ppb| ppb.to_string());
            assert_eq!(rounded, Ok(expected.to_owned()), "{text}");
        }
        for text in [
            "",
            "-0.1",
            "-1e-1",
            ".5",
            "1.",
            "01",
            "1e",
            "9e-1e1",
            "1e99999999999",
            "NaN",
            "0,5",
            "1.0000000005",
            "2",
            "1e1",
            "1e30",
            "1e2147483647",
            "123456789012345678901234567890",
        ] {
            assert!(Ppb::rounded(text).is_err(), "{text}");
        }
    }

    #[test]
    fn two_of_three_does_not_reach_0667_but_reaches_two_thirds() {
        let decimal: Ratio = "0.667".parse().unwrap();
        let exact: Ratio = "2/3".parse().unwrap();
        assert!(!decimal.is_reached_by(2, 3));
        assert!(exact.is_reached_by(2, 3));
        assert_eq!(exact.to_string(), "2/3");
        assert_eq!(decimal.to_string(), "0.667");
        for text in ["3/2", "1/0", "/", "1/", "-1/2", "1.5"] {
            assert!(text.parse::<Ratio>().is_err(), "{text}");
        }
    }

    proptest! {
        /// Texts with at most nine decimals are read as they are.
        #[test]
        fn rounding_leaves_nine_decimals_alone(ppb in 0..=Ppb::ONE.0, zeros in 0_usize..20) {
            let text = Ppb(ppb).to_string();
            prop_assert_eq!(Ppb::rounded(&text), Ppb::unit(&text));
            let point = if text.contains('.') { "" } else { "." };
            let longer = format!("{text}{point}0{}", "0".repeat(zeros));
            prop_assert_eq!(Ppb::rounded(&longer), Ok(Ppb(ppb)));
        }

        #[test]
        fn display_parses_back(ppb in any::<u64>()) {
            prop_assert_eq!(Ppb(ppb).to_string().parse(), Ok(Ppb(ppb)));
        }

        #[test]
        fn ceil_of_returns_the_least_number_that_reaches_the_ratio(numerator in 0u64..1000, denominator in 1u64..1000, whole in 0u64..100_000) {
            prop_assume!(numerator <= denominator);
            let ratio = Ratio::new(numerator, denominator).unwrap();
            let least = (0..=whole).find(|n| ratio.is_reached_by(u128::from(*n), u128::from(whole))).unwrap();
            prop_assert_eq!(ratio.ceil_of(whole), least);
        }
    }
}
