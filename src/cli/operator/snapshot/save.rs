//! `aegis snapshot save`. It reports a new backup and removes old ones only after all files of the new one are checked,
//! on disk and uploaded.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::download::Download;
use aegis_crypto::Digest;
use aegis_files::secret;
use clap::Args;
use serde::Serialize;

use super::files;
use super::receiving::{BackupReceiver, ReceivedBackup, SavedContent};
use super::rotation::{self, BackupOrigin};
use super::source::SnapshotSource;
use super::upload::{self, UploadCommand};
use crate::connection::context::Context;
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
    /// A shell command that stores a file elsewhere, such as 'rclone rcat --size {bytes} s3:backups/{name}'
    ///
    /// The command runs once for each file of the backup, and reads the file from its standard input. {name} stands for
    /// the file's name, and {bytes} for its size. The backup counts, and older ones are removed, only if all files were
    /// uploaded.
    #[arg(long, value_name = "COMMAND")]
    upload: Option<UploadCommand>,
    /// Fail if the node, the program or the upload makes no progress for this long, in seconds or like 10m
    #[arg(long, seconds(1..=u32::MAX.into()), default_value_t = 600, hide_short_help = true)]
    stall_timeout: u64,
    /// A program that changes the snapshot on its way to the file, such as `-- age -r age1...`, which encrypts it
    #[arg(last = true, value_name = "PROGRAM")]
    through: Vec<String>,
}

impl SaveArgs {
    fn patience(&self) -> Duration {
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
    if args.upload.is_some() {
        upload::plain_name(&file)?;
    }
    // A backup covers all spaces, and so does its list of erased texts.
    context.global.space = None;
    // `--stale` applies only if no node is up to date.
    let allows_stale = std::mem::take(&mut context.global.stale);
    let client = context.client()?.with_stall_timeout(args.patience());
    let download = Download::begin(&file)?;
    let receiving = async {
        let client = client.without_outdated().await?.unwrap_or(client);
        let source = SnapshotSource::choose(context, &client, allows_stale).await?;
        let receiver = BackupReceiver {
            client: &client,
            source: &source,
            file: &file,
            program: &args.through,
            patience: args.patience(),
            wants_drafts: args.drafts,
        };
        let received = receiver.receive(context, download).await?;
        Ok((source, received))
    };
    let (source, ReceivedBackup { content, parts }) = unless_stopped(receiving, "nothing was saved").await?;

    let unreadable = Failure::context(format!("cannot read {}", file.display()));
    let origin = BackupOrigin {
        cluster_id: source.status.cluster_id,
        incarnation: source.status.incarnation,
        stale: source.is_stale,
        bytes: fs::metadata(&file).map_err(unreadable)?.len(),
    };
    if args.into.is_some() && BackupOrigin::read(&file).is_none() {
        origin.write(&file)?;
    }
    // Even an incomplete backup is worth more on another machine.
    let uploading = upload_all(context, args, &file, source.status.cluster_id);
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
    for note in conclude(&source, args, &file, &origin).await? {
        context.console.note(note);
    }
    let files = files::of_backup(&file, origin.cluster_id).map_err(Failure::context("cannot look for the lists"))?;
    let lists = files.into_iter().filter(|it| it.is_shared).map(|it| it.path).collect();
    let saved = SavedSnapshot { content, stale: origin.stale, lists, uploaded };
    show(context, &file, &origin, saved, &args.through)
}

/// Reports a complete backup and removes old ones, unless it is stale. Returns what to tell the user about it.
async fn conclude(
    source: &SnapshotSource,
    args: &SaveArgs,
    file: &Path,
    origin: &BackupOrigin,
) -> Result<Vec<String>, Failure> {
    if source.is_stale {
        return Ok(vec![format!(
            "warning: no leader has confirmed the state of {}, so this snapshot may lack acknowledged writes. It \
             does not count as a backup, and no older one was removed.",
            source.endpoint
        )]);
    }
    let mut notes = Vec::new();
    if let Err(error) = source.report_saved().await {
        notes.push(format!("warning: the backup is saved, but the node's metrics do not show it: {error}"));
    }
    if args.into.is_some() {
        notes.extend(rotate(file, origin, args.keep)?);
    }
    Ok(notes)
}

/// Uploads the files of a backup, if the user has asked for it. Returns their names.
async fn upload_all(
    context: &mut Context<'_>,
    args: &SaveArgs,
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
        let uploading = command.upload(&mut context.console, &file.path, args.patience());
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
