//! Budgets that fund the options with the most votes first.

use super::*;

#[test]
fn options_are_funded_in_the_order_of_their_scores_while_the_money_lasts() {
    let costs = [6, 5, 4];
    for (scores, budget, skips, score_min, elected, tied) in [
        ([9, 8, 7], 10, false, 0, &[0][..], &[][..]),
        ([9, 8, 7], 10, true, 0, &[0, 2], &[]),
        ([9, 8, 7], 11, false, 0, &[0, 1], &[]),
        ([7, 8, 9], 15, false, 8, &[2, 1], &[]),
        ([9, 0, 0], 15, true, 0, &[0], &[]),
        ([9, 9, 1], 10, true, 0, &[0, 2], &[0, 1]),
        ([9, 9, 1], 4, true, 0, &[2], &[]),
    ] {
        let options = |places: &[u8]| Vec::from_iter(places.iter().copied().map(OptionNo));
        assert_eq!(
            greedy(&costs, budget, &scores, GreedyRule { skips, score_min }),
            Winners { elected: options(elected), tied: options(tied) },
            "{scores:?} {budget} {skips}"
        );
    }
}
