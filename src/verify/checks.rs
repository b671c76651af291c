//! Reports the checks of a verification one by one.

use std::fmt::Display;
use std::io;

use aegis_crypto::Digest;
use aegis_ledger::ProposalNo;

use crate::fault::CheckFault;
use crate::in_order::ReceiverStopped;

/// The result of one check, as a sentence for people.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Check {
    Holds(String),
    /// The verification ends with [`VerifyError::Invalid`].
    Fails(String),
    /// A fact that cannot be proven here. The verification can still succeed.
    Unproven(String),
}

impl Check {
    /// Returns the check of one of several files or bundles, with that part's name, or `None` if it holds.
    #[must_use]
    pub fn within(self, part: &str) -> Option<Self> {
        match self {
            Self::Holds(_) => None,
            Self::Fails(check) => Some(Self::Fails(format!("{part}: {check}"))),
            Self::Unproven(fact) => Some(Self::Unproven(format!("{part}: {fact}"))),
        }
    }
}

/// Receives each check as soon as it is made.
pub trait CheckReporter {
    /// Takes the next check.
    ///
    /// # Errors
    /// Ends the verification with [`VerifyError::Stopped`].
    fn add(&mut self, check: Check) -> Result<(), ReceiverStopped>;
}

impl CheckReporter for Vec<Check> {
    fn add(&mut self, check: Check) -> Result<(), ReceiverStopped> {
        self.push(check);
        Ok(())
    }
}

struct PartReporter<'r> {
    part: &'r str,
    whole: &'r mut dyn CheckReporter,
}

impl CheckReporter for PartReporter<'_> {
    fn add(&mut self, check: Check) -> Result<(), ReceiverStopped> {
        let check = check.within(self.part);
        check.map_or(Ok(()), |check| self.whole.add(check))
    }
}

/// The reason why a verification did not succeed. Only [`Invalid`](Self::Invalid) says something against the file.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// A check failed.
    #[error("{check}")]
    Invalid {
        check: String,
        #[source]
        fault: Box<CheckFault>,
    },
    #[error("the bundle cannot be read")]
    Unreadable(#[source] io::Error),
    /// The genesis document that the caller trusts belongs to another cluster than the decision.
    #[error("the decision belongs to cluster {cluster}, but the genesis document to {found}")]
    OtherGenesis {
        cluster: Digest,
        found: Digest,
        /// Whether the genesis document has the right content, but another program has rewritten it.
        is_rewritten: bool,
    },
    /// The certificate would be valid if another program had not rewritten its JSON.
    #[error("another program has rewritten the certificate of {proposal}")]
    Rewritten { proposal: ProposalNo },
    /// The committee that signed the certificate is unknown.
    #[error("the certificate is from epoch {epoch}, but the committees are known only up to epoch {newest}")]
    UnknownEpoch { epoch: u64, newest: u64 },
    #[error("the verification was stopped")]
    Stopped,
}

impl From<ReceiverStopped> for VerifyError {
    fn from(_: ReceiverStopped) -> Self {
        Self::Stopped
    }
}

/// Makes checks and reports them.
pub struct Checks<'r>(&'r mut dyn CheckReporter);

impl<'r> Checks<'r> {
    pub fn new(report: &'r mut dyn CheckReporter) -> Self {
        Self(report)
    }

    /// Makes the checks of one part of a file, and reports them as [`Check::within`] does.
    pub(crate) fn within<T>(&mut self, part: &str, make: impl FnOnce(&mut Checks<'_>) -> T) -> T {
        let whole = &mut *self.0;
        make(&mut Checks(&mut PartReporter { part, whole }))
    }

    /// Reports a successful check.
    pub(crate) fn holds(&mut self, what: impl Display) -> Result<(), VerifyError> {
        Ok(self.0.add(Check::Holds(what.to_string()))?)
    }

    /// Reports a fact that cannot be checked.
    ///
    /// # Errors
    /// Fails only if the report ends the verification.
    pub fn lacks(&mut self, what: impl Display) -> Result<(), VerifyError> {
        Ok(self.0.add(Check::Unproven(what.to_string()))?)
    }

    /// Reports the result of a check. `found` describes a successful one.
    pub(crate) fn check<T>(
        &mut self,
        what: &str,
        result: Result<T, impl Into<CheckFault>>,
        found: impl FnOnce(&T) -> String,
    ) -> Result<T, VerifyError> {
        let value = result.map_err(|fault| self.fails(what, fault))?;
        self.holds(format_args!("{what}: {}", found(&value)))?;
        Ok(value)
    }

    /// Checks that a text has the certified digest.
    pub(crate) fn digest(&mut self, what: &'static str, text: &str, certified: Digest) -> Result<(), VerifyError> {
        let found = Digest::of(text);
        let is_named = if found == certified { Ok(()) } else { Err(CheckFault::OtherText { what, found, certified }) };
        self.check(what, is_named, |()| format!("its digest is {certified}"))
    }

    /// Reports a failed check, and returns the error that ends the verification.
    pub fn fails(&mut self, what: &str, fault: impl Into<CheckFault>) -> VerifyError {
        match self.0.add(Check::Fails(what.to_owned())) {
            Ok(()) => VerifyError::Invalid { check: what.to_owned(), fault: Box::new(fault.into()) },
            Err(stopped) => stopped.into(),
        }
    }
}
