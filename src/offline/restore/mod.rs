//! Creates the data folders of a new incarnation from a snapshot.
//!
//! All nodes of an incarnation must begin with the same tables. So a restore first makes a [`RestorePlan`], and then
//! creates each folder from the snapshot and this plan, on one machine or on each node's own.

mod amendment;
pub mod decision;
mod destruction;
mod drafts;
mod ended;
mod erased;
mod input;
mod later;
mod losses;
mod moment;
mod plan;
mod proposals;

use std::fs::{self, File};
use std::path::Path;

use aegis_crypto::Digest;
use aegis_crypto::succession::Succession;
use aegis_drafting::{DraftsRestore, FOLDER};
use aegis_files::secret;
use aegis_ledger::{Archive, LogIndex};
use aegis_node::succession;
use aegis_raft::{IncarnationStart, RaftMemberRole};
use aegis_storage::{Identity, SnapshotReader};
use anyhow::{Context as _, Result, ensure};

use super::counted::{ByteProgress, CountedBytes};
use super::members::SavedMember;
use super::{members, random};
use crate::restore_result::RestoreResult;
use amendment::Amendment;
use drafts::SavedDrafts;
pub use ended::UndoneWrites;
pub use input::{NewerSource, RestoreInput, RestoredFiles, UnbelievedSource};
use later::LaterHistory;
pub use moment::{Moment, MomentReplay};
pub use plan::RestorePlan;
use plan::{NewIncarnation, PlannedChanges};

/// The log indexes of more incarnations would not be exact in JSON.
const RESTORES_MAX: u64 = 9_000;

impl RestorePlan {
    /// The changes are found in the snapshot's tables, so these need the new folder `scratch` for a while.
    pub fn make(input: &RestoreInput<'_>, scratch: &Path, progress: ByteProgress<'_>) -> Result<Self> {
        ensure!(input.restores < RESTORES_MAX, "a node or a backup claims {} earlier restores", input.restores);
        let header = SnapshotReader::new(open(input.files.snapshot)?)?.header().clone();
        let cluster_id = header.cluster_id;
        let drafts = input.files.drafts.map(|file| drafts::read(file, input.lists, cluster_id)).transpose()?;
        let incarnation = NewIncarnation {
            cluster_id,
            number: new_incarnation(header.incarnation.max(input.last_incarnation))?,
            start: aegis_raft::incarnation_start(
                &header,
                members::with_role(input.members, RaftMemberRole::Voter)?,
                members::with_role(input.members, RaftMemberRole::Learner)?,
                input.restores,
            )?,
        };
        let mut made = None;
        let amend = |archive: &dyn Archive| {
            let later = LaterHistory::read(input, archive, drafts.as_ref())?;
            let amendment = Amendment {
                genesis: input.genesis,
                erased: &later.erased,
                roles: input.roles,
                administrator: input.administrator,
                index: LogIndex(incarnation.start.applied.index),
                restores: incarnation.start.restores,
                greatest_number: later.greatest_number,
            };
            let (rows, result) = amendment.make(archive, later.changes, later.result)?;
            let changes = PlannedChanges { rows, erased: later.erased };
            Ok(made.insert((changes, result)).0.clone())
        };
        let snapshot = CountedBytes::new(open(input.files.snapshot)?, progress);
        let (snapshot, restored_drafts) = create_folder(snapshot, &incarnation, drafts.as_ref(), (1, scratch), amend)?;
        fs::remove_dir_all(scratch).with_context(|| format!("cannot remove {}", scratch.display()))?;
        let (changes, result) = made.expect("no folder is created without its changes");
        Ok(Self {
            snapshot,
            changes,
            deletions: drafts.map(|it| it.deletions.to_string()),
            result: RestoreResult {
                incarnation: incarnation.number,
                index: header.applied.index,
                drafts: restored_drafts,
                ..result
            },
            incarnation,
            succession: None,
        })
    }

    /// Gives the restored nodes the statement that ends the old ones.
    pub fn set_succession(&mut self, statement: Succession) {
        self.succession = Some(statement.to_string());
        self.result.ended_incarnations = statement.ended;
    }

    pub fn members(&self) -> Result<Vec<SavedMember>> {
        members::at(&self.incarnation.start.applied)
    }

    /// Creates the data of one node in a folder that is empty or missing.
    pub fn create_data(
        &self,
        files: RestoredFiles<'_>,
        node: u64,
        dir: &Path,
        progress: ByteProgress<'_>,
    ) -> Result<()> {
        let drafts = self.deletions.as_deref().map(|deletions| {
            let file = files.drafts.context(
                "the plan needs the backup's file of drafts; copy it beside the snapshot, or name it with --drafts",
            )?;
            drafts::of_plan(file, deletions, self.incarnation.cluster_id)
        });
        let (snapshot, drafts) = (CountedBytes::new(open(files.snapshot)?, progress), drafts.transpose()?);
        let changes = |_: &dyn Archive| Ok(self.changes.clone());
        let (digest, _) = create_folder(snapshot, &self.incarnation, drafts.as_ref(), (node, dir), changes)?;
        ensure!(
            self.snapshot == digest,
            "the plan is for the snapshot with the digest {}, but this one has {digest}",
            self.snapshot
        );
        self.succession
            .iter()
            .try_for_each(|statement| Ok(secret::replace(&dir.join(succession::OWN_FILE), statement)?))
    }
}

/// Returns the digest of the snapshot, and the number of restored drafts.
fn create_folder(
    snapshot: CountedBytes<'_, File>,
    incarnation: &NewIncarnation,
    drafts: Option<&SavedDrafts>,
    (node, dir): (u64, &Path),
    changes: impl FnOnce(&dyn Archive) -> Result<PlannedChanges>,
) -> Result<(Digest, Option<usize>)> {
    let identity = Identity {
        cluster_id: incarnation.cluster_id,
        node_id: node,
        incarnation: incarnation.number,
        store_id: random::bytes().context("the operating system returned no random bytes")?,
    };
    let IncarnationStart { applied, purged, .. } = &incarnation.start;
    let mut compared = None;
    let info = aegis_storage::restore(snapshot, dir, &identity, applied, purged, |archive| {
        let PlannedChanges { rows, erased } = changes(archive)?;
        let drafts = drafts.map(|it| DraftsRestore::new(&it.backup, &it.deletions, archive, &erased));
        compared = drafts.transpose()?;
        Ok(rows)
    })
    .with_context(|| format!("cannot restore into {}", dir.display()))?;
    let count = compared.map(|drafts| drafts.write(dir.join(FOLDER)));
    let failed = || format!("cannot restore the drafts into {}", dir.display());
    Ok((info.digest, count.transpose().with_context(failed)?))
}

/// Draws a random incarnation above the known ones. Two restorations of one snapshot get different ones, so their
/// nodes refuse each other.
fn new_incarnation(before: u64) -> Result<u64> {
    let step = u64::from(u32::from_be_bytes(random::bytes().context("the operating system returned no random bytes")?));
    before.checked_add(step.max(1)).context("the cluster was restored too often")
}

fn open(file: &Path) -> Result<File> {
    File::open(file).with_context(|| format!("cannot read {}", file.display()))
}
