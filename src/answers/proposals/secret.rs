//! Secret votes: their progress, the certificate of their joint key, and the decryption of their ballots.

use std::collections::BTreeMap;

use aegis_crypto::secret::{KeyRecord, PartialDecryption};
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::{JointKeyId, KeyCertificate, RepeatCause, SeatName, SeatSignature, SecretProgress, SecretStage};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::schema;

/// The present round of a secret vote that has no result yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SecretRound {
    pub stage: SecretRoundStage,
    /// While the round is open: the seats that have no share of its key.
    pub without_share: Vec<String>,
    /// Once the round is sealed: the seats that have not decrypted the sum yet.
    pub waits_for: Vec<String>,
    /// Why the ballots of the previous round do not count: `restore`, `appeal`, `omission` or `administrator`. Null in
    /// the first round.
    pub repeated: Option<String>,
}

/// `open`: the round takes ballots. `sealed`: voting has ended, and the seats decrypt the sum. `void`: the ballots do not
/// count, and the next round has not begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SecretRoundStage {
    Open,
    Sealed,
    Void,
}

impl From<SecretProgress> for SecretRound {
    fn from(progress: SecretProgress) -> Self {
        let (stage, without_share, waits_for) = match progress.stage {
            SecretStage::Open { without_share } => (SecretRoundStage::Open, without_share, vec![]),
            SecretStage::Sealed(round) => (SecretRoundStage::Sealed, vec![], round.waits_for),
            SecretStage::Void => (SecretRoundStage::Void, vec![], vec![]),
        };
        let names = |seats: Vec<SeatName>| seats.iter().map(ToString::to_string).collect();
        let repeated = progress.repeated.map(|cause| match cause {
            RepeatCause::Restore => "restore",
            RepeatCause::Appeal => "appeal",
            RepeatCause::Omission => "omission",
            RepeatCause::Administrator => "administrator",
        });
        Self {
            stage,
            without_share: names(without_share),
            waits_for: names(waits_for),
            repeated: repeated.map(str::to_owned),
        }
    }
}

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
            confirmations: confirmations.map(|(seat, signature)| (seat, hex(signature))).collect(),
        }
    }
}

impl KeyCertificateBody {
    /// Returns the certificate, or `None` if a signature does not have 128 hexadecimal digits.
    pub fn certificate(self) -> Option<KeyCertificate> {
        let signature = |text: String| {
            let (first, second) = text.split_at_checked(64)?;
            let halves: [Digest; 2] = [first.parse().ok()?, second.parse().ok()?];
            let bytes = halves.map(|half| *half.as_bytes()).concat();
            Some(SeatSignature::new(bytes.as_slice().try_into().ok()?))
        };
        let confirmations = self.confirmations.into_iter();
        let confirmations: Option<_> = confirmations.map(|(seat, text)| Some((seat, signature(text)?))).collect();
        Some(KeyCertificate { id: self.id, record: self.record, confirmations: confirmations? })
    }
}
