//! `aegis folder`: the node's half of `aegis init --through`.

use std::io;
use std::path::PathBuf;

use aegis_node::folder::NodeFolder;
use clap::{Args, Subcommand};
use serde_json::json;

use crate::connection::context::Context;
use crate::terminal::failure::Failure;

#[derive(Debug, Subcommand)]
pub(crate) enum FolderCommand {
    /// Make the node's keys, unless it has them, and print the public ones for `aegis init --node-keys`
    Keys(FolderArgs),
    /// Take the files that `aegis init` has made for these keys, as a tar archive on standard input
    Take(FolderArgs),
}

#[derive(Debug, Args)]
pub(crate) struct FolderArgs {
    /// The node's folder
    #[arg(long, value_name = "DIR", env = "AEGIS_NODE_DIR", default_value = ".")]
    dir: PathBuf,
}

pub(crate) fn run(context: &mut Context<'_>, command: &FolderCommand) -> Result<(), Failure> {
    match command {
        FolderCommand::Keys(args) => {
            let keys = NodeFolder::at(&args.dir).keys().map_err(Failure::failed)?;
            context.console.deliver_json(&keys)
        }
        FolderCommand::Take(args) => {
            let id = NodeFolder::at(&args.dir)
                .take(io::stdin().lock())
                .map_err(Failure::failed)?;
            context
                .console
                .show(&json!({"id": id}), format_args!("Node {id} has its files."))
        }
    }
}
