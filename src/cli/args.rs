//! The commands of `aegis`.

use clap::{CommandFactory as _, Parser, Subcommand};

use crate::connection::context::{Context, Global, GlobalOption};
use crate::drafts::{comment, draft, shared};
use crate::terminal::failure::{EXIT_CODES, Failure};
use crate::terminal::runtime::{block_on, block_on_reader};
use crate::{
    analyser, analysis, auditor::audit, auditor::checkpoint, auditor::mirror, auditor::verify,
    author::policy, author::proposals, author::propose, gate, mcp, operator::agent,
    operator::autopilot, operator::cluster, operator::committee, operator::config_check,
    operator::doctor, operator::enrolment, operator::init, operator::notify, operator::restore,
    operator::serve, operator::snapshot, operator::space, operator::status, operator::token,
    signing::seal, signing::signer, tools::bench, tools::completions, tools::count, tools::demo,
    tools::dev, tools::import, tools::keygen, ui, voter::acts, voter::advice, voter::approvals,
    voter::ballot, voter::results, voter::search, voter::vote,
};

/// A decision ledger: proposals, signed votes and results that nobody can silently change, skew or lose
#[derive(Debug, Parser)]
#[command(name = "aegis", version, after_help = EXIT_CODES, max_term_width = 100)]
pub(crate) struct Args {
    #[command(flatten)]
    pub(crate) global: Global,
    #[command(subcommand)]
    pub(crate) command: CliCommand,
}

#[derive(Debug, Subcommand)]
pub(crate) enum CliCommand {
    /// Create the files of a new cluster, or of another node
    Init(init::InitArgs),
    /// Run a node
    Serve(serve::ServeArgs),
    /// Make a node's keys on its machine, and take its other files
    #[command(subcommand)]
    Folder(crate::operator::folder::FolderCommand),
    /// Run a test cluster in one process, with temporary data
    Dev(dev::DevArgs),
    /// Start four nodes here, replay real votes and certify the results
    Demo(demo::DemoArgs),
    /// Create a private key, or show its public key
    Keygen(keygen::KeygenArgs),
    /// Register, list and remove agents: people, services and AI agents
    #[command(subcommand)]
    Agent(agent::AgentCommand),
    /// Invite people, or let them join with OpenID Connect
    #[command(subcommand)]
    Registrar(enrolment::RegistrarCommand),
    /// Join a cluster to which you are invited
    Join(enrolment::JoinArgs),
    /// Let a group vote as one body in another space or cluster
    #[command(subcommand)]
    Federation(crate::federation::FederationCommand),
    /// Manage spaces, each with its own members and proposals
    #[command(subcommand)]
    Space(space::SpaceCommand),
    /// Issue, list and revoke API tokens
    #[command(subcommand)]
    Token(token::TokenCommand),
    /// Create a proposal
    Propose(Box<propose::ProposeArgs>),
    /// Write a proposal together with others
    Draft(Box<draft::DraftArgs>),
    /// Read and write comments on a proposal
    Comment(comment::CommentArgs),
    /// Share counters, sets and registers between agents
    Shared(shared::SharedArgs),
    /// Sign and send your vote
    Vote(vote::VoteArgs),
    /// Check an encrypted ballot, and find it on every node
    #[command(subcommand)]
    Ballot(ballot::BallotCommand),
    /// Run a command only after named people or agents approve it
    Gate(gate::GateArgs),
    /// Get an SSH certificate, a signature or a payment, if approved
    Seal(Box<seal::SealArgs>),
    /// Manage the keys with which the committee signs for other programs
    #[command(subcommand)]
    Signer(Box<signer::SignerCommand>),
    /// Let a language model propose, vote and ask for approvals (MCP)
    Mcp(mcp::McpArgs),
    /// Send mail, chat messages and webhooks about votes and approvals
    #[command(subcommand)]
    Notify(notify::NotifyCommand),
    /// List the requests that wait for your approval, and answer them
    Approvals(approvals::ApprovalsArgs),
    /// Vote in a browser on this machine, with your key file
    Ui(ui::UiArgs),
    /// Show the results of proposals
    Results(results::ResultsArgs),
    /// Show changes, warnings, precedents and forecasts for a proposal
    Advice(advice::AdviceArgs),
    /// Search titles, texts, reasons and agents
    Search(search::SearchArgs),
    /// List, open and cancel proposals; download their certificates
    Proposals(proposals::ProposalsArgs),
    /// Verify the result of a vote offline
    Verify(verify::VerifyArgs),
    /// Delegate your vote, appeal against a decision, and more
    Act(acts::ActArgs),
    /// Show the rules that decide proposals
    #[command(subcommand)]
    Policy(policy::PolicyCommand),
    /// Show who takes part, who votes alike, and unusual votes
    Analysis(analysis::AnalysisArgs),
    /// Let a language model report suspicious reasons of voters
    Analyser(analyser::AnalyserArgs),
    /// Count the ballots of an election file, without a cluster
    Count(count::CountArgs),
    /// Count an election file in a cluster, as a real vote
    #[command(subcommand)]
    Import(import::ImportCommand),
    /// Show the state of the cluster and its nodes
    Status(status::StatusArgs),
    /// Look at every node, and say what is wrong and how to fix it
    Doctor(doctor::DoctorArgs),
    /// Show which voting nodes are dead, and which standbys replace them
    Autopilot,
    /// Add and remove nodes, and change the leader
    #[command(subcommand)]
    Cluster(cluster::ClusterCommand),
    /// Show and change the committee that certifies decisions
    #[command(subcommand)]
    Committee(committee::CommitteeCommand),
    /// Download the latest signed checkpoint of the transparency log
    Checkpoint(checkpoint::CheckpointArgs),
    /// Copy, recount and serve the public decisions of a cluster
    Mirror(mirror::MirrorArgs),
    /// Return a stopped cluster to a backup
    Restore(restore::RestoreArgs),
    /// Save, check and restore snapshots
    #[command(subcommand)]
    Snapshot(snapshot::SnapshotCommand),
    /// Verify and export the audit log
    #[command(subcommand)]
    Audit(audit::AuditCommand),
    /// Check a node's configuration file
    #[command(subcommand)]
    Config(config_check::ConfigCommand),
    /// Print a shell completion script
    Completions(completions::CompletionsArgs),
    /// Measure how many signed votes per second a cluster handles
    Bench(bench::BenchArgs),
}

impl CliCommand {
    pub(crate) const fn ignored_options(&self) -> &'static [GlobalOption] {
        use GlobalOption::{Endpoint, Space, Stale, TokenFile};
        match self {
            Self::Serve(_)
            | Self::Folder(_)
            | Self::Dev(_)
            | Self::Demo(_)
            | Self::Keygen(_)
            | Self::Verify(_)
            | Self::Count(_)
            | Self::Config(_)
            | Self::Completions(_) => &GlobalOption::ALL,
            Self::Mirror(_) => &[Endpoint, TokenFile, Space, Stale],
            // These work on the whole cluster.
            Self::Init(_)
            | Self::Restore(_)
            | Self::Status(_)
            | Self::Doctor(_)
            | Self::Autopilot
            | Self::Cluster(_)
            | Self::Committee(_)
            | Self::Checkpoint(_)
            | Self::Snapshot(_)
            | Self::Audit(_) => &[Space],
            Self::Agent(_)
            | Self::Registrar(_)
            | Self::Join(_)
            | Self::Federation(_)
            | Self::Space(_)
            | Self::Token(_)
            | Self::Propose(_)
            | Self::Draft(_)
            | Self::Comment(_)
            | Self::Shared(_)
            | Self::Vote(_)
            | Self::Ballot(_)
            | Self::Gate(_)
            | Self::Seal(_)
            | Self::Signer(_)
            | Self::Mcp(_)
            | Self::Notify(_)
            | Self::Approvals(_)
            | Self::Ui(_)
            | Self::Results(_)
            | Self::Advice(_)
            | Self::Search(_)
            | Self::Proposals(_)
            | Self::Act(_)
            | Self::Policy(_)
            | Self::Analysis(_)
            | Self::Analyser(_)
            | Self::Import(_)
            | Self::Bench(_) => &[],
        }
    }

    pub(crate) fn run(self, context: &mut Context<'_>) -> Result<(), Failure> {
        match self {
            Self::Init(args) => init::run(context, &args),
            Self::Serve(args) => serve::run(context, &args),
            Self::Folder(command) => crate::operator::folder::run(context, &command),
            Self::Dev(args) => dev::run(context, args),
            Self::Keygen(args) => keygen::run(context, &args),
            Self::Verify(args) => verify::run(context, &args),
            Self::Restore(args) => restore::run(context, &args),
            Self::Config(command) => config_check::run(context, &command),
            Self::Count(args) => count::run(context, &args),
            Self::Completions(args) => completions::run(context, &args, Args::command()),
            Self::Demo(args) => block_on(demo::run(context, &args)),
            Self::Agent(command) => block_on(agent::run(context, &command)),
            Self::Registrar(command) => block_on(enrolment::run(context, &command)),
            Self::Join(args) => block_on(enrolment::join(context, &args)),
            Self::Federation(command) => block_on(crate::federation::run(context, &command)),
            Self::Space(command) => block_on(space::run(context, &command)),
            Self::Token(command) => block_on(token::run(context, &command)),
            Self::Propose(args) => block_on(propose::run(context, *args)),
            Self::Draft(args) => block_on(draft::run(context, &args)),
            Self::Comment(args) => block_on(comment::run(context, &args)),
            Self::Shared(args) => block_on(shared::run(context, &args)),
            Self::Vote(args) => block_on(vote::run(context, args)),
            Self::Ballot(command) => block_on(ballot::run(context, &command)),
            Self::Gate(args) => block_on(gate::run(context, args)),
            Self::Seal(args) => block_on(seal::run(context, &args)),
            Self::Signer(command) => block_on(signer::run(context, &command)),
            Self::Mcp(args) => block_on_reader(mcp::run(context, &args)),
            Self::Notify(command) => block_on(notify::run(context, &command)),
            Self::Approvals(args) => block_on(approvals::run(context, &args)),
            Self::Ui(args) => block_on(ui::run(context, &args)),
            Self::Results(args) => block_on(results::run(context, &args)),
            Self::Advice(args) => block_on(advice::run(context, &args)),
            Self::Search(args) => block_on(search::run(context, &args)),
            Self::Proposals(args) => block_on(proposals::run(context, &args)),
            Self::Act(args) => block_on(acts::run(context, &args)),
            Self::Policy(command) => block_on(policy::run(context, &command)),
            Self::Analysis(args) => block_on(analysis::run(context, &args)),
            Self::Analyser(args) => block_on(analyser::run(context, &args)),
            Self::Import(command) => block_on(import::run(context, &command)),
            Self::Status(args) => block_on(status::run(context, &args)),
            Self::Doctor(args) => block_on(doctor::run(context, &args)),
            Self::Autopilot => block_on(autopilot::run(context)),
            Self::Cluster(cluster::ClusterCommand::Replace(args)) if args.through.is_some() => {
                init::successor::run(context, args)
            }
            Self::Cluster(command) => block_on(cluster::run(context, &command)),
            Self::Committee(command) => block_on(committee::run(context, &command)),
            Self::Checkpoint(args) => block_on(checkpoint::run(context, &args)),
            Self::Mirror(args) => block_on(mirror::run(context, args)),
            Self::Snapshot(command) => block_on(snapshot::run(context, &command)),
            Self::Audit(command) => block_on(audit::run(context, &command)),
            Self::Bench(args) => block_on(bench::run(context, &args)),
        }
    }
}
