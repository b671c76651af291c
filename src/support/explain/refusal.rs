//! The stable reasons of refusals, which problem documents carry beside `code` and `detail`.
//!
//! Only the refusals that members can meet on pages have a reason. An argument never says more than `detail` does.

mod of_ledger;
mod reasons;

use std::collections::BTreeMap;

use aegis_answers::ProblemDocument;
use aegis_language::Text;
use serde::{Deserialize, Serialize};

use crate::sentence::sentence;

/// The fields `reason` and `arguments` of a problem document.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProblemReason {
    pub reason: String,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub arguments: BTreeMap<String, String>,
}

impl ProblemReason {
    pub fn of_problem(problem: &ProblemDocument) -> Option<Self> {
        Some(Self { reason: problem.reason.clone()?, arguments: problem.arguments.clone() })
    }
}

/// Says a refusal in a sentence. English readers get `detail`, and so do all others if the reason has no message.
pub fn refusal_sentence(detail: &str, reason: Option<&ProblemReason>) -> Text {
    let english = sentence(detail);
    match reason.and_then(ProblemReason::text) {
        Some(text) => Text::english_or(english, text.sentence()),
        None => Text::untranslated(english),
    }
}
