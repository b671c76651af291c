//! Named keys that sign notes, and the text form in which verifiers receive them.
//!
//! There are two kinds of Ed25519 signatures: signatures of a note (<https://c2sp.org/signed-note>), and cosignatures
//! of a checkpoint, which include the time (<https://c2sp.org/tlog-cosignature>). The key id is the first 4 bytes of
//! `SHA-256(name || 0x0A || kind || public key)`. From the id, a verifier knows which key to use and which kind of
//! signature to check. So the same key can make both kinds.

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use thiserror::Error;

use super::SignatureLine;
use crate::digest::Digest;
use crate::key::{PublicKey, SIGNATURE_LEN};
use crate::quoted::{Quoted, shortened};

/// Length of a key id in bytes.
pub(super) const KEY_ID_LEN: usize = 4;

/// Distinguishes keys with the same name. It is only a hint: anybody can create a key with a given
/// id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct KeyId(pub(super) [u8; KEY_ID_LEN]);

impl KeyId {
    /// Computes the id of a named key. `encoded` is the key's kind, followed by its bytes.
    pub(super) fn of(name: &str, encoded: &[u8]) -> Self {
        let digest = Digest::of([name.as_bytes(), b"\n", encoded].concat());
        let id = digest.as_bytes().first_chunk();
        Self(*id.expect("a digest has more than 4 bytes"))
    }
}

impl fmt::Display for KeyId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}", u32::from_be_bytes(self.0))
    }
}

/// Why a text cannot be the name of a key.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum NameError {
    #[error("a key's name is not empty")]
    Empty,
    /// A signature line or a list of keys could not be parsed if a name had this character.
    #[error(
        "the key's name {} has a space, a plus sign or a control character; \
         a URL without its scheme has none",
        Quoted(.found)
    )]
    Character { found: String },
}

pub(super) fn check_name(name: &str) -> Result<(), NameError> {
    if name.is_empty() {
        return Err(NameError::Empty);
    }
    if name.chars().any(|char| char.is_whitespace() || char == '+' || super::is_control(char)) {
        return Err(NameError::Character { found: shortened(name) });
    }
    Ok(())
}

/// The kind of signature that a key makes. The numbers come from the specification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
enum NoteKeyKind {
    /// Signs the text of a note.
    Note = 0x01,
    /// Signs the text of a checkpoint and the time.
    Cosignature = 0x04,
}

/// An Ed25519 key that signs notes under a name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct NoteKey {
    name: String,
    key: PublicKey,
    kind: NoteKeyKind,
    id: KeyId,
}

impl NoteKey {
    /// Names a key. The name should be a URL without its scheme.
    /// Fails if the name is empty or has spaces, plus signs or control characters.
    pub fn new(name: String, key: PublicKey) -> Result<Self, NameError> {
        Self::of_kind(name, key, NoteKeyKind::Note)
    }

    /// Names a key that cosigns checkpoints. With a cosignature, the signer confirms that the log only grew up to this
    /// checkpoint, and at what time the signer checked this.
    /// Fails like [`NoteKey::new`].
    pub fn cosigner(name: String, key: PublicKey) -> Result<Self, NameError> {
        Self::of_kind(name, key, NoteKeyKind::Cosignature)
    }

    fn of_kind(name: String, key: PublicKey, kind: NoteKeyKind) -> Result<Self, NameError> {
        check_name(&name)?;
        let id = KeyId::of(&name, &encoded(kind, &key));
        Ok(Self { name, key, kind, id })
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub const fn public_key(&self) -> &PublicKey {
        &self.key
    }

    pub const fn id(&self) -> KeyId {
        self.id
    }

    /// Returns the key in the text form for verifiers, called *vkey*: the name, the key id, and the
    /// kind with the key's bytes.
    pub fn vkey(&self) -> String {
        let encoded = STANDARD.encode(encoded(self.kind, &self.key));
        format!("{}+{}+{encoded}", self.name, self.id)
    }

    /// Returns the signature line for this key's `signature` of the note's text. This method does not verify the
    /// signature; use [`Note::verify`](super::Note::verify) for that.
    pub fn line(&self, signature: &[u8; SIGNATURE_LEN]) -> SignatureLine {
        self.carry(signature.to_vec())
    }

    /// Returns the signature line of a [cosigner](Self::cosigner), whose signature covers a
    /// [`cosigned_text`].
    pub fn line_at(&self, time_s: u64, signature: &[u8; SIGNATURE_LEN]) -> SignatureLine {
        self.carry([time_s.to_be_bytes().as_slice(), signature].concat())
    }

    fn carry(&self, signature: Vec<u8>) -> SignatureLine {
        SignatureLine { name: self.name.clone(), key_id: self.id, signature }
    }

    /// Returns true if `signature` is this key's valid signature of a note with this text.
    pub(super) fn has_signed(&self, text: &str, signature: &[u8]) -> bool {
        let (signed, signature) = match self.kind {
            NoteKeyKind::Note => (text.to_owned(), signature),
            NoteKeyKind::Cosignature => match signature.split_first_chunk() {
                Some((time, rest)) => (cosigned_text(text, u64::from_be_bytes(*time)), rest),
                None => return false,
            },
        };
        let signature = signature.try_into().ok();
        signature.is_some_and(|signature| self.key.verify(signed.as_bytes(), signature).is_ok())
    }
}

/// Returns the text that a cosignature covers: the time, in seconds since 1970, and the whole text
/// of the checkpoint.
pub fn cosigned_text(text: &str, time_s: u64) -> String {
    format!("cosignature/v1\ntime {time_s}\n{text}")
}

/// Returns the key's bytes, preceded by its kind.
fn encoded(kind: NoteKeyKind, key: &PublicKey) -> Vec<u8> {
    [[kind as u8].as_slice(), &key.to_bytes()].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::note::Note;

    /// The example of <https://c2sp.org/signed-note#verifier-keys>.
    #[test]
    fn a_vkey_is_written_as_specified() {
        let encoded = "AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k";
        let bytes = STANDARD.decode(encoded).unwrap();
        let key = PublicKey::from_bytes(bytes[1..].try_into().unwrap()).unwrap();
        let key = NoteKey::new("example.com/foo".to_owned(), key).unwrap();
        assert_eq!(key.vkey(), format!("example.com/foo+530d903a+{encoded}"));
        let note = "This is an example message.\n\n\u{2014} example.com/foo Uw2QOkn8srV1yJGh2VYRlL1Tnagv1Y\
            Eq6TfXppzi2ONncAlTgK7Ztg1ERYNZXsYjOBH3mFXmRKuwHjG1Yu72IneyaQM=\n";
        let note = Note::parse(note.as_bytes()).unwrap();
        assert!(note.verify(&[key]).is_ok());
    }
}
