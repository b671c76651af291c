//! Tries the steps of a start that a check of the configuration leaves out: the data folder and the ports.

use std::net::TcpListener;
use std::os::unix::fs::MetadataExt as _;

use aegis_cli::StartOutlook;
use aegis_config::Config;
use aegis_storage::OpenError;
use anyhow::{Context as _, Result};
use rustix::process::geteuid;

use crate::node::{listenable, open_store, read_genesis};
use crate::observe::Observers;

/// Fails with the error with which a start would fail.
pub(crate) fn outlook(config: &Config) -> Result<StartOutlook> {
    let dir = &config.storage.dir;
    let metadata = dir.metadata();
    let uid = metadata
        .with_context(|| format!("cannot read {}", dir.display()))?
        .uid();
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
        TcpListener::bind(listenable(address))
            .with_context(|| format!("cannot listen at {address}; check `{key}`"))?;
    }
    Ok(StartOutlook::Ready)
}
