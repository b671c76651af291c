//! The newest checkpoint (the signed state of the audit log). Each seat signs a checkpoint and sends it to the other
//! seats. The node serves the newest checkpoint that a quorum has signed.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_crypto::note::{CheckpointBody, Note, PostQuantumCosigner, SeatKeys, VerifyNoteError};
use aegis_ledger::CommitteeRecord;
use aegis_pbft::Scope;

use crate::observer::Dropped;

/// The checkpoints that the seats of an epoch have signed.
#[derive(Debug)]
pub(crate) struct PublishedHead {
    /// The public keys of each seat, in the order of the seats.
    keys: Vec<SeatKeys>,
    quorum: usize,
    /// The newest checkpoint of each seat, with the number of entries that it covers.
    heads: BTreeMap<usize, (u64, Note)>,
    /// The newest checkpoint that a quorum has signed, with all known signatures.
    note: Option<Arc<str>>,
}

impl PublishedHead {
    pub(crate) fn new(scope: &Scope, record: &CommitteeRecord, quorum: u8) -> Self {
        let keys = record.seats.iter().map(|seat| {
            let (name, key) = (seat.name.as_str(), seat.public_key.into());
            SeatKeys::new(&scope.cluster, scope.incarnation, name, key).expect("the names of seats are valid in notes")
        });
        Self { keys: keys.collect(), quorum: usize::from(quorum), heads: BTreeMap::new(), note: None }
    }

    pub(crate) fn keys(&self, seat: u8) -> Option<&SeatKeys> {
        self.keys.get(usize::from(seat))
    }

    /// Returns the newest checkpoint that a quorum has signed.
    pub(crate) fn note(&self) -> Option<Arc<str>> {
        self.note.clone()
    }

    /// Handles a checkpoint that a seat has signed. The checkpoint is ignored if the seat has already signed a newer
    /// one.
    pub(crate) fn add(&mut self, note: Note) -> Result<(), Dropped> {
        let body = CheckpointBody::parse(note.text()).map_err(|_| Dropped::Malformed)?;
        let seat = self.signer(&note)?;
        self.insert(seat, &body, note);
        Ok(())
    }

    /// Like [`Self::add`], but the second signature is a quantum-safe one. `cosigners` has the key of each seat.
    pub(crate) fn add_cosigned(
        &mut self,
        note: Note,
        cosigners: &[Option<PostQuantumCosigner>],
    ) -> Result<(), Dropped> {
        let body = CheckpointBody::parse(note.text()).map_err(|_| Dropped::Malformed)?;
        let [first, second] = note.signatures() else {
            return Err(Dropped::Invalid);
        };
        let mut seats = self.keys.iter().zip(cosigners).enumerate();
        let seat = seats.find(|(_, (keys, _))| first.key_id() == keys.log.id());
        let Some((seat, (keys, Some(cosigner)))) = seat else {
            return Err(Dropped::OtherScope);
        };
        let is_signed = note.verify(std::slice::from_ref(&keys.log)).is_ok();
        if !is_signed || !cosigner.has_cosigned(&body, second) {
            return Err(Dropped::Invalid);
        }
        self.insert(seat, &body, note);
        Ok(())
    }

    fn insert(&mut self, seat: usize, body: &CheckpointBody, note: Note) {
        let previous = self.heads.get(&seat);
        if previous.is_some_and(|(size, _)| *size > body.size()) {
            return;
        }
        let text = note.text().to_owned();
        self.heads.insert(seat, (body.size(), note));
        let agreeing = self.heads.values().map(|(_, note)| note);
        let agreeing: Vec<&Note> = agreeing.filter(|note| note.text() == text).collect();
        if agreeing.len() >= self.quorum {
            let lines = agreeing.iter().flat_map(|note| note.signatures());
            let note = Note::new(text, lines.cloned().collect())
                .expect("a checkpoint's text and two lines of each seat make a note");
            self.note = Some(note.to_text().into());
        }
    }

    /// Returns the seat that has signed a note with both of its keys. There must be no other
    /// signatures.
    fn signer(&self, note: &Note) -> Result<usize, Dropped> {
        for (seat, SeatKeys { log, seat: own }) in self.keys.iter().enumerate() {
            match note.verify(&[log.clone(), own.clone()]) {
                Ok(signers) if signers.len() == 2 && note.signatures().len() == 2 => {
                    return Ok(seat);
                }
                Ok(_) | Err(VerifyNoteError::BadSignature { .. }) => return Err(Dropped::Invalid),
                Err(VerifyNoteError::NoKnownKey { .. }) => {}
            }
        }
        // No seat of this epoch has these keys. The sender may already be, or still be, in another epoch.
        Err(Dropped::OtherScope)
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::note::cosigned_text;
    use aegis_crypto::{Digest, SecretKey};
    use aegis_ledger::{Ordinal, SeatRecord};

    use super::*;

    const SCOPE: Scope = Scope { cluster: Digest::ZERO, incarnation: 7, epoch: 0 };

    fn key(seat: u8) -> SecretKey {
        SecretKey::from_seed(&[seat; 32])
    }

    fn published() -> PublishedHead {
        let seats = (0..4).map(|seat| SeatRecord {
            name: format!("n{seat}").parse().unwrap(),
            public_key: key(seat).public().into(),
        });
        let record = CommitteeRecord { epoch: 0, since: Ordinal(1), seats: seats.collect() };
        PublishedHead::new(&SCOPE, &record, 3)
    }

    fn signed(published: &PublishedHead, seat: u8, size: u64) -> Note {
        let keys = published.keys(seat).unwrap();
        let origin = keys.log.name().to_owned();
        let root = Digest::of(size.to_string());
        let text = CheckpointBody::new(origin, size, root, vec![]).unwrap().to_text();
        let key = key(seat);
        let lines = vec![
            keys.log.line(&key.sign(text.as_bytes())),
            keys.seat.line_at(1, &key.sign(cosigned_text(&text, 1).as_bytes())),
        ];
        Note::new(text, lines).unwrap()
    }

    fn served(published: &PublishedHead) -> Option<(u64, usize)> {
        let note = Note::parse(published.note()?.as_bytes()).unwrap();
        let size = CheckpointBody::parse(note.text()).unwrap().size();
        Some((size, note.signatures().len()))
    }

    #[test]
    fn the_newest_head_with_a_quorum_is_served() {
        let mut published = published();
        let heads = [
            (0, 10, None),
            (0, 10, None),
            (1, 10, None),
            (2, 10, Some((10, 6))),
            (3, 10, Some((10, 8))),
            (3, 12, Some((10, 8))),
            (2, 12, Some((10, 8))),
            (2, 10, Some((10, 8))),
            (1, 12, Some((12, 6))),
        ];
        for (seat, size, expected) in heads {
            let note = signed(&published, seat, size);
            assert_eq!(published.add(note), Ok(()));
            assert_eq!(served(&published), expected, "seat {seat} at {size}");
        }
    }

    #[test]
    fn a_quantum_safe_head_needs_two_signatures_and_a_known_key() {
        let mut published = published();
        let note = signed(&published, 1, 10);
        let one_line = Note::new(note.text().to_owned(), note.signatures()[..1].to_vec()).unwrap();
        assert_eq!(published.add_cosigned(one_line, &[None, None]), Err(Dropped::Invalid));
        assert_eq!(published.add_cosigned(note, &[None, None]), Err(Dropped::OtherScope));
    }

    #[test]
    fn a_head_needs_both_signatures_of_a_seat() {
        let mut published = published();
        let note = signed(&published, 1, 10);
        let lines = note.signatures().to_vec();
        let of = |text: &str, lines: &[_]| Note::new(text.to_owned(), lines.to_vec()).unwrap();
        let other = signed(&published, 2, 10).signatures().to_vec();
        for (note, why) in [
            (of("no checkpoint\n", &lines), Dropped::Malformed),
            (of(signed(&published, 1, 11).text(), &lines), Dropped::Invalid),
            (of(note.text(), &lines[..1]), Dropped::Invalid),
            (of(note.text(), &[lines[0].clone(), other[1].clone()]), Dropped::Invalid),
        ] {
            assert_eq!(published.add(note), Err(why));
        }
        let mut other_committee = super::tests::published();
        other_committee.keys.remove(1);
        assert_eq!(other_committee.add(note), Err(Dropped::OtherScope));
    }
}
