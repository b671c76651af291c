use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT as G;
use curve25519_dalek::ristretto::RistrettoPoint;
use proptest::prelude::*;

use super::*;

fn key() -> JointKey {
    let secret = Scalar::from(98_765_432_109_876_543_210_u128);
    JointKey::from_bytes(&(secret * G).compress().to_bytes()).unwrap()
}

fn verify(
    bytes: &[u8],
    context: &BallotContext<'_>,
    rule: ChoiceRule,
    options: usize,
) -> Result<Ciphertexts, BallotProofError> {
    EncryptedBallot::verify(bytes, context, rule, options)
}

/// Encrypts any numbers, as the formulas of the scheme define it. The proofs are valid only for 0 and 1, and the last
/// one only if the rule allows their sum.
pub(super) fn encrypt_numbers(
    context: &BallotContext<'_>,
    rule: ChoiceRule,
    numbers: &[i8],
    random: &mut Pseudorandom,
) -> Vec<u8> {
    encrypt_altered(context, rule, numbers, random, |_| ())
}

/// Does the same, but `alter` changes the bytes of the ciphertexts before the proof is made for them.
pub(super) fn encrypt_altered(
    context: &BallotContext<'_>,
    rule: ChoiceRule,
    numbers: &[i8],
    random: &mut Pseudorandom,
    alter: impl FnOnce(&mut [u8]),
) -> Vec<u8> {
    let key = *context.key.point();
    let mut random = || random.scalar().unwrap();
    let (mut ciphertexts, mut commitments, mut secrets) = (vec![], vec![], vec![]);
    for number in numbers {
        let (r, w, c, z) = (random(), random(), random(), random());
        let magnitude = Scalar::from(number.unsigned_abs());
        let n = if *number < 0 { -magnitude } else { magnitude };
        let (pad, data) = (r * G, r * key + n * G);
        ciphertexts.extend([pad, data]);
        let chosen = *number > 0;
        let other = if chosen { data } else { data - G };
        let simulated = [z * G - c * pad, z * key - c * other];
        let proved = [w * G, w * key];
        commitments.extend(if chosen { [simulated, proved] } else { [proved, simulated] });
        secrets.push((chosen, r, w, c, z));
    }
    let mut commitments = commitments.concat();
    // The last ciphertext counts this many times more in the sum.
    let more = if let ChoiceRule::SomeOrNone(limit) = rule { limit - 1 } else { 0 };
    let sum = secrets.iter().map(|secret| secret.1).sum::<Scalar>() + Scalar::from(more) * secrets.last().unwrap().1;
    let (rule_bytes, mut of_sums) = match rule {
        ChoiceRule::Any => {
            // The published vectors skip a scalar here.
            random();
            (vec![0], vec![])
        }
        ChoiceRule::ExactlyOne => (vec![1], vec![(1, Scalar::ZERO, random())]),
        ChoiceRule::AtMost(limit) => {
            let of_sums = (0..=limit).map(|number| (number, random(), random()));
            (vec![2, limit], of_sums.collect())
        }
        ChoiceRule::SomeOrNone(limit) => (vec![3, limit], (1..=limit).map(|it| (it, random(), random())).collect()),
    };
    // A voter whose sum is not allowed claims the nearest one.
    let claimed = match rule {
        ChoiceRule::AtMost(limit) => numbers.iter().sum::<i8>().max(0).unsigned_abs().min(limit),
        ChoiceRule::SomeOrNone(limit) => {
            let sum = numbers.iter().sum::<i8>() + more.cast_signed() * numbers.last().unwrap();
            sum.max(1).unsigned_abs().min(limit)
        }
        _ => 1,
    };
    let last = ciphertexts.last_chunk::<2>().unwrap().map(|point| Scalar::from(more) * point);
    let pads = ciphertexts.iter().step_by(2).sum::<RistrettoPoint>() + last[0];
    let data = ciphertexts.iter().skip(1).step_by(2).sum::<RistrettoPoint>() + last[1];
    for (number, c, z) in &of_sums {
        commitments.extend(if *number == claimed {
            [z * G, z * key]
        } else {
            [z * G - c * pads, z * key - c * (data - Scalar::from(*number) * G)]
        });
    }

    let encode = |points: Vec<_>| -> Vec<u8> {
        let encode = |point: RistrettoPoint| point.compress().to_bytes();
        points.into_iter().flat_map(encode).collect()
    };
    let (mut ballot, commitments) = (encode(ciphertexts), encode(commitments));
    alter(&mut ballot);
    let len = |bytes: &[u8]| (bytes.len() as u64).to_be_bytes();
    let tag = b"aegis/secret-ballot/proof/1";
    let context = context.digest();
    let hashed =
        [&len(tag)[..], tag, context.as_ref(), &rule_bytes, &len(&ballot), &ballot, &len(&commitments), &commitments];
    let hash = Sha512::digest(hashed.concat());
    let challenge = Scalar::from_bytes_mod_order_wide(&hash.into());
    ballot.extend(challenge.to_bytes());
    for (chosen, r, w, c, z) in secrets {
        let proved = w + (challenge - c) * r;
        let scalars = if chosen { [c, z, proved] } else { [challenge - c, proved, z] };
        ballot.extend(scalars.map(|scalar| scalar.to_bytes()).concat());
    }
    let simulated = of_sums.iter().filter(|it| it.0 != claimed);
    let rest = challenge - simulated.map(|it| it.1).sum::<Scalar>();
    if let Some((_, c, z)) = of_sums.iter_mut().find(|it| it.0 == claimed) {
        (*c, *z) = (rest, *z + rest * sum);
    }
    let challenges = of_sums.iter().rev().skip(1).rev().map(|it| it.1);
    let scalars = challenges.chain(of_sums.iter().map(|it| it.2));
    ballot.extend(scalars.flat_map(|scalar| scalar.to_bytes()));
    ballot
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn ballots_are_as_the_formulas_define_them(
        choices in prop::collection::vec(any::<bool>(), 1..=OPTIONS_MAX),
        seed in any::<u32>(),
        spare in 0..4_usize,
    ) {
        let context = context(key(), "ada");
        let random = Pseudorandom(seed.into());
        let numbers: Vec<i8> = choices.iter().copied().map(i8::from).collect();
        let found = choices.iter().filter(|chosen| **chosen).count();
        let limit = u8::try_from(choices.len().min(found + spare)).unwrap();
        for rule in [ChoiceRule::Any, ChoiceRule::ExactlyOne, ChoiceRule::AtMost(limit)] {
            let ballot = EncryptedBallot::encrypt_with(&context, rule, &choices, &mut random.clone());
            if rule == ChoiceRule::ExactlyOne && found != 1 {
                prop_assert_eq!(ballot, Err(EncryptBallotError::NotOneChoice { found }));
                continue;
            }
            let expected = encrypt_numbers(&context, rule, &numbers, &mut random.clone());
            let ballot = ballot.unwrap();
            prop_assert_eq!(ballot.as_bytes(), &expected);
            prop_assert!(verify(&expected, &context, rule, choices.len()).is_ok());
        }
    }
}

#[test]
fn ballots_of_other_numbers_are_refused() {
    let context = context(key(), "mallory");
    let mut random = Pseudorandom(0);
    let mut cast = |rule, numbers: &[i8]| {
        let ballot = encrypt_numbers(&context, rule, numbers, &mut random);
        verify(&ballot, &context, rule, numbers.len()).map(|_| ())
    };
    for numbers in [[1, 0, 0], [0, 1, 0], [0, 0, 1]] {
        assert_eq!(cast(ChoiceRule::ExactlyOne, &numbers), Ok(()));
    }
    assert_eq!(cast(ChoiceRule::Any, &[1, 0, 1]), Ok(()));
    assert_eq!(cast(ChoiceRule::Any, &[0, 0, 0]), Ok(()));

    let refused = Err(BallotProofError::Proof);
    for numbers in [[0, 0, 0], [1, 1, 0], [1, 1, 1], [1, 1, -1], [2, -1, 0], [100, -99, 0]] {
        assert_eq!(cast(ChoiceRule::ExactlyOne, &numbers), refused, "{numbers:?}");
    }
    for numbers in [[2, 0], [0, -1], [1, 100], [-1, 1]] {
        assert_eq!(cast(ChoiceRule::Any, &numbers), refused, "{numbers:?}");
    }
}

#[test]
fn a_ballot_proves_its_limit_of_choices() {
    let context = context(key(), "mallory");
    let mut random = Pseudorandom(0);
    for limit in 1..=3 {
        let rule = ChoiceRule::AtMost(limit);
        for found in 0..=4 {
            let choices = [0, 1, 2, 3].map(|option| option < found);
            let forced = encrypt_numbers(&context, rule, &choices.map(i8::from), &mut random);
            assert_eq!(forced.len(), 32 * (22 + 2 * usize::from(limit)));
            let verified = verify(&forced, &context, rule, 4).map(drop);
            let honest = EncryptedBallot::encrypt(&context, rule, &choices).map(drop);
            let expected = if found <= usize::from(limit) {
                (Ok(()), Ok(()))
            } else {
                (Err(BallotProofError::Proof), Err(EncryptBallotError::TooManyChoices { found, limit }))
            };
            assert_eq!((verified, honest), expected, "{found} of {limit}");
        }
    }
    // The sums of these numbers are within the limit.
    for numbers in [[2, 0, 0, 0], [1, 1, 1, -1]] {
        let rule = ChoiceRule::AtMost(2);
        let ballot = encrypt_numbers(&context, rule, &numbers, &mut random);
        let refused = Err(BallotProofError::Proof);
        assert_eq!(verify(&ballot, &context, rule, 4), refused, "{numbers:?}");
    }
}

#[test]
fn a_ballot_proves_that_it_either_chooses_options_or_abstains() {
    let context = context(key(), "mallory");
    for limit in 1..=3 {
        let rule = ChoiceRule::SomeOrNone(limit);
        for bits in 0..16_u8 {
            let choices = [0, 1, 2, 3].map(|option| bits >> option & 1 == 1);
            let (chosen, abstains) = ((bits & 7).count_ones(), choices[3]);
            let is_allowed = if abstains { chosen == 0 } else { (1..=limit.into()).contains(&chosen) };
            let forced = encrypt_numbers(&context, rule, &choices.map(i8::from), &mut Pseudorandom(0));
            let verified = EncryptedBallot::verify_with_hint(&forced, &context, rule, 4, &ProofHint::default());
            assert_eq!(verified.is_ok(), is_allowed, "{choices:?} of {limit}");
            let honest = EncryptedBallot::encrypt_with(&context, rule, &choices, &mut Pseudorandom(0));
            assert_eq!(
                honest.ok().map(|it| it.as_bytes().to_vec()),
                is_allowed.then_some(forced),
                "{choices:?} of {limit}"
            );
        }
    }
}

#[test]
fn the_highest_limit_is_the_number_of_options() {
    let context = context(key(), "ada");
    let encrypt = |rule| EncryptedBallot::encrypt(&context, rule, &[true; OPTIONS_MAX]);
    let highest = ChoiceRule::AtMost(21);
    let ballot = encrypt(highest).unwrap();
    assert!(verify(ballot.as_bytes(), &context, highest, OPTIONS_MAX).is_ok());
    let (limit, options) = (22, OPTIONS_MAX);
    let refused = Err(EncryptBallotError::Limit { limit, options });
    assert_eq!(encrypt(ChoiceRule::AtMost(limit)), refused);
}

#[test]
fn a_copied_ballot_is_refused() {
    let own = context(key(), "ada");
    let rule = ChoiceRule::ExactlyOne;
    let ballot = EncryptedBallot::encrypt(&own, rule, &[true, false]).unwrap();
    assert!(verify(ballot.as_bytes(), &own, rule, 2).is_ok());

    let other_key = JointKey::from_bytes(&G.compress().to_bytes()).unwrap();
    let others = [
        BallotContext { voter: "ad", ..own },
        BallotContext { voter: "bob", ..own },
        BallotContext { proposal: 8, ..own },
        BallotContext { round: 2, ..own },
        BallotContext { cluster: Digest::ZERO, ..own },
        BallotContext { voting_digest: Digest::ZERO, ..own },
        BallotContext { key: other_key, ..own },
    ];
    for other in others {
        let result = verify(ballot.as_bytes(), &other, rule, 2);
        assert_eq!(result, Err(BallotProofError::Proof), "{other:?}");
    }
}

#[test]
fn an_altered_ballot_is_refused() {
    let context = context(key(), "ada");
    for (rule, len) in [(ChoiceRule::ExactlyOne, 384), (ChoiceRule::Any, 352), (ChoiceRule::AtMost(1), 448)] {
        let ballot = EncryptedBallot::encrypt(&context, rule, &[true, false]).unwrap();
        let ballot = ballot.as_bytes();
        assert_eq!(ballot.len(), len);
        for byte in 0..len {
            let mut altered = ballot.to_vec();
            altered[byte] ^= 1 << (byte % 8);
            assert!(verify(&altered, &context, rule, 2).is_err(), "byte {byte}");
        }
        // Both options change places, with their proofs.
        let mut swapped = ballot.to_vec();
        swapped[..128].rotate_left(64);
        swapped[160..352].rotate_left(96);
        let refused = Err(BallotProofError::Proof);
        assert_eq!(verify(&swapped, &context, rule, 2), refused);
    }
}

#[test]
fn a_ballot_of_another_length_is_refused() {
    let context = context(key(), "ada");
    let rule = ChoiceRule::ExactlyOne;
    let ballot = EncryptedBallot::encrypt(&context, rule, &[true, false]).unwrap();
    let ballot = ballot.as_bytes();
    let refused = |expected, found| Err(BallotProofError::Length { expected, found });
    assert_eq!(verify(&ballot[1..], &context, rule, 2), refused(384, 383));
    assert_eq!(verify(&[ballot, &[0]].concat(), &context, rule, 2), refused(384, 385));
    assert_eq!(verify(ballot, &context, rule, 3), refused(544, 384));
    assert_eq!(verify(ballot, &context, ChoiceRule::Any, 2), refused(352, 384));
    for found in [0, 22, usize::MAX] {
        let refused = Err(BallotProofError::Options { found });
        assert_eq!(verify(ballot, &context, rule, found), refused);
    }
    for found in [0, 22] {
        let refused = Err(EncryptBallotError::Options { found });
        assert_eq!(EncryptedBallot::encrypt(&context, rule, &vec![true; found]), refused);
    }
}

/// Adds little-endian numbers modulo 2^256.
pub(super) fn plus(bytes: &[u8; 32], addend: &[u8; 32]) -> [u8; 32] {
    let mut carry = 0;
    std::array::from_fn(|index| {
        carry += u16::from(bytes[index]) + u16::from(addend[index]);
        let byte = carry.to_le_bytes()[0];
        carry >>= 8;
        byte
    })
}

pub(super) fn group_order() -> [u8; 32] {
    plus(&(-Scalar::ONE).to_bytes(), &Scalar::ONE.to_bytes())
}

/// If a number had a second encoding, everybody could make a second ballot from a valid one.
#[test]
fn numbers_that_are_not_canonical_are_refused() {
    // The modulus of the coordinates is 2^255 - 19.
    let mut field = [0xff; 32];
    (field[0], field[31]) = (0xed, 0x7f);
    let context = context(key(), "ada");
    let rule = ChoiceRule::ExactlyOne;
    let ballot = EncryptedBallot::encrypt(&context, rule, &[true, false]).unwrap();
    let (numbers, _) = ballot.as_bytes().as_chunks::<32>();
    for (index, number) in numbers.iter().enumerate() {
        let modulus = if index < 4 { &field } else { &group_order() };
        let mut altered = numbers.to_vec();
        altered[index] = plus(number, modulus);
        let offset = 32 * index;
        let refused = Err(BallotProofError::Encoding { offset });
        assert_eq!(verify(altered.as_flattened(), &context, rule, 2), refused);
    }
}

#[test]
fn a_seed_gives_the_same_code_only_for_the_same_voter_and_choice() {
    let seats = Seats::new(4);
    let record = KeyRecord::from_deals(&seats.setup, &seats.deals()).unwrap();
    let code = |voter, choices: [bool; 2], seed: &BallotSeed| {
        let context = context(record.key(), voter);
        let ballot = EncryptedBallot::from_seed(&context, ChoiceRule::ExactlyOne, &choices, seed);
        ballot.unwrap().code()
    };
    let seed = BallotSeed::generate().unwrap();
    let shown = code("ann", [true, false], &seed);
    assert_eq!(format!("{seed:?}"), "BallotSeed");
    let revealed = seed.reveal();
    for typed in [&revealed, &revealed.to_uppercase().replace('-', " ")] {
        let seed = typed.parse().unwrap();
        assert_eq!(code("ann", [true, false], &seed), shown);
        assert_ne!(code("ann", [false, true], &seed), shown);
        assert_ne!(code("bob", [true, false], &seed), shown);
    }
    for mistyped in ["", &revealed[1..], &format!("{revealed}0"), &"g".repeat(32)] {
        assert_eq!(mistyped.parse::<BallotSeed>().err(), Some(ParseSeedError));
    }
}

#[test]
fn the_code_of_a_ballot_is_the_beginning_of_its_digest() {
    let ballot = EncryptedBallot::from_bytes(b"abc".to_vec());
    assert_eq!(ballot.code(), "ba78-16bf-8f01-cfea-4141-40de-5dae-2223-b003-61a3");
    assert_eq!(ballot.short_code(), "ba78-16bf-8f01-cfea-4141");
}
