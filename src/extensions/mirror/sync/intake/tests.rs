use std::io::Cursor;

use aegis_verify::{BundleFile, Check, Checks, Pin};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::*;

const BUNDLES: [&str; 6] = [
    include_str!("../../../../../tests/data/released/7496736/ranked.bundle"),
    include_str!("../../../../../tests/data/released/9009866/approved.bundle"),
    include_str!("../../../../../tests/data/released/9009866/secret.bundle"),
    include_str!("../../../../../tests/data/released/f2c475c/seats.bundle"),
    include_str!("../../../../../tests/data/released/f2c475c/secret-seats.bundle"),
    include_str!("../../../../../tests/data/released/f2c475c/threshold.bundle"),
];
const UNSIGNED: &str = "unsigned-text";
const LIMITS: IntakeLimits = IntakeLimits { bytes_max: 1 << 30, evidence_bytes_max: 1 << 16 };

/// Copies what a sender has made of a bundle.
fn copy(honest: &str, mut sent: impl Read, limits: IntakeLimits) -> Result<String, IntakeError> {
    let honest = Bundle::parse(honest.as_bytes()).unwrap();
    let envelope = honest.certificate;
    let certificate = StoredCertificate { statement: unverified_statement(envelope.as_bytes()).unwrap(), envelope };
    let mut written = Vec::new();
    copy_bundle(&mut sent, &mut written, &certificate, limits)?;
    Ok(String::from_utf8(written).unwrap() + &tail(&honest.committee_changes, None))
}

fn is_proven(bundle: &str) -> bool {
    let mut report: Vec<Check> = Vec::new();
    let checks = &mut Checks::new(&mut report);
    let proven = BundleFile::open(checks, Cursor::new(bundle.to_owned())).and_then(|bundle| {
        let genesis = bundle.genesis(checks, Pin::None)?;
        bundle.recount(checks, &genesis, Vec::new())?.check_log(checks)
    });
    proven.is_ok()
}

#[test]
fn a_copy_is_the_same_whatever_a_sender_adds_to_a_valid_bundle() {
    for honest in BUNDLES {
        let copied = copy(honest, honest.as_bytes(), LIMITS).unwrap();
        assert!(is_proven(&copied));
        assert_eq!(copy(honest, copied.as_bytes(), LIMITS).unwrap(), copied);

        let mut sent: Value = serde_json::from_str(honest).unwrap();
        sent["checkpoint_missing"] = UNSIGNED.into();
        sent["checkpoint"] = json!({"note": UNSIGNED, "proof": []});
        sent["committee_changes"] = json!([UNSIGNED]);
        sent["ballots"][0]["justification"] = UNSIGNED.into();
        sent["evidence"] = json!([{
            "kind": "lockstep", "agent": "a1", "round": "1", "ballot": "1", "excludes": false, "figure": "1",
            "other": UNSIGNED, "time_ms": "1",
        }]);
        let sent = serde_json::to_string_pretty(&sent).unwrap();
        let again = copy(honest, sent.as_bytes(), LIMITS).unwrap();
        let parsed = |text: &str| Bundle::parse(text.as_bytes()).unwrap();
        assert_eq!(parsed(&again), parsed(&copied));
        assert_eq!(again.len(), copied.len());
    }
}

/// A text that never ends.
struct Endless(Cursor<String>);

impl Read for Endless {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.0.position() == self.0.get_ref().len() as u64 {
            self.0.set_position(0);
        }
        self.0.read(buffer)
    }
}

#[test]
fn an_endless_bundle_is_refused_early() {
    let honest = BUNDLES[1];
    let ballot = json(&Bundle::parse(honest.as_bytes()).unwrap().ballots[0]) + ",";
    let evidence =
        r#"{"kind":"analysed","agent":"a","round":"1","ballot":"1","excludes":false,"figure":"1","time_ms":"1"},"#;
    for (beginning, repeated, expected) in [
        (r#"{"ballots":["#, ballot.as_str(), "more items than its certificate"),
        (r#"{"electorate":["#, r#"{"id":"a","power_ppb":"1","credits":"1"},"#, "more items"),
        (r#"{"ballots":[{"jws":""#, "aaaaaaaa", "a part of it is too long"),
        (r#"{"document":""#, "aaaaaaaa", "a part of it is too long"),
        ("{", r#""ballots":[],"#, "duplicate field"),
        (r#"{"evidence":["#, evidence, "over the limit"),
    ] {
        let sent = beginning.as_bytes().chain(Endless(Cursor::new(repeated.repeat(100))));
        let error = copy(honest, sent, LIMITS).unwrap_err().to_string();
        assert!(error.contains(expected), "{beginning}: {error}");
    }
}

#[test]
fn the_reasons_for_a_refusal_are_told_apart() {
    let (honest, other) = (BUNDLES[1], BUNDLES[2]);
    let limit = |bytes_max: usize| IntakeLimits { bytes_max: bytes_max as u64, ..LIMITS };
    assert!(copy(honest, honest.as_bytes(), limit(honest.len())).is_ok());
    let refused = copy(honest, honest.as_bytes(), limit(honest.len() - 1));
    assert!(matches!(refused, Err(IntakeError::TooLarge)), "{refused:?}");
    let refused = copy(honest, other.as_bytes(), LIMITS);
    assert!(matches!(refused, Err(IntakeError::OtherClosing(_))), "{refused:?}");
    let refused = copy(honest, &honest.as_bytes()[..100], LIMITS);
    assert!(matches!(refused, Err(IntakeError::Malformed(_))), "{refused:?}");
}

/// The JSON pointers of all values in a value.
fn pointers(value: &Value, at: &str) -> Vec<String> {
    let inner: Vec<(String, &Value)> = match value {
        Value::Object(fields) => fields.iter().map(|(name, it)| (name.clone(), it)).collect(),
        Value::Array(items) => (0_u32..).map(|it| it.to_string()).zip(items).collect(),
        _ => Vec::new(),
    };
    let inner = inner.into_iter().flat_map(|(name, it)| pointers(it, &format!("{at}/{name}")));
    inner.chain([at.to_owned()]).collect()
}

#[test]
fn no_place_in_a_bundle_carries_a_text_past_the_recount() {
    for honest in &BUNDLES[1..] {
        let bundle: Value = serde_json::from_str(honest).unwrap();
        // Further items of a list are like the first.
        let is_first = |it: &String| !it.split('/').any(|part| part.parse().is_ok_and(|it: u32| it > 0));
        for pointer in pointers(&bundle, "").into_iter().filter(is_first) {
            let mut sent = bundle.clone();
            match sent.pointer_mut(&pointer).unwrap() {
                Value::Object(fields) => drop(fields.insert(UNSIGNED.to_owned(), json!(0))),
                Value::Array(items) => items.push(UNSIGNED.into()),
                Value::String(text) => text.push_str(UNSIGNED),
                other => *other = UNSIGNED.into(),
            }
            if let Ok(copied) = copy(honest, sent.to_string().as_bytes(), LIMITS) {
                assert!(!copied.contains(UNSIGNED) || !is_proven(&copied), "{pointer}");
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(44), ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_bundle_is_refused_or_copied_as_a_bundle(
        honest in proptest::sample::select(&BUNDLES[..]),
        at: proptest::sample::Index,
        removed in 0..40_usize,
        inserted in "[\\[\\]{}\",:\\\\ 0-9a-f]{0,6}",
    ) {
        let mut sent = honest.as_bytes().to_vec();
        let at = at.index(sent.len());
        sent.splice(at..sent.len().min(at + removed), inserted.bytes());
        if let Ok(copied) = copy(honest, &sent[..], LIMITS) {
            prop_assert!(serde_json::from_str::<Value>(&copied).unwrap().is_object());
            prop_assert!(copied.len() < sent.len() + 200);
        }
    }
}
