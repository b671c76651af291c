//! Reads and writes files with certificates.

use std::collections::BTreeMap;

use aegis_answers::bundle::Bundle;
use aegis_crypto::json::{JsonError, Limits, from_slice_strict};
use aegis_ledger::FullResult;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

/// The version of the format that this code writes and reads.
const VERSION: &str = "1";
/// The limits for parsing. The whole file is in memory already, so its length needs no limit.
const LIMITS: Limits = Limits { depth: Limits::DEPTH_MAX, bytes: usize::MAX };

/// The reason why a file cannot be read as a certificate or a decision file.
#[derive(Debug, thiserror::Error)]
pub enum FormError {
    #[error("it is neither a certificate nor a decision file")]
    Json(#[source] JsonError),
    #[error("it is a bundle")]
    Bundle,
    #[error("it is a verdict")]
    Verdict,
    #[error("the decision file has version {found}, but this program knows only version {VERSION:?}")]
    Version { found: String },
    #[error("the decision file is incomplete or malformed")]
    DecisionFile(#[source] JsonError),
}

/// A certificate with the texts whose digests it certifies. The file shows what was decided, without asking a server.
///
/// The file is a JSON object. The texts are strings in it, so they stay the same byte for byte if the file is indented
/// in another way. The certificate can also be verified alone.
///
/// | field | content |
/// | --- | --- |
/// | `version` | `1` |
/// | `certificate` | the exact envelope |
/// | `document` | the exact text of the proposal's document |
/// | `result` | the canonical text of the full result |
/// | `committee_changes` | the exact envelopes of the certificates that decided later committees, from epoch 1 on; absent if there are none |
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DecisionFile {
    version: String,
    pub certificate: String,
    pub document: String,
    pub result: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub committee_changes: Vec<String>,
}

impl DecisionFile {
    /// Creates a decision file from a bundle and the result of its recount.
    pub(crate) fn new(bundle: Bundle, result: FullResult) -> Self {
        Self {
            version: VERSION.to_owned(),
            certificate: bundle.certificate,
            document: bundle.document,
            result: result.into_canonical(),
            committee_changes: bundle.committee_changes,
        }
    }

    /// The file's text, with one line for each field.
    #[must_use]
    pub fn to_text(&self) -> String {
        let text = serde_json::to_string_pretty(self).expect("a decision file has only text keys");
        text + "\n"
    }
}

/// A file with a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CertificateFile {
    /// The exact envelope of a certificate.
    Certificate(Vec<u8>),
    /// The certificate with the texts that it names.
    DecisionFile(DecisionFile),
}

impl CertificateFile {
    /// Recognises the type of a file by its fields, and reads it.
    ///
    /// # Errors
    /// The file has another type, or an unknown version.
    pub fn parse(bytes: &[u8]) -> Result<Self, FormError> {
        let members: BTreeMap<String, &RawValue> = from_slice_strict(bytes, LIMITS).map_err(FormError::Json)?;
        if members.contains_key("ballots") {
            return Err(FormError::Bundle);
        }
        if members.contains_key("verdict") {
            return Err(FormError::Verdict);
        }
        if !members.contains_key("certificate") {
            return Ok(Self::Certificate(without_line_end(bytes).to_vec()));
        }
        let version = members.get("version").map_or("none", |value| value.get());
        if version != format!("{VERSION:?}") {
            let found = version.to_owned();
            return Err(FormError::Version { found });
        }
        let file = from_slice_strict(bytes, LIMITS).map_err(FormError::DecisionFile)?;
        Ok(Self::DecisionFile(file))
    }

    /// The exact envelope of the certificate.
    #[must_use]
    pub fn certificate(&self) -> &[u8] {
        match self {
            Self::Certificate(envelope) => envelope,
            Self::DecisionFile(file) => file.certificate.as_bytes(),
        }
    }
}

/// Removes the line end that an editor or a shell may have added to a certificate.
fn without_line_end(envelope: &[u8]) -> &[u8] {
    let envelope = envelope.strip_suffix(b"\n").unwrap_or(envelope);
    envelope.strip_suffix(b"\r").unwrap_or(envelope)
}
