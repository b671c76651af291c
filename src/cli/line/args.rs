//! The commands of `aegis`.

use clap::{CommandFactory as _, Parser, Subcommand};

use super::nouns::{
    AuditVerb, ClusterVerb, DelegationVerb, ElectionVerb, ErasureVerb, MeetingVerb, ProposalNoun, SignerVerb,
};
use crate::auditor::{audit, checkpoint, verify};
use crate::author::{policy, propose};
use crate::connection::context::{Context, Global, GlobalOption};
use crate::extensions::drafts::{draft, shared};
use crate::extensions::elections::{count, import};
use crate::extensions::signing::{seal, signer};
use crate::extensions::{analysis, bench, gate, mcp, mirror, notify, panel, registrar, relay, web};
use crate::operator::{agent, committee, doctor, init, restore, serve, snapshot, space, status, token};
use crate::services::{follow, parameter};
use crate::terminal::failure::{EXIT_CODES, Failure};
use crate::terminal::runtime::{block_on, block_on_reader};
use crate::tools::{completions, demo, dev, keygen};
use crate::voter::acts::{self, TypedAct, erasures};
use crate::voter::{approvals, meetings, results, search, vote};

/// A ledger of decisions that nobody can silently change, skew or lose
#[derive(Debug, Parser)]
#[command(name = "aegis", version, after_help = EXIT_CODES, max_term_width = 100)]
pub(crate) struct Args {
    #[command(flatten)]
    pub(crate) global: Global,
    #[command(subcommand)]
    pub(crate) command: CliCommand,
}

impl Args {
    pub(crate) fn with_acts() -> clap::Command {
        TypedAct::add_commands(Self::command())
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum CliCommand {
    /// Create the files of a new cluster, or of another node
    Init(init::InitArgs),
    /// Run a node
    Serve(serve::ServeArgs),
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
    Registrar(registrar::RegistrarCommand),
    /// Join a cluster to which you are invited
    Join(registrar::JoinArgs),
    /// Let a group vote as one body in another space or cluster
    #[command(subcommand)]
    Federation(relay::FederationCommand),
    /// Manage spaces, each with its own members and proposals
    #[command(subcommand)]
    Space(space::SpaceCommand),
    /// Create, list and revoke API tokens
    #[command(subcommand)]
    Token(token::TokenCommand),
    /// Create a proposal
    Propose(Box<propose::ProposeArgs>),
    /// Write a proposal together with others
    Draft(Box<draft::DraftArgs>),
    /// Share counters, sets and registers between agents
    Shared(shared::SharedArgs),
    /// Sign and send your vote
    Vote(vote::VoteArgs),
    /// Run a command only after named people or agents approve it
    Gate(gate::GateArgs),
    /// Have the committee sign SSH certificates, files and payments
    #[command(subcommand)]
    Signer(SignerVerb),
    /// Let a language model propose, vote and ask for approvals (MCP)
    Mcp(mcp::McpArgs),
    /// Send mail, chat messages and webhooks about votes and approvals
    #[command(subcommand)]
    Notify(notify::NotifyCommand),
    /// List and answer requests for approval, and set their rules
    Approval(approvals::ApprovalsArgs),
    /// Vote in a browser on this machine, with your key file
    Ui(web::UiArgs),
    /// Show the results of proposals
    Results(results::ResultsArgs),
    /// Search titles, texts, reasons and agents
    Search(search::SearchArgs),
    /// List, open and cancel proposals; download their certificates
    Proposal(ProposalNoun),
    /// Verify the result of a vote offline
    Verify(verify::VerifyArgs),
    /// Propose, read and watch values that only votes can set
    #[command(subcommand)]
    Parameter(parameter::ParameterCommand),
    /// Follow the final decisions of a space
    #[command(subcommand)]
    Verdict(follow::VerdictCommand),
    /// Show and change the rules that decide proposals
    #[command(subcommand)]
    Policy(policy::PolicyCommand),
    /// Let agents earn their voting power by being right
    #[command(subcommand)]
    Panel(panel::PanelCommand),
    /// Show who takes part, who votes alike, and unusual votes
    Analysis(analysis::AnalysisArgs),
    /// Show the state of the cluster and its nodes
    Status(status::StatusArgs),
    /// Look at every node, and say what is wrong and how to fix it
    Doctor(doctor::DoctorArgs),
    /// Add and remove nodes, and change the leader
    #[command(subcommand)]
    Cluster(ClusterVerb),
    /// Show and change the committee that certifies decisions
    #[command(subcommand)]
    Committee(committee::CommitteeCommand),
    /// Copy, recount and serve the public decisions of a cluster
    Mirror(mirror::MirrorArgs),
    /// Return a stopped cluster to a backup
    Restore(restore::RestoreArgs),
    /// Save and check backups
    #[command(subcommand)]
    Snapshot(snapshot::SnapshotCommand),
    /// Verify and export the audit log
    #[command(subcommand)]
    Audit(AuditVerb),
    /// Print a shell completion script
    Completions(completions::CompletionsArgs),
    /// Measure how many signed votes per second a cluster handles
    Bench(bench::BenchArgs),
    /// Let another agent vote for you
    #[command(subcommand)]
    Delegation(DelegationVerb),
    /// Plan, attend and chair meetings
    #[command(subcommand)]
    Meeting(MeetingVerb),
    /// Erase texts, and set how long texts and ballots are kept
    #[command(subcommand)]
    Erasure(ErasureVerb),
    /// Count the ballots of an election file
    #[command(subcommand)]
    Election(ElectionVerb),
    #[command(skip)]
    Act(TypedAct),
}

impl CliCommand {
    pub(crate) const fn ignored_options(&self) -> &'static [GlobalOption] {
        use GlobalOption::{CaFile, Endpoint, Space, Stale, Timeout, TokenFile};
        match self {
            Self::Serve(_)
            | Self::Dev(_)
            | Self::Demo(_)
            | Self::Keygen(_)
            | Self::Cluster(ClusterVerb::Folder(_) | ClusterVerb::Config(_))
            | Self::Election(ElectionVerb::Count(_))
            | Self::Panel(panel::PanelCommand::Measure(_))
            | Self::Completions(_) => &GlobalOption::ALL,
            Self::Verify(_) => &[Endpoint, TokenFile, CaFile, Stale, Timeout],
            Self::Mirror(_) => &[Endpoint, TokenFile, Space, Stale],
            // These work on the whole cluster.
            Self::Init(_)
            | Self::Restore(_)
            | Self::Status(_)
            | Self::Doctor(_)
            | Self::Cluster(_)
            | Self::Committee(_)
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
            | Self::Shared(_)
            | Self::Vote(_)
            | Self::Gate(_)
            | Self::Signer(_)
            | Self::Mcp(_)
            | Self::Notify(_)
            | Self::Approval(_)
            | Self::Ui(_)
            | Self::Results(_)
            | Self::Search(_)
            | Self::Proposal(_)
            | Self::Delegation(_)
            | Self::Erasure(_)
            | Self::Meeting(_)
            | Self::Election(_)
            | Self::Act(_)
            | Self::Policy(_)
            | Self::Parameter(_)
            | Self::Verdict(_)
            | Self::Panel(_)
            | Self::Analysis(_)
            | Self::Bench(_) => &[],
        }
    }

    pub(crate) fn run(self, context: &mut Context<'_>) -> Result<(), Failure> {
        match self {
            Self::Init(args) => init::run(context, &args),
            Self::Serve(args) => serve::run(context, &args),
            Self::Dev(args) => dev::run(context, args),
            Self::Keygen(args) => keygen::run(context, &args),
            Self::Verify(args) => verify::run(context, &args),
            Self::Restore(args) => restore::run(context, &args),
            Self::Completions(args) => completions::run(context, &args, Args::with_acts()),
            Self::Demo(args) => block_on(demo::run(context, &args)),
            Self::Agent(command) => block_on(agent::run(context, &command)),
            Self::Registrar(command) => block_on(registrar::run(context, &command)),
            Self::Join(args) => block_on(registrar::join(context, &args)),
            Self::Federation(command) => block_on(relay::run(context, &command)),
            Self::Space(command) => block_on(space::run(context, &command)),
            Self::Token(command) => block_on(token::run(context, &command)),
            Self::Propose(args) => block_on(propose::run(context, *args)),
            Self::Draft(args) => block_on(draft::run(context, &args)),
            Self::Shared(args) => block_on(shared::run(context, &args)),
            Self::Vote(args) => block_on(vote::run(context, args)),
            Self::Gate(args) => block_on(gate::run(context, args)),
            Self::Signer(SignerVerb::Request(args)) => block_on(seal::run(context, &args)),
            Self::Signer(SignerVerb::Other(command)) => block_on(signer::run(context, &command)),
            Self::Mcp(args) => block_on_reader(mcp::run(context, &args)),
            Self::Notify(command) => block_on(notify::run(context, &command)),
            Self::Approval(args) => block_on(approvals::run(context, &args)),
            Self::Ui(args) => block_on(web::run(context, &args)),
            Self::Results(args) => block_on(results::run(context, &args)),
            Self::Search(args) => block_on(search::run(context, &args)),
            Self::Proposal(noun) => noun.run(context),
            Self::Parameter(command) => block_on(parameter::run(context, command)),
            Self::Verdict(command) => block_on(follow::run(context, &command)),
            Self::Policy(command) => block_on(policy::run(context, &command)),
            Self::Panel(command) => command.run(context),
            Self::Analysis(args) => block_on(analysis::run(context, &args)),
            Self::Status(args) => block_on(status::run(context, &args)),
            Self::Doctor(args) => block_on(doctor::run(context, &args)),
            Self::Cluster(verb) => verb.run(context),
            Self::Committee(command) => block_on(committee::run(context, &command)),
            Self::Mirror(args) => block_on(mirror::run(context, args)),
            Self::Snapshot(command) => block_on(snapshot::run(context, &command)),
            Self::Election(ElectionVerb::Count(args)) => count::run(context, &args),
            Self::Election(ElectionVerb::Import(args)) => block_on(import::run(context, &args)),
            Self::Delegation(DelegationVerb::List { from }) => block_on(acts::delegations(context, from.as_ref())),
            Self::Erasure(ErasureVerb::List) => block_on(erasures::list(context)),
            Self::Erasure(ErasureVerb::Show { id }) => block_on(erasures::show(context, id)),
            Self::Meeting(MeetingVerb::List) => block_on(meetings::list(context)),
            Self::Act(act) => block_on(acts::run(context, &act)),
            Self::Audit(AuditVerb::Checkpoint(args)) => block_on(checkpoint::run(context, &args)),
            Self::Audit(AuditVerb::Other(command)) => block_on(audit::run(context, &command)),
            Self::Bench(args) => block_on(bench::run(context, &args)),
        }
    }
}
