//! Opens a node's data folder, and checks that it belongs to the node.

use std::collections::BTreeSet;
use std::path::Path;

use aegis_config::{Config, DiskEncryptionPolicy, StorageConfig};
use aegis_ledger::Genesis;
use aegis_storage::{CheckedFolder, DiskEncryption, Store};
use anyhow::{Context, Result, bail, ensure};

use crate::disk::file_budget::FileBudget;
use crate::observe::metrics::Observers;
use crate::observe::targets;
use crate::succession::check_not_ended;

/// The beginning of the name of a file that says that a node was set back. Its number follows.
pub(crate) const SET_BACK_MARK: &str = "mark-set-back-";

pub fn marked_as_set_back(dir: &Path) -> std::io::Result<BTreeSet<u64>> {
    let names = std::fs::read_dir(dir)?.map(|entry| Ok(entry?.file_name())).collect::<std::io::Result<Vec<_>>>()?;
    Ok(names.iter().filter_map(|name| name.to_str()?.strip_prefix(SET_BACK_MARK)?.parse().ok()).collect())
}

/// Opens the data folder that `aegis init` or a restore created.
pub fn open_store(config: &Config, genesis: &Genesis, observers: &Observers) -> Result<Store> {
    let dir = &config.storage.dir;
    let options = aegis_storage::StoreOptions {
        open_tables_max: FileBudget::granted(&config.api).tables,
        ..storage_options(&config.storage, observers)
    };
    let failed = || format!("cannot open the data folder {}", dir.display());
    let folder = CheckedFolder::check(dir, &options).with_context(failed)?;
    let identity = folder.identity();
    if identity.cluster_id != genesis.cluster_id() {
        bail!(
            "{} has data of cluster {}, but the genesis document belongs to cluster {}",
            dir.display(),
            identity.cluster_id,
            genesis.cluster_id()
        );
    }
    if identity.node_id != config.node.id {
        bail!("{} belongs to node {}, but `node.id` is {}", dir.display(), identity.node_id, config.node.id);
    }
    check_not_ended(dir, identity.node_id)?;
    Store::open_checked(folder).with_context(failed)
}

/// Fails if there is no data folder. A node never creates its own: after losing the old one, it could vote again in a
/// term in which it has voted.
pub fn check_store(dir: &Path) -> Result<()> {
    let exists = dir.try_exists().with_context(|| format!("cannot access {}", dir.display()))?;
    ensure!(
        exists,
        "there is no data folder {}. Is its disk mounted? If it was lost, this node cannot return under its id: \
         remove it from the cluster and add one with a new id (`aegis init --add-node`, `aegis cluster add-learner`)",
        dir.display()
    );
    Ok(())
}

/// Finds out how the data folder is encrypted. Fails if it must be, but is not.
pub fn disk_encryption(config: &StorageConfig) -> Result<&'static str> {
    let dir = &config.dir;
    let found = match DiskEncryption::of(dir) {
        Err(error) if config.encryption != DiskEncryptionPolicy::Required => {
            tracing::debug!(
                target: targets::NODE, %error,
                "cannot find out whether the data folder is encrypted"
            );
            DiskEncryption::Unknown
        }
        found => found.with_context(|| format!("cannot find out whether {} is encrypted", dir.display()))?,
    };
    match config.encryption {
        DiskEncryptionPolicy::Declared if !found.is_encrypted() => return Ok("declared"),
        DiskEncryptionPolicy::Required => ensure!(
            found.is_encrypted(),
            "{} is not on an encrypted disk, as far as the kernel knows, but `storage.encryption` is \"required\"; \
             see docs/operations/encryption.md",
            dir.display()
        ),
        _ => {}
    }
    Ok(found.as_str())
}

/// Converts the storage settings, and adds the observer that measures the disk.
fn storage_options(config: &StorageConfig, observers: &Observers) -> aegis_storage::StoreOptions {
    let mib = |mib: u32| u64::from(mib) << 20;
    let bytes = |mib: u32| usize::try_from(u64::from(mib) << 20).unwrap_or(usize::MAX);
    aegis_storage::StoreOptions {
        block_cache_bytes: bytes(config.cache_mib),
        memtable_bytes: bytes(config.memtable_mib),
        wal_bytes: mib(config.wal_mib),
        log_tail_bytes: bytes(config.log_tail_mib),
        ballast_bytes: mib(config.ballast_mib),
        free_floor_bytes: mib(config.free_floor_mib),
        snapshots_kept: usize::try_from(config.snapshots_kept).unwrap_or(usize::MAX),
        snapshot_bytes_max: config.snapshot_mib_max.map(mib),
        observer: observers.storage(),
        on_fatal: aegis_storage::exit_process(crate::observe::logs::close),
        ..aegis_storage::StoreOptions::default()
    }
}
