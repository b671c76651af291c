//! `aegis mirror`.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::pin::pin;
use std::time::Duration;

use aegis_answers::plain;
use aegis_client::Client;
use aegis_client::trusted::trusted_documents;
use aegis_files::open_files;
use aegis_ledger::ProposalNo;
use aegis_mirror::{
    ForgetOutcome, GossipError, GossipSettings, Mirror, MirrorAlarm, MirrorAlarmKind, MirrorError, MirrorHandle,
    MirrorSettings, MirrorStatus, MirrorUrl, SyncError, SyncProgress,
};
use clap::{Args, Subcommand};
use ipnet::IpNet;
use jiff::Timestamp;
use serde_json::json;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::connection::context::Context;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use crate::terminal::stop::StopSignals;

const DEFAULT_DIR: &str = "mirror";
/// How often the command looks for something to report.
const REPORT_INTERVAL: Duration = Duration::from_millis(200);

const EXAMPLES: &str = "\
Examples:
  aegis mirror --genesis genesis.json --from https://vote.example --peer https://other.example
  aegis mirror --genesis genesis.json --from https://vote.example --once

Exit codes of --once:
  0  the copy is up to date
  1  the sync failed
  4  the source cannot be reached, or is behind
  5  there is a fork, a restore has lost a decision, or a recount does not confirm a result";

#[derive(Debug, Args)]
#[command(
    args_conflicts_with_subcommands = true,
    subcommand_negates_reqs = true,
    after_long_help = EXAMPLES
)]
pub(crate) struct MirrorArgs {
    #[command(subcommand)]
    command: Option<MirrorCommand>,
    /// The cluster's genesis document, from someone you trust
    #[arg(genesis(), required = true)]
    genesis: Option<PathBuf>,
    /// The nodes to copy from, or a mirror that you trust, separated by commas. They decide what is public and what is
    /// erased
    #[arg(long, value_name = "URL", value_delimiter = ',', required = true)]
    from: Vec<String>,
    /// The folder of the copy; created if it does not exist
    #[arg(long, value_name = "FOLDER", default_value = DEFAULT_DIR)]
    dir: PathBuf,
    /// Update the copy and exit, without serving it
    #[arg(long, conflicts_with_all = ["listen", "public_url", "trusted_proxy"])]
    once: bool,
    /// Read the source's whole list of decisions at once, and not only once an hour
    #[arg(long, hide_short_help = true)]
    reread: bool,
    /// The address to serve plain HTTP on. For other machines, put an HTTPS proxy in front
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:8020")]
    listen: SocketAddr,
    /// Another mirror to compare histories with. It stays a neighbour, and introduces others. Repeat the option for each
    #[arg(long, value_name = "URL", value_delimiter = ',')]
    peer: Vec<MirrorUrl>,
    /// The URL at which other mirrors can reach this one. Without it, this mirror only calls others
    #[arg(long, value_name = "URL")]
    public_url: Option<MirrorUrl>,
    /// Also call private and plain HTTP addresses that other mirrors name
    #[arg(long, hide_short_help = true)]
    allow_private: bool,
    /// The address or network of a proxy whose X-Forwarded-For or Forwarded header names the reader
    #[arg(long, value_name = "NETWORK", value_delimiter = ',', value_parser = parse_network, hide_short_help = true)]
    trusted_proxy: Vec<IpNet>,
    /// Keep only the certificate of a decision whose bundle is larger, like 500MiB
    #[arg(long, value_name = "SIZE", default_value = "4GiB", value_parser = parse_bytes, hide_short_help = true)]
    bundle_max: u64,
    /// Only if administrators have appointed a committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    accept_founding: Vec<PathBuf>,
    /// End the alarm about the restore that began this incarnation; give the option in every later run. The certificates of
    /// lost decisions stay published
    #[arg(long, value_name = "INCARNATION", hide_short_help = true)]
    accept_restore: Vec<u64>,
}

#[derive(Debug, Subcommand)]
enum MirrorCommand {
    /// Remove the text and the ballots of a proposal from your copy for good; its certificate stays
    Forget {
        /// The proposal, like prop_17
        proposal: ProposalNo,
        /// Remove only the text that a restore has lost from this incarnation
        #[arg(long, value_name = "NUMBER")]
        incarnation: Option<u64>,
        /// The folder of the copy
        #[arg(long, value_name = "FOLDER", default_value = DEFAULT_DIR)]
        dir: PathBuf,
    },
}

fn parse_network(text: &str) -> Result<IpNet, String> {
    let network = text.parse().or_else(|_| text.parse::<std::net::IpAddr>().map(IpNet::from));
    network.map_err(|_| "write it like 127.0.0.1 or 10.0.0.0/8".to_owned())
}

fn parse_bytes(text: &str) -> Result<u64, String> {
    let units = [("KiB", 1 << 10), ("MiB", 1 << 20), ("GiB", 1 << 30), ("", 1)];
    let bytes = units.into_iter().find_map(|(unit, bytes): (_, u64)| {
        let number: u64 = text.strip_suffix(unit)?.trim_end().parse().ok()?;
        number.checked_mul(bytes).filter(|bytes| *bytes > 0)
    });
    bytes.ok_or_else(|| "write it like 500MiB or 4GiB".to_owned())
}

pub(crate) async fn run(context: &mut Context<'_>, args: MirrorArgs) -> Result<(), Failure> {
    if let Some(MirrorCommand::Forget { proposal, incarnation, dir }) = &args.command {
        return forget(&mut context.console, dir, *proposal, *incarnation);
    }
    let signals = StopSignals::new()?;
    let listener = if args.once { None } else { Some(listen(&mut context.console, args.listen).await?) };
    let gossip = GossipSettings {
        peers: args.peer.clone(),
        public_url: args.public_url.clone(),
        allows_private: args.allow_private,
    };
    let stop = CancellationToken::new();
    let mirror = Mirror::open(settings(context, &args)?, gossip, stop.clone()).map_err(failure)?;
    let mut reporter = MirrorReporter::new(mirror.handle(), signals, stop.clone());
    let Some(listener) = listener else {
        let synced = reporter.watch(&mut context.console, mirror.sync_once(), false).await?;
        return finish_once(context, &reporter.mirror.status(), synced);
    };
    let address = listener.local_addr().map_err(Failure::failed)?;
    context.console.show(&json!({"url": format!("http://{address}")}), format_args!("serving on http://{address}"))?;
    let serving = aegis_mirror::serve(mirror.handle(), listener, args.trusted_proxy, stop);
    let running = async { tokio::join!(mirror.follow(), serving).0 };
    reporter.watch(&mut context.console, running, true).await?.map_err(failure)
}

async fn listen(console: &mut Console, address: SocketAddr) -> Result<TcpListener, Failure> {
    if let Err(error) = open_files::raise_limit() {
        console.note(format_args!("warning: cannot raise the limit of open files: {error}"));
    }
    let unusable = Failure::context(format!("cannot listen on {address}"));
    let listener = TcpListener::bind(address).await;
    listener.map_err(|error| unusable(error).advise("choose another address with --listen"))
}

/// The client has no token and no space, whatever the environment says: a mirror publishes everything that it reads.
fn settings(context: &Context<'_>, args: &MirrorArgs) -> Result<MirrorSettings, Failure> {
    let genesis = args.genesis.as_deref().expect("clap requires it without a subcommand");
    let (genesis, foundings) = trusted_documents(genesis, &args.accept_founding)?;
    let timeout = Duration::from_secs(context.global.timeout);
    Ok(MirrorSettings {
        genesis,
        foundings,
        source: Client::new(&args.from, None, context.authority()?.as_deref(), timeout)?,
        dir: args.dir.clone(),
        bundle_bytes_max: args.bundle_max,
        rereads: args.reread,
        accepted_restores: args.accept_restore.clone(),
    })
}

fn failure(error: MirrorError) -> Failure {
    match error {
        MirrorError::Sync(SyncError::Stopped) => {
            Failure::say(Exit::Interrupted, "interrupted; the next sync continues from here")
        }
        MirrorError::Sync(SyncError::Source(error)) if error.is_unanswered() => Failure::new(Exit::Unreachable, error)
            .advise("check --from; a cluster with its own authority needs --ca-file"),
        MirrorError::Sync(error @ (SyncError::Behind { .. } | SyncError::Unfilled { .. })) => {
            Failure::new(Exit::Unreachable, error)
        }
        MirrorError::Sync(error @ (SyncError::OtherHistory { .. } | SyncError::Invalid { .. })) => {
            Failure::new(Exit::Negative, error)
        }
        MirrorError::Gossip(error @ GossipError::PublicUrl(_)) => Failure::new(Exit::Usage, error),
        error => Failure::failed(error),
    }
}

fn finish_once(
    context: &mut Context<'_>,
    status: &MirrorStatus,
    synced: Result<(), MirrorError>,
) -> Result<(), Failure> {
    context.console.json(status)?;
    if synced.is_ok() || status.closings.total() > 0 {
        context.console.line(summary(status));
    }
    let is_about_copy = |alarm: &&MirrorAlarm| alarm.kind != MirrorAlarmKind::SyncFailing;
    for alarm in status.alarms.iter().filter(is_about_copy) {
        context.console.note(alarm_line(alarm, status));
    }
    for warning in peer_warnings(status) {
        context.console.note(warning);
    }
    let is_critical = status.alarms.iter().any(MirrorAlarm::is_critical);
    match (synced.map_err(failure), is_critical) {
        (Ok(()), true) => Err(Failure::quiet(Exit::Negative)),
        (Err(failure), true) => Err(failure.ending(Exit::Negative)),
        (synced, false) => synced,
    }
}

fn summary(status: &MirrorStatus) -> String {
    let counts = format!("{}: {}", plain(&status.cluster_name), status.closings);
    match status.neighbours.iter().filter(|it| it.is_answering).count() {
        0 => counts,
        1 => format!("{counts}; 1 neighbour"),
        neighbours => format!("{counts}; {neighbours} neighbours"),
    }
}

/// Says why the mirrors that the operator has named do not answer.
fn peer_warnings(status: &MirrorStatus) -> impl Iterator<Item = String> {
    let silent = status.neighbours.iter().filter(|it| it.is_permanent && !it.is_answering);
    silent.filter_map(|peer| {
        let problem = plain(peer.problem.as_ref()?);
        Some(format!("warning: cannot gossip with {}: {problem}", peer.url))
    })
}

/// An alarm, with what the operator can do about it.
fn alarm_line(alarm: &MirrorAlarm, status: &MirrorStatus) -> String {
    use MirrorAlarmKind::{Fork, LostDecisions, Restored, RetiredFork};
    let advice = match alarm.kind.known() {
        Some(Fork | RetiredFork) => {
            " The proof is in the copy's folder forks; `aegis verify --fork` checks it.".to_owned()
        }
        Some(LostDecisions | Restored) => {
            let lost = status.lost.closings.iter().map(|it| format!(" Lost: {}.", it.proposal_id));
            let lost: String = lost.take(10).collect();
            format!("{lost} To end this alarm, add --accept-restore {}.", status.incarnation)
        }
        _ => String::new(),
    };
    format!("alarm: {}{advice}", plain(&alarm.text))
}

/// Tells the operator what changes, and stops the mirror on a signal.
struct MirrorReporter {
    mirror: MirrorHandle,
    signals: StopSignals,
    stop: CancellationToken,
    /// The end of the last complete sync, and the line that describes its result.
    summary: (Option<Timestamp>, String),
    /// The warnings and alarms at the last look.
    lines: Vec<String>,
}

impl MirrorReporter {
    const fn new(mirror: MirrorHandle, signals: StopSignals, stop: CancellationToken) -> Self {
        Self { mirror, signals, stop, summary: (None, String::new()), lines: Vec::new() }
    }

    /// Shows the progress until `work` ends. `reports_changes` also shows each change of the status.
    async fn watch<T>(
        &mut self,
        console: &mut Console,
        work: impl Future<Output = T>,
        reports_changes: bool,
    ) -> Result<T, Failure> {
        let mut work = pin!(work);
        loop {
            let ended = match self.mirror.progress().filter(|it| it.done < it.total) {
                Some(step) => self.show_step(console, step, work.as_mut()).await,
                None if reports_changes && !self.stop.is_cancelled() => {
                    self.report_changes(console)?;
                    self.pause(work.as_mut()).await
                }
                None => self.pause(work.as_mut()).await,
            };
            if let Some(ended) = ended {
                return Ok(ended);
            }
        }
    }

    /// Shows a bar until the step is over. Returns the result of `work` if it ends too.
    async fn show_step<T>(
        &mut self,
        console: &mut Console,
        step: SyncProgress,
        mut work: impl Future<Output = T> + Unpin,
    ) -> Option<T> {
        let (mut bar, mut ended) = (console.progress(step.what, step.total), None);
        let is_same = |now: &SyncProgress| (now.what, now.total) == (step.what, step.total);
        while ended.is_none()
            && let Some(now) = self.mirror.progress().filter(is_same)
        {
            bar.at(now.done);
            ended = self.pause(&mut work).await;
        }
        match self.mirror.status().sync_error {
            None => bar.at(step.total),
            Some(_) => console.note(""),
        }
        ended
    }

    /// Waits a moment. Returns the result of `work` if it ends.
    async fn pause<T>(&mut self, work: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            ended = work => return Some(ended),
            () = self.signals.asked() => self.stop.cancel(),
            () = tokio::time::sleep(REPORT_INTERVAL) => {}
        }
        None
    }

    fn report_changes(&mut self, console: &mut Console) -> Result<(), Failure> {
        let status = self.mirror.status();
        // The numbers change all the time during a sync.
        if self.summary.0 != status.synced_at {
            let line = summary(&status);
            if line != self.summary.1 {
                console.show(&status, &line)?;
            }
            self.summary = (status.synced_at, line);
        }
        let error = status.sync_error.as_ref();
        let error = error.map(|error| format!("warning: cannot sync, and will try again: {error}"));
        let alarms = status.alarms.iter().map(|alarm| alarm_line(alarm, &status));
        let lines: Vec<_> = error.into_iter().chain(alarms).chain(peer_warnings(&status)).collect();
        for line in lines.iter().filter(|line| !self.lines.contains(line)) {
            console.note(line);
        }
        self.lines = lines;
        Ok(())
    }
}

fn forget(console: &mut Console, dir: &Path, proposal: ProposalNo, incarnation: Option<u64>) -> Result<(), Failure> {
    let outcome = aegis_mirror::forget(dir, proposal, incarnation).map_err(Failure::failed)?;
    let forgotten = json!({"proposal_id": proposal.to_string(), "removed": outcome == ForgetOutcome::Removed});
    console.show(
        &forgotten,
        match outcome {
            ForgetOutcome::Removed => format!("Removed the text and the ballots of {proposal}. Its certificate stays."),
            ForgetOutcome::NotCopied if incarnation.is_some() => {
                format!("This incarnation has no decision about {proposal}.")
            }
            ForgetOutcome::NotCopied => {
                format!("The copy has no decision about {proposal}, and will never fetch its text.")
            }
            ForgetOutcome::Hidden => {
                format!("The running mirror no longer serves the text of {proposal}, and removes it at its next sync.")
            }
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_size_can_have_a_unit() {
        assert_eq!(parse_bytes("4GiB"), Ok(4 << 30));
        assert_eq!(parse_bytes("500 MiB"), Ok(500 << 20));
        assert_eq!(parse_bytes("2000"), Ok(2_000));
        for text in ["", "0", "GiB", "4GB", "-1KiB", "99999999999999GiB"] {
            assert!(parse_bytes(text).is_err(), "{text}");
        }
    }
}
