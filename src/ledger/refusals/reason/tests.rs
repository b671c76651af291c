//! Tests of the texts of refusals and of their encoding.

mod crypto_errors;
mod digests;
mod first_reasons;
mod newer_reasons;
mod refusals;

use aegis_crypto::Digest;

use self::crypto_errors::{certificate_errors, json_errors, jws_errors};
use self::digests::{pinned, pinned_without};
use self::first_reasons::reasons;
use self::newer_reasons::newer_reasons;
use self::refusals::{refusals, released};
use super::*;
use crate::refusals::refusal::Refused;
use crate::refusals::{Answer, Refusal};
use crate::types::{Level, LogIndex};

const NO: ProposalNo = ProposalNo(7);
const AT: LedgerTime = LedgerTime(0);

fn id(text: &str) -> AgentId {
    text.parse().unwrap()
}

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

fn kid() -> Kid {
    "A".repeat(43).parse().unwrap()
}

fn answer(refusal: Refusal, level: Level) -> Answer {
    Answer { index: LogIndex(300), time: LedgerTime(300), audit_head: Digest::ZERO, outcome: Err(refusal), level }
}

#[test]
fn the_texts_of_reasons_have_not_changed() {
    for (reason, sentence) in reasons().into_iter().chain(newer_reasons()) {
        assert_eq!(reason.to_string(), sentence, "{reason:?}");
    }
}

#[test]
fn the_encoding_of_refusals_has_not_changed() {
    let samples = |all: Vec<(Reason, _)>| all.into_iter().map(|(reason, _)| reason);
    let reasons: Vec<_> = samples(reasons()).collect();
    let newer: Vec<_> = samples(newer_reasons()).collect();
    let refusals = refusals().into_iter();
    let refusals = refusals.map(|refusal| refusal.map(|_| Reason::NotCanonical));
    let found = [
        (
            "refusals",
            pinned_without(
                &refusals.collect::<Vec<_>>(),
                &[
                    Refused::ApprovalUsed { proposal: ProposalNo(300) },
                    Refused::AlreadyAsked { proposal: ProposalNo(300) },
                    Refused::NonceInUse { nonce: 300, proposal: ProposalNo(300) },
                    Refused::SecretVote,
                    Refused::DelegationCircle { to: id("x"), hops: 300 },
                ],
            ),
        ),
        ("reasons", pinned_without(&reasons, &newer)),
        ("errors of statements", pinned(&jws_errors())),
        ("errors of JSON", pinned(&json_errors())),
        ("errors of certificates", pinned(&certificate_errors())),
    ];
    let found = found.map(|(what, digest)| format!("{what}: {digest}"));
    assert_eq!(found, PINNED);
}

const PINNED: [&str; 5] = [
    "refusals: b0f317cfda109ba699fcc357614d9129dd6ddf7772e0d0c5ebdc36d19e24483f",
    "reasons: 2d733270284b0bb2a9dd60cbd0b08f70d0860f8a28f666e9df6a64c6dc0242ea",
    "errors of statements: 72d9a1247fee18e65e2a4603495cfe141cab48fc0a6213314854201156e52809",
    "errors of JSON: 6529bbfedc4ead66f34b02350d38c555db624f8656c75e7b983ca4d0699d400e",
    "errors of certificates: b2a256d47669b5dcb414bf4ad2b19db472a28d3493380beec9352f678df4fcf7",
];

/// The digest was computed from the output of the first release, for the same refusals.
#[test]
fn level_1_stores_refusals_like_the_first_release() {
    let mut all = Vec::new();
    for refusal in released() {
        let answer = answer(refusal.map(Reason::Said), Level::One);
        let bytes = answer.encode();
        assert_eq!(Answer::decode(&bytes).as_ref(), Ok(&answer));
        all.extend(bytes);
    }
    assert_eq!(Digest::of(all).to_string(), PINNED_RELEASED);
}

const PINNED_RELEASED: &str = "9188111586e8886ff45b0834266e8520ec4f13ff6f753c50f32056d804580769";

#[test]
fn level_1_stores_a_reason_as_its_text() {
    let written = |reason| answer(Refusal::invalid("x", reason), Level::One).encode();
    for (reason, sentence) in reasons().into_iter().chain(newer_reasons()) {
        let said = Reason::Said(sentence.to_owned());
        assert_eq!(written(reason), written(said), "{sentence}");
    }
}

/// If an answer contained such a text, replicas with different versions of it would diverge.
#[test]
fn level_2_stores_no_text_of_refusals() {
    let reasons = reasons().into_iter().map(|(reason, _)| reason);
    // These two reasons contain text, as their documentation says.
    let typed = reasons.filter(|reason| !matches!(reason, Reason::Said(_) | Reason::Json(_)));
    let refusals = refusals().into_iter().map(|refusal| refusal.map(|_| Reason::NotCanonical));
    let all = typed.map(|reason| Refusal::invalid("x", reason)).chain(refusals);
    for refusal in all {
        let said = refusal.to_string();
        let bytes = answer(refusal, Level::Two).encode();
        let written = String::from_utf8_lossy(&bytes);
        let words = said.split(|char: char| !char.is_ascii_lowercase());
        for word in words.filter(|word| word.len() > 2) {
            assert!(!written.contains(word), "`{word}` of: {said}");
        }
    }
}
