//! Collects warnings.

use aegis_answers::Text;
use aegis_answers::advice::{AdviceWarning, WarningKind};
use aegis_ledger::ProposalNo;

/// The most warnings of one kind.
pub(super) const SAME_KIND_MAX: usize = 5;

#[derive(Default)]
pub(super) struct WarningList(pub(super) Vec<AdviceWarning>);

impl WarningList {
    pub(super) fn add(&mut self, kind: WarningKind, evidence: Option<ProposalNo>, text: String) {
        if self.0.iter().filter(|it| it.kind == kind).count() < SAME_KIND_MAX {
            self.0.push(AdviceWarning { kind: kind.into(), text, proposal_id: evidence.map(Text) });
        }
    }
}
