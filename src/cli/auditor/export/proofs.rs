//! Verifies the proofs in an export: when they are downloaded, and offline.

use std::path::Path;

use aegis_answers::results::Decision;
use aegis_client::{Client, trusted};
use aegis_crypto::Certificate;
use aegis_ledger::{Document, Founding, Genesis, SpaceId, Statement};
use aegis_verify::{BundleVerifier, EpochError, Epochs, ProvenBundle, VerifyError};

use crate::connection::verification::{VerifiedFiles, unknown_committee, unknown_epoch};
use crate::terminal::failure::{Exit, Failure};

/// The trusted documents, and the space that the proofs must belong to.
pub(crate) struct ExportTrust {
    pub(crate) genesis: Genesis,
    pub(crate) foundings: Vec<Founding>,
    pub(crate) space: Option<SpaceId>,
    verifier: BundleVerifier,
}

impl ExportTrust {
    pub(crate) fn new(genesis: Genesis, foundings: Vec<Founding>, space: Option<SpaceId>) -> Self {
        Self { verifier: BundleVerifier::new(genesis.clone(), foundings.clone()), genesis, foundings, space }
    }

    /// Asks the node only if the trusted files show no committee.
    pub(crate) async fn has_committee(&self, client: &Client) -> Result<bool, Failure> {
        Ok(!self.foundings.is_empty() || client.has_committee(&self.genesis).await?)
    }

    /// Returns the ordinal before which the cluster had no committee, as far as the trusted files show it.
    pub(crate) fn first_certified_closing(&self) -> u64 {
        let founded = self.foundings.iter().map(|it| it.committee.since.0).min();
        founded.filter(|_| self.genesis.committee().is_none()).unwrap_or(1)
    }

    /// Recounts a bundle, and returns its certified statement. Messages call the file `shown`.
    pub(crate) fn recount(&self, bundle: &Path, shown: &Path) -> Result<Statement, Failure> {
        Ok(self.proven(bundle, shown)?.decision().statement.clone())
    }

    pub(crate) fn proven(&self, bundle: &Path, shown: &Path) -> Result<ProvenBundle, Failure> {
        let proven = self.verifier.verify(trusted::open_bundle(bundle)?);
        let files = VerifiedFiles { verified: shown, genesis: None };
        let proven = proven.map_err(|error| match error {
            VerifyError::OtherGenesis { .. } => invalid(shown, "belongs to another cluster"),
            error => files.failure(error).noting(&format!("the file is {}", shown.display())),
        })?;
        if Document::parse(proven.document()).is_ok_and(|it| it.space == self.space) {
            Ok(proven)
        } else {
            Err(invalid(shown, "belongs to another space"))
        }
    }

    /// Returns the committees that these certificates have decided.
    pub(crate) fn epochs(&self, changes: &[String]) -> Result<Epochs, Failure> {
        let first = Epochs::of(&self.genesis, self.foundings.clone());
        let mut epochs = first.map_err(|error| Failure::failed(unknown_committee(error)))?;
        for envelope in changes.iter().map(String::as_bytes) {
            // A founding can have replaced the committee that has signed it.
            let newest = epochs.newest().committee.epoch();
            if !Certificate::parse(envelope).is_ok_and(|it| it.epoch() < newest) {
                epochs.advance(envelope).map_err(refused("a change of the committee"))?;
            }
        }
        Ok(epochs)
    }
}

/// Verifies a certificate whose document was erased. Nothing then proves its space.
pub(crate) fn certified(epochs: &Epochs, envelope: &[u8], shown: &Path) -> Result<Statement, Failure> {
    let decision = epochs.verify(envelope).map_err(refused(shown.display()))?;
    Ok(decision.statement)
}

/// Fails if an item of the list of decisions differs from its certified statement.
pub(crate) fn check_listed(listed: &Decision, certified: &Statement) -> Result<(), Failure> {
    let said = (*listed.proposal_id, listed.round, listed.index, listed.closed_at.0);
    let proven = (certified.proposal, certified.round, certified.index.0, certified.closed_at);
    if said == proven && listed.outcome == certified.outcome {
        return Ok(());
    }
    let what = format!("the list of decisions differs from the certificate of {}", certified.proposal);
    Err(Failure::say(Exit::Negative, what))
}

pub(crate) fn invalid(file: &Path, fault: &str) -> Failure {
    Failure::say(Exit::Negative, format_args!("{} {fault}", file.display()))
}

fn refused(what: impl ToString) -> impl FnOnce(EpochError) -> Failure {
    move |error| match error {
        EpochError::Unknown { epoch, newest } => unknown_epoch("certificate", epoch, newest),
        error => Failure::context(what.to_string())(error).ending(Exit::Negative),
    }
}
