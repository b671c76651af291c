//! Statistics with integers.

pub(super) fn count(items: impl Iterator) -> u64 {
    u64::try_from(items.count()).unwrap_or(u64::MAX)
}

/// The mean, rounded down. `None` for no numbers.
pub(super) fn mean(numbers: impl Iterator<Item = u64>) -> Option<u64> {
    let (sum, count) = numbers
        .fold((0_u128, 0_u128), |(sum, count), number| (sum.saturating_add(number.into()), count.saturating_add(1)));
    u64::try_from(sum.checked_div(count)?).ok()
}

/// The median. For an even count it is the mean of the two middle numbers, rounded down. `None` for no numbers.
pub(super) fn median(numbers: impl Iterator<Item = u64>) -> Option<u64> {
    let mut sorted: Vec<u64> = numbers.collect();
    sorted.sort_unstable();
    let last = sorted.len().checked_sub(1)?;
    let (low, high) = (sorted.get(last / 2)?, sorted.get(last.div_ceil(2))?);
    Some(low.midpoint(*high))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn no_numbers_have_no_mean_and_no_median() {
        assert_eq!(mean([].into_iter()), None);
        assert_eq!(median([].into_iter()), None);
        assert_eq!(mean([1, 2, 2].into_iter()), Some(1));
        assert_eq!(median([9, 1, 4, 2].into_iter()), Some(3));
        assert_eq!(mean([u64::MAX; 3].into_iter()), Some(u64::MAX));
        assert_eq!(median([u64::MAX; 2].into_iter()), Some(u64::MAX));
    }

    proptest! {
        #[test]
        fn at_most_half_lies_on_either_side_of_the_median(
            numbers in proptest::collection::vec(0_u64..50, 1..20),
        ) {
            let median = median(numbers.iter().copied()).unwrap();
            let below = numbers.iter().filter(|number| **number < median).count();
            let above = numbers.iter().filter(|number| **number > median).count();
            prop_assert!(below * 2 <= numbers.len() && above * 2 <= numbers.len());
        }
    }
}
