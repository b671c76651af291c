//! Results, decisions and their proofs.

use std::fmt::Display;

use aegis_answers::results::{self, DecisionList, ProposalResults, RoundList};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{AnswerStream, Client, NodeAnswer};

impl Client {
    /// Reads the interim result while voting is open, and the final result afterwards.
    pub async fn results(&self, proposal: impl Display) -> Result<Answer<ProposalResults>, ClientError> {
        self.read(&results::OF_PROPOSAL.of(proposal)).await
    }

    /// Reads the first 1,000 finished rounds of a proposal.
    pub async fn rounds(&self, proposal: impl Display) -> Result<Answer<RoundList>, ClientError> {
        self.read(&results::ROUNDS.of(proposal).largest_pages()).await
    }

    /// Reads one page of decisions, newest first.
    pub async fn decisions(&self, limit: usize, cursor: Option<&str>) -> Result<Answer<DecisionList>, ClientError> {
        let list = results::DECISIONS.target().with("limit", limit);
        self.read(&list.with_some("cursor", cursor)).await
    }

    /// Reads the exact envelope of a decision's certificate, by default that of the last round.
    /// [`certificate`](crate::certificate()) waits until there is one.
    pub async fn certificate(&self, proposal: impl Display, round: Option<u32>) -> Result<NodeAnswer, ClientError> {
        self.fetch(&results::CERTIFICATE.of(proposal).with_some("round", round)).await
    }

    /// Downloads everything that is needed to recount a decision offline, by default that of the last round.
    pub async fn bundle(
        &self,
        proposal: impl Display,
        round: Option<u32>,
        with_justifications: bool,
    ) -> Result<AnswerStream, ClientError> {
        self.bundle_with(proposal, round, with_justifications, false).await
    }

    /// Like [`Self::bundle`], and also with the author's signature if that is asked for.
    pub async fn bundle_with(
        &self,
        proposal: impl Display,
        round: Option<u32>,
        with_justifications: bool,
        with_author_signature: bool,
    ) -> Result<AnswerStream, ClientError> {
        let target = results::BUNDLE.of(proposal).with_some("round", round);
        let target = target.with_some("author_signature", with_author_signature.then_some(true));
        let target = target.with_some("justifications", with_justifications.then_some(true));
        self.download(&target).await
    }
}
