mod ballots;
mod decryption;
mod joint_keys;
mod resharing;
mod signing;
mod vectors;

use std::collections::BTreeMap;

use curve25519_dalek::scalar::Scalar;
use sha2::{Digest as _, Sha512};

use super::random::ScalarSource;
use super::*;
use crate::committee::{SeatCount, SeatNo};
use crate::digest::Digest;

/// Pseudorandom scalars, the same in every run.
#[derive(Clone)]
pub(super) struct Pseudorandom(pub(super) u64);

impl ScalarSource for Pseudorandom {
    fn scalar(&mut self) -> Result<Scalar, RandomError> {
        self.0 += 1;
        let hash = Sha512::digest(self.0.to_be_bytes());
        Ok(Scalar::from_bytes_mod_order_wide(&hash.into()))
    }
}

/// The seats of a committee that make a joint key.
pub(super) struct Seats {
    pub(super) setup: KeySetup,
    pub(super) secrets: BTreeMap<SeatNo, KeySecret>,
}

impl Seats {
    pub(super) fn new(count: u8) -> Self {
        Self::of("a joint key", count)
    }

    pub(super) fn of(key: &str, count: u8) -> Self {
        let context = Digest::of(key);
        let threshold = SeatCount::new(count.into()).unwrap().quorum();
        let secrets: BTreeMap<SeatNo, KeySecret> =
            (0..count).map(|seat| (SeatNo(seat), KeySecret::from_bytes([seat; 32]))).collect();
        let announcements =
            secrets.iter().map(|(seat, secret)| (*seat, secret.announce(&context, threshold))).collect();
        Self { setup: KeySetup::new(context, threshold, announcements).unwrap(), secrets }
    }

    pub(super) fn deals(&self) -> Vec<Deal> {
        self.secrets.iter().map(|(seat, secret)| Deal::new(&self.setup, *seat, secret).unwrap()).collect()
    }

    fn shares(&self, deals: &[Deal]) -> Vec<KeyShare> {
        self.secrets
            .iter()
            .map(|(seat, secret)| KeyShare::from_deals(&self.setup, deals, *seat, secret).unwrap())
            .collect()
    }
}

fn context(key: JointKey, voter: &str) -> BallotContext<'_> {
    BallotContext {
        cluster: Digest::of("a cluster"),
        proposal: 7,
        voting_digest: Digest::of("a proposal"),
        round: 1,
        voter,
        key,
    }
}

/// Encrypts one ballot for each list of choices, and returns the sums.
fn sums(key: JointKey, rule: ChoiceRule, options: usize, ballots: &[Vec<bool>]) -> Ciphertexts {
    let mut sums = Ciphertexts::zero(options);
    for (voter, choices) in ballots.iter().enumerate() {
        let voter = format!("voter_{voter}");
        let context = context(key, &voter);
        let ballot = EncryptedBallot::encrypt(&context, rule, choices).unwrap();
        let ballot = EncryptedBallot::verify(ballot.as_bytes(), &context, rule, options);
        sums.add(&ballot.unwrap()).unwrap();
    }
    sums
}
