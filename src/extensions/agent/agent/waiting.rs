//! The tool `wait_for_decision`.

use std::time::Duration;

use aegis_answers::approvals::ApprovalDetails;
use aegis_client::encryption::CommitteeSource;
use aegis_client::follow::{self, EventFollower};
use aegis_client::trusted;
use aegis_gate::TrustedFiles;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{Outcome, Status};
use serde_json::{Value, json};
use tokio::time::{Instant, timeout_at};

use super::{ModelAgent, RECEIPT_PATIENCE};
use crate::error::{AgentError, wrong};
use crate::tools::Awaited;

/// The default wait for a decision. Most MCP clients wait longer than this for a tool.
const WAIT: Duration = Duration::from_secs(45);
const WAIT_MAX: Duration = Duration::from_secs(300);
/// No client has a shorter timeout, so an earlier cancellation is its user's.
const TIMEOUT_MIN: Duration = Duration::from_secs(4);
/// A later cancellation may be the user's too, so waits stay short only for this long.
const TIMEOUT_KEPT: Duration = Duration::from_secs(600);

impl ModelAgent {
    /// Keeps later waits shorter than the time after which the client has given up.
    pub(super) fn shorten_waits(&self, given_up_after: Duration) {
        if given_up_after >= TIMEOUT_MIN {
            let mut given_up = self.session.given_up.lock();
            *given_up = Some((Instant::now().into_std(), given_up_after));
        }
    }

    pub(super) async fn wait(&self, awaited: Awaited) -> Result<Value, AgentError> {
        let seconds = awaited.seconds.map(Duration::from_secs);
        let given_up = *self.session.given_up.lock();
        let recent = given_up.filter(|(at, _)| at.elapsed() < TIMEOUT_KEPT);
        let most = recent.map_or(WAIT_MAX, |(_, after)| after * 3 / 4);
        let end = Instant::now() + seconds.unwrap_or(WAIT).min(most);
        if let Some(approval) = self.approval(&awaited.id).await? {
            let approval = self.wait_for_approval(approval, end).await?;
            let mut answer = self.show(&approval);
            answer["decided"] = json!(approval.status != ApprovalStatus::Pending);
            let is_approved = matches!(approval.status.known(), Some(ApprovalStatus::Approved | ApprovalStatus::Used));
            let certified = self.add_proof(&mut answer, &awaited.id, is_approved).await?;
            answer["approved"] = json!(is_approved && certified.is_none_or(|it| it == Outcome::Approved));
            answer["used"] = json!(approval.status == ApprovalStatus::Used);
            if approval.status == ApprovalStatus::Refused {
                answer["ending"] = json!(approval.result());
            }
            answer["results"] = self.client.results(&awaited.id).await?.raw.read()?;
            return Ok(answer);
        }
        let has_committee = self.client.has_committee(&self.client.genesis().await?).await?;
        // The position in the events is read before the proposal, so that no event in between is missed.
        let from = follow::now(&self.client).await?;
        let mut news = EventFollower::new(&self.client, from).about(&awaited.id);
        loop {
            let answer = self.client.results(&awaited.id).await?;
            let is_open = answer.results.status.known().is_some_and(Status::is_active);
            let is_decided =
                answer.results.status != Status::Appealed && (answer.certified || (!has_committee && !is_open));
            let has_time = is_decided || timeout_at(end, news.next()).await.is_ok();
            if is_decided || !has_time {
                let results: Value = answer.raw.read()?;
                let mut shown = json!({"decided": is_decided, "results": results});
                self.add_proof(&mut shown, &awaited.id, answer.certified).await?;
                return Ok(shown);
            }
        }
    }

    /// Adds the certified outcome of a decision to an answer, if the trusted files can prove it, and marks the rest.
    async fn add_proof(&self, answer: &mut Value, id: &str, is_decided: bool) -> Result<Option<Outcome>, AgentError> {
        let TrustedFiles { genesis, foundings, .. } = &self.trust;
        let mut outcome = None;
        if let Some(file) = genesis.as_deref().filter(|_| is_decided)
            && trusted::liars_max(file, foundings)?.is_some()
        {
            let id = id.parse().map_err(|error| wrong(format!("`id`: {error}")))?;
            let source = CommitteeSource::read(Some(file), foundings)?;
            outcome = match source.certified(&self.client, id, RECEIPT_PATIENCE).await {
                Err(error) if error.is_unknown_committee() => None,
                statement => Some(statement?.outcome),
            };
        }
        answer["certified_outcome"] = json!(outcome.map(Outcome::as_str));
        answer["unproved"] = json!("all other fields are the node's word");
        Ok(outcome)
    }

    async fn wait_for_approval(
        &self,
        mut approval: ApprovalDetails,
        end: Instant,
    ) -> Result<ApprovalDetails, AgentError> {
        while approval.status == ApprovalStatus::Pending && Instant::now() < end {
            let changed = self.client.approval_on_change(approval.approval_id, self.longest_wait);
            if let Ok(changed) = timeout_at(end, changed).await {
                approval = changed?.value;
            }
        }
        Ok(approval)
    }
}
