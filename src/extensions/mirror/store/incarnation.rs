//! The copy of one incarnation of the cluster.

use std::io;
use std::path::{Path, PathBuf};

use aegis_answers::erasures::Erasure;
use aegis_crypto::merkle::root_of;
use aegis_verify::{CommitteeChain, Epochs, SignedHistory};

use super::closings::ClosingRecords;
use super::disk::{self, FileResult, Incoming, MirrorFileError};
use super::records::{ClosingCounts, SyncPosition};
use super::shelf::Shelf;
use super::tree::LogTree;

const POSITION: &str = "position.json";

/// A clone is cheap. Only the follower changes the files; the server reads them through clones.
#[derive(Clone, Debug)]
pub(crate) struct IncarnationCopy {
    pub(crate) number: u64,
    root: PathBuf,
    incoming: Incoming,
    pub(crate) closings: ClosingRecords,
    pub(crate) erasures: Shelf<Erasure>,
    pub(crate) position: SyncPosition,
    pub(crate) committees: CommitteeChain,
    /// The checkpoint of `tree`. `None` while the tree is empty.
    pub(crate) history: Option<SignedHistory>,
    pub(crate) tree: LogTree,
}

impl IncarnationCopy {
    /// Opens or creates the copy in the folder `root`. `first` has the committees that are trusted without a certificate.
    pub(crate) fn open(root: PathBuf, number: u64, incoming: &Incoming, first: &Epochs) -> FileResult<Self> {
        let path = root.join(POSITION);
        let position: SyncPosition = disk::read_json(&path)?.unwrap_or_default();
        let unverified = |error: &dyn std::error::Error| {
            MirrorFileError::at(&path)(io::Error::other(format!(
                "it has a signature that cannot be verified ({error}); if administrators have replaced the \
                 committee, add --accept-founding"
            )))
        };
        let mut committees = CommitteeChain::new(first.clone());
        for envelope in &position.committee_changes {
            let advanced = committees.advance(envelope);
            advanced.map_err(|error| unverified(&error))?;
        }
        let note = position.checkpoint.as_ref();
        let history = note.map(|note| SignedHistory::new(committees.clone(), note.as_bytes()));
        let history = history.transpose().map_err(|error| unverified(&error))?;
        let signed = history.as_ref().map(SignedHistory::checkpoint);
        let tree = LogTree::open(&root.join("tree"), signed.map_or(0, |it| it.size))?;
        let found = root_of(&tree, tree.size()).map_err(|error| tree.error(error))?;
        if signed.is_some_and(|signed| signed.root != found) {
            return Err(tree.error("the hashes do not give the root of the checkpoint"));
        }
        Ok(Self {
            number,
            incoming: incoming.clone(),
            erasures: Shelf::new(&root.join("erasures"), incoming.clone()),
            closings: ClosingRecords::open(&root, incoming)?,
            root,
            position,
            committees,
            history,
            tree,
        })
    }

    /// Whether the mirror has never seen a closing or a checkpoint of this incarnation.
    pub(crate) fn is_empty(&self) -> bool {
        self.history.is_none() && self.closings.counts().total() == 0 && self.position.listed_through == 0
    }

    /// The numbers of closings, including those that only the checkpoint shows.
    pub(crate) fn counts(&self) -> ClosingCounts {
        let signed = self.history.as_ref().map(|it| it.checkpoint().ordinal.0);
        let all = self.position.listed_through.max(signed.unwrap_or(0));
        let mut counts = self.closings.counts();
        counts.not_public += all.saturating_sub(counts.total());
        counts
    }

    /// Changes the position, on disk first, and after all files that it covers.
    pub(crate) fn save(&mut self, change: impl FnOnce(&mut SyncPosition)) -> FileResult<()> {
        let mut position = self.position.clone();
        change(&mut position);
        let path = self.root.join(POSITION);
        self.incoming.commit()?;
        self.incoming.write_json(&path, &position)?;
        self.position = position;
        Ok(())
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }
}
