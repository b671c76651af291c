//! Signs webhooks as the Standard Webhooks specification describes: once with a secret that the receiver knows, and
//! once with a private key, for receivers that verify with the public key.

use std::fmt::Write as _;
use std::path::Path;

use aegis_crypto::SecretKey;
use aegis_files::secret;
use aegis_ledger::Name;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use sha2::{Digest as _, Sha256};
use zeroize::Zeroizing;

use crate::error::NotifyError;

/// The prefix of a secret.
const SECRET_PREFIX: &str = "whsec_";
/// The prefix of a public key.
const PUBLIC_PREFIX: &str = "whpk_";
/// The length of a generated secret, in bytes.
const SECRET_LEN: usize = 32;
/// The lengths that a secret may have, in bytes.
const SECRET_LENS: std::ops::RangeInclusive<usize> = 24..=64;

/// Signs the messages to one webhook.
pub(crate) struct WebhookSigner {
    /// The shared secrets. There are several while a receiver changes from an old one to a new one.
    secrets: Vec<Zeroizing<Vec<u8>>>,
    key: SecretKey,
}

impl WebhookSigner {
    /// Reads the secrets and the key. Generates whichever file does not exist yet.
    pub(crate) fn open(secret: &Path, key: &Path) -> Result<Self, NotifyError> {
        if !secret.exists() {
            let mut drawn = Zeroizing::new([0; SECRET_LEN]);
            getrandom::fill(&mut *drawn).map_err(NotifyError::NewSecret)?;
            let text = Zeroizing::new(format!("{SECRET_PREFIX}{}\n", STANDARD.encode(*drawn)));
            secret::create(secret, &text)?;
        }
        if !key.exists() {
            let drawn = SecretKey::generate().map_err(NotifyError::NewKey)?;
            secret::create(key, &drawn.to_pem())?;
        }
        let text = secret::read(secret)?;
        let secrets: Option<Vec<_>> = text.lines().map(parse).collect();
        let secrets = secrets.filter(|secrets| !secrets.is_empty());
        let no_secret = || NotifyError::WebhookSecret(secret.to_owned());
        Ok(Self { secrets: secrets.ok_or_else(no_secret)?, key: secret::read_key(key)? })
    }

    /// The public key that receivers can verify signatures with.
    pub(crate) fn public_key(&self) -> String {
        let key = self.key.public().to_bytes();
        format!("{PUBLIC_PREFIX}{}", STANDARD.encode(key))
    }

    /// The `webhook-signature` of a message to a webhook: all signatures, of which a receiver verifies one.
    pub(crate) fn sign(&self, webhook: &Name, id: &str, timestamp: i64, body: &str) -> String {
        let signed = format!("{id}.{timestamp}.{body}");
        let mut signatures = String::new();
        for secret in &self.secrets {
            let mac = Hmac::<Sha256>::new_from_slice(secret).expect("a key may have any length");
            let mac = mac.chain_update(signed.as_bytes()).finalize().into_bytes();
            let _ = write!(signatures, "v1,{} ", STANDARD.encode(mac));
        }
        // `v1a` is an older form, which does not name the receiver. The reference libraries use `v2a`.
        let own = self.key.sign(signed.as_bytes());
        let _ = write!(signatures, "v1a,{} ", STANDARD.encode(own));
        let own = self.key.sign(&Sha256::digest(format!("{webhook}.{signed}")));
        let _ = write!(signatures, "v2a,{}", STANDARD.encode(own));
        signatures
    }
}

fn parse(line: &str) -> Option<Zeroizing<Vec<u8>>> {
    let encoded = line.trim().strip_prefix(SECRET_PREFIX)?;
    let secret = Zeroizing::new(STANDARD.decode(encoded).ok()?);
    SECRET_LENS.contains(&secret.len()).then_some(secret)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn signer(lines: &str) -> Result<WebhookSigner, NotifyError> {
        let folder = tempfile::tempdir().unwrap();
        let secret = folder.path().join("secret");
        if !lines.is_empty() {
            secret::create(&secret, lines).unwrap();
        }
        WebhookSigner::open(&secret, &folder.path().join("key.pem"))
    }

    /// The example of the specification's reference libraries.
    #[test]
    fn a_message_is_signed_as_the_specification_requires() {
        let signer = signer("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n").unwrap();
        let signature = signer.sign(
            &"all".parse().unwrap(),
            "msg_p5jXN8AQM9LWM0D4loKWxJek",
            1_614_265_330,
            r#"{"test": 2432232314}"#,
        );
        let expected = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE= v1a,";
        assert!(signature.starts_with(expected), "{signature}");
    }

    #[test]
    fn a_secret_is_generated_and_an_old_one_still_signs_beside_a_new_one() {
        let count = |signer: &WebhookSigner| {
            let signatures = signer.sign(&"all".parse().unwrap(), "id", 0, "");
            signatures.split(' ').count()
        };
        assert_eq!(count(&signer("").unwrap()), 3);
        let lines = [1, 2].map(|byte| format!("{SECRET_PREFIX}{}", STANDARD.encode([byte; 24])));
        let both = signer(&lines.join("\n")).unwrap();
        assert_eq!(count(&both), 4);
        assert!(both.public_key().starts_with("whpk_"));
    }

    #[test]
    fn an_invalid_secret_is_refused() {
        for lines in ["secret", "whsec_short", "whsec_!!!", "\n"] {
            let failure = signer(lines).err().unwrap().to_string();
            assert!(failure.contains("has no valid webhook secret"), "{lines}: {failure}");
        }
    }
}
