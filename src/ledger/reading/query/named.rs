//! Finds the proposals that their authors have named, so that a client need not download the others.

use serde::Deserialize;
use serde_json::Value;

use super::rows::Page;
use super::{ProposalFilter, ProposalView, document, proposal_records, with_tally};
use crate::tables::{Archive, ArchiveError};
use crate::types::{LedgerTime, ProposalNo};

/// The most documents that are read for one page.
const SEARCHED_MAX: usize = 1_000;

fn has_name(document: &[u8], name: &str) -> bool {
    #[derive(Deserialize)]
    struct Named {
        metadata: Value,
    }
    serde_json::from_slice(document).is_ok_and(|Named { metadata }| {
        let mut rests =
            ["name", "fingerprint"].into_iter().filter_map(|field| metadata.get(field)?.as_str()?.strip_prefix(name));
        rests.any(|rest| rest.is_empty() || rest.starts_with('/'))
    })
}

/// Like [`super::proposals`], but lists only those with a name, and none from before a time.
pub fn named_proposals(
    archive: &dyn Archive,
    filter: &ProposalFilter,
    (name, since): (Option<&str>, LedgerTime),
    before: Option<ProposalNo>,
    limit: usize,
) -> Result<Page<ProposalView, ProposalNo>, ArchiveError> {
    let found = proposal_records(archive, filter, before, SEARCHED_MAX)?;
    let mut items = Vec::new();
    for record in found.items {
        let no = record.no;
        if record.created_at < since {
            return Ok(Page { items, next: None });
        }
        let text = document(archive, no)?.unwrap_or_default();
        if name.is_none_or(|name| has_name(text.as_ref(), name)) {
            items.push(with_tally(archive, record)?);
        }
        if items.len() == limit {
            return Ok(Page { items, next: Some(no) });
        }
    }
    Ok(Page { items, next: found.next })
}
