//! `aegis approval`: lists, shows and answers requests for approval.

mod overrides;
mod rules;
mod touched;

use std::collections::BTreeMap;

use aegis_answers::approvals::{ApprovalDetails, ApprovalSelection};
use aegis_answers::proposals::ProposalQuery;
use aegis_client::answering::{pending, read, read_all, read_checked, read_ending};
use aegis_client::consent::DescribedDocument;
use aegis_client::{Client, Signer, VoterInput, home};
use aegis_explain::advice::in_columns;
use aegis_explain::approval::{ApprovalEnding, awaited, has_enough, shown_beside};
use aegis_explain::time::{left, local};
use aegis_files::secret;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Choice, ProposalType};
use clap::{Args, Subcommand};
use jiff::Timestamp;

use crate::connection::context::{Context, show_items};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use touched::part;
pub(crate) use touched::{confirm_all_touched, confirm_touched};

const NODES_WORD: &str =
    "the request is shown from the text that approvers sign; its status, times and answers are the node's word";

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true)]
pub(crate) struct ApprovalsArgs {
    #[command(subcommand)]
    command: Option<ApprovalsCommand>,
    #[command(flatten)]
    list: ApprovalListArgs,
}

#[derive(Debug, Args)]
struct ApprovalListArgs {
    /// List only the approvals that this agent has not answered yet; with --all, all in which it takes part
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: Option<AgentId>,
    /// Also list past approvals, and how each one ended
    #[arg(long)]
    all: bool,
}

#[derive(Debug, Subcommand)]
enum ApprovalsCommand {
    /// List pending approvals (the default)
    List(ApprovalListArgs),
    /// Show what an approval is for, and who has answered
    Show {
        /// The approval's id, like prop_17
        approval: String,
    },
    /// Show a request for approval, and approve it
    Approve(AnswerArgs),
    /// Refuse a request for approval. A refusal cannot be taken back
    Refuse(AnswerArgs),
    /// List the rules that define who must approve an action, or show one rule
    Rules(rules::RulesArgs),
    /// List the emergencies in which somebody has acted without the approvals that a rule requires
    Overrides,
    /// Report an emergency that `aegis gate --override` could not report, because no node could be reached
    RecordOverride(overrides::RecordArgs),
}

/// The arguments of `aegis approval approve` and `refuse`.
#[derive(Debug, Args)]
struct AnswerArgs {
    /// The approval's id, like prop_17
    approval: String,
    /// The agent that answers
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The agent's private key (PKCS#8 PEM, 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: std::path::PathBuf,
    /// The reason for the answer
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &ApprovalsArgs) -> Result<(), Failure> {
    let client = context.client()?;
    match &args.command {
        None => list(context, &client, &args.list).await,
        Some(ApprovalsCommand::List(args)) => list(context, &client, args).await,
        Some(ApprovalsCommand::Show { approval }) => {
            let (approval, document) = read_checked(&client, approval).await?;
            if context.wants_json() {
                return context.console.json_answer(&approval.raw);
            }
            let described =
                DescribedDocument::of_text(&client, *approval.approval_id, &document.body, approval.digest).await?;
            let mut text = with_advice(&client, &approval, &described).await;
            text.push_str(&match approval.status.known() {
                Some(ApprovalStatus::Pending) if has_enough(&approval) => "the answers are being counted".to_owned(),
                Some(ApprovalStatus::Pending) => awaited(&approval),
                Some(ApprovalStatus::Refused) => read_ending(&client, &approval).await?.describe(&approval),
                _ => format!("approvers could answer until {}", local(approval.until.timestamp())),
            });
            context.console.line(text);
            context.console.note(NODES_WORD);
            Ok(())
        }
        Some(ApprovalsCommand::Approve(args)) => answer(context, &client, args, Choice::For).await,
        Some(ApprovalsCommand::Refuse(args)) => answer(context, &client, args, Choice::Against).await,
        Some(ApprovalsCommand::Rules(args)) => rules::run(context, &client, args).await,
        Some(ApprovalsCommand::Overrides) => overrides::list(context, &client).await,
        Some(ApprovalsCommand::RecordOverride(args)) => overrides::record(context, &client, args).await,
    }
}

/// Formats an approval, with the advice for it while approvers can answer.
async fn with_advice(client: &Client, approval: &ApprovalDetails, described: &DescribedDocument) -> String {
    let doubts = described.doubts.iter().map(|doubt| format!("warning: {}\n", plain(doubt)));
    let text = shown_beside(approval, described.replaced.as_ref()) + &doubts.collect::<String>();
    if approval.status == ApprovalStatus::Pending {
        text + &in_columns(&client.advice_in_passing(*approval.approval_id, None).await)
    } else {
        text
    }
}

/// Lists past and present approvals, and how each ended.
async fn list_all(context: &mut Context<'_>, client: &Client, me: Option<&AgentId>) -> Result<(), Failure> {
    let mut all = read_all(client, ApprovalSelection::All).await?;
    all.retain(|(_, approval)| me.is_none_or(|me| part(approval, me).is_some()));
    if context.wants_json() {
        let json = all.into_iter().map(|(json, _)| json).collect();
        return show_items(context, "approvals", json);
    }
    let query = ProposalQuery::of_type(ProposalType::Approval);
    let statuses = client.all_proposals(&query).await?.into_iter();
    let statuses: BTreeMap<_, _> = statuses.filter_map(|one| Some((one.proposal_id, one.status.known()?))).collect();
    let mut table = TextTable::new(&["APPROVAL", "RESULT", "APPROVED", "REQUESTER", "TITLE (BY THE REQUESTER)"]);
    for (_, approval) in &all {
        let result = match approval.status.known() {
            Some(ApprovalStatus::Refused) => {
                let status = statuses.get(&approval.approval_id).copied();
                ApprovalEnding::of(approval, status).as_str().to_owned()
            }
            Some(ApprovalStatus::Pending) => "-".to_owned(),
            _ => approval.status.to_string(),
        };
        let approved = format!("{} of {}", approval.approved_by.len(), approval.need);
        let row = (&approval.approval_id, &approval.requester, &approval.title);
        table.row(&[row.0, &result, &approved, row.1, row.2]);
    }
    context.console.line(table);
    Ok(())
}

async fn list(context: &mut Context<'_>, client: &Client, args: &ApprovalListArgs) -> Result<(), Failure> {
    let agent = home::agent_if_any(client, args.agent.as_ref()).await?;
    if args.all {
        return list_all(context, client, agent.as_ref()).await;
    }
    let pending = pending(client, agent.as_ref()).await?;
    if context.wants_json() {
        let json = pending.into_iter().map(|(json, _)| json).collect();
        return show_items(context, "approvals", json);
    }
    let mut table = TextTable::new(&["APPROVAL", "APPROVED", "REQUESTER", "TIME LEFT", "TITLE (BY THE REQUESTER)"]);
    if pending.is_empty() {
        match &agent {
            Some(agent) => context.console.note(format_args!("no approval waits for an answer from {agent}")),
            None => context.console.note("no approvals are pending"),
        }
        return Ok(());
    }
    for (_, approval) in &pending {
        let approved = format!("{} of {}", approval.approved_by.len(), approval.need);
        let left = left(approval.until.timestamp(), Timestamp::now());
        let row = (&approval.approval_id, &approval.requester, &approval.title);
        table.row(&[row.0, &approved, row.1, &left, row.2]);
    }
    context.console.line(table);
    Ok(())
}

/// Returns the message and the exit code for a requester whose approval was not given.
pub(crate) fn failure_of(ending: ApprovalEnding, approval: &ApprovalDetails) -> Failure {
    let exit = match ending {
        ApprovalEnding::Void => Exit::InDoubt,
        ApprovalEnding::Withdrawn => Exit::Silence,
        _ if !approval.refused_by.is_empty() => Exit::NotApproved,
        _ => Exit::Silence,
    };
    Failure::say(exit, ending.describe(approval))
}

/// Signs an answer to the approval that was shown.
async fn answer(context: &mut Context<'_>, client: &Client, args: &AnswerArgs, choice: Choice) -> Result<(), Failure> {
    let key = secret::read_key(&args.key).map_err(Failure::failed)?;
    let who = &home::agent(client, &args.agent).await?;
    let (ballot, approval) = match read(client, &args.approval).await.map_err(Failure::from) {
        Err(failure) if choice == Choice::Against && failure.refusal() == Some("voting_closed") => {
            return Err(failure.advise(format_args!(
                "until an approval is used, its requester, a manager or an administrator can withdraw it:\n  \
                 aegis proposal cancel {}",
                plain(&args.approval)
            )));
        }
        read => read?,
    };
    let described = DescribedDocument::of_ballot(client, &ballot).await?;
    let text = with_advice(client, &approval, &described).await;
    context.console.note(text.trim_end());
    if approval.status == ApprovalStatus::Refused {
        let ending = read_ending(client, &approval).await?.describe(&approval);
        let message = format!("{ending}; nothing was signed");
        return Err(Failure::say(Exit::Failed, message));
    }
    let is_approval = choice == Choice::For;
    if is_approval && approval.refused_by.contains(who) {
        let requester = plain(&approval.requester);
        let message = format!("{who} has already refused this, and a refusal is final; nothing was signed");
        let failure = Failure::say(Exit::Failed, message);
        return Err(failure.advise(format_args!("{requester} can ask again")));
    }
    if is_approval && !context.console.confirm(&question(&approval))? {
        let failure = Failure::say(Exit::Failed, "not confirmed; nothing was signed");
        return Err(failure.advise("confirm on a terminal, or with --yes"));
    }
    let signer = Signer { id: who, key: &key };
    let reason = ballot.reason(args.reason.as_deref());
    let input = VoterInput { justification: reason.as_deref(), again: true, ..VoterInput::plain(choice) };
    let receipt = signer.cast(client, &ballot.form, &input).await?;
    let verb = if is_approval { "approves" } else { "refuses" };
    context.console.show_answer(&receipt.raw, format_args!("{who} {verb} {}", plain(&args.approval)))
}

/// The question whether to approve. It says whether this is the last approval that the action needs.
fn question(approval: &ApprovalDetails) -> String {
    let approved = u64::try_from(approval.approved_by.len()).unwrap_or(u64::MAX);
    let (next, need) = (approved.saturating_add(1), approval.need);
    if next >= need {
        "Yours is the last approval that is needed. Approve?".to_owned()
    } else {
        format!("Yours is approval {next} of {need}. Approve?")
    }
}
