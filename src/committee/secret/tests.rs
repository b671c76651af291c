//! The seats' contributions, from the announcement of a joint key to the decryption of a sum. Every contribution is made
//! after a restart.

use std::collections::BTreeMap;

use aegis_crypto::secret::{
    BallotContext, ChoiceRule, Ciphertexts, Deal, EncryptedBallot, KeyRecord, KeySetup, PartialDecryption,
};
use aegis_crypto::{Digest, SeatNo, SecretKey};
use aegis_ledger::{Command, DealtShares, JointKeyId, JointKeyStep, ProposalNo, SeatAction, SeatTask};
use tempfile::TempDir;

use super::contribution::{CannotContribute, SeatSecrets};
use crate::disk::tests::open;
use crate::disk::{KeyUse, SafetyDisk};

const SEATS: u8 = 4;
const THRESHOLD: u8 = 3;
const KEY: JointKeyId =
    JointKeyId { cluster: Digest::ZERO, incarnation: 0, epoch: 0, number: 1, committee: Digest::ZERO };

/// The data folders of the seats.
struct Folders(BTreeMap<SeatNo, TempDir>, JointKeyId);

impl Folders {
    fn new() -> Self {
        let seats = (0..SEATS).map(SeatNo);
        Self(seats.map(|seat| (seat, tempfile::tempdir().unwrap())).collect(), KEY)
    }

    fn disk(&self, seat: SeatNo) -> SafetyDisk {
        SafetyDisk::of_one(open(&self.0[&seat]))
    }

    /// Lets a seat carry out a task after a restart.
    fn try_contribute(&self, seat: SeatNo, action: SeatAction) -> Result<Command, CannotContribute> {
        let secrets = SeatSecrets { key: SecretKey::from_seed(&[seat.0; 32]), disk: self.disk(seat) };
        let task = SeatTask { key: self.1, seat, action };
        secrets.contribution(&task)
    }

    /// Lets every seat take a step towards the joint key.
    fn step(&self, action: &SeatAction) -> BTreeMap<SeatNo, JointKeyStep> {
        let step = |seat: &SeatNo| match self.try_contribute(*seat, action.clone()) {
            Ok(Command::JointKey(message)) => (*seat, message.step),
            other => panic!("{other:?}"),
        };
        self.0.keys().map(step).collect()
    }

    fn announce(&self) -> KeySetup {
        let threshold = THRESHOLD;
        let steps = self.step(&SeatAction::Announce { threshold }).into_iter();
        let announcements = steps.map(|(seat, step)| match step {
            JointKeyStep::Announce(announcement) => (seat, announcement),
            other => panic!("{other:?}"),
        });
        KeySetup::new(self.1.context(), threshold, announcements.collect()).unwrap()
    }

    fn deal(&self, action: &SeatAction) -> Vec<Deal> {
        let steps = self.step(action).into_values();
        let deals = steps.map(|step| match step {
            JointKeyStep::Deal(deal) => deal,
            other => panic!("{other:?}"),
        });
        deals.collect()
    }

    fn decrypt(
        &self,
        seat: u8,
        shares: &DealtShares,
        sums: &Ciphertexts,
    ) -> Result<PartialDecryption, CannotContribute> {
        let action = SeatAction::Decrypt {
            proposal: ProposalNo(1),
            shares: shares.clone(),
            sums: sums.clone(),
            context: Digest::ZERO,
        };
        match self.try_contribute(SeatNo(seat), action)? {
            Command::Decrypt { partial_decryption, .. } => Ok(*partial_decryption),
            other => panic!("{other:?}"),
        }
    }
}

/// A joint key that all seats have made.
fn joint_key(folders: &Folders) -> (DealtShares, KeyRecord) {
    let setup = folders.announce();
    assert_eq!(folders.announce(), setup, "a seat announced another secret after a restart");
    let deals = folders.deal(&SeatAction::Deal { setup: setup.clone() });
    let record = KeyRecord::from_deals(&setup, &deals).unwrap();
    let key = record.key();
    (DealtShares { key, setup, deals }, record)
}

/// Lets the seats announce secrets for new shares of a key. Returns the setup, and the task of the holders.
fn begin_resharing(folders: &mut Folders, shares: &DealtShares, record: &KeyRecord) -> (KeySetup, SeatAction) {
    folders.1.number += 1;
    let setup = folders.announce().resharing(record.clone());
    let action = SeatAction::Reshare { setup: Box::new(setup.clone()), previous: KEY, shares: shares.clone() };
    (setup, action)
}

/// Encrypts a vote for the first of two options.
fn ballot(record: &KeyRecord) -> Ciphertexts {
    let context = BallotContext {
        cluster: KEY.cluster,
        proposal: 1,
        voting_digest: Digest::ZERO,
        round: 1,
        voter: "ann",
        key: record.key(),
    };
    let ballot = EncryptedBallot::encrypt(&context, ChoiceRule::ExactlyOne, &[true, false]);
    EncryptedBallot::ciphertexts(ballot.unwrap().as_bytes(), 2).unwrap()
}

#[test]
fn seats_make_a_joint_key_and_decrypt_one_sum_with_it() {
    let folders = Folders::new();
    let (shares, record) = joint_key(&folders);
    let confirmation = SeatAction::CheckShares { shares: shares.clone(), record: record.digest() };
    for step in folders.step(&confirmation).into_values() {
        assert_eq!(step, JointKeyStep::Confirm(record.digest()));
    }

    let sums = ballot(&record);
    let decrypt = |seat| folders.decrypt(seat, &shares, &sums);
    let partial_decryptions = [0, 2, 3].map(|seat| decrypt(seat).unwrap());
    let decrypted = record.combine(&sums, &partial_decryptions).unwrap();
    let votes: Vec<_> = decrypted.iter().map(|sum| sum.count(1)).collect();
    assert_eq!(votes, [Some(1), Some(0)]);

    decrypt(0).expect("a submission can be repeated");
    let other = folders.decrypt(0, &shares, &ballot(&record));
    assert!(matches!(other, Err(CannotContribute::KeyUsed)), "{other:?}");
}

#[test]
fn new_shares_decrypt_no_other_sum_than_the_old_ones() {
    let mut folders = Folders::new();
    let (old, record) = joint_key(&folders);
    let (setup, reshare) = begin_resharing(&mut folders, &old, &record);
    let (key, deals) = (old.key, folders.deal(&reshare));
    let new = DealtShares { key, setup, deals };
    let new_id = std::mem::replace(&mut folders.1, KEY);
    let sums = ballot(&record);
    folders.decrypt(0, &old, &sums).unwrap();

    folders.1 = new_id;
    let disk = folders.disk(SeatNo(0));
    let useless = disk.useless_key_secrets([new_id].iter()).unwrap();
    assert_eq!(useless.len(), 1);
    disk.delete(useless).unwrap();
    drop(disk);
    let other = folders.decrypt(0, &new, &ballot(&record));
    assert!(matches!(other, Err(CannotContribute::KeyUsed)), "{other:?}");
    folders.decrypt(0, &new, &sums).unwrap();
}

#[test]
fn a_seat_deals_no_shares_of_a_key_that_it_has_used() {
    let mut folders = Folders::new();
    let (shares, record) = joint_key(&folders);
    folders.decrypt(0, &shares, &ballot(&record)).unwrap();
    let root = Digest::of("five ballots");
    let sealed = folders.disk(SeatNo(1)).use_key(shares.key, KeyUse::Seal, root);
    assert!(sealed.unwrap());
    let (_, reshare) = begin_resharing(&mut folders, &shares, &record);
    for seat in [0, 1].map(SeatNo) {
        let dealt = folders.try_contribute(seat, reshare.clone());
        assert!(matches!(dealt, Err(CannotContribute::Sealed)), "{dealt:?}");
    }
    folders.try_contribute(SeatNo(2), reshare).unwrap();
}

#[test]
fn a_seat_complains_about_a_wrong_share() {
    let mut folders = Folders::new();
    let (shares, record) = joint_key(&folders);
    // All shares are wrong for a seat that has another secret.
    folders.0.insert(SeatNo(1), tempfile::tempdir().unwrap());
    let threshold = THRESHOLD;
    let announced = folders.try_contribute(SeatNo(1), SeatAction::Announce { threshold });
    assert!(announced.is_ok(), "{announced:?}");
    let check = SeatAction::CheckShares { shares, record: record.digest() };
    match folders.try_contribute(SeatNo(1), check) {
        Ok(Command::JointKey(message)) => {
            assert!(matches!(message.step, JointKeyStep::Complain(_)), "{message:?}");
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_seat_that_has_lost_its_secret_contributes_nothing() {
    let mut folders = Folders::new();
    let (shares, record) = joint_key(&folders);
    folders.0.insert(SeatNo(1), tempfile::tempdir().unwrap());
    let decrypted = folders.decrypt(1, &shares, &ballot(&record));
    assert!(matches!(decrypted, Err(CannotContribute::SecretLost)), "{decrypted:?}");
}

#[test]
fn a_seat_refuses_older_definitions_of_a_signer_after_a_restart() {
    let folders = Folders::new();
    let accepts = |incarnation, version, defined_by| {
        let seen =
            aegis_ledger::query::SignerVersion { signer: Digest::ZERO, version, defined_by: ProposalNo(defined_by) };
        let disk = folders.disk(SeatNo(0));
        disk.accept_signer_version(incarnation, &seen).unwrap()
    };
    assert!(accepts(0, 1, 1) && accepts(0, 2, 5) && accepts(0, 2, 5));
    assert!(!accepts(0, 1, 1), "the seat accepts a replaced definition");
    assert!(!accepts(0, 2, 6), "the seat accepts a rival change");
    assert!(accepts(7, 1, 1), "a restore cannot undo a change");
}

#[test]
fn a_seat_keeps_the_unproven_committees_that_it_has_seen_first() {
    let folders = Folders::new();
    let [first, later] = ["founded", "forged"].map(|committee| {
        let disk = folders.disk(SeatNo(0));
        disk.known_committees(|| Ok([Digest::of(committee)].into()))
    });
    assert_eq!(first.unwrap(), later.unwrap());
}
