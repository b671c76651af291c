//! Waits for the certificate or the verdict of a decision.
//!
//! A node delays its answer until it exists (long polling).

use std::fmt::Display;
use std::time::Duration;

use aegis_answers::Target;
use aegis_answers::results::{CERTIFICATE, OF_PROPOSAL, ProposalResults, VERDICT};
use aegis_ledger::{ProblemCode, Status};
use tokio::time::Instant;

use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};

/// The API's error code for a decision that has no certificate yet.
const NOT_CERTIFIED: &str = "not_certified";
/// The shortest and the longest pause before asking again a node that answered at once.
const PAUSES: [Duration; 2] = [Duration::from_millis(25), Duration::from_secs(1)];

/// Waits for the certificate of a decision, for `timeout` at most.
pub async fn certificate(
    client: &Client,
    proposal: impl Display,
    timeout: Duration,
) -> Result<NodeAnswer, ClientError> {
    long_poll(client, &CERTIFICATE.of(proposal), timeout, |answer| {
        answer.as_ref().err().and_then(ClientError::refusal) == Some(NOT_CERTIFIED)
    })
    .await
}

/// Waits for the verdict file of a proposal, for `timeout` at most. [`ProvenVerdict`](crate::ProvenVerdict) verifies it.
pub async fn verdict(client: &Client, proposal: impl Display, timeout: Duration) -> Result<NodeAnswer, ClientError> {
    long_poll(client, &VERDICT.of(proposal), timeout, |answer| {
        answer.as_ref().err().and_then(ClientError::refusal) == Some(ProblemCode::NotFinal.as_str())
    })
    .await
}

/// Waits for the outcome of a vote, with a committee for its certificate, and for the end of an appeal. Returns
/// false if the time is over first.
pub async fn await_decision(client: &Client, proposal: impl Display, timeout: Duration) -> Result<bool, ClientError> {
    let has_committee = client.has_committee(&client.genesis().await?).await?;
    let is_decided = |answer: &NodeAnswer| {
        let results: ProposalResults = answer.read()?;
        let is_open = matches!(results.results.status.known(), Some(Status::Voting | Status::Appealed));
        Ok(!is_open && (results.certified || !has_committee))
    };
    let is_pending = |answer: &Result<_, _>| matches!(answer.as_ref().map(is_decided), Ok(Ok(false)));
    is_decided(&long_poll(client, &OF_PROPOSAL.of(proposal), timeout, is_pending).await?)
}

/// Repeats a read while it is pending.
async fn long_poll<A>(
    client: &Client,
    target: &Target<A>,
    timeout: Duration,
    is_pending: impl Fn(&Result<NodeAnswer, ClientError>) -> bool,
) -> Result<NodeAnswer, ClientError> {
    let deadline = Instant::now() + timeout;
    let [mut pause, pause_max] = PAUSES;
    loop {
        let asked = Instant::now();
        let left = deadline.saturating_duration_since(asked);
        let wait_s = client.held_for().min(left).as_secs();
        let wait = (wait_s > 0).then(|| format!("{wait_s}s"));
        let answer = client.fetch(&target.clone().with_some("wait", wait)).await;
        if !is_pending(&answer) || Instant::now() >= deadline {
            return answer;
        }
        // A node that is shutting down answers at once.
        if asked.elapsed() < pause {
            tokio::time::sleep(pause.min(left)).await;
            pause = pause_max.min(2 * pause);
        }
    }
}
