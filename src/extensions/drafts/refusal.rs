//! The reasons for which a request to a draft, a thread or a shared object is refused.

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DraftRefusal {
    #[error("there is no such {0}")]
    NotFound(&'static str),
    #[error("it was deleted")]
    Deleted,
    #[error("{0}")]
    Forbidden(&'static str),
    #[error("{what} would have {found} bytes, and the limit is {max}")]
    TooLarge {
        what: &'static str,
        found: usize,
        max: usize,
    },
    #[error("the limit of {max} {what} is reached; {remedy}")]
    Full {
        what: &'static str,
        max: usize,
        remedy: &'static str,
    },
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
    /// The HTTP status of the problem document.
    #[must_use]
    pub const fn status(&self) -> u16 {
        match self {
            Self::Forbidden(_) => 403,
            Self::NotFound(_) => 404,
            Self::Full { .. } | Self::UnknownVersion | Self::Submitted | Self::Conflict(_) => 409,
            Self::Deleted => 410,
            Self::TooLarge { .. } => 413,
            Self::Invalid(_) => 422,
        }
    }

    /// The stable `code` of the problem document.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::NotFound(_) => "not_found",
            Self::Deleted => "draft_deleted",
            Self::Forbidden(_) => "forbidden",
            Self::TooLarge { .. } => "too_large",
            Self::Full { .. } => "draft_full",
            Self::UnknownVersion => "unknown_version",
            Self::Submitted => "draft_submitted",
            Self::Conflict(_) => "conflict",
            Self::Invalid(_) => "invalid_edit",
        }
    }

    pub(crate) fn invalid(text: impl Into<String>) -> Self {
        Self::Invalid(text.into())
    }
}

pub(crate) fn check_size(what: &'static str, found: usize, max: usize) -> Result<(), DraftRefusal> {
    match found <= max {
        true => Ok(()),
        false => Err(DraftRefusal::TooLarge { what, found, max }),
    }
}

pub(crate) fn check_count(
    found: usize,
    max: usize,
    what: &'static str,
    remedy: &'static str,
) -> Result<(), DraftRefusal> {
    match found <= max {
        true => Ok(()),
        false => Err(DraftRefusal::Full { what, max, remedy }),
    }
}

pub(crate) const fn require(is_allowed: bool, rule: &'static str) -> Result<(), DraftRefusal> {
    match is_allowed {
        true => Ok(()),
        false => Err(DraftRefusal::Forbidden(rule)),
    }
}
