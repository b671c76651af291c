//! `aegis cluster config`: checks configuration files.

use std::path::PathBuf;

use clap::Subcommand;
use serde_json::json;

use crate::connection::context::Context;
use crate::connection::node_files::check_config;
use crate::terminal::failure::Failure;

#[derive(Debug, Subcommand)]
pub(crate) enum ConfigCommand {
    /// Check a node's configuration file, with the environment variables that override it
    Check {
        /// The configuration file
        file: PathBuf,
    },
}

pub(crate) fn run(context: &mut Context<'_>, command: &ConfigCommand) -> Result<(), Failure> {
    let ConfigCommand::Check { file } = command;
    check_config(file)?;
    context
        .console
        .show(&json!({"file": file.to_string_lossy(), "valid": true}), format_args!("{} is valid", file.display()))
}
