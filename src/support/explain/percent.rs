//! Writes shares as percentages.

use aegis_language::{Text, t};
use aegis_ledger::Ppb;

/// Shares that differ by less than this are equal, since the API truncates them to nine decimals.
pub(crate) const TRUNCATION_PPB: u64 = 100;

/// Writes a share from 0 to 1 as a percentage, rounded to one decimal.
pub fn percent(share: Ppb) -> Text {
    rounded(share, 1)
}

/// Like [`percent`], but with more decimals if the share would otherwise look equal to the threshold.
pub fn percent_beside(share: Ppb, threshold: Ppb) -> Text {
    let differs = share.0.abs_diff(threshold.0) >= TRUNCATION_PPB;
    let is_clear = |decimals: &u32| rounded(share, *decimals) != rounded(threshold, *decimals);
    let decimals = (1..=5).find(is_clear).filter(|_| differs);
    rounded(share, decimals.unwrap_or(1))
}

/// Like [`percent`], but with all decimals that the share has.
pub(crate) fn exact_percent(share: Ppb) -> Text {
    let is_exact = |decimals: &u32| share.0.is_multiple_of(10_u64.pow(7 - decimals));
    rounded(share, (1..=7).find(is_exact).unwrap_or(1))
}

fn rounded(Ppb(share): Ppb, decimals: u32) -> Text {
    let (unit, scale) = (10_u64.pow(7 - decimals), 10_u64.pow(decimals));
    let units = share.saturating_add(unit / 2) / unit;
    let width = decimals as usize;
    let number = Text::number(format_args!("{}.{:0width$}", units / scale, units % scale));
    t!("language-percent", number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rounded_share_never_looks_like_a_threshold_that_it_differs_from() {
        let (half, two_thirds) = (Ppb(500_000_000), Ppb(666_666_667));
        for (share, threshold, expected) in [
            (666_666_666, half, "66.7 %"),
            (666_666_666, two_thirds, "66.7 %"),
            (666_600_000, two_thirds, "66.66 %"),
            (500_000_000, half, "50.0 %"),
            (500_040_000, half, "50.004 %"),
            (1_000_000_000, half, "100.0 %"),
        ] {
            assert_eq!(percent_beside(Ppb(share), threshold), expected);
        }
    }
}
