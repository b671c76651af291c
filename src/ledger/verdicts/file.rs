//! The file that proves a verdict. docs/formats/verdict.md describes it.

use aegis_crypto::json::present;
use aegis_crypto::key::SIGNATURE_LEN;
use aegis_crypto::{Digest, SeatNo, json};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::tables::statement::decimal;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VerdictFile {
    #[serde(with = "decimal")]
    pub version: u32,
    /// The canonical text of the verdict.
    pub verdict: String,
    /// `None` if no committee has certified the decision.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub proof: Option<VerdictProof>,
    /// The exact text of the proposal's document. `None` if it is erased.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub document: Option<String>,
    /// The exact envelopes of the certificates that decided later committees, up to the one that has signed.
    pub committee_changes: Vec<String>,
}

impl VerdictFile {
    pub const VERSION: u32 = 1;

    /// A file with only the text of a verdict.
    pub const fn bare(verdict: String) -> Self {
        Self { version: Self::VERSION, verdict, proof: None, document: None, committee_changes: Vec::new() }
    }
}

/// The path from a verdict to the root of a head, and the signatures of that head.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VerdictProof {
    #[serde(with = "decimal")]
    pub epoch: u64,
    #[serde(with = "decimal")]
    pub incarnation: u64,
    #[serde(with = "decimal")]
    pub size: u64,
    pub root: Digest,
    pub path: Vec<Digest>,
    pub signatures: Vec<ProofSignature>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProofSignature {
    #[serde(with = "decimal")]
    pub seat: SeatNo,
    #[serde(serialize_with = "write_signature", deserialize_with = "read_signature")]
    pub sig: [u8; SIGNATURE_LEN],
}

fn write_signature<S: Serializer>(signature: &[u8; SIGNATURE_LEN], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&STANDARD.encode(signature))
}

fn read_signature<'de, D: Deserializer<'de>>(deserializer: D) -> Result<[u8; SIGNATURE_LEN], D::Error> {
    let bytes = STANDARD.decode(String::deserialize(deserializer)?).ok();
    let signature = bytes.and_then(|bytes| bytes.try_into().ok());
    signature.ok_or_else(|| json::refuse("a signature is not 64 bytes in standard base64 with padding"))
}
