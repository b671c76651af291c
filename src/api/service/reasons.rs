//! Warns voters whose reasons are too short for a vote that is weighted by confidence.

use std::collections::BTreeMap;

use aegis_ledger::{EXTREME_CONFIDENCE_CHARS_MIN, FrozenTerms, JUSTIFICATION_CHARS_MIN, Method, ProposalNo, query};
use aegis_locks::Mutex;

use crate::backend::{Backend, Consistency};
use crate::problem::Problem;

const CACHED_MAX: usize = 4_096;

/// Says which reason a ballot needs. A short one costs no reputation if only the author has chosen the method.
pub(crate) fn needed_reason(terms: &FrozenTerms) -> String {
    let cost = if terms.forgives_missing_reasons() {
        "can keep the ballot from counting"
    } else {
        "costs the voter reputation"
    };
    format!(
        "the method confidence_weighted needs a reason of {JUSTIFICATION_CHARS_MIN} characters, or of \
         {EXTREME_CONFIDENCE_CHARS_MIN} with a confidence of 0 or 1. A shorter one {cost}, and can halt the vote"
    )
}

/// Most ballots have no reason, so this remembers the warnings of recent votes. A vote that needs no reasons has none.
#[derive(Default)]
pub(crate) struct ReasonRules(Mutex<BTreeMap<ProposalNo, Option<String>>>);

impl ReasonRules {
    /// Returns the warning for a ballot without a sufficient reason. The ballot is recorded already, so this does not fail.
    pub(crate) async fn warning(&self, backend: &dyn Backend, no: ProposalNo) -> Option<String> {
        match self.read_warning(backend, no).await {
            Ok(warning) => warning,
            Err(problem) => {
                tracing::debug!(error = problem.detail(), "cannot read the method of a vote");
                None
            }
        }
    }

    async fn read_warning(&self, backend: &dyn Backend, no: ProposalNo) -> Result<Option<String>, Problem> {
        if let Some(known) = self.0.lock().get(&no) {
            return Ok(known.clone());
        }
        for consistency in [Consistency::Stale, Consistency::Linearizable] {
            let view = backend.view(consistency).await?;
            if let Some(terms) = query::proposal(&*view.archive, no)?.and_then(|it| it.record.frozen) {
                let mut cached = self.0.lock();
                if cached.len() >= CACHED_MAX {
                    cached.clear();
                }
                let warning = (terms.method == Method::ConfidenceWeighted).then(|| needed_reason(&terms));
                return Ok(cached.entry(no).or_insert(warning).clone());
            }
        }
        Ok(None)
    }
}
