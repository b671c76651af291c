//! What a seat contributes to joint keys and decryptions, and the secrets that it needs for this.

use aegis_crypto::secret::{
    Ciphertexts, Complaint, Deal, DealError, KeySecret, PartialDecryption, RandomError, WrongShare,
};
use aegis_crypto::{Digest, Hasher, SecretKey};
use aegis_ledger::{Command, DealtShares, JointKeyId, JointKeyMessage, JointKeyStep, SeatAction, SeatTask};
use thiserror::Error;

use crate::disk::{KeyUse, SafetyDisk, StoredKeySecret};
use crate::error::ValidatorError;

/// Why a seat cannot carry out a task, now or later.
#[derive(Debug, Error)]
pub(crate) enum CannotContribute {
    /// The data folder was lost or replaced after the seat had announced its secret.
    #[error("the data folder does not have the seat's secret for this joint key")]
    SecretLost,
    #[error("the seat has announced another secret than its data folder has")]
    OtherSecret(#[source] DealError),
    #[error("the seat has no share of this joint key")]
    NoShare(#[from] WrongShare),
    /// The difference between two sums would reveal ballots.
    #[error("the seat has already decrypted other ballots with this joint key")]
    KeyUsed,
    /// Seats that got new shares would not know that the key was used. The vote can still be decrypted, since that
    /// needs no more of the present holders than dealing does.
    #[error("the seat deals no shares of a joint key whose ballots are sealed")]
    Sealed,
    /// The node itself has failed, and must stop.
    #[error(transparent)]
    Failed(#[from] ValidatorError),
}

impl From<RandomError> for CannotContribute {
    fn from(error: RandomError) -> Self {
        Self::Failed(error.into())
    }
}

impl From<DealError> for CannotContribute {
    fn from(error: DealError) -> Self {
        match error {
            DealError::Random(error) => error.into(),
            error => Self::OtherSecret(error),
        }
    }
}

/// The key and the records with which a seat makes its contributions.
pub(crate) struct SeatSecrets {
    /// The key with which the seat signs.
    pub(crate) key: SecretKey,
    pub(crate) disk: SafetyDisk,
}

impl SeatSecrets {
    /// Returns the command with which the seat carries out a task.
    pub(super) fn contribution(&self, task: &SeatTask) -> Result<Command, CannotContribute> {
        let SeatTask { key, seat, action } = task;
        let step = match action {
            SeatAction::Announce { threshold } => {
                let secret = self.secret_to_announce(key)?;
                JointKeyStep::Announce(secret.announce(&key.context(), *threshold))
            }
            SeatAction::Deal { setup } => JointKeyStep::Deal(Deal::new(setup, *seat, &self.stored(key)?.secret)?),
            SeatAction::Reshare { setup, previous, shares } => {
                let stored = self.stored(previous)?;
                if stored.decrypted.is_some() || self.disk.has_used_key(shares.key)? {
                    return Err(CannotContribute::Sealed);
                }
                let share = shares.share(*seat, &stored.secret)?;
                JointKeyStep::Deal(Deal::reshare(setup, &share)?)
            }
            SeatAction::CheckShares { shares, record } => {
                let secret = self.stored(key)?.secret;
                match shares.wrong_deal(*seat, &secret) {
                    None => JointKeyStep::Confirm(*record),
                    Some(deal) => JointKeyStep::Complain(Complaint::new(&shares.setup, deal, *seat, &secret)?),
                }
            }
            SeatAction::AskForShare => JointKeyStep::AskForShare,
            SeatAction::Decrypt { proposal, shares, sums, context } => {
                return Ok(Command::Decrypt {
                    proposal: *proposal,
                    partial_decryption: Box::new(self.decrypt(task, shares, sums, context)?),
                });
            }
        };
        let message = JointKeyMessage::sign(key, *seat, step, &self.key);
        Ok(Command::JointKey(Box::new(message)))
    }

    /// Returns the stored secret, or stores a new one.
    fn secret_to_announce(&self, key: &JointKeyId) -> Result<KeySecret, ValidatorError> {
        if let Some(stored) = self.disk.key_secret(key)? {
            return Ok(stored.secret);
        }
        let stored = StoredKeySecret { secret: KeySecret::generate()?, decrypted: None };
        let saved = self.disk.save_key_secret(key, &stored);
        saved.map_err(ValidatorError::KeySecret)?;
        Ok(stored.secret)
    }

    /// Decrypts a sum, after it has saved that the joint key is used for this sum.
    fn decrypt(
        &self,
        task: &SeatTask,
        shares: &DealtShares,
        sums: &Ciphertexts,
        context: &Digest,
    ) -> Result<PartialDecryption, CannotContribute> {
        let stored = self.stored(&task.key)?;
        let share = shares.share(task.seat, &stored.secret)?;
        let sum = digest(sums, context);
        if stored.decrypted.is_some_and(|decrypted| decrypted != sum)
            || !self.disk.use_key(shares.key, KeyUse::Decrypt, sum)?
        {
            return Err(CannotContribute::KeyUsed);
        }
        Ok(PartialDecryption::new(&share, sums, context)?)
    }

    pub(super) fn stored(&self, key: &JointKeyId) -> Result<StoredKeySecret, CannotContribute> {
        let stored = self.disk.key_secret(key).map_err(ValidatorError::from)?;
        stored.ok_or(CannotContribute::SecretLost)
    }
}

/// The digest of a sum of ballots, for the seat's own records.
fn digest(sums: &Ciphertexts, context: &Digest) -> Digest {
    let sums = postcard::to_vec(sums).expect("a sum can always be encoded");
    Hasher::tagged("aegis/decrypted-sum/1").digest(context).bytes(&sums).finish()
}
