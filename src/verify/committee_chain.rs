//! The committees of a cluster, together with the certificates that prove them to others.

use aegis_crypto::Certificate;

use crate::epochs::{EpochError, Epochs};

/// Like [`Epochs`], but keeps the certificates that decided the later committees. Two histories of one cluster can have
/// different chains.
#[derive(Clone, Debug)]
pub struct CommitteeChain {
    /// The committees that are trusted without a certificate.
    first: Epochs,
    epochs: Epochs,
    changes: Vec<String>,
    /// The epoch that signed each of `changes`.
    signed_in: Vec<u64>,
}

impl CommitteeChain {
    #[must_use]
    pub fn new(first: Epochs) -> Self {
        Self { epochs: first.clone(), first, changes: Vec::new(), signed_in: Vec::new() }
    }

    /// Adds the next epoch, which a certificate of the newest committee has decided.
    ///
    /// # Errors
    /// The certificate is not valid, or does not decide on the committee of the next epoch.
    pub fn advance(&mut self, envelope: &str) -> Result<(), EpochError> {
        let decision = self.epochs.advance(envelope.as_bytes())?;
        self.signed_in.push(decision.certificate.epoch());
        self.changes.push(envelope.to_owned());
        Ok(())
    }

    #[must_use]
    pub const fn epochs(&self) -> &Epochs {
        &self.epochs
    }

    /// The exact envelopes of the certificates that decided the later committees, oldest first.
    #[must_use]
    pub fn changes(&self) -> &[String] {
        &self.changes
    }

    /// The changes that are needed to verify the committee of an epoch.
    #[must_use]
    pub fn changes_until(&self, epoch: u64) -> &[String] {
        let needed = self.signed_in.partition_point(|signed| *signed < epoch);
        self.changes.split_at(needed).0
    }

    /// Returns the chain of another history. It equals this chain up to the committee that signed the first of
    /// `changes`, and continues with `changes`. Without changes, it equals this chain.
    ///
    /// # Errors
    /// One of the changes is not valid.
    pub fn branch(&self, changes: &[String]) -> Result<Self, EpochError> {
        let Some(first) = changes.first().filter(|_| !self.changes.ends_with(changes)) else {
            return Ok(self.clone());
        };
        let first = Certificate::parse(first.as_bytes()).map_err(EpochError::Certificate)?;
        let mut branch = self.until(first.epoch())?;
        for envelope in changes {
            branch.advance(envelope)?;
        }
        Ok(branch)
    }

    /// Returns the chain as it was before the committee of this epoch was changed.
    pub(crate) fn until(&self, epoch: u64) -> Result<Self, EpochError> {
        let mut chain = Self::new(self.first.clone());
        for envelope in self.changes_until(epoch) {
            chain.advance(envelope)?;
        }
        Ok(chain)
    }
}

/// Returns the newest of these changes that have at most `bytes_max` bytes together.
#[must_use]
pub fn newest_changes(changes: &[String], bytes_max: usize) -> &[String] {
    let mut bytes = 0;
    let fitting = changes.iter().rev().take_while(|change| {
        bytes += change.len();
        bytes <= bytes_max
    });
    changes.split_at(changes.len() - fitting.count()).1
}
