//! Walks through the proposals, newest first.

use aegis_ledger::query::{self, ProposalFilter};
use aegis_ledger::{Archive, ArchiveError, ProposalNo, ProposalRecord};

const PAGE_ITEMS: usize = 200;

/// Lists the proposals before `before` that pass a filter. The list ends after an error.
pub(crate) fn newest_proposals(
    archive: &dyn Archive,
    filter: ProposalFilter,
    before: Option<ProposalNo>,
) -> impl Iterator<Item = Result<ProposalRecord, ArchiveError>> {
    let (mut next, mut page) = (Some(before), Vec::new().into_iter());
    std::iter::from_fn(move || {
        loop {
            if let Some(record) = page.next() {
                return Some(Ok(record));
            }
            match query::proposal_records(archive, &filter, next.take()?, PAGE_ITEMS) {
                Ok(read) => (next, page) = (read.next.map(Some), read.items.into_iter()),
                Err(error) => return Some(Err(error)),
            }
        }
    })
}
