//! `aegis cluster folder`: the node's half of the commands with `--through`.

use std::env;
use std::io::{self, BufRead as _};
use std::path::PathBuf;

use aegis_offline::folder::{ConfiguredNode, NodeFolder, genesis_of};
use aegis_offline::{StoredData, back_up_folder, export_log};
use clap::{Args, Subcommand};
use serde_json::json;

use crate::connection::context::Context;
use crate::operator::machines::signs::{give_signs_of_life, is_operator_folder};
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
    /// Write the committed entries in the stopped node's log to standard output, for `aegis restore --until`
    Log {
        /// The log index of the data, from `aegis cluster folder state`
        index: u64,
        /// The index after which the entries begin
        after: u64,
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

impl FolderArgs {
    fn open(&self) -> Result<NodeFolder, Failure> {
        if is_operator_folder(&self.dir) {
            return Err(Failure::say(
                Exit::Usage,
                "--through has run this in your current folder, and not in the node's",
            )
            .advise(r"write \&\& in place of &&, so that the node's machine reads it"));
        }
        Ok(NodeFolder::at(&self.dir))
    }

    fn data(&self, index: u64) -> Result<StoredData, Failure> {
        let all = self.open()?.state().map_err(Failure::failed)?.data;
        let data = all.into_iter().find(|it| it.position.index == index);
        data.ok_or_else(|| Failure::say(Exit::NotFound, "the folder has no such data of a stopped node"))
    }
}

fn archive() -> Result<io::StdinLock<'static>, Failure> {
    let mut input = io::stdin().lock();
    if input.fill_buf().map_err(Failure::context("cannot read standard input"))?.is_empty() {
        return Err(Failure::say(Exit::Usage, "standard input is empty")
            .advise("--through must pass it on: remove -n from ssh, or add -i to kubectl exec and docker exec"));
    }
    Ok(input)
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
    // Only `--through` spells the command in this way.
    if env::args_os().nth(1).is_some_and(|word| word == "folder") {
        give_signs_of_life();
    }
    match command {
        FolderCommand::Keys(args) => {
            let keys = args.open()?.keys().map_err(Failure::failed)?;
            context.console.deliver_json(&keys)
        }
        FolderCommand::SeatKey(args) => {
            let key = args.open()?.new_seat_key().map_err(Failure::failed)?;
            context.console.deliver_json(&key)
        }
        FolderCommand::Take(args) => {
            let id = args.open()?.take(archive()?).map_err(Failure::failed)?;
            context.console.show(&json!({"id": id}), format_args!("Node {id} has its files."))
        }
        FolderCommand::State(args) => {
            let state = args.open()?.state().map_err(Failure::failed)?;
            context.console.deliver_json(&state)
        }
        FolderCommand::Backup { index, with_log, folder } => {
            let data = folder.data(*index)?;
            let genesis = genesis_of(&folder.dir, &data.dir, ConfiguredNode::load)
                .map_err(Failure::failed)?
                .filter(|_| *with_log);
            back_up_folder(&data.dir, genesis.as_ref(), DeliveredBytes(&mut context.console)).map_err(Failure::failed)
        }
        FolderCommand::Log { index, after, folder } => {
            export_log(&folder.data(*index)?.dir, *after, DeliveredBytes(&mut context.console)).map_err(Failure::failed)
        }
        FolderCommand::TakeData(args) => {
            let replaced = args.open()?.take_data(archive()?).map_err(Failure::failed)?;
            context.console.show(&replaced, "The node has its new data.")
        }
        FolderCommand::Retire { id, folder } => {
            let moved = folder.open()?.retire(*id).map_err(Failure::failed)?;
            context.console.show(&json!({"old_data": moved}), format_args!("Node {id} is not in this folder any more."))
        }
    }
}
