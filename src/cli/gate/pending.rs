//! Follows an approval from the request to the report on how the command ended.

use std::path::Path;
use std::time::{Duration, Instant};

use aegis_answers::approvals::ApprovalDetails;
use aegis_client::Client;
use aegis_crypto::Digest;
use aegis_explain::approval::{standing, with_reasons};
use aegis_explain::time::local;
use aegis_ledger::acts::ReportEffect;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{Ordered, ProposalNo, Step};
use jiff::Timestamp;

use super::action::{Action, FinishedCommand};
use super::nodes::different_nodes;
use super::receipt::Trust;
use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::connection::steps;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::voter::acts::give;
use crate::voter::approvals::{failure_of, read_ending};

/// The longest time that a node may wait for a change before it answers, in seconds.
const WAIT_MAX_S: u64 = 20;
/// The pause between two attempts to reach an unreachable cluster.
const PAUSE: Duration = Duration::from_secs(1);

pub(super) fn in_doubt(failure: Failure) -> Failure {
    failure
        .ending(Exit::InDoubt)
        .noting("the command did not run")
}

/// Marks an approval as used, in the name of its requester. A dishonest node could let several machines run the
/// command, so `liars_max + 1` nodes have to confirm the use, or all nodes if fewer are named.
pub(crate) async fn use_up(
    by: &OrderSigner,
    token_file: Option<&Path>,
    client: &Client,
    trust: Option<&Trust<'_>>,
    proposal: ProposalNo,
) -> Result<(), Failure> {
    let needed = trust.map_or(1, |trust| trust.liars_max + 1);
    let mut several = client.confirmed_by(needed);
    if needed > 1 {
        let different = different_nodes(client).await;
        if different.len() >= needed {
            several = several.among(&different);
        }
    }
    let step = Step::Execute;
    let command = Ordered::Step { proposal, step };
    let key = by.key_for(token_file, &several, &command).await?;
    several
        .use_approval(proposal, key.signer().as_ref())
        .await?;
    Ok(())
}

/// Returns the command's exit code as this process's own, after a note on each file that changed while the command ran.
pub(super) fn end(
    context: &mut Context<'_>,
    ended: Result<FinishedCommand, Failure>,
) -> Result<(), Failure> {
    let ended = ended.map_err(in_doubt)?;
    for changed in &ended.changed {
        context
            .console
            .note(format_args!("while it ran: {}", plain(changed)))?;
    }
    match ended.code {
        0 => Ok(()),
        code => Err(Failure::quiet(Exit::Child(code))),
    }
}

/// An approval that was requested and is not used yet.
pub(super) struct PendingApproval {
    pub(super) id: ProposalNo,
    /// SHA-256 of the document, as it was sent.
    pub(super) document: Digest,
    pub(super) by: OrderSigner,
    /// The time until which approvers can answer, by the clock of the machine that asked.
    pub(super) answer_until: Timestamp,
    /// The latest time at which the command can start, if it runs later.
    pub(super) use_until: Option<Timestamp>,
    /// Whether to wait for the approvers.
    pub(super) waits: bool,
}

impl PendingApproval {
    /// Waits for the approval, verifies its receipt and marks it as used. After that, the command may start.
    pub(super) async fn ready(
        &self,
        context: &mut Context<'_>,
        client: &Client,
        trust: Option<&Trust<'_>>,
    ) -> Result<(), Failure> {
        let approval = self.wait(context, client).await?;
        let approved_by = with_reasons(&approval, &approval.approved_by);
        context
            .console
            .note(format_args!("approved by {approved_by}"))?;
        let timeout = Duration::from_secs(context.global.timeout);
        if let Some(trust) = trust {
            let console = &mut context.console;
            let receipt = trust.check(console, client, self.id, self.document, timeout);
            receipt.await.map_err(in_doubt)?;
        }
        // This machine may have been suspended in the meantime.
        let until = self.use_until.unwrap_or(approval.until.timestamp());
        if Timestamp::now() > until + timeout {
            let until = local(until);
            let what = format!(
                "the command could start only until {until}, and this machine's clock is past that"
            );
            let late = Failure::say(Exit::InDoubt, what).advise("ask again, or correct the clock");
            return Err(in_doubt(late));
        }
        // If this request fails, the approval may be used already. The command must not run then.
        let token_file = context.global.token_file.as_deref();
        let used = use_up(&self.by, token_file, client, trust, self.id);
        used.await.map_err(in_doubt)
    }

    /// Withdraws the request, which nobody needs to answer any more.
    pub(super) async fn withdraw(
        &self,
        context: &Context<'_>,
        client: &Client,
    ) -> Result<(), Failure> {
        match steps::take(context, client, &self.by, self.id, Step::Cancel).await {
            Ok(_) => {
                let what = format_args!("{} was withdrawn", self.id);
                Err(in_doubt(Failure::say(Exit::InDoubt, what)))
            }
            Err(failure) => Err(in_doubt(
                failure.noting(&format!("{} could not be withdrawn", self.id)),
            )),
        }
    }

    /// Waits until enough approvers have approved, and prints who has answered so far.
    async fn wait(
        &self,
        context: &mut Context<'_>,
        client: &Client,
    ) -> Result<ApprovalDetails, Failure> {
        // The client divides its timeout among the nodes, and a node has to answer within its share.
        let shares = client.endpoints().fold(1, |shares, _| shares + 1);
        let wait_s = (context.global.timeout / shares).clamp(1, WAIT_MAX_S);
        let wait = Duration::from_secs(wait_s);
        let timeout = Duration::from_secs(context.global.timeout);
        let mut late_since = None;
        let mut shown = None;
        let mut is_unanswered = false;
        loop {
            let answer = match self.waits {
                true => client.approval_on_change(self.id, wait).await,
                false => client.approval(self.id).await,
            };
            // After the approvers' deadline the committee needs some time to count. That time starts when this machine
            // notices the deadline: it may have been suspended until then.
            let is_late = Timestamp::now() >= self.answer_until
                && late_since.get_or_insert_with(Instant::now).elapsed() >= timeout;
            let approval = match answer.map_err(Failure::from) {
                Ok(answer) => answer.value,
                Err(failure) if failure.exit() == Exit::Unreachable && self.waits && !is_late => {
                    if !std::mem::replace(&mut is_unanswered, true) {
                        let until = local(self.answer_until);
                        let note =
                            format!("the cluster does not answer; trying again until {until}");
                        context.console.note(note)?;
                    }
                    tokio::time::sleep(PAUSE).await;
                    continue;
                }
                Err(failure) => return Err(in_doubt(failure)),
            };
            is_unanswered = false;
            if approval
                .digest
                .is_some_and(|digest| digest != self.document)
            {
                let what = format!("these nodes have another request as {}", self.id);
                return Err(in_doubt(Failure::say(Exit::InDoubt, what)));
            }
            match approval.status.known() {
                Some(ApprovalStatus::Approved) => return Ok(approval),
                Some(ApprovalStatus::Pending) if !self.waits => {
                    let undecided = Failure::say(Exit::Undecided, standing(&approval));
                    return Err(undecided.advise("the command did not run; try again later"));
                }
                Some(ApprovalStatus::Pending) if !is_late => {}
                // The committee may be unreachable, for example, and cannot count the answers.
                Some(ApprovalStatus::Pending) => {
                    let what = format!(
                        "the time to answer {} is over, but there is no result",
                        self.id
                    );
                    return Err(in_doubt(Failure::say(Exit::InDoubt, what)));
                }
                Some(ApprovalStatus::Used) => {
                    let what = format!("{} has already been used", self.id);
                    return Err(in_doubt(Failure::say(Exit::InDoubt, what)));
                }
                _ => return Err(not_given(client, &approval).await),
            }
            let now = (approval.approved_by.clone(), approval.refused_by.clone());
            if shown.as_ref() != Some(&now) {
                context.console.note(standing(&approval))?;
                shown = Some(now);
            }
        }
    }

    /// Runs the approved command, and records how it ended.
    pub(super) async fn run(
        &self,
        context: &mut Context<'_>,
        client: &Client,
        action: &Action,
        stop: &mut StopSignals,
    ) -> Result<(), Failure> {
        let ended = action.run(stop).await;
        let is_done = matches!(ended, Ok(FinishedCommand { code: 0, .. }));
        let report = match &ended {
            Ok(ended) => ended.to_string(),
            Err(failure) => format!("the command did not start: {failure}"),
        };
        self.report(context, client, is_done, report).await?;
        end(context, ended)
    }

    /// Records how the command ended. If that fails, only a note is printed, since the command has already run.
    async fn report(
        &self,
        context: &mut Context<'_>,
        client: &Client,
        effective: bool,
        report: String,
    ) -> Result<(), Failure> {
        let act = ReportEffect {
            proposal: self.id,
            effective,
            report,
        };
        if let Err(failure) = give(context, client, &self.by, act.into()).await {
            let what = format!("cannot record how the command ended: {failure}");
            context.console.note(what)?;
        }
        Ok(())
    }
}

/// Explains why the approval was not given, and chooses the exit code.
async fn not_given(client: &Client, approval: &ApprovalDetails) -> Failure {
    match read_ending(client, approval).await {
        Ok(ending) => failure_of(ending, approval).advise("the command did not run"),
        Err(failure) => in_doubt(failure),
    }
}
