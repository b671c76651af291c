//! The reasons that voters gave.

use std::ops::ControlFlow;

use crate::tables::{Archive, ArchiveError, ScanOrder, Table, key};
use crate::types::{ProposalNo, VoteId, without_salt};

/// Calls `visit` with the reasons for votes on a proposal, in the order of the ballots, until it returns `Break`. Begins
/// after the ballot with the number `after`. Reasons from before level 4 are included once they have been moved.
pub fn each_reason(
    archive: &dyn Archive,
    proposal: ProposalNo,
    after: u64,
    visit: &mut dyn FnMut(VoteId, &str) -> ControlFlow<()>,
) -> Result<(), ArchiveError> {
    let number = after.saturating_add(1);
    let from = key::vote(VoteId { proposal, number });
    let end = key::after_prefix(&key::proposal(proposal));
    let mut fault = Ok(());
    let mut read = |row_key: &[u8], value: &[u8]| {
        let number = super::last_number(row_key, "ballot");
        let text =
            str::from_utf8(value).map_err(|error| ArchiveError { reason: format!("a reason on {proposal}: {error}") });
        match number.and_then(|number| Ok((number, text?))) {
            Ok((number, text)) => visit(VoteId { proposal, number }, without_salt(text)),
            Err(error) => {
                fault = Err(error);
                ControlFlow::Break(())
            }
        }
    };
    let order = ScanOrder::Ascending;
    archive.scan(Table::Texts, &from, end.as_deref(), order, &mut read)?;
    fault
}
