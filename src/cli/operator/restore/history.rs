//! Finds the backup and the log that lead to the chosen moment, and to the newest one.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{BufRead as _, BufReader};
use std::path::Path;

use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_ledger::{Genesis, LedgerTime, Table};
use aegis_offline::decision::recorded_members;
use aegis_offline::folder::{ClusterFolder, split_address};
use aegis_offline::{BackupFolder, LogFile, LogName, Moment, MomentReplay, SnapshotSummary, UndoneWrites};
use clap::Args;
use jiff::Timestamp;

use super::backup::{OpenedBackup, is_folder_of_backups};
use super::inventory::{Demand, FoundData, Inventory};
use super::site::NodeSite;
use super::{RestoreArgs, decryption};
use crate::connection::context::Context;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};

/// A warning names at most this many files.
const FILES_NAMED_MAX: usize = 10;

#[derive(Debug, Args)]
pub(super) struct MomentArgs {
    /// Return to this time, such as 2027-01-05T12:07:44Z, with the log files beside the backup or the stopped nodes' logs
    #[arg(long, value_name = "TIME", value_parser = parse_time, group = "moment", conflicts_with_all = ["plan", "survivor", "from_nodes"])]
    until: Option<LedgerTime>,
    /// Return to the moment before this entry of the audit log, and do not repeat what it has revoked or removed
    #[arg(long, value_name = "ENTRY", group = "moment", conflicts_with_all = ["plan", "survivor", "from_nodes"])]
    before: Option<u64>,
    /// A later entry of the audit log whose revocation or removal is not repeated; repeat the option for each
    #[arg(long, value_name = "ENTRY", requires = "moment")]
    skip: Vec<u64>,
}

fn parse_time(text: &str) -> Result<LedgerTime, &'static str> {
    let time = text.parse::<Timestamp>().ok().and_then(|time| time.as_millisecond().try_into().ok());
    time.map(LedgerTime).ok_or("write a time with its zone, such as 2027-01-05T12:07:44Z or 2027-01-05T13:07:44+01:00")
}

impl MomentArgs {
    fn moment(&self) -> Option<Moment> {
        self.until.map(Moment::Until).or(self.before.map(Moment::Before))
    }

    /// Returns true if a backup has no write from after the moment.
    fn follows(&self, backup: &SnapshotSummary) -> bool {
        let audited = backup.records.get(Table::Audit.name()).copied().unwrap_or(0);
        self.until.is_none_or(|until| parse_time(&backup.last_write_at).is_ok_and(|last| last <= until))
            && self.before.is_none_or(|entry| audited <= entry)
    }
}

/// What the log adds to a restore.
#[derive(Default)]
pub(super) struct ReplayedHistory {
    /// States after the restored one.
    pub(super) later: Vec<OpenedBackup>,
    pub(super) undone: UndoneWrites,
    /// The writes before and after the cut.
    pub(super) around_cut: [Vec<String>; 2],
    pub(super) warnings: Vec<String>,
}

pub(super) struct HistoryReader<'a> {
    args: &'a RestoreArgs,
    folder: &'a ClusterFolder,
    genesis: &'a Genesis,
    inventory: &'a mut Inventory,
    dir: &'a Path,
    files: BackupFolder,
    history: ReplayedHistory,
}

impl<'a> HistoryReader<'a> {
    /// Returns the state to restore.
    pub(super) fn read(
        context: &mut Context<'_>,
        args: &'a RestoreArgs,
        (folder, genesis): (&'a ClusterFolder, &'a Genesis),
        inventory: &'a mut Inventory,
        path: &'a Path,
    ) -> Result<(OpenedBackup, ReplayedHistory), Failure> {
        let is_folder = is_folder_of_backups(path);
        let (dir, replays) =
            (if is_folder { path } else { secret::parent(path) }, is_folder || args.moment.moment().is_some());
        let files = if is_folder || (path.is_file() && (replays || !args.sources.only_backup)) {
            BackupFolder::list(dir, genesis.cluster_id())
                .map_err(Failure::context(format!("cannot list {}", dir.display())))?
        } else {
            BackupFolder::default()
        };
        let mut reader = Self { args, folder, genesis, inventory, dir, files, history: ReplayedHistory::default() };
        let base =
            if is_folder { reader.choose(&mut context.console)? } else { reader.open(&mut context.console, path)? };
        let strangers = reader
            .files
            .strangers
            .iter()
            .filter(|it| replays && !reader.inventory.has_opened(it))
            .map(|it| it.display().to_string());
        reader.warn(
            "these files were not read, since they are of another cluster, renamed, or damaged",
            strangers.collect(),
        );
        if base.summary.cluster_id != genesis.cluster_id() {
            return Ok((base, reader.history));
        }
        let (restored, reached) = if replays { reader.replay_to_moment(context, base)? } else { (base, 0) };
        if !args.sources.only_backup
            && let Err(failure) = reader.replay_to_end(&mut context.console, reached.max(restored.summary.index))
        {
            reader.history.warnings.push(format!("some later changes are unknown: {failure}"));
        }
        Ok((restored, reader.history))
    }

    fn warn(&mut self, what: &str, files: Vec<String>) {
        let named = String::from_iter(files.iter().take(FILES_NAMED_MAX).map(|it| format!("\n  {}", plain(it))));
        self.history.warnings.extend((!files.is_empty()).then(|| format!("{what} ({}):{named}", files.len())));
    }

    fn open(&mut self, console: &mut Console, path: &Path) -> Result<OpenedBackup, Failure> {
        let may_be_encrypted = self.args.program.is_empty() && path.is_file() && !decryption::is_plain(path);
        let advice = may_be_encrypted
            .then_some("if it is encrypted, end the command with the program that decrypts it: -- age -d -i KEY");
        self.inventory.open(console, path).map_err(|failure| advice.into_iter().fold(failure, Failure::advise))
    }

    /// Opens the newest backup from before the moment.
    fn choose(&mut self, console: &mut Console) -> Result<OpenedBackup, Failure> {
        let moment = &self.args.moment;
        let is_later =
            |saved_at: Timestamp| moment.until.is_some_and(|until| saved_at.as_millisecond().unsigned_abs() > until.0);
        // An idle cluster's first backup can be later than the moment, and still have no later write.
        let backups = self.files.backups.clone().into_iter().enumerate().rev();
        let mut opened = None;
        for (_, backup) in backups.filter(|(place, it)| *place == 0 || !it.origin.saved_at.is_some_and(is_later)) {
            let advice = "if it is damaged, move it out of the folder; the restore then begins at the backup before it";
            let next = self.open(console, &backup.path).map_err(|it| it.noting(advice))?;
            if moment.follows(&opened.insert(next).summary) {
                break;
            }
        }
        let (chosen, recorded) =
            (opened.as_ref().map(|it| it.summary.incarnation), self.folder.register()?.incarnation);
        if let Some(chosen) = chosen.filter(|it| *it > recorded)
            && self.files.backups.iter().any(|it| it.origin.incarnation == recorded)
        {
            console.settle_doubt(format_args!(
                "the newest backup is of incarnation {chosen}, but the operator's folder knows only {recorded}. Either that \
                 folder is older than the last restore, or a copy from a drill has saved its backups here; then move them away"
            ))?;
        }
        opened.ok_or_else(|| {
            let what =
                format_args!("{} has neither a backup of this cluster, nor the data of a node", self.dir.display());
            Failure::say(Exit::Failed, what)
                .advise("if it has an encrypted backup without its .origin.json, name that file")
        })
    }

    fn begin(
        &mut self,
        console: &mut Console,
        base: &OpenedBackup,
        moment: (Option<Moment>, &[u64]),
    ) -> Result<MomentReplay<'a>, Failure> {
        let (scratch, label) = (self.inventory.scratch.new_folder()?, format!("loading {}:", base.name));
        let begin = |progress: &mut dyn FnMut(u64)| {
            MomentReplay::begin((&base.snapshot, progress), self.genesis, moment, &scratch)
        };
        console.counting(&label, begin).map_err(Failure::failed)
    }

    /// Returns the state at the moment, and the index up to which the log was read.
    fn replay_to_moment(
        &mut self,
        context: &mut Context<'_>,
        base: OpenedBackup,
    ) -> Result<(OpenedBackup, u64), Failure> {
        let (args, summary) = (&self.args.moment, &base.summary);
        if !args.follows(summary) {
            let what = format_args!(
                "{} has writes up to {}, which is after the moment; nothing was changed",
                base.name, summary.last_write_at
            );
            return Err(Failure::say(Exit::Failed, what).advise("name an older backup"));
        }
        if args.moment().is_none() && self.files.first_beyond(summary.index).is_none() {
            return Ok((base, 0));
        }
        let mut replay = self.begin(&mut context.console, &base, (args.moment(), &args.skip))?;
        let is_newest = self.files.backups.last().is_none_or(|it| it.origin.index <= summary.index);
        let mut stop = self.feed(&mut context.console, &mut replay, summary, !is_newest)?;
        let mut is_complete = false;
        if args.moment().is_some() && (!replay.has_cut() || replay.unreached().is_some()) && self.args.believes_nodes()
        {
            match self.feed_from_nodes(context, &mut replay, summary)? {
                Ok(has_all) => (is_complete, stop) = (has_all, None),
                Err(reason) => stop = Some(stop.map_or(reason.to_owned(), |stop| format!("{stop}, and {reason}"))),
            }
        }
        let (reach, reason) = (replay.time().rfc3339(), String::from_iter(stop.iter().map(|it| format!(": {it}"))));
        if let Some(entry) = replay.unreached() {
            let what = format_args!("the log has no entry {entry} after the moment. It ends at {reach}{reason}");
            return Err(Failure::say(Exit::NotFound, what)
                .advise("--until with --dry-run lists the entries around a time; nothing was changed"));
        }
        if !replay.has_cut() && args.until.map_or(stop.is_some(), |until| until > replay.time() && !is_complete) {
            let what = format_args!("the log reaches only to {reach}{reason}; nothing was changed");
            return Err(
                Failure::say(Exit::Negative, what).advise(format_args!("to restore that much, use --until {reach}"))
            );
        }
        self.history.warnings.extend(stop.map(|stop| format!("the log ends at {reach}: {stop}")));
        self.history.around_cut = replay.writes_around_cut().map_err(Failure::failed)?;
        if replay.has_cut() && !self.args.sources.only_backup {
            self.keep_end(&mut context.console, &base, &replay)?;
        }
        let name = format!("{} and the log after it", base.name);
        let restored =
            base.with_tables(&mut context.console, &self.inventory.scratch, name, |to| replay.save_cut(to))?;
        let reached = replay.index();
        self.history.undone = replay.into_undone();
        Ok((restored, reached))
    }

    /// Finds the revocations and erasures that only the log after the newest backup has.
    fn replay_to_end(&mut self, console: &mut Console, reached: u64) -> Result<(), Failure> {
        let newest =
            self.files.backups.last().filter(|it| self.files.first_beyond(reached.max(it.origin.index)).is_some());
        let Some(path) = newest.map(|it| it.path.clone()) else {
            return Ok(());
        };
        let base = self.inventory.open(console, &path)?;
        let mut replay = self.begin(console, &base, (None, &[]))?;
        let stop = self.feed(console, &mut replay, &base.summary, false)?;
        self.keep_end(console, &base, &replay)?;
        stop.map_or(Ok(()), |reason| Err(Failure::say(Exit::Negative, reason)))
    }

    fn keep_end(
        &mut self,
        console: &mut Console,
        base: &OpenedBackup,
        replay: &MomentReplay<'_>,
    ) -> Result<(), Failure> {
        let name = format!("the log up to {}", replay.time().rfc3339());
        let end = base.with_tables(console, &self.inventory.scratch, name, |to| replay.save_end(to))?;
        self.history.later.push(end);
        Ok(())
    }

    /// Applies the folder's log files. Returns the reason why one could not be used, which ends the replay.
    fn feed(
        &mut self,
        console: &mut Console,
        replay: &mut MomentReplay<'_>,
        base: &SnapshotSummary,
        ends_at_moment: bool,
    ) -> Result<Option<String>, Failure> {
        let (mut read, mut repeated, mut stop) = (BTreeSet::new(), Vec::new(), None);
        let names = Vec::from_iter(self.files.logs_after(base.incarnation, base.index).copied());
        let mut bar = console.progress("replaying the log", names.len() as u64);
        for name in names {
            let (path, index) = (self.dir.join(name.to_string()), replay.index());
            let applied = self.read_log(&path, name).and_then(|file| {
                let follows = file.after != index
                    || file.previous == Digest::ZERO
                    || read.is_empty()
                    || read.contains(&file.previous);
                anyhow::ensure!(follows, "it follows another file than the one before it");
                repeated.extend((file.after < index && !read.is_empty()).then(|| path.display().to_string()));
                replay.apply(&file)
            });
            if let Err(error) = applied {
                let reason = format!("cannot use {}: {error:#}", path.display());
                if replay.index() != index {
                    return Err(
                        Failure::say(Exit::Negative, reason).advise("move it out of the folder; nothing was changed")
                    );
                }
                stop = Some(reason);
                break;
            }
            read.insert(name.digest);
            bar.at(read.len() as u64);
            if ends_at_moment && replay.has_cut() && replay.unreached().is_none() {
                break;
            }
        }
        drop(bar);
        self.warn("these files repeat entries, which agree. Two followers may write into one place", repeated);
        let beyond = self.files.first_beyond(replay.index()).filter(|_| !ends_at_moment);
        Ok(stop.or(beyond.map(|it| it.missing_before(base.incarnation, replay.index()))))
    }

    fn read_log(&self, path: &Path, name: LogName) -> anyhow::Result<LogFile> {
        let mut bytes = Vec::new();
        decryption::copy(path, &self.args.program, &mut bytes).map_err(|failure| anyhow::anyhow!("{failure}"))?;
        let (file, digest) = LogFile::decode(&bytes)?;
        anyhow::ensure!(LogName::of(&file, digest) == name, "it has the content of {}", LogName::of(&file, digest));
        Ok(file)
    }

    /// Goes on with the longest log of a stopped node. Returns whether no node has a later write, or else why no log fits.
    fn feed_from_nodes(
        &mut self,
        context: &mut Context<'_>,
        replay: &mut MomentReplay<'_>,
        base: &SnapshotSummary,
    ) -> Result<Result<bool, &'static str>, Failure> {
        let (through, index) = (self.args.own.through.as_deref(), replay.index());
        let recorded = recorded_members(&self.folder.register()?).into_iter().map(|(_, member)| member);
        let members = Vec::from_iter(recorded.chain(base.members.iter().cloned()));
        let mut hosts =
            Vec::from_iter(members.iter().filter_map(|it| Some((it.id, split_address(&it.api_address)?.0))));
        if through.is_some() && !self.args.new.hosts.is_empty() {
            hosts = self.args.new.hosts.iter().map(|host| (0, host.as_str())).collect();
        }
        let sites = hosts.into_iter().map(|(id, host)| NodeSite::of(context, through, self.folder, id, host));
        let sites = Vec::from_iter(sites.collect::<Result<BTreeSet<_>, _>>()?);
        self.inventory.ask(context, &sites, Demand::Nothing)?;
        let mut all = self.inventory.data(base.cluster_id);
        let was_restored = all.iter().any(|it| it.data.has_run && it.data.position.incarnation > base.incarnation);
        all.retain(|it| it.data.position.incarnation == base.incarnation && it.data.position.index >= index);
        let fits = |it: &&FoundData| {
            it.data.position.index == index || it.data.log_start.is_some_and(|first| first <= index + 1)
        };
        let Some(found) = all.iter().filter(fits).max_by_key(|it| it.data.position.index) else {
            return Ok(Err(if all.is_empty() {
                "no stopped node with later data was found"
            } else {
                "no node's log reaches back that far"
            }));
        };
        let (path, unusable) = (self.inventory.scratch.new_folder()?.join("log"), || {
            Failure::context(format!("cannot use the log of {}", found.name()))
        });
        found.site.export_log(&found.data, index, &mut File::create_new(&path).map_err(unusable())?)?;
        let mut log = BufReader::new(File::open(&path).map_err(unusable())?);
        while !log.fill_buf().map_err(unusable())?.is_empty() {
            replay
                .apply(&LogFile::read(&mut log).map_err(unusable())?.0)
                .map_err(|error| Failure::failed(error.context(format!("cannot use the log of {}", found.name()))))?;
        }
        if was_restored && !replay.has_cut() {
            return Ok(Err("the cluster was restored after that, and later writes need a backup of the restored one"));
        }
        Ok(Ok(all.iter().all(|it| {
            it.data.position.index <= replay.index()
                && (it.data.log_end.writes.is_empty() || it.data.last_index() <= replay.index())
        })))
    }
}
