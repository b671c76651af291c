//! Approvals: a number of named agents, such as two of three, permit one action, once.
//!
//! A request for an approval is a proposal of the type `approval`, so it is voted on and certified like any other. Its
//! document contains the complete action, the agents that are asked, how many of them must approve (`quorum`, `2/3` for
//! two of three) and the requester, who is not among them. It also contains the SHA-256 of a random number, which the
//! program that carries the action out has drawn for this run. So the certificate cannot be used for another run.
//!
//! Every approver has one vote, without power or delegation, and the rules are the same in all clusters
//! ([`Policy::approval`](crate::Policy::approval)). While the request is open, an approval can be changed to a refusal,
//! but a refusal cannot be changed. The request closes with the last approval that it needs, or when it can no longer
//! get enough. If the committee contests the closing, the request is cancelled. From level 3 on, the author can set a
//! time limit for using the approval. From level 6 on, it can be cancelled until it is used.

use aegis_crypto::claims::Step;
use aegis_crypto::{Digest, JsonLimits, from_slice_strict};
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::documents::ProposalSettings;
use crate::memory::Ledger;
use crate::refusals::{Reason, Refusal};
use crate::tables::verdict::Verdict;
use crate::tables::{CommandError, Transaction};
use crate::types::{Outcome, ProposalNo};

/// The `content` of an approval.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Approval {
    /// The requester, who is the author of the proposal.
    pub requester: String,
    /// SHA-256 of the random number that was drawn for this run.
    pub run_sha256: Digest,
    /// The action to approve, a JSON object.
    pub action: Box<RawValue>,
}

impl Approval {
    /// Reads the `content` of an approval's document.
    pub fn read(content: &str) -> Result<Self, Refusal> {
        let read = from_slice_strict::<Self>(content.as_bytes(), JsonLimits::default());
        let approval = read.map_err(|error| Refusal::invalid("content", error))?;
        if approval.action.get().starts_with('{') {
            Ok(approval)
        } else {
            Err(Refusal::invalid("content.action", Reason::NotAnObject))
        }
    }
}

impl Ledger {
    /// Fails if the time limit for using an approval has passed.
    pub(crate) fn check_use_until(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<(), CommandError> {
        let settings = if self.core.level.reads_settings() { tx.read::<ProposalSettings>(no)? } else { None };
        // A correction of the time does not undo the verdict that the approval has expired.
        let has_expired = || Verdict::read(tx.before, no).map(|it| it.is_some_and(|it| it.outcome == Outcome::Expired));
        match settings.and_then(|settings| settings.use_until) {
            Some(until) if tx.time > until || has_expired()? => {
                Err(Refusal::TooLate { proposal: no, action: Reason::Stepped(Step::Execute), until }.into())
            }
            _ => Ok(()),
        }
    }
}
