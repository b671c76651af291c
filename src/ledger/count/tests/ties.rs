//! Tests of ties that can be broken in more ways than are tried.

use super::*;

#[test]
fn all_options_with_one_vote_each_are_tied() {
    for count in [4, 6, 12] {
        let all: Vec<_> = OptionNo::all(count).collect();
        let votes = || all.chunks(1).map(|own| (own, people(1)));
        assert_eq!(runoff_winners(count, votes()).1.tied, all);
        assert_eq!(stv(count, 3, votes()).1.tied, all);
    }
}
