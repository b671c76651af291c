//! Proposals, and what voters read before they sign a ballot.

use std::fmt::Display;

use aegis_answers::proposals::{
    self, BallotForm, Proposal, ProposalList, ProposalQuery, ProposalSubmitted, SecretVoting, Voting,
};
use aegis_ledger::Terms;
use serde::Serialize;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};

impl Client {
    /// Like [`submit`](Self::submit), but opens voting at once, with the method `confidence_weighted`.
    pub async fn propose(&self, document: &impl Serialize) -> Result<Answer<ProposalSubmitted>, ClientError> {
        Answer::parse(self.post_once(proposals::PROPOSE.template(), document).await?)
    }

    /// Reads a proposal.
    pub async fn proposal(&self, id: impl Display) -> Result<Answer<Proposal>, ClientError> {
        self.read(&proposals::READ.of(id)).await
    }

    /// Reads one page of the matching proposals, newest first.
    pub async fn proposals(
        &self,
        query: &ProposalQuery<'_>,
        limit: usize,
        cursor: Option<&str>,
    ) -> Result<Answer<ProposalList>, ClientError> {
        let page = query.target(limit).with_some("cursor", cursor);
        self.read(&page).await
    }

    /// Reads all matching proposals, newest first.
    pub async fn all_proposals(&self, query: &ProposalQuery<'_>) -> Result<Vec<Proposal>, ClientError> {
        self.read_all(&query.target(1_000)).await
    }

    /// Reads the exact bytes of a proposal's document. Their SHA-256 is the proposal's `digest`.
    pub async fn document(&self, id: impl Display) -> Result<NodeAnswer, ClientError> {
        self.fetch(&proposals::DOCUMENT.of(id)).await
    }

    /// Reads the terms of the current round.
    pub async fn terms(&self, id: impl Display) -> Result<Answer<Terms>, ClientError> {
        self.read(&proposals::TERMS.of(id)).await
    }

    /// Reads the claims that all ballots of the current round have in common. It does not check them, as
    /// [`CheckedBallotForm::read`](crate::CheckedBallotForm::read) does.
    pub async fn ballot_form(&self, id: impl Display) -> Result<Answer<BallotForm>, ClientError> {
        self.read(&proposals::BALLOT.of(id)).await
    }

    /// Reads the document, the terms and the ballot form of an open vote that is not secret.
    pub async fn voting(&self, id: impl Display) -> Result<Answer<Voting>, ClientError> {
        self.read(&proposals::VOTING.of(id)).await
    }

    /// Reads the document, the terms, the ballot form and the key of a secret vote. With `may_have_ended`, the node
    /// also answers after voting has ended.
    pub async fn secret_voting(
        &self,
        id: impl Display,
        may_have_ended: bool,
    ) -> Result<Answer<SecretVoting>, ClientError> {
        let target = proposals::SECRET_BALLOT.of(id);
        self.read(&target.with_some("ended", may_have_ended.then_some(true))).await
    }
}
