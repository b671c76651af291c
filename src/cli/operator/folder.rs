//! `aegis cluster folder`: the node's half of the commands with `--through`.

use std::io;
use std::path::PathBuf;

use aegis_offline::back_up_folder;
use aegis_offline::folder::{ConfiguredNode, NodeFolder, genesis_of};
use clap::{Args, Subcommand};
use serde_json::json;

use crate::connection::context::Context;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Subcommand)]
pub(crate) enum FolderCommand {
    /// Make the node's keys, unless it has them, and print the public ones for `aegis init --node-keys`
    Keys(FolderArgs),
    /// Make another key for a seat in the committee, and print the public one
    ///
    /// The running node uses the key when the committee names it.
    SeatKey(FolderArgs),
    /// Take the files that `aegis init` has made for these keys, as a tar archive on standard input
    Take(FolderArgs),
    /// Print what the folder has, for `aegis restore`
    State(FolderArgs),
    /// Write a backup of the stopped node's data to standard output
    Backup {
        /// The log index of the data, from `aegis cluster folder state`
        index: u64,
        /// Include the writes that the data has only in its log
        #[arg(long)]
        with_log: bool,
        #[command(flatten)]
        folder: FolderArgs,
    },
    /// Move the stopped node's data aside, and take that of `aegis restore` as a tar archive on standard input
    TakeData(FolderArgs),
    /// Move all files of a stopped node aside, for `aegis cluster replace`
    Retire {
        /// The node's number; the files of another node stay
        id: u64,
        #[command(flatten)]
        folder: FolderArgs,
    },
}

#[derive(Debug, Args)]
pub(crate) struct FolderArgs {
    /// The node's folder
    #[arg(long, value_name = "DIR", env = "AEGIS_NODE_DIR", default_value = ".")]
    dir: PathBuf,
}

struct DeliveredBytes<'c>(&'c mut Console);

impl io::Write for DeliveredBytes<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let delivered = self.0.deliver_bytes(bytes).map(|()| bytes.len());
        delivered.map_err(|failure| io::Error::other(failure.to_string()))
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

pub(crate) fn run(context: &mut Context<'_>, command: &FolderCommand) -> Result<(), Failure> {
    match command {
        FolderCommand::Keys(args) => {
            let keys = NodeFolder::at(&args.dir).keys().map_err(Failure::failed)?;
            context.console.deliver_json(&keys)
        }
        FolderCommand::SeatKey(args) => {
            let key = NodeFolder::at(&args.dir).new_seat_key().map_err(Failure::failed)?;
            context.console.deliver_json(&key)
        }
        FolderCommand::Take(args) => {
            let id = NodeFolder::at(&args.dir).take(io::stdin().lock()).map_err(Failure::failed)?;
            context.console.show(&json!({"id": id}), format_args!("Node {id} has its files."))
        }
        FolderCommand::State(args) => {
            // Reading the data can take long, and the operator's command gives up a machine that sends nothing.
            context.console.deliver_bytes("\n")?;
            let state = NodeFolder::at(&args.dir).state().map_err(Failure::failed)?;
            context.console.deliver_json(&state)
        }
        FolderCommand::Backup { index, with_log, folder } => {
            let state = NodeFolder::at(&folder.dir).state().map_err(Failure::failed)?;
            let data = state.data.iter().find(|it| it.position.index == *index);
            let data =
                data.ok_or_else(|| Failure::say(Exit::NotFound, "the folder has no such data of a stopped node"))?;
            let genesis = genesis_of(&folder.dir, &data.dir, ConfiguredNode::load)
                .map_err(Failure::failed)?
                .filter(|_| *with_log);
            back_up_folder(&data.dir, genesis.as_ref(), DeliveredBytes(&mut context.console)).map_err(Failure::failed)
        }
        FolderCommand::TakeData(args) => {
            let replaced = NodeFolder::at(&args.dir).take_data(io::stdin().lock()).map_err(Failure::failed)?;
            context.console.show(&replaced, "The node has its new data.")
        }
        FolderCommand::Retire { id, folder } => {
            let moved = NodeFolder::at(&folder.dir).retire(*id).map_err(Failure::failed)?;
            context.console.show(&json!({"old_data": moved}), format_args!("Node {id} is not in this folder any more."))
        }
    }
}
