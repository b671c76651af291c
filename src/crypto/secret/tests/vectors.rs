//! The test vectors in `tests/data/secret-ballots.json`, which the clients in JavaScript and Python read too.

use std::fs;

use curve25519_dalek::constants::RISTRETTO_BASEPOINT_COMPRESSED;
use serde_json::{Value, json};

use super::ballots::{encrypt_altered, encrypt_numbers, group_order, plus};
use super::*;
use crate::secret::encoding::Point;

/// With AEGIS_UPDATE=1, this writes the file anew.
#[test]
fn the_vectors_are_reproduced() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/data/secret-ballots.json");
    let vectors = vectors();
    if std::env::var_os("AEGIS_UPDATE").is_some() {
        fs::write(file, serde_json::to_string_pretty(&vectors).unwrap() + "\n").unwrap();
    }
    let expected: Value = serde_json::from_str(&fs::read_to_string(file).unwrap()).unwrap();
    assert!(expected == vectors, "the format of secret ballots has changed");
}

fn vectors() -> Value {
    let seats = Seats::new(4);
    let deals = seats.deals();
    let record = KeyRecord::from_deals(&seats.setup, &deals).unwrap();
    let ballots = ballots(record.key());
    json!({
        "points": points(),
        "invalid_ballots": invalid_ballots(record.key()),
        "decryption": decryption(&record, &seats.shares(&deals), &ballots),
        "ballots": ballots,
        "seeded": seeded(record.key(), ChoiceRule::ExactlyOne, &[false, true, false]),
        "with_limit": {
            "ballots": limited_ballots(record.key()),
            "invalid_ballots": invalid_limited_ballots(record.key()),
            "seeded": seeded(record.key(), ChoiceRule::AtMost(2), &[true, false, true]),
        },
        "with_abstention": with_abstention(record.key()),
    })
}

/// Which texts of 32 bytes are the encoding of a point.
fn points() -> Vec<Value> {
    let bytes = |first, others, last| {
        let mut encoding = [others; 32];
        (encoding[0], encoding[31]) = (first, last);
        encoding
    };
    let small = (0..32).map(|first| bytes(first, 0, 0));
    // 2^255 - 19 is the modulus of the coordinates.
    let around_modulus = (0xea..=0xf0).map(|first| bytes(first, 0xff, 0x7f));
    let high_bit = [0, 2, 4].map(|first| bytes(first, 0, 0x80));
    small
        .chain(around_modulus)
        .chain(high_bit)
        .map(|encoding| {
            let valid = Point::from_bytes(&encoding).is_some();
            json!({ "encoding": hex::encode(encoding), "valid": valid })
        })
        .collect()
}

fn described(context: &BallotContext<'_>, rule: ChoiceRule, ballot: &[u8]) -> Value {
    json!({
        "context": {
            "cluster": context.cluster,
            "proposal": context.proposal.to_string(),
            "voting_digest": context.voting_digest,
            "round": context.round,
            "voter": context.voter,
            "key": context.key,
        },
        "rule": match rule {
            ChoiceRule::ExactlyOne => json!("exactly_one"),
            ChoiceRule::Any => json!("any"),
            ChoiceRule::AtMost(limit) => json!({ "at_most": limit }),
            ChoiceRule::SomeOrNone(limit) => json!({ "some_or_none": limit }),
        },
        "ballot": hex::encode(ballot),
    })
}

fn ballots(key: JointKey) -> Vec<Value> {
    let ada = context(key, "ada");
    let extreme = BallotContext { proposal: u64::MAX, round: u32::MAX, voter: "zoë-☃", ..ada };
    let mut many = vec![false; OPTIONS_MAX];
    many[20] = true;
    let ballots: [(_, _, &[bool]); 8] = [
        (ada, ChoiceRule::ExactlyOne, &[true, false, false]),
        (context(key, "bob"), ChoiceRule::ExactlyOne, &[true, false, false]),
        (context(key, "carol"), ChoiceRule::ExactlyOne, &[false, false, true]),
        (ada, ChoiceRule::ExactlyOne, &many),
        (ada, ChoiceRule::Any, &[true, false, true]),
        (ada, ChoiceRule::Any, &[false, false]),
        (ada, ChoiceRule::Any, &[true]),
        (extreme, ChoiceRule::ExactlyOne, &[false, true]),
    ];
    valid(&ballots, 0)
}

fn limited_ballots(key: JointKey) -> Vec<Value> {
    let ada = context(key, "ada");
    let three_of_seven = [true, false, false, true, false, true, false];
    let ballots: [(_, _, &[bool]); 5] = [
        (ada, ChoiceRule::AtMost(3), &three_of_seven),
        (ada, ChoiceRule::AtMost(2), &[false, true, false]),
        (ada, ChoiceRule::AtMost(2), &[false, false, false]),
        (ada, ChoiceRule::AtMost(1), &[false, true]),
        (ada, ChoiceRule::AtMost(2), &[true, true]),
    ];
    valid(&ballots, 100_000)
}

fn with_abstention(key: JointKey) -> Value {
    let (ada, [one, two, three]) = (context(key, "ada"), [1, 2, 3].map(ChoiceRule::SomeOrNone));
    let ballots: [(_, _, &[bool]); 4] = [
        (ada, three, &[true, true, true, false]),
        (ada, three, &[false, false, false, true]),
        (ada, two, &[false, true, false, false]),
        (ada, one, &[false, true]),
    ];
    let mut random = Pseudorandom(400_000);
    let invalid_ballots = [
        ("it neither chooses nor abstains", [0, 0, 0, 0]),
        ("it chooses and abstains", [1, 0, 0, 1]),
        ("it encrypts one choice too many", [1, 1, 1, 0]),
    ]
    .map(|(reason, numbers)| invalid(reason, &ada, two, 4, &encrypt_numbers(&ada, two, &numbers, &mut random)));
    json!({
        "ballots": valid(&ballots, 300_000),
        "invalid_ballots": invalid_ballots,
        "seeded": seeded(key, two, &[false, false, true]),
    })
}

/// Describes valid ballots, with the random scalars that were used.
fn valid(ballots: &[(BallotContext<'_>, ChoiceRule, &[bool])], mut seed: u64) -> Vec<Value> {
    ballots
        .iter()
        .map(|(context, rule, choices)| {
            seed += 1_000;
            let mut random = Recorded(Pseudorandom(seed), vec![]);
            let ballot = EncryptedBallot::encrypt_with(context, *rule, choices, &mut random);
            let ballot = ballot.unwrap();
            let verified = EncryptedBallot::verify(ballot.as_bytes(), context, *rule, choices.len());
            assert!(verified.is_ok());
            let mut vector = described(context, *rule, ballot.as_bytes());
            vector["context_digest"] = json!(context.digest());
            vector["choices"] = json!(choices);
            vector["random"] = json!(random.1);
            vector
        })
        .collect()
}

/// A ballot whose random scalars follow from a seed.
fn seeded(key: JointKey, rule: ChoiceRule, choices: &[bool]) -> Value {
    let context = context(key, "ada");
    let seed = "0001-0203-0405-0607-0809-0a0b-0c0d-0e0f";
    let ballot = EncryptedBallot::from_seed(&context, rule, choices, &seed.parse().unwrap());
    let ballot = ballot.unwrap();
    let mut vector = described(&context, rule, ballot.as_bytes());
    vector["choices"] = json!(choices);
    vector["seed"] = json!(seed);
    vector["code"] = json!(ballot.code());
    vector
}

/// Remembers the scalars in hexadecimal digits.
struct Recorded(Pseudorandom, Vec<String>);

impl ScalarSource for Recorded {
    fn scalar(&mut self) -> Result<Scalar, RandomError> {
        let scalar = self.0.scalar()?;
        self.1.push(hex::encode(scalar.to_bytes()));
        Ok(scalar)
    }
}

fn invalid_ballots(key: JointKey) -> Vec<Value> {
    let ada = context(key, "ada");
    let one = ChoiceRule::ExactlyOne;
    let other_key = JointKey::from_bytes(&RISTRETTO_BASEPOINT_COMPRESSED.to_bytes());
    let mut random = Pseudorandom(0);
    let valid = encrypt_numbers(&ada, one, &[1, 0], &mut random);
    let second = encrypt_numbers(&ada, one, &[1, 0], &mut random);

    let copies = [
        ("another cluster", BallotContext { cluster: Digest::ZERO, ..ada }),
        ("another proposal", BallotContext { proposal: 8, ..ada }),
        ("another voting digest", BallotContext { voting_digest: Digest::ZERO, ..ada }),
        ("another round", BallotContext { round: 2, ..ada }),
        ("another voter", BallotContext { voter: "mallory", ..ada }),
        ("another key", BallotContext { key: other_key.unwrap(), ..ada }),
    ];
    let copies = copies.map(|(of, context)| (format!("a copy for {of}"), context, one, 2, valid.clone()));

    let numbers: [(_, _, &[i8]); 7] = [
        ("no option", one, &[0, 0]),
        ("both options", one, &[1, 1]),
        ("two votes for one option and minus one for the other", one, &[2, -1]),
        ("three votes and minus one", ChoiceRule::Any, &[3, -1]),
        ("two votes for one option", ChoiceRule::Any, &[2, 0]),
        ("a negative vote", ChoiceRule::Any, &[0, -1]),
        ("two votes for the only option", one, &[2]),
    ];
    let numbers = numbers.map(|(what, rule, numbers)| {
        let ballot = encrypt_numbers(&ada, rule, numbers, &mut random);
        (format!("it encrypts {what}"), ada, rule, numbers.len(), ballot)
    });

    let mut altered = |what: &str, alter: &dyn Fn(&mut [u8])| {
        let ballot = encrypt_altered(&ada, one, &[1, 0], &mut random, alter);
        (what.to_owned(), ada, one, 2, ballot)
    };
    let encodings = [
        altered("a point with the highest bit", &|bytes| bytes[31] |= 0x80),
        altered("a negative point", &|bytes| {
            // The modulus minus the number: its complement, minus 18.
            let mut minus_18 = [0xff; 32];
            minus_18[0] = 0xee;
            let (point, _) = bytes.split_first_chunk_mut::<32>().unwrap();
            let mut complement = point.map(|byte| !byte);
            complement[31] &= 0x7f;
            *point = plus(&complement, &minus_18);
        }),
    ];

    let replaced = |what: &str, alter: &dyn Fn(&mut Vec<u8>)| {
        let mut ballot = valid.clone();
        alter(&mut ballot);
        (what.to_owned(), ada, one, 2, ballot)
    };
    let add_order = |ballot: &mut Vec<u8>, number: usize| {
        let (numbers, _) = ballot.as_chunks_mut::<32>();
        numbers[number] = plus(&numbers[number], &group_order());
    };
    let others = [
        replaced("a ciphertext of another ballot", &|ballot| {
            ballot[..64].copy_from_slice(&second[..64]);
        }),
        replaced("options that have changed places", &|ballot| {
            ballot[..128].rotate_left(64);
            ballot[160..352].rotate_left(96);
        }),
        replaced("a challenge above the group order", &|ballot| add_order(ballot, 4)),
        replaced("a response above the group order", &|ballot| add_order(ballot, 6)),
        replaced("a last response above the group order", &|ballot| add_order(ballot, 11)),
        replaced("a byte too much", &|ballot| ballot.push(0)),
        replaced("a byte too few", &|ballot| ballot.truncate(383)),
        replaced("no proof that one option is chosen", &|ballot| ballot.truncate(352)),
        replaced("no bytes", &|ballot| ballot.clear()),
    ];
    copies
        .into_iter()
        .chain(numbers)
        .chain(encodings)
        .chain(others)
        .map(|(reason, context, rule, options, ballot)| invalid(&reason, &context, rule, options, &ballot))
        .collect()
}

fn invalid_limited_ballots(key: JointKey) -> Vec<Value> {
    let ada = context(key, "ada");
    let two = ChoiceRule::AtMost(2);
    let mut random = Pseudorandom(200_000);
    let mut encrypt = |rule, numbers: [i8; 4]| encrypt_numbers(&ada, rule, &numbers, &mut random);
    let mut mixed = encrypt(two, [1, 1, 0, 0]);
    mixed[672..].copy_from_slice(&encrypt(two, [1, 1, 0, 0])[672..]);
    let mut above_order = encrypt(two, [1, 0, 0, 0]);
    let (numbers, _) = above_order.as_chunks_mut::<32>();
    numbers[21] = plus(&numbers[21], &group_order());
    [
        ("it encrypts one choice too many", encrypt(two, [1, 1, 1, 0])),
        ("it encrypts two votes for one option", encrypt(two, [2, 0, 0, 0])),
        ("it encrypts three choices and a negative vote", encrypt(two, [1, 1, 1, -1])),
        ("a proof for a higher limit", encrypt(ChoiceRule::AtMost(3), [1, 0, 0, 0])),
        ("no proof of the limit", encrypt(ChoiceRule::Any, [1, 0, 0, 0])),
        ("the proof of the limit from another ballot", mixed),
        ("a challenge of the sum above the group order", above_order),
    ]
    .map(|(reason, ballot)| invalid(reason, &ada, two, 4, &ballot))
    .into()
}

fn invalid(reason: &str, context: &BallotContext<'_>, rule: ChoiceRule, options: usize, ballot: &[u8]) -> Value {
    let verified = EncryptedBallot::verify(ballot, context, rule, options);
    assert!(verified.is_err(), "{reason}");
    let mut vector = described(context, rule, ballot);
    vector["options"] = json!(options);
    vector["reason"] = json!(reason);
    vector
}

/// The decryption of the first three valid ballots by a committee of four.
fn decryption(record: &KeyRecord, shares: &[KeyShare], ballots: &[Value]) -> Value {
    let mut sums = Ciphertexts::zero(3);
    for (ballot, voter) in ballots.iter().zip(["ada", "bob", "carol"]) {
        let ballot = hex::decode(ballot["ballot"].as_str().unwrap()).unwrap();
        let context = context(record.key(), voter);
        let ballot = EncryptedBallot::verify(&ballot, &context, ChoiceRule::ExactlyOne, 3);
        sums.add(&ballot.unwrap()).unwrap();
    }
    let vote = Digest::of("a vote");
    let partial = |share: &KeyShare, context| {
        let mut random = Pseudorandom(share.seat().0.into());
        PartialDecryption::new_with(share, &sums, context, &mut random).unwrap()
    };
    let valid: Vec<PartialDecryption> = shares.iter().map(|share| partial(share, &vote)).collect();
    let invalid = partial(&shares[0], &Digest::of("another vote"));
    assert!(valid.iter().all(|partial| partial.verify(record, &sums, &vote).is_ok()));
    assert!(invalid.verify(record, &sums, &vote).is_err());
    let decrypted = record.combine(&sums, &valid).unwrap();
    let counts: Vec<Option<u64>> = decrypted.iter().map(|sum| sum.count(3)).collect();
    assert_eq!(counts, [Some(2), Some(0), Some(1)]);
    json!({
        "key": record,
        "context": vote,
        "sums": sums,
        "partial_decryptions": valid,
        "invalid_partial_decryption": invalid,
        "counts": counts,
    })
}
