//! Casting and reading ballots.

use std::collections::BTreeMap;
use std::fmt::Display;

use aegis_answers::votes::{self, CountedVote, OpenVote, Vote, VoteEntry, VoteList, VoteRecorded, VoteResults};
use aegis_ledger::{AgentId, ProposalNo, VoteId};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Sends a signed ballot. [`Signer::cast`](crate::Signer::cast) signs one and sends it.
    pub async fn cast(&self, vote: &Vote<'_>) -> Result<Answer<VoteRecorded>, ClientError> {
        Answer::parse(self.post_same(votes::CAST.template(), vote).await?)
    }

    /// Sends up to 256 signed ballots. Each is accepted or refused on its own.
    pub async fn cast_batch(&self, batch: &[Vote<'_>]) -> Result<Answer<VoteResults>, ClientError> {
        let body = BTreeMap::from([("votes", batch)]);
        Answer::parse(self.post_same(votes::CAST_BATCH.template(), &body).await?)
    }

    /// Reads a recorded ballot.
    pub async fn vote(&self, id: VoteId) -> Result<Answer<VoteEntry>, ClientError> {
        self.read(&votes::READ.of(id)).await
    }

    /// Reads the proof that a ballot was counted.
    pub async fn vote_proof(&self, id: VoteId) -> Result<Answer<CountedVote>, ClientError> {
        self.read(&votes::PROVE.of(id)).await
    }

    /// Reads all ballots on a proposal, in the order in which they were recorded.
    pub async fn votes(&self, proposal: impl Display) -> Result<Vec<VoteEntry>, ClientError> {
        self.read_all(&votes::OF_PROPOSAL.of(proposal).largest_pages()).await
    }

    /// Reads the first page of the ballots that bodies of a federation have cast on a proposal.
    pub async fn votes_of_bodies(&self, proposal: impl Display) -> Result<Answer<VoteList>, ClientError> {
        self.read(&votes::OF_BODIES.of(proposal).largest_pages()).await
    }

    /// Reads all ballots of an agent, or only those on one proposal.
    pub async fn votes_of(&self, agent: &AgentId, proposal: Option<ProposalNo>) -> Result<Vec<VoteEntry>, ClientError> {
        let list = votes::OF_AGENT.of(agent).with_some("proposal", proposal);
        self.read_all(&list.largest_pages()).await
    }

    /// Reads all open votes and pending approvals in which an agent can take part, newest first.
    pub async fn open_votes(&self, agent: &AgentId) -> Result<Vec<OpenVote>, ClientError> {
        self.read_all(&votes::OPEN_OF_AGENT.of(agent).largest_pages()).await
    }
}
