//! `aegis snapshot`: makes backups, checks them, and restores nodes from them.

mod files;
mod filter;
mod folder_status;
mod follow;
mod lists;
mod one_file;
mod output;
mod receiving;
mod rotation;
pub(super) mod save;
mod source;
mod upload;

use std::path::{Path, PathBuf};

use aegis_offline::{SnapshotSummary, snapshot_summary};
use clap::Subcommand;

use crate::connection::context::Context;
use crate::operator::restore::in_place;
use crate::terminal::failure::Failure;

#[derive(Debug, Subcommand)]
pub(crate) enum SnapshotCommand {
    /// Save a backup of a running cluster; needs a token for the role `operator`
    ///
    /// The backup has every write that was acknowledged before the command began. If no node has a leader, the command
    /// fails. With --stale, or if only one endpoint is named, it then warns and saves a node's own state.
    Save(save::SaveArgs),
    /// Keep saving every write within seconds, until Ctrl-C; needs a token for the role `operator`
    ///
    /// The command saves a full backup, and then the log in small files. `aegis restore` can return to any moment that they cover.
    Follow(follow::FollowArgs),
    /// Check every byte of a backup and show what it contains
    Status {
        /// The backup or snapshot, or a folder of backups
        file: PathBuf,
    },
    /// Create the nodes' data folders from a backup, on machines that `aegis restore` cannot reach
    Restore(in_place::InPlaceArgs),
}

pub(crate) async fn run(context: &mut Context<'_>, command: &SnapshotCommand) -> Result<(), Failure> {
    match command {
        SnapshotCommand::Save(args) => save::run(context, args).await,
        SnapshotCommand::Follow(args) => follow::run(context, args).await,
        SnapshotCommand::Status { file } if file.is_dir() => folder_status::run(context, file),
        SnapshotCommand::Status { file } => {
            let summary = context.console.counting("checking:", |progress| snapshot_summary(file, progress))?;
            show(context, file, &summary)
        }
        SnapshotCommand::Restore(args) => in_place::run(context, args).await,
    }
}

fn show(context: &mut Context<'_>, file: &Path, summary: &SnapshotSummary) -> Result<(), Failure> {
    context.console.show(summary, render(file, summary))
}

fn render(file: &Path, summary: &SnapshotSummary) -> String {
    let mut lines = vec![
        format!("file         {}", file.display()),
        format!("cluster      {}", summary.cluster_id),
        format!("incarnation  {}", summary.incarnation),
        format!("index        {}", summary.index),
        format!("bytes        {}", summary.bytes),
        format!("digest       {}", summary.digest),
        format!("last write   {}", summary.last_write_at),
    ];
    lines.extend(summary.backup.map(|head| {
        let doubt = if head.stale { ", without a leader" } else { "" };
        format!("saved        {:.0}{doubt}", head.saved_at)
    }));
    lines.extend(summary.lacks.iter().map(|part| format!("LACKS        {}", part.name())));
    let records = summary.records.iter().filter(|(_, count)| **count > 0);
    lines.extend(records.map(|(kind, count)| format!("  {kind:<18} {count}")));
    let (voters, others): (Vec<_>, _) = summary.members.iter().partition(|member| member.voter);
    for (what, members) in [("voters", voters), ("others", others)] {
        let names: Vec<&str> = members.iter().map(|member| &*member.name).collect();
        if !names.is_empty() {
            lines.push(format!("{what:<12} {}", names.join(", ")));
        }
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use aegis_crypto::Digest;
    use aegis_offline::SavedMember;

    use super::*;

    #[test]
    fn a_summary_shows_index_counts_digest_and_size() {
        let summary = SnapshotSummary {
            cluster_id: Digest::ZERO,
            incarnation: 2,
            index: 7_001,
            bytes: 123_456,
            digest: Digest::of("x"),
            records: BTreeMap::from([("ballots".to_owned(), 6_960), ("appeals".to_owned(), 0)]),
            members: vec![SavedMember {
                id: 1,
                name: "node-1".to_owned(),
                voter: true,
                peer_address: String::new(),
                api_address: String::new(),
            }],
            seats: None,
            last_write_at: String::new(),
            backup: None,
            lacks: Vec::new(),
        };
        let text = render(Path::new("backup"), &summary);
        for shown in ["backup", "7001", "123456", "ballots            6960", "node-1"] {
            assert!(text.contains(shown), "{text}");
        }
        assert!(text.contains(&Digest::of("x").to_string()));
        assert!(!text.contains("appeals"), "{text}");
    }
}
