//! `aegis snapshot save`. It reports a new backup and removes old ones only after all files of the new one are checked,
//! on disk and uploaded.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::erasures;
use aegis_client::download::Download;
use aegis_client::{Client, ClientError};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_node::offline::{SnapshotSummary, erased_texts, snapshot_summary};
use clap::Args;
use serde::Serialize;

use super::rotation::{self, BackupOrigin};
use super::source::SnapshotSource;
use super::upload::{self, UploadCommand};
use super::{deletions, files, filter, output};
use crate::connection::cluster_settings::ClusterSettings;
use crate::connection::context::Context;
use crate::operator::backup_paths;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use crate::terminal::stop::unless_stopped;

#[derive(Debug, Args)]
pub(crate) struct SaveArgs {
    /// The file to create; an existing one is never overwritten
    #[arg(required_unless_present = "into")]
    file: Option<PathBuf>,
    /// A folder to create it in, named after the current time
    #[arg(long, value_name = "DIR", conflicts_with = "file")]
    into: Option<PathBuf>,
    /// How many backups of this cluster to keep in that folder; older ones are removed
    #[arg(long, value_name = "N", requires = "into", default_value_t = 14,
          value_parser = clap::value_parser!(u16).range(1..))]
    keep: u16,
    /// Create the file with drafts, comments and shared state, which ends with `.drafts`, even if the node has none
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

/// What is known about the content of a saved file.
#[derive(Serialize)]
#[serde(untagged)]
enum SavedContent {
    Plain(SnapshotSummary),
    /// The file has the output of a program. The digest is that of its input.
    Filtered {
        digest: Digest,
        index: u64,
    },
}

#[derive(Serialize)]
struct SavedSnapshot {
    #[serde(flatten)]
    content: SavedContent,
    stale: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    drafts_file: Option<PathBuf>,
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
    let mut download = Download::begin(&file)?;
    let receiving = async {
        let source = SnapshotSource::choose(context, &client, allows_stale).await?;
        // The drafts come first, so the snapshot has every proposal that they refer to.
        let drafts = match args.drafts || source.status.has_drafts {
            true => {
                // A script may have moved or removed an earlier snapshot of this name, and left its drafts.
                let download = Download::begin_replacing(&backup_paths::drafts_file(&file))?;
                receive_drafts(context, &source, download, args).await
            }
            false => Ok(None),
        };
        let content = receive(context, &source, &mut download, args).await?;
        Ok((source, content, drafts))
    };
    let (source, content, drafts) = unless_stopped(receiving, "nothing was saved").await?;
    // Only its owner may read a snapshot, since it contains the texts of all proposals.
    download.keep(secret::FILE_MODE)?;
    // A failure of the drafts is reported last, so that it never costs the backup of the ledger.
    let drafts_file = drafts.and_then(|drafts| {
        let Some(drafts) = drafts else {
            return Ok(None);
        };
        drafts.keep(secret::FILE_MODE)?;
        Ok(Some(backup_paths::drafts_file(&file)))
    });
    // The list comes after the snapshot, so it names the draft of every proposal in the snapshot.
    let listed = deletions::save(&source, &file).await;

    let unreadable = Failure::context(format!("cannot read {}", file.display()));
    let origin = BackupOrigin {
        cluster_id: source.status.cluster_id,
        incarnation: source.status.incarnation,
        stale: source.is_stale,
        bytes: fs::metadata(&file).map_err(unreadable)?.len(),
    };
    if args.into.is_some() {
        origin.write(&file)?;
    }
    let erasures = match source.is_stale {
        true => Ok(()),
        false => save_erasures(&client, source.status.cluster_id, &file).await,
    };
    let settings = save_settings(context, &client, &source, &file).await;
    // Even an incomplete backup is worth more on another machine.
    let uploading = upload_all(context, args, &file, source.status.cluster_id);
    let uploaded = unless_stopped(uploading, "the upload is incomplete").await;

    let incomplete = |failure: Failure, missing| {
        failure.noting(&format!(
            "the snapshot is saved as {}, but {missing}; it does not count as a backup, and no older one was removed",
            file.display()
        ))
    };
    let drafts_file = drafts_file.map_err(|it| incomplete(it, "the drafts are not"))?;
    listed.map_err(|it| incomplete(it, "the list of deleted drafts is not"))?;
    erasures.map_err(|it| incomplete(it, "the list of erased texts is not"))?;
    settings.map_err(|it| incomplete(it, "the nodes' settings are not"))?;
    let uploaded = uploaded.map_err(|it| incomplete(it, "not all files are uploaded"))?;
    for note in conclude(&source, args, &file, &origin).await? {
        context.console.note(note);
    }
    let saved = SavedSnapshot {
        content,
        stale: origin.stale,
        drafts_file,
        uploaded,
    };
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
        notes.push(format!(
            "warning: the backup is saved, but the node's metrics do not show it: {error}"
        ));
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

/// Downloads a snapshot into the hidden file of `download`, and checks it.
async fn receive(
    context: &mut Context<'_>,
    source: &SnapshotSource,
    download: &mut Download,
    args: &SaveArgs,
) -> Result<SavedContent, Failure> {
    let (program, patience) = (&args.through, args.patience());
    let (mut stream, index) = source.request(context).await?;
    let unsaved = |failure: Failure| failure.noting("nothing was saved");
    let mut count = context.console.byte_count("snapshot");
    let mut progress = |received| count.at(received);
    let filtered = if program.is_empty() {
        let received = download.receive(&mut stream, |bytes| {
            progress(bytes);
            Ok(())
        });
        received.await.map(|_| None)
    } else {
        let passed = filter::receive(&mut stream, program, download.file()?, patience, progress);
        passed.await.map(Some)
    };
    if count.finish() && filtered.is_ok() {
        context.console.note("checking the file");
    }
    Ok(match filtered.map_err(unsaved)? {
        None => SavedContent::Plain(snapshot_summary(download.path())?),
        Some((digest, bytes)) => {
            output::check(download.path(), bytes, program).map_err(unsaved)?;
            SavedContent::Filtered { digest, index }
        }
    })
}

/// Downloads the drafts that go with a snapshot, and checks them. Returns `None` if the node's version has none.
async fn receive_drafts(
    context: &mut Context<'_>,
    source: &SnapshotSource,
    download: Download,
    args: &SaveArgs,
) -> Result<Option<Download>, Failure> {
    let (program, patience) = (&args.through, args.patience());
    if let Some(mut stream) = source.request_drafts().await? {
        let mut count = context.console.byte_count("drafts");
        let progress = |received| count.at(received);
        if program.is_empty() {
            filter::receive_plain(&mut stream, download.file()?, progress).await?;
        } else {
            // Drafts are not compressed, so they may shrink to any length. They are kept only if the same program's
            // output for the snapshot passes its check.
            filter::receive(&mut stream, program, download.file()?, patience, progress).await?;
            output::check_drafts(download.path(), program)?;
        }
        count.finish();
        return Ok(Some(download));
    }
    context.console.note(format_args!(
        "warning: {} has an older version without drafts, so only the snapshot is saved",
        source.endpoint
    ));
    Ok(None)
}

/// Saves the roles and the settings of the nodes beside a snapshot.
async fn save_settings(
    context: &mut Context<'_>,
    client: &Client,
    source: &SnapshotSource,
    snapshot: &Path,
) -> Result<(), Failure> {
    let settings = ClusterSettings::ask(&client.preferring(&source.endpoint), &source.status).await;
    settings.write(&backup_paths::settings_file(snapshot))?;
    if settings.nodes.is_empty() {
        context.console.note(
            "warning: no node has reported its settings, which older versions do not. Keep a node.toml with the backup.",
        );
    }
    Ok(())
}

/// Saves the orders to erase texts beside a snapshot, if there are any.
async fn save_erasures(client: &Client, cluster: Digest, snapshot: &Path) -> Result<(), Failure> {
    let all = erasures::LIST.target().largest_pages();
    let orders = match client.fetch_all(&all).await {
        // An older node has no such orders.
        Err(ClientError::Refused(problem)) if problem.status == 404 => return Ok(()),
        orders => orders?,
    };
    if orders.is_empty() {
        return Ok(());
    }
    let lines: String = orders.iter().map(|order| format!("{order}\n")).collect();
    let list = snapshot.with_file_name(erased_texts(cluster));
    secret::replace(&list, &lines).map_err(Failure::failed)
}

/// Removes old backups, and returns what to tell the user about it.
fn rotate(new: &Path, origin: &BackupOrigin, keep: u16) -> Result<Vec<String>, Failure> {
    let folder = secret::parent(new).display();
    let failed = Failure::context(format!("cannot remove old snapshots in {folder}"));
    let rotated = rotation::rotate(new, origin, keep).map_err(failed)?;
    let removed = rotated.removed.iter();
    let removed = removed.map(|file| format!("removed {}", file.display()));
    let unknown = rotated.unknown.iter().map(|file| {
        format!(
            "kept {}, because its origin is unknown; remove it when you no longer need it",
            file.display()
        )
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
        SavedContent::Filtered { digest, index } => {
            (index, format!("{digest} (before {})", program.join(" ")))
        }
    };
    context.console.line(format_args!(
        "file         {}\ncluster      {}\nincarnation  {}\nindex        {index}\nbytes        {}\ndigest       {digest}",
        file.display(),
        origin.cluster_id,
        origin.incarnation,
        origin.bytes,
    ));
    if let Some(drafts) = saved.drafts_file {
        let line = format!("drafts       {}", drafts.display());
        context.console.line(line);
    }
    if !saved.uploaded.is_empty() {
        let line = format!("uploaded     {}", saved.uploaded.join(", "));
        context.console.line(line);
    }
    context.console.note(
        "Keep the snapshot together with a copy of the folder `operator`: `aegis restore` needs both.",
    );
    Ok(())
}
