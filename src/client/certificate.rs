//! Waits for the certificate of a decision.
//!
//! A node delays its answer until the certificate exists (long polling). Nodes of the first releases do not support that,
//! so they are asked again after growing pauses.

use std::fmt::Display;
use std::time::Duration;

use aegis_answers::results::CERTIFICATE;
use tokio::time::Instant;

use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};

/// The API's error code for a decision that has no certificate yet.
const NOT_CERTIFIED: &str = "not_certified";
/// The API's error code for an unknown query parameter.
const INVALID_QUERY: &str = "invalid_query";
/// The shortest and the longest pause before asking again a node that answered at once.
const PAUSES: [Duration; 2] = [Duration::from_millis(25), Duration::from_secs(1)];

/// Waits for the certificate of a decision, for `timeout` at most.
pub async fn certificate(
    client: &Client,
    proposal: impl Display,
    timeout: Duration,
) -> Result<NodeAnswer, ClientError> {
    let target = CERTIFICATE.of(proposal);
    let deadline = Instant::now() + timeout;
    let [mut pause, pause_max] = PAUSES;
    let mut are_held = true;
    loop {
        let asked = Instant::now();
        let left = deadline.saturating_duration_since(asked);
        let wait_s = client.held_for().min(left).as_secs();
        let wait = (are_held && wait_s > 0).then(|| format!("{wait_s}s"));
        let answer = client.fetch(&target.clone().with_some("wait", wait)).await;
        match answer.as_ref().err().and_then(ClientError::refusal) {
            Some(INVALID_QUERY) if are_held => are_held = false,
            Some(NOT_CERTIFIED) if Instant::now() < deadline => {
                // A node that is shutting down also answers at once.
                if asked.elapsed() < pause {
                    tokio::time::sleep(pause.min(left)).await;
                    pause = pause_max.min(2 * pause);
                }
            }
            _ => return answer,
        }
    }
}
