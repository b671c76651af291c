//! Bundles that are verified in many batches.

use std::sync::Arc;
use std::thread::available_parallelism;

use aegis_crypto::{Fingerprint, Signatures, VerifiedSignatures};

use super::*;

fn name(number: u32) -> String {
    format!("voter-{number:07}")
}

fn key(number: u32) -> SecretKey {
    SecretKey::from_seed(Digest::of(number.to_be_bytes()).as_bytes())
}

/// Skips the verification of signatures that this test has created.
struct KnownSignatures;

impl VerifiedSignatures for KnownSignatures {
    fn is_verified(&self, _: &Fingerprint) -> bool {
        true
    }

    fn remember(&self, _: Fingerprint) {}
}

/// A valid bundle of a vote in which everybody takes part, and every third voter is against.
fn large(voters: u32) -> Bundle {
    let genesis = genesis(4);
    let electorate: Vec<_> = (0..voters)
        .map(|number| BundleElector {
            id: name(number).parse().unwrap(),
            power_ppb: Ppb::ONE.0,
            credits: CREDITS,
            delegate: None,
            ignored_delegate: None,
        })
        .collect();
    let mut terms = terms(&genesis, frozen(1));
    made::freeze(&mut terms, &electorate, DOCUMENT);
    let electors = electorate.iter().map(BundleElector::elector);
    let recount = Recount::new(terms.clone(), electors).unwrap();
    let mut recount = recount.with_signatures(Signatures::of(Arc::new(KnownSignatures)));
    let digest = terms.frozen.voting_digest;
    let make = |number| {
        let (name, key) = (name(number), key(number));
        let choice = [Choice::For, Choice::For, Choice::Against][number as usize % 3];
        let claims = vote(&genesis, digest, name.clone(), choice);
        BundleBallot {
            jws: jws::sign(Typ::VOTE, &key, &claims).unwrap(),
            key: attested(&genesis, name, &key, 1),
            justification: None,
        }
    };
    let cores = u32::try_from(available_parallelism().unwrap().get()).unwrap();
    let share = voters.div_ceil(cores);
    let ballots = thread::scope(|scope| {
        let parts = (0..cores).map(|core| {
            let numbers = core * share..voters.min((core + 1) * share);
            scope.spawn(move || numbers.map(make).collect::<Vec<_>>())
        });
        let parts: Vec<_> = parts.collect();
        let parts = parts.into_iter().map(|part| part.join().unwrap());
        parts.flatten().collect::<Vec<_>>()
    });
    for ballot in &ballots {
        let signed = SignedBallot::parse(&ballot.jws).unwrap();
        let key = ballot.key.public_key.public_key();
        recount.add(&signed, key).unwrap();
    }
    let recounted = recount.finish(&[]);
    let none = Hasher::tagged("aegis/evidence/1").finish();
    Bundle { electorate, ballots, ..approved(&genesis, &terms, &recounted, none) }
}

#[test]
fn the_first_faulty_ballot_is_reported() {
    let mut bundle = large(1_000);
    let (exit, out, err) = verify(&text(&bundle));
    assert_eq!((exit, err.as_str()), (Exit::Done, ""), "{out}");
    assert!(out.contains("ok   ballots: 1000 signatures are valid"), "{out}");
    // Each case alters an earlier ballot than the cases before it. Some faults are found when a ballot is prepared,
    // others when it is counted.
    type Altered = fn(&mut Bundle);
    let cases: [(&str, Altered); 6] = [
        ("ballot 961 of the bundle is malformed", |_| {}),
        ("the key of voter-0000958 is not shown", |bundle| {
            bundle.ballots[958].key.attestation = None;
        }),
        ("voter-0000000 has a ballot already", |bundle| {
            bundle.ballots[957] = bundle.ballots[0].clone();
        }),
        ("ballot 601 does not count", |bundle| {
            bundle.ballots[600].jws.push('.');
        }),
        ("ballot 599 does not count", |bundle| {
            let (_, other) = bundle.ballots[5].jws.rsplit_once('.').unwrap();
            let (signed, _) = bundle.ballots[598].jws.rsplit_once('.').unwrap();
            bundle.ballots[598].jws = format!("{signed}.{other}");
        }),
        ("the justification of ballot 1 has", |bundle| {
            bundle.ballots[0].justification = Some("thirst".into());
        }),
    ];
    for (expected, alter) in cases {
        alter(&mut bundle);
        // Ballot 961 is always broken. Still, the earliest faulty ballot must be reported.
        let no_text = format!("{:?}", bundle.ballots[960].jws);
        let (exit, out, err) = verify(&text(&bundle).replace(&no_text, "7"));
        assert_eq!(exit, Exit::Negative, "{out}");
        assert!(out.ends_with("FAIL ballots\n"), "{out}");
        assert!(err.contains(expected), "{expected}: {err}");
    }
}
