//! The quantum-safe keys of the seats, and the signed lists that lead from one committee's keys to the next.
//!
//! Nothing happens until an operator starts it. Then every seat announces its key once, and signs the list of the newest
//! committee's keys. The ledger keeps the lists, since the seats that signed them may be gone when a verifier needs them.
//!
//! A message that is late or invalid changes nothing. It is not refused, because its sender only looks at the tables.

use aegis_crypto::note::{
    KeyList, Note, NoteKey, PostQuantumCosigner, PostQuantumKey, PostQuantumSecret, seat_key_name,
};
use aegis_crypto::{Digest, Hasher, Jwk, SeatCount, SecretKey, Signatures};
use serde::{Deserialize, Serialize};

use crate::memory::Ledger;
use crate::refusals::Receipt;
use crate::tables::{
    Archive, ArchiveError, CommandResult, CommitteeRecord, CoreRecord, Record, SeatRecord, Transaction, key, record,
};
use crate::types::SeatSignature;

/// A command about quantum-safe keys. New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PostQuantumStep {
    /// Asks the seats to use quantum-safe keys from now on.
    Start,
    Announce(Box<KeyAnnouncement>),
    /// The newest list as a note with the two signatures of one seat.
    SignList(String),
    /// An announcement with the signature of the announced key. From level 7 on, no other announcement counts.
    Prove(Box<KeyAnnouncement>, Vec<u8>),
}

/// A seat's quantum-safe key, signed with its Ed25519 key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyAnnouncement {
    seat_key: Jwk,
    key: PostQuantumKey,
    signature: SeatSignature,
}

impl KeyAnnouncement {
    fn sign(cluster: &Digest, seat_key: &SecretKey, key: PostQuantumKey) -> Self {
        let signature = seat_key.sign(Self::digest(cluster, &key).as_bytes());
        Self { seat_key: seat_key.public().into(), key, signature: SeatSignature::new(&signature) }
    }

    fn digest(cluster: &Digest, key: &PostQuantumKey) -> Digest {
        let hasher = Hasher::tagged("aegis/post-quantum-key/1").digest(cluster);
        hasher.bytes(key.as_bytes()).finish()
    }

    /// The digest that the announced key signs, so that no seat can claim the key of another.
    fn possession(&self, cluster: &Digest) -> Digest {
        let hasher = Hasher::tagged("aegis/post-quantum-possession/1").digest(cluster);
        hasher.bytes(&self.seat_key.public_key().to_bytes()).finish()
    }

    fn is_signed(&self, cluster: &Digest) -> bool {
        let (signer, digest) = (self.seat_key.public_key(), Self::digest(cluster, &self.key));
        let verified = self.signature.verify(signer, &digest, &Signatures::default());
        verified.is_ok()
    }
}

/// The keys that seats have announced. The record exists from the start on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostQuantumKeys(Vec<KeyAnnouncement>);

record!(PostQuantumKeys in PostQuantumKeys, "quantum-safe keys", key::only());

/// A [`KeyList`] as a note with all signatures so far. An epoch gets another list whenever a seat adds its key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyListRecord(String);

record!(KeyListRecord in KeyLists, "list of quantum-safe keys", list_key(list: &'a KeyList));

fn list_key(list: &KeyList) -> Vec<u8> {
    let keys = u64::try_from(list.cosigners().len()).unwrap_or(u64::MAX);
    [key::number(list.epoch()), key::number(keys)].concat()
}

impl KeyListRecord {
    /// Reads the signatures that a list has so far. Its row can have a list with a key that a seat had falsely claimed.
    fn note(archive: &dyn Archive, list: &KeyList) -> Result<Option<Note>, ArchiveError> {
        let record = Self::read(archive, list)?;
        let note = record.map(|record| Note::parse(record.0.as_bytes()));
        let note = note.transpose().map_err(|error| ArchiveError { reason: format!("{}: {error}", Self::NAME) })?;
        Ok(note.filter(|note| note.text() == list.to_string()))
    }
}

fn has_line_of(note: Option<&Note>, cosigner: &PostQuantumCosigner) -> bool {
    let mut lines = note.into_iter().flat_map(Note::signatures);
    lines.any(|line| line.name() == cosigner.name())
}

impl PostQuantumKeys {
    /// Returns a seat's key under the seat's name, if it has announced one.
    pub fn cosigner(&self, cluster: &Digest, seat: &SeatRecord) -> Option<PostQuantumCosigner> {
        let announced = self.0.iter().find(|it| it.seat_key == seat.public_key)?;
        let name = seat_key_name(cluster, seat.name.as_str());
        PostQuantumCosigner::new(name, announced.key.clone())
    }

    /// Returns the list of a committee's keys, once a quorum has announced them.
    fn list(&self, cluster: &Digest, committee: &CommitteeRecord) -> Option<KeyList> {
        let seats = committee.seats.iter();
        let cosigners = seats.filter_map(|seat| self.cosigner(cluster, seat));
        let quorum = SeatCount::new(committee.seats.len())?.quorum();
        KeyList::new(*cluster, committee.epoch, quorum, cosigners.collect())
    }

    /// Returns the next message that the holder of these keys owes as a seat of the committee.
    /// Fails if the tables cannot be read, or have an announcement that its seat has not signed.
    pub fn next_step(
        &self,
        archive: &dyn Archive,
        cluster: &Digest,
        committee: &CommitteeRecord,
        (seat_key, secret): (&SecretKey, &PostQuantumSecret),
    ) -> Result<Option<PostQuantumStep>, ArchiveError> {
        let own = Jwk::from(seat_key.public());
        let Some(seat) = committee.seats.iter().find(|it| it.public_key == own) else {
            return Ok(None);
        };
        let Some(cosigner) = self.cosigner(cluster, seat) else {
            let announcement = Box::new(KeyAnnouncement::sign(cluster, seat_key, secret.public()));
            let level = CoreRecord::read(archive, ())?.unwrap_or_default().level;
            return Ok(Some(if level.proves_post_quantum_keys() {
                let proof = secret.sign_digest(&announcement.possession(cluster));
                PostQuantumStep::Prove(announcement, proof)
            } else {
                PostQuantumStep::Announce(announcement)
            }));
        };
        let list = self.list(cluster, committee);
        let Some(list) = list.filter(|_| *cosigner.key() == secret.public()) else {
            return Ok(None);
        };
        if has_line_of(KeyListRecord::note(archive, &list)?.as_ref(), &cosigner) {
            return Ok(None);
        }
        if !self.0.iter().all(|it| it.is_signed(cluster)) {
            let reason = "a quantum-safe key is not signed by its seat; the tables are damaged, or a snapshot of the \
                          leader was forged";
            let reason = reason.to_owned();
            return Err(ArchiveError { reason });
        }
        let note = list.sign(&cosigner, seat_key, secret);
        Ok(Some(PostQuantumStep::SignList(note.to_text())))
    }

    /// Adds the first key that a seat announces, and drops the keys of former seats. Returns `None` if nothing changes.
    fn with(mut self, cluster: &Digest, committee: &CommitteeRecord, new: KeyAnnouncement) -> Option<Self> {
        let is_seated = |it: &KeyAnnouncement| {
            let mut seats = committee.seats.iter();
            seats.any(|seat| seat.public_key == it.seat_key)
        };
        let is_known = |it: &KeyAnnouncement| it.seat_key == new.seat_key || it.key == new.key;
        if !is_seated(&new) || self.0.iter().any(is_known) || !new.is_signed(cluster) {
            return None;
        }
        self.0.retain(is_seated);
        self.0.push(new);
        Some(self)
    }

    /// Returns the seat that has signed a note with both of its keys. There must be no other signatures.
    fn signer(&self, cluster: &Digest, committee: &CommitteeRecord, note: &Note) -> Option<PostQuantumCosigner> {
        let [_, line] = note.signatures() else {
            return None;
        };
        committee.seats.iter().find_map(|seat| {
            let cosigner = self.cosigner(cluster, seat)?;
            let key = NoteKey::new(cosigner.name().to_owned(), seat.public_key.into()).ok()?;
            (cosigner.has_signed_list(note.text(), line) && note.verify(&[key]).is_ok()).then_some(cosigner)
        })
    }
}

impl Ledger {
    pub(crate) fn take_post_quantum_step(&self, tx: &mut Transaction<'_>, step: PostQuantumStep) -> CommandResult {
        let (cluster, keys) = (&self.trust.cluster_id, tx.read::<PostQuantumKeys>(())?);
        match (step, keys, self.committee()) {
            (PostQuantumStep::Start, None, _) => tx.put((), &PostQuantumKeys::default()),
            (PostQuantumStep::Announce(new), Some(keys), Some(committee))
                if !self.core.level.proves_post_quantum_keys() =>
            {
                if let Some(keys) = keys.with(cluster, committee, *new) {
                    tx.put((), &keys);
                }
            }
            (PostQuantumStep::Prove(new, proof), Some(mut keys), Some(committee))
                if new.key.has_signed_digest(&new.possession(cluster), &proof) =>
            {
                // Another seat may have claimed this key below level 7.
                keys.0.retain(|it| it.key != new.key || it.seat_key == new.seat_key);
                if let Some(keys) = keys.with(cluster, committee, *new) {
                    tx.put((), &keys);
                }
            }
            (PostQuantumStep::SignList(note), Some(keys), Some(committee)) => {
                add_signatures(tx, cluster, committee, &keys, &note)?;
            }
            (
                PostQuantumStep::Start
                | PostQuantumStep::Announce(_)
                | PostQuantumStep::Prove(..)
                | PostQuantumStep::SignList(_),
                _,
                _,
            ) => {}
        }
        Ok(Receipt::Done)
    }
}

fn add_signatures(
    tx: &mut Transaction<'_>,
    cluster: &Digest,
    committee: &CommitteeRecord,
    keys: &PostQuantumKeys,
    note: &str,
) -> Result<(), ArchiveError> {
    let (Some(list), Ok(note)) = (keys.list(cluster, committee), Note::parse(note.as_bytes())) else {
        return Ok(());
    };
    let earlier = KeyListRecord::note(tx.before, &list)?;
    let is_new = |signer| !has_line_of(earlier.as_ref(), &signer);
    let text = list.to_string();
    if note.text() == text && keys.signer(cluster, committee, &note).is_some_and(is_new) {
        let lines = earlier.iter().chain([&note]).flat_map(Note::signatures);
        let note = Note::new(text, lines.cloned().collect());
        let note = note.expect("a list and two lines of each seat make a note");
        tx.put(&list, &KeyListRecord(note.to_text()));
    }
    Ok(())
}

/// Returns the announced keys, or `None` if nobody has started quantum-safe checkpoints.
pub fn post_quantum_keys(archive: &dyn Archive) -> Result<Option<PostQuantumKeys>, ArchiveError> {
    PostQuantumKeys::read(archive, ())
}

/// Returns the lists of an epoch as signed notes. The one with the most keys is the last.
pub fn key_lists(archive: &dyn Archive, epoch: u64) -> Result<Vec<String>, ArchiveError> {
    Ok(KeyListRecord::with_prefix(archive, &key::number(epoch))?.into_iter().map(|record| record.0).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::Ordinal;

    const CLUSTER: &Digest = &Digest::ZERO;

    fn seat_key(seed: u8) -> SecretKey {
        SecretKey::from_seed(&[seed; 32])
    }

    fn secret(seed: u8) -> PostQuantumSecret {
        PostQuantumSecret::derive(&seat_key(seed), CLUSTER)
    }

    #[test]
    fn a_list_has_the_first_key_of_each_seat_and_needs_both_of_its_signatures() {
        let seats = (0..4).map(|seed| SeatRecord {
            name: format!("n{seed}").parse().unwrap(),
            public_key: seat_key(seed).public().into(),
        });
        let committee = CommitteeRecord { epoch: 0, since: Ordinal(1), seats: seats.collect() };
        let announced = |seat, key| KeyAnnouncement::sign(CLUSTER, &seat_key(seat), secret(key).public());
        let mut keys = PostQuantumKeys::default();
        for seat in 0..3 {
            assert_eq!(keys.list(CLUSTER, &committee), None);
            keys = keys.with(CLUSTER, &committee, announced(seat, seat)).unwrap();
        }
        let unsigned = KeyAnnouncement { key: secret(9).public(), ..announced(3, 3) };
        for ignored in [announced(0, 9), announced(3, 0), announced(9, 9), unsigned] {
            assert_eq!(keys.clone().with(CLUSTER, &committee, ignored), None);
        }
        let list = keys.list(CLUSTER, &committee).unwrap();
        let cosigner = &list.cosigners()[1];
        let signer = |seat, key| keys.signer(CLUSTER, &committee, &list.sign(cosigner, &seat_key(seat), &secret(key)));
        assert_eq!(signer(1, 1).as_ref(), Some(cosigner));
        assert_eq!([signer(1, 2), signer(2, 1)], [None, None]);
    }
}
