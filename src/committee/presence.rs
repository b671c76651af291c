//! The proof that a node has the key of a seat, and would sign a result with it now (ADR 84).

use aegis_crypto::{Digest, PublicKey, SecretKey};
use aegis_peers::NodeId;
use serde::{Deserialize, Serialize};

const DOMAIN: &[u8] = b"aegis seat presence 1\0";

/// A seat signs this challenge. It names the node that is asked, so another node cannot relay the signature as its own.
#[derive(Clone, Copy, Debug)]
pub struct PresenceChallenge {
    pub cluster: Digest,
    pub incarnation: u64,
    pub node: NodeId,
    pub nonce: [u8; 16],
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SeatPresence {
    key: [u8; 32],
    pub(crate) epoch: u64,
    pub(crate) view: u64,
    signature: Vec<u8>,
}

impl PresenceChallenge {
    fn signed_bytes(&self, epoch: u64, view: u64) -> Vec<u8> {
        let numbers = [self.incarnation, self.node.get(), epoch, view].map(u64::to_be_bytes);
        [DOMAIN, self.cluster.as_bytes(), numbers.as_flattened(), &self.nonce].concat()
    }

    pub(crate) fn answer(&self, key: &SecretKey, epoch: u64, view: u64) -> SeatPresence {
        let signature = key.sign(&self.signed_bytes(epoch, view)).to_vec();
        SeatPresence { key: key.public().to_bytes(), epoch, view, signature }
    }

    /// Returns the key that has answered this challenge.
    pub fn verify(&self, presence: &SeatPresence) -> Option<PublicKey> {
        let (key, signature) = (PublicKey::from_bytes(&presence.key).ok()?, presence.signature.as_slice());
        key.verify(&self.signed_bytes(presence.epoch, presence.view), signature.try_into().ok()?).ok()?;
        Some(key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proof_answers_only_its_own_challenge() {
        let (key, node) = (SecretKey::from_seed(&[1; 32]), |id| NodeId::new(id).unwrap());
        let asked = PresenceChallenge { cluster: Digest::of("a"), incarnation: 1, node: node(2), nonce: [3; 16] };
        let proof = asked.answer(&key, 4, 5);
        assert_eq!(asked.verify(&proof), Some(key.public()));
        for other in [
            PresenceChallenge { cluster: Digest::of("b"), ..asked },
            PresenceChallenge { incarnation: 2, ..asked },
            PresenceChallenge { node: node(3), ..asked },
            PresenceChallenge { nonce: [4; 16], ..asked },
        ] {
            assert_eq!(other.verify(&proof), None, "{other:?}");
        }
        for altered in [
            SeatPresence { key: SecretKey::from_seed(&[2; 32]).public().to_bytes(), ..proof.clone() },
            SeatPresence { epoch: 5, ..proof.clone() },
            SeatPresence { view: 4, ..proof.clone() },
        ] {
            assert_eq!(asked.verify(&altered), None, "{altered:?}");
        }
    }
}
