//! Words for the expected effect of a decision, and for the report on it.

use aegis_answers::outcomes::DecisionOutcomes;
use aegis_answers::proposals::Proposal;
use aegis_language::{Text, t};

use crate::time::{duration, local};

/// Says when the report on a decision is due. Returns `None` if none is planned, or if it is no longer needed.
pub fn report_due(proposal: &Proposal) -> Option<String> {
    let after_s = proposal.review().after_s.filter(|_| proposal.plans_report())?;
    Some(match proposal.report_due_at() {
        Some(due_at) => format!("due {}", local(due_at.timestamp())),
        None => format!("due {} after voting ends", duration(after_s)),
    })
}

/// Returns the sentences that a reader needs to interpret the numbers of reports.
pub fn outcome_remarks(outcomes: &DecisionOutcomes) -> Vec<Text> {
    let all = &outcomes.all;
    let mut remarks = vec![match all.carried_out {
        0 => t!("outcomes-no-decision-carried"),
        _ => t!("outcomes-reports-word-those"),
    }];
    if all.ran > 0 {
        remarks.push(t!("outcomes-if-approved-action"));
    }
    if !outcomes.complete {
        let analysed = outcomes.analysed;
        remarks.push(t!("outcomes-only-newest-proposal", analysed));
    }
    remarks
}
