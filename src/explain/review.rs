//! Words for the expected effect of a decision, and for the report on it.

use aegis_answers::outcomes::DecisionOutcomes;
use aegis_answers::proposals::Proposal;

use crate::time::{duration, local};

/// Says when the report on a decision is due. Returns `None` if none is planned, or if it is no longer needed.
#[must_use]
pub fn report_due(proposal: &Proposal) -> Option<String> {
    let after_s = proposal.review().after_s;
    let after_s = after_s.filter(|_| proposal.plans_report())?;
    Some(match proposal.report_due_at() {
        Some(due_at) => format!("due {}", local(due_at.timestamp())),
        None => format!("due {} after voting ends", duration(after_s)),
    })
}

/// Returns the sentences that a reader needs to interpret the numbers of reports.
#[must_use]
pub fn outcome_remarks(outcomes: &DecisionOutcomes) -> Vec<String> {
    let all = &outcomes.all;
    let mut remarks = vec![match all.carried_out {
        0 => "No decision was carried out yet.".to_owned(),
        _ => "Reports are the word of those who wrote them.".to_owned(),
    }];
    if all.ran > 0 {
        remarks.push("If an approved action ran, it ended without an error. That says nothing about its effect.".to_owned());
    }
    if !outcomes.complete {
        let analysed = outcomes.analysed;
        remarks.push(format!("Only the newest {analysed} proposals are counted."));
    }
    remarks
}
