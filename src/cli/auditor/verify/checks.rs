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

/// How checks are reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Audience {
    /// Each check is printed as one line, as soon as it is done.
    People,
    /// All checks are printed as one JSON document at the end.
    Programs,
    /// Checks are not printed. Only a failure is returned.
    Nobody,
}

/// Prints checks to the console.
pub(super) struct PrintedChecks<'c> {
    console: &'c mut Console,
    audience: Audience,
    /// The name of another file while that is verified. Its checks are reported only if they do not hold.
    pub(super) within: Option<String>,
    made: Vec<MadeCheck>,
    /// Facts that could not be checked.
    lacking: Vec<String>,
    /// The reason why a check could not be printed.
    unwritten: Option<Failure>,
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
        let check = match &self.within {
            Some(file) => check.within(file),
            None => Some(check),
        };
        let (mark, check) = match check {
            Some(Check::Holds(check)) => (Some(true), plain(&check)),
            Some(Check::Fails(check)) => (Some(false), plain(&check)),
            Some(Check::Unproven(fact)) => (None, plain(&fact)),
            None => return Ok(()),
        };
        if self.audience == Audience::People {
            let mark = mark.map_or("-   ", |holds| self.console.mark(holds));
            if let Err(failure) = self.console.line(format_args!("{mark} {check}")) {
                self.unwritten = Some(failure);
                return Err(ReceiverStopped);
            }
        }
        match mark {
            Some(holds) => self.made.push(MadeCheck { check, holds }),
            None => self.lacking.push(check),
        }
        Ok(())
    }
}

impl<'c> PrintedChecks<'c> {
    pub(super) const fn new(console: &'c mut Console, json: bool) -> Self {
        let audience = if json {
            Audience::Programs
        } else {
            Audience::People
        };
        Self::for_audience(audience, console)
    }

    /// Prints nothing. A failed check is still returned as an error.
    pub(super) const fn silent(console: &'c mut Console) -> Self {
        Self::for_audience(Audience::Nobody, console)
    }

    const fn for_audience(audience: Audience, console: &'c mut Console) -> Self {
        Self {
            console,
            audience,
            within: None,
            made: Vec::new(),
            lacking: Vec::new(),
            unwritten: None,
        }
    }

    /// Whether anything could not be checked.
    pub(super) const fn lacks_any(&self) -> bool {
        !self.lacking.is_empty()
    }

    /// Returns the reason why a check could not be printed.
    pub(super) fn unwritten(&mut self) -> Option<Failure> {
        self.unwritten.take()
    }

    /// Ends a verification after a failed check. Programs get the failure next to the checks.
    pub(super) fn fail(&mut self, failure: Failure) -> Failure {
        if self.audience != Audience::Programs {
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
    pub(super) fn finish(
        self,
        found: impl Serialize,
        text: impl fmt::Display,
    ) -> Result<(), Failure> {
        if self.audience == Audience::People {
            return self.console.line(format_args!("\n{text}"));
        }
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
            VerifyError::Stopped => printed.unwritten().unwrap_or_else(|| self.failure(error)),
            error => self.failure(error),
        })
    }
}
