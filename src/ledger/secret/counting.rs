//! The results of secret rounds: first only the number of voters, then the decrypted numbers of votes.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_crypto::secret::Ciphertexts;

use crate::count::{OptionNo, Weight};
use crate::memory::{Support, TallyRules};
use crate::results::{RoundResult, count_tally};
use crate::tables::{FrozenTerms, Tally};
use crate::types::{Choice, Marks, Method, Ppb};

/// The sum of the last ballot of each voter, among the ballots with a certain root.
#[derive(Clone, Debug)]
pub struct SealedSum {
    pub(crate) ballots_root: Digest,
    pub(crate) voters: usize,
    pub(crate) sum: Ciphertexts,
}

/// Returns the result of a sealed round with these numbers of votes, which are in the order of the
/// [options](crate::BallotForm::options). `left_out` is the number of electors with an ignored delegate and no ballot.
pub(crate) fn count_decrypted(
    turnout: &Tally,
    left_out: u64,
    frozen: &FrozenTerms,
    round: u32,
    votes: &[u64],
) -> RoundResult {
    let mut tally = Tally { cast: turnout.cast, ..Tally::default() };
    let mut profile = BTreeMap::new();
    if frozen.options.is_empty() {
        for (choice, heads) in Choice::ALL.into_iter().zip(votes) {
            tally.add_many(choice, *heads);
        }
    } else {
        let (options, others) = votes.split_at(frozen.options.len().min(votes.len()));
        let abstentions = others.first().copied().unwrap_or(0);
        tally.options = weight(turnout.cast.saturating_sub(abstentions));
        tally.add_many(Choice::Abstain, abstentions);
        let marks = OptionNo::all(options.len()).zip(options);
        profile.extend(marks.map(|(option, heads)| (Marks::Approved(vec![option]), weight(*heads))));
    }
    // The quorum was reached when the round closed.
    let rules = TallyRules { quorum_required: 0, ..frozen.rules(round) };
    let mut support = Support { left_out, ..Support::of(&tally, &rules) };
    if frozen.method == Method::Approval && !frozen.proves_abstentions() {
        // An abstention has no ciphertext, so the sums prove only so many supporters and opponents.
        support.supporters = votes.iter().copied().max().unwrap_or(0);
        support.opponents = votes.iter().copied().fold(turnout.cast, u64::saturating_sub);
    }
    count_tally(tally, support, &profile, frozen, &rules)
}

/// The weight of ballots that count 1 each.
fn weight(heads: u64) -> Weight {
    Weight { heads, power: u128::from(heads).saturating_mul(Ppb::ONE.0.into()) }
}

impl Tally {
    fn add_many(&mut self, choice: Choice, heads: u64) {
        let slot = Choice::ALL.iter().position(|known| *known == choice);
        let Weight { heads, power } = weight(heads);
        if let Some(slot) = slot
            && let (Some(known), Some(sum)) = (self.heads.get_mut(slot), self.power.get_mut(slot))
        {
            *known = known.saturating_add(heads);
            *sum = sum.saturating_add(power);
        }
    }
}
