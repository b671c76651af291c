//! The process of `aegis serve`: its logs, runtimes, limits and signals.

use std::sync::Arc;

use aegis_api::front::Fronts;
use aegis_config::{Config, LogFormat, LogLevel};
use aegis_files::open_files;
use anyhow::{Context as _, Result, anyhow};
use tokio::runtime::Handle;
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

use super::running::stop_limit;
use super::start::start;
use super::stop_deadline;
use crate::alarms::ConfigChanges;
use crate::changed_files::WatchedFiles;
use crate::conduct::Honest;
use crate::disk::file_budget::FileBudget;
use crate::disk::ownership;
use crate::observe::logs::{self, LineFormat};
use crate::observe::targets;
use crate::observe::traces::Traces;
use crate::outside;

/// Called once, when a node listens, with or without a quorum.
pub type ReadyCallback = Box<dyn FnOnce() + Send>;

/// Runs a node in this process until it fails, or until SIGINT or SIGTERM. Further signals do not interrupt its shutdown.
/// If the shutdown hangs, the process ends.
pub fn serve(config: Config, fronts: Fronts, ready: ReadyCallback) -> Result<()> {
    start_logs(&config)?;
    let stop = stop_deadline::watch(stop_limit(&config)).context("cannot listen for signals")?;
    // Replication has the runtime `core`, which runs on this thread, for itself: client
    // requests cannot delay a heartbeat, and the steps of a write do not wake other threads.
    let core = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let edge = tokio::runtime::Builder::new_multi_thread().thread_name("edge").enable_all().build();
    let both = core.and_then(|core| Ok((core, edge?)));
    let (core, edge) = both.context("cannot start a runtime")?;
    raise_open_files(&config);
    let traces = Traces::from_environment(&config.node.name).unwrap_or_else(|error| {
        tracing::warn!(
            target: targets::PROCESS,
            error = format!("{error:#}"),
            "tracing is off, because its settings are wrong"
        );
        None
    });
    let outcome = core.block_on(run(config, fronts, ready, traces.clone(), edge.handle(), &stop));
    if let Err(error) = &outcome {
        tracing::error!(
            target: targets::PROCESS,
            error = format!("{error:#}"),
            "the node stopped because of an error"
        );
    }
    if let Some(traces) = traces {
        traces.finish();
    }
    drop((edge, core));
    logs::flush();
    if outcome.is_err() {
        stop_deadline::end_soon();
    }
    outcome
}

fn start_logs(config: &Config) -> Result<()> {
    let level = match config.log.level {
        LogLevel::Error => tracing::Level::ERROR,
        LogLevel::Warn => tracing::Level::WARN,
        LogLevel::Info => tracing::Level::INFO,
        LogLevel::Debug => tracing::Level::DEBUG,
        LogLevel::Trace => tracing::Level::TRACE,
    };
    let format = match config.log.format {
        LogFormat::Text => LineFormat::Text,
        LogFormat::Json => LineFormat::Json,
    };
    Ok(logs::init(level, format, config.log.file.as_deref())?)
}

fn raise_open_files(config: &Config) {
    if let Err(error) = open_files::raise_limit() {
        tracing::warn!(target: targets::PROCESS, %error, "cannot raise the limit of open files");
    }
    let granted = FileBudget::granted(&config.api);
    if granted != FileBudget::wanted(&config.api) {
        tracing::warn!(
            target: targets::PROCESS,
            limit = open_files::limit(),
            connections_max = granted.connections,
            subscribers_max = granted.subscribers,
            tables_max = granted.tables,
            "the limit of open files is too low, so this node has lowered its own limits: raise the hard limit \
             (`ulimit -Hn`, LimitNOFILE=)"
        );
    }
}

async fn run(
    config: Config,
    fronts: Fronts,
    ready: ReadyCallback,
    traces: Option<Arc<Traces>>,
    edge: &Handle,
    stop: &CancellationToken,
) -> Result<()> {
    let mut hangup = signal(SignalKind::hangup()).context("cannot listen for SIGHUP")?;
    for ignored in [SignalKind::user_defined1(), SignalKind::user_defined2()] {
        // Once a signal has had a handler, it does not end the process any more.
        drop(signal(ignored).context("cannot ignore a signal")?);
    }
    let metrics = aegis_api::metrics::install()?;
    let peers = &config.peers;
    let mut certificates = WatchedFiles::new(&[&peers.authority, &peers.certificate, &peers.key]);
    let starting = start(config.clone(), fronts, metrics, traces, edge, &Honest);
    let mut node = starting.await.map_err(|error| ownership::explain(&config, error))?;
    outside::spawn(ready)?;
    let (renewal, config) = (node.renewal.clone(), Arc::new(config));
    let rotate = async {
        loop {
            let (renewal, config) = (renewal.clone(), Arc::clone(&config));
            let (cause, is_hangup) = tokio::select! {
                Some(()) = hangup.recv() => ("SIGHUP", true),
                () = certificates.changed() => ("a file has changed", false),
            };
            let renewed = outside::run(move || {
                if is_hangup {
                    reload(config);
                }
                renewal.renew()
            });
            match renewed.await {
                Ok(()) => tracing::info!(target: targets::PROCESS, "{cause}: reloaded the certificates"),
                Err(error) => tracing::error!(
                    target: targets::PROCESS,
                    error = format!("{error:#}"),
                    "{cause}: cannot use the certificates; the old ones stay in use"
                ),
            }
        }
    };
    tokio::select! {
        () = rotate => Ok(()),
        error = node.failed() => {
            // Closing the disk may hang after a failure, too.
            stop.cancel();
            Err(error)
        }
        () = stop.cancelled() => node.stop().await,
    }
}

/// Opens the log file again, and names the settings that need a restart.
fn reload(config: Arc<Config>) {
    if let Some(Err(error)) = config.log.file.as_deref().map(logs::reopen) {
        tracing::error!(
            target: targets::PROCESS,
            error = format!("{:#}", anyhow!(error)),
            "SIGHUP: cannot open the log file; lines still go to the old one"
        );
    }
    if let Some(alarm) = ConfigChanges::new(config).alarm() {
        tracing::warn!(target: targets::PROCESS, "SIGHUP: {}", alarm.detail);
    }
}
