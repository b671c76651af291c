//! Secret votes: ballots are encrypted to a key that no seat of the committee has alone, and only their sum is ever
//! decrypted. [`aegis_crypto::secret`] has the cryptography, and `docs/secret-format.md` the formats.
//!
//! 1. The seats make [joint keys](crate::JointKeyRecord) through the log, before anybody needs them.
//!    Seats that join later get shares of the keys that are in use.
//!    [`query::seat_tasks`] says what a seat should do next.
//! 2. A secret vote takes one of the keys when it opens. The voting digest covers the key, so a ballot for another key
//!    is invalid. The ledger adds up the encrypted ballots as they arrive.
//! 3. When voting ends without a quorum, the proposal closes, and nothing is decrypted. Otherwise the round closes as
//!    [`Outcome::Sealed`](crate::Outcome::Sealed): the committee certifies which ballots count.
//! 4. Once that certificate is recorded, the seats submit their partial decryptions of the sum. When there are enough,
//!    the proposal closes a second time, with the numbers of votes and an ordinary outcome.
//!
//! A key is used for one round and for one sum. Two sums under the same key would reveal the ballots in which they
//! differ. A round that is repeated therefore takes a new key, and waits until one is ready. After a restore from a
//! snapshot, all keys are invalid, since the cluster may have used them after the snapshot.
//!
//! [`query::seat_tasks`]: crate::query::seat_tasks

pub(crate) mod awaited;
pub(crate) mod certificate;
pub(crate) mod counting;
pub(crate) mod decryption;
pub(crate) mod holders;
pub(crate) mod making;
pub(crate) mod progress;
pub(crate) mod rules;
pub(crate) mod stock;
pub(crate) mod supply;
pub(crate) mod tasks;
pub(crate) mod verified;

pub(crate) use awaited::{awaits_decryption, awaits_message};
pub(crate) use certificate::{KeyCertificate, KeyCertificateError};
pub(crate) use counting::{SealedSum, count_decrypted};
pub(crate) use holders::ActingKeys;
pub(crate) use progress::waiting_secret_votes;
pub(crate) use rules::check_secret_rules;
pub(crate) use tasks::{DealtShares, joint_keys, shares_for_signing};
