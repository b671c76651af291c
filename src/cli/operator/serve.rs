//! `aegis serve`: runs a node.

use std::ffi::OsString;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use aegis_config::Config;
use aegis_files::secret;
use aegis_offline::folder::NodeFolder;
use clap::{Args, Parser};
use futures::future::OptionFuture;
use sd_notify::NotifyState;
use tokio::signal::unix::{SignalKind, signal};

use crate::connection::context::{Context, Global};
use crate::connection::node_files::load_config;
use crate::terminal::console::note_for_operator;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::runtime::block_on;
use crate::terminal::stop::StopSignals;

const POLL: Duration = Duration::from_millis(200);

#[derive(Debug, Args)]
pub(crate) struct ServeArgs {
    /// The node's configuration file
    #[arg(long, value_name = "FILE", env = "AEGIS_CONFIG", default_value = "node.toml")]
    config: PathBuf,
    /// Wait until the configuration exists, which `aegis init --through` or `aegis cluster folder take` puts there
    #[arg(long)]
    wait: bool,
    /// While the node waits, answer /livez at this address
    #[arg(long, value_name = "ADDRESS", requires = "wait", hide_short_help = true)]
    wait_listen: Option<SocketAddr>,
    /// Before a restore: if the node belongs to this incarnation, move its files but the seat's key to `abandoned-N`
    #[arg(long, value_name = "N", requires = "wait", hide_short_help = true)]
    abandon: Option<u64>,
}

/// The command line of a node. It has a parser of its own, because the one for all commands touches megabytes of code,
/// stack and heap, which would stay in the node's memory.
#[derive(Debug, Parser)]
pub(crate) struct ServeLine {
    #[command(flatten)]
    pub(crate) global: Global,
    #[command(flatten)]
    pub(crate) serve: ServeArgs,
}

impl ServeLine {
    /// Returns `None` for other commands, for mistakes and for `--help`, which are left to the parser for all commands.
    pub(crate) fn read(words: &[OsString]) -> Option<Self> {
        let [_program, line @ ..] = words else {
            return None;
        };
        (line.first()? == "serve").then(|| Self::try_parse_from(line).ok())?
    }
}

/// Returns false if the process is asked to stop first.
async fn wait_for_files(context: &mut Context<'_>, args: &ServeArgs) -> Result<bool, Failure> {
    Config::check_environment(&args.config).map_err(|error| Failure::new(Exit::Negative, error))?;
    let mut signals = StopSignals::new()?;
    let probes = OptionFuture::from(args.wait_listen.map(aegis_node::answer_probes))
        .await
        .transpose()
        .map_err(Failure::failed)?;
    let waits =
        format_args!("Waiting for {}. On the operator's machine, run `aegis init --through`.", args.config.display());
    context.console.note(waits);
    tell_systemd();
    let arrival = async {
        let unreadable = || Failure::context(format!("cannot read {}", args.config.display()));
        while !args.config.try_exists().map_err(unreadable())? {
            tokio::time::sleep(POLL).await;
        }
        Ok(true)
    };
    tokio::select! {
        arrived = arrival => arrived,
        () = signals.asked() => Ok(false),
        Some(()) = OptionFuture::from(probes) => Ok(false),
    }
}

/// Ends `systemctl start`. This does nothing unless systemd runs the node.
fn tell_systemd() {
    if let Err(error) = sd_notify::notify(&[NotifyState::Ready]) {
        note_for_operator(format!("cannot tell systemd that the node has started: {error}"));
    }
}

pub(crate) fn run(context: &mut Context<'_>, args: &ServeArgs) -> Result<(), Failure> {
    // A reload must not end a node that waits or starts. The handler stays installed when its listener is dropped.
    block_on(async { signal(SignalKind::hangup()).map(drop).map_err(Failure::context("cannot listen for signals")) })?;
    if args.wait
        && let Some(old) =
            NodeFolder::at(secret::parent(&args.config)).abandon(args.abandon).map_err(Failure::failed)?
    {
        context.console.note(format_args!("Moved the node's files to {}.", old.display()));
    }
    if args.wait && !args.config.exists() && !block_on(wait_for_files(context, args))? {
        return Ok(());
    }
    let config = load_config(&args.config).map_err(|failure| match args.config.try_exists() {
        Ok(false) => {
            failure.advise("`aegis init` creates the files of nodes, and `aegis dev` runs a test cluster without any")
        }
        _ => failure,
    })?;
    aegis_node::serve(config, aegis_fronts::routes, Box::new(tell_systemd)).map_err(Failure::failed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_valid_line_of_a_node_is_read() {
        let config = |line: &str| {
            let words: Vec<OsString> = line.split(' ').map(OsString::from).collect();
            ServeLine::read(&words).map(|line| line.serve.config)
        };
        assert_eq!(config("aegis serve --config a"), Some("a".into()));
        for other in ["aegis", "aegis doctor --config a", "aegis serve --help", "aegis serve a"] {
            assert_eq!(config(other), None, "{other}");
        }
    }
}
