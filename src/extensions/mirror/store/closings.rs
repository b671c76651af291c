//! The closings of an incarnation, with their bundles and their proposals.

use std::fs::File;
use std::path::{Path, PathBuf};

use aegis_answers::Time;
use aegis_ledger::{ProposalNo, VerdictFile};

use super::disk::{FileResult, Incoming};
use super::records::{ClosingContent, ClosingCounts, MirroredProposal, NO_TITLE, StoredClosing, WantedVerdict};
use super::shelf::{Shelf, ShelfNumbers};

#[derive(Clone, Debug)]
pub(crate) struct ClosingRecords {
    closings: Shelf<StoredClosing>,
    pub(crate) proposals: Shelf<MirroredProposal>,
    /// The closings that lack their bundle, or the check against the tree.
    pub(crate) queue: Shelf<()>,
    /// The verdicts by proposal, without their documents.
    pub(crate) verdicts: Shelf<VerdictFile>,
    pub(crate) wanted_verdicts: Shelf<WantedVerdict>,
    counts: ClosingCounts,
}

impl ClosingRecords {
    /// Opens the records in the folder of an incarnation, and counts them.
    pub(crate) fn open(root: &Path, incoming: &Incoming) -> FileResult<Self> {
        let mut records = Self {
            closings: Shelf::new(&root.join("closings"), incoming.clone()),
            proposals: Shelf::new(&root.join("proposals"), incoming.clone()),
            queue: Shelf::new(&root.join("queue"), incoming.clone()),
            verdicts: Shelf::new(&root.join("verdicts"), incoming.clone()),
            wanted_verdicts: Shelf::new(&root.join("wanted-verdicts"), incoming.clone()),
            counts: ClosingCounts::default(),
        };
        for ordinal in records.ascending()? {
            if let Some(closing) = records.get(ordinal?)? {
                *records.counts.of(&closing.content) += 1;
            }
        }
        Ok(records)
    }

    pub(crate) const fn counts(&self) -> ClosingCounts {
        self.counts
    }

    pub(crate) fn get(&self, ordinal: u64) -> FileResult<Option<StoredClosing>> {
        self.closings.get(ordinal)
    }

    pub(crate) fn has(&self, ordinal: u64) -> bool {
        self.closings.path(ordinal, ".json").exists()
    }

    pub(crate) fn ascending(&self) -> FileResult<ShelfNumbers> {
        self.closings.ascending()
    }

    /// The closings up to an ordinal, newest first.
    pub(crate) fn descending(&self, highest: u64) -> FileResult<impl Iterator<Item = FileResult<StoredClosing>>> {
        let ordinals = self.closings.descending(highest)?;
        Ok(ordinals.filter_map(|ordinal| ordinal.and_then(|it| self.get(it)).transpose()))
    }

    pub(crate) fn bundle_path(&self, ordinal: u64) -> PathBuf {
        self.closings.path(ordinal, ".bundle.json")
    }

    pub(crate) fn open_bundle(&self, ordinal: u64) -> FileResult<Option<File>> {
        self.closings.incoming.open_file(&self.bundle_path(ordinal))
    }

    pub(crate) fn proposal(&self, no: ProposalNo) -> FileResult<MirroredProposal> {
        Ok(self.proposals.get(no.0)?.unwrap_or_default())
    }

    /// Stores a new closing. Its proposal and the queue name it first, so that neither an erasure nor the next sync can
    /// miss it after a crash.
    pub(crate) fn add(&mut self, closing: &StoredClosing) -> FileResult<()> {
        let (ordinal, no) = (closing.listed.ordinal, *closing.listed.proposal_id);
        let mut proposal = self.proposal(no)?;
        proposal.closings.insert(ordinal);
        self.proposals.put(no.0, &proposal)?;
        self.queue.put(ordinal, &())?;
        if let Some(statement) = closing.statement().filter(|it| it.voting.is_some()) {
            let since = Time(statement.final_after).timestamp();
            self.wanted_verdicts.put(no.0, &WantedVerdict { since, next: since })?;
        }
        self.closings.put(ordinal, closing)?;
        *self.counts.of(&closing.content) += 1;
        Ok(())
    }

    /// Stores a closing again, with another content.
    pub(crate) fn update(&mut self, mut closing: StoredClosing, content: ClosingContent) -> FileResult<()> {
        let before = std::mem::replace(&mut closing.content, content);
        self.closings.put(closing.listed.ordinal, &closing)?;
        let count = self.counts.of(&before);
        *count = count.saturating_sub(1);
        *self.counts.of(&closing.content) += 1;
        Ok(())
    }

    /// Removes the bundle and the title of a closing. `content` says why.
    pub(crate) fn remove_text(&mut self, mut closing: StoredClosing, content: ClosingContent) -> FileResult<()> {
        // This comes first, since it makes room on a full disk.
        self.closings.incoming.remove(&self.bundle_path(closing.listed.ordinal))?;
        self.closings.incoming.commit()?;
        NO_TITLE.clone_into(&mut closing.listed.title);
        self.update(closing, content)
    }

    /// Removes the texts of all closings of a proposal. `content` says why.
    pub(crate) fn remove_texts(&mut self, no: ProposalNo, content: &ClosingContent) -> FileResult<()> {
        for ordinal in self.proposal(no)?.closings {
            let closing = self.closings.get(ordinal)?;
            if let Some(closing) = closing.filter(|it| !it.content.is_removed()) {
                self.remove_text(closing, content.clone())?;
            }
        }
        Ok(())
    }

    /// Removes a closing that may not be its proposal's.
    pub(crate) fn disown(&mut self, closing: &StoredClosing) -> FileResult<()> {
        let no = *closing.listed.proposal_id;
        let mut proposal = self.proposal(no)?;
        proposal.closings.remove(&closing.listed.ordinal);
        self.proposals.put(no.0, &proposal)?;
        self.remove(closing)
    }

    /// Removes a closing with its certificate.
    pub(crate) fn remove(&mut self, closing: &StoredClosing) -> FileResult<()> {
        self.closings.incoming.remove(&self.bundle_path(closing.listed.ordinal))?;
        self.closings.remove(closing.listed.ordinal)?;
        let count = self.counts.of(&closing.content);
        *count = count.saturating_sub(1);
        Ok(())
    }
}
