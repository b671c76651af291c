//! Cancels proposals again that have ended after a snapshot was made.

use std::collections::BTreeSet;

use aegis_ledger::{ErasureNo, ErasureRecord, ErasureSubject, ProposalNo};

use super::EndedRight;
use crate::restore::proposals::cancel;

/// Cancels the undecided proposals that were cancelled after the snapshot, or whose text was erased. Otherwise people
/// would be asked to vote on a question that nobody can read.
pub(in crate::restore) fn cancellations(
    undecided: &[ProposalNo],
    cancelled: &BTreeSet<ProposalNo>,
    orders: &[(ErasureNo, ErasureRecord)],
) -> Vec<EndedRight> {
    let erased = orders.iter().filter_map(|(_, order)| match order.subject {
        ErasureSubject::Proposal(no) if order.has_taken_effect() => Some(no),
        _ => None,
    });
    let erased: BTreeSet<_> = erased.collect();
    let endings = undecided.iter().filter_map(|no| {
        let what = match (cancelled.contains(no), erased.contains(no)) {
            (true, _) => format!("proposal {no}, which was cancelled"),
            (false, true) => format!("proposal {no}, which is cancelled since its text was erased"),
            (false, false) => return None,
        };
        let command = cancel(*no);
        Some(EndedRight { what, command })
    });
    endings.collect()
}
