//! Amounts of a chain's own coin.

const UNITS: [(&str, usize); 4] = [("ether", 18), ("eth", 18), ("gwei", 9), ("wei", 0)];

/// Parses an amount like `2.5eth`. The unit is required, since a wrong guess would be off by a factor of 10^18.
pub(super) fn parse_wei(text: &str) -> Result<u128, String> {
    let text = text.to_ascii_lowercase();
    let split = |(unit, decimals)| Some((text.strip_suffix(unit)?.trim(), decimals));
    let (number, decimals) = UNITS.into_iter().find_map(split).unwrap_or_default();
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let is_digits = |digits: &str| digits.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !is_digits(whole) || !is_digits(fraction) {
        return Err("write it with its unit, like 2.5eth, 30gwei or 1000wei".to_owned());
    }
    if fraction.len() > decimals {
        return Err("1 wei is the smallest amount".to_owned());
    }
    let wei = format!("{whole}{fraction:0<decimals$}").parse();
    wei.map_err(|_| "the amount is too large".to_owned())
}

#[cfg(test)]
mod tests {
    use aegis_explain::safe::ether;
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn an_amount_is_exact_and_has_a_unit() {
        assert_eq!(parse_wei("2.5 ETH"), Ok(2_500_000_000_000_000_000));
        assert_eq!(parse_wei("30gwei"), Ok(30_000_000_000));
        assert_eq!(parse_wei("0wei"), Ok(0));
        let huge = format!("{}eth", u128::MAX);
        for text in ["2.5", "2,5eth", "-1eth", "+1eth", "1e3eth", "eth", "1.5wei", "1.2.3eth", &huge] {
            assert!(parse_wei(text).is_err(), "{text}");
        }
    }

    proptest! {
        #[test]
        fn approvers_read_the_amount_that_was_typed(wei: u128, shift in 0..128_u32) {
            let wei = wei >> shift;
            prop_assert_eq!(parse_wei(&format!("{}eth", ether(wei))), Ok(wei));
        }
    }
}
