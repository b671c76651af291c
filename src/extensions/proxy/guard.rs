//! The way of a guarded call: it finds or makes its request, waits, uses the approval, and runs.
//!
//! Until the use, the host can cancel the call, and the request stays open. A call that was sent to the server runs to its end.

use std::time::Duration;

use aegis_answers::approvals::ApprovalDetails;
use aegis_crypto::Digest;
use aegis_explain::approval::ApprovalEnding;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, ProposalNo};
use aegis_mcp::host_call::HostCall;
use aegis_mcp::upstream::{CallError, UpstreamServer};
use aegis_mcp::{ErrorData, UNTRUSTED, failed};
use jiff::{SignedDuration, Timestamp};
use serde_json::json;
use tokio::sync::{Mutex, MutexGuard};
use tokio::time::{Instant, sleep_until, timeout, timeout_at};

use crate::binding::BoundCall;
use crate::calls::{CallMemory, FinishedCall, ToolAnswer};
use crate::error::{ProxyError, denied};
use crate::policy::definition;
use crate::requests::{CallRequest, ProxyAgent};

/// After a refusal, nobody is asked again for this long.
const REFUSAL_HOLDS: SignedDuration = SignedDuration::from_hours(1);
/// The cluster keeps the `jti` of a refused submission too, so a call has several.
const ATTEMPTS_MAX: u32 = 50;
/// A result waits this long for its report to be recorded.
const REPORT_PATIENCE: Duration = Duration::from_secs(2);
/// With these codes, an approval can never be used: after a restore, an approver's removal, or `use_until`.
const VOID: [&str; 2] = ["policy_violation", "too_late"];
const COME_BACK_LATER: &str = " People can take many minutes. Tell the user, and end your turn. When the user says that it is approved, call again with the same arguments.";
const UNDER_WAY: &str = "An earlier call with the same arguments is still under way. Call again later.";
const NEWS_WAIT: Duration = Duration::from_secs(1);

pub(crate) struct GuardedCall<'g> {
    pub(crate) agent: &'g ProxyAgent,
    pub(crate) server: &'g UpstreamServer,
    pub(crate) host: &'g HostCall,
    pub(crate) call: BoundCall,
    pub(crate) memory: &'g Mutex<CallMemory>,
    pub(crate) began: Instant,
    pub(crate) wait: Duration,
    pub(crate) warn: fn(&str),
}

enum CallStep {
    Answer(ToolAnswer),
    Go(CallRequest),
}

fn not_run(why: impl AsRef<str>) -> CallStep {
    CallStep::Answer(Ok(failed(format!("Not run. {}", why.as_ref()))))
}

fn used_by_another(id: ProposalNo) -> CallStep {
    not_run(format!("{id} is used up, probably by another call with the same arguments. Do not repeat it."))
}

impl GuardedCall<'_> {
    pub(crate) async fn run(&self) -> Result<ToolAnswer, ProxyError> {
        // The second round follows an approval that has turned out to be void.
        for _ in 0..2 {
            let request = match self.unless_cancelled(self.approved()).await? {
                CallStep::Answer(answer) => return Ok(answer),
                CallStep::Go(request) => request,
            };
            if let Some(CallStep::Answer(answer)) = self.use_and_call(&request).await? {
                return Ok(answer);
            }
        }
        Err(denied("the cluster refuses to use the approvals"))
    }

    async fn unless_cancelled<T>(&self, step: impl Future<Output = Result<T, ProxyError>>) -> Result<T, ProxyError> {
        let done = self.host.cancelled.run_until_cancelled(step).await;
        done.filter(|_| !self.host.cancelled.is_cancelled()).unwrap_or_else(|| Err(denied("the call was cancelled")))
    }

    /// Returns the request once a node shows it as approved.
    async fn approved(&self) -> Result<CallStep, ProxyError> {
        let Some(memory) = self.turn().await else {
            return Ok(not_run(UNDER_WAY));
        };
        let request = match self.open_request(memory).await? {
            CallStep::Go(request) => request,
            answer => return Ok(answer),
        };
        let (client, id) = (&self.agent.client, request.id);
        let mut approval = client.approval(id).await?.value;
        while approval.status == ApprovalStatus::Pending {
            let waits =
                format!("{id} waits for {}.", Vec::from_iter(approval.awaits.iter().map(AgentId::as_str)).join(", "));
            self.host.report(waits.clone()).await;
            let news = async {
                let earliest = Instant::now() + NEWS_WAIT / 2;
                let changed = client.approval_on_change(id, NEWS_WAIT).await;
                // A node that answers at once must not cause a flood of requests.
                if changed.as_ref().is_ok_and(|it| it.status == ApprovalStatus::Pending) {
                    sleep_until(earliest).await;
                }
                changed
            };
            match timeout_at(self.began + self.wait, news).await {
                Ok(changed) => approval = changed?.value,
                Err(_) => return Ok(not_run(waits + COME_BACK_LATER)),
            }
        }
        Ok(match approval.status.known() {
            Some(ApprovalStatus::Approved) => CallStep::Go(request),
            Some(ApprovalStatus::Used) => {
                let answer = self.turn().await.and_then(|mut memory| memory.answer_for(self.began));
                answer.map_or_else(|| used_by_another(id), CallStep::Answer)
            }
            _ => ended(&approval),
        })
    }

    /// Returns the pending or approved request for this call, and asks if there is none.
    async fn open_request(&self, mut memory: MutexGuard<'_, CallMemory>) -> Result<CallStep, ProxyError> {
        if let Some(answer) = memory.answer_for(self.began) {
            return Ok(CallStep::Answer(answer));
        }
        for attempt in 0..ATTEMPTS_MAX {
            let (last, mut reason) = (self.agent.find(&self.call).await?, String::new());
            // Proxies that see the same last request use the same `jti`, so only one of them asks.
            let jti = Digest::of(
                json!([self.call.fingerprint, last.as_ref().map(|it| it.id.to_string()), attempt]).to_string(),
            );
            if let Some(last) = last {
                let id = last.id;
                let approval = self.agent.client.approval(id).await?.value;
                match approval.status.known() {
                    Some(ApprovalStatus::Pending | ApprovalStatus::Approved) => {
                        return Ok(CallStep::Go(last));
                    }
                    Some(ApprovalStatus::Used) if self.agent.has_report(id).await? => {
                        reason = format!("The same call has run before, as {id}.");
                    }
                    Some(ApprovalStatus::Used)
                        if memory.told.is_some_and(|(told, at)| told == id && at < self.began) =>
                    {
                        reason = format!("The same call may have run as {id}, whose end was not reported.");
                    }
                    Some(ApprovalStatus::Used) => {
                        memory.told = Some((id, Instant::now()));
                        let doubt = format!(
                            "{id} was used for the same call, which may have run, or still runs. Check that before you call again."
                        );
                        return Ok(CallStep::Answer(Ok(failed(doubt))));
                    }
                    _ => {
                        let is_recent = last.closed_at.is_none_or(|at| Timestamp::now() < at + REFUSAL_HOLDS);
                        if approval.why_not_given() == ApprovalEnding::Refused && is_recent {
                            return Ok(ended(&approval));
                        }
                    }
                }
            }
            if let Some(request) = self.agent.ask(&self.call, &reason, &jti.to_string()).await? {
                return Ok(CallStep::Go(request));
            }
        }
        Err(denied("the cluster has refused too many requests for this call today"))
    }

    /// Returns `None` if the approval was void, and is now withdrawn.
    async fn use_and_call(&self, request: &CallRequest) -> Result<Option<CallStep>, ProxyError> {
        let id = request.id;
        let Some(mut memory) = self.unless_cancelled(async { Ok(self.turn().await) }).await? else {
            return Ok(Some(not_run(UNDER_WAY)));
        };
        if let Some(answer) = memory.answer_for(self.began) {
            return Ok(Some(CallStep::Answer(answer)));
        }
        let verified = self.unless_cancelled(async {
            let verified = self.agent.verify(request).await?;
            // A server need not announce changes. The list also shows that it is up.
            let tools = self.server.tools().await?;
            let mut named = tools.iter().filter(|tool| tool.name == self.call.tool).peekable();
            if named.peek().is_some() && named.all(|tool| definition(tool) == self.call.definition) {
                Ok(verified)
            } else {
                Err(denied("the tool has changed since the approval was requested"))
            }
        });
        match verified.await?.use_up().await {
            Ok(()) => {}
            Err(error) if error.refusal().is_none() => return Err(error.into()),
            Err(_) if self.agent.client.approval(id).await?.status == ApprovalStatus::Used => {
                return Ok(Some(used_by_another(id)));
            }
            Err(error) if !error.refusal().is_some_and(|code| VOID.contains(&code)) => {
                return Err(error.into());
            }
            Err(error) => {
                (self.warn)(&format!("{id} cannot be used, and is withdrawn: {error}"));
                self.agent.withdraw(id).await?;
                return Ok(None);
            }
        }
        if self.host.cancelled.is_cancelled() {
            memory.told = Some((id, Instant::now()));
            return Err(denied("the call was cancelled"));
        }
        let answer = self.server.call(self.host, self.call.arguments.clone(), std::future::pending()).await;
        let has_succeeded = answer.as_ref().is_ok_and(|result| result.is_error != Some(true));
        let has_ended = !matches!(answer, Err(CallError::Unanswered(_)));
        if !(has_ended && self.report(id, has_succeeded).await) {
            memory.told = Some((id, Instant::now()));
        }
        let answer = answer.map_err(ErrorData::from);
        let is_delivered = !self.host.cancelled.is_cancelled();
        memory.last = Some(FinishedCall {
            answer: answer.clone(),
            request: id,
            time: Timestamp::now(),
            at: Instant::now(),
            is_delivered,
        });
        Ok(Some(CallStep::Answer(answer)))
    }

    /// Returns true if the end of the call was recorded.
    async fn report(&self, id: ProposalNo, has_succeeded: bool) -> bool {
        let reported = timeout(REPORT_PATIENCE, self.agent.report(id, has_succeeded)).await;
        let reported = reported.unwrap_or_else(|_| Err(denied("no node has answered in time")));
        reported.inspect_err(|error| (self.warn)(&format!("the end of {id} may not be recorded: {error}"))).is_ok()
    }

    /// Returns `None` if a call with the same arguments is still under way when the time to wait is over.
    async fn turn(&self) -> Option<MutexGuard<'_, CallMemory>> {
        timeout_at(self.began + self.wait, self.memory.lock()).await.ok()
    }
}

fn ended(approval: &ApprovalDetails) -> CallStep {
    let said = json!({UNTRUSTED: {"refused_by": approval.refused_by, "reasons": approval.reasons}});
    let id = approval.approval_id;
    not_run(match approval.why_not_given() {
        ApprovalEnding::Refused => format!("{id} was refused. Do not try another way. {said}"),
        ending => format!("{id} is {}. Call again to ask again.", ending.as_str()),
    })
}
