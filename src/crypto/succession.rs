//! The statement with which a restore ends earlier incarnations of a cluster (ADR 80).

use std::collections::BTreeSet;
use std::fmt;

use aws_lc_rs::signature::{ECDSA_P256_SHA256_ASN1, UnparsedPublicKey};

use crate::{Digest, base64url};

/// The public key of a cluster's certificate authority, as base64url of its DER form.
pub fn authority_key(der: &[u8]) -> String {
    base64url::encode(der)
}

/// Its text is `<incarnation>:<ended>,<ended>:<signature>`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Succession {
    pub incarnation: u64,
    pub ended: BTreeSet<u64>,
    signature: Vec<u8>,
}

impl Succession {
    /// `sign` signs with the key of the cluster's certificate authority.
    /// Fails if `sign` does.
    pub fn new<E>(
        cluster: &Digest,
        incarnation: u64,
        ended: BTreeSet<u64>,
        sign: impl FnOnce(&[u8]) -> Result<Vec<u8>, E>,
    ) -> Result<Self, E> {
        let unsigned = Self { incarnation, ended, signature: Vec::new() };
        Ok(Self { signature: sign(unsigned.signed_text(cluster).as_bytes())?, ..unsigned })
    }

    pub fn parse(text: &str) -> Option<Self> {
        let (incarnation, rest) = text.split_once(':')?;
        let (ended, signature) = rest.split_once(':')?;
        Some(Self {
            incarnation: incarnation.parse().ok()?,
            ended: ended.split(',').map(|it| it.parse().ok()).collect::<Option<_>>()?,
            signature: base64url::decode(signature).ok()?,
        })
    }

    /// Returns true if it ends this incarnation, and one of these [keys](authority_key) has signed it.
    pub fn ends(&self, cluster: &Digest, incarnation: u64, authority_keys: &[String]) -> bool {
        let text = self.signed_text(cluster);
        let has_signed =
            |key| UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, key).verify(text.as_bytes(), &self.signature).is_ok();
        self.ended.contains(&incarnation)
            && authority_keys.iter().filter_map(|key| base64url::decode(key).ok()).any(has_signed)
    }

    fn signed_text(&self, cluster: &Digest) -> String {
        format!("aegis/succession/1\n{cluster}\n{}", self.claim())
    }

    fn claim(&self) -> String {
        format!("{}:{}", self.incarnation, Vec::from_iter(self.ended.iter().map(u64::to_string)).join(","))
    }
}

impl fmt::Display for Succession {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.claim(), base64url::encode(&self.signature))
    }
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::encoding::AsDer as _;
    use aws_lc_rs::rand::SystemRandom;
    use aws_lc_rs::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair as _};

    use super::*;

    #[test]
    fn a_statement_ends_only_what_the_authority_has_signed() {
        let [own, other] = [(); 2].map(|()| EcdsaKeyPair::generate(&ECDSA_P256_SHA256_ASN1_SIGNING).unwrap());
        let keys = [&other, &own].map(|key| authority_key(key.public_key().as_der().unwrap().as_ref()));
        let sign = |text: &[u8]| own.sign(&SystemRandom::new(), text).map(|it| it.as_ref().to_vec());
        let text = Succession::new(&Digest::ZERO, 9, [0, 7].into(), sign).unwrap().to_string();
        let ends = |text: &str, cluster, incarnation, keys| {
            Succession::parse(text).is_some_and(|it| it.ends(cluster, incarnation, keys))
        };
        assert_eq!([0, 7, 8, 9].map(|it| ends(&text, &Digest::ZERO, it, &keys)), [true, true, false, false]);
        let other_cluster = Digest::of("other");
        assert!(!ends(&text, &other_cluster, 0, &keys) && !ends(&text, &Digest::ZERO, 0, &keys[..1]));
        for forged in ["8:0,7:", "9:0,7,8:", "9:0:", "9::"] {
            assert!(!ends(&text.replacen("9:0,7:", forged, 1), &Digest::ZERO, 0, &keys), "{forged}");
        }
    }
}
