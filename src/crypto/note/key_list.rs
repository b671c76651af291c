//! The list of a committee's quantum-safe keys. It is the text of a signed note:
//!
//! ```text
//! aegis/<cluster id>/post-quantum-keys
//! epoch <number>
//! quorum <number>
//! <the vkey of each seat>
//! ```
//!
//! Each seat signs the list twice. Its Ed25519 signature ties the list to the genesis document for as long as Ed25519 is
//! safe, and its ML-DSA signature ties it to earlier lists. The text cannot be taken for a checkpoint, whose second line
//! is a number, or for a cosigned message, which begins with `subtree/v1`.

use std::collections::BTreeSet;
use std::fmt;

use thiserror::Error;

use super::{Note, NoteKey, PostQuantumCosigner, PostQuantumSecret, SignatureLine};
use crate::committee::SEATS_MAX;
use crate::digest::Digest;
use crate::key::SecretKey;

/// The quantum-safe keys of the seats of an epoch. It lacks the seats that have not announced a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyList {
    cluster: Digest,
    epoch: u64,
    quorum: u8,
    cosigners: Vec<PostQuantumCosigner>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the text is not a list of quantum-safe keys")]
pub struct KeyListError;

impl KeyList {
    /// Returns `None` unless the keys are different, and a quorum is more than half of them but not more than all.
    pub fn new(cluster: Digest, epoch: u64, quorum: u8, cosigners: Vec<PostQuantumCosigner>) -> Option<Self> {
        let count = u8::try_from(cosigners.len()).ok()?;
        let keys: BTreeSet<_> = cosigners.iter().map(PostQuantumCosigner::key).collect();
        let has_quorum = count / 2 < quorum && quorum <= count;
        (has_quorum && count <= SEATS_MAX && keys.len() == cosigners.len()).then_some(Self {
            cluster,
            epoch,
            quorum,
            cosigners,
        })
    }

    /// Parses the text of a list's note.
    /// Fails unless the text is exactly what `Display` writes for a list.
    pub fn parse(text: &str) -> Result<Self, KeyListError> {
        let read = || {
            let mut lines = text.lines();
            let mut value = |name| lines.next()?.strip_prefix(name);
            let cluster = value("aegis/")?.strip_suffix("/post-quantum-keys")?;
            let (epoch, quorum) = (value("epoch ")?, value("quorum ")?);
            let cosigners = lines.map(PostQuantumCosigner::from_vkey);
            Self::new(
                cluster.parse().ok()?,
                epoch.parse().ok()?,
                quorum.parse().ok()?,
                cosigners.collect::<Option<_>>()?,
            )
        };
        let list = read().filter(|list| list.to_string() == text);
        list.ok_or(KeyListError)
    }

    pub const fn cluster(&self) -> Digest {
        self.cluster
    }

    pub const fn epoch(&self) -> u64 {
        self.epoch
    }

    /// The number of keys that must sign a checkpoint or another list.
    pub const fn quorum(&self) -> u8 {
        self.quorum
    }

    pub fn cosigners(&self) -> &[PostQuantumCosigner] {
        &self.cosigners
    }

    /// Signs the list with both keys of a seat. `cosigner` is the seat's public key for `secret`.
    pub fn sign(&self, cosigner: &PostQuantumCosigner, seat_key: &SecretKey, secret: &PostQuantumSecret) -> Note {
        let text = self.to_string();
        let note_key = NoteKey::new(cosigner.name().to_owned(), seat_key.public());
        let note_key = note_key.expect("a cosigner has a valid name");
        let lines = vec![note_key.line(&seat_key.sign(text.as_bytes())), cosigner.line(secret.sign(text.as_bytes()))];
        Note::new(text, lines).expect("a list and two lines make a note")
    }
}

impl fmt::Display for KeyList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "aegis/{}/post-quantum-keys", self.cluster)?;
        writeln!(f, "epoch {}\nquorum {}", self.epoch, self.quorum)?;
        self.cosigners.iter().try_for_each(|cosigner| writeln!(f, "{}", cosigner.vkey()))
    }
}

impl PostQuantumCosigner {
    /// Returns true if the line is this key's valid signature of the list with this text.
    pub fn has_signed_list(&self, text: &str, line: &SignatureLine) -> bool {
        self.signature_in(line).is_some_and(|signature| self.verifies(text.as_bytes(), signature))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn list(seeds: &[u8], quorum: u8) -> Option<KeyList> {
        let cosigners = seeds.iter().zip(0..).map(|(seed, seat)| {
            let key = PostQuantumSecret::derive(&SecretKey::from_seed(&[*seed; 32]), &Digest::ZERO);
            PostQuantumCosigner::new(format!("n{seat}"), key.public()).unwrap()
        });
        KeyList::new(Digest::ZERO, 2, quorum, cosigners.collect())
    }

    #[test]
    fn a_quorum_is_a_majority_of_different_keys() {
        assert!(list(&[1, 2, 3, 4], 3).is_some() && list(&[1, 2, 3], 3).is_some());
        assert_eq!(list(&[1, 2, 3, 4], 2), None);
        assert_eq!(list(&[1, 2], 3), None);
        assert_eq!(list(&[1, 2, 3, 1], 3), None);
        assert_eq!(list(&[], 0), None);
    }

    #[test]
    fn a_list_has_only_one_text() {
        let list = list(&[1], 1).unwrap();
        let text = list.to_string();
        assert_eq!(KeyList::parse(&text), Ok(list));
        proptest!(|(at in 0..160_usize, removed in 0..3_usize, added in "[0a+ \r\n]{0,2}")| {
            let changed = [&text[..at], &added, &text[at + removed..]].concat();
            if let Ok(list) = KeyList::parse(&changed) {
                prop_assert_eq!(list.to_string(), changed);
            }
        });
    }
}
