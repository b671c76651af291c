//! Exit codes and error messages.

use std::fmt;
use std::process::ExitCode;

use serde_json::Value;

/// The exit code of the process. Scripts rely on these numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exit {
    /// 0: done.
    Done,
    /// 1: the cluster refused the request, or the command failed.
    Failed,
    /// 2: the command line is wrong.
    Usage,
    /// 3: something that the command names does not exist.
    NotFound,
    /// 4: no node could be reached, or none could answer.
    Unreachable,
    /// 5: a check found a problem, such as a broken audit log or a damaged snapshot.
    Negative,
    /// 6, `aegis verify --content`: the file is genuine, but it is not the expected yes.
    OtherDecision,
    /// 120, `aegis gate`: the command was refused.
    NotApproved,
    /// 121, `aegis gate`: too few approvers answered in time, or the request was cancelled.
    Silence,
    /// 122, `aegis gate`: the approval could not be verified.
    InDoubt,
    /// 123, `aegis gate --no-wait`: the approvers have not decided yet.
    Undecided,
    /// 130: ended by Ctrl-C or SIGTERM, as a shell reports it.
    Interrupted,
    /// The exit code of the command that `aegis gate` ran.
    Child(u8),
}

/// The exit codes, for `aegis --help`.
pub(crate) const EXIT_CODES: &str = "\
Exit codes:
  0  done
  1  the cluster refused the request, or the command failed
  2  invalid command line
  3  not found: a proposal, an agent or another thing that the command names
  4  no node could be reached, or none could answer
  5  a check found a problem, such as a damaged snapshot, a wrong configuration or an invalid certificate
  6  `aegis verify --content`: the file is genuine, but it is not the expected yes";

impl Exit {
    pub(crate) const fn code(self) -> u8 {
        match self {
            Self::Done => 0,
            Self::Failed => 1,
            Self::Usage => 2,
            Self::NotFound => 3,
            Self::Unreachable => 4,
            Self::Negative => 5,
            Self::OtherDecision => 6,
            Self::NotApproved => 120,
            Self::Silence => 121,
            Self::InDoubt => 122,
            Self::Undecided => 123,
            Self::Interrupted => 130,
            Self::Child(code) => code,
        }
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit.code())
    }
}

/// The error of a command, and advice for the user.
#[derive(Debug)]
pub(crate) struct Failure {
    exit: Exit,
    error: Option<anyhow::Error>,
    advice: Option<String>,
    problem: Option<Value>,
}

impl Failure {
    pub(crate) fn cause<E: std::error::Error + Send + Sync + 'static>(&self) -> Option<&E> {
        self.error.as_ref()?.downcast_ref()
    }

    pub(crate) fn new(exit: Exit, error: impl Into<anyhow::Error>) -> Self {
        Self { error: Some(error.into()), ..Self::quiet(exit) }
    }

    /// Creates a failure from a message.
    pub(crate) fn say(exit: Exit, what: impl fmt::Display) -> Self {
        Self::new(exit, anyhow::Error::msg(what.to_string()))
    }

    /// Creates a failure with exit code 1 from an error, such as a file that cannot be read.
    pub(crate) fn failed(error: impl Into<anyhow::Error>) -> Self {
        Self::new(Exit::Failed, error)
    }

    /// Puts `what` before the message of an error. For use with `map_err`.
    pub(crate) fn context<E: Into<anyhow::Error>>(what: impl fmt::Display) -> impl FnOnce(E) -> Self {
        move |error| Self::failed(error.into().context(what.to_string()))
    }

    /// Creates a failure without a message.
    pub(crate) const fn quiet(exit: Exit) -> Self {
        Self { exit, error: None, advice: None, problem: None }
    }

    /// Replaces the exit code.
    pub(crate) fn ending(self, exit: Exit) -> Self {
        Self { exit, ..self }
    }

    /// Sets the advice, which is printed on the line below the error.
    #[must_use]
    pub(crate) fn advise(mut self, advice: impl fmt::Display) -> Self {
        self.advice = Some(advice.to_string());
        self
    }

    /// Adds a line before the advice.
    pub(crate) fn noting(self, fact: &str) -> Self {
        let advice = match &self.advice {
            Some(advice) => format!("{fact}\n{advice}"),
            None => fact.to_owned(),
        };
        self.advise(advice)
    }

    /// Creates the failure of a command that the user did not confirm. Scripts confirm with `flag`.
    pub(crate) fn not_confirmed(flag: &str) -> Self {
        Self::say(Exit::Failed, "not confirmed; nothing was changed")
            .advise(format_args!("confirm on a terminal, or with {flag}"))
    }

    /// Returns the error if it has this type.
    pub(crate) fn error<E: std::error::Error + Send + Sync + 'static>(&self) -> Option<&E> {
        self.error.as_ref()?.downcast_ref()
    }

    /// Sets the problem document with which a server has refused the request.
    pub(crate) fn with_problem(self, problem: Option<Value>) -> Self {
        Self { problem, ..self }
    }

    pub(crate) fn problem(&self) -> Option<&Value> {
        self.problem.as_ref()
    }

    pub(crate) const fn exit(&self) -> Exit {
        self.exit
    }
}

impl fmt::Display for Failure {
    /// The error with its causes on one line, and the advice on the next.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(error) = &self.error {
            write!(f, "{error:#}")?;
        }
        if let Some(advice) = &self.advice {
            write!(f, "\n{advice}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[test]
    fn every_exit_code_is_explained() {
        let exits = [
            Exit::Done,
            Exit::Failed,
            Exit::Usage,
            Exit::NotFound,
            Exit::Unreachable,
            Exit::Negative,
            Exit::OtherDecision,
        ];
        for (position, exit) in exits.into_iter().enumerate() {
            assert_eq!(usize::from(exit.code()), position);
            assert!(EXIT_CODES.contains(&format!("\n  {}  ", exit.code())));
        }
    }

    #[test]
    fn causes_and_advice_are_shown() {
        let cause = io::Error::new(io::ErrorKind::NotFound, "gone");
        let failure = Failure::context("cannot read x")(cause).advise("make it first");
        assert_eq!(failure.to_string(), "cannot read x: gone\nmake it first");
        assert_eq!(failure.exit(), Exit::Failed);
    }
}
