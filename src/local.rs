//! The parts of the command line that need a node's code: data folders, certificates, snapshots,
//! and running a node.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_cli::{
    AfterSnapshot, Credential, Exit, Failure, FormerMember, Local, ReadyCallback, RestoreResult,
    SeenBy, SnapshotSummary, StartOutlook,
};
use aegis_config::{Config, ConfigError, LogFormat, LogLevel};
use aegis_crypto::{Committee, Digest, SeatNo};
use aegis_ledger::{ArchiveError, CommitteeRecord, Record as _, Table};
use aegis_pbft::Evidence;
use aegis_peers::ca::{Ca, HostName};
use aegis_peers::{ClusterId, NodeId};
use aegis_raft::RaftMemberRole;
use aegis_storage::{BadSnapshot, Identity, SnapshotInfo, SnapshotReader, Store};
use anyhow::{Context as _, Result, anyhow};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::runtime::Handle;
use tokio::signal::unix::{SignalKind, signal};

use crate::node::{Node, NodeEnd, check_files};
use crate::telemetry::{self, Logs};
use crate::traces::Traces;
use crate::{packing, random, restore, start_check};

/// Implements [`Local`] in this binary.
pub struct NodeCommands;

impl Local for NodeCommands {
    fn check_config(&self, path: &Path) -> Result<(), Failure> {
        let config = load(path)?;
        check_files(&config).map_err(|error| {
            Failure::new(Exit::Negative, error.context(path.display().to_string()))
        })
    }

    fn check_start(&self, path: &Path) -> Result<StartOutlook, Failure> {
        self.check_config(path)?;
        start_check::outlook(&load(path)?).map_err(|error| Failure::new(Exit::Negative, error))
    }

    fn serve(&self, config: &Path, ready: ReadyCallback) -> Result<(), Failure> {
        let config = load(config)?;
        // openraft logs every step of an election at `info`. This binary itself logs what operators
        // need to know.
        let level = match config.log.level {
            LogLevel::Error => "error",
            LogLevel::Warn => "warn,openraft=error",
            LogLevel::Info => "info,openraft=error",
            LogLevel::Debug => "debug,openraft=info",
            LogLevel::Trace => "trace",
        };
        let format = match config.log.format {
            LogFormat::Text => telemetry::LineFormat::Text,
            LogFormat::Json => telemetry::LineFormat::Json,
        };
        let logs =
            telemetry::init(level, format, config.log.file.as_deref()).map_err(Failure::failed)?;
        // Replication has the runtime `core`, which runs on this thread, for itself: client
        // requests cannot delay a heartbeat, and the steps of a write do not wake other threads.
        let failed = Failure::context("cannot start a runtime");
        let core = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build();
        let edge = tokio::runtime::Builder::new_multi_thread()
            .thread_name("edge")
            .enable_all()
            .build();
        let (core, edge) = core.and_then(|core| Ok((core, edge?))).map_err(failed)?;
        raise_open_files(&config);
        let traces =
            Traces::from_environment(&config.node.name, edge.handle()).unwrap_or_else(|error| {
                tracing::warn!(
                    error = format!("{error:#}"),
                    "tracing is off, because its settings are wrong"
                );
                None
            });
        let outcome = core.block_on(serve(config, ready, traces.clone(), edge.handle(), &logs));
        if let Some(traces) = traces {
            traces.finish();
        }
        if let Err(error) = &outcome {
            tracing::error!(
                error = format!("{error:#}"),
                "the node stopped because of an error"
            );
        }
        if logs.lines_dropped() > 0 {
            tracing::warn!(
                lines = logs.lines_dropped(),
                "log lines were lost, because they could not be written in time"
            );
        }
        drop(logs);
        outcome.map_err(Failure::failed)
    }

    fn new_authority(&self, cluster_id: Digest, key: Option<&str>) -> Result<Credential, Failure> {
        let cluster = ClusterId(*cluster_id.as_bytes());
        let authority = match key {
            Some(key) => Ca::renew(cluster, key),
            None => Ca::generate(cluster),
        };
        let authority = authority.map_err(Failure::failed)?;
        Ok(Credential {
            certificate: authority.certificate_pem().to_owned(),
            key: authority.key_pem(),
        })
    }

    fn issue_certificate(
        &self,
        authority: &Credential,
        node: u64,
        hosts: &[String],
        seen_by: SeenBy,
    ) -> Result<Credential, Failure> {
        let issue = || -> Result<Credential> {
            let authority = Ca::from_pem(&authority.certificate, &authority.key)?;
            let node = NodeId::new(node).context("node ids start at 1")?;
            let hosts = hosts
                .iter()
                .map(|host| host.parse())
                .collect::<Result<Vec<HostName>, _>>()?;
            let issued = match seen_by {
                SeenBy::Nodes => authority.issue(node, &hosts),
                SeenBy::Clients => authority.issue_for_clients(node, &hosts),
            }?;
            Ok(Credential {
                certificate: issued.certificate_pem,
                key: issued.key_pem,
            })
        };
        issue().map_err(Failure::failed)
    }

    fn create_store(
        &self,
        dir: &Path,
        cluster_id: Digest,
        node: u64,
        incarnation: u64,
    ) -> Result<(), Failure> {
        let store_id = random::bytes().map_err(Failure::context(
            "the operating system returned no random bytes",
        ))?;
        let identity = Identity {
            cluster_id,
            node_id: node,
            incarnation,
            store_id,
        };
        Store::create(dir, &identity).map_err(Failure::failed)
    }

    fn convict(&self, committee: &Committee, evidence: &[u8]) -> Result<Option<SeatNo>, Failure> {
        let evidence = Evidence::decode(evidence).map_err(Failure::failed)?;
        Ok(evidence.convicts(&Arc::new(committee.clone())))
    }

    fn snapshot_status(&self, file: &Path) -> Result<SnapshotSummary, Failure> {
        let (info, committee) = read_snapshot(file).map_err(|error| match error {
            SnapshotFault::Bad(BadSnapshot::Io(_)) => {
                Failure::context(format!("cannot read {}", file.display()))(error)
            }
            SnapshotFault::Bad(bad) if let Some(advice) = packing::how_to_unpack(file, &bad) => {
                Failure::say(Exit::Negative, advice)
            }
            error => Failure::new(
                Exit::Negative,
                anyhow::Error::new(error)
                    .context(format!("{} is not a complete snapshot", file.display())),
            ),
        })?;
        let members = aegis_raft::former_members(&info.header).map_err(Failure::failed)?;
        let members = members.into_iter().map(|(id, (node, role))| FormerMember {
            id: id.get(),
            name: node.name,
            voter: role == RaftMemberRole::Voter,
        });
        let records = Table::ALL
            .into_iter()
            .map(|table| (table.name().to_owned(), info.records_of(table)));
        Ok(SnapshotSummary {
            cluster_id: info.header.cluster_id,
            incarnation: info.header.incarnation,
            index: info.header.applied.index,
            bytes: info.bytes,
            digest: info.digest,
            records: records.collect(),
            members: members.collect(),
            seats: committee.map(|committee| committee.seats),
        })
    }

    fn restore(
        &self,
        file: &Path,
        nodes: &[PathBuf],
        after: &AfterSnapshot<'_>,
    ) -> Result<RestoreResult, Failure> {
        // Check the complete snapshot before the first folder is created.
        self.snapshot_status(file)?;
        restore::restore(file, nodes, after).map_err(Failure::failed)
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

/// The number of files that a node has open besides its connections: tables, logs and connections
/// to other nodes.
const FILES_BESIDE_CONNECTIONS: u64 = 1_024;

/// Raises the limit of open files to the highest value that the process may set. Containers often
/// start with 1,024, and a node that cannot open one of its tables stops.
fn raise_open_files(config: &Config) {
    let limits = getrlimit(Resource::Nofile);
    let raised = Rlimit {
        current: limits.maximum,
        ..limits
    };
    if let Err(error) = setrlimit(Resource::Nofile, raised) {
        tracing::warn!(%error, "cannot raise the limit of open files");
    }
    let connections = u64::from(config.api.connections_max) + u64::from(config.api.subscribers_max);
    // The settings are limits for one client address. All clients together may have a seventh more.
    let wanted = connections + connections.div_ceil(7) + FILES_BESIDE_CONNECTIONS;
    // `None` means unlimited.
    if let Some(limit) = getrlimit(Resource::Nofile)
        .current
        .filter(|limit| *limit < wanted)
    {
        tracing::warn!(
            limit,
            wanted,
            "the limit of open files is too low for `api.connections_max` and `api.subscribers_max`: raise \
             the hard limit (`ulimit -Hn`, LimitNOFILE=), or lower these settings"
        );
    }
}

/// Runs a node until a signal arrives or the node fails.
async fn serve(
    config: Config,
    ready: ReadyCallback,
    traces: Option<Arc<Traces>>,
    edge: &Handle,
    logs: &Logs,
) -> Result<()> {
    let mut terminate = signal(SignalKind::terminate()).context("cannot listen for SIGTERM")?;
    let mut interrupt = signal(SignalKind::interrupt()).context("cannot listen for SIGINT")?;
    let mut hangup = signal(SignalKind::hangup()).context("cannot listen for SIGHUP")?;
    for ignored in [SignalKind::user_defined1(), SignalKind::user_defined2()] {
        // Once a signal has had a handler, it does not end the process any more.
        drop(signal(ignored).context("cannot ignore a signal")?);
    }
    let metrics = aegis_api::metrics::install()?;
    let mut node = Node::start(config, metrics, traces, edge).await?;
    tokio::task::spawn_blocking(ready)
        .await
        .context("the task that reports the node's start panicked")?;
    let renewal = node.renewal();
    let rotate = async {
        while hangup.recv().await.is_some() {
            if let Err(error) = logs.reopen() {
                tracing::error!(
                    error = format!("{:#}", anyhow!(error)),
                    "SIGHUP: cannot open the log file; lines still go to the old one"
                );
            }
            match renewal.renew() {
                Ok(()) => {
                    tracing::info!("SIGHUP: reloaded the certificates")
                }
                Err(error) => tracing::error!(
                    error = format!("{error:#}"),
                    "SIGHUP: cannot use the certificates; the old ones stay in use"
                ),
            }
        }
        std::future::pending::<()>().await;
    };
    tokio::select! {
        () = rotate => Ok(()),
        ended = node.ended() => match ended {
            NodeEnd::Failed(reason) => Err(anyhow!("Raft failed: {reason}")),
            NodeEnd::SeatFailed(reason) => Err(anyhow!("the validator failed: {reason}")),
            NodeEnd::ListenerEnded(which) => Err(anyhow!("the {which} listener stopped unexpectedly")),
        },
        _ = terminate.recv() => node.stop().await,
        _ = interrupt.recv() => node.stop().await,
    }
}

/// Why a snapshot cannot be read.
#[derive(Debug, thiserror::Error)]
enum SnapshotFault {
    #[error(transparent)]
    Bad(#[from] BadSnapshot),
    #[error("cannot read the committee in the snapshot")]
    Committee(#[from] ArchiveError),
}

/// Reads a whole snapshot. Also returns the newest committee in it, if that is not the one in the
/// genesis document.
fn read_snapshot(file: &Path) -> Result<(SnapshotInfo, Option<CommitteeRecord>), SnapshotFault> {
    let open = std::fs::File::open(file).map_err(BadSnapshot::Io)?;
    let mut newest = None;
    let info = SnapshotReader::new(open)?.read::<SnapshotFault>(|chunk| {
        // The records are in ascending order of their epochs.
        for record in chunk.records() {
            if record.table == CommitteeRecord::TABLE {
                newest = Some(CommitteeRecord::decode(record.value)?);
            }
        }
        Ok(())
    })?;
    Ok((info, newest))
}
