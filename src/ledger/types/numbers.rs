//! The numbers of proposals, tokens and ballots after a restore.
//!
//! A restored cluster does not know which numbers were assigned after the snapshot, so it skips numbers. An id such as
//! `prop_7` or `vote_3_7` is therefore never assigned twice, even if the restore has lost the first proposal or ballot.
//!
//! The ballots of a proposal are ordered by their numbers. The number of a ballot is its position in that order, plus a
//! multiple of [`BALLOTS_LEFT_OUT`] if the cluster was restored after the proposal was submitted.

/// After a restore, the numbers of proposals and tokens continue after the next multiple of this.
pub(crate) const NUMBERS_LEFT_OUT: u64 = 1_000_000;
/// A restore skips at least this many numbers of proposals and tokens.
pub(crate) const NUMBERS_LEFT_OUT_MIN: u64 = 100_000;
/// How many ballot numbers a restore skips. No proposal has this many ballots.
pub(crate) const BALLOTS_LEFT_OUT: u64 = 1_000_000_000;

/// The position of a ballot among all ballots on its proposal, from 1.
pub(crate) const fn position(number: u64) -> u64 {
    number % BALLOTS_LEFT_OUT
}

/// The position of a ballot in its round, from 1. Ballots with numbers up to `earlier` belong to earlier rounds.
pub const fn position_in_round(number: u64, earlier: u64) -> u64 {
    position(number).saturating_sub(position(earlier))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_of_ballots_does_not_depend_on_restores() {
        for earlier in [0, 5, 1_000_000_005] {
            for number in [8, 1_000_000_008, 3_000_000_008] {
                let expected = if earlier == 0 { 8 } else { 3 };
                assert_eq!(position_in_round(number, earlier), expected);
            }
        }
    }
}
