//! The decision certificate. It proves offline that a quorum of the committee recounted a closed
//! vote and agreed on the result.
//!
//! A certificate is a DSSE envelope (secure-systems-lab/dsse, protocol version 1): one
//! JSON object, of at most 64 KiB, with exactly these members.
//!
//! | member | meaning |
//! | --- | --- |
//! | `payload` | standard base64 with padding of the *payload* below |
//! | `payloadType` | `application/vnd.aegis.decision.v1+json` |
//! | `signatures` | array of objects, in ascending order of their signers' seats |
//! | `signatures[].keyid` | RFC 7638 thumbprint of the signer's key, in base64url without padding |
//! | `signatures[].sig` | standard base64 with padding of the 64 bytes of an Ed25519 signature |
//!
//! The payload is a JSON object too, with exactly these members.
//!
//! | member | meaning |
//! | --- | --- |
//! | `epoch` | epoch of the committee that signed; 0 is the committee in the genesis document |
//! | `sequence` | ordinal of the closing, which is the end of a vote |
//! | `statement` | the decision: an object, which this module does not interpret |
//! | `view` | the PBFT view in which the committee agreed |
//!
//! `epoch`, `sequence` and `view` are strings that hold unsigned 64-bit integers in decimal without
//! leading zeros. Numbers in the statement are strings as well. The statement has at most 32 KiB
//! and at most 15 levels of arrays and objects.
//!
//! Envelope and payload are in the canonical form of RFC 8785: members sorted by name, no white
//! space, strings with as few escapes as possible. They have no JSON numbers, and no member name
//! has a character beyond U+FFFF, so Python's
//! `json.dumps(d, sort_keys=True, separators=(",", ":"), ensure_ascii=False)` writes the same
//! bytes.
//!
//! # Verification, step by step
//! If any step fails, the certificate is invalid.
//! 1. Parse the envelope as UTF-8 JSON. It must have exactly the members above, each once.
//!    Serializing it again in canonical form must give the same bytes.
//! 2. `payloadType` must equal the value above.
//! 3. Decode `payload`. It must be canonical base64: the alphabet of RFC 4648, section 4, with
//!    padding and zero in unused bits. Check the decoded JSON like the envelope in step 1.
//! 4. Take the committee of the payload's `epoch`: the n keys of seats 0 to n - 1. The genesis
//!    document lists the first committee; a certified decision lists each later one.
//! 5. The number of signatures must be exactly a quorum: ceil((n + f + 1) / 2), where
//!    f = floor((n - 1) / 3).
//! 6. Find the seat of each `keyid` among the thumbprints of the committee's keys. A thumbprint is
//!    base64url without padding of the SHA-256 of
//!    `{"crv":"Ed25519","kty":"OKP","x":"<base64url without padding of the 32 bytes>"}`. Every
//!    `keyid` must belong to a seat, and the seats must be strictly ascending. No seat can count
//!    twice.
//! 7. Compute the signed bytes, the pre-authentication encoding of DSSE:
//!    `DSSEv1 38 application/vnd.aegis.decision.v1+json <length> <payload>`, with single spaces
//!    between the parts. `<payload>` is the decoded payload, `<length>` its length in bytes, in
//!    decimal.
//! 8. Verify each signature over these bytes with the key of its seat (RFC 8032, section 5.1.7,
//!    pure Ed25519), strictly: S is below the group order, and the encoding of S * B - k * A,
//!    computed without multiplying by the cofactor, equals the first half of the signature byte for
//!    byte and is not the encoding of the identity. A committee never has keys of small or mixed
//!    order, or keys whose encoding is not canonical.
//!
//! If all steps succeed, the statement is correct as long as at most f seats of that committee are
//! dishonest. The statement itself says which cluster and which decision it is about.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use thiserror::Error;

use crate::committee::{Committee, SEATS_MAX, SeatNo, SeatSet};
use crate::dsse;
use crate::json::reader::{JsonReader, JsonToken};
use crate::json::{self, JsonError, Limits};
use crate::key::{Kid, SIGNATURE_LEN};
use crate::quoted::{Quoted, shortened};
use crate::signatures::Signatures;

/// The DSSE payload type. Signatures cover it together with the payload.
pub const PAYLOAD_TYPE: &str = "application/vnd.aegis.decision.v1+json";

/// The maximum size of an envelope.
pub const ENVELOPE_BYTES_MAX: usize = 64 * 1024;

/// The maximum size of a statement. Even with [`SEATS_MAX`] signatures, its envelope stays below
/// [`ENVELOPE_BYTES_MAX`].
pub const STATEMENT_BYTES_MAX: usize = 32 * 1024;

/// The maximum nesting depth of a statement, counting the statement itself.
pub const STATEMENT_DEPTH_MAX: u8 = 15;

/// The nesting of the payload: one level more than the statement in it.
const PAYLOAD_LIMITS: Limits = Limits {
    depth: STATEMENT_DEPTH_MAX + 1,
    // The size of the payload is already limited by the size of the envelope.
    bytes: usize::MAX,
};

/// The nesting of the envelope: an object with an array of objects has three levels.
const ENVELOPE_LIMITS: Limits = Limits { depth: 3, bytes: ENVELOPE_BYTES_MAX };

/// Returns the payload of a certificate. `statement` must pass [`check_statement`].
pub fn payload(epoch: u64, view: u64, sequence: u64, statement: &str) -> String {
    let head = format!(r#"{{"epoch":"{epoch}","sequence":"{sequence}","statement":"#);
    [&head, statement, &format!(r#","view":"{view}"}}"#)].concat()
}

/// Returns the bytes that the signature of a PBFT commit covers: the DSSE encoding of the [`payload`] and its type.
pub fn signed_bytes(epoch: u64, view: u64, sequence: u64, statement: &str) -> Vec<u8> {
    let payload = payload(epoch, view, sequence, statement);
    dsse::pae(PAYLOAD_TYPE, payload.as_bytes())
}

/// A part of a certificate that must be in canonical form.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CertificatePart {
    Envelope,
    Payload,
    Statement,
}

impl fmt::Display for CertificatePart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Envelope => "envelope",
            Self::Payload => "payload",
            Self::Statement => "statement",
        })
    }
}

/// Why a certificate is invalid. Append variants, never reorder them, and do not change the
/// messages: the ledger stores errors in binary form, and at level 1 their messages.
#[derive(Debug, Clone, PartialEq, Eq, Error, Serialize, Deserialize)]
pub enum CertificateError {
    /// The part is not JSON, or its members are not exactly the expected ones.
    #[error("the certificate's {part} is refused")]
    Json { part: CertificatePart, source: JsonError },
    #[error(
        "the certificate's {part} is not in its canonical form; \
         pass it on byte for byte as it was issued"
    )]
    NotCanonical { part: CertificatePart },
    #[error("the envelope's \"payloadType\" is {}, not \"{PAYLOAD_TYPE}\"", Quoted(.found))]
    PayloadType { found: String },
    #[error("the envelope's \"payload\" is not standard base64 with padding")]
    PayloadBase64,
    #[error(
        "the payload's \"{member}\" is {}, not a 64-bit integer in decimal without \
         leading zeros",
        Quoted(.found)
    )]
    Number { member: Cow<'static, str>, found: String },
    #[error("the statement has {found} bytes, more than the {STATEMENT_BYTES_MAX} allowed")]
    StatementTooLong { found: usize },
    #[error("the statement is not an object")]
    StatementNotObject,
    /// JSON numbers are not allowed, because JSON parsers round them differently.
    #[error("the statement has the number {found}; numbers are written as strings")]
    StatementNumber { found: String },
    /// Names with characters beyond U+FFFF are not allowed, because UTF-8 and UTF-16 sort them differently, so the
    /// canonical form would be ambiguous.
    #[error(
        "the statement has a member {}; names have no characters beyond U+FFFF",
        Quoted(.found)
    )]
    StatementName { found: String },
    #[error("the certificate has {found} signatures, more than the {SEATS_MAX} of any committee")]
    TooManySignatures { found: usize },
    #[error("the signature of {kid} is not 64 bytes in standard base64 with padding")]
    Signature { kid: Kid },
    #[error("the certificate is of epoch {found}, but the committee is that of epoch {expected}")]
    Epoch { found: u64, expected: u64 },
    #[error("there are {found} signatures, and a certificate has exactly a quorum of {quorum}")]
    Count { found: usize, quorum: u8 },
    #[error("seat {seat} has signed, but there are only {count} seats, numbered from 0")]
    NoSuchSeat { seat: SeatNo, count: u8 },
    #[error("key {kid} has signed, but sits in no seat of epoch {epoch}")]
    NotAMember { kid: Kid, epoch: u64 },
    /// The seats of the signatures are not strictly ascending, for example because a seat has signed twice.
    #[error("the signature of seat {second} follows that of seat {first}; seats must ascend")]
    Order { first: SeatNo, second: SeatNo },
    #[error("the signature of seat {seat} does not verify with its key {kid}")]
    BadSignature { seat: SeatNo, kid: Kid },
}

impl CertificateError {
    /// Returns the error and its cause as text. The text is the same on all nodes that run this version; see
    /// [`JsonError::stable_text`].
    pub fn stable_text(&self) -> String {
        match self {
            Self::Json { source, .. } => format!("{self}: {}", source.stable_text()),
            error => error.to_string(),
        }
    }
}

/// The members of an envelope, in canonical order.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct EnvelopeMembers {
    payload: String,
    payload_type: String,
    signatures: Vec<SignatureMembers>,
}

/// The members of a signature, in canonical order.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct SignatureMembers {
    keyid: Kid,
    sig: String,
}

impl EnvelopeMembers {
    /// Returns the canonical text. serde_json writes the fields in the order of their declaration,
    /// which is alphabetical here, and escapes strings as RFC 8785 requires.
    fn to_text(&self) -> String {
        serde_json::to_string(self).expect("strings are written as JSON")
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PayloadMembers {
    epoch: String,
    sequence: String,
    statement: Box<RawValue>,
    view: String,
}

/// A decision that a quorum of one committee has signed.
///
/// All signatures of a value of this type are valid. [`Unverified::verify`] checks them, and the caller of
/// [`Certificate::assemble`] must have checked them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Certificate {
    epoch: u64,
    view: u64,
    sequence: u64,
    statement: String,
    /// The signatures, strictly ascending by seat.
    signatures: Vec<(SeatNo, [u8; SIGNATURE_LEN])>,
}

impl Certificate {
    /// Builds a certificate from signatures over [`signed_bytes`]. The caller must have verified each signature with
    /// the key of its seat. If there are more signatures than a quorum, the certificate gets those of the lowest seats.
    /// Fails if there are fewer signatures than a quorum, if the committee lacks one of the seats, or if
    /// [`check_statement`] rejects the statement.
    pub fn assemble(
        committee: &Committee,
        view: u64,
        sequence: u64,
        statement: String,
        signatures: BTreeMap<SeatNo, [u8; SIGNATURE_LEN]>,
    ) -> Result<Self, CertificateError> {
        check_statement(&statement)?;
        let seats = committee.seats();
        if let Some(seat) = signatures.keys().find(|seat| !seats.contains(**seat)) {
            return Err(CertificateError::NoSuchSeat { seat: *seat, count: seats.count() });
        }
        let (found, quorum) = (signatures.len(), seats.quorum());
        if found < usize::from(quorum) {
            return Err(CertificateError::Count { found, quorum });
        }
        Ok(Self {
            epoch: committee.epoch(),
            view,
            sequence,
            statement,
            signatures: signatures.into_iter().take(quorum.into()).collect(),
        })
    }

    /// Parses an envelope, whose format the module documentation describes. This does not verify the signatures; use
    /// [`Unverified::verify`].
    pub fn parse(envelope: &[u8]) -> Result<Unverified, CertificateError> {
        let members: EnvelopeMembers = read(CertificatePart::Envelope, envelope, ENVELOPE_LIMITS)?;
        if members.payload_type != PAYLOAD_TYPE {
            return Err(CertificateError::PayloadType { found: shortened(&members.payload_type) });
        }
        if members.to_text().as_bytes() != envelope {
            let part = CertificatePart::Envelope;
            return Err(CertificateError::NotCanonical { part });
        }
        let found = members.signatures.len();
        if found > usize::from(SEATS_MAX) {
            return Err(CertificateError::TooManySignatures { found });
        }
        let signatures = members.signatures.iter().map(decode_signature);
        let payload = STANDARD.decode(&members.payload).map_err(|_| CertificateError::PayloadBase64)?;
        parse_payload(&payload, signatures.collect::<Result<_, _>>()?)
    }

    /// Returns the canonical text of the envelope. `committee` must be the committee that signed, because the envelope
    /// names the keys of its seats.
    ///
    /// # Panics
    /// Panics if `committee` has another epoch or lacks a signer's seat.
    pub fn to_envelope(&self, committee: &Committee) -> String {
        assert_eq!(self.epoch, committee.epoch(), "the committee has another epoch than the certificate");
        let payload = payload(self.epoch, self.view, self.sequence, &self.statement);
        let signatures = self.signatures.iter().map(|(seat, signature)| {
            let key = committee.key(*seat).expect("a signer has a seat in its committee");
            SignatureMembers { keyid: key.kid(), sig: STANDARD.encode(signature) }
        });
        let members = EnvelopeMembers {
            payload: STANDARD.encode(payload),
            payload_type: PAYLOAD_TYPE.to_owned(),
            signatures: signatures.collect(),
        };
        members.to_text()
    }

    /// The epoch of the committee that signed.
    pub const fn epoch(&self) -> u64 {
        self.epoch
    }

    /// The PBFT view in which the committee agreed.
    pub const fn view(&self) -> u64 {
        self.view
    }

    /// The ordinal of the closing.
    pub const fn sequence(&self) -> u64 {
        self.sequence
    }

    /// The certified statement: the canonical text of a JSON object.
    pub fn statement(&self) -> &str {
        &self.statement
    }

    /// The seats that signed: exactly a quorum.
    pub fn signers(&self) -> SeatSet {
        self.signatures.iter().map(|(seat, _)| *seat).collect()
    }
}

/// A well-formed certificate whose signatures have not been verified.
#[derive(Debug, Clone)]
pub struct Unverified {
    epoch: u64,
    view: u64,
    sequence: u64,
    statement: String,
    signatures: Vec<(Kid, [u8; SIGNATURE_LEN])>,
}

impl Unverified {
    /// The epoch of the committee that should have signed. The caller must pass this committee to
    /// [`Unverified::verify`].
    pub const fn epoch(&self) -> u64 {
        self.epoch
    }

    /// The statement in canonical form. Do not trust it before [`Unverified::verify`] has succeeded.
    pub fn statement(&self) -> &str {
        &self.statement
    }

    /// The thumbprints of the keys that are said to have signed.
    pub fn signers(&self) -> impl Iterator<Item = Kid> {
        self.signatures.iter().map(|(kid, _)| *kid)
    }

    /// Checks that exactly a quorum of the committee has signed, each seat once, and that all
    /// signatures are valid.
    pub fn verify(self, committee: &Committee) -> Result<Certificate, CertificateError> {
        self.verify_with(committee, &Signatures::default())
    }

    /// Like [`Unverified::verify`], but skips signatures that are in the cache of verified signatures.
    pub fn verify_with(self, committee: &Committee, known: &Signatures) -> Result<Certificate, CertificateError> {
        if self.epoch != committee.epoch() {
            return Err(CertificateError::Epoch { found: self.epoch, expected: committee.epoch() });
        }
        let (found, quorum) = (self.signatures.len(), committee.seats().quorum());
        if found != usize::from(quorum) {
            return Err(CertificateError::Count { found, quorum });
        }
        let seats = self.seats(committee)?;
        let signed = signed_bytes(self.epoch, self.view, self.sequence, &self.statement);
        let mut signatures = Vec::with_capacity(found);
        for (seat, (kid, signature)) in seats.into_iter().zip(self.signatures) {
            let key = committee.key(seat).expect("the seat was found by its key");
            known.verify(key, &signed, &signature).map_err(|_| CertificateError::BadSignature { seat, kid })?;
            signatures.push((seat, signature));
        }
        Ok(Certificate {
            epoch: self.epoch,
            view: self.view,
            sequence: self.sequence,
            statement: self.statement,
            signatures,
        })
    }

    /// Returns the seats of the signers. Fails if a signer is not in the committee, or if the seats are not strictly
    /// ascending.
    fn seats(&self, committee: &Committee) -> Result<Vec<SeatNo>, CertificateError> {
        let keys = committee.keys().iter().map(|key| key.kid());
        let members: BTreeMap<Kid, SeatNo> = keys.zip(committee.seats().iter()).collect();
        let mut seats: Vec<SeatNo> = Vec::with_capacity(self.signatures.len());
        for (kid, _) in &self.signatures {
            let second =
                *members.get(kid).ok_or(CertificateError::NotAMember { kid: *kid, epoch: committee.epoch() })?;
            if let Some(first) = seats.last().copied().filter(|first| *first >= second) {
                return Err(CertificateError::Order { first, second });
            }
            seats.push(second);
        }
        Ok(seats)
    }
}

/// Returns the statement of an envelope that was verified before, without checking its form again.
pub fn statement_of_verified(envelope: &[u8]) -> Option<String> {
    #[derive(Deserialize)]
    struct Envelope<'a> {
        payload: &'a str,
    }
    let payload = STANDARD.decode(serde_json::from_slice::<Envelope<'_>>(envelope).ok()?.payload).ok()?;
    let members: PayloadMembers = serde_json::from_slice(&payload).ok()?;
    Some(Box::<str>::from(members.statement).into())
}

/// Checks that `text` can be the statement of a certificate: a JSON object in canonical form, with
/// at most [`STATEMENT_BYTES_MAX`] bytes and [`STATEMENT_DEPTH_MAX`] levels, without JSON numbers,
/// and without characters beyond U+FFFF in member names.
pub fn check_statement(text: &str) -> Result<(), CertificateError> {
    let part = CertificatePart::Statement;
    if text.len() > STATEMENT_BYTES_MAX {
        return Err(CertificateError::StatementTooLong { found: text.len() });
    }
    let malformed = |source| CertificateError::Json { part, source };
    let canonical = json::canonicalize(text, STATEMENT_DEPTH_MAX).map_err(malformed)?;
    if canonical != text {
        return Err(CertificateError::NotCanonical { part });
    }
    if !text.starts_with('{') {
        return Err(CertificateError::StatementNotObject);
    }
    // The canonical form of this crate equals that of RFC 8785 only if the text has no numbers, and if UTF-8 and UTF-16
    // sort the names in the same way. The loop checks both.
    let mut reader = JsonReader::new(text, STATEMENT_DEPTH_MAX);
    while let Some(event) = reader.next().map_err(malformed)? {
        match event {
            JsonToken::Bare(found) if !matches!(found, "true" | "false" | "null") => {
                return Err(CertificateError::StatementNumber { found: shortened(found) });
            }
            JsonToken::Name(name) if name.chars().any(|char| char > '\u{ffff}') => {
                return Err(CertificateError::StatementName { found: shortened(&name) });
            }
            _ => {}
        }
    }
    Ok(())
}

fn read<'de, T: Deserialize<'de>>(
    part: CertificatePart,
    bytes: &'de [u8],
    limits: Limits,
) -> Result<T, CertificateError> {
    json::from_slice_strict(bytes, limits).map_err(|source| CertificateError::Json { part, source })
}

fn decode_signature(members: &SignatureMembers) -> Result<(Kid, [u8; SIGNATURE_LEN]), CertificateError> {
    let kid = members.keyid;
    let bytes = STANDARD.decode(&members.sig).ok();
    bytes
        .and_then(|bytes| bytes.try_into().ok())
        .map(|signature| (kid, signature))
        .ok_or(CertificateError::Signature { kid })
}

fn parse_payload(bytes: &[u8], signatures: Vec<(Kid, [u8; SIGNATURE_LEN])>) -> Result<Unverified, CertificateError> {
    let part = CertificatePart::Payload;
    let members: PayloadMembers = read(part, bytes, PAYLOAD_LIMITS)?;
    let statement = members.statement.get();
    check_statement(statement)?;
    let epoch = number("epoch", &members.epoch)?;
    let view = number("view", &members.view)?;
    let sequence = number("sequence", &members.sequence)?;
    // The signatures cover the output of `payload()`, so the received payload must have the same bytes.
    if payload(epoch, view, sequence, statement).as_bytes() != bytes {
        return Err(CertificateError::NotCanonical { part });
    }
    Ok(Unverified { epoch, view, sequence, statement: statement.to_owned(), signatures })
}

fn number(member: &'static str, text: &str) -> Result<u64, CertificateError> {
    let number = text.parse().ok();
    number
        .filter(|number: &u64| number.to_string() == text)
        .ok_or_else(|| CertificateError::Number { member: member.into(), found: shortened(text) })
}

#[cfg(test)]
mod tests;
