//! Verifies certificates and decision files.

use aegis_crypto::CertificateError;
use aegis_ledger::{Founding, Genesis};

use crate::checks::{Checks, VerifyError};
use crate::decision_file::CertificateFile;
use crate::epochs::{Decision, EpochError, Epochs};
use crate::issued;

/// Begins the list of committees with the committee in the genesis document or in a founding that the caller accepts.
///
/// # Errors
/// Neither the genesis document nor a founding names a valid first committee.
pub fn first_committee(
    checks: &mut Checks<'_>,
    genesis: &Genesis,
    foundings: Vec<Founding>,
) -> Result<Epochs, VerifyError> {
    let what = format!("genesis of {}", genesis.cluster_id());
    let epochs = Epochs::of(genesis, foundings);
    checks.check(&what, epochs, |epochs| epochs.newest().to_string())
}

/// Adds the committee of the next epoch, which a certificate has decided. `name` is the name of the certificate.
///
/// # Errors
/// The certificate is not valid, or does not decide on the next committee.
pub fn next_committee(
    checks: &mut Checks<'_>,
    epochs: &mut Epochs,
    name: &str,
    envelope: &[u8],
) -> Result<(), VerifyError> {
    let decided = epochs.advance(envelope);
    checks.check(name, decided, |decision| {
        let next = decision.statement.next_committee.as_ref();
        format!(
            "closing {} decides the {} seats of epoch {}, signed by {}",
            decision.statement.ordinal,
            next.map_or(0, |next| next.seats.len()),
            next.map_or(0, |next| next.epoch),
            decision.signed_by()
        )
    })?;
    Ok(())
}

impl CertificateFile {
    /// Checks that the certificate belongs to the cluster of this genesis document. Without this check, the signatures
    /// of another cluster would look forged.
    ///
    /// # Errors
    /// [`VerifyError::OtherGenesis`] if it belongs to another cluster.
    pub fn check_cluster(&self, genesis: &Genesis) -> Result<(), VerifyError> {
        match issued::named_by(self.certificate()) {
            Some(cluster) if cluster != genesis.cluster_id() => Err(issued::other_genesis(genesis, cluster)),
            _ => Ok(()),
        }
    }

    /// Adds the later committees whose certificates the file contains.
    ///
    /// # Errors
    /// One of these certificates is not valid.
    pub fn add_committees(&self, checks: &mut Checks<'_>, epochs: &mut Epochs) -> Result<(), VerifyError> {
        let Self::DecisionFile(file) = self else {
            return Ok(());
        };
        for (envelope, epoch) in file.committee_changes.iter().zip(1_u64..) {
            next_committee(checks, epochs, &format!("epoch {epoch}"), envelope.as_bytes())?;
        }
        Ok(())
    }

    /// Verifies the certificate, and that the texts of a decision file have the certified digests.
    ///
    /// # Errors
    /// A check failed, or the file cannot be verified with these committees.
    pub fn verify(&self, checks: &mut Checks<'_>, epochs: &Epochs) -> Result<Decision, VerifyError> {
        let decided = epochs.verify(self.certificate());
        match decided {
            Err(EpochError::Unknown { epoch, newest }) => {
                return Err(VerifyError::UnknownEpoch { epoch, newest });
            }
            Err(EpochError::Certificate(CertificateError::NotCanonical { .. })) => {
                issued::check_spelling(epochs, self.certificate())?;
            }
            _ => {}
        }
        let decision = checks.check("certificate", decided, Decision::signed_by)?;
        if let Self::DecisionFile(texts) = self {
            let statement = &decision.statement;
            checks.digest("document", &texts.document, statement.proposal_digest)?;
            checks.digest("result", &texts.result, statement.result)?;
        }
        Ok(decision)
    }
}
