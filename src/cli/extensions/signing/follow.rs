//! Follows a request for a signature until it is approved and carried out.

use std::time::Duration;

use aegis_answers::proposals::Proposal;
use aegis_answers::results::VERDICT;
use aegis_client::{Client, pause_for};
use aegis_explain::approval::{standing, with_reasons};
use aegis_explain::time::local;
use aegis_ledger::{ProposalNo, ProposalType, Status, Step};
use jiff::Timestamp;
use tokio::time::Instant;

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::voter::approvals::failure_of;

/// The timeout of a long poll. The command reads the proposal again after each one.
const WAIT: Duration = Duration::from_secs(1);
/// The first pause after a node has answered at once, as it does during the delay of a policy.
const PAUSE_MIN: Duration = Duration::from_millis(25);

enum Progress {
    Executed,
    /// The text says what the request waits for.
    Waiting(String),
    /// The people have decided or their time is over, but the committee has not certified a result.
    Uncertified,
}

pub(super) struct Follower<'a> {
    pub(super) client: &'a Client,
    pub(super) id: ProposalNo,
    pub(super) by: OrderSigner,
    /// Whether to wait for people, appeals and delays.
    pub(super) waits: bool,
}

impl Follower<'_> {
    /// Waits for the decision, and takes the step `execute`, with which the seats begin to sign.
    pub(super) async fn execute(&self, context: &mut Context<'_>) -> Result<(), Failure> {
        let (id, timeout) = (self.id, Duration::from_secs(context.global.timeout));
        let (mut shown, mut uncertified_since, mut quick_answers) = (String::new(), None, 0);
        loop {
            let mut is_approval = false;
            let progress = match self.client.proposal(id).await {
                Ok(proposal) => {
                    is_approval = proposal.r#type == ProposalType::Approval;
                    self.advance(context, &proposal).await
                }
                Err(error) => Err(error.into()),
            };
            match progress {
                Ok(Progress::Executed) => return Ok(()),
                Ok(Progress::Waiting(text)) if !self.waits => {
                    return Err(Failure::say(Exit::Undecided, text));
                }
                Ok(Progress::Waiting(text)) => {
                    uncertified_since = None;
                    if text != shown {
                        context.console.note(&text);
                        shown = text;
                    }
                }
                Ok(Progress::Uncertified) if uncertified_since.get_or_insert_with(Instant::now).elapsed() < timeout => {
                }
                Ok(Progress::Uncertified) => {
                    let what = format!("the committee has not certified the result of {id}");
                    return Err(
                        Failure::say(Exit::InDoubt, what).advise("`aegis doctor` shows which seats are missing")
                    );
                }
                Err(failure) => return Err(failure),
            }
            let asked = Instant::now();
            self.await_change(is_approval).await;
            quick_answers = if asked.elapsed() < WAIT { quick_answers + 1 } else { 1 };
            tokio::time::sleep_until(asked + pause_for(quick_answers, PAUSE_MIN, WAIT, None)).await;
        }
    }

    /// Waits for the next answer to an approval, or for the verdict of a vote. If this fails, the next request reports it.
    async fn await_change(&self, is_approval: bool) {
        if is_approval {
            drop(self.client.approval_on_change(self.id, WAIT).await);
        } else {
            drop(self.client.fetch(&VERDICT.of(self.id).with("wait", WAIT.as_secs())).await);
        }
    }

    async fn advance(&self, context: &mut Context<'_>, proposal: &Proposal) -> Result<Progress, Failure> {
        let (id, state) = (self.id, &proposal.state);
        let deadline = state.voting_deadline.map(|deadline| deadline.timestamp());
        let is_approval = proposal.r#type == ProposalType::Approval;
        let status = proposal.status.known();
        Ok(match status {
            _ if state.executed_at.is_some() => Progress::Executed,
            Some(Status::Implementation) => self.carry_out(context, is_approval).await?,
            Some(Status::Approved) if !state.certified => Progress::Uncertified,
            Some(Status::Approved) => Progress::Waiting(format!("{id} is approved, but electors can still appeal")),
            Some(Status::Voting) if deadline.is_some_and(|it| it < Timestamp::now()) => Progress::Uncertified,
            Some(Status::Voting) if is_approval => Progress::Waiting(standing(&self.client.approval(id).await?.value)),
            Some(Status::Voting) => {
                let until = deadline.map(|it| format!(" until {}", local(it)));
                Progress::Waiting(format!("{id} is open for votes{}", until.unwrap_or_default()))
            }
            Some(Status::Rejected | Status::NoQuorum | Status::NoConsensus | Status::Expired | Status::Cancelled) => {
                if is_approval {
                    let approval = self.client.approval(id).await?;
                    return Err(failure_of(&approval));
                }
                let exit = match status {
                    Some(Status::Rejected | Status::NoConsensus) => Exit::NotApproved,
                    _ => Exit::Silence,
                };
                return Err(Failure::say(exit, status_of(proposal)));
            }
            _ => Progress::Waiting(status_of(proposal)),
        })
    }

    async fn carry_out(&self, context: &mut Context<'_>, is_approval: bool) -> Result<Progress, Failure> {
        let (client, id) = (self.client, self.id);
        let keys = self.by.keys(context.global.token_file.as_deref());
        if let Err(error) = keys.step(client, id, Step::Execute).await {
            let failure = Failure::from(error);
            return match failure.refusal() {
                Some("too_early") => {
                    Ok(Progress::Waiting(format!("{id} is approved, and waits for the delay of its policy")))
                }
                Some("not_certified") => Ok(Progress::Uncertified),
                // Another run, or an attempt whose answer was lost, may have taken the step.
                _ if client.proposal(id).await?.state.executed_at.is_some() => Ok(Progress::Executed),
                _ => Err(failure),
            };
        }
        if is_approval {
            let approval = client.approval(id).await?;
            let approved_by = with_reasons(&approval, &approval.approved_by);
            context.console.note(format_args!("approved by {approved_by}"));
        }
        Ok(Progress::Executed)
    }
}

fn status_of(proposal: &Proposal) -> String {
    format!("{} has the status {}", proposal.proposal_id, plain(&proposal.status.to_string()))
}
