use proptest::prelude::*;
use serde_json::{Value, json};

use super::*;
use crate::claims::VoteClaims;
use crate::digest::Digest;

const MAX_LEN: usize = 4_096;

/// A vote signed with Python's `cryptography` and the key whose seed is 00 01 02 .. 1f.
const PYTHON: &str = "eyJhbGciOiJFZERTQSIsImtpZCI6IjFJRzJ0TUg3SjJ3Ykpabk9mOExKelFpdEtmN0xNdm9BRW\
    xzdURNVk01NFkiLCJ0eXAiOiJhZWdpcy12b3RlK2p3cyJ9.eyJhdWQiOiIxNjRjZjFjYTgzOTE1MzJlNGYyMzljNTU2Yz\
    BjMTk1ODlhZTg4NzdjYjI1ZWNmYWYwYjMxMGM2YzM3MTNiYTFmIiwicHJvcG9zYWwiOiJwcm9wXzEyMzQ1IiwiZGlnZXN\
    0IjoiODJlMzFkNTAyMGE4ODkwM2FhOWM1YTZiZmY1YzA3OGVjM2QwZWI4OTQ2YzA0ZTBiYTE3YjgxNmYzMTFlYjYzMyIs\
    InJvdW5kIjoxLCJzdWIiOiJhZ2VudC03IiwiY2hvaWNlIjoiZm9yIiwiY29uZmlkZW5jZSI6IjAuOSIsImp0aSI6IjBiN\
    2UyYTNjIiwiaWF0IjoxODAwMDAwMDAwfQ.YdHeT9oHetfisKPmCMBus52xcZVJOuCLGcd1E3AUxbkPyRNPVKjY5yo3m6m\
    hKneljpEd2FNalV-hgzZxGdb0Cg";

fn key() -> SecretKey {
    SecretKey::from_seed(&std::array::from_fn(|index| u8::try_from(index).unwrap()))
}

fn other_key() -> SecretKey {
    SecretKey::from_seed(&[7; 32])
}

fn vote() -> VoteClaims {
    VoteClaims {
        aud: Digest::of("cluster"),
        sub: "agent-7".to_owned(),
        proposal: "prop_12345".to_owned(),
        digest: Digest::of("voting"),
        round: 1,
        said: "for".into(),
        confidence: "0.9".to_owned(),
        justification_sha256: None,
        jti: "0b7e2a3c".to_owned(),
        iat: 1_800_000_000,
        exp: None,
        seq: None,
    }
}

fn parse(compact: &str) -> Result<Jws<'_>, JwsError> {
    Jws::parse(compact, Typ::VOTE, MAX_LEN)
}

fn encode(bytes: impl AsRef<[u8]>) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Builds a validly signed statement with any header.
fn signed(header: impl AsRef<[u8]>) -> String {
    let compact = format!("{}.{}", encode(header), encode("{}"));
    let signature = key().sign(compact.as_bytes());
    format!("{compact}.{}", encode(signature))
}

/// Returns the error for a validly signed statement with this header.
fn refused(header: impl AsRef<[u8]>) -> JwsError {
    parse(&signed(header)).unwrap_err()
}

/// Returns a valid header, which tests then modify.
fn header() -> Value {
    json!({"alg": "EdDSA", "typ": "aegis-vote+jws", "kid": key().public().kid()})
}

fn header_with(member: &str, value: Value) -> String {
    let mut header = header();
    header[member] = value;
    header.to_string()
}

fn header_without(member: &str) -> String {
    let mut header = header();
    header.as_object_mut().unwrap().remove(member);
    header.to_string()
}

#[test]
fn a_signed_statement_verifies() {
    let compact = sign(Typ::VOTE, &key(), &vote()).unwrap();
    let statement = parse(&compact).unwrap();
    assert_eq!(statement.compact(), compact);
    assert_eq!(*statement.kid(), key().public().kid());
    assert_eq!(statement.claims(), Ok(vote()));
    assert_eq!(statement.verify(&key().public()), Ok(()));
}

#[test]
fn another_implementation_gives_the_same_result() {
    let statement = parse(PYTHON).unwrap();
    assert_eq!(statement.claims(), Ok(vote()));
    assert_eq!(statement.verify(&key().public()), Ok(()));
    // Ed25519 is deterministic, so the same bytes get the same signature.
    let (signed, signature) = PYTHON.rsplit_once('.').unwrap();
    assert_eq!(encode(key().sign(signed.as_bytes())), signature);
}

/// The example of RFC 8037, appendices A.4 and A.5. Its header has neither `typ` nor `kid`, so it is not a valid
/// statement here, but its signature is valid.
#[test]
fn the_signature_of_the_rfc_8037_example_is_valid() {
    let compact = "eyJhbGciOiJFZERTQSJ9.RXhhbXBsZSBvZiBFZDI1NTE5IHNpZ25pbmc.\
        hgyY0il_MGCjP0JzlnLWG1PPOt7-09PGcvMg3AIbQR6dWbhijcNR4ki4iylGjg5BhVsPt9g7sVvpAr_MuM0KAg";
    let seed = URL_SAFE_NO_PAD.decode("nWGxne_9WmC6hEr0kuwsxERJxWl7MmkZcDusAxyuf2A").unwrap();
    let key = SecretKey::from_seed(&seed.try_into().unwrap());
    let (signed, signature) = compact.rsplit_once('.').unwrap();
    assert_eq!(encode(key.sign(signed.as_bytes())), signature);
    let signature = decode_signature(signature).unwrap();
    assert_eq!(key.public().verify(signed.as_bytes(), &signature), Ok(()));
    assert_eq!(parse(compact).unwrap_err(), JwsError::MissingMember { member: "typ".into() });
}

#[test]
fn both_names_of_the_algorithm_are_accepted() {
    for alg in ["EdDSA", "Ed25519"] {
        let compact = signed(header_with("alg", json!(alg)));
        assert_eq!(parse(&compact).unwrap().verify(&key().public()), Ok(()));
    }
}

mod header_refusals {
    use super::*;

    #[test]
    fn an_unsigned_statement_is_refused() {
        for alg in ["none", "None", "nOnE"] {
            assert_eq!(refused(header_with("alg", json!(alg))), JwsError::AlgorithmNone);
        }
        // This is the form that RFC 7519 defines for unsecured tokens.
        let unsecured = format!("{}.{}.", encode(header_with("alg", json!("none"))), encode("{}"));
        assert_eq!(parse(&unsecured).unwrap_err(), JwsError::AlgorithmNone);
    }

    #[test]
    fn another_signature_algorithm_is_refused() {
        for alg in ["HS256", "ES256", "RS256", "Ed448", "eddsa", "EdDSA ", ""] {
            assert_eq!(refused(header_with("alg", json!(alg))), JwsError::Algorithm { found: alg.to_owned() });
        }
    }

    #[test]
    fn a_header_with_critical_extensions_is_refused() {
        assert_eq!(refused(header_with("crit", json!(["b64"]))), JwsError::Critical);
        assert_eq!(refused(header_with("crit", json!([]))), JwsError::Critical);
    }

    #[test]
    fn a_header_with_a_key_is_refused() {
        for member in ["jwk", "jku", "x5c", "x5u", "x5t", "x5t#S256"] {
            assert_eq!(refused(header_with(member, json!({}))), JwsError::EmbeddedKey { member: member.into() });
        }
    }

    #[test]
    fn a_header_with_an_unknown_member_is_refused() {
        for member in ["b64", "cty", "zip", "ALG", ""] {
            assert_eq!(
                refused(header_with(member, json!(false))),
                JwsError::UnknownMember { member: member.to_owned() }
            );
        }
    }

    #[test]
    fn a_statement_of_another_type_is_refused() {
        for typ in ["JWT", "aegis-registration+jws", "AEGIS-VOTE+JWS", "application/aegis-vote+jws", ""] {
            assert_eq!(
                refused(header_with("typ", json!(typ))),
                JwsError::Type { found: typ.to_owned(), expected: "aegis-vote+jws".into() }
            );
        }
        let proposal = sign(Typ::PROPOSAL, &key(), &json!({})).unwrap();
        assert!(Jws::parse(&proposal, Typ::PROPOSAL, MAX_LEN).is_ok());
        for typ in [Typ::VOTE, Typ::REGISTRATION, Typ::COMMAND] {
            assert!(matches!(Jws::parse(&proposal, typ, MAX_LEN), Err(JwsError::Type { .. })));
        }
    }

    #[test]
    fn a_kid_must_be_a_thumbprint() {
        for kid in ["", "alice", "../../etc/passwd"] {
            assert_eq!(refused(header_with("kid", json!(kid))), JwsError::KeyId { found: kid.to_owned() });
        }
        let JwsError::KeyId { found } = refused(header_with("kid", json!("k".repeat(1_000)))) else {
            panic!("a long kid is refused as a kid");
        };
        assert_eq!(found, "k".repeat(64));
    }

    #[test]
    fn a_header_with_a_repeated_member_is_refused() {
        for member in ["alg", "typ", "kid"] {
            let header = header().to_string();
            let again = format!(r#""{member}":{},"#, super::header()[member]);
            let twice = header.replacen('{', &format!("{{{again}"), 1);
            let member = member.into();
            assert_eq!(refused(twice), JwsError::DuplicateMember { member });
        }
        let escaped = header().to_string().replacen('{', r#"{"\u0061lg":"EdDSA","#, 1);
        assert_eq!(refused(escaped), JwsError::DuplicateMember { member: "alg".into() });
    }

    #[test]
    fn a_header_without_a_required_member_is_refused() {
        for member in ["alg", "typ", "kid"] {
            assert_eq!(refused(header_without(member)), JwsError::MissingMember { member: member.into() });
        }
    }

    #[test]
    fn header_members_must_be_strings() {
        for member in ["alg", "typ", "kid"] {
            for value in [json!(null), json!(1), json!(["EdDSA"]), json!({"a": {"b": 1}})] {
                assert_eq!(refused(header_with(member, value)), JwsError::MemberNotString { member: member.into() });
            }
        }
    }

    #[test]
    fn a_header_must_be_an_object() {
        for header in ["[]", "\"EdDSA\"", "1", "null", r#"["EdDSA","aegis-vote+jws"]"#] {
            assert_eq!(refused(header), JwsError::HeaderNotObject);
        }
    }

    #[test]
    fn a_header_must_be_json() {
        let mut cut = header().to_string();
        cut.pop();
        for header in ["", "{", "{}x", "{'alg':'EdDSA'}", &cut, &format!("{}{{}}", header())] {
            assert!(matches!(refused(header), JwsError::Header(_)), "{header}");
        }
    }

    #[test]
    fn a_header_must_be_utf8() {
        assert_eq!(refused(b"{\"alg\xFF\":1}"), JwsError::Header(JsonError::NotUtf8 { offset: 5 }));
    }
}

mod envelope_refusals {
    use super::*;

    #[test]
    fn the_length_of_a_statement_is_limited() {
        assert!(Jws::parse(PYTHON, Typ::VOTE, PYTHON.len()).is_ok());
        assert_eq!(
            Jws::parse(PYTHON, Typ::VOTE, PYTHON.len() - 1).unwrap_err(),
            JwsError::TooLong { found: PYTHON.len(), max: PYTHON.len() - 1 }
        );
    }

    #[test]
    fn a_statement_must_have_three_parts() {
        let (two, _) = PYTHON.rsplit_once('.').unwrap();
        for (compact, found) in
            [("", 1), ("a", 1), (two, 2), (&*format!("{PYTHON}."), 4), (&*format!(".{PYTHON}"), 4), ("a.b.c.d.e", 5)]
        {
            assert_eq!(parse(compact).unwrap_err(), JwsError::Parts { found }, "{compact}");
        }
    }

    #[test]
    fn each_part_must_be_base64url() {
        let spoilt = |index: usize, spoil: &dyn Fn(&str) -> String| {
            let mut parts: Vec<String> = PYTHON.split('.').map(str::to_owned).collect();
            parts[index] = spoil(&parts[index]);
            parse(&parts.join(".")).unwrap_err()
        };
        let parts = [StatementPart::Header, StatementPart::Payload, StatementPart::Signature];
        for (index, expected) in parts.into_iter().enumerate() {
            for wrong in ['+', '/', '=', ' ', '\n', 'é'] {
                // This function replaces characters instead of adding some, so the signature keeps its length. `é` has
                // two bytes.
                let spoil = |part: &str| {
                    let kept = &part[wrong.len_utf8()..];
                    format!("{wrong}{kept}")
                };
                let refusal = spoilt(index, &spoil);
                assert!(
                    matches!(refusal, JwsError::Base64 { part, .. } if part == expected),
                    "{expected} {wrong:?}: {refusal:?}"
                );
            }
        }
        for index in [0, 1] {
            for padding in ["=", "==", "\n"] {
                let refusal = spoilt(index, &|part| format!("{part}{padding}"));
                assert!(matches!(refusal, JwsError::Base64 { .. }), "{refusal:?}");
            }
        }
    }

    /// The last character of a part has bits after the end of the last byte. If they were ignored, a statement would
    /// have several encodings.
    #[test]
    fn a_part_with_trailing_bits_is_refused() {
        const ALPHABET: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        let mut spoilt_parts = 0;
        for blanks in ["", " ", "  "] {
            let header = format!("{}{blanks}", header());
            let payload = format!("{{}}{blanks}");
            let compact = format!("{}.{}", encode(header), encode(payload));
            let good = format!("{compact}.{}", encode(key().sign(compact.as_bytes())));
            assert!(parse(&good).is_ok());
            for (index, part) in good.split('.').enumerate() {
                if part.len() % 4 == 0 {
                    continue;
                }
                let (start, last) = part.split_at(part.len() - 1);
                let next = &ALPHABET[ALPHABET.find(last).unwrap() + 1..][..1];
                let mut parts: Vec<&str> = good.split('.').collect();
                let spoilt = format!("{start}{next}");
                parts[index] = &spoilt;
                match parse(&parts.join(".")) {
                    Err(JwsError::Base64 { source: Base64Error::TrailingBits, .. }) => spoilt_parts += 1,
                    other => panic!("{other:?}"),
                }
            }
        }
        // Only parts whose length is not a multiple of three bytes have such bits: two of the three headers, two of the
        // three payloads, and all three signatures.
        assert_eq!(spoilt_parts, 7);
    }

    #[test]
    fn a_signature_must_have_64_bytes() {
        let (signed, signature) = PYTHON.rsplit_once('.').unwrap();
        for signature in [&signature[2..], "", &format!("{signature}AA")] {
            assert_eq!(
                parse(&format!("{signed}.{signature}")).unwrap_err(),
                JwsError::SignatureLength { found: signature.len() }
            );
        }
    }
}

/// Replicas store these texts and must agree on them, so they must never change.
#[test]
fn each_refusal_has_its_own_text() {
    let claims = |payload: &str| {
        let header = encode(header().to_string());
        let compact = format!("{header}.{}.{}", encode(payload), "A".repeat(SIGNATURE_CHARS));
        parse(&compact).unwrap().claims::<VoteClaims>().unwrap_err()
    };
    let payload = |member: &str, value: Value| {
        let mut payload = serde_json::to_value(vote()).unwrap();
        payload[member] = value;
        payload.to_string()
    };
    // The text has control, combining and unassigned characters. Their `{:?}` output depends on the Unicode version of
    // the standard library.
    let odd = json!("a\u{300}\u{378}\n\"\u{1f600}");
    let odd_said = r#""a\u{300}\u{378}\u{a}\"\u{1f600}""#;
    let kid = key().public().kid();
    let cases = [
        (
            parse("a.b.c.d").unwrap_err(),
            "the statement has 4 parts instead of header, payload and signature".to_owned(),
        ),
        (
            parse("e30=.e30.").unwrap_err(),
            "the header is not base64url without padding: byte 3 is not one of A-Z a-z 0-9 - _".to_owned(),
        ),
        (
            parse("e30AA.e30.").unwrap_err(),
            "the header is not base64url without padding: no bytes take 5 characters".to_owned(),
        ),
        (
            parse("e31.e30.").unwrap_err(),
            "the header is not base64url without padding: the last character has bits beyond \
             the last byte"
                .to_owned(),
        ),
        (refused("{"), "the header is not JSON: line 1 column 2: expected a member's name or `}`".to_owned()),
        (refused(b"{\"\xFF"), "the header is not JSON: the JSON text is not UTF-8 at byte 2".to_owned()),
        (
            refused(r#"{"alg":"\x"}"#),
            "the header is not JSON: line 1 column 8 (/alg): expected a string with valid escapes".to_owned(),
        ),
        (refused("[]"), "the header is not an object".to_owned()),
        (refused(r#"{"alg":"EdDSA","alg":"EdDSA"}"#), "the header's \"alg\" occurs twice".to_owned()),
        (refused(header_without("typ")), "the header has no \"typ\"".to_owned()),
        (refused(header_with("kid", json!(1))), "the header's \"kid\" is not a string".to_owned()),
        (
            refused(header_with(odd.as_str().unwrap(), json!(1))),
            format!("the header has {odd_said}; it may have only alg, typ and kid"),
        ),
        (refused(header_with("crit", json!(1))), "the header has \"crit\", and no extension is understood".to_owned()),
        (
            refused(header_with("jwk", json!(1))),
            "the header has \"jwk\"; only a registered key counts, named by its kid".to_owned(),
        ),
        (
            refused(header_with("alg", json!("None"))),
            "the header's \"alg\" is \"none\"; a statement must be signed".to_owned(),
        ),
        (
            refused(header_with("alg", odd.clone())),
            format!("the header's \"alg\" is {odd_said}, neither \"EdDSA\" nor \"Ed25519\""),
        ),
        (
            refused(header_with("typ", odd.clone())),
            format!("the header's \"typ\" is {odd_said}, not \"aegis-vote+jws\""),
        ),
        (
            refused(header_with("kid", odd)),
            format!("the header's \"kid\" is {odd_said}, which is no RFC 7638 thumbprint"),
        ),
        (parse(&PYTHON[..PYTHON.len() - 1]).unwrap_err(), "the signature has 85 characters, not 86".to_owned()),
        (
            claims("1 1"),
            "the payload is refused: line 1 column 3: something follows the end of the document".to_owned(),
        ),
        (claims("[]"), "the payload is refused: line 1 column 1: expected an object, found an array".to_owned()),
        (claims("{}"), "the payload is refused: line 1 column 1: missing field `aud`".to_owned()),
        (
            claims(r#"{"extra":1}"#),
            "the payload is refused: line 1 column 10 (/extra): unknown field; the known ones are \
             `aud`, `sub`, `proposal`, `digest`, `round`, `choice`, \
             `approvals`, `ranking`, `allocation`, `confidence`, \
             `justification_sha256`, `jti`, `iat`, `exp`, `seq`"
                .to_owned(),
        ),
        (
            claims(&payload("aud", json!("x"))),
            "the payload is refused: line 1 column 8 (/aud): a SHA-256 digest has 64 hexadecimal \
             digits, not 1 bytes"
                .to_owned(),
        ),
        (
            claims(&payload("aud", json!("A".repeat(64)))),
            "the payload is refused: line 1 column 8 (/aud): byte 0 of a digest is not one of \
             0-9a-f"
                .to_owned(),
        ),
        (
            parse(PYTHON).unwrap().verify(&other_key().public()).unwrap_err(),
            format!("the header's \"kid\" is {kid}, but the signer's key is {}", other_key().public().kid()),
        ),
        (JwsError::BadSignature { kid }, format!("the signature does not verify with key {kid}")),
    ];
    for (refusal, words) in cases {
        assert_eq!(refusal.stable_text(), words);
    }
}

mod signature_refusals {
    use super::*;

    #[test]
    fn a_statement_does_not_verify_with_another_key() {
        assert_eq!(
            parse(PYTHON).unwrap().verify(&other_key().public()),
            Err(JwsError::OtherKey { found: key().public().kid(), expected: other_key().public().kid() })
        );
    }

    #[test]
    fn a_signature_by_another_key_than_the_kid_is_refused() {
        let header = header_with("kid", json!(other_key().public().kid()));
        let compact = signed(header);
        assert_eq!(
            parse(&compact).unwrap().verify(&other_key().public()),
            Err(JwsError::BadSignature { kid: other_key().public().kid() })
        );
    }

    #[test]
    fn a_signature_is_invalid_for_another_payload_or_header() {
        let bad = Err(JwsError::BadSignature { kid: key().public().kid() });
        let parts: Vec<&str> = PYTHON.split('.').collect();
        let against = VoteClaims { said: "against".into(), ..vote() };
        let payload = encode(serde_json::to_vec(&against).unwrap());
        let compact = [parts[0], &payload, parts[2]].join(".");
        assert_eq!(parse(&compact).unwrap().verify(&key().public()), bad);
        let header = encode(header_with("alg", json!("Ed25519")));
        let compact = [&header, parts[1], parts[2]].join(".");
        assert_eq!(parse(&compact).unwrap().verify(&key().public()), bad);
    }
}

mod claims_refusals {
    use super::*;

    fn refused(payload: impl AsRef<[u8]>) -> String {
        let header = encode(header().to_string());
        let compact = format!("{header}.{}.{}", encode(payload), "A".repeat(SIGNATURE_CHARS));
        let statement = parse(&compact).unwrap();
        match statement.claims::<VoteClaims>() {
            Err(JwsError::Claims(cause)) => cause.to_string(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_audience_may_be_an_array_with_one_string() {
        let with = |audience: Value| {
            let mut payload = serde_json::to_value(vote()).unwrap();
            payload["aud"] = audience;
            let signed = format!("{}.{}", encode(header().to_string()), encode(payload.to_string()));
            format!("{signed}.{}", encode(key().sign(signed.as_bytes())))
        };
        let one = with(json!([Digest::of("cluster")]));
        let statement = parse(&one).unwrap();
        statement.verify(&key().public()).unwrap();
        assert_eq!(statement.claims::<VoteClaims>(), Ok(vote()));
        assert!(statement.plain_claims::<VoteClaims>().is_err());
        for other in [json!([]), json!([[Digest::of("cluster")]]), json!(["a", "b"])] {
            let statement = with(other);
            let refusal = parse(&statement).unwrap().claims::<VoteClaims>().unwrap_err();
            assert!(refusal.stable_text().contains("(/aud"), "{refusal:?}");
        }
    }

    #[test]
    fn a_payload_must_be_strict_json() {
        let payload = serde_json::to_string(&vote()).unwrap();
        let twice = payload.replacen('{', r#"{"round":1,"#, 1);
        assert!(refused(twice).contains("occurs twice"));
        assert!(refused(format!("{payload} 1")).contains("follows the end"));
        let deep = format!("{}{}", "[".repeat(17), "]".repeat(17));
        assert!(refused(deep).contains("nested deeper"));
        assert!(refused("[]").contains("expected an object, found an array"));
        assert!(refused("").contains("expected a value"));
        assert!(refused(b"\xFF").contains("not UTF-8"));
    }
}

proptest! {
    #[test]
    fn signed_claims_are_read_back_unchanged(seed: [u8; 32], sub: String, choice: String, round: u32, iat: i64) {
        let key = SecretKey::from_seed(&seed);
        let claims = VoteClaims { sub, said: choice.as_str().into(), round, iat, ..vote() };
        let compact = sign(Typ::VOTE, &key, &claims).unwrap();
        let statement = Jws::parse(&compact, Typ::VOTE, usize::MAX).unwrap();
        prop_assert_eq!(statement.claims(), Ok(claims));
        prop_assert_eq!(statement.verify(&key.public()), Ok(()));
    }

    #[test]
    fn the_strict_parser_agrees_with_every_usual_header(at in 0..90_usize, removed in 0..2_usize, byte: Option<u8>) {
        let header = format!(r#"{{"alg":"EdDSA","kid":"{}","typ":"aegis-vote+jws"}}"#, key().public().kid());
        let mut header = header.into_bytes();
        prop_assert!(usual_header(&header, Typ::VOTE).is_some());
        header.splice(at..at + removed, byte);
        if let Some(kid) = usual_header(&header, Typ::VOTE) {
            prop_assert_eq!(parse_header(&header, Typ::VOTE), Ok(kid));
        }
    }

    /// A statement must be invalid after any byte has changed.
    #[test]
    fn a_changed_byte_is_rejected(position in 0..PYTHON.len(), byte in 0_u8..128) {
        let mut bytes = PYTHON.as_bytes().to_vec();
        prop_assume!(bytes[position] != byte);
        bytes[position] = byte;
        let compact = String::from_utf8(bytes).unwrap();
        let verdict = parse(&compact).and_then(|statement| statement.verify(&key().public()));
        prop_assert!(verdict.is_err());
    }

    #[test]
    fn random_text_never_panics(
        text: String, header: Vec<u8>, payload: Vec<u8>, signature: [u8; 32]
    ) {
        prop_assert!(parse(&text).is_err());
        let signature = [signature, signature].concat();
        let random = format!("{}.{}.{}", encode(header), encode(&payload), encode(&signature));
        prop_assert!(parse(&random).is_err());
        let random = format!(
            "{}.{}.{}",
            encode(super::tests::header().to_string()),
            encode(payload),
            encode(signature)
        );
        let statement = parse(&random).unwrap();
        prop_assert!(statement.claims::<VoteClaims>().is_err());
        prop_assert!(statement.verify(&key().public()).is_err());
    }
}
