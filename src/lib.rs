//! Combines the crates in `src/` into a node and its command line.
//!
//! | module | job |
//! | --- | --- |
//! | `offline` | the commands that need no running node |
//! | [`node`] | puts a node together, and runs it |
//! | [`cluster`] | manages the members, the leader and the level |
//! | [`observe`] | metrics, logs and traces |
//!
//! Each module uses only those below it.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

pub mod cluster;
pub mod node;
pub mod observe;
mod offline;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_cli::{
    Credential, Exit, Failure, Local, PlannedFiles, ReadyCallback, RestoreInput, RestoreResult,
    SavedMember, SeenBy, SnapshotSummary, StartOutlook, ToolRequest,
};
use aegis_config::{Config, ConfigError};
use aegis_crypto::{Committee, Digest, SeatNo};
use aegis_ledger::Genesis;
use aegis_pbft::Evidence;

use crate::offline::{authority, new_store, restore, snapshot_status, start_check};

/// The commands that need a node's code, which the command line does not have.
pub struct NodeCommands;

impl Local for NodeCommands {
    fn check_config(&self, path: &Path) -> Result<(), Failure> {
        let config = load(path)?;
        start_check::check_files(&config).map_err(|error| {
            Failure::new(Exit::Negative, error.context(path.display().to_string()))
        })
    }

    fn check_start(&self, path: &Path) -> Result<StartOutlook, Failure> {
        self.check_config(path)?;
        start_check::outlook(&load(path)?).map_err(|error| Failure::new(Exit::Negative, error))
    }

    fn serve(&self, config: &Path, ready: ReadyCallback) -> Result<(), Failure> {
        node::process::serve(load(config)?, ready)
    }

    fn new_authority(&self, cluster_id: Digest, key: Option<&str>) -> Result<Credential, Failure> {
        authority::create(cluster_id, key)
    }

    fn issue_certificate(
        &self,
        authority: &Credential,
        node: u64,
        hosts: &[String],
        seen_by: SeenBy,
    ) -> Result<Credential, Failure> {
        authority::issue_certificate(authority, node, hosts, seen_by)
    }

    fn create_store(
        &self,
        dir: &Path,
        cluster_id: Digest,
        node: u64,
        incarnation: u64,
    ) -> Result<(), Failure> {
        new_store::create(dir, cluster_id, node, incarnation)
    }

    fn convict(&self, committee: &Committee, evidence: &[u8]) -> Result<Option<SeatNo>, Failure> {
        let evidence = Evidence::decode(evidence).map_err(Failure::failed)?;
        Ok(evidence.convicts(&Arc::new(committee.clone())))
    }

    fn tool_requests(&self) -> ToolRequest {
        aegis_api::mcp::tool_request
    }

    fn snapshot_status(&self, file: &Path) -> Result<SnapshotSummary, Failure> {
        snapshot_status::summary(file)
    }

    fn members_in(&self, path: &Path) -> Result<Option<Vec<SavedMember>>, Failure> {
        restore::members_in(path).map_err(Failure::failed)
    }

    fn restore(
        &self,
        input: &RestoreInput<'_>,
        nodes: &[PathBuf],
    ) -> Result<RestoreResult, Failure> {
        restore::restore(input, nodes).map_err(Failure::failed)
    }

    fn plan_restore(
        &self,
        input: &RestoreInput<'_>,
        genesis: &Genesis,
        plan: &Path,
    ) -> Result<RestoreResult, Failure> {
        restore::write_plan(input, genesis, plan).map_err(Failure::failed)
    }

    fn follow_plan(&self, files: &PlannedFiles<'_>, node: &Path) -> Result<RestoreResult, Failure> {
        restore::follow_plan(files, node).map_err(Failure::failed)
    }
}

fn load(path: &Path) -> Result<Config, Failure> {
    Config::load(path).map_err(|error| {
        let exit = match error {
            ConfigError::Read { .. } => Exit::Failed,
            ConfigError::Variable { .. } | ConfigError::Keys { .. } => Exit::Negative,
        };
        Failure::new(exit, error)
    })
}
