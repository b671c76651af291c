//! Signed statements: JSON Web Signatures (RFC 7515) in compact form, signed with Ed25519
//! (RFC 8037).
//!
//! A statement is checked in three separate steps: [`Jws::parse`] checks the header and the
//! encoding, [`Jws::claims`] reads the payload, and [`Jws::verify`] checks the signature. Do not
//! trust any part of a statement before the last step.
//!
//! The header has exactly `alg`, `typ` and `kid`. This prevents the usual attacks on JWS verifiers
//! (RFC 8725): a weaker algorithm, a key in the header, and a statement of one type that is used as
//! another. All parts must be canonical base64url, so a statement has only one encoding.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use thiserror::Error;

use crate::base64url::{self, Base64Error};
use crate::json::reader::{JsonReader, JsonToken};
use crate::json::{self, JsonError, Limits};
use crate::key::{HintedSignature, Kid, PublicKey, SIGNATURE_LEN, SecretKey, SignatureHint};
use crate::quoted::{Quoted, shortened};
use crate::signatures::Signatures;

/// Length of a signature in base64url without padding.
const SIGNATURE_CHARS: usize = 86;

/// Header members that contain or reference a key (RFC 7515, sections 4.1.2 to 4.1.8).
const KEY_MEMBERS: [&str; 6] = ["jku", "jwk", "x5u", "x5c", "x5t", "x5t#S256"];

/// The type of a statement, which its header contains as `typ`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Typ(&'static str);

impl Typ {
    /// A ballot, [`crate::claims::VoteClaims`].
    pub const VOTE: Self = Self("aegis-vote+jws");
    /// An agent's attestation or proof, [`crate::claims::RegistrationClaims`].
    pub const REGISTRATION: Self = Self("aegis-registration+jws");
    /// A command by an author, administrator, registrar, agent or oracle, [`crate::claims::CommandClaims`].
    pub const COMMAND: Self = Self("aegis-command+jws");
    /// An author's signature under a proposal, [`crate::claims::ProposalClaims`].
    pub const PROPOSAL: Self = Self("aegis-proposal+jws");

    /// A founding of the committee, by administrators, [`crate::claims::FoundingClaims`].
    pub const FOUNDING: Self = Self("aegis-founding+jws");

    /// The digest of a node's tables, [`crate::claims::TablesClaims`].
    pub const TABLES: Self = Self("aegis-tables+jws");

    /// An override of a rule for approvals, [`crate::claims::OverrideClaims`].
    pub const OVERRIDE: Self = Self("aegis-override+jws");

    /// An invitation, which contains the data that the registrar will attest for the agent that presents it.
    pub const INVITATION: Self = Self("aegis-invitation+jws");

    /// A read pass, [`crate::claims::ReadPassClaims`].
    pub const READ_PASS: Self = Self("aegis-read+jws");

    /// A draft pass, which has the claims of a read pass. It authorises only requests about drafts, comments and shared
    /// state.
    pub const DRAFT_PASS: Self = Self("aegis-draft+jws");

    /// A statement with which an agent adds another device, or refuses one. The registrar reads it.
    pub const DEVICE: Self = Self("aegis-device+jws");

    /// A member's request to the registrar, such as one for an invitation.
    pub const REQUEST: Self = Self("aegis-request+jws");

    /// The value of `typ` in the header.
    pub const fn as_str(self) -> &'static str {
        self.0
    }
}

impl fmt::Display for Typ {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.0)
    }
}

/// One of the three parts of a statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum StatementPart {
    Header,
    Payload,
    Signature,
}

impl fmt::Display for StatementPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Header => "header",
            Self::Payload => "payload",
            Self::Signature => "signature",
        })
    }
}

/// Why a statement is rejected. Append variants, never reorder them, and do not change the
/// messages: the ledger stores errors in binary form, and at level 1 their messages.
#[derive(Debug, Clone, PartialEq, Eq, Error, Serialize, Deserialize)]
pub enum JwsError {
    #[error("the statement has {found} bytes, more than the {max} allowed")]
    TooLong { found: usize, max: usize },
    #[error("the statement has {found} parts instead of header, payload and signature")]
    Parts { found: usize },
    #[error("the {part} is not base64url without padding")]
    Base64 { part: StatementPart, source: Base64Error },
    #[error("the signature has {found} characters, not {SIGNATURE_CHARS}")]
    SignatureLength { found: usize },
    #[error("the header is not JSON")]
    Header(#[source] JsonError),
    #[error("the header is not an object")]
    HeaderNotObject,
    #[error("the header's \"{member}\" occurs twice")]
    DuplicateMember { member: Cow<'static, str> },
    #[error("the header has no \"{member}\"")]
    MissingMember { member: Cow<'static, str> },
    #[error("the header's \"{member}\" is not a string")]
    MemberNotString { member: Cow<'static, str> },
    #[error("the header has {}; it may have only alg, typ and kid", Quoted(.member))]
    UnknownMember { member: String },
    #[error("the header has \"crit\", and no extension is understood")]
    Critical,
    #[error("the header has \"{member}\"; only a registered key counts, named by its kid")]
    EmbeddedKey { member: Cow<'static, str> },
    #[error("the header's \"alg\" is \"none\"; a statement must be signed")]
    AlgorithmNone,
    #[error(
        "the header's \"alg\" is {}, neither \"EdDSA\" nor \"Ed25519\"",
        Quoted(.found)
    )]
    Algorithm { found: String },
    #[error("the header's \"typ\" is {}, not \"{expected}\"", Quoted(.found))]
    Type { found: String, expected: Cow<'static, str> },
    #[error(
        "the header's \"kid\" is {}, which is no RFC 7638 thumbprint",
        Quoted(.found)
    )]
    KeyId { found: String },
    #[error("the payload is refused")]
    Claims(#[source] JsonError),
    #[error("the header's \"kid\" is {found}, but the signer's key is {expected}")]
    OtherKey { found: Kid, expected: Kid },
    #[error("the signature does not verify with key {kid}")]
    BadSignature { kid: Kid },
}

impl JwsError {
    /// Returns the error and its cause as text. The text is the same on all nodes that run this version; see
    /// [`JsonError::stable_text`].
    pub fn stable_text(&self) -> String {
        match self {
            Self::Header(cause) | Self::Claims(cause) => format!("{self}: {}", cause.stable_text()),
            Self::Base64 { source, .. } => format!("{self}: {source}"),
            error => error.to_string(),
        }
    }
}

/// A well-formed statement. Its signature is checked only by [`Jws::verify`].
#[derive(Debug, Clone)]
pub struct Jws<'a> {
    compact: Cow<'a, str>,
    payload: Vec<u8>,
    signature: [u8; SIGNATURE_LEN],
    kid: Kid,
}

impl<'a> Jws<'a> {
    /// Parses a statement of type `expected` that has at most `max_len` bytes.
    pub fn parse(compact: &'a str, expected: Typ, max_len: usize) -> Result<Self, JwsError> {
        if compact.len() > max_len {
            return Err(JwsError::TooLong { found: compact.len(), max: max_len });
        }
        let parts = || JwsError::Parts { found: compact.split('.').count() };
        let (signed, signature) = compact.rsplit_once('.').ok_or_else(parts)?;
        let (header, payload) = signed.split_once('.').ok_or_else(parts)?;
        if payload.contains('.') {
            return Err(parts());
        }
        let header = decode(StatementPart::Header, header)?;
        Ok(Self {
            compact: compact.into(),
            kid: usual_header(&header, expected).map_or_else(|| parse_header(&header, expected), Ok)?,
            payload: decode(StatementPart::Payload, payload)?,
            signature: decode_signature(signature)?,
        })
    }

    /// The whole statement as received, including the signature.
    pub fn compact(&self) -> &str {
        &self.compact
    }

    /// The signed part of the statement: the header and the payload.
    fn signed(&self) -> &[u8] {
        let len = self.compact.len().saturating_sub(SIGNATURE_CHARS + 1);
        self.compact.as_bytes().split_at(len).0
    }

    pub fn into_owned(self) -> Jws<'static> {
        Jws { compact: self.compact.into_owned().into(), ..self }
    }

    /// The id of the key that the statement claims to be signed with.
    pub fn kid(&self) -> &Kid {
        &self.kid
    }

    pub fn payload(&self) -> &[u8] {
        &self.payload
    }

    pub const fn signature(&self) -> &[u8; SIGNATURE_LEN] {
        &self.signature
    }

    /// Parses the payload with [`json::from_slice_strict`]. `aud` may be a string or an array with one string, because
    /// some libraries always write an array (RFC 7519, section 4.1.3). `T` must deny unknown members.
    /// Fails with [`JwsError::Claims`].
    pub fn claims<T: DeserializeOwned>(&self) -> Result<T, JwsError> {
        self.plain_claims().or_else(|error| {
            let plain = with_one_audience(&self.payload).ok_or(error)?;
            read_claims(plain.as_bytes())
        })
    }

    /// Like [`Jws::claims`], but `aud` must be a string. The first release accepted only this form.
    /// Fails with [`JwsError::Claims`].
    pub fn plain_claims<T: DeserializeOwned>(&self) -> Result<T, JwsError> {
        read_claims(&self.payload)
    }

    /// Checks that the statement names `key` in its header and was signed with it.
    /// Fails with [`JwsError::OtherKey`] or [`JwsError::BadSignature`].
    pub fn verify(&self, key: &PublicKey) -> Result<(), JwsError> {
        self.verify_with(key, &Signatures::default())
    }

    /// Like [`Jws::verify`], but skips a signature that is in the cache of verified signatures.
    pub fn verify_with(&self, key: &PublicKey, signatures: &Signatures) -> Result<(), JwsError> {
        self.check_kid(key)?;
        let verified = signatures.verify(key, self.signed(), &self.signature);
        verified.map_err(|_| JwsError::BadSignature { kid: self.kid })
    }

    /// Like [`Jws::verify`], but also returns the hint with which others can verify the statement in a batch.
    pub fn verify_for_batch(&self, key: &PublicKey) -> Result<SignatureHint, JwsError> {
        self.check_kid(key)?;
        let verified = key.verify_for_batch(self.signed(), &self.signature);
        verified.map_err(|_| JwsError::BadSignature { kid: self.kid })
    }

    /// Returns the statement's signature for [a batch](crate::key::verify_batch), or `None` if it names another key.
    pub fn in_batch<'s>(&'s self, key: &'s PublicKey, hint: SignatureHint) -> Option<HintedSignature<'s>> {
        self.check_kid(key).is_ok().then(|| HintedSignature {
            key,
            message: self.signed(),
            signature: &self.signature,
            hint,
        })
    }

    fn check_kid(&self, key: &PublicKey) -> Result<(), JwsError> {
        let (found, expected) = (self.kid, key.kid());
        if found == expected { Ok(()) } else { Err(JwsError::OtherKey { found, expected }) }
    }
}

#[derive(Debug, Error)]
#[error("the claims cannot be written as JSON")]
pub struct SignError(#[source] serde_json::Error);

/// Signs `claims` as a statement of type `typ`.
/// Fails only if the claims' own `Serialize` fails, which never happens for [`crate::claims`].
pub fn sign(typ: Typ, key: &SecretKey, claims: &impl Serialize) -> Result<String, SignError> {
    let payload = serde_json::to_vec(claims).map_err(SignError)?;
    let signed = signed_text(typ, &key.public().kid(), &payload);
    let signature = key.sign(signed.as_bytes());
    Ok(with_signature(signed, &signature))
}

/// Builds a statement from a signature that already exists.
pub fn assemble(typ: Typ, kid: &Kid, payload: &[u8], signature: &[u8; SIGNATURE_LEN]) -> String {
    with_signature(signed_text(typ, kid, payload), signature)
}

/// Returns the signed part of a statement: the header and the payload.
pub fn signed_text(typ: Typ, kid: &Kid, payload: &[u8]) -> String {
    let header = format!(r#"{{"alg":"EdDSA","kid":"{kid}","typ":"{typ}"}}"#);
    let mut signed = String::new();
    URL_SAFE_NO_PAD.encode_string(header, &mut signed);
    signed.push('.');
    URL_SAFE_NO_PAD.encode_string(payload, &mut signed);
    signed
}

fn with_signature(mut signed: String, signature: &[u8; SIGNATURE_LEN]) -> String {
    signed.push('.');
    URL_SAFE_NO_PAD.encode_string(signature, &mut signed);
    signed
}

const CLAIMS_LIMITS: Limits = Limits {
    depth: 16,
    // The size of the payload is already limited by the size of the statement.
    bytes: usize::MAX,
};

fn read_claims<T: DeserializeOwned>(payload: &[u8]) -> Result<T, JwsError> {
    json::from_slice_strict(payload, CLAIMS_LIMITS).map_err(JwsError::Claims)
}

/// If `aud` is an array with one element, returns the payload with this element as `aud`. Returns `None` for any other
/// payload.
fn with_one_audience(payload: &[u8]) -> Option<String> {
    let mut members: BTreeMap<Cow<'_, str>, &RawValue> = json::from_slice_strict(payload, CLAIMS_LIMITS).ok()?;
    let audience = members.get_mut("aud")?;
    let [one]: [&RawValue; 1] = serde_json::from_str(audience.get()).ok()?;
    *audience = one;
    serde_json::to_string(&members).ok()
}

fn decode(part: StatementPart, text: &str) -> Result<Vec<u8>, JwsError> {
    base64url::decode(text).map_err(|source| JwsError::Base64 { part, source })
}

fn decode_signature(text: &str) -> Result<[u8; SIGNATURE_LEN], JwsError> {
    let length = || JwsError::SignatureLength { found: text.len() };
    if text.len() != SIGNATURE_CHARS {
        return Err(length());
    }
    let bytes = decode(StatementPart::Signature, text)?;
    bytes.try_into().map_err(|_| length())
}

fn parse_header(bytes: &[u8], expected: Typ) -> Result<Kid, JwsError> {
    let text = std::str::from_utf8(bytes)
        .map_err(|error| JwsError::Header(JsonError::NotUtf8 { offset: error.valid_up_to() }))?;
    // The header must not contain arrays or objects.
    let mut reader = JsonReader::new(text, 1);
    let mut next = || reader.next().map_err(JwsError::Header);
    if next()? != Some(JsonToken::BeginObject) {
        return Err(JwsError::HeaderNotObject);
    }
    let (mut alg, mut typ, mut kid) = (None, None, None);
    while let Some(JsonToken::Name(name)) = next()? {
        let (member, slot) = match &*name {
            "alg" => ("alg", &mut alg),
            "typ" => ("typ", &mut typ),
            "kid" => ("kid", &mut kid),
            other => return Err(refused_member(other)),
        };
        if slot.is_some() {
            let member = member.into();
            return Err(JwsError::DuplicateMember { member });
        }
        match next() {
            Ok(Some(JsonToken::String(value))) => *slot = Some(value),
            Ok(_) | Err(JwsError::Header(JsonError::TooDeep { .. })) => {
                let member = member.into();
                return Err(JwsError::MemberNotString { member });
            }
            Err(error) => return Err(error),
        }
    }
    // This call fails if the text continues after the object.
    next()?;
    let required = |member: &'static str| move || JwsError::MissingMember { member: member.into() };
    check_algorithm(&alg.ok_or_else(required("alg"))?)?;
    let typ = typ.ok_or_else(required("typ"))?;
    if typ != expected.as_str() {
        return Err(JwsError::Type { found: shortened(&typ), expected: expected.as_str().into() });
    }
    let kid = kid.ok_or_else(required("kid"))?;
    kid.parse().map_err(|_| JwsError::KeyId { found: shortened(&kid) })
}

/// Returns the key id of a header in the form that [`sign`] writes.
fn usual_header(header: &[u8], expected: Typ) -> Option<Kid> {
    let kid = header
        .strip_prefix(br#"{"alg":"EdDSA","kid":""#)?
        .strip_suffix(br#""}"#)?
        .strip_suffix(expected.as_str().as_bytes())?
        .strip_suffix(br#"","typ":""#)?;
    str::from_utf8(kid).ok()?.parse().ok()
}

fn refused_member(member: &str) -> JwsError {
    if member == "crit" {
        return JwsError::Critical;
    }
    match KEY_MEMBERS.into_iter().find(|known| *known == member) {
        Some(member) => JwsError::EmbeddedKey { member: member.into() },
        None => JwsError::UnknownMember { member: shortened(member) },
    }
}

fn check_algorithm(alg: &str) -> Result<(), JwsError> {
    match alg {
        "EdDSA" | "Ed25519" => Ok(()),
        // The comparison ignores case, because some verifiers accepted unsigned statements with the algorithm "nOnE".
        none if none.eq_ignore_ascii_case("none") => Err(JwsError::AlgorithmNone),
        other => Err(JwsError::Algorithm { found: shortened(other) }),
    }
}

#[cfg(test)]
mod tests;
