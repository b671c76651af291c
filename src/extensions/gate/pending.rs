//! Follows an approval from the request to the report on how the command ended.

use std::time::{Duration, Instant};

use aegis_answers::approvals::ApprovalDetails;
use aegis_client::{Client, ClientError, CommandKeys, Reporter};
use aegis_crypto::Digest;
use aegis_explain::approval::{standing, with_reasons};
use aegis_explain::time::local;
use aegis_ledger::acts::ReportEffect;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{Ordered, ProposalNo, Step};
use jiff::Timestamp;

use crate::error::GateError;
use crate::nodes::{different_nodes, longest_wait};
use crate::receipt::{Trust, confirmations_needed};

/// The pause between two attempts to reach an unreachable cluster.
const PAUSE: Duration = Duration::from_secs(1);

/// Marks an approval as used, in the name of its requester. A dishonest node could let several machines run the
/// command, so `liars_max + 1` nodes have to confirm the use, or all nodes if fewer are named.
pub async fn use_up(
    by: &CommandKeys,
    client: &Client,
    trust: Option<&Trust<'_>>,
    proposal: ProposalNo,
) -> Result<(), ClientError> {
    let needed = confirmations_needed(trust);
    let mut several = client.confirmed_by(needed);
    if needed > 1 {
        let different = different_nodes(client).await;
        if different.len() >= needed {
            several = several.among(&different);
        }
    }
    let step = Step::Execute;
    let command = Ordered::Step { proposal, step };
    let key = by.key_for(&several, &command).await?;
    several.use_approval(proposal, key.signer().as_ref()).await?;
    Ok(())
}

/// An approval that was requested and is not used yet.
pub struct PendingApproval {
    pub id: ProposalNo,
    /// SHA-256 of the document, as it was sent.
    pub document: Digest,
    pub by: CommandKeys,
    /// The time until which approvers can answer, by the clock of the machine that asked.
    pub answer_until: Timestamp,
    /// The latest time at which the command can start, if it runs later.
    pub use_until: Option<Timestamp>,
    /// Whether to wait for the approvers.
    pub waits: bool,
    /// How long the cluster may take to answer, to count, or to certify.
    pub timeout: Duration,
}

impl PendingApproval {
    /// Waits for the approval, verifies its receipt and marks it as used. After that, the command may start.
    pub async fn ready(
        &self,
        reporter: &mut dyn Reporter,
        client: &Client,
        trust: Option<&Trust<'_>>,
    ) -> Result<(), GateError> {
        let approval = self.wait(reporter, client).await?;
        let approved_by = match trust {
            Some(trust) => trust.check(client, self.id, self.document, self.timeout).await?,
            None => approval.approved_by.clone(),
        };
        reporter.report(&format!("approved by {}", with_reasons(&approval, &approved_by)))?;
        if trust.is_some() && approved_by.iter().any(|id| approval.reasons.contains_key(id)) {
            reporter.report("the receipt proves their answers; their reasons are the node's word")?;
        }
        // This machine may have been suspended in the meantime.
        let until = self.use_until.unwrap_or(approval.until.timestamp());
        if Timestamp::now() > until + self.timeout {
            return Err(GateError::Late(until));
        }
        // If this request fails, the approval may be used already. The command must not run then.
        Ok(use_up(&self.by, client, trust, self.id).await?)
    }

    /// Withdraws the request, which nobody needs to answer any more.
    pub async fn withdraw(&self, client: &Client) -> Result<(), ClientError> {
        self.by.step(client, self.id, Step::Cancel).await.map(drop)
    }

    /// Waits until enough approvers have approved, and reports who has answered so far.
    async fn wait(&self, reporter: &mut dyn Reporter, client: &Client) -> Result<ApprovalDetails, GateError> {
        let wait = longest_wait(client, self.timeout);
        let mut late_since = None;
        let mut shown = None;
        let mut is_unanswered = false;
        loop {
            let answer = if self.waits {
                client.approval_on_change(self.id, wait).await
            } else {
                client.approval(self.id).await
            };
            // After the approvers' deadline the committee needs some time to count. That time starts when this machine
            // notices the deadline: it may have been suspended until then.
            let is_late = Timestamp::now() >= self.answer_until
                && late_since.get_or_insert_with(Instant::now).elapsed() >= self.timeout;
            let approval = match answer {
                Ok(answer) => answer.value,
                Err(error) if error.is_unanswered() && self.waits && !is_late => {
                    if !std::mem::replace(&mut is_unanswered, true) {
                        let until = local(self.answer_until);
                        let note = format!("the cluster does not answer; trying again until {until}");
                        reporter.report(&note)?;
                    }
                    tokio::time::sleep(PAUSE).await;
                    continue;
                }
                Err(error) => return Err(error.into()),
            };
            is_unanswered = false;
            if approval.digest.is_some_and(|digest| digest != self.document) {
                return Err(GateError::OtherRequest(self.id));
            }
            match approval.status.known() {
                Some(ApprovalStatus::Approved) => return Ok(approval),
                Some(ApprovalStatus::Pending) if !self.waits => {
                    return Err(GateError::Undecided(Box::new(approval)));
                }
                Some(ApprovalStatus::Pending) if !is_late => {}
                // The committee may be unreachable, for example, and cannot count the answers.
                Some(ApprovalStatus::Pending) => {
                    return Err(GateError::NoResult(self.id));
                }
                Some(ApprovalStatus::Used) => {
                    return Err(GateError::Used(self.id));
                }
                _ => return Err(GateError::NotGiven(Box::new(approval))),
            }
            let now = (approval.approved_by.clone(), approval.refused_by.clone());
            if shown.as_ref() != Some(&now) {
                reporter.report(&standing(&approval))?;
                shown = Some(now);
            }
        }
    }

    /// Records how the action ended.
    pub async fn report(&self, client: &Client, effective: bool, report: String) -> Result<(), ClientError> {
        let act = ReportEffect { proposal: self.id, effective, report };
        self.by.act(client, act.into()).await.map(drop)
    }
}
