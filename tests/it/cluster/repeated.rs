//! Long texts that repeat one thing. Every parser of outside input must refuse them quickly, with a recursion depth
//! that is bounded and a time that grows only with their length.

use std::time::{Duration, Instant};

use aegis_answers::bundle::Bundle;
use aegis_config::Config;
use aegis_crypto::certificate::PAYLOAD_TYPE;
use aegis_crypto::claims::{CommandClaims, VoteClaims};
use aegis_crypto::note::{CheckpointBody, Note};
use aegis_crypto::{Certificate, JsonLimits, Jws, Typ, canonicalize, from_slice_strict};
use aegis_ledger::{Answer, Document, Entry, Genesis, Statement};
use aegis_pbft::{Evidence, Frame};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};

/// A time limit that a linear parser keeps even while other tests run, and that a quadratic one exceeds.
const PATIENCE: Duration = Duration::from_secs(10);
const BYTES: usize = 256 << 10;

/// The beginnings of the test texts.
const BEGINNINGS: [&str; 7] = ["", "{\"a\":", "{\"a\":\"", "a = ", "[a]\n", "a\n1\n", "\0"];
/// Pairs of texts: the first is repeated, and then the second as many times.
const REPEATED: [(&str, &str); 34] = [
    ("[", ""),
    ("[", "]"),
    ("{", "}"),
    ("{\"a\":", "}"),
    ("{\"a\":[", "]}"),
    ("{a=", "}"),
    ("[[", "]]\n"),
    ("[a.a]\n", ""),
    ("[[a]]\n", ""),
    ("a.", ""),
    ("a=1\n", ""),
    ("\"a\":1,", ""),
    ("\"", ""),
    ("\"\"", ""),
    ("\"\"\"", ""),
    ("'''", ""),
    ("\\", ""),
    ("\\u0000", ""),
    ("\\\"", ""),
    ("0", ""),
    ("1,", ""),
    ("-", ""),
    ("1e", ""),
    (".", ""),
    (" ", ""),
    ("\t", ""),
    ("\n", ""),
    ("\r\n", ""),
    ("#", ""),
    ("é", ""),
    ("\u{2014} a AAAAAAAA\n", ""),
    ("\0", ""),
    ("\u{1}", ""),
    ("\u{7f}", ""),
];

/// Parses a text, and drops the result.
type Parser = fn(&str);

/// Creates a statement with this payload. Its signature is invalid, but parsing does not check it.
fn statement(typ: Typ, payload: &str) -> String {
    let kid = URL_SAFE_NO_PAD.encode([0; 32]);
    let header = format!(r#"{{"alg":"EdDSA","kid":"{kid}","typ":"{typ}"}}"#);
    let parts = [header.as_bytes(), payload.as_bytes(), &[0; 64]];
    parts.map(|part| URL_SAFE_NO_PAD.encode(part)).join(".")
}

const PARSERS: [(&str, Parser); 14] = [
    ("strict JSON", |text| {
        let limits = JsonLimits { depth: JsonLimits::DEPTH_MAX, bytes: usize::MAX };
        drop(from_slice_strict::<serde_json::Value>(text.as_bytes(), limits));
    }),
    ("canonical JSON", |text| drop(canonicalize(text, JsonLimits::DEPTH_MAX))),
    ("statement", |text| drop(Jws::parse(text, Typ::VOTE, usize::MAX))),
    ("claims", |text| {
        let (vote, order) = (statement(Typ::VOTE, text), statement(Typ::COMMAND, text));
        let vote = Jws::parse(&vote, Typ::VOTE, usize::MAX).unwrap();
        let order = Jws::parse(&order, Typ::COMMAND, usize::MAX).unwrap();
        drop((vote.claims::<VoteClaims>(), order.claims::<CommandClaims>()));
    }),
    ("certificate", |text| drop(Certificate::parse(text.as_bytes()))),
    ("payload of a certificate", |text| {
        let envelope =
            format!(r#"{{"payload":"{}","payloadType":"{PAYLOAD_TYPE}","signatures":[]}}"#, STANDARD.encode(text));
        drop(Certificate::parse(envelope.as_bytes()));
    }),
    ("note", |text| drop(Note::parse(text.as_bytes()))),
    ("checkpoint", |text| drop(CheckpointBody::parse(text))),
    ("document", |text| drop((Document::parse(text), Document::read(text)))),
    ("certified result", |text| drop(Statement::parse(text))),
    ("genesis", |text| drop(Genesis::parse(text.as_bytes().to_vec()))),
    ("bundle", |text| drop(Bundle::parse(text.as_bytes()))),
    ("configuration", |text| {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, text).unwrap();
        drop(Config::load(file.path()));
    }),
    ("messages between nodes", |text| {
        let bytes = text.as_bytes();
        drop((Entry::decode(bytes), Answer::decode(bytes)));
        drop((Frame::decode(bytes), Evidence::decode(bytes)));
    }),
];

#[test]
fn parsers_are_fast_on_repetitive_input() {
    for (name, parse) in PARSERS {
        for beginning in BEGINNINGS {
            for (first, last) in REPEATED {
                let times = BYTES / (first.len() + last.len());
                let text = format!("{beginning}{}{}", first.repeat(times), last.repeat(times));
                let begun = Instant::now();
                parse(&text);
                let took = begun.elapsed();
                assert!(took < PATIENCE, "{name}: {beginning:?} {first:?} {last:?}: {took:?}");
            }
        }
    }
}
