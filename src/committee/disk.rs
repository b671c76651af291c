//! Stores the records of the safety module, the evidence against validators and the secrets for joint keys in the node's
//! database, where their disk syncs are shared with the Raft log.

mod backdated;
mod signers;
mod used_keys;
mod verdicts;

use std::collections::BTreeSet;
use std::fmt;
use std::sync::mpsc;

use aegis_crypto::secret::KeySecret;
use aegis_crypto::{Digest, PublicKey};
use aegis_ledger::{ArchiveError, JointKeyId};
use aegis_pbft::{Disk, Draft, Evidence, GuardStep, Safety, SafetyWrite};
use aegis_storage::{CommitteeReadError, CommitteeRow, Store};
use bytes::Bytes;
use zeroize::Zeroizing;

use crate::error::{DiskError, SaveEvidenceError, ValidatorError};

pub(crate) use self::used_keys::KeyUse;

/// Maximum number of stored pieces of evidence. One piece is enough to convict a validator, and a faulty validator must
/// not fill the disk.
const EVIDENCE_MAX: usize = 256;

/// The first byte of a key among the committee's records. All kinds are listed here, so that no two can have the same byte.
#[derive(Clone, Copy, Debug)]
#[repr(u8)]
pub enum KeyPrefix {
    /// The records of the safety module.
    Safety = b's',
    Evidence = b'e',
    /// The nodes that may not lead.
    Distrust = b'd',
    /// The secrets for joint keys.
    KeySecret = b'k',
    KeyUse = b'u',
    /// The newest versions of signers.
    SignerVersion = b'v',
    /// The committees that the seat accepts without a proof.
    KnownCommittees = b'p',
    /// The founded committees that the seat knew when it first saw a key.
    KnownFoundings = b'f',
    /// The newest heads of verdicts that the seat has signed.
    VerdictHead = b'r',
    /// The records of a seat if the process runs several seats. The seat's public key follows the prefix.
    OneOfSeveralSeats = b't',
    /// The node's record of whether it trusts its tables.
    TableTrust = b'c',
    /// The node's record of the history that it must not give up.
    History = b'h',
    /// The entries that the seat has found to be backdated.
    Backdated = b'b',
    /// The node's record of the erased texts that it has removed from its files.
    Cleaning = b'w',
}

fn encode(record: &impl serde::Serialize) -> Bytes {
    postcard::to_vec(record).expect("numbers and digests can be encoded").into()
}

fn decode<T: serde::de::DeserializeOwned>(record: &[u8], about: &str) -> Result<T, ValidatorError> {
    let damaged = |error| ArchiveError { reason: format!("the seat's record about {about} is damaged: {error}") };
    Ok(postcard::from_bytes(record).map_err(damaged)?)
}

/// Whether a store has the records of one seat or of several seats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// The records of the node's only seat. Their keys in the store do not contain the seat's public key.
    One,
    /// The records of several seats. Their keys in the store contain each seat's public key.
    Several,
}

impl fmt::Display for Arrangement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::One => "a single seat",
            Self::Several => "several seats in one process",
        })
    }
}

/// The part of the store with the records of one seat's safety module.
#[derive(Clone)]
pub(crate) struct SafetyDisk {
    store: Store,
    arrangement: Arrangement,
    /// Key prefix of all records of the seat.
    prefix: Vec<u8>,
}

impl SafetyDisk {
    /// Opens the records of a node's only seat.
    pub(crate) const fn of_one(store: Store) -> Self {
        Self { store, arrangement: Arrangement::One, prefix: Vec::new() }
    }

    /// Opens the records of the seat with this public key, which is one of several in the store.
    pub(crate) fn of_several(store: Store, key: &PublicKey) -> Self {
        Self {
            store,
            arrangement: Arrangement::Several,
            prefix: [&[KeyPrefix::OneOfSeveralSeats as u8], key.to_bytes().as_slice()].concat(),
        }
    }

    pub(crate) const fn arrangement(&self) -> Arrangement {
        self.arrangement
    }

    /// Returns the arrangement of the stored records if it differs from the arrangement that this seat uses.
    pub(crate) fn other_arrangement(&self) -> Result<Option<Arrangement>, CommitteeReadError> {
        // The list of nodes that may not lead belongs to the node, not to a seat.
        let (other, kinds) = match self.arrangement {
            Arrangement::One => (Arrangement::Several, &[KeyPrefix::OneOfSeveralSeats][..]),
            Arrangement::Several => {
                (Arrangement::One, &[KeyPrefix::Safety, KeyPrefix::Evidence, KeyPrefix::KeySecret][..])
            }
        };
        for kind in kinds {
            if !self.store.committee_records(&[*kind as u8])?.is_empty() {
                return Ok(Some(other));
            }
        }
        Ok(None)
    }

    pub(crate) fn records(&self) -> Result<Vec<CommitteeRow>, CommitteeReadError> {
        Ok(self.of_kind(KeyPrefix::Safety)?.collect())
    }

    pub(crate) fn distrusted(&self) -> Result<Vec<CommitteeRow>, CommitteeReadError> {
        Ok(self.of_kind(KeyPrefix::Distrust)?.collect())
    }

    /// Saves the record that a node may not lead, or deletes it if `record` is `None`.
    pub(crate) fn save_distrust(&self, node: u64, record: Option<Vec<u8>>) -> Result<(), DiskError> {
        let key = self.key(KeyPrefix::Distrust, &node.to_be_bytes());
        self.write_all(vec![(key, record.map(Into::into))])
    }

    pub(crate) fn evidence(&self) -> Result<Vec<Vec<u8>>, CommitteeReadError> {
        Ok(self.of_kind(KeyPrefix::Evidence)?.map(|(_, value)| value).collect())
    }

    fn of_kind(&self, kind: KeyPrefix) -> Result<impl Iterator<Item = CommitteeRow>, CommitteeReadError> {
        let prefix = self.key(kind, &[]);
        let records = self.store.committee_records(&prefix)?.into_iter();
        Ok(records.map(move |(mut key, value)| {
            key.drain(..prefix.len());
            (key, value)
        }))
    }

    /// Returns what the seat has stored for a joint key.
    pub(crate) fn key_secret(&self, key: &JointKeyId) -> Result<Option<StoredKeySecret>, CommitteeReadError> {
        let key = self.key(KeyPrefix::KeySecret, &joint_key_bytes(key));
        let record = self.store.committee_record(&key)?.map(Zeroizing::new);
        Ok(record.map(|record| StoredKeySecret::decode(&record)))
    }

    /// Saves what the seat needs for a joint key. The database also has copies of the secret in memory.
    pub(crate) fn save_key_secret(&self, key: &JointKeyId, secret: &StoredKeySecret) -> Result<(), DiskError> {
        let key = self.key(KeyPrefix::KeySecret, &joint_key_bytes(key));
        self.write_all(vec![(key, Some(secret.encode()))])
    }

    /// Returns the stored secrets for joint keys that are not in `needed`, for [`Self::delete`].
    pub(crate) fn useless_key_secrets<'a>(
        &self,
        needed: impl Iterator<Item = &'a JointKeyId>,
    ) -> Result<Vec<Bytes>, CommitteeReadError> {
        let needed: BTreeSet<_> = needed.map(joint_key_bytes).collect();
        let mut useless = Vec::new();
        for (key, secret) in self.of_kind(KeyPrefix::KeySecret)? {
            drop(Zeroizing::new(secret));
            if !needed.contains(&key) {
                useless.push(self.key(KeyPrefix::KeySecret, &key));
            }
        }
        Ok(useless)
    }

    /// Deletes secrets, and asks the node to remove them from its files.
    pub(crate) fn delete(&self, keys: Vec<Bytes>) -> Result<(), DiskError> {
        if !keys.is_empty() {
            self.write_all(keys.into_iter().map(|key| (key, None)).collect())?;
            self.store.request_committee_cleaning();
        }
        Ok(())
    }

    /// Saves a piece of evidence, unless it is already stored or the limit is reached. Returns true if the evidence was
    /// saved.
    pub(crate) fn save_evidence(&mut self, evidence: &Evidence) -> Result<bool, SaveEvidenceError> {
        let bytes = evidence.encode();
        let name = Digest::of(&bytes);
        let known = self.of_kind(KeyPrefix::Evidence)?.collect::<Vec<_>>();
        let is_known = known.iter().any(|(key, _)| key == name.as_bytes());
        if is_known || known.len() >= EVIDENCE_MAX {
            return Ok(false);
        }
        let key = self.key(KeyPrefix::Evidence, name.as_bytes());
        self.write_all(vec![(key, Some(bytes.into()))])?;
        Ok(true)
    }

    fn key(&self, kind: KeyPrefix, key: &[u8]) -> Bytes {
        [&self.prefix, &[kind as u8][..], key].concat().into()
    }

    fn write_all(&self, changes: Vec<(Bytes, Option<Bytes>)>) -> Result<(), DiskError> {
        let (sender, result) = mpsc::sync_channel(1);
        let done = Box::new(move |written| {
            // Sending cannot fail, because the receiver below waits for the result of the write.
            let _ = sender.send(written);
        });
        self.store.committee_write(changes, done)?;
        result.recv().map_err(|_| DiskError::Unanswered)??;
        Ok(())
    }
}

/// What a seat stores for a joint key.
pub(crate) struct StoredKeySecret {
    pub(crate) secret: KeySecret,
    /// The digest of the sum that an older version has decrypted. Now it is [stored under the key](KeyUse).
    pub(crate) decrypted: Option<Digest>,
}

impl StoredKeySecret {
    fn encode(&self) -> Bytes {
        let decrypted = self.decrypted.iter().flat_map(Digest::as_bytes);
        self.secret.as_bytes().iter().chain(decrypted).copied().collect()
    }

    fn decode(record: &[u8]) -> Self {
        let (parts, _) = record.as_chunks();
        let secret = parts.first().expect("the store checks its records");
        Self { secret: KeySecret::from_bytes(*secret), decrypted: parts.get(1).copied().map(Digest::from_bytes) }
    }
}

/// The part of a joint key's id that differs between the keys of a cluster.
fn joint_key_bytes(key: &JointKeyId) -> Vec<u8> {
    let numbers = [key.incarnation, key.epoch, key.number].map(u64::to_be_bytes);
    [numbers.as_flattened(), key.committee.as_bytes()].concat()
}

impl Disk for SafetyDisk {
    type Error = DiskError;

    fn write(&mut self, changes: Vec<SafetyWrite>) -> Result<(), DiskError> {
        let changes = changes
            .into_iter()
            .map(|change| (self.key(KeyPrefix::Safety, &change.key), change.value.map(Into::into)))
            .collect();
        self.write_all(changes)
    }

    fn accepted(&mut self, safety: &Safety, draft: &Draft) {
        if tracing::enabled!(tracing::Level::TRACE)
            && let Some(step) = GuardStep::of(safety, draft)
        {
            tracing::trace!(step = %serde_json::json!(step), "the safety module has taken a step");
        }
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use aegis_crypto::{Digest, SecretKey};
    use aegis_storage::{Identity, StoreOptions};
    use tempfile::TempDir;

    use super::*;

    pub(crate) fn open(dir: &TempDir) -> Store {
        let path = dir.path().join("store");
        if !path.exists() {
            let identity = Identity { cluster_id: Digest::ZERO, node_id: 1, incarnation: 0, store_id: [1; 16] };
            Store::create(&path, &identity).unwrap();
        }
        Store::open(&path, &StoreOptions::default()).unwrap()
    }

    fn seat(store: &Store, seed: u8) -> SafetyDisk {
        let key = SecretKey::from_seed(&[seed; 32]).public();
        SafetyDisk::of_several(store.clone(), &key)
    }

    #[test]
    fn a_seat_remembers_backdated_entries_after_a_restart() {
        let dir = TempDir::new().unwrap();
        let spans = [postcard::from_bytes(&[1, 2, 30]).unwrap()];
        seat(&open(&dir), 1).save_backdated(&spans).unwrap();
        let store = open(&dir);
        assert_eq!(seat(&store, 1).backdated().unwrap(), spans);
        assert_eq!(seat(&store, 2).backdated().unwrap(), []);
    }

    fn change(key: &str, value: Option<&str>) -> SafetyWrite {
        SafetyWrite { key: key.into(), value: value.map(Into::into) }
    }

    fn record(key: &str, value: &str) -> CommitteeRow {
        (key.into(), value.into())
    }

    #[test]
    fn seats_of_one_store_have_separate_records() {
        let dir = tempfile::tempdir().unwrap();
        let store = open(&dir);
        let (mut first, mut second) = (seat(&store, 1), seat(&store, 2));
        first.write(vec![change("a", Some("1")), change("b", Some("1"))]).unwrap();
        second.write(vec![change("a", Some("2"))]).unwrap();
        second.write(vec![change("b", None)]).unwrap();
        drop((first, second, store));

        let store = open(&dir);
        let records = |seed| seat(&store, seed).records().unwrap();
        assert_eq!(records(1), [record("a", "1"), record("b", "1")]);
        assert_eq!(records(2), [record("a", "2")]);
        assert_eq!(records(3), []);
    }

    #[test]
    fn only_the_secrets_of_needed_joint_keys_are_kept() {
        let dir = tempfile::tempdir().unwrap();
        let store = open(&dir);
        let (first, second) = (seat(&store, 1), seat(&store, 2));
        let key =
            |number| JointKeyId { cluster: Digest::ZERO, incarnation: 0, epoch: 1, number, committee: Digest::ZERO };
        let [old, new] = [1, 2].map(key);
        let stored = StoredKeySecret { secret: KeySecret::from_bytes([7; 32]), decrypted: Some(Digest::of("a sum")) };
        for (seat, key) in [(&first, old), (&first, new), (&second, old)] {
            seat.save_key_secret(&key, &stored).unwrap();
        }
        let useless = first.useless_key_secrets([new].iter()).unwrap();
        first.delete(useless).unwrap();

        assert!(first.key_secret(&old).unwrap().is_none());
        for (seat, key) in [(&first, new), (&second, old)] {
            let found = seat.key_secret(&key).unwrap().unwrap();
            assert_eq!(found.secret.as_bytes(), stored.secret.as_bytes());
            assert_eq!(found.decrypted, stored.decrypted);
        }
    }

    #[test]
    fn records_of_another_arrangement_are_found() {
        let dir = tempfile::tempdir().unwrap();
        let store = open(&dir);
        let mut one = SafetyDisk::of_one(store.clone());
        let mut several = seat(&store, 1);
        assert_eq!(one.other_arrangement().unwrap(), None);
        assert_eq!(several.other_arrangement().unwrap(), None);
        several.write(vec![change("a", Some("1"))]).unwrap();
        assert_eq!(seat(&store, 2).other_arrangement().unwrap(), None);
        let found = one.other_arrangement().unwrap();
        assert_eq!(found, Some(Arrangement::Several));
        one.write(vec![change("a", Some("1"))]).unwrap();
        let found = several.other_arrangement().unwrap();
        assert_eq!(found, Some(Arrangement::One));
    }
}
