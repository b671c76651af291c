//! Reads signers and their threshold signatures, and writes the documents that ask for one.

use std::fmt::Display;
use std::time::Duration;

use aegis_answers::signers::{self, SignatureAnswer, SignerAnswer, SignerList};
use aegis_ledger::{AnswerVisibility, Name, Refusal, SignerProposal};
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

/// A node that is shutting down answers at once, so two requests are at least this far apart.
const PAUSE: Duration = Duration::from_millis(100);

/// A proposal that creates, changes or ends a signer, or asks it for a signature.
pub struct SignerDocument<'a> {
    pub proposal: SignerProposal<'a>,
    pub title: &'a str,
    pub description: &'a str,
    /// How long the signer's people have to answer. Without it, the policy decides.
    pub within_s: Option<u64>,
    /// Only a signer whose people decide by a vote can hide their answers.
    pub results: AnswerVisibility,
}

impl SignerDocument<'_> {
    /// Returns the text for [`Client::submit_signed`]. Fails if too few of the signer's people can vote.
    pub fn text(&self) -> Result<String, Refusal> {
        let raw = |value: Value| -> Box<RawValue> { to_raw_value(&value).expect("a value is JSON") };
        let mut fields = self.proposal.fields()?;
        fields.insert("title".to_owned(), raw(json!(self.title)));
        fields.insert("description".to_owned(), raw(json!(self.description)));
        if let Some(within_s) = self.within_s {
            fields.insert("voting_period_s".to_owned(), raw(json!(within_s)));
        }
        if self.results != AnswerVisibility::Always {
            let settings = json!({"signer": self.proposal.signer, "results": self.results});
            fields.insert("metadata".to_owned(), raw(json!({"aegis": settings})));
        }
        Ok(serde_json::to_string(&fields).expect("all fields are JSON"))
    }
}

impl Client {
    /// Lists the signers of the client's space.
    pub async fn signers(&self) -> Result<Answer<SignerList>, ClientError> {
        self.read(&signers::LIST.target()).await
    }

    /// Reads a signer of the client's space.
    pub async fn signer(&self, name: &Name) -> Result<Answer<SignerAnswer>, ClientError> {
        self.read(&signers::READ.of(name)).await
    }

    /// Reads the threshold signature of a proposal. While the seats are signing, it waits for `timeout` at most.
    /// `signer` is needed only for the built-in signer `decisions`.
    pub async fn signature(
        &self,
        proposal: impl Display,
        signer: Option<&Name>,
        timeout: Duration,
    ) -> Result<Answer<SignatureAnswer>, ClientError> {
        let target = signers::SIGNATURE.of(proposal).with_some("signer", signer);
        let deadline = Instant::now() + timeout;
        loop {
            let asked = Instant::now();
            let wait_s = self.held_for().min(deadline - asked).as_secs();
            let wait = (wait_s > 0).then(|| format!("{wait_s}s"));
            let answer = self.read(&target.clone().with_some("wait", wait)).await?;
            if answer.status != signers::SignatureStatus::Signing || Instant::now() >= deadline {
                return Ok(answer);
            }
            tokio::time::sleep_until(asked + PAUSE).await;
        }
    }
}
