//! A cache of verified signatures and of verified secret ballots.
//!
//! A node handles many signatures several times. For example, it needs the signature of a PBFT commit when the commit
//! arrives, and again in the certificate. With the cache, each signature is verified only once.

use std::fmt;
use std::sync::Arc;

use crate::fingerprint::Fingerprint;
use crate::key::{BadSignature, PublicKey, SIGNATURE_LEN, SecretKey};
use crate::secret::{BallotContext, BallotProofError, ChoiceRule, EncryptedBallot, ProofHint, VerifiedBallot};

/// The first part of the fingerprints of secret ballots. Those of signatures begin with a public key, and nobody knows
/// the secret key for these bytes.
const SECRET_BALLOT: &[u8; 32] = b"aegis/secret-ballot/fingerprint/";

/// A store of signatures that have been verified.
pub trait VerifiedSignatures: Send + Sync {
    /// Returns true if the signature was verified. The fingerprint also covers the message and the
    /// key. An implementation must never return true for a signature that was not verified.
    fn is_verified(&self, signature: &Fingerprint) -> bool;

    /// Records a signature that was just verified.
    fn remember(&self, signature: Fingerprint);
}

/// Verifies signatures. If there is a cache, each signature is verified only once. All values of this type are equal,
/// so the type can be a field of a state that is compared.
#[derive(Clone, Default)]
pub struct Signatures(Option<Arc<dyn VerifiedSignatures>>);

impl Signatures {
    /// Uses `signatures` as the cache.
    pub fn of(signatures: Arc<dyn VerifiedSignatures>) -> Self {
        Self(Some(signatures))
    }

    /// Signs `message`, and caches the signature as verified.
    pub fn sign(&self, key: &SecretKey, message: &[u8]) -> [u8; SIGNATURE_LEN] {
        let signature = key.sign(message);
        if let Some(signatures) = &self.0 {
            signatures.remember(Fingerprint::of_parts([&key.public().to_bytes(), &signature, message]));
        }
        signature
    }

    /// Checks that `key` has signed `message`.
    /// Fails with [`BadSignature`], like [`PublicKey::verify`].
    pub fn verify(&self, key: &PublicKey, message: &[u8], signature: &[u8; SIGNATURE_LEN]) -> Result<(), BadSignature> {
        let Some(signatures) = &self.0 else {
            return key.verify(message, signature);
        };
        let name = Fingerprint::of_parts([&key.to_bytes(), signature, message]);
        if signatures.is_verified(&name) {
            return Ok(());
        }
        key.verify(message, signature)?;
        signatures.remember(name);
        Ok(())
    }

    /// Checks the proof of an encrypted ballot, and returns its ciphertexts. A ballot from the cache has no hint.
    /// Fails with [`BallotProofError`], like [`EncryptedBallot::verify`].
    pub fn verify_ballot(
        &self,
        ballot: &EncryptedBallot,
        context: &BallotContext<'_>,
        rule: ChoiceRule,
        options: usize,
        hint: &ProofHint,
    ) -> Result<VerifiedBallot, BallotProofError> {
        let bytes = ballot.as_bytes();
        let verify = || EncryptedBallot::verify_with_hint(bytes, context, rule, options, hint);
        let Some(verified) = &self.0 else {
            return verify();
        };
        // The length of a ballot determines the rule and the number of options.
        let name = Fingerprint::of_parts([SECRET_BALLOT, context.digest().as_ref(), bytes]);
        if verified.is_verified(&name) {
            return Ok(VerifiedBallot {
                ciphertexts: EncryptedBallot::ciphertexts(bytes, options)?,
                hint: ProofHint::default(),
            });
        }
        verify().inspect(|_| verified.remember(name))
    }
}

impl fmt::Debug for Signatures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Signatures")
    }
}

impl PartialEq for Signatures {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Signatures {}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::sync::Mutex;

    use super::*;

    #[derive(Default)]
    struct Seen(Mutex<BTreeSet<Fingerprint>>);

    impl VerifiedSignatures for Seen {
        fn is_verified(&self, signature: &Fingerprint) -> bool {
            self.0.lock().unwrap().contains(signature)
        }

        fn remember(&self, signature: Fingerprint) {
            assert!(self.0.lock().unwrap().insert(signature), "verified twice");
        }
    }

    #[test]
    fn a_cached_signature_does_not_verify_another_one() {
        let seen = Arc::new(Seen::default());
        let signatures = Signatures::of(seen.clone());
        let [one, two] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]));
        let signature = one.sign(b"yes");
        for _ in 0..2 {
            signatures.verify(&one.public(), b"yes", &signature).unwrap();
        }
        let mut other = signature;
        other[63] ^= 1;
        for (key, message, signature) in
            [(&two, &b"yes"[..], &signature), (&one, b"no", &signature), (&one, b"yes", &other)]
        {
            let verified = signatures.verify(&key.public(), message, signature);
            assert_eq!(verified, Err(BadSignature));
        }
        assert_eq!(seen.0.lock().unwrap().len(), 1, "an invalid signature was cached");
        let own = signatures.sign(&two, b"yes");
        assert_eq!(signatures.verify(&two.public(), b"no", &own), Err(BadSignature));
        assert_eq!(seen.0.lock().unwrap().len(), 2);
        signatures.verify(&two.public(), b"yes", &own).unwrap();
        assert_eq!(seen.0.lock().unwrap().len(), 2, "the signer's own signature was verified");
    }
}
