//! Reads numbers as the releases up to level 7 did. Their last digit can be wrong, but digests and rules depend on it.

use serde_json::{Number, Value};

use super::digits::replace_numbers;

/// The largest power of ten that a float can hold.
const EXPONENT_MAX: u32 = 308;

/// Parses JSON like serde_json without its feature `float_roundtrip`.
/// Fails if the text is not JSON, or has a number that is too large.
pub fn parse_inexactly(json: &str) -> serde_json::Result<Value> {
    serde_json::from_str(&replace_numbers(json, |written| {
        let is_integer = written.parse::<Number>().is_ok_and(|it| !it.is_f64());
        // The parser refuses `inf`.
        (!is_integer).then(|| format!("{:e}", float(written)))
    }))
}

/// Takes as many digits as fit into 64 bits, and scales them by a power of ten. Each step rounds.
#[expect(clippy::float_arithmetic, clippy::cast_precision_loss, reason = "IEEE 754 defines these results")]
fn float(written: &str) -> f64 {
    if let Some(positive) = written.strip_prefix('-') {
        return -float(positive);
    }
    let (mantissa, exponent) = written.split_once(['e', 'E']).unwrap_or((written, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let mut significand = 0_u64;
    let mut append = |digit: char| {
        significand = significand.checked_mul(10)?.checked_add(digit.to_digit(10)?.into())?;
        Some(())
    };
    let dropped = whole.len().saturating_sub(whole.chars().map_while(&mut append).count());
    let decimals = fraction.chars().map_while(&mut append).count();
    let [dropped, decimals] = [dropped, decimals].map(|count| i32::try_from(count).unwrap_or(i32::MAX));
    let extreme = if exponent.starts_with('-') { i32::MIN } else { i32::MAX };
    let exponent = exponent.parse().unwrap_or(extreme).saturating_add(dropped).saturating_sub(decimals);
    let power = |of: u32| format!("1e{of}").parse::<f64>().expect("this is a number");
    let (mut value, mut left) = (significand as f64, exponent.unsigned_abs());
    if exponent >= 0 && significand > 0 {
        return value * power(left);
    }
    while left > EXPONENT_MAX && value > 0.0 {
        (value, left) = (value / power(EXPONENT_MAX), left.saturating_sub(EXPONENT_MAX));
    }
    value / power(left)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_the_released_parser_read_them() {
        for (written, released) in [
            ("9.42e-24", "9.419999999999999e-24"),
            ("912.3456789012345", "912.3456789012344"),
            ("-25000000000000000001", "-2.5e+19"),
            ("18446744073709551619.5", "1.8446744073709552e+19"),
            ("0.12345678901234567890123", "0.12345678901234568"),
            ("3.3e-320", "3.3e-320"),
            ("-0", "-0.0"),
            ("0e99999999999", "0.0"),
            ("1e-99999999999", "0.0"),
            ("1.7976931348623158e308", ""),
            ("1e309", ""),
            ("7", "7"),
        ] {
            let read = parse_inexactly(written).map(|value| value.to_string());
            assert_eq!(read.unwrap_or_default(), released, "{written}");
        }
    }
}
