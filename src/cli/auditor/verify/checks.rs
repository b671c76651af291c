//! Prints the checks of a verification.

use std::fmt;

use aegis_verify::{Check, CheckReporter, Checks, ReceiverStopped, VerifyError};
use serde::Serialize;

use crate::connection::verification::VerifiedFiles;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::Failure;

/// A check that was made.
#[derive(Clone, Debug, Serialize)]
struct MadeCheck {
    check: String,
    holds: bool,
}

/// Prints each check as a line when it is done, or all of them as one JSON document at the end.
pub(super) struct PrintedChecks<'c> {
    console: &'c mut Console,
    is_silent: bool,
    /// The name of another file while that is verified. Its checks are reported only if they do not hold.
    pub(super) within: Option<String>,
    made: Vec<MadeCheck>,
    /// Facts that could not be checked.
    lacking: Vec<String>,
}

/// The result of a verification as JSON.
#[derive(Serialize)]
struct VerificationJson<'v, T> {
    valid: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    fault: Option<String>,
    checks: &'v [MadeCheck],
    lacking: &'v [String],
    #[serde(flatten)]
    found: Option<T>,
}

impl CheckReporter for PrintedChecks<'_> {
    fn add(&mut self, check: Check) -> Result<(), ReceiverStopped> {
        self.print(check);
        Ok(())
    }
}

impl<'c> PrintedChecks<'c> {
    pub(super) const fn new(console: &'c mut Console) -> Self {
        Self { console, is_silent: false, within: None, made: Vec::new(), lacking: Vec::new() }
    }

    /// Prints nothing. A failed check is still returned as an error.
    pub(super) fn silent(console: &'c mut Console) -> Self {
        Self { is_silent: true, ..Self::new(console) }
    }

    pub(super) fn silenced(&mut self) -> PrintedChecks<'_> {
        PrintedChecks::silent(self.console)
    }

    pub(super) fn print(&mut self, check: Check) {
        let check = match &self.within {
            Some(file) => check.within(file),
            None => Some(check),
        };
        let (mark, check) = match check {
            Some(Check::Holds(check)) => (Some(true), plain(&check)),
            Some(Check::Fails(check)) => (Some(false), plain(&check)),
            Some(Check::Unproven(fact)) => (None, plain(&fact)),
            None => return,
        };
        if !self.is_silent {
            let mark = mark.map_or("-   ", |holds| self.console.mark(holds));
            self.console.line(format_args!("{mark} {check}"));
        }
        match mark {
            Some(holds) => self.made.push(MadeCheck { check, holds }),
            None => self.lacking.push(check),
        }
    }

    /// Whether anything could not be checked.
    pub(super) const fn lacks_any(&self) -> bool {
        !self.lacking.is_empty()
    }

    /// Ends a verification after a failed check. Programs get the failure next to the checks.
    pub(super) fn fail(&mut self, failure: Failure) -> Failure {
        if self.is_silent {
            return failure;
        }
        let verdict = VerificationJson::<()> {
            valid: false,
            fault: Some(failure.to_string()),
            checks: &self.made,
            lacking: &self.lacking,
            found: None,
        };
        match self.console.json(&verdict) {
            Ok(()) => failure,
            Err(unwritten) => unwritten,
        }
    }

    /// Ends a successful verification. People see `text`, and programs get `found` next to the checks.
    pub(super) fn finish(self, found: impl Serialize, text: impl fmt::Display) -> Result<(), Failure> {
        if self.is_silent {
            return Ok(());
        }
        let gap = if self.made.is_empty() { "" } else { "\n" };
        self.console.line(format_args!("{gap}{text}"));
        self.console.json(&VerificationJson {
            valid: true,
            fault: None,
            checks: &self.made,
            lacking: &self.lacking,
            found: Some(found),
        })
    }
}

impl VerifiedFiles<'_> {
    /// Does a step of the verification, and prints its checks.
    pub(super) fn check<T>(
        self,
        printed: &mut PrintedChecks<'_>,
        step: impl FnOnce(&mut Checks<'_>) -> Result<T, VerifyError>,
    ) -> Result<T, Failure> {
        let done = step(&mut Checks::new(printed));
        done.map_err(|error| match error {
            VerifyError::Invalid { .. } => printed.fail(self.failure(error)),
            error => self.failure(error),
        })
    }
}
