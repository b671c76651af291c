//! The reasons for which a request to a draft, a thread or a shared object is refused.

use aegis_ledger::ProblemCode;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DraftRefusal {
    #[error("there is no such {0}")]
    NotFound(&'static str),
    #[error("it was deleted")]
    Deleted,
    #[error("{0}")]
    Forbidden(&'static str),
    #[error("{what} would have {found} bytes, and the limit is {max}")]
    TooLarge { what: &'static str, found: usize, max: usize },
    #[error("the limit of {max} {what} is reached; {remedy}")]
    Full { what: &'static str, max: usize, remedy: &'static str },
    #[error("this node does not have that version yet; keep your text and try again")]
    UnknownVersion,
    #[error("the draft was submitted, and cannot be changed any more")]
    Submitted,
    #[error("{0}")]
    Conflict(String),
    #[error("{0}")]
    Invalid(String),
}

impl DraftRefusal {
    pub const fn code(&self) -> ProblemCode {
        match self {
            Self::NotFound(_) => ProblemCode::NotFound,
            Self::Deleted => ProblemCode::DraftDeleted,
            Self::Forbidden(_) => ProblemCode::Forbidden,
            Self::TooLarge { .. } => ProblemCode::TooLarge,
            Self::Full { .. } => ProblemCode::DraftFull,
            Self::UnknownVersion => ProblemCode::UnknownVersion,
            Self::Submitted => ProblemCode::DraftSubmitted,
            Self::Conflict(_) => ProblemCode::Conflict,
            Self::Invalid(_) => ProblemCode::InvalidEdit,
        }
    }

    pub(crate) fn invalid(text: impl Into<String>) -> Self {
        Self::Invalid(text.into())
    }
}

pub(crate) fn check_size(what: &'static str, found: usize, max: usize) -> Result<(), DraftRefusal> {
    if found <= max { Ok(()) } else { Err(DraftRefusal::TooLarge { what, found, max }) }
}

pub(crate) fn check_count(
    found: usize,
    max: usize,
    what: &'static str,
    remedy: &'static str,
) -> Result<(), DraftRefusal> {
    if found <= max { Ok(()) } else { Err(DraftRefusal::Full { what, max, remedy }) }
}

pub(crate) const fn require(is_allowed: bool, rule: &'static str) -> Result<(), DraftRefusal> {
    if is_allowed { Ok(()) } else { Err(DraftRefusal::Forbidden(rule)) }
}
