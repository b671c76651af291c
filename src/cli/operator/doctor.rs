//! `aegis doctor`: looks at every node, and says what is wrong and how to fix it.

mod bundle;
mod cluster;
mod node;

use std::path::{Path, PathBuf};

use aegis_files::secret;
use clap::Args;
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::connection::context::Context;
use crate::terminal::failure::Failure;

#[derive(Debug, Args)]
pub(crate) struct DoctorArgs {
    /// Check a node that does not start or does not answer, by its configuration file; run this on the node's machine
    ///
    /// Reads the node's files, opens its data folder as a start does, and tries its ports. If the node runs, asks
    /// it for its alarms. Run it as the node's user.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Also write what was found to this file, for people who help you
    ///
    /// The file contains the state, the metrics, the settings and the last log lines of every node, as JSON. With
    /// --config, it contains the node's configuration and the end of its log file. It has no keys or tokens, but names of nodes and agents.
    #[arg(long, value_name = "FILE")]
    bundle: Option<PathBuf>,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &DoctorArgs) -> Result<(), Failure> {
    let (details, verdict) = match &args.config {
        Some(config) => node::examine(context, config).await?,
        None => cluster::examine(context, args.bundle.is_some()).await?,
    };
    if let Some(bundle) = &args.bundle {
        save(context, bundle, details)?;
    }
    verdict
}

fn save(context: &mut Context<'_>, path: &Path, mut report: Value) -> Result<(), Failure> {
    report["created_at"] = json!(Timestamp::now());
    report["version"] = json!(env!("CARGO_PKG_VERSION"));
    secret::create(path, &format!("{report:#}\n")).map_err(Failure::failed)?;
    context.console.note(format_args!("Wrote the report to {}.", path.display()));
    Ok(())
}
