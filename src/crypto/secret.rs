//! Secret ballots: voters encrypt their choices, and the committee decrypts only the sums.
//!
//! The scheme is exponential ElGamal on ristretto255. A ballot has one ciphertext for each option, which encrypts 1 or
//! 0, and a proof that it is well formed. The sum of the ciphertexts of all ballots encrypts the number of votes for
//! each option. The page `docs/secret-format.md` describes the formats of ballots and results.
//!
//! 1. The seats of the committee make a joint key. Each seat draws a [`KeySecret`] and publishes its [`Announcement`].
//!    The announcements form a [`KeySetup`], to which each seat adds a [`Deal`]. A seat that was dealt a wrong share
//!    publishes a [`Complaint`], which everybody judges alike. The remaining deals determine the [`KeyRecord`].
//!    In the same way, the holders of a key can [deal new shares](KeySetup::resharing) of it to other seats.
//! 2. Voters make an [`EncryptedBallot`] with the [`JointKey`]. Its proof covers the [`BallotContext`], so a copy of the
//!    ballot is invalid for everybody else.
//! 3. The verified [`Ciphertexts`] are added up. Each seat publishes a [`PartialDecryption`] of the sums with its
//!    [`KeyShare`], and [`KeyRecord::combine`] turns a threshold of them into [`DecryptedSum`]s.
//!
//! Fewer seats than the threshold learn nothing about a ballot. As many seats as the threshold can decrypt any ballot.
//! A joint key must therefore never be used for the sums of two different sets of ballots: their difference would
//! reveal single votes.
//!
//! A joint key that decrypts nothing can make threshold signatures instead, in a [`SigningSession`].

mod announcement;
mod ballot;
mod ciphertexts;
mod complaint;
mod context;
mod deal;
mod decryption;
mod edwards;
mod encoding;
mod equal_logarithms;
mod joint_key;
mod random;
mod scalar_hasher;
mod seed;
mod share;
mod signing;
mod sum_of_deals;

pub use announcement::{Announcement, KeySecret, KeySetup, KeySetupError};
pub use ballot::{BallotProofError, EncryptBallotError, EncryptedBallot, ProofHint, VerifiedBallot};
pub use ciphertexts::{Ciphertexts, DifferentOptions};
pub use complaint::{Complaint, Verdict};
pub use context::{BallotContext, ChoiceRule};
pub use deal::{Deal, DealError, WrongShare};
pub use decryption::{CombineError, DecryptedSum, FalsePartialDecryption, PartialDecryption};
pub use joint_key::{JointKey, KeyRecord, KeyShare};
pub use random::RandomError;
pub use seed::{BallotSeed, ParseSeedError};
pub use signing::{NonceCommitment, SignatureShare, SigningError, SigningNonces, SigningSession};
pub use sum_of_deals::KeyRecordError;

/// The maximum number of ciphertexts in a ballot: 20 options and an abstention.
pub const OPTIONS_MAX: usize = 21;

#[cfg(test)]
mod tests;
