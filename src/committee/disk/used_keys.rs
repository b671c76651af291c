//! Records how a seat has used each joint key. The difference between two sums under one key would reveal ballots, so
//! a seat seals one set of ballots and decrypts one sum.
//!
//! The records are stored under the key itself, which stays the same when the seats get new shares. They contain no
//! secret and are never deleted.

use aegis_crypto::Digest;
use aegis_crypto::secret::JointKey;
use bytes::Bytes;

use super::{KeyPrefix, SafetyDisk};
use crate::error::ValidatorError;

/// Something that a seat does only once with a joint key. The discriminant is stored.
#[derive(Clone, Copy, Debug)]
#[repr(u8)]
pub(crate) enum KeyUse {
    /// The validator confirms which ballots count.
    Seal = 0,
    /// The seat decrypts their sum.
    Decrypt = 1,
}

impl SafetyDisk {
    /// Saves that the seat uses a joint key for the ballots with this digest. Returns false if it has used the key for
    /// other ballots.
    pub(crate) fn use_key(&self, key: JointKey, purpose: KeyUse, ballots: Digest) -> Result<bool, ValidatorError> {
        let name = self.name_of_use(key, purpose);
        if let Some(before) = self.store.committee_record(&name)? {
            return Ok(before == ballots.as_bytes());
        }
        let record = Bytes::copy_from_slice(ballots.as_bytes());
        let saved = self.write_all(vec![(name, Some(record))]);
        saved.map_err(ValidatorError::KeySecret)?;
        Ok(true)
    }

    /// Returns true if the seat has sealed or decrypted ballots with this joint key.
    pub(crate) fn has_used_key(&self, key: JointKey) -> Result<bool, ValidatorError> {
        let uses = self.store.committee_records(&self.key(KeyPrefix::KeyUse, &key.to_bytes()))?;
        Ok(!uses.is_empty())
    }

    fn name_of_use(&self, key: JointKey, purpose: KeyUse) -> Bytes {
        self.key(KeyPrefix::KeyUse, &[&key.to_bytes()[..], &[purpose as u8]].concat())
    }
}
