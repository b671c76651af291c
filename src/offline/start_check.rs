//! Tries the steps of a start without starting the node.

use std::net::TcpListener;
use std::os::unix::fs::MetadataExt as _;

use aegis_config::Config;
use aegis_files::secret;
use aegis_node::api_certificate::ApiCertificate;
use aegis_node::disk::data_folder::{check_store, disk_encryption, open_store};
use aegis_node::disk::ownership;
use aegis_node::observe::metrics::Observers;
use aegis_node::servers::listenable;
use aegis_node::setup::{read_credentials, read_genesis};
use aegis_node::validators::seat_keys::SeatKeyFiles;
use aegis_storage::OpenError;
use anyhow::{Context as _, Result, ensure};
use rustix::fs::statvfs;
use rustix::process::geteuid;

/// The state of a node whose checks found no reason why it could not start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartOutlook {
    Ready,
    /// A process has the data folder open.
    Running,
    /// The data folder was not opened, since that would leave files in it which its owner cannot use.
    OtherOwner {
        uid: u32,
    },
}

/// Reads the files that a configuration names, as a start does, but changes nothing. Returns what would keep the node
/// from starting.
pub fn check_files(config: &Config) -> Result<()> {
    let genesis = read_genesis(&config.cluster.genesis)?;
    read_credentials(config, &genesis)?;
    // A start would use an expired certificate, which clients refuse. So this check fails for one.
    ApiCertificate::read(config)?.successor()?;
    SeatKeyFiles::of(config).check()?;
    for file in &config.committee.trial_keys {
        secret::read_key(file)?;
    }
    check_store(&config.storage.dir)?;
    disk_encryption(&config.storage).map(drop)
}

/// Tries the data folder and the ports. Fails with the error with which a start would fail, or if the disk is too
/// full for writes.
pub fn outlook(config: &Config) -> Result<StartOutlook> {
    let dir = &config.storage.dir;
    check_store(dir)?;
    let metadata = dir.metadata();
    let uid = metadata.with_context(|| format!("cannot read {}", dir.display()))?.uid();
    check_space(config)?;
    // A node that listens can use its files, whoever owns them.
    if TcpListener::bind(listenable(config.api.listen)).is_ok() {
        ownership::check(config)?;
    }
    if uid != geteuid().as_raw() {
        return Ok(StartOutlook::OtherOwner { uid });
    }
    let genesis = read_genesis(&config.cluster.genesis)?;
    if let Err(error) = open_store(config, &genesis, &Observers::new(None)) {
        return match error.downcast_ref() {
            Some(OpenError::Locked { .. }) => Ok(StartOutlook::Running),
            _ => Err(error),
        };
    }
    for (key, address) in [
        ("peers.listen", config.peers.listen),
        ("api.listen", config.api.listen),
        ("api.events_listen", config.api.events_listen),
    ] {
        TcpListener::bind(listenable(address)).with_context(|| format!("cannot listen at {address}; check `{key}`"))?;
    }
    Ok(StartOutlook::Ready)
}

fn check_space(config: &Config) -> Result<()> {
    let (dir, floor_mib) = (&config.storage.dir, config.storage.free_floor_mib);
    let disk = statvfs(dir).with_context(|| format!("cannot read {}", dir.display()))?;
    let free_mib = disk.f_bavail.saturating_mul(disk.f_frsize) >> 20;
    ensure!(
        free_mib >= u64::from(floor_mib),
        "only {free_mib} MiB are free for {}, but `storage.free_floor_mib` is {floor_mib}; free some space or enlarge \
         the disk",
        dir.display()
    );
    Ok(())
}
