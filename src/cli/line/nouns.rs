//! The nouns whose verbs come from several modules. The ledger's [acts](crate::voter::acts) add further verbs.

use aegis_ledger::{AgentId, ErasureNo};
use clap::{Args, Subcommand};

use crate::auditor::{audit, checkpoint};
use crate::author::{proposals, propose};
use crate::connection::context::Context;
use crate::extensions::drafts::comment;
use crate::extensions::elections::{count, import};
use crate::extensions::signing::{seal, signer};
use crate::operator::{autopilot, cluster, config_check, doctor, folder, init, status};
use crate::terminal::failure::Failure;
use crate::terminal::runtime::block_on;
use crate::voter::{advice, ballot};

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true)]
pub(crate) struct ProposalNoun {
    #[command(subcommand)]
    verb: Option<ProposalVerb>,
    #[command(flatten)]
    list: proposals::ProposalListArgs,
}

#[derive(Debug, Subcommand)]
enum ProposalVerb {
    /// Create a proposal, like `aegis propose`
    Create(Box<propose::ProposeArgs>),
    #[command(flatten)]
    Other(proposals::ProposalsCommand),
    /// Show changes, warnings, precedents and forecasts
    Advice(advice::AdviceArgs),
    /// Read and write comments
    Comment(comment::CommentArgs),
    /// Check an encrypted ballot, and find it on every node
    #[command(subcommand)]
    Ballot(ballot::BallotCommand),
}

impl ProposalNoun {
    pub(super) fn run(self, context: &mut Context<'_>) -> Result<(), Failure> {
        let list = ProposalVerb::Other(proposals::ProposalsCommand::List(self.list));
        match self.verb.unwrap_or(list) {
            ProposalVerb::Create(args) => block_on(propose::run(context, *args)),
            ProposalVerb::Other(command) => block_on(proposals::run(context, &command)),
            ProposalVerb::Advice(args) => block_on(advice::run(context, &args)),
            ProposalVerb::Comment(args) => block_on(comment::run(context, &args)),
            ProposalVerb::Ballot(command) => block_on(ballot::run(context, &command)),
        }
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum ClusterVerb {
    /// Show the state of the nodes, like `aegis status`
    Status(status::StatusArgs),
    /// Say what is wrong, like `aegis doctor`
    Doctor(doctor::DoctorArgs),
    #[command(flatten)]
    Other(cluster::ClusterCommand),
    /// Show which voting nodes are dead, and which standbys replace them
    Autopilot,
    /// Check a node's configuration file
    #[command(subcommand)]
    Config(config_check::ConfigCommand),
    /// Make a node's keys on its machine, and take its other files
    #[command(subcommand)]
    Folder(folder::FolderCommand),
}

impl ClusterVerb {
    pub(super) fn run(self, context: &mut Context<'_>) -> Result<(), Failure> {
        match self {
            Self::Status(args) => block_on(status::run(context, &args)),
            Self::Doctor(args) => block_on(doctor::run(context, &args)),
            Self::Other(cluster::ClusterCommand::Replace(args)) if args.through.is_some() => {
                init::successor::run(context, args)
            }
            Self::Other(command) => block_on(cluster::run(context, &command)),
            Self::Autopilot => block_on(autopilot::run(context)),
            Self::Config(command) => config_check::run(context, &command),
            Self::Folder(command) => folder::run(context, &command),
        }
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum AuditVerb {
    #[command(flatten)]
    Other(audit::AuditCommand),
    /// Download the latest signed checkpoint of the transparency log
    Checkpoint(checkpoint::CheckpointArgs),
}

#[derive(Debug, Subcommand)]
pub(crate) enum SignerVerb {
    #[command(flatten)]
    Other(Box<signer::SignerCommand>),
    /// Get an SSH certificate, a signature or a payment, if approved
    Request(Box<seal::SealArgs>),
}

#[derive(Debug, Subcommand)]
pub(crate) enum ElectionVerb {
    /// Count the ballots of an election file, without a cluster
    Count(count::CountArgs),
    /// Count an election file in a cluster, as one proposal with its ballots
    Import(import::ImportArgs),
}

#[derive(Debug, Subcommand)]
pub(crate) enum DelegationVerb {
    /// List the delegations that are in force
    List {
        /// List only the delegations of this agent
        #[arg(long, value_name = "ID")]
        from: Option<AgentId>,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum ErasureVerb {
    /// List the orders to erase texts
    List,
    /// Show an order, and which nodes have carried it out
    Show {
        /// The order, like erasure_12
        id: ErasureNo,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum MeetingVerb {
    /// List the meetings of a space, the latest first
    List,
}
