use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT as G;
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
/// one only if the numbers add up to 1.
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
        commitments.extend(if chosen {
            [simulated, proved]
        } else {
            [proved, simulated]
        });
        secrets.push((chosen, r, w, c, z));
    }
    let mut commitments = commitments.concat();
    let sum: Scalar = secrets.iter().map(|secret| secret.1).sum();
    let nonce = random();
    if rule == ChoiceRule::ExactlyOne {
        commitments.extend([nonce * G, nonce * key]);
    }

    let encode = |points: Vec<_>| -> Vec<u8> {
        let encode = |point: curve25519_dalek::RistrettoPoint| point.compress().to_bytes();
        points.into_iter().flat_map(encode).collect()
    };
    let (mut ballot, commitments) = (encode(ciphertexts), encode(commitments));
    alter(&mut ballot);
    let len = |bytes: &[u8]| (bytes.len() as u64).to_be_bytes();
    let tag = b"aegis/secret-ballot/proof/1";
    let context = context.digest();
    let hashed = [
        &len(tag)[..],
        tag,
        context.as_ref(),
        &[u8::from(rule == ChoiceRule::ExactlyOne)],
        &len(&ballot),
        &ballot,
        &len(&commitments),
        &commitments,
    ];
    let hash = Sha512::digest(hashed.concat());
    let challenge = Scalar::from_bytes_mod_order_wide(&hash.into());
    ballot.extend(challenge.to_bytes());
    for (chosen, r, w, c, z) in secrets {
        let proved = w + (challenge - c) * r;
        let scalars = if chosen {
            [c, z, proved]
        } else {
            [challenge - c, proved, z]
        };
        ballot.extend(scalars.map(|scalar| scalar.to_bytes()).concat());
    }
    if rule == ChoiceRule::ExactlyOne {
        ballot.extend((nonce + challenge * sum).to_bytes());
    }
    ballot
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn ballots_are_as_the_formulas_define_them(
        choices in prop::collection::vec(any::<bool>(), 1..=OPTIONS_MAX),
        seed in any::<u32>(),
    ) {
        let context = context(key(), "ada");
        let random = Pseudorandom(seed.into());
        let numbers: Vec<i8> = choices.iter().copied().map(i8::from).collect();
        for rule in [ChoiceRule::Any, ChoiceRule::ExactlyOne] {
            let ballot = EncryptedBallot::encrypt_with(&context, rule, &choices, &mut random.clone());
            let found = choices.iter().filter(|chosen| **chosen).count();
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
    for numbers in [
        [0, 0, 0],
        [1, 1, 0],
        [1, 1, 1],
        [1, 1, -1],
        [2, -1, 0],
        [100, -99, 0],
    ] {
        assert_eq!(
            cast(ChoiceRule::ExactlyOne, &numbers),
            refused,
            "{numbers:?}"
        );
    }
    for numbers in [[2, 0], [0, -1], [1, 100], [-1, 1]] {
        assert_eq!(cast(ChoiceRule::Any, &numbers), refused, "{numbers:?}");
    }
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
        BallotContext {
            voter: "bob",
            ..own
        },
        BallotContext { proposal: 8, ..own },
        BallotContext { round: 2, ..own },
        BallotContext {
            cluster: Digest::ZERO,
            ..own
        },
        BallotContext {
            voting_digest: Digest::ZERO,
            ..own
        },
        BallotContext {
            key: other_key,
            ..own
        },
    ];
    for other in others {
        let result = verify(ballot.as_bytes(), &other, rule, 2);
        assert_eq!(result, Err(BallotProofError::Proof), "{other:?}");
    }
}

#[test]
fn an_altered_ballot_is_refused() {
    let context = context(key(), "ada");
    for (rule, len) in [(ChoiceRule::ExactlyOne, 384), (ChoiceRule::Any, 352)] {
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
    assert_eq!(
        verify(&[ballot, &[0]].concat(), &context, rule, 2),
        refused(384, 385)
    );
    assert_eq!(verify(ballot, &context, rule, 3), refused(544, 384));
    assert_eq!(
        verify(ballot, &context, ChoiceRule::Any, 2),
        refused(352, 384)
    );
    for found in [0, 22, usize::MAX] {
        let refused = Err(BallotProofError::Options { found });
        assert_eq!(verify(ballot, &context, rule, found), refused);
    }
    for found in [0, 22] {
        let refused = Err(EncryptBallotError::Options { found });
        assert_eq!(
            EncryptedBallot::encrypt(&context, rule, &vec![true; found]),
            refused
        );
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
    assert_eq!(
        ballot.code(),
        "ba78-16bf-8f01-cfea-4141-40de-5dae-2223-b003-61a3"
    );
    assert_eq!(ballot.short_code(), "ba78-16bf-8f01-cfea-4141");
}
