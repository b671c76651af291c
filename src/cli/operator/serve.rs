//! `aegis serve`: runs a node.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, Parser};

use crate::connection::context::Global;
use crate::connection::node_files::load_config;
use crate::terminal::failure::Failure;

#[derive(Debug, Args)]
pub(crate) struct ServeArgs {
    /// The node's configuration file
    #[arg(
        long,
        value_name = "FILE",
        env = "AEGIS_CONFIG",
        default_value = "node.toml"
    )]
    config: PathBuf,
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

pub(crate) fn run(args: &ServeArgs) -> Result<(), Failure> {
    aegis_node::serve(load_config(&args.config)?, Box::new(|| {})).map_err(Failure::failed)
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
        for other in [
            "aegis",
            "aegis doctor --config a",
            "aegis serve --help",
            "aegis serve a",
        ] {
            assert_eq!(config(other), None, "{other}");
        }
    }
}
