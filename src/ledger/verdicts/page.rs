//! A page of a space's verdicts. docs/formats/verdict.md describes it.

use serde::{Deserialize, Serialize};

use super::file::VerdictFile;
use crate::tables::statement::decimal;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictPage {
    #[serde(with = "decimal")]
    pub incarnation: u64,
    /// All verdicts of the space, oldest first.
    pub history: Vec<VerdictSpan>,
    /// The text of the verdict before the page. `None` if the page is empty, or begins with the first one.
    pub previous: Option<String>,
    /// Only the last one has its proof and the changes of the committee, since it names the digest of the one before.
    pub verdicts: Vec<VerdictFile>,
}

/// The verdicts that were given in one incarnation. They follow those of the span before.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VerdictSpan {
    #[serde(with = "decimal")]
    pub incarnation: u64,
    /// The number of the last one.
    #[serde(with = "decimal")]
    pub last: u64,
}

impl VerdictSpan {
    /// Adds the next verdict to a history.
    pub fn extend(history: &mut Vec<Self>, incarnation: u64, number: u64) {
        history.pop_if(|span| span.incarnation == incarnation);
        history.push(Self { incarnation, last: number });
    }
}
