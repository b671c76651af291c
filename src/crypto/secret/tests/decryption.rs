use curve25519_dalek::RistrettoPoint;
use proptest::prelude::*;

use super::*;
use crate::secret::encoding::Point;

struct Committee {
    record: KeyRecord,
    shares: Vec<KeyShare>,
}

impl Committee {
    fn new(seats: u8) -> Self {
        let seats = Seats::new(seats);
        let deals = seats.deals();
        Self { record: KeyRecord::from_deals(&seats.setup, &deals).unwrap(), shares: seats.shares(&deals) }
    }

    fn partial_decryptions(&self, sums: &Ciphertexts) -> Vec<PartialDecryption> {
        let partial = |share| PartialDecryption::new(share, sums, &vote()).unwrap();
        self.shares.iter().map(partial).collect()
    }
}

/// The context of all partial decryptions.
fn vote() -> Digest {
    Digest::of("a vote")
}

fn decrypted(count: u64) -> DecryptedSum {
    DecryptedSum(Point(RistrettoPoint::mul_base(&Scalar::from(count))))
}

fn ballots(rule: ChoiceRule) -> impl Strategy<Value = Vec<Vec<bool>>> {
    let ballot = match rule {
        ChoiceRule::Any => prop::collection::vec(any::<bool>(), 3).boxed(),
        ChoiceRule::ExactlyOne => {
            (0..3_usize).prop_map(|chosen| (0..3).map(|option| option == chosen).collect()).boxed()
        }
        ChoiceRule::AtMost(limit) => prop::sample::subsequence(vec![0, 1, 2], 0..=limit.into())
            .prop_map(|chosen| (0..3).map(|option| chosen.contains(&option)).collect())
            .boxed(),
        ChoiceRule::SomeOrNone(limit) => prop::sample::subsequence(vec![0, 1], 0..=limit.into())
            .prop_map(|chosen| vec![chosen.contains(&0), chosen.contains(&1), chosen.is_empty()])
            .boxed(),
    };
    prop::collection::vec(ballot, 0..12)
}

fn check_count(rule: ChoiceRule, ballots: &[Vec<bool>], absent: usize) -> Result<(), TestCaseError> {
    let committee = Committee::new(4);
    let sums = sums(committee.record.key(), rule, 3, ballots);
    let mut partial = committee.partial_decryptions(&sums);
    partial.remove(absent);
    for partial in &partial {
        prop_assert_eq!(partial.verify(&committee.record, &sums, &vote()), Ok(()));
    }
    let decrypted = committee.record.combine(&sums, &partial).unwrap();
    for (option, sum) in decrypted.iter().enumerate() {
        let count = ballots.iter().filter(|choices| choices[option]).count() as u64;
        prop_assert!(sum.is(count) && !sum.is(count + 1));
        prop_assert_eq!(sum.count(12), Some(count));
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(8))]

    #[test]
    fn decrypted_sums_are_the_counts(ballots in ballots(ChoiceRule::Any), absent in 0..4_usize) {
        check_count(ChoiceRule::Any, &ballots, absent)?;
    }

    #[test]
    fn votes_with_a_limit_are_counted(ballots in ballots(ChoiceRule::AtMost(2)), absent in 0..4_usize) {
        check_count(ChoiceRule::AtMost(2), &ballots, absent)?;
    }

    #[test]
    fn decrypted_sums_of_single_choices_are_the_counts(
        ballots in ballots(ChoiceRule::ExactlyOne),
        absent in 0..4_usize,
    ) {
        check_count(ChoiceRule::ExactlyOne, &ballots, absent)?;
    }

    #[test]
    fn a_sum_is_found_up_to_the_maximum(count in 0..2_000_u64, max in 0..2_000_u64) {
        let sum = decrypted(count);
        prop_assert_eq!(sum.count(max), (count <= max).then_some(count));
    }
}

#[test]
fn sums_of_a_million_ballots_are_found() {
    for count in [0, 1, 999_999, 1_000_000] {
        assert_eq!(decrypted(count).count(1_000_000), Some(count));
    }
    assert_eq!(decrypted(1_000_001).count(1_000_000), None);
    assert_eq!(decrypted(0).count(0), Some(0));
}

#[test]
fn a_replaced_ballot_does_not_count() {
    let committee = Committee::new(4);
    let key = committee.record.key();
    let ballots = [vec![true, false], vec![true, false], vec![false, true]];
    let mut total = sums(key, ChoiceRule::ExactlyOne, 2, &ballots);
    let replaced = sums(key, ChoiceRule::ExactlyOne, 2, &ballots[..1]);
    let (before, other) = (total.clone(), Ciphertexts::zero(3));
    let refused = Err(DifferentOptions { expected: 2, found: 3 });
    assert_eq!(total.add(&other), refused);
    assert_eq!(total.remove(&other), refused);
    assert_eq!(total, before);

    // The voter's new ballot has the opposite choice.
    total.remove(&replaced).unwrap();
    total.add(&sums(key, ChoiceRule::ExactlyOne, 2, &ballots[2..])).unwrap();
    // The ledger stores sums in binary form.
    let stored = postcard::to_vec(&total).unwrap();
    assert_eq!(stored.len(), 1 + 2 * 64);
    let total: Ciphertexts = postcard::from_bytes(&stored).unwrap();
    let partial = committee.partial_decryptions(&total);
    let decrypted = committee.record.combine(&total, &partial).unwrap();
    // `replaced` is another encryption of the same choice, but the sums are right all the same.
    assert!(decrypted[0].is(1) && decrypted[1].is(2));
}

#[test]
fn one_seat_less_than_the_threshold_decrypts_nothing() {
    for (seats, threshold) in [(4, 3), (7, 5)] {
        let committee = Committee::new(seats);
        let ballots = vec![vec![true, false]; 3];
        let sums = sums(committee.record.key(), ChoiceRule::Any, 2, &ballots);
        let partial = committee.partial_decryptions(&sums);
        let (needed, found) = (threshold, threshold - 1);
        let refused = Err(CombineError::TooFew { needed, found });
        assert_eq!(committee.record.combine(&sums, &partial[..found]), refused);

        // These seats combine their partial decryptions all the same.
        let mut lowered = serde_json::to_value(&committee.record).unwrap();
        lowered["threshold"] = found.into();
        let lowered: KeyRecord = serde_json::from_value(lowered).unwrap();
        for conspirators in partial.windows(found) {
            let decrypted = lowered.combine(&sums, conspirators);
            assert_eq!(decrypted, Err(CombineError::OtherKey));
        }
        let decrypted = committee.record.combine(&sums, &partial[..threshold]);
        assert!(decrypted.unwrap()[0].is(3));
    }
}

#[test]
fn false_partial_decryptions_are_found() {
    let committee = Committee::new(4);
    let record = &committee.record;
    let ballots = vec![vec![true, false]; 3];
    let sums_of = |ballots| sums(record.key(), ChoiceRule::Any, 2, ballots);
    let sums = sums_of(&ballots);
    let partial = committee.partial_decryptions(&sums);
    let seat = SeatNo(1);
    let honest = &partial[1];
    assert_eq!(honest.verify(record, &sums, &vote()), Ok(()));

    let refused = Err(FalsePartialDecryption { seat });
    assert_eq!(honest.verify(record, &sums_of(&ballots), &vote()), refused);
    assert_eq!(honest.verify(record, &sums, &Digest::of("another vote")), refused);
    let fewer = Ciphertexts::zero(1);
    assert_eq!(honest.verify(record, &fewer, &vote()), refused);
    let foreign = Committee::new(5).record;
    assert_eq!(honest.verify(&foreign, &sums, &vote()), refused);

    // The last byte is the highest of the response. Others make a number of the encoding invalid, or alter it.
    let bytes = postcard::to_vec(honest).unwrap();
    for byte in 0..bytes.len() {
        let mut altered = bytes.clone();
        altered[byte] ^= 1 << (byte % 8);
        if let Ok(altered) = postcard::from_bytes::<PartialDecryption>(&altered) {
            assert!(altered.verify(record, &sums, &vote()).is_err(), "byte {byte}");
        }
    }
}

#[test]
fn partial_decryptions_of_different_sums_are_not_combined() {
    let committee = Committee::new(4);
    let record = &committee.record;
    let (two, three) = (Ciphertexts::zero(2), Ciphertexts::zero(3));
    let mut partial = committee.partial_decryptions(&two);
    let seat = SeatNo(3);
    let other = committee.partial_decryptions(&three).remove(3);
    let mixed = [&partial[..3], &[other]].concat();
    let (expected, found) = (2, 3);
    let refused = Err(CombineError::Sums { seat, expected, found });
    assert_eq!(record.combine(&two, &mixed), refused);
    partial.push(partial[3].clone());
    let refused = Err(CombineError::SameSeat { seat });
    assert_eq!(record.combine(&two, &partial), refused);
}
