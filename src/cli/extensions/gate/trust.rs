//! The options with which the receipt of an approval is verified.

use crate::terminal::options::SharedOption as _;
use std::path::PathBuf;

use aegis_gate::TrustedFiles;
use clap::Args;

/// Options for verifying the receipt of an approval.
#[derive(Clone, Debug, Args)]
pub(crate) struct TrustArgs {
    /// The cluster's genesis document, from someone you trust. It is needed to verify that an approval is genuine
    #[arg(genesis())]
    genesis: Option<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    accept_founding: Vec<PathBuf>,
    /// Accept approvals from a cluster without a committee, whose nodes could forge them
    #[arg(long, hide_short_help = true)]
    accept_uncertified: bool,
}

impl TrustArgs {
    pub(crate) fn files(&self) -> TrustedFiles {
        TrustedFiles {
            genesis: self.genesis.clone(),
            foundings: self.accept_founding.clone(),
            accepts_uncertified: self.accept_uncertified,
        }
    }
}

#[derive(Clone, Debug, Args)]
pub(crate) struct NodeArgs {
    /// Go on although too few nodes are named to rule out that a dishonest one lets an approval be used twice
    #[arg(long, env = "AEGIS_ACCEPT_FEWER_NODES", hide_short_help = true)]
    pub(crate) accept_fewer_nodes: bool,
}
