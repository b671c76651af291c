//! Converts the errors of a verification to exit codes, messages and advice for the command line.

use std::path::Path;

use aegis_verify::{BundleError, CheckFault, EpochError, VerifyError};

use crate::terminal::failure::{Exit, Failure};

/// The files of a verification, as messages name them.
#[derive(Clone, Copy)]
pub(crate) struct VerifiedFiles<'f> {
    pub(crate) verified: &'f Path,
    /// The trusted genesis document, if the user named one.
    pub(crate) genesis: Option<&'f Path>,
}

impl VerifiedFiles<'_> {
    pub(crate) fn failure(self, error: VerifyError) -> Failure {
        let shown = self.verified.display();
        match error {
            VerifyError::Invalid { check, fault } => {
                let fault = invalid(self.verified, *fault).context(check);
                Failure::new(Exit::Negative, fault)
            }
            VerifyError::Unreadable(source) => Failure::context(format!("cannot read {shown}"))(source),
            VerifyError::OtherGenesis { cluster, found, is_rewritten } => {
                let genesis = self.genesis.unwrap_or(self.verified).display();
                let what = if is_rewritten {
                    format!(
                        "{genesis} has the same content as the genesis document of cluster {cluster}, but another program \
                         has rewritten the file: the cluster's id is the SHA-256 of its exact bytes"
                    )
                } else {
                    format!(
                        "the decision belongs to cluster {cluster}, but {genesis} is the genesis document of {found}"
                    )
                };
                Failure::say(Exit::Failed, what).advise(
                    "so the decision could not be checked. Get the original genesis.json of the cluster, from \
                     someone you trust or from a node, and compare the id:\n  \
                     curl -o genesis.json http://NODE:8003/api/v1/consensus/genesis\n  \
                     sha256sum genesis.json",
                )
            }
            VerifyError::Rewritten { proposal } => {
                let what = format!(
                    "{shown} has the same content as a valid certificate of {proposal}, but another program has \
                     rewritten the file"
                );
                Failure::say(Exit::Failed, what).advise(format_args!(
                    "download it again, and do not change the file:\n  \
                     aegis proposal certificate {proposal} --out {shown}"
                ))
            }
            VerifyError::UnknownEpoch { epoch, newest } => unknown_epoch("certificate", epoch, newest),
            stopped @ VerifyError::Stopped => Failure::failed(stopped),
        }
    }
}

/// Adds the file's name to the error of a failed check.
fn invalid(path: &Path, fault: CheckFault) -> anyhow::Error {
    let no_bundle = || format!("{} is not a bundle", path.display());
    match fault {
        CheckFault::Bundle(BundleError::Read(source)) => {
            anyhow::Error::new(source).context(format!("cannot read {}", path.display()))
        }
        CheckFault::Bundle(BundleError::Json(source)) => anyhow::Error::new(source).context(no_bundle()),
        CheckFault::Bundle(BundleError::Form(source)) => anyhow::Error::new(source).context(no_bundle()),
        CheckFault::Epoch(error) => unknown_committee(error),
        fault => fault.into(),
    }
}

/// If a founding could explain why a committee is unknown, adds advice to name it.
pub(crate) fn unknown_committee(error: EpochError) -> anyhow::Error {
    match error {
        EpochError::NoCommittee | EpochError::Unknown { .. } => anyhow::anyhow!(
            "{error}; if administrators appointed one later, name the file that they published with --accept-founding"
        ),
        error => error.into(),
    }
}

/// The error that nothing can be verified, because the committee of the epoch is unknown.
pub(crate) fn unknown_epoch(what: &str, epoch: u64, newest: u64) -> Failure {
    Failure::say(
        Exit::Failed,
        format_args!("the {what} is from epoch {epoch}, but the committees are known only up to epoch {newest}"),
    )
    .advise(
        "add the certificates that changed the committee since then with --committee-certificates, and the \
         foundings by administrators with --accept-founding",
    )
}
