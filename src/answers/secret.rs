//! The proofs of a secret vote: the certificate of its joint key, and the decryption of its ballots.

use std::collections::BTreeMap;

use aegis_crypto::secret::{KeyRecord, PartialDecryption};
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::{JointKeyId, KeyCertificate, SeatSignature};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::schema;

/// Says what readers should know about every secret vote.
pub const SECRET_VOTE: &str = "secret: ballots are encrypted; the proofs are not yet reviewed by anybody outside of the project";

/// A joint key, confirmed by a quorum of the committee. Check it before you encrypt a ballot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = KeyCertificate)]
pub struct KeyCertificateBody {
    #[schema(value_type = schema::JointKeyIdSchema)]
    pub id: JointKeyId,
    #[schema(value_type = schema::KeyRecordSchema)]
    pub record: KeyRecord,
    /// For each seat that has confirmed the key, its Ed25519 signature in 128 hexadecimal digits.
    #[schema(value_type = BTreeMap<String, String>)]
    pub confirmations: BTreeMap<SeatNo, String>,
}

/// The decryption of a secret vote. Together with the ballots, it proves the result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleDecryption {
    pub key_certificate: KeyCertificateBody,
    /// The exact envelope of the certificate that says which ballots count.
    pub sealed: String,
    /// The shares with which the seats have decrypted.
    #[schema(value_type = schema::KeyRecordSchema)]
    pub shares: KeyRecord,
    #[schema(value_type = Vec<schema::PartialDecryptionSchema>)]
    pub partial_decryptions: Vec<PartialDecryption>,
}

impl From<KeyCertificate> for KeyCertificateBody {
    fn from(certificate: KeyCertificate) -> Self {
        let hex = |signature: SeatSignature| {
            let bytes = signature.to_bytes();
            bytes.iter().map(|byte| format!("{byte:02x}")).collect()
        };
        let confirmations = certificate.confirmations.into_iter();
        Self {
            id: certificate.id,
            record: certificate.record,
            confirmations: confirmations
                .map(|(seat, signature)| (seat, hex(signature)))
                .collect(),
        }
    }
}

impl KeyCertificateBody {
    /// Returns the certificate, or `None` if a signature does not have 128 hexadecimal digits.
    #[must_use]
    pub fn certificate(self) -> Option<KeyCertificate> {
        let signature = |text: String| {
            let (first, second) = text.split_at_checked(64)?;
            let halves: [Digest; 2] = [first.parse().ok()?, second.parse().ok()?];
            let bytes = halves.map(|half| *half.as_bytes()).concat();
            Some(SeatSignature::new(bytes.as_slice().try_into().ok()?))
        };
        let confirmations = self.confirmations.into_iter();
        let confirmations: Option<_> = confirmations
            .map(|(seat, text)| Some((seat, signature(text)?)))
            .collect();
        Some(KeyCertificate {
            id: self.id,
            record: self.record,
            confirmations: confirmations?,
        })
    }
}
