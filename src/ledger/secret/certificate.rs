//! Certificates of joint keys, with which voters check the key before they encrypt a ballot.

use std::collections::BTreeMap;

use aegis_crypto::committee::SeatNo;
use aegis_crypto::secret::KeyRecord;
use aegis_crypto::{Committee, Digest, Signatures};
use serde::{Deserialize, Serialize};

use crate::tables::{key, record};
use crate::types::{JointKeyId, ProposalNo, SeatSignature};

/// The joint key of a secret round, confirmed by a quorum of the committee.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyCertificate {
    pub id: JointKeyId,
    pub record: KeyRecord,
    /// For each seat that confirms the record, its signature over [`JointKeyId::confirmation`].
    pub confirmations: BTreeMap<SeatNo, SeatSignature>,
}

/// Why nobody should encrypt a ballot to a joint key.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyCertificateError {
    #[error("the joint key belongs to the cluster {found}, not to {expected}")]
    Cluster { found: Digest, expected: Digest },
    #[error("the joint key belongs to epoch {found}, not to epoch {expected}")]
    Epoch { found: u64, expected: u64 },
    #[error("the joint key was made by the committee {found}, not by {expected}")]
    Committee { found: Digest, expected: Digest },
    #[error("{found} seats can decrypt with the joint key, but a quorum has {expected}")]
    Threshold { found: u8, expected: u8 },
    #[error("seat {seat} has not confirmed the joint key")]
    Signature { seat: SeatNo },
    #[error("{found} seats have confirmed the joint key, but {expected} must")]
    Quorum { found: usize, expected: u8 },
}

impl KeyCertificate {
    /// Checks that a quorum of the committee has confirmed the key for this cluster. `committee` must be the committee
    /// of the key's epoch.
    /// Fails with the first fault.
    pub fn verify(
        &self,
        cluster: Digest,
        committee: &Committee,
        signatures: &Signatures,
    ) -> Result<(), KeyCertificateError> {
        let Self { id, record, confirmations } = self;
        if id.cluster != cluster {
            let (found, expected) = (id.cluster, cluster);
            return Err(KeyCertificateError::Cluster { found, expected });
        }
        if id.epoch != committee.epoch() {
            let (found, expected) = (id.epoch, committee.epoch());
            return Err(KeyCertificateError::Epoch { found, expected });
        }
        if id.committee != committee.digest() {
            let (found, expected) = (id.committee, committee.digest());
            return Err(KeyCertificateError::Committee { found, expected });
        }
        let expected = committee.seats().quorum();
        if record.threshold() != expected {
            let found = record.threshold();
            return Err(KeyCertificateError::Threshold { found, expected });
        }
        let digest = id.confirmation(&record.digest());
        for (seat, signature) in confirmations {
            let key = committee.key(*seat);
            let verifies = |key| signature.verify(key, &digest, signatures).is_ok();
            if !key.is_some_and(verifies) {
                return Err(KeyCertificateError::Signature { seat: *seat });
            }
        }
        let found = confirmations.len();
        if found < usize::from(expected) {
            return Err(KeyCertificateError::Quorum { found, expected });
        }
        Ok(())
    }
}

record!(KeyCertificate in KeyCertificates, "certificate of a joint key", key::round(no: ProposalNo, round: u32));
