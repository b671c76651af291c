//! `aegis snapshot follow`: keeps a full backup, and the log after it (ADR 94).

mod chain;
mod nodes;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_offline::{BackupFolder, FullBackup};
use clap::Args;
use jiff::Timestamp;
use tokio::time::{Instant, MissedTickBehavior, interval};

use super::save::{self, TransferArgs};
use super::{files, rotation};
use crate::connection::context::Context;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::parse_days;
use crate::terminal::runtime::block_on;
use crate::terminal::stop::StopSignals;
use chain::{LogChain, LogFolder};
use nodes::{AnsweringNodes, LogNodes};

const ROUND: Duration = Duration::from_secs(1);
/// After an upload has failed, the files grow for this long, so that an outage leaves few of them.
const UPLOAD_PAUSE: Duration = Duration::from_secs(10);
/// A round uploads for at most this long. The nodes keep new entries for a minute.
const UPLOADS_MAX: Duration = Duration::from_secs(20);
/// The shortest time between two attempts to make a full backup.
const BACKUP_PAUSE: Duration = Duration::from_secs(30);
const REMOVAL_INTERVAL: Duration = Duration::from_secs(3_600);

#[derive(Debug, Args)]
pub(crate) struct FollowArgs {
    /// The folder for the backups and the log files
    #[arg(long, value_name = "DIR")]
    into: PathBuf,
    /// How far back a restore can return, in days or like 2w; older files are removed from the folder
    #[arg(long, value_name = "DAYS", value_parser = parse_days, default_value_t = 14)]
    keep: u32,
    /// Go on in this folder with the cluster that was restored as this incarnation on other hosts
    #[arg(long, value_name = "INCARNATION")]
    accept_restore: Option<u64>,
    #[command(flatten)]
    transfer: TransferArgs,
}

/// The steps of a round. Each fails and recovers by itself.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Fetch,
    Upload,
    Backup,
    Removal,
}

struct Follower<'a> {
    args: &'a FollowArgs,
    nodes: LogNodes,
    cluster: Digest,
    folder: LogFolder,
    chain: LogChain,
    /// Saves a full backup, or uploads one.
    backup: Option<JoinHandle<Result<FullBackup, Failure>>>,
    /// The times before which steps are not tried again.
    paused: BTreeMap<Step, Instant>,
    /// The last message of each step that fails.
    failures: BTreeMap<Step, String>,
}

pub(super) async fn run(context: &mut Context<'_>, args: &FollowArgs) -> Result<(), Failure> {
    (context.global.space, context.global.stale) = (None, false);
    let mut signals = StopSignals::new()?;
    let follow = async {
        let mut follower = Follower::start(context, args).await?;
        let mut rounds = interval(ROUND);
        rounds.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            rounds.tick().await;
            follower.round(context).await;
        }
    };
    tokio::select! {
        failed = follow => failed,
        () = signals.asked() => Ok(()),
    }
}

fn list(dir: &Path, cluster: Digest) -> Result<BackupFolder, Failure> {
    BackupFolder::list(dir, cluster).map_err(Failure::context(format!("cannot list {}", dir.display())))
}

/// A restore takes the newest incarnation in a folder, so the copy from a drill must not write into the original's.
fn resume(args: &FollowArgs, folder: &LogFolder, nodes: &AnsweringNodes<'_>) -> Result<LogChain, Failure> {
    let (files, incarnation) = (list(&args.into, nodes.cluster)?, nodes.incarnation);
    let known = files.backups.last().map(|it| it.origin.incarnation).max(files.logs.last().map(|it| it.incarnation));
    let Some(known) = known.filter(|it| *it != incarnation) else {
        return Ok(folder.resume(&files, incarnation, nodes.applied));
    };
    if known < incarnation && (nodes.has_ended(known) || args.accept_restore == Some(incarnation)) {
        return Ok(folder.resume(&files, incarnation, nodes.applied));
    }
    let what = format_args!(
        "{} has backups of incarnation {known}, but the nodes are of incarnation {incarnation}",
        args.into.display()
    );
    Err(Failure::say(Exit::Failed, what).advise(if known < incarnation {
        format!(
            "if they are a copy, choose another folder. If they are the cluster now, add --accept-restore {incarnation}"
        )
    } else {
        "name the nodes of the restored cluster. If those backups are of a copy, move them out of the folder".to_owned()
    }))
}

impl<'a> Follower<'a> {
    async fn start(context: &mut Context<'_>, args: &'a FollowArgs) -> Result<Self, Failure> {
        let nodes = LogNodes::new(&context.client()?)?;
        let answering = nodes.ask(None).await?;
        let (cluster, folder) = (answering.cluster, LogFolder::open(&args.into, answering.cluster, &args.transfer)?);
        let chain = resume(args, &folder, &answering)?;
        context.console.note(format_args!("Following the log after entry {} into {}.", chain.end, args.into.display()));
        Ok(Self {
            args,
            nodes,
            cluster,
            folder,
            chain,
            backup: None,
            paused: BTreeMap::new(),
            failures: BTreeMap::new(),
        })
    }

    async fn round(&mut self, context: &mut Context<'_>) {
        if self.is_due(Step::Removal) {
            self.pause(Step::Removal, REMOVAL_INTERVAL);
            let removed = self.remove_expired();
            self.tell(&mut context.console, Step::Removal, removed);
        }
        if self.is_due(Step::Fetch) {
            let fetched = self.fetch(&mut context.console).await;
            self.tell(&mut context.console, Step::Fetch, fetched);
        }
        self.advance_backup(context);
        if self.is_due(Step::Upload) {
            let uploaded = self.folder.upload(&mut self.chain, UPLOADS_MAX).await;
            if !self.tell(&mut context.console, Step::Upload, uploaded) {
                [Step::Fetch, Step::Upload].into_iter().for_each(|step| self.pause(step, UPLOAD_PAUSE));
            }
        }
    }

    fn is_due(&self, step: Step) -> bool {
        self.paused.get(&step).is_none_or(|until| *until <= Instant::now())
    }

    fn pause(&mut self, step: Step, time: Duration) {
        self.paused.insert(step, Instant::now() + time);
    }

    /// Reports a failure once, and its end. Returns true if the step has succeeded.
    fn tell(&mut self, console: &mut Console, step: Step, done: Result<(), Failure>) -> bool {
        let failure = done.err().map(|it| it.to_string());
        match (self.failures.remove(&step), &failure) {
            (Some(old), None) => console.note(format_args!("resolved: {}", old.lines().next().unwrap_or_default())),
            (old, Some(new)) if old.as_ref() != Some(new) => console.warn(format_args!("{new}\nThis is tried again.")),
            _ => {}
        }
        self.failures.extend(failure.map(|it| (step, it)));
        !self.failures.contains_key(&step)
    }

    async fn fetch(&mut self, console: &mut Console) -> Result<(), Failure> {
        let nodes = self.nodes.ask(Some((self.cluster, self.chain.report()))).await?;
        if nodes.incarnation != self.chain.incarnation {
            self.chain = resume(self.args, &self.folder, &nodes)?;
            self.paused.remove(&Step::Backup);
            console.note(format_args!("The cluster was restored. Following incarnation {}.", nodes.incarnation));
        }
        while self.chain.end < nodes.applied {
            match nodes.entries_after(self.chain.end).await? {
                Some(file) => self.folder.append(&mut self.chain, file).await?,
                None => {
                    let (first, last) = (self.chain.end + 1, nodes.applied);
                    console
                        .warn(format_args!("the entries {first} to {last} are purged, so a new full backup is saved"));
                    self.chain.restart_at(last);
                }
            }
        }
        Ok(())
    }

    /// A full backup can take minutes, so it has a thread of its own.
    fn advance_backup(&mut self, context: &mut Context<'_>) {
        if let Some(thread) = self.backup.take_if(|it| it.is_finished()) {
            let done = thread.join().expect("a backup does not panic").and_then(|backup| {
                let is_stored = self.chain.unstored_base().is_some() || self.args.transfer.upload.is_none();
                if is_stored {
                    context.console.note(format_args!("Stored the full backup {}.", backup.path.display()));
                }
                self.folder.add_backup(&mut self.chain, backup, is_stored)
            });
            if !self.tell(&mut context.console, Step::Backup, done) || self.chain.unstored_base().is_none() {
                self.pause(Step::Backup, BACKUP_PAUSE);
            }
        }
        self.chain.forget_removed_base();
        let unstored = self.chain.unstored_base().cloned();
        let is_needed = unstored.is_some() || self.chain.needs_backup(Timestamp::now());
        if is_needed && self.backup.is_none() && self.is_due(Step::Backup) && !self.failures.contains_key(&Step::Fetch)
        {
            let (mut global, transfer, dir) =
                (context.global.clone(), self.args.transfer.clone(), self.args.into.clone());
            self.backup = Some(thread::spawn(move || {
                let context = &mut Context::new(Console::standard(), &mut global);
                block_on(save::save_or_upload(context, &transfer, &dir, unstored))
            }));
        }
    }

    /// The oldest backups go first, so an interruption leaves no backup without its log.
    fn remove_expired(&mut self) -> Result<(), Failure> {
        let (dir, keep) = (&self.args.into, Duration::from_hours(24 * u64::from(self.args.keep)));
        let files = list(dir, self.cluster)?;
        let (backups, logs) = files.expired(Timestamp::now().saturating_sub(keep).map_err(Failure::failed)?);
        self.chain.backlog.retain(|name| logs.binary_search(name).is_err());
        let mut backups = backups.iter().filter(|it| rotation::has_dated_name(&it.path));
        backups
            .try_for_each(|it| files::remove_backup(&it.path, self.cluster))
            .and_then(|()| logs.iter().try_for_each(|name| fs::remove_file(dir.join(name.to_string()))))
            .map_err(Failure::context(format!("cannot remove old files in {}", dir.display())))
    }
}
