//! The plan of a restore, and its file.
//!
//! The file is `MAGIC`, the version of the program, the plan in postcard's encoding, and the SHA-256 of everything
//! before it. A plan is used at once, so only the same version reads it.

use std::fs::{self, OpenOptions};
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;

use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_ledger::{Change, ErasureNo, ErasureRecord, Record as _, Table};
use aegis_raft::IncarnationStart;
use aegis_storage::Applied;
use anyhow::{Context as _, Result, ensure};
use serde::{Deserialize, Serialize};

use crate::restore_result::RestoreResult;

const MAGIC: &[u8] = b"AEGISPLAN ";
const VERSION: &str = concat!(env!("CARGO_PKG_VERSION"), "\n");

/// Everything that the nodes of a restore must have in common, apart from the snapshot and the drafts.
#[derive(Debug, PartialEq, Eq)]
pub struct RestorePlan {
    /// The digest of the snapshot.
    pub(super) snapshot: Digest,
    pub(super) incarnation: NewIncarnation,
    pub(super) changes: PlannedChanges,
    /// The list of deleted drafts, or `None` if the restore has no drafts.
    pub(super) deletions: Option<String>,
    pub(super) succession: Option<String>,
    pub result: RestoreResult,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct NewIncarnation {
    pub(super) cluster_id: Digest,
    pub(super) number: u64,
    pub(super) start: IncarnationStart,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PlannedChanges {
    pub(super) rows: Vec<Change>,
    /// Orders to erase texts that may have been given or changed after the snapshot.
    pub(super) erased: Vec<(ErasureNo, ErasureRecord)>,
}

#[derive(Serialize, Deserialize)]
struct EncodedPlan {
    snapshot: [u8; 32],
    cluster_id: [u8; 32],
    applied: (u64, Vec<u8>),
    purged: Vec<u8>,
    erased: Vec<(u64, Vec<u8>)>,
    changes: Vec<(u8, Vec<u8>, Option<Vec<u8>>)>,
    deletions: Option<String>,
    succession: Option<String>,
    result: RestoreResult,
}

impl RestorePlan {
    /// Only its owner may read the file, since it has rows of private spaces.
    pub fn write(&self, path: &Path) -> Result<()> {
        let mut options = OpenOptions::new();
        let file = options.write(true).create_new(true).mode(secret::FILE_MODE);
        let written = file.open(path).and_then(|mut file| {
            file.write_all(&self.encode())?;
            file.sync_all()
        });
        written.with_context(|| format!("cannot write {}", path.display()))
    }

    pub fn read(path: &Path) -> Result<Self> {
        let bytes = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
        Self::decode(&bytes).with_context(|| format!("cannot use {}", path.display()))
    }

    fn encode(&self) -> Vec<u8> {
        let (start, erased) = (&self.incarnation.start, &self.changes.erased);
        let changes = self.changes.rows.iter().cloned();
        let plan = EncodedPlan {
            snapshot: *self.snapshot.as_bytes(),
            cluster_id: *self.incarnation.cluster_id.as_bytes(),
            applied: (start.applied.index, start.applied.bytes.to_vec()),
            purged: start.purged.to_vec(),
            erased: erased.iter().map(|(no, it)| (no.0, it.encode())).collect(),
            changes: changes.map(|it| (it.table.id(), it.key, it.value)).collect(),
            deletions: self.deletions.clone(),
            succession: self.succession.clone(),
            result: self.result.clone(),
        };
        let bytes = postcard::serialize_with_flavor(&plan, [MAGIC, VERSION.as_bytes()].concat());
        let mut bytes = bytes.expect("a plan is plain data, which always encodes");
        bytes.extend(*Digest::of(&bytes).as_bytes());
        bytes
    }

    fn decode(bytes: &[u8]) -> Result<Self> {
        ensure!(bytes.starts_with(MAGIC), "it is not a plan from `aegis restore --plan`");
        let content = bytes.split_last_chunk().filter(|(content, digest)| Digest::of(content).as_bytes() == *digest);
        let (content, _) = content.context("it is incomplete or damaged")?;
        let plan = content.strip_prefix(MAGIC).and_then(|rest| rest.strip_prefix(VERSION.as_bytes()));
        let plan = plan.context("another version of aegis has made it; use one version on all machines")?;
        let plan: EncodedPlan = postcard::from_bytes(plan)?;
        let changes = plan.changes.into_iter().map(|(table, key, value)| {
            let table = Table::from_id(table).context("it names an unknown table")?;
            Ok(Change { table, key, value })
        });
        let erased = plan.erased.into_iter().map(|(no, order)| Ok((ErasureNo(no), ErasureRecord::decode(&order)?)));
        let (index, applied) = plan.applied;
        Ok(Self {
            snapshot: Digest::from_bytes(plan.snapshot),
            incarnation: NewIncarnation {
                cluster_id: Digest::from_bytes(plan.cluster_id),
                number: plan.result.incarnation,
                start: IncarnationStart {
                    restores: plan.result.restores,
                    applied: Applied { index, bytes: applied.into() },
                    purged: plan.purged.into(),
                },
            },
            changes: PlannedChanges { rows: changes.collect::<Result<_>>()?, erased: erased.collect::<Result<_>>()? },
            deletions: plan.deletions,
            succession: plan.succession,
            result: plan.result,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plan_is_read_as_it_was_written_or_refused() {
        let plan = RestorePlan {
            snapshot: Digest::of("snapshot"),
            incarnation: NewIncarnation {
                cluster_id: Digest::of("genesis"),
                number: 7,
                start: IncarnationStart {
                    restores: 2,
                    applied: Applied { index: 9, bytes: "members".into() },
                    purged: "purged".into(),
                },
            },
            changes: PlannedChanges {
                erased: Vec::new(),
                rows: vec![Change { table: Table::Tokens, key: vec![1], value: None }],
            },
            deletions: Some("prop_1 deleted\n".to_owned()),
            succession: Some("7:0:AA".to_owned()),
            result: RestoreResult { incarnation: 7, restores: 2, ..RestoreResult::default() },
        };
        let bytes = plan.encode();
        assert_eq!(RestorePlan::decode(&bytes).unwrap(), plan);
        for at in 0..bytes.len() {
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            assert!(RestorePlan::decode(&changed).is_err(), "byte {at}");
            assert!(RestorePlan::decode(&bytes[..at]).is_err(), "{at} bytes");
        }
    }
}
