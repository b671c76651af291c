//! `aegis approval`: lists, shows and answers requests for approval.

mod overrides;
mod rules;
mod touched;

use aegis_answers::Time;
use aegis_answers::approvals::{ApprovalDetails, ApprovalList, ApprovalSelection};
use aegis_client::answering::{read, read_checked};
use aegis_client::consent::DescribedDocument;
use aegis_client::{Client, Signer, VoterInput, home};
use aegis_explain::advice::in_columns;
use aegis_explain::approval::{ApprovalEnding, awaited, describe_ending, has_enough, listed, shown_beside};
use aegis_explain::time::{left, local};
use aegis_files::secret;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Choice};
use clap::{Args, Subcommand};
use jiff::Timestamp;

use crate::connection::context::Context;
use crate::connection::whole_list::WholeList;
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
    /// Only approvals that were requested at this time or later, like 2027-01-31T00:00:00Z; implies --all
    #[arg(long, value_name = "TIME")]
    since: Option<Timestamp>,
    /// Only approvals that were requested before this time; implies --all
    #[arg(long, value_name = "TIME")]
    until: Option<Timestamp>,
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
        Some(ApprovalsCommand::Show { approval }) => show(context, &client, approval).await,
        Some(ApprovalsCommand::Approve(args)) => answer(context, &client, args, Choice::For).await,
        Some(ApprovalsCommand::Refuse(args)) => answer(context, &client, args, Choice::Against).await,
        Some(ApprovalsCommand::Rules(args)) => rules::run(context, &client, args).await,
        Some(ApprovalsCommand::Overrides) => overrides::list(context, &client).await,
        Some(ApprovalsCommand::RecordOverride(args)) => overrides::record(context, &client, args).await,
    }
}

async fn show(context: &mut Context<'_>, client: &Client, id: &str) -> Result<(), Failure> {
    let (approval, document) = read_checked(client, id).await?;
    let described = DescribedDocument::of_text(client, *approval.approval_id, &document.body, approval.digest).await?;
    if context.wants_json() {
        return context.console.json_answer_with(&approval.raw, &serde_json::json!({"doubts": described.doubts}));
    }
    let mut text = with_advice(client, &approval, &described).await;
    for (what, time) in
        [("requested", approval.requested_at), ("decided", approval.decided_at), ("used", approval.used_at)]
    {
        text.extend(time.map(|time| format!("{what} at {}\n", local(time.timestamp()))));
    }
    text.push_str(&match approval.status.known() {
        Some(ApprovalStatus::Pending) if has_enough(&approval) => "the answers are being counted".to_owned(),
        Some(ApprovalStatus::Pending) => awaited(&approval),
        Some(ApprovalStatus::Refused) => describe_ending(&approval),
        _ => format!("approvers could answer until {}", local(approval.until.timestamp())),
    });
    context.console.line(text);
    context.console.note(NODES_WORD);
    Ok(())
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

fn history(approvals: &WholeList<ApprovalList>) -> TextTable {
    let mut table =
        TextTable::new(&["APPROVAL", "REQUESTED", "RESULT", "APPROVED", "BY", "REQUESTER", "TITLE (BY THE REQUESTER)"]);
    for approval in approvals.items() {
        let requested = approval.requested_at.map(Time::timestamp).map(local).unwrap_or_default();
        let result = if approval.status == ApprovalStatus::Pending { "-".to_owned() } else { approval.result() };
        let (approved, by) =
            (format!("{} of {}", approval.approved_by.len(), approval.need), listed(&approval.approved_by));
        table.row(&[&approval.approval_id, &requested, &result, &approved, &by, &approval.requester, &approval.title]);
    }
    table
}

async fn list(context: &mut Context<'_>, client: &Client, args: &ApprovalListArgs) -> Result<(), Failure> {
    let agent = home::agent_if_any(client, args.agent.as_ref()).await?;
    if args.all || args.since.or(args.until).is_some() {
        let target = ApprovalSelection::All.target().with_some("since", args.since).with_some("until", args.until);
        let mut all = WholeList::read(client, &target.largest_pages()).await?;
        all.retain(|approval| agent.as_ref().is_none_or(|agent| part(approval, agent).is_some()));
        return context.console.show(&all, history(&all));
    }
    let mut pending = WholeList::read(client, &ApprovalSelection::Pending.target().largest_pages()).await?;
    pending.retain(|approval| agent.as_ref().is_none_or(|agent| approval.awaits.contains(agent)));
    let mut table = TextTable::new(&["APPROVAL", "APPROVED", "REQUESTER", "TIME LEFT", "TITLE (BY THE REQUESTER)"]);
    if pending.is_empty() {
        match &agent {
            Some(agent) => context.console.note(format_args!("no approval waits for an answer from {agent}")),
            None => context.console.note("no approvals are pending"),
        }
        return context.console.json(&pending);
    }
    for approval in pending.items() {
        let approved = format!("{} of {}", approval.approved_by.len(), approval.need);
        let left = left(approval.until.timestamp(), Timestamp::now());
        let row = (&approval.approval_id, &approval.requester, &approval.title);
        table.row(&[row.0, &approved, row.1, &left, row.2]);
    }
    context.console.show(&pending, table)
}

/// Returns the message and the exit code for a requester whose approval was not given.
pub(crate) fn failure_of(approval: &ApprovalDetails) -> Failure {
    let exit = match approval.why_not_given() {
        ApprovalEnding::Void => Exit::InDoubt,
        ApprovalEnding::Withdrawn => Exit::Silence,
        _ if !approval.refused_by.is_empty() => Exit::NotApproved,
        _ => Exit::Silence,
    };
    Failure::say(exit, describe_ending(approval))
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
        let message = format!("{}; nothing was signed", describe_ending(&approval));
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
