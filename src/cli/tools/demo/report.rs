//! The table of outcomes, and its check against the file.

use aegis_answers::Time;
use aegis_answers::proposals::Proposal;

use super::replay::DecidedBill;
use super::roll_calls::{BILLS, RollCalls};
use crate::terminal::table::TextTable;

/// Builds the table of outcomes.
pub(crate) fn table(decided: &[DecidedBill]) -> TextTable {
    let mut table =
        TextTable::new(&["PROPOSAL", "BILL", ">FOR", ">AGAINST", ">ABSTAIN", ">QUORUM", "OUTCOME", ">DECIDED IN"]);
    for DecidedBill { bill, results, proposal } in decided {
        let count = &results.results;
        table.row(&[
            &bill.proposal_id,
            &BILLS.get(bill.column).copied().unwrap_or_default(),
            &count.breakdown.r#for,
            &count.breakdown.against,
            &count.breakdown.abstain,
            &count.quorum_required,
            &outcome(proposal),
            &deciding(proposal.state.voting_opened_at, proposal.state.closed_at),
        ]);
    }
    table
}

fn outcome(proposal: &Proposal) -> String {
    let outcome = proposal.state.outcome.as_ref();
    outcome.map_or_else(|| "-".to_owned(), ToString::to_string)
}

/// The time from the opening of voting to the close.
fn deciding(opened: Option<Time>, closed: Option<Time>) -> String {
    let (Some(opened), Some(closed)) = (opened, closed) else {
        return "-".to_owned();
    };
    let ms = closed.0.since_ms(opened.0);
    format!("{}.{:03} s", ms / 1_000, ms % 1_000)
}

/// Describes every figure that differs from the data file.
pub(crate) fn differences(decided: &[DecidedBill], calls: &RollCalls) -> Vec<String> {
    let mut found = Vec::new();
    for DecidedBill { bill, results, proposal } in decided {
        let (expected, count) = (calls.expected(bill.column), &results.results);
        let total = expected.total();
        let name = BILLS.get(bill.column).copied().unwrap_or_default();
        let mut compare = |figure: &str, shown: &str, expected: &str| {
            if shown != expected {
                let id = &bill.proposal_id;
                found.push(format!("{name} ({id}): {figure} is {shown}, but the file says {expected}"));
            }
        };
        for (figure, shown, expected) in [
            ("for", count.breakdown.r#for, expected.r#for),
            ("against", count.breakdown.against, expected.against),
            ("abstain", count.breakdown.abstain, expected.abstain),
            ("the number of votes", count.total_votes, total),
            ("the electorate", results.electorate_size, total),
            ("the quorum", count.quorum_required, expected.quorum),
        ] {
            compare(figure, &shown.to_string(), &expected.to_string());
        }
        compare("the result", &count.status.to_string(), expected.outcome);
        compare("the outcome", &outcome(proposal), expected.outcome);
        compare("participation", &results.participation.to_string(), "1");
    }
    found
}
