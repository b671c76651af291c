//! Verifies that a page of verdicts continues what a follower has, as docs/formats/verdict.md describes it.

use std::fmt;
use std::str::FromStr;

use aegis_crypto::Digest;
use aegis_ledger::{DEFAULT_SPACE, SpaceId, VerdictFile, VerdictPage, VerdictSpan};

use crate::verdict::{ProvenVerdict, VerdictFault, VerdictTrust};

/// The verdicts of a space that a follower has handled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerdictCursor {
    pub cluster: Digest,
    /// `None` for `default`.
    pub space: Option<SpaceId>,
    history: Vec<VerdictSpan>,
}

#[derive(Debug, thiserror::Error)]
pub enum PageFault {
    #[error(transparent)]
    Invalid(#[from] VerdictFault),
    #[error("it lacks verdicts that were delivered, although it knows of no restore")]
    Behind,
    #[error(transparent)]
    Restored(#[from] LostVerdicts),
}

/// A restore has lost verdicts that a follower has handled.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the cluster was restored as incarnation {incarnation}, and has lost the verdicts {lost}")]
pub struct LostVerdicts {
    pub incarnation: u64,
    /// The ids, such as `0/default/41 to 0/default/57`.
    pub lost: String,
    /// The cursor with which the follower goes on, once it has dealt with the loss.
    pub kept: Box<VerdictCursor>,
}

impl VerdictCursor {
    /// The cursor before the first verdict.
    #[must_use]
    pub const fn new(cluster: Digest, space: Option<SpaceId>) -> Self {
        Self { cluster, space, history: Vec::new() }
    }

    /// The number of the last verdict, or 0.
    #[must_use]
    pub fn number(&self) -> u64 {
        self.history.last().map_or(0, |span| span.last)
    }

    pub fn advance(&mut self, handled: &ProvenVerdict) {
        VerdictSpan::extend(&mut self.history, handled.verdict.incarnation, handled.verdict.number);
    }

    /// Returns the verdicts of a page.
    ///
    /// # Errors
    /// The page is forged, leaves out a verdict, or belongs to another history.
    pub fn verify(&self, page: VerdictPage, trust: VerdictTrust<'_>) -> Result<Vec<ProvenVerdict>, PageFault> {
        self.check_history(&page)?;
        let mut files = page.verdicts.into_iter().rev();
        let Some(last) = files.next() else {
            return Ok(Vec::new());
        };
        let mut first = ProvenVerdict::of_file(last, trust)?;
        if first.verdict.space != self.space {
            return Err(VerdictFault::OtherSpace(first.verdict.space_name().to_owned()).into());
        }
        let mut verdicts = Vec::new();
        for file in files {
            let previous = first.previous(file)?;
            verdicts.push(std::mem::replace(&mut first, previous));
        }
        let before = page.previous.map(|text| first.previous(VerdictFile::bare(text))).transpose()?;
        let before = before.map(|it| VerdictSpan { incarnation: it.verdict.incarnation, last: it.verdict.number });
        if before.as_ref() != self.history.last() || first.verdict.number != self.number().saturating_add(1) {
            return Err(VerdictFault::Previous(first.verdict.number).into());
        }
        verdicts.push(first);
        verdicts.into_iter().rev().map(|verdict| Ok(verdict.accepted(trust)?)).collect()
    }

    fn check_history(&self, page: &VerdictPage) -> Result<(), PageFault> {
        let mut kept = Self::new(self.cluster, self.space.clone());
        for (own, other) in self.history.iter().zip(&page.history) {
            if own.incarnation == other.incarnation && other.last > kept.number() {
                kept.history.push(VerdictSpan { last: own.last.min(other.last), ..*own });
            }
            if own != other {
                break;
            }
        }
        if kept == *self {
            return Ok(());
        }
        if self.history.iter().any(|span| span.incarnation == page.incarnation) {
            return Err(PageFault::Behind);
        }
        let (space, mut before, mut lost) = (self.space_name(), kept.number(), Vec::new());
        for &VerdictSpan { incarnation, last } in self.history.iter().filter(|span| span.last > kept.number()) {
            let [first, end] = [before.saturating_add(1), last].map(|number| format!("{incarnation}/{space}/{number}"));
            lost.push(if first == end { first } else { format!("{first} to {end}") });
            before = last;
        }
        Err(LostVerdicts { incarnation: page.incarnation, lost: lost.join(" and "), kept: Box::new(kept) }.into())
    }

    #[must_use]
    pub fn space_name(&self) -> &str {
        self.space.as_ref().map_or(DEFAULT_SPACE, SpaceId::as_str)
    }
}

impl fmt::Display for VerdictCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.cluster, self.space_name())?;
        self.history.iter().try_for_each(|span| write!(f, "/{}:{}", span.incarnation, span.last))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("it is not the cursor of a follower of verdicts")]
pub struct InvalidCursor;

impl FromStr for VerdictCursor {
    type Err = InvalidCursor;

    fn from_str(text: &str) -> Result<Self, InvalidCursor> {
        let span = |text: &str| {
            let (incarnation, last) = text.split_once(':')?;
            Some(VerdictSpan { incarnation: incarnation.parse().ok()?, last: last.parse().ok()? })
        };
        let parse = || {
            let mut parts = text.trim().split('/');
            let (cluster, space) = (parts.next()?.parse().ok()?, parts.next()?);
            let space = (space != DEFAULT_SPACE).then(|| space.parse()).transpose().ok()?;
            let history: Vec<_> = parts.map(span).collect::<Option<_>>()?;
            let rises = history.is_sorted_by(|first, second| first.last < second.last);
            (rises && history.iter().all(|span| span.last > 0)).then_some(Self { cluster, space, history })
        };
        parse().ok_or(InvalidCursor)
    }
}
