//! Reads closings for one request, without the texts that must not be shown.

use std::sync::Arc;

use aegis_language::{Text, t};
use aegis_ledger::ProposalNo;
use jiff::Timestamp;

use crate::handle::MirrorHandle;
use crate::state::CopyState;
use crate::store::disk::FileResult;
use crate::store::records::{ClosingContent, MissingBundle, NO_TITLE, StoredClosing};

pub(super) struct CopyReader {
    pub(super) mirror: MirrorHandle,
    pub(super) state: Arc<CopyState>,
}

impl CopyReader {
    pub(super) fn new(mirror: MirrorHandle) -> Self {
        let state = mirror.state();
        Self { mirror, state }
    }

    /// Hides the text of a closing if the follower is about to remove it, or would be if it could reach the source.
    pub(super) fn as_shown(&self, mut closing: StoredClosing) -> FileResult<StoredClosing> {
        let no = *closing.listed.proposal_id;
        if closing.content.is_removed() {
            return Ok(closing);
        }
        if self.mirror.forgotten.has(no)? {
            closing.content = ClosingContent::Forgotten;
        } else if self.state.current.closings.proposal(no)?.is_erasure_due(Timestamp::now()) {
            closing.content = ClosingContent::Missing(MissingBundle::Withheld);
        } else {
            return Ok(closing);
        }
        NO_TITLE.clone_into(&mut closing.listed.title);
        Ok(closing)
    }

    /// The closings of a proposal that have a certificate, oldest first.
    pub(super) fn closings_of(&self, no: ProposalNo) -> FileResult<Vec<StoredClosing>> {
        let (records, mut closings) = (&self.state.current.closings, Vec::new());
        for ordinal in records.proposal(no)?.closings {
            let closing = records.get(ordinal)?.filter(|it| it.certificate.is_some() && *it.listed.proposal_id == no);
            closings.extend(closing.map(|it| self.as_shown(it)).transpose()?);
        }
        Ok(closings)
    }

    /// Up to `limit` of the `wanted` closings up to an ordinal, newest first, and the cursor of the next page.
    pub(super) fn closings(
        &self,
        highest: u64,
        limit: usize,
        wanted: fn(&StoredClosing) -> bool,
    ) -> FileResult<(Vec<StoredClosing>, Option<u64>)> {
        let mut found: Vec<StoredClosing> = Vec::new();
        for closing in self.state.current.closings.descending(highest)? {
            let closing = closing?;
            if !wanted(&closing) {
                continue;
            }
            if found.len() == limit {
                let cursor = found.last().map(|last| last.listed.ordinal);
                return Ok((found, cursor));
            }
            found.push(self.as_shown(closing)?);
        }
        Ok((found, None))
    }
}

/// The highest number in the page after a cursor.
pub(super) fn below(cursor: Option<u64>) -> u64 {
    cursor.map_or(u64::MAX, |cursor| cursor.saturating_sub(1))
}

/// Says why a closing has no text here.
pub(super) fn why_no_text(content: &ClosingContent) -> Text {
    match content {
        ClosingContent::Waiting | ClosingContent::Recounted(_) => {
            t!("mirror-mirror-not-counted")
        }
        ClosingContent::Missing(MissingBundle::TooLarge { .. } | MissingBundle::DiskFull) => {
            t!("mirror-mirror-no-room-ballots")
        }
        ClosingContent::Missing(MissingBundle::Withheld) => {
            t!("mirror-text-due-erased")
        }
        ClosingContent::Missing(MissingBundle::Invalid { .. }) => {
            t!("mirror-mirrors-recount-does")
        }
        ClosingContent::Superseded => t!("mirror-later-result-same"),
        ClosingContent::Withdrawn => t!("mirror-cluster-no-longer"),
        ClosingContent::Erased => t!("mirror-text-erased"),
        ClosingContent::Forgotten => t!("mirror-operator-mirror-removed-text"),
    }
}
