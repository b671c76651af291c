//! `aegis proposal`: lists proposals, moves them forward, and downloads their certificates.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::Time;
use aegis_answers::proposals::{self, Proposal};
use aegis_answers::results::CERTIFICATE;
use aegis_client::{AnswerStream, Client, certificate, download, home, verdict};
use aegis_crypto::Certificate;
use aegis_explain::meeting::title_of;
use aegis_explain::time::{left, local};
use aegis_explain::{ElectionOutcome, SECRET_VOTE};
use aegis_files::secret;
use aegis_language::Text;
use aegis_ledger::{AgentId, Statement, Status, Step};
use clap::{Args, Subcommand};
use jiff::Timestamp;
use serde_json::json;

use crate::auditor::post_quantum;
use crate::connection::context::Context;
use crate::connection::steps::StepArgs;
use crate::terminal::console::bar;
use crate::terminal::failure::Failure;
use crate::terminal::shell::quoted;
use crate::terminal::table::TextTable;
use crate::{auditor::verify, voter::show};

const BAR_CHARS: usize = 10;

#[derive(Debug, Subcommand)]
pub(crate) enum ProposalsCommand {
    /// List proposals (the default)
    List(ProposalListArgs),
    /// Show a proposal, who can vote, when voting ends, and how to vote
    Show {
        /// The proposal, like prop_17
        proposal: String,
        /// Also show whether this agent can vote, or why not
        #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
        agent: Option<AgentId>,
    },
    /// Open a draft for comments
    Review(StepArgs),
    /// Open voting on a draft
    Open(StepArgs),
    /// Cancel a proposal that is not decided yet
    Cancel(StepArgs),
    /// End voting now and count the votes, if the policy allows it
    Tally(StepArgs),
    /// Record that an approved proposal was carried out
    Execute(StepArgs),
    /// List the finished voting rounds of a proposal
    Rounds {
        /// The proposal, like prop_17
        proposal: String,
    },
    /// Download the proof that a proposal has ended for good, for `aegis verify --content`
    ///
    /// A proposal gets its verdict when no round, appeal or arbiter can change the outcome, and the policy's delay is over
    Verdict {
        /// The proposal, like prop_17
        proposal: String,
        #[command(flatten)]
        destination: Destination,
    },
    /// Download the certificate of a round, for `aegis verify`
    Certificate {
        /// The proposal, like prop_17
        proposal: String,
        #[command(flatten)]
        round: RoundArg,
        /// Include the proposal and the full result, so that `aegis verify` can show what was decided
        #[arg(long)]
        with_result: bool,
        /// Only if administrators have replaced the committee: the file from `aegis committee found`; repeat the option
        /// for each file
        #[arg(long, value_name = "FILE", requires = "with_result")]
        accept_founding: Vec<PathBuf>,
        #[command(flatten)]
        destination: Destination,
    },
    /// Download all that is needed to recount a decision offline
    Bundle {
        /// The proposal, like prop_17
        proposal: String,
        #[command(flatten)]
        round: RoundArg,
        #[command(flatten)]
        destination: Destination,
        /// Include the voters' reasons, except those that were erased
        #[arg(long)]
        justifications: bool,
        /// Include the signature with which the author has submitted the proposal
        #[arg(long)]
        author_signature: bool,
        /// Also write a quantum-safe proof next to the bundle, for `aegis verify --anchor`
        #[arg(long, requires = "out")]
        post_quantum: bool,
    },
}

/// The round of a proposal.
#[derive(Clone, Copy, Debug, Args)]
pub(crate) struct RoundArg {
    /// The voting round; by default the last one
    #[arg(long, value_name = "N")]
    round: Option<u32>,
}

/// Where to write a download, and whether to wait for it.
#[derive(Debug, Args)]
pub(crate) struct Destination {
    /// The file to create; by default standard output
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Wait until the committee has signed, for --timeout seconds at most
    #[arg(long)]
    wait: bool,
}

impl Destination {
    /// Waits until a decision is certified, if `--wait` is set.
    async fn await_certificate(&self, context: &Context<'_>, client: &Client, proposal: &str) -> Result<(), Failure> {
        if self.wait {
            let timeout = Duration::from_secs(context.global.timeout);
            certificate(client, proposal, timeout).await?;
        }
        Ok(())
    }
}

#[derive(Debug, Args)]
pub(crate) struct ProposalListArgs {
    /// Only proposals with this status; `active` stands for all that are not decided
    #[arg(long)]
    status: Option<String>,
    /// Only proposals whose voting ended with this outcome, like `approved`, whatever their status is now
    #[arg(long)]
    outcome: Option<String>,
    /// Only proposals of this type
    #[arg(long = "type", value_name = "TYPE")]
    kind: Option<String>,
    /// Only proposals by this author
    #[arg(long, value_name = "ID")]
    author: Option<String>,
    /// How many proposals to list at most, newest first
    #[arg(long, value_name = "N", default_value_t = 20)]
    limit: usize,
    /// Continue an earlier list, from its `next_cursor`
    #[arg(long)]
    cursor: Option<String>,
}

pub(crate) async fn run(context: &mut Context<'_>, command: &ProposalsCommand) -> Result<(), Failure> {
    let client = context.client()?;
    match command {
        ProposalsCommand::List(args) => list(context, &client, args).await,
        ProposalsCommand::Show { proposal, agent } => show::run(context, &client, proposal, agent.as_ref()).await,
        ProposalsCommand::Review(args) => args.take(context, &client, Step::Review).await,
        ProposalsCommand::Open(args) => args.take(context, &client, Step::Open).await,
        ProposalsCommand::Cancel(args) => args.take(context, &client, Step::Cancel).await,
        ProposalsCommand::Tally(args) => args.take(context, &client, Step::Tally).await,
        ProposalsCommand::Execute(args) => args.take(context, &client, Step::Execute).await,
        ProposalsCommand::Rounds { proposal } => rounds(context, &client, proposal).await,
        ProposalsCommand::Verdict { proposal, destination } => {
            let timeout = Duration::from_secs(if destination.wait { context.global.timeout } else { 0 });
            let file = verdict(&client, proposal, timeout).await?.body;
            save_bytes(context, &file, destination, |file| {
                format!("Wrote {file}. Check it offline:\n  aegis verify {file} --genesis GENESIS --content JSON")
            })
        }
        ProposalsCommand::Certificate { proposal, round, with_result, accept_founding, destination } => {
            destination.await_certificate(context, &client, proposal).await?;
            if *with_result {
                let bundle = client.bundle(proposal, round.round, false).await?;
                return save_decision_file(context, bundle, accept_founding, destination).await;
            }
            let target = CERTIFICATE.of(proposal).with_some("round", round.round);
            let stream = client.download(&target).await?;
            let hint =
                |file: &str| format!("Wrote {file}. Verify it offline:\n  aegis verify {file} --genesis GENESIS");
            save(context, stream, destination, hint).await
        }
        ProposalsCommand::Bundle { proposal, round, destination, justifications, author_signature, post_quantum } => {
            destination.await_certificate(context, &client, proposal).await?;
            if let Some(out) = destination.out.as_deref().filter(|_| *post_quantum) {
                let round = round.round;
                return save_with_proof(context, &client, proposal, round, (*justifications, *author_signature), out)
                    .await;
            }
            let stream = client.bundle_with(proposal, round.round, *justifications, *author_signature).await?;
            let hint = |file: &str| {
                format!("Wrote {file}. Recount the decision offline:\n  aegis verify --bundle {file} --genesis GENESIS")
            };
            save(context, stream, destination, hint).await
        }
    }
}

/// Downloads an answer unchanged, to a file or to standard output.
async fn save(
    context: &mut Context<'_>,
    mut stream: AnswerStream,
    destination: &Destination,
    hint: impl FnOnce(&str) -> String,
) -> Result<(), Failure> {
    let Some(out) = destination.out.as_deref() else {
        while let Some(piece) = stream.next().await? {
            context.console.deliver_bytes(&piece)?;
        }
        return Ok(());
    };
    let bytes = download::save(&mut stream, out).await?;
    tell_saved(context, out, bytes, hint)
}

/// Writes a bundle and its quantum-safe proof.
async fn save_with_proof(
    context: &mut Context<'_>,
    client: &Client,
    proposal: &str,
    round: Option<u32>,
    (justifications, author_signature): (bool, bool),
    out: &Path,
) -> Result<(), Failure> {
    let target = CERTIFICATE.of(proposal).with_some("round", round);
    let statement = stated_in(&client.fetch(&target).await?.body)?;
    let proof = post_quantum::proof(context, client, &statement).await?;
    let round = Some(statement.round);
    let mut stream = client.bundle_with(proposal, round, justifications, author_signature).await?;
    let bytes = download::save(&mut stream, out).await?;
    let proof_file = verify::proof_path(out);
    secret::create_public(&proof_file, proof.to_string().as_bytes()).map_err(Failure::failed)?;
    tell_saved(context, out, bytes, |file| {
        format!(
            "Wrote {file} and {}. Recount the decision offline:\n  aegis verify --bundle {file} --anchor ANCHOR",
            quoted(&proof_file.display().to_string())
        )
    })
}

/// Reads the statement of a certificate, without verifying it.
fn stated_in(envelope: &[u8]) -> Result<Statement, Failure> {
    let what = "the node's certificate";
    let certificate = Certificate::parse(envelope).map_err(Failure::context(what))?;
    Statement::parse(certificate.statement()).map_err(Failure::context(what))
}

/// Writes a certificate, together with the proposal's document and the full result.
///
/// Only the bundle has these texts for every closing. So the bundle is downloaded and its ballots are counted again,
/// before the texts are taken from it.
async fn save_decision_file(
    context: &mut Context<'_>,
    mut stream: AnswerStream,
    foundings: &[PathBuf],
    destination: &Destination,
) -> Result<(), Failure> {
    let folder = tempfile::tempdir().map_err(Failure::context("cannot make a folder"))?;
    let bundle = folder.path().join("bundle");
    download::save(&mut stream, &bundle).await?;
    let text = verify::decision_file(&mut context.console, &bundle, foundings)?.to_text();
    save_bytes(context, text.as_bytes(), destination, |file| {
        format!("Wrote {file}. Verify and read it offline:\n  aegis verify {file} --genesis GENESIS")
    })
}

fn save_bytes(
    context: &mut Context<'_>,
    bytes: &[u8],
    destination: &Destination,
    hint: impl FnOnce(&str) -> String,
) -> Result<(), Failure> {
    let Some(out) = destination.out.as_deref() else {
        return context.console.deliver_bytes(bytes);
    };
    secret::create_public(out, bytes).map_err(Failure::failed)?;
    tell_saved(context, out, u64::try_from(bytes.len()).unwrap_or(u64::MAX), hint)
}

/// Prints what the user can do with a file, or its length as JSON.
fn tell_saved(
    context: &mut Context<'_>,
    out: &Path,
    bytes: u64,
    hint: impl FnOnce(&str) -> String,
) -> Result<(), Failure> {
    context
        .console
        .show(&json!({"file": out.to_string_lossy(), "bytes": bytes}), hint(&quoted(&out.display().to_string())))
}

async fn list(context: &mut Context<'_>, client: &Client, args: &ProposalListArgs) -> Result<(), Failure> {
    let author = home::author(client, args.author.as_deref()).await?;
    let query = proposals::ProposalQuery {
        status: args.status.as_deref(),
        r#type: args.kind.as_deref(),
        author: author.as_deref(),
    };
    let list = query.target(args.limit).with_some("outcome", args.outcome.as_deref());
    let answer = client.read(&list.with_some("cursor", args.cursor.as_deref())).await?;
    if context.wants_json() {
        return context.console.json_answer(&answer.raw);
    }
    let page = answer.value;
    context.console.line(render(&page.proposals, Timestamp::now()));
    let secret = page.proposals.iter().filter(|proposal| proposal.state.secret);
    let secret: Vec<_> = secret.map(|proposal| proposal.proposal_id.to_string()).collect();
    if !secret.is_empty() {
        let ids = secret.join(", ");
        context.console.note(format_args!("the votes on {ids} are {SECRET_VOTE}"));
    }
    if let Some(cursor) = page.next_cursor {
        context.console.note(format_args!("there are more proposals; list them with --cursor {cursor}"));
    }
    Ok(())
}

async fn rounds(context: &mut Context<'_>, client: &Client, proposal: &str) -> Result<(), Failure> {
    let answer = client.rounds(proposal).await?;
    let mut table = TextTable::new(&[
        ">ROUND",
        "OUTCOME",
        ">CLOSING",
        ">FOR",
        ">AGAINST",
        ">ABSTAIN",
        "CLOSED",
        "CERTIFIED",
        "OMITTED BALLOTS OF",
    ]);
    for round in &answer.rounds {
        let voters: BTreeSet<_> = round.omitted.iter().map(|ballot| ballot.voter.as_str()).collect();
        let voters: Vec<_> = voters.into_iter().collect();
        let heads = round.votes.heads;
        let sides = [heads.r#for, heads.against, heads.abstain];
        // Ballots that mark options, and those that were not decrypted, take no side.
        let has_sides = round.votes.total == 0 || sides != [0; 3];
        let [favour, against, abstain] = sides.map(|votes| if has_sides { votes.to_string() } else { "-".to_owned() });
        table.row(&[
            &round.round,
            &round.outcome,
            &round.closing,
            &favour,
            &against,
            &abstain,
            &local(round.closed_at.timestamp()),
            &if round.certified { "yes" } else { "no" },
            &voters.join(", "),
        ]);
    }
    context.console.show_answer(&answer.raw, table)
}

fn render(proposals: &[Proposal], now: Timestamp) -> TextTable {
    let outcomes: Vec<_> = proposals.iter().map(ElectionOutcome::of).collect();
    let result = if outcomes.iter().any(Option::is_some) { "RESULT" } else { "" };
    let mut table = TextTable::new(&[
        "PROPOSAL", "STATUS", ">FOR", ">AGAINST", ">ABSTAIN", "VOTED", "UNTIL", "AUTHOR", "TITLE", result,
    ]);
    for (proposal, outcome) in proposals.iter().zip(outcomes) {
        let votes = &proposal.state.votes;
        let deadline = proposal.state.voting_deadline.map(Time::timestamp).filter(|_| proposal.state.outcome.is_none());
        let until = match (proposal.state.opens_at, deadline) {
            (Some(opens_at), _) => format!("opens {}", local(opens_at.timestamp())),
            (None, Some(deadline)) => format!("{}, {}", local(deadline), left(deadline, now)),
            (None, None) => String::new(),
        };
        let sides = [votes.heads.r#for, votes.heads.against, votes.heads.abstain];
        let is_encrypted = proposal.state.secret && proposal.status == Status::NoQuorum;
        let [favour, against, abstain] =
            sides.map(|votes| if proposal.state.hidden || is_encrypted { "-".to_owned() } else { votes.to_string() });
        let voted = format!(
            "{} {}/{}",
            bar(votes.total, proposal.state.electorate_size.unwrap_or(0), BAR_CHARS),
            votes.total,
            proposal.state.electorate_size.map_or("-".to_owned(), |size| size.to_string()),
        );
        table.row(&[
            &proposal.proposal_id,
            &proposal.status,
            &favour,
            &against,
            &abstain,
            &voted,
            &until,
            &proposal.author,
            &title_of(proposal),
            &Text::paragraph(outcome.iter().flat_map(ElectionOutcome::sentences)),
        ]);
    }
    table
}
