//! `aegis snapshot save`. It reports a new backup and removes old ones only after all files of the new one are checked,
//! on disk and uploaded.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::cluster::BackupReport;
use aegis_client::download::Download;
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_offline::{BackupOrigin, FullBackup};
use clap::Args;
use jiff::Timestamp;
use serde::Serialize;

use super::files;
use super::receiving::{BackupReceiver, ReceivedBackup, SavedContent};
use super::rotation;
use super::source::SnapshotSource;
use super::upload::{self, UploadCommand};
use crate::connection::context::Context;
use crate::operator::backup_report::report_to_all;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use crate::terminal::stop::unless_stopped;

#[derive(Debug, Args)]
pub(crate) struct SaveArgs {
    /// The file to create, such as today.aegis; an existing one is never overwritten
    #[arg(required_unless_present = "into")]
    file: Option<PathBuf>,
    /// A folder to create it in, named after the current time
    #[arg(long, value_name = "DIR", conflicts_with = "file")]
    into: Option<PathBuf>,
    /// Has no effect, since a backup is always one file
    #[arg(long, hide = true)]
    one_file: bool,
    /// How many backups of this cluster to keep in that folder; older ones are removed
    #[arg(long, value_name = "N", requires = "into", default_value_t = 14,
          value_parser = clap::value_parser!(u16).range(1..))]
    keep: u16,
    /// Ask the node for drafts, comments and shared state, even if it says that it has none
    #[arg(long, hide_short_help = true)]
    drafts: bool,
    #[command(flatten)]
    transfer: TransferArgs,
}

/// The way of a backup to the disk, and to another machine.
#[derive(Clone, Debug, Args)]
pub(super) struct TransferArgs {
    /// A shell command that stores a file elsewhere, such as 'rclone rcat --size {bytes} s3:backups/{name}'
    ///
    /// The command runs once for each file of the backup, and reads the file from its standard input. {name} stands for
    /// the file's name, and {bytes} for its size. The backup counts, and older ones are removed, only if all files were
    /// uploaded.
    #[arg(long, value_name = "COMMAND")]
    pub(super) upload: Option<UploadCommand>,
    /// Fail if the node, the program or the upload makes no progress for this long, in seconds or like 10m
    #[arg(long, seconds(1..=u32::MAX.into()), default_value_t = 600, hide_short_help = true)]
    stall_timeout: u64,
    /// A program that changes each file on its way to the disk, such as `-- age -r age1...`, which encrypts it
    #[arg(last = true, value_name = "PROGRAM")]
    pub(super) through: Vec<String>,
}

impl TransferArgs {
    pub(super) fn patience(&self) -> Duration {
        Duration::from_secs(self.stall_timeout)
    }
}

#[derive(Serialize)]
struct SavedSnapshot {
    #[serde(flatten)]
    content: SavedContent,
    stale: bool,
    /// The lists beside the backup, which all backups of the cluster share.
    lists: Vec<PathBuf>,
    /// The names of the files that were uploaded.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    uploaded: Vec<String>,
}

pub(super) async fn run(context: &mut Context<'_>, args: &SaveArgs) -> Result<(), Failure> {
    let file = match (&args.file, &args.into) {
        (Some(file), _) => file.clone(),
        (None, Some(folder)) => rotation::next_file(folder).await,
        (None, None) => {
            let missing = "pass a file name, or a folder with --into";
            return Err(Failure::say(Exit::Usage, missing));
        }
    };
    let transfer = &args.transfer;
    if transfer.upload.is_some() {
        upload::plain_name(&file)?;
    }
    // A backup covers all spaces, and so does its list of erased texts.
    context.global.space = None;
    // `--stale` applies only if no node is up to date.
    let allows_stale = std::mem::take(&mut context.global.stale);
    let (source, origin, ReceivedBackup { content, parts }) =
        receive(context, transfer, &file, (allows_stale, args.drafts)).await?;
    if args.into.is_some() {
        record_origin(&file, &origin)?;
    }
    // Even an incomplete backup is worth more on another machine.
    let uploading = upload_all(context, transfer, &file, origin.cluster_id);
    let uploaded = unless_stopped(uploading, "the upload is incomplete").await;

    let incomplete = |failure: Failure, missing: &str| {
        failure.noting(&format!(
            "the snapshot is saved as {}, but {missing}; it does not count as a backup, and no older one was removed",
            file.display()
        ))
    };
    for (part, saved) in parts {
        saved.map_err(|it| incomplete(it, &format!("not {}", part.name())))?;
    }
    let uploaded = uploaded.map_err(|it| incomplete(it, "not all files are uploaded"))?;
    if source.is_stale {
        context.console.warn(format_args!(
            "no leader has confirmed the state of {}, so this snapshot may lack acknowledged writes. It \
             does not count as a backup, and no older one was removed.",
            source.endpoint
        ));
    } else {
        report(context, &origin).await?;
        if args.into.is_some() {
            rotate(&file, &origin, args.keep)?.into_iter().for_each(|note| context.console.note(note));
        }
    }
    let files = files::of_backup(&file, origin.cluster_id).map_err(Failure::context("cannot look for the lists"))?;
    let lists = files.into_iter().filter(|it| it.is_shared).map(|it| it.path).collect();
    let saved = SavedSnapshot { content, stale: origin.stale, lists, uploaded };
    show(context, &file, &origin, saved, &transfer.through)
}

/// Does a follower's next step: it uploads the `unstored` backup, or else saves a new one. So a store that is down does not
/// fill the folder with backups.
pub(super) async fn save_or_upload(
    context: &mut Context<'_>,
    transfer: &TransferArgs,
    dir: &Path,
    unstored: Option<FullBackup>,
) -> Result<FullBackup, Failure> {
    if let Some(backup) = unstored {
        upload_all(context, transfer, &backup.path, backup.origin.cluster_id).await?;
        return report(context, &backup.origin).await.map(|()| backup);
    }
    let path = rotation::next_file(dir).await;
    let (_, origin, received) = receive(context, transfer, &path, (false, false)).await?;
    record_origin(&path, &origin)?;
    for (part, saved) in received.parts {
        if let Err(failure) = saved {
            context.console.warn(format_args!("{} lacks {}: {failure}", path.display(), part.name()));
        }
    }
    if transfer.upload.is_none() {
        report(context, &origin).await?;
    }
    Ok(FullBackup { path, origin })
}

async fn receive(
    context: &mut Context<'_>,
    transfer: &TransferArgs,
    file: &Path,
    (allows_stale, wants_drafts): (bool, bool),
) -> Result<(SnapshotSource, BackupOrigin, ReceivedBackup), Failure> {
    let (patience, saved_at) = (transfer.patience(), Timestamp::now());
    let client = context.client()?.with_stall_timeout(patience);
    let download = Download::begin(file)?;
    let receiving = async {
        let client = client.without_outdated().await?.unwrap_or(client);
        let source = SnapshotSource::choose(context, &client, allows_stale).await?;
        let program = &transfer.through;
        let receiver = BackupReceiver { client: &client, source: &source, file, program, patience, wants_drafts };
        let received = receiver.receive(context, download).await?;
        Ok((source, received))
    };
    let (source, received) = unless_stopped(receiving, "nothing was saved").await?;
    let origin = BackupOrigin {
        cluster_id: source.status.cluster_id,
        incarnation: source.status.incarnation,
        stale: source.is_stale,
        bytes: fs::metadata(file).map_err(Failure::context(format!("cannot read {}", file.display())))?.len(),
        index: source.index_min,
        saved_at: Some(saved_at),
    };
    Ok((source, origin, received))
}

fn record_origin(file: &Path, origin: &BackupOrigin) -> Result<(), Failure> {
    if BackupOrigin::read(file).is_none() { origin.write(file).map_err(Failure::failed) } else { Ok(()) }
}

/// Tells every node that a backup is checked and stored.
async fn report(context: &mut Context<'_>, origin: &BackupOrigin) -> Result<(), Failure> {
    let report =
        BackupReport { incarnation: Some(origin.incarnation), index: Some(origin.index), ..BackupReport::default() };
    if let Err(error) = report_to_all(&context.client()?, report).await {
        context.console.warn(format_args!("the backup is saved, but the nodes' metrics do not show it: {error}"));
    }
    Ok(())
}

/// Uploads the files of a backup, if the user has asked for it. Returns their names.
async fn upload_all(
    context: &mut Context<'_>,
    args: &TransferArgs,
    snapshot: &Path,
    cluster: Digest,
) -> Result<Vec<String>, Failure> {
    let Some(command) = &args.upload else {
        return Ok(Vec::new());
    };
    let folder = secret::parent(snapshot).display();
    let unreadable = Failure::context(format!("cannot read {folder}"));
    let mut names = Vec::new();
    for file in files::of_backup(snapshot, cluster).map_err(unreadable)? {
        let uploading = command.upload(Some(&mut context.console), &file.path, args.patience());
        uploading.await?;
        names.push(upload::plain_name(&file.path)?.to_owned());
    }
    Ok(names)
}

/// Removes old backups, and returns what to tell the user about it.
fn rotate(new: &Path, origin: &BackupOrigin, keep: u16) -> Result<Vec<String>, Failure> {
    let folder = secret::parent(new).display();
    let failed = Failure::context(format!("cannot remove old snapshots in {folder}"));
    let rotated = rotation::rotate(new, origin, keep).map_err(failed)?;
    let removed = rotated.removed.iter();
    let removed = removed.map(|file| format!("removed {}", file.display()));
    let unknown = rotated.unknown.iter().map(|file| {
        format!("kept {}, because its origin is unknown; remove it when you no longer need it", file.display())
    });
    Ok(removed.chain(unknown).collect())
}

fn show(
    context: &mut Context<'_>,
    file: &Path,
    origin: &BackupOrigin,
    saved: SavedSnapshot,
    program: &[String],
) -> Result<(), Failure> {
    if context.wants_json() {
        return context.console.json(&saved);
    }
    let (index, digest) = match saved.content {
        SavedContent::Plain(summary) => (summary.index, summary.digest.to_string()),
        SavedContent::Filtered { digest, index } => (index, format!("{digest} (before {})", program.join(" "))),
    };
    context.console.line(format_args!(
        "file         {}\ncluster      {}\nincarnation  {}\nindex        {index}\nbytes        {}\ndigest       {digest}",
        file.display(),
        origin.cluster_id,
        origin.incarnation,
        origin.bytes,
    ));
    for list in &saved.lists {
        context
            .console
            .line(format_args!("list         {}  (keep the newest version beside all backups)", list.display()));
    }
    if !saved.uploaded.is_empty() {
        let line = format!("uploaded     {}", saved.uploaded.join(", "));
        context.console.line(line);
    }
    context.console.note("Keep the backup together with a copy of the folder `operator`: `aegis restore` needs both.");
    Ok(())
}
