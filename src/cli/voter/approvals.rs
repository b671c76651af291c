//! `aegis approvals`: lists, shows and answers requests for approval.

mod overrides;
mod rules;
mod touched;

use std::collections::BTreeMap;

use aegis_answers::Time;
use aegis_answers::approvals::{ApprovalDetails, ApprovalSelection, RuleVersion};
use aegis_answers::proposals::ProposalQuery;
use aegis_client::{CheckedBallotForm, Client, Signer, VoterInput};
use aegis_explain::advice::in_columns;
use aegis_explain::approval::{ApprovalEnding, awaited, has_enough, shown};
use aegis_explain::signing::signer_in;
use aegis_explain::time::{left, local};
use aegis_files::secret;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Choice, NamedRule, ProposalType};
use clap::{Args, Subcommand};
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Map, Value};

use crate::connection::context::{Context, show_items};
use crate::connection::home;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::voter::acts::ledger_time;
use crate::voter::advice;
pub(crate) use overrides::{KeptOverride, remove as remove_override};
pub(crate) use rules::request_under;
use touched::part;
pub(crate) use touched::{confirm_all_touched, confirm_touched};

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

/// The arguments of `aegis approvals approve` and `refuse`.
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
    /// Do not ask for confirmation; required if there is no terminal
    #[arg(long)]
    yes: bool,
}

/// The document that an answer signs.
#[derive(Debug, Deserialize)]
struct SignedDocument {
    title: String,
    description: String,
    content: SignedContent,
    metadata: Option<Value>,
}

#[derive(Debug, Deserialize)]
struct SignedContent {
    requester: String,
    action: Map<String, Value>,
}

impl SignedDocument {
    fn is_shown_by(&self, approval: &ApprovalDetails) -> bool {
        let SignedContent { requester, action } = &self.content;
        let shown = (&approval.title, &approval.description, &approval.requester);
        let is_same_action = approval.action_fields().is_ok_and(|shown| shown == *action);
        shown == (&self.title, &self.description, requester) && is_same_action
    }

    /// The latest time at which the approval can be used, if the requester has set one.
    fn use_until(&self) -> Option<Time> {
        let settings = self.metadata.as_ref()?.get("aegis")?;
        let until = settings.get("use_until")?.as_str()?.parse().ok()?;
        ledger_time(until).ok().map(Time)
    }

    fn rule(&self) -> Option<RuleVersion> {
        let settings = self.metadata.as_ref()?.get("aegis")?;
        NamedRule::deserialize(settings.get("rule")?)
            .ok()
            .map(RuleVersion::from)
    }
}

pub(crate) async fn run(context: &mut Context<'_>, args: &ApprovalsArgs) -> Result<(), Failure> {
    let client = context.client()?;
    match &args.command {
        None => list(context, &client, &args.list).await,
        Some(ApprovalsCommand::List(args)) => list(context, &client, args).await,
        Some(ApprovalsCommand::Show { approval }) => {
            let approval = client.approval(approval).await?;
            if context.wants_json() {
                return context.show_json(&approval.raw);
            }
            let mut text = with_advice(&client, &approval).await;
            text.push_str(&match approval.status.known() {
                Some(ApprovalStatus::Pending) if has_enough(&approval) => {
                    "the answers are being counted".to_owned()
                }
                Some(ApprovalStatus::Pending) => awaited(&approval),
                Some(ApprovalStatus::Refused) => {
                    read_ending(&client, &approval).await?.describe(&approval)
                }
                _ => format!(
                    "approvers could answer until {}",
                    local(approval.until.timestamp())
                ),
            });
            context.console.line(text)
        }
        Some(ApprovalsCommand::Approve(args)) => answer(context, &client, args, Choice::For).await,
        Some(ApprovalsCommand::Refuse(args)) => {
            answer(context, &client, args, Choice::Against).await
        }
        Some(ApprovalsCommand::Rules(args)) => rules::run(context, &client, args).await,
        Some(ApprovalsCommand::Overrides) => overrides::list(context, &client).await,
        Some(ApprovalsCommand::RecordOverride(args)) => {
            overrides::record(context, &client, args).await
        }
    }
}

/// Formats an approval, with the advice for it while approvers can answer.
async fn with_advice(client: &Client, approval: &ApprovalDetails) -> String {
    let text = shown(approval);
    match approval.status == ApprovalStatus::Pending {
        true => text + &in_columns(&advice::in_passing(client, *approval.approval_id, None).await),
        false => text,
    }
}

/// An approval as the node's JSON, and in parsed form.
type ApprovalWithJson = (Box<RawValue>, ApprovalDetails);

/// Lists all pending approvals, or only those that wait for the agent `me`.
pub(crate) async fn pending(
    client: &Client,
    me: Option<&AgentId>,
) -> Result<Vec<ApprovalWithJson>, Failure> {
    let mut pending = read_all(client, ApprovalSelection::Pending).await?;
    pending.retain(|(_, approval)| me.is_none_or(|me| approval.awaits.contains(me)));
    Ok(pending)
}

async fn read_all(
    client: &Client,
    selection: ApprovalSelection,
) -> Result<Vec<ApprovalWithJson>, Failure> {
    let json = client
        .fetch_all(&selection.target().largest_pages())
        .await?;
    let json = json.into_iter().map(|json| {
        let approval = serde_json::from_str(json.get());
        let approval = approval.map_err(Failure::context("the node's answer"))?;
        Ok((json, approval))
    });
    json.collect()
}

/// Lists past and present approvals, and how each ended.
async fn list_all(
    context: &mut Context<'_>,
    client: &Client,
    me: Option<&AgentId>,
) -> Result<(), Failure> {
    let mut all = read_all(client, ApprovalSelection::All).await?;
    all.retain(|(_, approval)| me.is_none_or(|me| part(approval, me).is_some()));
    if context.wants_json() {
        let json = all.into_iter().map(|(json, _)| json).collect();
        return show_items(context, "approvals", json);
    }
    let query = ProposalQuery::of_type(ProposalType::Approval);
    let statuses = client.all_proposals(&query).await?.into_iter();
    let statuses = statuses.filter_map(|one| Some((one.proposal_id, one.status.known()?)));
    let statuses: BTreeMap<_, _> = statuses.collect();
    let mut table = TextTable::new(&[
        "APPROVAL",
        "RESULT",
        "APPROVED",
        "REQUESTER",
        "TITLE (BY THE REQUESTER)",
    ]);
    for (_, approval) in &all {
        let result = match approval.status.known() {
            Some(ApprovalStatus::Refused) => {
                let status = statuses.get(&approval.approval_id).copied();
                ApprovalEnding::of(approval, status).name().to_owned()
            }
            Some(ApprovalStatus::Pending) => "-".to_owned(),
            _ => approval.status.to_string(),
        };
        let approved = format!("{} of {}", approval.approved_by.len(), approval.need);
        let row = (&approval.approval_id, &approval.requester, &approval.title);
        table.row(&[row.0, &result, &approved, row.1, row.2]);
    }
    context.console.line(table)
}

async fn list(
    context: &mut Context<'_>,
    client: &Client,
    args: &ApprovalListArgs,
) -> Result<(), Failure> {
    let agent = home::agent_if_any(client, args.agent.as_ref()).await?;
    if args.all {
        return list_all(context, client, agent.as_ref()).await;
    }
    let pending = pending(client, agent.as_ref()).await?;
    if context.wants_json() {
        let json = pending.into_iter().map(|(json, _)| json).collect();
        return show_items(context, "approvals", json);
    }
    let mut table = TextTable::new(&[
        "APPROVAL",
        "APPROVED",
        "REQUESTER",
        "TIME LEFT",
        "TITLE (BY THE REQUESTER)",
    ]);
    if pending.is_empty() {
        return match &agent {
            Some(agent) => context
                .console
                .note(format_args!("no approval waits for an answer from {agent}")),
            None => context.console.note("no approvals are pending"),
        };
    }
    for (_, approval) in &pending {
        let approved = format!("{} of {}", approval.approved_by.len(), approval.need);
        let left = left(approval.until.timestamp(), Timestamp::now());
        let row = (&approval.approval_id, &approval.requester, &approval.title);
        table.row(&[row.0, &approved, row.1, &left, row.2]);
    }
    context.console.line(table)
}

/// Reads an approval, and the ballot that answers exactly the version that is shown.
pub(crate) async fn read(
    client: &Client,
    id: &str,
) -> Result<(CheckedBallotForm, ApprovalDetails), Failure> {
    let ballot = CheckedBallotForm::read(client, id).await?;
    let mut approval = client.approval(id).await?.value;
    let text: SignedDocument = ballot.document.read()?;
    // The signed document always has these settings; answers of older nodes lack them.
    (approval.use_until, approval.rule) = (text.use_until(), text.rule());
    approval.signer = text.metadata.as_ref().and_then(signer_in);
    match text.is_shown_by(&approval) {
        true => Ok((ballot, approval)),
        false => Err(Failure::say(
            Exit::Failed,
            "the node describes another request than the one that it asks you to sign; nothing was signed",
        )),
    }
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

/// Finds out why an approval was not given.
pub(crate) async fn read_ending(
    client: &Client,
    approval: &ApprovalDetails,
) -> Result<ApprovalEnding, Failure> {
    let proposal = client.proposal(approval.approval_id).await?;
    Ok(ApprovalEnding::of(approval, proposal.status.known()))
}

/// Signs an answer to the approval that was shown.
async fn answer(
    context: &mut Context<'_>,
    client: &Client,
    args: &AnswerArgs,
    choice: Choice,
) -> Result<(), Failure> {
    let key = secret::read_key(&args.key).map_err(Failure::failed)?;
    let who = &home::agent(client, &args.agent).await?;
    let (ballot, approval) = match read(client, &args.approval).await {
        Err(failure) if choice == Choice::Against && failure.refusal() == Some("voting_closed") => {
            return Err(failure.advise(format_args!(
                "until an approval is used, its requester, a manager or an administrator can withdraw it:\n  \
                 aegis proposals cancel {}",
                plain(&args.approval)
            )));
        }
        read => read?,
    };
    let text = with_advice(client, &approval).await;
    context.console.note(text.trim_end())?;
    if approval.status == ApprovalStatus::Refused {
        let ending = read_ending(client, &approval).await?.describe(&approval);
        let message = format!("{ending}; nothing was signed");
        return Err(Failure::say(Exit::Failed, message));
    }
    let is_approval = choice == Choice::For;
    if is_approval && approval.refused_by.contains(who) {
        let requester = plain(&approval.requester);
        let message =
            format!("{who} has already refused this, and a refusal is final; nothing was signed");
        let failure = Failure::say(Exit::Failed, message);
        return Err(failure.advise(format_args!("{requester} can ask again")));
    }
    if is_approval && !args.yes && !context.console.confirm(&question(&approval))? {
        let failure = Failure::say(Exit::Failed, "not confirmed; nothing was signed");
        return Err(failure.advise("confirm on a terminal, or with --yes"));
    }
    let signer = Signer { id: who, key: &key };
    let reason = ballot.reason(args.reason.as_deref());
    let input = VoterInput {
        justification: reason.as_deref(),
        again: true,
        ..VoterInput::plain(choice)
    };
    let receipt = signer.cast(client, &ballot.form, &input).await?;
    if context.wants_json() {
        return context.show_json(&receipt.raw);
    }
    let verb = if is_approval { "approves" } else { "refuses" };
    context
        .console
        .line(format_args!("{who} {verb} {}", plain(&args.approval)))
}

/// The question whether to approve. It says whether this is the last approval that the action needs.
fn question(approval: &ApprovalDetails) -> String {
    let approved = u64::try_from(approval.approved_by.len()).unwrap_or(u64::MAX);
    let (next, need) = (approved.saturating_add(1), approval.need);
    match next >= need {
        true => "Yours is the last approval that is needed. Approve?".to_owned(),
        false => format!("Yours is approval {next} of {need}. Approve?"),
    }
}
