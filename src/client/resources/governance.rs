//! Reads policies, settings, delegations, electorates, evidence and appeals.

use aegis_answers::governance::{
    self, Appeal, Delegation, Effectiveness, ElectorList, Evidence, PolicyInForce, PolicyList, ProposalElector, Setting,
};
use aegis_ledger::{AgentId, Name, ProposalNo, Scalar};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Lists the policies in force.
    pub async fn policies(&self) -> Result<Answer<PolicyList>, ClientError> {
        self.read(&governance::POLICIES.target()).await
    }

    /// Reads the newest version of a policy.
    pub async fn policy(&self, name: &Name) -> Result<Answer<PolicyInForce>, ClientError> {
        self.read(&governance::POLICY.of(name)).await
    }

    /// Lists the parameters that decisions have set. Fails if a value is an object or an array; [`governance::PARAMETERS`] reads any JSON.
    pub async fn parameters(&self) -> Result<Vec<Setting<Scalar>>, ClientError> {
        let listed = self.fetch_all(&governance::PARAMETERS.target().largest_pages()).await?;
        listed.iter().map(|it| serde_json::from_str(it.get()).map_err(ClientError::context("a parameter"))).collect()
    }

    /// Lists the modules that decisions have enabled or disabled.
    pub async fn modules(&self) -> Result<Vec<Setting<bool>>, ClientError> {
        self.read_all(&governance::MODULES.target().largest_pages()).await
    }

    /// Lists the delegations in force: all, or those of one agent.
    pub async fn delegations(&self, from: Option<&AgentId>) -> Result<Vec<Delegation>, ClientError> {
        let list = governance::DELEGATIONS.target().with_some("from", from);
        self.read_all(&list.largest_pages()).await
    }

    /// Lists the agents that may vote on a proposal.
    pub async fn electorate(&self, proposal: ProposalNo) -> Result<Vec<ProposalElector>, ClientError> {
        self.read_all(&governance::ELECTORATE.of(proposal).largest_pages()).await
    }

    /// Reads one elector. If the agent may not vote, the error is the refusal that its ballot would get.
    pub async fn elector(&self, proposal: ProposalNo, agent: &AgentId) -> Result<Answer<ElectorList>, ClientError> {
        self.read(&governance::ELECTORATE.of(proposal).with("agent", agent)).await
    }

    /// Lists the evidence about a proposal's ballots.
    pub async fn evidence(&self, proposal: ProposalNo) -> Result<Vec<Evidence>, ClientError> {
        self.read_all(&governance::EVIDENCE.of(proposal).largest_pages()).await
    }

    /// Reads the appeal against a decision.
    pub async fn appeal(&self, proposal: ProposalNo) -> Result<Answer<Appeal>, ClientError> {
        self.read(&governance::APPEAL.of(proposal)).await
    }

    /// Reads the report on a decision's effect.
    pub async fn effectiveness(&self, proposal: ProposalNo) -> Result<Answer<Effectiveness>, ClientError> {
        self.read(&governance::EFFECTIVENESS.of(proposal)).await
    }
}
