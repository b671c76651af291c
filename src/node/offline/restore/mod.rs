//! Creates the data folders of a new incarnation from a snapshot.
//!
//! All nodes of an incarnation must begin with the same tables. So a restore first makes a [`RestorePlan`], and then
//! creates each folder from the snapshot and this plan, on one machine or on each node's own.

mod amendment;
mod drafts;
mod ended;
mod erased;
mod input;
mod plan;
mod proposals;
mod result;

use std::path::{Path, PathBuf};

use aegis_config::Config;
use aegis_crypto::Digest;
use aegis_drafting::{DraftsRestore, FOLDER};
use aegis_files::secret;
use aegis_ledger::{Archive, Change, Genesis, Level, LogIndex};
use aegis_raft::{IncarnationStart, RaftMemberRole};
use aegis_storage::{Identity, SnapshotHeader, SnapshotReader};
use anyhow::{Context as _, Result, ensure};

use super::lists::erased_texts;
use super::{members, random};
use crate::ownership;
use crate::setup::read_genesis;
use amendment::Amendment;
use drafts::SavedDrafts;
use ended::NewerData;
pub use ended::members_in;
pub use input::{PlannedFiles, RestoreInput};
use plan::{NewIncarnation, RestorePlan};
pub use result::RestoreResult;

/// Restores a snapshot into the data folders that these configurations name.
pub fn restore(input: &RestoreInput<'_>, nodes: &[PathBuf]) -> Result<RestoreResult> {
    let cluster = read_header(input.snapshot)?.cluster_id;
    let configs = nodes.iter().map(|node| empty_node(node, cluster));
    let configs = configs.collect::<Result<Vec<_>>>()?;
    let ((first, genesis), others) = configs
        .split_first()
        .context("name at least one node's configuration with --to")?;
    let known = first.known_level();
    let (plan, drafts) = make_plan(input, genesis, known, first.into())?;
    for (config, _) in others {
        let (incarnation, drafts) = (&plan.incarnation, drafts.as_ref());
        create_folder(input.snapshot, incarnation, drafts, config.into(), |_| {
            Ok(plan.changes.clone())
        })?;
    }
    for (config, _) in &configs {
        ownership::hand_over(config)?;
    }
    let folders = configs.into_iter().map(|(config, _)| config.storage.dir);
    Ok(RestoreResult {
        folders: folders.collect(),
        ..plan.result
    })
}

/// Writes the plan of a restore to a new file.
pub fn write_plan(
    input: &RestoreInput<'_>,
    genesis: &Genesis,
    file: &Path,
) -> Result<RestoreResult> {
    ensure!(!file.exists(), "{} exists already", file.display());
    // The changes are found in the snapshot's tables, so these need a data folder for a while.
    let mut builder = tempfile::Builder::new();
    let scratch = builder
        .prefix(".aegis-restore-")
        .tempdir_in(secret::parent(file));
    let scratch =
        scratch.with_context(|| format!("cannot create a folder beside {}", file.display()))?;
    let dir = scratch.path().join("store");
    let (plan, _) = make_plan(
        input,
        genesis,
        Level::OFFERED,
        Destination { node: 1, dir: &dir },
    )?;
    let removed = scratch.close();
    removed.with_context(|| format!("cannot remove {}", dir.display()))?;
    plan.write(file)?;
    Ok(plan.result)
}

/// Creates the data folder of one node of a plan.
pub fn follow_plan(files: &PlannedFiles<'_>, node: &Path) -> Result<RestoreResult> {
    let digest = files.digest;
    let plan = RestorePlan::read(files.plan)?;
    ensure!(
        plan.snapshot == digest,
        "the plan is for the snapshot with the digest {}, but {} has {digest}",
        plan.snapshot,
        files.snapshot.display()
    );
    let incarnation = &plan.incarnation;
    let (config, _) = empty_node(node, incarnation.cluster_id)?;
    let members = members::at(&incarnation.start.applied)?;
    let ids: Vec<_> = members.iter().map(|member| member.id).collect();
    ensure!(
        ids.contains(&config.node.id),
        "the plan has the nodes {ids:?}, but this is node {}; make a new plan with --voters or --learners, and use it \
         on all nodes",
        config.node.id
    );
    ensure!(
        incarnation.start.restores > files.restores,
        "this node has already taken part in restore {}, and the plan is for restore {}.\nIf the node has used this plan \
         before, it could now vote and sign twice: replace it, or remove its file `last-restore`\nif it has not run since. If the \
         plan is new, the operator's folder was outdated: make another plan for all nodes.",
        files.restores,
        incarnation.start.restores
    );
    let drafts = plan.deletions.as_deref().map(|deletions| {
        let file = files.drafts.context(
            "the plan needs the backup's file of drafts; copy it beside the snapshot, or name it with --drafts",
        )?;
        drafts::of_plan(file, deletions, incarnation.cluster_id)
    });
    let drafts = drafts.transpose()?;
    create_folder(
        files.snapshot,
        incarnation,
        drafts.as_ref(),
        (&config).into(),
        |_| Ok(plan.changes),
    )?;
    ownership::hand_over(&config)?;
    Ok(RestoreResult {
        folders: vec![config.storage.dir],
        ..plan.result
    })
}

/// Reads the configuration of a node of this cluster whose data folder is empty or missing.
fn empty_node(path: &Path, cluster: Digest) -> Result<(Config, Genesis)> {
    let config = Config::load(path)?;
    let genesis = read_genesis(&config.cluster.genesis)?;
    ensure!(
        genesis.cluster_id() == cluster,
        "the snapshot belongs to cluster {cluster}, but {} is for cluster {}",
        config.cluster.genesis.display(),
        genesis.cluster_id()
    );
    let dir = &config.storage.dir;
    ensure!(
        aegis_storage::is_empty_dir(dir)
            .with_context(|| format!("cannot read the folder {}", dir.display()))?,
        "{} is not empty; restore only into folders that are empty or do not exist",
        dir.display()
    );
    Ok((config, genesis))
}

/// The data folder of a node.
#[derive(Clone, Copy)]
struct Destination<'a> {
    node: u64,
    dir: &'a Path,
}

impl<'a> From<&'a Config> for Destination<'a> {
    fn from(config: &'a Config) -> Self {
        Self {
            node: config.node.id,
            dir: &config.storage.dir,
        }
    }
}

/// Makes the plan while it creates the first folder. `known` is the highest level that the nodes support.
fn make_plan(
    input: &RestoreInput<'_>,
    genesis: &Genesis,
    known: Level,
    first: Destination<'_>,
) -> Result<(RestorePlan, Option<SavedDrafts>)> {
    let header = read_header(input.snapshot)?;
    let cluster_id = header.cluster_id;
    let newer = input.newer.map(NewerData::read).transpose()?;
    let list = input.snapshot.with_file_name(erased_texts(cluster_id));
    let mut erased = erased::read_list(&list)?.unwrap_or_default();
    erased.extend(newer.iter().flat_map(NewerData::erased).cloned());
    let read_drafts = |path| drafts::read(path, input.snapshot, input.newer, cluster_id);
    let drafts = input.drafts.map(read_drafts).transpose()?;
    let start = aegis_raft::incarnation_start(
        &header,
        members::with_role(input.members, RaftMemberRole::Voter)?,
        members::with_role(input.members, RaftMemberRole::Learner)?,
        newer
            .as_ref()
            .map_or(0, NewerData::restores)
            .max(input.restores),
    )?;
    let incarnation = NewIncarnation {
        cluster_id,
        number: new_incarnation(header.incarnation)?,
        start,
        erased,
    };
    let amendment = Amendment {
        genesis,
        newer,
        erased: &incarnation.erased,
        known,
        administrator: input.administrator,
        index: LogIndex(incarnation.start.applied.index),
        restores: incarnation.start.restores,
    };
    let mut made = None;
    let (snapshot, restored_drafts) = create_folder(
        input.snapshot,
        &incarnation,
        drafts.as_ref(),
        first,
        |archive| {
            let (changes, _) = made.insert(amendment.make(archive)?);
            Ok(changes.clone())
        },
    )?;
    let (changes, result) = made.expect("no folder is created without its changes");
    let plan = RestorePlan {
        snapshot,
        changes,
        deletions: drafts.as_ref().map(|it| it.deletions.to_string()),
        result: RestoreResult {
            incarnation: incarnation.number,
            index: header.applied.index,
            drafts: restored_drafts,
            ..result
        },
        incarnation,
    };
    Ok((plan, drafts))
}

/// Returns the digest of the snapshot, and the number of restored drafts.
fn create_folder(
    snapshot: &Path,
    incarnation: &NewIncarnation,
    drafts: Option<&SavedDrafts>,
    Destination { node, dir }: Destination<'_>,
    changes: impl FnOnce(&dyn Archive) -> Result<Vec<Change>>,
) -> Result<(Digest, Option<usize>)> {
    let identity = Identity {
        cluster_id: incarnation.cluster_id,
        node_id: node,
        incarnation: incarnation.number,
        store_id: random::bytes().context("the operating system returned no random bytes")?,
    };
    let IncarnationStart {
        applied, purged, ..
    } = &incarnation.start;
    let mut compared = None;
    let info = aegis_storage::restore(snapshot, dir, &identity, applied, purged, |archive| {
        let drafts = drafts
            .map(|it| DraftsRestore::new(&it.backup, &it.deletions, archive, &incarnation.erased));
        compared = drafts.transpose()?;
        Ok(changes(archive)?)
    })
    .with_context(|| format!("cannot restore into {}", dir.display()))?;
    let count = compared.map(|drafts| drafts.write(dir.join(FOLDER)));
    let failed = || format!("cannot restore the drafts into {}", dir.display());
    Ok((info.digest, count.transpose().with_context(failed)?))
}

/// Draws a random incarnation above the snapshot's. Two restorations of one snapshot get different ones, so their
/// nodes refuse each other.
fn new_incarnation(before: u64) -> Result<u64> {
    let step = u64::from(u32::from_be_bytes(
        random::bytes().context("the operating system returned no random bytes")?,
    ));
    before
        .checked_add(step.max(1))
        .context("the cluster was restored too often")
}

fn read_header(file: &Path) -> Result<SnapshotHeader> {
    let open =
        std::fs::File::open(file).with_context(|| format!("cannot read {}", file.display()))?;
    let reader = SnapshotReader::new(std::io::BufReader::new(open))?;
    Ok(reader.header().clone())
}
