//! The kind `jwt`: a receipt for a decision, which any JWT library can verify.
//!
//! The key of a signer vouches for an action that its people have approved. The key of the built-in signer `decisions`
//! vouches only that the committee has certified a statement, whoever has voted and whatever the outcome is.

use aegis_crypto::key::SIGNATURE_LEN;
use aegis_crypto::{Digest, PublicKey};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::format::{Decided, Format, Message, check_lifetime, other_kind};
use crate::documents::{Approval, Document};
use crate::refusals::{Reason, Refusal, SignerFault};
use crate::tables::{Statement, ThresholdSignature};
use crate::types::LedgerTime;

/// The name of the built-in signer.
pub const DECISIONS_SIGNER: &str = "decisions";

const AUDIENCE_BYTES_MAX: usize = 256;
const LIFETIME_S_MAX: u32 = 10 * 366 * 86_400;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct JwtSettings {
    /// The claim `aud`. Without it, tokens have no such claim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub audience: Option<String>,
    /// The longest lifetime that a request can ask for.
    pub longest_s: u32,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct JwtRequest {
    /// The claim `action`, a JSON object.
    pub action: Box<RawValue>,
    pub lifetime_s: u32,
}

/// The claims of both kinds of token, in the canonical order.
#[derive(Default, Serialize)]
struct ReceiptClaims<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<&'a RawValue>,
    #[serde(skip_serializing_if = "Option::is_none")]
    aud: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    exp: Option<u64>,
    iat: u64,
    iss: String,
    jti: Digest,
    #[serde(skip_serializing_if = "Option::is_none")]
    nbf: Option<u64>,
    outcome: &'static str,
    proposal_digest: Digest,
    #[serde(skip_serializing_if = "Option::is_none")]
    requester: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    run_sha256: Option<Digest>,
    signer: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    statement: Option<&'a Statement>,
    sub: String,
}

impl<'a> ReceiptClaims<'a> {
    fn about(statement: &Statement, signer: &'a str) -> Self {
        Self {
            iat: seconds(statement.closed_at),
            iss: format!("urn:aegis:{}", statement.cluster),
            jti: Digest::of(statement.to_canonical()),
            outcome: statement.outcome.as_str(),
            proposal_digest: statement.proposal_digest,
            signer,
            sub: statement.proposal.to_string(),
            ..Self::default()
        }
    }

    fn signing_input(&self, key: &PublicKey) -> String {
        let header = format!(r#"{{"alg":"EdDSA","kid":"{}","typ":"JWT"}}"#, key.kid());
        let claims = serde_json::to_string(self).expect("claims have only fields that JSON writes");
        let [header, claims] = [header, claims].map(|part| URL_SAFE_NO_PAD.encode(part));
        format!("{header}.{claims}")
    }
}

const fn seconds(time: LedgerTime) -> u64 {
    time.0 / 1_000
}

/// Appends the signature to the signed part of a token.
pub(crate) fn token(signing_input: &str, signature: &[u8; SIGNATURE_LEN]) -> String {
    format!("{signing_input}.{}", URL_SAFE_NO_PAD.encode(signature))
}

/// Returns the signed part of a token of the built-in signer.
pub(crate) fn statement_input(statement: &Statement, key: &PublicKey) -> String {
    let claims = ReceiptClaims { statement: Some(statement), ..ReceiptClaims::about(statement, DECISIONS_SIGNER) };
    claims.signing_input(key)
}

impl JwtSettings {
    pub(super) fn check(&self) -> Result<(), Refusal> {
        let is_valid = |audience: &String| {
            (1..=AUDIENCE_BYTES_MAX).contains(&audience.len()) && !audience.contains(char::is_control)
        };
        if !self.audience.as_ref().is_none_or(is_valid) {
            let max = AUDIENCE_BYTES_MAX;
            return Err(Refusal::invalid("audience", SignerFault::Audience { max }));
        }
        check_lifetime("longest_s", self.longest_s, LIFETIME_S_MAX)
    }

    fn signing_input(&self, request: &JwtRequest, decided: &Decided, key: &PublicKey) -> Result<String, Refusal> {
        let document = &decided.document;
        let approval = document.is_approval().then_some(&document.content).map(|it| Approval::read(it)).transpose()?;
        let from = decided.valid_from();
        let claims = ReceiptClaims {
            action: Some(&request.action),
            aud: self.audience.as_deref(),
            exp: Some(seconds(from.plus_s(request.lifetime_s.into()))),
            nbf: Some(seconds(from)),
            run_sha256: approval.as_ref().map(|approval| approval.run_sha256),
            requester: approval.map(|approval| approval.requester),
            ..ReceiptClaims::about(&decided.statement, decided.signer.as_str())
        };
        Ok(claims.signing_input(key))
    }
}

impl Format for (&JwtSettings, &JwtRequest) {
    fn check(&self, _: &Document) -> Result<(), Refusal> {
        let (settings, request) = self;
        if !request.action.get().starts_with('{') {
            return Err(Refusal::invalid("action", Reason::NotAnObject));
        }
        check_lifetime("lifetime_s", request.lifetime_s, settings.longest_s)
    }

    fn message(&self, decided: &Decided, key: Option<&PublicKey>) -> Result<Message, Refusal> {
        let (settings, request) = self;
        let input = settings.signing_input(request, decided, key.ok_or_else(other_kind)?)?;
        Ok(Message::Joint(input.into_bytes()))
    }

    fn render(&self, decided: &Decided, signature: &ThresholdSignature) -> Result<String, Refusal> {
        let (settings, request) = self;
        let (key, signature) = signature.joint().ok_or_else(other_kind)?;
        let input = settings.signing_input(request, decided, key)?;
        Ok(token(&input, &signature))
    }
}
