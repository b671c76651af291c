//! The seats' contributions, from the announcement of a joint key to the decryption of a sum. Every contribution is made
//! after a restart.

use std::collections::BTreeMap;

use aegis_crypto::secret::{
    BallotContext, ChoiceRule, Ciphertexts, Deal, EncryptedBallot, KeyRecord, KeySetup,
    PartialDecryption,
};
use aegis_crypto::{Digest, SeatNo, SecretKey};
use aegis_ledger::{
    Command, DealtShares, JointKeyId, JointKeyStep, ProposalNo, SeatAction, SeatTask,
};
use tempfile::TempDir;

use super::contribution::{CannotContribute, SeatSecrets};
use crate::disk::SafetyDisk;
use crate::disk::tests::open;

const SEATS: u8 = 4;
const THRESHOLD: u8 = 3;
const KEY: JointKeyId = JointKeyId {
    cluster: Digest::ZERO,
    incarnation: 0,
    epoch: 0,
    number: 1,
    committee: Digest::ZERO,
};

/// The data folders of the seats.
struct Folders(BTreeMap<SeatNo, TempDir>);

impl Folders {
    fn new() -> Self {
        let seats = (0..SEATS).map(SeatNo);
        Self(
            seats
                .map(|seat| (seat, tempfile::tempdir().unwrap()))
                .collect(),
        )
    }

    /// Lets a seat carry out a task after a restart.
    fn try_contribute(
        &self,
        seat: SeatNo,
        action: SeatAction,
    ) -> Result<Command, CannotContribute> {
        let secrets = SeatSecrets {
            key: SecretKey::from_seed(&[seat.0; 32]),
            disk: SafetyDisk::of_one(open(&self.0[&seat])),
        };
        let task = SeatTask {
            key: KEY,
            seat,
            action,
        };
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
        KeySetup::new(KEY.context(), threshold, announcements.collect()).unwrap()
    }

    fn deal(&self, setup: &KeySetup) -> Vec<Deal> {
        let setup = setup.clone();
        let steps = self.step(&SeatAction::Deal { setup }).into_values();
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
            Command::Decrypt {
                partial_decryption, ..
            } => Ok(*partial_decryption),
            other => panic!("{other:?}"),
        }
    }
}

/// A joint key that all seats have made.
fn joint_key(folders: &Folders) -> (DealtShares, KeyRecord) {
    let setup = folders.announce();
    assert_eq!(
        folders.announce(),
        setup,
        "a seat announced another secret after a restart"
    );
    let deals = folders.deal(&setup);
    let record = KeyRecord::from_deals(&setup, &deals).unwrap();
    (DealtShares { setup, deals }, record)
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
    let confirmation = SeatAction::CheckShares {
        shares: shares.clone(),
        record: record.digest(),
    };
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
fn a_seat_complains_about_a_wrong_share() {
    let mut folders = Folders::new();
    let (shares, record) = joint_key(&folders);
    // All shares are wrong for a seat that has another secret.
    folders.0.insert(SeatNo(1), tempfile::tempdir().unwrap());
    let threshold = THRESHOLD;
    let announced = folders.try_contribute(SeatNo(1), SeatAction::Announce { threshold });
    assert!(announced.is_ok(), "{announced:?}");
    let check = SeatAction::CheckShares {
        shares,
        record: record.digest(),
    };
    match folders.try_contribute(SeatNo(1), check) {
        Ok(Command::JointKey(message)) => {
            assert!(
                matches!(message.step, JointKeyStep::Complain(_)),
                "{message:?}"
            );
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
    assert!(
        matches!(decrypted, Err(CannotContribute::SecretLost)),
        "{decrypted:?}"
    );
}
