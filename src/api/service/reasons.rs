//! Warns voters whose reasons are too short for a vote that is weighted by confidence.

use std::collections::BTreeMap;

use aegis_ledger::{EXTREME_CONFIDENCE_CHARS_MIN, JUSTIFICATION_CHARS_MIN, Method, ProposalNo, query};
use aegis_locks::Mutex;

use crate::backend::{Backend, Consistency};
use crate::problem::Problem;

const CACHED_MAX: usize = 4_096;

pub(crate) fn needed_reason() -> String {
    format!(
        "the method confidence_weighted needs a reason of {JUSTIFICATION_CHARS_MIN} characters, or of \
         {EXTREME_CONFIDENCE_CHARS_MIN} with a confidence of 0 or 1. A shorter one costs the voter reputation, and can halt the vote"
    )
}

/// Most ballots have no reason, so this remembers for recent votes whether they need one.
#[derive(Default)]
pub(crate) struct ReasonRules(Mutex<BTreeMap<ProposalNo, bool>>);

impl ReasonRules {
    /// Returns the warning for a ballot without a sufficient reason. The ballot is recorded already, so this does not fail.
    pub(crate) async fn warning(&self, backend: &dyn Backend, no: ProposalNo) -> Option<String> {
        match self.needs_reasons(backend, no).await {
            Ok(needs_reasons) => needs_reasons.then(needed_reason),
            Err(problem) => {
                tracing::debug!(error = problem.detail(), "cannot read the method of a vote");
                None
            }
        }
    }

    async fn needs_reasons(&self, backend: &dyn Backend, no: ProposalNo) -> Result<bool, Problem> {
        if let Some(known) = self.0.lock().get(&no) {
            return Ok(*known);
        }
        for consistency in [Consistency::Stale, Consistency::Linearizable] {
            let view = backend.view(consistency).await?;
            if let Some(terms) = query::proposal(&*view.archive, no)?.and_then(|it| it.record.frozen) {
                let mut cached = self.0.lock();
                if cached.len() >= CACHED_MAX {
                    cached.clear();
                }
                return Ok(*cached.entry(no).or_insert(terms.method == Method::ConfidenceWeighted));
            }
        }
        Ok(false)
    }
}
