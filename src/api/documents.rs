//! Reads the documents of proposals from the ledger.

use std::fmt::Display;

use aegis_answers::proposals::ProposalCore;
use aegis_crypto::{JsonLimits, from_slice_strict};
use aegis_ledger::query::{self, ProposalView};
use aegis_ledger::{Archive, ArchiveError, ProposalNo, Status};

use crate::requests::proposals::ProposalRequest;

/// The exact bytes of a proposal's document. The proposal must exist.
pub(crate) fn stored_document(archive: &dyn Archive, no: ProposalNo) -> Result<Vec<u8>, ArchiveError> {
    query::document(archive, no)?.ok_or_else(|| ArchiveError { reason: format!("{no} has no document") })
}

/// Reads a proposal's document, and describes the proposal as it is with this status.
pub(crate) fn proposal_core(
    archive: &dyn Archive,
    view: &ProposalView,
    status: Status,
) -> Result<ProposalCore, ArchiveError> {
    let no = view.record.no;
    let unreadable = |error: &dyn Display| ArchiveError { reason: format!("the document of {no}: {error}") };
    let document = stored_document(archive, no)?;
    let document: ProposalRequest<'_> =
        from_slice_strict(&document, JsonLimits::default()).map_err(|error| unreadable(&error))?;
    let core = document.into_core(view, status);
    core.map_err(|error| unreadable(&error))
}
