//! Receives the parts of a backup, into one file.
//!
//! The drafts come first, so the snapshot has every proposal that they refer to. The lists come after the snapshot, so they name
//! the draft of every proposal in it. A failure of another part never costs the snapshot.

use std::path::Path;
use std::time::Duration;

use aegis_client::download::Download;
use aegis_client::{AnswerStream, Client};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_offline::{BackupPart, SnapshotSummary, snapshot_summary};
use serde::Serialize;

use super::filter::{self, FilteredFile, PieceSink as _, ReceivedStream};
use super::one_file::OneFile;
use super::source::SnapshotSource;
use super::{lists, output};
use crate::connection::cluster_settings::ClusterSettings;
use crate::connection::context::Context;
use crate::terminal::failure::Failure;

#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum SavedContent {
    Plain(Box<SnapshotSummary>),
    /// The file has the output of a program. The digest is that of the snapshot.
    Filtered {
        digest: Digest,
        index: u64,
    },
}

pub(super) struct ReceivedBackup {
    pub(super) content: SavedContent,
    /// The results of the other parts than the snapshot.
    pub(super) parts: Vec<(BackupPart, Result<(), Failure>)>,
}

pub(super) struct BackupReceiver<'a> {
    pub(super) client: &'a Client,
    pub(super) source: &'a SnapshotSource,
    pub(super) file: &'a Path,
    pub(super) program: &'a [String],
    pub(super) patience: Duration,
    pub(super) wants_drafts: bool,
}

impl BackupReceiver<'_> {
    pub(super) async fn receive(
        &self,
        context: &mut Context<'_>,
        download: Download,
    ) -> Result<ReceivedBackup, Failure> {
        let mut file = OneFile::new(FilteredFile::start(&download.file()?, self.program, self.patience)?, self.source);
        let mut parts = Vec::new();
        if let Some(stream) = self.request_drafts().await.transpose() {
            let count = context.console.byte_count("drafts");
            let added = file
                .add(BackupPart::Drafts, async |file| filter::receive(stream?, file, count).await?.digest.map(drop));
            parts.push((BackupPart::Drafts, added.await.map_err(unsaved)?));
        }
        let (stream, index) = self.source.request(context).await?;
        let count = context.console.byte_count("snapshot");
        let added = file.add(BackupPart::Snapshot, async |file| filter::receive(stream, file, count).await);
        let received = added.await.flatten().map_err(unsaved)?;
        for (part, text) in self.texts(context).await {
            let added = file.add(part, async |file| file.put(text?.as_bytes()).await);
            parts.push((part, added.await.map_err(unsaved)?));
        }
        file.finish().await.map_err(unsaved)?;
        let content = self.keep(context, download, received, index)?;
        Ok(ReceivedBackup { content, parts })
    }

    /// Checks the file with the snapshot, and gives it its name.
    fn keep(
        &self,
        context: &mut Context<'_>,
        download: Download,
        received: ReceivedStream,
        index: u64,
    ) -> Result<SavedContent, Failure> {
        let content = if self.program.is_empty() {
            SavedContent::Plain(Box::new(
                context
                    .console
                    .counting("checking the file:", |progress| snapshot_summary(download.path(), progress))?,
            ))
        } else {
            let digest = received.digest.map_err(unsaved)?;
            output::check(download.path(), received.bytes, self.program).map_err(unsaved)?;
            SavedContent::Filtered { digest, index }
        };
        // Only its owner may read a snapshot, since it contains the texts of all proposals.
        download.keep(secret::FILE_MODE)?;
        Ok(content)
    }

    async fn request_drafts(&self) -> Result<Option<AnswerStream>, Failure> {
        if !self.wants_drafts && !self.source.status.has_drafts {
            return Ok(None);
        }
        Ok(Some(self.source.request_drafts().await?))
    }

    /// Returns the small parts, and updates the shared lists.
    async fn texts(&self, context: &mut Context<'_>) -> [(BackupPart, Result<String, Failure>); 3] {
        let source = self.source;
        let settings = ClusterSettings::ask(&self.client.preferring(&source.endpoint), &source.status).await;
        if settings.nodes.is_empty() {
            context.console.warn("no node has reported its settings. Keep a node.toml with the backup.");
        }
        [
            (BackupPart::DeletedDrafts, lists::save_deletions(source, self.file).await),
            (BackupPart::ErasedTexts, lists::save_erasures(self.client, source, self.file).await),
            (
                BackupPart::Settings,
                serde_json::to_string_pretty(&settings).map(|text| text + "\n").map_err(Failure::failed),
            ),
        ]
    }
}

fn unsaved(failure: Failure) -> Failure {
    failure.noting("nothing was saved")
}
